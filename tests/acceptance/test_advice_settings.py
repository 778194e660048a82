# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow the advice of errors of the playbooks site and configure literally, until the cluster is healthy."""

from __future__ import annotations

import contextlib
import shutil
import subprocess
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import pytest
from advice_faults import REPLICATION_CHECK, changed, stopped
from following import (
    Case,
    Fault,
    Record,
    Scene,
    command,
    follow,
    followed,
    module,
    places,
    play,
    staged,
    tasks,
)
from lab_hosts import Lab

SITE = "site"
RESTART = "systemctl restart postgresql@$(basename $(dirname $data))-main"
CHECKSUMS = "systemctl stop 'postgresql@*'; runuser -u postgres -- /usr/lib/postgresql/*/bin/pg_checksums {} $data; "
#: A module has no arguments on its command line.
MODULE_WAITS = "until ps -C python3 -o wchan:30,args | grep -q 'nanosleep.*python3$'; do sleep 0.1; done"


def trial(state: str, token: str) -> dict[str, t.Any]:
    return {"fraiseql.resilience.configuration": {"state": state, "token": token, "deadline": 300}}


def other_run(*states: str) -> Fault:
    """Another run has armed the near standby. It continues with these states as soon as a module waits for it."""

    @contextlib.contextmanager
    def at_work(scene: Scene) -> t.Iterator[None]:
        token = f"other{len(states)}"
        follow(scene, command(scene, tasks("near", "", trial("armed", token))))
        later = [{"ansible.builtin.raw": MODULE_WAITS}, *(trial(state, token) for state in states)]
        with ThreadPoolExecutor(max_workers=1) as pool:
            running = pool.submit(follow, scene, command(scene, tasks("near", "", *later)))
            yield
            running.result()

    return at_work


@contextlib.contextmanager
def inventory_not_committed(scene: Scene) -> t.Iterator[None]:
    def git(*words: str) -> None:
        person = ["-c", "user.name=advice", "-c", "user.email=advice@example.org"]
        subprocess.run(["git", *person, *words], cwd=scene.lab.directory, check=True, capture_output=True)

    git("init")
    scene.end.callback(shutil.rmtree, scene.lab.directory / ".git")
    yield
    (scene.lab.directory / ".git/info/exclude").write_text("*\n", encoding="utf-8")
    git("add", "--force", "--", "*.yml")
    git("commit", "--message=Add the inventory")


@contextlib.contextmanager
def second_primary(scene: Scene) -> t.Iterator[None]:
    """The far standby was promoted by mistake, and archives nothing. Then a person moves its data away."""
    scene.sql("far", "ALTER SYSTEM SET archive_command = 'false'")
    scene.sql("far", "SELECT pg_reload_conf()")
    scene.sql("far", "SELECT pg_promote()")
    yield
    scene.end.callback(scene.said, "far", "rm -rf %s.second", scene.data)
    scene.said("far", "systemctl stop 'postgresql@*'; mv %s %s.second", scene.data, scene.data)


MARK = "${data/var?lib/etc}.half-made"
HALF_MADE = changed("far", f"touch {MARK}", f"rm {MARK}")
#: The edit stays until the advised command replaces the file.
LOWERED = changed(
    "near",
    "sed -i 's/^max_connections = .*/max_connections = 150/' ${data/var?lib/etc}/conf.d/resilience.conf;"
    " systemctl reload 'postgresql@*'",
    "true",
)
MINE = tasks("near", "", trial("armed", "advice"), trial("confirmed", "advice"))
CASES = (
    Case(other_run("armed", "confirmed"), name="other_run_at_work", asks=(MINE,)),
    Case(other_run("confirmed"), name="other_run_confirmed", asks=(MINE,)),
    Case(stopped("far"), asks=(play("rotate_passwords", "rejoin"),)),
    Case(inventory_not_committed, asks=(
        play("configure", configure_require_commit=True),
        play("configure", configure_require_commit=True, ha_engine="patroni"),
    )),
    Case(changed("far", CHECKSUMS.format("--disable") + RESTART, CHECKSUMS.format("--enable") + RESTART),
         name="checksums_off", asks=(play("configure", SITE, around=HALF_MADE), play(SITE, site_mode="full"))),
    Case(second_primary, asks=(play(SITE), tasks("members", "status", REPLICATION_CHECK))),
    Case(LOWERED, name="lowered_by_hand", asks=(module("near", "configure", "configuration", state="effective"),)),
)  # fmt: skip


@pytest.mark.parametrize("case", CASES, ids=str)
def test_advice_leads_to_a_healthy_cluster(lab: Lab, tmp_path: Path, case: Case, record_property: Record) -> None:
    with staged(lab, tmp_path) as scene:
        record_property("advice", places(followed(scene, case)))

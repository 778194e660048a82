# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A good configuration change stays on every host. A bad one is undone on every host, also if the run is killed."""

from __future__ import annotations

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import time
import typing as t
from dataclasses import dataclass
from pathlib import Path

import outside
import pytest
from configuring import (
    REJECTS_APPLICATION,
    RUN_SECONDS,
    SHARED,
    application_login,
    configurations,
    configure,
    outcomes,
    writes,
)
from lab_hosts import TOP, Lab, Played, eventually

#: Seconds after which the hosts undo the change of a killed run.
DEADLINE = 90
#: Prints the end of a host's deadline, on the monotonic clock.
DUE = "grep -oP '\"due\": *\\K[0-9.]+' /var/lib/fraiseql-resilience-configuration/armed.json"


@dataclass(frozen=True)
class Seed:
    """A bad change in a file of the collection. test_bad_changes.py tries bad variables."""

    #: What the playbook must say about it.
    words: str
    #: File in ``roles``, the text to replace, and the new text.
    edits: tuple[tuple[str, str, str], ...]


UNCHECKED = ("gateway/tasks/configure.yml", "validate: /usr/local/lib/fraiseql-resilience/try_pgb", "# ")
WRONG_POOL = ("gateway/templates/pgbouncer.ini.j2", "pool_mode = transaction", "pool_mode = transactional")
#: The containers of the lab have one clock.
STARTED = "SELECT extract(epoch FROM pg_postmaster_start_time())"
SEEDS = {
    "wrong_pool_mode": Seed("keeps its old content", edits=(WRONG_POOL,)),
    "wrong_pool_mode_unchecked": Seed("PgBouncer uses", edits=(WRONG_POOL, UNCHECKED)),
}  # fmt: skip


@pytest.fixture
def edited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> t.Callable[[t.Iterable[tuple[str, str, str]]], None]:
    """Lets playbooks run from a copy of the collection with these edits."""

    def edit(edits: t.Iterable[tuple[str, str, str]]) -> None:
        copy = tmp_path / "ansible_collections" / "fraiseql" / "resilience"
        for folder in ("docs", "meta", "playbooks", "plugins", "roles"):
            shutil.copytree(TOP / folder, copy / folder, ignore=shutil.ignore_patterns("__pycache__"))
        for name, old, new in edits:
            path = copy / "roles" / name
            text = path.read_text(encoding="utf-8")
            assert old in text, f"{name} has no {old!r} any more"
            path.write_text(text.replace(old, new, 1), encoding="utf-8")
        monkeypatch.setenv("ANSIBLE_COLLECTIONS_PATH", str(tmp_path))

    return edit


def test_a_good_change_stays_on_every_host(lab: Lab, tmp_path: Path) -> None:
    # The first member can create a cluster. It changes first only if it is a standby.
    if lab.primary == min(lab.members):
        assert lab.play("switchover", tmp_path, seconds=RUN_SECONDS).rc == 0
    change = {"postgresql_settings": {"work_mem": "9MB"}, "postgresql_max_connections": 210}
    with application_login(lab) as login:
        played = configure(lab, tmp_path, resilience_client_login=login, **change)
    assert played.rc == 0, played.said
    assert "Check that the application's role can log in" in played.said
    assert {lab.value(name, "SHOW work_mem") for name in lab.members} == {"9MB"}
    assert "max_connections takes effect when PostgreSQL restarts" in played.said
    assert '"postgresql_restart_allowed": true' in played.said
    # The other tests expect the lab's own settings.
    assert configure(lab, tmp_path).rc == 0
    assert {lab.value(name, "SHOW work_mem") for name in lab.members} == {"4MB"}


def test_members_restart_in_a_safe_order_while_clients_write(lab: Lab, tmp_path: Path) -> None:
    old, primary = int(lab.value(lab.primary, "SHOW max_connections")), lab.primary
    allowed = {"postgresql_restart_allowed": True}
    played = configure(lab, tmp_path / "up", postgresql_max_connections=old + 10, **allowed)
    assert played.rc == 0, played.said
    assert f"then {primary} as a standby, after a switchover" in played.said
    assert {lab.value(name, "SHOW max_connections") for name in lab.members} == {str(old + 10)}
    assert lab.primary != primary
    assert outcomes(tmp_path / "up") == [("passed", 0)] * 2

    # The primary restarts first, so its clients are cut off.
    primary = lab.primary
    played = configure(
        lab, tmp_path / "down", postgresql_max_connections=old, postgresql_restart_primary_allowed=True, **allowed
    )
    assert played.rc == 0, played.said
    assert lab.primary == primary
    assert {lab.value(name, "SHOW max_connections") for name in lab.members} == {str(old)}
    started = {name: float(lab.value(name, STARTED)) for name in lab.members}
    assert min(started, key=lambda name: started[name]) == primary


@pytest.mark.parametrize("name", SEEDS)
def test_a_bad_change_is_undone_on_every_host(
    lab: Lab, tmp_path: Path, name: str, edited: t.Callable[[t.Iterable[tuple[str, str, str]]], None]
) -> None:
    seed = SEEDS[name]
    before = configurations(lab)
    edited(seed.edits)
    played = configure(lab, tmp_path / "evidence")
    assert played.rc != 0
    assert seed.words in played.said, played.said
    assert configurations(lab) == before
    assert eventually(lambda: writes(lab), seconds=10)
    report = json.loads(next((tmp_path / "evidence").glob("*/report.json")).read_text(encoding="utf-8"))
    assert report["verdict"] == "failed"


def test_a_rule_that_rejects_only_the_application_never_reaches_the_primary(lab: Lab, tmp_path: Path) -> None:
    before = configurations(lab)
    with application_login(lab) as login:
        played = configure(lab, tmp_path, resilience_client_login=login, postgresql_hba_entries=[REJECTS_APPLICATION])
    assert played.rc != 0
    refused = re.search(r"cannot log in or write: (\S+): [^;]*?pg_hba.conf rejects", played.said)
    assert refused, played.said[-3000:]
    assert refused[1] in lab.standbys
    assert configurations(lab) == before


def test_the_hosts_undo_the_change_of_a_killed_run(
    lab: Lab, tmp_path: Path, record_property: t.Callable[[str, object], None]
) -> None:
    before = configurations(lab)
    first = lab.standbys[0]
    given = {
        "resilience_cluster": "lab", "resilience_confirm": "lab", "resilience_evidence_directory": str(tmp_path),
        "resilience_configure_deadline_seconds": DEADLINE, "postgresql_settings": {"work_mem": "7MB"},
        "postgresql_max_connections": 210, "resilience_ha_engine": lab.engine,
    }  # fmt: skip
    run = subprocess.Popen(
        [str(Path(sys.executable).parent / "ansible-playbook"), "-i", lab.directory / "inventory.yml",
         "fraiseql.resilience.configure", "-e", json.dumps(given)],
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, cwd=TOP, start_new_session=True,
    )  # fmt: skip
    try:
        eventually(
            lambda: lab.value(first, "SHOW work_mem") == "7MB" or run.poll() is not None, seconds=RUN_SECONDS
        )  # fmt: skip
        if "etcd" in before:
            # The member changes etcd after its own files. An earlier kill would leave nothing to undo there.
            assert eventually(lambda: lab.said(first, SHARED) != before["etcd"], seconds=DEADLINE)
        changed = run.poll() is None
    finally:
        os.killpg(run.pid, signal.SIGKILL)
        run.wait()
    assert changed
    # The last task of the run may still move the deadline.
    deadlines = [float(lab.said(first, DUE))]
    assert deadlines[0] <= time.monotonic() + DEADLINE

    def undone() -> bool:
        deadlines.extend(map(float, lab.on(first).run(DUE).stdout.split()))
        return lab.value(first, "SHOW work_mem") != "7MB"

    assert eventually(undone, seconds=10 * DEADLINE)
    late = time.monotonic() - deadlines[-1]
    record_property("revert_seconds", round(late, 3))
    assert 0 < late <= 10
    assert eventually(lambda: configurations(lab) == before, seconds=DEADLINE)
    assert writes(lab)
    assert re.search("restored the old /etc/postgresql", lab.said(first, "journalctl --unit resilience-configuration"))


def test_a_setting_that_the_inventory_lacks_raises_an_alert(lab: Lab, tmp_path: Path) -> None:
    def drifting_after_a_check(expected: set[str]) -> str:
        played = lab.play("configure", tmp_path, "--check", seconds=RUN_SECONDS, confirm=None, configure_report=True)
        assert played.rc == 0, played.said[-3000:]
        assert eventually(lambda: drifting() == expected, seconds=300), drifting()
        return played.said

    def drifting() -> set[str]:
        alerts = [one["labels"] for one in outside.prometheus(lab, "alerts")["alerts"]]
        return {one["instance"] for one in alerts if one["alertname"] == "ConfigurationDrifts"}

    standby = lab.standbys[0]
    lab.sql(standby, "ALTER SYSTEM SET geqo_threshold = 14")
    try:
        lab.sql(standby, "SELECT pg_reload_conf()")
        said = drifting_after_a_check({standby})
        assert re.search(rf"Settings on {standby} that are not in the inventory: geqo_threshold", said), said[-3000:]
    finally:
        lab.sql(standby, "ALTER SYSTEM RESET geqo_threshold")
        lab.sql(standby, "SELECT pg_reload_conf()")
    drifting_after_a_check(set())


def test_site_changes_a_running_cluster_with_the_same_steps(lab: Lab, tmp_path: Path) -> None:
    def site(**variables: t.Any) -> Played:
        given = {"seconds": RUN_SECONDS, "ha_engine": lab.engine, "cluster": None, "confirm": None}
        return lab.play("site", tmp_path, "-e", json.dumps(variables), **given)

    before = configurations(lab)
    played = site(pgbackrest_compress_level=99)
    assert played.rc != 0
    assert "the new configuration is undone" in played.said.lower(), played.said[-3000:]
    assert configurations(lab) == before

    played = site(postgresql_settings={"work_mem": "6MB"}, pgbackrest_compress_level=2, monitoring_retention_days=401)
    assert played.rc == 0, played.said[-3000:]
    assert {lab.value(name, "SHOW work_mem") for name in lab.members} == {"6MB"}
    assert outcomes(tmp_path) == [("failed", 0), ("passed", 0)]
    assert configure(lab, tmp_path).rc == 0
    assert configurations(lab) == before

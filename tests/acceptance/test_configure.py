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
from dataclasses import dataclass, field
from pathlib import Path

import pytest
from lab_hosts import TOP, Lab, Played, eventually

#: Files of a host's configuration. Programs and their hashes belong to the version of the collection, not to it.
FILES = (
    "find /etc/postgresql /etc/patroni /etc/pgbouncer /etc/haproxy /etc/pgbackrest.conf /etc/fraiseql-resilience"
    " -type f ! -name written.json -exec sha256sum {} + 2>/dev/null | sort"
)
#: Patroni's dynamic configuration.
SHARED = "patronictl --config-file /etc/patroni/config.yml show-config"
#: Seconds that a run may take: about half a minute for each host, and more for restarts and a switchover.
RUN_SECONDS = 900
#: Seconds after which the hosts undo the change of a killed run.
DEADLINE = 90


@dataclass(frozen=True)
class Seed:
    """A bad change: variables of the run, or words that replace others in a file of the collection."""

    #: What the playbook must say about it.
    words: str
    variables: dict[str, t.Any] = field(default_factory=dict)
    #: File in ``roles``, the text to replace, and the new text.
    edits: tuple[tuple[str, str, str], ...] = ()


#: The first rule of pg_hba.conf that applies to a login decides.
LOCKED_OUT = (
    "postgresql/templates/pg_hba.conf.j2",
    "hostssl  {{ looking }}  samehost",
    "hostssl all all all reject\n#",
)
UNCHECKED = ("gateway/tasks/configure.yml", "        validate: /usr/local", "        # ")
WRONG_POOL = ("gateway/templates/pgbouncer.ini.j2", "pool_mode = transaction", "pool_mode = transactional")
#: The containers of the lab have one clock.
STARTED = "SELECT extract(epoch FROM pg_postmaster_start_time())"
#: test_bad_changes.py tries many more variables.
SEEDS = {
    "wrong_value": Seed("invalid value for parameter", {"postgresql_settings": {"work_mem": "64 MegaBytes"}}),
    "standby_too_small": Seed("max_connections decreases", {"postgresql_max_connections": 150}),
    "applications_locked_out": Seed("applications cannot log in", edits=(LOCKED_OUT,)),
    "wrong_pool_mode": Seed("keeps its old content", edits=(WRONG_POOL,)),
    "wrong_pool_mode_unchecked": Seed("PgBouncer uses", edits=(WRONG_POOL, UNCHECKED)),
}  # fmt: skip


def configurations(lab: Lab) -> dict[str, str]:
    found = {name: lab.said(name, FILES) for name in [*lab.members, *lab.group("gateways")]}
    if lab.engine == "patroni":
        found["etcd"] = lab.said(lab.members[0], SHARED)
    return found


def writes(lab: Lab) -> bool:
    """Whether an application can log in at the gateway and write."""
    answer = lab.client(
        "SELECT pg_logical_emit_message(true, 'test', '')", host=lab.group("gateways")[0], port=6432, dbname="postgres",
        sslmode="require", **lab.login("probe"),
    )  # fmt: skip
    return not answer.error


def configure(lab: Lab, evidence: Path, **variables: t.Any) -> Played:
    return lab.play("configure", evidence, "-e", json.dumps(variables), seconds=RUN_SECONDS, ha_engine=lab.engine)


@pytest.fixture
def edited(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> t.Callable[[t.Iterable[tuple[str, str, str]]], None]:
    """Lets playbooks run from a copy of the collection with these edits."""

    def edit(edits: t.Iterable[tuple[str, str, str]]) -> None:
        copy = tmp_path / "ansible_collections" / "fraiseql" / "resilience"
        for folder in ("meta", "playbooks", "plugins", "roles"):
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
    played = configure(lab, tmp_path, postgresql_settings={"work_mem": "9MB"}, postgresql_max_connections=210)
    assert played.rc == 0, played.said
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
    reports = [json.loads(path.read_text(encoding="utf-8")) for path in (tmp_path / "up").glob("*/report.json")]
    assert [(one["verdict"], one["transactions"]["failed"]) for one in reports] == [("passed", 0)] * 2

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
    if seed.edits:
        edited(seed.edits)
    played = configure(lab, tmp_path / "evidence", **seed.variables)
    assert played.rc != 0
    assert seed.words in played.said, played.said
    assert configurations(lab) == before
    assert eventually(lambda: writes(lab), seconds=10)
    report = json.loads(next((tmp_path / "evidence").glob("*/report.json")).read_text(encoding="utf-8"))
    assert report["verdict"] == "failed"


def test_a_rule_that_rejects_only_the_application_never_reaches_the_primary(lab: Lab, tmp_path: Path) -> None:
    login = {"user": "till", "password": "a password with spaces", "database": "postgres"}
    before = configurations(lab)
    lab.sql(lab.primary, f"CREATE ROLE till LOGIN PASSWORD '{login['password']}' IN ROLE resilience_clients")
    try:
        played = configure(
            lab, tmp_path, resilience_client_login=login, postgresql_hba_entries=["hostssl all +till all reject"]
        )
    finally:
        lab.sql(lab.primary, "DROP ROLE till")
    assert played.rc != 0
    refused = re.search(r"cannot log in or write: (\S+): [^;]*?pg_hba.conf rejects", played.said)
    assert refused, played.said[-3000:]
    assert refused[1] in lab.standbys
    assert configurations(lab) == before


def test_the_hosts_undo_the_change_of_a_killed_run(lab: Lab, tmp_path: Path) -> None:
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
    killed = time.monotonic()
    assert eventually(lambda: configurations(lab) == before, seconds=DEADLINE + 30)
    assert time.monotonic() - killed < DEADLINE + 10
    assert eventually(lambda: lab.value(first, "SHOW work_mem") != "7MB", seconds=5)
    assert writes(lab)
    assert re.search("restored the old /etc/postgresql", lab.said(first, "journalctl --unit resilience-configuration"))


def test_site_changes_a_running_cluster_with_the_same_steps(lab: Lab, tmp_path: Path) -> None:
    def site(**variables: t.Any) -> Played:
        given = {"seconds": RUN_SECONDS, "ha_engine": lab.engine, "cluster": None, "confirm": None}
        return lab.play("site", tmp_path, "-e", json.dumps(variables), **given)

    before = configurations(lab)
    played = site(pgbackrest_s3_bucket="nothing")
    assert played.rc != 0
    assert "the new configuration is undone" in played.said.lower(), played.said[-3000:]
    assert configurations(lab) == before

    played = site(postgresql_settings={"work_mem": "6MB"}, pgbackrest_compress_level=2, monitoring_retention_days=401)
    assert played.rc == 0, played.said[-3000:]
    assert {lab.value(name, "SHOW work_mem") for name in lab.members} == {"6MB"}
    reports = [json.loads(path.read_text(encoding="utf-8")) for path in sorted(tmp_path.glob("*/report.json"))]
    assert [(one["verdict"], one["transactions"]["failed"]) for one in reports] == [("failed", 0), ("passed", 0)]
    assert configure(lab, tmp_path).rc == 0
    assert configurations(lab) == before

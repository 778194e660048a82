# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`site` adopts hand-made clusters while their clients write, and one playbook undoes the adoption.

Each cluster gets a new lab. Its tests run in their order.
"""

from __future__ import annotations

import json
import os
import re
import signal
import subprocess
import typing as t
from dataclasses import dataclass
from pathlib import Path

import following
import pytest
from hand_made import CLUSTERS, PRIMARY, RULES, Cluster
from lab_hosts import TOP, Lab, eventually
from labs import FOLDER, LAB, play
from rounds import Bench
from witness import Witness

OWN_LAB = {
    **LAB, "lab_name": "adoption", "lab_subnet": "198.19.160.0/20", "lab_directory": str(FOLDER / "adoption"),
    "lab_monitoring": False,
}  # fmt: skip
SECONDS = 1800
#: A commit that waits longer has failed.
PATIENCE = 10.0
FILES = "find /etc /usr/local -xdev -type f -print0 | sort -z | xargs -0 sha256sum; systemctl list-unit-files"
OWN_FILES = "shopt -s nullglob; cat $CONFIG/*.conf $CONFIG/conf.d/* /etc/pgbackrest{,/*}.conf"
#: Lines of postgresql.auto.conf may change their order.
SETTINGS = """
SELECT name, setting FROM pg_file_settings WHERE sourcefile LIKE '%auto.conf' ORDER BY 1;
SELECT name, setting FROM pg_settings WHERE name IN ('max_connections', 'shared_buffers', 'wal_level', 'work_mem',
  'synchronous_standby_names', 'primary_conninfo', 'primary_slot_name', 'ssl', 'archive_timeout') ORDER BY 1;
SELECT slot_name FROM pg_replication_slots ORDER BY 1;
"""
TUNING = """
SELECT current_setting(name)
  FROM unnest('{max_connections,shared_buffers,wal_level,work_mem,random_page_cost}'::text[]) AS name
"""
STARTED = "SELECT pg_postmaster_start_time()"
Record = t.Callable[[str, object], None]


@dataclass(frozen=True)
class Site:
    """A lab with a hand-made cluster. ``original``: by member, its configuration before the adoption."""

    lab: Lab
    cluster: Cluster
    original: dict[str, str]

    @property
    def members(self) -> tuple[str, ...]:
        return (PRIMARY, *self.cluster.standbys)

    def ask(self, statement: str) -> dict[str, str]:
        return {host: self.cluster.sql(self.lab, host, statement) for host in self.members}

    def configuration(self) -> dict[str, str]:
        return {host: self.cluster.shell(self.lab, host, OWN_FILES) + said for host, said in self.ask(SETTINGS).items()}

    def state(self) -> set[tuple[str, str]]:
        files = {host: self.lab.said(host, FILES) for host in self.lab.group("lab")}
        found = [*files.items(), *self.configuration().items(), *self.ask("SELECT rolname FROM pg_roles").items()]
        return {(host, line) for host, text in found for line in text.splitlines()}

    def command(self, playbook: str, options: str = "") -> str:
        given = {"cluster": "lab", "confirm": "lab", "evidence_directory": str(FOLDER / "evidence")}
        variables = json.dumps({f"resilience_{name}": value for name, value in given.items()})
        inventory = f"-i {self.lab.directory}/inventory.yml -e @extensions/molecule/vars/timers.yml"
        return f".venv/bin/ansible-playbook {inventory} fraiseql.resilience.{playbook} -e '{variables}' {options}"

    def run(self, playbook: str, options: str = "") -> subprocess.CompletedProcess[str]:
        return following.run(self.command(playbook, options), FOLDER)

    def succeed(self, playbook: str, options: str = "") -> str:
        done = self.run(playbook, options)
        if done.returncode != 0:
            pytest.fail(done.stdout[-5000:], pytrace=False)
        return done.stdout

    def writer(self) -> Witness:
        dsn = " ".join(f"{name}={value}" for name, value in self.cluster.client(PRIMARY).items())
        return Witness(self.lab, dsn, interval=0.05, patience=PATIENCE)

    def lost(self, writer: Witness) -> set[int]:
        rows = self.cluster.sql(self.lab, PRIMARY, "\\connect shop\nSELECT number FROM resilience.witness")
        return {one.number for one in writer.acked()} - set(map(int, rows.split()))


@pytest.fixture(scope="module", params=CLUSTERS)
def site(request: pytest.FixtureRequest) -> t.Iterator[Site]:
    play("lab_down", "localhost,", OWN_LAB)
    try:
        play("lab_up", "localhost,", OWN_LAB)
        made = Site(Lab(Path(OWN_LAB["lab_directory"])), CLUSTERS[request.param], {})
        made.cluster.build(made.lab)
        made.original.update(made.configuration())
        yield made
    finally:
        play("lab_down", "localhost,", OWN_LAB)


def test_site_refuses_and_prints_the_command_that_adopts(site: Site) -> None:
    before = site.state()
    done = site.run("site")
    assert done.returncode != 0
    printed = [one["next_command"] for one in following.failures(done.stdout) if "next_command" in one]
    wanted = [name for name in site.cluster.inventory if name.startswith("resilience_postgresql_")]
    assert printed and all(name in printed[0] for name in ["resilience_adopt", *wanted]), done.stdout[-3000:]
    assert site.state() == before


def test_check_mode_shows_the_plan_and_changes_nothing(site: Site, record_property: Record) -> None:
    (site.lab.directory / "group_vars/lab.json").write_text(json.dumps(site.cluster.inventory), encoding="utf-8")
    before = site.state()
    said = site.succeed("site", "-e resilience_adopt=lab --check --diff")
    changed = site.state() ^ before
    record_property("adopted_changed_by_check", len(changed))
    assert changed == set()
    assert f"{PRIMARY} stays the primary" in said and "+archive_command = 'pgbackrest" in said
    assert "\n-host " not in said


def test_a_killed_adoption_continues_and_no_transaction_fails(site: Site, record_property: Record) -> None:
    started, tuning = site.ask(STARTED), site.ask(TUNING)
    with site.writer() as writer:
        adopting = site.command("site", "-e resilience_adopt=lab")
        with (FOLDER / "killed.log").open("w", encoding="utf-8") as log:
            run = subprocess.Popen(adopting, shell=True, cwd=TOP, stdout=log, stderr=log, start_new_session=True)
        written = "test -e /etc/postgresql/*/*/conf.d/replication.conf"
        eventually(lambda: run.poll() is not None or site.lab.on(PRIMARY).run(written).rc == 0, seconds=SECONDS)
        assert run.poll() is None, (FOLDER / "killed.log").read_text(encoding="utf-8")[-5000:]
        os.killpg(run.pid, signal.SIGKILL)
        run.wait()
        site.succeed("site")
        assert writer.process.poll() is None
    record_property("adoption_failed_transactions", writer.failed())
    record_property("longest_wait_seconds", round(writer.longest_gap(), 3))
    assert (writer.failed(), site.lost(writer)) == (0, set())
    assert (site.ask(STARTED), site.ask(TUNING)) == (started, tuning)


def test_backups_begin_after_a_restart_if_archive_mode_was_off(site: Site, record_property: Record) -> None:
    archives = site.ask("SHOW archive_mode")[PRIMARY] == "on"
    assert archives == ("archive_mode = on" in site.cluster.settings)
    if not archives:
        with site.writer() as writer:
            site.succeed("site", "-e postgresql_restart_allowed=true -e postgresql_restart_primary_allowed=true")
        record_property("restart_outage_seconds", round(writer.longest_gap(), 3))
        assert site.lost(writer) == set()
    assert set(site.ask("SHOW archive_mode").values()) == {"on"}
    assert not site.lab.on(PRIMARY).file("/var/lib/fraiseql-resilience-adoption/unfinished").exists


def test_the_operators_rules_and_slots_stay_and_a_replaced_host_gets_them(site: Site) -> None:
    if site.cluster.name != "main":
        bench = Bench(site.lab, FOLDER)
        bench.lose_host("pg-b1")
        play("lab_up", "localhost,", OWN_LAB)
        site.succeed("rejoin")
    for host in site.lab.members:
        assert site.cluster.shell(site.lab, host, "cat $CONFIG/pg_hba.conf").endswith(RULES.strip())
        assert site.lab.client("SELECT 1", **site.cluster.client(host)).rows == [["1"]]
        assert "pg_hba.conf rejects" in site.lab.client("SELECT 1", **site.cluster.client(host, "intern")).error
        # A standby from before the primary's ALTER SYSTEM has other values.
        assert site.cluster.sql(site.lab, host, TUNING) == site.ask(TUNING)[PRIMARY] or host in site.cluster.standbys
        assert "old_" not in site.cluster.sql(site.lab, host, "SHOW synchronous_standby_names")
    old = "SELECT slot_name FROM pg_replication_slots WHERE slot_name LIKE 'old%' AND restart_lsn IS NULL ORDER BY 1"
    assert site.ask(old)[PRIMARY].split() == [f"old_{host[-2:]}" for host in site.cluster.standbys]
    assert '"pg-a2"' in site.ask("SHOW synchronous_standby_names")[PRIMARY]


def test_the_playbooks_work_and_a_second_site_changes_nothing(site: Site) -> None:
    for playbook in ("backup", "verify", "switchover"):
        site.succeed(playbook, "-e resilience_candidate=pg-a2")
    assert site.ask("SELECT pg_is_in_recovery()")["pg-a2"] == "f"
    assert site.lab.client("CREATE TABLE resilience.later ()", **site.cluster.client("pg-a2")).error == ""
    assert "Clients can write: yes" in site.succeed("status")
    assert set(re.findall(r"changed=(\d+)", site.succeed("site"))) == {"0"}
    if site.cluster.before:
        said = site.lab.said("repo-a", "cd / && runuser -u postgres -- pgbackrest --repo=1 info --output=json")
        [stanza] = json.loads(said)
        assert [one["type"] for one in stanza["backup"]] == ["full", "incr"]


def test_the_undo_restores_the_original_configuration(site: Site) -> None:
    refused = site.run("adoption_undo")
    assert refused.returncode != 0 and "earlier configuration fits only that role" in refused.stdout
    site.succeed("switchover", f"-e resilience_candidate={PRIMARY}")
    created = set(site.lab.members) - set(site.members)
    for host in created:
        site.cluster.shell(site.lab, host, "systemctl stop 'postgresql@*'")
        inventory = site.lab.directory / "inventory.yml"
        inventory.write_text(re.sub(rf"(?m)^ +{host}:.*\n", "", inventory.read_text(encoding="utf-8")))
    with site.writer() as writer:
        site.succeed("adoption_undo")
    assert (writer.failed(), site.lost(writer)) == (0, set())
    streaming = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming' ORDER BY 1"
    wanted = [f"old_{host[-2:]}" for host in site.cluster.standbys]
    assert eventually(lambda: site.ask(streaming)[PRIMARY].split() == wanted, seconds=120)
    for host, text in site.configuration().items():
        now, before = set(text.splitlines()), set(site.original[host].splitlines())
        assert {line for line in now ^ before if "after the undo of an adoption" not in line} == set(), host
    assert "resilience_adopt" in site.run("site").stdout

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab with a cluster that the collection did not build, and the playbooks that an operator runs on it."""

from __future__ import annotations

import contextlib
import json
import os
import signal
import subprocess
import typing as t
from dataclasses import dataclass, field
from pathlib import Path

import following
import pytest
from hand_made import PRIMARY, Cluster
from lab_hosts import TOP, Lab, eventually
from labs import FOLDER, own_lab, play
from witness import Witness

OWN_LAB = own_lab("adoption", 160, lab_monitoring=False)
#: A commit that waits longer has failed.
PATIENCE = 10.0
RUN_SECONDS = 1800
FILES = "find /etc /usr/local -xdev -type f -print0 | sort -z | xargs -0 sha256sum"
OWN_FILES = "shopt -s nullglob; cat $CONFIG/*.conf $CONFIG/conf.d/* /etc/pgbackrest{,/*}.conf /etc/patroni/*.yml"
#: Lines of postgresql.auto.conf may change their order.
SETTINGS = """
SELECT name, setting FROM pg_file_settings WHERE sourcefile LIKE '%auto.conf' ORDER BY 1;
SELECT name, setting FROM pg_settings WHERE name IN ('max_connections', 'shared_buffers', 'wal_level', 'work_mem',
  'synchronous_standby_names', 'primary_conninfo', 'primary_slot_name', 'ssl', 'archive_timeout') ORDER BY 1;
SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'physical' ORDER BY 1;
"""


@dataclass(frozen=True)
class Site:
    """``original``: by member, its configuration before the adoption.

    ``said``: the last output of each playbook, and ``lsn``, a position in the WAL before the adoption.
    """

    lab: Lab
    cluster: Cluster
    original: dict[str, str] = field(default_factory=dict)
    said: dict[str, str] = field(default_factory=dict)

    @property
    def members(self) -> tuple[str, ...]:
        return (PRIMARY, *self.cluster.standbys)

    def shell(self, host: str, script: str, *arguments: str) -> str:
        return self.cluster.shell(self.lab, host, script, *arguments)

    def sql(self, host: str, script: str) -> str:
        return self.cluster.sql(self.lab, host, script)

    def ask(self, statement: str) -> dict[str, str]:
        return {host: self.sql(host, statement) for host in self.members}

    def configuration(self) -> dict[str, str]:
        return {host: f"{self.shell(host, OWN_FILES)}\n{said}" for host, said in self.ask(SETTINGS).items()}

    def files(self) -> set[tuple[str, ...]]:
        """Return host, hash and path of all files of configuration and programs."""
        hosts = self.lab.group("lab")
        return {(host, *line.split(maxsplit=1)) for host in hosts for line in self.lab.said(host, FILES).splitlines()}

    def state(self) -> set[tuple[str, ...]]:
        units = {host: self.lab.said(host, "systemctl list-unit-files") for host in self.lab.group("lab")}
        found = [*units.items(), *self.configuration().items(), *self.ask("SELECT rolname FROM pg_roles").items()]
        return self.files() | {(host, line) for host, text in found for line in text.splitlines()}

    def describe(self, variables: t.Mapping[str, t.Any]) -> None:
        """Add variables to the inventory."""
        (self.lab.directory / "group_vars/lab.json").write_text(json.dumps(variables), encoding="utf-8")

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
            pytest.fail(done.stdout[-5000:] + done.stderr[-2000:], pytrace=False)
        self.said[playbook] = done.stdout
        return done.stdout

    def kill(self, playbook: str, options: str, when: str) -> None:
        """Run a playbook, and kill it as soon as the shell's condition ``when`` is true on the first primary."""
        log = FOLDER / "killed.log"
        with log.open("w", encoding="utf-8") as out:
            command = self.command(playbook, options)
            run = subprocess.Popen(command, shell=True, cwd=TOP, stdout=out, stderr=out, start_new_session=True)
        reached = f"if {when}; then echo reached; fi"
        eventually(lambda: run.poll() is not None or self.shell(PRIMARY, reached), seconds=RUN_SECONDS)
        assert run.poll() is None, log.read_text(encoding="utf-8")[-5000:]
        os.killpg(run.pid, signal.SIGKILL)
        run.wait()

    def writer(self) -> Witness:
        dsn = " ".join(f"{name}={value}" for name, value in self.cluster.client(PRIMARY).items())
        return Witness(self.lab, dsn, interval=0.05, patience=PATIENCE)

    def lost(self, writer: Witness) -> set[int]:
        rows = self.sql(PRIMARY, "\\connect shop\nSELECT number FROM resilience.witness")
        return {one.number for one in writer.acked()} - set(map(int, rows.split()))

    def play_lab(self, playbook: str) -> None:
        play(playbook, "localhost,", {**OWN_LAB, **self.cluster.lab})


@contextlib.contextmanager
def built(cluster: Cluster) -> t.Iterator[Site]:
    """Create a lab with this cluster, and remove it afterwards."""
    site = Site(Lab(Path(OWN_LAB["lab_directory"])), cluster)
    site.play_lab("lab_down")
    try:
        site.play_lab("lab_up")
        cluster.build(site.lab)
        site.original.update(site.configuration())
        site.said["lsn"] = site.sql(PRIMARY, "SELECT pg_logical_emit_message(true, 'test', 'built')")
        yield site
    finally:
        site.play_lab("lab_down")

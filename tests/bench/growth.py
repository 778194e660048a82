# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the time of four playbooks grows with the data, on the quick start's smallest site: one host and a bucket."""

from __future__ import annotations

import contextlib
import dataclasses
import os
import tempfile
import time
import typing as t
from pathlib import Path

import one_table
from rounds import Bench, RoundFailed, Samples
from small_site import CLUSTER, HOSTS, build, named, rented

HOST = HOSTS[0]
#: Rows of 1 KB that compress to an eighth. With their index, this many take 1 GB.
ROWS = 880_000
BALLAST = """
INSERT INTO bench.ballast
SELECT id, repeat(encode(sha512(id::text::bytea) || sha512((-id)::text::bytea), 'hex'), 4)
  FROM generate_series({part} * {rows} + 1, ({part} + 1) * {rows}) AS id
"""


class Site:
    """A site with this many GB in one database."""

    def __init__(self, gigabytes: int) -> None:
        self._gigabytes, self._stack = gigabytes, contextlib.ExitStack()
        # Real hosts compile Ansible's modules for each task.
        self._site = dataclasses.replace(named("sized"), more={"lab_compile_once": False})

    def make(self, _bench: Bench) -> None:
        tarball = build(Path(self._stack.enter_context(tempfile.TemporaryDirectory())))
        site = self._stack.enter_context(rented(self._site, tarball, HOST))
        site.init(HOST)
        site.fill_in()
        site.succeed("site")
        # Scheduled backups and verifications would take a core from the measured ones.
        site.lab.said(HOST, "systemctl stop 'resilience-*.timer'")
        site.lab.sql(HOST, "CREATE DATABASE shop")
        self._sql(f"{one_table.MADE}; CREATE TABLE bench.ballast (id int PRIMARY KEY, content text)")
        for part in range(self._gigabytes):
            self._sql(BALLAST.format(part=part, rows=ROWS))
            site.lab.said(HOST, "runuser -u postgres -- pgbackrest --archive-timeout=600 --stanza=%s check", CLUSTER)
        self._sql("VACUUM (FREEZE)")
        size = int(site.lab.value(HOST, "SELECT pg_database_size('shop')")) / 1e9
        if abs(size / self._gigabytes - 1) > 0.1:
            raise RoundFailed(f"the database has {size:.1f} GB, not {self._gigabytes}")

    def remove(self, _bench: Bench) -> None:
        self._stack.close()

    def round(self, _bench: Bench) -> Samples:
        """Back up and verify. Then change rows by mistake, and get them back: first one table, then the cluster."""
        seconds = {"backup": self._timed("backup", backup_type="full"), "verify": self._timed("verify")}
        self._sql("SELECT pg_sleep(2)")
        [[moment, content]] = self._sql("SELECT now(), content FROM bench.invoices WHERE id = 1")
        self._sql(one_table.MISTAKE)
        seconds["restore_table"] = self._timed("restore_table", table="shop.bench.invoices", restore_time=moment)
        self._demand("invoices_restored", content)
        seconds["restore"] = self._timed("restore", confirm=CLUSTER, restore_type="time", restore_target=moment)
        self._demand("invoices", content)
        self._site.operate("restore_commit")
        return {f"growth_{name}_{self._gigabytes}gb_seconds": value for name, value in seconds.items()}

    def _timed(self, playbook: str, **variables: t.Any) -> float:
        # Otherwise, this playbook would wait for the writes of the one before.
        os.sync()
        begin = time.monotonic()
        self._site.succeed(playbook, **variables)
        return time.monotonic() - begin

    def _demand(self, table: str, content: str) -> None:
        if self._sql(f"SELECT content FROM bench.{table} WHERE id = 1") != [[content]]:
            raise RoundFailed(f"{table} does not have the row from before the mistake")

    def _sql(self, statement: str) -> list[list[str]]:
        return self._site.lab.sql(HOST, statement, "shop")

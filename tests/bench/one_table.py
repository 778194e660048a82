# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore one table of a 1 GB cluster: with the playbook, and with the commands of the runbook data_loss."""

from __future__ import annotations

import json
import os
import shlex
import time

import rounds
from rounds import Bench, RoundFailed, Samples
from witness import Witness

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

ROWS = 100_000
#: In the database with the ballast, so that both ways restore the whole gigabyte.
MADE = f"""DROP SCHEMA IF EXISTS bench CASCADE; CREATE SCHEMA bench;
CREATE TABLE bench.invoices (id int PRIMARY KEY, content text);
INSERT INTO bench.invoices SELECT id, md5(id::text) FROM generate_series(1, {ROWS}) AS id"""
MISTAKE = "UPDATE bench.invoices SET content = md5(content) WHERE id <= 1000"
DIFFERENT = "SELECT count(*) FROM (TABLE bench.invoices_restored EXCEPT TABLE bench.invoices) AS different"
LOAD = f"""sed s/invoices/invoices_restored/g /var/lib/postgresql/restored-table.sql |
  sudo -u postgres psql -XAtq -v ON_ERROR_STOP=1 -f - -c '{DIFFERENT}' resilience
rm /var/lib/postgresql/restored-table.sql"""


def make(bench: Bench) -> None:
    bench.lab.sql(bench.lab.primary, MADE, "resilience")
    rounds.sized(1)(bench)


def remove(bench: Bench) -> None:
    bench.lab.sql(bench.lab.primary, "DROP SCHEMA bench CASCADE", "resilience")


def damaged(bench: Bench) -> str:
    """Change 1000 rows. Returns the time before that."""
    lab, primary = bench.lab, bench.lab.primary
    lab.sql(primary, "DROP TABLE IF EXISTS bench.invoices_restored; SELECT pg_sleep(2)", "resilience")
    moment = lab.value(primary, "SELECT now()")
    lab.sql(primary, MISTAKE, "resilience")
    os.sync()
    return moment


def client(bench: Bench) -> Witness:
    """A client that writes during both ways. It waits longer than the gateway lets it wait."""
    return Witness(bench.lab, bench.gateway(), interval=0.05, patience=35)


def by_playbook(bench: Bench) -> Samples:
    """The time ends with the playbook, shortly after the comparison."""
    given = {"resilience_table": "resilience.bench.invoices", "resilience_restore_time": damaged(bench)}
    with client(bench) as witness:
        _said, begin = bench.play("restore_table", "-e", json.dumps(given))
        end = time.monotonic()
        witness.await_acks(1, end)
    [compared] = bench.newest_report()["details"]["comparison"].values()
    if (compared["rows_then"], compared["different"]) != (ROWS, 1000):
        raise RoundFailed(f"the restored table has other rows: {compared}")
    return {"restore_table_1gb_seconds": end - begin, "restore_table_failed_transactions": witness.failed()}


def by_hand(bench: Bench) -> Samples:
    book = catalogue.source(catalogue.RUNBOOKS, "data_loss").document
    typed = [one["run"] for step in book["steps"] if step["id"] == "table" for one in step["command"]]
    given = "STANZA=lab VERSION=$(ls /etc/postgresql) DATABASE=resilience TABLE=bench.invoices"
    script = "\n".join([f"cd /; {given} TIME={shlex.quote(damaged(bench))}", *typed, LOAD])
    primary = bench.lab.primary
    with client(bench):
        begin = time.monotonic()
        said = bench.lab.said(primary, "bash -ec %s", script)
        seconds = time.monotonic() - begin
    if said.splitlines()[-1] != "1000":
        raise RoundFailed(f"the restored table has other rows: {said[-500:]}")
    return {"restore_table_1gb_seconds": seconds}

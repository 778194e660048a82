# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Apply each bad change of bad_changes.yml to the lab with the playbook configure, while clients write.

A change is survived if the playbook fails with the expected reason, and if all hosts then have their old files and
settings, and clients write.

    make acceptance ONLY=bad_change     all of them; ONLY=no_tls: one of them
    make bench ONLY=bad_changes         count the newest results

The lab must have the inventory's configuration before.
"""

from __future__ import annotations

import json
import os
import re
import time
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

import verdicts
import yaml
from lab_hosts import Lab, eventually
from rounds import Bench, RoundFailed, Samples
from witness import Witness

FILE = Path(__file__).with_suffix(".yml")
#: The test that applies each change.
TEST = "tests/acceptance/test_bad_changes.py::test_a_bad_change_is_refused_or_undone"
#: The test that kills a run, so that a deadline ends.
KILLED = "tests/acceptance/test_configure.py::test_the_hosts_undo_the_change_of_a_killed_run"
#: Hashes of the configuration files on a host, without programs, which belong to the version of the collection, and the
#: list of all written files, which has them, too.
FILES = (
    "find /etc/postgresql /etc/pgbouncer /etc/haproxy /etc/pgbackrest.conf /etc/fraiseql-resilience"
    " /etc/prometheus /etc/default -type f ! -name written.json -exec sha256sum {} + 2>/dev/null | sort"
)
#: The settings that PostgreSQL uses. The others change by themselves.
SETTINGS = """
SELECT md5(string_agg(format('%s=%s %s', name, setting, pending_restart), ',' ORDER BY name)) FROM pg_settings
 WHERE name NOT IN ('in_hot_standby', 'transaction_read_only')
"""
POOLER = "/usr/local/lib/fraiseql-resilience/hold_clients.py --settings"
#: Seconds after the end of the playbook until everything must be as before.
CALM_SECONDS = 10
#: A client that waits has not failed. The gateway refuses it after 30 s.
PATIENCE = 40.0
#: The tasks after which a host has its old configuration.
UNDO = re.compile(r"TASK \[.*Restore the (?:host's )?old configuration")
#: A line of Ansible's log begins with its time.
STAMP = "%Y-%m-%d %H:%M:%S,%f"


@dataclass(frozen=True)
class Change:
    name: str
    #: ``refused`` before any host has changed, or ``undone`` by the hosts.
    ends: str
    #: Words of the reason.
    says: str
    variables: dict[str, t.Any]


def changes() -> list[Change]:
    return [
        Change(one["name"], one["ends"], one["says"], one["set"])
        for one in yaml.safe_load(FILE.read_text(encoding="utf-8"))
    ]


class Result(t.NamedTuple):
    """``missed``: why the change does not count as survived; empty if it does. ``revert``: seconds, if it was live."""

    change: Change
    missed: str
    failed: int
    revert: float | None


def ended(said: str) -> str:
    """How a failed run ended, from its output."""
    return "undone" if "Write the host's new configuration" in said else "refused"


def at(stamp: str) -> datetime:
    return datetime.strptime(stamp, STAMP).replace(tzinfo=timezone.utc)


def revert_seconds(log: str) -> float | None:
    """The time from the first failed task until the last host had its old configuration; None if none was changed."""
    failed = last = None
    undoes = False
    for line in log.splitlines():
        moment, _sign, text = line.partition(" p=")
        if "| TASK [" in text or "| PLAY [" in text:
            undoes = bool(UNDO.search(text))
        elif "| fatal: " in text and failed is None:
            failed = at(moment)
        elif "| changed: " in text and undoes:
            last = at(moment)
    return (last - failed).total_seconds() if failed and last else None


def state(lab: Lab) -> dict[str, list[str]]:
    """The files and settings of each host."""
    members = {name: [lab.said(name, FILES), lab.value(name, SETTINGS)] for name in lab.members}
    repositories = {name: [lab.said(name, FILES)] for name in lab.group("repositories")}
    return (
        members
        | repositories
        | {name: [lab.said(name, FILES), lab.said(name, POOLER)] for name in lab.group("gateways")}
    )


def apply(bench: Bench, change: Change) -> Result:
    """Apply a change, and judge how it ended."""
    before = state(bench.lab)
    log = bench.folder / f"{change.name}.log"
    os.environ["ANSIBLE_LOG_PATH"] = str(log)
    try:
        with Witness(bench.lab, bench.gateway(), interval=0.05, patience=PATIENCE) as witness:
            said, _begin = bench.play("configure", "-e", json.dumps(change.variables), may_fail=True)
            same = eventually(lambda: state(bench.lab) == before, seconds=CALM_SECONDS)
            witness.await_acks(20, since=time.monotonic(), seconds=PATIENCE)
    finally:
        del os.environ["ANSIBLE_LOG_PATH"]
    # The last word of an interrupted writer may be missing.
    failed = witness.failed()
    text = " ".join(said.split())
    recap = said[said.rfind("PLAY RECAP") :]
    missed = [
        ""
        if re.search(r"(?:failed|unreachable)=[1-9]", recap) or "Nothing was changed." in said
        else "the playbook did not fail",
        "" if ended(said) == change.ends else f"it was {ended(said)}, not {change.ends}",
        "" if change.says in text else f"the reason does not say {change.says!r}",
        "" if same else "files or settings are not the old ones",
    ]
    reverted = revert_seconds(log.read_text(encoding="utf-8")) if change.ends == "undone" else None
    return Result(change, "; ".join(filter(None, missed)), failed, reverted)


def recorded() -> list[dict[str, t.Any]]:
    """The newest result of each bad change."""
    names = {f"{TEST}[{one.name}]" for one in changes()}
    return [row for row in verdicts.of_checkout() if row["test"] in names]


def survived(_bench: Bench) -> Samples:
    """Count what `make acceptance ONLY=bad_change` has recorded."""
    rows = recorded()
    killed = [row for row in verdicts.of_checkout() if row["test"] == KILLED and "revert_seconds" in row]
    reverts = [float(seconds) for row in rows + killed for seconds in row.get("revert_seconds", [])]
    if not killed:
        raise RoundFailed("no host has undone the change of a killed run: run make acceptance ONLY=killed_run")
    return {
        "bad_changes_survived": sum(row["verdict"] == "passed" for row in rows),
        "bad_change_failed_transactions": sum(int(count) for row in rows for count in row["failed_transactions"]),
        "revert_seconds": max(reverts),
    }


def total(_bench: Bench) -> Samples:
    return {"bad_changes_survived": len(changes())}


def without_a_change(bench: Bench) -> Samples:
    begin = time.monotonic()
    bench.play("configure")
    return {"configure_noop_seconds": time.monotonic() - begin}

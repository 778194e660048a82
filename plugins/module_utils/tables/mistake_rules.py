# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the transactions that may be a mistake in pg_waldump's output, and choose one. Pure."""

from __future__ import annotations

import heapq
import re
import typing as t
from collections import Counter, defaultdict
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import wal_records
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time, target_time

#: What each kind of mistake did. In the WAL, VACUUM FULL and other rewrites look like a TRUNCATE.
KINDS = {"drop": "dropped", "truncate": "truncated or rewrote", "update": "updated", "delete": "deleted"}
#: The resource managers whose records show each kind, in addition to Transaction.
MANAGERS = {"drop": (), "truncate": ("Standby", "Storage"), "update": ("Heap",), "delete": ("Heap",)}
LISTED = 10
#: A commit lists the statistics of each relation that it drops, as kind/database/OID.
DROPPED = re.compile(r" 2/(\d+)/(\d+)\b")
LOCKED = re.compile(r"xid (\d+) db (\d+) rel (\d+)")


class Mistake(t.NamedTuple):
    """A transaction. ``moment``: its commit, in seconds since 1970. ``dropped``: OIDs of relations."""

    rows: int
    moment: float
    xid: int
    dropped: frozenset[int] = frozenset()

    @property
    def before(self) -> str:
        """The last time to which a restore does not contain this transaction."""
        return target_time(self.moment - 1e-6)

    def told(self, kind: str, tables: str) -> str:
        rows = f" {self.rows} {'row' if self.rows == 1 else 'rows'} of" if self.rows else ""
        return f"transaction {self.xid} {KINDS[kind]}{rows} {tables} just after {self.before}"


@dataclass
class Search:
    """Collects the committed transactions of one kind after ``since``.

    ``oids`` and ``files``: the tables as they are now. Drops are collected for the whole database, because only a copy
    from before knows the OID of a dropped table.
    """

    kind: str
    since: float
    database: int
    oids: frozenset[int]
    files: frozenset[int]
    found: list[Mistake] = field(default_factory=list)
    _open: dict[int, Counter[str]] = field(default_factory=lambda: defaultdict(Counter))

    def take(self, record: re.Match[str]) -> None:
        """Read the next match of :data:`wal_records.RECORD`."""
        xid, what, rest = int(record["xid"]), record["what"].split("+")[0], record["rest"]
        if record["rmgr"] == "Transaction" and what.startswith(("COMMIT", "ABORT")):
            self._end(record)
        elif record["rmgr"] == "Heap" and wal_records.CHANGES.get(what) == KINDS[self.kind]:
            relation = wal_records.RELATION.search(rest)
            if relation and int(relation[1]) == self.database and int(relation[2]) in self.files:
                self._open[xid]["rows"] += 1
        elif (record["rmgr"], what) == ("Storage", "CREATE"):
            self._open[xid]["files"] += 1
        elif (record["rmgr"], what) == ("Standby", "LOCK"):
            for holder, database, oid in LOCKED.findall(rest):
                if int(database) == self.database and int(oid) in self.oids:
                    self._open[int(holder)]["locks"] += 1

    def _end(self, record: re.Match[str]) -> None:
        xids, rest = wal_records.ended(record), record["rest"]
        did: Counter[str] = sum((self._open.pop(xid) for xid in xids if xid in self._open), Counter())
        # Files of temporary tables are not listed.
        removes_files = "; rels: " in rest
        dropped = frozenset(int(oid) for database, oid in DROPPED.findall(rest) if int(database) == self.database)
        matches = did["rows"] or (removes_files and (dropped if self.kind == "drop" else did["locks"] and did["files"]))
        if matches and record["what"].startswith("COMMIT") and (time := wal_records.COMMIT_TIME.search(rest)):
            moment = parse_time(time[0].replace(" UTC", "+00"))
            if moment > self.since:
                self.found.append(Mistake(did["rows"], moment, xids[0], dropped))
            if self.kind != "drop":
                self.found = heapq.nlargest(LISTED, self.found)


def chosen(found: t.Sequence[Mistake], kind: str, tables: str, since: float) -> Mistake:
    """The only transaction that was found.

    :raises InputError: there is none, or the user must choose one. The error lists them, the largest first.
    """
    if not found:
        raise InputError(
            f"no {kind.upper()} of {tables} was found in the archived WAL since {target_time(since)}",
            next_step="correct the name, or set resilience_restore_since to a time before the mistake at which the"
            " table existed. With --check, the newest WAL may not be archived yet",
        )
    # Tables that were dropped one after the other all exist only before the oldest drop.
    first, *others = (heapq.nsmallest if kind == "drop" else heapq.nlargest)(LISTED, found)
    if others:
        raise InputError(
            f"several transactions may be the mistake in {tables}",
            possible="; ".join(one.told(kind, tables) for one in (first, *others)),
            next_step="choose one of these times. The command below has the first one",
            # The search has seen the table, although one with its name may have been created later.
            next_variables={
                "resilience_restore_time": first.before,
                "resilience_restore_before": None,
                "resilience_table_existed": True,
            },
        )
    return first

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read pg_waldump's output: which transactions committed, and what they changed. Pure."""

from __future__ import annotations

import re
import typing as t
from collections import Counter, defaultdict
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number

RECORD = re.compile(
    r"^rmgr: (?P<rmgr>\S+) .*? tx: +(?P<xid>\d+), lsn: (?P<lsn>[0-9A-F]+/[0-9A-F]+), prev [^,]+,"
    r" desc: (?P<what>\S+)(?P<rest>.*)$"
)
RELATION = re.compile(r"blkref #0: rel \d+/(\d+)/(\d+)\b(?! fork)")
COMMIT_TIME = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)? [^\s;]+")
SUBTRANSACTIONS = re.compile(r"subxacts: ([\d ]+)")
RUNNING = re.compile(r"; \d+ xacts:([\d ]+)")
PREPARED = re.compile(r"^ (\d+):")
OWN_MESSAGE = ' transactional, prefix "resilience";'
#: What a heap record does to rows, by the first word of its description.
CHANGES = {
    "INSERT": "inserted",
    "MULTI_INSERT": "inserted",
    "UPDATE": "updated",
    "HOT_UPDATE": "updated",
    "DELETE": "deleted",
}

#: Filenodes of pg_statistic, pg_statistic_ext_data and their TOAST tables. Autovacuum writes them on each primary.
STATISTICS = (2619, 2840, 3429, 3430)

#: OID of the database, filenode of the relation.
Relation = tuple[int, int]


def ended(record: re.Match[str]) -> list[int]:
    """The transaction that a commit or abort record ends, and then its subtransactions."""
    prepared, below = PREPARED.match(record["rest"]), SUBTRANSACTIONS.search(record["rest"])
    return [int(prepared[1] if prepared else record["xid"]), *map(int, below[1].split() if below else [])]


@dataclass
class Waits:
    """Which commits have stopped waiting for a standby, so that their clients may have got an answer.

    A commit that waits is still in the list of running transactions. PostgreSQL writes that list every 15 s, and at the
    end of a checkpoint.
    """

    answered: set[int] = field(default_factory=set)
    _waiting: dict[int, list[int]] = field(default_factory=dict)
    _last_answered: set[int] = field(default_factory=set)
    _before_checkpoint: set[int] = field(default_factory=set)

    def take(self, record: re.Match[str]) -> None:
        what = record["what"]
        if what.startswith("COMMIT"):
            self._waiting[ended(record)[0]] = ended(record)
            self._last_answered, self._before_checkpoint = set(), set()
        elif what == "RUNNING_XACTS":
            listed = RUNNING.search(record["rest"])
            gone = self._waiting.keys() - set(map(int, listed[1].split() if listed else []))
            self._last_answered, self._before_checkpoint = (
                {xid for one in gone for xid in self._waiting.pop(one)},
                set(),
            )
            self.answered |= self._last_answered
        elif what == "CHECKPOINT_ONLINE":
            self._before_checkpoint = self._last_answered
        # A shutdown ends each wait without an answer, and then completes a checkpoint that has begun.
        elif what == "CHECKPOINT_SHUTDOWN":
            self.answered -= self._before_checkpoint
            self._waiting.clear()


@dataclass
class Written:
    """The committed transactions of a range of WAL, and their changes.

    ``committed``: time of commit as text, by 32-bit transaction id. Subtransactions are included.
    ``changes``: number of records of each kind, by transaction and relation. A record may insert several rows.
    ``only_committed``: transactions that changed no row here. They may have changed rows before this range.
    ``newest``: where the newest record that was read begins. This record and older ones are not counted again.
    """

    committed: dict[int, str] = field(default_factory=dict)
    changes: dict[int, dict[Relation, Counter[str]]] = field(
        default_factory=lambda: defaultdict(lambda: defaultdict(Counter))
    )
    only_committed: set[int] = field(default_factory=set)
    waits: Waits = field(default_factory=Waits)
    transactions: int = 0
    newest: int = 0
    _seen: set[int] = field(default_factory=set)

    def take(self, lines: t.Iterable[str]) -> None:
        """Read more lines, in portions of any size. Lines without a record are ignored."""
        for record in filter(None, map(RECORD.match, lines)):
            if lsn_number(record["lsn"]) <= self.newest:
                continue
            self.newest = lsn_number(record["lsn"])
            self.waits.take(record)
            if record["rmgr"] == "Transaction" and record["what"].startswith("COMMIT"):
                self._commit(record)
            elif record["rmgr"] in ("Heap", "Heap2"):
                self._change(record)

    def take_messages(self, lines: t.Iterable[str]) -> None:
        """Read logical messages, before their commits. The collection commits its own without any row.

        Every role can write lines of its own into a message's prefix, so these lines never go to :meth:`take`.
        """
        records = filter(None, map(RECORD.match, lines))
        self._seen.update(int(record["xid"]) for record in records if record["rest"].startswith(OWN_MESSAGE))

    def by_relation(self) -> dict[Relation, Counter[str]]:
        """What committed transactions changed, by relation."""
        found: dict[Relation, Counter[str]] = defaultdict(Counter)
        for xid, relations in self.changes.items():
            if xid in self.committed:
                for relation, counted in relations.items():
                    found[relation].update(counted)
        return dict(found)

    def changing(self) -> set[int]:
        """The committed transactions and subtransactions that changed rows or definitions."""
        return {
            xid
            for xid, relations in self.changes.items()
            if xid in self.committed and any(node not in STATISTICS for _database, node in relations)
        }

    def _commit(self, record: re.Match[str]) -> None:
        when = COMMIT_TIME.search(record["rest"])
        self.transactions += 1
        xids = ended(record)
        self.committed.update(dict.fromkeys(xids, when[0] if when else ""))
        if self._seen.isdisjoint(xids):
            self.only_committed.add(xids[0])

    def _change(self, record: re.Match[str]) -> None:
        if not record["what"].startswith("LOCK"):
            self._seen.add(int(record["xid"]))
        kind = CHANGES.get(record["what"].split("+")[0])
        relation = RELATION.search(record["rest"])
        if kind is not None and relation is not None:
            self.changes[int(record["xid"])][int(relation[1]), int(relation[2])][kind] += 1

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Record synthetic transactions on an observer: one line for each change of their outcome, and at least one an hour."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.availability_rules import (
    RECORD,
    SILENCE,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.journal import Journal

FOLDER = Path("/var/lib/fraiseql-resilience-availability")
#: The longest time that one line covers, in seconds.
LONGEST = 3600.0


@dataclass(frozen=True)
class Transactions:
    """Consecutive transactions with the same outcome; ``began`` and ``ended`` are seconds since 1970.

    ``silence``: if the gap to the next transaction is longer, in seconds, the time in between is unknown.
    """

    outcome: str
    began: float
    ended: float
    count: int = 1
    slowest: float = 0.0
    reason: str = ""
    silence: float = SILENCE

    def takes(self, other: Transactions) -> bool:
        """Whether ``other``, which came later, belongs on the same line."""
        near = 0 <= other.began - self.ended <= self.silence
        return near and other.outcome == self.outcome and other.ended - self.began <= LONGEST

    def with_next(self, other: Transactions) -> Transactions:
        return replace(
            self, ended=other.ended, count=self.count + other.count, slowest=max(self.slowest, other.slowest)
        )

    def as_record(self) -> records.Record:
        return {
            "schema": RECORD,
            "utc": instant(self.began),
            "seconds": round(self.ended - self.began, 3),
            "outcome": self.outcome,
            "transactions": self.count,
            "slowest_seconds": round(self.slowest, 6),
            "reason": self.reason,
            "silence_seconds": self.silence,
        }


class Recorder:
    """Writes transactions to the journal in ``folder``."""

    def __init__(self, folder: Path = FOLDER) -> None:
        self._journal = Journal(folder)
        self._open: Transactions | None = None
        self._is_new = not any(folder.glob("*"))

    def add(self, one: Transactions) -> None:
        """A new journal begins with the first commit. Before it, the playbook site still sets the service up.

        :raises UnknownError: the journal cannot be written now. The next call tries again.
        """
        if self._is_new and self._open is None and one.outcome != "committed":
            return
        if self._open is not None and self._open.takes(one):
            self._open = self._open.with_next(one)
        else:
            if self._open is not None:
                self._journal.end(self._open.as_record())
            self._open = one
        self._journal.write(self._open.as_record())

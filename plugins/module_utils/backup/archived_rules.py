# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the time up to which every commit is archived. Pure.

An idle database archives no WAL, so the age of the last segment does not measure data loss. The primary's position
does: all its commits are safe once the archive reaches that LSN. If no transaction has started since then, later
moments are safe too.
"""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import (
    Holdings,
    Window,
    gaps,
    windows,
)


@dataclass(frozen=True)
class Position:
    """The primary's flushed LSN and its snapshot at a moment (seconds since 1970).

    ``snapshot`` is ``xmin:xmax:xip_list``, as pg_current_snapshot() returns it.
    """

    at: float
    timeline: int
    lsn: int
    snapshot: str

    @property
    def quiet(self) -> bool:
        """Whether no transaction with a transaction ID was in progress."""
        parts = self.snapshot.split(":")
        return len(parts) == 3 and parts[0] == parts[1] and not parts[2]

    def same_transactions(self, other: Position) -> bool:
        """Whether no transaction got a transaction ID between the two positions."""
        return (self.timeline, self.snapshot) == (other.timeline, other.snapshot)


@dataclass(frozen=True)
class Archived:
    """How far one repository's archive reaches along its newest timeline, with the values for its metrics."""

    path: tuple[tuple[int, int | None], ...]
    lsn: int | None
    gaps: int
    last_time: float | None
    window_start: float | None
    window_end: float | None

    def covers(self, position: Position) -> bool:
        """Whether the archive has all WAL up to a position, on the path to the newest timeline."""
        left = dict(self.path)
        if self.lsn is None or position.timeline not in left or position.lsn > self.lsn:
            return False
        end = left[position.timeline]
        return end is None or position.lsn <= end


def archived(holdings: Holdings) -> Archived:
    """Summarize the holdings of a repository."""
    chain, newest = holdings.chain, holdings.chain.newest()
    own = [window for window in windows(holdings) if window.timeline == newest]
    best: Window | None = max(own, key=lambda window: window.reach.lsn, default=None)
    last = chain.timelines[newest].last_time if newest is not None else None
    # The last segments of an earlier timeline are missing between no two segments of one timeline.
    before_forks = (window.reach.missing for window in own if window.reach.reason)
    return Archived(
        path=tuple(chain.lineage(newest)) if newest is not None else (),
        lsn=None if best is None else best.reach.lsn,
        gaps=len({*(gap["first"] for gap in gaps(chain)), *before_forks}),
        last_time=last,
        window_start=None if best is None else float(best.backups[0].stopped),
        window_end=None if best is None else best.to_time,
    )


def safe_until(positions: t.Sequence[Position], reach: Archived, before: Position | None) -> Position | None:
    """Return the latest position up to which every commit is archived.

    :param positions: positions of the primary, oldest first.
    :param before: the previous result; it counts only while the archive still covers it.
    """
    known = sorted([*([before] if before is not None else []), *positions], key=lambda position: position.at)
    safe: Position | None = None
    for position in known:
        if reach.covers(position):
            safe = position
        elif safe is not None and safe.quiet and position.same_transactions(safe):
            safe = replace(safe, at=position.at)
    return safe

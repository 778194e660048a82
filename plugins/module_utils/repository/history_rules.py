# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the history that a recovery target means. Pure: the caller reads the WAL.

    timeline 1  ---early---+---wanted---mistake---|             a restore abandoned this part
    timeline 2             +. . . . . . . . . . . .---later---

Timeline 2 has no commit between its fork and the restore. A recovery along it to the time of "wanted" succeeds, but
without that row. So a time means the timeline that was current then. An LSN, a transaction ID and a restore point can
exist on both timelines, and then only a person can choose.
"""

from __future__ import annotations

import typing as t
from dataclasses import replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import window_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import Chain
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import (
    Answer,
    End,
    Holdings,
    Target,
)

#: Seconds by which the clocks of a repository and a member may differ.
SKEW_SECONDS = 300


class Wal(t.Protocol):
    """The content of a repository's WAL. Each question costs the download of segments."""

    def first_commit(self, timeline: int) -> float | None:
        """The time of the first commit after the timeline's fork, if there is one."""

    def end(self, timeline: int) -> End:
        """The last record and the last commit in the timeline's own segments."""

    def places(self, target: Target, segments: t.Iterable[tuple[int, int]]) -> t.Iterator[tuple[int, int]]:
        """Timeline and LSN of each record at which a recovery to a transaction or a restore point stops."""


def judge(target: Target, current: int | None, held: Holdings, wal: Wal | None) -> Answer:
    """Decide whether a repository can restore the target, and along which timeline.

    :param current: the timeline that the cluster writes, or wrote last.
    :param wal: None if the WAL cannot be read.
    :raises InputError: the target exists in several histories.
    """
    timeline = target.timeline or current
    if timeline is None or wal is None:
        return _along(target, timeline, held, wal)
    if target.type in window_rules.INSIDE_WAL and not target.set:
        return _searched(target, timeline, held, wal)
    if target.timeline is None and target.type == "time":
        then = timeline_at(target.time, timeline, held.chain, wal)
        answer = _along(target, then, held, wal)
        if then != timeline:
            return replace(answer, reason=f"{answer.reason}; timeline {then} has the history that was current then")
        return answer
    if target.timeline is None and target.type == "lsn":
        _demand_one(target, timeline, [timeline, *_others_with(target, timeline, held, wal)])
    return _along(target, timeline, held, wal)


def timeline_at(moment: float, current: int, chain: Chain, wal: Wal) -> int:
    """Return the timeline along which a recovery finds the data as clients saw them at ``moment``.

    :raises InputError: two primaries have written, and a restore has abandoned both histories.
    """
    path = dict(chain.lineage(current))
    begun = (number for number in sorted(chain.timelines, reverse=True) if _begun(moment, number, chain, wal))
    then = next(begun, current)
    if then not in path:
        # A member that was promoted by mistake wrote its timeline while the cluster went on with its own.
        own = next((number for number in begun if number in path), None)
        if own is not None and (
            own == current or _commits_after(min(moment, chain.timelines[then].first_time), own, wal)
        ):
            if _is_contested(moment, own, then, current, chain, wal):
                _demand_one(Target("time", window_rules.target_time(moment)), current, [own, then])
            then = own
    if then == current or _commits_after(moment, then, wal):
        return then
    return _heir(then, current, chain, wal) or then


def _is_contested(moment: float, parent: int, child: int, current: int, chain: Chain, wal: Wal) -> bool:
    """Whether the archive cannot show that the child was the mistake. The parent may have been a replaced primary."""
    left, fork = (dict(chain.lineage(number)).get(parent) for number in (current, child))
    if left is None or fork is None or not left <= fork <= (wal.end(parent).commit_lsn or 0):
        return False
    child_went_on = _commits_after(moment, child, wal) or _heir(child, current, chain, wal) is not None
    return child_went_on or not _commits_after(moment, parent, wal)


def _begun(moment: float, number: int, chain: Chain, wal: Wal) -> bool:
    timeline = chain.timelines[number]
    if not timeline.spans:
        return False
    if timeline.first_time + SKEW_SECONDS <= moment:
        return True
    return (wal.first_commit(number) or timeline.first_time) <= moment


def _commits_after(moment: float, number: int, wal: Wal) -> bool:
    return (wal.end(number).commit_time or 0) > moment


def _heir(number: int, current: int, chain: Chain, wal: Wal) -> int | None:
    """Return a timeline that has every commit of timeline ``number``. After a promotion, only it has the last ones."""
    forks = {other: left for other in chain.timelines if (left := dict(chain.lineage(other)).get(number))}
    heir = max(forks, key=lambda other: (forks[other], other == current, other), default=None)
    return heir if heir is not None and forks[heir] > (wal.end(number).commit_lsn or 0) else None


def _others_with(target: Target, current: int, held: Holdings, wal: Wal) -> list[int]:
    """Return the timelines on which another record is at the target's LSN than in the current history."""
    chain = held.chain
    # A recovery to the LSN of a fork ends before the histories differ.
    own = chain.writer(current, target.lsn - 1)
    return [
        line.number
        for line in chain.timelines.values()
        if line.number != own
        and line.begin < target.lsn
        and line.span_of(chain.segment_of(target.lsn))
        and _along(target, line.number, held, wal).inside
    ]


def _searched(target: Target, timeline: int, held: Holdings, wal: Wal) -> Answer:
    """Find a transaction or a restore point in the WAL, because the backup must be older."""
    chain = held.chain
    followed = [timeline] if target.timeline else [timeline, *sorted(set(chain.timelines) - {timeline}, reverse=True)]
    found: dict[tuple[int, int], int] = {}
    read: set[tuple[int, int]] = set()
    for number in followed:
        unread = [one for one in _segments(number, held) if one not in read]
        read.update(unread)
        for source, lsn in wal.places(target, unread):
            found.setdefault((chain.writer(source, lsn), lsn), number)
            break
    if not found:
        return Answer(False, f"{target} was not found in the WAL of repository {chain.repo}")
    _demand_one(target, timeline, list(found.values()))
    [((_writer, lsn), number)] = found.items()
    answer = _along(Target("lsn", lsn_text(lsn)), number, held, wal)
    if target.type == "name" and answer.set:
        _demand_first(target, lsn, answer, held, wal)
    return replace(answer, reason=f"{target} is at {lsn_text(lsn)}, and {answer.reason}")


def _demand_first(target: Target, lsn: int, answer: Answer, held: Holdings, wal: Wal) -> None:
    """A recovery ends at the first restore point with the name, and the search has found one of the last."""
    [begin] = [backup.stop_lsn for backup in held.backups if backup.label == answer.set]
    replayed = range(held.chain.segment_of(begin), held.chain.segment_of(lsn) + 1)
    segments = [one for one in _segments(answer.timeline or 0, held) if one[1] in replayed]
    points = sorted({lsn, *(place for _timeline, place in wal.places(target, segments) if place >= begin)})
    if len(points) > 1:
        raise InputError(
            f"the restore point {target.value} exists {len(points)} times after backup {answer.set}, and a recovery"
            " would end at the first one",
            possible=", ".join(map(lsn_text, points)),
            next_step="restore to the LSN of the restore point that you mean. The last LSN is the newest",
            next_variables={"resilience_restore_type": "lsn", "resilience_restore_target": "<LSN>"},
        )


def _segments(number: int, held: Holdings) -> t.Iterator[tuple[int, int]]:
    """Yield timeline and number of each segment that a recovery along a timeline can replay, newest first."""
    chain = held.chain
    own = [window for window in window_rules.windows(held) if window.timeline == number]
    for window in sorted(own, key=lambda window: window.reach.lsn, reverse=True):
        for segment in reversed(range(chain.segment_of(window.from_lsn), chain.segment_of(window.reach.lsn))):
            yield chain.writer(number, (segment + 1) * chain.segment_size - 1), segment


def _demand_one(target: Target, current: int, timelines: t.Sequence[int]) -> None:
    if len(timelines) > 1:
        raise InputError(
            f"{target} means different data on the timelines {' and '.join(map(str, timelines))}, because a restore or"
            " a promotion abandoned a part of the history",
            next_step="set resilience_restore_timeline to the timeline that was current when you noted the target. The"
            f" cluster's current timeline is {current}",
            next_variables={"resilience_restore_timeline": f"<{' or '.join(map(str, timelines))}>"},
        )


def _along(target: Target, timeline: int | None, held: Holdings, wal: Wal | None) -> Answer:
    if wal is not None and timeline in held.chain.timelines and timeline is not None:
        held = replace(held, ends={**held.ends, timeline: wal.end(timeline)})
    return window_rules.judge_target(replace(target, timeline=timeline), [(held, window_rules.windows(held))])

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide how a member returns to a cluster that went on without it. Pure.

The member                                                method

has no data                                               build     roles install it and restore a standby
streams on the primary's timeline                         none
is in recovery, and the primary has all its WAL           wait      it catches up by itself
was shut down or was a standby, and the primary has
all its WAL                                               start     as a standby
has WAL that the primary lacks, or was a primary that
crashed                                                   rewind
has unusable data (an interrupted rewind or restore),
or a history that cannot be compared                      restore

Neither a control file nor a restarted server names WAL that a standby has only received. So its files are read after
each of :func:`forks_ahead`, too. A member with commits on a history of its own (:func:`own_history`) returns only if a
person accepts their loss.
"""

from __future__ import annotations

import enum
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import TimelineSwitch


class Method(str, enum.Enum):
    """Stable values: playbooks depend on them."""

    NONE = "none"
    WAIT = "wait"
    BUILD = "build"
    START = "start"
    REWIND = "rewind"
    RESTORE = "restore"


class Remains(t.NamedTuple):
    """What a member has. ``None``: it does not exist, or cannot be read while the server is down."""

    name: str
    has_data: bool
    #: Whether the running server is in recovery; None if no server runs.
    in_recovery: bool | None = None
    streams: bool = False
    #: What an earlier run began and did not finish: rewind or restore.
    unfinished: str | None = None
    system_id: str | None = None
    #: Whether the checksum of its control file is wrong.
    damaged: bool = False
    shut_down: bool = False
    timeline: int | None = None
    #: The timeline in its control file. A standby may have received WAL of a later one.
    data_timeline: int = 0
    #: All WAL that the member wrote, or received and replayed, is at or before this position. For a primary that was
    #: shut down, its last record begins here: the shutdown checkpoint.
    end_lsn: str | None = None
    ended_as_primary: bool = False
    history: t.Sequence[TimelineSwitch] = ()
    #: Whether the data come from a backup or a rewind, and were not started since. They have no commit of their own.
    copied: bool = False
    #: Without its history file, the member has only these to show: the number of its timeline, and its position.
    reached: tuple[int, int] | None = None

    @property
    def timelines(self) -> set[int]:
        """The timelines that the member has been on; empty if they are unknown."""
        return {self.timeline, *(switch.parent for switch in self.history)} if self.timeline else set()


class Source(t.NamedTuple):
    """The primary that the member shall follow."""

    name: str
    system_id: str
    timeline: int
    history: t.Sequence[TimelineSwitch] = ()
    flushed_lsn: str = "0/0"


class Ancestor(t.NamedTuple):
    """The last position that both histories share. ``lsn`` is None if neither has left that timeline."""

    timeline: int
    lsn: str | None


@dataclass(frozen=True)
class Decision:
    """The method, the reason, and where the member's history leaves the cluster's (None if it does not)."""

    method: Method
    reason: str
    fork_lsn: str | None = None
    #: The timelines of its own WAL after the fork. It may have files of others, too.
    timelines: t.Collection[int] = ()
    #: The member was a standby on the primary's timeline.
    same_timeline: bool = False

    def as_dict(self) -> dict[str, t.Any]:
        return {"method": self.method.value, "reason": self.reason, "fork_lsn": self.fork_lsn}


#: This decision does not depend on the primary.
NO_DATA = Decision(Method.BUILD, "it has no data")


def decide(remains: Remains, source: Source) -> Decision:
    """Choose the method that changes least and leads to the primary's history.

    :raises RefusedError: the member runs as a primary itself, or belongs to another cluster.
    """
    if not remains.has_data:
        return Decision(Method.RESTORE, _cut_off(remains)) if remains.unfinished else NO_DATA
    _demand_follower(remains, source)
    if remains.unfinished:
        return Decision(Method.RESTORE, _cut_off(remains))
    if remains.streams and remains.timeline == source.timeline:
        return Decision(Method.NONE, f"it streams on timeline {source.timeline}")
    if remains.timeline is None or remains.end_lsn is None:
        return Decision(Method.RESTORE, "the end of its WAL is unknown")
    ancestor = common_ancestor(remains.timeline, remains.history, source.timeline, source.history)
    if ancestor is None:
        return Decision(Method.RESTORE, f"it has no timeline in common with {source.name}")
    if remains.ended_as_primary and remains.timeline == source.timeline:
        # Two primaries wrote WAL on the same timeline. Nothing can tell it apart, not even pg_rewind.
        reason = f"it and {source.name} were both primary on timeline {source.timeline}"
        return Decision(Method.RESTORE, reason, ancestor.lsn, remains.timelines)
    if diverged(remains, ancestor):
        return Decision(Method.REWIND, _apart(remains, source, ancestor), ancestor.lsn, remains.timelines)
    same = remains.timeline == source.timeline
    if remains.in_recovery:
        return Decision(Method.WAIT, f"{source.name} has all its WAL, and it catches up by itself", same_timeline=same)
    if remains.ended_as_primary and not remains.shut_down:
        # Only crash recovery shows how much WAL reached the disk. pg_rewind runs it first.
        reason = "it crashed, so it may have WAL that no other member has"
        return Decision(Method.REWIND, reason, ancestor.lsn, remains.timelines)
    return Decision(Method.START, f"{source.name} has all its WAL", same_timeline=same)


def forks_ahead(remains: Remains, source: Source, decision: Decision) -> list[TimelineSwitch]:
    """The forks that the member's data have not passed, if ``decision`` would drop its WAL after them unread."""
    if decision.fork_lsn or decision.method is Method.NONE or remains.unfinished or remains.copied:
        return []
    return [switch for switch in source.history if switch.parent >= remains.data_timeline]


def beyond(fork: TimelineSwitch, source: Source, decision: Decision) -> Decision:
    """The decision for a member that may have commits after one of :func:`forks_ahead`."""
    method = Method.RESTORE if decision.method is Method.RESTORE else Method.REWIND
    reason = f"it may have received commits after {fork.lsn}, where {source.name} left timeline {fork.parent}"
    return Decision(method, reason, fork.lsn, {fork.parent})


def own_history(remains: Remains, source: Source) -> Ancestor | None:
    """Where the member began a history that ``source`` never was on; None if it did not.

    Such a history had its own primary, which may have acknowledged commits. It counts whatever its number is: the
    replaced primary may have got a higher one since. ``lsn`` is None if the position is unknown.
    """
    if not remains.has_data or remains.unfinished or remains.copied or remains.system_id != source.system_id:
        return None
    if remains.timeline is None:
        astray = remains.reached is not None and not leads_to(source, *remains.reached)
        return Ancestor(0, None) if remains.ended_as_primary or astray else None
    if not remains.history and any(switch.parent == remains.timeline for switch in source.history):
        # PostgreSQL writes no empty history file. A pg_rewind of Patroni was copying the primary's when it was cut off.
        return None
    ancestor = common_ancestor(remains.timeline, remains.history, source.timeline, source.history) or Ancestor(0, None)
    twin = remains.ended_as_primary and remains.timeline == source.timeline
    return ancestor if twin or ancestor.timeline != remains.timeline else None


def leads_to(source: Source, timeline: int, lsn: int) -> bool:
    """Whether this position of this timeline is in the history of ``source``."""
    return any(
        one == timeline and lsn_number(begin) <= lsn and (end is None or lsn <= lsn_number(end))
        for one, begin, end in _stays(source.timeline, source.history)
    )


def common_ancestor(
    timeline: int, history: t.Sequence[TimelineSwitch], other_timeline: int, other_history: t.Sequence[TimelineSwitch]
) -> Ancestor | None:
    """The last timeline that both were on, and where the first of them left it; None if there is no such timeline.

    Source: ``findCommonAncestorTimeline`` in PostgreSQL's pg_rewind.
    """
    mine, theirs = _stays(timeline, history), _stays(other_timeline, other_history)
    shared = None
    for (one, begin, end), (other, other_begin, other_end) in zip(mine, theirs, strict=False):
        if one != other or begin != other_begin:
            break
        shared = (one, end, other_end)
    if shared is None:
        return None
    ends = [end for end in shared[1:] if end is not None]
    return Ancestor(shared[0], min(ends, key=lsn_number, default=None))


def diverged(remains: Remains, ancestor: Ancestor) -> bool:
    """Whether the member has WAL beyond the position where the histories part."""
    if remains.timeline != ancestor.timeline:
        return True
    if ancestor.lsn is None or remains.end_lsn is None:
        return False
    end, fork = lsn_number(remains.end_lsn), lsn_number(ancestor.lsn)
    # A primary's end is the begin of its last record. At the fork, that record is no longer shared. A standby's end is
    # the end of its last record.
    return end >= fork if remains.ended_as_primary else end > fork


def _stays(timeline: int, history: t.Sequence[TimelineSwitch]) -> list[tuple[int, str, str | None]]:
    """Each timeline with the positions where it began and ended. The last one has no end."""
    stays: list[tuple[int, str, str | None]] = []
    begin = "0/0"
    for switch in history:
        stays.append((switch.parent, begin, switch.lsn))
        begin = switch.lsn
    return [*stays, (timeline, begin, None)]


def _demand_follower(remains: Remains, source: Source) -> None:
    if remains.in_recovery is False:
        raise RefusedError(
            f"{remains.name} and {source.name} both run as a primary",
            next_playbook="runbooks.split_brain.respond",
        )
    if remains.system_id is not None and remains.system_id != source.system_id:
        raise RefusedError(
            f"the data directory of {remains.name} belongs to another cluster than {source.name}",
            given=f"system identifier {remains.system_id}, that of {source.name} is {source.system_id}",
            next_step="if that data directory is not needed, move it away by hand, then run this command again",
        )


def _cut_off(remains: Remains) -> str:
    return f"an earlier {remains.unfinished} was cut off and left the data unusable"


def _apart(remains: Remains, source: Source, ancestor: Ancestor) -> str:
    where = ancestor.lsn or "its begin"
    return (
        f"it has WAL up to {remains.end_lsn} on timeline {remains.timeline}, but {source.name} left timeline "
        f"{ancestor.timeline} at {where}"
    )

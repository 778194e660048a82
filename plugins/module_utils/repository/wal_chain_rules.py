# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find gaps and timelines in the WAL of a repository, from the names of all segments.

pgBackRest reports only the first and the last segment of an archive. A recovery ends at the first missing segment, and
reports success. Only a look at every name shows what is missing.
"""

from __future__ import annotations

import bisect
import math
import re
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import recovery_end

#: Default size of a segment in bytes.
SEGMENT_SIZE = 16 * 1024 * 1024

#: Name of a complete segment in the archive. While pgBackRest writes a segment, its name is longer. It stays longer if
#: pgBackRest is killed.
ARCHIVED = re.compile(r"[0-9A-F]{24}-[0-9a-f]{40}(\.[a-z0-9]+)?\Z")
_FILE = re.compile(r"([0-9A-F]{24})(\.partial)?(?:-([0-9a-f]{40}))?(?:\.(?:gz|lz4|zst|bz2))?\Z")
_HISTORY = re.compile(r"([0-9A-F]{8})\.history\Z")
_HISTORY_LINE = re.compile(r"\s*\d+\s+[0-9A-Fa-f]{1,8}/[0-9A-Fa-f]{1,8}")


@dataclass(frozen=True)
class Span:
    """A continuous range of segment numbers. ``first`` and ``last`` are included."""

    first: int
    last: int

    def __len__(self) -> int:
        return self.last - self.first + 1


@dataclass(frozen=True)
class Fork:
    """The timeline branched off ``parent`` at ``lsn``. Later WAL of ``parent`` does not belong to it."""

    parent: int
    lsn: int


@dataclass(frozen=True)
class Timeline:
    """The WAL of one timeline in one repository. ``forks``: its ancestors, oldest first."""

    number: int
    spans: tuple[Span, ...]
    forks: tuple[Fork, ...]
    history: bool
    partials: tuple[int, ...] = ()
    #: Segments that exist twice with different content: two servers wrote the same timeline.
    contradictions: tuple[int, ...] = ()
    #: Arrival time of each segment, and of the history, in seconds since 1970; 0 without a history.
    arrived: t.Mapping[int, int] = field(default_factory=dict)
    history_time: int = 0

    @property
    def last_time(self) -> int:
        """Arrival time of the last segment, seconds since 1970; 0 without segments."""
        return self.arrived[self.spans[-1].last] if self.spans else 0

    @property
    def first_time(self) -> float:
        """Arrival time of the first file, seconds since 1970. The timeline began then or earlier."""
        return min(filter(None, (self.history_time, *self.arrived.values())), default=math.inf)

    @property
    def begin(self) -> int:
        """The LSN of the fork. Earlier WAL belongs to the ancestors."""
        return self.forks[-1].lsn if self.forks else 0

    @property
    def gaps(self) -> tuple[Span, ...]:
        """The missing segments between existing ones."""
        return tuple(
            Span(before.last + 1, after.first - 1) for before, after in zip(self.spans, self.spans[1:], strict=False)
        )

    @property
    def parents(self) -> tuple[int, ...]:
        return tuple(fork.parent for fork in self.forks)

    def span_of(self, segment: int) -> Span | None:
        # Binary search: an archive with many gaps has many spans, and each backup calls this method.
        place = bisect.bisect_right(self.spans, segment, key=lambda span: span.first) - 1
        return self.spans[place] if place >= 0 and segment <= self.spans[place].last else None


@dataclass(frozen=True)
class Chain:
    """All WAL of one cluster in one repository."""

    repo: int
    segment_size: int
    timelines: t.Mapping[int, Timeline]
    #: Timelines that have WAL but no history. PostgreSQL never follows them.
    lost_histories: tuple[int, ...] = ()
    unknown_files: tuple[str, ...] = ()

    def segment_of(self, lsn: int) -> int:
        return lsn // self.segment_size

    def name(self, timeline: int, segment: int) -> str:
        return segment_name(timeline, segment, self.segment_size)

    def newest(self) -> int | None:
        """Return the tip whose last segment arrived last."""
        tips = self.tips()
        return max(tips, key=lambda timeline: (timeline.last_time, timeline.number)).number if tips else None

    def tips(self) -> list[Timeline]:
        """Return the timelines with WAL that no later one contains. The others' last segments may arrive late."""
        known = {number: line for number, line in self.timelines.items() if line.spans}
        contained = {
            fork.parent
            for line in known.values()
            for fork in line.forks
            if fork.parent in known
            and fork.parent < line.number
            and known[fork.parent].spans[-1].last < self.segment_of(fork.lsn)
        }
        return [line for number, line in known.items() if number not in contained]

    def unborn(self) -> list[Timeline]:
        """Return timelines after the newest one with a history but no WAL. A promotion archives its history first."""
        newest = self.newest() or 0
        return [
            line
            for line in self.timelines.values()
            if line.history and not line.spans and not line.partials and line.number > newest
        ]

    def lineage(self, number: int) -> list[tuple[int, int | None]]:
        """Return the path of a recovery to the end of a timeline, as ``(timeline, end LSN)``, oldest first.

        The path leaves each timeline at its end LSN. The last entry is the timeline itself, with ``None`` as end LSN.
        """
        timeline = self.timelines.get(number)
        forks = timeline.forks if timeline is not None else ()
        return [*((fork.parent, fork.lsn) for fork in forks), (number, None)]

    def writer(self, number: int, lsn: int) -> int:
        """Return the timeline that wrote the record at ``lsn`` in the history of timeline ``number``."""
        return next(step for step, end in self.lineage(number) if end is None or lsn < end)

    def archived_late(self) -> list[int]:
        """Return the timelines whose last segment arrived after a later timeline had begun.

        A primary that returns archives its old WAL, and so does a repository that is filled again. Then the arrival
        does not show when the timeline ended.
        """
        lines = self.timelines.values()
        return [
            line.number
            for line in lines
            if any(later.number > line.number and later.first_time < line.last_time for later in lines)
        ]

    def reach(self, number: int, timeline: int, lsn: int) -> Reach:
        """Return how far a recovery along timeline ``number`` gets without a gap, from ``lsn`` on ``timeline``.

        PostgreSQL reads each segment from the newest timeline of the path that has begun by then. So the segment of a
        fork comes from the child.
        """
        path = self.lineage(number)
        begins = [0, *(end for _step, end in path[:-1] if end is not None)]
        on_path = {step: (begins[i], end) for i, (step, end) in enumerate(path)}
        if timeline not in on_path:
            return Reach(lsn, None, f"timeline {timeline} is not an ancestor of timeline {number}")
        end_of_start = on_path[timeline][1]
        if end_of_start is not None and lsn > end_of_start:
            return Reach(lsn, None, f"timeline {number} left timeline {timeline} before, at {lsn_text(end_of_start)}")
        segment = self.segment_of(lsn)
        position = next(i for i, (step, _end) in enumerate(path) if step == timeline)
        for step, end in path[position:]:
            # The fork's segment is read from the child. The child's copy includes the parent's WAL before the fork.
            last = None if end is None else self.segment_of(end) - 1
            if last is not None and segment > last:
                continue
            span = self.timelines[step].span_of(segment) if step in self.timelines else None
            held = segment - 1 if span is None else span.last
            if last is None or held < last:
                is_hole = last is not None or self._later(step, held + 1)
                missing = self.name(step, held + 1)
                return Reach((held + 1) * self.segment_size, missing, "missing" if is_hole else "")
            segment = last + 1
        return Reach(segment * self.segment_size, None)

    def _later(self, timeline: int, segment: int) -> bool:
        """Whether a timeline has WAL after a segment."""
        held = self.timelines.get(timeline)
        return held is not None and bool(held.spans) and held.spans[-1].first > segment


@dataclass(frozen=True)
class Reach:
    """The end of continuous WAL. ``lsn``: the position after its last byte; ``missing``: the first missing segment.

    ``reason``: why the recovery cannot go on; empty at the real end of the archive.
    """

    lsn: int
    missing: str | None
    reason: str = ""


@dataclass
class _Found:
    """The files of one timeline, collected by :func:`walk`."""

    arrived: dict[int, int] = field(default_factory=dict)
    sums: dict[int, set[str]] = field(default_factory=dict)
    partials: set[int] = field(default_factory=set)


def walk(
    repo: int,
    files: t.Mapping[str, int],
    histories: t.Mapping[int, str],
    *,
    segment_size: int = SEGMENT_SIZE,
) -> Chain:
    """Build the WAL chain from all file names in an archive.

    :param files: arrival time of each file (seconds since 1970), by its path below the archive's directory.
    :param histories: text of each history file, by timeline.
    """
    found: dict[int, _Found] = {}
    listed: dict[int, int] = {}
    strange: list[str] = []
    for path, time in files.items():
        name = path.rpartition("/")[2]
        segment = _FILE.match(name)
        if segment is not None:
            _note(found, segment, time, segment_size)
        elif (history := _HISTORY.match(name)) is not None:
            listed[int(history.group(1), 16)] = time
        elif not name.endswith(".backup") and not name.startswith("archive.info"):
            strange.append(path)
    timelines = {}
    for number in sorted(found.keys() | listed.keys()):
        seen = found.get(number, _Found())
        timelines[number] = Timeline(
            number=number,
            spans=tuple(spans(seen.arrived)),
            forks=tuple(parse_history(histories.get(number, ""))),
            history=number in listed,
            partials=tuple(sorted(seen.partials)),
            contradictions=tuple(sorted(n for n, sums in seen.sums.items() if len(sums) > 1)),
            arrived=seen.arrived,
            history_time=listed.get(number, 0),
        )
    lost = tuple(n for n in sorted(found) if n > 1 and n not in listed)
    return Chain(repo, segment_size, timelines, lost, tuple(strange))


def _note(found: dict[int, _Found], match: re.Match[str], time: int, segment_size: int) -> None:
    name, partial, checksum = match.groups()
    timeline, number = parse_segment(name, segment_size)
    seen = found.setdefault(timeline, _Found())
    if partial:
        seen.partials.add(number)
        return
    seen.arrived[number] = time
    if checksum:
        seen.sums.setdefault(number, set()).add(checksum)


def spans(numbers: t.Iterable[int]) -> t.Iterator[Span]:
    """Group numbers into continuous ranges, in ascending order."""
    first = last = -1
    for number in sorted(numbers):
        if first >= 0 and number == last + 1:
            last = number
            continue
        if first >= 0:
            yield Span(first, last)
        first = last = number
    if first >= 0:
        yield Span(first, last)


def parse_segment(name: str, segment_size: int = SEGMENT_SIZE) -> tuple[int, int]:
    """Parse ``00000001000000020000000A`` to timeline and segment number, counted from the start of all WAL."""
    per_log = 0x100000000 // segment_size
    return int(name[:8], 16), int(name[8:16], 16) * per_log + int(name[16:24], 16)


def segment_name(timeline: int, segment: int, segment_size: int = SEGMENT_SIZE) -> str:
    per_log = 0x100000000 // segment_size
    return f"{timeline:08X}{segment // per_log:08X}{segment % per_log:08X}"


def parse_history(text: str) -> list[Fork]:
    """Parse a timeline's history file: its ancestors, oldest first, and the LSN where each one ends."""
    sound = "\n".join(found[0] for found in map(_HISTORY_LINE.match, text.splitlines()) if found)
    return [Fork(one.parent, lsn_number(one.lsn)) for one in recovery_end.parse_history(sound)]

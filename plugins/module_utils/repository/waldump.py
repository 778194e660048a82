# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs pg_waldump, and tells the end of WAL from WAL that cannot be read. Both end with exit code 1."""

from __future__ import annotations

import contextlib
import os
import re
import struct
import tempfile
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text

PAGE = 8192
#: Of PostgreSQL's XLogPageHeaderData: the page's own position, and the bytes that remain of an earlier record.
HEADER = struct.Struct("=8xQI4x")
#: The position of a record in pg_waldump's output.
RECORD = re.compile(r"lsn: ([0-9A-F]+/[0-9A-F]+), prev")
#: pg_waldump has read the files, and found no valid record after this position.
NO_RECORD = re.compile(r"(?:error in WAL record at|could not find a valid record after) ([0-9A-F]+/[0-9A-F]+)")
#: Before PostgreSQL 16, pg_waldump names the first page without WAL only in this way.
BAD_PAGE = re.compile(r"in log segment ([0-9A-F]{24}), offset (\d+)")


def read(argv: t.Sequence[str], *, timeout: float, run: Runner, user: str | None = None) -> Completed:
    """Run pg_waldump up to the last valid record.

    :raises CommandError: it ended for another reason, so later records may exist.
    """
    done = run(argv, timeout=timeout, user=user, check=False)
    if done.rc != 0 and not (done.rc == 1 and NO_RECORD.search(done.stderr)):
        reason = done.stderr.strip().rpartition("\n")[2] or f"exit code {done.rc}"
        raise CommandFailed(
            f"pg_waldump cannot read the WAL: {reason}",
            argv=argv,
            rc=done.rc,
            stderr=done.stderr,
            next_step="correct this error on this host, then try again",
        )
    return done


class LastRecord(t.NamedTuple):
    """Where the last complete record begins, and where the valid WAL ends. Both are 0 without any record."""

    begin: int = 0
    end: int = 0


@dataclass(frozen=True)
class Wal:
    """Files of one timeline, in any folder and with any suffix. ``timeout``: seconds for one call of pg_waldump."""

    bin_dir: str
    timeline: int
    files: t.Sequence[Path]
    segment_bytes: int
    timeout: float
    run: Runner
    user: str | None = None

    @property
    def end(self) -> int:
        """The end of the last segment."""
        return max(self._own()) + self.segment_bytes

    def last_record(self) -> LastRecord:
        # An incomplete record may fill many segments.
        for first in sorted(self._own(), reverse=True):
            done = self.dump(first, self.end)
            if begun_at := RECORD.findall(done.stdout):
                last = lsn_number(begun_at[-1])
                return LastRecord(last, self._invalid_at(done.stderr, last))
        return LastRecord()

    def dump(self, start: int, end: int, *options: str) -> Completed:
        """The records that begin and end between two positions. Raises as :func:`read` does."""
        # A running server may remove older segments at any time.
        needed = [one for one in self.files if start_of(one.name, self.segment_bytes) + self.segment_bytes > start]
        with _linked(needed or self.files) as folder:
            place = [f"--path={folder}", f"--timeline={self.timeline}"]
            # Without an end, it waits five seconds for the next segment.
            span = [f"--end={lsn_text(end)}", f"--start={lsn_text(start)}"]
            argv = [f"{self.bin_dir}/pg_waldump", *place, *options, *span]
            return read(argv, timeout=self.timeout, run=self.run, user=self.user)

    def is_damaged(self, start: int, end: int) -> bool:
        """Whether a valid record follows an invalid one. Damage within the last page looks like the end of WAL."""
        stop = self._stop(start, end)
        later = [page for page in self._pages_with_records(end) if stop < page] if stop < end else []
        # The last page may only hold the rest of a record.
        resumes = any(RECORD.search(self.dump(page, end, "--limit=1").stdout) for page in later[-2:])
        # A running server may have written that record just now.
        return resumes and self._stop(start, end) == stop

    def _invalid_at(self, complaint: str, last: int) -> int:
        """The position after ``last`` that pg_waldump complains about."""
        page = BAD_PAGE.search(complaint)
        otherwise = start_of(page[1], self.segment_bytes) + int(page[2]) if page else self.end
        # A standby writes into recycled files. pg_waldump may quote their old bytes as a position, too.
        named = map(lsn_number, re.findall(r"[0-9A-F]+/[0-9A-F]+", complaint))
        return min([otherwise, *(lsn for lsn in named if lsn > last)])

    def _own(self) -> dict[int, Path]:
        """The files of this timeline, by the position at which they begin."""
        own = (one for one in self.files if int(one.name[:8], 16) == self.timeline)
        return {start_of(one.name, self.segment_bytes): one for one in own}

    def _stop(self, start: int, end: int) -> int:
        """The position after which pg_waldump finds no valid record."""
        stopped = NO_RECORD.search(self.dump(start, end, "--quiet").stderr)
        return max(start, lsn_number(stopped[1])) if stopped else end

    def _pages_with_records(self, end: int) -> t.Iterator[int]:
        """The pages of the last two segments before ``end`` on which a record can begin."""
        size, own = self.segment_bytes, self._own()
        for first in sorted(first for first in own if first < end)[-2:]:
            pages = _own_pages(own[first], size, range(0, size, PAGE))
            yield from (position for position, rest in pages if rest < PAGE - HEADER.size)


def start_of(name: str, segment_bytes: int) -> int:
    """The position at which the segment with this name begins."""
    return (int(name[8:16], 16) << 32) + int(name[16:24], 16) * segment_bytes


def begun(segment: Path, segment_bytes: int) -> bool:
    """Whether the file holds the WAL that its name promises.

    A segment that PostgreSQL prepared for later use is empty, or still holds older WAL. A few later pages are read,
    too, because the first one may be damaged.
    """
    offsets = [0, *(PAGE << power for power in range(8))]
    return any(True for _page in _own_pages(segment, segment_bytes, offsets))


def _own_pages(segment: Path, segment_bytes: int, offsets: t.Iterable[int]) -> t.Iterator[tuple[int, ...]]:
    """The :data:`HEADER` of each of these pages that belongs where it is. A running server may recycle the file."""
    first = start_of(segment.name, segment_bytes)
    # The owner of the data could put a pipe here, which blocks a reader.
    with contextlib.suppress(FileNotFoundError), open(segment, "rb", buffering=0, opener=_without_waiting) as file:
        for offset in offsets if file.seekable() else ():
            header = os.pread(file.fileno(), HEADER.size, offset)
            if len(header) == HEADER.size and HEADER.unpack(header)[0] == first + offset:
                yield HEADER.unpack(header)


def _without_waiting(path: str, flags: int) -> int:
    return os.open(path, flags | os.O_NONBLOCK)


@contextlib.contextmanager
def _linked(files: t.Iterable[Path]) -> t.Iterator[str]:
    """A folder with links to only these segments, under names that pg_waldump accepts.

    pg_waldump reads the segment size from any file of its folder, and ends at once if that file is still empty.
    """
    # Another user reads it, and TMPDIR may be private.
    with tempfile.TemporaryDirectory(prefix="resilience-wal-", dir="/tmp") as folder:
        Path(folder).chmod(0o755)
        for name, path in {path.name[:24]: path for path in sorted(files, reverse=True)}.items():
            Path(folder, name).symlink_to(path)
        yield folder

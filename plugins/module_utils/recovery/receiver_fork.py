# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds WAL of pg_receivewal that is not in the primary's history, and moves it out of pg_receivewal's way.

pg_receivewal continues after the newest file in its directory. After the loss of a region, that file is beyond the
fork, and the new primary refuses every request. So the two histories are compared before each stream.

    <directory>/diverged/<time>/diverged.json    where the histories part, and which files are kept
    <directory>/diverged/<time>/<segment>        the WAL, moved and never copied

An interrupted move is completed by the next run. Until then, its folder ends in ``.unfinished``.
"""

from __future__ import annotations

import json
import os
import platform
import struct
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import (
    Ancestor,
    Source,
    common_ancestor,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    TimelineSwitch,
    history_file_name,
    parse_history,
)

FOLDER = "diverged"
UNFINISHED = ".unfinished"
ABOUT = "diverged.json"
PARTIAL = ".partial"
#: Offset of the system identifier in a segment's first page: PostgreSQL's XLogLongPageHeaderData.
SYSTEM_ID_OFFSET = 24
#: Each record begins with its length, which takes this many bytes.
RECORD_LENGTH = 4
NEXT_STEP = "run the playbook rejoin, which keeps this WAL and restarts pg_receivewal"

#: Whether a complete WAL record begins at this position of this segment.
RecordAt = t.Callable[["Held", int], bool]


@dataclass(frozen=True)
class Held:
    """A segment in pg_receivewal's directory, complete or ``.partial``."""

    path: Path
    timeline: int
    begin: int
    segment_bytes: int

    @property
    def partial(self) -> bool:
        return self.path.name.endswith(PARTIAL)

    @property
    def end(self) -> int:
        return self.begin + self.segment_bytes


class Stray(t.NamedTuple):
    """``files`` must be moved. ``fork_lsn`` is where the histories part, and ``begin`` is the segment around it."""

    files: list[str]
    timeline: int | None = None
    fork_lsn: str | None = None
    begin: str | None = None


def held(directory: Path, segment_bytes: int) -> list[Held]:
    """The segments in the order of pg_receivewal, which continues after the last one."""
    found = []
    for path in directory.iterdir():
        name = path.name.removesuffix(PARTIAL)
        if len(name) == 24 and set(name) <= set("0123456789ABCDEF"):
            begin = (int(name[8:16], 16) << 32) + int(name[16:], 16) * segment_bytes
            found.append(Held(path, int(name[:8], 16), begin, segment_bytes))
    return sorted(found, key=lambda one: (one.begin, one.timeline, not one.partial))


def remove_unwritten(directory: Path, segment_bytes: int) -> None:
    """Remove empty segments of a wrong size. A killed pg_receivewal leaves them, and refuses them at its next start."""
    for one in held(directory, segment_bytes):
        if one.partial and one.path.stat().st_size not in (0, segment_bytes) and not any(one.path.read_bytes()):
            one.path.unlink()


def find(directory: Path, source: Source, segment_bytes: int, record_at: RecordAt) -> Stray:
    """Find pg_receivewal's WAL that is not in the history of ``source``.

    :raises RefusedError: the WAL is of another cluster, or of a timeline that ``source`` may not know yet. A person
        must decide which history counts.
    """
    own = held(directory, segment_bytes)
    if not own:
        return Stray([])
    _demand_system(own, source)
    told = {int(path.stem, 16) for path in directory.glob("[0-9A-F]*.history")}
    ancestors = {
        timeline: common_ancestor(timeline, _history(directory, timeline, source), source.timeline, source.history)
        for timeline in {one.timeline for one in own} | told
    }
    if newest := ahead(directory, source):
        raise RefusedError(
            f"pg_receivewal on {platform.node()} has stored WAL of timeline {newest}, but {source.name} is on"
            f" {'another ' if newest == source.timeline else ''}timeline {source.timeline}. So pg_receivewal confirms"
            f" no commit of {source.name}",
            next_step=f"run the playbook rejoin with --check: it shows which hosts have that history, and how it"
            f" becomes primary again if a failover has replaced {source.name}",
        )
    stray = [one for one in own if _is_stray(one, ancestors[one.timeline], record_at)]
    foreign = [timeline for timeline in sorted(told) if getattr(ancestors[timeline], "timeline", None) != timeline]
    names = [*map(history_file_name, foreign), *(one.path.name for one in stray)]
    fork = ancestors[stray[0].timeline] if stray else None
    if fork is None or fork.lsn is None:
        return Stray(names)
    number = lsn_number(fork.lsn) // segment_bytes
    begin = None if len(stray) < len(own) else f"{fork.timeline:08X}{segment_name(number, segment_bytes)}"
    return Stray(names, fork.timeline, fork.lsn, begin)


def ahead(directory: Path, source: Source) -> int | None:
    """pg_receivewal's newest timeline, if it is newer than that of ``source``, or another one with the same number."""
    newest = max((int(path.name[:8], 16) for path in directory.glob("[0-9A-F]" * 24 + "*")), default=0)
    if newest != source.timeline:
        return newest if newest > source.timeline else None
    shared = common_ancestor(newest, _history(directory, newest, source), source.timeline, source.history)
    return newest if shared is None or shared.timeline != newest else None


def forks(directory: Path) -> list[str]:
    """The positions after which pg_receivewal has moved WAL away."""
    about = [json.loads(path.read_text(encoding="utf-8")) for path in directory.glob(f"{FOLDER}/*/{ABOUT}")]
    return sorted({one["fork_lsn"] for one in about if one.get("fork_lsn")})


def keep(directory: Path, stray: Stray, reason: str, limit_bytes: int) -> Path:
    """Move the files into a new folder, from which nothing removes them. Returns the folder.

    :raises RefusedError: the folders already hold ``limit_bytes``. Nothing was moved.
    """
    place = directory / FOLDER
    # Module received_wal keeps WAL beside the directory.
    kept = [place, *directory.parent.glob(f"{directory.name}.kept-*")]
    used = sum(path.stat().st_size for folder in kept for path in folder.rglob("*"))
    if used > limit_bytes:
        raise RefusedError(
            f"pg_receivewal on {platform.node()} already keeps {used // 2**20} MB of WAL that no primary has; the"
            f" limit is {limit_bytes // 2**20} MB (pgbackrest_receiver_limit_mb)",
            next_step=f"copy all folders in {place} and all folders {directory}.kept-* to another host, because they"
            " may hold the only copy of committed rows; then remove these folders here",
        )
    place.mkdir(mode=0o700, exist_ok=True)
    folder = _new_folder(place)
    now = datetime.now(timezone.utc).isoformat(timespec="seconds")
    about = {"kept_at": now, "reason": reason, **stray._asdict()}
    unwritten = folder / f"{ABOUT}.new"
    with unwritten.open("w", encoding="utf-8") as file:
        json.dump(about, file, indent=2)
        file.flush()
        os.fsync(file.fileno())
    unwritten.rename(folder / ABOUT)
    _sync(folder, place)
    return _complete(directory, folder)


def begin_next_timeline(directory: Path, source: Source, segment_bytes: int) -> None:
    """Let pg_receivewal begin with the next timeline if its WAL ends exactly where that timeline begins.

    It would request the ended timeline, and not understand PostgreSQL's answer that nothing follows there. This happens
    after a restore to the end of the archive, because the last archived segment is complete.
    """
    own = held(directory, segment_bytes)
    if not own:
        return
    newest = own[-1]
    position, timeline = newest.begin if newest.partial else newest.end, newest.timeline
    following = [*(switch.parent for switch in source.history[1:]), source.timeline]
    for switch, after in zip(source.history, following, strict=False):
        if switch.parent == timeline and lsn_number(switch.lsn) == position:
            timeline = after
    if timeline != newest.timeline:
        # pg_receivewal begins with the segment that this empty file names.
        (directory / f"{timeline:08X}{segment_name(position // segment_bytes, segment_bytes)}{PARTIAL}").touch()


def complete(directory: Path) -> list[Path]:
    """Complete the interrupted moves. Returns their folders."""
    return [_complete(directory, folder) for folder in sorted((directory / FOLDER).glob(f"*{UNFINISHED}"))]


def segment_name(number: int, segment_bytes: int) -> str:
    """The last 16 digits of a segment's file name."""
    per_file_id = 2**32 // segment_bytes
    return f"{number // per_file_id:08X}{number % per_file_id:08X}"


def _complete(directory: Path, folder: Path) -> Path:
    try:
        about = json.loads((folder / ABOUT).read_text(encoding="utf-8"))
    except FileNotFoundError:
        about = {"files": [], "begin": None}  # The run was killed before it moved a file.
    for name in about["files"]:
        if (directory / name).exists() and not (folder / name).exists():
            (directory / name).rename(folder / name)
    if about["begin"] is not None:
        # pg_receivewal begins with the segment that this empty file names.
        (directory / f"{about['begin']}{PARTIAL}").touch()
    _sync(folder, directory)
    if not about["files"]:
        for path in folder.iterdir():
            path.unlink()
        folder.rmdir()
        return folder
    ended = folder.with_name(folder.name.removesuffix(UNFINISHED))
    folder.rename(ended)
    _sync(ended.parent)
    return ended


def _new_folder(place: Path) -> Path:
    """Create a folder with the time as its name. A second one in the same second also gets a number."""
    name = f"{datetime.now(timezone.utc):%Y%m%dT%H%M%SZ}"
    taken = {path.name.removesuffix(UNFINISHED) for path in place.iterdir()}
    number = 1
    while (chosen := name if number == 1 else f"{name}-{number}") in taken:
        number += 1
    folder = place / f"{chosen}{UNFINISHED}"
    folder.mkdir(mode=0o700)
    return folder


def _is_stray(one: Held, shared: Ancestor | None, record_at: RecordAt) -> bool:
    """Whether the segment holds WAL that is not in the shared history."""
    if shared is None or shared.timeline != one.timeline:
        return True
    if shared.lsn is None:
        return False
    fork = lsn_number(shared.lsn)
    if one.begin > fork or one.end <= fork:
        return one.begin > fork
    # pg_receivewal continues after a complete segment, which is beyond the fork. It writes a partial segment again from
    # its begin.
    return not one.partial or (_written_at(one, fork) and record_at(one, fork))


def _written_at(one: Held, position: int) -> bool:
    """Whether pg_receivewal wrote anything at this position. The rest of a segment is zero."""
    with one.path.open("rb") as file:
        file.seek(position - one.begin)
        return any(file.read(RECORD_LENGTH))


def _history(directory: Path, timeline: int, source: Source) -> t.Sequence[TimelineSwitch]:
    """The history of a timeline: from pg_receivewal's history file, else from ``source``."""
    try:
        return parse_history((directory / history_file_name(timeline)).read_text(encoding="utf-8"))
    except FileNotFoundError:
        known = [*(switch.parent for switch in source.history), source.timeline]
        return source.history[: known.index(timeline)] if timeline in known else []


def system_id_of(segments: t.Sequence[Path]) -> str | None:
    """The cluster that wrote the last of these segments that has WAL; None if all are empty."""
    for path in reversed(segments):
        with path.open("rb") as file:
            page = file.read(SYSTEM_ID_OFFSET + 8)
        if len(page) == SYSTEM_ID_OFFSET + 8 and any(page):
            return str(struct.unpack_from("=Q", page, SYSTEM_ID_OFFSET)[0])
    return None


def _demand_system(own: t.Sequence[Held], source: Source) -> None:
    if (system_id := system_id_of([one.path for one in own])) not in (None, source.system_id):
        raise RefusedError(
            f"pg_receivewal on {platform.node()} has stored WAL of another cluster than {source.name}: their"
            f" system identifiers are {system_id} and {source.system_id}",
            next_step=NEXT_STEP,
        )


def _sync(*folders: Path) -> None:
    """Wait until renamed files in these folders are on disk."""
    for folder in folders:
        descriptor = os.open(folder, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)

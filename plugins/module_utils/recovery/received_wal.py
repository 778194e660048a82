# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds WAL that pg_receivewal or another standby has and the candidate lacks, and copies it to the candidate.

Only the missing bytes are copied. The candidate appends them to its own WAL, in the folder that its restore_command
reads. A segment appears there complete or not at all.
"""

from __future__ import annotations

import base64
import contextlib
import json
import os
import re
import typing as t
import zlib
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn, lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import controldata_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.controldata_facts import (
    NOWHERE,
    SEGMENT,
    ControlData,
    Position,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.history_rules import PROMOTION_MARK
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import waldump
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import ARCHIVED
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.waldump import PAGE

REPOSITORY = "/etc/fraiseql-resilience/repository.json"
#: A member's restore_command finds WAL here that no repository has.
DELIVERED = Path("/var/lib/fraiseql-resilience/received-wal")
#: In the same folder: the LSN that recovery must reach with this WAL. pg_receivewal may have started anew by then, so
#: it cannot be asked again.
REQUIRED = "required.json"
#: PostgreSQL's largest segment. A larger file of a standby would fill the candidate's memory and disk.
MOST_SEGMENT_BYTES = 2**30
COMMIT = re.compile(r"desc: (?:COMMIT|PREPARE)")
#: Where the value of the option ``packed`` comes from, for error messages.
PACKED = "the return value 'packed' of the module received_wal with state=taken"
DUMP_SECONDS = 60.0
STOP_SECONDS = 30.0
#: The timer that starts a detached receiver again.
BACK = "resilience-receiver-back"


@dataclass(frozen=True)
class Segment:
    """A WAL file of the source. ``number`` counts the segments from the beginning of WAL."""

    path: Path
    timeline: int
    number: int
    size: int

    @property
    def name(self) -> str:
        return self.path.name[:24]

    @property
    def begin(self) -> int:
        return self.number * self.size


@dataclass(frozen=True)
class Source:
    """A host that may have more WAL than the candidate.

    ``archives``: folders with complete segments, which the candidate gets by itself.
    ``recycles``: after its WAL, the host has files with older content, for later use.
    ``proven``: its WAL has once reached this position.
    """

    name: str
    directory: Path
    bin_dir: str
    archives: tuple[Path, ...] = ()
    recycles: bool = False
    host: str = "the repository host"
    proven: Position = NOWHERE


def describe(path: str = REPOSITORY) -> dict[str, t.Any]:
    """The description of this repository host that role pgbackrest wrote."""
    try:
        facts: dict[str, t.Any] = json.loads(Path(path).read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        raise InputError(
            f"this host is not set up as a repository host: {error}", given=path, next_playbook="site"
        ) from error
    return facts


def receiver(repository: t.Mapping[str, t.Any]) -> Source | None:
    """pg_receivewal of a repository host, if it has one."""
    one: t.Mapping[str, t.Any] | None = repository.get("receiver")
    if not one:
        return None
    # A repository that was created again with another key has several generations, each with its own path.
    paths = [old["repo1_path"] for old in repository.get("generations", [])] or [repository["repo1_path"]]
    archives = tuple(Path(path) / "archive" / repository["stanza"] for path in paths)
    return Source(one["name"], Path(one["directory"]), repository["bin_dir"], archives)


def standby(member: t.Mapping[str, t.Any], control: ControlData | None = None) -> Source:
    """This host's member as a source. It received WAL from the same primary as the candidate."""
    name, folder = member["name"], Path(member["data_dir"]) / "pg_wal"
    proven = controldata_facts.proven_wal(member, control)
    return Source(name, folder, member["bin_dir"], recycles=True, host=name, proven=proven)


def on_disk(member: t.Mapping[str, t.Any], lsn: str | None, *, run: Runner) -> dict[str, t.Any]:
    """Where the WAL of this host's member ends, and its commits after ``lsn``. The keys are those of the module.

    SQL cannot tell this for a stopped member, nor for a restarted standby that has not yet replayed its own WAL.
    WAL that the member has lost counts, too, as far as its control file tells. Its commits are then unknown.
    """
    try:
        control = controldata_facts.read(member, run=run)
        doubt = controldata_facts.doubt(member, control, lsn)
    except UnknownError as error:
        # A failover still has to compare the WAL that can be read.
        control, doubt = None, error.message
    source, after = standby(member, control), lsn_number(lsn) if lsn else None
    with owned_files.as_owner(source.directory / "segment", reading=True):
        found, commits = _newest_wal(source, after, run)
    if source.proven > found and after is not None and not (control and control.ends_by(after)):
        commits = None
    timeline, end = max(found, source.proven)
    ends = {"timeline": timeline or None, "end_lsn": lsn_text(end) if end else None}
    return {**ends, "commits": None if doubt else commits, "doubt": doubt}


def _newest_wal(source: Source, after: int | None, run: Runner) -> tuple[Position, int | None]:
    """The end of the readable WAL, and its commits after a position; None if they cannot be counted."""
    newest = newest_segments(source)
    if not newest:
        return NOWHERE, 0
    wal = wal_of(newest, source.bin_dir, run=run)
    found = Position(wal.timeline, wal.last_record().end)
    if after is None:
        return found, 0
    if after < newest[0].begin or wal.is_damaged(after, wal.end):
        return found, None
    return found, len(COMMIT.findall(wal.dump(after, wal.end, "--rmgr", "Transaction").stdout))


def measure(source: Source | None, timeline: int, lsn: str, most_bytes: int, *, run: Runner) -> dict[str, t.Any]:
    """The WAL that ``source`` has on ``timeline`` after ``lsn``, where the candidate's own WAL ends.

    :raises RefusedError: no repository has it, and it is more than ``most_bytes``.
    :raises UnknownError: the source has a later timeline than the candidate, or its newest WAL is damaged or lost.
    """
    if source is None:
        return {"holder": None, "ahead_bytes": 0, "end_lsn": None, "pieces": []}
    with owned_files.as_owner(source.directory / "segment", reading=True):
        return _measured(source, timeline, lsn, most_bytes, run)


def _measured(source: Source, timeline: int, lsn: str, most_bytes: int, run: Runner) -> dict[str, t.Any]:
    nothing = {"holder": source.name, "ahead_bytes": 0, "end_lsn": None, "pieces": []}
    held = _held(source)
    later = max((segment.timeline for segment in held), default=timeline)
    if later > timeline:
        raise UnknownError(
            f"the member to promote is on timeline {timeline}, but {source.name} has WAL of the newer timeline {later}",
            next_step=f"start the member that was the primary on timeline {later}, then run this command again",
        )
    begin = lsn_number(lsn)
    useful = contiguous(written(one for one in held if one.timeline == timeline and one.begin + one.size > begin))
    last, end = _last_record(source, useful, run) if useful else waldump.LastRecord()
    if source.proven > Position(timeline, max(begin, end)):
        raise UnknownError(
            f"{source.name} had WAL up to {lsn_text(source.proven.lsn)}, but has lost the end of it",
            next_step="copy that WAL back from another host, then run this command again",
        )
    if end <= begin:
        return nothing
    missing = [one for one in useful if one.begin < end and not _archived(source, one)]
    parts = [_part(one, begin, end) for one in missing]
    size = sum(last - first for first, last in parts)
    if size > most_bytes:
        first_segment = useful[0].name
        raise RefusedError(
            f"the member to promote lacks WAL that only {source.name} has, and this is too much to copy automatically",
            given=f"{size} bytes",
            possible=f"{most_bytes} bytes or less",
            next_step=f"copy WAL segment {first_segment} and all later ones by hand, from {source.directory} on"
            f" {source.host} to {DELIVERED} on the member to promote. Remove the suffix .partial there, and let user"
            " postgres read the files. Then run this command again",
        )
    return {
        **nothing,
        "ahead_bytes": end - begin,
        "end_lsn": lsn_text(end),
        # Replay ends right after the last record. ``end`` may be later, because a page header can follow. So demand a
        # position within that record.
        "require_lsn": lsn_text(last + 1),
        "pieces": [_piece(source, one, first, last) for one, (first, last) in zip(missing, parts, strict=True)],
    }


def _last_record(source: Source, held: t.Sequence[Segment], run: Runner) -> waldump.LastRecord:
    wal = wal_of(held, source.bin_dir, run=run)
    if wal.is_damaged(held[-1].begin, wal.end):
        raise UnknownError(
            f"it is unknown whether {source.name} has commits that the member to promote lacks: its WAL is damaged",
            given=f"{held[-1].path} on {source.host}",
            next_step="if another host has this WAL, or its commits may be lost, move this file to another folder. Then"
            " run this command again",
        )
    return wal.last_record()


def mark_promotion(source: Source, timeline: int, *, check_mode: bool) -> bool:
    """Tell the start guard of the old primary that it may have a successor. Returns whether the mark is new."""
    mark = source.directory / PROMOTION_MARK.format(timeline=timeline)
    if mark.exists():
        return False
    # A full disk must not stop a recovery.
    with contextlib.suppress(RefusedError):
        if not check_mode:
            owned_files.write(mark)
        return True
    return False


def newest_segments(source: Source) -> list[Segment]:
    """The segments of the newest timeline, after their last gap."""
    held = written(_held(source))
    return contiguous([one for one in held if one.timeline == held[-1].timeline])


def _held(source: Source) -> list[Segment]:
    found = [one for one in segments(source.directory) if _is_segment_size(one.size)]
    return written(found) if source.recycles else found


def written(found: t.Iterable[Segment]) -> list[Segment]:
    """Without the files that are only prepared. pg_receivewal, too, fills a new file with zeros first."""
    return [one for one in found if waldump.begun(one.path, one.size)]


def segments(directory: Path) -> list[Segment]:
    """The WAL files of a directory, in the order of WAL."""
    found = []
    for path in directory.iterdir() if directory.exists() else ():
        name = SEGMENT.fullmatch(path.name)
        try:
            size = path.stat().st_size if name else 0
        except FileNotFoundError:
            continue  # A running server recycles its segments.
        if name and size:
            number = (int(name[2], 16) << 32) // size + int(name[3], 16)
            found.append(Segment(path, int(name[1], 16), number, size))
    return sorted(found, key=lambda one: (one.timeline, one.number))


def _is_segment_size(size: int) -> bool:
    return 0 < size <= MOST_SEGMENT_BYTES and size & (size - 1) == 0


def contiguous(found: t.Sequence[Segment]) -> list[Segment]:
    """The segments after the last gap. Earlier ones are useless without the missing WAL, and a repository has them."""
    run_: list[Segment] = []
    for one in found:
        if run_ and one.number != run_[-1].number + 1:
            run_ = []
        run_.append(one)
    return run_


def wal_of(held: t.Sequence[Segment], bin_dir: str, *, run: Runner) -> waldump.Wal:
    """A reader for segments of one timeline. There must be at least one."""
    return waldump.Wal(bin_dir, held[0].timeline, [one.path for one in held], held[0].size, DUMP_SECONDS, run)


def has_record(member: t.Mapping[str, t.Any], segment: str, require_lsn: str, *, run: Runner) -> bool:
    """Whether the member has received the last record of a copy by now. The copy could then replace longer WAL."""
    source = standby(member)
    with owned_files.as_owner(source.directory / "segment", reading=True):
        held = contiguous([one for one in _held(source) if one.name[:8] == segment[:8]])
        start = lsn_number(require_lsn) - 1
        if not held or start < held[0].begin:
            return False
        wal = wal_of(held, source.bin_dir, run=run)
        return bool(waldump.RECORD.search(wal.dump(start, wal.end, "--limit", "1").stdout))


def deliver(member: t.Mapping[str, t.Any], pieces: t.Sequence[t.Mapping[str, t.Any]], *, check_mode: bool) -> list[str]:
    """Write the pieces where restore_command finds them. Returns the segments that were missing or different.

    :raises UnknownError: the member lacks the WAL before a piece.
    """
    changed = []
    for piece in pieces:
        name, size = piece["segment"], int(piece["size"])
        if SEGMENT.fullmatch(name) is None or name.endswith(".partial"):
            raise InputError(
                "the value of the option 'packed' contains a file that is not a WAL segment",
                given=name,
                possible=PACKED,
            )
        if not _is_segment_size(size):
            raise InputError(
                f"the copied WAL is damaged: segment {name} has a size that PostgreSQL does not allow",
                given=f"{size} bytes",
                possible="a power of two from 1 MB to 1 GB",
                next_step="run this command again: it copies the WAL again",
            )
        content = _own(member, piece) + zlib.decompress(base64.b64decode(piece["data"]))
        content += bytes(size - len(content))
        place = DELIVERED / name
        if _holds(place, content):
            continue
        changed.append(name)
        if not check_mode:
            _write(place, content, member["os_user"])
    return changed


def demand(lsn: str | None, timeline: int | None, owner: str, *, check_mode: bool) -> str | None:
    """Record the LSN that recovery on this member must reach. A higher one of an earlier run stays. Returns the LSN."""
    before = demanded()
    if lsn is None or (before is not None and lsn_number(before) >= lsn_number(lsn)):
        return before
    if not check_mode:
        _write(DELIVERED / REQUIRED, json.dumps({"require_lsn": lsn, "timeline": timeline}).encode(), owner)
    return lsn


def demanded() -> str | None:
    """The LSN that :func:`demand` recorded and that no recovery has reached yet.

    :raises UnknownError: the record cannot be read.
    """
    place = DELIVERED / REQUIRED
    try:
        told = owned_files.read(place)
        return None if told is None else checked_lsn(json.loads(told)["require_lsn"])
    except (RefusedError, ValueError, KeyError, TypeError, InputError) as error:
        raise UnknownError(
            f"could not read the LSN that recovery must reach: {error}",
            given=str(place),
            next_step=f"find the LSN of the last WAL record in {DELIVERED} with pg_waldump, and add 1. Write the result"
            f""" to {place} in the form {{"require_lsn": "0/5000149"}}, then run this command again""",
            next_variables={},
        ) from error


def demanded_timeline() -> int | None:
    """The timeline of that LSN, if it is known. A later timeline passes the same LSN without those commits."""
    return json.loads(owned_files.read(DELIVERED / REQUIRED) or "{}").get("timeline") if demanded() else None


def forget_demand() -> None:
    """Remove the recorded LSN. Recovery has reached it, or the data shall end elsewhere."""
    owned_files.remove(DELIVERED / REQUIRED)


def set_aside(repository: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> str | None:
    """Move pg_receivewal's WAL to another folder, and start pg_receivewal with an empty one. Returns the new path.

    Returns None if pg_receivewal has no WAL. After a restore to an earlier point, it would ask the primary for WAL that
    does not exist. An interrupted run is completed: the folder is created again, and pg_receivewal started.
    """
    receiver: t.Mapping[str, t.Any] | None = repository.get("receiver")
    if not receiver:
        return None
    directory = Path(receiver["directory"])
    kept = f"{directory}.kept-{utc_now().replace('-', '').replace(':', '')[:15]}Z" if segments(directory) else None
    if kept and (directory.is_symlink() or os.path.ismount(directory)):
        raise RefusedError(
            f"{directory} cannot be moved, because it is a link or a mount point",
            next_step=f"set pgbackrest_receiver_directory to a folder inside {directory}, then run the playbook site",
        )
    if check_mode:
        return kept
    run(["systemctl", "stop", receiver["unit"]], timeout=STOP_SECONDS)
    if kept:
        with owned_files.as_owner(directory):
            directory.rename(kept)
    owned_files.make_directory(directory, repository["user"], 0o750)
    run(["systemctl", "start", "--no-block", receiver["unit"]], timeout=STOP_SECONDS)
    return kept


def repair(repository: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> tuple[bool, str | None]:
    """Start pg_receivewal if it does not run. If the primary refuses its requests, it starts anew and its WAL is kept.

    Returns whether something was done, and where the WAL is.
    """
    receiver: t.Mapping[str, t.Any] | None = repository.get("receiver")
    if receiver and _refused(Path(receiver["directory"])):
        return True, set_aside(repository, check_mode=check_mode, run=run)
    return attach(repository, check_mode=check_mode, run=run), None


def _refused(directory: Path) -> bool:
    """Whether the primary refused pg_receivewal's last request, according to pg_receivewal's state file."""
    try:
        told: dict[str, t.Any] = json.loads(owned_files.read(directory / "receiver.json") or "{}")
    except (RefusedError, ValueError):
        return False
    return told.get("state") == "refused"


def detach(repository: t.Mapping[str, t.Any], seconds: float, *, check_mode: bool, run: Runner) -> bool:
    """Stop pg_receivewal for at most ``seconds``. A timer starts it again. Returns whether it ran.

    The timer always starts anew, also if a killed run has already stopped pg_receivewal. The old timer would start
    pg_receivewal too early, and the killed run may have left none.

    :raises UnknownError: pg_receivewal may still run.
    """
    receiver: t.Mapping[str, t.Any] | None = repository.get("receiver")
    if not receiver:
        return False
    ran = _runs(receiver["unit"], run)
    if check_mode:
        return ran
    run(["systemctl", "stop", f"{BACK}.timer"], timeout=STOP_SECONDS, check=False)
    again = ["systemctl", "start", "--no-block", receiver["unit"]]
    run(["systemd-run", "--quiet", "--collect", f"--unit={BACK}", f"--on-active={seconds:g}", *again], timeout=10)
    run(["systemctl", "stop", receiver["unit"]], timeout=STOP_SECONDS)
    if _runs(receiver["unit"], run):
        raise UnknownError(
            f"pg_receivewal ({receiver['unit']}) did not stop",
            changed=True,
            next_shell=f"systemctl stop {receiver['unit']}",
            next_variables={},
        )
    return ran


def attach(repository: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> bool:
    """Start pg_receivewal, which follows the present primary. Returns whether it was down."""
    receiver: t.Mapping[str, t.Any] | None = repository.get("receiver")
    if not receiver or _runs(receiver["unit"], run):
        return False
    if not check_mode:
        run(["systemctl", "start", "--no-block", receiver["unit"]], timeout=STOP_SECONDS)
        run(["systemctl", "stop", f"{BACK}.timer"], timeout=STOP_SECONDS, check=False)
    return True


def _runs(unit: str, run: Runner) -> bool:
    said = run(["systemctl", "is-active", unit], timeout=10, check=False).stdout.strip()
    return said not in ("inactive", "failed")


def packed(pieces: t.Sequence[t.Mapping[str, t.Any]]) -> str:
    """The pieces as one text. As an argument of a module, one text can be kept out of all logs."""
    return base64.b64encode(json.dumps(pieces).encode()).decode() if pieces else ""


def unpacked(text: str | None) -> list[dict[str, t.Any]]:
    """The reverse of :func:`packed`.

    :raises InputError: the text does not come from :func:`packed`.
    """
    try:
        pieces: list[dict[str, t.Any]] = json.loads(base64.b64decode(text, validate=True)) if text else []
    except ValueError as error:
        raise InputError(
            "the value of the option 'packed' does not contain WAL",
            possible=PACKED,
        ) from error
    return pieces


def _archived(source: Source, segment: Segment) -> bool:
    """Whether an archive has the complete segment. Then the candidate gets it from there."""
    return any(
        ARCHIVED.fullmatch(found.name)
        for folder in source.archives
        for found in folder.glob(f"*/{segment.name[:16]}/{segment.name}-*")
    )


def _part(segment: Segment, begin: int, end: int) -> tuple[int, int]:
    """The whole pages of the segment that contain the WAL from ``begin`` to ``end``."""
    return max(0, begin - segment.begin) // PAGE * PAGE, min(segment.size, -(-(end - segment.begin) // PAGE) * PAGE)


def _piece(source: Source, segment: Segment, first: int, last: int) -> dict[str, t.Any]:
    try:
        with owned_files.opened(segment.path) as file:
            file.seek(first)
            content = file.read(last - first)
    except OSError as error:
        raise UnknownError(f"{segment.path} cannot be read: {error.strerror}") from error
    data = base64.b64encode(zlib.compress(content, 1)).decode()
    origin = f"{segment.path} on {source.host}"
    return {"segment": segment.name, "offset": first, "size": segment.size, "data": data, "origin": origin}


def _own(member: t.Mapping[str, t.Any], piece: t.Mapping[str, t.Any]) -> bytes:
    """The beginning of the segment, from the member's own WAL."""
    name, length = piece["segment"], int(piece["offset"])
    if length == 0:
        return b""
    path = Path(member["data_dir"]) / "pg_wal" / name
    try:
        with owned_files.as_owner(path, reading=True), owned_files.opened(path) as file:
            own = file.read(length)
    except OSError as error:
        raise UnknownError(
            f"{member['name']} received only the end of WAL segment {name}, and cannot read the beginning from its own"
            f" pg_wal: {error.strerror}",
            next_step=f"copy {piece['origin']} to {path} on {member['name']}, then run this command again",
            next_variables={},
        ) from error
    return own + bytes(length - len(own))


def _holds(place: Path, content: bytes) -> bool:
    with owned_files.as_owner(place, reading=True):
        return place.exists() and place.read_bytes() == content


def _write(place: Path, content: bytes, owner: str) -> None:
    owned_files.make_directory(place.parent, owner, 0o750)
    owned_files.write(place, content, mode=0o600)

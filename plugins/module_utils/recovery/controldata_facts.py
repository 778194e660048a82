# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads a data directory while its server is down: control file, timeline history, names of WAL segments."""

from __future__ import annotations

import contextlib
import re
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    CommandTimedOut,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    TimelineSwitch,
    history_file_name,
    parse_history,
)

SECONDS = 10.0
SEGMENT = re.compile(r"([0-9A-F]{8})([0-9A-F]{8})([0-9A-F]{8})(?:\.partial)?")


class Position(t.NamedTuple):
    """A place in WAL. Later timelines sort last."""

    timeline: int
    lsn: int


NOWHERE = Position(0, 0)


@dataclass(frozen=True)
class ControlData:
    """The control file. LSNs are text as PostgreSQL writes them; ``0/0`` means that there is none."""

    state: str
    system_id: str
    timeline: int
    checkpoint_lsn: str
    min_recovery_lsn: str
    min_recovery_timeline: int
    checksums: bool
    wal_segment_bytes: int
    max_prepared_transactions: int
    #: False if the file is damaged, or if restored or rewound data have not yet replayed the WAL that they need.
    consistent: bool
    #: Its checksum is wrong, so each value may be wrong.
    damaged: bool

    @property
    def shut_down(self) -> bool:
        """Whether the server was shut down cleanly."""
        return self.state in ("shut down", "shut down in recovery")

    @property
    def newest(self) -> Position:
        """The data have been here. After a promotion, this is the end of the recovery until the next checkpoint."""
        lsn = max(lsn_number(self.checkpoint_lsn), lsn_number(self.min_recovery_lsn))
        return Position(max(self.timeline, self.min_recovery_timeline), lsn)

    def ends_by(self, lsn: int) -> bool:
        """Whether no commit can follow ``lsn``. Only the clean shutdown of a primary proves that without its WAL."""
        return self.state == "shut down" and lsn_number(self.checkpoint_lsn) <= lsn


def read(member: t.Mapping[str, t.Any], *, run: Runner) -> ControlData | None:
    """The control file of a member's data directory; None if it does not exist.

    :raises UnknownError: the control file exists, but cannot be read.
    """
    if not (Path(member["data_dir"]) / "global" / "pg_control").exists():
        return None
    argv = [f"{member['bin_dir']}/pg_controldata", "--pgdata", str(member["data_dir"])]
    try:
        done = run(argv, timeout=SECONDS)
        return parse(done.stdout + done.stderr)
    except CommandTimedOut as error:
        raise UnknownError(
            f"the storage of {member['name']} does not answer: {error.message}",
            given=str(member["data_dir"]),
            next_step="repair the storage, then run this command again",
            next_variables={},
        ) from error
    except (CommandError, KeyError, ValueError) as error:
        raise unreadable(member, error) from error


def unreadable(member: t.Mapping[str, t.Any], why: object) -> UnknownError:
    """The error for a control file that says nothing true about its data."""
    return UnknownError(
        f"the control file of {member['name']} cannot be read: {why}",
        given=str(member["data_dir"]),
        next_step=f"move the data to {member['data_dir']}.unreadable, then run the playbook rejoin",
        next_shell=moved_away(member["data_dir"]),
        next_host=member["name"],
        next_playbook="rejoin",
    )


def proven_wal(member: t.Mapping[str, t.Any], control: ControlData | None) -> Position:
    """The member's own WAL has reached this position. If it ends earlier now, its end is lost.

    A wrong checksum proves nothing. The control file of a copy names WAL that the copy still needs.
    """
    if control is None or not control.consistent or is_copy(member):
        return NOWHERE
    # The checkpoint's record only begins at its position.
    return Position(control.newest.timeline, max(control.newest.lsn, lsn_number(control.checkpoint_lsn) + 1))


def doubt(member: t.Mapping[str, t.Any], control: ControlData | None, lsn: str | None) -> str:
    """Damage that may hide WAL after ``lsn``, or after the last checkpoint. Empty if none is visible."""
    if control is None:
        return ""
    if control.damaged:
        return "its control file is damaged"
    # PostgreSQL gives a segment its name only when the file has its full size.
    with owned_files.as_owner(Path(member["data_dir"]) / "pg_wal" / "segment", reading=True):
        for path in segments_since(member, lsn or control.checkpoint_lsn, control.wal_segment_bytes):
            with contextlib.suppress(FileNotFoundError):  # A running server renames old segments.
                if path.stat().st_size < control.wal_segment_bytes:
                    return f"its WAL file {path.name} is cut off"
    return ""


def is_copy(member: t.Mapping[str, t.Any]) -> bool:
    """Whether the data come from a backup or a rewind, and were not started since."""
    return (Path(member["data_dir"]) / "backup_label").exists()


def moved_away(data_dir: object) -> str:
    """The command that moves unreadable data away. Data that an earlier failure left there are kept, too."""
    return f"mv --backup=numbered --no-target-directory {data_dir} {data_dir}.unreadable"


def parse(text: str) -> ControlData:
    """pg_controldata's output in the C locale.

    :raises KeyError: a line is missing.
    """
    said = {key.strip(): value.strip() for key, colon, value in (line.partition(":") for line in text.splitlines())}
    damaged = "CRC checksum does not match" in text
    return ControlData(
        state=said["Database cluster state"],
        system_id=said["Database system identifier"],
        timeline=int(said["Latest checkpoint's TimeLineID"]),
        checkpoint_lsn=said["Latest checkpoint location"],
        min_recovery_lsn=said["Minimum recovery ending location"],
        min_recovery_timeline=int(said["Min recovery ending loc's timeline"]),
        checksums=said["Data page checksum version"] != "0",
        wal_segment_bytes=int(said["Bytes per WAL segment"]),
        max_prepared_transactions=int(said["max_prepared_xacts setting"]),
        consistent=said.get("Backup start location", "0/0") == "0/0" and not damaged,
        damaged=damaged,
    )


def own_history(member: t.Mapping[str, t.Any], timeline: int) -> list[TimelineSwitch]:
    """Where each timeline before ``timeline`` ended, from the member's history file. Empty for timeline 1.

    :raises UnknownError: the history file is missing.
    """
    if timeline == 1:
        return []
    path = Path(member["data_dir"]) / "pg_wal" / history_file_name(timeline)
    try:
        # After a loss of power, a file that was not synced can consist of zeros.
        return parse_history(owned_files.read_bytes(path).decode().strip("\0"))
    except OSError as error:
        raise UnknownError(f"{member['name']} cannot read its timeline history: {error.strerror}: {path}") from error


def written_timeline(member: t.Mapping[str, t.Any]) -> int:
    """The timeline of the last written segment; 0 without one. A standby's control file may not have it yet."""
    written = []
    for path in (Path(member["data_dir"]) / "pg_wal").glob("[0-9A-F]" * 24):
        with contextlib.suppress(FileNotFoundError):  # A running server renames old segments.
            written.append((path.stat().st_mtime_ns, path.name))
    return int(max(written)[1][:8], 16) if written else 0


def segments_since(member: t.Mapping[str, t.Any], lsn: str, segment_bytes: int) -> list[Path]:
    """The member's WAL files that may hold records at or after ``lsn``, on any timeline, sorted by name.

    Only the names count, so segments that PostgreSQL prepared for later use are included.
    """
    found, folder = [], Path(member["data_dir"]) / "pg_wal"
    for path in sorted(folder.iterdir()) if folder.exists() else ():
        name = SEGMENT.fullmatch(path.name)
        if name and _end(name, segment_bytes) > lsn_number(lsn):
            found.append(path)
    return found


def _end(name: re.Match[str], segment_bytes: int) -> int:
    """The position of the first byte after the segment."""
    return (int(name[2], 16) << 32) + (int(name[3], 16) + 1) * segment_bytes

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find in PostgreSQL's log why a standby does not stream, and whether other data would help. Pure."""

from __future__ import annotations

import re
import typing as t

#: The member's data, or its WAL, cannot reach the primary's history. A restore helps.
OF_DATA = re.compile(
    r"has already been removed|is not a child of this server's history|not in this server's history"
    r"|does not contain minimum recovery point|forked off current database system|ahead of the WAL flush position"
    r"|could not locate (?:a valid|required) checkpoint|incorrect prev-link|WAL contains references to invalid pages"
    r"|invalid page in block|incorrect checksum in control file"
)
#: On the primary's own timeline, the standby has WAL that the primary has not written, or has written differently.
OTHER_WAL = re.compile(r"ahead of the WAL flush position|incorrect prev-link")
REMOVED = re.compile(r"segment ([0-9A-F]{24}) has already been removed")
#: The host, its settings or its login are the cause, and waiting does not help. A restored member would fail, too.
OF_HOST = re.compile(
    r"insufficient parameter settings|is a lower setting than on the primary"
    r"|No space left on device|is behind recovery timeline"
    # The log also has the refused logins of the standby's own clients.
    r"|connection to server .*(?:authentication failed|no pg_hba\.conf entry|no password supplied|verify failed)"
)
#: The primary may accept the standby at its next attempt.
PASSING = re.compile(r"could not connect to the primary server")
FATAL = re.compile(r"(?:FATAL|PANIC):(?!  the database system is |  terminating )")
#: Lines in a reason.
MOST = 3


class Obstacle(t.NamedTuple):
    """``lasts``: waiting does not help. ``of_data``: a restore helps. ``other_wal``: its WAL is not the primary's."""

    reason: str
    lasts: bool = False
    of_data: bool = False
    other_wal: bool = False


def obstacle(log: str) -> Obstacle:
    """The reason in a log of the standby's attempts. A cause that a restore cannot remove comes first."""
    # libpq gives each member that it tried a line of its own.
    lines = [line.strip() for line in log.splitlines()]
    if found := _last(lines, OF_HOST):
        return Obstacle(found, lasts=True)
    of_data = [line for line in lines if OF_DATA.search(line)]
    # A single wrong link is only the end of the member's own WAL.
    if len(of_data) > 1 or any("prev-link" not in line for line in of_data):
        since = lines[max(place for place, line in enumerate(lines) if line == of_data[-1]) :]
        if not (_last(since, PASSING) or (_last(lines, PASSING) and "prev-link" in of_data[-1])):
            return Obstacle(of_data[-1], lasts=True, of_data=True, other_wal=_has_other_wal(of_data[-1], log))
    return Obstacle(_last(lines, FATAL) or "PostgreSQL's log gives no reason")


def on_one_timeline(found: Obstacle) -> Obstacle:
    """For a standby on its primary's timeline. No fork tells which commits a restore would remove."""
    if not (found.of_data and found.other_wal):
        return found
    cause = "The primary may run on an old copy of its disk. Keep this member's data: they may have acknowledged rows"
    return Obstacle(f"{found.reason}. {cause}", lasts=True)


def _has_other_wal(reason: str, log: str) -> bool:
    """A standby asks the primary for a segment that it has got from the archive only if that segment does not fit."""
    removed = REMOVED.search(reason)
    return f'restored log file "{removed[1]}"' in log if removed else OTHER_WAL.search(reason) is not None


def _last(lines: t.Sequence[str], pattern: re.Pattern[str]) -> str:
    return " | ".join([line for line in lines if pattern.search(line)][-MOST:])

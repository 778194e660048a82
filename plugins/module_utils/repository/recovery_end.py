# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out where a recovery ended, from the timeline history that PostgreSQL writes at the end of recovery."""

from __future__ import annotations

import re
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number

#: PostgreSQL's log messages about an invalid WAL record. Source: ``xlogreader.c`` in PostgreSQL's code.
UNREAD = re.compile(
    r"LOG: +(?:invalid (?:record|resource manager|contrecord|magic|info)|incorrect resource manager data checksum|"
    r"record (?:length|with)|there is no contrecord|unexpected pageaddr|out-of-sequence|WAL file is from different)"
)
#: PostgreSQL logs this when it refuses a connection: "starting up", "not accepting connections", "shutting down".
REFUSED = "FATAL:  the database system is "
#: A login that PostgreSQL refuses although it accepts connections. Waiting does not help then.
LOGIN_REFUSED = re.compile(r'FATAL: +((?:database locale|database "|role "|no pg_hba.conf entry).*)')


@dataclass(frozen=True)
class TimelineSwitch:
    """One line of a ``.history`` file: the timeline branched off ``parent`` at ``lsn``, because of ``reason``."""

    parent: int
    lsn: str
    reason: str


def parse_history(text: str) -> list[TimelineSwitch]:
    """Parse a timeline's history, oldest switch first. Source: ``readTimeLineHistory`` in PostgreSQL's code.

    The file names the timeline that a recovery aimed at as the parent, even if the recovery ended before that timeline
    began. The result leaves such timelines out, and has the true parent.
    """
    switches: list[TimelineSwitch] = []
    for line in text.splitlines():
        if not line.strip() or line.lstrip().startswith("#"):
            continue
        number, lsn, *reason = line.split(None, 2)
        parent = int(number)
        while switches and lsn_number(switches[-1].lsn) > lsn_number(lsn):
            parent = switches.pop().parent
        switches.append(TimelineSwitch(parent, lsn, reason[0].strip() if reason else ""))
    return switches


def last_switch(text: str) -> TimelineSwitch:
    """Return where and why the newest timeline began.

    :raises UnknownError: the history is empty, so the end of the recovery is unknown.
    """
    switches = parse_history(text)
    if not switches:
        raise UnknownError(
            "the newest timeline's history file in pg_wal is empty, so it does not show where the recovery ended",
            next_step="read in PostgreSQL's log on this host where the recovery ended",
        )
    return switches[-1]


def fatal_lines(log: str, *, most: int = 5) -> list[str]:
    """Return the log lines that explain a failed recovery.

    First the last invalid WAL record, then the last FATAL, PANIC and HINT lines.
    """
    telling = [
        line
        for line in log.splitlines()
        if any(word in line for word in ("FATAL:", "PANIC:", "HINT:")) and REFUSED not in line
    ]
    unread = [line for line in log.splitlines() if UNREAD.search(line)]
    return [*unread[-1:], *telling[-most:]]


def history_file_name(timeline: int) -> str:
    return f"{timeline:08X}.history"


def reached(switch: TimelineSwitch, *, target_lsn: str | None) -> bool:
    """Whether the recovery ended at or after ``target_lsn``. Without a target LSN, this is always true."""
    return target_lsn is None or lsn_number(switch.lsn) >= lsn_number(target_lsn)

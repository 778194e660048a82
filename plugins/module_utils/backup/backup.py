# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Take a backup. Before that, wait for a running backup, and for the first checkpoint of a new primary.

Module pgbackrest_backup and the program of role backup share this code.
"""

from __future__ import annotations

import calendar
import functools
import re
import time
import typing as t
from dataclasses import dataclass, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    CommandFailed,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import hanging_members, pgbackrest

TYPES = ("full", "diff", "incr")
#: Reads all pages from the primary, even if pgBackRest's configuration names a standby.
FROM_PRIMARY = "--no-backup-standby"
FROM_STANDBY = "--backup-standby"
#: pgBackRest's error until a promoted primary has completed its first checkpoint.
BEFORE_CHECKPOINT = "does not match pg_control timeline"
#: pgBackRest names a backup by the local time, and refuses a name that is not later than the last one. Backups that a
#: person takes have the host's time zone, so these have it, too.
LOCAL_TIME = {"TZ": ":/etc/localtime"}
#: The error for such a name: summer time has ended, or a host further east took the last backup.
NOT_LATER = "is not later than latest backup label"
#: POSIX allows no time zone that is further from UTC.
MOST_HOURS = 24


@dataclass(frozen=True)
class Taken:
    """A backup that pgBackRest has completed. ``said``: pgBackRest's log on standard output."""

    backup: pgbackrest.Backup
    seconds: float
    waited: float
    warnings: tuple[str, ...]
    said: str


def take(
    client: pgbackrest.Client,
    repo: int,
    kind: str,
    *,
    deadline: Deadline,
    timeout: float,
    options: t.Sequence[str] = (),
    level: str = "off",
    sleep: t.Callable[[float], None] = time.sleep,
) -> Taken:
    """Take one backup. If that fails on a standby, for example behind a report, take it from the primary.

    :param kind: one of TYPES. Without an earlier full backup, pgBackRest always takes a full one.
    :param deadline: until when to wait for another backup, or for the first checkpoint of a new primary.
    :param timeout: maximum duration of the backup in seconds.
    :raises RefusedError: another backup still runs at the deadline.
    :raises UnknownError: pgBackRest reports success, but the repository has no new backup.
    """
    once = functools.partial(_take_once, client, repo, kind, deadline, timeout, level, sleep)
    try:
        return once(options)
    except CommandError as error:
        if FROM_PRIMARY in options or "backup" not in error.argv or not pgbackrest.primary_may_help(error.stderr_tail):
            raise
        taken = once([*(one for one in options if one != FROM_STANDBY), FROM_PRIMARY])
        return replace(taken, warnings=(f"the backup does not come from a standby: {error.message}", *taken.warnings))


def _take_once(
    client: pgbackrest.Client,
    repo: int,
    kind: str,
    deadline: Deadline,
    timeout: float,
    level: str,
    sleep: t.Callable[[float], None],
    options: t.Sequence[str],
) -> Taken:
    begin = time.monotonic()
    local = replace(client, env={**client.env, **LOCAL_TIME})
    while True:
        wait_until_free(client, repo, deadline, sleep)
        labels = {backup.label for backup in seen(client, repo).backups_of(repo)}
        waited = time.monotonic() - begin
        asked = [f"--repo={repo}", f"--type={kind}", *options, *hanging_members.left_out(client)]
        try:
            done = local.call(*asked, "backup", timeout=timeout, level=level)
            break
        except CommandFailed as error:
            if not passes(error) or deadline.expired():
                raise
            zone = zone_after(error.stderr_tail.partition(NOT_LATER)[2], time.time())
            if zone and zone != local.env["TZ"]:
                local = replace(local, env={**local.env, "TZ": zone})
            else:
                # Each try may begin with a checkpoint.
                sleep(60.0 if NOT_LATER in error.stderr_tail else 1.0)
    new = [backup for backup in client.info(repo).backups_of(repo) if backup.label not in labels]
    if not new:
        raise UnknownError(
            f"pgbackrest reported success, but repository {repo} has no new backup",
            next_step="read pgBackRest's log in /var/log/pgbackrest on this host",
            changed=True,
        )
    warnings = tuple(line.split("WARN:", 1)[1].strip() for line in done.stderr.splitlines() if "WARN:" in line)
    return Taken(new[-1], round(done.seconds, 3), round(waited, 3), warnings, done.stdout)


def zone_after(label: str, now: float) -> str:
    """The value of TZ in which a new name is later than this label. Empty if there is none."""
    times = [calendar.timegm(time.strptime(one, "%Y%m%d-%H%M%S")) for one in re.findall(r"\d{8}-\d{6}", label)]
    hours = int((max(times, default=0) - now) // 3600) + 1
    # POSIX counts hours to the west.
    return f"ZONE{-hours:+d}" if abs(hours) <= MOST_HOURS else ""


def passes(error: CommandFailed) -> bool:
    """Whether the backup can succeed later without a change."""
    return error.rc == pgbackrest.LOCKED or any(one in error.stderr_tail for one in (BEFORE_CHECKPOINT, NOT_LATER))


def seen(client: pgbackrest.Client, repo: int) -> pgbackrest.Stanza:
    """Return the stanza in one repository, which must be readable."""
    stanza = client.info(repo)
    pgbackrest.demand_readable(stanza, [repo])
    return stanza


def wait_until_free(
    client: pgbackrest.Client, repo: int, deadline: Deadline, sleep: t.Callable[[float], None]
) -> float:
    """Wait until no backup of the stanza runs. Returns the seconds that this took.

    :raises RefusedError: a backup still runs at the deadline.
    """
    begin = time.monotonic()
    while True:
        stanza = seen(client, repo)
        if not stanza.backup_running:
            return round(time.monotonic() - begin, 3)
        if deadline.expired():
            progress = "" if stanza.percent_complete is None else f", {stanza.percent_complete:.0f} % done"
            raise RefusedError(
                f"another backup of stanza {stanza.name} is running{progress}",
                next_step="wait until that backup has ended, then run this command again",
                next_variables={},
            )
        sleep(min(2.0, max(0.1, deadline.left())))

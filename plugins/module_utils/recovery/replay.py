# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a restored member and waits for the end of its recovery. Returns facts; other modules judge them."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fencing
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.server_log import ServerLog
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    fatal_lines,
    history_file_name,
)

#: Seconds between two looks at a recovering server. One look takes about 30 ms.
POLL_SECONDS = 0.1
#: Settings that a restore writes into postgresql.auto.conf.
LEFT_SETTINGS = """
SELECT string_agg(DISTINCT name, ' ') FROM pg_file_settings
 WHERE sourcefile LIKE '%/postgresql.auto.conf' AND (name = 'restore_command' OR name LIKE 'recovery\\_target%')
"""


class RecoveryDied(UnknownError):
    """The server stopped before recovery had ended. ``reasons`` are the fatal errors in its log."""

    def __init__(self, reasons: t.Sequence[str]) -> None:
        super().__init__(
            "PostgreSQL stopped before recovery had ended: " + (" | ".join(reasons) or "its log gives no reason"),
            changed=True,
            next_step="correct this error, then run the playbook restore again; the old data are kept",
            next_playbook="restore",
        )


@dataclass(frozen=True)
class Member:
    """The fields of a member's descriptor that this module needs."""

    name: str
    unit: str
    bin_dir: str
    data_dir: str
    socket_dir: str
    port: int
    os_user: str
    log_file: str


def start(member: Member, *, run: Runner) -> bool:
    """Unfence the restored member, and ask systemd to start its unit. Returns False if the unit already runs.

    This does not wait: only :func:`await_end` can tell when a recovery has ended.
    """
    if is_started(member, run=run):
        return False
    fencing.undo_host({"name": member.name, "unit": member.unit}, check_mode=False, run=run)
    run(["systemctl", "reset-failed", member.unit], timeout=10, check=False)
    run(["systemctl", "start", "--no-block", member.unit], timeout=10)
    return True


def is_started(member: Member, *, run: Runner) -> bool:
    """Whether the member's unit runs or starts."""
    return _unit_state(member, run) in ("active", "activating")


def await_end(member: Member, *, timeout: float, run: Runner) -> None:
    """Wait until the server has left recovery.

    Consistency is not the end: the server then answers queries, but it may stop a second later.

    :raises RecoveryDied: the unit stopped or failed.
    :raises UnknownError: recovery did not end within ``timeout`` seconds.
    """
    log = ServerLog.from_now(member.log_file, member.data_dir, member.os_user, run)
    settle = Deadline(5)

    def ended() -> bool | None:
        if _in_recovery(member, run) is False:
            return True
        if _unit_state(member, run) in ("failed", "inactive") and settle.expired():
            raise RecoveryDied(fatal_lines(log.read()))
        return None

    poll(ended, timeout=timeout, interval=POLL_SECONDS, what=f"the recovery on {member.unit} ends")


def timeline(member: Member, *, run: Runner) -> int:
    """The timeline on which the member writes now."""
    statement = "SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int"
    return int(_server(member, run).value(statement))


def forget_target(member: Member, *, run: Runner) -> list[str]:
    """Remove the recovery's settings from postgresql.auto.conf. Returns their names.

    PostgreSQL keeps them after recovery, and applies them again when the member is a standby. It could not follow a
    primary then.
    """
    server = _server(member, run)
    left = server.value(LEFT_SETTINGS).split()
    for name in left:
        server.value(f"ALTER SYSTEM RESET {name}")
    if left:
        server.value("SELECT pg_reload_conf()")
    return left


def read_history(member: Member, number: int) -> str:
    """The text of a timeline's history file, from the member's own WAL directory.

    :raises UnknownError: the file is missing.
    """
    path = Path(member.data_dir) / "pg_wal" / history_file_name(number)
    try:
        return path.read_text(encoding="utf-8")
    except OSError as error:
        raise UnknownError(
            f"it is unknown whether recovery reached its target, because {path} cannot be read: {error.strerror}",
            changed=True,
            next_step="read in PostgreSQL's log on this host where the recovery ended. If it ended before its"
            " target, run the playbook restore again",
            next_playbook="restore",
        ) from error


def _server(member: Member, run: Runner) -> LocalServer:
    return LocalServer(member.bin_dir, member.socket_dir, member.port, member.os_user, run)


def _in_recovery(member: Member, run: Runner) -> bool | None:
    try:
        return _server(member, run).value("SELECT pg_is_in_recovery()") == "t"
    except CommandError:
        return None


def _unit_state(member: Member, run: Runner) -> str:
    return run(["systemctl", "is-active", member.unit], timeout=10, check=False).stdout.strip()

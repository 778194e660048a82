# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a restored member and waits for the end of its recovery. Returns facts; other modules judge them.

With hot standby, PostgreSQL cannot replay WAL from a time at which max_connections, or one of four other settings, was
higher than now. Such WAL is replayed without hot standby, as in every verification of a backup. That costs a restart,
so it is the second try. Prepared transactions need their setting even then, so it is raised, and stays.
"""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import controldata_facts, demotion, fencing
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.server_log import ServerLog
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    LOGIN_REFUSED,
    fatal_lines,
    history_file_name,
)

#: Seconds between two looks at a recovering server. One look takes about 30 ms.
POLL_SECONDS = 0.1
#: Settings that a restore writes into postgresql.auto.conf.
LEFT_SETTINGS = """
SELECT string_agg(DISTINCT name, ' ') FROM pg_file_settings
 WHERE sourcefile LIKE '%/postgresql.auto.conf'
   AND (name IN ('restore_command', 'hot_standby') OR name LIKE 'recovery\\_target%'
        OR (name, setting) = ('listen_addresses', ''))
"""
STATE = """
SELECT CASE WHEN NOT pg_is_in_recovery() THEN 'f'
            WHEN pg_get_wal_replay_pause_state() = 'paused' THEN 'paused' ELSE 't' END
"""
#: PostgreSQL logs this before it pauses or ends the recovery. The next line has the setting and its values.
TOO_LOW = re.compile(r"because of insufficient parameter settings(?:\n.*DETAIL: +(.*))?")
TOO_MANY_PREPARED = "maximum number of prepared transactions reached"
#: Seconds for a start or a stop of the unit.
UNIT_SECONDS = 600.0


class RecoveryDied(UnknownError):
    """The server stopped before recovery had ended. ``reasons`` are the fatal errors in its log."""

    def __init__(self, reasons: t.Sequence[str]) -> None:
        super().__init__(
            "PostgreSQL stopped before recovery had ended: " + (" | ".join(reasons) or "its log gives no reason"),
            changed=True,
            next_step="correct this error, then run the playbook restore again; the old data are kept",
            next_playbook="restore",
        )


class SettingTooLow(RecoveryDied):
    """The WAL needs a higher setting, or a replay without hot standby."""

    def __init__(self, reason: str) -> None:
        super().__init__([reason])
        self.reason = reason


class TooManyPrepared(RecoveryDied):
    """The WAL needs a higher max_prepared_transactions."""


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
    """Unmask the restored member's unit, and ask systemd to start it. Returns False if the unit already runs.

    This does not wait: only :func:`await_end` can tell when a recovery has ended.
    """
    if is_started(member, run=run):
        return False
    if fencing.is_masked(vars(member), run):
        fencing.unmask(member.unit, run)
    run(["systemctl", "reset-failed", member.unit], timeout=10, check=False)
    run(["systemctl", "start", "--no-block", member.unit], timeout=10)
    return True


def is_started(member: Member, *, run: Runner) -> bool:
    """Whether the member's unit runs or starts."""
    return _unit_state(member, run) in ("active", "activating")


def recover(member: Member, *, timeout: float, run: Runner) -> tuple[bool, str | None]:
    """Start the member, and wait for the end of its recovery. Returns whether it was down, and what setting was low."""
    down = not is_started(member, run=run)
    low = _replay(member, lambda log, left: await_end(member, timeout=left, run=run, log=log), timeout, run)
    return down or bool(low), "; ".join(low) or None


def _replay(member: Member, wait: t.Callable[[ServerLog, float], object], timeout: float, run: Runner) -> list[str]:
    """Start the member and ``wait``, again if another setting helps. Returns what was too low.

    All tries share ``timeout`` seconds. They end when a reason comes a second time.
    """
    low: list[str] = []
    deadline = Deadline(timeout)
    while True:
        log = _log(member, run)
        start(member, run=run)
        try:
            wait(log, deadline.left())
            return low
        except SettingTooLow as error:
            reason, higher = error.reason, {}
        except TooManyPrepared:
            # Replay has written the setting of that time into the control file.
            if (control := controldata_facts.read(vars(member), run=run)) is None:
                raise
            needed = str(control.max_prepared_transactions)
            reason = f"the WAL needs max_prepared_transactions = {needed}, which stays in postgresql.auto.conf"
            higher = {"max_prepared_transactions": needed}
        if reason in low:
            raise RecoveryDied(fatal_lines(log.read()))
        low.append(reason)
        run(["systemctl", "stop", member.unit], timeout=UNIT_SECONDS)
        # A restart follows, so clients must not come back before it.
        _set(member, {"hot_standby": "off", "listen_addresses": "", **higher})


def await_end(member: Member, *, timeout: float, run: Runner, log: ServerLog | None = None) -> None:
    """Wait until the server has left recovery.

    Consistency is not the end: the server then answers queries, but it may stop a second later.

    :raises RecoveryDied: the unit stopped or failed.
    :raises UnknownError: replay is paused, the login is refused, or recovery did not end within ``timeout`` seconds.
    """
    since, settle = log or _log(member, run), Deadline(5)

    def ended() -> bool | None:
        state = _state(member, run)
        if state == "f":
            return True
        if state != "paused" and not (_unit_state(member, run) in demotion.DOWN and settle.expired()):
            return None
        text = since.read()
        if low := TOO_LOW.search(text):
            raise SettingTooLow(low[1] or low[0])
        if state != "paused":
            raise _death(text)
        raise UnknownError(
            f"the recovery on {member.name} cannot end, because its replay is paused: {' | '.join(fatal_lines(text))}",
            changed=True,
            next_step="find the reason in PostgreSQL's log, then run the playbook restore again; the old data are kept",
            next_playbook="restore",
        )

    poll(ended, timeout=timeout, interval=POLL_SECONDS, what=f"the recovery on {member.unit} ends")


def with_hot_standby_again(member: Member, *, timeout: float, run: Runner) -> str | None:
    """Restart a recovered member that runs without hot standby. Call :func:`forget_target` first.

    :returns: the LSN of the restart's checkpoint, after which WAL needs only the present settings. None: no restart.
    """
    server = _server(member, run)
    if server.value("SHOW hot_standby") == "on":
        return None
    _restart(member, timeout, run)
    return server.value("SELECT checkpoint_lsn FROM pg_control_checkpoint()")


def pass_checkpoint(member: Member, lsn: str, *, timeout: float, run: Runner) -> None:
    """Let a stopped standby replay up to a checkpoint without hot standby. It stops there, and later starts from there.

    :raises RecoveryDied: the server stopped earlier.
    """
    _set(member, {"hot_standby": "off", "recovery_target_lsn": lsn, "recovery_target_action": "shutdown"})
    masked = fencing.is_masked(vars(member), run)
    _replay(member, lambda log, left: _await_checkpoint(member, lsn, log, left, run), timeout, run)
    run(["systemctl", "stop", member.unit], timeout=UNIT_SECONDS)
    if masked:  # With Patroni, the unit stays masked.
        run(["systemctl", "mask", member.unit], timeout=10)
    demotion.forget_target(Path(member.data_dir))


def _await_checkpoint(member: Member, lsn: str, log: ServerLog, timeout: float, run: Runner) -> None:
    settle = Deadline(5)

    def passed() -> bool | None:
        if is_started(member, run=run):
            return None
        control = controldata_facts.read(vars(member), run=run)
        if control is not None and control.shut_down and lsn_number(control.checkpoint_lsn) >= lsn_number(lsn):
            return True
        if settle.expired() and _unit_state(member, run) in demotion.DOWN:
            raise _death(log.read())
        return None

    poll(passed, timeout=timeout, interval=POLL_SECONDS, what=f"{member.name} has replayed WAL up to {lsn}")


def _death(log: str) -> RecoveryDied:
    return (TooManyPrepared if TOO_MANY_PREPARED in log else RecoveryDied)(fatal_lines(log))


def last_commit(member: Member, *, run: Runner) -> float | None:
    """The time of the last replayed commit, in seconds since 1970. A restart makes PostgreSQL forget it."""
    said = _server(member, run).value("SELECT extract(epoch FROM pg_last_xact_replay_timestamp())")
    return float(said) if said else None


def timeline(member: Member, *, run: Runner) -> int:
    """The timeline on which the member writes now."""
    statement = "SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int"
    return int(_server(member, run).value(statement))


def keep_clients_out(member: Member, *, run: Runner) -> None:
    """Let a stopped member start without a TCP port, until :func:`forget_target` and :func:`let_clients_in`."""
    if not is_started(member, run=run):
        _set(member, {"listen_addresses": ""})


def let_clients_in(member: Member, *, timeout: float, run: Runner) -> bool:
    """Restart a recovered member that has no TCP port. Returns whether it had none."""
    closed = not _server(member, run).value("SHOW listen_addresses")
    if closed:
        _restart(member, timeout, run)
    return closed


def forget_target(member: Member, *, run: Runner) -> list[str]:
    """Remove the recovery's settings from postgresql.auto.conf. Returns their names.

    PostgreSQL keeps them after recovery, and applies them again when the member is a standby. It could not follow a
    primary then.
    """
    server = _server(member, run)
    left = server.value(LEFT_SETTINGS).split()
    for name in left:
        if name == "listen_addresses":
            # RESET would also remove a value that the owner has set with ALTER SYSTEM.
            _unset(member, name, "")
        else:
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
        return owned_files.read_bytes(path).decode()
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


def _log(member: Member, run: Runner) -> ServerLog:
    return ServerLog.from_now(member.log_file, member.data_dir, member.os_user, run)


def _set(member: Member, settings: t.Mapping[str, str]) -> None:
    file = Path(member.data_dir) / "postgresql.auto.conf"
    added = "".join(f"{name} = '{value}'\n" for name, value in settings.items())
    owned_files.write(file, (owned_files.read(file) or "") + added, mode=0o600)


def _unset(member: Member, name: str, value: str) -> None:
    file = Path(member.data_dir) / "postgresql.auto.conf"
    owned_files.write(file, (owned_files.read(file) or "").replace(f"{name} = '{value}'\n", ""), mode=0o600)


def _restart(member: Member, timeout: float, run: Runner) -> None:
    log = _log(member, run)
    run(["systemctl", "restart", member.unit], timeout=UNIT_SECONDS)
    await_end(member, timeout=timeout, run=run, log=log)


def _state(member: Member, run: Runner) -> str | None:
    """The answer to :data:`STATE`; None if there is none yet."""
    try:
        return _server(member, run).value(STATE)
    except CommandError as error:
        if refused := LOGIN_REFUSED.search(error.stderr_tail):
            raise UnknownError(
                f"the restored PostgreSQL on {member.name} refuses the login: {refused[1]}",
                changed=True,
                next_step="correct this error, then run the playbook restore again; the old data are kept",
                next_playbook="restore",
            ) from error
        return None


def _unit_state(member: Member, run: Runner) -> str:
    return run(["systemctl", "is-active", member.unit], timeout=10, check=False).stdout.strip()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Promotes a standby whose primary is lost and fenced."""

from __future__ import annotations

import contextlib
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slots_of
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import monotonic_ns, poll, utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn, lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fencing
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.blockers import END_BLOCKERS

#: Seconds between two checks of the replay position.
POLL_SECONDS = 0.05
#: Timeout in seconds for the first checkpoint of a new primary.
CHECKPOINT_SECONDS = 600.0
#: Timeout in seconds for the promotion, which first replays all received WAL.
PROMOTE_SECONDS = 60
#: Exists on a new primary until its timeline history is archived and a backup is taken. A failover that was killed
#: before that is continued.
UNPROTECTED = Path("/var/lib/fraiseql-resilience/unprotected")
#: PostgreSQL's largest WAL record, in bytes.
RECORD_BYTES = 2**30

PRIMARY = """
SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int || ' ' || pg_current_wal_lsn()
"""
DELAYED = """
SELECT setting <> '0' OR sourcefile LIKE '%/postgresql.auto.conf'
  FROM pg_settings WHERE name = 'recovery_min_apply_delay'
"""


def promote(
    member: t.Mapping[str, t.Any],
    require_lsn: str | None,
    timeout: float,
    *,
    check_mode: bool,
    run: Runner,
) -> dict[str, t.Any]:
    """Replay the available WAL, create the slots for the other members, and promote. A primary only gets the slots.

    :raises UnknownError: ``require_lsn`` was not replayed in time, so this host lacks WAL, and nothing was changed; or
        PostgreSQL did not confirm the promotion.
    """
    if require_lsn is not None:
        checked_lsn(require_lsn)
    server = LocalServer.of(member, run)
    events: list[dict[str, t.Any]] = []
    standby = server.value("SELECT pg_is_in_recovery()") == "t"
    if standby and not check_mode:
        with _undelayed(server):
            if require_lsn is not None:
                _await_replay(server, require_lsn, timeout)
        server.change_slots(create_slots(member))
        # An interrupted rejoin may have left this mark, and gateways would not use the new primary.
        if fencing.MARK.exists():
            fencing.undo_host(member, check_mode=False, run=run)
        _leave_mark()
        _event(events, "promote_asked")
        _ask_to_promote(server, member["name"])
        _event(events, "writable")
        # Until the first checkpoint, the control file has the old timeline. No backup and no rewind can start before.
        server.value("CHECKPOINT", timeout=CHECKPOINT_SECONDS)
    elif not check_mode:
        server.change_slots(create_slots(member))
    if standby and check_mode:
        return {"changed": True, "events": [], "clock": monotonic_ns()}
    timeline, lsn = server.value(PRIMARY).split()
    return {
        "changed": standby,
        "timeline": int(timeline),
        "promote_lsn": lsn,
        "events": events,
        "clock": monotonic_ns(),
    }


def surpass(member: t.Mapping[str, t.Any], lsn: str, *, run: Runner) -> None:
    """Switch to new WAL segments until the primary has written beyond ``lsn``.

    The old primary may have crashed inside a long record. The new timeline begins before that record, but a standby
    asks for its rest, and does not stream until the primary has reached that position.
    """
    server, wanted = LocalServer.of(member, run), lsn_number(checked_lsn(lsn))
    while 0 <= wanted - lsn_number(server.value("SELECT pg_current_wal_lsn()")) <= RECORD_BYTES:
        # An empty segment is not switched.
        server.value("SELECT pg_logical_emit_message(false, 'resilience', ''), pg_switch_wal()")


def create_slots(member: t.Mapping[str, t.Any]) -> str:
    """SQL that creates the missing slots for the other members and pg_receivewal."""
    names = ", ".join(f"('{name}')" for name in slots_of(member))
    if not names:
        return "SELECT 0"
    return (
        f"SELECT count(pg_create_physical_replication_slot(name)) FROM (VALUES {names}) AS wanted (name)"
        " WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = wanted.name)"
    )


@contextlib.contextmanager
def _undelayed(server: LocalServer) -> t.Iterator[None]:
    """Suspend recovery_min_apply_delay. PostgreSQL itself ignores it only once the promotion is requested.

    A value of ALTER SYSTEM does not return: backups of this primary would copy it to all standbys. That includes the
    zero of a run that was killed here.
    """
    delayed = server.value(DELAYED) == "t"
    if delayed:
        server.value("ALTER SYSTEM SET recovery_min_apply_delay = 0")
        server.value("SELECT pg_reload_conf()")
    try:
        yield
    finally:
        if delayed:
            server.value("ALTER SYSTEM RESET recovery_min_apply_delay")


def _await_replay(server: LocalServer, lsn: str, timeout: float) -> None:
    def replayed() -> bool | None:
        return _unblocked(server, f"pg_last_wal_replay_lsn() >= '{lsn}'::pg_lsn")

    try:
        poll(replayed, timeout=timeout, interval=POLL_SECONDS, what=f"WAL up to {lsn} is replayed")
    except UnknownError as error:
        error.given = f"require_lsn {lsn}, replayed up to {server.value('SELECT pg_last_wal_replay_lsn()')}"
        error.next_step = "copy the missing WAL to this host, or choose the member that has it"
        raise


def _unblocked(server: LocalServer, condition: str) -> bool | None:
    """End the readers that block replay. Returns True if the SQL condition holds."""
    return server.value(f"SELECT {condition} FROM ({END_BLOCKERS}) AS ended WHERE count >= 0") == "t" or None


def _leave_mark() -> None:
    """Write :data:`UNPROTECTED`. A full disk must not prevent the promotion."""
    with contextlib.suppress(RefusedError):
        owned_files.write(UNPROTECTED, durable=False)


def _ask_to_promote(server: LocalServer, name: str) -> None:
    def promoted() -> bool | None:
        return _unblocked(server, "NOT pg_is_in_recovery()")

    try:
        if server.value("SELECT pg_promote(true, 1)", timeout=PROMOTE_SECONDS) != "t":
            poll(promoted, timeout=PROMOTE_SECONDS, interval=POLL_SECONDS, what=f"{name} is the primary")
    except (CommandError, UnknownError) as error:
        raise UnknownError(
            f"{name} did not finish its promotion within {PROMOTE_SECONDS} s ({error.message})",
            changed=True,
            next_step="check which member is primary: the promotion may still succeed",
            next_playbook="detect",
        ) from error


def _event(events: list[dict[str, t.Any]], name: str) -> None:
    events.append({"name": name, "monotonic_ns": monotonic_ns(), "utc": utc_now()})

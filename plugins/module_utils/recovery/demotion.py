# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts a stopped member as a standby."""

from __future__ import annotations

import re
import typing as t
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, commit_wait
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.promotion import UNPROTECTED, create_slots

POLL_SECONDS = 0.2
#: A later run asks for a switchover of its own. Only the playbook rejoin then drops the old primary's slots.
RESUME_SECONDS = 900
#: Slots from the member's time as primary. No standby streams from them now, so they would retain WAL forever.
STALE_SLOTS = "FROM pg_replication_slots WHERE slot_type = 'physical' AND NOT active AND restart_lsn IS NOT NULL"
COUNT_SLOTS = f"SELECT count(*) {STALE_SLOTS}"
DROP_SLOTS = f"SELECT count(pg_drop_replication_slot(slot_name)) {STALE_SLOTS}"
#: What a restore writes into a settings file: its target, and sometimes that hot standby is off.
TARGET = re.compile(r"\s*(recovery_target\w*|hot_standby)\s*=|listen_addresses = ''")
#: systemd's states of a unit that neither runs nor starts.
DOWN = ("inactive", "failed")


def start_as_standby(member: t.Mapping[str, t.Any], timeout: float, *, check_mode: bool, run: Runner) -> bool:
    """Make sure that the member runs as a standby, and that no old slot retains WAL. True if something was changed.

    :raises RefusedError: the member runs as a primary, or is down and has no data.
    :raises UnknownError: the server does not report its role, or did not become a standby in time.
    """
    server = LocalServer.of(member, run)
    handed_over = Path(member["data_dir"], "standby.signal").exists() and bool(armed.state(armed.DEMOTION))
    if handed_over and not check_mode:
        # This waits for the end of a switchover's unit, which starts the server itself.
        armed.disarm(armed.DEMOTION, run=run)
    role = _settled(server, member["unit"], timeout)
    if role is False:
        raise RefusedError(
            f"{member['name']} runs as a primary, so it cannot be started as a standby",
            next_step="to make another member the primary, run the playbook switchover",
            next_playbook="switchover",
        )
    if role is None and not (Path(member["data_dir"]) / "global" / "pg_control").exists():
        raise RefusedError(
            f"{member['name']} has no data directory to start as a standby",
            given=f"{member['data_dir']} without global/pg_control",
            next_playbook="rejoin",
        )
    if check_mode:
        return role is None or handed_over or server.value(COUNT_SLOTS) != "0"
    if role is None:
        _start(server, member, timeout)
    elif handed_over:
        prepare(member)
        server.value("SELECT pg_reload_conf()")
    slots = int(server.change_slots(DROP_SLOTS)) + int(server.change_slots(create_slots(member)))
    return role is None or handed_over or slots > 0


def resume(
    member: t.Mapping[str, t.Any], said: t.Mapping[str, t.Any], timeout: float, *, check_mode: bool, run: Runner
) -> bool:
    """Make the member a standby if an interrupted switchover has just stopped it. Returns whether that was the case.

    :param said: the last report of the program that stops a primary.
    """
    if said.get("state") != "stopped" or not (Path(member["data_dir"]) / "standby.signal").exists():
        return False
    stopped = datetime.fromisoformat(said["events"][-1]["utc"])
    recent = (datetime.now(timezone.utc) - stopped).total_seconds() < RESUME_SECONDS
    return recent and start_as_standby(member, timeout, check_mode=check_mode, run=run)


def in_recovery(server: LocalServer) -> bool | None:
    """True for a standby, False for a primary, None if the server does not answer."""
    try:
        return server.value("SELECT pg_is_in_recovery()") == "t"
    except CommandError:
        return None


def _settled(server: LocalServer, unit: str, timeout: float) -> bool | None:
    """As :func:`in_recovery`, but None only if the unit is down. Waits while the unit starts, stops or hangs."""

    def settled() -> tuple[bool | None] | None:
        role = in_recovery(server)
        if role is not None:
            return (role,)
        state = server.run(["systemctl", "is-active", unit], timeout=10, check=False).stdout.strip()
        return (None,) if state in DOWN else None

    try:
        return poll(settled, timeout=timeout, interval=POLL_SECONDS, what=f"{unit} answers or has stopped")[0]
    except UnknownError as error:
        error.next_step = f"read systemctl status {unit}; if the server hangs, end it with module fencing, method host"
        raise


def forget_target(data_dir: Path) -> bool:
    """Remove an old recovery target from the settings of a stopped member. Returns whether there was one.

    PostgreSQL keeps the target after its recovery, and pg_rewind copies that of the primary. A standby would stop
    there.
    """
    settings = data_dir / "postgresql.auto.conf"
    lines = (owned_files.read(settings) or "").splitlines(keepends=True)
    kept = [line for line in lines if not TARGET.match(line)]
    if len(kept) == len(lines):
        return False
    owned_files.write(settings, "".join(kept), mode=settings.stat().st_mode & 0o777, durable=False)
    return True


def prepare(member: t.Mapping[str, t.Any]) -> None:
    """Let a member that is not a running primary start as nothing but a standby."""
    forget_target(Path(member["data_dir"]))
    # An earlier operation left these files to be continued. That ends here.
    owned_files.remove(UNPROTECTED)
    owned_files.remove(commit_wait.file_of(member))
    owned_files.remove(Path(armed.DEMOTION.state_file))
    owned_files.write(Path(member["data_dir"]) / "standby.signal", durable=False)


def _start(server: LocalServer, member: t.Mapping[str, t.Any], timeout: float) -> None:
    prepare(member)
    try:
        server.run(["systemctl", "start", member["unit"]], timeout=timeout)
        # The server may refuse connections at first. Its first answer is final.
        standby = poll(
            lambda: in_recovery(server), timeout=timeout, interval=POLL_SECONDS, what=f"{member['name']} is a standby"
        )
    except ResilienceError as error:
        error.changed = True
        error.next_step = f"read PostgreSQL's log on {member['name']}; if its history diverged, run playbook rejoin"
        raise
    if not standby:
        raise UnknownError(
            f"{member['name']} was started as a standby, but runs as a primary: the cluster may have two primaries",
            changed=True,
            next_playbook="runbooks.split_brain.respond",
        )

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Brings a member with data back to the cluster, as recovery/rejoin_rules.py decides.

The member's unit is masked while its data change. It is unmasked only when the member can start as nothing but a
standby. A state file records what an interrupted run had begun, because the data do not show a half-done rewind.
"""

from __future__ import annotations

import json
import re
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    controldata_facts,
    demotion,
    diverged,
    fencing,
    restore,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import (
    NO_DATA,
    Decision,
    Method,
    Remains,
    Source,
    decide,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    history_file_name,
    parse_history,
)

STATE = Path("/var/lib/fraiseql-resilience/rejoin.json")
#: For members whose descriptor is from a version that did not name the authority.
CA = "/etc/fraiseql-resilience/tls/ca.crt"
PASSFILE = "/etc/fraiseql-resilience/replication.pgpass"
#: Timeouts in seconds for one query to the primary, and for its checkpoint.
ASK_SECONDS = 5.0
#: A primary that does not answer for this many seconds is not only busy.
BUSY_SECONDS = 120.0
#: psql's exit code if it has no connection to the server.
NO_CONNECTION = 2
POLL_SECONDS = 0.25
#: Values that need no quotes in a connection string.
PLAIN = re.compile(r"[\w./:-]+")

#: The control file's states for a server that ended as a standby. With any other state, it may have written its own
#: WAL.
STANDBY_STATES = ("in archive recovery", "shut down in recovery")

#: Whether it is in recovery, whether it streams, its timeline, the end of its WAL.
RUNNING = """
SELECT pg_is_in_recovery() || '|' || EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming') || '|' ||
       greatest((SELECT received_tli FROM pg_stat_wal_receiver), (SELECT timeline_id FROM pg_control_checkpoint()),
                (SELECT min_recovery_end_timeline FROM pg_control_recovery())) || '|' ||
       CASE WHEN pg_is_in_recovery()
            THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_lsn() END
"""


@dataclass(frozen=True)
class Primary:
    """The primary to follow, queried with the login of its standbys."""

    name: str
    address: str
    port: int
    user: str
    bin_dir: str
    os_user: str
    run: Runner
    ca: str = CA
    passfile: str = PASSFILE

    @classmethod
    def of(cls, member: t.Mapping[str, t.Any], name: str, user: str, run: Runner) -> Primary:
        """The member called ``name``.

        :raises RefusedError: there is no such member, or it is the member itself.
        """
        others = {peer["name"]: peer for peer in member["peers"] if peer["name"] != member["name"]}
        if name not in others:
            raise RefusedError(
                f"{member['name']} cannot stream from {name}, because {name} is not another member of its cluster",
                given=f"the other members are {', '.join(sorted(others)) or 'none'}",
                next_step="run the playbook rejoin, which finds the primary by itself",
                next_playbook="rejoin",
            )
        peer = others[name]
        known = {"ca": member.get("ca", CA), "passfile": member.get("replication_pgpass", PASSFILE)}
        user = member.get("replication_user", user)
        return cls(name, peer["address"], peer["port"], user, member["bin_dir"], member["os_user"], run, **known)

    def conninfo(self, **more: str) -> str:
        given = {
            "host": self.address, "port": str(self.port), "user": self.user, "dbname": "postgres",
            "sslmode": "verify-full", "sslrootcert": self.ca, "passfile": self.passfile, "connect_timeout": "3",
            # A lost primary ends a long request.
            "keepalives_idle": "5", "keepalives_interval": "5", "keepalives_count": "6", **more,
        }  # fmt: skip
        return " ".join(f"{key}={_quoted(value)}" for key, value in given.items())

    def ask(self, command: str, *, timeout: float = ASK_SECONDS, **more: str) -> str:
        argv = [f"{self.bin_dir}/psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", self.conninfo(**more), "-c", command]
        return self.run(argv, timeout=timeout, user=self.os_user).stdout

    def renew_slot(self, slot: str) -> None:
        """Create a missing slot, and replace a slot that has lost its WAL: no standby can stream from it again.

        A slot that was never used is replaced, too. It retains no WAL, so nothing is lost.
        """
        kind, restart_lsn, _timeline = (
            self.ask(f'READ_REPLICATION_SLOT "{slot}"', replication="true").strip().split("|")
        )
        if restart_lsn and not self._is_lost(slot):
            return
        if kind:
            self.ask(f'DROP_REPLICATION_SLOT "{slot}"', replication="true")
        self.ask(f'CREATE_REPLICATION_SLOT "{slot}" PHYSICAL', replication="true")

    def _is_lost(self, slot: str) -> bool:
        """A slot that idle_replication_slot_timeout has invalidated (PostgreSQL 18) still has its position."""
        status = f"SELECT wal_status FROM pg_catalog.pg_replication_slots WHERE slot_name = '{slot}'"
        try:
            return self.ask(status).strip() == "lost"
        except CommandError:
            # A primary without free connections still accepts standbys.
            return False

    def identify(self) -> Source:
        """The primary's cluster, timeline and history, over the replication protocol: the right REPLICATION is enough.

        :raises UnknownError: the primary does not answer.
        """
        try:
            system_id, timeline = self.ask("IDENTIFY_SYSTEM", replication="true").split("|")[:2]
            history = ""
            if timeline != "1":
                answer = self.ask(f"TIMELINE_HISTORY {timeline}", replication="true")
                history = answer.removeprefix(f"{history_file_name(int(timeline))}|")
            return Source(self.name, system_id, int(timeline), parse_history(history))
        except (CommandError, ValueError) as error:
            raise UnknownError(
                f"the primary {self.name} does not report its timeline: {getattr(error, 'stderr_tail', '') or error}",
                next_step=f"make sure that {self.name} accepts replication connections from this host,"
                " then run the playbook rejoin",
                next_playbook="rejoin",
            ) from error


def look(member: t.Mapping[str, t.Any], *, run: Runner) -> Remains:
    """The state of the member, whether its server runs or not."""
    begun_before = read_state().get("begun")
    control = controldata_facts.read(member, run=run)
    if control is None:
        interrupted = restore.read_state().get("state") == "restoring"
        return Remains(member["name"], False, unfinished=begun_before or ("restore" if interrupted else None))
    # A restore writes the control file last, so data with a control file are complete.
    unfinished = begun_before if begun_before == "rewind" else None
    known = Remains(member["name"], True, unfinished=unfinished, system_id=control.system_id)
    running = _running(member, run)
    if running is not None:
        in_recovery, streams, timeline, end = running
        own = known._replace(in_recovery=in_recovery, streams=streams, timeline=timeline, end_lsn=end)
    else:
        # After a promotion, the control file has the end of the recovery until the next checkpoint.
        own = known._replace(
            shut_down=control.shut_down,
            timeline=max(control.timeline, control.min_recovery_timeline),
            end_lsn=max(control.checkpoint_lsn, control.min_recovery_lsn, key=lsn_number),
            ended_as_primary=control.state not in STANDBY_STATES,
        )
    try:
        return own._replace(history=controldata_facts.own_history(member, own.timeline or 1))
    except UnknownError:
        # Without its history, nothing shows how far the member's WAL belongs to the cluster's history.
        return own._replace(timeline=None, end_lsn=None)


def act(
    member: t.Mapping[str, t.Any], primary: Primary, decision: Decision, timeouts: t.Mapping[str, float], *, keep: bool
) -> dict[str, t.Any]:
    """Apply the decision. If a gentler method does not lead to a standby that streams, restore the member.

    :param timeouts: seconds: ``stop``, ``rewind``, ``restore``, ``follow``.
    :param keep: first save the WAL and the rows that only this member has.
    """
    run = primary.run
    tried: list[str] = []
    kept = None
    method = decision.method
    keep = keep and decision.fork_lsn is not None and read_state().get("begun") is None
    diverged.stop(run)
    if keep:
        diverged.demand_room(member, decision.fork_lsn, run=run)
    if method in (Method.START, Method.WAIT):
        if method is Method.START:
            fencing.by_host(member, timeouts["stop"], check_mode=False, run=run)
        problem = _follow(member, primary, timeouts["follow"])
        if problem is None:
            return {"method": method.value, **_told(None), "tried": tried}
        tried.append(f"{method.value}: {problem}")
        method = Method.RESTORE
    fencing.by_host(member, timeouts["stop"], check_mode=False, run=run)
    restore.Place.of(member).forget_killed()
    if keep:
        kept = diverged.keep(member, decision.fork_lsn, run=run)
    if method is Method.REWIND:
        problem = _rewind(member, primary, timeouts["rewind"]) or _follow(member, primary, timeouts["follow"])
        if problem is None:
            return {"method": method.value, **_told(kept), "tried": tried}
        tried.append(f"{method.value}: {problem}")
        fencing.by_host(member, timeouts["stop"], check_mode=False, run=run)
    _restore(member, timeouts["restore"], run)
    problem = _follow(member, primary, timeouts["follow"])
    if problem is not None:
        raise UnknownError(
            f"{member['name']} was restored but does not stream: {problem}",
            changed=True,
            next_playbook="detect",
        )
    return {"method": Method.RESTORE.value, **_told(kept), "tried": tried}


def _told(kept: diverged.Kept | None) -> dict[str, t.Any]:
    if kept is None:
        return {"kept": None, "kept_transactions": 0, "kept_rows": 0}
    return {"kept": kept.folder, "kept_transactions": kept.transactions, "kept_rows": kept.rows}


def read_state() -> dict[str, t.Any]:
    """What an earlier run began and did not finish; empty if there is nothing."""
    try:
        state: dict[str, t.Any] = json.loads(owned_files.read(STATE) or "{}")
    except ValueError:
        return {}
    return state


def plan(member: t.Mapping[str, t.Any], primary: Primary) -> Decision:
    """Decide how the member returns. Changes nothing."""
    remains = look(member, run=primary.run)
    if not remains.has_data and not remains.unfinished:
        # A new host may not be able to log in to the primary yet.
        return NO_DATA
    return decide(remains, primary.identify())


def _begin(what: str) -> None:
    owned_files.write(STATE, json.dumps({"begun": what}) + "\n")


def _rewind(member: t.Mapping[str, t.Any], primary: Primary, timeout: float) -> str | None:
    """Run pg_rewind. Returns None, or why it failed. After a failure, the data are of use only for a restore."""
    argv = [
        f"{member['bin_dir']}/pg_rewind", "--target-pgdata", member["data_dir"],
        "--source-server", primary.conninfo(application_name=f"rewind-{member['name']}"),
        "--config-file", f"{member['config_dir']}/postgresql.conf", "--restore-target-wal",
    ]  # fmt: skip
    signal = Path(member["data_dir"]) / "standby.signal"
    _begin("rewind")
    try:
        # Before PostgreSQL 16, pg_rewind reads the primary's timeline from its control file, which is old until a
        # checkpoint.
        _insist(lambda: primary.ask("CHECKPOINT", timeout=timeout), BUSY_SECONDS, f"{primary.name} has a checkpoint")
        # pg_rewind first runs crash recovery, which refuses to start with this file.
        owned_files.remove(signal)
        primary.run(argv, timeout=timeout, user=member["os_user"])
    except CommandError as error:
        return f"{error.message}: {error.stderr_tail.strip()[-500:]}"
    except UnknownError as error:
        return error.message
    owned_files.write(signal)
    owned_files.remove(STATE)
    return None


def _restore(member: t.Mapping[str, t.Any], timeout: float, run: Runner) -> None:
    _begin("restore")
    request = restore.Request("standby", delta=True, keep=False)
    client = Client(run, member["stanza"], user=member["os_user"])
    restore.restore(restore.Place.of(member), request, client, timeout, run)
    owned_files.remove(STATE)


def _follow(member: t.Mapping[str, t.Any], primary: Primary, timeout: float) -> str | None:
    """Start the member as a standby if it is down, and wait until it streams on the primary's timeline.

    Returns None, or the problem.
    """
    deadline = Deadline(timeout)

    def follows() -> bool | None:
        running = _running(member, primary.run)
        if running is None:
            return None
        in_recovery, streams, timeline, _end = running
        if not (in_recovery and streams):
            return None
        try:
            return True if timeline == primary.identify().timeline else None
        except UnknownError:
            return None  # A primary that is busy for a moment is no reason to restore a standby that streams.

    try:
        slot = slot_name(member["name"])
        _insist(lambda: primary.renew_slot(slot), deadline.left(), f"{primary.name} has the slot {slot}")
        deadline = Deadline(timeout)  # The wait for a busy primary must not shorten the wait for the stream.
        fencing.undo_host(member, check_mode=False, run=primary.run)
        demotion.start_as_standby(member, timeout, check_mode=False, run=primary.run)
        poll(follows, timeout=deadline.left(), interval=POLL_SECONDS, what=f"{member['name']} streams")
    except (CommandError, UnknownError) as error:
        return error.message
    return None


def _insist(ask: t.Callable[[], object], timeout: float, what: str) -> None:
    """Repeat a request that a busy primary does not answer. That is no reason to restore a member.

    :raises CommandError: the primary refuses the request.
    :raises UnknownError: it did not answer within ``timeout`` seconds.
    """

    def answered() -> bool | None:
        try:
            ask()
        except CommandError as error:
            if error.rc not in (None, NO_CONNECTION):
                raise
            return None
        return True

    poll(answered, timeout=timeout, interval=POLL_SECONDS, what=what)


def _running(member: t.Mapping[str, t.Any], run: Runner) -> tuple[bool, bool, int, str] | None:
    """What the running server reports; None if it does not answer."""
    try:
        in_recovery, streams, timeline, end = LocalServer.of(member, run).value(RUNNING).split("|")
    except (CommandError, ValueError):
        return None
    return in_recovery == "true", streams == "true", int(timeline), end


def _quoted(value: str) -> str:
    """The value as libpq's connection strings need it, in quotes if necessary."""
    return value if PLAIN.fullmatch(value) else "'" + value.replace("\\", "\\\\").replace("'", "\\'") + "'"

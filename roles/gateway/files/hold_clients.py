#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Holds the clients at the gateway while the primary moves: no transaction fails, clients only wait.

    checks -> PgBouncer PAUSE -> NOTIFY the old primary -> wait for a new one behind HAProxy -> PgBouncer RESUME

With several gateways, this program runs on each. They see each other's stage as ``application_name`` on the old
primary: they pause when all are ready, and notify when all have paused.

Runs on the gateway as systemd's unit resilience-hold, so it goes on if the Ansible job that started it is cancelled.
Clients are released in every case: at the deadline by this program; if this program is killed, by ``--resume``, which
the unit runs as ExecStopPost. Each step is recorded in a state file, which is replaced atomically.
"""

from __future__ import annotations

import argparse
import hashlib
import json
import os
import socket
import sys
import threading
import time
import typing as t
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import datetime, timezone

from timed_line import Line, LineFailed, LineTimedOut

#: The old primary's demotion program listens on this channel for the order to stop, with this application_name.
CHANNEL = "resilience_switchover"
LISTENER = "resilience-demotion"

#: Seconds between two looks for a writable server, and the timeout of one look.
LOOK_INTERVAL = 0.02
LOOK_DEADLINE = 1.0

#: If the old primary still accepts writes and no program is about to stop it, the hold ends after this many seconds and
#: looks. A shutdown that has begun ends all sessions sooner. On a slow host a look takes longer, and so does the
#: shutdown.
UNMOVED_SECONDS = 1.0
UNMOVED_LOOKS = 5

#: Timeout in seconds for steps that are usually immediate: a command at PgBouncer's console, a NOTIFY, a connection.
STEP_DEADLINE = 2.0
#: Timeout in seconds for a step before clients are held. Later steps may take SLOWER_TIMES as long as the slowest of
#: these.
UNHURRIED_DEADLINE = 5.0
#: For this many seconds, an ended unit tries to release its clients. systemd would kill it after 90 s (TimeoutStopSec).
RELEASE_SECONDS = 60.0
SLOWER_TIMES = 5
#: Seconds that a gateway waits until all gateways are ready. No client is held meanwhile.
GATHER_SECONDS = 45.0
#: Seconds from PAUSE to the end of sessions with session pooling.
SESSIONS_END_AFTER = 0.1
READY, PAUSED, GONE = "ready", "paused", "gone"


class Refused(Exception):
    """A check failed before a client was held, or the hold ended before anything else was changed."""

    def __init__(self, message: str, next_step: str, blockers: t.Sequence[dict[str, str]] = ()) -> None:
        super().__init__(message)
        self.next_step = next_step
        self.blockers = list(blockers)


class StillHeld(Exception):
    """PgBouncer did not accept RESUME. The unit's ExecStopPost tries again."""


# --- talking ---------------------------------------------------------------------------------------------------------


@contextmanager
def _acting_as(uid: int) -> t.Iterator[None]:
    """Change the effective user while a connection is made: PgBouncer accepts its own user without a password."""
    before = os.geteuid()
    if before == 0 and uid != 0:
        os.seteuid(uid)
    try:
        yield
    finally:
        if os.geteuid() != before:
            os.seteuid(before)


class Pooler:
    """PgBouncer, over its console on the local socket."""

    def __init__(self, descriptor: t.Mapping[str, t.Any]) -> None:
        self._socket_dir = descriptor["socket_dir"]
        self._port = int(descriptor["port"])
        self._user = descriptor["admin_user"]

    def _console(self) -> Line:
        owner = os.stat(f"{self._socket_dir}/.s.PGSQL.{self._port}").st_uid
        with _acting_as(owner):
            return Line(f"host={self._socket_dir} port={self._port} user={self._user} dbname=pgbouncer", STEP_DEADLINE)

    def _say(self, command: str, timeout: float = STEP_DEADLINE) -> list[dict[str, t.Any]]:
        console = self._console()
        try:
            return console.ask(command, timeout=timeout)
        finally:
            console.close()

    def version(self) -> str:
        return str(self._say("SHOW VERSION")[0]["version"])

    def clients(self) -> int:
        """The number of application clients that are connected now."""
        return sum(1 for client in self._say("SHOW CLIENTS") if client["database"] != "pgbouncer")

    def users(self) -> list[str]:
        """The roles as which application clients are logged in now."""
        return sorted(
            {str(client["user"]) for client in self._say("SHOW CLIENTS") if client["database"] != "pgbouncer"}
        )

    def pause(self, timeout: float) -> bool:
        """Run PAUSE. Returns whether every transaction ended within ``timeout`` seconds."""
        pooled = [str(one["name"]) for one in self._say("SHOW DATABASES") if one["pool_mode"] == "session"]
        # After PAUSE has begun, so that a client which connects again waits.
        ending = threading.Timer(SESSIONS_END_AFTER, self._end_sessions, [pooled])
        ending.start()
        try:
            self._say("PAUSE", timeout)
        except LineTimedOut:
            return False
        finally:
            ending.cancel()
            ending.join()
        return True

    def _end_sessions(self, databases: t.Sequence[str]) -> None:
        """End pooled sessions between two transactions. If that fails, PAUSE times out, and they are its blockers."""
        with suppress(LineFailed):
            for name in databases:
                self._say(f'RECONNECT "{name}"')

    def resume(self) -> None:
        """Run RESUME. It is no error if nothing was paused."""
        try:
            self._say("RESUME")
        except LineFailed as error:
            if "not paused" not in str(error):
                raise

    def settings(self) -> dict[str, str]:
        """The settings that PgBouncer uses."""
        return {str(row["key"]): str(row["value"] or "") for row in self._say("SHOW CONFIG")}

    def reconnect(self) -> None:
        """Replace every server connection as soon as its transaction ends."""
        self._say("RECONNECT")

    def blockers(self) -> list[dict[str, str]]:
        """The sessions with an open transaction, which PAUSE waits for."""
        clients = {client["ptr"]: client for client in self._say("SHOW CLIENTS")}
        found = []
        for server in self._say("SHOW SERVERS"):
            client = clients.get(server["link"])
            if server["state"] == "active" and client is not None:
                found.append(
                    {
                        "user": str(client["user"]),
                        "database": str(client["database"]),
                        "client": f"{client['addr']}:{client['port']}",
                        "application_name": str(client.get("application_name") or ""),
                        "server_pid": str(server["remote_pid"]),
                        "request_time": str(client["request_time"]),
                    }
                )
        return found


class Cluster:
    """The members as seen from the gateway: the old primary directly, and the server behind HAProxy."""

    def __init__(self, descriptor: t.Mapping[str, t.Any]) -> None:
        self._members: dict[str, dict[str, t.Any]] = {member["name"]: member for member in descriptor["members"]}
        self._haproxy = descriptor["haproxy"]
        self._login = (
            f"dbname=postgres user={descriptor['monitor_user']} passfile={descriptor['pgpass']}"
            f" sslrootcert={descriptor['ca']} application_name=resilience-hold"
        )
        self._addresses = {name: _addresses(str(member["address"])) for name, member in self._members.items()}
        self._old: Line | None = None
        self._slowest = 0.0
        self._holding = False

    def _within(self, usual: float) -> float:
        """The timeout for one step: ``usual``, or longer if the same steps were slow before clients were held."""
        return max(usual, SLOWER_TIMES * self._slowest) if self._holding else UNHURRIED_DEADLINE

    @contextmanager
    def _measured(self) -> t.Iterator[None]:
        begin = time.monotonic()
        yield
        if not self._holding:
            self._slowest = max(self._slowest, time.monotonic() - begin)

    def names(self) -> list[str]:
        return sorted(self._members)

    def call(self, name: str) -> None:
        """Connect to the member that must stop, before any client is held."""
        member = self._members[name]
        dsn = f"host={member['address']} port={int(member['port'])} sslmode=verify-full {self._login}"
        with self._measured():
            self._old = Line(dsn, self._within(STEP_DEADLINE))

    def is_primary(self) -> bool:
        row = self._ask_old("SELECT NOT pg_is_in_recovery() AS yes")
        return bool(row["yes"])

    def listeners(self) -> int:
        """The number of programs on the old primary that wait for the notification."""
        row = self._ask_old(
            "SELECT count(*) AS n FROM pg_stat_activity WHERE application_name = $1 AND query ILIKE $2",
            [LISTENER, f"LISTEN {CHANNEL}%"],
        )
        return int(row["n"])

    def tell(self, token: str, stage: str) -> None:
        """Show the other gateways this one's stage."""
        self._ask_old("SELECT set_config('application_name', $1, false)", [_name_of(token) + stage])

    def stages(self, token: str) -> list[str]:
        """The stages of all gateways that take part, also of this one."""
        row = self._ask_old(
            "SELECT string_agg(split_part(application_name, ' ', 3), ' ') AS stages FROM pg_stat_activity"
            " WHERE usename = session_user AND starts_with(application_name, $1)",
            [_name_of(token)],
        )
        return [stage for stage in str(row["stages"] or "").split() if stage != GONE]

    def notify(self, token: str) -> None:
        self._holding = True
        self._ask_old("SELECT pg_notify($1, $2)", [CHANNEL, token])

    def _ask_old(self, sql: str, values: t.Sequence[str] = ()) -> dict[str, t.Any]:
        if self._old is None:
            raise LineFailed("the old primary was not called")
        with self._measured():
            return self._old.ask(sql, values, timeout=self._within(STEP_DEADLINE))[0]

    def writable(self) -> str | None:
        """The name of the member that accepts writes from a new session through HAProxy; None if there is none."""
        dsn = f"host={self._haproxy['host']} port={int(self._haproxy['port'])} sslmode=verify-ca {self._login}"
        try:
            with self._measured():
                row = self._look(dsn, self._within(LOOK_DEADLINE))
        except LineFailed:
            return None
        if row["standby"]:
            return None
        return self._name(str(row["address"]))

    @staticmethod
    def _look(dsn: str, seconds: float) -> dict[str, t.Any]:
        line = Line(dsn, seconds)
        try:
            asked = "SELECT pg_is_in_recovery() AS standby, host(inet_server_addr()) AS address"
            return line.ask(asked, timeout=seconds)[0]
        finally:
            line.close()

    def _name(self, address: str) -> str:
        for name, addresses in self._addresses.items():
            if address in addresses:
                return name
        return address


def _name_of(token: str) -> str:
    """An application_name has 63 bytes at most, and the old primary ends sessions without this prefix."""
    return f"resilience-hold {hashlib.sha256(token.encode()).hexdigest()[:16]} "


def _addresses(host: str) -> frozenset[str]:
    try:
        return frozenset(str(info[4][0]) for info in socket.getaddrinfo(host, None))
    except OSError:
        return frozenset({host})


# --- holding ---------------------------------------------------------------------------------------------------------


@dataclass
class Record:
    """What has happened so far, and the result. This is the content of the state file.

    ``outcome`` is one of:
    ``resumed_on_new_primary``: the new primary accepts writes.
    ``resumed_on_old_primary``: the old primary still accepts writes, so nothing has changed.
    ``deadline``: clients were released although no writable server was seen.
    ``refused``: a check failed.
    ``killed``: this program was killed, and ``--resume`` released the clients.
    """

    token: str
    old_primary: str
    state: str = "holding"
    outcome: str | None = None
    new_primary: str | None = None
    reason: str = ""
    next_step: str = ""
    held_seconds: float | None = None
    blockers: list[dict[str, str]] = field(default_factory=list)
    events: list[dict[str, t.Any]] = field(default_factory=list)

    def stamp(self, name: str) -> int:
        now = time.clock_gettime_ns(time.CLOCK_MONOTONIC)
        utc = datetime.now(timezone.utc).isoformat(timespec="microseconds").replace("+00:00", "Z")
        self.events.append({"name": name, "monotonic_ns": now, "utc": utc})
        return now

    def end(self, outcome: str, reason: str, next_step: str = "") -> Record:
        self.state, self.outcome, self.reason, self.next_step = "done", outcome, reason, next_step
        return self


class PoolerActs(t.Protocol):
    def pause(self, timeout: float) -> bool: ...
    def resume(self) -> None: ...
    def blockers(self) -> list[dict[str, str]]: ...


class ClusterActs(t.Protocol):
    def names(self) -> list[str]: ...
    def call(self, name: str) -> None: ...
    def is_primary(self) -> bool: ...
    def listeners(self) -> int: ...
    def tell(self, token: str, stage: str) -> None: ...
    def stages(self, token: str) -> list[str]: ...
    def notify(self, token: str) -> None: ...
    def writable(self) -> str | None: ...


def guard(cluster: ClusterActs, old_primary: str) -> None:
    """Check everything that can be known in advance, before any client is held.

    :raises Refused: a check failed. Nothing was changed.
    """
    if old_primary not in cluster.names():
        raise Refused(
            f"{old_primary} is not a member of the cluster behind this gateway",
            f"name one of: {', '.join(cluster.names())}",
        )
    try:
        cluster.call(old_primary)
        if not cluster.is_primary():
            raise Refused(f"{old_primary} is not a primary", "find the primary with the playbook status")
        if cluster.listeners() == 0:
            raise Refused(
                f"resilience-demotion does not run on {old_primary}", "start it there, then run this command again"
            )
    except LineFailed as error:
        raise Refused(
            f"{old_primary} cannot be reached from the gateway: {error}",
            f"make sure that PostgreSQL on {old_primary} accepts connections from this gateway",
        ) from error
    leads_to = cluster.writable()
    if leads_to != old_primary:
        raise Refused(
            f"HAProxy routes to {leads_to or 'no writable server'}, not to {old_primary}",
            "look at the health agents (/primary) and at HAProxy's servers",
        )


@dataclass(frozen=True)
class Gateways:
    """The gateways that hold their clients together. A single one asks nothing."""

    cluster: ClusterActs
    token: str
    count: int
    now: t.Callable[[], float]
    sleep: t.Callable[[float], None]

    def gather(self) -> None:
        """Wait until all gateways are ready, so that the clients of all wait equally long.

        :raises Refused: a gateway is missing. No client was held.
        """
        try:
            if self._await(READY, GATHER_SECONDS, lambda stages: len(stages) >= self.count):
                return
        except LineFailed as error:
            raise Refused(f"the other gateways cannot be seen: {error}", "run this command again") from error
        raise Refused(
            f"not all {self.count} gateways were ready within {GATHER_SECONDS:g} s",
            "read why on each gateway: journalctl --unit resilience-hold; then run this command again",
        )

    def have_paused(self, seconds: float) -> bool:
        """Whether all gateways hold their clients. If not, another one may still have seen that they did."""
        with suppress(LineFailed):
            paused = [PAUSED] * self.count
            if self._await(PAUSED, seconds, lambda stages: len(stages) < self.count or stages == paused) and (
                self.count == 1 or self.cluster.stages(self.token) == paused
            ):
                return True
            self.cluster.tell(self.token, GONE)
        return False

    def _await(self, own: str, seconds: float, is_over: t.Callable[[list[str]], bool]) -> bool:
        if self.count == 1:
            return True
        self.cluster.tell(self.token, own)
        end = self.now() + seconds
        while not is_over(self.cluster.stages(self.token)):
            if self.now() > end:
                return False
            self.sleep(LOOK_INTERVAL)
        return True


def hold(
    pooler: PoolerActs,
    cluster: ClusterActs,
    record: Record,
    *,
    deadline: float,
    pause_timeout: float,
    keep: t.Callable[[Record], None],
    gateways: int = 1,
    now: t.Callable[[], float] = time.monotonic,
    sleep: t.Callable[[float], None] = time.sleep,
) -> Record:
    """Hold the clients until a new primary accepts writes behind HAProxy, for at most ``deadline`` seconds.

    :param keep: saves the record after each step that a later reader must know.
    :raises Refused: a check failed, or a transaction lasted longer than ``pause_timeout``. Nothing was changed.
    :raises StillHeld: PgBouncer did not release the clients.
    """
    guard(cluster, record.old_primary)
    together = Gateways(cluster, record.token, gateways, now, sleep)
    together.gather()
    end = now() + deadline
    begin_ns = record.stamp("pause_asked")
    keep(record)
    try:
        paused = pooler.pause(pause_timeout)
    except LineFailed as error:
        raise Refused(
            f"PgBouncer does not pause: {error}", "run RESUME at its console if another operation paused it"
        ) from error
    try:
        if not paused:
            raise _not_paused(pooler, pause_timeout)
        record.stamp("paused")
        if together.have_paused(pause_timeout + STEP_DEADLINE):
            _move(together, record, end, keep)
        else:
            _await_primary(together, record, end, has_told=False)
    finally:
        try:
            pooler.resume()
        except LineFailed as error:
            raise StillHeld(f"PgBouncer does not resume: {error}") from error
        record.held_seconds = (record.stamp("resumed") - begin_ns) / 1e9
    return record


def _not_paused(pooler: PoolerActs, pause_timeout: float) -> Refused:
    try:
        blockers = pooler.blockers()
    except LineFailed:
        blockers = []
    return Refused(
        f"{len(blockers) or 'some'} transaction(s) did not end within {pause_timeout:g} s",
        "end these transactions or wait for their end, then run this command again; or let clients wait longer with"
        " -e resilience_switchover_pause_seconds=<seconds>",
        blockers,
    )


def _move(together: Gateways, record: Record, end: float, keep: t.Callable[[Record], None]) -> None:
    try:
        together.cluster.notify(record.token)
    except LineFailed as error:
        # With several gateways, the word of another one may be the cause.
        if together.count == 1:
            record.end(
                "resumed_on_old_primary",
                f"{record.old_primary} could not be told to stop: {error}",
                f"make sure that PostgreSQL on {record.old_primary} accepts connections from this gateway",
            )
            return
    record.stamp("notified")
    keep(record)
    _await_primary(together, record, end, has_told=True)


def _await_primary(together: Gateways, record: Record, end: float, *, has_told: bool) -> None:
    """Wait until a new primary accepts writes, or until it is clear that the old one goes on."""
    cluster, now = together.cluster, together.now
    leads_to: str | None = record.old_primary
    moving, unmoved = now(), 0
    while now() < end:
        leads_to = cluster.writable()
        if leads_to != record.old_primary or not _serves_on(cluster, record.old_primary, has_told=has_told):
            moving, unmoved = now(), 0
        elif (unmoved := unmoved + 1) > UNMOVED_LOOKS and now() - moving > UNMOVED_SECONDS:
            break
        if leads_to not in {None, record.old_primary}:
            record.new_primary = leads_to
            record.stamp("writable")
            record.end("resumed_on_new_primary", f"{leads_to} is writable behind HAProxy")
            return
        together.sleep(LOOK_INTERVAL)
    if leads_to != record.old_primary:
        record.end(
            "deadline",
            "no writable server was seen behind HAProxy before the deadline",
            "find the primary with the playbook detect; if there is none, run the playbook failover",
        )
    elif has_told:
        record.end(
            "resumed_on_old_primary",
            f"{record.old_primary} was told to stop, but still accepts writes",
            f"read why on {record.old_primary}: journalctl --unit resilience-demotion; then run this command again",
        )
    else:
        record.end(
            "resumed_on_old_primary",
            "another gateway could not pause its clients",
            "read why on the other gateways: journalctl --unit resilience-hold; then run this command again",
        )


def _serves_on(cluster: ClusterActs, name: str, *, has_told: bool) -> bool:
    """Whether the old primary is still primary, and no program on it is about to stop it."""
    try:
        return (not has_told or cluster.listeners() == 0) and cluster.is_primary()
    except LineFailed:
        # A primary whose switchover stalls starts again, and that ends the first connection.
        with suppress(LineFailed):
            cluster.call(name)
        return False


# --- state file ------------------------------------------------------------------------------------------------------


def write_state(path: str, record: Record) -> None:
    """Replace the state file atomically."""
    partial = f"{path}.{os.getpid()}"
    with open(partial, "w", encoding="utf-8") as stream:
        json.dump(vars(record), stream)
        stream.write("\n")
    os.replace(partial, path)


def read_state(path: str) -> dict[str, t.Any] | None:
    try:
        with open(path, encoding="utf-8") as stream:
            state: dict[str, t.Any] = json.load(stream)
            return state
    except (FileNotFoundError, ValueError):
        return None


def _insist_on_resume(pooler: PoolerActs, end: float) -> None:
    """Repeat RESUME until PgBouncer answers: no other program would release the clients.

    :raises LineTimedOut: it gave no answer until ``end``, on the monotonic clock.
    """
    released = False
    while not released:
        try:
            pooler.resume()
            released = True
        except LineTimedOut:
            if time.monotonic() >= end:
                raise


def let_go(pooler: PoolerActs, path: str, token: str) -> bool:
    """Release the clients that an ended unit still holds, however it ended. Returns whether there were any."""
    state = read_state(path)
    if state is None or state.get("token") != token or state.get("state") != "holding":
        return False
    _insist_on_resume(pooler, time.monotonic() + RELEASE_SECONDS)
    record = Record(**state)
    record.stamp("resumed")
    record.held_seconds = (record.events[-1]["monotonic_ns"] - record.events[0]["monotonic_ns"]) / 1e9
    write_state(
        path,
        record.end(
            "killed",
            "the program that paused the clients was killed, and the clients were resumed",
            "find the primary with the playbook detect",
        ),
    )
    return True


# --- running ---------------------------------------------------------------------------------------------------------


def _parse(argv: t.Sequence[str] | None) -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=(__doc__ or "").splitlines()[0])
    what = parser.add_mutually_exclusive_group()
    what.add_argument("--plan", action="store_true", help="run the guards, print what would be held, change nothing")
    what.add_argument("--resume", action="store_true", help="release the clients that a killed hold left behind")
    what.add_argument("--reconnect", action="store_true", help="renew server connections as their transactions end")
    what.add_argument("--settings", action="store_true", help="print the settings that PgBouncer uses")
    what.add_argument("--look", action="store_true", help="print what the gateway sees now")
    parser.add_argument("--token", default="", help="what the old primary's demotion waits for")
    parser.add_argument("--old-primary", default="", help="name of the member that is to stop")
    parser.add_argument("--deadline", type=float, default=15.0, help="seconds that clients are held at most")
    parser.add_argument("--pause-timeout", type=float, default=2.0, help="seconds for open transactions to end")
    parser.add_argument("--gateways", type=int, default=1, help="how many gateways hold their clients together")
    parser.add_argument("--descriptor", default="/etc/fraiseql-resilience/gateway.json")
    parser.add_argument("--state", default="/var/lib/fraiseql-resilience-gateway/hold.json")
    return parser.parse_args(argv)


def _run(pooler: Pooler, cluster: Cluster, given: argparse.Namespace) -> Record:
    record = Record(token=given.token, old_primary=given.old_primary)
    try:
        hold(
            pooler,
            cluster,
            record,
            deadline=given.deadline,
            pause_timeout=given.pause_timeout,
            keep=lambda state: write_state(given.state, state),
            gateways=given.gateways,
        )
    except Refused as refusal:
        record.blockers = refusal.blockers
        record.end("refused", str(refusal), refusal.next_step)
    return record


def _plan(pooler: Pooler, cluster: Cluster, old_primary: str) -> dict[str, t.Any]:
    try:
        guard(cluster, old_primary)
        return {"outcome": "possible", "clients": pooler.clients(), "blockers": pooler.blockers()}
    except Refused as refusal:
        return {"outcome": "refused", "reason": str(refusal), "next_step": refusal.next_step}


def main(argv: t.Sequence[str] | None = None) -> int:
    given = _parse(argv)
    with open(given.descriptor, encoding="utf-8") as stream:
        descriptor = json.load(stream)
    pooler = Pooler(descriptor["pgbouncer"])
    if given.resume:
        let_go(pooler, given.state, given.token)
        return 0
    if given.reconnect:
        pooler.reconnect()
        return 0
    if given.settings:
        print(json.dumps(pooler.settings()))
        return 0
    # Cluster measures its first login to set later timeouts. The time of this import must not count.
    import psycopg  # noqa: F401

    cluster = Cluster(descriptor)
    if given.look:
        seen = {"pgbouncer": pooler.version(), "clients": pooler.clients(), "users": pooler.users()}
        print(json.dumps({**seen, "primary": cluster.writable()}))
        return 0
    if given.plan:
        print(json.dumps(_plan(pooler, cluster, given.old_primary)))
        return 0
    record = _run(pooler, cluster, given)
    write_state(given.state, record)
    print(f"{record.outcome}: {record.reason}", *record.blockers, file=sys.stderr)
    return 0 if record.outcome == "resumed_on_new_primary" else 1


if __name__ == "__main__":
    sys.exit(main())

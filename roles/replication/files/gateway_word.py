# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shared by the programs that wait on the primary until the gateway holds the clients, and then act."""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import select
import signal
import time
import typing as t
from pathlib import Path

import psycopg
from armed_state import State, Told, connect, raise_when_told

STATE = "/var/lib/fraiseql-resilience/demotion.json"
DESCRIPTOR = "/etc/fraiseql-resilience/member.json"
CHANNEL = "resilience_switchover"
#: The gateway looks for the waiting program by this application_name.
LISTENER = "resilience-demotion"

POLL_SECONDS = 0.01
#: Seconds in which the candidate must replay, and the archive must take, the WAL that exists before clients wait.
CATCH_UP_SECONDS = 8.0
#: Seconds for each step while clients wait. On a slow host, it is SLOWER_TIMES the time of a login.
PATIENCE_SECONDS, SLOWER_TIMES = 3.0, 20
#: A shutdown waits until each WAL sender's client has confirmed all WAL. They get this many seconds for that.
SENDER_SECONDS = 1.0
CONFIRMERS = "SELECT array(SELECT application_name FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum'))"
ARRIVED = """
SELECT array(SELECT application_name FROM pg_stat_replication
              WHERE CASE WHEN application_name = %s THEN replay_lsn ELSE flush_lsn END >= %s)
"""


class Obstacle(Exception):
    """The switchover could not finish, so the primary does not stop."""


class Primary:
    """This host's server, over its own socket."""

    def __init__(self, member: dict[str, t.Any], candidate: str) -> None:
        self.member, self.candidate = member, candidate
        self.data = Path(member["data_dir"])
        began = time.monotonic()
        self.cursor = _connect(member, "resilience-switchover").cursor()
        self.patience = max(PATIENCE_SECONDS, SLOWER_TIMES * (time.monotonic() - began))
        self.pid = int(self._lock_file()[0])
        self._confirmers: list[str] = self.ask(CONFIRMERS)
        self._senders: list[int] = []
        self._stopping_since: float | None = None

    def ask(self, statement: str, *values: t.Any) -> t.Any:
        self.cursor.execute(statement, values or None)
        return self.cursor.fetchone()[0]

    def await_standbys(self, seconds: float) -> None:
        """Wait until the candidate has replayed a new record. An old position proves nothing on an idle cluster.

        Synchronous standbys and pg_receivewal must receive it, too: commits on the new primary will wait for them.
        """
        self.cursor.execute("SET synchronous_commit TO local")
        lsn = self.ask("SELECT pg_logical_emit_message(true, 'resilience', '')")
        late = {self.candidate, *self._confirmers}

        def arrived() -> bool:
            late.difference_update(self.ask(ARRIVED, self.candidate, lsn))
            return not late

        if not within(seconds, arrived):
            who = f"{self.candidate} did not replay" if self.candidate in late else f"{min(late)} did not receive"
            raise Obstacle(f"{who} the WAL of {self.member['name']} within {seconds:.0f} s")

    def unarchived(self) -> list[str]:
        """The complete segments that the archive does not have yet, oldest first."""
        return sorted(path.stem for path in self.data.glob(f"pg_wal/archive_status/{'[0-9A-F]' * 24}.ready"))

    def await_archive(self, seconds: float) -> None:
        waiting = set(self.unarchived())
        if not within(seconds, lambda: waiting.isdisjoint(self.unarchived())):
            raise Obstacle(f"{self.member['name']} did not archive {max(waiting)} within {seconds:.0f} s")

    def note_senders(self) -> None:
        """Read which WAL senders do not serve the candidate. A server that shuts down answers no query."""
        others = "SELECT array(SELECT pid FROM pg_stat_replication WHERE application_name <> %s)"
        self._senders = self.ask(others, self.candidate)

    def end_senders(self) -> None:
        """End these senders if they delay a shutdown. Call it repeatedly: a sender's last message can block, too."""
        if self._stopping_since is None:
            self._stopping_since = time.monotonic() if "stopping" in self._lock_file() else None
        elif time.monotonic() - self._stopping_since > SENDER_SECONDS:
            self.signal_children(self._senders, signal.SIGTERM)

    def signal_children(self, pids: t.Iterable[int], number: int) -> None:
        """Signal those of these processes that belong to the server."""
        for pid in pids:
            if _status(pid)[1:2] == [str(self.pid)]:
                with contextlib.suppress(ProcessLookupError):
                    os.kill(pid, number)

    def has_ended(self) -> bool:
        return _status(self.pid)[:1] in ([], ["Z"])

    def _lock_file(self) -> list[str]:
        try:
            return [line.strip() for line in (self.data / "postmaster.pid").read_text(encoding="utf-8").splitlines()]
        except FileNotFoundError:
            return []


class Move(t.Protocol):
    """How an engine moves the primary."""

    def prepare(self, primary: Primary) -> None:
        """Called before clients wait."""

    def act(self, primary: Primary) -> tuple[str, str]:
        """Called while clients wait. Returns the state that it reached, and the reason if it failed."""


def within(seconds: float, condition: t.Callable[[], t.Any]) -> bool:
    """Whether the condition becomes true in time."""
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            return False
        time.sleep(POLL_SECONDS)
    return True


def _status(pid: int) -> list[str]:
    """The state of a process and its parent; empty if it does not exist."""
    try:
        return Path(f"/proc/{pid}/stat").read_bytes().rpartition(b")")[2].decode().split()[:2]
    except (FileNotFoundError, ProcessLookupError):
        return []


def _connect(member: dict[str, t.Any], name: str) -> t.Any:
    return connect(host=member["socket_dir"], port=member["port"], application_name=name)


def parser(description: str) -> argparse.ArgumentParser:
    """The arguments that all of these programs have."""
    made = argparse.ArgumentParser(description=description)
    made.add_argument("--token", required=True, help="the notification to wait for")
    made.add_argument("--deadline", type=float, required=True, help="seconds after which it is disarmed")
    made.add_argument("--candidate", required=True, help="the member that is to become the primary")
    made.add_argument("--descriptor", default=DESCRIPTOR)
    made.add_argument("--state-file", default=STATE)
    return made


def run(given: argparse.Namespace, move: Move) -> int:
    """Wait for the gateway's notification, act, and record the result. Returns the exit code."""
    with open(given.descriptor, encoding="utf-8") as file:
        member = json.load(file)
    raise_when_told()
    state = State(given.state_file, given.token)
    try:
        return _await_and_act(member, state, given, move)
    except Obstacle as obstacle:
        return state.end("stayed", str(obstacle), 1)
    except Told:
        return state.end("disarmed", "its unit was stopped", 0)
    except (psycopg.Error, OSError) as error:
        return state.end("failed", str(error).strip(), 1)


def _await_and_act(member: dict[str, t.Any], state: State, given: argparse.Namespace, move: Move) -> int:
    # The gateway recognises the listening session by its last statement, so queries use another session.
    listener = _connect(member, LISTENER)
    primary = Primary(member, given.candidate)
    if primary.ask("SELECT pg_is_in_recovery()"):
        return state.end("failed", f"{member['name']} is not a primary", 1)
    move.prepare(primary)
    # This writes most of what the shutdown would write while clients wait.
    primary.cursor.execute("CHECKPOINT")
    end = time.monotonic() + CATCH_UP_SECONDS
    primary.await_standbys(CATCH_UP_SECONDS)
    primary.await_archive(max(primary.patience, end - time.monotonic()))
    # A notification can arrive together with the answer to LISTEN.
    words: list[str] = []
    listener.add_notify_handler(lambda notification: words.append(notification.payload))
    listener.execute(f"LISTEN {CHANNEL}")
    state.event("armed")
    state.write("armed")
    if not _word_came(listener, words, given.token, time.monotonic() + given.deadline):
        return state.end("expired", "the gateway did not ask for the switchover in time", 1)
    state.event("word_came")
    # The last moment at which the primary can simply go on.
    primary.await_standbys(primary.patience)
    primary.note_senders()
    # From here on SIGTERM is ignored: a primary that stops must be replaced, or start again.
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    became, reason = move.act(primary)
    return state.end(became, reason, 1 if reason else 0)


def _word_came(connection: t.Any, words: list[str], token: str, end: float) -> bool:
    # Connection.notifies() has no timeout before psycopg 3.2.
    while token not in words and (left := end - time.monotonic()) > 0:
        select.select([connection], [], [], min(left, 1.0))
        connection.pgconn.consume_input()
        words = [one.extra.decode(errors="replace") for one in iter(connection.pgconn.notifies, None)]
    return token in words

#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stops this primary as soon as the gateway holds the clients, and decides whether the candidate takes over.

    armed ──NOTIFY resilience_switchover with the token──> the candidate keeps up ──> shutdown ──> stopped
      ├── deadline ──> expired                               └── no ──> stayed          └── stalls ──> returned
      └── SIGTERM ──> disarmed

The candidate promotes itself only after this program's word ``go``. Before that word, this member can start again as
the primary. After it, this member can only start as a standby. So no clock and no lost message makes two primaries.
systemd starts it in both cases, not the playbook: the commits of the new primary may wait for this standby.
"""

from __future__ import annotations

import contextlib
import os
import re
import signal
import subprocess
import sys
import threading
import time
import typing as t
from pathlib import Path

import gateway_word
import psycopg
from armed_state import GO, HEARD, OVER, READY, WAITS, connect, prefix
from gateway_word import POLL_SECONDS, Obstacle, Primary, within

#: Timeout in seconds for the shutdown checkpoint. A crash recovery would not be faster.
STOP_SECONDS = 120
#: Timeout in seconds for a login on the candidate.
LOGIN_SECONDS = 5
#: Seconds for which the last word is repeated to a candidate that does not confirm it.
LAST_WORD_SECONDS = 30
#: Seconds after which processes that ignore an immediate shutdown are killed.
QUIT_SECONDS = 0.5
#: If this file is in the unit's runtime directory when the unit ends, for any reason, systemd starts PostgreSQL again.
WAY_BACK = "way-back"
END_SESSIONS = """
SELECT array(SELECT pid FROM pg_stat_activity
              WHERE CASE WHEN backend_type = 'client backend' AND NOT starts_with(application_name, 'resilience-')
                         THEN pg_terminate_backend(pid) END)
"""
EXCHANGE = f"SELECT set_config('application_name', %(name)s, false), ({HEARD}), NOT pg_is_in_recovery()"
LEFT = "SELECT min(pid) FROM pg_stat_activity WHERE pid = ANY (%s::int[])"


def main() -> int:
    given = gateway_word.parser("Stop this primary once the gateway holds its clients.").parse_args()
    handover = Handover(given.token)
    code = gateway_word.run(given, handover)
    if handover.word != WAITS:
        within(LAST_WORD_SECONDS, lambda: handover.heard in (OVER, ""))
        # Otherwise this member stays down, so that a failover knows which primary it replaces.
        if handover.promoted:
            way_back().touch()
    return code


def way_back() -> Path:
    return Path(os.environ["RUNTIME_DIRECTORY"], WAY_BACK)


class Handover:
    """The shutdown, and the talk with the candidate. A thread talks, so a frozen candidate blocks nothing."""

    def __init__(self, token: str) -> None:
        self.token = token
        self.word = WAITS
        #: The last word of the candidate's program: empty if it does not run, None if the candidate does not answer.
        self.heard: str | None = None
        self.promoted = False
        self.problem = "no answer"

    def prepare(self, primary: Primary) -> None:
        threading.Thread(target=self._talk, args=(primary.member, primary.candidate), daemon=True).start()
        if not within(LOGIN_SECONDS, lambda: self.heard is not None):
            raise Obstacle(f"{primary.member['name']} cannot log in to {primary.candidate}: {self.problem}")

    def act(self, primary: Primary) -> tuple[str, str]:
        if not within(primary.patience, lambda: self.heard == WAITS):
            raise Obstacle(f"resilience-promotion does not run on {primary.candidate}")
        end_sessions(primary)
        way_back().touch()
        os.kill(primary.pid, signal.SIGINT)
        stalled = self._await_ready(primary)
        if stalled:
            end_now(primary)
            return "returned", stalled
        leave_signal(primary.data)
        way_back().unlink()
        self.word = GO
        # Only the archiver and other standbys still delay the end. Commits of the new primary may wait for this member.
        if not within(primary.patience, lambda: primary.end_senders() or primary.has_ended()):
            end_now(primary)
        # A standby archives nothing, so the new primary archives the segments that are left.
        self.word = " ".join([OVER, *primary.unarchived()[:1]])
        return "stopped", ""

    def _await_ready(self, primary: Primary) -> str:
        """Wait until the candidate has replayed the shutdown. Returns the reason if the shutdown makes no progress."""
        longest, state = time.monotonic() + STOP_SECONDS, "in production"
        since = time.monotonic()
        while not within(QUIT_SECONDS, lambda: primary.end_senders() or self.heard == READY):
            before, state = state, control_state(primary) or state
            if state != before or state == "shutting down":
                since = time.monotonic()
            if time.monotonic() > min(since + primary.patience, longest):
                if state == "shut down":
                    return f"{primary.candidate} did not replay the shutdown within {primary.patience:.0f} s"
                return (
                    f"a process on {primary.member['name']} blocked the shutdown; a crash then emptied unlogged tables"
                )
        return ""

    def _talk(self, member: dict[str, t.Any], candidate: str) -> None:
        while True:
            try:
                with contextlib.closing(login(member, candidate)) as connection:
                    self._exchange(connection.cursor())
            except (psycopg.Error, Obstacle) as error:
                self.heard, self.problem = None, " ".join(str(error).split())
                time.sleep(10 * POLL_SECONDS)

    def _exchange(self, cursor: t.Any) -> t.NoReturn:
        words = {"prefix": prefix("promotion", self.token)}
        while True:
            words["name"] = prefix("demotion", self.token) + self.word
            cursor.execute(EXCHANGE, words)
            _name, heard, self.promoted = cursor.fetchone()
            self.heard = heard
            time.sleep(POLL_SECONDS)


def login(member: dict[str, t.Any], candidate: str) -> t.Any:
    """Log in to the candidate as pg_rewind does."""
    peer = next((peer for peer in member["peers"] if peer["name"] == candidate), None)
    if peer is None:
        raise Obstacle("it is not a member of this cluster")
    return connect(
        host=peer["address"], port=peer["port"], user=member["replication_user"], passfile=member["replication_pgpass"],
        sslmode="verify-full", sslrootcert=member["ca"], connect_timeout=LOGIN_SECONDS,
    )  # fmt: skip


def end_sessions(primary: Primary) -> None:
    """End the sessions that bypass the gateway. One that ignores this would block the shutdown, and force a crash."""
    pids = primary.ask(END_SESSIONS)
    if not within(primary.patience, lambda: primary.ask(LEFT, pids) is None):
        raise Obstacle(f"the session with pid {primary.ask(LEFT, pids)} on {primary.member['name']} does not end")


def control_state(primary: Primary) -> str:
    """The state in the control file; empty if it cannot be read now. It is ``shutting down`` during the checkpoint."""
    argv = [f"{primary.member['bin_dir']}/pg_controldata", f"--pgdata={primary.data}"]
    try:
        done = subprocess.run(
            argv, capture_output=True, text=True, timeout=primary.patience, check=False, env={"LC_ALL": "C"}
        )
    except subprocess.TimeoutExpired:
        return ""
    return "".join(re.findall(r"cluster state: +(.*)", done.stdout))


def leave_signal(data: Path) -> None:
    """With this file, the server can only start as a standby, also after a loss of power."""
    (data / "standby.signal").touch()
    folder = os.open(data, os.O_RDONLY)
    try:
        os.fsync(folder)
    finally:
        os.close(folder)


def end_now(primary: Primary) -> None:
    """Shut the server down (immediate). PostgreSQL itself would kill its processes only after five seconds."""
    if not primary.has_ended():
        with contextlib.suppress(ProcessLookupError):
            os.kill(primary.pid, signal.SIGQUIT)
    if not within(QUIT_SECONDS, primary.has_ended):
        primary.signal_children((int(path.name) for path in Path("/proc").glob("[0-9]*")), signal.SIGKILL)
        within(primary.patience, primary.has_ended)


if __name__ == "__main__":
    sys.exit(main())

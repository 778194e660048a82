#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Promotes this standby once it has replayed its primary's shutdown and the primary's program agrees, never otherwise.

    armed ──the primary's shutdown checkpoint is the last record, and is replayed──> ready ──go──> promoted
      ├── deadline ──> expired                                                        └── no word ──> expired
      └── SIGTERM, or the primary's program has ended ──> disarmed

A primary writes this checkpoint last when it shuts down, so the standby then has every acknowledged transaction. If the
primary crashes or the connection breaks, another record is last, and nothing happens. Until stop_when_drained.py says
``go``, the primary may start again. The result is in a state file, which is replaced atomically.
"""

from __future__ import annotations

import argparse
import collections
import contextlib
import json
import math
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import time
import typing as t
from pathlib import Path

import psycopg
from armed_state import GO, HEARD, OVER, READY, WAITS, State, Told, connect, prefix, raise_when_told
from blockers import END_BLOCKERS

STATE = "/var/lib/fraiseql-resilience/promotion.json"
DESCRIPTOR = "/etc/fraiseql-resilience/member.json"
POLL_SECONDS = 0.015
#: Position and type of a record in pg_waldump's output.
RECORD = re.compile(r" lsn: ([0-9A-F]+/[0-9A-F]+),.*? desc: (\w+)")
RESTORE_WAL = Path(sys.argv[0]).with_name("restore_wal.py")
#: While this file is in the unit's runtime directory, a standby's restore_command does not ask the archive.
EXHAUSTED = "archive-exhausted"
#: Timeout in seconds for the archive's answer. No client waits yet.
ARCHIVE_SECONDS = 20
#: Seconds to wait for a word of the primary's program, once the primary has stopped.
WORD_SECONDS = 30
#: If the primary runs, and its program has had no session here for this many seconds, that program has given up.
GONE_SECONDS = 2.0
#: Timeout in seconds for one call of pg_waldump.
WALDUMP_SECONDS = 5
#: When the stream has ended, the WAL of the last seconds is read: the shutdown may be replayed before the stream ends.
LOOK_BACK_SECONDS = 1.0
STREAM = "SELECT EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'), pg_last_wal_replay_lsn()"


def main() -> int:
    parser = argparse.ArgumentParser(description="Promote this standby once it has replayed its primary's shutdown.")
    parser.add_argument("--token", required=True, help="names this arming in the state file")
    parser.add_argument("--deadline", type=float, required=True, help="seconds after which it is disarmed")
    parser.add_argument("--descriptor", default=DESCRIPTOR)
    parser.add_argument("--state-file", default=STATE)
    given = parser.parse_args()
    with open(given.descriptor, encoding="utf-8") as file:
        member = json.load(file)
    raise_when_told()
    state = State(given.state_file, given.token)
    try:
        return Promotion(member, state, given.token).run(given.deadline)
    except Told:
        # SIGTERM may come during the checkpoint after the promotion, or just before or after it.
        promoted = state.content.get("state") == "promoted"
        return 0 if promoted else state.end("disarmed", "its unit was stopped", 0)
    except (psycopg.Error, OSError) as error:
        return state.end("failed", str(error).strip(), 1)


class Promotion:
    """The standby, over its own socket."""

    def __init__(self, member: dict[str, t.Any], state: State, token: str) -> None:
        self.member = member
        self.token = token
        self.state = state
        self.cursor = connect(host=member["socket_dir"], port=member["port"]).cursor()

    def ask(self, statement: str, values: t.Sequence[t.Any] = ()) -> tuple[t.Any, ...]:
        self.cursor.execute(statement, values or None)
        row = self.cursor.fetchone()
        assert row is not None
        return tuple(row)

    def say(self, word: str) -> None:
        self.cursor.execute("SET application_name TO %s", [prefix("promotion", self.token) + word])

    def heard(self) -> str:
        """The word of the primary's program; empty if it has no session here."""
        self.cursor.execute(HEARD, {"prefix": prefix("demotion", self.token)})
        return str(self.cursor.fetchone()[0])

    def run(self, deadline: float) -> int:
        end = time.monotonic() + deadline
        in_recovery, streaming, timeline = self.ask(
            "SELECT pg_is_in_recovery(), EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming'),"
            " coalesce((SELECT received_tli FROM pg_stat_wal_receiver), 0)"
        )
        if not in_recovery or not streaming:
            what = "is not a standby" if not in_recovery else "does not stream from the primary"
            return self.state.end("failed", f"{self.member['name']} {what}", 1)
        self.create_slots()
        if not self.ask_archive(timeline):
            return self.state.end("failed", f"the archive did not say whether timeline {timeline + 1} exists", 1)
        self.say(WAITS)
        self.state.event("armed")
        self.state.write("armed")
        return self.await_shutdown(timeline, end)

    def await_shutdown(self, timeline: int, end: float) -> int:
        seen: collections.deque[tuple[float, str]] = collections.deque()
        last_heard = math.inf
        while time.monotonic() < end:
            self.ask(END_BLOCKERS)
            streaming, replayed = self.ask(STREAM)
            if streaming:
                seen.append((time.monotonic(), replayed))
                while len(seen) > 1 and seen[1][0] < time.monotonic() - LOOK_BACK_SECONDS:
                    seen.popleft()
                if self.heard():
                    last_heard = time.monotonic()
                elif time.monotonic() - last_heard > GONE_SECONDS:
                    return self.state.end("disarmed", "the primary gave the switchover up", 0)
            elif seen and self.shutdown_replayed(seen[0][1], timeline):
                return self.await_go(timeline)
            time.sleep(POLL_SECONDS)
        return self.state.end("expired", "the primary did not shut down in time", 1)

    def await_go(self, timeline: int) -> int:
        # From here on SIGTERM is ignored: the primary relies on the word ready.
        signal.signal(signal.SIGTERM, signal.SIG_IGN)
        self.state.event("shutdown_replayed")
        self.say(READY)
        end = time.monotonic() + WORD_SECONDS
        while not self.heard().startswith((GO, OVER)):
            if time.monotonic() > end or self.ask(STREAM)[0]:
                return self.state.end("expired", "the primary did not hand over to this member", 1)
            time.sleep(POLL_SECONDS / 3)
        return self.promote(timeline)

    def shutdown_replayed(self, since: str, timeline: int) -> bool:
        """Whether the primary's shutdown checkpoint is the last record here, and has been replayed."""
        dump = self.waldump(since, timeline)
        begin = shutdown_begin(dump if RECORD.search(dump) else self.waldump(self.segment_begin(since), timeline))
        if begin is None:
            return False
        (replayed,) = self.ask("SELECT pg_last_wal_replay_lsn() > %s::pg_lsn", [begin])
        return bool(replayed)

    def segment_begin(self, lsn: str) -> str:
        (begin,) = self.ask(
            "SELECT (pg_lsn '0/0' + (%s::pg_lsn - '0/0') - mod(%s::pg_lsn - '0/0', setting::numeric))::text"
            " FROM pg_settings WHERE name = 'wal_segment_size'",
            [lsn, lsn],
        )
        return str(begin)

    def waldump(self, begin: str, timeline: int) -> str:
        # pg_waldump reads the segment size from any file of its folder, and ends at once if that file is still empty.
        folder = Path(tempfile.mkdtemp(dir=os.environ["RUNTIME_DIRECTORY"]))
        for segment in Path(self.member["data_dir"]).glob(f"pg_wal/{timeline:08X}{'[0-9A-F]' * 16}"):
            with contextlib.suppress(FileNotFoundError), segment.open("rb", buffering=0) as file:
                if any(file.read(2)):
                    (folder / segment.name).symlink_to(segment)
        argv = [
            f"{self.member['bin_dir']}/pg_waldump",
            f"--path={folder}",
            f"--timeline={timeline}",
            f"--start={begin}",
        ]
        try:
            # pg_waldump ends with an error at the end of WAL. Its output until then is valid.
            return subprocess.run(argv, capture_output=True, text=True, timeout=WALDUMP_SECONDS, check=False).stdout
        except subprocess.TimeoutExpired:
            return ""  # The disk is busy, so look again: clients wait, and no other program promotes.
        finally:
            shutil.rmtree(folder)

    def create_slots(self) -> None:
        """Create the slots for the other members and pg_receivewal, before they connect."""
        others = [peer["name"] for peer in self.member["peers"] if peer["name"] != self.member["name"]]
        for name in [*others, *self.member["receivers"]]:
            slot = re.sub(r"[^a-z0-9_]", "_", name.lower())
            self.cursor.execute(
                "SELECT pg_create_physical_replication_slot(%s)"
                " WHERE NOT EXISTS (SELECT FROM pg_replication_slots WHERE slot_name = %s)",
                [slot, slot],
            )
        # This one ends with the session. It keeps the segments that the old primary may fail to archive.
        self.ask("SELECT pg_create_physical_replication_slot('resilience_switchover', true, true)")

    def ask_archive(self, timeline: int) -> bool:
        """Ask the archive for the next timeline's history now, so that the promotion does not have to.

        PostgreSQL takes the first timeline number that the archive does not have. If the archive has this one,
        PostgreSQL asks by itself, and clients wait a little longer. Returns whether the archive answered.
        """
        folder = Path(os.environ["RUNTIME_DIRECTORY"])
        argv = [str(RESTORE_WAL), f"{timeline + 1:08X}.history", str(folder / "history")]
        try:
            answer = subprocess.run(argv, capture_output=True, timeout=ARCHIVE_SECONDS, check=False).returncode
        except (OSError, subprocess.TimeoutExpired):
            return False
        if answer == 1:
            (folder / EXHAUSTED).touch()
        return answer in (0, 1)

    def promote(self, old_timeline: int) -> int:
        self.cursor.execute("SELECT pg_promote(true, 30)")
        in_recovery, lsn = self.ask(
            "SELECT pg_is_in_recovery(), CASE WHEN pg_is_in_recovery() THEN NULL ELSE pg_current_wal_lsn() END"
        )
        if in_recovery:
            return self.state.end("failed", "pg_promote() ended, but the server is still in recovery", 1)
        (timeline,) = self.ask("SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int")
        ended = self.state.end("promoted", "", 0, timeline=timeline, promote_lsn=lsn)
        with contextlib.suppress(Told, psycopg.Error):
            self.archive_the_rest(old_timeline)
            raise_when_told()
            # Until the first checkpoint, the control file has the old timeline. No backup or rewind can start before.
            self.cursor.execute("CHECKPOINT")
        return ended

    def archive_the_rest(self, timeline: int) -> None:
        """Archive the segments that the old primary could not archive. Otherwise the archive would have a gap."""
        end = time.monotonic() + WORD_SECONDS
        while not (word := self.heard()).startswith(OVER) and time.monotonic() < end:
            time.sleep(POLL_SECONDS)
        first = word.partition(" ")[2]
        for done in Path(self.member["data_dir"]).glob(f"pg_wal/archive_status/{timeline:08X}{'[0-9A-F]' * 16}.done"):
            if first and done.stem >= first:
                done.rename(done.with_suffix(".ready"))
        self.say(OVER)


def shutdown_begin(dump: str) -> str | None:
    """Where the shutdown checkpoint begins; None if it is not the last record of the dump."""
    records = list(RECORD.finditer(dump))
    last = records[-1] if records else None
    return last.group(1) if last is not None and last.group(2) == "CHECKPOINT_SHUTDOWN" else None


if __name__ == "__main__":
    sys.exit(main())

#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Receive WAL from the primary, flushed before it is acknowledged (pg_receivewal --synchronous).

The receiver asks each member's health agent which member is primary, follows a new primary within a fraction of a
second, and keeps its directory bounded. ``receiver.json`` there says what the receiver does. Without a primary,
it also says where the WAL ends: the start guard of a member reads this.

Before each stream it compares its WAL with the primary's history. WAL beyond the fork is moved to ``diverged``, and the
stream begins at the fork. pg_receivewal reads neither that folder nor ``receiver.json``.
"""

from __future__ import annotations

import concurrent.futures
import http.client
import json
import os
import re
import signal
import subprocess
import sys
import tempfile
import time
import typing as t
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import received_wal, receiver_fork
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.history_rules import PROMOTION_MARK
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Source
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import waldump
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import parse_history

DESCRIPTOR = "/etc/fraiseql-resilience/repository.json"
#: Exit code for an invalid descriptor. systemd does not restart the service after it.
WRONG_CONFIGURATION = 78
#: Timeout in seconds for a health agent.
ASK_TIMEOUT = 0.3
#: Timeout in seconds for creating or dropping the slot.
SLOT_TIMEOUT = 5.0
#: Timeout in seconds for the primary's timeline history.
HISTORY_TIMEOUT = 10.0
#: Timeout in seconds for pg_waldump to read one record.
RECORD_TIMEOUT = 10.0
#: Seconds between two searches for a primary, and after pg_receivewal has ended.
RETRY = 0.1
#: The same while the primary refuses the stream.
RETRY_REFUSED = 1.0
#: Seconds without a primary after which the receiver reads the end of its WAL. A switchover takes less.
WAITING = 2.0
#: Seconds between two checks whether the streaming member is still the primary.
WATCH = 0.5
#: Consecutive checks that must find another primary before the stream ends.
LOOKS = 2
#: Seconds between two clean-ups of the directory.
PRUNE = 30.0
#: Seconds. If pg_receivewal ends sooner, the primary has refused the stream.
REFUSED_WITHIN = 2.0
MB = 1024 * 1024
UNITS = {"MB": MB, "GB": 1024 * MB}

#: psql sends these commands by the replication protocol, which only needs the right REPLICATION.
QUESTIONS = """IDENTIFY_SYSTEM \\gset
\\echo :systemid :timeline
SHOW wal_segment_size;
READ_REPLICATION_SLOT "{slot}";
TIMELINE_HISTORY :timeline;
"""
#: Name of a removed segment in the primary's error, in any language. A path or a quoted name belongs to another error.
REMOVED = re.compile(r"(?<!\S)[0-9A-F]{24}(?![\w.\"])")
#: PostgreSQL 18 says this about a slot that has lost its WAL, or was idle for too long.
INVALIDATED = "can no longer access replication slot"

SEGMENT = re.compile(r"[0-9A-F]{24}\Z")
#: Name of a complete segment in the archive. An incomplete file has a longer name.
ARCHIVED = re.compile(r"[0-9A-F]{24}-[0-9a-f]{40}(\.[a-z0-9]+)?\Z")


class Answer(t.NamedTuple):
    """The primary's answer. ``slot``: LSN where the receiver's slot begins; empty without WAL, None without a slot."""

    source: Source
    segment_bytes: int
    slot: str | None


class Receiver:
    def __init__(self, descriptor: dict[str, t.Any]) -> None:
        self.settings: dict[str, t.Any] = descriptor["receiver"]
        self.members: list[dict[str, t.Any]] = descriptor["members"]
        self.stanza: str = descriptor["stanza"]
        # The archives of all keys in use. A segment in any of them need not be kept here.
        paths = [one["repo1_path"] for one in descriptor.get("generations", [])] or [descriptor["repo1_path"]]
        self.archives = [Path(path) / "archive" / self.stanza for path in paths]
        self.program = str(Path(descriptor["bin_dir"]) / "pg_receivewal")
        self.directory = Path(self.settings["directory"])
        self.child: subprocess.Popen[bytes] | None = None
        self.pruned = 0.0
        #: Number of consecutive refused streams.
        self.refused = 0
        self.told: tuple[str, str | None] = ("", None)
        #: The member that has sent the newest WAL. None after a restart of this program.
        self.origin: str | None = None
        self.pool = concurrent.futures.ThreadPoolExecutor(max_workers=max(1, len(self.members)))

    def run_forever(self) -> t.NoReturn:
        while True:
            self.stream_from(self.awaited_primary())

    def awaited_primary(self) -> dict[str, t.Any]:
        begin, reason = time.monotonic(), "no member answers as primary"
        while (primary := self.primary()) is None:
            if time.monotonic() - begin < WAITING:
                self.tell("searching", None, reason)
            elif self.told[0] != "waiting":
                self.tell("waiting", None, reason, wal=self.end_of_wal())
            time.sleep(RETRY)
        return primary

    def end_of_wal(self) -> dict[str, t.Any] | None:
        """Return the cluster, timeline and sender of the last complete record, and a position within it; or None."""
        source = received_wal.Source(self.settings["name"], self.directory, str(Path(self.program).parent))
        try:
            newest = received_wal.newest_segments(source)
            last = received_wal.wal_of(newest, source.bin_dir, run=run).last_record().begin if newest else 0
            system_id = receiver_fork.system_id_of([one.path for one in newest])
        except (OSError, ResilienceError) as error:
            print(f"the end of the WAL cannot be read: {error}", flush=True)
            return None
        timeline, lsn = newest[0].timeline if newest else 0, last + 1 if last else 0
        return {"system_id": system_id, "timeline": timeline, "lsn": lsn, "origin": self.origin}

    def primary(self) -> dict[str, t.Any] | None:
        """Return the member whose health agent reports a primary; None if there is no such member, or more than one."""
        answers = self.pool.map(self.is_primary, self.members)
        found = [member for member, says in zip(self.members, answers, strict=True) if says]
        return found[0] if len(found) == 1 else None

    def is_primary(self, member: dict[str, t.Any]) -> bool:
        connection = http.client.HTTPConnection(member["address"], self.settings["health_port"], timeout=ASK_TIMEOUT)
        try:
            # The health agent answers a request that ends its connection with a fraction of the CPU time.
            connection.request("HEAD", "/primary", headers={"Connection": "close"})
            return connection.getresponse().status == 200
        except (OSError, http.client.HTTPException):
            return False
        finally:
            connection.close()

    def stream_from(self, primary: dict[str, t.Any]) -> None:
        """Stream until the stream ends, or another member is primary."""
        try:
            answer = self.ask(primary)
            self.leave_fork(answer)
        except ResilienceError as error:
            self.wait_refused(primary, f"{error.message}. Next: {error.next_step}")
            return
        # A failover has ended before its promotion, and the old primary goes on.
        (self.directory / PROMOTION_MARK.format(timeline=answer.source.timeline)).unlink(missing_ok=True)
        slot = self.slot(primary)
        if answer.slot is None:
            self.change_slot(slot, "--create-slot", "--if-not-exists")
        begin, written = time.monotonic(), self.last_write(answer.segment_bytes)
        self.child = subprocess.Popen(
            [self.program, *slot, f"--directory={self.directory}", "--synchronous", "--no-loop", "--no-password"],
            stdin=subprocess.DEVNULL,
            stderr=subprocess.PIPE,
        )
        if not self.refused:
            self.tell("streaming", primary["name"], "")
        self.watch(primary)
        complaint = self.child.communicate()[1].decode(errors="replace").strip()
        code, self.child = self.child.returncode, None
        print(f"stream from {primary['name']} ended with exit code {code}: {complaint}", flush=True)
        # A slow host may need longer than REFUSED_WITHIN to hear that the primary refuses the stream.
        refused = self.last_write(answer.segment_bytes) <= written or REMOVED.search(complaint)
        self.origin = self.origin if refused else primary["name"]
        if code > 0 and (refused or time.monotonic() - begin < REFUSED_WITHIN):
            try:
                self.mend(answer, slot, complaint)
            except ResilienceError as error:
                complaint = f"{error.message}. Next: {error.next_step}"
            self.wait_refused(primary, complaint)
        else:
            self.refused = 0
            self.tell("searching", None, complaint)
            time.sleep(RETRY)

    def last_write(self, segment_bytes: int) -> int:
        """When a segment was last written, in nanoseconds. An accepted stream begins with WAL that exists already."""
        written = [one.path.stat().st_mtime_ns for one in receiver_fork.held(self.directory, segment_bytes)]
        return max(written, default=0)

    def wait_refused(self, primary: dict[str, t.Any], reason: str) -> None:
        self.refused += 1
        self.tell("refused", primary["name"], reason)
        time.sleep(RETRY if self.refused == 1 else RETRY_REFUSED)

    def ask(self, primary: dict[str, t.Any]) -> Answer:
        """Return the primary's timeline history.

        :raises UnknownError: the primary does not return it.
        """
        connection = f"{self.connection(primary, application_name='receiver-history')} replication=true"
        argv = [str(Path(self.program).with_name("psql")), "-XAtq", "--no-password", f"--dbname={connection}"]
        done = run(argv, stdin=QUESTIONS.format(slot=self.settings["slot"]), timeout=HISTORY_TIMEOUT, check=False)
        try:
            return answer_of(primary["name"], done.stdout)
        except ValueError as error:
            raise UnknownError(
                f"{primary['name']} does not return its timeline history: {done.stderr.strip() or error}",
                next_step=f"look at PostgreSQL's log on {primary['name']}",
            ) from error

    def leave_fork(self, answer: Answer) -> None:
        """Move WAL beyond the fork away, so that the stream begins at the fork.

        :raises ResilienceError: the receiver's WAL does not fit this primary, or there is no room to keep more of it.
        """
        receiver_fork.complete(self.directory)
        receiver_fork.remove_unwritten(self.directory, answer.segment_bytes)
        stray = receiver_fork.find(self.directory, answer.source, answer.segment_bytes, self.record_at)
        if stray.files:
            source = answer.source
            self.keep(stray, f"{source.name} on timeline {source.timeline} does not have this WAL")
        receiver_fork.begin_next_timeline(self.directory, answer.source, answer.segment_bytes)

    def keep(self, stray: receiver_fork.Stray, reason: str) -> None:
        folder = receiver_fork.keep(self.directory, stray, reason, self.settings["limit_mb"] * MB)
        print(f"moved {len(stray.files)} WAL files to {folder}: {reason}", flush=True)

    def record_at(self, segment: receiver_fork.Held, position: int) -> bool:
        """Whether a whole record begins at ``position``. A killed primary may leave half of an unconfirmed record."""
        size = segment.path.stat().st_size
        end = waldump.start_of(segment.path.name, size) + size
        with tempfile.TemporaryDirectory(prefix="look-", dir=self.directory) as folder:
            # pg_waldump does not recognize the name of a segment that is still being received.
            (Path(folder) / segment.path.name[:24]).symlink_to(segment.path)
            argv = [
                str(Path(self.program).with_name("pg_waldump")), f"--path={folder}", f"--timeline={segment.timeline}",
                f"--start={lsn_text(position)}", f"--end={lsn_text(end)}", "--limit=1",
            ]  # fmt: skip
            return "lsn:" in waldump.read(argv, timeout=RECORD_TIMEOUT, run=run).stdout

    def mend(self, answer: Answer, slot: list[str], complaint: str) -> None:
        """Remove what would make the primary refuse each further stream."""
        held = [one.path.name for one in receiver_fork.held(self.directory, answer.segment_bytes)]
        removed = REMOVED.search(complaint)
        if removed and held:
            # The repositories have this WAL: PostgreSQL removes no segment before it is archived.
            self.keep(receiver_fork.Stray(held), f"{answer.source.name} has removed the WAL that follows")
        elif removed or INVALIDATED in complaint or (answer.slot == "" and self.refused):
            # A slot stays unusable without WAL, or when it begins at removed WAL. Create it again. This loses nothing.
            self.change_slot(slot, "--drop-slot")
            self.change_slot(slot, "--create-slot", "--if-not-exists")

    def slot(self, primary: dict[str, t.Any]) -> list[str]:
        return [f"--slot={self.settings['slot']}", f"--dbname={self.connection(primary)}"]

    def change_slot(self, slot: list[str], *action: str) -> None:
        """Create or drop the slot. Waits at most SLOT_TIMEOUT seconds for the primary."""
        try:
            run([self.program, *slot, *action, "--no-password"], timeout=SLOT_TIMEOUT)
        except CommandError as error:
            print(f"{action[0]} failed: {error.message}: {error.stderr_tail.strip()}", flush=True)

    def connection(self, primary: dict[str, t.Any], **more: str) -> str:
        """Return a libpq connection string. TCP settings detect a lost host, because pg_receivewal has no timeout."""
        settings = {
            "host": primary["address"],
            "port": primary["port"],
            "user": self.settings["user"],
            "passfile": self.settings["passfile"],
            "application_name": self.settings["name"],
            "sslmode": "verify-full",
            "sslrootcert": self.settings["ca"],
            "connect_timeout": 2,
            "keepalives_idle": 1,
            "keepalives_interval": 1,
            "keepalives_count": 2,
            "tcp_user_timeout": 3000,
            **more,
        }
        return " ".join(f"{key}={quoted(str(value))}" for key, value in settings.items())

    def watch(self, primary: dict[str, t.Any]) -> None:
        """Return when the stream has ended. Ends the stream if another member is primary."""
        child = self.child
        if child is None:
            return
        others = 0
        now: dict[str, t.Any] | None = primary
        accepted = time.monotonic() + REFUSED_WITHIN
        while child.poll() is None:
            if time.monotonic() > accepted:
                # After a refused stream, wait this long before the state is ``streaming``: most next streams are
                # refused, too.
                self.tell("streaming", primary["name"], "")
            try:
                child.wait(WATCH)
            except subprocess.TimeoutExpired:
                pass
            else:
                return
            # While the primary confirms its role, the other members are not asked: each answer costs them CPU time.
            now = primary if now is primary and self.is_primary(primary) else self.primary()
            others = others + 1 if now is not None and now is not primary else 0
            if others >= LOOKS:
                print(f"{primary['name']} is no longer primary", flush=True)
                child.terminate()
                try:
                    child.wait(1)
                except subprocess.TimeoutExpired:
                    child.kill()
                return
            if time.monotonic() - self.pruned > PRUNE:
                self.pruned = time.monotonic()
                self.prune()

    def prune(self) -> None:
        """Keep ``keep_mb`` of WAL. Remove older segments if repository 1 has them, and always above ``limit_mb``."""
        # An ended timeline leaves a partial segment. The next timeline's segment contains all of its WAL.
        for path in sorted(self.directory.glob("*.partial"), key=lambda path: (path.name[8:], path.name))[:-1]:
            path.unlink()
        whole = sorted(path for path in self.directory.iterdir() if SEGMENT.match(path.name))
        if not whole:
            return
        size = whole[0].stat().st_size
        over = len(whole) - self.settings["keep_mb"] * MB // size
        far_over = len(whole) - self.settings["limit_mb"] * MB // size
        # Keep the last segment, because the next stream begins there.
        for number, path in enumerate(whole[:-1]):
            if number >= over:
                break
            if self.archived(path.name):
                path.unlink()
            elif number < far_over:
                print(
                    f"{path.name} is removed because the disk would fill up; repository 1 does not have it", flush=True
                )
                path.unlink()

    def archived(self, segment: str) -> bool:
        return any(
            ARCHIVED.match(found.name)
            for archive in self.archives
            for found in archive.glob(f"*/{segment[:16]}/{segment}-*")
        )

    def tell(self, state: str, source: str | None, reason: str, **more: object) -> None:
        if self.told == (state, source):
            return
        self.told = (state, source)
        now = datetime.now(timezone.utc).isoformat(timespec="milliseconds")
        print(f"{state} {source or ''} {reason}".rstrip(), flush=True)
        temporary = self.directory / "receiver.json.new"
        temporary.write_text(
            json.dumps({"state": state, "source": source, "since": now, "reason": reason, **more}), encoding="utf-8"
        )
        temporary.rename(self.directory / "receiver.json")

    def stop(self, _number: int, _frame: object) -> t.NoReturn:
        if self.child is not None and self.child.poll() is None:
            self.child.terminate()
            try:
                self.child.wait(2)
            except subprocess.TimeoutExpired:
                self.child.kill()
        os._exit(0)


def answer_of(name: str, words: str) -> Answer:
    """Parse psql's output for :data:`QUESTIONS`.

    :raises ValueError: an answer is missing.
    """
    identity, size, slot, *history = words.split("\n")
    system_id, timeline = identity.split()
    kind, restart_lsn, _timeline = slot.split("|")
    switches = parse_history("\n".join(history).partition("|")[2])
    if int(timeline) > 1 and not switches:
        raise ValueError(f"no history of timeline {timeline}")
    segment_bytes = int(size[:-2]) * UNITS[size[-2:]]
    return Answer(Source(name, system_id, int(timeline), switches), segment_bytes, restart_lsn if kind else None)


def quoted(value: str) -> str:
    escaped = value.replace("\\", "\\\\").replace("'", "\\'")
    return f"'{escaped}'"


def main() -> int:
    path = sys.argv[1] if len(sys.argv) > 1 else DESCRIPTOR
    try:
        receiver = Receiver(json.loads(Path(path).read_text(encoding="utf-8")))
    except (OSError, ValueError, LookupError, TypeError) as error:
        print(f"{path} cannot be used: {type(error).__name__}: {error}. Next: run the playbook site", file=sys.stderr)
        return WRONG_CONFIGURATION
    signal.signal(signal.SIGTERM, receiver.stop)
    signal.signal(signal.SIGINT, receiver.stop)
    return receiver.run_forever()


if __name__ == "__main__":
    sys.exit(main())

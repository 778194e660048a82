# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the probe against any PostgreSQL while the user causes an outage. Control node only."""

from __future__ import annotations

import contextlib
import json
import os
import queue
import re
import signal
import subprocess
import sys
import tempfile
import threading
import time
import typing as t
import uuid
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import monotonic_ns, utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import account_rules, measurement_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.measurement_rules import Limits, Watch
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.rows_facts import ProbeRows

PROBE = Path(__file__).resolve().parents[2] / "roles" / "observer" / "files" / "probe.py"
#: A table's name continues with the time after which any run may drop it, and with a part of its run's ID.
PREFIX = "resilience_measure_"
#: Seconds for one statement with its login, for the writes before the command, and between two lines of progress.
ANSWER_SECONDS, STEADY_SECONDS, TELL_SECONDS = 30.0, 2.0, 10.0
#: The shortest that libpq accepts.
CONNECT_SECONDS = 2
EXPIRED = f"""
SELECT tablename FROM pg_catalog.pg_tables WHERE schemaname = %s AND tableowner = current_user
   AND substring(tablename FROM '^{PREFIX}([0-9]{{10}})_[0-9a-f]{{8}}$')::bigint < extract(epoch FROM now())
"""
PUBLISHED = "SELECT pubname FROM pg_catalog.pg_publication_tables WHERE schemaname = %s AND tablename = %s"
WHERE = """
SELECT coalesce(host(inet_server_addr()), ''), left(pg_walfile_name(pg_current_wal_lsn()), 8),
       pg_current_wal_lsn()::text
"""
#: A URI whose password has an @ or a /. libpq takes a part of it for the host or the port, and quotes that in errors.
SPLIT_PASSWORD = re.compile(r"postgres(ql)?://[^@/]*[@/][^?]*@")
T = t.TypeVar("T")


@dataclass(frozen=True)
class Order:
    """The module measurement documents each field."""

    command: str | None
    limits: Limits
    outage_expected: bool
    timeout: float
    wait_seconds: float
    settle_seconds: float
    patience_seconds: float
    clients: int
    interval_seconds: float

    @property
    def longest_seconds(self) -> float:
        return 2 * self.timeout + self.wait_seconds + self.settle_seconds + 4 * ANSWER_SECONDS


class Database:
    """The user's database, and the one table of a run in it."""

    def __init__(self, dsn: str, schema: str, seconds: float) -> None:
        """:raises InputError: psycopg is missing, or the connection string is not valid."""
        try:
            import psycopg
        except ImportError as error:
            raise InputError(
                "the control node lacks the Python package psycopg",
                next_shell=f"{sys.executable} -m pip install 'psycopg[binary]'",
                next_host="localhost",
                next_variables={},
            ) from error
        if SPLIT_PASSWORD.match(dsn):
            raise InputError("resilience_dsn has an @ or a / in its user or password", possible="%40 for @, %2F for /")
        try:
            words = psycopg.conninfo.conninfo_to_dict(dsn)
        except psycopg.Error:
            # The error may quote the password.
            raise InputError(
                "resilience_dsn is not a connection string",
                possible="postgresql://user:password@host/database, or host=… dbname=… user=… password=…",
            ) from None
        words.pop("client_encoding", None)
        self.words: dict[str, t.Any] = {"connect_timeout": CONNECT_SECONDS, "application_name": "resilience-measure"}
        self.words |= words
        self.run = str(uuid.uuid4())
        self.table = schema, f"{PREFIX}{int(time.time() + seconds)}_{self.run[:8]}"
        self.may_exist = False

    def __str__(self) -> str:
        known = (f"{name}={self.words[name]}" for name in ("service", "host", "port", "dbname") if name in self.words)
        return " ".join(known) or "the default database"

    @property
    def login_seconds(self) -> float:
        """How long libpq may wait for silent hosts before it tries the last one."""
        return str(self.words.get("host", "")).count(",") * max(CONNECT_SECONDS, int(self.words["connect_timeout"]))

    def create(self, *, keep: bool) -> None:
        """Create the table, and drop those of killed runs. Without ``keep``, only try whether this is possible.

        :raises ResilienceError: the login cannot write, or its rows would do harm.
        """

        def act(session: t.Any) -> None:
            for [name] in session.execute(EXPIRED, self.table[:1]).fetchall():
                session.execute(_about("DROP TABLE IF EXISTS {}", self.table[0], name))
            columns = "(run uuid, client int, seq bigint, PRIMARY KEY (run, client, seq))"
            session.execute(_about(f"CREATE TABLE {{}} {columns}", *self.table))
            if published := session.execute(PUBLISHED, self.table).fetchone():
                raise RefusedError(
                    f"the publication {published[0]} would send the rows of the probe, and its subscribers would stop"
                    " because they lack the table. Use a database or a schema that is not published"
                )
            session.execute(WHERE)
            self.may_exist = keep
            if not keep:
                session.rollback()

        self._in_session(act)

    def rows(self) -> ProbeRows:
        """:raises UnknownError: no primary answers."""

        def act(session: t.Any) -> ProbeRows:
            server, timeline, lsn = session.execute(WHERE).fetchone()
            found = session.execute(_about("SELECT client, seq FROM {}", *self.table)).fetchall()
            return ProbeRows(tuple(found), server, int(timeline, 16), lsn)

        return self._in_session(act)

    def drop(self) -> None:
        """:raises UnknownError: the table may still exist."""
        self._in_session(lambda session: session.execute(_about("DROP TABLE IF EXISTS {}", *self.table)))

    def _in_session(self, act: t.Callable[[t.Any], T]) -> T:
        """Run one transaction. A thread waits for it, because no timeout of PostgreSQL ends a commit that hangs."""
        import psycopg

        answers: queue.Queue[T | Exception] = queue.Queue()

        def work() -> None:
            try:
                with psycopg.connect(**self.words, client_encoding="UTF8", prepare_threshold=None) as session:
                    answer = act(session)
                answers.put(answer)
            except psycopg.Error as error:
                answers.put(UnknownError(error.diag.message_primary or " ".join(str(error).split())))
            except RefusedError as error:
                answers.put(error)

        threading.Thread(target=work, daemon=True).start()
        try:
            answer = answers.get(timeout=ANSWER_SECONDS + self.login_seconds)
        except queue.Empty:
            raise UnknownError(f"the database gave no answer within {ANSWER_SECONDS:g} s") from None
        if isinstance(answer, Exception):
            raise answer
        return answer


def _about(statement: str, *name: str) -> t.Any:
    from psycopg import sql

    return sql.SQL(statement).format(sql.Identifier(*name))


class Measurement:
    """One run. ``folder`` gets its ledger and the command's output, and ``tell`` its progress."""

    def __init__(self, database: Database, order: Order, folder: Path, tell: t.Callable[[str], None]) -> None:
        self._database, self._order, self._folder, self._tell = database, order, folder, tell
        self._watch, self._read = Watch(order.clients, int(max(0.3, 6 * order.interval_seconds) * 1e9)), 0
        self._checks: list[Check] = []
        self.ledger, self.output = folder / f"{database.run}.jsonl", folder / "command.log"
        #: When the command began: ``monotonic_ns`` and ``utc``.
        self.began: dict[str, t.Any] = {}

    def judged(self) -> dict[str, t.Any]:
        """Measure. A problem of the database or of the command becomes a check, not an exception."""
        try:
            self._database.create(keep=True)
            with self._probe():
                begin_ns = self._await_clients()
                self._disturb(begin_ns)
        except ResilienceError as error:
            said = f"clients cannot write with this connection string: {error.message}"
            return measurement_rules.unmeasured(Check("clients_can_write", Verdict.UNKNOWN, said), *self._cleared())
        except BaseException:
            self._cleared()
            raise
        account = self._account()
        marks = {"fault": self.began} if self.began else {}
        checks = [*self._checks, measurement_rules.in_all(self._watch, self._order.limits), *self._cleared()]
        return measurement_rules.judge(account, self._order.limits, begin_ns, checks, marks)

    @contextlib.contextmanager
    def _probe(self) -> t.Iterator[None]:
        order, database = self._order, self._database
        patience = order.patience_seconds + database.login_seconds
        settings = {
            "name": "measure", "run": database.run, "table": database.table, "connection": database.words,
            "ledger_dir": str(self._folder), "status": str(self._folder / "status.json"), "clients": order.clients,
            "interval_seconds": order.interval_seconds, "attempt_deadline_seconds": patience,
            "max_seconds": order.longest_seconds,
        }  # fmt: skip
        # The settings contain the password, so no disk gets them.
        with tempfile.TemporaryFile("w", encoding="utf-8", dir="/dev/shm") as file:
            json.dump(settings, file)
            file.flush()
            argv = [sys.executable, str(PROBE), f"/proc/{os.getpid()}/fd/{file.fileno()}"]
            with command.beside(argv, output=str(self._folder / "log"), signal_name="TERM", patience=patience + 30):
                yield

    def _await_clients(self) -> int:
        """Returns the time from which outages count.

        :raises UnknownError: the clients do not all commit.
        """
        began_ns = monotonic_ns()
        if not self._await(
            "every client writes", ANSWER_SECONDS, lambda: self._watch.is_calm(began_ns, STEADY_SECONDS)
        ):
            complaint = (self._folder / "log").read_text(encoding="utf-8", errors="replace")[-300:]
            raise UnknownError(self._watch.last_error or complaint or "commits do not end")
        self._checks.append(Check("clients_can_write", Verdict.PASSED, f"all clients write to {self._database}"))
        self._watch.waited_ns.clear()
        return monotonic_ns()

    def _disturb(self, begin_ns: int) -> None:
        order, watch = self._order, self._watch
        if order.command:
            self._checks.append(self._run(order.command))
        else:
            self._tell(f"The clients write. Cause the outage now, within {order.wait_seconds:g} s.")
        if (order.outage_expected or not order.command) and all(one.verdict is Verdict.PASSED for one in self._checks):
            felt = self._await("clients feel a change", order.wait_seconds, lambda: watch.disturbed_ns > begin_ns)
            if not felt and order.outage_expected:
                said = (
                    f"no transaction failed or waited, and no other primary answered, within {order.wait_seconds:g} s."
                    " If that is the aim, set resilience_measure_outage_expected=false"
                )
                self._checks.append(Check("something_happened", Verdict.UNKNOWN, said))
        end_ns, calm = monotonic_ns(), f"every client commits for {order.settle_seconds:g} s without a disturbance"
        if self._await(calm, order.timeout + order.settle_seconds, lambda: watch.is_calm(end_ns, order.settle_seconds)):
            self._checks.append(Check("database_returned", Verdict.PASSED, f"at the end, {calm}"))
        else:
            said = f"the database has not returned for good within {order.timeout:g} s: {watch.last_error}"
            self._checks.append(Check("database_returned", Verdict.FAILED, said))

    def _run(self, line: str) -> Check:
        """A command that has ended may leave a server running. One that hangs is killed with its children."""
        self._tell("The clients write. The command runs now.")
        with self.output.open("wb") as output:
            self.began = {"monotonic_ns": monotonic_ns(), "utc": utc_now()}
            # pylint: disable-next=ansible-bad-function # This is not a module.
            shell = subprocess.Popen(
                ["/bin/sh", "-c", line], stdin=subprocess.DEVNULL, stdout=output, stderr=output, start_new_session=True
            )
        if not self._await("the command ends", self._order.timeout, lambda: shell.poll() is not None):
            os.killpg(shell.pid, signal.SIGKILL)
            shell.wait()
            return Check("command", Verdict.FAILED, f"the command was killed after {self._order.timeout:g} s")
        took = (monotonic_ns() - self.began["monotonic_ns"]) / 1e9
        said = f"the command ended with exit code {shell.returncode} after {took:.1f} s; see command.log"
        if shell.returncode and len(line.split()) == 1:
            said += ". It has only one word: Ansible ends -e name=value at the first space, so use a file or JSON"
        return Check("command", Verdict.FAILED if shell.returncode else Verdict.PASSED, said)

    def _await(self, what: str, seconds: float, done: t.Callable[[], bool]) -> bool:
        began = told = time.monotonic()
        while True:
            self._follow_ledger()
            if done():
                return True
            if (now := time.monotonic()) - began > seconds:
                return False
            if now - told >= TELL_SECONDS:
                told = now
                self._tell(f"Waiting until {what} ({now - began:.0f} s of {seconds:.0f} s)")
            time.sleep(0.1)

    def _follow_ledger(self) -> None:
        with contextlib.suppress(FileNotFoundError), self.ledger.open("rb") as file:
            file.seek(self._read)
            for line in file.read().split(b"\n")[:-1]:
                self._read += len(line) + 1
                self._watch.see(json.loads(line))

    def _account(self) -> dict[str, t.Any]:
        lines = self.ledger.read_text(encoding="utf-8").splitlines()
        try:
            return account_rules.account(lines, self._database.rows())
        except ResilienceError as error:
            return account_rules.account(lines, None, why_unread=f"the rows could not be read: {error.message}")

    def _cleared(self) -> list[Check]:
        """Drop the table. Returns a check if it may be left."""
        try:
            if self._database.may_exist:
                self._database.drop()
        except ResilienceError as error:
            said = f"the table {'.'.join(self._database.table)} is left, until a later run drops it: {error.message}"
            return [Check("table_removed", Verdict.UNKNOWN, said)]
        return []

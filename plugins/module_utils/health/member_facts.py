# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read this host's member over a PostgreSQL connection that never waits beyond a deadline."""

from __future__ import annotations

import contextlib
import json
import os
import time
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import options
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slots_of
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import timed_line
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_rules import Reading

#: One statement, so that all values belong together. A standby's timeline is the one that it receives, else the one of
#: its last restart point. A primary's timeline is the one that it writes: its control file lags behind a promotion.
READING = """
SELECT in_recovery,
       CASE WHEN in_recovery THEN coalesce(r.received_tli, (SELECT timeline_id FROM pg_control_checkpoint()))
            ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
       CASE WHEN NOT in_recovery THEN pg_current_wal_lsn() END::text,
       pg_last_wal_receive_lsn()::text,
       CASE WHEN in_recovery THEN pg_last_wal_replay_lsn() END::text,
       coalesce(r.status = 'streaming', false),
       CASE WHEN in_recovery AND r.status = 'streaming'
            THEN greatest(pg_wal_lsn_diff(greatest(r.latest_end_lsn, r.flushed_lsn), pg_last_wal_replay_lsn()), 0)
       END::bigint
  FROM (SELECT pg_is_in_recovery() AS in_recovery) AS s
  LEFT JOIN pg_stat_wal_receiver AS r ON true
"""

#: The first statement of a connection, which returns the system identifier. Each reading executes the prepared
#: statement: to parse and plan READING again takes PostgreSQL more than half of the CPU time.
PREPARE = f"PREPARE reading AS {READING}; SELECT system_identifier::text FROM pg_control_system()"

#: Settings that the owner of a database may have changed for all its sessions (ALTER DATABASE … SET). They are reset at
#: login, so that the owner can neither redirect nor block the agent's queries. Locks are waited for 0.5 s at most.
PINNED = {
    "search_path": "pg_catalog", "role": "none", "default_transaction_isolation": "read committed",
    "quote_all_identifiers": "off", "statement_timeout": "0", "idle_session_timeout": "0", "lock_timeout": "500",
}  # fmt: skip

Row = tuple[t.Any, ...]
T = t.TypeVar("T")


class LookFailed(UnknownError):
    """A measurement was not possible. The message says why. ``measure``: the one that fails because of it, if known."""

    measure = ""


class Line:
    """A connection for checks. Every step ends at its deadline, even if PostgreSQL hangs."""

    def __init__(self, dsn: str, deadline: float) -> None:
        with _looking():
            self._line = timed_line.Line(dsn, deadline - time.monotonic())

    def ask(self, sql: str, deadline: float) -> Row:
        """Run ``sql``, which returns exactly one row."""
        rows = self.rows(sql, deadline)
        if len(rows) != 1:
            raise LookFailed(f"the query returned {len(rows)} rows instead of 1")
        return rows[0]

    def rows(self, sql: str, deadline: float) -> list[Row]:
        """All rows of ``sql``; empty for a statement without a result."""
        with _looking():
            return self._line.rows(sql, timeout=deadline - time.monotonic())

    def named(self, sql: str, deadline: float) -> list[dict[str, t.Any]]:
        """All rows of ``sql`` as dictionaries by column name."""
        with _looking():
            return self._line.ask(sql, timeout=deadline - time.monotonic())

    def close(self) -> None:
        self._line.close()


@contextlib.contextmanager
def _looking() -> t.Iterator[None]:
    try:
        yield
    except timed_line.LineTimedOut as error:
        raise LookFailed("PostgreSQL gave no answer within the deadline") from error
    except timed_line.LineFailed as error:
        raise LookFailed(str(error)) from error


def conninfo(words: t.Mapping[str, t.Any]) -> str:
    """A libpq connection string. Empty values are left out, so libpq's defaults apply."""
    escaped = {
        key: str(value).replace("\\", "\\\\").replace("'", "\\'")
        for key, value in words.items()
        if value not in {None, ""}
    }
    return " ".join(f"{key}='{value}'" for key, value in escaped.items())


class Lasting:
    """A connection that stays open between queries, and is opened again after a failure.

    ``spare``: a second connection string, for when the login with ``dsn`` fails.
    """

    def __init__(self, dsn: t.Callable[[], str], spare: t.Callable[[], str] | None = None) -> None:
        self._dsn = dsn
        self._spare = spare
        self._line: Line | None = None

    @property
    def is_open(self) -> bool:
        return self._line is not None

    def line(self, deadline: float) -> Line:
        if self._line is None:
            self._line = self._opened(deadline)
        return self._line

    def _opened(self, deadline: float) -> Line:
        try:
            return Line(self._dsn(), deadline)
        except LookFailed:
            if self._spare is None or time.monotonic() >= deadline:
                raise
        return Line(self._spare(), deadline)

    def hang_up(self) -> None:
        if self._line is not None:
            self._line.close()
            self._line = None

    def asked(self, question: t.Callable[[Line], T], deadline: float) -> T:
        """Call ``question`` with the connection, and return its result.

        If an open connection fails, one new connection is tried. So the first reading after a restart of PostgreSQL
        succeeds, and a terminated session of the agent does not take a healthy primary out of service.

        :raises LookFailed: the new connection failed, too, or the deadline has passed.
        """
        had_line = self.is_open
        try:
            return question(self.line(deadline))
        except LookFailed:
            self.hang_up()
            if not had_line or time.monotonic() >= deadline:
                raise
        try:
            return question(self.line(deadline))
        except LookFailed:
            self.hang_up()
            raise


class Descriptor:
    """The file that describes this host's member. It is read at each connect, so a change needs no restart."""

    def __init__(self, path: str, user: str) -> None:
        self._path = path
        self._user = user

    def dsn(self, database: str = "postgres", user: str | None = None, password: str = "") -> str:
        """``user``: if it is empty, libpq uses the name of the agent's operating system user."""
        return self._told(
            lambda member: conninfo(
                {
                    "host": member["socket_dir"], "port": int(member["port"]), "dbname": database,
                    "user": self._user if user is None else user, "password": password,
                    "options": options(member["bin_dir"], PINNED), "application_name": "resilience-health",
                }
            )
        )  # fmt: skip

    def superuser(self) -> str:
        """The connection string for the superuser, who can log in even if all ordinary connection slots are taken.

        Only the member's reading uses it, in the database postgres, where applications create no objects.
        """
        return self.dsn(user="")

    def slots(self) -> list[str] | None:
        """The replication slots for other members and for pg_receivewal; ``None`` if the file does not list them."""
        return self._told(lambda member: slots_of(member) if "peers" in member else None)

    def _told(self, read: t.Callable[[dict[str, t.Any]], T]) -> T:
        try:
            with open(self._path, encoding="utf-8") as stream:
                return read(json.load(stream))
        except (OSError, ValueError, KeyError, TypeError) as error:
            raise LookFailed(f"{self._path} does not describe a member: {error!r}") from error


class Member:
    """Reads the member on this host, many times a second."""

    def __init__(self, descriptor: Descriptor, fenced_marker: str, deadline: float) -> None:
        self._fenced_marker = fenced_marker
        self._deadline = deadline
        self._lasting = Lasting(descriptor.dsn, spare=descriptor.superuser)
        self._system_identifier: tuple[Line, str] | None = None

    def look(self) -> Reading:
        """Read the member.

        :raises LookFailed: the member did not answer within the deadline, or the fence marker could not be read.
        """
        deadline = time.monotonic() + self._deadline
        fenced = self._is_fenced()
        return self._lasting.asked(lambda line: self._read(line, deadline, fenced), deadline)

    def _read(self, line: Line, deadline: float, fenced: bool) -> Reading:
        if self._system_identifier is None or self._system_identifier[0] is not line:
            (identifier,) = line.ask(PREPARE, deadline)
            self._system_identifier = (line, identifier)
        in_recovery, timeline, current, receive, replay, streaming, lag = line.ask("EXECUTE reading", deadline)
        return Reading(
            in_recovery=in_recovery,
            timeline=timeline,
            current_lsn=current,
            receive_lsn=receive,
            replay_lsn=replay,
            streaming=streaming,
            lag_bytes=lag,
            system_identifier=self._system_identifier[1],
            fenced=fenced,
        )

    def _is_fenced(self) -> bool:
        try:
            os.stat(self._fenced_marker)
        except FileNotFoundError:
            return False
        except OSError as error:
            raise LookFailed(f"cannot see whether this member is fenced: {error}") from error
        return True

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A connection to PostgreSQL or to PgBouncer's console on which every step has a timeout.

psycopg's Connection has no timeout for a query, and its AsyncConnection waits for a frozen server when it is cancelled.
So this file uses psycopg.pq, which is libpq itself.

Role gateway also installs this file beside hold_clients.py, so it imports nothing of the collection.
"""

from __future__ import annotations

import contextlib
import select
import time
import typing as t

#: How values are read, by the OID of their type: boolean, integers, floats and numeric. All other values are text.
TYPES: dict[int, t.Callable[[bytes], t.Any]] = {
    16: b"t".__eq__, 20: int, 21: int, 23: int, 700: float, 701: float, 1700: float,
}  # fmt: skip


class LineFailed(Exception):
    """A login or a query failed; the text says why. ``sqlstate``: the server's code for a failed query."""

    def __init__(self, message: str, sqlstate: str | None = None) -> None:
        super().__init__(message.strip().partition("\n")[0])
        self.sqlstate = sqlstate


class LineTimedOut(LineFailed):
    """A server did not answer in time."""


class Line:
    """One session, in autocommit. Neither a frozen server nor a PAUSE that waits can block its caller."""

    def __init__(self, dsn: str, timeout: float) -> None:
        from psycopg import Error, pq

        self._pq, self._error = pq, Error
        deadline = time.monotonic() + timeout
        self._libpq = pq.PGconn.connect_start(f"{dsn} client_encoding=UTF8".encode())
        try:
            with self._explained():
                state = pq.PollingStatus.WRITING
                while state != pq.PollingStatus.OK:
                    if state == pq.PollingStatus.FAILED:
                        raise LineFailed(_text(self._libpq.error_message))
                    self._wait(select.POLLIN if state == pq.PollingStatus.READING else select.POLLOUT, deadline)
                    state = self._libpq.connect_poll()
                self._libpq.nonblocking = 1
        except LineFailed:
            self.close()
            raise

    def rows(self, sql: str, *, timeout: float) -> list[tuple[t.Any, ...]]:
        """Run one or more statements. Returns the rows of the last statement."""
        return _rows(self._run(sql, (), timeout))

    def ask(self, sql: str, values: t.Sequence[str] = (), *, timeout: float) -> list[dict[str, t.Any]]:
        """Run a statement. Returns the rows, by column name. PgBouncer's console takes no ``values`` ($1, $2, …)."""
        result = self._run(sql, values, timeout)
        names = [_text(result.fname(column)) for column in range(result.nfields)]
        return [dict(zip(names, row, strict=True)) for row in _rows(result)]

    def close(self) -> None:
        self._libpq.finish()

    def _run(self, sql: str, values: t.Sequence[str], timeout: float) -> t.Any:
        deadline, libpq, pq = time.monotonic() + timeout, self._libpq, self._pq
        results = []
        with self._explained():
            if values:
                libpq.send_query_params(sql.encode(), [value.encode() for value in values])
            else:
                libpq.send_query(sql.encode())
            while libpq.flush():
                self._wait(select.POLLIN | select.POLLOUT, deadline)
                libpq.consume_input()
            while (result := self._next_result(deadline)) is not None:
                # libpq returns the result of a COPY again and again.
                if result.status not in (pq.ExecStatus.TUPLES_OK, pq.ExecStatus.COMMAND_OK, pq.ExecStatus.FATAL_ERROR):
                    raise LineFailed("the statement is empty, or is a COPY")
                results.append(result)
        for result in results:
            if result.status == pq.ExecStatus.FATAL_ERROR:
                message = result.error_field(pq.DiagnosticField.MESSAGE_PRIMARY) or result.error_message
                raise LineFailed(_text(message), _text(result.error_field(pq.DiagnosticField.SQLSTATE) or b"") or None)
        return results[-1]

    def _next_result(self, deadline: float) -> t.Any:
        while self._libpq.is_busy():
            self._wait(select.POLLIN, deadline)
            self._libpq.consume_input()
        return self._libpq.get_result()

    def _wait(self, events: int, deadline: float) -> None:
        # Not select(): it takes no file descriptor above 1023, and the health agent's clients may use all below.
        poll = select.poll()
        poll.register(self._libpq.socket, events)
        if not poll.poll(max(deadline - time.monotonic(), 0.0) * 1000):
            raise LineTimedOut("no answer within the deadline")

    @contextlib.contextmanager
    def _explained(self) -> t.Iterator[None]:
        """Report libpq's own message. psycopg 3.1 drops everything before its first colon."""
        try:
            yield
        except (self._error, OSError) as error:
            raise LineFailed(_text(self._libpq.error_message) or str(error)) from error


def _text(value: bytes) -> str:
    return value.decode(errors="replace")


def _rows(result: t.Any) -> list[tuple[t.Any, ...]]:
    readers = [TYPES.get(result.ftype(column), _text) for column in range(result.nfields)]
    return [
        tuple(
            None if (value := result.get_value(row, column)) is None else read(value)
            for column, read in enumerate(readers)
        )
        for row in range(result.ntuples)
    ]

#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure an outage independently of the probe: write through the gateway, and print when each commit was acknowledged.

The program shares no code with the probe, so `make bench` can compare both RTOs. It uses one non-blocking connection.
An attempt without an answer within PATIENCE seconds has failed, and the next one opens a new connection.

    independent_writer.py DSN SECONDS [INTERVAL [PATIENCE [TABLE]]]

DSN is a libpq connection string. The user must be able to create a table in the schema `resilience`. Each attempt
prints one line: when it ended (CLOCK_MONOTONIC, seconds), `acked` or `failed`, and the number of its row. The program
ends after SECONDS, or when its output is closed.
"""

from __future__ import annotations

import select
import sys
import time

import psycopg2


class Writer:
    def __init__(self, dsn: str, patience: float, table: str) -> None:
        self.table = table
        self.dsn = dsn
        self.patience = patience
        self.connection: psycopg2.extensions.connection | None = None

    def settle(self, connection: psycopg2.extensions.connection) -> None:
        """Wait until the connection is idle. Raises an error after ``patience`` seconds."""
        end = time.monotonic() + self.patience
        while (state := connection.poll()) != psycopg2.extensions.POLL_OK:
            reading = [connection] if state == psycopg2.extensions.POLL_READ else []
            writing = [connection] if state == psycopg2.extensions.POLL_WRITE else []
            if not any(select.select(reading, writing, [], max(0.0, end - time.monotonic()))):
                raise psycopg2.OperationalError("no answer")

    def say(self, statement: str) -> None:
        if self.connection is None:
            self.connection = psycopg2.connect(self.dsn, async_=True)
            self.settle(self.connection)
        cursor = self.connection.cursor()  # psycopg2 loses the answer without a reference to the cursor
        cursor.execute(statement)
        self.settle(self.connection)

    def attempt(self, statement: str) -> bool:
        try:
            self.say(statement)
        except psycopg2.Error:
            if self.connection is not None:
                self.connection.close()
            self.connection = None
            return False
        return True

    def make_table(self, seconds: float = 30) -> bool:
        """Create the table again. Retries, because this can take longer than PATIENCE on a busy host."""
        end = time.monotonic() + seconds
        while not (
            self.attempt(f"DROP TABLE IF EXISTS {self.table}")
            and self.attempt(f"CREATE TABLE {self.table} (number int)")
        ):
            if time.monotonic() > end:
                return False
            time.sleep(0.5)
        return True

    def write(self, seconds: float, interval: float) -> None:
        end, number = time.monotonic() + seconds, 0
        while (begin := time.monotonic()) < end:
            number += 1
            acked = self.attempt(f"INSERT INTO {self.table} VALUES ({number})")
            print(f"{time.monotonic():.6f} {'acked' if acked else 'failed'} {number}", flush=True)
            time.sleep(max(0.0, begin + interval - time.monotonic()))


def main(dsn: str, seconds: str, interval: str = "0.01", patience: str = "1", table: str = "witness") -> int:
    writer = Writer(dsn, float(patience), f"resilience.{table}")
    if not writer.make_table():
        print(f"the table {writer.table} cannot be made", file=sys.stderr)
        return 1
    try:
        writer.write(float(seconds), float(interval))
    except BrokenPipeError:
        pass
    return 0


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))

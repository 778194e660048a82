# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that transfers money. It runs on a host of the lab: python3 - NAME DSN <teller.py

It prints one line of JSON before each transfer, and one more if the commit was acknowledged. Times are those of the
lab's kernel, which all hosts share. It never cancels a commit, because PostgreSQL would then acknowledge it without a
standby. It ends at its next line after the soak has stopped reading.
"""

from __future__ import annotations

import itertools
import json
import random
import sys
import time

import psycopg2

TRANSFER = """
INSERT INTO transfer VALUES (%s, %s, %s, %s)
RETURNING ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int, pg_postmaster_start_time()::text
"""
#: A dead link must end a connection, but a commit that waits for a standby must not.
LINK = {"connect_timeout": 3, "keepalives_idle": 3, "keepalives_interval": 1, "tcp_user_timeout": 10_000}
INTERVAL_SECONDS, RETRY_SECONDS = 0.2, 1.0


def say(**fields: object) -> None:
    print(json.dumps(fields), flush=True)


def transfer(connection: psycopg2.extensions.connection, name: str) -> None:
    # Two transfers lock their accounts in the same order.
    payer, payee = sorted(random.sample(range(1, 201), 2))
    say(id=name, begun=time.time())
    with connection.cursor() as cursor:
        cursor.execute(TRANSFER, [name, payer, payee, random.randint(-99, 99)])
        timeline, server = cursor.fetchone()
    say(id=name, acked=time.time(), timeline=timeline, server=server)


def await_promotion(connection: psycopg2.extensions.connection) -> None:
    with connection.cursor() as cursor:
        while cursor.execute("SELECT pg_is_in_recovery()") or cursor.fetchone()[0]:
            say()
            time.sleep(RETRY_SECONDS)


def main(name: str, dsn: str) -> None:
    numbers = itertools.count(1)
    while True:
        try:
            connection = psycopg2.connect(dsn, **LINK)
            connection.autocommit = True
            await_promotion(connection)
            while True:
                transfer(connection, f"{name}-{next(numbers)}")
                time.sleep(INTERVAL_SECONDS)
        except psycopg2.Error:
            # This ends the program if its reader is gone.
            say()
            time.sleep(RETRY_SECONDS)


if __name__ == "__main__":
    main(*sys.argv[1:])

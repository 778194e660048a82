#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prints a line with the SCRAM secret of each application role, for PgBouncer's list of users (userlist.txt).

PgBouncer before 1.19 needs these lines, because it cannot look secrets up in a database of our choice.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import sys
import typing as t
from pathlib import Path

ALL_SECRETS = 'SELECT secret.* FROM pg_roles, resilience_lookup.secret_of(rolname) AS secret ORDER BY name COLLATE "C"'


def quoted(word: str) -> str:
    return '"' + word.replace('"', '""') + '"'


def is_secret(line: str) -> bool:
    return ' "SCRAM-SHA-256$' in line


def asked(gateway: t.Mapping[str, t.Any]) -> list[str]:
    """One line for each role, from the primary. Connects to the members directly, because HAProxy may not run yet."""
    import psycopg

    members = gateway["members"]
    dsn = psycopg.conninfo.make_conninfo(
        host=",".join(str(member["address"]) for member in members),
        port=",".join(str(member["port"]) for member in members),
        user=gateway["lookup_user"], dbname="postgres", passfile=gateway["pgpass"],
        sslmode="verify-full", sslrootcert=gateway["ca"], client_encoding="UTF8",
        connect_timeout=5, target_session_attrs="read-write", application_name="resilience-logins",
    )  # fmt: skip
    # libpq tries the next member after a timeout. psycopg.connect() of version 3.1.7 gives up instead.
    libpq = psycopg.pq.PGconn.connect(dsn.encode())
    if libpq.status != psycopg.pq.ConnStatus.OK:
        raise psycopg.OperationalError(libpq.error_message.decode(errors="replace"))
    with contextlib.closing(psycopg.Connection(libpq)) as connection:
        return [f"{quoted(name)} {quoted(secret)}" for name, secret in connection.execute(ALL_SECRETS) if secret]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--log-in", action="store_true", help="only test the login of the role that looks up secrets")
    parser.add_argument("--gateway", type=Path, default=Path("/etc/fraiseql-resilience/gateway.json"))
    parser.add_argument("--list", type=Path, default=Path("/etc/pgbouncer/userlist.txt"))
    given = parser.parse_args()
    import psycopg

    try:
        lines = asked(json.loads(given.gateway.read_text(encoding="utf-8")))
    except psycopg.Error as error:
        if given.log_in or not isinstance(error, psycopg.OperationalError):
            print(error, file=sys.stderr)
            return 1
        # No primary answers, so the present secrets stay in the list.
        there = given.list.read_text(encoding="utf-8").splitlines() if given.list.exists() else []
        lines = list(filter(is_secret, there))
    if not given.log_in:
        print(*lines, sep="\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())

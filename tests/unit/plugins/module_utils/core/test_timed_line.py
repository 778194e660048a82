# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A line to a real PostgreSQL. Each test runs in the system's Python, which has psycopg."""

from __future__ import annotations

import subprocess
import typing as t

import pytest
from real_cluster import REASON, TOP, real_cluster

pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]

BEGIN = """
import socket, sys, time
sys.path.append(sys.argv[2])
from timed_line import Line, LineFailed, LineTimedOut
dsn = sys.argv[1]
line = Line(dsn, 10)
def failure(step):
    try:
        step()
    except LineFailed as error:
        return error
"""
CASES = {
    "values have their types": """
rows = line.rows("SELECT 0; SELECT true, false, 1::int8, 1.5::float8, 'é', '', NULL", timeout=10)
assert repr(rows) == repr([(True, False, 1, 1.5, "é", "", None)]), rows
assert line.rows("SET work_mem TO 100", timeout=10) == []
assert line.ask("SELECT $1 AS word", ["it's"], timeout=10) == [{"word": "it's"}]
assert line.rows(f"SELECT length('{'x' * 5000000}')", timeout=30) == [(5000000,)]
""",
    "SQL_ASCII is text": """
line.rows("CREATE DATABASE old TEMPLATE template0 ENCODING SQL_ASCII LOCALE 'C'", timeout=60)
assert Line(f"{dsn} dbname=old", 10).rows("SELECT 'é'", timeout=10) == [("é",)]
""",
    "an error has its code, and the session goes on": """
error = failure(lambda: line.rows("SELECT 1; SELECT 1 / 0", timeout=10))
assert (str(error), error.sqlstate) == ("division by zero", "22012")
assert line.rows("SELECT 1", timeout=10) == [(1,)]
assert "COPY" in str(failure(lambda: line.rows("COPY (SELECT 1) TO STDOUT", timeout=10)))
""",
    "a refused login and a lost session say why": """
assert 'database "none" does not exist' in str(failure(lambda: Line(f"{dsn} dbname=none", 10)))
assert "No such file" in str(failure(lambda: Line(f"{dsn} port=1", 10)))
error = failure(lambda: line.rows("SELECT pg_terminate_backend(pg_backend_pid()), pg_sleep(9)", timeout=10))
assert "terminating connection" in str(error), error
assert failure(lambda: line.rows("SELECT 1", timeout=10))
""",
    "a query and a login end in time": """
silent = socket.create_server(("127.0.0.1", 0))
begin = time.monotonic()
assert isinstance(failure(lambda: line.rows("SELECT pg_sleep(20)", timeout=0.2)), LineTimedOut)
assert isinstance(failure(lambda: Line(f"host=127.0.0.1 port={silent.getsockname()[1]}", 0.2)), LineTimedOut)
assert 0.4 <= time.monotonic() - begin < 5
assert failure(lambda: line.rows("SELECT 1", timeout=0.2)), "the late answer must not count for the next query"
""",
}


@pytest.fixture(scope="module")
def dsn() -> t.Iterator[str]:
    with real_cluster() as cluster:
        yield f"host={cluster.folder} port={cluster.port} user=postgres dbname=postgres"


@pytest.mark.parametrize("case", CASES)
def test_line(dsn: str, case: str) -> None:
    code = BEGIN + CASES[case]
    subprocess.run(["/usr/bin/python3", "-Bc", code, dsn, TOP / "plugins/module_utils/core"], check=True, timeout=120)

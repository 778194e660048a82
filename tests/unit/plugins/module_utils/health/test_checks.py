# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each kind of check, from its options to its results. Simulated connections replace PostgreSQL."""

from __future__ import annotations

import json
import time
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import settings_facts, written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.timed_line import LineFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import (
    login,
    member_facts,
    network_facts,
    postgresql_facts,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.host_rules import Offset
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.http_rules import Answer
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import Descriptor, LookFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.settings import parse
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import Finding, worst

MEMBER = {"descriptor": "/member.json", "fenced_marker": "/fenced"}
SESSION = {"user": "app", "password": "it's", "host": "gate", "database": "orders"}
CONFIGURATION = {
    "wrong": [], "waiting": [], "overridden": [], "configured": {}, "standby": False, "loaded": 1.0,
    "config_file": "/nowhere/postgresql.conf",
}  # fmt: skip
#: PostgreSQL's answers to each statement on a healthy server.
WELL: dict[str, list[tuple[t.Any, ...]]] = {
    postgresql_facts.SESSIONS: [(97, 10, 0, None, None, None, None)],
    postgresql_facts.REPLICATION: [(True, True, 0, 0.1, False, 0, 0, "")],
    postgresql_facts.SLOTS: [("a", True, "reserved", 16.0, False)],
    postgresql_facts.ARCHIVER: [(True, False, False, 0, None)],
    postgresql_facts.TRANSACTION_IDS: [(1000, 10, None)],
    postgresql_facts.DATABASES: [("orders",), ("postgres",)],
    postgresql_facts.SEQUENCES: [("orders.public.id", 1.0)],
    postgresql_facts.CHECKSUMS: [(True, "orders", 0), (True, "shared", 0)],
    settings_facts.LOOK: [(json.dumps(CONFIGURATION),)],
    postgresql_facts.BLOCKS: [("pg_default", "base/5/1259", 8192), ("fast's", "pg_tblspc/1/PG_17_2/5/99", 0)],
}
CONSOLE = {
    "SHOW DATABASES": [{"name": "orders", "pool_size": 20}],
    "SHOW POOLS": [
        {"database": "pgbouncer", "user": "pgbouncer"},
        {"database": "orders", "user": "app", "cl_active": 5, "cl_waiting": 1, "sv_active": 20, "maxwait": 2,
         "maxwait_us": 500000},
    ],
    "SHOW CONFIG": [{"key": "listen_port", "value": "6432"}, {"key": "max_client_conn", "value": "100"}],
}  # fmt: skip


class Server:
    """Replaces all connections. Records the statements of each, and returns the answers."""

    def __init__(self) -> None:
        self.dsns: list[str] = []
        self.asked: list[str] = []
        self.beat: int | None = None
        self.down = ""

    def line(self, dsn: str, _deadline: float) -> Server:
        self.dsns.append(dsn)
        if self.down:
            raise LookFailed(self.down)
        return self

    def rows(self, sql: str, _deadline: float) -> list[tuple[t.Any, ...]]:
        self.asked.append(sql)
        if self.down:
            raise LookFailed(self.down)
        if "FROM resilience.heartbeat" in sql:
            return [] if self.beat is None else [(self.beat,)]
        if "INSERT INTO resilience.heartbeat" in sql:
            self.beat = (self.beat or 0) + 1
            return []
        return WELL.get(sql, [(1,)])

    def ask(self, sql: str, deadline: float) -> tuple[t.Any, ...]:
        [row] = self.rows(sql, deadline)
        return row

    def named(self, sql: str, _deadline: float) -> list[dict[str, t.Any]]:
        return CONSOLE[sql]

    def close(self) -> None:
        pass


@pytest.fixture
def server(monkeypatch: pytest.MonkeyPatch) -> Server:
    server = Server()
    monkeypatch.setattr(member_facts, "Line", server.line)
    monkeypatch.setattr(postgresql_facts, "Line", server.line)

    def refused(_session: login.Session, _deadline: float) -> None:
        raise login.Unexpected

    monkeypatch.setattr(login.Session, "open", refused)
    return server


@pytest.fixture
def look(tmp_path: Path, server: Server) -> t.Callable[..., t.Callable[[], t.Sequence[Finding]]]:
    (tmp_path / "member.json").write_text(
        json.dumps(
            {"bin_dir": "/bin", "socket_dir": "/run", "port": 5433, "name": "pg-a1", "peers": [], "receivers": []}
        )
    )
    descriptor = Descriptor(str(tmp_path / "member.json"), "resilience_health")

    def made(kind: str, **options: t.Any) -> t.Callable[[], t.Sequence[Finding]]:
        check = parse({"member": MEMBER, "checks": {"it": {"kind": kind, **options}}}).checks["it"]
        found = check.kind.make(check.options, descriptor)
        return lambda: found(time.monotonic() + 60)

    return made


def words(dsn: str) -> list[str]:
    """Return the target and the user of a session."""
    return dsn.replace("'", "").split()[:4]


def status(findings: t.Sequence[Finding]) -> str:
    return worst(one.status for one in findings).value


@pytest.mark.parametrize(
    "kind",
    ["latency", "sessions", "replication", "slots", "archiving", "transaction_ids", "sequences", "checksums",
     "configuration", "storage"],
)  # fmt: skip
def test_all_checks_of_a_healthy_member_pass(look: t.Any, server: Server, kind: str) -> None:
    assert status(look(kind)()) == "pass"
    assert words(server.dsns[0]) == ["host=/run", "port=5433", "dbname=postgres", "user=resilience_health"]
    assert "-c search_path=pg_catalog " in server.dsns[0]


def test_sequences_are_checked_in_each_database(look: t.Any, server: Server) -> None:
    look("sequences")()
    assert [words(dsn)[2:] for dsn in server.dsns] == [
        ["dbname=postgres", "user=resilience_health"],
        ["dbname=orders", "user=resilience_reader"],
        ["dbname=postgres", "user=resilience_reader"],
    ]


def test_a_database_that_refuses_logins_does_not_hide_sequences_of_others(
    look: t.Any, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    def line(dsn: str, deadline: float) -> Server:
        if "dbname='orders'" in dsn:
            raise LookFailed("permission denied")
        return server.line(dsn, deadline)

    monkeypatch.setattr(postgresql_facts, "Line", line)
    found = {one.of: one.status.value for one in look("sequences")()}
    assert found == {"orders.public.id": "pass", "orders": "unknown"}


@pytest.mark.parametrize("kind", ["latency", "sessions", "slots", "heartbeat_seen"])
def test_a_check_without_an_answer_is_unknown(look: t.Any, server: Server, kind: str) -> None:
    server.down = "gone"
    with pytest.raises(LookFailed, match="gone"):
        look(kind)()


@pytest.mark.parametrize(
    ("kind", "said"),
    [
        ("login", "app cannot log in to PostgreSQL: too many clients"),
        ("heartbeat", "PostgreSQL cannot write a row: too many clients"),
        ("pgbouncer", "PgBouncer does not answer: too many clients"),
    ],
)
def test_a_refused_login_fails_the_check_for_logins(look: t.Any, server: Server, kind: str, said: str) -> None:
    server.down = "too many clients"
    options = {} if kind == "pgbouncer" else SESSION
    [finding] = look(kind, **options)()
    assert (finding.status, finding.reason) == ("fail", said)


def test_each_check_of_logins_opens_a_new_session_as_its_user(look: t.Any, server: Server) -> None:
    one = look("login", **SESSION)
    assert [status(one()) for _look in range(2)] == ["pass", "pass"]
    assert len(server.dsns) == 2
    assert "host='gate' port='5432' dbname='orders' user='app' password='it\\'s' sslmode='prefer'" in server.dsns[0]
    assert "sslrootcert" not in server.dsns[0]


def test_a_heartbeat_is_written_and_read_again(look: t.Any, server: Server) -> None:
    one = look("heartbeat", **SESSION, name="it's")
    assert [status(one()) for _look in range(3)] == ["pass"] * 3
    assert (server.beat, len(server.dsns)) == (3, 1)
    [written] = [sql for sql in server.asked if "VALUES ('it''s', 1)" in sql]
    assert written.startswith("BEGIN; SET LOCAL statement_timeout = ") and written.endswith("; COMMIT")


def test_an_acknowledged_heartbeat_that_is_missing_fails(
    look: t.Any, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    rows = Server.rows
    monkeypatch.setattr(
        Server, "rows", lambda self, sql, deadline: [] if "INSERT" in sql else rows(self, sql, deadline)
    )
    [finding] = look("heartbeat", **SESSION)()
    assert (finding.status, "PostgreSQL acknowledged heartbeat 1, but returned None" in finding.reason) == (
        "fail",
        True,
    )


def test_the_age_of_a_heartbeat_uses_this_hosts_clock(
    look: t.Any, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    now = [1000.0]
    monkeypatch.setattr(time, "monotonic", lambda: now[0])
    one = look("heartbeat_seen")
    assert status(one()) == "unknown"
    ages = []
    for seconds, beat in ((1, 7), (4, 7), (2, 7), (60, 7), (1, 8), (1, 3)):
        now[0] += seconds
        server.beat = beat
        ages.append((one()[0].value, status(one())))
    # A lower number is also a change, for example after a restore.
    assert ages == [(0, "pass"), (4, "pass"), (6, "warn"), (66, "fail"), (0, "pass"), (0, "pass")]
    assert words(server.dsns[0])[2:] == ["dbname=resilience", "user=resilience_probe"]


def spoil_blocks(monkeypatch: pytest.MonkeyPatch, sqlstate: str | None) -> None:
    rows = Server.rows

    def spoilt(self: Server, sql: str, deadline: float) -> list[tuple[t.Any, ...]]:
        if "'pg_tblspc/1/PG_17_2/5/99'" in sql:
            raise LookFailed("could not read file: Input/output error") from LineFailed("Input/output error", sqlstate)
        return rows(self, sql, deadline)

    monkeypatch.setattr(Server, "rows", spoilt)


def test_an_unreadable_block_is_reported_with_its_tablespace(
    look: t.Any, server: Server, monkeypatch: pytest.MonkeyPatch
) -> None:
    spoil_blocks(monkeypatch, "58030")
    [finding] = look("storage")()
    assert (finding.status, finding.of) == ("fail", "fast's")
    assert "Input/output error" in finding.reason
    assert "SELECT length(pg_read_binary_file('base/5/1259', 8192, 8192, true))" in server.asked


@pytest.mark.parametrize("sqlstate", [None, "57P01"])
def test_a_block_that_could_not_be_tested_is_unknown(
    look: t.Any, monkeypatch: pytest.MonkeyPatch, sqlstate: str | None
) -> None:
    spoil_blocks(monkeypatch, sqlstate)
    with pytest.raises(LookFailed, match="Input/output error"):
        look("storage")()


def test_pools_are_reported_by_name(look: t.Any, server: Server) -> None:
    clients, pool = look("pgbouncer")()
    assert (clients.status, clients.value) == ("pass", 6.0)
    assert (pool.status, pool.of, pool.value) == ("warn", "orders/app", 2.5)
    assert "1 clients wait for orders/app (20 of 20 connections are used)" in pool.reason
    assert "host='/var/run/postgresql' port='6432' dbname='pgbouncer' user='pgbouncer'" in server.dsns[0]


def test_a_setting_that_pgbouncer_does_not_use_is_named(look: t.Any, server: Server, tmp_path: Path) -> None:
    file = tmp_path / "pgbouncer.ini"
    file.write_text("[pgbouncer]\nlisten_port = 6432\nmax_client_conn = 500\n")
    [finding] = look("pgbouncer_settings", file=str(file))()
    assert (finding.status, finding.measure, finding.of) == ("warn", "unused", "max_client_conn")
    file.unlink()
    with pytest.raises(LookFailed, match="does not exist"):
        look("pgbouncer_settings", file=str(file))()


def test_files_that_others_changed(look: t.Any, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    path = tmp_path / "pg_hba.conf"
    path.write_text("ours")
    path.chmod(0o644)
    monkeypatch.setattr(written_files, "RECORD", tmp_path / "written.json")
    written_files.keep(str(path))
    assert status(look("files")()) == "pass"
    path.write_text("by hand")
    [finding] = look("files")()
    assert (finding.status, finding.of) == ("warn", str(path))


def test_checks_of_the_host(look: t.Any) -> None:
    found = look("filesystem", paths=["/"])()
    assert {one.measure for one in found} >= {"free"} and {one.of for one in found} == {"/"}
    assert look("memory")()[0].measure == "available"


def test_checks_of_other_hosts(look: t.Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(network_facts, "tcp", lambda _host, _port, _deadline, **_tls: 0.01)
    assert status(look("tcp", host="h", port=1)()) == "pass"
    given: list[dict[str, str]] = []

    def get(_url: str, _deadline: float, **more: str) -> Answer:
        given.append(more)
        return Answer(200, b'{"status": "degraded"}', 0.01)

    monkeypatch.setattr(network_facts, "get", get)
    app = {"url": "http://app/health/", "token": "s3cret"}
    assert status(look("http", **app)()) == "pass"
    assert status(look("http", **app, profile="fraiseql_health")()) == "warn"
    assert given[0] == {"token": "s3cret", "ca": ""}
    monkeypatch.setattr(network_facts, "offsets", lambda _peers, _deadline: [Offset("a", 9.0), Offset("b", 9.0)])
    assert status(look("clock", peers={"a": "http://a"})()) == "fail"

    def refuse(*_given: t.Any, **_more: t.Any) -> t.NoReturn:
        raise network_facts.Refused("it does not answer")

    monkeypatch.setattr(network_facts, "tcp", refuse)
    monkeypatch.setattr(network_facts, "get", refuse)
    for kind, options in (("tcp", {"host": "h", "port": 1}), ("http", app)):
        [finding] = look(kind, **options)()
        assert (finding.status, finding.reason) == ("fail", "it does not answer")


def test_members_are_asked_which_one_is_the_primary(look: t.Any, monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[str] = []

    def get(url: str, _deadline: float, **_more: str) -> Answer:
        asked.append(url)
        return Answer(200, b"", 0.01)

    monkeypatch.setattr(network_facts, "get", get)
    [finding] = look("primaries", members={"a": "http://a:8008", "b": "http://b:8008/"})()
    assert (finding.status, finding.reason) == ("fail", "2 of 2 members serve as primary: a, b")
    assert sorted(asked) == ["http://a:8008/primary", "http://b:8008/primary"]


def test_vantage_points_without_an_answer_are_no_majority(look: t.Any, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_given: t.Any, **_more: t.Any) -> t.NoReturn:
        raise network_facts.Refused("it does not answer")

    monkeypatch.setattr(network_facts, "get", refuse)
    points = {name: {"url": f"http://{name}"} for name in "abc"}
    [finding] = look("vantages", points=points)()
    assert (finding.status, "not counted: a, b, c" in finding.reason) == ("unknown", True)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What members report about themselves, and how missing answers are interpreted."""

from __future__ import annotations

import json
import socket
import threading
import time
import typing as t
from pathlib import Path

import pytest
from local_port import reserved

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    CommandTimedOut,
    InputError,
)

FACTS: dict[str, t.Any] = {
    "cluster": "orders",
    "members": [
        {"name": "pg-a1", "address": "127.0.0.1", "port": 5432, "region": "a", "ssh_port": 22},
        {"name": "pg-b1", "address": "127.0.0.1", "port": 5432, "region": "b", "ssh_port": 22},
    ],
    "monitor_user": "resilience_monitor",
    "pgpass": "/etc/fraiseql-resilience/pgpass",
    "ca": "/etc/fraiseql-resilience/tls/ca.crt",
}
SAID = {"in_recovery": True, "version": 17, "timeline": 3, "written_lsn": "0/5000148", "receiving_from": "pg-a1"}


@pytest.fixture(autouse=True)
def no_ssh_of_this_machine(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(members_facts, "SSH_PORT", 1)


class Psql:
    """Replaces psql: it answers, or fails like the real one."""

    def __init__(self, stdout: str = json.dumps(SAID), error: Exception | None = None) -> None:
        self.stdout, self.error = stdout, error
        self.ran: list[tuple[list[str], float]] = []

    def __call__(self, argv: t.Sequence[str], *, timeout: float, **_more: t.Any) -> Completed:
        self.ran.append((list(argv), timeout))
        if self.error is not None:
            raise self.error
        return Completed(tuple(argv), 0, self.stdout, "", 0.0)


def read(psql: Psql) -> members_facts.Member:
    return members_facts.read_member(FACTS["members"][0], FACTS, timeout=1.0, run=psql)


class Frozen(Psql):
    """A primary that answers reads from memory while its storage hangs."""

    def __call__(self, argv: t.Sequence[str], *, timeout: float, **more: t.Any) -> Completed:
        if members_facts.COMMIT in argv:
            self.error = CommandTimedOut(f"psql gave no answer within {timeout:g} s and was killed")
        return super().__call__(argv, timeout=timeout, **more)


def test_a_primary_that_cannot_commit_is_stalled() -> None:
    seen = read(Frozen(json.dumps({**SAID, "in_recovery": False})))
    assert (seen.standing, seen.timeline) == (Standing.STALLED, 3)
    assert seen.reason == "PostgreSQL answers queries, but could not write a commit within 3 s"


def test_a_primary_with_full_storage_is_stalled() -> None:
    def run(argv: t.Sequence[str], **_more: t.Any) -> Completed:
        if members_facts.COMMIT in argv:
            return Completed(tuple(argv), 1, "", "ERROR:  53100\n", 0.0)
        return Completed(tuple(argv), 0, json.dumps({**SAID, "in_recovery": False}), "", 0.0)

    seen = members_facts.read_member(FACTS["members"][0], FACTS, timeout=1.0, run=run)
    assert (seen.standing, seen.reason) == (
        Standing.STALLED,
        "PostgreSQL answers queries, but cannot commit, because its disk is full",
    )


def test_a_standby_is_not_asked_to_commit() -> None:
    assert read(Frozen()).standing is Standing.STANDBY


def test_a_standby_reports_its_state() -> None:
    psql = Psql()
    seen = read(psql)
    assert (seen.name, seen.standing, seen.timeline, seen.written_lsn) == ("pg-a1", Standing.STANDBY, 3, "0/5000148")
    [(argv, timeout)] = psql.ran
    assert timeout == 1.0
    conninfo = argv[argv.index("-d") + 1]
    assert "sslmode='verify-full'" in conninfo
    assert "passfile='/etc/fraiseql-resilience/pgpass'" in conninfo


def test_a_member_that_is_not_in_recovery_is_a_primary() -> None:
    assert read(Psql(json.dumps({**SAID, "in_recovery": False}))).standing is Standing.PRIMARY


AT = 'connection to server at "pg-a1" (192.0.2.1), port 5432 failed: '


@pytest.mark.parametrize(
    ("stderr", "standing", "reason"),
    [
        (f"psql: error: {AT}FATAL:  the database system is starting up", Standing.STARTING, "starting up"),
        (f"psql: error: {AT}FATAL:  the database system is shutting down", Standing.STARTING, "shutting down"),
        (
            f"psql: error: {AT}FATAL:  the database system is not yet accepting connections\nDETAIL:  Not consistent.",
            Standing.STARTING,
            "not yet accepting",
        ),
        (
            f"psql: error: {AT}Connection refused\n\tIs the server running on that host?",
            Standing.REFUSED,
            "Connection refused",
        ),
        (f"psql: error: {AT}timeout expired", Standing.UNSEEN, "timeout expired"),
        (f"WARNING: of something\npsql: error: {AT}No route to host", Standing.UNSEEN, "No route to host"),
        (f"psql: error: {AT}SSL error: certificate verify failed", Standing.UNSEEN, "certificate verify failed"),
        (f"psql: error: {AT}FATAL:  password authentication failed", Standing.UNSEEN, "password authentication"),
        ("", Standing.UNSEEN, "exit code 2"),
    ],
)
def test_the_error_of_psql_says_why_a_member_does_not_answer(stderr: str, standing: Standing, reason: str) -> None:
    seen = read(Psql(error=CommandFailed("psql ended with exit code 2", rc=2, stderr=stderr)))
    assert seen.standing is standing
    assert reason in seen.reason
    assert "\n" not in seen.reason


@pytest.mark.parametrize(
    ("error", "refused"),
    [
        ("FATAL:  sorry, too many clients already", True),
        ("FATAL:  remaining connection slots are reserved for roles with the SUPERUSER attribute", True),
        ('FATAL:  password authentication failed for user "monitor"', True),
        ('FATAL:  no pg_hba.conf entry for host "192.0.2.1"', True),
        ("SSL error: certificate verify failed", True),
        ('FATAL:  could not open file "global/pg_filenode.map": Input/output error', False),
        ("timeout expired", False),
    ],
)
def test_a_refused_login_is_told_from_a_failed_server(error: str, refused: bool) -> None:
    failed = CommandFailed("psql ended with exit code 2", rc=2, stderr=f"psql: error: {AT}{error}")
    assert read(Psql(error=failed)).login_refused is refused


def test_a_member_that_hangs_is_unseen() -> None:
    seen = read(Psql(error=CommandTimedOut("psql gave no answer within 1 s and was killed")))
    assert (seen.standing, seen.reason) == (Standing.UNSEEN, "psql gave no answer within 1 s and was killed")


@pytest.mark.parametrize("stdout", ["", "not JSON"])
def test_an_invalid_answer_counts_as_no_answer(stdout: str) -> None:
    assert read(Psql(stdout)).standing is Standing.UNSEEN


def test_members_keep_their_order(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(members_facts, "is_greeted", lambda _address, _port, _timeout: True)
    seen = members_facts.read_members(FACTS, timeout=1.0, run=Psql())
    assert [(one.name, one.ssh_answers) for one in seen] == [("pg-a1", True), ("pg-b1", True)]


def test_a_slow_name_lookup_does_not_delay_other_members(monkeypatch: pytest.MonkeyPatch) -> None:
    """getaddrinfo has no timeout, for example if a firewall drops the queries."""
    never = threading.Event()
    monkeypatch.setattr(members_facts, "is_greeted", lambda _address, _port, _timeout: never.wait(60))
    begin = time.monotonic()
    seen = members_facts.read_members(FACTS, timeout=0.2, run=Psql())
    assert time.monotonic() - begin < 30
    assert [one.ssh_answers for one in seen] == [False, False]
    never.set()


def test_a_server_that_accepts_and_never_answers_times_out(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """On a frozen host, the kernel accepts connections, but PostgreSQL and sshd do not answer. psql would wait."""
    program = tmp_path / "psql"
    program.write_text("#!/bin/sh\nsleep 60\n")
    program.chmod(0o755)
    monkeypatch.setattr(members_facts, "psql", lambda: str(program))
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        facts = {**FACTS, "members": [{**one, "port": port, "ssh_port": port} for one in FACTS["members"]]}
        begin = time.monotonic()
        seen = members_facts.read_members(facts, timeout=0.3, run=run)
    assert time.monotonic() - begin < 30
    assert [(one.standing, one.ssh_answers) for one in seen] == [(Standing.UNSEEN, False)] * 2


def test_a_host_whose_sshd_answers_is_on() -> None:
    """sshd sends the first message. A closed port refuses the connection."""
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        greeter = threading.Thread(target=lambda: server.accept()[0].sendall(b"SSH-2.0-OpenSSH_10.0\r\n"))
        greeter.start()
        assert members_facts.is_greeted("127.0.0.1", port, 60.0)
        greeter.join(60)
    with reserved() as port:
        assert not members_facts.is_greeted("127.0.0.1", port, 1.0)


def test_ssh_is_also_tried_on_its_usual_port(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    """Behind NAT, ansible_port is the router's port.

    On the host's own address, that port is closed or does not answer.
    """
    with socket.create_server(("127.0.0.1", 0)) as server, socket.create_server(("127.0.0.1", 0)) as mute:
        monkeypatch.setattr(members_facts, "SSH_PORT", server.getsockname()[1])
        greeter = threading.Thread(target=lambda: server.accept()[0].sendall(b"SSH-2.0-OpenSSH_10.0\r\n"))
        greeter.start()
        begin = time.monotonic()
        assert members_facts.Greetings([("127.0.0.1", mute.getsockname()[1])], 60.0).of(0)
        assert time.monotonic() - begin < 30
        greeter.join(60)
    assert not members_facts.Greetings([("127.0.0.1", 1)], 1.0).of(0)


@pytest.mark.parametrize("content", [None, "{"])
def test_a_host_without_a_descriptor_of_its_cluster_is_an_error(tmp_path: Path, content: str | None) -> None:
    path = tmp_path / "observer.json"
    if content is not None:
        path.write_text(content)
    with pytest.raises(InputError) as error:
        members_facts.read_descriptor(str(path))
    assert error.value.given == str(path)
    assert error.value.next_step is not None


def test_values_of_a_connection_string_are_quoted() -> None:
    psql = Psql()
    members_facts.read_member({**FACTS["members"][0], "address": "o'hare \\"}, FACTS, timeout=1.0, run=psql)
    conninfo = psql.ran[0][0][psql.ran[0][0].index("-d") + 1]
    assert conninfo.startswith(r"host='o\'hare \\' ")


@pytest.mark.parametrize(
    ("standing", "ssh_answers", "seconds"),
    [
        (Standing.UNSEEN, True, 2.0),
        (Standing.STALLED, True, 2.0),
        (Standing.UNSEEN, False, 1.0),
        (Standing.REFUSED, True, 1.0),
        (Standing.STANDBY, True, 1.0),
    ],
)
def test_a_silent_member_on_a_running_host_gets_more_time(
    standing: Standing, ssh_answers: bool, seconds: float
) -> None:
    seen = members_facts.Member(name="pg-a1", region="a", standing=standing, ssh_answers=ssh_answers)
    assert members_facts.longer(1.0, [seen]) == seconds

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The start guard prevents that a former primary starts as a second one.

Health agents, other members and repositories are simulated.
"""

from __future__ import annotations

import http.server
import importlib.util
import json
import os
import socket
import threading
import time
import types
import typing as t
from pathlib import Path
from unittest import mock

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.controldata_facts import Position
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.history_rules import (
    MEMBER,
    REPOSITORY,
    Witness,
)

PROGRAM = Path(__file__).resolve().parents[4] / "roles/postgresql/files/guard_start.py"


class Agent:
    """A peer's health agent that answers ``/primary`` with a fixed status."""

    def __init__(self, status: int) -> None:
        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self) -> None:
                self.send_response(status if self.path == "/primary" else 404)
                self.end_headers()

            def log_message(self, *_words: t.Any) -> None:
                pass

        self.server = http.server.HTTPServer(("127.0.0.1", 0), Handler)
        self.port = self.server.server_address[1]
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def close(self) -> None:
        self.server.shutdown()
        self.server.server_close()


@pytest.fixture
def agent() -> t.Iterator[t.Callable[[int], Agent]]:
    made: list[Agent] = []

    def make(status: int) -> Agent:
        made.append(Agent(status))
        return made[-1]

    yield make
    for one in made:
        one.close()


class Guard:
    """The program as a module, on a member of timeline 9."""

    def __init__(self, folder: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> None:
        spec = importlib.util.spec_from_file_location("guard_start", PROGRAM)
        assert spec is not None and spec.loader is not None
        self.module: t.Any = importlib.util.module_from_spec(spec)
        spec.loader.exec_module(self.module)
        self.folder, self.capsys, self.boots = folder, capsys, False
        #: For each round of questions, the timelines of two members and two repositories.
        self.rounds: list[tuple[int | None, ...]] = [(None, None, None, None)]
        control = types.SimpleNamespace(
            newest=Position(9, 0x3000028), system_id="77", checkpoint_lsn="0/3000028", wal_segment_bytes=2**24
        )
        monkeypatch.setattr(self.module.controldata_facts, "read", lambda *_given, **_more: control)
        monkeypatch.setattr(self.module.history_facts, "witnesses", self.witnesses)
        self.their_lsn, held = 0x3000100, {"timeline": 9, "end_lsn": "0/3000100"}
        monkeypatch.setattr(self.module.received_wal, "on_disk", lambda *_given, **_more: held)
        monkeypatch.setattr(self.module, "booting", lambda: self.boots)
        monkeypatch.setattr(self.module.restore.Place, "of", lambda _member: mock.Mock(running=lambda: None))
        monkeypatch.setattr(self.module, "RETRY_SECONDS", 0)

    def witnesses(self, *_given: t.Any) -> list[Witness]:
        names = {"pg-0": MEMBER, "pg-1": MEMBER, "repository 1": REPOSITORY, "repository 2": REPOSITORY}
        answers = zip(names.items(), self.rounds.pop(0), strict=True)
        return [Witness(*one, timeline, lsn=self.their_lsn) for one, timeline in answers]

    def start(self, port: int = 1, *options: str, peers: t.Sequence[str] = ("127.0.0.1",)) -> tuple[int, str]:
        names = [{"name": "pg-a1", "address": "192.0.2.1"}]
        names += [{"name": f"pg-{number}", "address": address} for number, address in enumerate(peers)]
        member = {"name": "pg-a1", "data_dir": str(self.folder), "unit": "postgresql@17-main", "peers": names}
        (self.folder / "member.json").write_text(json.dumps(member), "utf-8")
        places = [f"--descriptor={self.folder}/member.json", f"--accepted={self.folder}/accepted"]
        return self.module.main([*places, f"--health-port={port}", *options]), self.capsys.readouterr().err


@pytest.fixture
def guard(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]) -> Guard:
    return Guard(tmp_path, monkeypatch, capsys)


@pytest.mark.parametrize("signal", ["none", "recovery.signal"])
def test_a_member_stays_down_while_another_one_is_primary(
    guard: Guard, agent: t.Callable[[int], Agent], signal: str
) -> None:
    (guard.folder / signal).touch()
    code, words = guard.start(agent(200).port, peers=("no-such-host.invalid", "127.0.0.1"))
    assert code == 1
    assert "pg-1 is the primary now" in words and "rejoin" in words


def test_a_busy_primary_is_found(
    guard: Guard, agent: t.Callable[[int], Agent], monkeypatch: pytest.MonkeyPatch
) -> None:
    busy = agent(200)
    handler: t.Any = busy.server.RequestHandlerClass
    answer = handler.do_GET

    def answer_late(request: t.Any) -> None:
        time.sleep(1.2)
        answer(request)

    monkeypatch.setattr(handler, "do_GET", answer_late)
    assert guard.start(busy.port)[0] == 1


def test_the_only_primary_starts_again(guard: Guard, agent: t.Callable[[int], Agent]) -> None:
    guard.rounds = [(9, 8, 9, 0)]
    assert guard.start(agent(503).port) == (0, "")


@pytest.mark.parametrize(("age", "code"), [(3, 0), (60, 1)])
def test_only_a_primary_that_a_switchover_has_just_stopped_starts_unasked(guard: Guard, age: int, code: int) -> None:
    guard.rounds, guard.module.WAY_BACK = [(9, 9, 10, 10)], guard.folder / "way-back"
    guard.module.WAY_BACK.touch()
    os.utime(guard.module.WAY_BACK, (time.time() - age,) * 2)
    assert guard.start()[0] == code


def test_a_standby_always_starts(guard: Guard, agent: t.Callable[[int], Agent]) -> None:
    (guard.folder / "standby.signal").touch()
    assert guard.start(agent(200).port) == (0, "")


def test_a_restore_may_choose_an_older_timeline(guard: Guard) -> None:
    (guard.folder / "recovery.signal").touch()
    guard.rounds = [(10, 10, 10, 10)]
    assert guard.start() == (0, "")


@pytest.mark.parametrize(("known", "who"), [((None, 10, 9, 9), "pg-1"), ((9, None, None, 10), "repository 2")])
def test_a_replaced_primary_stays_down_while_its_successor_is_off(guard: Guard, known: t.Any, who: str) -> None:
    guard.rounds = [known]
    code, words = guard.start()
    assert code == 1 and f"on timeline 9, but {who} has timeline 10" in words


@pytest.mark.parametrize(("known", "code"), [((9, None, 0, 0), 1), ((None, None, 0, 9), 1), ((8, 8, 8, 8), 0)])
def test_a_primary_stays_down_if_others_have_more_wal_of_its_timeline(guard: Guard, known: t.Any, code: int) -> None:
    guard.rounds, guard.their_lsn = [known], 0x3000108
    assert guard.start()[0] == code


@pytest.mark.parametrize(("their_lsn", "code"), [(0x4000000, 0), (0x4000008, 1)])
def test_wal_that_cannot_be_read_is_compared_by_its_segments(
    guard: Guard, monkeypatch: pytest.MonkeyPatch, their_lsn: int, code: int
) -> None:
    monkeypatch.setattr(guard.module.received_wal, "on_disk", mock.Mock(side_effect=OSError("No space left")))
    monkeypatch.setattr(guard.module.diverged, "segments", mock.Mock(return_value=[Path(f"{9:08X}{3:016X}")]))
    guard.rounds, guard.their_lsn = [(9, 9, 9, 9)], their_lsn
    assert guard.start()[0] == code


@pytest.mark.parametrize(
    ("known", "primary", "running", "code"),
    [
        pytest.param((9, None, 0, 0), 503, None, 1, id="an old disk"),
        pytest.param((9, None, 0, 0), 200, None, 0, id="an old disk follows another leader"),
        pytest.param((9, None, 0, 0), 503, 4711, 0, id="a running leader has written since"),
        pytest.param((10, None, 0, 0), 503, None, 0, id="a replaced leader"),
    ],
)
def test_patroni_starts_unless_it_could_promote_an_old_disk(
    guard: Guard, agent: t.Any, monkeypatch: pytest.MonkeyPatch, known: t.Any, primary: int, running: t.Any, code: int
) -> None:
    monkeypatch.setattr(guard.module.restore.Place, "of", lambda _member: mock.Mock(running=lambda: running))
    guard.boots, guard.rounds, guard.their_lsn = True, [known], 0x3000108
    assert guard.start(agent(primary).port, "--patroni")[0] == code


@pytest.mark.parametrize(("standby", "code", "unasked"), [(False, 1, 0), (True, 0, 2)])
def test_at_a_boot_only_a_former_leader_waits_for_an_answer(
    guard: Guard, standby: bool, code: int, unasked: int
) -> None:
    (guard.folder / ("standby.signal" if standby else "none")).touch()
    guard.boots, guard.their_lsn, guard.rounds = True, 0x3000108, [(None, None, 0, 0)] * 2 + [(9, None, 0, 0)]
    assert (guard.start(1, "--patroni")[0], len(guard.rounds)) == (code, unasked)


@pytest.mark.parametrize(("known", "patience"), [((None, None, 10, None), 600), ((None, None, 9, 9), 0)])
def test_two_former_leaders_do_not_wait_for_each_other(guard: Guard, known: t.Any, patience: int) -> None:
    guard.boots, guard.rounds = True, [known]
    assert guard.start(1, "--patroni", f"--patience={patience}") == (0, "")


SILENT = (None, None, None, None)


@pytest.mark.parametrize("later", [SILENT, (0, 0, 0, 0)], ids=["silent", "wiped"])
@pytest.mark.parametrize(
    ("first", "primary", "options"),
    [
        pytest.param((None, 10, None, None), 503, (), id="replaced"),
        pytest.param((None, 10, None, None), 200, (), id="beside its successor"),
        pytest.param((9, None, 0, 0), 503, (), id="an old disk"),
        pytest.param((9, None, 0, 0), 503, ("--patroni",), id="an old disk of Patroni"),
    ],
)
def test_a_refusal_outlasts_its_witnesses(
    guard: Guard, agent: t.Any, first: t.Any, primary: int, options: tuple[str, ...], later: t.Any
) -> None:
    guard.rounds, guard.their_lsn = [first, later, later], 0x3000108
    assert [guard.start(port, *options)[0] for port in (agent(primary).port, 1, 1)] == [1, 1, 1]


@pytest.mark.parametrize("way", ["accepted", "standby.signal", "recovery.signal"])
def test_a_start_ends_the_memory_of_a_refusal(guard: Guard, way: str) -> None:
    guard.rounds = [(10, 10, 10, 10), SILENT, SILENT]
    assert guard.start()[0] == 1
    (guard.folder / way).write_text("a reason", encoding="utf-8")
    assert guard.start()[0] == 0
    (guard.folder / way).unlink(missing_ok=True)
    assert guard.start()[0] == 0


@pytest.mark.parametrize(("later", "code"), [(SILENT, 1), ((10, None, 0, 0), 0)])
def test_an_old_disk_of_patroni_starts_only_beside_a_successor(
    guard: Guard, agent: t.Any, later: t.Any, code: int
) -> None:
    guard.rounds, guard.their_lsn = [(9, None, 0, 0), later], 0x3000108
    assert [guard.start(port, "--patroni")[0] for port in (1, agent(200).port, 1)] == [1, 0, code]


def test_a_damaged_memory_is_named(guard: Guard) -> None:
    (guard.folder / guard.module.OBJECTIONS).write_text("[{", encoding="utf-8")
    code, words = guard.start()
    assert code == 1 and guard.module.OBJECTIONS in words


def test_a_member_starts_once_its_missing_wal_is_back(guard: Guard, monkeypatch: pytest.MonkeyPatch) -> None:
    guard.rounds, guard.their_lsn = [(9, 9, 9, 9), SILENT], 0x3000108
    assert guard.start()[0] == 1
    monkeypatch.setattr(guard.module, "end_of_wal", lambda *_given: (9, 0x3000108))
    assert guard.start()[0] == 0


def test_a_full_disk_does_not_change_a_refusal(guard: Guard, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(guard.module.owned_files.tempfile, "mkstemp", mock.Mock(side_effect=OSError(28, "No space")))
    guard.rounds = [(10, 10, 10, 10)]
    code, words = guard.start()
    assert code == 1 and "No space" in words and "has timeline 10" in words


def test_a_reason_allows_one_start_of_a_replaced_primary(guard: Guard) -> None:
    guard.rounds = [(9, 9, 10, 10)] * 2
    (guard.folder / "accepted").write_text("a promotion by mistake\n", encoding="utf-8")
    code, words = guard.start()
    assert code == 0 and "The loss is accepted: a promotion by mistake" in words
    assert guard.start()[0] == 1


@pytest.mark.parametrize(
    ("rounds", "patience", "code"),
    [
        pytest.param([(None, None, None, None)] * 3 + [(None, None, 10, None)], 0, 1, id="the first host waits"),
        pytest.param([(None, 9, None, 9), (None, 9, 10, 9)], 600, 1, id="one answer is not enough at first"),
        pytest.param([(9, 9, None, None)], 600, 0, id="all members are enough"),
        pytest.param([(None, None, 9, 9), (10, None, 9, 9)], 600, 1, id="the repositories missed the failover"),
        pytest.param([(None, None, 9, None), (None, None, 9, 10)], 0, 1, id="one repository missed the failover"),
        pytest.param([(None, None, 9, 9)], 0, 0, id="members that stay off need no person"),
        pytest.param([(9, None, 9, None), (9, None, 9, 10)], 0, 1, id="a whole region missed the failover"),
    ],
)
def test_at_a_boot_the_guard_waits_for_enough_answers(guard: Guard, rounds: t.Any, patience: int, code: int) -> None:
    guard.boots, guard.rounds = True, list(rounds)
    assert (guard.start(1, f"--patience={patience}")[0], guard.rounds) == (code, [])


def test_silent_hosts_do_not_prevent_a_start_by_a_person(guard: Guard) -> None:
    with socket.socket() as silent:
        silent.bind(("127.0.0.1", 0))
        silent.listen()
        assert guard.start(silent.getsockname()[1], "--timeout=0.2") == (0, "")


def test_without_a_descriptor_the_start_is_refused(guard: Guard) -> None:
    with pytest.raises(FileNotFoundError):
        guard.module.main([f"--descriptor={guard.folder}/none.json"])

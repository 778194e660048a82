# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""pg_receivewal: which member it follows, when it stops, and which WAL it keeps."""

from __future__ import annotations

import http.server
import importlib.util
import json
import threading
import time
import typing as t
from pathlib import Path
from types import ModuleType

import pytest

PROGRAM = Path(__file__).resolve().parents[4] / "roles/pgbackrest/files/receive_wal.py"
FAKE = """#!/bin/sh
case "$*" in *--create-slot*) : > slot; exit 0;; esac
echo "$@" >> calls
if [ -e refuse ]; then echo "requested starting point is ahead" >&2; exit 1; fi
exec sleep 300
"""
#: The answers of psql on a primary on timeline 1, and the receiver's slot there.
TELLS = """#!/bin/sh
echo "7 1"
echo "1MB"
if [ -e slot ]; then echo "physical|0/100000|1"; else echo "||"; fi
"""
#: Timeout in seconds for short waits.
PATIENT = 60.0


def load() -> ModuleType:
    spec = importlib.util.spec_from_file_location("receive_wal", PROGRAM)
    assert spec is not None and spec.loader is not None
    module = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    return module


receive_wal = load()


PG_A1 = {"name": "pg-a1", "address": "127.0.0.1", "port": 5432}


class Agent:
    """A member's health agent."""

    def __init__(self) -> None:
        agent = self
        self.status = 503
        self.answers = 0

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_HEAD(self) -> None:
                agent.answers += 1
                self.send_response(agent.status if self.path == "/primary" else 404)
                self.end_headers()

            def log_message(self, *_words: t.Any) -> None:
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    @property
    def port(self) -> int:
        return self.server.server_address[1]


@pytest.fixture
def agents() -> t.Iterator[list[Agent]]:
    made = [Agent(), Agent()]
    yield made
    for agent in made:
        agent.server.shutdown()
        agent.server.server_close()


@pytest.fixture
def receiver(tmp_path: Path, agents: list[Agent], monkeypatch: pytest.MonkeyPatch) -> t.Iterator[t.Any]:
    for name, text in (("pg_receivewal", FAKE), ("psql", TELLS)):
        program = tmp_path / name
        program.write_text(text.replace(" slot", f" {tmp_path}/slot"), encoding="utf-8")
        program.chmod(0o755)
    (tmp_path / "wal").mkdir()
    monkeypatch.chdir(tmp_path)
    # On a busy machine, an agent may need longer than its timeout during an outage, and than a refused stream lasts.
    monkeypatch.setattr(receive_wal, "ASK_TIMEOUT", PATIENT)
    monkeypatch.setattr(receive_wal, "REFUSED_WITHIN", PATIENT)
    made = receive_wal.Receiver({
        "stanza": "lab", "repo1_path": str(tmp_path / "repo"), "bin_dir": str(tmp_path),
        "members": [{"name": n, "address": "127.0.0.1", "port": 5432} for n in ("pg-a1", "pg-a2")],
        "receiver": {
            "name": "repo-a-receiver", "slot": "repo_a_receiver", "directory": str(tmp_path / "wal"), "user": "rep",
            "passfile": "/x/it's", "ca": "/ca.crt", "health_port": 1, "keep_mb": 1, "limit_mb": 3,
        },
    })  # fmt: skip
    ports = {"pg-a1": agents[0].port, "pg-a2": agents[1].port}

    def is_primary(member: dict[str, t.Any]) -> bool:
        made.settings["health_port"] = ports[member["name"]]
        return bool(receive_wal.Receiver.is_primary(made, member))

    made.pool = type("OneByOne", (), {"map": staticmethod(map)})()
    monkeypatch.setattr(made, "is_primary", is_primary)
    yield made
    if made.child is not None:
        made.child.kill()


def eventually(look: t.Callable[[], t.Any]) -> None:
    end = time.monotonic() + PATIENT
    while not look():
        assert time.monotonic() < end, "it never came true"
        time.sleep(0.01)


def streams(receiver: t.Any) -> bool:
    """Wait until the receiving program has started, and the receiver has reported it."""
    return receiver.child is not None and Path("calls").exists() and (receiver.directory / "receiver.json").exists()


def state(receiver: t.Any) -> dict[str, t.Any]:
    told: dict[str, t.Any] = json.loads((receiver.directory / "receiver.json").read_text(encoding="utf-8"))
    return told


def test_the_health_agents_name_the_primary(receiver: t.Any, agents: list[Agent]) -> None:
    assert receiver.primary() is None
    agents[1].status = 200
    assert receiver.primary()["name"] == "pg-a2"


def test_with_two_primaries_the_receiver_follows_none(receiver: t.Any, agents: list[Agent]) -> None:
    for agent in agents:
        agent.status = 200
    assert receiver.primary() is None


def test_a_member_without_an_answer_is_no_primary(receiver: t.Any, agents: list[Agent]) -> None:
    agents[0].server.server_close()
    agents[1].status = 200
    assert receiver.primary()["name"] == "pg-a2"


def test_the_receiver_follows_a_new_primary(
    receiver: t.Any, agents: list[Agent], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(receive_wal, "WATCH", 0.05)
    agents[0].status = 200
    (mark := receiver.directory / receive_wal.PROMOTION_MARK.format(timeline=1)).touch()
    thread = threading.Thread(target=receiver.stream_from, args=[receiver.primary()], daemon=True)
    thread.start()
    eventually(lambda: streams(receiver))
    assert not mark.exists()
    asked = [agent.answers for agent in agents]
    eventually(lambda: agents[0].answers > asked[0] + 5)
    assert thread.is_alive(), "there is no new primary yet"
    assert agents[1].answers == asked[1], "while the primary confirms its role, no other member is asked"
    agents[0].status, agents[1].status = 503, 200
    thread.join(PATIENT)
    assert not thread.is_alive()
    assert receiver.child is None and receiver.primary()["name"] == "pg-a2"
    [call] = Path("calls").read_text(encoding="utf-8").splitlines()
    for part in ("--synchronous", "--no-loop", "--slot=repo_a_receiver", "sslmode='verify-full'",
                 "application_name='repo-a-receiver'", "host='127.0.0.1'", "passfile='/x/it\\'s'"):  # fmt: skip
        assert part in call


def test_the_receiver_keeps_its_stream_while_there_is_no_primary(
    receiver: t.Any, agents: list[Agent], monkeypatch: pytest.MonkeyPatch
) -> None:
    """An agent may be silent for a moment. The stream itself shows when it has ended."""
    monkeypatch.setattr(receive_wal, "WATCH", 0.05)
    agents[0].status = 200
    primary = receiver.primary()
    agents[0].status = 503
    thread = threading.Thread(target=receiver.stream_from, args=(primary,), daemon=True)
    thread.start()
    eventually(lambda: streams(receiver))
    time.sleep(0.6)
    assert thread.is_alive() and state(receiver)["state"] == "streaming"
    receiver.child.terminate()
    thread.join(PATIENT)
    assert not thread.is_alive()


def test_a_refused_stream_is_reported_with_its_reason(
    receiver: t.Any, agents: list[Agent], monkeypatch: pytest.MonkeyPatch
) -> None:
    """After a restore to an earlier time, the receiver is ahead of the primary."""
    monkeypatch.setattr(receive_wal, "RETRY_REFUSED", 0.0)
    Path("refuse").touch()
    receiver.stream_from(PG_A1)
    assert state(receiver)["state"] == "refused" and "ahead" in state(receiver)["reason"]


def test_the_state_refused_stays_until_a_stream_lasts(receiver: t.Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """The module received_wal uses this state for the repair, so it must not change between two attempts."""
    monkeypatch.setattr(receive_wal, "RETRY_REFUSED", 0.0)
    monkeypatch.setattr(receive_wal, "WATCH", 0.01)
    told: list[str] = []
    monkeypatch.setattr(receiver, "tell", lambda state, *_more: told.append(state))
    Path("refuse").touch()
    for _attempt in range(3):
        receiver.stream_from(PG_A1)
    assert told == ["streaming", "refused", "refused", "refused"]
    Path("refuse").unlink()
    monkeypatch.setattr(receive_wal, "REFUSED_WITHIN", 0.0)
    monkeypatch.setattr(receiver, "primary", lambda: None)
    thread = threading.Thread(target=receiver.stream_from, args=[PG_A1], daemon=True)
    thread.start()
    eventually(lambda: told[-1] == "streaming")
    receiver.child.terminate()
    thread.join(PATIENT)


def test_a_receiver_without_room_for_more_kept_wal_reports_it(receiver: t.Any, monkeypatch: pytest.MonkeyPatch) -> None:
    """systemd would restart a receiver that ends here, again and again, and its state would be ``streaming``."""
    monkeypatch.setattr(receive_wal, "RETRY", 0.0)
    segments(receiver, 1)
    kept = receiver.directory / "diverged/20261101T000000Z"
    kept.mkdir(parents=True)
    (kept / "000000010000000000000000").write_bytes(bytes(4 * receive_wal.MB))
    removed = "requested WAL segment 000000010000000000000001 has already been removed"
    Path("pg_receivewal").write_text(f"#!/bin/sh\necho '{removed}' >&2\nexit 1\n", encoding="utf-8")
    receiver.stream_from(PG_A1)
    assert state(receiver)["state"] == "refused" and "copy all folders" in state(receiver)["reason"]


def test_a_missing_slot_is_created(receiver: t.Any, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(receive_wal, "RETRY_REFUSED", 0.0)
    made = []
    monkeypatch.setattr(receiver, "change_slot", lambda _slot, *action: made.append(action))
    Path("refuse").touch()
    receiver.stream_from(PG_A1)
    assert made == [("--create-slot", "--if-not-exists")]
    Path("slot").touch()
    receiver.stream_from(PG_A1)
    assert len(made) == 1


@pytest.mark.parametrize("answer", ["", "7 1\n1MB\n", "7 2\n1MB\n||\n"])
def test_a_primary_without_its_history_is_not_followed(receiver: t.Any, answer: str) -> None:
    """Without the history, pg_receivewal could overwrite WAL that no other host has."""
    Path("answer").write_text(answer, encoding="utf-8")
    Path("psql").write_text(f"#!/bin/sh\ncat {Path('answer').resolve()}\n", encoding="utf-8")
    receiver.stream_from(PG_A1)
    assert state(receiver)["state"] == "refused" and "does not return its timeline history" in state(receiver)["reason"]
    assert not Path("calls").exists()


def segments(receiver: t.Any, *numbers: int) -> None:
    for number in numbers:
        (receiver.directory / f"00000001{number:016X}").write_bytes(bytes(receive_wal.MB))


def left(receiver: t.Any) -> list[int]:
    return sorted(int(path.name[8:], 16) for path in receiver.directory.iterdir() if len(path.name) == 24)


def archive(receiver: t.Any, *numbers: int) -> None:
    for number in numbers:
        name = f"00000001{number:016X}"
        folder = receiver.archives[-1] / "17-1" / name[:16]
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"{name}-{'a' * 40}.zst").touch()


def test_old_segments_are_removed_once_the_repository_has_them(receiver: t.Any) -> None:
    segments(receiver, 1, 2, 3)
    archive(receiver, 1)
    receiver.prune()
    assert left(receiver) == [2, 3], "2 is nowhere else"
    (receiver.archives[-1] / f"17-1/{1:08X}{0:08X}/00000001{2:016X}-{'a' * 40}.zst.pgbackrest.tmp").touch()
    receiver.prune()
    assert left(receiver) == [2, 3], "2 is on its way, or half of it is all that came"
    archive(receiver, 2, 3)
    receiver.prune()
    assert left(receiver) == [3], "the last one is where the next stream begins"


def test_segments_in_a_repository_with_an_earlier_key_are_removed_too(receiver: t.Any, tmp_path: Path) -> None:
    receiver.archives = [tmp_path / "archive/key-2", tmp_path / "archive"]
    segments(receiver, 1, 2, 3)
    archive(receiver, 1)
    receiver.archives.reverse()
    archive(receiver, 2)
    receiver.prune()
    assert left(receiver) == [3]


def test_the_partial_segment_of_an_ended_timeline_is_removed(receiver: t.Any) -> None:
    for name in ("000000010000000000000003", "000000020000000000000003", "000000020000000000000004"):
        (receiver.directory / f"{name}.partial").touch()
    receiver.prune()
    assert [path.name for path in receiver.directory.iterdir()] == ["000000020000000000000004.partial"]


def test_the_used_disk_space_has_a_limit_without_archiving(receiver: t.Any) -> None:
    segments(receiver, 1, 2, 3, 4, 5)
    receiver.prune()
    assert left(receiver) == [3, 4, 5]


@pytest.mark.parametrize("text", ["", "{}", "[]"])
def test_an_invalid_descriptor_ends_the_service(tmp_path: Path, monkeypatch: pytest.MonkeyPatch, text: str) -> None:
    """systemd restarts the service ten times a second after any other exit code."""
    path = tmp_path / "repository.json"
    monkeypatch.setattr("sys.argv", ["receive_wal", str(path)])
    assert receive_wal.main() == receive_wal.WRONG_CONFIGURATION
    path.write_text(text, encoding="utf-8")
    assert receive_wal.main() == receive_wal.WRONG_CONFIGURATION
    unit = (PROGRAM.parents[1] / "templates/resilience-receivewal.service.j2").read_text(encoding="utf-8")
    assert f"RestartPreventExitStatus={receive_wal.WRONG_CONFIGURATION}\n" in unit

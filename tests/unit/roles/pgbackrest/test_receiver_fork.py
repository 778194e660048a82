# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The receiver of a lost region with real servers and pg_receivewal. It follows the new primary, and loses no WAL."""

from __future__ import annotations

import contextlib
import json
import threading
import time
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import upstream
from tests.unit.real_cluster import PROGRAMS
from tests.unit.roles.pgbackrest.test_receive_wal import receive_wal
from tests.unit.server_copies import PATIENT, PORT, Server, first_server

pytestmark = pytest.mark.skipif(not PROGRAMS, reason="PostgreSQL is not installed")
SEGMENT_BYTES = 2**20
SLOT = "repo_a_receiver"


@pytest.fixture(scope="module")
def template() -> t.Iterator[Server]:
    with first_server() as server:
        yield server


@pytest.fixture
def lost(template: Server) -> t.Iterator[Server]:
    """The primary of the region that will be lost."""
    server = template.copy("lost")
    server.start()
    yield server
    template.remove_copies()


class Receiver:
    """The program. It streams from a server until it is stopped."""

    def __init__(self, folder: Path) -> None:
        self.directory = folder
        self.program = receive_wal.Receiver({
            "stanza": "lab", "repo1_path": str(folder / "repo"), "bin_dir": str(PROGRAMS[-1].parent), "members": [],
            "receiver": {
                "name": "repo-a-receiver", "slot": SLOT, "directory": str(folder), "user": "postgres",
                "passfile": "/none", "ca": "/none", "health_port": 1, "keep_mb": 64, "limit_mb": 64,
            },
        })  # fmt: skip

    def receive(self, server: Server) -> None:
        """Stream until all WAL of the server has arrived."""
        target = server.sql("SELECT pg_current_wal_flush_lsn()")
        done = threading.Event()

        def work() -> None:
            while not done.is_set():
                self.program.stream_from(server.member)

        thread = threading.Thread(target=work, daemon=True)
        thread.start()
        received = f"SELECT count(*) FROM pg_stat_replication WHERE flush_lsn >= '{target}'"
        end = time.monotonic() + PATIENT
        while server.sql(received) != "1":
            assert time.monotonic() < end, (self.directory / "receiver.json").read_text()
            time.sleep(0.05)
        done.set()
        while thread.is_alive():
            with contextlib.suppress(AttributeError, ProcessLookupError):
                self.program.child.terminate()
            thread.join(0.1)

    def segments(self) -> list[str]:
        return sorted(path.name for path in self.directory.iterdir() if len(path.name.removesuffix(".partial")) == 24)

    def kept(self) -> list[dict[str, t.Any]]:
        folders = sorted((self.directory / "diverged").glob("*"))
        return [json.loads((folder / "diverged.json").read_text()) | {"folder": folder} for folder in folders]


@pytest.fixture
def receiver(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Receiver:
    monkeypatch.setattr(receive_wal, "RETRY", 0.01)
    monkeypatch.setattr(receive_wal, "RETRY_REFUSED", 0.05)
    return Receiver(tmp_path)


def words_in(folder: Path, server: Server) -> str:
    """Return the text that the transactions in these segments wrote."""
    return "".join(path.read_bytes().decode("latin-1") for path in sorted(folder.glob("0*")))


def same_wal(receiver: Receiver, server: Server) -> None:
    """Require that all complete segments equal those of the server, and that none is missing."""
    timeline = f"{int(server.sql('SELECT timeline_id FROM pg_control_checkpoint()')):08X}"
    own = [name for name in receiver.segments() if name.startswith(timeline)]
    numbers = [int(name[8:16], 16) * 4096 + int(name[16:24], 16) for name in own]
    assert numbers == list(range(numbers[0], numbers[-1] + 1))
    for name in own:
        if not name.endswith(".partial"):
            assert (receiver.directory / name).read_bytes() == (server.folder / "data/pg_wal" / name).read_bytes()


def test_a_receiver_knows_where_its_wal_ends(lost: Server, receiver: Receiver) -> None:
    assert receiver.program.end_of_wal() == {"system_id": None, "timeline": 0, "lsn": 0, "origin": None}
    before = lsn_number(lost.sql("SELECT pg_current_wal_insert_lsn()"))
    lost.write("the receiver has this", segments=0)
    receiver.receive(lost)
    end = receiver.program.end_of_wal()
    assert before < end.pop("lsn") <= lsn_number(lost.sql("SELECT pg_current_wal_flush_lsn()"))
    system_id = lost.sql("SELECT system_identifier FROM pg_control_system()")
    assert end == {"system_id": system_id, "timeline": 1, "origin": lost.member["name"]}


@pytest.mark.parametrize(("ahead", "promotions"), [(0, 1), (1, 2), (20, 3)])
def test_a_receiver_of_a_lost_region_follows_the_new_primary(
    lost: Server, receiver: Receiver, ahead: int, promotions: int
) -> None:
    lost.write("both regions have this", segments=2)
    receiver.receive(lost)
    lost.stop()
    other = lost.copy("other")
    lost.start()
    lost.write("the lost region alone has this", segments=ahead)
    receiver.receive(lost)
    lost.stop("immediate")
    for number in range(promotions):
        other.promote()
        other.write(f"promotion {number}", segments=number)
        if number < promotions - 1:
            other.stop()
    other.write("the new primary has this", segments=1)

    receiver.receive(other)

    same_wal(receiver, other)
    [kept] = receiver.kept()
    assert "the lost region alone has this" in words_in(kept["folder"], lost)
    assert "the lost region alone has this" not in words_in(receiver.directory, lost)
    assert "the new primary has this" in words_in(receiver.directory, other)
    assert kept["timeline"] == 1
    receiver.receive(other)
    assert len(receiver.kept()) == 1, "there is nothing more to keep"


def test_a_receiver_whose_wal_ends_with_the_old_timeline_follows_the_new_one(lost: Server, receiver: Receiver) -> None:
    """After a switch to a new segment, the old timeline ends at a segment's begin."""
    receiver.receive(lost)
    lost.write("before", segments=1)
    lost.sql("SELECT pg_switch_wal()")
    receiver.receive(lost)
    assert not receiver.segments()[-1].endswith(".partial")
    lost.stop("immediate")
    lost.promote()
    lost.write("after", segments=1)

    receiver.receive(lost)

    same_wal(receiver, lost)


def test_two_timelines_with_the_same_number_are_distinguished(lost: Server, receiver: Receiver) -> None:
    """The lost region promoted twice without the other one. Both have their own timelines 2 and 3."""
    lost.write("both regions have this", segments=1)
    receiver.receive(lost)
    lost.stop()
    other = lost.copy("other")
    lost.start()
    lost.write("the lost region alone has this")
    lost.stop()
    for _promotion in range(2):
        lost.promote()
        lost.write("the lost region alone has this", segments=1)
        receiver.receive(lost)
        lost.stop("immediate")
    other.promote()
    other.write("the new primary has this", segments=1)

    receiver.program.stream_from(other.member)
    told = json.loads((receiver.directory / "receiver.json").read_text())
    assert told["state"] == "refused" and "timeline 3" in told["reason"] and "rejoin" in told["reason"]
    assert receiver.kept() == [], "which of the two primaries counts is not for the receiver to decide"

    for _promotion in range(2):
        other.stop()
        other.promote()
    receiver.receive(other)
    same_wal(receiver, other)
    [kept] = receiver.kept()
    assert {"00000002.history", "00000003.history"} <= set(kept["files"])
    assert "the lost region alone has this" in words_in(kept["folder"], lost)
    assert "the lost region alone has this" not in words_in(receiver.directory, lost)


@pytest.mark.parametrize("slot", ["made later", "lost"])
def test_a_receiver_that_was_away_too_long_starts_again(lost: Server, receiver: Receiver, slot: str) -> None:
    receiver.receive(lost)
    if slot == "made later":
        lost.sql(f"SELECT pg_drop_replication_slot('{SLOT}')")
    lost.sql("ALTER SYSTEM SET wal_keep_size = 0")
    lost.sql("ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'")
    lost.sql("SELECT pg_reload_conf()")
    lost.write("while the receiver was away", segments=8)
    lost.sql("CHECKPOINT")
    assert slot == "made later" or lost.sql("SELECT wal_status FROM pg_replication_slots") == "lost"

    receiver.receive(lost)

    assert lost.sql("SELECT wal_status <> 'lost' FROM pg_replication_slots") == "t"
    same_wal(receiver, lost)


def test_a_refusal_is_recognised_on_a_slow_host(
    lost: Server, receiver: Receiver, monkeypatch: pytest.MonkeyPatch
) -> None:
    """After a restore to an earlier time, the primary refuses the receiver, which is ahead of it."""
    lost.stop()
    restored = lost.copy("restored")
    lost.start()
    lost.write("after the time of the restore", segments=2)
    receiver.receive(lost)
    lost.stop()
    restored.start()
    monkeypatch.setattr(receive_wal, "REFUSED_WITHIN", 0.0)

    receiver.program.stream_from(restored.member)

    told = json.loads((receiver.directory / "receiver.json").read_text())
    assert told["state"] == "refused", told


def test_a_slot_that_begins_at_removed_wal_is_made_again(lost: Server, receiver: Receiver) -> None:
    """A refused request may move a lost slot back to the requested WAL. The slot then no longer counts as lost."""
    lost.sql(f"SELECT pg_create_physical_replication_slot('{SLOT}', true)")
    begin = lost.sql("SELECT pg_walfile_name(restart_lsn) FROM pg_replication_slots")
    lost.write("while the receiver was away", segments=3)
    lost.sql("CHECKPOINT")
    lost.stop()
    (lost.folder / "data/pg_wal" / begin).unlink()
    lost.start()

    receiver.receive(lost)

    assert lost.sql("SELECT pg_walfile_name(restart_lsn) FROM pg_replication_slots") > begin
    same_wal(receiver, lost)


def test_a_member_that_was_away_too_long_gets_a_new_slot(lost: Server) -> None:
    """A slot that has lost its WAL cannot be used any more, not even by a restored member."""
    lost.sql("SELECT pg_create_physical_replication_slot('pg_b1', true)")
    lost.sql("ALTER SYSTEM SET wal_keep_size = 0")
    lost.sql("ALTER SYSTEM SET max_slot_wal_keep_size = '1MB'")
    lost.sql("SELECT pg_reload_conf()")
    lost.write("while the member was away", segments=8)
    lost.sql("CHECKPOINT")
    state = "SELECT wal_status IS DISTINCT FROM 'lost' FROM pg_replication_slots WHERE slot_name = 'pg_b1'"
    assert lost.sql(state) == "f"
    primary = upstream.Primary("pg-a1", str(lost.folder), PORT, "postgres", str(lost.bin), "postgres", run)
    primary.renew_slot("pg_b1")
    assert lost.sql(state) == "t"

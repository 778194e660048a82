# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No reader of WAL takes a failure of pg_waldump for the end of that WAL. With a real PostgreSQL's files."""

from __future__ import annotations

import contextlib
import shutil
import struct
import typing as t
from dataclasses import dataclass
from pathlib import Path

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    CommandTimedOut,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    controldata_facts,
    diverged,
    received_wal,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts, waldump

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]
SIZE = 2**24


@dataclass(frozen=True)
class Crashed:
    """A killed primary. After ``fork``, it wrote a long transaction that it rolled back, and one that it committed."""

    member: dict[str, t.Any]
    fork: str
    segment: Path
    whole: bytes

    @property
    def control(self) -> controldata_facts.ControlData:
        control = controldata_facts.read(self.member, run=command.run)
        assert control
        return control

    def overwrite(self, position: int, content: bytes) -> None:
        with self.segment.open("r+b") as file:
            file.seek(position % SIZE)
            file.write(content)


@pytest.fixture(scope="module")
def killed() -> t.Iterator[Crashed]:
    with real.real_cluster() as cluster:
        cluster.sql("CREATE TABLE notes (n int); SELECT pg_switch_wal(); INSERT INTO notes VALUES (0)")
        fork, name = cluster.sql("SELECT lsn, pg_walfile_name(lsn) FROM pg_current_wal_insert_lsn() lsn").split("|")
        cluster.sql("BEGIN; INSERT INTO notes SELECT generate_series(1, 2000); ROLLBACK")
        cluster.sql("INSERT INTO notes VALUES (1)")
        cluster.sql("SELECT pg_logical_emit_message(true, 'resilience', 'a health check changes no data')")
        cluster.kill()
        data = cluster.folder / "data"
        member = {"name": "pg-a1", "bin_dir": str(cluster.bin), "data_dir": str(data), "os_user": real.become_user()}
        yield Crashed(member, fork, data / "pg_wal" / name, (data / "pg_wal" / name).read_bytes())


@pytest.fixture
def crashed(killed: Crashed) -> Crashed:
    killed.segment.write_bytes(killed.whole)
    return killed


def test_the_end_of_wal_after_a_crash_is_no_gap(crashed: Crashed) -> None:
    reading = diverged.read(crashed.member, crashed.fork, run=command.run)
    assert (reading.commits, reading.gap) == (1, "")


@pytest.mark.parametrize("pages", [1, 5, 10])
def test_wal_that_ends_within_a_record_has_no_gap(crashed: Crashed, pages: int) -> None:
    crashed.overwrite(pages * waldump.PAGE, bytes(SIZE - pages * waldump.PAGE))
    reading = diverged.read(crashed.member, crashed.fork, run=command.run)
    assert (reading.commits, reading.gap) == (0, "")


@pytest.mark.parametrize(("offset", "byte", "length"), [(0, 255, 1), (20_000, 255, 64), (20_000, 0, 40_000)])
def test_damage_before_a_commit_is_a_gap(crashed: Crashed, offset: int, byte: int, length: int) -> None:
    crashed.overwrite(lsn_number(crashed.fork) + offset, bytes([byte]) * length)
    reading = diverged.read(crashed.member, crashed.fork, run=command.run)
    assert (reading.commits, reading.answered, reading.failed) == (None, True, False)
    assert received_wal.on_disk(crashed.member, crashed.fork, run=command.run)["commits"] is None
    with pytest.raises(UnknownError, match="its WAL is damaged"):
        READERS["lead"](crashed, command.run)


def test_a_segment_without_its_first_page_is_not_taken_for_an_unused_one(crashed: Crashed) -> None:
    crashed.overwrite(0, bytes(waldump.PAGE))
    assert diverged.segments(crashed.member, crashed.control, crashed.fork) == [crashed.segment]
    assert diverged.read(crashed.member, crashed.fork, run=command.run).commits is None


def test_wal_that_grows_while_it_is_read_is_not_damaged(crashed: Crashed) -> None:
    crashed.overwrite(waldump.PAGE, bytes(SIZE - waldump.PAGE))

    def run(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        done = command.run(argv, **more)
        if "--quiet" in argv:
            crashed.overwrite(0, crashed.whole)
        return done

    assert diverged.read(crashed.member, crashed.fork, run=run).gap == ""


def test_a_file_that_is_cut_off_is_no_end_of_wal(crashed: Crashed) -> None:
    crashed.segment.write_bytes(crashed.whole[: 4 * waldump.PAGE])
    reading = diverged.read(crashed.member, crashed.fork, run=command.run)
    assert (reading.commits, reading.failed) == (None, True)


@pytest.fixture(scope="module", params=["checkpoint", "minimum recovery point"])
def written_out(request: pytest.FixtureRequest) -> t.Iterator[Crashed]:
    """A killed server whose control file names a position after commits that follow the fork."""
    with real.real_cluster() as cluster:
        cluster.sql("CREATE TABLE notes (n int); SELECT pg_switch_wal(); INSERT INTO notes VALUES (0)")
        fork, name = cluster.sql("SELECT lsn, pg_walfile_name(lsn) FROM pg_current_wal_insert_lsn() lsn").split("|")
        cluster.sql("INSERT INTO notes SELECT generate_series(1, 2000)")
        data = cluster.folder / "data"
        if request.param == "checkpoint":
            cluster.sql("CHECKPOINT")
        else:
            # A standby replays its own WAL first, and then records how far it came.
            cluster.kill()
            (data / "standby.signal").touch()
            cluster.start()
            assert cluster.sql("SELECT count(*) FROM notes") == "2001"
        cluster.kill()
        member = {"name": "pg-a1", "bin_dir": str(cluster.bin), "data_dir": str(data), "os_user": real.become_user()}
        yield Crashed(member, fork, data / "pg_wal" / name, (data / "pg_wal" / name).read_bytes())


@pytest.mark.parametrize("left", [SIZE, 10 * waldump.PAGE + 100, waldump.PAGE, 0])
def test_wal_that_ends_before_the_position_in_the_control_file_is_lost(written_out: Crashed, left: int) -> None:
    member, fork, whole = written_out.member, written_out.fork, left == SIZE
    written_out.overwrite(0, written_out.whole[:left].ljust(SIZE, b"\0"))
    reading, held = diverged.read(member, fork, run=command.run), received_wal.on_disk(member, fork, run=command.run)
    assert (reading.commits, held["commits"], reading.failed) == ((1, 1, False) if whole else (None, None, True))
    assert lsn_number(held["end_lsn"]) > lsn_number(fork) + 10 * waldump.PAGE
    with contextlib.nullcontext() if whole else pytest.raises(UnknownError, match="has lost the end"):
        READERS["lead"](written_out, command.run)
    # Nothing is missing if another host has all that WAL.
    source = received_wal.standby(member, written_out.control)
    assert received_wal.measure(source, 1, held["end_lsn"], SIZE, run=command.run)["ahead_bytes"] == 0


def commits_after(one: Crashed, lsn: str) -> set[int | None]:
    """As rejoin counts them, and as restore does."""
    held = received_wal.on_disk(one.member, lsn, run=command.run)
    return {diverged.read(one.member, lsn, run=command.run).commits, held["commits"]}


@pytest.mark.parametrize("left", [waldump.PAGE, 0])
def test_lost_wal_may_have_had_commits_after_all_that_other_hosts_have(written_out: Crashed, left: int) -> None:
    written_out.overwrite(0, written_out.whole)
    end = received_wal.on_disk(written_out.member, None, run=command.run)["end_lsn"]
    assert commits_after(written_out, end) == {0}
    written_out.overwrite(left, bytes(SIZE - left))
    assert commits_after(written_out, end) == {None}


def test_wal_without_the_record_of_its_checkpoint_is_lost(written_out: Crashed) -> None:
    end = written_out.control.newest.lsn
    written_out.overwrite(0, written_out.whole[: end % SIZE].ljust(SIZE, b"\0"))
    lost = end == lsn_number(written_out.control.checkpoint_lsn)
    assert commits_after(written_out, lsn_text(end)) == {None if lost else 0}


def test_wal_that_ends_long_before_the_fork_is_not_lost(crashed: Crashed) -> None:
    """A primary on an old copy of its disk has such WAL."""
    assert diverged.read(crashed.member, "1/0", run=command.run).gap == diverged.NO_WAL
    assert received_wal.on_disk(crashed.member, "1/0", run=command.run)["commits"] == 0


def test_no_commit_follows_a_clean_shutdown_even_if_its_wal_is_lost() -> None:
    with real.real_cluster() as cluster:
        before = cluster.sql("SELECT pg_current_wal_insert_lsn()")
        cluster.sql("CREATE TABLE notes (n int)")
        cluster.control("data", "stop")
        data = cluster.folder / "data"
        for segment in (data / "pg_wal").glob("0*"):
            segment.unlink()
        member = {"name": "pg-a1", "bin_dir": str(cluster.bin), "data_dir": str(data), "os_user": real.become_user()}
        end = received_wal.on_disk(member, None, run=command.run)["end_lsn"]
        held = [received_wal.on_disk(member, lsn, run=command.run)["commits"] for lsn in (before, end)]
        failed = [diverged.read(member, lsn, run=command.run).failed for lsn in (before, end)]
    assert (held, failed) == ([None, 0], [True, False])


@pytest.mark.parametrize("failure", [CommandTimedOut, CommandFailed])
def test_a_failure_of_pg_controldata_hides_neither_commits_nor_wal(
    crashed: Crashed, failure: type[CommandFailed]
) -> None:
    def run(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        if argv[0].endswith("pg_controldata"):
            raise failure("no answer", argv=argv)
        return command.run(argv, **more)

    end = received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"]
    held = received_wal.on_disk(crashed.member, end, run=run)
    assert (held["end_lsn"], held["commits"]) == (end, None) and "no answer" in held["doubt"]
    with pytest.raises(UnknownError) as error:
        diverged.read(crashed.member, crashed.fork, run=run)
    assert bool(error.value.next_shell) == (failure is CommandFailed), "only damaged data are moved away"


@pytest.mark.parametrize("size", [0, 3 * waldump.PAGE])
def test_a_later_file_that_is_cut_off_may_have_had_commits(crashed: Crashed, size: int) -> None:
    end = received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"]
    later = crashed.segment.with_name(f"{int(crashed.segment.name, 16) + 1:024X}")
    later.write_bytes(bytes(size))
    try:
        assert commits_after(crashed, end) == {None}
        assert later.name in received_wal.on_disk(crashed.member, None, run=command.run)["doubt"]
    finally:
        later.unlink()


def test_a_failure_of_pg_waldump_before_the_fork_hides_no_loss(crashed: Crashed) -> None:
    def run(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        return command.run(["false"] if argv[0].endswith("pg_waldump") else argv, **more)

    assert diverged.read(crashed.member, "1/0", run=run).failed


def test_a_damaged_control_file_proves_neither_wal_nor_its_end(crashed: Crashed) -> None:
    end = received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"]
    control = Path(crashed.member["data_dir"]) / "global" / "pg_control"
    whole, checkpoint = control.read_bytes(), slice(32, 40)
    control.write_bytes(whole[: checkpoint.start] + b"\x11" * 8 + whole[checkpoint.stop :])
    try:
        assert received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"] == end
        assert commits_after(crashed, end) == {None}
    finally:
        control.write_bytes(whole)


def test_old_bytes_of_a_recycled_file_are_no_position(crashed: Crashed) -> None:
    """A standby does not clear the page after the WAL that it has received."""
    end = received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"]
    length, transaction, previous = 64, 0, 0x2F_0000AB12
    crashed.overwrite(lsn_number(end), struct.pack("=IIQ", length, transaction, previous))
    assert received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"] == end


READERS: dict[str, t.Callable[[Crashed, command.Runner], object]] = {
    "end": lambda one, run: received_wal.on_disk(one.member, None, run=run),
    "lead": lambda one, run: received_wal.measure(
        received_wal.standby(one.member, one.control), 1, one.fork, SIZE, run=run
    ),
    "record": lambda one, run: received_wal.has_record(one.member, one.segment.name, one.fork, run=run),
    "archive": lambda one, run: archive_facts.dump(run, one.segment, one.member["bin_dir"], 60),
}


@pytest.mark.parametrize("reader", READERS)
@pytest.mark.parametrize("failure", ['exec "$0" --limit=none', "kill -KILL $$"])
def test_a_failure_of_pg_waldump_is_an_error(crashed: Crashed, reader: str, failure: str) -> None:
    def run(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        return command.run(["sh", "-c", failure, *argv] if argv[0].endswith("pg_waldump") else argv, **more)

    assert READERS[reader](crashed, command.run)
    with pytest.raises(CommandFailed, match="pg_waldump cannot read"):
        READERS[reader](crashed, run)


def test_a_file_that_pg_receivewal_has_only_prepared_hides_no_wal(crashed: Crashed, tmp_path: Path) -> None:
    """pg_waldump ends at once if it meets such a file first. The order of a folder is by chance, so there are many."""
    shutil.copy(crashed.segment, tmp_path)
    for number in range(1, 20):
        with (tmp_path / f"{int(crashed.segment.name, 16) + number:024X}.partial").open("wb") as file:
            file.truncate(SIZE)
    source = received_wal.Source("receiver", tmp_path, crashed.member["bin_dir"])
    ahead = received_wal.measure(source, 1, crashed.fork, SIZE, run=command.run)
    assert ahead["end_lsn"] == received_wal.on_disk(crashed.member, None, run=command.run)["end_lsn"]
    assert ahead["end_lsn"] == lsn_text(lsn_number(crashed.fork) + ahead["ahead_bytes"])

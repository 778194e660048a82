# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""WAL that only pg_receivewal has: it is measured exactly, and the candidate gets the same bytes."""

from __future__ import annotations

import getpass
import json
import os
import random
import struct
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import history_rules, received_wal
from ansible_collections.fraiseql.resilience.plugins.modules import received_wal as module

SIZE = 64 * 1024
#: A segment whose first page has the address 0/20000.
SECOND = struct.pack("=8xQ", 2 * SIZE).ljust(SIZE, b"w")

#: The owner of the data. The user postgres could not reach the directories of a test that runs as root.
ME = getpass.getuser()


class Site:
    """A repository host with pg_receivewal, and a candidate.

    Segments are small, and each test defines the output of pg_waldump.
    """

    def __init__(self, folder: Path) -> None:
        self.directory, self.archive = folder / "received", folder / "repo"
        self.data = folder / "main"
        self.directory.mkdir()
        (self.data / "pg_wal").mkdir(parents=True)
        (self.directory / "receiver.json").write_text("{}", encoding="utf-8")
        self.repository = folder / "repository.json"
        self.member = folder / "member.json"
        self.member.write_text(
            json.dumps(
                {
                    "name": "pg-a2",
                    "data_dir": str(self.data),
                    "os_user": ME,
                    "bin_dir": "/pg",
                    "socket_dir": "/run",
                    "port": 5432,
                }
            )
        )
        self.receiver: dict[str, str] | None = {"name": "repo-a-receiver", "directory": str(self.directory)}
        self.dumps: dict[str, tuple[str, str]] = {}
        self.asked: list[list[str]] = []

    def run(self, argv: t.Sequence[str], **_more: t.Any) -> Completed:
        self.asked.append(sorted(path.name for path in Path(argv[1].removeprefix("--path=")).iterdir()))
        start = argv[-1].removeprefix("--start=")
        out, err = self.dumps.get(start, ("", f"pg_waldump: error: could not find a valid record after {start}"))
        return Completed(tuple(argv), 1 if err else 0, out, err, 0.0)

    def act(self, state: str, **more: t.Any) -> dict[str, t.Any]:
        self.repository.write_text(
            json.dumps(
                {
                    "receiver": self.receiver,
                    "bin_dir": "/pg",
                    "stanza": "lab",
                    "user": ME,
                    "repo1_path": str(self.archive),
                }
            )
        )
        descriptor = str(self.member if "standby" in more.values() or state == "delivered" else self.repository)
        given = {
            "state": state,
            "source": "receiver",
            "timeline": 3,
            "lsn": "0/20100",
            "max_bytes": 2**20,
            "packed": None,
            "require_lsn": None,
        }
        return module.act({**given, "descriptor": descriptor, **more}, False)

    def archived(self, name: str, more: str = "") -> None:
        folder = self.archive / "archive" / "lab" / "17-1" / name[:16]
        folder.mkdir(parents=True, exist_ok=True)
        (folder / f"{name}-{'a' * 40}.zst{more}").touch()


def record(lsn: str) -> str:
    return f"rmgr: Transaction len (rec/tot): 34/ 34, tx: 9, lsn: {lsn}, prev 0/20000, desc: COMMIT\n"


def ends_at(lsn: str, version: int = 17) -> str:
    what = "expected at least 24, got 0" if version >= 16 else "wanted 24, got 0"
    return f"pg_waldump: error: error in WAL record at 0/20028: invalid record length at {lsn}: {what}\n"


@pytest.fixture
def site(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Site:
    made = Site(tmp_path)
    monkeypatch.setattr(module, "run", made.run)
    monkeypatch.setattr(received_wal, "DELIVERED", tmp_path / "delivered")
    return made


def wal(before: int, used: int = SIZE) -> bytes:
    """The segment after the one with the number ``before``."""
    header = struct.pack("=8xQ", (before + 1) * SIZE)
    return (header + random.Random(before).randbytes(used - len(header))).ljust(SIZE, b"\0")


@pytest.mark.parametrize("version", [15, 17])
def test_extra_wal_of_the_receiver_is_measured_in_bytes(site: Site, version: int) -> None:
    (site.directory / "000000030000000000000002.partial").write_bytes(wal(1))
    site.dumps["0/20000"] = (record("0/20028") + record("0/20350"), ends_at("0/20378", version))
    found = site.act("measured")
    assert (found["ahead_bytes"], found["end_lsn"], found["require_lsn"]) == (0x278, "0/20378", "0/20351")
    assert "packed" not in found, "WAL is data, and a plain answer is shown"
    assert site.asked[-1] == ["000000030000000000000002"], "pg_waldump does not know .partial"


@pytest.mark.parametrize("lsn", ["0/20378", "0/20400", "0/30000"])
def test_a_candidate_with_all_wal_gets_nothing(site: Site, lsn: str) -> None:
    (site.directory / "000000030000000000000002.partial").write_bytes(wal(1))
    site.dumps["0/20000"] = (record("0/20350"), ends_at("0/20378"))
    found = site.act("taken", lsn=lsn)
    assert (found["ahead_bytes"], found["packed"]) == (0, "")
    assert "require_lsn" not in found


def test_only_taking_the_wal_marks_a_promotion(site: Site) -> None:
    assert [site.act(state)["changed"] for state in ("measured", "taken", "taken")] == [False, True, False]
    assert (site.directory / history_rules.PROMOTION_MARK.format(timeline=3)).exists()


def test_without_a_receiver_there_is_no_extra_wal(site: Site) -> None:
    site.receiver = None
    assert site.act("measured") == {"changed": False, "holder": None, "ahead_bytes": 0, "end_lsn": None}


def test_recycled_files_of_a_standby_are_not_copied(site: Site) -> None:
    """A standby renames old segments for later use. Their content does not belong to their names."""
    folder = site.data / "pg_wal"
    for number in (2, 3, 4):
        (folder / f"00000003000000000000000{number}").write_bytes(SECOND)
    site.dumps["0/20000"] = (record("0/20028") + record("0/20350"), ends_at("0/20378"))
    found = site.act("taken", source="standby")
    assert (found["holder"], found["ahead_bytes"], found["end_lsn"]) == ("pg-a2", 0x278, "0/20378")
    assert [piece["segment"] for piece in received_wal.unpacked(found["packed"])] == ["000000030000000000000002"]


def test_a_standby_cannot_make_the_candidate_write_a_huge_file(site: Site) -> None:
    """The user postgres of the standby can put any file into pg_wal. This one takes no space there."""
    name, size = "000000030000000000000001", 2**40
    with (site.data / "pg_wal" / name).open("wb") as file:
        file.truncate(size)
    site.dumps["100/0"] = (record("100/28"), ends_at("100/50"))
    assert site.act("taken", source="standby")["packed"] == ""
    with pytest.raises(InputError, match="has a size that PostgreSQL does not allow"):
        site.act("delivered", packed=received_wal.packed([{"segment": name, "offset": 0, "size": size, "data": ""}]))


def test_a_pipe_in_a_standbys_wal_does_not_block_a_failover(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    path = site.data / "pg_wal/000000030000000000000002"
    path.write_bytes(SECOND)
    site.dumps["0/20000"] = (record("0/20350"), ends_at("0/20378"))

    def replaced(argv: t.Sequence[str], **more: t.Any) -> Completed:
        if argv[0].endswith("pg_waldump"):
            path.unlink()
            os.mkfifo(path)
        return site.run(argv, **more)

    monkeypatch.setattr(module, "run", replaced)
    with pytest.raises(UnknownError, match="cannot be read: this is no regular file"):
        site.act("taken", source="standby")


def test_an_empty_receiver_has_no_extra_wal(site: Site) -> None:
    assert site.act("measured")["ahead_bytes"] == 0


def test_a_receiver_on_a_later_timeline_stops_the_failover(site: Site) -> None:
    (site.directory / "000000040000000000000002.partial").write_bytes(wal(1))
    with pytest.raises(UnknownError, match="has WAL of the newer timeline") as error:
        site.act("measured")
    assert error.value.changed is False


def test_older_timelines_do_not_count(site: Site) -> None:
    (site.directory / "000000020000000000000009").write_bytes(wal(1))
    assert site.act("measured")["ahead_bytes"] == 0


def test_a_full_segment_without_an_error_is_complete(site: Site) -> None:
    (site.directory / "000000030000000000000002").write_bytes(wal(1))
    site.dumps["0/20000"] = (record("0/2FFD0"), "")
    assert site.act("measured")["end_lsn"] == "0/30000"


def test_a_newest_segment_without_a_complete_record_does_not_count(site: Site) -> None:
    (site.directory / "000000030000000000000002").write_bytes(wal(1))
    (site.directory / "000000030000000000000003.partial").write_bytes(wal(2, 24))
    site.dumps["0/20000"] = (record("0/2FF00"), ends_at("0/2FFE0"))
    found = site.act("taken")
    assert found["end_lsn"] == "0/2FFE0"
    assert [piece["segment"] for piece in received_wal.unpacked(found["packed"])] == ["000000030000000000000002"]


def test_too_much_wal_is_refused_with_its_size(site: Site) -> None:
    (site.directory / "000000030000000000000002.partial").write_bytes(wal(1))
    site.dumps["0/20000"] = (record("0/2F350"), ends_at("0/2F378"))
    with pytest.raises(RefusedError, match="too much to copy") as error:
        site.act("measured", max_bytes=1000)
    assert error.value.given == "65536 bytes" and error.value.next_step


def test_wal_that_the_repository_has_is_not_copied(site: Site) -> None:
    (site.directory / "000000030000000000000002").write_bytes(wal(1))
    (site.directory / "000000030000000000000003.partial").write_bytes(wal(2))
    site.archived("000000030000000000000002")
    site.dumps["0/30000"] = (record("0/30350"), ends_at("0/30378"))
    found = site.act("taken")
    assert [piece["segment"] for piece in received_wal.unpacked(found["packed"])] == ["000000030000000000000003"]
    assert found["ahead_bytes"] == 0x10278


def test_a_partial_segment_of_the_lost_primary_is_copied(site: Site) -> None:
    (site.directory / "000000030000000000000002").write_bytes(wal(1))
    (site.directory / "000000030000000000000003.partial").write_bytes(wal(2))
    site.archived("000000030000000000000002", ".pgbackrest.tmp")
    site.dumps["0/30000"] = (record("0/30350"), ends_at("0/30378"))
    carried = [piece["segment"] for piece in received_wal.unpacked(site.act("taken")["packed"])]
    assert carried == ["000000030000000000000002", "000000030000000000000003"]


def test_wal_before_a_gap_comes_from_the_repository(site: Site) -> None:
    (site.directory / "000000030000000000000002").write_bytes(wal(1))
    (site.directory / "000000030000000000000004.partial").write_bytes(wal(3))
    site.dumps["0/40000"] = (record("0/40350"), ends_at("0/40378"))
    assert [piece["segment"] for piece in received_wal.unpacked(site.act("taken")["packed"])] == [
        "000000030000000000000004"
    ]


@pytest.mark.parametrize("lsn", ["0/20000", "0/20001", "0/21FFF", "0/22000", "0/2FFFF", "0/30000"])
def test_the_candidate_gets_exactly_the_receivers_bytes(site: Site, lsn: str) -> None:
    """The candidate has its own WAL up to ``lsn``, and other bytes after it."""
    have = lsn_number(lsn)
    whole, newest = wal(1), wal(2, 9000)
    (site.directory / "000000030000000000000002").write_bytes(whole)
    (site.directory / "000000030000000000000003.partial").write_bytes(newest)
    site.dumps["0/30000"] = (record("0/32300"), ends_at("0/32328"))
    own = whole[: have - 0x20000] + b"\xee" * (0x30000 - have)
    (site.data / "pg_wal" / "000000030000000000000002").write_bytes(own)

    packed = site.act("taken", lsn=lsn)["packed"]
    laid = site.act("delivered", packed=packed)

    assert laid["changed"] is True
    for name in laid["segments"]:
        expected = whole if name.endswith("2") else newest
        assert (received_wal.DELIVERED / name).read_bytes() == expected
    assert laid["segments"][-1] == "000000030000000000000003"
    assert not list(received_wal.DELIVERED.glob("*.unfinished"))
    assert site.act("delivered", packed=packed) == {"changed": False, "segments": [], "require_lsn": None}


def test_after_an_interrupted_run_recovery_must_still_reach_the_receivers_end(
    site: Site, systemd: list[list[str]], monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(module, "run", site.run)
    (site.directory / "000000030000000000000002.partial").write_bytes(wal(1))
    site.dumps["0/20000"] = (record("0/20350"), ends_at("0/20378"))
    first = site.act("taken", lsn="0/20000")
    required = {"packed": first["packed"], "require_lsn": first["require_lsn"]}
    assert site.act("delivered", **required)["changed"] is True
    assert site.act("delivered", **required)["changed"] is False
    monkeypatch.setattr(module, "run", lambda *_words, **_more: None)
    site.act("set_aside")

    monkeypatch.setattr(module, "run", site.run)
    second = site.act("taken", lsn="0/20000")
    assert (second["packed"], second.get("require_lsn")) == ("", None), "the receiver began anew"
    laid = site.act("delivered", packed=second["packed"])
    assert (laid["changed"], laid["require_lsn"]) == (False, "0/20351")
    assert (received_wal.DELIVERED / "000000030000000000000002").read_bytes()[:8192] == wal(1)[:8192]
    received_wal.forget_demand()
    assert site.act("delivered", packed="")["require_lsn"] is None


def test_the_later_one_of_two_required_positions_counts(site: Site) -> None:
    assert [site.act("delivered", require_lsn=lsn)["require_lsn"] for lsn in ("0/9", "0/10", "0/F", None)] == [
        "0/9", "0/10", "0/10", "0/10",
    ]  # fmt: skip


@pytest.mark.parametrize("text", ["", "[]", "{}", '{"require_lsn": "rubbish"}', '{"require_lsn": 5}'])
def test_an_unreadable_required_position_is_an_error(site: Site, text: str) -> None:
    received_wal.DELIVERED.mkdir()
    (received_wal.DELIVERED / received_wal.REQUIRED).write_text(text, encoding="utf-8")
    with pytest.raises(UnknownError, match="could not read the LSN that recovery must reach") as error:
        site.act("delivered")
    assert error.value.next_step


def test_check_mode_delivers_nothing(site: Site) -> None:
    piece = {"segment": "000000030000000000000003", "offset": 0, "size": SIZE, "data": ""}
    piece["data"] = received_wal.base64.b64encode(received_wal.zlib.compress(wal(1))).decode()
    member = {"name": "pg-a2", "data_dir": str(site.data), "os_user": ME}
    assert received_wal.deliver(member, [piece], check_mode=True) == ["000000030000000000000003"]
    assert received_wal.demand("0/30378", 3, ME, check_mode=True) == "0/30378"
    assert not received_wal.DELIVERED.exists()


def test_a_candidate_with_missing_earlier_wal_is_unknown(site: Site) -> None:
    piece = {
        "segment": "000000030000000000000002", "offset": 8192, "size": SIZE, "data": "eJwDAAAAAAE=",
        "origin": "/wal/000000030000000000000002.partial on the repository host",
    }  # fmt: skip
    with pytest.raises(UnknownError, match="received only the end of WAL segment 000000030000000000000002") as error:
        site.act("delivered", packed=received_wal.packed([piece]))
    assert f"copy {piece['origin']} to {site.data}/pg_wal/000000030000000000000002 on pg-a2" in str(
        error.value.next_step
    )
    assert not received_wal.DELIVERED.exists()


@pytest.mark.parametrize("name", ["../../etc/passwd", "00000003.history", "000000030000000000000002.partial"])
def test_only_wal_segments_are_delivered(site: Site, name: str) -> None:
    with pytest.raises(InputError, match="a file that is not a WAL segment"):
        site.act("delivered", packed=received_wal.packed([{"segment": name, "offset": 0, "size": SIZE, "data": ""}]))


@pytest.mark.parametrize("text", ["rubbish", "e30", "bm90IGpzb24="])
def test_data_that_do_not_come_from_a_receiver_are_refused(site: Site, text: str) -> None:
    with pytest.raises(InputError, match="the value of the option 'packed' does not contain WAL"):
        site.act("delivered", packed=text)


def test_a_host_without_a_repository_is_refused(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="not set up as a repository host"):
        received_wal.describe(str(tmp_path / "repository.json"))


@pytest.fixture
def systemd(site: Site, monkeypatch: pytest.MonkeyPatch) -> list[list[str]]:
    """Record the commands for systemd. The repository's user is the user who runs the tests."""
    told: list[list[str]] = []
    monkeypatch.setattr(module, "run", lambda argv, **_more: told.append(list(argv)))
    assert site.receiver is not None
    site.receiver["unit"] = "receiver.service"
    return told


def test_the_receivers_wal_is_kept_in_another_folder_before_a_new_start(site: Site, systemd: list[list[str]]) -> None:
    (site.directory / "000000030000000000000002.partial").write_bytes(b"acknowledged")
    done = site.act("set_aside")
    assert done["changed"] is True
    assert (Path(done["kept"]) / "000000030000000000000002.partial").read_bytes() == b"acknowledged"
    assert list(site.directory.iterdir()) == []
    assert [argv[1] for argv in systemd] == ["stop", "start"]


def test_an_empty_receiver_keeps_nothing(site: Site, systemd: list[list[str]]) -> None:
    """For example, a run was killed after it had moved the folder and before it created a new one."""
    (site.directory / "receiver.json").unlink()
    site.directory.rmdir()
    assert site.act("set_aside") == {"changed": False, "kept": None}
    assert site.directory.is_dir()
    assert [argv[1] for argv in systemd] == ["stop", "start"]


class Units:
    """Simulates the receiver's unit. ``stubborn``: it does not stop."""

    def __init__(self, active: str, *, stubborn: bool = False) -> None:
        self.active, self.stubborn = active, stubborn
        self.told: list[str] = []

    def __call__(self, argv: t.Sequence[str], **_more: t.Any) -> Completed:
        self.told.append(" ".join(argv))
        if list(argv[:2]) == ["systemctl", "stop"] and argv[2] == "receiver.service" and not self.stubborn:
            self.active = "inactive"
        return Completed(tuple(argv), 0, f"{self.active}\n", "", 0.0)


def act_on(site: Site, units: Units, monkeypatch: pytest.MonkeyPatch, state: str) -> dict[str, t.Any]:
    monkeypatch.setattr(module, "run", units)
    assert site.receiver is not None
    site.receiver["unit"] = "receiver.service"
    return site.act(state, seconds=60)


def test_a_receiver_is_detached_only_after_its_return_is_scheduled(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    units = Units("active")
    assert act_on(site, units, monkeypatch, "detached") == {"changed": True}
    returns = next(number for number, told in enumerate(units.told) if "--on-active=60" in told)
    assert returns < units.told.index("systemctl stop receiver.service")
    assert act_on(site, units, monkeypatch, "detached") == {"changed": False}


@pytest.mark.parametrize("found", ["inactive", "activating"])
def test_a_receiver_that_a_killed_run_stopped_gets_the_full_time_again(
    site: Site, monkeypatch: pytest.MonkeyPatch, found: str
) -> None:
    """Its timer may be missing, or may start the receiver during the fence of the old primary."""
    units = Units(found)
    assert act_on(site, units, monkeypatch, "detached") == {"changed": found != "inactive"}
    [returns] = [number for number, told in enumerate(units.told) if "--on-active=60" in told]
    assert units.told.index("systemctl stop resilience-receiver-back.timer") < returns
    assert returns < units.told.index("systemctl stop receiver.service")


def test_a_receiver_that_does_not_stop_is_not_detached(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    with pytest.raises(UnknownError, match="did not stop"):
        act_on(site, Units("active", stubborn=True), monkeypatch, "detached")


def test_attaching_a_receiver_removes_its_timer(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    units = Units("inactive")
    assert act_on(site, units, monkeypatch, "attached") == {"changed": True}
    assert units.told[1:] == [
        "systemctl start --no-block receiver.service",
        "systemctl stop resilience-receiver-back.timer",
    ]
    assert act_on(site, Units("active"), monkeypatch, "attached") == {"changed": False}


@pytest.mark.parametrize(
    ("state", "active", "done"),
    [("refused", "active", "keeps"), ("searching", "inactive", "starts"), ("streaming", "active", "nothing")],
)
def test_the_repair_of_a_receiver_depends_on_its_problem(
    site: Site, monkeypatch: pytest.MonkeyPatch, state: str, active: str, done: str
) -> None:
    (site.directory / "000000030000000000000002.partial").write_bytes(b"acknowledged")
    (site.directory / "receiver.json").write_text(json.dumps({"state": state}), encoding="utf-8")
    units = Units(active)
    answer = act_on(site, units, monkeypatch, "repaired")
    assert answer["changed"] is (done != "nothing")
    assert (answer["kept"] is not None) is (done == "keeps")
    assert ("systemctl start --no-block receiver.service" in units.told) is (done != "nothing")

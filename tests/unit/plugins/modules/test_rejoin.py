# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a member rejoins: the order of the commands, the state after a kill, and the kept data."""

from __future__ import annotations

import contextlib
import json
import os
import struct
import sys
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    CommandTimedOut,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    demotion,
    diverged,
    fencing,
    history_rules,
    rejoin,
    restore,
    server_log,
    standby_backup,
)
from ansible_collections.fraiseql.resilience.plugins.modules import rejoin as module

CONTROL = """\
Database system identifier:           77
Database cluster state:               {state}
Latest checkpoint location:           {checkpoint}
Latest checkpoint's TimeLineID:       1
Minimum recovery ending location:     {minimum}
Min recovery ending loc's timeline:   0
max_prepared_xacts setting:           0
Bytes per WAL segment:                16777216
Data page checksum version:           1
"""
HISTORY = "1\t0/5000148\tno recovery target specified\n"


class Host:
    """Simulates the commands of a member's host, and records them in order."""

    def __init__(self, folder: Path) -> None:
        self.data = folder / "main"
        for part in ("global", "pg_wal"):
            (self.data / part).mkdir(parents=True)
        (self.data / "global" / "pg_control").touch()
        self.member = {
            "name": "pg-a1", "bin_dir": "/pg", "data_dir": str(self.data), "config_dir": "/etc/pg", "stanza": "lab",
            "unit": "postgresql@17-main.service", "socket_dir": "/run/pg", "port": 5432, "os_user": "postgres",
            "peers": [
                {"name": "pg-a1", "address": "a1", "port": 5432},
                {"name": "pg-a2", "address": "a2", "port": 5432},
            ],
        }  # fmt: skip
        self.descriptor = folder / "member.json"
        self.descriptor.write_text(json.dumps(self.member), encoding="utf-8")
        self.control = CONTROL.format(state="shut down", checkpoint="0/5000148", minimum="0/0")
        self.done: list[str] = []
        self.asked_primary: list[str] = []
        #: The answer of the local server once it runs, or None if it does not run.
        self.server: str | None = None
        self.after_start: str | None = "true|true|2|0/7000000"
        self.rewind_fails = False
        self.restore_helps = True
        self.told = ""
        self.last_record = ""
        self.slot = "physical|0/6000000|1"
        self.wal_status = "reserved"
        self.slot_changes: list[str] = []
        self.reading_fails = False
        self.log = folder / "log"
        #: What the server logs at its start.
        self.logged = ""
        self.paused = False

    def unit(self, verb: str) -> str:
        if verb == "show":
            return f"ActiveState={'failed' if self.server is None else 'active'}\nJob=\n"
        assert (self.data / "standby.signal").exists()
        self.done.append("started as standby")
        self.server = self.after_start
        with self.log.open("a", encoding="utf-8") as log:
            log.write(self.logged)
        return ""

    def read(self, program: str, argv: t.Sequence[str], stdin: str) -> str:
        """Return the commands that read the WAL of this member, and their output."""
        if program == "systemctl" and argv[-1] == self.member["unit"]:
            return self.unit(argv[1])
        if program == "systemctl":
            assert list(argv[1:]) == ["stop", "resilience-diverged.service"]
            return ""
        if program == "systemd-run":
            assert "listen_addresses=" in argv and "archive_mode=off" in argv
            assert not (self.data / "standby.signal").exists()
            assert not (self.data / "postmaster.pid").exists()
            self.done.append("read")
            if self.reading_fails:
                raise CommandFailed("systemd-run ended with exit code 1", argv=argv, rc=1)
            return ""
        if program == "pg_waldump":
            return self.told if "--rmgr" in " ".join(argv) else self.told or self.last_record
        if "pg_database" in argv[-1]:
            return '{"5": "orders", "1": "template1"}'
        if "FROM pg_authid" in stdin:
            return "{}"
        if "has_database_privilege" in stdin or "ROLE" in stdin:
            return "[]"
        if "pg_relation_filenode" in stdin:
            assert "'{16384}'" in stdin
            return '{"16384": ["public", "t\'s", "t.n", null]}'
        assert "resilience_reader" in argv
        assert 'FROM ONLY "public"."t\'s" t WHERE' in stdin and "'{740,741}'" in stdin
        return '{"row": 1}\n{"row": "\u2028"}\n'

    def replicate(self, command: str) -> str:
        """Return the primary's answers in the replication protocol."""
        if command == "IDENTIFY_SYSTEM":
            self.asked_primary.append(command)
            return "77|2|0/7000000|"
        if command.startswith("TIMELINE_HISTORY"):
            return f"00000002.history|{HISTORY}"
        assert '_REPLICATION_SLOT "pg_a1"' in command
        if command.startswith("READ"):
            return self.slot
        self.slot_changes.append(command.split("_", maxsplit=1)[0])
        return ""

    def run(self, argv: t.Sequence[str], **more: t.Any) -> Completed:
        program, command = Path(argv[0]).name, argv[-1]
        answer = ""
        if program in ("systemctl", "systemd-run", "pg_waldump") or diverged.SOCKET in argv:
            answer = self.read(program, argv, str(more.get("stdin")))
        elif program in ("pg_controldata", "postgres"):
            answer = self.control if program == "pg_controldata" else "on"
        elif program == "psql" and "replication='true'" in argv[-3]:
            answer = self.replicate(command)
        elif program == "psql" and command == "CHECKPOINT":
            self.done.append("checkpoint")
        elif program == "psql" and "wal_status" in command:
            answer = self.wal_status
        elif program == "psql":
            if self.server is None:
                raise CommandFailed("psql ended with exit code 2", argv=argv, rc=2)
            answer = f"0/5000148|{str(self.paused).lower()}" if command == rejoin.REPLAY else self.server
        elif program == "pg_rewind":
            assert more["user"] == "postgres"
            assert not (self.data / "standby.signal").exists()
            assert not (self.data / "postmaster.pid").exists()
            assert rejoin.read_state() == {"begun": "rewind"}
            self.done.append("rewind")
            if self.rewind_fails:
                raise CommandFailed("pg_rewind ended with exit code 1", argv=argv, rc=1, stderr="no such file")
        else:
            raise AssertionError(f"unexpected: {argv}")
        return Completed(tuple(argv), 0, answer, "", 0.0)

    def given(self, **more: t.Any) -> dict[str, t.Any]:
        return {
            "primary": "pg-a2", "user": "resilience_replicator", "keep_diverged": True, "stop_timeout": 1.0,
            "rewind_timeout": 1.0, "restore_timeout": 1.0, "follow_timeout": 0.0, "descriptor": str(self.descriptor),
            "accept_loss": None, "restore": "if_needed", **more,
        }  # fmt: skip

    def replayed_up_to_the_fork(self, state: str = "shut down in recovery") -> None:
        self.control = CONTROL.format(state=state, checkpoint="0/40000D0", minimum="0/5000148")
        self.segment("000000010000000000000005")
        self.told, self.last_record = "", "lsn: 0/5000110, prev"

    def segment(self, name: str, *, ahead: bool = False) -> None:
        """Return a segment with its own WAL, or one that was created early from an old segment."""
        start = (int(name[8:16], 16) << 32) + int(name[16:24], 16) * 2**24
        page = struct.pack("=HHIQ", 0xD116, 0, 1, 2**24 if ahead else start)
        with (self.data / "pg_wal" / name).open("wb") as file:
            file.write(page)
            file.truncate(2**24)


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    made = Host(tmp_path)

    def fence(_member: t.Any, _timeout: float, *, check_mode: bool, run: t.Any) -> tuple[bool, str]:
        assert not check_mode
        made.done.append("masked")
        made.server = None
        return True, "masked"

    def unfence(_member: t.Any, *, check_mode: bool, run: t.Any) -> tuple[bool, str]:
        assert not check_mode
        made.done.append("unmasked")
        return True, "unmasked"

    def restored(_place: t.Any, request: restore.Request, *_more: t.Any) -> dict[str, t.Any]:
        assert request.type == "standby"
        assert (request.delta, request.keep) == (True, False)
        assert rejoin.read_state() == {"begun": "restore"}
        made.done.append("restored")
        if made.restore_helps:
            made.after_start = "true|true|2|0/7000000"
        return {}

    monkeypatch.setattr(fencing, "by_host", fence)
    monkeypatch.setattr(fencing, "undo_host", unfence)
    monkeypatch.setattr(demotion, "start_as_standby", lambda *_given, **_more: False)
    monkeypatch.setattr(demotion, "prepare", lambda _member: (made.data / "standby.signal").touch())
    monkeypatch.setattr(server_log, "path_of", lambda _member: str(made.log))
    monkeypatch.setattr(standby_backup, "chosen", lambda _member, request, _source, run: request)
    monkeypatch.setattr(restore, "restore", restored)
    monkeypatch.setattr(restore, "STATE", tmp_path / "restore.json")
    monkeypatch.setattr(rejoin, "STATE", tmp_path / "rejoin.json")
    monkeypatch.setattr(diverged, "FOLDER", tmp_path / "diverged")
    monkeypatch.setattr(diverged, "LOGINS", tmp_path / "logins")
    # The files of this simulated host belong to the user of the test.
    monkeypatch.setattr(diverged.owned_files, "as_user", contextlib.nullcontext)
    monkeypatch.setattr(module, "run", made.run)
    return made


def test_a_diverged_primary_is_rewound_while_its_unit_is_masked(host: Host) -> None:
    answer = module.act(host.given(), check_mode=False)
    assert host.done == ["masked", "checkpoint", "rewind", "unmasked", "started as standby"]
    assert (answer["changed"], answer["method"], answer["fork_lsn"]) == (True, "rewind", "0/5000148")
    assert (host.data / "standby.signal").exists(), "it could start as a primary"
    assert rejoin.read_state() == {}


@pytest.mark.parametrize(
    ("slot", "changes"), [("physical|0/6000000|1", []), ("physical||", ["DROP", "CREATE"]), ("||", ["CREATE"])]
)
def test_a_slot_that_lost_its_wal_is_replaced(host: Host, slot: str, changes: list[str]) -> None:
    host.slot = slot
    module.act(host.given(), check_mode=False)
    assert host.slot_changes == changes


def test_a_slot_that_was_idle_for_too_long_is_replaced(host: Host) -> None:
    host.wal_status = "lost"
    module.act(host.given(), check_mode=False)
    assert host.slot_changes == ["DROP", "CREATE"]


def test_a_busy_primary_is_asked_again(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(rejoin, "POLL_SECONDS", 0.01)
    busy = [True]

    def run(argv: t.Sequence[str], **more: t.Any) -> Completed:
        if argv[-1] == "IDENTIFY_SYSTEM" and "started as standby" in host.done and busy:
            busy.clear()
            raise CommandTimedOut("psql gave no answer within 5 s and was killed", argv=argv)
        return host.run(argv, **more)

    monkeypatch.setattr(module, "run", run)
    assert module.act(host.given(follow_timeout=30.0), check_mode=False)["method"] == "rewind"
    assert not busy and "restored" not in host.done


@pytest.mark.parametrize("wanted", ["CHECKPOINT", 'READ_REPLICATION_SLOT "pg_a1"'])
def test_a_busy_primary_is_no_reason_for_a_restore(host: Host, monkeypatch: pytest.MonkeyPatch, wanted: str) -> None:
    monkeypatch.setattr(rejoin, "POLL_SECONDS", 0.01)
    busy = [CommandFailed("psql ended with exit code 2", rc=2), CommandTimedOut("psql gave no answer within 5 s")]

    def run(argv: t.Sequence[str], **more: t.Any) -> Completed:
        if argv[-1] == wanted and busy:
            raise busy.pop()
        return host.run(argv, **more)

    monkeypatch.setattr(module, "run", run)
    assert module.act(host.given(follow_timeout=30.0), check_mode=False)["method"] == "rewind"
    assert not busy and "restored" not in host.done


def test_wal_that_only_this_member_has_is_saved_before_the_rewind(host: Host) -> None:
    host.segment("000000010000000000000004")
    host.segment("000000010000000000000005")
    host.segment("000000010000000000000006")
    host.segment("000000010000000000000007", ahead=True)
    kept = Path(module.act(host.given(), check_mode=False)["kept"])
    assert sorted(path.name for path in kept.iterdir()) == ["diverged.json", "rows.jsonl", "wal"]
    assert sorted(path.name for path in (kept / "wal").iterdir()) == [
        "000000010000000000000005", "000000010000000000000006",
    ]  # fmt: skip
    about = json.loads((kept / "diverged.json").read_text(encoding="utf-8"))
    assert (about["fork_lsn"], about["control"]["checkpoint_lsn"]) == ("0/5000148", "0/5000148")
    assert (about["transactions"], about["rows"]) == (0, 0)
    assert "read" not in host.done, "there was nothing to read"


TOLD = """\
rmgr: Heap  len (rec/tot): 61/61, tx: 740, lsn: 0/5000150, prev 0/5000148, desc: INSERT off: 2, flags: 0x00, \
blkref #0: rel 1663/5/16384 blk 0
rmgr: Transaction len (rec/tot): 50/50, tx: 740, lsn: 0/5000190, prev 0/5000150, \
desc: COMMIT 2026-11-23 15:37:27.703421 UTC; subxacts: 741
"""


def test_rows_that_only_this_member_has_are_saved_while_its_unit_is_masked(host: Host) -> None:
    host.segment("000000010000000000000005")
    host.told = TOLD
    answer = module.act(host.given(), check_mode=False)
    assert host.done == ["masked", "read", "checkpoint", "rewind", "unmasked", "started as standby"]
    assert (answer["kept_transactions"], answer["kept_rows"]) == (1, 2)
    kept = Path(answer["kept"])
    assert (kept / "rows.jsonl").read_text(encoding="utf-8") == '{"row": 1}\n{"row": "\u2028"}\n'
    about = json.loads((kept / "diverged.json").read_text(encoding="utf-8"))
    assert about["tables"] == {"orders.public.t's": {"inserted": 1}}
    assert about["last_commit"] == "2026-11-23 15:37:27.703421 UTC"


@pytest.mark.parametrize("keep", [True, False])
@pytest.mark.parametrize(
    ("node", "running", "waited"), [(16384, "; 1 xacts: 740", True), (16384, "", False), (2619, "", True)]
)
def test_a_commit_that_has_ended_has_not_waited(host: Host, keep: bool, node: int, running: str, waited: bool) -> None:
    host.segment("000000010000000000000005")
    listed = f"rmgr: Standby len: 50, tx: 0, lsn: 0/50001D0, prev 0/5000190, desc: RUNNING_XACTS nextXid 742{running}"
    host.told = TOLD.replace("16384", str(node)) + listed
    assert module.act(host.given(keep_diverged=keep and node == 16384), check_mode=False)["waited"] is waited


@pytest.mark.parametrize("waited", [True, False])
def test_a_later_run_keeps_what_the_first_one_has_read_about_the_wait(
    host: Host, monkeypatch: pytest.MonkeyPatch, waited: bool
) -> None:
    host.segment("000000010000000000000005")
    ended = f"{TOLD}rmgr: Standby len: 50, tx: 0, lsn: 0/50001D0, prev 0/5000190, desc: RUNNING_XACTS nextXid 742"
    host.told, later = (TOLD, ended) if waited else (ended, TOLD)
    with monkeypatch.context() as killed, pytest.raises(SystemExit):
        killed.setattr(rejoin, "_rewind", lambda *_given: sys.exit())
        module.act(host.given(), check_mode=False)
    host.told = later
    assert module.act(host.given(keep_diverged=False), check_mode=False)["waited"] is waited


def test_no_server_is_started_for_commits_that_only_changed_statistics(host: Host) -> None:
    """That server writes commits of its own, which a second run would count as lost."""
    host.segment("000000010000000000000005")
    host.told = TOLD.replace("16384", "2619")
    assert module.act(host.given(), check_mode=False)["kept_changes"] is False
    assert "read" not in host.done


def test_wal_that_begins_after_the_fork_proves_no_wait(host: Host) -> None:
    host.segment("000000010000000000000006")
    host.told = TOLD
    assert module.act(host.given(), check_mode=False)["waited"] is False


def test_a_commit_whose_rows_were_written_before_the_fork_is_a_change(host: Host) -> None:
    host.segment("000000010000000000000005")
    host.told = TOLD.splitlines()[1]
    assert module.act(host.given(), check_mode=False)["kept_changes"] is True


def test_the_run_that_completes_a_rejoin_reports_the_rows_of_the_failed_one(host: Host) -> None:
    host.segment("000000010000000000000005")
    host.told, host.after_start = TOLD, None
    with pytest.raises(UnknownError, match="2 rows that only it had are in"):
        module.act(host.given(), check_mode=False)
    host.replayed_up_to_the_fork()
    host.after_start = "true|true|2|0/7000000"
    assert module.act(host.given(), check_mode=False)["kept_rows"] == 2
    # The member streams now, but the playbook is killed before it signs its verdict.
    assert [one["kept_rows"] for one in rejoin.unreported()] == [2]


def test_the_process_id_of_a_killed_server_may_belong_to_another_process(host: Host) -> None:
    (host.data / "postmaster.pid").write_text(f"{os.getpid()}\n{host.data}\n", encoding="utf-8")
    host.segment("000000010000000000000005")
    host.told = TOLD
    assert module.act(host.given(), check_mode=False)["kept_rows"] == 2
    assert host.done == ["masked", "read", "checkpoint", "rewind", "unmasked", "started as standby"]


def test_a_record_at_the_border_of_two_parts_is_read(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    """pg_waldump only returns records that begin and end within a part."""
    monkeypatch.setattr(diverged, "WINDOW_BYTES", 100)
    line = "rmgr: Transaction len (rec/tot): 60/60, tx: {0}, lsn: 0/{1:X}, prev 0/0, desc: COMMIT x"
    records = [(number, 0x5000148 + number * 60) for number in range(1, 40)]

    def waldump(argv: t.Sequence[str], **_more: t.Any) -> Completed:
        end, begin = (int(word.rpartition("/")[2], 16) for word in argv if word.startswith(("--start=", "--end=")))
        lines = [line.format(*one) for one in records if begin <= one[1] and one[1] + 60 <= end]
        return Completed(tuple(argv), 0, "\n".join(lines), "", 0.0)

    monkeypatch.setattr(diverged, "stretches", lambda *_given: [(1, 0x5000148, 0x5000148 + 41 * 60)])
    found = diverged.told(host.member, "0/5000148", [], 2**24, run=waldump).written
    assert sorted(found.committed) == list(range(1, 40))


def test_each_timeline_is_read_up_to_the_segment_with_its_fork() -> None:
    names = [f"00000001000000000000000{number}" for number in (4, 5, 6)]
    newer = [f"00000002000000000000000{number}" for number in (6, 7)]
    first, border, last = 0x5000148, 0x6000000, 0x8000000
    assert diverged.stretches(first, [*names, *newer], 2**24) == [(1, first, border), (2, border, last)]
    assert diverged.stretches(0x6000200, [names[2], f"{names[2]}.partial", *newer], 2**24) == [(2, 0x6000200, last)]


def test_a_missing_segment_hides_commits_but_not_the_rows_of_the_others(host: Host) -> None:
    host.segment("000000010000000000000005")
    host.segment("000000010000000000000007")
    host.told = TOLD
    answer = module.act(host.given(), check_mode=False)
    assert (answer["kept_rows"], answer["waited"]) == (2, False)
    assert answer["uncounted"] == "its WAL before 0/7000000 is missing"


def test_data_with_unreadable_rows_are_not_overwritten(host: Host) -> None:
    host.segment("000000010000000000000005")
    host.told, host.reading_fails = TOLD, True
    with pytest.raises(UnknownError, match="could not read the rows that only pg-a") as error:
        module.act(host.given(), check_mode=False)
    assert error.value.next_variables is None, "a copied command would give these rows up"
    assert host.done == ["masked", "read"]


def test_wal_that_cannot_be_read_is_no_proof_that_nothing_was_committed(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    def run(argv: t.Sequence[str], **more: t.Any) -> Completed:
        if argv[0].endswith("pg_waldump"):
            return Completed(tuple(argv), 1, "", "pg_waldump: error: could not read from file: Input/output error", 0.0)
        return host.run(argv, **more)

    monkeypatch.setattr(module, "run", run)
    host.segment("000000010000000000000005")
    with pytest.raises(UnknownError, match=r"could not read the rows .* Input/output error"):
        module.act(host.given(), check_mode=False)
    assert host.done == ["masked"]
    given_up = module.act(host.given(keep_diverged=False), check_mode=False)
    check = history_rules.set_aside([{**given_up, "name": "pg-a1"}], [], {}, "", [])
    assert check.verdict == "unknown" and "maybe more, because pg_waldump cannot read" in check.reason


@pytest.mark.parametrize("segments", [[], ["000000010000000000000005"], ["000000010000000000000006.partial"]])
def test_a_member_that_has_lost_the_end_of_its_wal_keeps_its_data_until_a_person_decides(
    host: Host, segments: list[str]
) -> None:
    host.control = CONTROL.format(state="in production", checkpoint="0/6000028", minimum="0/0")
    for name in segments:
        host.segment(name)
    with pytest.raises(UnknownError, match="its WAL ends before 0/6000028"):
        module.act(host.given(), check_mode=False)
    assert host.done == ["masked"]
    given_up = module.act(host.given(keep_diverged=False), check_mode=False)
    assert history_rules.set_aside([{**given_up, "name": "pg-a1"}], [], {}, "", []).verdict == "unknown"


@pytest.mark.parametrize("started", [False, True])
def test_the_control_file_of_a_copy_proves_no_wal(host: Host, started: bool) -> None:
    host.control = CONTROL.format(state="in archive recovery", checkpoint="0/4000028", minimum="0/6000028")
    (host.data / ("backup_label.old" if started else "backup_label")).touch()
    host.control += f"Backup start location:                {'0/4000028' if started else '0/0'}\n"
    assert module.act(host.given(), check_mode=False)["kept_changes"] is False


def test_wal_that_a_failed_start_has_fetched_does_not_hide_the_own_commits(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    def run(argv: t.Sequence[str], **more: t.Any) -> Completed:
        host.told = TOLD if "--timeline=1" in argv else ""
        return host.run(argv, **more)

    monkeypatch.setattr(module, "run", run)
    host.control = CONTROL.format(state="in archive recovery", checkpoint="0/4000028", minimum="0/50001D0")
    (host.data / "pg_wal" / "00000002.history").write_text(HISTORY, encoding="utf-8")
    host.segment("000000010000000000000005")
    host.segment("000000020000000000000005")
    assert module.act(host.given(), check_mode=False)["kept_rows"] == 2


def test_without_space_for_that_wal_the_rejoin_is_refused_before_any_change(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    host.segment("000000010000000000000006")
    monkeypatch.setattr(diverged.shutil, "disk_usage", lambda _path: type("Usage", (), {"free": 1})())
    with pytest.raises(RefusedError, match="no room"):
        module.act(host.given(), check_mode=False)
    assert host.done == []


def test_wal_is_not_saved_if_the_operator_gives_it_up(host: Host) -> None:
    host.segment("000000010000000000000006")
    assert module.act(host.given(keep_diverged=False), check_mode=False)["kept"] is None


def test_a_member_that_cannot_be_rewound_is_restored_with_the_reason(host: Host) -> None:
    host.rewind_fails = True
    answer = module.act(host.given(), check_mode=False)
    assert host.done == [
        "masked", "checkpoint", "rewind", "masked", "restored", "unmasked", "started as standby",
    ]  # fmt: skip
    assert answer["method"] == "restore"
    assert "no such file" in answer["tried"][0]


def test_an_interrupted_rewind_is_followed_by_a_restore(host: Host) -> None:
    rejoin.STATE.write_text('{"begun": "rewind"}', encoding="utf-8")
    host.segment("000000010000000000000006")
    answer = module.act(host.given(), check_mode=False)
    assert host.done == ["masked", "restored", "unmasked", "started as standby"]
    assert (answer["method"], answer["kept"]) == ("restore", None)
    assert rejoin.read_state() == {}


def test_an_interrupted_restore_is_recognised_by_its_missing_control_file(host: Host) -> None:
    rejoin.STATE.write_text('{"begun": "restore"}', encoding="utf-8")
    host.control = CONTROL.format(state="shut down", checkpoint="0/50000D0", minimum="0/0")
    assert module.act(host.given(), check_mode=True)["method"] == "start"
    (host.data / "global" / "pg_control").unlink()
    assert module.act(host.given(), check_mode=True)["method"] == "restore"


def test_a_damaged_control_file_is_not_taken_for_that_of_another_cluster(host: Host) -> None:
    host.control = "WARNING: Calculated CRC checksum does not match\n" + host.control.replace("77", "158407")
    with pytest.raises(UnknownError) as error:
        module.act(host.given(), check_mode=True)
    assert f"{host.data}.unreadable" in error.value.as_result()["msg"]


def test_a_crash_just_after_a_promotion_is_recognised_as_a_primarys(host: Host) -> None:
    """The control file contains the end of the recovery until the first checkpoint."""
    host.replayed_up_to_the_fork("in production")
    assert module.act(host.given(), check_mode=True)["method"] == "rewind"
    host.replayed_up_to_the_fork("in archive recovery")
    assert module.act(host.given(), check_mode=True)["method"] == "start"


def test_a_member_without_extra_wal_is_only_started(host: Host) -> None:
    host.control = CONTROL.format(state="shut down", checkpoint="0/50000D0", minimum="0/0")
    answer = module.act(host.given(), check_mode=False)
    assert host.done == ["masked", "unmasked", "started as standby"]
    assert answer["method"] == "start"


REMOVED = "FATAL:  could not receive data from WAL stream: ERROR:  requested WAL segment 05 has already been removed\n"
TOO_LOW = """FATAL:  recovery aborted because of insufficient parameter settings
DETAIL:  max_connections = 50 is a lower setting than on the primary server, where its value was 200.
"""


@pytest.fixture
def standby(host: Host) -> Host:
    """A stopped standby that does not stream after its start."""
    host.replayed_up_to_the_fork()
    host.after_start = "true|false|1|0/5000148"
    return host


@pytest.mark.parametrize(("timeline", "refused"), [(2, False), (3, True)])
def test_a_standby_without_its_history_is_only_restored_if_the_primary_has_been_where_it_is(
    host: Host, timeline: int, refused: bool
) -> None:
    control = CONTROL.format(state="in archive recovery", checkpoint="0/40000D0", minimum="0/6000000")
    host.control = control.replace("timeline:   0", f"timeline:   {timeline}")
    with pytest.raises(RefusedError, match="lacks that history") if refused else contextlib.nullcontext():
        assert module.act(host.given(), check_mode=False)["method"] == "restore"
    assert ("restored" in host.done) != refused


@pytest.mark.parametrize("fetched", [False, True], ids=["", "and WAL of the new timeline"])
def test_commits_that_a_standby_has_only_received_are_saved_before_its_start(standby: Host, fetched: bool) -> None:
    standby.told, standby.after_start = TOLD, "true|true|2|0/7000000"
    if fetched:
        (standby.data / "pg_wal" / "00000002.history").write_text(HISTORY, encoding="utf-8")
        standby.segment("000000020000000000000005")
    answer = module.act(standby.given(), check_mode=False)
    assert standby.done == ["masked", "read", "checkpoint", "rewind", "unmasked", "started as standby"]
    assert (answer["kept_rows"], answer["timeline"], answer["waited"]) == (2, 1, False)


def test_the_wal_of_a_copy_is_not_its_own(standby: Host) -> None:
    standby.told = TOLD
    (standby.data / "backup_label").touch()
    assert module.act(standby.given(), check_mode=True)["method"] == "start"


def test_a_standby_may_have_replayed_up_to_the_fork_from_a_file_of_the_new_timeline(standby: Host) -> None:
    wal = standby.data / "pg_wal"
    (wal / "000000010000000000000005").rename(wal / "000000020000000000000005")
    assert module.act(standby.given(), check_mode=True)["method"] == "start"


def test_a_standby_stays_one_that_has_confirmed_its_commits_after_a_failed_reading(standby: Host) -> None:
    standby.told, standby.after_start, standby.reading_fails = TOLD, "true|true|2|0/7000000", True
    with pytest.raises(UnknownError, match="could not read the rows"):
        module.act(standby.given(), check_mode=False)
    standby.control = CONTROL.format(state="shut down", checkpoint="0/50001D0", minimum="0/0")
    standby.reading_fails = False
    answer = module.act(standby.given(), check_mode=False)
    assert (answer["kept_rows"], answer["waited"], answer["was_primary"]) == (2, False, False)


def test_a_later_run_that_finds_less_wal_reports_the_rows_of_the_first(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    host.segment("000000010000000000000005")
    host.told = TOLD
    with monkeypatch.context() as killed, pytest.raises(SystemExit):
        killed.setattr(rejoin, "_rewind", lambda *_given: sys.exit())
        module.act(host.given(), check_mode=False)
    host.told = TOLD.splitlines()[1]
    answer = module.act(host.given(keep_diverged=False), check_mode=False)
    assert (answer["kept_rows"], answer["was_primary"]) == (2, True)


def test_a_member_whose_wal_is_removed_is_restored_with_that_reason(standby: Host) -> None:
    standby.logged = REMOVED
    answer = module.act(standby.given(), check_mode=False)
    assert (answer["method"], answer["tried"]) == ("restore", [f"start: {REMOVED.strip()}"])


def test_a_standby_that_is_ahead_on_the_primarys_timeline_keeps_its_data(standby: Host) -> None:
    (standby.data / "pg_wal" / "00000002.history").write_text(HISTORY, encoding="utf-8")
    standby.segment("000000020000000000000005")
    standby.logged = "FATAL:  requested starting point 0/9000000 is ahead of the WAL flush position of this server\n"
    with pytest.raises(UnknownError, match="old copy"):
        module.act(standby.given(), check_mode=False)
    assert "restored" not in standby.done


def test_a_deferred_restore_leaves_the_data_until_it_is_requested(standby: Host) -> None:
    standby.logged = REMOVED
    assert module.act(standby.given(restore="deferred"), check_mode=False)["deferred"]
    assert "restored" not in standby.done
    standby.done.clear()
    assert not module.act(standby.given(restore="now"), check_mode=False)["deferred"]
    assert standby.done == ["masked", "restored", "unmasked", "started as standby"]


@pytest.mark.parametrize("paused", [False, True], ids=["it stops", "its replay pauses"])
def test_a_setting_that_is_too_low_ends_the_wait_and_is_no_reason_for_a_restore(standby: Host, paused: bool) -> None:
    standby.logged, standby.paused = TOO_LOW, paused
    standby.after_start = "true|true|2|0/7000000" if paused else None
    with pytest.raises(UnknownError, match="max_connections = 50 is a lower setting"):
        module.act(standby.given(follow_timeout=3600.0), check_mode=False)
    assert "restored" not in standby.done


def test_a_diverged_standby_is_rewound_although_a_failed_start_has_fetched_newer_wal(host: Host) -> None:
    host.control = CONTROL.format(state="in archive recovery", checkpoint="0/4000028", minimum="0/6000000")
    (host.data / "pg_wal" / "00000002.history").write_text(HISTORY, encoding="utf-8")
    host.segment("000000020000000000000005")
    assert module.act(host.given(), check_mode=True)["method"] == "rewind"


def test_a_member_is_not_restored_without_a_reason(standby: Host) -> None:
    with pytest.raises(UnknownError, match="log gives no reason"):
        module.act(standby.given(), check_mode=False)
    assert "restored" not in standby.done


@pytest.mark.parametrize("state", ["in production", "in archive recovery"])
def test_commits_of_a_newer_timeline_are_given_up_only_with_a_reason(host: Host, state: str) -> None:
    """The control file of a standby has not reached the timeline of its WAL."""
    host.control = CONTROL.format(state=state, checkpoint="0/4000028", minimum="0/0")
    if state == "in production":
        host.control = host.control.replace("TimeLineID:       1", "TimeLineID:       3")
    (host.data / "pg_wal" / "00000003.history").write_text(f"{HISTORY}2\t0/5000150\tfailover\n", encoding="utf-8")
    host.segment("000000030000000000000005")
    host.told = TOLD
    with pytest.raises(RefusedError, match="pg-a1 has timeline 3, with 1 committed transactions") as error:
        module.act(host.given(), check_mode=False)
    # The module cannot know whether clients commit on pg-a2, so it prints no command that fences it.
    assert (host.done, error.value.next_variables) == ([], None)
    assert "resilience_lost_primary=pg-a2" in str(error.value.next_step)
    done = module.act(host.given(accept_loss="a mistake"), check_mode=False)
    # Without its standby.signal, a server replays only the timeline of its control file.
    rows = (2, False) if state == "in production" else (0, True)
    assert (done["kept_transactions"], done["kept_rows"], bool(done["uncounted"])) == (1, *rows)


def test_a_member_that_does_not_stream_after_its_restore_is_an_error(host: Host) -> None:
    host.after_start, host.restore_helps = "true|false|1|0/5000148", False
    host.logged = REMOVED
    with pytest.raises(UnknownError, match=r"was restored but does not stream: .*already been removed") as error:
        module.act(host.given(), check_mode=False)
    assert error.value.changed is True


def test_a_streaming_standby_is_not_changed(host: Host) -> None:
    (host.data / "pg_wal" / "00000002.history").write_text(HISTORY, encoding="utf-8")
    host.server = "true|true|2|0/7000000"
    answer = module.act(host.given(), check_mode=False)
    assert (answer["changed"], answer["method"], host.done) == (False, "none", [])


def test_a_member_that_catches_up_is_waited_for(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    host.server = "true|false|1|0/5000000"
    monkeypatch.setattr(fencing, "undo_host", lambda *_given, **_more: setattr(host, "server", host.after_start))
    answer = module.act(host.given(), check_mode=False)
    assert (answer["changed"], answer["method"]) == (False, "wait")
    assert "masked" not in host.done


def test_a_member_without_data_is_left_to_the_roles(host: Host) -> None:
    (host.data / "global" / "pg_control").unlink()
    answer = module.act(host.given(), check_mode=False)
    assert (answer["changed"], answer["method"]) == (False, "build")
    assert host.asked_primary == []


def test_a_host_without_a_setup_is_left_to_the_roles(host: Host) -> None:
    answer = module.act(host.given(descriptor="/nowhere/member.json"), check_mode=False)
    assert (answer["changed"], answer["method"]) == (False, "build")


@pytest.mark.parametrize("state", ["shut down", "in production"])
def test_check_mode_shows_the_plan_and_changes_nothing(host: Host, state: str) -> None:
    host.control = CONTROL.format(state=state, checkpoint="0/6000028", minimum="0/0")
    before = sorted(host.data.rglob("*"))
    answer = module.act(host.given(), check_mode=True)
    assert (answer["changed"], answer["method"], host.done) == (True, "rewind", [])
    assert sorted(host.data.rglob("*")) == before


@pytest.mark.parametrize("name", ["pg-a1", "pg-z9"])
def test_a_member_cannot_follow_itself_or_a_member_of_another_cluster(host: Host, name: str) -> None:
    with pytest.raises(RefusedError) as error:
        module.act(host.given(primary=name), check_mode=False)
    assert error.value.given == "the other members are pg-a2"


def test_a_primary_without_an_answer_stops_the_rejoin_before_any_change(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    def run(argv: t.Sequence[str], **more: t.Any) -> Completed:
        if argv[-1] == "IDENTIFY_SYSTEM":
            raise CommandFailed("psql ended with exit code 2", argv=argv, rc=2, stderr="timeout expired")
        return host.run(argv, **more)

    monkeypatch.setattr(module, "run", run)
    with pytest.raises(ResilienceError) as error:
        module.act(host.given(), check_mode=False)
    assert error.value.changed is False
    assert "timeout expired" in error.value.message
    assert host.done == []

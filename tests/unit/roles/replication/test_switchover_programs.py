# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The two programs of a switchover on real servers: exactly one member ends as the primary, whatever is in the way."""

from __future__ import annotations

import contextlib
import json
import os
import shutil
import signal
import subprocess
import time
import typing as t
from pathlib import Path

import pytest
from real_cluster import REASON, TOP, Cluster, become, become_user, children, cmdline, real_cluster

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts, topology_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import diverged, promotion, received_wal

pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]

PROGRAMS = {"data": "stop_when_drained.py", "standby": "promote_when_shut_down.py"}
#: A logical consumer that keeps its connection alive, and confirms nothing.
CONSUMER = """
import psycopg2.extras, sys, time
cursor = psycopg2.connect(sys.argv[1], connection_factory=psycopg2.extras.LogicalReplicationConnection).cursor()
cursor.create_replication_slot("lagging", output_plugin="test_decoding")
cursor.start_replication("lagging")
while True:
    cursor.read_message() or time.sleep(0.1)
    cursor.send_feedback(flush_lsn=1, force=True)
"""


def eventually(look: t.Callable[[], t.Any]) -> t.Any:
    end = time.monotonic() + 60
    while not (answer := look()):
        assert time.monotonic() < end, "it never came true"
        time.sleep(0.05)
    return answer


class Pair:
    """The primary ``data`` and its standby ``standby``, each with its program."""

    def __init__(self, cluster: Cluster, end: contextlib.ExitStack) -> None:
        self.cluster, self.folder, self.end = cluster, cluster.folder, end
        self.ports = {"data": cluster.port, "standby": cluster.standby_port}
        self.programs: dict[str, subprocess.Popen[bytes]] = {}
        for path in [*TOP.glob("roles/replication/files/*.py"), TOP / "plugins/module_utils/recovery/blockers.py"]:
            shutil.copy(path, self.folder)
        self.archive_answers(1)
        cluster.sql("CREATE TABLE kept AS SELECT 1 AS i")
        cluster.add_standby()
        self.set("standby", primary_conninfo=f"{self.dsn('data')} application_name=standby")
        self.set("standby", max_standby_streaming_delay="-1")
        eventually(lambda: cluster.sql("SELECT 1 FROM pg_stat_replication WHERE application_name = 'standby'"))
        eventually(lambda: self.sql("standby", "SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'"))

    def dsn(self, name: str) -> str:
        return f"host={self.folder} port={self.ports[name]} user=postgres dbname=postgres"

    def sql(self, name: str, statement: str) -> str:
        return self.cluster.as_owner(str(self.cluster.bin / "psql"), "-XAtqc", statement, self.dsn(name)).stdout.strip()

    def set(self, name: str, **settings: str) -> None:
        for setting, value in settings.items():
            self.sql(name, f"ALTER SYSTEM SET {setting} TO '{value}'")
        self.sql(name, "SELECT pg_reload_conf()")

    def archive_answers(self, code: int) -> None:
        (self.folder / "restore_wal.py").write_text(f"#!/bin/sh\nexit {code}\n")
        (self.folder / "restore_wal.py").chmod(0o755)

    def member(self, name: str) -> dict[str, t.Any]:
        return {
            "name": name, "socket_dir": str(self.folder), "port": self.ports[name], "data_dir": str(self.folder / name),
            "bin_dir": str(self.cluster.bin), "receivers": ["repo-a-receiver"], "os_user": become_user(),
            "peers": [{"name": one, "address": str(self.folder), "port": port} for one, port in self.ports.items()],
            "replication_user": "postgres", "replication_pgpass": "/nonexistent", "ca": "/nonexistent",
        }  # fmt: skip

    def start(self, *argv: str | Path) -> subprocess.Popen[bytes]:
        """Start a program as the owner of the servers. Signals reach the program itself."""
        owner = {"user": "postgres", "group": "postgres"} if become() else {}
        environment = {**os.environ, "RUNTIME_DIRECTORY": str(self.folder / "state"), "PGUSER": "postgres"}
        process = self.end.enter_context(subprocess.Popen(argv, cwd="/", env=environment, **owner))
        self.end.callback(process.kill)
        return process

    def arm(self, name: str, token: str = "T", deadline: int = 120) -> str:
        """Start the member's program, and return its first state."""
        (self.folder / f"{name}.json").write_text(json.dumps(self.member(name)))
        self.programs[name] = self.start(
            "/usr/bin/python3", self.folder / PROGRAMS[name], f"--token={token}", f"--deadline={deadline}",
            f"--descriptor={self.folder}/{name}.json", f"--state-file={self.folder}/state/{name}",
            *(["--candidate=standby"] if name == "data" else []),
        )  # fmt: skip
        return str(eventually(lambda: self.state(name))["state"])

    def arm_both(self) -> None:
        assert [self.arm(name) for name in PROGRAMS] == ["armed", "armed"]

    def state(self, name: str) -> dict[str, t.Any]:
        path = self.folder / "state" / name
        return json.loads(path.read_text()) if path.exists() else {}

    def ended(self, name: str) -> str:
        self.programs[name].wait(60)
        return str(self.state(name)["state"])

    def notify(self, token: str = "T") -> None:
        # The shutdown may end this session before its answer.
        argv = [str(self.cluster.bin / "psql"), "-Xqc", f"NOTIFY resilience_switchover, '{token}'", self.dsn("data")]
        self.cluster.as_owner(*argv, check=False)

    def moves(self) -> None:
        self.notify()
        assert (self.ended("data"), self.ended("standby")) == ("stopped", "promoted")
        assert (self.folder / "data/standby.signal").exists() and (self.folder / "state/way-back").exists()
        assert not (self.folder / "data/postmaster.pid").exists()
        assert self.sql("standby", "SELECT pg_is_in_recovery(), count(*) FROM kept") == "f|1"

    def is_unmoved(self) -> bool:
        return [self.sql(name, "SELECT pg_is_in_recovery()") for name in PROGRAMS] == ["f", "t"]

    def sleeper(self, name: str, statement: str = "SELECT pg_sleep(3000) FROM kept") -> int:
        self.start(self.cluster.bin / "psql", "-Xc", statement, self.dsn(name))
        return int(eventually(lambda: self.sql(name, "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'")))

    def block_replay(self, conflict: str = "ALTER TABLE kept ADD j int") -> None:
        self.sleeper("standby")
        self.cluster.sql(conflict)
        self.cluster.sql("VACUUM (TRUNCATE false) kept")
        self.cluster.sql("SELECT pg_logical_emit_message(true, 'flushed', '')")

    def freeze(self, pid: int) -> None:
        os.kill(pid, signal.SIGSTOP)
        self.end.callback(subprocess.run, ["kill", "-CONT", str(pid)], check=False, capture_output=True)

    def process(self, name: str, title: bytes) -> int:
        postmaster = int((self.folder / name / "postmaster.pid").read_text().split()[0])
        return next(pid for pid in children(postmaster) if title in cmdline(pid))


@pytest.fixture
def pair() -> t.Iterator[Pair]:
    with real_cluster() as cluster, contextlib.ExitStack() as end:
        yield Pair(cluster, end)


def test_only_its_own_notification_moves_the_primary(pair: Pair) -> None:
    pair.arm_both()
    assert (pair.folder / "state/archive-exhausted").exists()
    pair.notify("yesterday")
    assert pair.is_unmoved()
    pair.moves()
    assert [event["name"] for event in pair.state("standby")["events"]] == ["armed", "shutdown_replayed", "promoted"]
    assert pair.sql("standby", "SELECT timeline_id FROM pg_control_checkpoint()") == "2"
    assert (
        pair.sql("standby", "SELECT slot_name FROM pg_replication_slots WHERE NOT temporary ORDER BY 1")
        == "data\nrepo_a_receiver"
    )


def test_a_sigterm_during_a_destructor_is_not_lost() -> None:
    code = """
import armed_state, signal, time
class Result:
    def __del__(self):
        signal.raise_signal(signal.SIGTERM)
armed_state.raise_when_told()
try:
    Result()
    time.sleep(10)
except armed_state.Told:
    print("told")
"""
    folder = TOP / "roles/replication/files"
    assert subprocess.check_output(["/usr/bin/python3", "-Bc", code], cwd=folder, text=True) == "told\n"


def test_a_primary_that_restarts_by_itself_is_not_replaced(pair: Pair) -> None:
    """The standby replays a shutdown, but no program says go."""
    assert pair.arm("standby") == "armed"
    pair.cluster.control("data", "stop", "--mode=fast")
    eventually(lambda: pair.sql("standby", "SELECT 1 FROM pg_stat_activity WHERE application_name LIKE '% ready'"))
    pair.cluster.start()
    assert pair.ended("standby") == "expired"
    assert pair.is_unmoved()


def test_a_primary_that_crashes_is_not_replaced(pair: Pair) -> None:
    assert (pair.arm("data"), pair.arm("standby", deadline=3)) == ("armed", "armed")
    pair.cluster.kill()
    assert (pair.ended("data"), pair.ended("standby")) == ("failed", "expired")
    assert "shutdown_replayed" not in str(pair.state("standby")["events"])
    assert not (pair.folder / "state/way-back").exists()


def test_the_old_primary_stays_down_if_the_candidate_does_not_promote(pair: Pair) -> None:
    """If all members were standbys, a failover could not tell which member it replaces."""
    program = pair.folder / PROGRAMS["standby"]
    program.write_text(program.read_text().replace("return self.promote(timeline)", "return 1"))
    pair.arm_both()
    pair.notify()
    assert pair.ended("data") == "stopped"
    assert (pair.folder / "data/standby.signal").exists() and not (pair.folder / "state/way-back").exists()


def test_a_standby_ends_when_the_primary_is_disarmed(pair: Pair) -> None:
    pair.arm_both()
    pair.programs["data"].terminate()
    assert (pair.ended("data"), pair.ended("standby")) == ("disarmed", "disarmed")
    assert pair.is_unmoved()


@pytest.mark.acceptance
def test_a_standby_of_another_run_does_not_take_over(pair: Pair) -> None:
    assert (pair.arm("data"), pair.arm("standby", token="yesterday")) == ("armed", "armed")
    pair.notify()
    assert pair.ended("data") == "stayed"
    assert pair.state("data")["reason"] == "resilience-promotion does not run on standby"
    pair.programs["standby"].terminate()
    assert pair.ended("standby") == "disarmed" and pair.is_unmoved()


@pytest.mark.acceptance
def test_a_primary_without_a_notification_expires(pair: Pair) -> None:
    pair.arm("data", deadline=0)
    assert pair.ended("data") == "expired" and pair.is_unmoved()


@pytest.mark.acceptance
@pytest.mark.parametrize(("code", "state"), [(0, "armed"), (255, "failed")], ids=["number in use", "no answer"])
def test_only_a_clear_no_lets_the_promotion_skip_the_archive(pair: Pair, code: int, state: str) -> None:
    pair.archive_answers(code)
    assert pair.arm("standby") == state
    assert not (pair.folder / "state/archive-exhausted").exists()


@pytest.mark.reported("ha-2")
def test_a_consumer_that_confirms_nothing_is_ended(pair: Pair) -> None:
    pair.set("data", wal_level="logical")
    pair.cluster.control("data", "restart", f"--log={pair.folder}/data.log")
    pair.set("standby", wal_retrieve_retry_interval="100ms")
    pair.start("/usr/bin/python3", "-c", CONSUMER, pair.dsn("data"))
    eventually(lambda: pair.cluster.sql("SELECT count(flush_lsn) FROM pg_stat_replication") == "2")
    pair.arm_both()
    pair.moves()


@pytest.mark.acceptance
@pytest.mark.reported("ha-3")
def test_a_reader_that_blocks_replay_is_ended(pair: Pair) -> None:
    pair.arm_both()
    pair.block_replay()
    pair.moves()


@pytest.mark.acceptance
@pytest.mark.reported("ha-3")
def test_a_candidate_that_does_not_replay_is_refused_before_the_hold(pair: Pair) -> None:
    pair.block_replay()
    assert pair.arm("data") == "stayed"
    assert "standby did not replay the WAL of data" in pair.state("data")["reason"]


@pytest.mark.reported("ha-3")
@pytest.mark.parametrize("conflict", ["ALTER TABLE kept ADD j int", "UPDATE kept SET i = 2"], ids=["lock", "snapshot"])
def test_a_failover_ends_a_reader_that_blocks_replay(
    pair: Pair, conflict: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(promotion, "UNPROTECTED", pair.folder / "state/unprotected")
    monkeypatch.setattr(promotion, "PROMOTE_SECONDS", 10)
    monkeypatch.setattr(topology_rules, "BLOCKED_SECONDS", 0)
    pair.block_replay(conflict)
    behind = eventually(lambda: topology_rules.replay_behind(json.loads(pair.sql("standby", members_facts.READING))))
    assert behind.startswith("a reader blocks the replay of")
    pair.cluster.kill()
    assert promotion.promote(pair.member("standby"), None, 30, check_mode=False, run=run)["timeline"] == 2


@pytest.mark.acceptance
def test_a_failover_does_not_wait_for_a_delayed_replay(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(promotion, "UNPROTECTED", pair.folder / "state/unprotected")
    pair.set("standby", recovery_min_apply_delay="1h")
    pair.cluster.sql("CREATE TABLE late AS SELECT 1")
    lsn = pair.cluster.sql("SELECT pg_current_wal_flush_lsn()")
    eventually(lambda: pair.sql("standby", "SELECT 1 FROM pg_stat_activity WHERE wait_event = 'RecoveryApplyDelay'"))
    eventually(lambda: pair.sql("standby", f"SELECT 1 WHERE pg_last_wal_receive_lsn() >= '{lsn}'"))
    pair.cluster.kill()
    promotion.promote(pair.member("standby"), lsn, 30, check_mode=False, run=run)
    assert pair.sql("standby", "TABLE late") == "1"


def test_a_standby_knows_from_its_disk_which_wal_it_has(pair: Pair) -> None:
    before, member = pair.cluster.sql("SELECT pg_current_wal_lsn()"), pair.member("standby")
    pair.cluster.sql("INSERT INTO kept VALUES (2)")
    eventually(lambda: pair.sql("standby", "SELECT 1 FROM kept WHERE i = 2"))
    pair.cluster.control("standby", "stop")
    # pg_waldump ends at once if it meets such a file first.
    for number in range(200, 256):
        with (pair.folder / f"standby/pg_wal/0000000100000000{number:08X}").open("wb") as file:
            file.truncate(2**24)
    assert diverged.read(member, before, run=run).commits == 1
    held = received_wal.on_disk(member, before, run=run)
    assert (held["timeline"], held["commits"]) == (1, 1)
    assert received_wal.on_disk(member, held["end_lsn"], run=run)["commits"] == 0
    assert received_wal.has_record(member, "00000001", lsn_text(lsn_number(before) + 1), run=run)
    for beyond in (1, 2**24):
        assert not received_wal.has_record(member, "00000001", lsn_text(lsn_number(held["end_lsn"]) + beyond), run=run)


@pytest.mark.acceptance
def test_the_zero_delay_of_a_killed_failover_does_not_stay(pair: Pair, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(promotion, "UNPROTECTED", pair.folder / "state/unprotected")
    pair.sql("standby", "ALTER SYSTEM SET recovery_min_apply_delay = 0")
    pair.sql("standby", "SELECT pg_reload_conf()")
    eventually(lambda: pair.sql("standby", promotion.DELAYED) == "t")
    pair.cluster.kill()
    promotion.promote(pair.member("standby"), None, 30, check_mode=False, run=run)
    assert pair.sql("standby", "SELECT 1 FROM pg_file_settings WHERE name = 'recovery_min_apply_delay'") == ""


@pytest.mark.acceptance
@pytest.mark.reported("ha-16")
def test_the_new_primary_archives_what_a_hanging_archiver_left(pair: Pair) -> None:
    pair.set("standby", archive_mode="on", archive_command=f"cp %p {pair.folder}/spool/%f")
    pair.cluster.control("standby", "restart", f"--log={pair.folder}/standby.log")
    eventually(lambda: pair.sql("standby", "SELECT 1 FROM pg_stat_wal_receiver WHERE status = 'streaming'"))
    pair.arm_both()
    pair.set("data", archive_command="sleep 300")
    first = pair.cluster.sql("SELECT pg_walfile_name(pg_logical_emit_message(true, 'lost', ''))")
    pair.cluster.sql("SELECT pg_switch_wal()")
    pair.moves()
    left = sorted(path.stem for path in pair.folder.glob("data/pg_wal/archive_status/*.ready"))
    assert left[0] == first
    pair.sql("standby", "SELECT pg_logical_emit_message(true, 'wakes the archiver', ''), pg_switch_wal()")
    eventually(lambda: not list(pair.folder.glob("standby/pg_wal/archive_status/*.ready")))
    for segment in left:
        # A repository that has the segment already refuses other bytes.
        assert len({(pair.folder / name / segment).read_bytes() for name in ("data/pg_wal", "spool")}) == 1


@pytest.mark.acceptance
def test_a_primary_that_does_not_archive_is_refused_before_the_hold(pair: Pair) -> None:
    pair.set("data", archive_command="false")
    pair.cluster.sql("SELECT pg_logical_emit_message(true, 'waits', ''), pg_switch_wal()")
    assert pair.arm("data") == "stayed"
    assert "data did not archive 0000" in pair.state("data")["reason"]


@pytest.mark.acceptance
@pytest.mark.parametrize(("frozen", "reason"), [("replay", "standby did not replay"), ("session", "does not end")])
def test_the_primary_goes_on_if_a_process_stands_still(pair: Pair, frozen: str, reason: str) -> None:
    pair.arm_both()
    pair.freeze(pair.process("standby", b"startup") if frozen == "replay" else pair.sleeper("data"))
    pair.notify()
    assert (pair.ended("data"), pair.ended("standby")) == ("stayed", "disarmed")
    assert reason in pair.state("data")["reason"]
    assert pair.is_unmoved()


@pytest.mark.parametrize(
    ("frozen", "reason"),
    [
        pytest.param("walwriter", "a process on data blocked the shutdown", marks=pytest.mark.acceptance),
        ("program", "standby did not replay the shutdown"),
    ],
)
def test_a_shutdown_that_stalls_returns_to_the_old_primary(pair: Pair, frozen: str, reason: str) -> None:
    """The frozen program wakes up after the shutdown, and finds all WAL replayed. It must not promote its member."""
    pair.arm_both()
    pair.freeze(pair.process("data", b"walwriter") if frozen == "walwriter" else pair.programs["standby"].pid)
    pair.notify()
    assert pair.ended("data") == "returned"
    assert reason in pair.state("data")["reason"]
    assert (pair.folder / "state/way-back").exists()
    pair.programs["standby"].send_signal(signal.SIGCONT)
    pair.set("standby", wal_retrieve_retry_interval="100ms")
    pair.cluster.start()
    pair.programs["standby"].terminate()
    assert pair.ended("standby") in ("expired", "disarmed")
    assert pair.is_unmoved()

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A switchover with an obstacle is refused, overcomes it, or returns to the old primary. Clients soon commit again.

Each test leaves the lab healthy, so all share one. `make bench` reads the longest outage.
"""

from __future__ import annotations

import contextlib
import json
import os
import signal
import subprocess
import time
import typing as t
from pathlib import Path

import pytest
from lab_hosts import TOP, Lab, eventually
from rounds import Bench
from witness import Witness

OUTAGE_SECONDS = 10
#: The task before the hold, when all checks have passed and both members are armed; and the tasks after the hold.
ARMED, RELEASED = "Record when the switchover started", ("end_switchover", "Report why the old primary")
#: A logical consumer that keeps its connection alive, and confirms nothing.
CONSUMER = """
import psycopg2.extras, time
cursor = psycopg2.connect("dbname=postgres application_name=lagging",
    connection_factory=psycopg2.extras.LogicalReplicationConnection).cursor()
cursor.create_replication_slot("lagging", output_plugin="test_decoding")
cursor.start_replication("lagging")
while True:
    cursor.read_message() or time.sleep(0.1)
    cursor.send_feedback(flush_lsn=1, force=True)
"""


class Pair(t.NamedTuple):
    """The primary, the standby of its region, and the other standby."""

    lab: Lab
    old: str
    new: str
    other: str


@pytest.fixture(scope="module")
def lab(plain_lab: Lab) -> Lab:
    """These tests need no monitoring, and each pytest worker needs its own lab."""
    return plain_lab


@pytest.fixture
def pair(lab: Lab) -> Pair:
    old = lab.primary
    region = lab.variable(old, "resilience_region")
    new, other = sorted(lab.standbys, key=lambda name: lab.variable(name, "resilience_region") != region)
    return Pair(lab, old, new, other)


@contextlib.contextmanager
def running(lab: Lab, host: str, *argv: str) -> t.Iterator[None]:
    """Run a program as the user postgres until the block ends."""
    lab.said(host, "systemd-run --quiet --collect --unit=obstacle --uid=postgres" + " %s" * len(argv), *argv)
    try:
        yield
    finally:
        lab.on(host).run("systemctl stop obstacle")


def soon(lab: Lab, member: str, query: str) -> list[list[str]]:
    rows = eventually(lambda: lab.sql(member, query), seconds=60)
    assert rows, query
    return rows


def altered(lab: Lab, member: str, change: str) -> None:
    lab.sql(member, f"ALTER SYSTEM {change}")
    lab.sql(member, "SELECT pg_reload_conf()")


# The obstacles --------------------------------------------------------------------------------------------------------


@contextlib.contextmanager
def logical_decoding(pair: Pair) -> t.Iterator[None]:
    altered(pair.lab, pair.old, "SET wal_level TO logical")
    pair.lab.said(pair.old, "systemctl restart 'postgresql@*'")
    soon(pair.lab, pair.old, "SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' HAVING count(*) = 3")
    yield
    pair.lab.sql(pair.old, "SELECT pg_drop_replication_slot('lagging')")
    altered(pair.lab, pair.old, "RESET wal_level")


@contextlib.contextmanager
def consumer_lags(pair: Pair) -> t.Iterator[None]:
    with running(pair.lab, pair.old, "python3", "-c", CONSUMER):
        soon(
            pair.lab,
            pair.old,
            "SELECT 1 FROM pg_stat_replication WHERE application_name = 'lagging' AND flush_lsn > '0/0'",
        )
        yield


@contextlib.contextmanager
def patient_standby(pair: Pair) -> t.Iterator[None]:
    altered(pair.lab, pair.new, "SET max_standby_streaming_delay TO '300s'")
    pair.lab.sql(pair.old, "CREATE TABLE read_long AS SELECT 1 AS i")
    soon(pair.lab, pair.new, "SELECT 1 FROM pg_class WHERE relname = 'read_long'")
    try:
        yield
    finally:
        altered(pair.lab, pair.new, "RESET max_standby_streaming_delay")
        pair.lab.sql(pair.lab.primary, "DROP TABLE read_long")


@contextlib.contextmanager
def reader_blocks(pair: Pair) -> t.Iterator[None]:
    with running(pair.lab, pair.new, "psql", "-c", "SELECT pg_sleep(280) FROM read_long"):
        [[pid]] = soon(pair.lab, pair.new, "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
        pair.lab.sql(pair.old, "ALTER TABLE read_long ADD COLUMN j int")
        yield
        pair.lab.sql(pair.new, f"SELECT pg_terminate_backend({pid})")


@contextlib.contextmanager
def reader_has_blocked(pair: Pair) -> t.Iterator[None]:
    """Short conflicts are normal on a standby, so the plan only counts one that lasts."""
    with reader_blocks(pair):
        soon(pair.lab, pair.new, "SELECT 1 WHERE now() - pg_last_xact_replay_timestamp() > '6 s'")
        yield


@contextlib.contextmanager
def store_hangs(pair: Pair) -> t.Iterator[None]:
    with pair.lab.frozen("store-b"):
        pair.lab.sql(pair.old, "SELECT pg_switch_wal()")
        yield


@contextlib.contextmanager
def session_hangs(pair: Pair) -> t.Iterator[None]:
    """A process that does not react to a fast shutdown, like one in a long call of an extension."""
    with running(pair.lab, pair.old, "psql", "-c", "SELECT pg_sleep(280)"):
        [[pid]] = soon(pair.lab, pair.old, "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'")
        pair.lab.said(pair.old, "kill -STOP %s", pid)
        yield
        pair.lab.said(pair.old, "kill -CONT %s", pid)


@contextlib.contextmanager
def promotion_hangs(pair: Pair) -> t.Iterator[None]:
    """The primary notices this only after its shutdown."""
    pair.lab.said(pair.new, "systemctl kill --signal=STOP resilience-promotion")
    yield
    pair.lab.said(pair.new, "systemctl kill --signal=CONT resilience-promotion")


@contextlib.contextmanager
def receiver_is_off(pair: Pair) -> t.Iterator[None]:
    pair.lab.said("repo-a", "systemctl stop resilience-receivewal")
    yield
    pair.lab.said("repo-a", "systemctl start resilience-receivewal")


def nothing(_pair: Pair) -> t.ContextManager[None]:
    return contextlib.nullcontext()


Fault = t.Callable[[Pair], t.ContextManager[None]]


class Obstacle(t.NamedTuple):
    """``late``: the fault comes after all checks. ``said``: in the output. ``around``: lasts beyond the whole run."""

    fault: Fault
    late: bool
    moves: bool
    said: str = ""
    around: Fault = nothing


def case(name: str, obstacle: Obstacle, reported: str = "") -> t.Any:
    return pytest.param(obstacle, id=name, marks=[pytest.mark.reported(reported)] if reported else [])


OBSTACLES = [
    case("consumer", Obstacle(consumer_lags, False, True, "'lagging' is disconnected", logical_decoding), "ha-2"),
    case("reader", Obstacle(reader_has_blocked, False, False, "a reader blocks the replay", patient_standby), "ha-3"),
    case("late_reader", Obstacle(reader_blocks, True, True, around=patient_standby), "ha-3"),
    case("store", Obstacle(store_hangs, False, False, "repository 2 does not answer"), "ha-16"),
    case("late_store", Obstacle(store_hangs, True, True), "ha-16"),
    case("late_standby", Obstacle(lambda pair: pair.lab.frozen(pair.other), True, True)),
    case("late_candidate", Obstacle(lambda pair: pair.lab.frozen(pair.new), True, False, "did not replay the WAL")),
    case("late_repository", Obstacle(lambda pair: pair.lab.frozen("repo-a"), True, False, "did not receive the WAL")),
    case("late_session", Obstacle(session_hangs, True, False, "does not end")),
    case("late_promotion", Obstacle(promotion_hangs, True, False, "was started again")),
    case("no_receiver", Obstacle(nothing, False, True, "does not receive WAL", receiver_is_off)),
]  # fmt: skip


# The runs -------------------------------------------------------------------------------------------------------------


class Run:
    """The playbook switchover, which a test can stop between two tasks."""

    def __init__(self, lab: Lab, evidence: Path) -> None:
        variables = {
            "resilience_cluster": "lab",
            "resilience_confirm": "lab",
            "resilience_evidence_directory": str(evidence),
        }
        self.process = subprocess.Popen(
            ["ansible-playbook", "-i", lab.directory / "inventory.yml", "fraiseql.resilience.switchover",
             "-e", json.dumps(variables)],
            stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, cwd=TOP,
            env={**os.environ, "ANSIBLE_NOCOLOR": "1", "PYTHONUNBUFFERED": "1"},
        )  # fmt: skip
        self.said = ""

    def until(self, *tasks: str) -> bool:
        """Read the output until one of these tasks begins. Returns False at the end of the run."""
        assert self.process.stdout is not None
        for line in self.process.stdout:
            self.said += line
            if any(task in line for task in tasks):
                return True
        return False

    @contextlib.contextmanager
    def stopped(self) -> t.Iterator[None]:
        self.process.send_signal(signal.SIGSTOP)
        try:
            yield
        finally:
            self.process.send_signal(signal.SIGCONT)


def healthy(lab: Lab, folder: Path) -> None:
    """`status` also looks for gaps in each repository."""
    played = []
    assert eventually(lambda: played.append(lab.play("status", folder)) or played[-1].rc == 0, seconds=120), played[
        -1
    ].said


@pytest.mark.parametrize("obstacle", OBSTACLES)
def test_an_obstacle_leaves_a_primary(
    pair: Pair, bench: Bench, obstacle: Obstacle, tmp_path: Path, record_property: t.Callable[[str, object], None]
) -> None:
    lab = pair.lab
    with obstacle.around(pair), Witness(lab, bench.gateway(), interval=0.05, patience=35) as witness:
        with contextlib.ExitStack() as fault:
            if not obstacle.late:
                fault.enter_context(obstacle.fault(pair))
            run = Run(lab, tmp_path)
            if obstacle.late:
                assert run.until(ARMED), run.said
                with run.stopped():
                    fault.enter_context(obstacle.fault(pair))
            run.until(*RELEASED)
            # Clients must commit while the obstacle is still there, and without the playbook.
            with run.stopped():
                witness.await_acks(20, since=time.monotonic())
        run.until()
        witness.await_acks(20, since=time.monotonic())
        acked = {str(one.number) for one in witness.acked()}
        record_property("outage_seconds", round(witness.longest_gap(), 3))
        assert (run.process.wait() == 0) == obstacle.moves, run.said[-4000:]
        assert obstacle.said in " ".join(run.said.split()), run.said[-4000:]
        assert lab.primaries() == [pair.new if obstacle.moves else pair.old]
        assert acked <= {row[0] for row in lab.sql(lab.primary, "TABLE resilience.witness", "resilience")}
        assert witness.failed() == 0
        assert witness.longest_gap() <= OUTAGE_SECONDS
    healthy(lab, tmp_path)


@pytest.mark.parametrize("playbook", ["switchover", "rejoin"])
def test_the_next_run_finishes_a_killed_switchover(pair: Pair, bench: Bench, playbook: str, tmp_path: Path) -> None:
    """Only the old primary can confirm the commits of the new one."""
    lab = pair.lab
    with receiver_is_off(pair), Witness(lab, bench.gateway(), interval=0.05, patience=35) as witness:
        run = Run(lab, tmp_path)
        assert run.until("end_switchover"), run.said
        run.process.kill()
        run.process.wait()
        witness.await_acks(20, since=time.monotonic())
    assert "This run would finish it" in lab.play("switchover", tmp_path, "--check").said
    assert f"pg-b1 replaces {pair.new}" in lab.play("switchover", tmp_path, "--check", candidate="pg-b1").said
    played = lab.play(playbook, tmp_path, seconds=600)
    assert played.rc == 0, played.said[-4000:]
    assert lab.primary == pair.new
    assert lab.value(pair.old, "SELECT count(restart_lsn) FROM pg_replication_slots") == "0"
    healthy(lab, tmp_path)


@pytest.mark.reported("ha-4")
def test_a_standby_without_a_library_is_not_chosen(pair: Pair, tmp_path: Path) -> None:
    lab = pair.lab
    library = lab.said(pair.new, "ls /usr/lib/postgresql/*/lib/hstore.so")
    with contextlib.ExitStack() as end:
        lab.sql(pair.old, "CREATE EXTENSION hstore", "resilience")
        end.callback(lab.sql, pair.old, "DROP EXTENSION hstore", "resilience")
        lab.said(pair.new, "mv %s /root/hstore.so", library)
        end.callback(lab.said, pair.new, "mv /root/hstore.so %s", library)
        status, switchover = (lab.play(playbook, tmp_path) for playbook in ("status", "switchover"))
        assert status.rc != 0 and f"{pair.new} lacks the library $libdir/hstore" in status.said, status.said
        assert f"{pair.new} cannot take over: it lacks the library $libdir/hstore" in switchover.said, switchover.said
        assert lab.primary == pair.old
        unit = json.loads(lab.said(pair.old, "cat /etc/fraiseql-resilience/member.json"))["unit"]
        lab.said(pair.old, "systemctl stop %s", unit)
        failover = lab.play("failover", tmp_path, "--check")
        lab.said(pair.old, "systemctl start %s", unit)
        assert f"{pair.other} replaces {pair.old} (not {pair.new}: it lacks the library" in failover.said, failover.said
    healthy(lab, tmp_path)


@pytest.mark.reported("ha-5")
def test_plan_and_evidence_name_unlogged_tables_with_rows(pair: Pair, tmp_path: Path) -> None:
    lab, told = pair.lab, "these unlogged tables lose all their rows: postgres.public.carts"
    lab.sql(pair.old, "CREATE UNLOGGED TABLE carts AS SELECT generate_series(1, 1000); CREATE UNLOGGED TABLE bare ()")
    plan, done = lab.play("switchover", tmp_path, "--check"), lab.play("switchover", tmp_path, seconds=300)
    lab.sql(lab.primary, "DROP TABLE carts, bare")
    assert told in plan.said and "bare" not in plan.said, plan.said
    assert done.rc == 0, done.said
    [report] = tmp_path.glob("*-switchover-lab/report.json")
    assert f"Announced in the plan: {told}" in json.loads(report.read_text(encoding="utf-8"))["not_tested"]


@pytest.mark.reported("ha-11")
def test_the_advised_variable_lets_long_transactions_end(pair: Pair, bench: Bench, tmp_path: Path) -> None:
    # One of these two sessions always has more than two seconds of its transaction left.
    session = f'while psql -X "{bench.gateway()}" -c "SELECT pg_sleep(6)"; do :; done'
    pair.lab.said(
        "observer", "systemd-run --quiet --collect --unit=obstacle sh -c %s", f"{session} & sleep 3; {session}"
    )
    try:
        refused = pair.lab.play("switchover", tmp_path, seconds=300)
        done = pair.lab.play("switchover", tmp_path, seconds=300, switchover_pause_seconds=8)
    finally:
        pair.lab.said("observer", "systemctl stop obstacle")
    assert "-e resilience_switchover_pause_seconds=<seconds>" in refused.said, refused.said
    assert done.rc == 0, done.said
    assert pair.lab.primary == pair.new

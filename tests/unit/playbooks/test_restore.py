# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore keeps the WAL of pg_receivewal at each step, and the run after a killed one continues with it."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from simulation import MEMBERS, Simulation, cluster

STATE = "/var/lib/fraiseql-resilience"
DOWN = {name: {"standing": "refused", "receiving_from": None} for name in MEMBERS}
TARGET = {"timeline": 2, "end_lsn": "0/5", "repo": 1, "set": "F", "reason": "it is in the window"}
WINDOWS = [
    {"repo": 1, "timeline": timeline, "from_lsn": "0/1", "from_time": "noon", "to_lsn": end, "to_time": None}
    for timeline, end in ((1, "0/A1"), (2, "0/B2"))
]
ANSWERS = {
    "shell_info descriptor": {"stdout": "descriptor"},
    "command pg_switch_wal": {"stdout": "000000030000000000000005"},
    "recovery_window_info": {"target": TARGET, "windows": WINDOWS, "unusable": []},
    "restore_promise_info": {"notes": [], "left_out": []},
    "pgbackrest_restore": {"repo": 1, "set": "F", "size": 1, "free": 9, "tablespaces": []},
    "fencing": {"verdict": "passed"},
    "recovery_end": {"failed": True, "msg": "the simulation ends here"},
}


def test_recovery_must_reach_the_wal_that_an_earlier_run_has_copied(tmp_path: Path) -> None:
    """pg_receivewal has no WAL left. The archive's newest timeline may be a second primary's."""
    copied = {"received_wal state=taken": {"packed": ""}, "received_wal state=delivered": {"require_lsn": "0/9"}}
    down = {"cluster_info": cluster(DOWN, primary=None, timeline=None)}
    run = Simulation(tmp_path, down | copied | ANSWERS).playbook("restore")
    assert run.given("recovery_end", "target_lsn") == ["0/9"], run.said
    assert run.given("pgbackrest_restore", "timeline") == [2, 2]
    states = [call["arguments"]["state"] for call in run.asked("received_wal") if not call["check_mode"]]
    assert states == ["measured", "taken", "delivered", "set_aside"], "WAL is removed only after a member has it"


def test_the_plan_shows_only_the_window_of_the_timeline_to_follow(tmp_path: Path) -> None:
    run = Simulation(tmp_path, ANSWERS).playbook("restore", "--check")
    assert "0/B2" in run.said and "0/A1" not in run.said, run.said


@pytest.mark.parametrize(("gateways", "direct"), [([], True), (["observer"], False)])
def test_without_a_gateway_the_member_itself_keeps_clients_out(
    tmp_path: Path, gateways: list[str], direct: bool
) -> None:
    hosts = Simulation(tmp_path, ANSWERS, groups={"gateways": gateways})
    known = {"restore": {"type": "default", "target": "", "member": "pg-a1"}, "received": {}, "delivered": {}}
    run = hosts.tasks("tasks/restore/recover.yml", **known)
    assert run.given("recovery_end", "direct_clients") == [direct], run.said


def test_the_member_remembers_where_the_wal_of_the_receiver_ends(tmp_path: Path) -> None:
    hosts = Simulation(tmp_path, {"received_wal state=taken": {"packed": "WAL", "require_lsn": "0/9"}})
    known = {"restore": {"type": "default", "member": "pg-a1"}, "window": {"target": TARGET}, "repository": "repo-a"}
    run = hosts.tasks("tasks/restore/restore_received_wal.yml", repository_host="ready", **known)
    assert run.given("received_wal @pg-a1 packed=WAL", "require_lsn") == ["0/9"], run.said


@pytest.mark.parametrize("lost", ["pg-a1", "pg-b1"])
def test_a_restore_is_cancelled_by_a_rejoin_only_while_the_primary_runs(tmp_path: Path, lost: str) -> None:
    """The playbook rejoin refuses a cluster without a primary, and would advise a failover."""
    run = Simulation(tmp_path, ANSWERS, away=[f"{lost} fencing"]).playbook("restore")
    assert not run.passed and f"{lost} did not answer, so PostgreSQL could not be stopped" in run.said, run.said
    assert ("run the playbook rejoin" in run.said) == (lost == "pg-a1"), run.said
    assert all(call["check_mode"] for call in run.asked("pgbackrest_restore"))


@pytest.mark.parametrize(
    ("file", "content", "kind", "member"),
    [
        ("restore.json", json.dumps({"options": ["--type=default"]}), "default", "pg-a2"),
        ("restore.json", json.dumps({"options": ["--type=default"]}), "time", "pg-a1"),
        ("restore.json", json.dumps({"options": ["--type=standby"]}), "default", "pg-a1"),
        ("received-wal/required.json", "", "default", "pg-a2"),
    ],
)
def test_it_continues_on_the_member_of_the_earlier_run_although_another_is_unreachable(
    tmp_path: Path, file: str, content: str, kind: str, member: str
) -> None:
    answers = {"cluster_info": cluster(DOWN, primary=None), **ANSWERS, "recovery_window_info": {"failed": True}}
    hosts = Simulation(tmp_path, answers, real=["shell_info required.json"], away=["pg-b1 required.json"])
    hosts.write("pg-a2", f"{STATE}/{file}", content)
    target = {"resilience_restore_target": "2026-01-01 00:00:00+00"} if kind == "time" else {}
    run = hosts.playbook("restore", "--check", resilience_restore_type=kind, **target)
    assert run.hosts("recovery_window_info") == [member], run.said


def test_no_member_is_stopped_unless_all_answer(tmp_path: Path) -> None:
    run = Simulation(tmp_path, ANSWERS, away=["pg-b1"]).playbook("restore")
    assert "There is no answer from pg-b1" in run.said and not run.asked("fencing"), run.said

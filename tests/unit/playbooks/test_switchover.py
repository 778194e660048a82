# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A killed switchover goes on by itself on the hosts. The next run waits for it."""

from __future__ import annotations

from pathlib import Path

import pytest
from simulation import Simulation, cluster

MOVE, HOLD = "tasks/switchover/await_switchover.yml", "tasks/switchover/await_resume.yml"
SERVES = {"lacks": [], "unlogged": [], "unread": []}


@pytest.mark.parametrize(("armed", "seconds"), [("demotion", 150), ("promotion", 150), ("nothing", 5)])
def test_the_wait_for_a_lost_primary_is_shorter_than_for_a_moving_one(tmp_path: Path, armed: str, seconds: int) -> None:
    run = Simulation(tmp_path, {f"{armed} @pg-a2": {"changed": True}}, away=["pg-b1"]).tasks(MOVE, cluster=cluster())
    assert run.passed, run.said
    assert run.given("cluster_info", "primary_within") == [seconds]
    assert {call["check_mode"] for call in run.asked("demotion") + run.asked("promotion")} == {True}, "it only asks"


def test_a_host_without_an_answer_may_still_be_armed(tmp_path: Path) -> None:
    dumb = {"failed": True, "msg": "systemctl gave no answer within 10 s and was killed"}
    run = Simulation(tmp_path, {"demotion @pg-a2": dumb}).tasks(MOVE, cluster=cluster())
    assert not run.passed and "gave no answer" in run.said, run.said


@pytest.mark.parametrize(("away", "looks"), [([], 3), (["pg-a1"], 1)], ids=["there", "away"])
def test_a_new_run_waits_for_a_hold_if_it_can_ask_the_gateway(tmp_path: Path, away: list[str], looks: int) -> None:
    states = [{"stdout": state} for state in ("active", "deactivating", "inactive")]
    run = Simulation(tmp_path, {"shell_info": states}, away=away, groups={"gateways": ["pg-a1"]}).tasks(HOLD)
    assert run.passed and len(run.asked("shell_info")) == looks, run.said


def test_a_hold_that_does_not_end_stops_the_run(tmp_path: Path) -> None:
    run = Simulation(tmp_path, {"shell_info": {"stdout": "active"}}).tasks(HOLD, gateway="pg-a1")
    assert not run.passed and len(run.asked("shell_info")) > 10, run.said


@pytest.mark.parametrize(("code", "goes_on"), [(0, False), (2, True)])
def test_a_gateway_out_of_reach_is_left_out_only_if_it_serves_no_client(
    tmp_path: Path, code: int, goes_on: bool
) -> None:
    answers = {"shell_info pg_isready": {"rc": code}, "shell_info": {"stdout": "inactive"}}
    hosts = Simulation(tmp_path, answers, away=["gate"], groups={"gateways": ["gate", "observer"]})
    run = hosts.tasks("tasks/switchover/find_gateways.yml")
    assert (run.passed, "clients of gate would fail" in run.said) == (goes_on, not goes_on), run.said


def test_a_standby_whose_ssh_does_not_answer_is_refused_before_the_primary_is_armed(tmp_path: Path) -> None:
    hosts = Simulation(tmp_path, {"serving_info": SERVES}, away=["pg-a2"], real=["candidate_info"])
    run = hosts.tasks("tasks/switchover/plan_switchover.yml", cluster=cluster({"pg-a2": {"ssh_answers": False}}))
    assert not run.passed and "pg-a2 cannot take over" in run.said, run.said

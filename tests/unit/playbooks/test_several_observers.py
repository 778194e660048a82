# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With several observers, the result of any observer that could read the cluster counts."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from simulation import MEMBERS, Simulation

SEES = {"verdict": "passed", "primary": "pg-a1"}
CUT_OFF = {"verdict": "unknown", "primary": None}
BROKEN = {"failed": True, "msg": "could not read the file that describes this host's cluster"}
#: The result of each observer, and the result that counts.
OBSERVERS = [([CUT_OFF, SEES], SEES), ([BROKEN, CUT_OFF], CUT_OFF), ([None, SEES], SEES), ([None], None)]


@pytest.mark.parametrize(("told", "counts"), OBSERVERS)
def test_the_status_comes_from_an_observer_that_could_read_the_cluster(
    tmp_path: Path, told: list[t.Any], counts: t.Any
) -> None:
    hosts = {f"o{number}": {"status_read": {"cluster": found}} if found else {} for number, found in enumerate(told)}
    simulation = Simulation(tmp_path, hosts=hosts, groups={"observers": list(hosts)})
    run = simulation.tasks("tasks/status/judge_status.yml", on="o0")
    assert [call["arguments"].get("cluster") for call in run.asked("readiness_info")] == [counts], run.said


@pytest.mark.parametrize("away", [[], ["o0"]])
def test_an_operation_runs_on_an_observer_that_answers(tmp_path: Path, away: list[str]) -> None:
    answers = {"shell_info @o0": {"failed": True, "msg": "Timed out"}, "shell_info": {"stdout_lines": []}}
    run = Simulation(tmp_path, answers, away=away, groups={"observers": ["o0", "o1"]}).playbook("verify", "--check")
    assert run.hosts("cluster_info") == ["o1"], run.said


@pytest.mark.parametrize(("away", "asked", "chosen"), [([], [], "o0"), (["o0"], MEMBERS, "pg-a1")])
def test_members_stand_in_for_the_only_observer(tmp_path: Path, away: list[str], asked: list[str], chosen: str) -> None:
    answers = {"shell_info": {"stdout_lines": ["observer"]}}
    groups = {"observers": ["o0"], "gateways": MEMBERS}
    run = Simulation(tmp_path, answers, away=away, groups=groups).playbook("verify", "--check")
    assert (run.hosts("shell_info"), run.hosts("cluster_info")) == (["o0", *asked], [chosen]), run.said

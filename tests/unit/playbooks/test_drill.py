# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Before its fault, a drill waits for earlier problems to end. Only an observer that sees nothing stops it."""

from __future__ import annotations

from pathlib import Path

import pytest
import yaml
from simulation import PLAYBOOKS, Result, Run, Simulation

CALM: Result = {"ranked": []}
ALERTED: Result = {"ranked": [{"runbook": "application_locked_out"}]}


def waited(folder: Path, answers: list[Result]) -> Run:
    plays = yaml.safe_load((PLAYBOOKS / "practice/drills/scenario.yml").read_text(encoding="utf-8"))
    first = next(play for play in plays if "tasks" in play)
    return Simulation(folder, {"detection_info": answers}).plays(first | {"hosts": "observer"})


@pytest.mark.parametrize(("answers", "readings"), [([ALERTED, CALM], 2), ([ALERTED], 20)], ids=["ends", "stays"])
def test_an_earlier_problem_delays_the_fault(tmp_path: Path, answers: list[Result], readings: int) -> None:
    run = waited(tmp_path, answers)
    assert run.passed and "fatal" not in run.said, run.said
    assert len(run.asked("detection_info")) == readings


def test_no_fault_follows_if_the_observer_cannot_read_the_state(tmp_path: Path) -> None:
    run = waited(tmp_path, [{"failed": True, "msg": "no answer from the observer"}])
    assert not run.passed and "no answer from the observer" in run.said

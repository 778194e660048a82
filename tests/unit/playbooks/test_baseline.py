# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A baseline leaves out incidents. So the playbook refuses weeks whose incidents it does not know."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from simulation import Simulation

LINE = {"outages": []}
COMPUTED = {"version": 1, "masked_samples": 0}


@pytest.mark.parametrize(
    ("given", "days", "refused"),
    [
        ({"resilience_baseline_weeks": 8}, [90, 90], "The baselines cannot be computed from 8 weeks"),
        ({}, [30, 3.5], "an observer of orders has recorded incidents for only 3 of the last 28 days"),
        ({"resilience_baseline_weeks": 8, "resilience_incidents": []}, [], ""),
        ({"resilience_baseline_weeks": 1}, [30, 7.5], ""),
    ],
)
def test_the_incidents_of_all_weeks_are_known(
    tmp_path: Path, given: dict[str, t.Any], days: list[float], refused: str
) -> None:
    answers = {f"availability_record @o{number}": {"lines": [LINE], "days": one} for number, one in enumerate(days)}
    hosts = Simulation(tmp_path, {**answers, "baseline": COMPUTED}, groups={"observers": ["o0", "o1"]})
    run = hosts.playbook("baseline", **given)
    assert refused in run.said
    assert (run.passed, bool(run.asked("baseline"))) == (not refused, not refused), run.said

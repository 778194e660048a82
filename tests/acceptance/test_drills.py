# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drills of all disasters on a slow machine, and a fault for each check."""

from __future__ import annotations

from pathlib import Path

import slow_series
from following import staged
from rounds import Bench, region_diverged

FOLDER = Path(__file__).resolve().parents[2] / "build" / "acceptance" / "slow"


def test_the_cluster_recovers_from_every_disaster_on_a_slow_machine() -> None:
    verdicts = slow_series.drilled(FOLDER, "disasters")
    assert len(verdicts) == 9
    assert {name: verdict for name, verdict in verdicts.items() if verdict != "passed"} == {}


def test_a_region_that_was_20_segments_ahead_returns_and_all_rows_are_kept(bench: Bench) -> None:
    """The drill also checks that receiver, members and repository follow, and that the primary is at home again."""
    assert region_diverged(bench) == {"diverged_rows_unaccounted": 0}


def test_each_check_finds_its_fault(bench: Bench) -> None:
    bench.play("controls")


def test_an_incident_escalates_and_its_review_tells_what_was_done(bench: Bench) -> None:
    # In the other region, the primary has no synchronous standby, so its crash can lose rows.
    with staged(bench.lab, bench.folder, at_home=True):
        bench.play("drill", scenario="incident")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drills of all disasters, and a fault for each check."""

from __future__ import annotations

import pytest
from following import staged
from labs import FOLDER, own_lab
from rounds import Bench, region_diverged
from series import Series


def test_the_cluster_recovers_from_every_disaster_with_patroni() -> None:
    """test_newer_versions.py does the same with the engine manual."""
    lab = own_lab("disasters", 40, resilience_ha_engine="patroni", resilience_fast_failover=True)
    series = Series(FOLDER / "disasters", lab)
    with series.on_new_lab():
        verdicts = series.run("disasters")
    assert len(verdicts) == 9
    assert {name: verdict for name, verdict in verdicts.items() if verdict != "passed"} == {}


def test_a_region_that_was_20_segments_ahead_returns_and_all_rows_are_kept(bench: Bench) -> None:
    """The drill also checks that receiver, members and repository follow, and that the primary is at home again."""
    assert region_diverged(bench) == {"diverged_rows_unaccounted": 0}


def test_each_check_finds_its_fault(bench: Bench) -> None:
    bench.play("controls")


def test_no_control_starts_if_no_commit_waits_for_a_standby(bench: Bench) -> None:
    with staged(bench.lab, bench.folder, at_home=True) as scene:
        bench.play("switchover", "-e", f"resilience_candidate={scene.names['far']}")
        said, _began = bench.play("controls", may_fail=True)
        bench.play("failback")
    assert "cancelled_wait needs" in said and "Inject the fault that" not in said


@pytest.mark.parametrize("scenario", ["standby_lost", "primary_unresponsive"])
def test_a_drill_by_hand_proves_a_recovery_while_its_fault_lasts(bench: Bench, scenario: str) -> None:
    with staged(bench.lab, bench.folder, at_home=True):
        bench.play("drill", "-e", "resilience_drill_mode=hand", scenario=scenario)
    assert "recovered_while_the_fault_lasted" in [check["name"] for check in bench.report(scenario)[0]["checks"]]


def test_an_incident_escalates_and_its_review_tells_what_was_done() -> None:
    """The lab is new, because the drill needs a cluster without a recent alert."""
    series = Series(FOLDER / "disasters", own_lab("disasters", 40, lab_monitoring=True))
    with series.on_new_lab():
        assert series.run("incident")["incident"] == "passed"

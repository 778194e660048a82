# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which roles site runs, and what it says at its end."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from described import STORES
from simulation import Simulation

WITHOUT_WORK: dict[str, t.Any] = {
    "site_roles": [], "site_look": {"left_over": []}, "__resilience_speaker": "pg-a1", "__resilience_layout_file": "",
    "__resilience_shape": {},
}  # fmt: skip
STORE: dict[str, t.Any] = {"pgbackrest_repositories": STORES}


@pytest.mark.parametrize(("option", "quick"), [("--tags", False), ("--skip-tags", True)])
def test_chosen_tasks_run_even_if_their_roles_have_no_work(tmp_path: Path, option: str, quick: bool) -> None:
    """Otherwise, the run would fail because it did nothing."""
    hosts = Simulation(tmp_path, {"setup_record": {"failed": True}}, real=["include_role"])
    # With one fork, a host fails before the next one is asked. This must not change the mode.
    run = hosts.playbook("site", option, "upkeep", "--forks=1")
    assert {bool(compared) for compared in run.given("setup_record", "only")} == {quick}, run.said


@pytest.mark.parametrize(("timeline", "copies"), [("00000001", False), ("00000002", True), ("", False)])
def test_only_a_primary_with_a_history_copies_it(tmp_path: Path, timeline: str, copies: bool) -> None:
    """A standby answers with no timeline."""
    hosts = Simulation(tmp_path, {"command": {"stdout": timeline}})
    run = hosts.tasks("tasks/site/check_repositories.yml", on="pg-a1", **STORE)
    assert run.passed, run.said
    assert bool(run.asked("include_role histories.yml")) == copies


@pytest.mark.parametrize(("on", "left_out"), [("all", False), ("all:!pg-b1", True)])
def test_it_says_that_no_role_had_work_only_if_it_has_seen_all_hosts(tmp_path: Path, on: str, left_out: bool) -> None:
    run = Simulation(tmp_path).tasks("tasks/site/record_setup.yml", "--check", on=on, **WITHOUT_WORK)
    assert run.passed, run.said
    assert ("This run has left out pg-b1" in run.said, "no role had work" in run.said) == (left_out, not left_out)

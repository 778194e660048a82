# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With ``--check``, an operation prints its plan with figures, needs no confirmation, and changes nothing."""

from __future__ import annotations

import json
import re
import typing as t
from pathlib import Path

from lab_hosts import Lab, Played, Standing


def planned(lab: Lab, operation: str, evidence: Path, **variables: t.Any) -> Played:
    return lab.play(operation, evidence, "--check", confirm=None, **variables)


def demand_plan(plan: Played, evidence: Path, *words: str) -> None:
    """Require that the plan is complete, contains these texts, changed no host and left no evidence."""
    assert plan.rc == 0, plan.said
    for word in words:
        assert re.search(word, plan.said), (word, plan.said)
    assert set(re.findall(r"changed=(\d+)", plan.said)) == {"0"}, plan.said
    assert not evidence.exists()


def demand_untouched(lab: Lab, before: dict[str, Standing]) -> None:
    assert lab.untouched(before), (before, lab.standings())
    assert lab.at_work() == []


def test_check_mode_plans_a_switchover(lab: Lab, tmp_path: Path) -> None:
    before, primary = lab.standings(), lab.primary
    plan = planned(lab, "switchover", tmp_path / "evidence")
    others = "|".join(lab.standbys)
    demand_plan(
        plan, tmp_path / "evidence",
        rf"({others}) replaces {primary} \(not ({others}): [^)]+\); it is \d+ bytes of WAL behind",
    )  # fmt: skip
    demand_untouched(lab, before)


def test_check_mode_plans_a_failover(lab: Lab, tmp_path: Path) -> None:
    """The primary's host is frozen: its SSH port accepts connections, but does not answer."""
    before, primary = lab.standings(), lab.primary
    timeline, others = before[primary].timeline, "|".join(lab.standbys)
    with lab.frozen(primary):
        plan = planned(lab, "failover", tmp_path / "evidence")
    demand_plan(
        plan, tmp_path / "evidence",
        rf"({others}) replaces {primary}[^;]*; it holds WAL up to [0-9A-F]+/[0-9A-F]+ on timeline {timeline}, ",
        r"no other standby is known to hold more|\d+ bytes of WAL[^;]* are lost",
        rf"the fence agent \S+ answers, and would switch {primary} off",
        r"\d+ bytes of WAL come from \S+|no other host has more WAL",
    )  # fmt: skip
    demand_untouched(lab, before)


def test_check_mode_plans_a_rejoin(lab: Lab, tmp_path: Path) -> None:
    primary, away = lab.primary, lab.standbys[-1]
    unit = json.loads(lab.said(away, "cat /etc/fraiseql-resilience/member.json"))["unit"]
    before = lab.standings()
    lab.said(away, "systemctl stop %s", unit)
    try:
        plan = planned(lab, "rejoin", tmp_path / "evidence")
        assert lab.on(away).run("systemctl is-active %s", unit).rc != 0
    finally:
        lab.said(away, "systemctl start %s", unit)
    demand_plan(
        plan, tmp_path / "evidence",
        rf"{away} would rejoin and follow {primary} on timeline {before[primary].timeline}",
        rf"{away}: start, since {primary} has all its WAL",
    )  # fmt: skip
    started = lab.value(away, "SELECT pg_postmaster_start_time()")
    demand_untouched(lab, {**before, away: before[away]._replace(started=started)})


def test_check_mode_plans_a_restore(lab: Lab, tmp_path: Path) -> None:
    before, primary = lab.standings(), lab.primary
    plan = planned(lab, "restore", tmp_path / "evidence", restore_type="immediate")
    demand_plan(
        plan, tmp_path / "evidence",
        rf"{primary} would be restored from repository \d+ along timeline \d+, \d+ MB with \d+ MB free;"
        " immediate: the end of backup",
        r"the recovery window is repository \d+, timeline \d+: \S+ \([^)]+\) to \S+ \([^)]+\)",
    )  # fmt: skip
    demand_untouched(lab, before)


def test_check_mode_finds_no_damage_in_a_healthy_repository(lab: Lab, tmp_path: Path) -> None:
    before = lab.standings()
    plan = planned(lab, "repository_restore", tmp_path / "evidence")
    demand_plan(plan, tmp_path / "evidence", r"0 objects, 0\.0 MB, .*nothing is damaged")
    demand_untouched(lab, before)

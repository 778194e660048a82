# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which of two primaries stays, and what the runbook says before the primary moves."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from simulation import Run, Simulation, cluster

WAITS = 'ANY 1 ("pg-a2", "repo-a-receiver")'


def primary(name: str, *followers: str, waits_for: str = WAITS) -> dict[str, t.Any]:
    senders = [{"name": one, "state": "streaming"} for one in followers]
    return {"name": name, "standing": "primary", "senders": senders, "synchronous_standby_names": waits_for}


#: Two primaries, the value of resilience_lost_primary, and the expected error.
SPLITS: dict[str, tuple[list[dict[str, t.Any]], str, str]] = {
    "the other one waits for a standby, and has none": ([primary("pg-a1", "pg-a3"), primary("pg-a2")], "", ""),
    # After a failover into the other region, the new primary is alone there and acknowledges commits by itself.
    # Members that have returned follow it.
    "the other one is alone in its region": (
        [primary("pg-a1", "pg-a2"), primary("pg-b1", waits_for="")], "",
        "pg-b1 acknowledges commits without a standby",
    ),
    "neither primary waits for a standby": (
        [primary("pg-a1", "pg-a2", waits_for=""), primary("pg-b1", waits_for="")], "",
        "pg-b1 acknowledges commits without a standby",
    ),
    "the one that stays is alone in its region": ([primary("pg-b1", "pg-a2", waits_for=""), primary("pg-a1")], "", ""),
    "the operator names one": ([primary("pg-a1", "pg-a2"), primary("pg-b1", waits_for="")], "pg-a1", ""),
    "a base backup is no standby": (
        [primary("pg-a1"), primary("pg-a2", "pg_basebackup")], "", "Standbys stream from: neither",
    ),
    "one primary is left": ([primary("pg-b1", waits_for="")], "", ""),
}  # fmt: skip


@pytest.mark.parametrize("name", SPLITS)
def test_the_choice_is_automatic_if_only_one_primary_could_acknowledge_commits(tmp_path: Path, name: str) -> None:
    members, named, refused = SPLITS[name]
    hosts = Simulation(tmp_path, {"cluster_info": {"members": members, "primary": None, "hazards": []}})
    run = hosts.playbook("runbooks.split_brain.respond", "--check", resilience_lost_primary=named)
    assert refused in run.said and run.passed != bool(refused), run.said


def moved(folder: Path, gateways: list[str], hazards: list[t.Any], **given: str) -> Run:
    """The archive has a newer timeline than the primary."""
    answers = {"shell_info": {"stdout": "0"}, "candidate_info": {"failed": True, "msg": "a switchover begins"}}
    hosts = Simulation(folder, answers, groups={"gateways": gateways})
    return hosts.tasks("runbooks/split_brain/tasks/timeline_renewed.yml", cluster=cluster(hazards=hazards), **given)


def test_clients_are_not_held_if_no_standby_can_confirm_commits(tmp_path: Path) -> None:
    """The only other member of the region was promoted by mistake, and is fenced now."""
    run = moved(tmp_path, ["gw-a"], [{"code": "no_synchronous_standby", "detail": "commits on pg-a1 are blocked"}])
    assert "but commits on pg-a1 are blocked" in run.said and not run.asked("candidate_info"), run.said


def test_a_cluster_without_gateways_gets_the_steps_by_hand(tmp_path: Path) -> None:
    run = moved(tmp_path, [], [])
    assert "pg_promote()" in run.said and not run.asked("candidate_info"), run.said

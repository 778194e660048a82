# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A failover does not go on without confirmed WAL, and does not say that redundancy is back without a proof."""

from __future__ import annotations

from pathlib import Path

import pytest
from simulation import MEMBERS, Simulation, cluster

PLAN = {"candidate": "pg-a2", "candidate_lsn": "0/5", "timeline": 3, "held_by": "pg-b1", "confirmed_bytes": 16}
SILENT = {"standing": "refused", "receiving_from": None}


@pytest.mark.parametrize(("primary", "refused"), [("pg-a2", False), ("pg-b1", True), (None, True)])
def test_a_run_continues_a_promotion_that_is_still_running(tmp_path: Path, primary: str | None, refused: bool) -> None:
    """The receiver already follows the new timeline, which did not exist when the candidate was chosen."""
    answers = {"received_wal": {"failed": True, "msg": "timeline 4"}, "cluster_info": cluster(primary=primary)}
    run = Simulation(tmp_path, answers).tasks("tasks/failover/copy_received_wal.yml", plan=PLAN, repository="repo-a")
    assert (not run.passed, "may hold acknowledged rows that pg-a2" in run.said) == (refused, refused), run.said


@pytest.mark.parametrize(("received", "refused"), [(8, True), (16, False)])
def test_it_stops_without_the_wal_of_a_synchronous_standby(tmp_path: Path, received: int, refused: bool) -> None:
    hosts = Simulation(tmp_path, away=["pg-b1"])
    run = hosts.tasks("tasks/failover/copy_standby_wal.yml", plan=PLAN, carried={"ahead_bytes": received})
    assert (not run.passed, "pg-a2 lacks 16 bytes of WAL" in run.said) == (refused, refused), run.said


@pytest.mark.parametrize(
    ("verdict", "primary", "marks"),
    [("passed", "pg-a1", ["redundancy_back", "archiving_back"]), ("unknown", "pg-a1", ["archiving_back"]),
     ("unknown", None, [])],
)  # fmt: skip
def test_redundancy_is_back_only_if_every_member_was_seen(
    tmp_path: Path, verdict: str, primary: str | None, marks: list[str]
) -> None:
    hazard = {"code": "member_unseen", "detail": "pg-a2: timeout expired", "playbook": "failover"}
    seen = cluster(verdict=verdict, primary=primary, hazards=[hazard], engine="patroni")
    run = Simulation(tmp_path, {"cluster_info": seen}).tasks("tasks/common/await_redundancy.yml")
    assert run.passed if primary else "redundancy is not restored: pg-a2: timeout expired" in run.said, run.said
    assert run.given("rto_timer", "mark") == marks


@pytest.mark.parametrize(
    ("primary", "codes", "restores"),
    [(None, [1, 0], True), (None, [124], False), ("pg-a2", [], False)],
    ids=["etcd", "no quorum", "promoted"],
)
def test_with_patroni_a_restore_is_advised_only_if_etcd_answers(
    tmp_path: Path, primary: str | None, codes: list[int], restores: bool
) -> None:
    """Without a quorum, Patroni's REST API answers, too, and shows no leader."""
    patroni = {"seen": True, "leader": primary, "paused": False}
    seen = cluster(dict.fromkeys(MEMBERS, SILENT), primary=primary, verdict="failed", patroni=patroni)
    hosts = Simulation(tmp_path, {"cluster_info": seen, "shell_info patronictl": [{"rc": code} for code in codes]})
    run = hosts.tasks("tasks/engine_patroni/await_failover.yml", cluster=seen, nested=False)
    assert run.passed if primary else "Patroni promoted no member" in run.said, run.said
    assert ("fraiseql.resilience.restore" in run.said) is restores, run.said


@pytest.mark.parametrize(("left_out", "taken"), [([], [1, 3]), ([3], [1]), ([1], [2, 3]), ([1, 2], [3])])
def test_each_repository_that_answers_can_restore_the_new_timeline(
    tmp_path: Path, left_out: list[int], taken: list[int]
) -> None:
    window = {
        "timelines": [{"repo": repo} for repo in (1, 2, 3)],
        "windows": [{"repo": repo, "timeline": timeline, "ends_in_gap": False} for repo, timeline in ((2, 7), (3, 6))],
    }
    stores = [{"type": "posix", "path": path} for path in ("/a", "/b")]
    run = Simulation(tmp_path, {"recovery_window_info": window}).tasks(
        "tasks/common/take_first_backup.yml", cluster=cluster(timeline=7), left_out=left_out,
        pgbackrest_repositories=stores,
    )  # fmt: skip
    assert [int(repo) for repo in run.given("pgbackrest_backup", "repo")] == taken, run.said


def test_the_options_of_a_fence_agent_mask_nothing_else_in_the_output(tmp_path: Path) -> None:
    """Ansible masks each value of an option with no_log until the run ends."""
    agent = tmp_path / "fence_test"
    agent.write_text(f"#!/bin/sh\ncat >{tmp_path}/asked\nexit 2\n")
    agent.chmod(0o755)
    given = {"path": str(agent), "options": {"plug": "pg-a1", "lanplus": 1, "password": "hunter2"}}
    hosts = Simulation(tmp_path, real=["fencing"], hosts={"pg-a1": {"resilience_fence_agent": given}})
    lost = {"name": "pg-a1", "ssh_answers": False, "standing": "unreachable"}
    run = hosts.tasks("tasks/failover/fence.yml", "-vvv", lost=lost, plan=PLAN, fence={}, fence_unproven=[])
    assert "fence_test says that pg-a1 is off" in run.said
    assert "hunter2" not in run.said
    assert "password=hunter2" in (tmp_path / "asked").read_text()

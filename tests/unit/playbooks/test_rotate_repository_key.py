# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a key rotation needs before it begins, and which checks decide its verdict."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from simulation import Run, Simulation, cluster

KEYS = {
    "resilience_cipher_generation": 2, "resilience_cipher_passphrase": "the new passphrase of a test",
    "resilience_cipher_passphrases_old": {"1": "the old passphrase of a test"},
}  # fmt: skip
PASSED = {"verdict": "passed", "checks": [], "without_backup": []}


def rotated(folder: Path, answers: dict[str, t.Any], *options: str, served: str = "1") -> Run:
    usual = {
        "shell_info pgbackrest.conf": {"stdout": served}, "key_escrow_info": PASSED, "key_rotation_info": PASSED,
        "command df": {"stdout": "Avail\n1200"}, "pgbackrest_info": held([1, 2], [], runs=False),
    }  # fmt: skip
    hosts = Simulation(folder, usual | answers, real=["include_role generation.yml"])
    return hosts.playbook("rotate_repository_key", *options, **KEYS)


def held(repositories: list[int], backed_up: list[int], *, runs: bool) -> dict[str, t.Any]:
    return {
        "repositories": [{"repo": repo} for repo in repositories],
        "backups": [{"repo": repo, "type": "full", "size": 1, "repository_size": 1000} for repo in [1, *backed_up]],
        "backup_running": runs,
    }


def test_it_needs_repository_hosts_with_a_key(tmp_path: Path) -> None:
    run = rotated(tmp_path, {}, served="")
    assert not run.passed and "repo-a has no /etc/pgbackrest.conf" in run.said, run.said


#: The repositories, those with a new backup, whether a backup runs, and whether space for another one is needed.
ROOM = {
    "another backup runs": ([1, 2], [], True, True),
    "its backup is being taken": ([1, 2, 21, 22], [], True, False),
    "it has its backup": ([1, 2, 21, 22], [21], False, False),
    "only the object store has": ([1, 2, 21, 22], [22], False, True),
}


@pytest.mark.parametrize("case", ROOM)
def test_free_space_is_checked_only_if_a_backup_is_still_missing(tmp_path: Path, case: str) -> None:
    repositories, backed_up, runs, needed = ROOM[case]
    run = rotated(tmp_path, {"pgbackrest_info": held(repositories, backed_up, runs=runs)}, "--check")
    assert (not run.passed, "a full backup takes" in run.said) == (needed, needed), run.said


def test_old_damage_does_not_count_but_a_receiver_that_is_away_does(tmp_path: Path) -> None:
    """A gap stays until its backups expire, and the repositories of the new key do not have it."""
    found = [{"name": "any words", "repo": repo, "verdict": "failed"} for repo in (1, 11, 12)]
    away = cluster(hazards=[{"code": "receiver_away", "detail": "away"}])
    run = rotated(tmp_path, {"recovery_window_info": {"checks": found}, "cluster_info": away}, served="2")
    checks = [report["checks"] for report in run.given("evidence state=sealed", "report")]
    assert checks == [[found[0], {"name": "pg_receivewal streams", "verdict": "failed", "reason": "away"}]], run.said


def test_it_does_not_pass_without_a_check_of_its_repositories(tmp_path: Path) -> None:
    run = rotated(tmp_path, {"recovery_window_info": {"checks": []}}, served="2")
    reports = run.given("evidence state=sealed", "report")
    assert [check["verdict"] for report in reports for check in report["checks"]] == ["unknown"], run.said

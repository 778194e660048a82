# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which checks decide the verdict of repository_restore."""

from __future__ import annotations

from pathlib import Path

import pytest
from described import STORES
from simulation import Simulation

STORE = {
    "pgbackrest_repositories": STORES, "resilience_s3_owner_key": "owner", "resilience_s3_owner_secret": "secret",
    "resilience_tls_ca": "ca.crt",
}  # fmt: skip


@pytest.mark.parametrize(("repos", "verdict"), [([1, 2], "failed"), ([1], "unknown")])
def test_it_does_not_pass_without_a_check_of_the_object_store(tmp_path: Path, repos: list[int], verdict: str) -> None:
    answers = {
        "s3_repository_info": {"damaged": 0, "damaged_since": None, "checks": [{"name": "history", "reason": ""}]},
        "s3_repository_restore": {"objects": 1, "before": "then"},
        "recovery_window_info": {"checks": [{"name": "any", "repo": repo, "verdict": "failed"} for repo in repos]},
    }
    hosts = Simulation(tmp_path, answers)
    run = hosts.playbook("repository_restore", resilience_repository_before="2026-01-01 00:00:00+00", **STORE)
    reports = run.given("evidence state=sealed", "report")
    assert [check["verdict"] for report in reports for check in report["checks"]] == ["passed", verdict], run.said

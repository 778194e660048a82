# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role refuses members that do not follow one primary, and says for each problem what to do."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest
from simulation import Simulation

PRIMARY: dict[str, t.Any] = {
    "name": "pg-a1", "primary": True, "well": True, "system": "7", "timeline": 3, "senders": ["pg-a2", "repo-receiver"],
    "limits": {"max_connections": 200, "max_wal_senders": 16},
}  # fmt: skip
STANDBY = {**PRIMARY, "name": "pg-a2", "primary": False, "senders": []}


def checked(folder: Path, primary: dict[str, t.Any], standby: dict[str, t.Any]) -> str:
    """The output of the role's checks if the members gave these answers."""
    answers = {f"shell_info @{one['name']}": {"stdout": json.dumps(one)} for one in (primary, standby)}
    run = Simulation(folder, answers).role("replication", "check.yml", on="pg-a1,pg-a2")
    assert run.passed is ("Next:" not in run.said), run.said
    return run.said


def test_a_primary_with_its_standby_passes(tmp_path: Path) -> None:
    assert "failed=1" not in checked(tmp_path, PRIMARY, STANDBY)


def test_without_the_primary_in_the_play_the_standbys_pass(tmp_path: Path) -> None:
    assert "failed=1" not in checked(tmp_path, {**STANDBY, "name": "pg-a1"}, STANDBY)


@pytest.mark.parametrize("different", [{"primary": True}, {"system": "8"}, {"timeline": 2}])
def test_members_of_another_primary_need_the_playbook_status(tmp_path: Path, different: dict[str, t.Any]) -> None:
    assert "fraiseql.resilience.status" in checked(tmp_path, PRIMARY, {**STANDBY, **different})


def test_two_programs_with_one_name_are_listed_on_the_primary(tmp_path: Path) -> None:
    said = checked(tmp_path, {**PRIMARY, "senders": ["pg-a2", "pg-a2", "repo-receiver"]}, STANDBY)
    assert "the same name: pg-a2." in said
    assert "ansible pg-a1 " in said and "pg_stat_replication" in said


def test_the_standby_with_lower_settings_is_restarted(tmp_path: Path) -> None:
    said = checked(tmp_path, PRIMARY, {**STANDBY, "limits": {"max_connections": 100, "max_wal_senders": 20}})
    assert "max_connections is 100 instead of 200" in said and "max_wal_senders is" not in said
    assert "systemctl restart postgresql@17-main" in said and "failed=1" in said

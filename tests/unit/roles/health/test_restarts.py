# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent with new units restarts if it runs. Otherwise, the role starts it later."""

from __future__ import annotations

from pathlib import Path

from simulation import Simulation


def test_only_an_agent_that_runs_is_restarted(tmp_path: Path) -> None:
    hosts = Simulation(tmp_path, {"files": {"changed": True}, "shell_info @pg-a1 is-active": {"stdout": "active"}})
    run = hosts.role("health", "configure.yml", on="pg-a1,pg-a2")
    restarted = [(call["host"], *call["arguments"]["names"]) for call in run.asked("units")]
    assert restarted == [("pg-a1", "resilience-health.socket"), ("pg-a1", "resilience-health.service")], run.said

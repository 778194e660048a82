# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook configure leaves the health agent's program to site.

An old program ends with exit code 78 if it gets checks that it does not know, and HAProxy then finds no primary.
"""

from __future__ import annotations

from pathlib import Path

from simulation import MEMBERS, Simulation


def test_configure_does_not_give_an_older_program_the_settings_of_a_newer_one(tmp_path: Path) -> None:
    """site runs on pg-a1, and configure on the others. Only pg-a2 has the present program."""
    answers = {"files @pg-a2": {}, "files health_agent.py": {"changed": True}}
    hosts = {name: {"__resilience_restarts_here": False} for name in MEMBERS[1:]}
    run = Simulation(tmp_path, answers, hosts=hosts).role("health", "configure.yml", on="members")
    left = {call["host"]: call["check_mode"] for call in run.asked("files health.json")}
    assert left == {"pg-a1": False, "pg-a2": False, "pg-b1": True}, run.said

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A program on the repository host refuses a backup. The playbook prints the program's advice with a command."""

from __future__ import annotations

import json
from pathlib import Path

import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

TOP = Path(__file__).resolve().parents[3]
TASK = "Check that the backup started"


def test_a_refused_backup_prints_the_command_to_run_later(tmp_path: Path) -> None:
    error = RefusedError("a backup is running already", next_step="wait until it has ended", next_variables={})
    plays = yaml.safe_load((TOP / "playbooks/backup.yml").read_text(encoding="utf-8"))
    tasks = [task for play in plays for task in play.get("tasks", []) if task["name"] == TASK]
    asked = {"rc": 1, "stderr": json.dumps(error.as_result())}
    play = {"hosts": "localhost", "gather_facts": False, "vars": {"asked": asked}, "tasks": tasks}
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    (tmp_path / "inventory.yml").write_text("all: {hosts: {localhost: {ansible_connection: local}}}", encoding="utf-8")
    said = played(tmp_path, "play.yml").stdout
    assert "a backup is running already. Next: wait until it has ended." in said
    assert "next_command" in said

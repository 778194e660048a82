# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A program on the repository host refuses a backup. The playbook prints the program's advice with a command."""

from __future__ import annotations

import json
from pathlib import Path

from simulation import Simulation

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError


def test_a_refused_backup_prints_the_command_to_run_later(tmp_path: Path) -> None:
    error = RefusedError("a backup is running already", next_step="wait until it has ended", next_variables={})
    run = Simulation(tmp_path, {"command": {"rc": 1, "stderr": json.dumps(error.as_result())}}).playbook("backup")
    assert "a backup is running already. Next: wait until it has ended." in run.said
    assert "next_command" in run.said

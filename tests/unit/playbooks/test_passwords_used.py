# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that keeps its earlier login does not end the rotation: the next tasks must name its role."""

from __future__ import annotations

import os
from pathlib import Path

import yaml
from described import of_host
from local_play import played

TASKS = Path(__file__).resolve().parents[3] / "playbooks/tasks/rotate_passwords/find_old_logins.yml"


def test_a_role_that_stays_in_use_is_named_after_the_wait(tmp_path: Path) -> None:
    (tmp_path / "runuser").write_text("#!/bin/sh\necho shop; echo postgres\n")
    (tmp_path / "runuser").chmod(0o755)
    (tmp_path / "inventory.yml").write_text("all: {}\n")
    known = {"turn": {"earlier": ["shop", "idle"]}, "is_gateway": False, "is_member": True, **of_host("a1")}
    tasks = [
        {"ansible.builtin.include_tasks": str(TASKS), "vars": {**known, "resilience_password_wait_seconds": 2}},
        {"ansible.builtin.assert": {"that": "passwords_used == ['shop']"}},
    ]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "tasks": tasks}]))
    ended = played(tmp_path, "play.yml", PATH=f"{tmp_path}:{os.environ['PATH']}")
    assert ended.returncode == 0, ended.stdout

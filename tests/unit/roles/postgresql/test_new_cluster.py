# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create a new cluster only if no member has data. Until every member was asked, this is unknown."""

from __future__ import annotations

import sys
from pathlib import Path

import pytest
import yaml
from local_play import played

ROLE = Path(__file__).resolve().parents[4] / "roles" / "postgresql"
BEGINS = yaml.safe_load((ROLE / "vars/main.yml").read_text(encoding="utf-8"))["__postgresql_begins"]


@pytest.mark.parametrize(
    ("serial", "found", "begins"), [(2, "config", True), (2, "data", False), (1, "data", False), (1, "config", False)]
)
def test_a_cluster_begins_only_without_any_data(tmp_path: Path, serial: int, found: str, begins: bool) -> None:
    play = {
        "hosts": "pg1,pg2", "connection": "local", "gather_facts": False, "serial": serial,
        "vars": {
            "postgresql_begin_allowed": True, "__postgresql_bootstrap_member": "pg1",
            "resilience_layout": {"members": ["pg1", "pg2"]}, "begins": BEGINS,
            "ansible_python_interpreter": sys.executable,
        },
        "tasks": [
            {"ansible.builtin.command": f"echo {found}", "register": "__postgresql_there"},
            {"ansible.builtin.debug": {"msg": "begins={{ begins | bool }}"}, "when": "inventory_hostname == 'pg1'"},
        ],
    }  # fmt: skip
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play]), encoding="utf-8")
    (tmp_path / "inventory.yml").write_text("all: {hosts: {pg1: {}, pg2: {}}}", encoding="utf-8")
    done = played(tmp_path, "play.yml")
    assert done.returncode == 0, done.stdout + done.stderr
    assert f"begins={begins}" in done.stdout

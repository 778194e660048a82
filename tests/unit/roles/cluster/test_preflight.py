# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The first play refuses an impossible cluster, before any change."""

from __future__ import annotations

import os
import sys
import typing as t
from pathlib import Path

import yaml
from local_play import played


def run(folder: Path, known: str = "", cluster: str = "Orders-1.eu", **variables: t.Any) -> str:
    """Return the output of a run on one member. The host's descriptors name the clusters in ``known``."""
    (folder / "grep").write_text(f"#!/bin/sh\n{known and f'echo {known!r}'}\n")
    (folder / "grep").chmod(0o755)
    inventory = {
        "all": {
            "vars": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
            "children": {
                cluster: {
                    "hosts": {"9-pg.A": {"resilience_region": "a"}, "repo": {"resilience_region": "a"}},
                    "vars": {"resilience_cluster": cluster, **variables},
                },
                "members": {"hosts": {"9-pg.A": {}}},
                "repositories": {"hosts": {"repo": {}}},
            },
        }
    }
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    sole = {"ansible.builtin.include_role": {"name": "fraiseql.resilience.cluster", "tasks_from": "sole.yml"}}
    play = {"hosts": "9-pg.A", "gather_facts": False, "roles": ["fraiseql.resilience.cluster"], "tasks": [sole]}
    (folder / "play.yml").write_text(yaml.safe_dump([play]))
    path = f"{folder}:{os.environ['PATH']}"
    ended = played(folder, "play.yml", "-e", f"__resilience_root={folder}/host", PATH=path)
    return "passed" if ended.returncode == 0 else ended.stdout


def test_names_can_have_digits_dots_dashes_and_capitals(tmp_path: Path) -> None:
    assert run(tmp_path, '"cluster": "Orders-1.eu"') == "passed"


def test_a_mistake_stops_the_role_before_a_change(tmp_path: Path) -> None:
    said = run(tmp_path, resilience_stanza="two words")
    assert "resilience_stanza is two words" in said and "changed=0" in said, said


def test_a_host_of_another_cluster_is_refused(tmp_path: Path) -> None:
    said = run(tmp_path, '"cluster": "billing"')
    assert "9-pg.A already belongs to the cluster billing" in said, said


def test_a_later_role_gets_its_own_variables(tmp_path: Path) -> None:
    host = {"ansible_connection": "local", "resilience_cluster": "orders", "resilience_region": "a"}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"orders": {"hosts": {"pg": host}}}))
    role = {"ansible.builtin.include_role": {"name": "fraiseql.resilience.cluster"}}
    check = {"ansible.builtin.assert": {"that": "resilience_host.settings.resilience_protection == 'async'"}}
    tasks = [role, {**role, "vars": {"resilience_protection": "async"}}, check]
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "pg", "gather_facts": False, "tasks": tasks}]))
    ended = played(tmp_path, "play.yml")
    assert ended.returncode == 0, ended.stdout

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With Patroni, configure also changes the settings that all members share, and undoes this if a member is lost."""

from __future__ import annotations

import re
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from described import DESCRIBED
from local_play import played

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
KNOWN = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "resilience_cluster": "orders"}


def without_roles(task: dict[str, t.Any]) -> dict[str, t.Any]:
    """Show the name of an included role and its file, but do not run them."""
    role = task.pop("ansible.builtin.include_role", None)
    if role is None:
        return task
    return {**task, "ansible.builtin.debug": {"msg": f"({role['name']}/{role['tasks_from']})"}}


@pytest.mark.parametrize(
    ("engine", "last"),
    [("patroni", ["patroni/preflight", "patroni/configure", "patroni/shared"]),
     ("manual", ["replication/preflight", "replication/configure"])],
)  # fmt: skip
def test_the_engine_decides_which_role_configures_replication(tmp_path: Path, engine: str, last: list[str]) -> None:
    tasks = yaml.safe_load((PLAYBOOKS / "tasks/configure/write_configuration.yml").read_text(encoding="utf-8"))
    (tmp_path / "tasks.yml").write_text(yaml.safe_dump([without_roles(task) for task in tasks[1:]], width=1000))
    roles = yaml.safe_load((PLAYBOOKS / "tasks/configure/choose_roles.yml").read_text(encoding="utf-8"))[1:]
    play = {
        "hosts": "pg-1", "gather_facts": False, "vars": {"configure_absent": {"stdout_lines": ["health"]}},
        "tasks": [*roles, {"ansible.builtin.include_tasks": "tasks.yml"}],
    }  # fmt: skip
    (tmp_path / "play.yml").write_text(yaml.safe_dump([play], width=1000))
    known = {**KNOWN, **DESCRIBED, "resilience_ha_engine": engine}
    groups = {name: {"hosts": {"pg-1": {}}} for name in ("orders", "members")}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": known, "children": groups}}))
    ended = played(tmp_path, "play.yml")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert re.findall(r"\(fraiseql\.resilience\.(\S+)\.yml\)", ended.stdout)[4:] == last, ended.stdout
    assert "not set up on pg-1: health." in ended.stdout


def test_another_member_restores_the_settings_if_the_one_that_changed_them_is_lost(tmp_path: Path) -> None:
    tasks = yaml.safe_load((PLAYBOOKS / "tasks/configure/keep_or_undo.yml").read_text(encoding="utf-8"))
    [task] = [task for task in tasks if "fraiseql.resilience.patroni" in task]
    task["ansible.builtin.debug"] = {"msg": "restores {{ config | to_json }}"}
    task["vars"] = {"config": task.pop("fraiseql.resilience.patroni")["config"]}
    changes = {
        "pg-1": {"changed": True, "previous": {"ttl": 30}},
        "pg-2": {"changed": False, "previous": {}},
        "pg-3": {},
    }
    hosts = {name: {"__patroni_shared_change": change} if change else {} for name, change in changes.items()}
    known = {**KNOWN, "configure_roles": ["patroni"], "trial": {"refused": ["pg-1 does not answer"], "lost": ["pg-1"]}}
    known |= {"resilience_layout": {"members": list(hosts)}}
    members = {"resilience_members_orders": {"hosts": hosts}, "others": {"hosts": {"gate": {}}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": known, "children": members}}))
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "all:!pg-1", "gather_facts": False, "tasks": [task]}]))
    ended = played(tmp_path, "play.yml")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    [restored] = re.findall(r"restores ({.*})", ended.stdout.replace("\\", ""))
    assert restored == '{"ttl": 30, "fraiseql_resilience_trial": null}'
    assert "ok: [pg-2]" in ended.stdout

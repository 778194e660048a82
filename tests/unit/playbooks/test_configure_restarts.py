# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""configure changes the primary first if a setting decreases, and only if it may restart it."""

from __future__ import annotations

import sys
import typing as t
from pathlib import Path

import yaml
from local_play import played

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
MEMBERS = ("a1", "a2", "b1")
STEP = {"does": "max_connections decreases", "playbook": "configure", "variables": {"postgresql_restart_allowed": True}}
#: Replace the role's restarts, and the tasks that write a host's files.
PLANNED = {"ansible.builtin.set_fact": {"postgresql_restart_plan": "{{ planned }}"}}
DIFFERS = {"ansible.builtin.set_fact": {"ansible_facts": {"resilience_differs": "{{ inventory_hostname in written }}"}}}
LINE = "{{ inventory_hostname }}{{ ' restarts' if restarts else '' }}"
CHANGED = {"ansible.builtin.shell": f"echo {LINE} >>{{{{ playbook_dir }}}}/changed"}


def changed(folder: Path, written: t.Sequence[str], **planned: t.Any) -> tuple[list[str], str]:
    """Run the plays on three members. Returns the changed members in their order, and the output."""
    (folder / "tasks/configure").mkdir(parents=True)
    tasks = yaml.safe_load((PLAYBOOKS / "tasks/configure/plan_restarts.yml").read_text(encoding="utf-8"))
    tasks[0]["block"][0] = PLANNED
    files = {"plan_restarts": tasks, "plan_change": [DIFFERS], "change_host": [CHANGED], "choose_roles": []}
    for name, content in files.items():
        (folder / f"tasks/configure/{name}.yml").write_text(yaml.safe_dump(content, width=1000))
    trial = (PLAYBOOKS / "plays/configuration_trial.yml").read_text(encoding="utf-8")
    plays = yaml.safe_load(trial.replace("../tasks/", "tasks/"))
    names = ("Check the new configuration of all hosts", "Change the configuration of one host after the other")
    chosen = [play for play in plays if play["name"] in names]
    chosen[0]["tasks"] = [task for task in chosen[0]["tasks"] if "_drift" not in str(task)]
    (folder / "plays.yml").write_text(yaml.safe_dump(chosen, width=1000))
    hosts = {"hosts": dict.fromkeys(("a2", "b1", "a1"))}
    plan = {"now": [], "falling": [], "switches": False, "steps": [], "primary": "a1", **planned}
    known = {
        "ansible_connection": "local", "ansible_python_interpreter": sys.executable, "written": list(written),
        "planned": plan, "configure_roles": ["postgresql"],
        "resilience_layout": {"observer": "a2", "members": list(MEMBERS)},
    }  # fmt: skip
    groups = {f"resilience_{name}_lab": hosts for name in ("configured", "members", "observer")}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": known, "children": groups}}, sort_keys=False))
    ended = played(folder, "plays.yml", "-e", "resilience_cluster=lab trial_cluster=lab trial_playbook=configure")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    log = folder / "changed"
    return log.read_text().splitlines() if log.exists() else [], " ".join(ended.stdout.split())


def test_standbys_change_first(tmp_path: Path) -> None:
    # a2 waits since an earlier run, and has no new file.
    order, said = changed(tmp_path, ["b1", "a1"], now=["a2", "b1"], switches=True)
    assert order == ["a2 restarts", "b1 restarts", "a1"], said


def test_the_primary_changes_first_if_a_setting_decreases(tmp_path: Path) -> None:
    order, said = changed(tmp_path, MEMBERS, now=["a1", "a2", "b1"], falling=["max_connections"])
    assert order == ["a1 restarts", "a2 restarts", "b1 restarts"], said


def test_nothing_changes_if_the_primary_may_not_restart_first(tmp_path: Path) -> None:
    order, said = changed(tmp_path, MEMBERS, falling=["max_connections"], steps=[STEP])
    assert order == []
    assert "max_connections decreases" in said and "postgresql_restart_allowed" in said

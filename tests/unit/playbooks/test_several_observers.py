# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With several observers, the result of any observer that could read the cluster counts."""

from __future__ import annotations

import sys
import typing as t
from pathlib import Path

import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

SEES = {"verdict": "passed", "primary": "pg-a1"}
CUT_OFF = {"verdict": "unknown", "primary": None}
BROKEN = {"failed": True, "msg": "could not read the file that describes this host's cluster"}
#: By cluster: the result of each observer, and the observer whose result counts.
CLUSTERS: dict[str, tuple[dict[str, t.Any], str]] = {
    "orders": ({"o1": SEES, "o2": SEES}, "o1"),
    "bills": ({"o3": CUT_OFF, "o4": SEES}, "o4"),
    "stock": ({"o5": BROKEN, "o6": CUT_OFF}, "o6"),
    "shop": ({"o7": None, "o8": SEES}, "o8"),
    "mail": ({"o9": None}, "o9"),
}


def test_the_status_comes_from_an_observer_that_could_read_the_cluster(tmp_path: Path) -> None:
    [answer] = [
        task
        for task in yaml.safe_load((catalogue.TOP / "playbooks" / "tasks/status/judge_status.yml").read_text())
        if "observer" in task.get("vars", {})
    ]
    write = {
        "ansible.builtin.copy": {"content": "{{ observer }}", "dest": "{{ playbook_dir }}/{{ resilience_cluster }}"}
    }
    plays = [
        {
            "hosts": "localhost",
            "gather_facts": False,
            "vars": {**answer["vars"], "resilience_cluster": name, "resilience_layout": {"observers": list(told)}},
            "tasks": [write],
        }
        for name, (told, _counts) in CLUSTERS.items()
    ]
    groups = {
        f"resilience_observers_{name}": {
            "hosts": {
                host: {} if found is None else {"status_read": {"cluster": found}} for host, found in told.items()
            }
        }
        for name, (told, _counts) in CLUSTERS.items()
    }
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    inventory = {"all": {"vars": local, "children": groups}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (tmp_path / "plays.yml").write_text(yaml.safe_dump(plays))
    ended = played(tmp_path, "plays.yml")
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert {name: (tmp_path / name).read_text() for name in CLUSTERS} == {
        name: counts for name, (_told, counts) in CLUSTERS.items()
    }

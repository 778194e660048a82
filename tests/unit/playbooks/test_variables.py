# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Variables that a playbook passes to included tasks must not hide the results of these tasks, because they have
priority.
"""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest
import yaml

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
#: The data of a runbook and the declared inputs contain no tasks.
FILES = sorted(
    path
    for path in PLAYBOOKS.rglob("*.yml")
    if path.name not in ("runbook.yml", "steps.yml") and path.suffixes == [".yml"]
)
INCLUDES = ("ansible.builtin.include_tasks", "ansible.builtin.import_tasks")
#: Keys of a task or a play that contain other tasks.
BELOW = ("pre_tasks", "tasks", "post_tasks", "block", "rescue", "always")


def tasks_in(content: t.Any) -> t.Iterator[dict[str, t.Any]]:
    for one in content or []:
        yield one
        for key in BELOW:
            yield from tasks_in(one.get(key))


def found_out(path: Path, seen: frozenset[Path] = frozenset()) -> set[str]:
    """Return the names that the tasks of a file register or set as facts, including those of included files."""
    names: set[str] = set()
    if path in seen or not path.is_file():
        return names
    for task in tasks_in(yaml.safe_load(path.read_text(encoding="utf-8"))):
        names |= {task["register"]} if "register" in task else set()
        names |= set(task.get("ansible.builtin.set_fact", {})) - {"cacheable"}
        for key in INCLUDES:
            if key in task:
                names |= found_out(path.parent / str(task[key]), seen | {path})
    return names


def hidden(path: Path) -> list[str]:
    found = []
    for task in tasks_in(yaml.safe_load(path.read_text(encoding="utf-8"))):
        for key in INCLUDES:
            given = set(task.get("vars", {})) & found_out(path.parent / str(task[key])) if key in task else set()
            found += [f"{task['name']}: {name}" for name in sorted(given)]
    return found


def on_this_node(path: Path) -> list[str]:
    """Return tasks that would become root on the control node, because the inventory sets this for the hosts."""
    return [
        task["name"]
        for task in tasks_in(yaml.safe_load(path.read_text(encoding="utf-8")))
        if task.get("delegate_to") == "localhost"
        and task.get("vars", {}).get("ansible_become") is not False
        # This action runs no program.
        and "ansible.builtin.set_fact" not in task
    ]


def test_tasks_on_the_control_node_do_not_become_root() -> None:
    """Drills are an exception, because their lab runs there. The keyword become is weaker than the variable."""
    paths = [path for path in FILES if path.parent == PLAYBOOKS or path.is_relative_to(PLAYBOOKS / "tasks")]
    found = {path.name: on_this_node(path) for path in paths if not path.name.startswith("control")}
    assert {name: tasks for name, tasks in found.items() if tasks} == {}


@pytest.mark.parametrize("path", FILES, ids=lambda path: str(path.relative_to(PLAYBOOKS).with_suffix("")))
def test_no_passed_variable_hides_a_result(path: Path) -> None:
    assert hidden(path) == []


def test_no_block_overwrites_a_variable_of_its_own_condition() -> None:
    """Ansible evaluates the condition for each task, and a task that it skips registers a result, too."""
    found = [
        f"{block['name']}: {task['register']}"
        for path in [*FILES, *PLAYBOOKS.parent.glob("roles/*/tasks/*.yml")]
        for block in tasks_in(yaml.safe_load(path.read_text(encoding="utf-8")))
        for task in tasks_in(block.get("block"))
        if "register" in task and re.search(rf"(?<![\w.]){task['register']}\b", str(block.get("when", "")))
    ]
    assert found == []


def test_a_variable_that_hides_a_result_is_found(tmp_path: Path) -> None:
    (tmp_path / "judged.yml").write_text("- ansible.builtin.include_tasks: deeper.yml\n")
    (tmp_path / "deeper.yml").write_text("- block:\n  - debug:\n    register: kept\n")
    playbook = tmp_path / "drill.yml"
    playbook.write_text(
        "- tasks:\n  - name: Judge\n    ansible.builtin.include_tasks: judged.yml\n    vars: {kept: 1, other: 2}\n"
    )
    assert hidden(playbook) == ["Judge: kept"]

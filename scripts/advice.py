#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List all advice in the code: what an error tells the user to do next.

    scripts/advice.py            # all advice
    scripts/advice.py state      # advice about the state of a cluster; `input` is advice about wrong input

Advice with a command becomes the error's `next_command`. Other advice is text for a person.
"""

from __future__ import annotations

import ast
import functools
import re
import sys
import typing as t
from dataclasses import dataclass
from pathlib import Path

import yaml

TOP = Path(__file__).resolve().parents[1]
REQUIRE = "fraiseql.resilience.require"
#: Keywords of the errors in errors.py, and options of the module `require`.
FIELDS = ("next_step", "next_playbook", "next_variables", "next_shell", "next_host")
COMMANDS = ("next_playbook", "next_variables", "next_shell")
#: Stands for a variable part of a message.
GAP = "\0"
#: Jinja's variable parts, and its tags around parts that a message may have.
VARIABLE, TAG = re.compile(r"\{\{.*?\}\}", re.DOTALL), re.compile(r"\{%.*?%\}", re.DOTALL)
#: A task with this value passes on the advice of another error.
PASSED_ON = "{{ error.next_"
#: Messages with fewer fixed characters would match other messages, too.
LEAST_FIXED = 10
TASK_LISTS = ("pre_tasks", "tasks", "post_tasks", "handlers", "block", "rescue", "always")


@dataclass(frozen=True)
class Advice:
    """Advice of one error.

    ``parts``: texts of which the message has at least one, with a GAP for each variable part. ``fields``: YAML values,
    or Python expressions.
    """

    place: str
    kind: str
    message: str
    parts: tuple[str, ...]
    fields: dict[str, t.Any]

    @property
    def has_command(self) -> bool:
        return any(name in self.fields for name in COMMANDS)

    def likeness(self, message: str) -> int:
        """The most fixed characters that a part has in common with the message. 0: the error is another one."""
        found = [
            len(part.replace(GAP, ""))
            for part in self.parts
            if re.search(".*".join(map(re.escape, part.split(GAP))), message, re.DOTALL)
        ]
        return max([length for length in found if length >= LEAST_FIXED], default=0)


def given_with(message: str) -> Advice | None:
    """Return the advice of the error that has this message."""
    found = max(all_advice(), key=lambda one: one.likeness(message))
    return found if found.likeness(message) else None


@functools.cache
def all_advice() -> list[Advice]:
    """Return the advice in modules and plugins first, then in playbooks and roles."""
    found = [one for path in sorted((TOP / "plugins").rglob("*.py")) for one in in_python(path)]
    tasks = sorted([*(TOP / "playbooks").rglob("*.yml"), *(TOP / "roles").glob("*/tasks/**/*.yml")])
    return found + [one for path in tasks for one in in_tasks(path)]


def in_python(path: Path) -> t.Iterator[Advice]:
    for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
        if not isinstance(node, ast.Call):
            continue
        fields = {word.arg: _value(word.value) for word in node.keywords if word.arg in FIELDS}
        if fields and node.args:
            kind = "input" if ast.unparse(node.func) == "InputError" else "state"
            message, text = str(_value(node.args[0])), _text(node.args[0])
            yield Advice(f"{path.relative_to(TOP)}: {text.replace(GAP, '…')}", kind, message, (text,), fields)


def in_tasks(path: Path) -> t.Iterator[Advice]:
    content = yaml.safe_load(path.read_text(encoding="utf-8"))
    for task in tasks_of(content) if isinstance(content, list) else ():
        given = task.get(REQUIRE, {})
        fields = {name: given[name] for name in FIELDS if name in given}
        if fields and not any(str(value).startswith(PASSED_ON) for value in fields.values()):
            place, message = f"{path.relative_to(TOP)}: {task.get('name')}", " ".join(given["message"].split())
            parts = tuple(VARIABLE.sub(GAP, part) for part in TAG.split(message))
            yield Advice(place, given.get("kind", "state"), message, parts, fields)


def tasks_of(items: t.Any) -> t.Iterator[dict[str, t.Any]]:
    for item in items or []:
        if isinstance(item, dict):
            yield item
            for key in TASK_LISTS:
                yield from tasks_of(item.get(key))


def _text(node: ast.AST) -> str:
    """The message that an expression gives, with a GAP for each part that is not constant."""
    if isinstance(node, ast.Constant):
        return str(node.value)
    if isinstance(node, ast.JoinedStr):
        return "".join(map(_text, node.values))
    if isinstance(node, ast.BinOp):
        return _text(node.left) + _text(node.right)
    return GAP


def _value(node: ast.expr) -> t.Any:
    """Return the value of a constant, the names and constants of a dictionary, or the source code of anything else."""
    try:
        return ast.literal_eval(node)
    except ValueError:
        if isinstance(node, ast.Dict):
            return {_value(key): _value(value) for key, value in zip(node.keys, node.values, strict=True) if key}
        return ast.unparse(node)


def main() -> int:
    wanted = sys.argv[1:] or ["state", "input"]
    found = [one for one in all_advice() if one.kind in wanted]
    for one in found:
        print(f"{one.kind}  {one.place}\n    {one.message}")
        for name, value in one.fields.items():
            print(f"    {name}: {value}")
    print(f"{len(found)} in all, {sum(one.has_command for one in found)} with a command")
    return 0


if __name__ == "__main__":
    sys.exit(main())

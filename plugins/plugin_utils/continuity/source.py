# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find and read continuity.yml, with the line of each value. Control node only."""

from __future__ import annotations

import json
import re
import shlex
import typing as t
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path

import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import DATABASE, Finding, Plan
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.schema import violations_by_path
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence.documents import SCHEMAS
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import TOP
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

NAME, VARIABLE = "continuity.yml", "resilience_continuity_file"
EXAMPLE = TOP / "docs" / "continuity.example.yml"
OPTIONAL: t.Final[Plan] = {"risks": {}, "duties": {}, "stakeholders": {}, "messages": {}, "prices": {}, "done": []}
#: A few nested aliases can expand to billions of values.
MOST_VALUES = 50_000
#: These characters can hide or reorder text on a screen, or cannot be written to a file.
_CONTROL = re.compile(r"[\x00-\x08\x0b-\x1f\x7f-\x9f\u202d\u202e\ud800-\udfff]")


@dataclass
class Source:
    """A plan's file. If it has ``errors``, ``plan`` is empty."""

    path: Path
    text: str = ""
    plan: Plan = field(default_factory=dict)
    lines: dict[str, int] = field(default_factory=lambda: {"": 1})
    errors: list[Finding] = field(default_factory=list)

    def line(self, path: str) -> int:
        """The line of a place in the plan. For a missing value, the line of the entry that lacks it."""
        while path not in self.lines:
            path = path.rpartition(".")[0]
        return self.lines[path]

    def errors_for(self, clusters: t.Collection[str]) -> list[Finding]:
        """Why this is not a valid plan for one of these clusters."""
        if self.errors or self.plan["cluster"] in clusters:
            return self.errors
        text = f"The cluster {self.plan['cluster']} is not in the inventory, or differs from resilience_cluster"
        return [Finding("name", "cluster", text)]


def located(given: str | None, variables: Mapping[str, t.Any]) -> Path:
    """The given file, or continuity.yml beside the inventory. Inside an inventory's folder, Ansible would parse it."""
    if given:
        return Path(given).expanduser().absolute()
    places = [Path(one).absolute().parent / NAME for one in variables.get("ansible_inventory_sources") or [NAME]]
    return next((path for path in places if path.exists()), places[0])


def read(path: Path) -> Source:
    """:raises InputError: the file cannot be read."""
    try:
        found = Source(path, path.read_bytes().decode("utf-8"))
    except (OSError, UnicodeDecodeError) as error:
        raise InputError(
            f"the continuity plan cannot be read: {error}",
            next_step=f"set {VARIABLE}, or copy the example with the command below and edit it",
            next_shell=shlex.join(["cp", "-n", str(EXAMPLE), str(path)]),
            next_host="localhost",
        ) from error
    try:
        root = yaml.compose(found.text, yaml.SafeLoader)
        _demand_harmless(root)
        # JSON makes each key a text.
        document = json.loads(json.dumps(catalogue.loaded(found.text), allow_nan=False))
    except (yaml.YAMLError, ValueError, TypeError, RecursionError) as error:
        mark = getattr(error, "problem_mark", None)
        found.lines[""] = mark.line + 1 if mark else 1
        found.errors.append(Finding("format", "", f"The file is not valid YAML: {getattr(error, 'problem', error)}"))
        return found
    _number(root, "", found)
    found.errors += _errors(document)
    found.plan = {} if found.errors else {**OPTIONAL, **document}
    return found


def _demand_harmless(root: t.Any) -> None:
    """:raises yaml.YAMLError: the file is too large with its aliases, or has a control character."""
    nodes = [root]
    for node in nodes:
        if isinstance(node, yaml.MappingNode):
            nodes.extend(part for pair in node.value for part in pair)
        elif isinstance(node, yaml.SequenceNode):
            nodes.extend(node.value)
        elif node and (wrong := _CONTROL.search(node.value)):
            raise yaml.MarkedYAMLError(problem=f"{wrong[0]!a} is not allowed", problem_mark=node.start_mark)
        if len(nodes) > MOST_VALUES:
            raise yaml.YAMLError(f"with its aliases, it has more than {MOST_VALUES} values")


def _number(node: t.Any, prefix: str, found: Source) -> None:
    parts = []
    if isinstance(node, yaml.MappingNode):
        parts = [(key.value, key, value) for key, value in node.value]
    elif isinstance(node, yaml.SequenceNode):
        parts = [(place, value, value) for place, value in enumerate(node.value)]
    for name, begin, value in parts:
        path = f"{prefix}{name}"
        if path in found.lines:
            found.errors.append(Finding("format", path, f"{path} is already in line {found.lines[path]}"))
        elif isinstance(value, yaml.ScalarNode) and value.value.isspace():
            found.errors.append(Finding("format", path, f"{path}: it is empty"))
        else:
            _number(value, f"{path}.", found)
        found.lines[path] = begin.start_mark.line + 1


def _errors(document: t.Any) -> Iterator[Finding]:
    if not document or not isinstance(document, dict):
        yield Finding("format", "", f"The file contains no plan. Begin with a copy of {EXAMPLE}")
        return
    schema = json.loads((SCHEMAS / "continuity.schema.json").read_text(encoding="utf-8"))
    wrong = violations_by_path(document, schema)
    if not wrong:
        wrong = [(part, "it is empty") for part in ("escalation", "failures", "copies") if not document[part]]
        wrong += [] if "rpo" in document["services"][DATABASE] else [(f"services.{DATABASE}.rpo", "it is missing")]
    yield from (Finding("format", path, f"{path}: {reason}") for path, reason in wrong)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""docs/reference/health.md describes all kinds of checks with their defaults, paths and metrics of the agent."""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.health.answers import Answers
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.checks import KINDS, SESSION
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.options import REQUIRED
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.settings import parse

TOP = Path(__file__).resolve().parents[2]
PAGE = (TOP / "docs/reference/health.md").read_text(encoding="utf-8")


def defaults(kind: str) -> str:
    found = KINDS[kind]
    ready = found.ready
    options = "; ".join(option(name, one.default) for name, one in found.options.items() if name not in own(kind))
    session = "session; " if own(kind) else ""
    return f" | {found.every:g} | {found.deadline:g} | {ready} | {session}{options} |"


def own(kind: str) -> t.Container[str]:
    """Return the options of a kind. Options that all sessions share are described once."""
    return SESSION if set(SESSION) <= set(KINDS[kind].options) else ()


def option(name: str, default: t.Any) -> str:
    if default is REQUIRED:
        return f"`{name}` (required)"
    if isinstance(default, tuple):
        return f"`{name}` [{', '.join(f'{one:.10g}' for one in default)}]"
    return f"`{name}` {default}".rstrip()


@pytest.mark.parametrize("kind", KINDS)
def test_each_kind_is_described_with_its_defaults(kind: str) -> None:
    assert any(line.startswith(f"| `{kind}` | ") and line.endswith(defaults(kind)) for line in PAGE.splitlines())


def test_each_tested_fault_has_a_row() -> None:
    """docs/reference/health.md describes exactly the faults that a test injects."""
    page = PAGE.split("\n## Tested faults\n")[1]
    told = re.findall(r"`(\w+)` \|$|\(`(\w+_\w+)`\)", page, flags=re.MULTILINE)
    folder = TOP / "tests/unit/roles/health"
    made = [
        name
        for file in ("test_health_faults.py", "test_green_faults.py")
        for name in re.findall(r"^def test_(\w+)", (folder / file).read_text(encoding="utf-8"), flags=re.MULTILINE)
    ]
    assert sorted(row or other for row, other in told) == sorted(made)


def test_options_of_a_session_are_described() -> None:
    [line] = [line for line in PAGE.splitlines() if line.startswith("The options of a session are")]
    assert re.findall(r"`(\w+)`", line)[: len(SESSION)] == list(SESSION)


def test_each_path_is_described() -> None:
    answers = Answers(parse({"member": {"descriptor": "a", "fenced_marker": "b"}}), lambda: None, lambda _name: None)
    assert [path for path in answers.paths if f"| `{path}`" not in PAGE] == []


def test_each_metric_is_described() -> None:
    source = (TOP / "plugins/module_utils/health/metrics.py").read_text(encoding="utf-8")
    names = re.findall(r'Metric\("(\w+)"', source)
    assert len(names) == 5
    assert [name for name in names if f"`{name}`" not in PAGE] == []

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where operations are killed, and the recorded results in docs/chaos.json. Pure, except for this file.

The file: ``{"schema", "operations": {name: {"tasks", "distinct", "points": [{"task", "name", "wrong": [...]}],
"moments": [{"second", "name", "with_all_it_began", "wrong": [...]}]}}}``. An operation has points, moments, or both.
"""

from __future__ import annotations

import json
import typing as t
from dataclasses import asdict, dataclass
from pathlib import Path

FILE = Path(__file__).resolve().parents[2] / "docs" / "chaos.json"
SCHEMA = "fraiseql.resilience/chaos/1"
#: In a task that takes this many seconds, hosts may have changed by themselves.
MAY_GO_ON_SECONDS = 1.0
WHERE = "each by name in [chaos.json](chaos.json)"


@dataclass(frozen=True)
class Task:
    """A task of an undisturbed run. ``changed``: it changed at least one host. ``dry``: in check mode."""

    name: str
    changed: bool
    seconds: float
    dry: bool = False


@dataclass(frozen=True)
class Point:
    """Result of a kill after a task. ``wrong``: the problems after the second run."""

    task: int
    name: str
    wrong: tuple[str, ...]


@dataclass(frozen=True)
class Moment:
    """Result of a kill at a random moment. ``wrong``: the problems after the second run."""

    second: float
    name: str
    with_all_it_began: bool
    wrong: tuple[str, ...]


def read_tasks(path: Path) -> list[Task]:
    return [Task(**one) for one in json.loads(path.read_text(encoding="utf-8"))]


def distinct(tasks: t.Sequence[Task]) -> list[int]:
    """Return the numbers of the tasks after which a kill can leave a new state.

    A task that changed nothing leaves the same state as the task before, unless it took long. So does a task in
    check mode.
    """
    found = [
        number
        for number, task in enumerate(tasks, start=1)
        if not task.dry and (task.changed or task.seconds >= MAY_GO_ON_SECONDS)
    ]
    return sorted({1, *found, len(tasks)})


def spread(numbers: t.Sequence[int], wanted: int) -> list[int]:
    """Return all numbers, or ``wanted`` of them from the middles of equal parts. The ends test little."""
    if not 0 < wanted < len(numbers):
        return list(numbers)
    return [numbers[int((part + 0.5) * len(numbers) / wanted)] for part in range(wanted)]


def known() -> dict[str, t.Any]:
    return json.loads(FILE.read_text(encoding="utf-8")) if FILE.exists() else {"schema": SCHEMA, "operations": {}}


def whole_points(operation: str, tasks: t.Sequence[Task]) -> set[int]:
    """Return the numbers of points that have passed. A task with a new name is a new point."""
    recorded = _of(known(), operation)["points"]
    return {
        one["task"]
        for one in recorded
        if not one["wrong"] and one["task"] <= len(tasks) and tasks[one["task"] - 1].name == one["name"]
    }


def keep(operation: str, tasks: t.Sequence[Task], point: Point) -> dict[str, t.Any]:
    """Add a point to the file, and return the new content."""
    content = known()
    kept = _of(content, operation)
    this = {"task": point.task, "name": point.name, "wrong": list(point.wrong)}
    # Drop results for tasks that now have another number or name.
    still = {(number, task.name) for number, task in enumerate(tasks, start=1)}
    others = [one for one in kept["points"] if one["task"] != point.task and (one["task"], one["name"]) in still]
    ordered = sorted([*others, this], key=lambda one: int(one["task"]))
    # On another lab or under load, other tasks can take long enough to become points.
    points = {*distinct(tasks), *(one["task"] for one in ordered)}
    mine = {"tasks": len(tasks), "distinct": len(points), "points": ordered}
    return _written(content, operation, {**kept, **mine})


def keep_moment(operation: str, moment: Moment) -> dict[str, t.Any]:
    """Add a moment to the file, and return the new content."""
    content = known()
    kept = _of(content, operation)
    this = {**asdict(moment), "wrong": list(moment.wrong)}
    return _written(content, operation, {**kept, "moments": [*kept["moments"], this]})


def _of(content: t.Mapping[str, t.Any], operation: str) -> dict[str, t.Any]:
    return {"tasks": 0, "distinct": 0, "points": [], "moments": [], **content["operations"].get(operation, {})}


def _written(content: dict[str, t.Any], operation: str, kept: dict[str, t.Any]) -> dict[str, t.Any]:
    content["operations"][operation] = kept
    unfinished = FILE.with_suffix(".unfinished")
    unfinished.write_text(json.dumps(content, indent=2, ensure_ascii=False) + "\n", encoding="utf-8")
    unfinished.replace(FILE)
    return content


def samples(content: dict[str, t.Any], kind: str = "points") -> list[float]:
    """Return one sample for each point or moment: 1 if the cluster was healthy, else 0. Untested points count as 0."""
    kept = _with(content, kind).values()
    seen = [float(not one["wrong"]) for operation in kept for one in operation[kind]]
    missing = sum(max(0, one["distinct"] - len(one["points"])) for one in kept) if kind == "points" else 0
    return seen + missing * [0.0]


def remark(content: dict[str, t.Any]) -> str:
    """Describe how many points were tested, by operation."""
    parts = [
        f"{name} {len(one['points'])} of {one['distinct']} ({one['tasks']} tasks)"
        for name, one in _with(content, "points").items()
    ]
    reach = (
        "killed after each task that changed something or took at least a second; other tasks leave the state unchanged"
    )
    return f"{reach}: {', '.join(parts)}; {WHERE}."


def moment_remark(content: dict[str, t.Any]) -> str:
    """Describe how many moments were tested, by operation."""
    parts = [f"{name} {len(one['moments'])}" for name, one in _with(content, "moments").items()]
    reach = "killed at random moments, spread over the run; in every second test, the run's child processes continue"
    return f"{reach}: {', '.join(parts)}; {WHERE}."


def _with(content: dict[str, t.Any], kind: str) -> dict[str, t.Any]:
    kept = {name: _of(content, name) for name in content["operations"]}
    return {name: one for name, one in kept.items() if one[kind]}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tasks after which an operation is killed."""

from __future__ import annotations

import json
import typing as t
from dataclasses import dataclass
from pathlib import Path

#: In a task that takes this many seconds, hosts may have changed by themselves.
MAY_GO_ON_SECONDS = 1.0


@dataclass(frozen=True)
class Task:
    """A task of an undisturbed run. ``changed``: it changed at least one host. ``dry``: in check mode."""

    name: str
    changed: bool
    seconds: float
    dry: bool = False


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

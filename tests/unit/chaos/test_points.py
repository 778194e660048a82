# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the tasks after which an operation is killed."""

from __future__ import annotations

import points
from points import Task

LOOKED, CHANGED, WAITED = Task("looked", False, 0.2), Task("changed", True, 0.1), Task("waited", False, 4.0)


def test_a_task_without_changes_is_no_point() -> None:
    assert points.distinct([LOOKED, LOOKED, CHANGED, LOOKED, WAITED, LOOKED]) == [1, 3, 5, 6]


def test_chosen_points_are_spread_evenly() -> None:
    assert points.spread([1, 3, 5, 8, 9], 1) == [5]
    assert points.spread([1, 3, 5, 8, 9], 3) == [1, 5, 9]
    assert points.spread([1, 3, 5], 0) == [1, 3, 5]
    assert points.spread([1, 3], 9) == [1, 3]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each operation is killed after two of its tasks, and at a random moment. `make chaos` kills it after each task."""

from __future__ import annotations

import typing as t

import chaos
import points
import pytest
from lab_hosts import Lab
from rounds import Bench


@pytest.fixture
def lab(plain_lab: Lab) -> Lab:
    return plain_lab


@pytest.mark.parametrize("operation", chaos.OPERATIONS)
def test_the_cluster_is_whole_after_a_killed_operation(
    bench: Bench, operation: str, record_property: t.Callable[[str, object], None]
) -> None:
    undisturbed = chaos.disturbed(bench, operation, chaos.UNDISTURBED)
    assert undisturbed.wrong == []
    after_tasks = map(chaos.Kill, points.spread(points.distinct(undisturbed.tasks), 2))
    rounds = {kill: chaos.disturbed(bench, operation, kill) for kill in after_tasks}
    assert all(one.was_killed for one in rounds.values())
    # A run may be quicker than the undisturbed one, and end before its kill.
    while sum(one.was_killed for one in rounds.values()) < 3 and len(rounds) < 10:
        [kill] = chaos.at_moments(undisturbed, 1)
        rounds[kill] = chaos.disturbed(bench, operation, kill)
    told = [one.told(kill) for kill, one in rounds.items() if one.was_killed]
    record_property("kills", "\n".join(told))
    assert len(told) == 3 and not any(one.wrong for one in rounds.values()), told

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A round of the soak can be written down, repeated and shortened."""

from __future__ import annotations

import re

import pytest
from histories import ROUNDS, drawn, parsed, shortest, written
from layouts import LAYOUTS


def test_a_seed_gives_the_same_rounds_and_each_can_be_read_again() -> None:
    rounds = [written(drawn(7, number)) for number in range(500)]
    assert [parsed(text) for text in rounds] == [drawn(7, number) for number in range(500)]
    assert len(set(rounds)) > 490


def test_each_deck_has_a_failover_three_switchovers_and_two_restores() -> None:
    for seed in range(100):
        rounds = [[step.verb for step in drawn(seed, number + 1)] for number in range(ROUNDS)]
        assert sorted(verbs.count("restore") for verbs in rounds)[1:] == [1, 1]
        assert sum(verbs.count("switchover") for verbs in rounds) >= 3
        assert sum("report" not in written(drawn(seed, n + 1)).partition("switchover")[0] for n in range(ROUNDS)) >= 2
        assert any("primary; failover; wait;" in written(drawn(seed, number + 1)) for number in range(ROUNDS))


def test_steps_that_a_finding_does_not_need_are_left_out() -> None:
    steps = parsed("client report; +3 off primary; +5 freeze store; +1 failover; wait; +10 thaw store")
    fewest = shortest(steps, lambda some: {"off", "failover"} <= {step.verb for step in some})
    assert written(fewest) == "+3 off primary; +6 failover"


@pytest.mark.parametrize(
    "step",
    ["of primary", "off", "off pg-a1", "+3", "+3s failover", "switchover far", "restore", "part near", "crash region"],
)
def test_a_step_that_cannot_be_played_is_refused_before_a_lab_starts(step: str) -> None:
    with pytest.raises(ValueError, match=re.escape(f"'{step}'")):
        parsed(f"wait; {step}")


def test_a_small_layout_keeps_the_steps_for_which_it_has_hosts() -> None:
    steps = parsed("off near repository; part far primary; crash near; switchover; +3 restore 1; on far")
    assert LAYOUTS["six"].possible(steps) == steps
    assert written(LAYOUTS["two"].possible(steps)) == "off near; crash near; switchover; +3 restore 1"
    assert written(LAYOUTS["one"].possible(steps)) == "+3 restore 1"


def test_each_deck_tempts_the_fast_failover_in_three_ways_and_keeps_its_other_steps() -> None:
    for seed in range(50):
        rounds = [drawn(seed, number + 1, fast_failover=True) for number in range(ROUNDS)]
        assert all(step in "".join(map(written, rounds)) for step in ("hang_agent", "kill_at", "part store primary"))
        for number, steps in enumerate(rounds, 1):
            rest = iter(steps)
            assert all(step in rest for step in drawn(seed, number))

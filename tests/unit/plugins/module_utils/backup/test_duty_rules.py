# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import duty_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing

STATES = {
    "P": (Standing.PRIMARY, None), "S": (Standing.STANDBY, "primary"), "s": (Standing.STANDBY, None),
    "-": (Standing.UNSEEN, None),
}  # fmt: skip


def members(states: str) -> list[Member]:
    """The members a, b and c. A small s is a standby that does not stream."""
    return [
        Member(name, "", STATES[one][0], receiving_from=STATES[one][1]) for name, one in zip("abc", states, strict=True)
    ]


@pytest.mark.parametrize(("states", "working"), [("PSS", "a"), ("-PS", "b"), ("PPS", "ab"), ("-ss", "abc")])
def test_backups_follow_the_primary_and_are_never_left_to_nobody(states: str, working: str) -> None:
    assert "".join(name for name in "abc" if duty_rules.of_backups(name, members(states)) == name) == working


@pytest.mark.parametrize(
    ("states", "wanted", "working"),
    [("PSS", "", "b"), ("PsS", "", "c"), ("Ps-", "", "a"), ("PSS", "c", "c"), ("PS-", "c", "b"), ("PSS", "a", "a")],
)
def test_restore_tests_spare_the_primary(states: str, wanted: str, working: str) -> None:
    assert {duty_rules.of_restore_tests(name, members(states), wanted) for name in "abc"} == {working}

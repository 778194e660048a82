# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest
from described import described

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import needs_rules

LAYOUT = described()
ALL = list(LAYOUT["hosts"])


def ports(name: str, new: list[str], present: list[str]) -> set[tuple[str, int]]:
    return {(one["host"], one["port"]) for one in needs_rules.of_host(LAYOUT, name, new, present)["ports"]}


@pytest.mark.parametrize(
    ("name", "needed"),
    [
        ("a1", {("a2", 5432), ("repo", 8432)}),
        ("repo", {("a1", 5432), ("a1", 8432), ("a2", 5432), ("a2", 8432)}),
        ("obs", {("a1", 5432), ("a1", 8008), ("a2", 5432), ("a2", 8008)}),
    ],
)
def test_a_host_needs_only_the_ports_that_it_uses_on_hosts_that_answer(name: str, needed: set[tuple[str, int]]) -> None:
    assert ports(name, ALL, ["a1", "a2", "repo", "obs"]) == needed


def test_a_fault_between_hosts_with_a_setup_does_not_stop_site() -> None:
    assert ports("a1", ["b1"], ALL) == {("b1", 5432)}
    assert needs_rules.of_host(LAYOUT, "a1", [], ALL) == {"ports": [], "space": []}

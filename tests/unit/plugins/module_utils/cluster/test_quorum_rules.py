# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prove that a primary cannot acknowledge commits, by counting the hosts that could confirm them."""

from __future__ import annotations

import itertools
import random

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.quorum_rules import Rule, argue, parse
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

LAB = 'ANY 1 ("pg-a2", "repo-a-receiver")'


@pytest.mark.parametrize(
    ("text", "rule"),
    [
        (LAB, Rule(1, ("pg-a2", "repo-a-receiver"))),
        ("FIRST 2 (s1, s2, s3)", Rule(2, ("s1", "s2", "s3"))),
        ("any 3(a,b , c)", Rule(3, ("a", "b", "c"))),
        ("2 (a, b)", Rule(2, ("a", "b"))),
        ("s1, S2", Rule(1, ("s1", "s2"))),
        ("*", Rule(1, ("*",))),
        ('ANY 1 ("a, b", "c""d")', Rule(1, ("a, b", 'c"d'))),
        ("", None),
        ("  ", None),
    ],
)
def test_formats_of_synchronous_standby_names(text: str, rule: Rule | None) -> None:
    assert parse(text) == rule


@pytest.mark.parametrize(
    "text", ["ANY 1 ()", "ANY 0 (a)", "ANY 1 (a", "a b", "a,,b", "ANY 1 (a,)", 'ANY 1 ("a)', "ANY (a)"]
)
def test_an_invalid_value_is_an_error(text: str) -> None:
    with pytest.raises(InputError) as error:
        parse(text)
    assert error.value.given == text


def test_the_quorum_is_broken_by_the_candidates_promotion() -> None:
    assert argue("pg-a1", LAB, ["repo-a-receiver"], "pg-a2").verdict is Verdict.PASSED
    assert argue("pg-a1", LAB, [], "pg-a2").verdict is Verdict.UNKNOWN
    assert argue("pg-a1", LAB, ["repo-a-receiver"]).verdict is Verdict.UNKNOWN


def test_hosts_that_may_still_confirm_are_named() -> None:
    assert "repo-a-receiver could still confirm" in argue("pg-a1", LAB, [], "pg-a2").reason


def test_one_missing_standby_breaks_a_quorum_that_needs_all() -> None:
    assert argue("pg-a1", "ANY 2 (pg-a2, repo-a-receiver)", [], "pg-a2").verdict is Verdict.PASSED


def test_without_synchronous_standbys_there_is_no_proof() -> None:
    assert argue("pg-a1", "", ["pg-a2", "pg-b1"], "pg-a2").verdict is Verdict.FAILED


def test_a_wildcard_for_all_standbys_cannot_be_counted() -> None:
    assert argue("pg-a1", "ANY 1 (*)", ["pg-a2", "pg-b1"], "pg-a2").verdict is Verdict.UNKNOWN


def test_a_host_that_no_commit_waited_for_proves_nothing() -> None:
    assert argue("pg-a1", LAB, ["pg-b1", "pg-c1"], "pg-a2").verdict is Verdict.UNKNOWN


def test_the_proof_is_valid_only_if_no_quorum_can_form(seed: int = 20261123) -> None:
    """Compare the rule with all groups of hosts that could still confirm commits, for random settings."""
    random_ = random.Random(seed)
    standbys = [f"s{number}" for number in range(6)]
    for _attempt in range(400):
        names = random_.sample(standbys, random_.randint(1, 6))
        needed = random_.randint(1, len(names))
        gone = set(random_.sample(standbys, random_.randint(0, 6)))
        alive = [name for name in names if name not in gone]
        could = any(len(group) >= needed for size in range(7) for group in itertools.combinations(alive, size))
        check = argue("p", f"ANY {needed} ({', '.join(names)})", gone)
        assert (check.verdict is Verdict.PASSED) is not could

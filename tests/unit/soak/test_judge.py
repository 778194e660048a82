# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The judge of the soak finds each fault that it is shown, and nothing in a right history."""

from __future__ import annotations

from dataclasses import replace

import pytest
from judge import MONEY, Fence, Reading, Run, Transfer, findings, of_fences, of_service

#: The readings are at 10 and at 100. The primary changes between 40 and 50.
TRANSFERS = [
    Transfer("old", 1, 2, 1, "a"),
    Transfer("early", 20, 21, 1, "a"),
    Transfer("late", 35, 36, 1, "a"),
    Transfer("doubt", 40),
    Transfer("new", 50, 51, 2, "b"),
    Transfer("last", 70, 71, 2, "b"),
]
FAILOVER = Run("failover", 30, 60, passed=True)
RESTORE = Run("restore", 30, 60, passed=True, target=10)
KILLED = replace(RESTORE, passed=False)


def dump(row: str, sequence: int) -> dict[str, frozenset[str]]:
    return {"a": frozenset({row, f"SELECT pg_catalog.setval('sales.id_seq', {sequence}, true);"})}


def reading(time: float, ids: str) -> Reading:
    return Reading(time, frozenset(ids.split()), {"a": (MONEY, 0)}, dump("row", 7))


def kinds(now: Reading, run: Run = FAILOVER, *more: Transfer) -> list[str]:
    return [one.kind for one in findings([*TRANSFERS, *more], [run], [reading(10, "old"), now])]


@pytest.mark.parametrize(
    ("run", "there", "found"),
    [
        (FAILOVER, "old early late new last", []),
        (FAILOVER, "old early late doubt new last", []),
        (FAILOVER, "old early new last", ["lost", "wrong verdict"]),
        (FAILOVER, "old early late new last invented", ["returned", "wrong verdict"]),
        (replace(FAILOVER, passed=False), "old early new last", ["lost"]),
        (replace(FAILOVER, kept_until=5), "old early new last", []),
        (replace(FAILOVER, kept_until=5), "old early new", ["lost", "wrong verdict"]),
        (replace(FAILOVER, kept_until=5), "early late new last", ["lost", "wrong verdict"]),
        (replace(FAILOVER, kept_until=5, passed=False, refused=True), "old early new last", ["lost"]),
        (replace(FAILOVER, kept_until=30), "old early new last", []),
        (replace(FAILOVER, kept_until=30), "old new last", ["lost", "wrong verdict"]),
        (replace(FAILOVER, kept_until=30), "old early late last", ["lost", "wrong verdict"]),
        (RESTORE, "old new last", []),
        (RESTORE, "old last", ["lost", "wrong verdict"]),
        (RESTORE, "new last", ["lost", "wrong verdict"]),
        (RESTORE, "old early late new last", ["returned", "wrong verdict"]),
        (KILLED, "old new last", []),
        (KILLED, "old early late new last", []),
        (KILLED, "old early new last", ["lost"]),
        (replace(KILLED, refused=True), "old new last", ["lost"]),
    ],
)
def test_transfers_are_there_unless_a_person_gave_them_up(run: Run, there: str, found: list[str]) -> None:
    assert kinds(reading(100, there), run) == found


def test_a_run_that_inherits_a_consent_may_not_lose_rows_of_the_new_primary() -> None:
    runs = [replace(FAILOVER, kept_until=30), Run("rejoin", 75, 90, passed=True, kept_until=30)]
    found = findings(TRANSFERS, runs, [reading(10, "old"), reading(100, "old early new")])
    assert found[0].text == "1 acknowledged transfers are missing, such as last"


@pytest.mark.parametrize(("ended", "found"), [(60, []), (45, ["wrong verdict"])])
def test_a_switchover_that_passes_has_a_new_primary(ended: int, found: list[str]) -> None:
    switchover = Run("switchover", 30, ended, passed=True, calm=True)
    served = [Transfer("observer-1", 39, 41, 1, "a")]
    assert kinds(reading(100, "old early late observer-1 new last"), switchover, *served) == found


def test_an_abandoned_transfer_does_not_return() -> None:
    now = reading(100, "old abandoned early late new last")
    assert "returned" in kinds(now, FAILOVER, Transfer("abandoned", 3, 4, 1, "a"))


@pytest.mark.parametrize(
    ("stray", "found"),
    [
        (Transfer("stray", 45, 55, 1, "a"), False),
        (Transfer("stray", 52, 55, 1, "a"), True),
        (Transfer("stray", 80, 81, 1, "a again"), True),
        (Transfer("stray", 80, 81, 2, "b again"), False),
        (Transfer("stray", 55, 56, 2, "c"), True),
    ],
)
def test_two_primaries_are_found_even_if_nothing_is_lost(stray: Transfer, found: bool) -> None:
    assert ("two primaries" in kinds(reading(100, "old early late new last stray"), FAILOVER, stray)) == found


def test_each_member_has_all_money_and_its_content() -> None:
    right = reading(100, "old early late new last")
    assert kinds(replace(right, money={"a": (MONEY - 1, 0)}))[0] == "money"
    assert kinds(replace(right, money={"a": (MONEY, 2)}))[0] == "money"
    assert kinds(replace(right, content=dump("other", 7)))[0] == "content"
    assert kinds(replace(right, content=dump("row", 6)))[0] == "content"
    assert kinds(replace(right, content=dump("row", 33))) == []
    assert kinds(right, replace(FAILOVER, passed=False, refused=True, changed=("a",))) == ["refusal"]


@pytest.mark.parametrize(
    ("run", "acks", "found"),
    [
        (Run("switchover", 30, 90, passed=True, alone=True, calm=True), [35, 53, 71, 89], []),
        (Run("switchover", 30, 90, passed=False, alone=True, calm=True), [35, 70, 89], ["outage"]),
        (Run("rotate_passwords", 30, 90, passed=False, alone=True, calm=True), [35, 50], ["outage"]),
        (Run("switchover", 30, 90, passed=True, alone=True), [35, 70, 89], []),
        (Run("restore", 30, 90, passed=True, alone=True, calm=True), [35, 89], []),
        (Run("failover", 30, 90, passed=True, alone=True), [35, 80, 120], ["wrong verdict"]),
        (Run("failover", 30, 90, passed=True), [35, 120], []),
    ],
)
def test_clients_commit_during_planned_work_and_after_a_recovery(run: Run, acks: list[int], found: list[str]) -> None:
    direct = [Transfer(f"pg-a1-{second}", second, second) for second in range(1, 130)]
    through_gateway = [Transfer(f"observer-{second}", second, second) for second in acks]
    assert [one.kind for one in of_service(direct + through_gateway, [run])] == found


@pytest.mark.parametrize(
    ("last_commit", "hidden", "is_needless"), [(97.0, ["a"], False), (99.5, ["a"], True), (97.0, ["b"], True)]
)
def test_a_fence_needs_a_host_that_is_hidden_and_serves_no_client(
    last_commit: float, hidden: list[str], is_needless: bool
) -> None:
    transfers = [Transfer("observer-1", last_commit, last_commit + 0.1), Transfer("observer-2", 99.8, 103.0)]
    assert bool(list(of_fences(transfers, [Fence("a", 100.0)], hidden))) == is_needless

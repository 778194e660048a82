# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A restore is refused before it loses commits, and its verdict covers its target and the user's tables."""

from __future__ import annotations

import dataclasses
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import restore_promise_rules as rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time

SERVING = {"name": "pg-a1", "unlogged_all": ["shop.public.carts"], "unread": [], "lacks": []}
NEWEST = {"type": "default", "target": "", "timeline": None, "without_repository": False, "given_up": [], "removed": []}
WINDOW = {
    "target": {"timeline": 2, "last_record": "0/4000100", "end_lsn": "0/5000000"},
    "unusable": [],
    "timelines": [{"repo": 1, "newest": 2, "aside": [1]}],
}
BEFORE = rules.Before({"primary": None, "members": []}, NEWEST, WINDOW, {}, SERVING, rules.READY, "")
TIME = "2026-11-23 09:41:00+00"


def changed(**changes: t.Any) -> rules.Before:
    return dataclasses.replace(BEFORE, **changes)


def test_the_newest_state_needs_the_repository_host_or_an_accepted_loss() -> None:
    silent = changed(repository_host=rules.SILENT, window=WINDOW | {"unusable": [{"repo": 1, "reason": "no answer"}]})
    with pytest.raises(RefusedError, match="may hold acknowledged commits"):
        rules.promise(silent)
    for allowed in ({"accept_loss": "fire"}, {"restore": NEWEST | {"type": "time"}}):
        assert rules.promise(dataclasses.replace(silent, **allowed))["left_out"] == [1]


@pytest.mark.parametrize(
    ("disk", "said"),
    [
        ({"timeline": 2, "commits": 1}, "the WAL of pg-a2 is newer"),
        ({"timeline": 2, "commits": None}, "the WAL of pg-a2 is newer"),
        ({"timeline": 3, "commits": 0}, "the WAL of pg-a2 is newer"),
        ({"msg": "input/output error"}, "the WAL of pg-a2 cannot be read"),
        ({"timeline": None, "commits": None, "doubt": "no answer"}, "the WAL of pg-a2 cannot be read.*no answer"),
    ],
)
def test_a_member_with_newer_commits_is_not_replaced(disk: dict[str, t.Any], said: str) -> None:
    with pytest.raises(RefusedError, match=said):
        rules.promise(changed(held=[{"item": "pg-a2", **disk}]))


@pytest.mark.parametrize("held", [[], [{"item": "pg-b1", "skipped": True}], [{"item": "pg-b1", "commits": 0}]])
def test_only_a_person_gives_up_the_wal_of_a_primary_that_waited_for_no_standby(held: list[dict[str, t.Any]]) -> None:
    alone = {"cluster": {**BEFORE.cluster, "unconfirmed": "pg-b1"}}
    with pytest.raises(RefusedError, match="on pg-b1 waited for no standby"):
        rules.promise(changed(**alone, held=held))
    assert rules.promise(changed(**alone, held=held, accept_loss="fire"))
    assert rules.promise(changed(**alone, held=[{"item": "pg-b1", "timeline": 2, "commits": 0}]))


@pytest.mark.parametrize("held", [[], [{"item": "db1", "timeline": 1, "commits": 0}]])
def test_without_a_repository_host_only_a_person_gives_up_unarchived_commits(held: list[dict[str, t.Any]]) -> None:
    with pytest.raises(RefusedError, match="not archived yet"):
        rules.promise(changed(repository_host=rules.NONE, held=held))
    assert rules.promise(changed(repository_host=rules.NONE, held=held, accept_loss="fire"))
    assert rules.promise(changed(repository_host=rules.NONE, held=[{"item": "db2", "timeline": 2, "commits": 0}]))


def test_a_chosen_timeline_gives_up_only_the_others() -> None:
    chosen = NEWEST | {"timeline": 2}
    assert rules.promise(changed(restore=chosen, held=[{"item": "pg-a2", "timeline": 3, "commits": 5}]))
    with pytest.raises(RefusedError, match="the WAL of pg-a2 is newer"):
        rules.promise(changed(restore=chosen, held=[{"item": "pg-a2", "timeline": 2, "commits": 5}]))


@pytest.mark.parametrize(("timeline", "commits"), [(2, 0), (1, 500), (None, 0)])
def test_without_a_primary_the_plan_says_what_may_be_lost(timeline: int | None, commits: int) -> None:
    notes = rules.promise(changed(held=[{"item": "pg-a2", "timeline": timeline, "commits": commits}]))["notes"]
    assert "commits that reached no repository" in notes[-1]


def test_the_plan_names_each_member_that_is_not_restored() -> None:
    restore = NEWEST | {"given_up": [{"name": "pg-b1"}], "removed": ["pg-a2"]}
    said = "; ".join(rules.promise(changed(restore=restore))["notes"])
    assert "pg-b1 is not restored" in said and "pg-a2 is not in the inventory, so nothing proves" in said


def test_a_subscriber_that_goes_back_in_time_does_not_pass() -> None:
    serving = SERVING | {"subscriptions": ["orders in database shop"]}
    before = changed(restore=NEWEST | {"type": "time"}, serving=serving)
    assert "orders in database shop" in rules.promise(before)["notes"][-1]
    assert rules.kept(before, {}, serving)[-1].verdict.value == "unknown"


def test_the_newest_state_is_not_that_of_a_replaced_primary() -> None:
    members = [
        {"name": "pg-a1", "standing": "primary", "timeline": 2, "written_lsn": None},
        {"name": "pg-b1", "standing": "standby", "timeline": 3, "written_lsn": "0/4000000"},
    ]
    cluster = {"primary": "pg-a1", "members": members}
    with pytest.raises(RefusedError, match="follow timeline 2, but pg-b1 has timeline 3"):
        rules.promise(changed(cluster=cluster))
    assert rules.promise(changed(cluster=cluster, restore=NEWEST | {"timeline": 2}))["left_out"] == []
    assert rules.promise(changed(cluster=cluster | {"members": members[:1]}))["left_out"] == []


@pytest.mark.parametrize("primary", ["pg-a1", None])
@pytest.mark.parametrize("reason", ["", "the region is dark"])
@pytest.mark.parametrize("archived", [{"newest": 3, "aside": []}, {"newest": 2, "aside": [3]}])
def test_a_later_timeline_that_only_a_repository_has_needs_a_choice(
    primary: str | None, reason: str, archived: dict[str, t.Any]
) -> None:
    window = WINDOW | {"timelines": [*WINDOW["timelines"], {"repo": 2, **archived}]}
    before = changed(cluster={"primary": primary, "members": []}, window=window, accept_loss=reason)
    with pytest.raises(RefusedError, match="follow timeline 2, but repository 2 has timeline 3"):
        rules.promise(before)
    foreign = window | {"unusable": [{"repo": 2, "reason": "repository 2 holds another cluster"}]}
    assert rules.promise(dataclasses.replace(before, window=foreign))["left_out"] == [2]


@pytest.mark.parametrize(
    ("standing", "slots", "said"), [("primary", {"cdc": False}, ": cdc"), ("unseen", None, "each")]
)
def test_the_plan_names_logical_slots(standing: str, slots: t.Any, said: str) -> None:
    cluster = {"primary": None, "members": [{"standing": standing, "logical_slots": slots}]}
    notes = rules.promise(changed(cluster=cluster, restore=NEWEST | {"type": "time"}))["notes"]
    assert "logical slots" in notes[-1] and said in notes[-1]


def test_the_plan_names_what_does_not_come_back() -> None:
    tables, commits = rules.promise(changed(repository_host=rules.NEW))["notes"]
    assert "shop.public.carts" in tables and "had not reached the object store" in commits


@pytest.mark.parametrize(
    ("kind", "target", "lsn", "reason", "last", "verdict"),
    [
        ("default", "", "0/5000000", "no recovery target specified", 0, "passed"),
        ("default", "", "0/4000000", "no recovery target specified", 0, "failed"),
        ("time", TIME, "0/1", "before 2026-11-23 10:41:00.5+01", -1, "passed"),
        ("time", TIME, "0/1", "before 2026-11-23 09:40:59+00", -2, "failed"),
        ("time", TIME, "0/1", "before 2026-11-23 09:41:02+00", 1, "failed"),
        # A promotion by hand: PostgreSQL names the target's kind, but has no commit.
        ("time", TIME, "0/1", "before 2000-01-01 00:00:00+00", -1, "failed"),
        ("xid", str(2**32 + 7), "0/1", "before transaction 7", 0, "passed"),
        ("xid", "7", "0/1", "before transaction 0", 0, "failed"),
        ("name", "a.b", "0/1", 'at restore point "a.b"', 0, "passed"),
        ("name", "a.b", "0/1", 'at restore point ""', 0, "failed"),
        ("lsn", "0/1", "0/1", "after LSN 0/1", 0, "passed"),
        ("immediate", "", "0/1", "reached consistency", 0, "passed"),
    ],
)
def test_the_end_of_the_recovery_is_compared_with_the_target(
    kind: str, target: str, lsn: str, reason: str, last: int, verdict: str
) -> None:
    recovery = {"ended_at": {"lsn": lsn, "parent": 2, "reason": reason}, "last_commit": parse_time(TIME) + last}
    before = changed(restore=NEWEST | {"type": kind, "target": target})
    assert rules.kept(before, recovery, SERVING)[0].verdict.value == verdict


@pytest.mark.parametrize(
    ("announced", "found", "verdicts"),
    [
        (SERVING, SERVING, ["passed"]),
        ({}, SERVING, ["unknown"]),
        ({}, SERVING | {"unlogged_all": []}, ["passed"]),
        (SERVING, SERVING | {"unread": ["shop"]}, ["unknown"]),
        (SERVING, {"msg": "no answer"}, ["unknown"]),
        (SERVING, SERVING | {"lacks": ["the library hstore"]}, ["passed", "failed"]),
    ],
)
def test_only_announced_losses_pass(announced: rules.Result, found: rules.Result, verdicts: list[str]) -> None:
    assert [check.verdict.value for check in rules.kept(changed(serving=announced), {}, found)[1:]] == verdicts

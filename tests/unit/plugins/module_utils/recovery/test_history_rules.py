# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which histories stop a rejoin, and which rows that it sets aside change its verdict."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path
from unittest import mock

import pytest

from ansible_collections.fraiseql.resilience.plugins.filter.history_problem import history_problem
from ansible_collections.fraiseql.resilience.plugins.filter.rows_set_aside import rows_set_aside
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import history_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.controldata_facts import Position
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.history_rules import (
    MEMBER,
    RECEIVER,
    REPOSITORY,
    Witness,
    have_spoken,
    lost_writes,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Source
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import TimelineSwitch

ARCHIVED = Witness("repository 1", REPOSITORY, 10)
SPLIT = "runbooks.split_brain.respond"


def problem(*found: Witness, blocked: bool = False, unasked: t.Sequence[str] = (), **weakened: str) -> dict[str, t.Any]:
    sender = {"name": "pg-a1", "sync_state": "quorum", "state": "catchup" if blocked else "streaming"}
    primary: dict[str, t.Any] = {"name": "pg-a2", "synchronous_standby_names": 'ANY 1 ("pg-a1")', "senders": [sender]}
    primary["weakened"] = weakened
    cluster = {"primary": "pg-a2", "timeline": 9, "members": [primary], "hazards": [{"code": "primary_replaced"}]}
    return history_problem([{"witnesses": [one._asdict() for one in found]}, {"unreachable": True}], cluster, unasked)


@pytest.mark.parametrize(
    "holder", [Witness("pg-a1", MEMBER, 10, 500), Witness("pg-a1", MEMBER, 10), Witness("repo-a", RECEIVER, 10)]
)
def test_a_newer_history_stops_the_run_and_the_command_keeps_it(holder: Witness) -> None:
    found = problem(holder, blocked=True)
    assert f"{holder.name} has timeline 10" in found["message"] and found["replaced"]
    assert (found["next_playbook"], found["next_variables"]) == (SPLIT, {"resilience_lost_primary": "pg-a2"})


@pytest.mark.parametrize("how", [{}, {"blocked": True, "synchronous_commit": "local"}])
def test_no_command_fences_a_primary_that_acknowledges_commits(how: dict[str, t.Any]) -> None:
    """A standby was promoted by mistake, and took one row. All other clients still write to the primary."""
    found = problem(Witness("pg-b1", MEMBER, 10, 1), **how)
    assert found["replaced"] and not {"next_playbook", "next_variables"} & set(found)
    assert all(word in found["next_step"] for word in ("resilience_accept_loss", "resilience_lost_primary=pg-a2"))


def test_commits_on_a_side_timeline_count_although_the_primary_has_a_higher_number() -> None:
    found = problem(Witness("pg-a1", MEMBER, 8, 500))
    assert "resilience_accept_loss" in found["next_step"]
    assert not found["replaced"] and "next_variables" not in found


def test_a_timeline_that_only_the_archive_has_counts_if_it_may_be_the_successors() -> None:
    assert problem(ARCHIVED) == {}
    assert problem(ARCHIVED, blocked=True)["replaced"]
    assert problem(ARCHIVED, unasked=["pg-a1"])["replaced"]
    assert problem(ARCHIVED, Witness("pg-b1", MEMBER, 10, 0), unasked=["pg-a1"])["replaced"]


def test_a_promotion_without_commits_and_a_silent_repository_stop_nothing() -> None:
    assert problem(ARCHIVED, Witness("pg-b1", MEMBER, 10, 0), blocked=True) == {}
    assert problem(Witness("repository 2", REPOSITORY, None), blocked=True) == {}


@pytest.mark.parametrize(
    ("listed", "begun"),
    [("promotion-after-9", True), ("promotion-after-8 promotion-after-90", False), (CommandError("silent"), True)],
)
def test_the_guard_reads_the_mark_of_its_own_timeline(listed: t.Any, begun: bool) -> None:
    state = json.dumps({"wal": {"system_id": "77", "timeline": 9, "lsn": 1, "origin": "pg-a1"}})
    answers = [mock.Mock(stdout=listed) if isinstance(listed, str) else listed, mock.Mock(stdout=state)]
    member = {"name": "pg-a1", "peers": [], "receivers": ["repo-a"], "receiver_directory": "/wal"}
    with mock.patch.multiple(
        history_facts,
        client_of=lambda *_given: mock.Mock(call=mock.Mock(side_effect=answers)),
        repositories=lambda *_given: [],
        _in_use=lambda: [1],
    ):
        [found] = history_facts.witnesses(member, mock.Mock(system_id="77", newest=Position(9, 1)), mock.Mock())
    assert found.promotion_begun == begun


@pytest.mark.parametrize(("member", "receiver", "enough"), [(None, None, False), (9, None, True), (None, 9, True)])
def test_the_archive_alone_does_not_know_the_newest_commits(member: t.Any, receiver: t.Any, enough: bool) -> None:
    holders = [Witness("a", MEMBER, member), Witness("b", MEMBER, None), Witness("r", RECEIVER, receiver)]
    assert have_spoken([*holders, ARCHIVED], impatient=True) == enough


@pytest.mark.parametrize(("timeline", "lsn"), [(9, 101), (10, 1)])
@pytest.mark.parametrize(("origin", "lost"), [("pg-a2", True), ("pg-a1", False), (None, False)])
def test_a_standby_has_lost_only_wal_that_it_has_sent(timeline: int, lsn: int, origin: str | None, lost: bool) -> None:
    receiver = Witness("r", RECEIVER, timeline, lsn=lsn, origin=origin)
    assert lost_writes("pg-a2", 9, 100, [receiver, ARCHIVED], standby=True) == [receiver] * lost


def test_during_a_failover_only_all_members_know_whether_there_is_a_successor() -> None:
    answers = [Witness("a", MEMBER, 9), Witness("r", RECEIVER, 9, promotion_begun=True), ARCHIVED]
    assert not have_spoken([*answers, Witness("b", MEMBER, None)], impatient=True)
    assert have_spoken([*answers, Witness("b", MEMBER, 9)], impatient=True)


def test_a_single_member_waits_for_no_repository() -> None:
    assert have_spoken([Witness("repository 1", REPOSITORY, None)], impatient=False)


KEPT = {
    "kept": "/d/1", "kept_rows": 500, "kept_transactions": 7, "kept_changes": True, "fork_lsn": "0/50", "timeline": 9,
}  # fmt: skip
WAITED = {**KEPT, "waited": True, "was_primary": True, "uncounted": ""}


def asked(accepted: t.Any = None, **members: t.Any) -> list[dict[str, t.Any]]:
    """What history_info returns on these members."""
    return [{"item": name, "set_aside": records, "accepted": accepted or {}} for name, records in members.items()]


@pytest.mark.parametrize(
    ("members", "history", "reason", "verdict"),
    [
        pytest.param({"a": KEPT}, {}, "", "unknown", id="the primary acknowledged commits alone"),
        pytest.param({"a": KEPT}, {}, "a mistake", "passed", id="this run accepts the loss"),
        pytest.param({"a": KEPT}, {"accepted": {"9": "dark"}}, "", "passed", id="the failover accepted it"),
        pytest.param({"a": KEPT}, {"accepted": {"3": "dark"}}, "", "unknown", id="another failover accepted a loss"),
        pytest.param({"a": WAITED}, {}, "", "passed", id="no standby confirmed them"),
        pytest.param({"a": WAITED}, {"forks": ["0/50"]}, "", "unknown", id="pg_receivewal confirmed them"),
        pytest.param({"a": WAITED, "b": KEPT}, {}, "", "unknown", id="a standby confirmed them"),
    ],
)
def test_rows_that_are_set_aside_are_counted_and_judged(
    members: t.Any, history: t.Any, reason: str, verdict: str
) -> None:
    found = asked(history.get("accepted"), **{name: [one] for name, one in members.items()})
    check = rows_set_aside(found, {}, [history], reason)["check"]
    assert check["verdict"] == verdict
    assert check["reason"].startswith("500 rows of 7 transactions are set aside in /d/1 on a; ")


def test_commits_without_a_copy_count_too() -> None:
    assert rows_set_aside(asked(a=[{**KEPT, "kept": None}]), {}, [], "")["check"]["verdict"] == "unknown"


FOLDER = {"kept": "/r/1", "kept_rows": 3, "fork_lsn": "0/50", "timeline": 9}


@pytest.mark.parametrize(
    ("changes", "accepted", "verdict", "said"),
    [
        ({}, {"9": "dark"}, "passed", "3 rows are set aside in /r/1 on repo-a"),
        ({}, {"3": "an earlier failover"}, "unknown", "3 rows"),
        ({"kept_rows": None, "problem": "no backup"}, {}, "unknown", "(no backup)"),
        ({"kept_rows": None, "problem": "no backup"}, {"9": "dark"}, "passed", "(no backup)"),
    ],
)
def test_rows_of_pg_receivewal_count_too(changes: t.Any, accepted: t.Any, verdict: str, said: str) -> None:
    receiver = {"host": "repo-a", "folders": [FOLDER | changes]}
    check = rows_set_aside(asked(accepted, a=[]), receiver, [], "")["check"]
    assert check["verdict"] == verdict and said in check["reason"]


def test_rows_that_a_member_has_too_count_once_and_both_records_end() -> None:
    judged = rows_set_aside(asked(a=[WAITED], b=[]), {"host": "repo-a", "folders": [FOLDER]}, [], "")
    assert judged["check"]["verdict"] == "unknown" and "/r/1" not in judged["check"]["reason"]
    assert [(one["host"], one["file"]["dest"]) for one in judged["reported"]] == [
        ("a", "/var/lib/fraiseql-resilience/set-aside.json"),
        ("repo-a", "/r/1/reported"),
    ]


@pytest.mark.parametrize(
    "less", [{"was_primary": False}, {"kept": None}, {"uncounted": "damaged"}, {"timeline": 10}, {"fork_lsn": "0/60"}]
)
def test_pg_receivewal_may_have_rows_that_a_member_has_not_saved(less: dict[str, t.Any]) -> None:
    judged = rows_set_aside(asked(a=[WAITED | less]), {"host": "repo-a", "folders": [FOLDER]}, [], "")
    assert "3 rows are set aside in /r/1" in judged["check"]["reason"]


def test_the_old_directory_of_a_repaired_pg_receivewal_has_no_rows_of_its_own() -> None:
    assert rows_set_aside([], {"kept": "/r.kept"}, [], "")["check"]["reason"] == "no row was set aside"


@pytest.mark.parametrize(("records", "verdict"), [([WAITED], "unknown"), ([], "passed")])
def test_a_silent_pg_receivewal_may_have_confirmed_the_rows(records: t.Any, verdict: str) -> None:
    check = rows_set_aside(asked(a=records), {"host": "repo-a", "silent": True}, [], "")["check"]
    assert check["verdict"] == verdict and "repo-a did not answer" in check["reason"]


def test_only_a_loss_on_the_way_to_the_primary_is_accepted(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Timeline 3 also began on timeline 2, but a second restore has abandoned it."""
    monkeypatch.setattr(history_facts, "STATE", tmp_path)
    history_facts.accept_loss(2, "dark")
    history_facts.accept_loss(3, "a restore")
    history = [TimelineSwitch(1, "0/50", ""), TimelineSwitch(2, "0/90", "")]
    assert history_facts.accepted(Source("a", "7", 4, history)) == {"1": "dark"}


def test_commits_that_wait_for_no_standby_are_acknowledged_without_one() -> None:
    check = rows_set_aside(asked(a=[WAITED]), {}, [{"unwaited": ["database shop"]}], "")["check"]
    assert check["verdict"] == "unknown" and "database shop" in check["reason"]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action candidate_info returns a plan in one sentence, or fails with the next step."""

from __future__ import annotations

import types
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.action.candidate_info import ActionModule


def member(name: str, standing: str, **more: t.Any) -> dict[str, t.Any]:
    facts = {"timeline": 3, "system_id": "77", "written_lsn": "0/5000148", "replay_paused": False, "ssh_answers": True}
    return {
        "name": name,
        "region": name[3],
        "standing": standing,
        "reason": "",
        **dict.fromkeys(("login_refused", "hears_primary", "unconfirmed", "weakened"), False),
        "synchronous_standby_names": 'ANY 1 ("pg-a1")',
        "receiving_from": "pg-a1" if standing == "standby" else None,
        **facts,
        **more,
    }


A1, A2, B1 = member("pg-a1", "primary"), member("pg-a2", "standby"), member("pg-b1", "standby")


def decide(
    monkeypatch: pytest.MonkeyPatch, operation: str, *members: dict[str, t.Any], **more: t.Any
) -> dict[str, t.Any]:
    primaries = [one["name"] for one in members if one["standing"] == "primary"]
    cluster = {"members": list(members), "primary": primaries[0] if len(primaries) == 1 else None}
    cluster |= {"patroni": None, "receivers": [], "unconfirmed": more.pop("recorded", None), "confirmed_timeline": 3}
    given = {"operation": operation, "cluster": cluster, "wanted": None, "region": None, "lost": None}
    given["protection"] = "sync"
    given |= {"serving": [], "held": [], "accept_lacking": None, "receiver_region": None, **more}
    monkeypatch.setattr(ActionModule, "validate_argument_spec", lambda _self, _spec: (None, given))
    task = types.SimpleNamespace(async_val=0, check_mode=False)
    nothing: t.Any = None
    monkeypatch.setattr("ansible.plugins.action.ActionBase.run", lambda *_given: {})
    action = ActionModule(t.cast("t.Any", task), nothing, nothing, nothing, nothing, nothing)
    return action.run(None, {})


def test_the_plan_of_a_switchover_is_one_sentence(monkeypatch: pytest.MonkeyPatch) -> None:
    result = decide(monkeypatch, "switchover", A1, A2, B1)
    assert result["msg"] == (
        "pg-a2 replaces pg-a1 (not pg-b1: it is in region b); "
        "it is 0 bytes of WAL behind, and receives them before it takes over"
    )
    assert result["changed"] is False
    assert result["candidate_lsn"] == "0/5000148"


def test_a_failover_is_planned(monkeypatch: pytest.MonkeyPatch) -> None:
    lost = member("pg-a1", "unseen", ssh_answers=False, system_id=None)
    result = decide(monkeypatch, "failover", lost, A2)
    assert result["msg"] == (
        "pg-a2 replaces pg-a1; it holds WAL up to 0/5000148 on timeline 3, and no other standby is known to hold more;"
        " afterwards, pg-a2 commits without a synchronous standby until the playbook rejoin brings one back"
    )
    assert result["lost"] == [{"name": "pg-a1", "standing": "unseen", "ssh_answers": False, "unconfirmed": False}]


def test_a_refusal_fails_with_the_next_step(monkeypatch: pytest.MonkeyPatch) -> None:
    result = decide(monkeypatch, "failover", A1, A2, B1)
    assert (result["failed"], result["error"], result["changed"]) == (True, "RefusedError", False)
    assert "switchover" in result["next_step"]


@pytest.mark.parametrize(
    ("others", "more", "refused"),
    [
        ([B1], {}, True),
        ([member("pg-a3", "standby")], {}, True),
        ([B1], {"protection": "sync_strict"}, True),
        ([member("pg-a3", "standby")], {"protection": "sync_strict"}, False),
        ([B1], {"protection": "async"}, False),
        ([B1], {"accept_loss": "both hosts burnt"}, False),
    ],
)
def test_only_a_person_gives_up_a_silent_synchronous_standby(
    monkeypatch: pytest.MonkeyPatch, others: list[dict[str, t.Any]], more: dict[str, str], refused: bool
) -> None:
    silent = [member(name, "unseen", written_lsn=None) for name in ("pg-a1", "pg-a2")]
    result = decide(monkeypatch, "failover", *silent, *others, lost="pg-a1", **more)
    assert (result.get("failed", False), "pg-a2 may hold acknowledged rows" in result["msg"]) == (refused, refused)


@pytest.mark.parametrize(
    ("lost", "more", "alone"),
    [
        ("pg-b1", {}, True),
        ("pg-b1", {"protection": "sync_strict"}, True),
        ("pg-b1", {"receiver_region": "a"}, True),
        ("pg-b1", {"receiver_region": "b"}, False),
        ("pg-b1", {"protection": "async"}, False),
        ("pg-a1", {}, False),
        ("pg-a1", {"recorded": "pg-a1"}, True),
        ("pg-a1", {"recorded": "pg-a2"}, False),
    ],
)
def test_only_a_person_gives_up_commits_that_waited_for_no_standby(
    monkeypatch: pytest.MonkeyPatch, lost: str, more: dict[str, str], alone: bool
) -> None:
    members = [
        member(name, "unseen" if name == lost else "standby", replay_age_seconds=20)
        for name in ("pg-a1", "pg-a2", "pg-b1")
    ]
    asked = decide(monkeypatch, "failover", *members, **more)
    accepted = decide(monkeypatch, "failover", *members, accept_loss="no time", **more)
    assert (asked.get("failed", False), "failed" in accepted) == (alone, False)
    assert ["20 s ago" in one["msg"] for one in (asked, accepted)] == [alone, alone]
    assert not alone or any("may lack acknowledged commits" in one for one in accepted["not_tested"])


def test_the_wal_of_a_restarted_standby_ends_where_its_disk_says(monkeypatch: pytest.MonkeyPatch) -> None:
    members = member("pg-a1", "unseen", written_lsn=None), member("pg-a2", "standby", replays_own_wal=True), B1
    held = [{"item": "pg-a2", "timeline": 3, "end_lsn": "0/9000000"}]
    assert decide(monkeypatch, "failover", *members, held=held)["candidate_lsn"] == "0/9000000"
    assert "pg-a2 may hold acknowledged rows" in decide(monkeypatch, "failover", *members)["msg"]


def test_a_restarted_standby_with_a_damaged_wal_file_is_named(monkeypatch: pytest.MonkeyPatch) -> None:
    members = member("pg-a1", "unseen", written_lsn=None), A2, {**B1, "replays_own_wal": True}
    held = [{"item": "pg-b1", "timeline": 3, "end_lsn": "0/10", "doubt": "its WAL file is cut off"}]
    plan = decide(monkeypatch, "failover", *members, held=held)
    assert any("the WAL of pg-b1 could not be read" in one for one in plan["not_tested"])


@pytest.mark.parametrize(("timeline", "refused"), [(2, False), (3, True), (4, True), (None, True)])
def test_a_stopped_member_of_an_earlier_timeline_has_confirmed_nothing(
    monkeypatch: pytest.MonkeyPatch, timeline: int | None, refused: bool
) -> None:
    gone = [member(name, "refused", written_lsn=None, timeline=None) for name in ("pg-a1", "pg-a2")]
    held = [{"item": "pg-a2", "timeline": timeline}]
    assert decide(monkeypatch, "failover", *gone, B1, lost="pg-a1", held=held).get("failed", False) == refused


@pytest.mark.parametrize(("stopped", "protection"), [("pg-b1", "sync"), ("pg-a3", "async")])
def test_the_loss_includes_the_wal_of_a_stopped_member(
    monkeypatch: pytest.MonkeyPatch, stopped: str, protection: str
) -> None:
    gone = [member(name, "refused", written_lsn=None, timeline=None) for name in ("pg-a1", stopped)]
    given = {"lost": "pg-a1", "protection": protection, "rpo_seconds": 300}
    unread = decide(monkeypatch, "failover", *gone, A2, **given)
    assert any(f"the WAL of {stopped} could not be read" in one for one in unread["not_tested"])
    assert ("may lack acknowledged commits" in unread["msg"]) == (protection == "async")

    given["held"] = [{"item": stopped, "timeline": 3, "end_lsn": "0/5000248"}]
    assert f"{stopped} has 256 more bytes of WAL" in decide(monkeypatch, "failover", *gone, A2, **given)["msg"]
    accepted = decide(monkeypatch, "failover", *gone, A2, accept_loss="no time", **given)
    assert (accepted["held_by"], accepted["loses_bytes"], accepted["not_tested"][1:]) == (stopped, 256, [])

    given["held"][0]["doubt"] = "its control file is damaged"
    assert f"{stopped} has 256 more bytes of WAL" in decide(monkeypatch, "failover", *gone, A2, **given)["msg"]
    accepted = decide(monkeypatch, "failover", *gone, A2, accept_loss="no time", **given)
    assert any(f"the WAL of {stopped} could not be read" in one for one in accepted["not_tested"])

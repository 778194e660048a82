# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the member to promote, or refuse the promotion."""

from __future__ import annotations

import random
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.serving_rules import Serving
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import candidate_rules

Seen = dict[str, t.Any]


def member(name: str, standing: str = "standby", **more: t.Any) -> Seen:
    return {
        "name": name,
        "region": name[3],
        "standing": standing,
        "reason": "",
        "ssh_answers": True,
        "login_refused": False,
        "hears_primary": False,
        "system_id": "77",
        "timeline": 3,
        "written_lsn": "0/5000000",
        "replay_paused": False,
        "receiving_from": "pg-a1" if standing == "standby" else None,
        **more,
    }


def unseen(name: str, **more: t.Any) -> Seen:
    nothing = dict.fromkeys(("system_id", "timeline", "written_lsn", "replay_paused", "receiving_from"))
    return member(name, "unseen", **{"reason": "timeout expired", "ssh_answers": False, **nothing, **more})


def cluster(*members: Seen) -> dict[str, t.Any]:
    primaries = [one["name"] for one in members if one["standing"] == "primary"]
    return {"primary": primaries[0] if len(primaries) == 1 else None, "members": list(members)}


A1 = member("pg-a1", "primary")
A2 = member("pg-a2")
B1 = member("pg-b1")
LOST = unseen("pg-a1")


def refused(error: RefusedError, *words: str) -> None:
    """Require that the error names the problem, its details and the next step, and says that nothing was changed."""
    result = error.as_result()
    assert result["changed"] is False
    assert result["given"]
    assert result["next_step"]
    for word in words:
        assert word in result["msg"]


# Switchover ----------------------------------------------------------------------------------------------------------


def test_a_switchover_prefers_the_primarys_region() -> None:
    plan = candidate_rules.switchover(cluster(A1, A2, member("pg-b1", written_lsn="0/6000000")))
    assert (plan.old_primary, plan.candidate, plan.timeline) == ("pg-a1", "pg-a2", 3)
    assert plan.rejected == {"pg-b1": "it is in region b"}


@pytest.mark.parametrize(("written", "lag"), [("0/4FFFF00", 0x100), ("0/5000000", 0), ("0/5000100", 0)])
def test_the_plan_of_a_switchover_contains_the_candidates_lag(written: str, lag: int) -> None:
    plan = candidate_rules.switchover(cluster(A1, member("pg-a2", written_lsn=written)))
    assert plan.lag_bytes == lag
    assert f"it is {lag} bytes of WAL behind" in str(plan)


def test_a_requested_candidate_that_would_lose_too_much_is_refused() -> None:
    """The error must not call the member with more WAL unsuitable. It was only not requested."""
    behind = member("pg-b1", written_lsn="0/4FFFF00", replay_age_seconds=9.0)
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, member("pg-a2", replay_age_seconds=2.0), behind), "pg-b1", rpo_seconds=0)
    refused(error.value, "7 s of transactions: pg-a2 has 256 more bytes of WAL", "resilience_candidate=pg-a2")


def test_the_plan_of_a_failover_contains_the_lost_wal() -> None:
    ahead = member("pg-b1", written_lsn="0/5000100", replay_paused=True, replay_age_seconds=1.0)
    plan = candidate_rules.failover(cluster(LOST, member("pg-a2", replay_age_seconds=5.0), ahead), rpo_seconds=300)
    assert str(plan).endswith("pg-b1 has 256 bytes more (transactions of 4 s), to be copied from there if possible")


def test_a_switchover_uses_the_requested_candidate() -> None:
    assert candidate_rules.switchover(cluster(A1, A2, B1), wanted="pg-b1").candidate == "pg-b1"


@pytest.mark.parametrize(
    ("fault", "word"),
    [
        ({"receiving_from": None}, "does not stream"),
        ({"timeline": 2}, "timeline 2"),
        ({"system_id": "78"}, "another cluster"),
        ({"replay_paused": True}, "paused"),
        ({"written_lsn": None}, "its WAL position is unknown"),
        ({"standing": "starting", "reason": "starting up"}, "starting up"),
    ],
)
def test_a_member_with_a_problem_cannot_be_promoted(fault: Seen, word: str) -> None:
    unfit = member("pg-a2", **fault)
    assert candidate_rules.switchover(cluster(A1, unfit, B1)).candidate == "pg-b1"
    with pytest.raises(RefusedError) as wanted:
        candidate_rules.switchover(cluster(A1, unfit, B1), wanted="pg-a2")
    refused(wanted.value, word, "pg-b1")
    with pytest.raises(RefusedError) as refusal:
        candidate_rules.switchover(cluster(A1, unfit))
    refused(refusal.value, word)
    assert refusal.value.next_playbook != "restore", "the primary is alive"


@pytest.mark.parametrize(
    ("members", "advised"),
    [
        ((A1, member("pg-a2", "primary")), "runbooks.split_brain.respond"),
        ((LOST, A2), "failover"),
        ((A2, B1), "failover"),
    ],
)
def test_a_switchover_needs_one_primary(members: tuple[Seen, ...], advised: str) -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover(cluster(*members))
    refused(error.value, "a switchover needs exactly one primary, but this cluster has")
    assert error.value.next_playbook == advised


@pytest.mark.parametrize("wanted", ["pg-x9", "pg-a1"])
def test_the_requested_candidate_must_be_another_member(wanted: str) -> None:
    with pytest.raises(InputError) as error:
        candidate_rules.switchover(cluster(A1, A2, B1), wanted=wanted)
    assert error.value.possible == "pg-a2, pg-b1"


def test_a_failback_uses_only_members_of_the_home_region() -> None:
    home = member("pg-a2", receiving_from="pg-b1")
    seen = cluster(member("pg-b1", "primary"), member("pg-b2", receiving_from="pg-b1"), home)
    plan = candidate_rules.switchover(seen, region="a")
    assert (plan.candidate, plan.rejected) == ("pg-a2", {"pg-b2": "it is in region b"})
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover(seen, region="c")
    refused(error.value, "no member can replace", "pg-a2: it is in region a")


# Failover ------------------------------------------------------------------------------------------------------------


def test_a_failover_prefers_the_lost_primarys_region() -> None:
    plan = candidate_rules.failover(cluster(LOST, A2, member("pg-b1", written_lsn="0/5000100")))
    assert (plan.old_primary, plan.candidate) == ("pg-a1", "pg-a2")
    assert plan.lost == [{"name": "pg-a1", "standing": "unseen", "ssh_answers": False}]


def test_the_member_with_the_most_wal_in_the_region_is_chosen() -> None:
    plan = candidate_rules.failover(cluster(LOST, A2, member("pg-a3", written_lsn="0/5000100")))
    assert plan.candidate == "pg-a3"
    assert plan.rejected == {"pg-a2": "it holds 256 bytes less WAL"}


def test_wal_positions_are_compared_as_numbers() -> None:
    plan = candidate_rules.failover(
        cluster(LOST, member("pg-a2", written_lsn="9/0"), member("pg-a3", written_lsn="10/0"))
    )
    assert plan.candidate == "pg-a3"


def test_another_region_is_used_if_no_other_member_is_suitable() -> None:
    assert candidate_rules.failover(cluster(LOST, unseen("pg-a2"), B1), lost="pg-a1").candidate == "pg-b1"


def test_a_standby_without_a_stream_can_be_promoted() -> None:
    assert candidate_rules.failover(cluster(LOST, member("pg-a2", receiving_from=None))).candidate == "pg-a2"


AHEAD = member("pg-b1", written_lsn="0/6000000", replay_age_seconds=4.0)
BEHIND = member("pg-a2", replay_age_seconds=700.0)


def test_wal_that_only_another_member_has_is_reported() -> None:
    plan = candidate_rules.failover(cluster(LOST, BEHIND, AHEAD))
    assert (plan.candidate, plan.loses_bytes, plan.loses_seconds, plan.held_by) == ("pg-a2", 0x1000000, 696.0, "pg-b1")


def test_a_loss_above_the_objective_is_refused_with_the_member_that_has_the_wal() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, BEHIND, AHEAD), rpo_seconds=300)
    refused(
        error.value,
        "16777216 more bytes of WAL",
        "696 s",
        "the RPO allows a loss of 300 s",
        "resilience_candidate=pg-b1",
    )


@pytest.mark.parametrize("more", [{"wanted": "pg-b1"}, {"accept_loss": "region b is in maintenance"}])
def test_a_loss_can_be_avoided_or_accepted(more: dict[str, str]) -> None:
    assert candidate_rules.failover(cluster(LOST, BEHIND, AHEAD), rpo_seconds=300, **more).candidate


def test_a_loss_within_the_objective_is_allowed() -> None:
    assert candidate_rules.failover(cluster(LOST, BEHIND, AHEAD), rpo_seconds=700).loses_bytes == 0x1000000


def test_wal_of_an_unsuitable_member_counts_as_lost() -> None:
    paused = member("pg-b1", written_lsn="0/6000000", replay_paused=True, replay_age_seconds=4.0)
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, BEHIND, paused), rpo_seconds=300)
    refused(
        error.value, "would lose 696 s", "pg-b1 was not chosen because its replay is paused", "pg_wal_replay_resume"
    )
    assert error.value.next_host == "pg-b1"


def test_a_loss_of_unknown_age_is_refused() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, A2, AHEAD), rpo_seconds=300)
    refused(error.value, "an unknown number of transactions", "16777216 more bytes of WAL")
    plan = candidate_rules.failover(
        cluster(LOST, A2, AHEAD), rpo_seconds=300, accept_loss="the report can be run again"
    )
    assert (plan.loses_bytes, plan.loses_seconds) == (0x1000000, None)


def test_the_member_with_the_most_wal_loses_nothing() -> None:
    plan = candidate_rules.failover(cluster(LOST, A2, B1), rpo_seconds=0)
    assert (plan.loses_bytes, plan.loses_seconds, plan.held_by) == (0, 0.0, None)


def test_a_member_on_an_old_timeline_is_never_promoted() -> None:
    stale = member("pg-a2", timeline=2, written_lsn="9/0")
    plan = candidate_rules.failover(cluster(LOST, stale, B1))
    assert plan.candidate == "pg-b1"
    assert plan.rejected["pg-a2"] == "it is on timeline 2, another member on 3"
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, stale, B1), wanted="pg-a2")
    refused(error.value, "timeline 2")


@pytest.mark.parametrize(
    "knows", [{"timeline": 4, "replay_paused": True}, {"archived_timeline": 4}], ids=["a member", "the archive"]
)
def test_a_newer_timeline_is_given_up_only_with_a_reason(knows: dict[str, t.Any]) -> None:
    seen = cluster(LOST, A2, member("pg-b1", **knows))
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(seen)
    refused(error.value, "would lose all commits of timeline 4", "pg-b1 knows timeline 4")
    assert candidate_rules.failover(seen, accept_loss="a promotion by mistake").candidate == "pg-a2"


def test_a_replaced_primary_does_not_switch_over() -> None:
    hazards = [{"code": "primary_replaced", "detail": "pg-b1 has timeline 4"}]
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover({**cluster(A1, A2, member("pg-b1", timeline=4)), "hazards": hazards})
    refused(error.value, "pg-b1 has timeline 4")


def test_members_of_two_clusters_are_refused() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, A2, member("pg-b1", system_id="78")))
    refused(error.value, "pg-a2 77, pg-b1 78")


def test_a_failover_with_two_primaries_is_refused() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(A1, member("pg-a2", "primary"), B1), lost="pg-a1")
    refused(error.value, "pg-a1 and pg-a2", "split_brain")


def test_a_failover_does_not_advise_a_switchover_if_the_standby_is_lost() -> None:
    blocked = {**cluster(A1, unseen("pg-a2")), "hazards": [{"code": "no_synchronous_standby"}]}
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(blocked, rpo_seconds=0)
    assert error.value.next_playbook == "detect"


def test_a_failover_is_refused_while_a_primary_accepts_writes() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(A1, unseen("pg-a2"), B1), lost="pg-a2")
    refused(error.value, "pg-a1 is primary", "switchover")


@pytest.mark.parametrize("members", [(LOST, unseen("pg-a2"), B1), (A2, B1)])
def test_the_lost_primary_is_never_guessed(members: tuple[Seen, ...]) -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(*members))
    refused(error.value, "resilience_lost_primary")


def test_a_failover_without_members_is_refused() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, unseen("pg-a2")), lost="pg-a1")
    refused(error.value, "timeout expired", "restore")


def test_a_primary_that_cannot_commit_is_lost() -> None:
    stalled = member("pg-a1", "stalled", reason="its storage did not take a commit", ssh_answers=True)
    plan = candidate_rules.failover(cluster(stalled, A2, B1))
    assert (plan.candidate, plan.lost) == ("pg-a2", [{"name": "pg-a1", "standing": "stalled", "ssh_answers": True}])


def test_the_lost_primary_must_be_a_member() -> None:
    with pytest.raises(InputError):
        candidate_rules.failover(cluster(LOST, A2), lost="pg-x9")


@pytest.mark.parametrize("decide", [candidate_rules.switchover, candidate_rules.failover])
def test_an_invalid_result_of_cluster_info_is_refused(decide: t.Callable[..., candidate_rules.Plan]) -> None:
    with pytest.raises(InputError, match="cluster_info"):
        decide({"msg": "unreachable"})


# A lost region --------------------------------------------------------------------------------------------------------

BOTH_LOST = (unseen("pg-a1"), unseen("pg-a2"))
LEFT = member("pg-b1", replay_age_seconds=2.4)


def test_all_members_of_a_lost_region_are_fenced_before_another_region_takes_over() -> None:
    plan = candidate_rules.failover(cluster(*BOTH_LOST, LEFT), lost_region="a", accept_loss="flood")
    assert (plan.old_primary, plan.lost_region, plan.candidate, plan.loses_seconds) == (None, "a", "pg-b1", 2.4)
    assert [one["name"] for one in plan.lost] == ["pg-a1", "pg-a2"]
    assert str(plan) == (
        "pg-b1 replaces region a; it holds WAL up to 0/5000000 on timeline 3; transactions committed after the"
        " new primary's newest transaction, 2 s ago, are lost"
    )


@pytest.mark.parametrize(("age", "told"), [(2.4, "2 s ago"), (None, "of unknown age")])
def test_the_loss_of_a_region_must_be_accepted(age: float | None, told: str) -> None:
    seen = cluster(*BOTH_LOST, member("pg-b1", replay_age_seconds=age))
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(seen, rpo_seconds=300, lost_region="a")
    refused(error.value, "without region a", told, "pg-b1")
    assert error.value.next_variables == {"resilience_accept_loss": "region a does not answer"}


def test_a_region_with_a_member_that_answers_is_not_lost() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, A2, LEFT), lost_region="a", accept_loss="flood")
    refused(error.value, "region a is not lost: pg-a2 answers", "without resilience_lost_region")


def test_an_unknown_region_is_refused() -> None:
    with pytest.raises(InputError) as error:
        candidate_rules.failover(cluster(*BOTH_LOST, LEFT), lost_region="z", accept_loss="flood")
    assert error.value.possible == "a, b"


def test_the_name_of_a_region_can_be_a_number() -> None:
    numbered = [{**one, "region": {"a": 1, "b": 2}[one["region"]]} for one in (*BOTH_LOST, LEFT)]
    assert candidate_rules.failover(cluster(*numbered), lost_region="1", accept_loss="flood").candidate == LEFT["name"]
    with pytest.raises(InputError) as error:
        candidate_rules.failover(cluster(*numbered), lost_region="3", accept_loss="flood")
    assert error.value.possible == "1, 2"


def test_the_advice_names_a_region_whose_members_are_all_lost() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(*BOTH_LOST, LEFT))
    refused(
        error.value,
        "it is unclear which member is the lost primary",
        "add -e resilience_lost_region=",
        "resilience_lost_region=a",
    )
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, A2, unseen("pg-b1")))
    assert "resilience_lost_region" not in error.value.as_result()["msg"]


def test_a_region_whose_hosts_answer_is_not_called_lost() -> None:
    stopped = [{**one, "standing": "refused", "ssh_answers": True} for one in BOTH_LOST]
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(*stopped, LEFT))
    assert error.value.next_host == "pg-a1,pg-a2"
    assert "resilience_lost_region" not in error.value.as_result()["msg"]


@pytest.mark.parametrize("seed", range(300))
def test_every_plan_is_safe_or_refused(seed: int) -> None:
    chance = random.Random(seed)
    names = ["pg-a1", "pg-a2", "pg-a3", "pg-b1", "pg-b2"][: chance.randint(1, 5)]
    members = [
        member(
            name,
            chance.choice(["primary", "standby", "standby", "standby", "unseen", "refused"]),
            timeline=chance.choice([2, 3, 3, 3]),
            written_lsn=f"{chance.randint(0, 20):X}/{chance.randint(0, 2**32 - 1):X}",
            receiving_from=chance.choice([None, "pg-a1"]),
            replay_paused=chance.random() < 0.1,
        )
        for name in names
    ]
    seen = {one["name"]: one for one in members}
    for decide in (candidate_rules.switchover, candidate_rules.failover):
        try:
            plan = decide(cluster(*members))
        except RefusedError as error:
            refused(error)
            continue
        chosen, old = seen[plan.candidate], seen[str(plan.old_primary)]
        assert chosen["standing"] == "standby"
        assert not chosen["replay_paused"]
        assert chosen is not old
        assert set(plan.rejected) == set(seen) - {plan.candidate, plan.old_primary}
        standbys = [one for one in members if one["standing"] == "standby" and not one["replay_paused"]]
        if decide is candidate_rules.switchover:
            assert old["standing"] == "primary"
            assert chosen["receiving_from"] is not None
            assert chosen["timeline"] == old["timeline"]
        else:
            assert "primary" not in [one["standing"] for one in members]
            assert chosen["timeline"] == max(one["timeline"] for one in standbys)
            rivals = [
                one
                for one in standbys
                if one["region"] == chosen["region"] and one["timeline"] == chosen["timeline"] and one is not old
            ]
            assert lsn_number(chosen["written_lsn"]) == max(lsn_number(one["written_lsn"]) for one in rivals)


@pytest.mark.parametrize(
    ("primary", "standby", "advised"),
    [
        (A1, {"replay_paused": True}, "runbooks.replay_paused.respond"),
        (A1, {"receiving_from": None}, "rejoin"),
        (LOST, {"written_lsn": None}, "restore"),
    ],
)
def test_a_restore_is_advised_only_if_no_member_can_be_promoted(primary: Seen, standby: t.Any, advised: str) -> None:
    operation = candidate_rules.switchover if primary is A1 else candidate_rules.failover
    with pytest.raises(RefusedError) as error:
        operation(cluster(primary, {**A2, **standby}))
    assert error.value.next_playbook == advised


def test_a_restore_is_not_advised_while_a_stopped_member_may_start() -> None:
    """After a power failure, PostgreSQL runs on no host. A restore would lose commits that only a standby has."""
    stopped = [{**unseen(name), "standing": "refused", "ssh_answers": True} for name in ("pg-a1", "pg-a2")]
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(*stopped))
    assert not error.value.next_variables, "the region is not lost"
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(*stopped), lost="pg-a1")
    assert (error.value.next_host, error.value.next_playbook) == ("pg-a1,pg-a2", "status")


def test_a_failover_waits_until_the_newest_standby_replays() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, {**A2, "replay_paused": True}, unseen("pg-b1")), lost="pg-a1")
    assert error.value.next_host == "pg-a2" and "pg_wal_replay_resume" in str(error.value.next_shell)
    assert error.value.next_variables == {}


def test_a_plan_names_the_logical_slots_that_the_candidate_lacks() -> None:
    old = member("pg-a1", "primary", logical_slots={"cdc": False, "audit": False})
    new = member("pg-a2", logical_slots={"cdc": True, "audit": False})
    assert "pg-a2 lacks the logical slot audit, whose" in str(candidate_rules.switchover(cluster(old, new)))
    [line] = candidate_rules.failover(cluster(LOST, new)).as_dict()["not_tested"]
    assert "pg-a2 lacks all logical slots of the old primary except cdc, whose" in line
    assert candidate_rules.switchover(cluster({**old, "logical_slots": {"cdc": False}}, new)).slots_lost == ""
    assert candidate_rules.failover(cluster(LOST, A2)).as_dict()["not_tested"] == []


# A primary that only the observer cannot read -------------------------------------------------------------------------

HEARING = member("pg-a2", hears_primary=True)


@pytest.mark.parametrize("named", [{}, {"lost": "pg-a1"}, {"lost_region": "a", "accept_loss": "dark"}])
def test_a_refused_login_is_no_lost_primary(named: dict[str, t.Any]) -> None:
    full = unseen("pg-a1", login_refused=True, reason="FATAL: sorry, too many clients already")
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(full, B1), **named)
    refused(error.value, "PostgreSQL runs on pg-a1", "too many clients", "detect")


def test_a_standby_that_hears_from_the_primary_stops_a_failover_until_a_person_names_the_primary() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.failover(cluster(LOST, HEARING))
    refused(error.value, "still sends to pg-a2", "resilience_lost_primary=pg-a1")
    assert candidate_rules.failover(cluster(LOST, HEARING), lost="pg-a1").candidate == "pg-a2"


def test_the_primary_that_sends_may_be_another_member_than_the_named_one() -> None:
    with pytest.raises(RefusedError, match="cannot read pg-a1 or pg-b1"):
        candidate_rules.failover(cluster(LOST, HEARING, unseen("pg-b1")), lost="pg-b1")


def test_a_primary_that_cannot_commit_is_replaced_although_it_sends() -> None:
    assert candidate_rules.failover(cluster(member("pg-a1", "stalled"), HEARING)).candidate == "pg-a2"


# A standby that streams is not yet one that can serve -----------------------------------------------------------------

HSTORE = "the library $libdir/hstore"
BLOCKED = {"replayed_lsn": "0/4FFFF00", "replay_waits_for": "reader", "replay_age_seconds": 10}


def serving(**found: Seen) -> Serving:
    """The results of serving_info for all members. A member's own keys are given by the end of its name."""
    usual = {"lacks": [], "unlogged": [], "unread": []}
    return Serving({"item": f"pg-{name}", **usual, **found.get(name, {})} for name in ("a1", "a2", "a3", "b1"))


@pytest.mark.parametrize(
    ("standby", "found", "said"),
    [
        (BLOCKED, serving(), "a reader blocks the replay of 256 bytes"),
        ({**BLOCKED, "replay_waits_for": "delay"}, serving(), "recovery_min_apply_delay"),
        ({"written_lsn": "0/15000000", "replayed_lsn": "0/4000000"}, serving(), "285212672 bytes of WAL wait"),
        ({}, serving(a2={"lacks": [HSTORE]}), f"it lacks {HSTORE}. Next: install on pg-a2"),
        ({}, serving(a2={"silent_repositories": [2]}), "it cannot read repository 2"),
        ({}, serving(a2={"agent_problem": "timed out"}), "(timed out)"),
        ({}, Serving([{"item": "pg-a2", "msg": "no route"}]), "could not be checked: no route"),
    ],
)
def test_only_a_standby_of_the_same_region_stands_in_for_an_unfit_one(standby: Seen, found: Serving, said: str) -> None:
    unfit = {**A2, **standby}
    with pytest.raises(RefusedError, match="pg-a2 cannot take over") as error:
        candidate_rules.switchover(cluster(A1, unfit, B1), serving=found)
    assert said in error.value.as_result()["msg"]
    three = cluster(A1, unfit, member("pg-a3", written_lsn="0/4000000"), B1)
    assert candidate_rules.switchover(three, serving=found).candidate == "pg-a3"
    with pytest.raises(RefusedError):
        candidate_rules.switchover(three, "pg-a2", serving=found)


@pytest.mark.parametrize(
    ("running", "pending", "stopped"),
    [
        ((16, 17, 16), None, "pg-a1 pg-b1"),
        ((16, 17, 16), "17", "pg-b1"),
        ((16, 17, 17), None, "pg-a1"),
        ((16, 16, 16), "8", "pg-a1"),
        ((16, 17, 17), "17", ""),
        ((16, 16, 17), None, ""),
    ],
)
def test_a_switchover_leaves_no_standby_below_the_new_primarys_settings(
    running: tuple[int, ...], pending: str | None, stopped: str
) -> None:
    members = [
        {**one, "settings": {"max_worker_processes": str(value)}}
        for one, value in zip((A1, A2, B1), running, strict=True)
    ]
    found = serving(a1={"pending_settings": {"max_worker_processes": pending} if pending else {}})
    if not stopped:
        assert candidate_rules.switchover(cluster(*members), serving=found).candidate == "pg-a2"
        return
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover(cluster(*members), serving=found)
    result = error.value.as_result()
    assert [name for name in ("pg-a1", "pg-b1") if name in result["given"]] == stopped.split()
    assert result["next_playbook"] == "configure"


def test_a_short_conflict_and_a_library_that_no_member_has_prevent_nothing() -> None:
    found = serving(a1={"lacks": [HSTORE]}, a2={"lacks": [HSTORE]})
    plan = candidate_rules.switchover(cluster(A1, {**A2, **BLOCKED, "replay_age_seconds": 1}, B1), serving=found)
    assert (plan.candidate, plan.notes) == ("pg-a2", [])


def test_a_switchover_refuses_a_member_whose_commits_would_be_blocked() -> None:
    """The primary returns from another region, where it needs no synchronous standby."""
    far, near = member("pg-b1", "primary"), {**A2, "synchronous_standby_names": 'ANY 1 ("pg-a1", "receiver")'}
    seen = {**cluster(far, near, unseen("pg-a1")), "receivers": ["receiver"]}
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover(seen)
    refused(error.value, "commits on pg-a2 would be blocked", "missing: pg-a1, receiver")
    far["senders"] = [{"name": "receiver"}]
    assert candidate_rules.switchover(seen).candidate == "pg-a2"


def test_a_silent_repository_is_named() -> None:
    with pytest.raises(RefusedError, match="repository 2 does not answer pg-a1"):
        candidate_rules.switchover(cluster(A1, A2), serving=serving(a1={"silent_repositories": [2]}))


def test_plan_and_evidence_of_a_switchover_name_what_is_given_up() -> None:
    primary = {**A1, "senders": [{"name": "pg-a2"}, {"name": "cdc"}], "slots": [{"name": "pg_a2"}]}
    found = serving(a1={"unlogged": ["shop.carts"]}, a2={"lacks": [HSTORE], "unlogged": ["bare"], "unread": ["hr"]})
    seen = {**cluster(primary, A2, unseen("pg-b1")), "receivers": ["repo-a-receiver"]}
    plan = candidate_rules.switchover(seen, serving=found, accept_lacking="unused")
    assert plan.absent == ["pg-b1", "repo-a-receiver"]
    for text in (str(plan), " ".join(plan.as_dict()["not_tested"])):
        assert all(word in text for word in (HSTORE, "rows: shop.carts", "checked: hr", "'cdc'", "wait for pg-b1"))
        assert "bare" not in text and "'pg-a2'" not in text


def test_a_failover_prefers_a_member_that_can_serve_but_takes_the_last_one() -> None:
    found = serving(a2={"lacks": [HSTORE]}, b1={"unlogged": ["shop.carts"]})
    plan = candidate_rules.failover(cluster(LOST, A2, B1), serving=found)
    assert (plan.candidate, plan.rejected) == ("pg-b1", {"pg-a2": f"it lacks {HSTORE}"})
    assert plan.notes == ["these unlogged tables lose all their rows: shop.carts"]
    assert candidate_rules.failover(cluster(LOST, A2), serving=found).notes == [f"pg-a2 lacks {HSTORE}"]


@pytest.mark.parametrize("name", ["a1", "a2"])
def test_a_switchover_moves_no_client_to_or_from_a_fenced_member(name: str) -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover(cluster(A1, A2, B1), serving=serving(**{name: {"fenced": True}}))
    assert error.value.next_playbook == "rejoin"
    assert candidate_rules.switchover(cluster(A1, A2, B1), serving=serving(b1={"fenced": True})).candidate == "pg-a2"


def test_a_failover_does_not_prefer_a_member_because_its_host_gave_no_answer() -> None:
    found = Serving([{"item": "pg-a2", "lacks": [HSTORE]}, {"item": "pg-b1", "msg": "no route"}])
    assert candidate_rules.failover(cluster(LOST, A2, B1), serving=found).candidate == "pg-a2"


@pytest.mark.parametrize(("cause", "chosen"), [("delay", "pg-a2"), ("reader", "pg-a3")])
def test_a_failover_avoids_slow_replay_that_it_cannot_cure(cause: str, chosen: str) -> None:
    slow = member("pg-a3", **{**BLOCKED, "replay_waits_for": cause})
    assert candidate_rules.failover(cluster(LOST, A2, slow)).candidate == chosen

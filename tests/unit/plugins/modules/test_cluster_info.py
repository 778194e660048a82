# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module cluster_info returns what playbooks and the choice of a candidate need."""

from __future__ import annotations

import typing as t
from dataclasses import replace
from types import SimpleNamespace

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import state_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import Engine
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import candidate_rules
from ansible_collections.fraiseql.resilience.plugins.modules import cluster_info

PRIMARY = Member("pg-a1", "a", Standing.PRIMARY, timeline=3, system_id="77", written_lsn="0/5000148")
STANDBY = PRIMARY._replace(
    name="pg-a2", standing=Standing.STANDBY, written_lsn="0/5000100", replay_paused=False, receiving_from="pg-a1"
)


ENGINE = Engine(
    seen=True,
    members={
        "pg-a1": {"role": "leader", "state": "running", "tags": {}},
        "pg-a2": {"role": "replica", "state": "streaming", "tags": {"nofailover": True}},
    },
)


def seen(members: list[Member], engine: Engine | None = None, tolerated: t.Sequence[str] = ()) -> dict[str, t.Any]:
    return state_facts.as_result({"cluster": "orders"}, members, engine, tolerated)


def test_the_result_names_the_primary_and_each_lag() -> None:
    result = seen([PRIMARY, STANDBY])
    assert (result["cluster"], result["primary"], result["timeline"]) == ("orders", "pg-a1", 3)
    assert (result["verdict"], result["hazards"]) == ("passed", [])
    assert [(one["standing"], one["lag_bytes"]) for one in result["members"]] == [("primary", 0), ("standby", 0x48)]


def test_after_a_failover_only_the_named_hazards_count() -> None:
    lost = Member("pg-a9", "a", Standing.REFUSED, "Connection refused")
    facts = {"cluster": "orders"}
    counted = ["no_primary", "two_primaries"]
    assert state_facts.as_result(facts, [PRIMARY, lost], None)["verdict"] == "failed"
    found = state_facts.as_result(facts, [PRIMARY, lost], None, counted=counted)
    assert (found["verdict"], len(found["hazards"])) == ("passed", 1)
    assert state_facts.as_result(facts, [STANDBY, lost], None, counted=counted)["verdict"] == "failed"


def test_without_a_primary_there_is_no_lag() -> None:
    result = seen([STANDBY])
    assert (result["primary"], result["timeline"], result["verdict"]) == (None, None, "failed")
    assert result["members"][0]["lag_bytes"] is None
    assert result["hazards"][0]["code"] == "no_primary"


def test_the_result_can_be_used_to_choose_a_candidate() -> None:
    result = seen([PRIMARY, STANDBY])
    assert candidate_rules.switchover(result).candidate == "pg-a2"


def test_the_result_names_the_failover_engine_and_patronis_hazards() -> None:
    assert (seen([PRIMARY, STANDBY])["engine"], seen([PRIMARY, STANDBY])["patroni"]) == ("manual", None)
    result = seen([PRIMARY, STANDBY], ENGINE)
    assert (result["engine"], result["patroni"]["leader"], result["verdict"]) == ("patroni", "pg-a1", "passed")
    paused = replace(ENGINE, paused=True)
    assert seen([PRIMARY, STANDBY], paused)["verdict"] == "failed"
    assert seen([PRIMARY, STANDBY], paused, ["patroni_paused"])["verdict"] == "passed"


def test_a_member_that_patroni_would_refuse_is_no_candidate() -> None:
    with pytest.raises(RefusedError) as error:
        candidate_rules.switchover(seen([PRIMARY, STANDBY], ENGINE))
    assert "nofailover" in error.value.as_result()["msg"]


def test_only_members_and_receivers_can_be_left_out() -> None:
    facts = {"members": [{"name": "pg-a1"}, {"name": "pg-a2"}], "receivers": ["receiver"]}
    assert cluster_info.left_over(facts, ["pg-a2", "receiver"]) == {"members": [{"name": "pg-a1"}], "receivers": []}
    assert cluster_info.left_over(facts, []) == facts
    with pytest.raises(InputError) as error:
        cluster_info.left_over(facts, ["pg-a9"])
    assert (error.value.given, error.value.possible) == ("pg-a9", "pg-a1, pg-a2, receiver")


def test_a_standby_that_was_left_out_is_not_awaited() -> None:
    waiting = PRIMARY._replace(synchronous_standby_names='ANY 1 ("pg-a2")')
    assert cluster_info.awaited(seen([waiting, STANDBY])) == ["healthy_within"]
    assert cluster_info.awaited(seen([waiting])) == []


def test_a_setting_that_stops_replay_is_not_awaited() -> None:
    primary, low = (
        one._replace(settings={"max_connections": most}) for one, most in ((PRIMARY, "200"), (STANDBY, "50"))
    )
    result = seen([primary, low])
    assert (result["verdict"], cluster_info.awaited(result)) == ("failed", [])


def test_one_of_two_needed_standbys_does_not_confirm_commits() -> None:
    senders = [{"name": "pg-a2", "state": "streaming", "sync_state": "quorum"}]
    strict = PRIMARY._replace(synchronous_standby_names='ANY 2 ("pg-a2", "pg-a3")', senders=senders)
    assert [one["code"] for one in seen([strict, STANDBY])["hazards"]] == ["no_synchronous_standby"]


@pytest.mark.parametrize(("hears", "playbook"), [(True, "detect"), (False, "failover")])
def test_no_failover_is_advised_while_a_standby_hears_from_the_primary(hears: bool, playbook: str) -> None:
    result = seen([Member("pg-a1", "a", Standing.UNSEEN), STANDBY._replace(hears_primary=hears)])
    assert result["hazards"][0]["playbook"] == playbook
    assert ("silent_within" in cluster_info.awaited(result)) is hears


def test_a_long_wait_does_not_make_sshd_block_the_observer(monkeypatch: pytest.MonkeyPatch) -> None:
    """By default, each connection without a login costs a second, and sshd blocks an address that owes 15."""
    readings, pauses = iter([[PRIMARY, STANDBY._replace(receiving_from=None)]] * 100 + [[PRIMARY, STANDBY]]), []
    monkeypatch.setattr(cluster_info, "read_descriptor", lambda _path: {"cluster": "orders", "members": []})
    monkeypatch.setattr(state_facts, "read", lambda *_given: (next(readings), None))
    monkeypatch.setattr(cluster_info, "time", SimpleNamespace(sleep=pauses.append))
    waits = dict.fromkeys(cluster_info.WAITS, 600)
    found = cluster_info.act({**waits, "descriptor": "", "timeout": 1, "without": [], "tolerated": [], "counted": []})
    assert (found["verdict"], len(pauses)) == ("passed", 100)
    assert len(pauses) - sum(pauses) < 15

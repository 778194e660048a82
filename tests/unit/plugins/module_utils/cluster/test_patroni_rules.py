# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether Patroni can fail over, and which members it would promote."""

from __future__ import annotations

import typing as t
from dataclasses import replace

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import Engine

NAMES = ["pg-a1", "pg-a2", "pg-b1"]


def member(role: str, **tags: bool) -> dict[str, t.Any]:
    return {"role": role, "state": "running" if role == "leader" else "streaming", "tags": tags}


HEALTHY = Engine(
    seen=True,
    version="4.0.7",
    synchronous=True,
    members={
        "pg-a1": member("leader"),
        "pg-a2": member("sync_standby"),
        "pg-b1": member("replica", nofailover=True, nosync=True),
    },
)


def without(*names: str) -> Engine:
    return replace(HEALTHY, members={name: one for name, one in HEALTHY.members.items() if name not in names})


def test_a_healthy_cluster_has_no_hazard_and_a_leader() -> None:
    assert patroni_rules.hazards(HEALTHY, "pg-a1", NAMES) == []
    assert HEALTHY.as_dict()["leader"] == "pg-a1"


def test_without_patroni_there_are_no_hazards() -> None:
    assert patroni_rules.hazards(None, None, NAMES) == []
    assert patroni_rules.ineligible(None, NAMES) == {}


@pytest.mark.parametrize(
    ("engine", "primary", "code", "verdict"),
    [
        (Engine(seen=False), "pg-a1", "patroni_unseen", "unknown"),
        (replace(HEALTHY, paused=True), "pg-a1", "patroni_paused", "failed"),
        (HEALTHY, "pg-a2", "patroni_leader_differs", "failed"),
        (without("pg-a1"), None, "patroni_no_leader", "failed"),
        (without("pg-b1"), "pg-a1", "patroni_member_missing", "failed"),
        (without("pg-a2"), "pg-a1", "patroni_unconfirmed", "failed"),
    ],
)
def test_each_hazard_is_found(engine: Engine, primary: str | None, code: str, verdict: str) -> None:
    found = {hazard.code: hazard.verdict.value for hazard in patroni_rules.hazards(engine, primary, NAMES)}
    assert found[code] == verdict


def test_without_synchronous_mode_no_standby_must_confirm() -> None:
    engine = replace(without("pg-a2"), synchronous=False)
    assert [hazard.code for hazard in patroni_rules.hazards(engine, "pg-a1", ["pg-a1", "pg-b1"])] == []


def test_only_members_that_patroni_accepts_are_eligible() -> None:
    found = patroni_rules.ineligible(HEALTHY.as_dict(), ["pg-a2", "pg-b1", "pg-b2"])
    assert set(found) == {"pg-b1", "pg-b2"}
    assert "nofailover" in found["pg-b1"] and "does not know" in found["pg-b2"]


def test_an_asynchronous_replica_is_eligible_only_without_synchronous_mode() -> None:
    members = {"pg-a1": member("leader"), "pg-a2": member("replica")}
    engine = replace(HEALTHY, members=members)
    assert "synchronous" in patroni_rules.ineligible(engine.as_dict(), ["pg-a2"])["pg-a2"]
    assert patroni_rules.ineligible(replace(engine, synchronous=False).as_dict(), ["pg-a2"]) == {}


@pytest.mark.parametrize(("reason", "eligible"), [({"remote_region": "excluded"}, True), ({}, False)])
def test_a_person_can_choose_a_reserve_but_no_member_that_the_site_forbids(
    reason: dict[str, str], eligible: bool
) -> None:
    far = {"role": "replica", "tags": {"nofailover": True, **reason}}
    engine = replace(HEALTHY, members={**HEALTHY.members, "pg-b1": far}).as_dict()
    assert patroni_rules.ineligible(engine, ["pg-b1"])
    assert (not patroni_rules.ineligible(engine, ["pg-b1"], ["pg-b1"])) is eligible


@pytest.mark.parametrize(("hosts", "missing", "is_lost"), [(3, 1, False), (3, 2, True), (4, 2, True), (0, 0, False)])
def test_etcd_is_lost_without_a_majority(hosts: int, missing: int, is_lost: bool) -> None:
    names = [f"etcd-{number}" for number in range(hosts)]
    assert bool(patroni_rules.etcd_hazards(names, names[:missing])) == is_lost

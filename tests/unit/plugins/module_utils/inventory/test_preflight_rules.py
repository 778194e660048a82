# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each mistake in the description of a cluster is named, and only for the roles that it concerns."""

from __future__ import annotations

import typing as t

import pytest
from described import STORES, described

from ansible_collections.fraiseql.resilience.plugins.filter.layout_problem import layout_problem
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.preflight_rules import problems

WHOLE = {"resilience_ha_engine": "patroni", "resilience_monitoring": True}
ONLY_MEMBERS = {"repositories": [], "observers": [], "gateways": [], "etcd": [], "pgbackrest_repositories": STORES}
FAST = {"resilience_fast_failover": True, "resilience_fence_agent": {"path": "fence_ipmilan"}}
ACROSS = {"patroni_across_regions": True, "etcd": ["a1", "b1", "obs"]}
RECEIVER = {"pgbackrest_receiver_enabled": "true"}


@pytest.mark.parametrize(
    "given",
    [
        WHOLE,
        {**WHOLE, **FAST, **ACROSS},
        {"etcd": [], "observers": [], "gateways": [], "resilience_objectives": {"rpo_seconds": 0}},
        {**WHOLE, "resilience_patroni_config": "/etc/patroni.yml", "etcd": []},
        {**WHOLE, "observers": ["b1"]},
        {**WHOLE, "repositories": ["a2"], "pgbackrest_repositories": STORES * 3},
        {**WHOLE, **ONLY_MEMBERS, "members": ["x", "y", "z"]},
        {**ONLY_MEMBERS, "members": ["x"], "resilience_monitoring": True},
        {"members": ["9-pg.A"], "resilience_stanza": "Orders-1.eu"},
    ],
)
def test_a_possible_cluster_passes(given: dict[str, t.Any]) -> None:
    layout = described(**given)
    assert [problem for host in layout["hosts"] for problem in problems(layout, host)] == []


@pytest.mark.parametrize(
    ("host", "given", "told"),
    [
        ("repo", {"members": []}, "needs members, but the group members has no host of orders"),
        ("a1", {"repositories": []}, "need a bucket"),
        ("a1", {"pgbackrest_repositories": STORES * 4}, "has 5 repositories"),
        ("a1", {"pgbackrest_repositories": [{"type": "posix"}]}, "needs path"),
        ("a1", {"repositories": ["repo", "obs"]}, "the group repositories has repo, obs"),
        ("a1", {**RECEIVER, "repositories": ["a2"]}, "must not run on the member a2"),
        ("obs", {"gateways": []}, "needs a gateway"),
        ("a1", {"etcd": ["obs"]}, "at least three"),
        ("obs", {"etcd": ["a1", "b1", "repo", "obs"]}, "odd number"),
        ("a1", {"patroni_region": "b"}, "region b has fewer than two"),
        ("a1", {"members": ["b1", "a1", "a2"]}, "region b has fewer than two"),
        ("a1", {"resilience_fast_failover": True}, "needs resilience_fence_agent for a1"),
        ("a1", {**FAST, "resilience_patroni_config": "/etc/patroni.yml"}, "not adopted"),
        ("a1", {**ACROSS, "resilience_protection": "async"}, "sync or sync_strict"),
        ("a1", {**ACROSS, "etcd": ["a1", "a2", "b1"]}, "a majority of etcd outside"),
        ("a1", {"postgresql_bootstrap_member": "repo"}, "postgresql_bootstrap_member is repo"),
        ("other", {}, "must name the group of other"),
        ("a1", {"resilience_postgresql_cluster_name": "main-2"}, "is main-2"),
        ("a1", {"resilience_stanza": "../up"}, "is ../up"),
        ("a1", {"resilience_stanza": "line\n"}, "is line"),
        ("a1", {**RECEIVER, "pgbackrest_receiver_name": "A1"}, "a1 and A1 would both use the replication slot a1"),
        ("a1", {**RECEIVER, "pgbackrest_receiver_name": "r" * 64}, "up to 63"),
        ("a1", {"resilience_objectives": {"rto_second": 60}}, "no objective rto_second"),
        ("a1", {"resilience_objectives": {"retention_days": "a month"}}, "is a month"),
        ("a1", {"resilience_objectives": {"rpo_seconds": -1}}, "is -1"),
        ("a1", {"resilience_objectives": {"availability_percent": 101}}, "is 101"),
        ("a1", {"resilience_objectives": {"availability_window_days": 30}}, "allows 1296 s"),
    ],
)
def test_each_mistake_is_named_once(host: str, given: dict[str, t.Any], told: str) -> None:
    [problem] = problems(described(**WHOLE, **given), host)
    assert told in problem


def test_a_role_is_judged_only_by_what_it_needs() -> None:
    layout = described(**WHOLE, repositories=[], etcd=[])
    assert problems(layout, "a1", "postgresql") == problems(layout, "obs", "gateway") == []
    assert "runs only on hosts of the group members" in problems(layout, "obs", "postgresql")[0]


def test_all_mistakes_are_named_together() -> None:
    layout = described(repositories=[], resilience_stanza="a b", gateway_port="many")
    said = layout_problem(layout, "a1", "", {"sev1": {"response_seconds": 0, "informed": "all"}, "sev4": {}})
    wanted = ("repository host", "a b", "gateway_port of obs", "response_seconds=0", "informed=all", "sev4")
    assert [part for part in wanted if part not in said] == []

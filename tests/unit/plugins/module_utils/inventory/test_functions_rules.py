# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules

USUAL = {function: function for function in functions_rules.VARIABLES}
GROUPS = {
    "all": ["pg-1", "pg-2", "pg-3", "watch", "watch-2"],
    "ungrouped": [],
    "members": ["pg-2", "pg-1", "pg-3"],
    "observers": ["watch", "watch-2"],
    "gateways": ["watch"],
    "orders": ["pg-1", "pg-2", "watch"],
    "billing": ["pg-3", "watch-2"],
    "rack-7": ["pg-1"],
}


def clusters(groups: t.Mapping[str, t.Sequence[str]], named: str = "", **called: str) -> list[str]:
    names = {**USUAL, **called}
    return sorted(
        name
        for name, hosts in groups.items()
        if functions_rules.is_cluster(name, dict.fromkeys(hosts, names), groups, lambda _host: named)
    )


def test_clusters_are_groups_with_members_and_observers() -> None:
    assert clusters(GROUPS) == ["billing", "orders"]


def test_an_inventory_without_groups_for_functions_has_no_clusters() -> None:
    assert clusters({"all": ["a"], "orders": ["a"]}) == []


def test_the_group_of_a_function_is_no_cluster_even_if_one_host_has_all_functions() -> None:
    groups = {"all": ["one"], "members": ["one"], "observers": ["one"], "gateways": ["one"], "orders": ["one", "two"]}
    assert clusters(groups) == ["orders"]


def test_a_group_without_its_own_members_is_no_cluster() -> None:
    groups = {**GROUPS, "gateways": ["pg-1", "watch"], "resilience_gateways_orders": ["pg-1", "watch"]}
    assert clusters(groups) == ["billing", "orders"]


def test_hosts_can_give_groups_of_functions_other_names() -> None:
    groups = {**GROUPS, "databases": GROUPS["members"], "members": []}
    assert clusters(groups) == []
    assert clusters(groups, members="databases") == ["billing", "orders"]


def test_hosts_have_the_order_of_their_group_by_function() -> None:
    found = functions_rules.by_function(dict.fromkeys(GROUPS["orders"], USUAL), GROUPS)
    assert found == {
        "members": ["pg-2", "pg-1"], "repositories": [], "gateways": ["watch"], "observers": ["watch"],
        "applications": [], "etcd": [], "backups": ["pg-2", "pg-1"],
    }  # fmt: skip


def test_each_host_is_in_a_group_for_each_of_its_functions() -> None:
    hosts = {"members": ["a", "b"], "repositories": [], "gateways": ["b"], "observers": ["c", "d"]}
    assert functions_rules.addressed("orders", hosts, "c") == {
        "a": ["resilience_members_orders"],
        "b": ["resilience_members_orders", "resilience_gateways_orders"],
        "c": ["resilience_observer_orders", "resilience_observers_orders"],
        "d": ["resilience_observers_orders"],
    }


def test_members_alone_are_a_cluster_only_in_the_group_that_they_name() -> None:
    groups = {"all": ["a", "b"], "members": ["a", "b"], "orders": ["a", "b"], "rack-7": ["a"]}
    assert (clusters(groups), clusters(groups, "orders"), clusters(groups, "members")) == ([], ["orders"], [])


@pytest.mark.parametrize(
    ("answers", "chosen"),
    [
        ({"a": ["observer"], "b": ["observer"]}, "a"),
        ({"a": None, "b": []}, "b"),
        ({"a": ["observer", "primary"], "b": ["observer", "standby"]}, "b"),
        ({"a": ["observer"], "b": ["observer", "primary"]}, "b"),
        ({"a": ["observer", "incomplete", "standby"], "b": ["observer"]}, "b"),
        ({"a": None, "b": None}, "a"),
    ],
)
def test_an_operation_runs_on_the_observer_that_is_least_likely_to_fail(answers: t.Any, chosen: str) -> None:
    assert functions_rules.first_to_observe(answers) == chosen

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the action confirmation returns about a cluster's hosts. test_confirmed.py runs whole playbooks."""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.action.confirmation import Inventory

GROUPS = {
    "orders": ["pg-1", "pg-2", "watch"],
    "bills": ["pg-3", "watch-2"],
    "databases": ["pg-1", "pg-2", "pg-3"],
    "observers": ["watch", "watch-2"],
}


class Variables(dict[str, dict[str, t.Any]]):
    """Variables of hosts. Records which hosts were asked."""

    def __init__(self, **own: t.Any) -> None:
        super().__init__({host: own for hosts in GROUPS.values() for host in hosts})
        self.asked: list[str] = []

    def __getitem__(self, host: str) -> dict[str, t.Any]:
        self.asked.append(host)
        return super().__getitem__(host)


def test_only_variables_of_the_clusters_hosts_are_evaluated() -> None:
    """An inventory can have thousands of hosts, and a failover is urgent."""
    variables = Variables(resilience_members_group="databases")
    inventory = Inventory({"groups": GROUPS, "hostvars": variables})
    assert inventory.is_cluster("orders")
    assert inventory.addressed("orders", "watch")["hosts"][0]["name"] == "watch"
    assert variables.asked == GROUPS["orders"]


def test_a_name_without_a_group_is_no_cluster() -> None:
    inventory = Inventory({"groups": GROUPS, "hostvars": Variables()})
    assert not inventory.is_cluster("order")
    assert not inventory.is_cluster(None)
    assert inventory.clusters() == []

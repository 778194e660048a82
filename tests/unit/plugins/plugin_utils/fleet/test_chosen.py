# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which groups of an inventory are the clusters of a fleet."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.fleet.chosen import NAMELESS, Fleet, addressed, choose

HOSTS = ["o1", "o2", "b1", "b2"]
GROUPS = {
    "all": HOSTS, "europe": HOSTS, "orders": HOSTS[:2], "bills": HOSTS[2:], "members": ["o1", "b1"],
    "observers": ["o2", "b2"],
}  # fmt: skip


def fleet(*patterns: str, named: tuple[str, ...] = ("orders", "bills"), **groups: list[str]) -> Fleet:
    own = {host: {"resilience_cluster": name} for name in named for host in GROUPS[name]}
    return choose(patterns, {"groups": GROUPS | groups, "hostvars": {host: own.get(host, {}) for host in HOSTS}})


def test_a_region_is_no_cluster() -> None:
    assert (list(fleet()["clusters"]), fleet()["refused"]) == (["bills", "orders"], {})


def test_a_pattern_without_a_match_is_reported() -> None:
    found = fleet("ord*", "shop*")
    assert (list(found["clusters"]), list(found["refused"])) == (["orders"], ["shop*"])


def test_members_that_name_no_cluster_are_reported() -> None:
    assert fleet(named=("orders",))["refused"][NAMELESS].endswith(": b1")


def test_without_the_variable_the_user_names_the_groups() -> None:
    assert list(fleet("bills", named=())["clusters"]) == ["bills"]
    with pytest.raises(InputError, match="the fleet has no cluster"):
        fleet(named=())


def test_the_observer_of_one_cluster_does_not_answer_for_another() -> None:
    found = fleet(bills=["b1", "o2"])
    assert list(found["clusters"]) == ["orders"]
    assert found["refused"]["bills"].startswith("o2 also belongs to orders")
    assert fleet("orders", "bills", named=(), bills=["b1", "o2"])["clusters"] == {}


def test_a_status_asks_observers_first_and_names_the_cluster_of_gateways() -> None:
    orders = {"observers": ["o2", "o3"], "backups": ["o1", "o2"], "gateways": ["gate"]}
    hostvars = {"gate": {}, **{host: {"resilience_cluster": "orders"} for host in ("o1", "o2", "o3")}}
    assert addressed({"clusters": {"orders": orders}, "refused": {}}, hostvars) == {
        "asked": ["o2", "o3", "o1"], "first_observers": ["o2"], "nameless": {"gate": "orders"},
    }  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import typing as t

import pytest
from described import STORES, described

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import outlook_rules

ALONE: dict[str, t.Any] = {
    "repositories": [], "observers": [], "gateways": [], "etcd": [], "pgbackrest_repositories": STORES,
}  # fmt: skip
THREE: dict[str, t.Any] = {"members": ["x", "y", "z"], "gateways": ["x", "y", "z"], "resilience_ha_engine": "patroni"}


@pytest.mark.parametrize(
    ("given", "survives", "fatal", "addition"),
    [
        ({"members": ["x"]}, "all hosts", "loss of x", "a second member"),
        ({"members": ["x", "y"]}, "failover, with every acknowledged", "commits are blocked", "a third member"),
        ({"members": ["x", "y"], "resilience_protection": "async"}, "failover, without the last", "person", "third"),
        (THREE, "Patroni fails over", "only repository", "a second repository"),
        ({**THREE, "gateways": ["x"]}, "Patroni", "the gateway", "group of gateways"),
        ({**THREE, "pgbackrest_repositories": [{"type": "posix", "path": "/b"}]}, "Patroni", "all disks", "a bucket"),
    ],
)
def test_a_layout_is_told_its_limits(given: dict[str, t.Any], survives: str, fatal: str, addition: str) -> None:
    _address, *lines = outlook_rules.lines(described(**ALONE | given))
    assert [part for part, line in zip((survives, fatal, addition), lines, strict=True) if part not in line] == []


def test_clients_list_all_gateways_or_ask_the_members_for_the_primary() -> None:
    assert outlook_rules.connection(described(**ALONE | THREE)) == "host=x,y,z port=6432,6432,6432 connect_timeout=2"
    direct = outlook_rules.connection(described(**ALONE, members=["x", "y"]))
    assert direct == "host=x,y port=5432,5432 connect_timeout=2 target_session_attrs=primary"

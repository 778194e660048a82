# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.proposal_rules import propose

PRIMARY = "cluster 16 shop 5433 online postgres /srv/shop /var/log/postgresql/shop.log"
STANDBY = PRIMARY.replace("online", "online,recovery")


def hosts(count: int, **more: list[str]) -> dict[str, list[str]]:
    names = [f"db{number}" for number in range(1, count + 1)]
    known = [f"finds {name} 10.0.0.{name[-1]}" for name in names]
    return {name: [*more.get(name, []), "login ops", f"own 10.0.0.{name[-1]}", *known] for name in names}


@pytest.mark.parametrize(("count", "engine"), [(1, "manual"), (2, "manual"), (3, "patroni"), (4, "patroni")])
def test_patroni_fails_over_where_etcd_has_a_majority(count: int, engine: str) -> None:
    made = propose(hosts(count))
    assert (made.engine, made.problems, made.addresses, made.adopted, made.user) == (engine, [], {}, {}, "ops")


def test_a_running_cluster_keeps_its_place_and_its_engine() -> None:
    made = propose(hosts(3, db1=[STANDBY], db2=[PRIMARY]))
    assert (made.members, made.engine) == (["db2", "db1", "db3"], "manual")
    assert list(made.adopted.values()) == [16, "shop", 5433, "/srv/shop"]
    managed = propose(hosts(2, db1=[PRIMARY, "patroni /etc/patroni/shop.yml"]))
    assert (managed.engine, managed.adopted["resilience_patroni_config"]) == ("patroni", "/etc/patroni/shop.yml")


def test_a_name_that_leads_to_loopback_or_nowhere_is_replaced_by_an_address() -> None:
    answers = hosts(3, db1=["finds db1 127.0.1.1"])
    answers["db2"].remove("finds db3 10.0.0.3")
    assert propose(answers).addresses == {"db1": "10.0.0.1", "db3": "10.0.0.3"}


def test_all_problems_are_named_together() -> None:
    answers = hosts(2, db1=["ours"], db2=[PRIMARY, STANDBY]) | {"db3": []}
    assert [problem.split()[0] for problem in propose(answers).problems] == ["db1", "db2", "Not"]


def test_a_host_cannot_put_a_template_into_the_inventory() -> None:
    assert propose(hosts(1, db1=[PRIMARY, "patroni /{{lookup('pipe','id')}}.yml"])).problems

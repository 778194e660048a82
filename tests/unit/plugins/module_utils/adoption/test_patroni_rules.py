# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An adopted Patroni keeps its etcd and its API, and the undo gives it its settings back."""

from __future__ import annotations

import dataclasses
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import patroni_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import Wanted
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.patroni_rules import Patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import differences, merged

FOLDER, FILE = "/etc/postgresql/17/main", "/etc/patroni/own.yml"
CONFIG = {"name": "a", "etcd3": {}, "restapi": {"listen": "[::]:8008"}, "postgresql": {"config_dir": f"{FOLDER}/"}}
INVENTORY = {"name": "a", "address": "a", "engine": "patroni", "unit": "patroni.service", "config": FILE, "port": 8008}
INVENTORY |= {"members": ["a", "b"], "tls": False}
RUNNING = Patroni("patroni.service", FILE, CONFIG, {})


def obstacles(patroni: Patroni = RUNNING, **inventory: t.Any) -> list[str]:
    wanted = Wanted(FOLDER, "/data", 5432, "orders", [], "resilience", patroni=INVENTORY | inventory)
    return patroni_rules.obstacles(patroni, wanted)


def configured(**change: t.Any) -> list[str]:
    return obstacles(dataclasses.replace(RUNNING, config=merged(CONFIG, change)))


REFUSED = {
    "state in Consul": configured(consul={}),
    "state in ZooKeeper": configured(zookeeper={}, exhibitor={}),
    "state in Kubernetes": configured(kubernetes={}),
    "inventory: resilience_patroni_tls: true": configured(restapi={"certfile": "x"}),
    "checks client certificates": configured(restapi={"certfile": "x", "verify_client": "optional"}),
    "does not keep postgresql.conf in": configured(postgresql={"config_dir": None}),
    "calls this member 'b'": configured(name="b"),
    "is no YAML file": obstacles(dataclasses.replace(RUNNING, path="{{ x }}")),
    f"inventory: resilience_ha_engine: patroni, resilience_patroni_config: {FILE}": obstacles(
        engine="manual", config=""
    ),
    "inventory: patroni_rest_port: 8008": obstacles(port=8009),
    "does not answer": obstacles(dataclasses.replace(RUNNING, dynamic=None)),
    "also runs 'c'": obstacles(dataclasses.replace(RUNNING, members=["a", "c"])),
    "is paused": obstacles(dataclasses.replace(RUNNING, dynamic={"pause": True})),
    "standby cluster": obstacles(dataclasses.replace(RUNNING, dynamic={"standby_cluster": {"host": "x"}})),
}


def test_a_patroni_that_the_inventory_describes_is_adopted() -> None:
    assert obstacles() == []


@pytest.mark.parametrize("words", REFUSED)
def test_each_refusal_has_one_reason(words: str) -> None:
    [only] = REFUSED[words]
    assert words in only


def test_new_members_inherit_the_same_from_each_member_before_and_after_the_adoption() -> None:
    other = {"name": "b", "restapi": {"listen": "b:8008"}, "postgresql": {"pg_hba": ["x"], "parameters": {"ssl": "on"}}}
    assert patroni_rules.inherited(CONFIG) == patroni_rules.inherited(merged(CONFIG, other))
    assert "etcd3" in patroni_rules.inherited(CONFIG)


def test_the_undo_in_etcd_keeps_later_settings_and_rules() -> None:
    before = {"ttl": 30, "postgresql": {"pg_hba": ["x"], "parameters": {"ssl": "on", "wal_level": "replica"}}}
    adoption = {
        "synchronous_mode": True, "slots": {"receiver": {"type": "physical"}},
        "postgresql": {"pg_hba": None, "parameters": {"ssl": None}},
    }  # fmt: skip
    later = {"ttl": 40, "slots": {"own": {"type": "physical"}}, "postgresql": {"parameters": {"wal_level": "logical"}}}
    now = merged(merged(before, adoption), later)
    change = patroni_rules.undone_dynamic(before, now, {"pg_hba": ["x", "y"], "pg_ident": ["z"]}, ["receiver"])
    assert merged(now, differences(change, now)) == merged(
        merged(before, later), {"postgresql": {"pg_hba": ["x", "y"]}}
    )


def test_the_undo_in_the_file_keeps_a_later_password() -> None:
    before = merged(CONFIG, {"tags": {"nosync": False}, "postgresql": {"parameters": {"ssl": "on"}}})
    adoption = {
        "tags": {"nosync": True, "remote_region": True},
        "postgresql": {"recovery_conf": {"restore_command": "ours"}, "parameters": {"ssl": None}},
    }
    later = {"etcd3": {"password": "new"}}
    assert patroni_rules.undone_file(before, merged(merged(before, adoption), later), {}) == merged(before, later)


def test_a_removal_stores_no_null_in_a_part_that_patroni_lacks() -> None:
    assert differences({"parameters": {"ssl": None, "a": 1}}, {"parameters": None}) == {"parameters": {"a": 1}}

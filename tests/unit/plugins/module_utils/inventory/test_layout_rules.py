# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The description of a cluster has each host's own values, needs no vault, and has no secret."""

from __future__ import annotations

import json
import typing as t

import pytest
from ansible.template import trust_as_template
from described import STORES, described, of_task, templar

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import SECRETS
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import layout

BROKEN = trust_as_template("{{ the_vault_is_down }}")


@pytest.mark.parametrize(
    ("protection", "member", "rule"),
    [
        ("sync", "a1", 'ANY 1 ("a2", "repo-receiver")'),
        ("sync_strict", "a2", 'ANY 2 ("a1", "repo-receiver")'),
        ("async", "a1", ""),
        ("sync_strict", "b1", ""),
    ],
)
def test_only_the_own_region_confirms_commits(protection: str, member: str, rule: str) -> None:
    found = described({"repo": {"pgbackrest_receiver_enabled": "yes"}}, resilience_protection=protection)
    assert found["hosts"][member]["quorum"]["synchronous_standby_names"] == rule


def test_a_value_of_one_host_does_not_reach_the_others() -> None:
    variables = of_task({"a1": {"resilience_postgresql_port": "5433", "resilience_address": "fd00::1"}})
    on_a1 = {**variables, **variables["hostvars"].raw_get("a1")}
    hosts = layout.described(on_a1, templar())["hosts"]
    seen = [(hosts[name]["place"], hosts[name]["settings"]["resilience_postgresql_port"]) for name in ("a1", "a2")]
    assert seen == [("[fd00::1]", 5433), ("a2", 5432)]


def test_a_variable_of_the_play_counts_for_all_hosts_but_a_default_does_not() -> None:
    variables = of_task({"a1": {"gateway_port": 1, "health_port": 2}}) | {"gateway_port": 7000, "health_port": 8008}
    settings = layout.described(variables, templar(), "orders")["hosts"]["a1"]["settings"]
    assert (settings["gateway_port"], settings["health_port"]) == (7000, 2)


def test_defaults_follow_a_cluster_that_the_playbook_has_chosen() -> None:
    variables = of_task()
    for own in variables["hostvars"].values():
        del own["resilience_cluster"]
    found = layout.described(variables, templar(), "orders")
    assert (found["stanza"], found["unreadable"]) == ("orders", [])


def test_the_facts_of_another_host_decide_nothing() -> None:
    variables = of_task({"a1": {"ansible_facts": {"distribution_major_version": "12"}}})
    hosts = layout.described(variables | {"resilience_postgresql_version": 17}, templar(), "orders")["hosts"]
    assert hosts["a1"]["postgresql"]["data"] == "/var/lib/postgresql/17/main"


def test_no_secret_is_read() -> None:
    free_text = ("application_readiness_url", "application_users_body", "postgresql_archive_also")
    names = (*SECRETS, *free_text, "gateway_users", "postgresql_application_roles")
    secrets: dict[str, t.Any] = dict.fromkeys(names, BROKEN)
    secrets["pgbackrest_repositories"] = [STORES[0] | {"key": "of the vault", "secret": BROKEN}]
    found = described(resilience_monitoring=True, **secrets)
    assert found["unreadable"] == []
    assert "vault" not in json.dumps(found)


@pytest.mark.parametrize(
    "name",
    ["resilience_protection", "resilience_region", "pgbackrest_receiver_enabled", "resilience_password_generation"],
)
def test_no_default_stands_in_for_a_value_that_a_recovery_relies_on(name: str) -> None:
    with pytest.raises(InputError, match=name):
        described(**t.cast("dict[str, t.Any]", {name: BROKEN}))


def test_a_recovery_goes_on_without_a_port_that_cannot_be_read() -> None:
    assert described({"obs": {"monitoring_node_port": BROKEN}})["unreadable"] == ["monitoring_node_port of obs"]


@pytest.mark.parametrize(("of_repository", "days"), [({"retention_days": 90}, 90), (None, 30)])
def test_no_other_host_takes_backups_away(of_repository: dict[str, int] | None, days: int) -> None:
    found = described({
        "obs": {"pgbackrest_repositories": [], "resilience_objectives": {"retention_days": 7, "rto_seconds": 60}},
        "repo": {"pgbackrest_repositories": STORES, "resilience_objectives": of_repository},
    })  # fmt: skip
    assert found["repos"] == [1, 2]
    assert (found["objectives"]["retention_days"], found["objectives"]["rto_seconds"]) == (days, 60)


def test_members_take_the_functions_that_no_other_host_has() -> None:
    groups: dict[str, t.Any] = {"repositories": [], "observers": [], "gateways": [], "etcd": []}
    found = described(
        **groups, pgbackrest_repositories=STORES, resilience_ha_engine="patroni", monitoring_receivers=BROKEN
    )
    assert found["observers"] == found["backup_hosts"] == found["etcd"] == found["members"]
    assert (found["repos"], found["repository_host"], found["monitoring"], found["watchdog"]) == ([1], "", True, False)
    assert {"backup", "observer", "etcd", "monitoring"} <= {*found["hosts"]["b1"]["roles"]}

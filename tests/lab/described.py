# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The description of a cluster, for tests that run only some tasks, or no playbook."""

from __future__ import annotations

import json
import typing as t

from ansible.parsing.dataloader import DataLoader
from ansible.template import Templar

from ansible_collections.fraiseql.resilience.plugins.plugin_utils import layout

#: Inventory variables that stand in for the first plays.
DESCRIBED = {
    "resilience_layout": "{{ lookup('fraiseql.resilience.layout') }}",
    "resilience_host": "{{ resilience_layout.hosts[inventory_hostname] }}",
}
GROUPS = {
    "members": ["a1", "a2", "b1"], "repositories": ["repo"], "gateways": ["obs"], "observers": ["obs"],
    "etcd": ["b1", "repo", "obs"],
}  # fmt: skip
STORES = [{"type": "s3", "endpoint": "store", "bucket": "backups", "key": "writer", "secret": "secret"}]
REGIONS = {"a1": "a", "a2": "a", "repo": "a", "b1": "b"}


class Hostvars(dict[str, dict[str, t.Any]]):
    def raw_get(self, host: str) -> dict[str, t.Any]:
        return {"inventory_hostname": host, **self.get(host, {})}


def of_task(hosts: dict[str, dict[str, t.Any]] | None = None, **given: t.Any) -> dict[str, t.Any]:
    """The variables of a task on localhost. ``given`` are groups, and variables of all hosts."""
    groups = {name: given.pop(name, GROUPS.get(name, [])) for name in (*GROUPS, "applications")}
    names = list(dict.fromkeys([*(host for those in groups.values() for host in those), *(hosts or {})]))
    usual = {name: {"resilience_cluster": "orders", "resilience_region": REGIONS.get(name, "o")} for name in names}
    hostvars = Hostvars({name: usual[name] | given | (hosts or {}).get(name, {}) for name in names})
    return {"inventory_hostname": "localhost", "hostvars": hostvars, "groups": {**groups, "orders": names}}


def templar() -> Templar:
    return Templar(DataLoader())


def described(hosts: dict[str, dict[str, t.Any]] | None = None, **given: t.Any) -> t.Any:
    return json.loads(json.dumps(layout.described(of_task(hosts, **given), templar(), "orders")))


def of_host(name: str, hosts: dict[str, dict[str, t.Any]] | None = None, **given: t.Any) -> dict[str, t.Any]:
    """The two variables that the first plays would give this host."""
    found = described(hosts, **given)
    return {"resilience_layout": found, "resilience_host": found["hosts"][name]}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the clusters of a fleet from the inventory. Control node only."""

from __future__ import annotations

import fnmatch
import typing as t
from collections import Counter
from collections.abc import Mapping, Sequence

from ansible.errors import AnsibleError

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inventory import Inventory

#: Stands for the name of a cluster whose members do not name it.
NAMELESS: t.Final = "(no name)"


class Fleet(t.TypedDict):
    """``clusters``: the hosts of each cluster, by function. ``refused``: why each other cluster cannot be read."""

    clusters: dict[str, dict[str, list[str]]]
    refused: dict[str, str]


def choose(patterns: Sequence[str], variables: Mapping[str, t.Any]) -> Fleet:
    """The clusters that match a pattern, or all clusters without patterns.

    Hosts name their cluster. Groups cannot tell: the group of a region has members and observers, too.

    :raises InputError: the inventory has no cluster.
    """
    inventory = Inventory(variables)
    owners, members, errors = _read_hosts(inventory, variables)
    known = set(filter(None, owners.values()))
    wanted = {name for one in patterns for name in fnmatch.filter(known, one) or [one]} or known
    if not wanted:
        raise InputError(
            "no host of the inventory has the variable resilience_cluster, so the fleet has no cluster",
            next_step="set resilience_cluster in the group of each cluster, or name the groups in resilience_clusters",
        )
    groups = {name: variables["groups"].get(name, ()) for name in sorted(wanted)}
    broken = {name: errors[host] for name, hosts in groups.items() for host in hosts if host in errors}
    found = {name: inventory.by_function(name) for name in groups if name not in broken and inventory.is_cluster(name)}
    refused = {name: f"the inventory has no group {name} with members" for name in wanted - set(found)}
    refused |= broken | _sharing(found, owners)
    left = sorted({*members, *errors}.difference(*groups.values()))
    if left and not patterns:
        refused[NAMELESS] = f"resilience_cluster does not name the group of these hosts: {', '.join(left)}"
    return {"clusters": {name: hosts for name, hosts in found.items() if name not in refused}, "refused": refused}


def addressed(fleet: Fleet, hostvars: Mapping[str, t.Any]) -> dict[str, t.Any]:
    """The hosts that the plays of a status address. Ansible would need seconds to add them to groups."""
    clusters = fleet["clusters"]
    # Observers come first, because they wait if clients cannot write. Meanwhile, the repository hosts can work.
    asked = [host for function in ("observers", "backups") for one in clusters.values() for host in one[function]]
    needed = {host: name for name, hosts in clusters.items() for host in sorted(_needed(hosts))}
    return {
        "asked": list(dict.fromkeys(asked)),
        "first_observers": [hosts["observers"][0] for hosts in clusters.values()],
        "nameless": {host: name for host, name in needed.items() if not hostvars[host].get("resilience_cluster")},
    }


def _read_hosts(
    inventory: Inventory, variables: Mapping[str, t.Any]
) -> tuple[dict[str, str], set[str], dict[str, str]]:
    """The cluster that each host names, all members, and the error of each host with a broken template."""
    owners, members, errors = {}, set(), {}
    for host in map(str, variables["groups"]["all"]):
        try:
            owners[host] = str(variables["hostvars"][host].get("resilience_cluster") or "")
            if inventory.is_member(host):
                members.add(host)
        except AnsibleError as error:
            errors[host] = f"the variables of {host} cannot be read: {error}"
    return owners, members, errors


def _needed(hosts: Mapping[str, Sequence[str]]) -> set[str]:
    return {*hosts["observers"], *hosts["backups"], *hosts["gateways"]}


def _sharing(clusters: Mapping[str, Mapping[str, Sequence[str]]], owners: Mapping[str, str]) -> dict[str, str]:
    """The clusters with a host of another cluster. This host would report the state of the other cluster."""
    uses = Counter(host for hosts in clusters.values() for host in _needed(hosts))
    return {
        name: f"{host} also belongs to {owners[host] or 'another cluster'}, but a host can serve only one cluster"
        for name, hosts in clusters.items()
        for host in sorted(_needed(hosts))
        if owners[host] != name and (owners[host] or uses[host] > 1)
    }

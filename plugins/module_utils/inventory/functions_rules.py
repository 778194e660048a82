# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the functions of a cluster's hosts, and name the groups that playbooks address. Pure."""

from __future__ import annotations

import typing as t

Groups = t.Mapping[str, t.Sequence[str]]
#: For each function, the variable that names its inventory group. By default, the group has the function's name.
VARIABLES: t.Final = {
    function: f"resilience_{function}_group"
    for function in ("members", "repositories", "gateways", "observers", "applications", "etcd")
}
#: Function of the one observer that an operation runs on.
OBSERVER: t.Final = "observer"
#: Groups that Ansible creates by itself. They are never clusters.
IMPLICIT_GROUPS: t.Final = frozenset({"all", "ungrouped"})
#: Every cluster needs hosts of these functions.
NEEDED: t.Final = ("members", "observers")
REPLACE_OBSERVER: t.Final = (
    "If the observer is lost for good, replace it: give a new host its name and address, and run the playbook site"
)


def group_of(function: str, cluster: str) -> str:
    """The group that playbooks address.

    The name contains the cluster, because one run can change several clusters, and Ansible cannot remove a host from
    a group.
    """
    return f"resilience_{function}_{cluster}"


def by_function(called: t.Mapping[str, t.Mapping[str, str]], groups: Groups) -> dict[str, list[str]]:
    """The cluster's hosts by function, in the order of the inventory group.

    :param called: for each host of the cluster, the name of each function's group in the host's variables.
    :param groups: every group of the inventory with its hosts.
    """
    return {
        function: [
            host
            for group in sorted({names[function] for names in called.values()})
            for host in groups.get(group, ())
            if host in called and called[host][function] == group
        ]
        for function in VARIABLES
    }


def is_cluster(name: str, called: t.Mapping[str, t.Mapping[str, str]], groups: Groups) -> bool:
    """Whether an inventory group is a cluster. A cluster has members and observers, and is not a group by function."""
    if name in IMPLICIT_GROUPS or name.startswith(tuple(group_of(function, "") for function in (*VARIABLES, OBSERVER))):
        return False
    hosts = by_function(called, groups)
    return (
        all(hosts[function] for function in NEEDED)
        # If all gateways are observers, too, the group of gateways is not a cluster.
        and not any(set(called) == set(hosts[function]) for function in NEEDED)
        and not any(name in names.values() for names in called.values())
    )


def addressed(cluster: str, hosts: t.Mapping[str, t.Sequence[str]]) -> dict[str, list[str]]:
    """For each host of the cluster, the groups that playbooks address.

    :param hosts: the result of :func:`by_function` for a cluster.
    """
    found: dict[str, list[str]] = {hosts["observers"][0]: [group_of(OBSERVER, cluster)]}
    for function, names in hosts.items():
        for host in names:
            found.setdefault(host, []).append(group_of(function, cluster))
    return found

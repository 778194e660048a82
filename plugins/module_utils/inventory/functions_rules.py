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
#: Function of the hosts that take backups and test restores. It has no group in the inventory.
BACKUPS: t.Final = "backups"
#: Groups that Ansible creates by itself. They are never clusters.
IMPLICIT_GROUPS: t.Final = frozenset({"all", "ungrouped"})
#: A group with hosts of these functions is a cluster, also if its hosts do not name it.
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

    Without observers, the members observe. Without a repository host, they take the backups.

    :param called: for each host of the cluster, the name of each function's group in the host's variables.
    :param groups: every group of the inventory with its hosts.
    """
    hosts = _listed(called, groups)
    return hosts | {
        "observers": hosts["observers"] or hosts["members"],
        BACKUPS: hosts["repositories"] or hosts["members"],
    }


def deputies(hosts: t.Mapping[str, t.Sequence[str]]) -> list[str]:
    """The members that stand in for a single observer. If clients are lost with it, no operation could pass anyway.

    :param hosts: the result of :func:`by_function`.
    """
    if len(hosts["observers"]) > 1 or {*hosts["gateways"]} == {*hosts["observers"]}:
        return []
    return [member for member in hosts["members"] if member not in hosts["observers"]]


def _listed(called: t.Mapping[str, t.Mapping[str, str]], groups: Groups) -> dict[str, list[str]]:
    return {
        function: [
            host
            for group in sorted({names[function] for names in called.values()})
            for host in groups.get(group, ())
            if host in called and called[host][function] == group
        ]
        for function in VARIABLES
    }


def is_cluster(
    name: str, called: t.Mapping[str, t.Mapping[str, str]], groups: Groups, named_by: t.Callable[[str], str]
) -> bool:
    """Whether an inventory group is a cluster: it has members, and they name it, or it also has observers.

    :param named_by: gives a host's ``resilience_cluster``.
    """
    made = tuple(group_of(function, "") for function in (*VARIABLES, BACKUPS, OBSERVER))
    if name in IMPLICIT_GROUPS or name.startswith(made) or any(name in names.values() for names in called.values()):
        return False
    hosts = _listed(called, groups)
    # If all gateways are observers, too, the group of gateways is not a cluster.
    is_observed = all(hosts[function] and set(called) != set(hosts[function]) for function in NEEDED)
    return is_observed or {named_by(host) for host in hosts["members"]} == {name}


def first_to_observe(answers: t.Mapping[str, t.Collection[str] | None]) -> str:
    """The observer that an operation runs on. A failover may switch the primary's host off, so any other is better.

    :param answers: by observer, which of the words ``observer``, ``incomplete``, ``member``, ``primary`` and
        ``standby`` describe it; None if it did not answer.
    """

    def rank(host: str) -> tuple[bool, ...]:
        said = answers[host] or ()
        is_set_up = "observer" in said and "incomplete" not in said
        return answers[host] is not None, is_set_up, "member" not in said, "standby" in said, "primary" in said

    return max(answers, key=rank)


def addressed(cluster: str, hosts: t.Mapping[str, t.Sequence[str]], observer: str) -> dict[str, list[str]]:
    """For each host of the cluster, the groups that playbooks address.

    :param hosts: the result of :func:`by_function` for a cluster.
    """
    found: dict[str, list[str]] = {observer: [group_of(OBSERVER, cluster)]}
    for function, names in hosts.items():
        for host in names:
            found.setdefault(host, []).append(group_of(function, cluster))
    return found

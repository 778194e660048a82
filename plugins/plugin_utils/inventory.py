# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The clusters of an inventory. Control node only."""

from __future__ import annotations

import copy
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules

NAME: t.Final = "resilience_cluster"


class Inventory:
    """The inventory's clusters and the functions of their hosts. Reads variables only of hosts that it needs."""

    def __init__(self, variables: t.Mapping[str, t.Any]) -> None:
        self._groups: functions_rules.Groups = variables.get("groups", {})
        self._variables = variables.get("hostvars", {})
        self._called: dict[str, dict[str, str]] = {}

    def clusters(self) -> list[str]:
        return sorted(filter(self.is_cluster, self._groups))

    def is_cluster(self, name: str) -> bool:
        return name in self._groups and functions_rules.is_cluster(
            name, self._called_in(name), self._groups, self._named_by
        )

    def by_function(self, cluster: str) -> dict[str, list[str]]:
        return functions_rules.by_function(self._called_in(cluster), self._groups)

    def is_member(self, host: str) -> bool:
        return host in self._groups.get(self._called_by(host)["members"], ())

    def addressed(self, cluster: str, observer: str) -> dict[str, t.Any]:
        """The cluster's observer, and for each of its hosts the groups that playbooks address."""
        groups = functions_rules.addressed(cluster, self.by_function(cluster), observer)
        return {
            "observer": observer,
            "hosts": [
                {"name": host, "groups": groups.get(host, [])} for host in {**groups, **self._called_in(cluster)}
            ],
        }

    def demand_functions(self, cluster: str, functions: t.Iterable[str]) -> None:
        """Require a host of the cluster for each function.

        :raises InputError: the inventory has no such host.
        """
        called = self._called_in(cluster)
        hosts = functions_rules.by_function(called, self._groups)
        for function in functions:
            if not hosts[function]:
                group = " or ".join(sorted({names[function] for names in called.values()}))
                raise InputError(
                    f"no host of {cluster} is in the inventory group {group}, and this playbook needs one",
                    next_step=f"add the host to the group {group}, even if it is off, then run this command again. "
                    "Set up a new host with the playbook site first",
                    next_variables={},
                )

    def _named_by(self, host: str) -> str:
        """The inventory's own word counts. Otherwise, ``-e resilience_cluster`` would make a cluster of any group."""
        manager, own = copy.copy(getattr(self._variables, "_variable_manager", None)), None
        if manager is not None:
            manager._extra_vars = {}
            own = manager.get_vars(host=manager._inventory.get_host(host), include_hostvars=False).get(NAME)
        return str(self._variables[host].get(NAME) if own is None or "{" in str(own) else own)

    def _called_in(self, cluster: str) -> dict[str, dict[str, str]]:
        return {host: self._called_by(host) for host in self._groups[cluster]}

    def _called_by(self, host: str) -> dict[str, str]:
        """The names that a host's variables give to the group of each function."""
        if host not in self._called:
            own = self._variables[host]
            self._called[host] = {
                function: str(own.get(variable) or function) for function, variable in functions_rules.VARIABLES.items()
            }
        return self._called[host]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts an observer checks, and at which addresses, by the inventory. Control node only."""

from __future__ import annotations

import typing as t
from collections.abc import Mapping

from ansible.module_utils.parsing.convert_bool import boolean

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.members_facts import SSH_PORT
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fencing import Agent

Result = dict[str, t.Any]

#: Groups by function: the kind of host, the variable that names the group, and the group's default name.
GROUPS: t.Final = {
    "member": ("resilience_members_group", "members"),
    "gateway": ("resilience_gateways_group", "gateways"),
    "observer": ("resilience_observers_group", "observers"),
    "repository": ("resilience_repositories_group", "repositories"),
    "application": ("resilience_applications_group", "applications"),
}
#: The kinds of host that have a health agent.
WATCHED = frozenset({"member", "gateway", "observer", "application"})


class Inventory:
    """The hosts of the task's cluster, with the kinds and the address of each."""

    def __init__(self, variables: Mapping[str, t.Any]) -> None:
        self._all, self._own = variables["hostvars"], str(variables["inventory_hostname"])
        groups, cluster = variables["groups"], self._of(self._own, "resilience_cluster", "")
        if cluster not in groups:
            raise InputError(
                f"resilience_cluster of {self._own} is not the name of a group",
                given=f"resilience_cluster={cluster}",
                possible="a group of the inventory that contains all hosts of the cluster",
                next_step="set resilience_cluster for all hosts of that group",
            )
        self.cluster = str(cluster)
        self.kinds: dict[str, list[str]] = {}
        for kind, (variable, usual) in GROUPS.items():
            for host in groups.get(self._of(self._own, variable, usual), ()):
                if host in groups[cluster]:
                    self.kinds.setdefault(str(host), []).append(kind)

    def places(self) -> Result:
        """The addresses that the observer checks."""
        watched = [host for host, kinds in self.kinds.items() if WATCHED.intersection(kinds)]
        return {
            "agents": {
                host: f"http://{_bracketed(self._address(host))}:{self._of(host, 'health_port', 8008)}"
                for host in watched
            },
            "hosts": {host: [self._address(host), self._ssh_port(host)] for host in self.kinds},
            "alerts": self._prometheus(),
        }

    def fence_agents(self) -> dict[str, Agent]:
        """The fence agents, by member."""
        found = {}
        for host in self.kinds:
            agent = self._of(host, "resilience_fence_agent", None) or {}
            if "member" in self.kinds[host] and "path" in agent:
                options = {str(key): str(value) for key, value in (agent.get("options") or {}).items()}
                found[host] = Agent(str(agent["path"]), options)
        return found

    def _prometheus(self) -> Result | None:
        """The Prometheus of the observer that runs the check; None without monitoring."""
        host = self._own
        if not boolean(self._of(host, "resilience_monitoring", False)):
            return None
        tls = str(self._of(host, "tls_directory", "/etc/fraiseql-resilience/tls"))
        return {
            "host": self._address(host),
            "port": int(self._of(host, "monitoring_prometheus_port", 9090)),
            "cluster": self.cluster,
            "tls": {"ca": f"{tls}/ca.crt", "cert": f"{tls}/host.crt", "key": f"{tls}/host.key"},
        }

    def _address(self, host: str) -> str:
        return str(self._of(host, "resilience_address", host))

    def _ssh_port(self, host: str) -> int:
        """The port that observers use for this host, or else the port that Ansible uses."""
        told = self._of(host, "observer_ssh_port", self._of(self._own, "observer_ssh_port", 0))
        return int(told) or int(self._of(host, "ansible_port", SSH_PORT))

    def _of(self, host: str, name: str, default: t.Any) -> t.Any:
        return self._all[host].get(name, default)


def _bracketed(address: str) -> str:
    return f"[{address}]" if ":" in address else address

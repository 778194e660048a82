# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which hosts an observer checks, and at which addresses, by the inventory. Control node only."""

from __future__ import annotations

import typing as t
from collections.abc import Mapping

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fencing import Agent

#: The kind of host for each function that an observer checks.
KINDS: t.Final = {
    "members": "member", "gateways": "gateway", "observers": "observer", "repositories": "repository",
    "applications": "application",
}  # fmt: skip


class Inventory:
    """The hosts of an observer's cluster, with the kinds and the address of each."""

    def __init__(self, layout: Mapping[str, t.Any], observer: str) -> None:
        if observer not in layout["hosts"]:
            raise InputError(
                f"resilience_cluster of {observer} is not the name of its group",
                given=f"resilience_cluster={layout['name']}",
                possible="a group of the inventory that contains all hosts of the cluster",
                next_step="set resilience_cluster for all hosts of that group",
            )
        self._layout, self._own = layout, layout["hosts"][observer]
        self.cluster = str(layout["name"])
        self.kinds: dict[str, list[str]] = {}
        for function, kind in KINDS.items():
            for name, host in layout["hosts"].items():
                if function in host["functions"]:
                    self.kinds.setdefault(str(name), []).append(kind)

    def places(self) -> dict[str, t.Any]:
        """The addresses that the observer checks."""
        hosts = {name: self._layout["hosts"][name] for name in self.kinds}
        prometheus = {
            "host": self._own["address"],
            "port": self._own["settings"]["monitoring_prometheus_port"],
            "cluster": self.cluster,
            # The responder can read no other key.
            "tls": {name: self._own["monitoring_tls"][name] for name in ("ca", "cert", "key")},
        }
        return {
            "agents": {name: host["agent"] for name, host in hosts.items() if "health" in host["roles"]},
            "hosts": {name: [host["address"], host["ssh_port"]] for name, host in hosts.items()},
            "alerts": prometheus if self._layout["monitoring"] else None,
        }

    def fence_agents(self, hostvars: Mapping[str, t.Any]) -> dict[str, Agent]:
        """The fence agents, by member. Their options may be secrets, so the description does not have them."""
        agents = {str(name): hostvars[name].get("resilience_fence_agent") or {} for name in self._layout["members"]}
        return {
            name: Agent(
                str(agent["path"]), {str(key): str(value) for key, value in (agent.get("options") or {}).items()}
            )
            for name, agent in agents.items()
            if "path" in agent
        }

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host needs from its surroundings before its setup can succeed. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Collection, Iterator

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import Host, Layout

#: Free space for a new PostgreSQL or repository. WAL alone takes up to 1 GB, and a restore test takes a second copy.
LEAST_BYTES: t.Final = 2 * 1024**3


class Service(t.NamedTuple):
    #: The role that runs it, and the functions of the hosts that do.
    role: str
    servers: tuple[str, ...]
    #: The functions of the hosts that connect to it.
    clients: tuple[str, ...]


#: By the variable of its port.
SERVICES: t.Final = {
    "resilience_postgresql_port": Service(
        "postgresql", ("members",), ("members", "repositories", "gateways", "observers")
    ),
    "health_port": Service("health", ("members",), ("gateways", "observers")),
    "gateway_port": Service("gateway", ("gateways",), ("observers",)),
    "patroni_rest_port": Service("patroni", ("members",), ("members", "observers")),
    "etcd_client_port": Service("etcd", ("etcd",), ("members", "observers")),
    "fast_failover_port": Service(
        "fast_failover", ("members", "gateways", "observers"), ("members", "gateways", "observers")
    ),
    "etcd_peer_port": Service("etcd", ("etcd",), ("etcd",)),
    "monitoring_node_port": Service("monitoring", ("members", "repositories", "gateways"), ("observers",)),
    "monitoring_postgres_port": Service("monitoring", ("members",), ("observers",)),
}


def of_host(layout: Layout, name: str, new: Collection[str], present: Collection[str]) -> dict[str, t.Any]:
    """The options ``ports`` and ``space`` of the module prerequisites_info.

    Only new hosts are judged, because the playbook site also repairs a cluster whose network or disks have faults.

    :param new: hosts without a setup.
    :param present: hosts that answer in this run.
    """
    own = layout["hosts"][name]
    others = [layout["hosts"][one] for one in present if one != name and one in layout["hosts"]]
    directories = {"members": own["postgresql"]["data"], "repositories": own["settings"]["pgbackrest_repo1_path"]}
    return {
        "ports": [
            {"host": other["address"], "port": other["settings"][variable], "variable": variable}
            for other in others
            if name in new or other["name"] in new
            for variable in _used(own, other)
        ],
        "space": [
            {"path": path, "bytes": LEAST_BYTES}
            for function, path in directories.items()
            if name in new and function in own["functions"]
        ],
    }


def _used(client: Host, server: Host) -> Iterator[str]:
    for variable, service in SERVICES.items():
        serves = service.role in server["roles"] and _has(server, service.servers)
        if serves and _has(client, service.clients):
            yield variable
    if any(
        _has(one, ["members"]) and _has(other, ["repositories"]) for one, other in ((client, server), (server, client))
    ):
        yield "pgbackrest_port"


def _has(host: Host, functions: Collection[str]) -> bool:
    return not set(functions).isdisjoint(host["functions"])

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the inventory into one description of a cluster. Pure.

Playbooks and roles read it as ``resilience_layout``, and their own host's part as ``resilience_host``. It has no
secret, and never says which member is the primary. See decision 0051.
"""

from __future__ import annotations

import re
import typing as t
from collections.abc import Collection, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import (
    functions_rules,
    identity_rules,
    platform_rules,
    store_rules,
)

#: Variables that a playbook, another role or another host reads. Each host's values are in its ``settings``. No
#: command or request belongs here, because it may contain a password.
SETTINGS: t.Final = (
    "application_ready_seconds", "backup_metrics_directory", "etcd_client_port", "etcd_peer_port",
    "gateway_haproxy_address", "gateway_metrics_port", "gateway_pool_size", "gateway_port", "gateway_primary_port",
    "gateway_query_wait_seconds", "gateway_readonly_databases", "gateway_readonly_port", "health_port", "health_user",
    "monitoring_alertmanager_port", "monitoring_gossip_port", "monitoring_node_port", "monitoring_postgres_port",
    "monitoring_prometheus_port", "monitoring_runbooks", "monitoring_test_messages", "patroni_rest_port",
    "patroni_ttl_seconds", "fast_failover_port",
    "pgbackrest_backup_timeout", "pgbackrest_log_path", "pgbackrest_port", "pgbackrest_repo1_encrypted",
    "pgbackrest_repo1_path", "pgbackrest_spool_path", "pgbackrest_user", "postgresql_bootstrap_member",
    "postgresql_listen_addresses", "postgresql_max_connections", "postgresql_max_wal_senders",
    "postgresql_wal_keep_size_mb", "postgresql_wal_level", "resilience_monitor_user", "resilience_password_generation",
    "resilience_patroni_config", "resilience_patroni_unit", "resilience_postgresql_cluster_name",
    "resilience_postgresql_port", "resilience_probe_database", "resilience_probe_user", "resilience_protection",
    "resilience_replication_user", "responder_phone_port", "responder_phone_url", "responder_port",
    "verification_directory",
)  # fmt: skip
#: The functions of the hosts that get each role, in the order of the playbook site.
ROLES: t.Final = {
    "etcd": ("etcd",),
    "postgresql": ("members",),
    "pgbackrest": ("members", "repositories"),
    "replication": ("members",),
    "patroni": ("members",),
    "gateway": ("gateways",),
    "observer": ("observers", "deputies"),
    "fast_failover": ("members", "gateways", "observers"),
    "backup": ("backups",),
    "health": ("members", "gateways", "observers", "applications"),
    "verification": ("members", "repositories"),
    "responder": ("observers", "repositories"),
    "monitoring": ("members", "repositories", "gateways", "observers", "etcd"),
    "application": ("applications",),
}
#: The functions of the hosts that get each secret.
SECRETS: t.Final = {
    "resilience_replication_password": ("members", "repositories"),
    "resilience_monitor_password": ("members", "repositories", "gateways", "observers"),
    "resilience_probe_password": ("members", "gateways", "observers"),
    "resilience_cipher_passphrase": ("members", "repositories"),
    "resilience_etcd_password": ("members", "etcd"),
    "pgbackrest_repositories": ("members", "repositories"),
    "monitoring_receivers": ("observers",),
    "monitoring_watchdog_url": ("observers",),
}
#: Ends of the names of two login roles that take turns, by the remainder of the password's generation.
TURNS: t.Final = ("_b", "_a")
ENDPOINTS: t.Final = ("startup", "liveness", "readiness")
SSH_PORT: t.Final = 22
#: Fewer hosts of etcd have no majority after the loss of one.
ETCD_HOSTS: t.Final = 3


class Variables(t.Protocol):
    """The values of the roles' variables, with their declared types and defaults."""

    def of_host(self, host: str, name: str) -> t.Any: ...

    def of_cluster(self, hosts: Sequence[str], name: str) -> t.Any:
        """The value of the first host that has set the variable, or else the default."""

    def without_secrets(self, hosts: Sequence[str], name: str, secrets: Collection[str]) -> list[dict[str, t.Any]]:
        """Like :meth:`of_cluster`, for a list of dictionaries. A field of ``secrets`` that is given is ``True``."""

    def is_set(self, host: str, name: str) -> bool: ...

    def default(self, name: str) -> t.Any: ...


class Receiver(t.TypedDict):
    """pg_receivewal on a repository host. Its name is its application_name."""

    host: str
    name: str
    slot: str
    directory: str


class Quorum(t.TypedDict):
    """Who confirms the commits of a member while it is the primary, with the engine manual."""

    confirmers: list[str]
    #: The confirmers that are pg_receivewal.
    receivers: list[str]
    needed: int
    synchronous_standby_names: str


class Entrance(t.TypedDict):
    """Where clients connect."""

    name: str
    address: str
    place: str
    port: int


class Host(t.TypedDict):
    name: str
    address: str
    #: The address as it is written before a port.
    place: str
    ssh_port: int
    region: str
    functions: list[str]
    roles: list[str]
    #: Names of the secrets that the host gets.
    secrets: list[str]
    #: Whether the host makes its own keys, and the control node signs their certificates.
    issued: bool
    tls: identity_rules.Identity
    #: The same as tls, unless the certificates are issued.
    monitoring_tls: identity_rules.Identity
    #: URL of the health agent.
    agent: str
    #: The health endpoints that the application on this host has.
    endpoints: list[str]
    #: The end of the names of the present login roles, and the names of replication, monitor, probe and lookup.
    turn: str
    logins: dict[str, str]
    slot: str
    quorum: Quorum
    postgresql: platform_rules.Server
    packages: dict[str, list[str]]
    settings: dict[str, t.Any]


class Layout(t.TypedDict):
    name: str
    stanza: str
    engine: str
    monitoring: bool
    #: Whether a service outside of the cluster notices when the monitoring is silent.
    watchdog: bool
    objectives: dict[str, t.Any]
    #: The inventory group of each function.
    groups: dict[str, str]
    members: list[str]
    gateways: list[str]
    observers: list[str]
    #: The members that run an operation while the only observer does not answer.
    deputies: list[str]
    applications: list[str]
    etcd: list[str]
    repository_hosts: list[str]
    #: The repository host. Without one, the members: each has the timers, and one of them does the work.
    backup_hosts: list[str]
    #: The gateways, or else the members.
    entrances: list[Entrance]
    #: The IP address that keepalived gives to one of the gateways; or empty.
    virtual_address: str
    #: The observer that runs operations, the first gateway, and the repository host; or empty.
    observer: str
    gateway: str
    repository_host: str
    #: The host that reads the repositories for an operation: the repository host, or else a member.
    reader: str
    #: Each has repo, its number in pgBackRest, and type, with the fields of that type. Type host is always number 1.
    repositories: list[dict[str, t.Any]]
    repos: list[int]
    receivers: list[Receiver]
    #: The replication slots of the members and of pg_receivewal.
    slots: list[str]
    #: The region in which Patroni promotes by itself. Empty if it does so in all regions.
    patroni_region: str
    #: The members elsewhere, which a playbook admits while their region has the primary. An adopted Patroni has none.
    patroni_reserves: list[str]
    fast_failover: bool
    #: The members with a fence agent.
    fenceable: list[str]
    hosts: dict[str, Host]


def describe(cluster: str, groups: functions_rules.Groups, variables: Variables) -> Layout:
    """Describe a cluster as it is given, also an impossible one. preflight_rules finds the mistakes."""
    names = list(groups.get(cluster, ()))
    called = {
        host: {function: variables.of_host(host, name) for function, name in functions_rules.VARIABLES.items()}
        for host in names
    }
    having = functions_rules.by_function(called, groups)

    def shared(function: str, name: str) -> t.Any:
        """If hosts have different values, those with the function that acts on the variable decide."""
        return variables.of_cluster([*having[function], *having["members"], *names], name)

    def is_set(name: str) -> bool:
        return any(variables.is_set(host, name) for host in having["observers"])

    engine = shared("members", "resilience_ha_engine")
    # With more hosts, the choice would depend on their order, which may change.
    only_members = len(having["members"]) == len(names) == ETCD_HOSTS
    if engine == "patroni" and only_members and not shared("members", "resilience_patroni_config"):
        having["etcd"] = having["etcd"] or having["members"]
    backup_hosts = having.pop(functions_rules.BACKUPS)
    repositories = _repositories(having["repositories"], [*backup_hosts, *having["members"], *names], variables)
    chosen = groups.get(functions_rules.group_of(functions_rules.OBSERVER, cluster), ())
    observer = next(iter([*chosen, *having["observers"]]), "")
    monitoring = shared("observers", "resilience_monitoring")
    receivers = _receivers(having["repositories"], variables)
    regions = [variables.of_host(host, "resilience_region") for host in having["members"]]
    home = (
        ""
        if shared("members", "patroni_across_regions")
        else shared("members", "patroni_region") or next(iter(regions), "")
    )
    has_reserves = engine == "patroni" and home and not shared("members", "resilience_patroni_config")
    layout: Layout = {
        "name": cluster,
        "stanza": shared("repositories", "resilience_stanza"),
        "engine": engine,
        "monitoring": is_set("monitoring_receivers") if monitoring == "" else monitoring,
        "watchdog": is_set("monitoring_watchdog_url"),
        "objectives": _objectives(shared("observers", "resilience_objectives"), backup_hosts, variables),
        "groups": {function: shared(function, name) for function, name in functions_rules.VARIABLES.items()},
        "members": having["members"],
        "gateways": sorted(having["gateways"]),
        "observers": having["observers"],
        "deputies": functions_rules.deputies(having),
        "applications": having["applications"],
        "etcd": having["etcd"],
        "repository_hosts": having["repositories"],
        "backup_hosts": backup_hosts,
        "entrances": [],
        "virtual_address": shared("gateways", "gateway_virtual_address") if having["gateways"] else "",
        "observer": observer,
        "gateway": min(having["gateways"], default=""),
        "repository_host": next(iter(having["repositories"]), ""),
        # The observer has answered.
        "reader": observer if observer in backup_hosts else next(iter(backup_hosts), ""),
        "repositories": repositories,
        "repos": [one["repo"] for one in repositories],
        "receivers": receivers,
        "slots": [*map(slot, having["members"]), *(one["slot"] for one in receivers)],
        "patroni_region": home,
        "patroni_reserves": [
            one for one, region in zip(having["members"], regions, strict=True) if has_reserves and region != home
        ],
        "fast_failover": shared("members", "resilience_fast_failover"),
        "fenceable": [host for host in having["members"] if variables.is_set(host, "resilience_fence_agent")],
        "hosts": {},
    }
    for host in names:
        functions = [function for function, hosts in having.items() if host in hosts]
        layout["hosts"][host] = _host(host, functions, layout, variables)
    layout["entrances"] = _entrances(layout)
    return layout


def login_role(name: str, generation: int) -> str:
    """From the second password on, two login roles take turns. So the earlier one works until no program uses it."""
    return name if generation <= 1 else name + TURNS[generation % 2]


def place(address: str) -> str:
    return f"[{address}]" if ":" in address else address


def slot(name: str) -> str:
    return re.sub("[^a-z0-9_]", "_", name.lower())


def quorum(protection: str, standbys: Sequence[str], receivers: Sequence[str]) -> Quorum:
    """The role replication writes this rule, and the fence by quorum relies on it.

    :param standbys: the other members of the region. A distant one would slow down every commit.
    :param receivers: pg_receivewal in the region.
    """
    confirmers = [*standbys, *receivers]
    needed = {"async": 0, "sync": min(1, len(confirmers))}.get(protection, len(confirmers))
    names = ", ".join(f'"{name}"' for name in confirmers)
    return {
        "confirmers": confirmers,
        "receivers": list(receivers),
        "needed": needed,
        "synchronous_standby_names": f"ANY {needed} ({names})" if needed else "",
    }


def _objectives(given: dict[str, t.Any], backup_hosts: Sequence[str], variables: Variables) -> dict[str, t.Any]:
    """These hosts delete backups, so no other host's value may shorten their retention."""
    usual: dict[str, t.Any] = variables.default("resilience_objectives")
    own = variables.of_cluster(backup_hosts, "resilience_objectives") if backup_hosts else given
    return usual | given | {"retention_days": (usual | own)["retention_days"]}


def _repositories(hosts: Sequence[str], users: Sequence[str], variables: Variables) -> list[dict[str, t.Any]]:
    """A restore tries repository 1 first, and the repository host is the nearest one."""
    near = [
        {"type": "host", "host": host, "path": variables.of_host(host, "pgbackrest_repo1_path")} for host in hosts[:1]
    ]
    stores = variables.without_secrets(users, "pgbackrest_repositories", store_rules.SECRETS)
    return [{**one, "repo": number} for number, one in enumerate([*near, *map(store_rules.completed, stores)], 1)]


def _entrances(layout: Layout) -> list[Entrance]:
    port = "gateway_port" if layout["gateways"] else "resilience_postgresql_port"
    hosts = [layout["hosts"][name] for name in layout["gateways"] or layout["members"]]
    return [
        Entrance(name=host["name"], address=host["address"], place=host["place"], port=host["settings"][port])
        for host in hosts
    ]


def _receivers(hosts: Sequence[str], variables: Variables) -> list[Receiver]:
    names = {
        host: variables.of_host(host, "pgbackrest_receiver_name")
        for host in hosts
        if variables.of_host(host, "pgbackrest_receiver_enabled")
    }
    return [
        Receiver(
            host=host, name=name, slot=slot(name), directory=variables.of_host(host, "pgbackrest_receiver_directory")
        )
        for host, name in names.items()
    ]


def _host(name: str, functions: list[str], layout: Layout, variables: Variables) -> Host:
    def own(variable: str) -> t.Any:
        return variables.of_host(name, variable)

    def is_near(host: str) -> bool:
        return bool(region) and variables.of_host(host, "resilience_region") == region

    settings = {variable: own(variable) for variable in SETTINGS}
    address, region = own("resilience_address"), own("resilience_region")
    virtual = [layout["virtual_address"]] if layout["virtual_address"] and "gateways" in functions else []
    tls = identity_rules.of_host(layout["name"], [address, *virtual], own("tls_directory"), own("tls_group"))
    issued = variables.is_set(name, "resilience_tls_ca_key") and not own("resilience_tls_cert")
    turn = login_role("", settings["resilience_password_generation"])
    users = {use: settings[f"resilience_{use}_user"] for use in ("replication", "monitor", "probe")}
    version = own("resilience_postgresql_version")
    duties = {functions_rules.BACKUPS: layout["backup_hosts"], "deputies": layout["deputies"]}
    work = [*functions, *(duty for duty, hosts in duties.items() if name in hosts)]
    return {
        "name": name,
        "address": address,
        "place": place(address),
        "ssh_port": variables.of_cluster([name, *layout["observers"]], "observer_ssh_port")
        or own("ansible_port")
        or SSH_PORT,
        "region": region,
        "functions": functions,
        "roles": _roles(work, layout, settings),
        "secrets": _secrets(functions, layout, settings),
        "issued": issued,
        "tls": tls,
        "monitoring_tls": identity_rules.of_monitoring(tls, observes="observers" in functions) if issued else tls,
        "agent": f"http://{place(address)}:{settings['health_port']}",
        "endpoints": [one for one in ENDPOINTS if "applications" in functions and own(f"application_{one}_url")],
        "turn": turn,
        "logins": {use: user + turn for use, user in (users | {"lookup": "resilience_lookup"}).items()},
        "slot": slot(name),
        "quorum": quorum(
            settings["resilience_protection"],
            [member for member in layout["members"] if member != name and is_near(member)],
            [receiver["name"] for receiver in layout["receivers"] if is_near(receiver["host"])],
        ),
        "postgresql": platform_rules.server(
            version, settings["resilience_postgresql_cluster_name"], own("resilience_postgresql_data_directory")
        ),
        "packages": platform_rules.packages(work, version, {one.get("type") for one in layout["repositories"]}),
        "settings": settings,
    }


def _roles(functions: Collection[str], layout: Layout, settings: Mapping[str, t.Any]) -> list[str]:
    patroni = layout["engine"] == "patroni"
    used = {
        "etcd": patroni,
        "patroni": patroni,
        "replication": not patroni,
        "fast_failover": layout["fast_failover"],
        "monitoring": layout["monitoring"],
        "responder": layout["monitoring"] and settings["responder_port"] > 0,
    }
    return _for_functions(ROLES, functions, used)


def _secrets(functions: Collection[str], layout: Layout, settings: Mapping[str, t.Any]) -> list[str]:
    used = {
        "resilience_etcd_password": layout["engine"] == "patroni" and not settings["resilience_patroni_config"],
        "pgbackrest_repositories": len(layout["repos"]) > len(layout["repository_hosts"]),
        "monitoring_receivers": layout["monitoring"],
        "monitoring_watchdog_url": layout["monitoring"] and layout["watchdog"],
    }
    # The fast failover's login to etcd is made from its password.
    fences = layout["fast_failover"] and "observers" in functions
    return _for_functions(SECRETS, [*functions, *["etcd"] * fences], used)


def _for_functions(
    table: Mapping[str, Sequence[str]], functions: Collection[str], used: Mapping[str, bool]
) -> list[str]:
    return [name for name, those in table.items() if used.get(name, True) and set(those) & set(functions)]

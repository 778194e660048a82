# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn the inventory into one description of a cluster. Pure.

Playbooks and roles read it as ``resilience_layout``, and their own host's part as ``resilience_host``. It has no
secret, and never says which member is the primary. See decision 0051.
"""

from __future__ import annotations

import functools
import re
import typing as t
from collections.abc import Collection, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules, platform_rules

#: Variables that a playbook, another role or another host reads. Each host's values are in its ``settings``. No
#: command or request belongs here, because it may contain a password.
SETTINGS: t.Final = (
    "application_ready_seconds", "backup_metrics_directory", "etcd_client_port", "etcd_peer_port",
    "gateway_haproxy_address", "gateway_metrics_port", "gateway_pool_size", "gateway_port", "gateway_primary_port",
    "gateway_query_wait_seconds", "gateway_readonly_databases", "gateway_readonly_port", "health_port", "health_user",
    "monitoring_alertmanager_port", "monitoring_gossip_port", "monitoring_node_port", "monitoring_postgres_port",
    "monitoring_prometheus_port", "monitoring_runbooks", "patroni_rest_port", "patroni_ttl_seconds",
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
    "observer": ("observers",),
    "backup": ("repositories",),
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
    "pgbackrest_s3_key": ("members", "repositories"),
    "pgbackrest_s3_key_secret": ("members", "repositories"),
    "monitoring_receivers": ("observers",),
    "monitoring_watchdog_url": ("observers",),
}
#: Ends of the names of two login roles that take turns, by the remainder of the password's generation.
TURNS: t.Final = ("_b", "_a")
ENDPOINTS: t.Final = ("startup", "liveness", "readiness")
SSH_PORT: t.Final = 22


class Variables(t.Protocol):
    """The values of the roles' variables, with their declared types and defaults."""

    def of_host(self, host: str, name: str) -> t.Any: ...

    def of_cluster(self, hosts: Sequence[str], name: str) -> t.Any:
        """The value of the first host that has set the variable, or else the default."""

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
    #: directory, group, and the paths of ca, cert and key.
    tls: dict[str, str]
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
    objectives: dict[str, t.Any]
    #: The inventory group of each function.
    groups: dict[str, str]
    members: list[str]
    gateways: list[str]
    observers: list[str]
    applications: list[str]
    etcd: list[str]
    repository_hosts: list[str]
    #: The observer that runs operations, the gateway of its probe, and the host of repository 1; or empty.
    observer: str
    gateway: str
    repository_host: str
    #: Each has repo, its number in pgBackRest, and type, with the options of that type.
    repositories: list[dict[str, t.Any]]
    repos: list[int]
    receivers: list[Receiver]
    #: The replication slots of the members and of pg_receivewal.
    slots: list[str]
    #: The only region in which Patroni promotes.
    patroni_region: str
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

    repositories = _repositories(having["repositories"], variables, functools.partial(shared, "repositories"))
    receivers = _receivers(having["repositories"], variables)
    regions = [variables.of_host(host, "resilience_region") for host in having["members"]]
    layout: Layout = {
        "name": cluster,
        "stanza": shared("repositories", "resilience_stanza"),
        "engine": shared("members", "resilience_ha_engine"),
        "monitoring": shared("observers", "resilience_monitoring"),
        "objectives": _objectives(shared("observers", "resilience_objectives"), having["repositories"], variables),
        "groups": {function: shared(function, name) for function, name in functions_rules.VARIABLES.items()},
        "members": having["members"],
        "gateways": sorted(having["gateways"]),
        "observers": having["observers"],
        "applications": having["applications"],
        "etcd": having["etcd"],
        "repository_hosts": having["repositories"],
        "observer": next(iter(having["observers"]), ""),
        "gateway": min(having["gateways"], default=""),
        "repository_host": next(iter(having["repositories"]), ""),
        "repositories": repositories,
        "repos": [one["repo"] for one in repositories],
        "receivers": receivers,
        "slots": [*map(slot, having["members"]), *(one["slot"] for one in receivers)],
        "patroni_region": shared("members", "patroni_region") or next(iter(regions), ""),
        "hosts": {},
    }
    for host in names:
        functions = [function for function, hosts in having.items() if host in hosts]
        layout["hosts"][host] = _host(host, functions, layout, variables)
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


def _objectives(given: dict[str, t.Any], repository_hosts: Sequence[str], variables: Variables) -> dict[str, t.Any]:
    """The repository host deletes backups, so no other host's value may shorten their retention."""
    usual: dict[str, t.Any] = variables.default("resilience_objectives")
    own = variables.of_cluster(repository_hosts, "resilience_objectives") if repository_hosts else given
    return usual | given | {"retention_days": (usual | own)["retention_days"]}


def _repositories(
    hosts: Sequence[str], variables: Variables, shared: t.Callable[[str], t.Any]
) -> list[dict[str, t.Any]]:
    found = [
        {"repo": 1, "type": "posix", "host": host, "path": variables.of_host(host, "pgbackrest_repo1_path")}
        for host in hosts[:1]
    ]
    if shared("pgbackrest_s3_endpoint"):
        options = {
            name: shared(f"pgbackrest_s3_{name}") for name in ("endpoint", "port", "bucket", "region", "uri_style")
        }
        found.append({"repo": 2, "type": "s3", "path": shared("pgbackrest_repo2_path"), **options})
    return found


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
    address, region, tls = own("resilience_address"), own("resilience_region"), own("tls_directory")
    turn = login_role("", settings["resilience_password_generation"])
    users = {use: settings[f"resilience_{use}_user"] for use in ("replication", "monitor", "probe")}
    version = own("resilience_postgresql_version")
    roles = _roles(functions, layout, settings)
    return {
        "name": name,
        "address": address,
        "place": place(address),
        "ssh_port": variables.of_cluster([name, *layout["observers"]], "observer_ssh_port")
        or own("ansible_port")
        or SSH_PORT,
        "region": region,
        "functions": functions,
        "roles": roles,
        "secrets": _secrets(functions, layout, settings),
        "tls": {"directory": tls, "group": own("tls_group")}
        | {"ca": f"{tls}/ca.crt", "cert": f"{tls}/host.crt", "key": f"{tls}/host.key"},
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
        "packages": platform_rules.packages(functions, version, has_store=2 in layout["repos"]),
        "settings": settings,
    }


def _roles(functions: Collection[str], layout: Layout, settings: Mapping[str, t.Any]) -> list[str]:
    patroni = layout["engine"] == "patroni"
    used = {
        "etcd": patroni,
        "patroni": patroni,
        "replication": not patroni,
        "monitoring": layout["monitoring"],
        "responder": layout["monitoring"] and settings["responder_port"] > 0,
    }
    return _for_functions(ROLES, functions, used)


def _secrets(functions: Collection[str], layout: Layout, settings: Mapping[str, t.Any]) -> list[str]:
    used = {
        "resilience_etcd_password": layout["engine"] == "patroni" and not settings["resilience_patroni_config"],
        **dict.fromkeys(("pgbackrest_s3_key", "pgbackrest_s3_key_secret"), 2 in layout["repos"]),
        **dict.fromkeys(("monitoring_receivers", "monitoring_watchdog_url"), layout["monitoring"]),
    }
    return _for_functions(SECRETS, functions, used)


def _for_functions(
    table: Mapping[str, Sequence[str]], functions: Collection[str], used: Mapping[str, bool]
) -> list[str]:
    return [name for name, those in table.items() if used.get(name, True) and set(those) & set(functions)]

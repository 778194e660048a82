# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a running Patroni can stay in charge of an adopted cluster. No I/O."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import (
    MANAGED,
    OF_REPLICATION,
    Member,
    Wanted,
    blocking,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_rules import PLAIN_PATH
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import merged

Config = t.Mapping[str, t.Any]
#: The operator's lines of pg_hba and pg_ident.
Rules = t.Mapping[str, t.Sequence[str]]
#: Patroni always sets these itself.
OF_PATRONI: t.Final = OF_REPLICATION - {"synchronous_commit"} | {
    "hot_standby", "listen_addresses", "max_connections", "max_replication_slots", "max_wal_senders", "port",
    "recovery_target_timeline", "wal_keep_size", "wal_level", "wal_log_hints",
}  # fmt: skip
#: After the adoption, the collection's files set these instead of Patroni.
YIELDED: t.Final = MANAGED - OF_PATRONI
#: The role patroni sets or removes these in Patroni's file.
REPLACED = ("pg_hba", "pg_ident", "create_replica_method", "create_replica_methods", "pgbackrest", "recovery_conf")
TAGS = ("nofailover", "nosync", "remote_region")
OTHER_STORES = {
    "consul": "Consul", "zookeeper": "ZooKeeper", "exhibitor": "ZooKeeper", "kubernetes": "Kubernetes", "raft": "Raft",
}  # fmt: skip


@dataclass(frozen=True)
class Patroni:
    """A running Patroni. ``config``: its file at ``path``.

    ``dynamic``: its configuration in etcd; None if its API accepts no change. ``members``: the names that it knows.
    """

    unit: str
    path: str
    config: Config
    dynamic: Config | None = None
    members: t.Sequence[str] = ()

    @property
    def port(self) -> int:
        """The port of the REST API; 0 if the file does not name it."""
        port = str(self.part("restapi").get("listen", "")).rpartition(":")[2]
        return int(port) if port.isdecimal() else 0

    @property
    def tls(self) -> bool:
        return bool(self.part("restapi").get("certfile"))

    def part(self, name: str) -> Config:
        return _part(self.config, name)


def obstacles(patroni: Patroni, wanted: Wanted) -> list[str]:
    """Why Patroni cannot stay in charge, each with what the operator must do. The first reason may hide others."""
    for check in (_of_file, _of_inventory, _of_state):
        if found := list(check(patroni, wanted)):
            return found
    return []


def _of_file(patroni: Patroni, wanted: Wanted) -> t.Iterator[str]:
    if not PLAIN_PATH.fullmatch(patroni.path) or not patroni.config:
        yield (
            f"the last argument of {patroni.unit} is no YAML file that the user postgres can read, or it is a link."
            f" Check it with systemctl cat {patroni.unit}"
        )
        return
    for store in sorted({OTHER_STORES[name] for name in OTHER_STORES.keys() & patroni.config.keys()}):
        yield f"Patroni keeps its state in {store}, but the collection supports only etcd. Move the cluster to etcd"
    if patroni.tls and patroni.part("restapi").get("verify_client") in ("optional", "required"):
        yield (
            "Patroni's REST API checks client certificates, which the collection does not support in an adopted"
            " cluster. On all members, replace restapi.verify_client with restapi.authentication, and reload Patroni"
        )
    postgresql = patroni.part("postgresql")
    if str(postgresql.get("config_dir", "")).rstrip("/") != wanted.config_dir or postgresql.get("custom_conf"):
        yield (
            f"Patroni does not keep postgresql.conf in {wanted.config_dir}. Correct resilience_postgresql_version and"
            " resilience_postgresql_cluster_name, or use Debian's directory as config_dir, without custom_conf"
        )
    if patroni.config.get("name") != wanted.patroni["name"]:
        yield f"Patroni calls this member {patroni.config.get('name')!r}. Use this name for the host in the inventory"


def _of_inventory(patroni: Patroni, wanted: Wanted) -> t.Iterator[str]:
    variables = {
        "resilience_ha_engine": ("engine", "patroni"),
        "resilience_patroni_config": ("config", patroni.path),
        "resilience_patroni_unit": ("unit", patroni.unit),
        "resilience_patroni_tls": ("tls", patroni.tls),
        "patroni_rest_port": ("port", patroni.port),
    }
    if wrong := {name: value for name, (key, value) in variables.items() if wanted.patroni[key] != value}:
        lines = (f"{name}: {str(value).lower() if isinstance(value, bool) else value}" for name, value in wrong.items())
        yield f"Patroni runs this cluster. Add to the inventory: {', '.join(lines)}"


def _of_state(patroni: Patroni, wanted: Wanted) -> t.Iterator[str]:
    if patroni.dynamic is None:
        certificate = ". Its certificate must be valid for this address, and signed by resilience_tls_ca"
        yield (
            f"Patroni does not answer or accepts no change at {wanted.patroni['address']}, port {patroni.port}. Check"
            f" resilience_address, etcd, and listen, allowlist and authentication under restapi in {patroni.path}"
            f"{certificate if patroni.tls else ''}"
        )
    elif unknown := sorted(set(patroni.members) - set(wanted.patroni["members"])):
        yield (
            f"Patroni also runs {', '.join(map(repr, unknown))}, which would lose its settings for TLS and archiving."
            " Add each to the group of members, or stop Patroni there"
        )
    elif patroni.dynamic.get("pause"):
        yield f"Patroni is paused. Run patronictl --config-file {patroni.path} resume"
    elif patroni.dynamic.get("standby_cluster"):
        yield "this is a standby cluster of Patroni. Adopt the cluster that has the primary"


def of_limits(member: Member, wanted: Wanted) -> list[str]:
    """Why the server cannot be adopted with values that only Patroni can change."""
    return [
        f"{name} does not allow the collection's replication. Change it in Patroni's configuration, and restart"
        for name in blocking(member, wanted)
    ]


def inherited(config: Config, settings: t.Iterable[str] = ()) -> dict[str, t.Any]:
    """The configuration for new members: without what names a member, and without what the role patroni sets."""
    addresses = dict.fromkeys(("listen", "connect_address"))
    postgresql = {**addresses, **dict.fromkeys(REPLACED), "parameters": dict.fromkeys((*YIELDED, *settings))}
    change = {"name": None, "tags": None, "bootstrap": None, "restapi": addresses, "postgresql": postgresql}
    return merged(config, change)


def written(member: Member, config_dir: str) -> list[str]:
    """The settings of the collection that Patroni overrides in its postgresql.conf."""
    own = f"{config_dir}/postgresql.conf"
    return sorted({line.name for line in member.lines if line.file == own} & YIELDED)


def undone_dynamic(before: Config, now: Config, rules: Rules, receivers: t.Iterable[str]) -> dict[str, t.Any]:
    """The change that restores what an adoption has changed in etcd. None removes a setting."""
    return {
        **{name: before.get(name) for name in ("synchronous_mode", "synchronous_mode_strict")},
        "slots": {name: _part(before, "slots").get(name) for name in receivers},
        "postgresql": _given_back(_part(before, "postgresql"), _part(now, "postgresql"), rules),
    }


def undone_file(before: Config, now: Config, rules: Rules) -> dict[str, t.Any]:
    """Patroni's file without the adoption's changes, but with the operator's later changes."""
    old = _part(before, "postgresql")
    tags = {name: _part(before, "tags").get(name) for name in TAGS}
    cleared = merged(now, {"bootstrap": None, "postgresql": dict.fromkeys(REPLACED)})
    postgresql = {name: old.get(name) for name in REPLACED} | _given_back(old, _part(now, "postgresql"), rules)
    return merged(cleared, {"bootstrap": before.get("bootstrap"), "postgresql": postgresql, "tags": tags})


def _given_back(before: Config, now: Config, rules: Rules) -> dict[str, t.Any]:
    """What the adoption has removed from the part ``postgresql``. Patroni gets the operator's present rules."""
    parameters = _part(before, "parameters")
    return {
        **{name: list(lines) for name, lines in rules.items() if before.get(name)},
        "parameters": {name: parameters[name] for name in parameters.keys() - _part(now, "parameters").keys()},
    }


def _part(config: Config, name: str) -> Config:
    found = config.get(name)
    return found if isinstance(found, dict) else {}

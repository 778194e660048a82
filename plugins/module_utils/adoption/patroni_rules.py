# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a running Patroni can stay in charge of an adopted cluster. No I/O."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import (
    MANAGED,
    OF_REPLICATION,
    Member,
    Wanted,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_rules import PLAIN_PATH
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import merged

Config = t.Mapping[str, t.Any]
#: Patroni always sets these itself.
OF_PATRONI: t.Final = OF_REPLICATION - {"synchronous_commit"} | {
    "hot_standby", "listen_addresses", "max_connections", "max_replication_slots", "max_wal_senders", "port",
    "recovery_target_timeline", "wal_keep_size", "wal_level", "wal_log_hints",
}  # fmt: skip
#: After the adoption, the collection's files set these instead of Patroni.
YIELDED: t.Final = MANAGED - OF_PATRONI
OTHER_STORES = {
    "consul": "Consul", "zookeeper": "ZooKeeper", "exhibitor": "ZooKeeper", "kubernetes": "Kubernetes", "raft": "Raft",
}  # fmt: skip


@dataclass(frozen=True)
class Patroni:
    """A running Patroni. ``config``: its file at ``path``. ``dynamic``: its configuration in etcd; None if not read."""

    unit: str
    path: str
    config: Config
    dynamic: Config | None = field(default=None)

    @property
    def port(self) -> int:
        """The port of the REST API; 0 if the file does not name it."""
        port = str(self.part("restapi").get("listen", "")).rpartition(":")[2]
        return int(port) if port.isdecimal() else 0

    def part(self, name: str) -> Config:
        found = self.config.get(name)
        return found if isinstance(found, dict) else {}


def obstacles(patroni: Patroni, wanted: Wanted) -> list[str]:
    """Why Patroni cannot stay in charge, each with what the operator must do. The first reason may hide others."""
    for check in (_of_file, _of_inventory, _of_state):
        if found := list(check(patroni, wanted)):
            return found
    return []


def _of_file(patroni: Patroni, wanted: Wanted) -> t.Iterator[str]:
    if not PLAIN_PATH.fullmatch(patroni.path) or not patroni.config:
        yield f"{patroni.unit} does not read its configuration from one YAML file. Move the configuration into one file"
        return
    for store in sorted({OTHER_STORES[name] for name in OTHER_STORES.keys() & patroni.config.keys()}):
        yield f"Patroni keeps its state in {store}, but the collection supports only etcd. Move the cluster to etcd"
    if patroni.part("restapi").get("certfile"):
        yield "Patroni's REST API uses TLS. The collection adopts only a Patroni whose API has no TLS"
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
        "patroni_rest_port": ("port", patroni.port),
    }
    if wrong := [f"{name}: {value}" for name, (key, value) in variables.items() if wanted.patroni[key] != value]:
        yield f"Patroni runs this cluster. Add to the inventory: {', '.join(wrong)}"


def _of_state(patroni: Patroni, wanted: Wanted) -> t.Iterator[str]:
    if patroni.dynamic is None:
        yield (
            f"Patroni does not answer at {wanted.patroni['address']}, port {patroni.port}. Correct resilience_address,"
            " or repair Patroni and its etcd"
        )
    elif patroni.dynamic.get("pause"):
        yield f"Patroni is paused. Run patronictl --config-file {patroni.path} resume"
    elif patroni.dynamic.get("standby_cluster"):
        yield "this is a standby cluster of Patroni. Adopt the cluster that has the primary"


def inherited(patroni: Patroni, wanted: Wanted) -> dict[str, t.Any]:
    """The configuration for new members: without what names this member, and without what the role patroni sets."""
    addresses = dict.fromkeys(("listen", "connect_address"))
    replaced = ("pg_hba", "pg_ident", "create_replica_method", "create_replica_methods", "pgbackrest", "recovery_conf")
    parameters = dict.fromkeys((*YIELDED, *wanted.settings))
    postgresql = {**addresses, **dict.fromkeys(replaced), "parameters": parameters}
    return merged(
        patroni.config, {"name": None, "tags": None, "bootstrap": None, "restapi": addresses, "postgresql": postgresql}
    )


def written(member: Member, config_dir: str) -> list[str]:
    """The settings of the collection that Patroni overrides in its postgresql.conf."""
    own = f"{config_dir}/postgresql.conf"
    return sorted({line.name for line in member.lines if line.file == own} & YIELDED)


def undo(before: Config, now: Config, receivers: t.Iterable[str]) -> dict[str, t.Any]:
    """The change that restores what an adoption has changed in the dynamic configuration. None removes a setting."""
    postgresql = before.get("postgresql") or {}
    parameters, slots = postgresql.get("parameters") or {}, before.get("slots") or {}
    # The operator may have changed other parameters since.
    others = ((now.get("postgresql") or {}).get("parameters") or {}).keys() - MANAGED
    return {
        **{name: before.get(name) for name in ("synchronous_mode", "synchronous_mode_strict")},
        "slots": {name: slots.get(name) for name in receivers},
        "postgresql": {
            **{name: postgresql.get(name) for name in ("pg_hba", "pg_ident")},
            "parameters": {name: parameters.get(name) for name in MANAGED | parameters.keys() - others},
        },
    }

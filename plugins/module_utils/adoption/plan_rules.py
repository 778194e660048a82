# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide from the facts of all hosts whether their cluster can be adopted, and say what the adoption does. No I/O."""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.member_rules import MANAGED
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number

Facts = t.Mapping[str, t.Any]
#: No standby has this name. In synchronous_standby_names, it marks the value of an adoption that is not complete.
INTERIM = "during_adoption"
SLOWER = "Commits become synchronous, and so slower. To keep them asynchronous, set resilience_protection to async"


@dataclass(frozen=True)
class Plan:
    """The filter adoption_plan documents these fields."""

    adopts: bool = False
    obstacles: list[str] = field(default_factory=list)
    notes: list[str] = field(default_factory=list)
    primary: str = ""
    members: list[str] = field(default_factory=list)
    interim: str | None = None
    records: dict[str, t.Any] = field(default_factory=dict)
    slots: list[str] = field(default_factory=list)
    inheritance: dict[str, t.Any] = field(default_factory=dict)
    restart_seconds: int = 0


def plan(hosts: t.Mapping[str, Facts], confirmations: t.Mapping[str, int]) -> Plan:
    """Plan the adoption.

    :param hosts: the results of the module adoption_info on the members and on the repository host.
    :param confirmations: by member, how many standbys confirm its commits according to the inventory.
    """
    servers = {name: facts["server"] for name, facts in sorted(hosts.items()) if "server" in facts}
    found = [f"{name}: {text}" for name, facts in sorted(hosts.items()) for text in facts["obstacles"]]
    if found:
        return Plan(obstacles=found)
    begun = any(facts["standing"] == "begun" for facts in hosts.values())
    members = [name for name in servers if hosts[name]["standing"] != "ours"]
    if not members and not begun and any(facts["standing"] == "ours" for facts in hosts.values()):
        return Plan(
            inheritance=next((_inheritance(one) for one in servers.values() if one["primary"] and one["adopted"]), {})
        )
    if found := list(_of_cluster(servers)):
        return Plan(obstacles=found)
    [primary] = [name for name, server in servers.items() if server["primary"]]
    if not begun and (found := list(_of_start(hosts, servers, primary, confirmations[primary]))):
        return Plan(obstacles=found)
    slots = sorted({server["slot"] for server in servers.values()} - {""})
    # Patroni keeps a slot for each member, also on standbys.
    servers = _with_slot_limit(servers, [*slots, *(slot_name(name) for name in servers if "patroni" in servers[name])])
    slower = confirmations[primary] > 0 and not servers[primary]["synchronous"]
    return Plan(
        adopts=True, primary=primary, members=members, interim=_interim(servers, primary), slots=slots,
        records={name: _record(servers[name]) for name in members},
        inheritance=_inheritance(servers[primary]), restart_seconds=servers[primary]["restart_seconds"],
        notes=[*_notes(hosts, servers, primary), *([SLOWER] if slower else [])],
    )  # fmt: skip


def _with_slot_limit(servers: t.Mapping[str, Facts], of_standbys: t.Collection[str]) -> dict[str, Facts]:
    """Use the collection's max_slot_wal_keep_size, unless it could invalidate a slot of another program."""
    if any(one["adopted"] or one["limits_slots"] or set(one["slots"]) - set(of_standbys) for one in servers.values()):
        return dict(servers)
    return {
        name: {**one, "kept": {key: value for key, value in one["kept"].items() if key != "max_slot_wal_keep_size"}}
        for name, one in servers.items()
    }


def _of_cluster(servers: t.Mapping[str, Facts]) -> t.Iterator[str]:
    primaries = [name for name, server in servers.items() if server["primary"]]
    if not servers:
        yield (
            "no member has a PostgreSQL cluster with this version and name. Set resilience_postgresql_version and"
            " resilience_postgresql_cluster_name to the values that pg_lsclusters shows"
        )
    elif len({server["system_id"] for server in servers.values()}) > 1:
        told = ", ".join(f"{name} has {server['system_id']}" for name, server in servers.items())
        yield f"the members belong to different clusters (system identifiers: {told}). Correct the group of members"
    elif not primaries:
        yield f"{', '.join(servers)}: each is a standby. Add their primary to the group of members"
    elif len(primaries) > 1:
        yield f"{' and '.join(primaries)} accept writes. In the inventory, keep only the primary of your clients"


def _of_start(
    hosts: t.Mapping[str, Facts], servers: t.Mapping[str, Facts], primary: str, confirmations: int
) -> t.Iterator[str]:
    """Obstacles that count only before the first change."""
    yield from _of_managed(hosts, servers)
    first = servers[primary]
    for name, server in servers.items():
        if name == primary or server["streams"]:
            continue
        if lsn_number(server["lsn"]) > lsn_number(first["lsn"]):
            yield (
                f"{name} is ahead of its primary {primary} ({server['lsn']} and {first['lsn']}), so it may have rows"
                " that the primary lacks. Save these rows, and build this standby again"
            )
        else:
            yield f"{name} does not stream. Repair this standby, or remove it from the inventory"
    if _confirmations(first["synchronous"]) > confirmations:
        yield (
            f"commits on {primary} wait for {_confirmations(first['synchronous'])} standbys, but for {confirmations}"
            " according to the inventory. Correct resilience_protection or resilience_region"
        )
    versions = {name: facts["pgbackrest"] for name, facts in sorted(hosts.items()) if facts["pgbackrest"]}
    if len(set(versions.values())) > 1:
        told = ", ".join(f"{name} has {version}" for name, version in versions.items())
        yield f"pgBackRest needs the same version on all hosts, but {told}. Upgrade the older ones"
    repositories = {name: facts["repository"] for name, facts in hosts.items() if "repository" in facts}
    for name, repository in repositories.items():
        if repository["system_id"] not in ("", first["system_id"]):
            yield (
                f"the stanza on {name} belongs to another cluster (system identifier {repository['system_id']}, not"
                f" {first['system_id']}). Choose another repository host"
            )
    if not repositories and (first["uses_pgbackrest"] or hosts[primary]["stanza"]):
        yield (
            f"{primary} uses pgBackRest, but the repository host does not have its stanza. Put the host with your"
            " backups into the group of repository hosts"
        )


def _of_managed(hosts: t.Mapping[str, Facts], servers: t.Mapping[str, Facts]) -> t.Iterator[str]:
    """The playbook site has already refused hosts of a cluster with another name."""
    if managed := [name for name in servers if hosts[name]["standing"] == "ours"]:
        yield f"the collection already manages {', '.join(managed)}. A member that joins it must have no data"
    elif taken := [name for name, facts in sorted(hosts.items()) if facts["standing"] == "ours"]:
        yield (
            f"{', '.join(taken)} already serves another cluster with the same name. Give each cluster its own name and"
            " its own hosts"
        )


def _confirmations(names: str) -> int:
    """How many standbys a value of synchronous_standby_names requires."""
    number = re.match(r"\s*(?:(?:any|first)\s+)?(\d+)\s*\(", names, re.IGNORECASE)
    return int(number[1]) if number else int(bool(names.strip()))


def _interim(servers: t.Mapping[str, Facts], primary: str) -> str | None:
    """synchronous_standby_names while the standbys change their names: as many as before, with old and new names.

    None if the primary already has its final value.
    """
    names: str = servers[primary]["synchronous"]
    if not names or INTERIM in names:
        return names
    if servers[primary]["handed_over"]:
        return None
    listed = re.fullmatch(r"\s*(?:(?:any|first)\s+)?\d+\s*\((.*)\)\s*", names, re.IGNORECASE | re.DOTALL)
    new = [f'"{name}"' for name in servers if name != primary]
    return f"ANY {_confirmations(names)} ({', '.join([listed[1] if listed else names, *new, INTERIM])})"


def _inheritance(server: Facts) -> dict[str, t.Any]:
    # Patroni adds empty lines on the first primary. They must not count as a change after a switchover.
    rules = {"hba": server["hba"].rstrip("\n") + "\n"}
    return _record(server) | rules | {name: server[name] for name in ("settings", "ident", "patroni") if name in server}


def _record(server: Facts) -> dict[str, t.Any]:
    # A restore writes the other two itself.
    managed = sorted(MANAGED - {"restore_command", "recovery_target_timeline"})
    return {
        "managed": managed,
        **{name: server[name] for name in ("port", "kept", "hba")},
        **server.get("of_patroni", {}),
    }


def _notes(hosts: t.Mapping[str, Facts], servers: t.Mapping[str, Facts], primary: str) -> t.Iterator[str]:
    yield f"{primary} stays the primary. Your data, roles and lines in pg_hba.conf stay"
    yield "The collection adds its roles, its slots and the probe's database, and takes missing full backups"
    for name, server in servers.items():
        kept = ", ".join(f"{setting} = {value}" for setting, value in server["kept"].items())
        yield f"{name} keeps these values, unless the inventory sets others: {kept}"
        if server["replaced"]:
            yield f"{name} gets the collection's values of: {', '.join(server['replaced'])}"
        if server["overriding"]:
            yield f"{name}: ALTER SYSTEM RESET removes these overrides: {', '.join(server['overriding'])}"
        if server["blocking"]:
            yield f"{name} must restart before other hosts can use it: {', '.join(server['blocking'])}"
    yield from _notes_of_primary(primary, servers[primary])
    for name, facts in sorted(hosts.items()):
        if "repository" in facts:
            yield f"{name} keeps its stanza with {facts['repository']['backups']} backups"


def _notes_of_primary(primary: str, server: Facts) -> t.Iterator[str]:
    if "max_slot_wal_keep_size" not in server["kept"]:
        yield "postgresql_max_slot_wal_keep_size_mb limits the WAL that a slot retains from now on"
    if not server["archives"]:
        yield f"archive_mode is off, so backups begin only after a restart of {primary}"
    if server["blocking"] or not server["archives"]:
        yield f"Clients cannot write for about {server['restart_seconds']} s while {primary} restarts"
    if "patroni" in server:
        yield "Patroni keeps its etcd, REST API, logins and timeouts. It promotes only members in patroni_region"
        yield "Patroni no longer writes pg_hba.conf, pg_ident.conf and the collection's settings"
        yield "Patroni sets synchronous_standby_names as resilience_protection says, and restore_command on standbys"
    if not server["checksums"]:
        yield "data checksums are off, so the verification of backups cannot find damaged pages"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the mistakes in the description of a cluster, before a host is changed. Pure."""

from __future__ import annotations

import math
import re
import typing as t
from collections.abc import Iterator

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import store_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import (
    ETCD_HOSTS,
    ROLES,
    Host,
    Layout,
)

#: A primary, and a member to promote.
PATRONI_MEMBERS: t.Final = 2
#: The hosts that must miss a primary before it is fenced.
WITNESSES: t.Final = 2
NAME: t.Final = re.compile("[A-Za-z0-9][A-Za-z0-9._-]*")
#: PostgreSQL cuts off longer names.
LONGEST_NAME: t.Final = 63
#: For each objective, its test and the values that pass.
OBJECTIVES: t.Final[dict[str, tuple[t.Callable[[float], bool], str]]] = {
    "rto_seconds": (lambda value: value > 0, "above 0"),
    "rpo_seconds": (lambda value: value >= 0, "0 or more"),
    "availability_percent": (lambda value: 0 < value <= 100, "above 0 and up to 100"),
    "availability_window_days": (lambda value: value > 0, "above 0"),
    "retention_days": (lambda value: value >= 1, "1 or more"),
}


def problems(layout: Layout, host: str, role: str | None = None) -> list[str]:
    """What prevents one role on this host. Without a role, what prevents the playbook site there."""
    if host not in layout["hosts"]:
        return [f"resilience_cluster is '{layout['name']}', but it must name the group of {host} and its cluster"]
    own = layout["hosts"][host]
    # Each host of site asks for members and a repository, also if it gets no role.
    roles = [role] if role else ["cluster", "pgbackrest", *own["roles"], *["monitoring"] * layout["monitoring"]]
    found = [problem for name in roles if name in _RULES for problem in _RULES[name](layout, own)]
    return list(dict.fromkeys([*_misplaced(layout, own, role), *found]))


def _misplaced(layout: Layout, host: Host, role: str | None) -> Iterator[str]:
    if role in ("postgresql", "pgbackrest", "replication", "etcd", "patroni") and set(ROLES[role]).isdisjoint(
        host["functions"]
    ):
        groups = " or ".join(layout["groups"][function] for function in ROLES[role])
        yield f"The role {role} runs only on hosts of the group {groups}, and {host['name']} is not one of them"


def _cluster(layout: Layout, host: Host) -> Iterator[str]:
    yield from _names(layout, host)
    yield from _slots(layout)
    yield from _objectives(layout["objectives"])


def _names(layout: Layout, host: Host) -> Iterator[str]:
    for variable, name in (("resilience_cluster", layout["name"]), ("resilience_stanza", layout["stanza"])):
        if not NAME.fullmatch(name):
            yield f"{variable} is {name}, but it can have only letters, digits, dots, dashes and underscores"
    name = host["settings"]["resilience_postgresql_cluster_name"]
    if not NAME.fullmatch(name) or "-" in name:
        yield f"resilience_postgresql_cluster_name is {name}. Possible: letters, digits, dots and underscores"


def _slots(layout: Layout) -> Iterator[str]:
    slots = [(name, layout["hosts"][name]["slot"]) for name in layout["members"]]
    slots += [(receiver["name"], receiver["slot"]) for receiver in layout["receivers"]]
    for name, slot in slots:
        if not NAME.fullmatch(name) or len(name) > LONGEST_NAME:
            yield f"{name} cannot name a standby. Possible: up to {LONGEST_NAME} letters, digits, and ._-"
        if len(sharing := [other for other, its in slots if its == slot]) > 1:
            yield (
                f"{' and '.join(sharing)} would both use the replication slot {slot}. Their names must differ in more"
                " than upper case, dots and dashes"
            )


def _objectives(given: t.Mapping[str, t.Any]) -> Iterator[str]:
    numbers = {name: _number(value) for name, value in given.items()}
    wrong = [
        f"resilience_objectives has no objective {name}. Possible: {', '.join(OBJECTIVES)}"
        for name in given
        if name not in OBJECTIVES
    ]
    wrong += [
        f"{name} in resilience_objectives is {given[name]}. Possible: {possible}"
        for name, (holds, possible) in OBJECTIVES.items()
        if not holds(numbers[name])
    ]
    yield from wrong
    days, percent = numbers["availability_window_days"], numbers["availability_percent"]
    budget = days * 86400 * (100 - percent) / 100
    if not wrong and numbers["rto_seconds"] > budget:
        yield (
            f"One recovery could use more than the allowed outage time: {percent:g} % availability in {days:g} days"
            f" allows {budget:.0f} s of outage, but rto_seconds in resilience_objectives is {given['rto_seconds']}"
        )


def _number(value: t.Any) -> float:
    try:
        return float(value)
    except (TypeError, ValueError):
        return math.nan


def _members(layout: Layout, _host: Host) -> Iterator[str]:
    if not layout["members"]:
        yield f"A cluster needs members, but {_listed(layout, 'members')}"


def _postgresql(layout: Layout, host: Host) -> Iterator[str]:
    first = host["settings"]["postgresql_bootstrap_member"]
    if first and first not in layout["members"]:
        yield f"postgresql_bootstrap_member is {first}, but {_listed(layout, 'members')}"


def _pgbackrest(layout: Layout, host: Host) -> Iterator[str]:
    yield from _members(layout, host)
    if len(layout["repository_hosts"]) > 1:
        yield f"A cluster can have only one repository host, but {_listed(layout, 'repositories')}"
    if not layout["repos"]:
        yield (
            "Backups need a bucket in pgbackrest_repositories or a repository host, but"
            f" {_listed(layout, 'repositories')}"
        )
    if len(layout["repos"]) > store_rules.MOST:
        yield f"The cluster has {len(layout['repos'])} repositories. Possible: up to {store_rules.MOST}"
    # It would confirm the commits of its own host, and be lost with them.
    for name in sorted({one["host"] for one in layout["receivers"]} & {*layout["members"]}):
        yield f"pg_receivewal must not run on the member {name}. Set pgbackrest_receiver_enabled to false"
    for store in layout["repositories"][len(layout["repository_hosts"][:1]) :]:
        yield from store_rules.problems(store)


def _etcd(layout: Layout, _host: Host) -> Iterator[str]:
    count = len(layout["etcd"])
    if count < ETCD_HOSTS or count % 2 == 0:
        yield f"etcd needs an odd number of hosts, at least three, in three places, but {_listed(layout, 'etcd')}"


def _patroni(layout: Layout, host: Host) -> Iterator[str]:
    # An adopted Patroni keeps its own etcd.
    if not host["settings"]["resilience_patroni_config"]:
        yield from _etcd(layout, host)
    home = layout["patroni_region"]
    if not home:
        yield from _across_regions(layout, host)
    elif sum(layout["hosts"][name]["region"] == home for name in layout["members"]) < PATRONI_MEMBERS:
        yield f"Patroni promotes only members in patroni_region, but the region {home} has fewer than two members"


def _across_regions(layout: Layout, host: Host) -> Iterator[str]:
    members, etcd = ([layout["hosts"][name]["region"] for name in layout[key]] for key in ("members", "etcd"))
    needs = {
        "members in two regions": len({*members}) <= 1,
        "resilience_protection sync or sync_strict": host["settings"]["resilience_protection"] == "async",
        "a Patroni that is not adopted": host["settings"]["resilience_patroni_config"],
        "a majority of etcd outside of each region": any(2 * etcd.count(one) >= len(etcd) for one in etcd),
    }
    yield from (f"patroni_across_regions needs {need}" for need, lacks in needs.items() if lacks)


def _fast_failover(layout: Layout, host: Host) -> Iterator[str]:
    if layout["engine"] != "patroni" or host["settings"]["resilience_patroni_config"]:
        yield "resilience_fast_failover needs resilience_ha_engine: patroni, with a Patroni that is not adopted"
    if len({*layout["members"], *layout["gateways"], *layout["observers"]}) <= WITNESSES:
        yield "resilience_fast_failover needs three members, gateways or observers: two must miss the primary"
    if lacking := sorted({*layout["members"]} - {*layout["fenceable"]}):
        yield f"resilience_fast_failover needs resilience_fence_agent for {', '.join(lacking)}"


def _gateway(layout: Layout, host: Host) -> Iterator[str]:
    yield from _members(layout, host)
    if (address := layout["virtual_address"]) and not re.fullmatch(r"(\d{1,3}\.){3}\d{1,3}", address):
        yield f"gateway_virtual_address is {address}. Possible: an IPv4 address, without the length of its prefix"


def _monitoring(layout: Layout, host: Host) -> Iterator[str]:
    yield from _members(layout, host)
    # The exporter that tests transactions connects to one address.
    if not layout["gateways"] and len(layout["members"]) > 1 and not {*layout["members"]} <= {*layout["observers"]}:
        yield f"Monitoring from an observer of several members needs a gateway, but {_listed(layout, 'gateways')}"


def _listed(layout: Layout, function: str) -> str:
    hosts = ", ".join(name for name, host in layout["hosts"].items() if function in host["functions"])
    return f"the group {layout['groups'][function]} has {hosts or 'no host'} of {layout['name']}"


_RULES: t.Final[dict[str, t.Callable[[Layout, Host], Iterator[str]]]] = {
    "cluster": _cluster, "postgresql": _postgresql, "pgbackrest": _pgbackrest, "etcd": _etcd, "patroni": _patroni,
    "gateway": _gateway, "observer": _members, "monitoring": _monitoring, "fast_failover": _fast_failover,
}  # fmt: skip

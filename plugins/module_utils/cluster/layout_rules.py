# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the inventory gives a cluster the hosts that each role needs. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping, Sequence

#: Fewer hosts of etcd have no majority after the loss of one.
ETCD_HOSTS: t.Final = 3
#: A primary, and a member to promote.
PATRONI_MEMBERS: t.Final = 2


class Layout(t.NamedTuple):
    """The cluster as the variables of one host describe it."""

    host: str
    cluster: str
    #: For each function, the name of its inventory group, and the cluster's hosts in this group.
    groups: Mapping[str, str]
    hosts: Mapping[str, Sequence[str]]
    #: The region of each member, in the order of the members.
    regions: Sequence[str]
    engine: str = "manual"
    monitoring: bool = False
    bootstrap_member: str = ""
    patroni_region: str = ""
    #: An adopted Patroni keeps its own etcd.
    own_patroni: bool = False

    def has(self, function: str) -> bool:
        return self.host in self.hosts[function]

    def listed(self, function: str) -> str:
        return f"the group {self.groups[function]} has {', '.join(self.hosts[function]) or 'no host'} of {self.cluster}"


def problems(layout: Layout, role: str | None = None) -> list[str]:
    """What the layout lacks for one role on this host. Without a role, for all roles that site runs on this host."""
    found = [problem for name in ([role] if role else _roles(layout)) for problem in _RULES[name](layout)]
    return list(dict.fromkeys([*_misplaced(layout, role), *found]))


def _roles(layout: Layout) -> list[str]:
    patroni = layout.engine == "patroni"
    runs = {
        "postgresql": layout.has("members"),
        "pgbackrest": True,
        "etcd": patroni and layout.has("etcd"),
        "patroni": patroni and layout.has("members"),
        "observer": layout.has("observers"),
        "monitoring": layout.monitoring,
    }
    return [role for role, wanted in runs.items() if wanted]


def _misplaced(layout: Layout, role: str | None) -> Iterator[str]:
    functions = _RUNS_ON.get(role or "", ())
    if functions and not any(map(layout.has, functions)):
        groups = " or ".join(layout.groups[function] for function in functions)
        yield f"The role {role} runs only on hosts of the group {groups}, and {layout.host} is not one of them"


def _members(layout: Layout) -> Iterator[str]:
    if not layout.hosts["members"]:
        yield f"A cluster needs members, but {layout.listed('members')}"


def _postgresql(layout: Layout) -> Iterator[str]:
    if layout.bootstrap_member and layout.bootstrap_member not in layout.hosts["members"]:
        yield f"postgresql_bootstrap_member is {layout.bootstrap_member}, but {layout.listed('members')}"


def _pgbackrest(layout: Layout) -> Iterator[str]:
    yield from _members(layout)
    if len(layout.hosts["repositories"]) != 1:
        yield f"A cluster needs exactly one repository host, but {layout.listed('repositories')}"
    for host in _also_members(layout, "repositories"):
        yield f"The repository host {host} must not be a member: the loss of this member would destroy its backups"


def _etcd(layout: Layout) -> Iterator[str]:
    count = len(layout.hosts["etcd"])
    if count < ETCD_HOSTS or count % 2 == 0:
        yield f"etcd needs an odd number of hosts, at least three, in three places, but {layout.listed('etcd')}"


def _patroni(layout: Layout) -> Iterator[str]:
    if not layout.own_patroni:
        yield from _etcd(layout)
    home = layout.patroni_region or next(iter(layout.regions), "")
    if list(layout.regions).count(home) < PATRONI_MEMBERS:
        yield f"Patroni promotes only members in patroni_region, but the region {home} has fewer than two members"


def _observer(layout: Layout) -> Iterator[str]:
    yield from _members(layout)
    if not layout.hosts["gateways"]:
        yield f"An observer needs a gateway, but {layout.listed('gateways')}"


def _monitoring(layout: Layout) -> Iterator[str]:
    yield from _observer(layout)
    if not layout.hosts["observers"]:
        yield f"Monitoring needs an observer, but {layout.listed('observers')}"
    for host in _also_members(layout, "observers"):
        yield f"The observer {host} must not be a member: no alert would report the loss of this member"


def _also_members(layout: Layout, function: str) -> list[str]:
    return [host for host in layout.hosts[function] if host in layout.hosts["members"]]


_RULES: t.Final[dict[str, t.Callable[[Layout], Iterator[str]]]] = {
    "postgresql": _postgresql, "pgbackrest": _pgbackrest, "etcd": _etcd, "patroni": _patroni, "gateway": _members,
    "observer": _observer, "monitoring": _monitoring,
}  # fmt: skip
_RUNS_ON: t.Final = {
    "postgresql": ("members",), "pgbackrest": ("members", "repositories"), "etcd": ("etcd",), "patroni": ("members",),
}  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find what a host holds that this collection did not create and its roles would replace. No I/O.

``claimed`` are the places that the collection recorded as its own before it created them. Everything else at a place
that a role writes belongs to the operator, and a role must not touch it.
"""

from __future__ import annotations

import re
import shlex
import typing as t
from dataclasses import dataclass, field

#: The user postgres chooses a server's name and path. Ansible would evaluate a template in them on the control node.
PLAIN_PATH = re.compile(r"[A-Za-z0-9._/-]+")


@dataclass(frozen=True)
class Server:
    """A PostgreSQL cluster on the host. ``name`` is Debian's (``17/main``), or empty if Debian does not know it."""

    data_dir: str
    name: str = ""
    config_dir: str = ""
    port: int = 0
    pid: int = 0
    unused: bool = False

    def __str__(self) -> str:
        title = f"PostgreSQL cluster {self.name}" if self.name else "a PostgreSQL cluster"
        state = f"running as process {self.pid}" if self.pid else "stopped"
        return f"{title} ({state}, port {self.port or 'unknown'}, data in {self.data_dir or 'an unknown directory'})"


@dataclass(frozen=True)
class Listener:
    """A process that listens on a TCP port. Unknown fields are empty."""

    port: int
    program: str = ""
    unit: str = ""
    user: str = ""

    def __str__(self) -> str:
        return self.unit or self.program or (f"a process of user {self.user}" if self.user else "an unknown process")


@dataclass(frozen=True)
class Port:
    """A port that a role needs, the units that may already use it, and the variable that sets it."""

    port: int
    units: tuple[str, ...]
    variable: str


@dataclass(frozen=True)
class Wanted:
    """What the roles will create on this host. ``server`` is None if the host does not become a member."""

    places: tuple[str, ...] = ()
    ports: tuple[Port, ...] = ()
    server: Server | None = None
    #: Replication slots that the member will have. A data directory with one of them belongs to this cluster.
    slots: tuple[str, ...] = ()
    #: Directory of repository 1, if this host keeps it.
    repository: str = ""
    #: Data directories of the operator's own clusters that stay on this host.
    neighbours: tuple[str, ...] = ()


@dataclass(frozen=True)
class Found:
    """What the host holds now. ``occupied``: by place, what it holds beyond a package's defaults."""

    claimed: frozenset[str] = frozenset()
    occupied: t.Mapping[str, str] = field(default_factory=dict)
    #: Replication slots in the data directory of the future member.
    slots: frozenset[str] = frozenset()
    servers: tuple[Server, ...] = ()
    listeners: tuple[Listener, ...] = ()
    #: Units with a running process, and socket units in /etc/systemd/system.
    units: frozenset[str] = frozenset()


@dataclass(frozen=True)
class Finding:
    """One reason why the roles must not start."""

    kind: str
    place: str
    evidence: str
    next_step: str
    #: A command for root's shell on the host, if one command is enough.
    next_shell: str = ""


def findings(wanted: Wanted, found: Found) -> list[Finding]:
    """Everything that the roles would replace or disturb. Empty if the roles may start."""
    return [
        *(_server_findings(wanted, wanted.server, found) if wanted.server else []),
        *_place_findings(wanted, found),
        *_port_findings(wanted, found),
    ]


def _server_findings(wanted: Wanted, own: Server, found: Found) -> t.Iterator[Finding]:
    ours = own.config_dir in found.claimed
    configured = [server for server in found.servers if server.config_dir == own.config_dir]
    for server in configured:
        if not ours:
            yield Finding("postgresql", server.config_dir, str(server), *_way_out(server))
        elif server.data_dir != own.data_dir:
            yield Finding(
                "postgresql", server.config_dir,
                f"PostgreSQL cluster {server.name} keeps its data in {server.data_dir or 'an unknown directory'}, "
                f"but this collection expects them in {own.data_dir}",
                f"set resilience_postgresql_data_directory to {server.data_dir or 'that directory'} in the inventory",
            )  # fmt: skip
    if not configured and not ours and own.data_dir in found.occupied and found.slots.isdisjoint(wanted.slots):
        yield Finding(
            "postgresql", own.data_dir,
            f"data in {own.data_dir} without a configuration ({found.occupied[own.data_dir]})",
            f"if these data are not needed, move {own.data_dir} away, and run this playbook again",
        )  # fmt: skip
    for server in found.servers:
        if server in configured or server.data_dir == own.data_dir:
            continue
        if server.config_dir in found.claimed:
            wanted_name = "/".join(own.config_dir.split("/")[-2:])
            yield Finding(
                "renamed", server.data_dir,
                f"{server}, which this collection created. The variables name {wanted_name}, and this collection "
                "neither renames a cluster nor upgrades it to another major version",
                "set resilience_postgresql_version and resilience_postgresql_cluster_name to the cluster that exists",
            )  # fmt: skip
        elif server.port == own.port:
            yield Finding(
                "postgresql", server.data_dir, f"{server}, and the member needs port {own.port}",
                "set resilience_postgresql_port to a free port, or move that cluster to another port",
            )  # fmt: skip
        elif not (ours and configured) and server.data_dir not in wanted.neighbours:
            yield Finding("postgresql", server.data_dir, str(server), *_way_out(server))


def _way_out(server: Server) -> tuple[str, str]:
    if server.unused and server.name:
        return (
            "drop this cluster, which holds no data of a user",
            shlex.join(["pg_dropcluster", "--stop", *server.name.split("/")]),
        )
    return (
        "choose hosts without a PostgreSQL cluster; or, if that cluster is to stay beside a new and empty one, name "
        f"its data directory in resilience_neighbours: [{server.data_dir}]"
    ), ""


def _place_findings(wanted: Wanted, found: Found) -> t.Iterator[Finding]:
    in_use = bool(adopting(wanted, found, ""))
    for place in (*wanted.places, wanted.repository):
        if place in found.occupied and place not in found.claimed:
            moved = f"choose another host; or, if no service needs it, move it away: mv {place} {place}.own"
            step = f"keep {place}, because the running cluster may need it. Adopt that cluster" if in_use else moved
            yield Finding("file", place, f"{place} ({found.occupied[place]})", step)


def _port_findings(wanted: Wanted, found: Found) -> t.Iterator[Finding]:
    seen = {server.port for server in found.servers if server.pid}
    for port in wanted.ports:
        for listener in found.listeners:
            if listener.port != port.port or port.port in seen or _may_hold(listener, port, found.units):
                continue
            yield Finding(
                "port", str(port.port), f"{listener} listens on port {port.port}",
                f"set {port.variable} to a free port, or stop {listener}",
            )  # fmt: skip


def _may_hold(listener: Listener, port: Port, units: frozenset[str]) -> bool:
    """Whether the listener belongs to a unit that may use this port.

    Root in a container may not see which process holds a socket. Then it is enough that one of the port's units runs.
    """
    if listener.unit and listener.program != "systemd":
        return listener.unit in port.units
    return not units.isdisjoint(port.units)


def adopting(wanted: Wanted, found: Found, cluster: str) -> dict[str, t.Any]:
    """The variables with which the playbook site adopts the host's cluster. Empty unless there is exactly one."""
    own = wanted.server
    foreign = [
        server for server in found.servers
        if server.name and server.pid and not server.unused and server.data_dir not in wanted.neighbours
    ]  # fmt: skip
    if own is None or any(server.config_dir in found.claimed for server in found.servers):
        return {}
    foreign = [server for server in foreign if server.config_dir == own.config_dir] or foreign
    if len(foreign) != 1:
        return {}
    [server] = foreign
    if not (PLAIN_PATH.fullmatch(server.name + server.data_dir) and server.name.split("/")[0].isdecimal()):
        return {}
    version, name = server.name.split("/")
    same = server.config_dir == own.config_dir
    differing = {
        "resilience_postgresql_version": (int(version), own.config_dir.split("/")[-2] != version),
        "resilience_postgresql_cluster_name": (name, own.config_dir.split("/")[-1] != name),
        "resilience_postgresql_port": (server.port, server.port != own.port),
        "resilience_postgresql_data_directory": (
            server.data_dir, server.data_dir != (own.data_dir if same else f"/var/lib/postgresql/{server.name}"),
        ),
    }  # fmt: skip
    return {"resilience_adopt": cluster, **{key: value for key, (value, differs) in differing.items() if differs}}


def told(host: str, found: t.Sequence[Finding]) -> tuple[str, str, str | None]:
    """The error for one host, the next steps in words, and the command if one command is enough."""
    steps = dict.fromkeys(one.next_step + (f": {one.next_shell}" if one.next_shell else "") for one in found)
    shell = found[0].next_shell or None if len(steps) == 1 else None
    evidence = "; ".join(one.evidence for one in found)
    if all(one.kind == "renamed" for one in found):
        return f"{host} already runs {evidence}", "; ".join(steps), shell
    foreign = "services or files that this collection did not create, and that its roles would disturb or replace"
    return (
        f"{host} has {foreign}: {evidence}",
        "; ".join(steps), shell,
    )  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Propose an inventory from what the hosts have answered the playbook init. Pure.

The lines of an answer:

    ours                                    this collection has set up the host
    login <user>                            the user that Ansible has logged in as
    own <IP address>                        the address from which it reaches other networks
    finds <host> <IP address>               its resolver knows another host, or itself, by the inventory's name
    cluster <version> <name> <port> <status> <owner> <data directory> <log>      a line of pg_lsclusters
    patroni <file>                          the configuration of a Patroni that runs
"""

from __future__ import annotations

import ipaddress
import re
import typing as t
from collections.abc import Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import ETCD_HOSTS

Answers = Mapping[str, Sequence[str]]
#: Ansible would run a template that a host has put into the inventory.
PLAIN: t.Final = re.compile(r"[\w./:@,+ -]*")


class Proposal(t.NamedTuple):
    problems: list[str]
    #: The primary is the first one.
    members: list[str]
    #: Hosts that the others cannot find by name, with their IP address.
    addresses: dict[str, str]
    engine: str
    user: str
    #: The variables that describe the PostgreSQL which already runs; empty if none does.
    adopted: dict[str, t.Any]


class Server(t.NamedTuple):
    version: str
    name: str
    port: str
    status: str
    owner: str
    data: str


def propose(answers: Answers) -> Proposal:
    servers = {host: [Server(*words[:6]) for words in _said(lines, "cluster")] for host, lines in answers.items()}
    primaries = [
        host for host, found in servers.items() if any(one.status in ("online", "online,patroni") for one in found)
    ]
    first = next((one for host in [*primaries, *answers] for one in servers[host]), None)
    patroni = next((words[0] for lines in answers.values() for words in _said(lines, "patroni")), "")
    automatic = patroni or (first is None and len(answers) >= ETCD_HOSTS)
    return Proposal(
        problems=list(_problems(answers, servers)),
        members=list(dict.fromkeys([*primaries, *answers])),
        addresses={
            host: words[0]
            for host, lines in answers.items()
            for words in _said(lines, "own")
            if not _is_found(host, answers)
        },
        engine="patroni" if automatic else "manual",
        user=next((words[0] for lines in answers.values() for words in _said(lines, "login")), "root"),
        adopted=_adopted(first, patroni) if first else {},
    )


def _said(lines: Sequence[str], word: str) -> list[list[str]]:
    return [words[1:] for words in map(str.split, lines) if words[:1] == [word] and words[1:]]


def _is_found(name: str, answers: Answers) -> bool:
    """Debian often gives a host's own name the address 127.0.1.1, at which no other host reaches its services."""
    found = [[words[1] for words in _said(lines, "finds") if words[0] == name] for lines in answers.values()]
    return all(one and not ipaddress.ip_address(one[0]).is_loopback for one in found)


def _adopted(server: Server, patroni: str) -> dict[str, t.Any]:
    return {
        "resilience_postgresql_version": int(server.version),
        "resilience_postgresql_cluster_name": server.name,
        "resilience_postgresql_port": int(server.port),
        "resilience_postgresql_data_directory": server.data,
        **({"resilience_patroni_config": patroni} if patroni else {}),
    }


def _problems(answers: Answers, servers: Mapping[str, Sequence[Server]]) -> Iterator[str]:
    for host, lines in answers.items():
        if "ours" in lines:
            yield (
                f"{host} is already set up, and new secrets would not open its backups. Use the inventory and the vault"
                " file of that setup, or their second copy"
            )
        if not all(PLAIN.fullmatch(" ".join(line.split()[:7])) for line in lines):
            yield f"{host} has named a path, a user or a cluster with unusual characters. Write its inventory by hand"
        if len(servers[host]) > 1:
            yield f"{host} has several PostgreSQL clusters. Write its inventory as docs/how-to/adoption.md shows"
        if not _is_found(host, answers) and not _said(lines, "own"):
            yield f"Not every host finds {host} by this name, and it has no default route. Add the name to DNS"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which roles log in to PostgreSQL, and from where. Pure."""

from __future__ import annotations

import re
import typing as t
from collections.abc import Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import (
    TURNS,
    Host,
    Layout,
    login_role,
)

#: A role as the module postgresql_accounts takes it.
Account = dict[str, t.Any]


class Source(t.TypedDict):
    """Another host of the cluster, and what pg_hba.conf must allow it."""

    host: str
    addresses: list[str]
    #: Roles that log in through this gateway.
    clients: list[str]
    rewinds: bool
    replicates: bool
    looks: bool


def sources(layout: Layout, member: Host, users: Mapping[str, Sequence[Account]], seen: Sequence[str]) -> list[Source]:
    """The other hosts, and a gateway on this one. If the member cannot resolve an address, pg_hba.conf gets the name.

    :param users: gateway_users of each gateway.
    :param seen: the member's answer, with lines "address <name> <IP address>".
    """
    resolved = [line.split()[1:] for line in seen if line.startswith("address ")]
    probe, receiving = member["settings"]["resilience_probe_user"], [one["host"] for one in layout["receivers"]]

    def addresses(host: Host) -> list[str]:
        # A host's own name may lead to another one of its addresses than its connections come from.
        if host["name"] == member["name"]:
            return ["samehost"]
        return [_network(one) for one in [ip for its, ip in resolved if its == host["address"]] or [host["address"]]]

    return [
        {
            "host": name,
            "addresses": addresses(host),
            "clients": [probe, *(user["name"] for user in users[name])] if name in users else [],
            "rewinds": name in layout["members"],
            "replicates": name in layout["members"] or name in receiving,
            "looks": name in (*layout["observers"], *layout["deputies"], *layout["backup_hosts"]),
        }
        for name, host in sorted(layout["hosts"].items())
        if name != member["name"] or name in users
    ]


def locked_out(member: Host, admitted: Sequence[Source], seen: Sequence[str], *, adopted: bool) -> Iterator[str]:
    """Connected clients that the new pg_hba.conf would refuse, each as "<role> from <address>".

    :param seen: the member's answer. "own <addresses>" are its own. "client <address> <role>" has no line of the site,
        and "refused <address> <role>" has one that refuses it.
    :param adopted: the operator's lines follow ours, and still admit the clients without a line.
    """
    own = {address for line in seen if line.startswith("own ") for address in line.split()[1:]}
    ours = {_base(login) for login in member["logins"].values()}
    for line in seen:
        if not line.startswith(("refused ",) if adopted else ("refused ", "client ")):
            continue
        kind, address, role = line.split(" ", 2)
        hosts = [source for source in admitted if _network(address) in source["addresses"]]
        known = set(ours) if hosts or address in own else set()
        if kind == "client":
            known |= {name for source in hosts for name in source["clients"]} | ({role} if address in own else set())
        if known.isdisjoint({role, _base(role)}):
            yield f"{role} from {address}"


def turns(accounts: Sequence[Account]) -> dict[str, t.Any]:
    """The login roles of accounts whose password has a second or later generation.

    :param accounts: each has name, and may have password_generation, password and replication.
    :return: ``present``, the roles to log in as; ``former``, those that the same programs may have used before;
        ``replaced_by``, the present name for each former one.
    """
    present: list[dict[str, t.Any]] = [
        {"name": login_role(one["name"], generation), "acts_as": one["name"], "password": one["password"]}
        | ({"replication": True} if one.get("replication") else {})
        for one in accounts
        if (generation := int(one.get("password_generation", 1))) > 1
    ]
    former = [
        {"name": role["acts_as"] + turn, "login": "refused"} | ({"acts_as": role["acts_as"]} if turn else {})
        for role in present
        for turn in ("", *sorted(TURNS))
        if role["acts_as"] + turn != role["name"]
    ]
    now = {role["acts_as"]: role["name"] for role in present}
    replaced_by = {role["name"]: now[role.get("acts_as", role["name"])] for role in former}
    return {"present": present, "former": former, "replaced_by": replaced_by}


def _base(role: str) -> str:
    return re.sub(f"({'|'.join(TURNS)})$", "", role)


def _network(address: str) -> str:
    return f"{address}/128" if ":" in address else f"{address}/32" if re.fullmatch("[0-9.]+", address) else address

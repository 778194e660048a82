# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a layout survives, what it does not, and which addition helps most. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.layout_rules import Layout

#: With fewer members, Patroni's etcd needs a host of its own.
MEMBERS_FOR_PATRONI: t.Final = 3


class Loss(t.NamedTuple):
    what: str
    #: How the cluster survives it. Empty if it does not.
    by: str = ""
    #: What would let the cluster survive it.
    addition: str = ""


def lines(layout: Layout) -> list[str]:
    """What the design allows, for the end of the playbook site. Only a drill proves it."""
    losses = list(_losses(layout))
    survived, fatal = [one for one in losses if one.by], [one for one in losses if not one.by]
    addition = next((one.addition for one in losses if one.addition), "")
    admitted = "" if layout["gateways"] else " (only from the networks in postgresql_peer_networks)"
    return [
        f"Applications connect to {layout['name']} with: {connection(layout)}{admitted}",
        f"By its layout, it survives: {'; '.join(f'{one.what} ({one.by})' for one in survived)}.",
        *([f"It does not survive: {'; '.join(one.what for one in fatal)}."] if fatal else []),
        *([f"The addition that helps most: {addition}."] if addition else []),
    ]


def connection(layout: Layout) -> str:
    """libpq's words for a client."""
    if layout["virtual_address"]:
        return f"host={layout['virtual_address']} port={layout['entrances'][0]['port']}"
    hosts, ports = (",".join(str(one[key]) for one in layout["entrances"]) for key in ("address", "port"))
    finds_primary = not layout["gateways"] and len(layout["members"]) > 1
    # Without a timeout, a client waits for minutes for a first host that is lost.
    patience = " connect_timeout=2" * (len(layout["entrances"]) > 1)
    return f"host={hosts} port={ports}{patience}{' target_session_attrs=primary' * finds_primary}"


def _losses(layout: Layout) -> Iterator[Loss]:
    """The most likely loss comes first."""
    yield Loss("a mistake in the data", "playbooks restore and restore_table")
    if all(one["type"] in ("host", "posix") for one in layout["repositories"]):
        yield Loss("the loss of all disks", addition="a bucket in pgbackrest_repositories")
    else:
        yield Loss("the loss of all hosts", "playbook restore, without the commits that were not archived yet")
    yield from _of_primary(layout)
    if len(layout["gateways"]) == 1:
        yield Loss(
            "the loss of the gateway (clients cannot connect)", addition="a second host in the group of gateways"
        )
    if len(layout["repos"]) == 1:
        yield Loss("the loss of the only repository (all backups are gone)", addition="a second repository")
    if len({layout["hosts"][name]["region"] for name in layout["members"]}) == 1:
        yield Loss("the loss of the region (that needs a restore)", addition="a member in a second region")
    elif layout["engine"] == "patroni" and not layout["patroni_region"]:
        yield Loss("the loss of a region", "Patroni fails over, with every acknowledged commit")
    else:
        yield Loss("the loss of a region", "playbook failover, without the last commits")


def _of_primary(layout: Layout) -> Iterator[Loss]:
    first = layout["hosts"][layout["members"][0]]
    commits = "with every acknowledged commit" if first["quorum"]["needed"] else "without the last commits"
    if len(layout["members"]) == 1:
        yield Loss(f"the loss of {first['name']} (that needs a restore)", addition="a second member, as a standby")
    elif layout["engine"] == "patroni":
        yield Loss("the loss of the primary", f"Patroni fails over, {commits}")
    else:
        third = "a third member and " * (len(layout["members"]) < MEMBERS_FOR_PATRONI)
        yield Loss("the loss of the primary", f"playbook failover, {commits}")
        yield Loss(
            "the loss of the primary while no person is on call", addition=f"{third}resilience_ha_engine: patroni"
        )
    if layout["engine"] == "manual" and 0 < first["quorum"]["needed"] == len(first["quorum"]["confirmers"]):
        yield Loss("the loss of a synchronous standby (commits are blocked)")

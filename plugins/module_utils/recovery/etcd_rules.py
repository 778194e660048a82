# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide how the runbook etcd_lost starts etcd, and which Patroni may then take the leader lock.

An empty etcd does not say which member has all commits, and the first Patroni that finds no better member takes the
lock. That is safe only if all of them know each other. Otherwise, Patroni runs on the leader alone.
"""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field


@dataclass(frozen=True)
class Plan:
    """``anew``: an empty etcd begins. Before that, Patroni is ``stopped`` on these members; after it, ``restarted``."""

    said: str
    anew: bool = True
    is_refused: bool = False
    stopped: list[str] = field(default_factory=list)
    restarted: list[str] = field(default_factory=list)


def plan(
    hosts: t.Mapping[str, t.Collection[str]],
    *,
    members: t.Sequence[str],
    cluster: t.Mapping[str, t.Any],
    informed: t.Collection[str],
    chosen: str = "",
) -> Plan:
    """Plan the start of etcd. The filter ``etcd_plan`` documents the arguments."""
    with_data = [name for name, found in hosts.items() if "data" in found]
    where = f"The data of etcd are on {', '.join(with_data) or 'no host'}."
    if any("replaced" in found for found in hosts.values()):
        # Patroni may not have logged in to that etcd, so its data prove nothing.
        where = "An earlier run did not end."
    elif 2 * len(with_data) > len(hosts):
        return Plan(f"{where} etcd starts with them.", anew=False)

    said, primary = f"{where} An empty etcd begins, and Patroni fills it.", cluster["primary"]
    silent = [name for name in members if name not in informed]
    if not silent and all(one["code"] != "two_primaries" for one in cluster["hazards"]):
        # The primary comes first, because it stops if it has neither etcd nor the answer of each member.
        return Plan(said, restarted=sorted(members, key=lambda name: name != primary))

    if not primary and chosen not in members:
        doubt = f", and Patroni or PostgreSQL does not answer on {', '.join(silent)}" if silent else ""
        harm = "With an empty etcd, Patroni could promote a member that lacks acknowledged commits"
        return Plan(f"The cluster does not have one primary{doubt}. {harm}", is_refused=True)
    leader = primary or chosen
    loss = "" if primary else f" Acknowledged commits that {leader} lacks are lost."
    return Plan(
        f"{said} Until the playbook rejoin, only {leader} runs.{loss}",
        stopped=[one["name"] for one in cluster["members"] if one["ssh_answers"] and one["name"] != leader],
        restarted=[leader],
    )

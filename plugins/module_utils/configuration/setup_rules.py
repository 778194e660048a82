# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which roles have something to do: a host as it is now, compared with the record of its last setup. Pure."""

from __future__ import annotations

import json
import re
import typing as t
from collections.abc import Collection, Mapping

#: By the name of each thing that a role sets up, its state. None: it is not well, whatever the record says.
State = Mapping[str, str | None]

#: Roles that use the work of another role on other hosts. Old versions of PgBouncer have a list of PostgreSQL's roles.
FOLLOWERS: t.Final = {"postgresql": ("gateway", "observer"), "pgbackrest": ("backup",)}
#: A drop-in for a unit that the collection writes as a whole.
DROP_IN: t.Final = re.compile(r"/\S+/(?:resilience-|pgbackrest)\S*\.d/\S+")


def differences(recorded: Mapping[str, State], now: Mapping[str, State]) -> dict[str, list[str]]:
    """For each role that must run, the things that differ."""
    found = {
        role: _differing(recorded[role], state) if role in recorded else ["no record"] for role, state in now.items()
    }
    return {role: things for role, things in found.items() if things}


def left_over(recorded: Mapping[str, State]) -> list[str]:
    """What the record accepts although no role repairs it. Each run names it."""
    states = {thing: state or "" for role in recorded.values() for thing, state in role.items()}
    units = " ".join(state for thing, state in states.items() if thing.endswith((".service", ".socket", ".timer")))
    return [
        *(f"the check '{name}' does not pass" for name in json.loads(states.get("backups") or "[]")),
        *(f"{path} overrides a unit of the collection" for path in dict.fromkeys(DROP_IN.findall(units))),
    ]


def hosts_by_role(roles: Mapping[str, Collection[str]], due: Mapping[str, Collection[str]]) -> dict[str, list[str]]:
    """The hosts on which each role runs. A role that is due on one host runs on all: its hosts ask each other.

    :param roles: the roles of each host of one cluster.
    :param due: the roles that differ on each host.
    """
    wanted = {role for those in due.values() for role in those}
    wanted |= {follower for role in wanted for follower in FOLLOWERS.get(role, ())}
    found = {role: [host for host, its in roles.items() if role in its] for role in sorted(wanted)}
    return {role: hosts for role, hosts in found.items() if hosts}


def _differing(recorded: State, now: State) -> list[str]:
    return [thing for thing in {**recorded, **now} if now.get(thing) is None or now[thing] != recorded.get(thing)]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the member that is restored from a repository, and the members that are built after it. Pure."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError

#: What an earlier run left on a member. With ``REQUIRED``, the member holds WAL of pg_receivewal that no recovery has
#: replayed. With ``BEGUN``, the member's data come from a restore of the same type.
REQUIRED: t.Final = "required"
BEGUN: t.Final = "begun"
#: Members that run.
ANSWERING: t.Final = ("primary", "standby")
#: Members that are stopped or silent.
AWAY: t.Final = ("refused", "unseen")


@dataclass(frozen=True)
class Site:
    """The inventory's regions. ``members`` holds the region of each member; ``repository`` is the repository host's."""

    members: t.Mapping[str, str]
    repository: str


@dataclass(frozen=True)
class Asked:
    """What the user asked for. An empty text stands for an option that was not given."""

    member: str = ""
    #: Whether recovery replays all WAL, pg_receivewal's included.
    newest: bool = True
    lost_region: str = ""
    accept_loss: str = ""


@dataclass(frozen=True)
class Plan:
    """``member`` is restored first, then the other ``members`` are built from the same backup.

    ``given_up``: the members of the lost region, as the module cluster_info returns them.
    ``removed``: other members that the observer still knows, but the inventory does not.
    ``without_repository``: whether the repository host is lost with the region.
    """

    member: str
    members: list[str]
    given_up: list[dict[str, t.Any]]
    removed: list[str]
    without_repository: bool

    def as_dict(self) -> dict[str, t.Any]:
        return dict(self.__dict__)


def plan(cluster: t.Mapping[str, t.Any], site: Site, asked: Asked, earlier: t.Mapping[str, t.Container[str]]) -> Plan:
    """Plan a restore of the whole cluster.

    :param cluster: the result of the module cluster_info.
    :param earlier: by member, what an earlier run left there. It matters only if the cluster has no primary.
    :raises InputError: the region or the member does not fit the cluster.
    :raises RefusedError: the region is not lost, its loss is not accepted, acknowledged rows would be lost, or a member
        outside the inventory runs.
    """
    lost = asked.lost_region
    members = [name for name, region in site.members.items() if not lost or region != lost]
    without_repository = bool(lost) and site.repository == lost
    given_up = _given_up(cluster, members, asked, without_repository) if lost else []
    removed = _removed(cluster, members + [one["name"] for one in given_up])
    left = {} if cluster["primary"] else {name: earlier.get(name, ()) for name in members}
    required = [name for name, marks in left.items() if REQUIRED in marks]
    begun = [name for name, marks in left.items() if BEGUN in marks]
    member = asked.member or cluster["primary"] or (required + begun + members)[0]
    if member not in members:
        raise InputError(
            f"{member} cannot be restored: it is not a member" + (f" outside the lost region {lost}" if lost else ""),
            given=f"resilience_restore_member={member}",
            possible=", ".join(members),
            next_variables={"resilience_restore_member": None},
        )
    if required and member not in required and asked.newest and not without_repository:
        raise RefusedError(
            f"if {member} is restored first, acknowledged rows are lost: an earlier restore copied the WAL with these"
            f" rows to {', '.join(required)}, and to no other member",
            next_step=f"run the same command again without resilience_restore_member: it restores {required[0]} first",
            next_variables={"resilience_restore_member": None},
        )
    return Plan(member, members, given_up, removed, without_repository)


def _removed(cluster: t.Mapping[str, t.Any], handled: t.Container[str]) -> list[str]:
    """:raises RefusedError: one of these members runs, so clients could go on using its data."""
    removed = [one for one in cluster["members"] if one["name"] not in handled]
    if running := [one["name"] for one in removed if one["standing"] not in AWAY or one.get("login_refused")]:
        raise RefusedError(
            f"PostgreSQL runs on {' and '.join(running)}, but a restore can only stop the members of the inventory",
            next_step=f"add {' and '.join(running)} to the inventory again, or stop and mask PostgreSQL there; then run"
            " the same command again",
            next_variables={},
        )
    return [one["name"] for one in removed]


def _given_up(
    cluster: t.Mapping[str, t.Any], members: t.Sequence[str], asked: Asked, without_repository: bool
) -> list[dict[str, t.Any]]:
    """The members of the lost region.

    :raises InputError: the cluster cannot be restored without this region.
    :raises RefusedError: the region answers, or its loss is not accepted.
    """
    lost, seen = asked.lost_region, cluster["members"]
    given_up = [dict(member) for member in seen if str(member["region"]) == lost]
    if not given_up:
        raise InputError(
            f"no member of the cluster is in region {lost}",
            possible=", ".join(dict.fromkeys(str(member["region"]) for member in seen)),
            next_step="correct resilience_lost_region",
        )
    if not members:
        raise InputError(
            f"all members are in region {lost}, so the cluster cannot be restored without this region",
            next_step="replace the hosts of this region, then run this command again without resilience_lost_region",
            next_variables={"resilience_lost_region": None},
        )
    present = [member["name"] for member in given_up if member["standing"] in ANSWERING]
    if present:
        raise RefusedError(
            f"region {lost} is not lost: {', '.join(present)} {'answers' if len(present) == 1 else 'answer'}",
            next_variables={"resilience_lost_region": None},
        )
    if not asked.accept_loss:
        raise RefusedError(
            f"a restore without region {lost} loses all transactions that had not reached"
            f" {'the object store' if without_repository else 'the repository host'}",
            next_step=f"wait for region {lost}; if it does not return in time, accept the loss with"
            " -e resilience_accept_loss=<reason>",
            next_variables={"resilience_accept_loss": f"region {lost} does not answer"},
        )
    return given_up

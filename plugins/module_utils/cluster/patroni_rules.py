# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out whether Patroni, if it manages the cluster, is able to fail over. Pure."""

from __future__ import annotations

import json
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Hazard
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

#: Patroni's roles for members that confirm commits.
CONFIRMS = ("sync_standby", "quorum_standby")
#: The shared configuration has this key while a change is on trial: the token of the run. Patroni ignores it.
TRIAL: t.Final = "fraiseql_resilience_trial"
#: The tags of a member that Patroni neither promotes nor waits for.
RESERVE: t.Final = ("nofailover", "nosync")
#: This tag says that the collection has set those because of the member's region, and may lift them.
REMOTE: t.Final = "remote_region"


class Key(t.NamedTuple):
    value: str
    #: etcd's revision of its last change. The renewal of a lease is no change.
    revision: int


@dataclass(frozen=True)
class Keys:
    """A cluster's keys in etcd at one moment, by their names below its prefix."""

    found: t.Mapping[str, Key]

    def revision(self, name: str) -> int:
        """0 for a missing key, as in etcd."""
        return self.found[name].revision if name in self.found else 0

    def json(self, name: str) -> dict[str, t.Any]:
        """Empty for a missing key, and for one that Patroni has emptied."""
        try:
            return dict(json.loads(self.found[name].value))
        except (KeyError, TypeError, ValueError):
            return {}

    def without(self, name: str) -> Keys:
        return Keys({other: key for other, key in self.found.items() if other != name})

    @property
    def leader(self) -> str | None:
        return self.found["leader"].value if "leader" in self.found else None

    @property
    def members(self) -> list[str]:
        return sorted(name.removeprefix("members/") for name in self.found if name.startswith("members/"))

    @property
    def confirmers(self) -> list[str]:
        """The synchronous standbys of the present leader. Patroni lists only those that have its acknowledged WAL."""
        sync = self.json("sync")
        names = {name.strip().lower() for name in (sync.get("sync_standby") or "").split(",")}
        return [name for name in self.members if name.lower() in names and sync.get("leader") == self.leader]


@dataclass(frozen=True)
class Engine:
    """The cluster as Patroni sees it. ``members``: by name, each with role, state and tags."""

    seen: bool
    version: str = ""
    paused: bool = False
    synchronous: bool = False
    members: t.Mapping[str, t.Mapping[str, t.Any]] = field(default_factory=dict)

    @property
    def leader(self) -> str | None:
        """The member that holds the leader lock, if there is one."""
        return next((name for name, one in self.members.items() if one["role"] == "leader"), None)

    @property
    def heirs(self) -> list[str]:
        """The members that Patroni may make or keep the primary without a person."""
        return [
            name
            for name, one in self.members.items()
            if not one["tags"].get("nofailover") and (one["role"] in (*CONFIRMS, "leader") or not self.synchronous)
        ]

    def as_dict(self) -> dict[str, t.Any]:
        return {**self.__dict__, "leader": self.leader, "heirs": self.heirs}


def hazards(engine: Engine | None, primary: str | None, members: t.Collection[str]) -> list[Hazard]:
    """Problems of Patroni. Empty if Patroni does not manage the cluster.

    :param primary: the member that accepts writes, according to PostgreSQL.
    :param members: the members that Patroni should manage.
    """
    if engine is None:
        return []
    if not engine.seen:
        said = "Patroni answers on no member, or does not know the cluster"
        return [Hazard("patroni_unseen", Verdict.UNKNOWN, said)]
    return list(_of(engine, primary, members))


def _of(engine: Engine, primary: str | None, members: t.Collection[str]) -> t.Iterator[Hazard]:
    if engine.paused:
        yield Hazard("patroni_paused", Verdict.FAILED, "Patroni is paused, so it does not fail over")
    if engine.leader is None:
        yield Hazard("patroni_no_leader", Verdict.FAILED, "no member holds Patroni's leader lock")
    elif primary is not None and engine.leader != primary:
        yield Hazard(
            "patroni_leader_differs",
            Verdict.FAILED,
            f"{primary} accepts writes, but {engine.leader} holds the leader lock",
            primary,
        )
    for name in sorted(set(members) - set(engine.members)):
        yield Hazard("patroni_member_missing", Verdict.FAILED, f"Patroni does not know {name}", name)
    if engine.synchronous and not any(one["role"] in CONFIRMS for one in engine.members.values()):
        yield Hazard(
            "patroni_unconfirmed", Verdict.FAILED,
            "Patroni switched synchronous replication off: only the primary has new commits",
        )  # fmt: skip


def etcd_hazards(hosts: t.Sized, problems: t.Collection[str]) -> list[Hazard]:
    """A hazard if the hosts with ``problems`` leave etcd without a majority."""
    said = f"etcd has no majority, because it is not healthy on {', '.join(problems)}. Patroni cannot fail over"
    return [Hazard("patroni_etcd_lost", Verdict.FAILED, said)] if problems and 2 * len(problems) >= len(hosts) else []


def ineligible(
    engine: t.Mapping[str, t.Any] | None, names: t.Iterable[str], elsewhere: t.Collection[str] = ()
) -> dict[str, str]:
    """The members that Patroni does not accept as the target of a switchover, each with the reason.

    :param engine: as the module cluster_info returns it.
    :param elsewhere: members of another region that a person has chosen. These need not be synchronous standbys.
    """
    if engine is None:
        return {}
    found = {}
    for name in names:
        one = engine["members"].get(name)
        if one is None:
            found[name] = "Patroni does not know this member"
        elif name in elsewhere and one["tags"].get(REMOTE) in ("excluded", "admitted"):
            continue
        elif one["tags"].get("nofailover"):
            found[name] = "Patroni's tag nofailover forbids its promotion"
        elif engine["synchronous"] and one["role"] not in CONFIRMS and name not in elsewhere:
            found[name] = f"Patroni lists it as {one['role']}, not as a synchronous standby"
    return found

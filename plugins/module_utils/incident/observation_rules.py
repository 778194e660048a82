# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turn one look at the cluster into facts, and find out which member is the primary. Pure.

Three components come from no health agent. ``agent``: whether the agent answers. ``host``: whether the agent or SSH
answers. ``power``: what the fence agent reports about a member whose agent is gone. ``host`` and ``power`` only explain
other problems. They are no problem themselves, because an observer may have no access to SSH.
"""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

Record = Mapping[str, t.Any]

AGENT, HOST, POWER = "agent", "host", "power"
#: Components that no health agent reports.
OF_HOSTS = (AGENT, HOST, POWER)
PRIMARY, STANDBY, MEMBER, GATEWAY, OBSERVER = "primary", "standby", "member", "gateway", "observer"
APPLICATION = "application"
PASS, WARN, FAIL, UNKNOWN, GONE = "pass", "warn", "fail", "unknown", "gone"
#: Status of a component that fails because of another component. It is no cause, and its own state is unknown.
INHERITED = "inherited"
#: Standings by which cluster_info reports a primary. A stalled primary cannot commit.
_LEADS = ("primary", "stalled")
_READABLE = {PASS: "is well", WARN: "warns", FAIL: "fails", UNKNOWN: "is unknown", GONE: "gives no answer"}


@dataclass(frozen=True)
class Fact:
    """One fact: a component on a host, a hazard, or an alert that fires.

    ``status``: of the component, or the severity of the alert. ``measures``: those of the component that do not pass.
    """

    source: str
    name: str
    host: str
    status: str
    reason: str
    measures: frozenset[str] = frozenset()

    @property
    def wrong(self) -> bool:
        if self.source != "component":
            return True
        return self.name not in (HOST, POWER) and self.status not in (PASS, INHERITED)

    def __str__(self) -> str:
        if self.source == "hazard":
            return self.reason
        if self.source == "alert":
            return f"alert {self.name} fires" + (f": {self.reason}" if self.reason else "")
        return f"{self.name} at {self.host} {_READABLE.get(self.status, self.status)}: {self.reason}"


@dataclass(frozen=True)
class Observation:
    """The result of one look.

    ``kinds``: the kinds of each host. ``suspects``: members that may be the primary, if no primary was seen. ``dark``:
    hosts without details about their components. ``unseen``: what could not be checked, as text.
    """

    facts: tuple[Fact, ...]
    kinds: Mapping[str, frozenset[str]]
    suspects: frozenset[str]
    dark: frozenset[str]
    cluster_seen: bool
    primary_seen: bool
    members: int
    streaming: int
    engine: str | None
    alerts_seen: bool
    unseen: tuple[str, ...]
    blind: bool
    #: The observer is not set up, for example because its host is new.
    needs_site: bool = False
    #: A primary runs, but its fence mark keeps clients away.
    primary_fenced: bool = False

    @property
    def wrong(self) -> list[Fact]:
        return [fact for fact in self.facts if fact.wrong]

    @property
    def undecided(self) -> bool:
        """Whether a check of a component ended as unknown."""
        return any(fact.status == UNKNOWN for fact in self.wrong if fact.source == "component")

    def at(self, kind: str) -> list[str]:
        """Return the hosts of a kind. Empty: all hosts."""
        return [host for host, kinds in self.kinds.items() if not kind or kind in kinds]


def observed(seen: Record, kinds: Mapping[str, t.Collection[str]], power: Mapping[str, bool]) -> Observation:
    """Build the observation from one look.

    :param seen: the result of ``signs_facts.look``.
    :param kinds: the host's kinds in the inventory: member, gateway, observer, repository.
    :param power: by member, whether its host is on. Only members whose fence agent has answered.
    """
    cluster, agents = seen["cluster"], seen["agents"]
    leads, suspects = _leading(seen, kinds)
    dark = frozenset(name for name, one in agents.items() if one["components"] is None)
    members = cluster["members"] if cluster else []
    alerts = seen["alerts"]
    return Observation(
        facts=tuple(_facts(seen, kinds, power)),
        kinds={host: _kinds(host, kinds[host], leads, suspects) for host in kinds},
        suspects=suspects if len(suspects) > 1 else frozenset(),
        dark=dark,
        cluster_seen=cluster is not None,
        primary_seen=any(one["standing"] == "primary" for one in members),
        primary_fenced=any(((agents.get(host) or {}).get("reading") or {}).get("fenced") for host in leads),
        members=sum(MEMBER in one for one in kinds.values()),
        streaming=sum(one["standing"] == "standby" and one["receiving_from"] is not None for one in members),
        engine=cluster["engine"] if cluster else None,
        alerts_seen=alerts is not None,
        unseen=tuple(_unseen(seen)),
        blind=not any(one["answered"] for one in agents.values())
        and all(one["standing"] == "unseen" for one in members)
        and alerts is None,
        needs_site=seen.get("cluster_playbook") == "site",
    )


def _leading(seen: Record, kinds: Mapping[str, t.Collection[str]]) -> tuple[frozenset[str], frozenset[str]]:
    """Return the primaries. If there is none, return the members that are not known to be standbys instead."""
    standing = {one["name"]: one["standing"] for one in (seen["cluster"] or {"members": []})["members"]}
    leads, follows = set(), set()
    for host in (host for host, one in kinds.items() if MEMBER in one):
        reading = (seen["agents"].get(host) or {}).get("reading") or {}
        recovers = reading.get("in_recovery")
        if standing.get(host) in _LEADS or (recovers is False and not reading.get("fenced")):
            leads.add(host)
        elif standing.get(host) == "standby" or recovers is not None:
            follows.add(host)
    if leads:
        return frozenset(leads), frozenset()
    return frozenset(), frozenset(host for host, one in kinds.items() if MEMBER in one and host not in follows)


def _kinds(
    host: str, given: t.Collection[str], leads: t.Collection[str], suspects: t.Collection[str]
) -> frozenset[str]:
    if MEMBER not in given:
        return frozenset(given)
    found = set(given)
    if host in leads or host in suspects:
        found.add(PRIMARY)
    if host not in leads and (host not in suspects or len(suspects) > 1):
        found.add(STANDBY)
    return frozenset(found)


def _facts(seen: Record, hosts: Mapping[str, t.Collection[str]], power: Mapping[str, bool]) -> Iterator[Fact]:
    for host, one in seen["agents"].items():
        yield Fact("component", AGENT, host, PASS if one["answered"] else GONE, one["reason"])
        for name, component in (one["components"] or {}).items():
            yield _component(name, host, component)
    yield from _hosts(seen, hosts)
    for host, on in power.items():
        yield Fact("component", POWER, host, PASS if on else FAIL, f"its fence agent says {'on' if on else 'off'}")
    for one in (seen["cluster"] or {"hazards": []})["hazards"]:
        about = one["member"] if one["member"] in hosts else ""
        yield Fact("hazard", one["code"], about, one["verdict"], one["detail"])
    for one in seen["alerts"] or ():
        yield Fact("alert", one["name"], one["instance"], one["severity"], one["summary"])


def _hosts(seen: Record, kinds: Mapping[str, t.Collection[str]]) -> Iterator[Fact]:
    """Yield whether each host answers. If SSH is closed to this observer everywhere, its silence proves nothing."""
    there = {host for host, one in seen["agents"].items() if one["answered"]}
    # An observer always reaches its own SSH.
    others = [host for host in there if OBSERVER not in kinds[host] and host in seen["hosts"]]
    closed = bool(others) and not any(seen["hosts"][host]["answered"] for host in others)
    for host, one in seen["hosts"].items():
        if one["answered"] or host in there:
            yield Fact("component", HOST, host, PASS, one["reason"] if one["answered"] else "its agent answers")
        elif not closed:
            yield Fact("component", HOST, host, GONE, one["reason"])


def _component(name: str, host: str, told: Record) -> Fact:
    """Use the component's own status. A fault that comes from another component is marked as inherited."""
    status = told["own"]
    if told["fault"] == INHERITED and status != PASS:
        status = INHERITED
    return Fact("component", name, host, status, told["reason"], frozenset(told["measures"]))


def _unseen(seen: Record) -> Iterator[str]:
    for host, one in seen["agents"].items():
        if one["answered"] and one["components"] is None:
            yield f"the agent of {host} shows this observer no details"
    if seen["cluster"] is None:
        yield f"the observer could not query the members: {seen['cluster_reason']}"
    if seen["alerts"] is None and seen["alerts_reason"]:
        yield f"the observer could not query Prometheus: {seen['alerts_reason']}"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the signs of each runbook with what was observed, and rank the runbooks. Pure.

    score = present / (present + absent + unseen / 2 + unexplained / 4)

``present``, ``absent`` and ``unseen`` are sums of weights: of the runbook's signs, and of its alerts that fire.
``unexplained`` counts other problems. The score is 0 if the runbook explains no problem.
"""

from __future__ import annotations

import enum
import re
import typing as t
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.observation_rules import (
    AGENT,
    APPLICATION,
    FAIL,
    GATEWAY,
    GONE,
    HOST,
    MEMBER,
    OBSERVER,
    PASS,
    POWER,
    PRIMARY,
    STANDBY,
    UNKNOWN,
    Fact,
    Observation,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import filling
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook, Sign

#: A runbook is recognised if it ranks first with a higher score than this, in consecutive looks.
THRESHOLD = 0.5
#: Minimum seconds between the first and the last of these looks. Shorter problems match no runbook.
APART = 1.0
_UNSEEN, _UNEXPLAINED = 0.5, 0.25
#: Weight of an alert that fires, and weight lost if a runbook is for another engine.
_ALERT, _ENGINE = 2, 2
#: Hazards that can be seen, or ruled out, without a primary.
_WITHOUT_PRIMARY = re.compile(r"two_primaries|primary_replaced|no_primary|member_\w+|system_id_mismatch|patroni_\w+")
#: Hazards that block commits.
_STOPS = re.compile(r"two_primaries|no_primary|no_synchronous_standby|member_\w+")
#: Hazards without a runbook that rejoin repairs, or for which it prints the command.
_REJOIN_HELPS = re.compile(r"standby_not_streaming|patroni_(paused|no_leader|member_missing)")

#: Parameters of runbooks that hold one host, and the kind of that host. Empty: any kind.
_KIND_OF: t.Final = {"PRIMARY": PRIMARY, "MEMBER": MEMBER, "APPLICATION": APPLICATION, "HOST": ""}

#: Consequences of a failed host, by its kind: components with their kind of host, and hazards. None is a cause.
_FOLLOWS: t.Final[dict[str, frozenset[tuple[str, str]]]] = {
    PRIMARY: frozenset({
        ("heartbeat", OBSERVER), ("primaries", OBSERVER), ("login", PRIMARY), ("login", GATEWAY), ("haproxy", GATEWAY),
        ("pgbouncer", GATEWAY), ("heartbeat_seen", MEMBER), ("replication", STANDBY), ("postgresql", STANDBY),
        ("no_primary", ""), ("application_readiness", APPLICATION),
    }),
    GATEWAY: frozenset({("heartbeat", OBSERVER), ("heartbeat_seen", MEMBER), ("login", GATEWAY),
                        ("application_readiness", APPLICATION)}),
    STANDBY: frozenset({("slots", PRIMARY), ("replication", PRIMARY), ("primaries", OBSERVER),
                        ("standby_not_streaming", "")}),
}  # fmt: skip


class State(enum.Enum):
    THERE = "there"
    ABSENT = "absent"
    UNSEEN = "unseen"


@dataclass(frozen=True)
class Compared:
    """A sign, its state, and the facts that show it."""

    sign: Sign
    state: State
    facts: tuple[Fact, ...] = ()


@dataclass(frozen=True)
class Match:
    """How well a runbook fits. ``weight``: of its present signs; ``hosts``: where its signs show a problem."""

    book: Runbook
    score: float
    weight: float
    speaks_for: tuple[str, ...]
    speaks_against: tuple[str, ...]
    not_seen: tuple[str, ...]
    alerts: tuple[str, ...]
    unexplained: tuple[str, ...]
    hosts: frozenset[str] = frozenset()

    def as_dict(self) -> dict[str, t.Any]:
        return {
            "runbook": self.book.id,
            "title": self.book.title,
            "severity": self.book.severity,
            "severity_rule": self.book.severity_rule,
            "score": round(self.score, 2),
            "signs_for": list(self.speaks_for),
            "signs_against": list(self.speaks_against),
            "signs_unseen": list(self.not_seen),
            "alerts": list(self.alerts),
            "unexplained": list(self.unexplained),
        }


def ranked(books: Iterable[Runbook], seen: Observation) -> list[Match]:
    """Return the runbooks with a score, best first. A blind observation matches no runbook."""
    if seen.blind:
        return []
    found = [one for one in (match(book, seen) for book in books) if one.score > 0]
    return sorted(found, key=lambda one: (-round(one.score, 6), -one.weight, one.book.severity, one.book.id))


def match(book: Runbook, seen: Observation) -> Match:
    signs = [compared(sign, seen) for sign in book.signs]
    alerts = [fact for fact in seen.facts if fact.source == "alert" and fact.name in book.alerts]
    named = sorted({fact.name for fact in alerts})
    there = [one for one in signs if one.state is State.THERE]
    shown = {fact for one in there for fact in one.facts} | set(alerts)
    left = [fact for fact in seen.wrong if fact not in _explained(book, shown, seen)]
    other_engine = seen.engine is not None and seen.engine not in book.engines
    weights = {state: sum(one.sign.weight for one in signs if one.state is state) for state in State}
    weight = weights[State.THERE] + _ALERT * len(named)
    lost = (
        weights[State.ABSENT]
        + _ENGINE * other_engine
        + _UNSEEN * weights[State.UNSEEN]
        + _UNEXPLAINED * len({(fact.source, fact.name) for fact in left})
    )
    against = [_missing(one.sign, seen) for one in signs if one.state is State.ABSENT]
    against += [f"this runbook is for the engine {' or '.join(book.engines)}"] if other_engine else []
    return Match(
        book=book,
        score=weight / (weight + lost) if any(fact.wrong for fact in shown) else 0.0,
        weight=weight,
        speaks_for=tuple(str(fact) for one in there for fact in one.facts),
        speaks_against=tuple(against),
        not_seen=tuple(_wanted(one.sign) for one in signs if one.state is State.UNSEEN),
        alerts=tuple(named),
        unexplained=tuple(map(str, left)),
        hosts=frozenset(fact.host for fact in shown if fact.wrong and fact.host in seen.kinds),
    )


def parameters(found: Match, seen: Observation) -> dict[str, str]:
    """Return the hosts that the runbook's steps ask for. Of several hosts, the first; but no primary is guessed."""
    given = {}
    for name in sorted(_asked(found.book)):
        hosts = [host for host in seen.at(_KIND_OF[name]) if name == "PRIMARY" or host in found.hosts]
        if len(hosts) > 1:
            # A fault of a standby also shows on the primary.
            hosts = [host for host in hosts if PRIMARY not in seen.kinds[host]]
        if hosts:
            given[name] = min(hosts)
    return given


def _asked(book: Runbook) -> set[str]:
    return set().union(*map(filling.reads, book.steps)).intersection(_KIND_OF)


def next_playbook(found: Sequence[Match], seen: Observation) -> str | None:
    """Return ``runbook`` if the first match is likely and can run. Otherwise, the playbook that helps, if one does."""
    hazards = {fact.name: fact.status for fact in seen.facts if fact.source == "hazard"}
    # A killed restore leaves this state, and rejoin prints its command.
    if seen.primary_fenced and not seen.streaming:
        return "rejoin"
    # The runbook split_brain would ask which member gives way. rejoin knows that, and prints the whole command.
    if "primary_replaced" in hazards and "two_primaries" not in hazards:
        return "rejoin"
    # Patroni has no runbook for a stopped primary, so the one for stopped standbys would rank first.
    can_elect = seen.engine == "patroni" and "patroni_etcd_lost" not in hazards
    if can_elect and seen.suspects and hazards.get("no_primary") == "failed":
        return "failover"
    if found and found[0].score > THRESHOLD:
        book = found[0].book
        if seen.engine in (None, *book.engines) and not (seen.suspects and "PRIMARY" in _asked(book)):
            return "runbook"
    if seen.needs_site:
        return "site"
    # With several suspects or none, or with Patroni, failover promotes no member. It says how to go on.
    unclear = seen.suspects or not seen.at(PRIMARY) or seen.engine == "patroni"
    if "no_primary" in hazards and unclear and not seen.blind:
        return "failover"
    return "rejoin" if any(_REJOIN_HELPS.fullmatch(name) for name in hazards) else None


# One sign -------------------------------------------------------------------------------------------------------------


def compared(sign: Sign, seen: Observation) -> Compared:
    if sign.any:
        return _any_of(sign, [compared(one, seen) for one in sign.any])
    return _hazard(sign, seen) if sign.hazard else _component(sign, seen)


def _any_of(sign: Sign, found: Sequence[Compared]) -> Compared:
    for state in (State.THERE, State.UNSEEN):
        facts = [one for one in found if one.state is state]
        if facts:
            return Compared(sign, state, tuple(fact for one in facts for fact in one.facts))
    return Compared(sign, State.ABSENT)


def _hazard(sign: Sign, seen: Observation) -> Compared:
    facts = [fact for fact in seen.facts if fact.source == "hazard" and fact.name == sign.hazard]
    if len(facts) >= (2 if sign.hosts else 1):
        return Compared(sign, State.THERE, tuple(facts))
    looked = seen.cluster_seen and (seen.primary_seen or _WITHOUT_PRIMARY.fullmatch(sign.hazard))
    return Compared(sign, State.ABSENT if looked else State.UNSEEN)


def _component(sign: Sign, seen: Observation) -> Compared:
    told = {fact.host: fact for fact in seen.facts if fact.source == "component" and fact.name == sign.component}
    hosts = seen.at(sign.at)
    if sign.component == HOST and sign.at in (GATEWAY, OBSERVER):
        # A lost member is a sign for the runbooks of members, whatever else its host runs.
        hosts = [host for host in hosts if MEMBER not in seen.kinds[host]]
    shown = [host for host in hosts if host in told and told[host].status in sign.states and _by(sign, told[host])]
    untold = [host for host in hosts if host not in told and _may_have(sign.component, host, seen)]
    asked = [host for host in hosts if host in told or host in untold]
    needed = {"several": 2, "all": max(1, _count(sign, asked, seen))}.get(sign.hosts, 1)
    if _count(sign, shown, seen) >= needed:
        return Compared(sign, State.THERE, tuple(told[host] for host in shown))
    might = _count(sign, [*shown, *untold], seen) >= needed
    return Compared(sign, State.UNSEEN if might else State.ABSENT)


def _may_have(component: str, host: str, seen: Observation) -> bool:
    """Whether the host may have this component without a report. Power is only asked for if the agent is gone."""
    if component == POWER:
        return any((fact.name, fact.host, fact.status) == (AGENT, host, GONE) for fact in seen.facts)
    return component == HOST or (component != AGENT and host in seen.dark)


def _count(sign: Sign, hosts: Sequence[str], seen: Observation) -> int:
    """Count the hosts. One of the suspects is the primary, so it does not count as a standby."""
    suspects = len(seen.suspects.intersection(hosts)) if sign.at == STANDBY else 0
    return len(hosts) - (1 if suspects else 0)


def _by(sign: Sign, fact: Fact) -> bool:
    return not sign.measure or sign.measure in fact.measures


# In words -------------------------------------------------------------------------------------------------------------


def _wanted(sign: Sign) -> str:
    if sign.any:
        return " or ".join(map(_wanted, sign.any))
    if sign.hazard:
        return f"hazard {sign.hazard}"
    place = {"several": f"several {sign.at or 'host'}s", "all": f"every {sign.at or 'host'}"}.get(
        sign.hosts, sign.at or "any host"
    )
    return f"{sign.component} at {place}: {' or '.join(sign.states)}" + (
        f" by measure {sign.measure}" if sign.measure else ""
    )


def _missing(sign: Sign, seen: Observation) -> str:
    """Describe the absent sign, and the state that was found instead."""
    told = [fact for fact in seen.facts if fact.source == "component" and fact.name == sign.component]
    there = [f"{fact.host} {fact.status}" for fact in told if fact.host in seen.at(sign.at)]
    return f"expected {_wanted(sign)}" + (f"; found {', '.join(there)}" if there else "")


# Explained problems ---------------------------------------------------------------------------------------------------


def _explained(book: Runbook, shown: set[Fact], seen: Observation) -> set[Fact]:
    """Return the problems that a runbook explains: its signs, problems of hosts that are down, and consequences."""
    # Without etcd, Patroni starts and promotes no member. So no other repair can come first.
    if any(fact.name == "patroni_etcd_lost" for fact in shown):
        return set(seen.wrong)
    gone = {fact.host for fact in shown if _tells_gone(fact)}
    about = {fact for fact in seen.wrong if fact.host in gone and (fact.name == AGENT or fact.source == "hazard")}
    follows = set().union(*(_FOLLOWS.get(kind, frozenset()) for kind in _failing(shown | about, seen)))
    return (
        shown
        | about
        | {
            fact
            for fact in seen.wrong
            if (fact.source == "component" and fact.name in book.components)
            or any(_is(fact, name, kind, seen) for name, kind in follows)
        }
    )


def _tells_gone(fact: Fact) -> bool:
    """Whether the fact means that the host is down. Power is only checked if the agent is gone."""
    if fact.source != "component":
        return False
    return fact.name == POWER or (fact.name in (AGENT, HOST, "postgresql") and fact.status != PASS)


def _failing(shown: Iterable[Fact], seen: Observation) -> Iterator[str]:
    """Return the kinds of the hosts that fail. Warnings do not count."""
    for fact in shown:
        if fact.source == "hazard" and _STOPS.fullmatch(fact.name):
            yield from seen.kinds[fact.host] if fact.host else (PRIMARY,)
        elif fact.source == "component" and fact.wrong and fact.status in (FAIL, UNKNOWN, GONE):
            yield from seen.kinds.get(fact.host, ())


def _is(fact: Fact, name: str, kind: str, seen: Observation) -> bool:
    return fact.name == name and (not kind or kind in seen.kinds.get(fact.host, ()))


# Several looks --------------------------------------------------------------------------------------------------------


class Recognition:
    """Decides whether the same runbook has ranked first for long enough."""

    def __init__(self) -> None:
        self._first = ""
        self._since = 0.0

    def told(self, found: Sequence[Match], moment: float) -> bool:
        """Add one look. Returns whether the runbook is recognised now.

        :param moment: start of this look, on a monotonic clock.
        """
        first = found[0].book.id if found and found[0].score > THRESHOLD else ""
        if first != self._first:
            self._first, self._since = first, moment
            return False
        return bool(first) and moment - self._since >= APART


def verdict(seen: Observation, *, recognised: bool) -> str:
    """``passed`` if a runbook is recognised, or if everything was seen and has no problem."""
    if recognised:
        return "passed"
    return "unknown" if seen.blind or seen.unseen or seen.wrong else "passed"


def left_to_people(books: Iterable[Runbook], seen: Observation) -> list[str]:
    """Return the runbooks that no sign and no alert can show. A person has to notice these incidents."""
    return sorted(book.id for book in books if not book.signs and not (book.alerts and seen.alerts_seen))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compute the severity from client impact, data at risk, redundancy left, and the error budget. Pure.

    sev1    transactions fail, or data is being lost
    sev2    one more failure would cause that
    sev3    there is a problem, but neither of these effects

Unknown facts do not lower the severity. If it is unknown whether transactions commit, that counts as a problem.
"""

from __future__ import annotations

import typing as t
from collections.abc import Iterator
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.observation_rules import (
    AGENT,
    APPLICATION,
    FAIL,
    GATEWAY,
    GONE,
    HOST,
    INHERITED,
    OBSERVER,
    PASS,
    UNKNOWN,
    WARN,
    Observation,
)

SEV1, SEV2, SEV3 = LEVELS = ("sev1", "sev2", "sev3")
#: Burn rates of the error budget, as multiples of the allowed rate. The alerts on the budget use the same values.
BURNS = ((14.4, SEV1), (6.0, SEV2), (1.0, SEV3))
#: Hazards and components with a severity of their own. All others are sev3.
_HAZARDS = {
    "two_primaries": (SEV1, "writes to one of the two primaries will be lost"),
    "primary_replaced": (SEV1, "clients read old data, and the newest commits are at risk"),
    "no_primary": (SEV1, "clients cannot write"),
    "no_synchronous_standby": (SEV1, "commits are blocked, and only the primary has their data"),
    "system_id_mismatch": (SEV1, "members hold different data"),
    "archiver_failing": (SEV2, "WAL that is not archived is lost if the members are lost"),
    "commits_unprotected": (SEV2, "acknowledged commits can be lost"),
    "commits_unconfirmed": (SEV2, "new commits are lost if the primary is lost"),
    "patroni_unconfirmed": (SEV2, "new commits are lost if the primary is lost"),
    "patroni_etcd_lost": (SEV2, "a lost primary would not be replaced"),
}
_COMPONENTS = {
    "checksums": (SEV1, "stored data are damaged"),
    "storage": (SEV1, "stored data cannot be read"),
    "archiving": (SEV2, "WAL that is not archived is lost if the members are lost"),
}

Reason = tuple[str, str]


@dataclass(frozen=True)
class Severity:
    """``level`` is None if there is no problem. ``computed``: the level without a person's decision."""

    level: str | None
    computed: str | None
    reasons: tuple[str, ...]
    given: str | None = None
    given_reason: str = ""

    def as_dict(self) -> dict[str, t.Any]:
        return {
            "severity": self.level,
            "severity_computed": self.computed,
            "severity_given": self.given,
            "severity_given_reason": self.given_reason,
            "severity_reasons": list(self.reasons),
        }


def computed(seen: Observation, budget_burn: float | None = None) -> Severity:
    """Return the worst severity of all problems.

    :param budget_burn: burn rate of the error budget, as a multiple of the allowed rate. None: unknown.
    """
    by_facts = [*_users(seen), *_application(seen), *_data(seen), *_redundancy(seen)]
    found = sorted([*by_facts, *_budget(budget_burn), *_alerts(seen)])
    if not found and seen.wrong:
        found = [(SEV3, f"there is a problem without a known effect on users or data: {seen.wrong[0]}")]
    level = found[0][0] if found else None
    return Severity(level, level, tuple(f"{one}: {said}" for one, said in dict.fromkeys(found)))


def decided(by_facts: Severity, given: str | None, reason: str) -> Severity:
    """Apply a person's decision. Raising the severity needs no reason.

    :raises InputError: the severity would be lowered, and there is no reason.
    """
    if not given:
        return by_facts
    lower = by_facts.computed is not None and LEVELS.index(given) > LEVELS.index(by_facts.computed)
    if lower and not reason.strip():
        raise InputError(
            f"a severity below {by_facts.computed} needs a reason. The facts say: {'; '.join(by_facts.reasons)}",
            given=f"severity={given}",
            possible=f"{by_facts.computed} or worse; or a reason (severity_reason, resilience_severity_reason)",
            next_step="remove resilience_severity, or also set resilience_severity_reason",
            next_variables={"resilience_severity": None},
        )
    said = f"{given}, set by a person" + (f": {reason.strip()}" if reason.strip() else "")
    return Severity(given, by_facts.computed, (said, *by_facts.reasons), given, reason.strip())


def _users(seen: Observation) -> Iterator[Reason]:
    """Yield reasons from the observers' heartbeats: do transactions commit?"""
    told = [fact for fact in seen.facts if (fact.source, fact.name) == ("component", "heartbeat")]
    fail = [fact for fact in told if fact.status == FAIL]
    serve = [fact for fact in told if fact.status in (PASS, WARN)]
    if fail and serve:
        yield SEV2, f"transactions commit from some places and not from others: {fail[0]}"
    elif fail:
        yield SEV1, f"no transaction commits: {fail[0]}"
    elif any(fact.status == WARN for fact in serve):
        yield SEV3, f"transactions commit slowly: {serve[0]}"
    elif not serve and (seen.blind or any(_tells_nothing(host, seen) for host in seen.at(OBSERVER))):
        less = " through the gateway; the primary takes them" if seen.primary_seen else ""
        yield SEV3 if seen.primary_seen else SEV2, f"it is unknown whether transactions commit{less}"


def _application(seen: Observation) -> Iterator[Reason]:
    """Yield a reason if the application is not ready, or if its host or an external service does not answer."""
    told = {(fact.name, fact.host): fact.status for fact in seen.facts if fact.source == "component"}
    hosts, signs = seen.at(APPLICATION), (("application_readiness", FAIL), (HOST, GONE))
    down = [host for host in hosts if any(told.get((name, host)) == status for name, status in signs)]
    if down and len(down) == len(hosts):
        yield SEV1, f"the application is not ready on any host: {', '.join(down)}"
    elif down:
        left = f"{len(hosts) - len(down)} of {len(hosts)} hosts are left"
        yield SEV2, f"the application is not ready on {', '.join(down)}; {left}"
    if cut_off := [host for host in hosts if told.get(("application_dependencies", host)) == FAIL]:
        yield SEV2, f"an external service does not answer the application on {', '.join(cut_off)}"


def _tells_nothing(host: str, seen: Observation) -> bool:
    """Whether this observer may have a heartbeat whose result is unknown."""
    blank = {fact.host for fact in seen.facts if fact.name == "heartbeat" and fact.status in (UNKNOWN, INHERITED)}
    return host in seen.dark or host in blank


def _data(seen: Observation) -> Iterator[Reason]:
    for fact in seen.facts:
        if fact.source == "hazard" and fact.name in _HAZARDS and fact.status != "unknown":
            level, why = _HAZARDS[fact.name]
            yield level, f"{why}: {fact}"
        elif fact.source == "component" and fact.name in _COMPONENTS and fact.status == FAIL:
            level, why = _COMPONENTS[fact.name]
            yield level, f"{why}: {fact}"


def _redundancy(seen: Observation) -> Iterator[Reason]:
    """Yield reasons from missing redundancy. Without redundancy, one more failure is an outage or a data loss."""
    wanted = seen.members - 1
    if seen.primary_seen and wanted and not seen.streaming:
        yield SEV2, "no redundancy is left: no standby receives WAL"
    elif seen.primary_seen and seen.streaming < wanted:
        yield SEV3, f"{seen.streaming} of {wanted} standbys receive WAL"
    gateways = seen.at(GATEWAY)
    left = [
        host for host in gateways if (AGENT, PASS) in {(one.name, one.status) for one in seen.facts if one.host == host}
    ]
    if len(gateways) > 1 and len(left) == 1:
        yield SEV2, f"no redundancy is left: of {len(gateways)} gateways only {left[0]} answers"


def _budget(burn: float | None) -> Iterator[Reason]:
    for limit, level in BURNS:
        if burn is not None and burn >= limit:
            yield level, f"outages use the error budget {burn:g} times as fast as the objective allows"
            return


def _alerts(seen: Observation) -> Iterator[Reason]:
    """Yield the severities that alerts carry in their labels."""
    for fact in seen.facts:
        if fact.source == "alert" and fact.status in LEVELS:
            yield fact.status, str(fact)

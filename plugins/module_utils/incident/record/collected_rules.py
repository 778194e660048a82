# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What monitoring and operations recorded during an incident, as events of its timeline. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records_rules as records
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.period import Period
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.silence_rules import Silence
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import availability_rules as availability
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.availability_rules import Outage, State

#: Sources of events in the timeline.
CLIENTS, ALERT, ACKNOWLEDGEMENT, OPERATION, APPROVAL, CHANGE, PERSON, RESPONSE = (
    "clients", "alert", "acknowledgement", "operation", "approval", "change", "person", "response",
)  # fmt: skip
#: Operations that change the configuration and recover nothing.
CHANGES = frozenset(
    {"configure", "rotate_certificates", "rotate_passwords", "rotate_repository_key", "retire_repository_key"}
)
#: The phases that an operation marks, for people.
PHASES: t.Final = {
    "fault": "a fault was injected", "detected": "the fault was detected", "decided": "the new primary was chosen",
    "fenced": "the old primary was fenced", "promote_asked": "the promotion was requested",
    "writable": "the new primary accepts writes", "redundancy_back": "redundancy is back",
    "archiving_back": "archiving is back", "new_backup": "a new backup is complete",
}  # fmt: skip
#: Seconds before the opening of an incident in which its fault may have begun, unless a person said when.
BEFORE = 1800.0
#: Seconds by which an outage may end before its incident is opened, and by which an alert may precede the outage.
JUST_BEFORE = 60.0
#: Prometheus returns at most 11,000 values for each alert.
MOST_VALUES = 10_000
#: Seconds between two values. The rules are evaluated every 5 s.
SHORTEST_STEP = 5


def seconds(text: str) -> float:
    """Seconds since 1970 of a time in ISO 8601; 0 without one."""
    return records.moment({"at": text}, "at") or 0.0


def period(incident: Incident, now: float) -> Period:
    """The time from which the sources are needed: a fault is often older than its incident."""
    opened = seconds(incident.opened_at)
    begin = seconds(incident.began) if incident.began else opened - BEFORE
    return Period("incident", min(begin, opened), max(seconds(incident.closed_at) or now, opened + 1))


@dataclass(frozen=True)
class Event:
    """``occurred`` and ``recorded``: when it happened, and when the source wrote it down. Both are ISO 8601 in UTC.

    They are equal for collected events: a program notes the time when it sees an event, and keeps no second time.
    """

    occurred: str
    recorded: str
    source: str
    text: str
    by: str = ""

    def as_dict(self) -> dict[str, str]:
        return {
            "kind": self.source, "occurred_at": self.occurred, "recorded_at": self.recorded, "text": self.text,
            "by": self.by,
        }  # fmt: skip


@dataclass(frozen=True)
class Alert:
    """``end``: None while the alert fires. Times are seconds since 1970."""

    name: str
    severity: str
    instance: str
    begin: float
    end: float | None

    def __str__(self) -> str:
        return f"{self.name}{f' for {self.instance}' if self.instance else ''}"


# clients --------------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Felt:
    """What the observers' test transactions show. ``now``: the state at the end of the period."""

    outages: tuple[Outage, ...]
    now: State
    #: Seconds without a record.
    unknown: float

    @property
    def served(self) -> bool:
        return self.now is State.UP

    @property
    def known(self) -> bool:
        return self.now is not State.UNKNOWN


def felt(places: Mapping[str, t.Any], period: Period) -> Felt:
    """Judge the records of all observers, as the availability report does.

    :param places: the lines of module availability_record, by observer.
    """
    seen = [availability.stretches(availability.spans(lines, period)[0], period) for lines in places.values()]
    found = availability.merged(seen)
    if not found:
        return Felt((), State.UNKNOWN, period.seconds)
    unknown = sum(one.seconds for one in found if one.state is State.UNKNOWN)
    return Felt(tuple(availability.outages(found, ())), found[-1].state, unknown)


def of_fault(
    incident: Incident, found: Felt | None, alerts: Sequence[Alert]
) -> tuple[Sequence[Outage], Sequence[Alert]]:
    """The outages and alerts that belong to the incident's fault. Other faults may be older, or may last meanwhile."""
    outages: Sequence[Outage] = found.outages if found else ()
    joined = {alert["name"] for entry in incident.entries for alert in entry.get("alerts", ())}
    # An alert that fires before and after the whole period is about another fault.
    first = period(incident, 0.0).begin + 1
    alerts = [one for one in alerts if one.name in joined or one.begin > first or one.end is not None]
    if incident.began:
        return outages, alerts
    opened = seconds(incident.opened_at)
    # An incident is often opened when its outage is already over.
    outages = [one for one in outages if one.stretch.end > opened - JUST_BEFORE] or outages[-1:]
    if outages:
        return outages, [one for one in alerts if one.begin > outages[0].stretch.begin - JUST_BEFORE]
    return outages, [one for one in alerts if one.name in joined] or alerts


def clients_can_write(found: Felt | None) -> Check:
    now = found.now if found else State.UNKNOWN
    verdict = {State.UP: Verdict.PASSED, State.DOWN: Verdict.FAILED, State.UNKNOWN: Verdict.UNKNOWN}[now]
    said = {
        State.UP: "the last test transaction was committed",
        State.DOWN: "the last test transaction failed",
        State.UNKNOWN: "no observer has a current record of test transactions",
    }[now]
    return Check("clients_can_write", verdict, said)


def of_clients(found: Felt, until: float) -> Iterator[Event]:
    for outage in found.outages:
        begin, end = instant(outage.stretch.begin), instant(outage.stretch.end)
        why = f": {outage.stretch.reason}" if outage.stretch.reason else ""
        yield Event(begin, begin, CLIENTS, f"Test transactions begin to fail{why}")
        if outage.stretch.end < until:
            yield Event(end, end, CLIENTS, f"Clients can write again, after {outage.stretch.seconds:.1f} s")


# alerts ---------------------------------------------------------------------------------------------------------------


def step(period: Period) -> int:
    """Seconds between two values, so that Prometheus accepts the query for this period."""
    return max(SHORTEST_STEP, int(period.seconds / MOST_VALUES) + 1)


def alerts(answers: Iterable[t.Any], cluster: str, period: Period) -> list[Alert]:
    """The alerts in Prometheus' answers to a range query for ``ALERTS``. Two observers report the same alert once."""
    found: list[Alert] = []
    for answer in answers:
        for series in answer["data"]["result"]:
            if series["metric"].get("cluster", cluster) == cluster:
                found += _fired(series, period)
    joined: list[Alert] = []
    for one in sorted(found, key=lambda one: (one.name, one.instance, one.begin)):
        last = joined[-1] if joined else None
        same = last and (last.name, last.instance) == (one.name, one.instance)
        if last and same and (last.end is None or one.begin <= last.end):
            end = None if last.end is None or one.end is None else max(last.end, one.end)
            joined[-1] = replace(last, end=end)
        else:
            joined.append(one)
    return sorted(joined, key=lambda one: one.begin)


def _fired(series: Mapping[str, t.Any], period: Period) -> Iterator[Alert]:
    apart, labels = step(period), series["metric"]
    times = [float(moment) for moment, _value in series["values"]]
    begins = [
        at for at, before in zip(times, [None, *times], strict=False) if before is None or at - before > 1.5 * apart
    ]
    for number, begin in enumerate(begins):
        after = begins[number + 1] if number + 1 < len(begins) else None
        last = max(at for at in times if after is None or at < after)
        end = None if after is None and period.end - last <= 1.5 * apart else last + apart
        yield Alert(labels["alertname"], labels.get("severity", ""), labels.get("instance", ""), begin, end)


def of_alerts(found: Iterable[Alert]) -> Iterator[Event]:
    for one in found:
        begin = instant(one.begin)
        yield Event(begin, begin, ALERT, f"{one} fires{f' ({one.severity})' if one.severity else ''}")
        if one.end is not None:
            yield Event(instant(one.end), instant(one.end), ALERT, f"{one} has ended")


def silences(answers: Iterable[t.Any], cluster: str, period: Period) -> list[Silence]:
    """The silences that began in this period and can hide an alert of the cluster. They are acknowledgements."""
    found = {told["id"]: Silence.found(told) for answer in answers for told in answer}
    return sorted(
        (
            one
            for one in found.values()
            if period.begin <= one.starts <= period.end
            and all(matcher.takes(cluster) for matcher in one.matchers if matcher.name == "cluster")
        ),
        key=lambda one: one.starts,
    )


def of_silences(found: Iterable[Silence]) -> Iterator[Event]:
    for one in found:
        what = ", ".join(f"{matcher.name}={matcher.value}" for matcher in sorted(one.matchers))
        at = instant(one.starts)
        yield Event(at, at, ACKNOWLEDGEMENT, f"Alert acknowledged ({what}): {one.comment}", one.author)


# operations -----------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Operation:
    """The evidence of an operation. ``verdict``: empty if the operation was interrupted."""

    folder: str
    events: tuple[Mapping[str, t.Any], ...]
    verdict: str

    @property
    def name(self) -> str:
        return str(self.events[0]["operation"])

    @property
    def scenario(self) -> str:
        return str(self.events[0].get("scenario") or "")

    def touches(self, period: Period) -> bool:
        times = [records.moment(event, "utc") for event in self.events]
        known = [at for at in times if at is not None]
        return bool(known) and known[0] <= period.end and known[-1] >= period.begin


def of_operations(found: Sequence[Operation]) -> Iterator[Event]:
    for one in found:
        source = CHANGE if one.name in CHANGES else OPERATION
        title = f"{one.name}{f' {one.scenario}' if one.scenario else ''}"
        by = str((one.events[0].get("operator") or {}).get("user") or "")
        for event in one.events:
            said = _said(event, title, one)
            if said is not None:
                kind, text, person = said
                yield Event(event["utc"], event["utc"], kind or source, text, person or by)


def _said(event: Mapping[str, t.Any], title: str, one: Operation) -> tuple[str, str, str] | None:
    kind = event["kind"]
    if kind == "opened":
        return "", f"{title} begins ({one.folder})", ""
    if kind == "sealed":
        return "", f"{title} has ended: {one.verdict or 'unknown'}", ""
    if kind == "mark":
        phase, detail = PHASES.get(event["mark"], event["mark"]), event.get("detail")
        return "", f"{title}: {phase}{f' ({detail})' if detail else ''}", ""
    if kind == "approval":
        approval = event.get("approval") or {}
        how = "Started without approval" if approval.get("kind") == "break_glass" else "Approved"
        return APPROVAL, f"{how}: {title}", str(approval.get("approver") or "")
    if kind == "failure":
        return "", f"{title}: a task failed on {event.get('host')}: {event.get('task')}", ""
    return None

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the playbook incident prints: the incident, messages that can be copied, and the next commands."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import (
    duty_rules,
    incident_rules,
    message_rules,
    review_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident

#: Builds the command of the playbook incident with these variables.
Command = t.Callable[..., str]

AUDIENCES: t.Final = {
    message_rules.COLLEAGUES: "colleagues",
    message_rules.CUSTOMERS: "customers",
    message_rules.EXECUTIVES: "executives",
    message_rules.MEDIA: "the media",
    message_rules.ALL_CLEAR: "colleagues and customers (all-clear)",
}


def overview(found: Sequence[Incident], cluster: str, now: float, command: Command) -> list[str]:
    """The open incidents, or what the closed ones took."""
    there = [one for one in found if one.is_open]
    lines = [line for one in there for line in _incident(one, now)]
    if there:
        progress = {"resilience_incident_mode": "noted", "resilience_incident_progress": "what is being done"}
        lines += _next("Write the next message", command(**_id(there[0]), **progress))
        return [*lines, *_next("Add a note", command(**_id(there[0]), **_noted("what happened")))]
    lines = [f"{cluster}: no incident is open."]
    for name, (seconds, number) in review_rules.typical(found).items():
        lines.append(f"  until {name}: {review_rules.span(seconds)} (median of {number}, without drills)")
    example = {"resilience_severity": "sev1", "resilience_incident_summary": "what is broken"}
    return [*lines, *_next("Open an incident", command(resilience_incident_mode="opened", **example))]


def recorded(
    incident: Incident, done: str, ready: Mapping[str, str], held: Mapping[str, str], command: Command, *, check: bool
) -> list[str]:
    """The result of opening an incident or of adding a note."""
    lines = [f"{incident}", f"  {'It would be' if check else 'It is'} {done}. {_people(incident)}"]
    lines += _messages(ready, held)
    if message_rules.CUSTOMERS in held and not incident.impact:
        lines += _next(
            "Say what customers notice, for the message to them",
            command(
                **_id(incident), resilience_incident_mode="noted", resilience_incident_impact="what customers notice"
            ),
        )
    return [
        *lines,
        *_next("Close the incident after the repair", command(**_id(incident), resilience_incident_mode="closed")),
    ]


def closed(
    incident: Incident,
    moments: Mapping[str, review_rules.Moment],
    path: str,
    ready: Mapping[str, str],
    held: Mapping[str, str],
    command: Command,
    *,
    check: bool,
) -> list[str]:
    """The result of closing an incident."""
    lines = [f"{incident}", "  It would be closed." if check else f"  It is closed. Review: {path}/review.md"]
    for name, seconds in review_rules.durations(moments).items():
        after = "at an unknown time" if seconds is None else f"after {review_rules.span(seconds)}"
        lines.append(f"  {name} {after}: {moments[name].why}")
    lines += _messages(ready, held)
    if held and moments["mitigated"].at is None:
        lines += _next(
            "Say when clients could work again",
            command(
                **_id(incident), resilience_incident_mode="closed", resilience_incident_reached="mitigated",
                resilience_incident_at="03:12",
            ),
        )  # fmt: skip
    return lines


def duties(incident: Incident, laws: t.Collection[str], now: float, command: Command) -> list[str]:
    """The reports to authorities, as long as one of them is not sent."""
    found = duty_rules.deadlines(incident.entries, laws)
    waiting = [one.duty.id for one in found if one.sent is None]
    if not waiting or (incident.drill and not incident.is_open):
        return []
    lines = ["", f"{message_rules.DRILL if incident.drill else ''}Reports about {incident.id}:"]
    for one in found:
        sent = f"sent at {incident_rules.minute(one.sent.isoformat())}" if one.sent else "not sent"
        late = ", LATE" if (one.sent.timestamp() if one.sent else now) > one.due.timestamp() else ""
        lines.append(f"  {one.duty}: due by {incident_rules.minute(one.due.isoformat())}, {sent}{late}")
    state = "noted" if incident.is_open else "closed"
    record = command(**_id(incident), resilience_incident_mode=state, resilience_incident_reported=waiting[0])
    return [*lines, f"  {duty_rules.CAUTION}", *_next("Record a report after you have sent it", record)]


def called(call: str, done: bool) -> list[str]:
    """What happens because one person is alone at sev1."""
    if done:
        return ["", f"{call}. Alertmanager escalates the alert IncidentNeedsHelp."]
    return ["", f"{call}. Alertmanager did not notify a second person. Next: call one yourself."]


def _incident(incident: Incident, now: float) -> Iterator[str]:
    yield f"{incident}"
    yield f"  Open since {incident_rules.minute(incident.opened_at)}. {_people(incident)}"
    if incident.link:
        yield f"  Channel: {incident.link}"
    due = moment({"at": incident.next_update}, "at")
    if due is not None:
        late = " This message is late." if due < now else ""
        yield f"  Next message due by {message_rules.readable(incident.next_update)}.{late}"
    for entry in [one for one in incident.entries if one["kind"] in ("note", "found")][-5:]:
        yield f"  {entry['occurred_at'][11:16]} {entry['by']}: {entry['text']}"


def _people(incident: Incident) -> str:
    held = {title: incident.roles[role] for role, title in incident_rules.TITLES.items() if role in incident.roles}
    return " ".join(f"{title.capitalize()}: {person}." for title, person in held.items())


def _messages(ready: Mapping[str, str], held: Mapping[str, str]) -> Iterator[str]:
    for audience, text in ready.items():
        yield from ("", f"Message to {AUDIENCES[audience]}:", "", *(f"  {line}" for line in text.splitlines()))
    for audience, why in held.items():
        yield from ("", f"The message to {AUDIENCES[audience]} cannot be sent yet: {why}.")


def _next(what: str, command: str) -> list[str]:
    return ["", f"{what}:", f"  {command}"]


def _id(incident: Incident) -> dict[str, str]:
    return {"resilience_incident": incident.id}


def _noted(text: str) -> dict[str, str]:
    return {"resilience_incident_mode": "noted", "resilience_incident_note": text}

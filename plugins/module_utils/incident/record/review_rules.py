# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The review of an incident: its timeline, its times, what detected it, and the open actions. Pure."""

from __future__ import annotations

import statistics
import typing as t
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import collected_rules as collected
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import incident_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.collected_rules import (
    Alert,
    Event,
    Felt,
    Operation,
    seconds,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import (
    TITLES,
    Incident,
    minute,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.journal_rules import (
    Entry,
    chained_lines,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.silence_rules import Silence

#: The moments of an incident that its times lead to, in order.
MOMENTS = ("detected", "acknowledged", "mitigated", "resolved")
#: Transactions that fail for this many seconds must fire an alert.
FELT_ALERT, FELT_SECONDS = "TransactionsFail", 20.0


@dataclass(frozen=True)
class Sources:
    """What was collected about an incident. None: the source could not be read, or the site does not have it."""

    felt: Felt | None = None
    alerts: Sequence[Alert] | None = None
    silences: Sequence[Silence] = ()
    operations: Sequence[Operation] = ()
    #: For each runbook that was followed, the alerts that should lead to it.
    expected: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: What could not be read, as messages.
    problems: Sequence[str] = ()


# timeline -------------------------------------------------------------------------------------------------------------


def timeline(incident: Incident, sources: Sources, until: float) -> list[Event]:
    """All events in the order in which they happened."""
    # Prometheus knows more about the alerts than the journal.
    found = [*_of_journal(incident, with_alerts=sources.alerts is None), *collected.of_silences(sources.silences)]
    found += collected.of_operations(sources.operations)
    if sources.felt is not None:
        found += collected.of_clients(sources.felt, until)
    found += collected.of_alerts(sources.alerts or ())
    return sorted(found, key=lambda event: (seconds(event.occurred), seconds(event.recorded)))


def _of_journal(incident: Incident, *, with_alerts: bool) -> t.Iterator[Event]:
    for entry in incident.entries:
        if entry["kind"] == "alerts" and not with_alerts:
            continue
        title = TITLES.get(entry.get("role", ""), "")
        text = _TEXTS.get(entry["kind"], "{kind}").format_map({"title": title, **entry})
        if entry["kind"] == "severity" and entry.get("reason"):
            text += f": {entry['reason']}"
        source = collected.RESPONSE if entry["by"].startswith(incident_rules.RESPONSE) else collected.PERSON
        yield Event(entry["occurred_at"], entry["recorded_at"], source, text, entry["by"])


_TEXTS: t.Final = {
    "opened": "Incident opened as {severity}: {summary}",
    "severity": "Severity is now {severity}",
    "role": "{person} is {title}",
    "summary": "What is broken: {summary}",
    "impact": "What customers notice: {impact}",
    "progress": "Progress: {progress}",
    "note": "{text}",
    "reached": "The incident is {what}",
    "decided": "Decision for the reporting duties: {what}",
    "reported": "Report sent: {what}",
    "action": "Open action: {text}",
    "message": "Messages were written; the next ones are due by {next_update}",
    "channel": "The incident's channel is {link}",
    "called": "One person holds all roles, so the alert IncidentNeedsHelp asks for a second person",
    "closed": "Incident closed",
    "alerts": "Alerts: {text}",
    "found": "{text}",
    "told": "The first response was sent",
}


def chained(events: Iterable[Event]) -> str:
    """The timeline as JSON lines. Each line has the SHA-256 of the line before it."""
    return chained_lines(event.as_dict() for event in events)


# times ----------------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Moment:
    """``at``: None if it is unknown. ``why``: what shows it. ``source``: as in the timeline."""

    at: float | None
    why: str
    source: str = ""


def moments(incident: Incident, sources: Sources) -> dict[str, Moment]:
    """When the fault began, and when the incident reached each of :data:`MOMENTS`."""
    opened, said = seconds(incident.opened_at), {name: seconds(at) for name, at in incident.reached.items()}
    outages, alerts = collected.of_fault(incident, sources.felt, sources.alerts or ())
    begins = [(one.stretch.begin, "the first test transaction failed") for one in outages[:1]]
    begins += [(one.begin, f"{one} fired") for one in alerts[:1]]
    measured = min(begins, default=(opened, "not recorded, so the opening of the incident is used"))
    begun = (seconds(incident.began), "a person noted this time") if incident.began else measured
    noticed = [(one.begin, f"{one} fired", collected.ALERT) for one in alerts[:1]]
    # An earlier silence belongs to planned work, or to another incident.
    later = [one for one in sources.silences if one.starts >= begun[0]]
    taken = [(one.starts, f"{one.author} silenced the alert") for one in later[:1]]
    if incident.automatic:
        noticed.append((opened, "an alert opened the incident", collected.ALERT))
        taken += [(seconds(one["recorded_at"]), f"{one['by']} added an entry") for one in _of_persons(incident)[:1]]
    else:
        noticed.append((opened, f"{_opener(incident)} noticed the fault", collected.PERSON))
        taken.append((opened, f"{_opener(incident)} opened the incident"))
    over = max((one.stretch.end for one in outages), default=None)
    served = sources.felt is not None and sources.felt.served
    mitigated = Moment(over, "clients can write again") if over and served else Moment(None, "not recorded")
    found = {
        "began": Moment(*begun),
        "detected": Moment(*min(noticed)),
        "acknowledged": Moment(*min(taken, default=(None, "not recorded"))),
        "mitigated": mitigated,
        "resolved": _resolved(alerts, sources.felt, mitigated),
    }
    return {**found, **{name: Moment(at, "a person noted this time") for name, at in said.items()}}


def _resolved(alerts: Sequence[Alert], felt: Felt | None, mitigated: Moment) -> Moment:
    """When all alerts had ended and clients could write."""
    if burning := [one for one in alerts if one.end is None]:
        return Moment(None, f"{burning[0]} still fires")
    if felt is not None and felt.known and not felt.served:
        return Moment(None, "clients still cannot write")
    ends = [Moment(one.end, "the last alert ended") for one in alerts]
    return max([mitigated, *ends], key=lambda one: one.at or 0.0)


def _of_persons(incident: Incident) -> list[Entry]:
    return [one for one in incident.entries if not one["by"].startswith(incident_rules.RESPONSE)]


def _opener(incident: Incident) -> str:
    return next((entry["by"] for entry in incident.entries if entry["kind"] == "opened"), "") or "a person"


def durations(found: Mapping[str, Moment]) -> dict[str, float | None]:
    """Seconds from the start of the fault to each moment. None: a time is unknown, or before the start."""
    begun = found["began"].at
    return {
        name: round(at - begun, 1) if begun is not None and (at := found[name].at) is not None and at >= begun else None
        for name in MOMENTS
    }


def typical(incidents: Iterable[Incident]) -> dict[str, tuple[float, int]]:
    """The median seconds to each moment, and the number of incidents that have it. Drills do not count."""
    counted = [one.seconds for one in incidents if not one.is_open and not one.drill]
    known = {name: [value for seconds in counted if (value := seconds.get(name)) is not None] for name in MOMENTS}
    return {name: (statistics.median(values), len(values)) for name, values in known.items() if values}


# judgement ------------------------------------------------------------------------------------------------------------


def silent(sources: Sources) -> list[str]:
    """Alerts that should have fired, and did not. Empty if it is unknown which alerts fired."""
    if sources.alerts is None:
        return []
    fired = {one.name for one in sources.alerts}
    longest = max((one.stretch.seconds for one in sources.felt.outages), default=0.0) if sources.felt else 0.0
    wanted = [[FELT_ALERT]] if longest >= FELT_SECONDS else []
    # A runbook names several alerts, and any of them leads to it.
    wanted += [list(names) for names in sources.expected.values() if names]
    return list(dict.fromkeys(" or ".join(names) for names in wanted if fired.isdisjoint(names)))


def checks(sources: Sources, journal_problems: Sequence[str]) -> list[Check]:
    """Whether the record is complete, and whether clients can write now."""
    intact = Verdict.FAILED if journal_problems else Verdict.PASSED
    whole = Verdict.UNKNOWN if sources.problems else Verdict.PASSED
    return [
        collected.clients_can_write(sources.felt),
        Check("journal_intact", intact, "; ".join(journal_problems) or "no entry was changed or removed"),
        Check("timeline_complete", whole, "; ".join(sources.problems) or "every source could be read"),
    ]


# the review -----------------------------------------------------------------------------------------------------------


def review(
    incident: Incident, sources: Sources, events: Sequence[Event], found: Mapping[str, Moment], judged: Sequence[Check]
) -> dict[str, t.Any]:
    """The review as data, for the report and for :func:`markdown`. Its texts are plain."""
    seconds = durations(found)
    outages, _alerts = collected.of_fault(incident, sources.felt, ())
    begun, felt = found["began"], sources.felt and replace(sources.felt, outages=tuple(outages))
    return {
        "id": incident.id,
        "cluster": incident.cluster,
        "summary": incident.summary,
        "severity": incident.severity,
        "drill": incident.drill,
        "began_utc": None if begun.at is None else instant(begun.at),
        "began_because": begun.why,
        "closed_utc": incident.closed_at or None,
        "people": {TITLES[role]: person for role, person in incident.roles.items()},
        "seconds": seconds,
        "times": [
            {"name": name, "text": span(seconds[name]), "because": found[name].why} for name in MOMENTS
        ],
        "felt": _felt(felt),
        "outages": [
            {
                "begin_utc": instant(one.stretch.begin), "end_utc": instant(one.stretch.end),
                "seconds": round(one.stretch.seconds, 1), "reason": one.stretch.reason,
            }
            for one in outages
        ],
        "detection": _detection(found["detected"], sources),
        "timeline": [event.as_dict() for event in events],
        "actions": _actions(incident, found["detected"], sources),
        "not_known": [one.reason for one in judged if one.verdict is not Verdict.PASSED],
    }  # fmt: skip


def markdown(told: Mapping[str, t.Any]) -> str:
    """The review as text that people can edit."""
    lines = [f"# {_cell(told['summary'])}", ""]
    lines += ["**This was a drill.** It does not count in statistics.", ""] if told["drill"] else []
    lines += _table(
        ("", ""),
        ("incident", told["id"]),
        ("cluster", told["cluster"]),
        ("severity", told["severity"]),
        ("began", minute(told["began_utc"]) if told["began_utc"] else "unknown"),
        ("closed", minute(told["closed_utc"]) if told["closed_utc"] else "no"),
        *((title, person) for title, person in told["people"].items()),
    )
    lines += ["", "## What clients felt", "", told["felt"]]
    if told["outages"]:
        rows = [
            (clock(one["begin_utc"]), clock(one["end_utc"]), one["seconds"], one["reason"]) for one in told["outages"]
        ]
        lines += ["", *_table(("from (UTC)", "until", "seconds", "reason"), *rows)]
    lines += ["", "## Times", "", f"Measured from the start of the fault ({_cell(told['began_because'])}).", ""]
    lines += _table(
        ("until", "time", "because"), *((one["name"], one["text"], one["because"]) for one in told["times"])
    )
    lines += ["", "## Detection", "", *map(_cell, told["detection"])]
    lines += ["", "## Timeline", "", "Times are in UTC. *Recorded* is shown if it differs by a minute or more.", ""]
    lines += _table(("happened", "recorded", "source", "event", "by"), *map(row, told["timeline"]))
    lines += ["", "## Open actions", ""]
    lines += [
        f"- [ ] {_cell(one['text'])} ({_cell(one['owner'] or 'no owner')}, {_cell(one['due'] or 'no date')})"
        for one in told["actions"]
    ] or ["No action was noted."]
    if told["not_known"]:
        lines += ["", "## What this review does not know", "", *(f"- {_cell(one)}" for one in told["not_known"])]
    return "\n".join([*lines, ""])


def span(seconds: float | None) -> str:
    """A duration for people: ``42 s``, ``2 min 31 s``, ``3 h 5 min``."""
    if seconds is None:
        return "unknown"
    if seconds < 120:
        return f"{seconds:.0f} s"
    minutes, rest = divmod(round(seconds), 60)
    return f"{minutes} min {rest} s" if minutes < 60 else f"{minutes // 60} h {minutes % 60} min"


def row(event: Mapping[str, str]) -> tuple[str, ...]:
    """An event as a row of the timeline."""
    happened, recorded = event["occurred_at"], event["recorded_at"]
    late = abs(seconds(recorded) - seconds(happened)) >= 60
    return clock(happened), clock(recorded) if late else "", event["kind"], event["text"], event["by"]


def clock(text: str) -> str:
    """``2026-12-19T03:12:45.123Z`` as ``12-19 03:12:45``."""
    return text[5:19].replace("T", " ")


def _felt(felt: Felt | None) -> str:
    if felt is None:
        return "Unknown: no observer's record of test transactions could be read."
    less = f" The observers have no record for {span(felt.unknown)} of the reviewed time." if felt.unknown >= 1 else ""
    if not felt.outages and not felt.known:
        return f"It is unknown whether clients could write.{less}"
    if not felt.outages:
        return f"No test transaction failed.{less}"
    whole = sum(one.stretch.seconds for one in felt.outages)
    failed = sum(one.stretch.transactions for one in felt.outages)
    return f"Clients could not write for {whole:.1f} s in total. Failed test transactions: {failed}.{less}"


def _detection(detected: Moment, sources: Sources) -> list[str]:
    if sources.alerts is None:
        return [f"Detected because {detected.why}. It is unknown which alerts fired."]
    missing = silent(sources)
    should = [f"These alerts should have fired, and did not: {', '.join(missing)}."] if missing else []
    return [f"Detected because {detected.why}.", *should]


def _actions(incident: Incident, detected: Moment, sources: Sources) -> list[dict[str, str]]:
    found = [{name: one.get(name, "") for name in ("text", "owner", "due")} for one in incident.actions]
    derived = [f"Find out why {name} did not fire" for name in silent(sources)]
    if sources.alerts is not None and detected.source == collected.PERSON:
        derived.append("A person noticed the fault before any alert: add or correct an alert")
    return found + [{"text": text, "owner": "", "due": ""} for text in derived]


def _table(*rows: Sequence[t.Any]) -> list[str]:
    """A table; its first row is the heading."""
    lines = [f"| {' | '.join(map(_cell, one))} |" for one in rows]
    return [lines[0], f"|{'---|' * len(rows[0])}", *lines[1:]]


def _cell(text: t.Any) -> str:
    """A text that cannot end its cell, begin a tag or hide a link."""
    plain = " ".join(str(text).split())
    for sign in "\\`*[]<|":
        plain = plain.replace(sign, f"\\{sign}")
    return plain

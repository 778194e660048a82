# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an incident's journal says, and which entries a request of a person adds to it. Pure. Times are in UTC."""

from __future__ import annotations

import re
import typing as t
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timedelta, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant, utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.journal_rules import Entry
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.severity_rules import LEVELS, SEV1

OPENED, NOTED, CLOSED = "opened", "noted", "closed"
TITLES: t.Final = {
    "commander": "commander", "communications": "communications lead", "technical": "technical lead",
}  # fmt: skip
ROLES = tuple(TITLES)
#: Begin of the author's name in entries that no person has written.
RESPONSE = "first response of "
#: What a person can say has been reached, if no measurement shows it.
REACHED = ("acknowledged", "mitigated", "resolved")
#: The variable of the playbook for each option.
VARIABLES: t.Final = {
    "incident": "resilience_incident",
    "state": "resilience_incident_mode",
    "severity": "resilience_severity",
    "severity_reason": "resilience_severity_reason",
    **{
        name: f"resilience_incident_{name}"
        for name in (
            "summary", "impact", "progress", "note", "at", "began", *ROLES, "action", "action_owner", "action_due",
            "reached", "decided", "reported", "next_update", "drill", "another",
        )
    },
}  # fmt: skip
#: Options that change what people outside the incident must know, so that a new message is due.
NEWS = ("severity", "summary", "impact", "progress", "next_update")
#: Options that add an entry to an open incident.
NOTES = (*NEWS, "note", *ROLES, "action", "reached", "decided", "reported", "drill")
_CLOCK = re.compile(r"([01]\d|2[0-3]):([0-5]\d)Z?\Z")
#: Seconds by which the clocks of two hosts may differ before a time counts as being in the future.
AHEAD = 60.0
#: Seconds for which an incident that an alert has opened counts as the one that a person reports.
FRESH = 900.0


@dataclass(frozen=True)
class Incident:
    """An incident as its journal tells it. Empty texts are unknown."""

    id: str
    entries: tuple[Entry, ...]
    cluster: str = ""
    opened_at: str = ""
    #: When the fault began, if a person said so.
    began: str = ""
    drill: bool = False
    #: Whether an alert has opened the incident, and no person.
    automatic: bool = False
    severity: str = ""
    summary: str = ""
    impact: str = ""
    progress: str = ""
    next_update: str = ""
    #: The ID and the address of its channel in the chat.
    channel: str = ""
    link: str = ""
    closed_at: str = ""
    roles: Mapping[str, str] = field(default_factory=dict)
    reached: Mapping[str, str] = field(default_factory=dict)
    actions: tuple[Entry, ...] = ()
    #: Seconds from the start of the fault, as the last review found them.
    seconds: Mapping[str, float | None] = field(default_factory=dict)

    @property
    def is_open(self) -> bool:
        return not self.closed_at

    @property
    def alone(self) -> bool:
        """Whether one person holds all roles that are taken."""
        return len(set(self.roles.values())) == 1

    @property
    def called(self) -> bool:
        return any(entry["kind"] == "called" for entry in self.entries)

    def __str__(self) -> str:
        return f"{self.id} ({self.severity}): {self.summary}"


def told(incident: str, entries: Sequence[Entry]) -> Incident:
    """Read an incident from its journal. A later entry replaces what an earlier one says."""
    known: dict[str, t.Any] = {"roles": {}, "reached": {}, "actions": ()}
    for entry in entries:
        kind = entry["kind"]
        if kind == OPENED:
            known["opened_at"] = min(known.setdefault("opened_at", entry["recorded_at"]), entry["recorded_at"])
        if kind == CLOSED:
            # A late note closes the incident again. Its review must still end with the first closing.
            known.setdefault("closed_at", entry["recorded_at"])
            known["seconds"] = entry.get("seconds", {})
        if kind == "role":
            known["roles"][entry["role"]] = entry["person"]
        if kind == "reached":
            known["reached"][entry["what"]] = entry["occurred_at"]
        if kind == "action":
            known["actions"] += (entry,)
        known |= {name: entry[name] for name in _SAID if entry.get(name)}
    return Incident(incident, tuple(entries), **known)


_SAID = (
    "cluster", "began", "drill", "automatic", "severity", "summary", "impact", "progress", "next_update", "channel",
    "link",
)  # fmt: skip


def chosen(found: Sequence[Incident], wanted: str | None, state: str, cluster: str) -> Incident:
    """The incident that a request is about.

    :param wanted: its ID. Without an ID, the only open incident.
    :raises InputError: there is no incident with this ID, or several are open.
    :raises RefusedError: no incident is open, or the wanted one is closed.
    """
    there = [one for one in found if one.is_open]
    if wanted:
        named = next((one for one in found if one.id == wanted), None)
        if named is None:
            raise InputError(
                f"{cluster} has no incident with this ID",
                given=f"resilience_incident={wanted}",
                possible=", ".join(one.id for one in there or found) or None,
                next_variables={"resilience_incident": there[0].id if there else None},
            )
        # A late note belongs in the review, so only closing again takes it.
        if state == NOTED and not named.is_open:
            raise _closed(named)
        return named
    if len(there) > 1:
        raise InputError(
            f"{len(there)} incidents of {cluster} are open, so this run needs the ID of one of them",
            possible="; ".join(map(str, there)),
            next_variables={"resilience_incident": there[0].id},
        )
    if not there:
        if found and state in (NOTED, CLOSED):
            raise _closed(max(found, key=lambda one: one.closed_at))
        raise RefusedError(
            f"no incident of {cluster} is open",
            next_variables={
                "resilience_incident_mode": OPENED,
                "resilience_severity": SEV1,
                "resilience_incident_summary": "what is broken",
            },
        )
    return there[0]


def _closed(incident: Incident) -> RefusedError:
    return RefusedError(
        f"the incident {incident} was closed at {minute(incident.closed_at)}",
        next_step="if the fault is back, open a new incident with resilience_incident_mode=opened. To add a note"
        " to the closed incident, run the command below. It writes a new review",
        next_variables={"resilience_incident": incident.id, "resilience_incident_mode": CLOSED},
    )


# entries --------------------------------------------------------------------------------------------------------------


def new_id(found: Sequence[Incident], cluster: str, now: float) -> str:
    """An ID that no incident has: the time and the cluster."""
    taken = {one.id for one in found}
    while (name := f"{datetime.fromtimestamp(now, timezone.utc):%Y%m%dT%H%M%SZ}-{cluster}") in taken:
        now += 1
    return name


def same(found: Sequence[Incident], given: Mapping[str, t.Any]) -> Incident | None:
    """The open incident that an earlier run with the same request has opened. That run may have been killed."""
    wanted = (given.get("severity"), given.get("summary"), bool(given.get("drill")))
    return next((one for one in found if one.is_open and (one.severity, one.summary, one.drill) == wanted), None)


def unled(found: Sequence[Incident], now: float) -> Incident | None:
    """The newest incident that an alert has opened just now and that no person leads yet.

    An older one, such as an alert about a disk in the night, has probably another cause than what a person reports now.
    """
    since = instant(now - FRESH)
    fresh = [one for one in found if one.is_open and one.automatic and one.opened_at >= since]
    return next((one for one in reversed(fresh) if not one.roles), None)


def taking(incident: Incident, given: Mapping[str, t.Any], by: str, now: float) -> list[Entry]:
    """The entries of a person who opens an incident that an alert has opened already.

    :raises InputError: as for :func:`opening` and :func:`noting`.
    """
    entries = opening([], {**given, "cluster": incident.cluster}, by, now)
    noting(incident, {name: given.get(name) for name in ("severity", "severity_reason")}, by, now)
    return entries


def opening(found: Sequence[Incident], given: Mapping[str, t.Any], by: str, now: float) -> list[Entry]:
    """The first entries of an incident. Without other names, the person who opens it leads it.

    :raises InputError: the severity or the summary is missing, or a time is wrong.
    :raises RefusedError: a person leads an open incident, and ``another`` is not set.
    """
    missing = [VARIABLES[name] for name in ("severity", "summary") if not (given.get(name) or "").strip()]
    if missing:
        example = {"resilience_severity": SEV1, "resilience_incident_summary": "what is broken"}
        raise InputError(
            f"{' and '.join(missing)} {'is' if len(missing) == 1 else 'are'} not set",
            possible=f"resilience_severity={'|'.join(LEVELS)}, and the fault in one sentence",
            next_variables={name: example[name] for name in missing},
        )
    # An alert may have opened an incident about a disk hours ago. Without a commander, it does not prevent a new one.
    there = [one for one in found if one.is_open and (one.roles or not one.automatic)]
    if there and not given.get("another"):
        raise RefusedError(
            f"an incident of {given['cluster']} is open: {'; '.join(map(str, there))}",
            next_step="if this is the same fault, add a note to that incident with the command below. If not, run this"
            " command again with resilience_incident_another=true",
            next_variables={
                "resilience_incident": there[0].id,
                "resilience_incident_mode": NOTED,
                "resilience_incident_summary": None,
                "resilience_severity": None,
                "resilience_incident_note": given["summary"],
            },
        )
    first = {name: given[name] for name in ("cluster", "severity", "summary", "drill") if given.get(name)}
    if given.get("began"):
        first["began"] = past(given["began"], "began", now)
    stamp = _Stamp(given, by, now)
    people = {"commander": by, **{role: given[role] for role in ROLES if given.get(role)}}
    others = {name: value for name, value in given.items() if name not in (*ROLES, "severity", "summary", "reached")}
    return [
        stamp.entry(OPENED, **first),
        *(stamp.entry("role", role=role, person=person) for role, person in people.items()),
        *_notes(others, stamp),
    ]


def noting(incident: Incident, given: Mapping[str, t.Any], by: str, now: float) -> list[Entry]:
    """The entries that a request adds to an incident.

    :raises InputError: the request says nothing, a time is wrong, or a lower severity has no reason.
    """
    wanted, stamp = given.get("severity"), _Stamp(given, by, now)
    lower = wanted and LEVELS.index(wanted) > LEVELS.index(incident.severity or wanted)
    if lower and not (given.get("severity_reason") or "").strip():
        raise InputError(
            f"a severity below {incident.severity} needs a reason",
            given=f"resilience_severity={wanted}",
            next_variables={"resilience_severity_reason": "why it is less severe"},
        )
    notes = list(_notes(given, stamp))
    if given.get("drill") and not incident.drill:
        notes.append(stamp.entry("note", text="This is a drill", drill=True))
    # Nobody leads an incident that an alert has opened. The first person who adds something does.
    leads = notes and not incident.roles and not any(given.get(role) for role in ROLES)
    return [*([stamp.entry("role", role="commander", person=by)] if leads else []), *notes]


def demand_note(entries: Sequence[Entry]) -> None:
    """:raises InputError: a request to add a note says nothing."""
    if not entries:
        raise InputError(
            "this run has no note or change to record",
            possible=", ".join(VARIABLES[name] for name in NOTES),
            next_variables={"resilience_incident_note": "what happened"},
        )


class _Stamp:
    """Builds entries with the times and the author of one request."""

    def __init__(self, given: Mapping[str, t.Any], by: str, now: float) -> None:
        self._by, self._recorded = by, instant(now)
        self._occurred = past(given["at"], "at", now) if given.get("at") else self._recorded
        self.now = now

    def entry(self, kind: str, **fields: t.Any) -> Entry:
        return {
            "kind": kind, "occurred_at": self._occurred, "recorded_at": self._recorded, "by": self._by, **fields,
        }  # fmt: skip


def _notes(given: Mapping[str, t.Any], stamp: _Stamp) -> Iterator[Entry]:
    if given.get("severity"):
        yield stamp.entry("severity", severity=given["severity"], reason=given.get("severity_reason") or "")
    for role in ROLES:
        if given.get(role):
            yield stamp.entry("role", role=role, person=given[role])
    for name in ("summary", "impact", "progress"):
        if given.get(name):
            yield stamp.entry(name, **{name: given[name]})
    if given.get("note"):
        yield stamp.entry("note", text=given["note"])
    if given.get("reached"):
        yield stamp.entry("reached", what=given["reached"])
    yield from (stamp.entry(kind, what=what) for kind in ("decided", "reported") for what in given.get(kind) or ())
    if given.get("action"):
        owner, due = given.get("action_owner") or "", given.get("action_due") or ""
        yield stamp.entry("action", text=given["action"], owner=owner, due=due)


# times ----------------------------------------------------------------------------------------------------------------


def past(text: str, option: str, now: float) -> str:
    """A time that a person typed, in UTC: ``2026-12-19T03:12:00Z``, or ``03:12`` for the last time it was 03:12 UTC.

    :raises InputError: the text is not a time, or the time is in the future.
    """
    found = _moment(text, option, now)
    if _CLOCK.match(text) and found > now + AHEAD:
        found -= 86400
    if found > now + AHEAD:
        raise InputError(
            f"{VARIABLES[option]} is in the future", given=text, possible=f"a time before {minute(utc(now))}"
        )
    return instant(found)


def future(text: str, option: str, now: float) -> float:
    """A time that a person typed. ``03:12`` is the next time that it will be 03:12 UTC.

    :raises InputError: the text is not a time.
    """
    found = _moment(text, option, now)
    return found + 86400 if _CLOCK.match(text) and found <= now else found


def _moment(text: str, option: str, now: float) -> float:
    clock = _CLOCK.match(text)
    if clock:
        today = datetime.fromtimestamp(now, timezone.utc).replace(hour=0, minute=0, second=0, microsecond=0)
        return (today + timedelta(hours=int(clock[1]), minutes=int(clock[2]))).timestamp()
    try:
        found = datetime.fromisoformat(text)
    except ValueError:
        found = None
    if found is None or found.tzinfo is None:
        raise InputError(
            f"{VARIABLES[option]} is not a time in UTC",
            given=text,
            possible=f"{utc(now)}, or {utc(now)[11:16]} for UTC",
        )
    return found.timestamp()


def minute(text: str) -> str:
    """``2026-12-19T03:12:45.123Z`` as ``2026-12-19 03:12 UTC``."""
    return f"{text[:16].replace('T', ' ')} UTC"

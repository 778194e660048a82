# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Messages about an incident for colleagues and customers, and their checks. Pure. Times are seconds since 1970."""

from __future__ import annotations

import re
import typing as t
from collections.abc import Iterable, Mapping
from datetime import datetime, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import incident_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident

COLLEAGUES, CUSTOMERS, ALL_CLEAR = AUDIENCES = ("colleagues", "customers", "all_clear")
#: A continuity plan has the texts for these audiences.
EXECUTIVES, MEDIA = "executives", "media"
#: A site can replace these texts with resilience_incident_messages.
TEMPLATES: t.Final = {
    COLLEAGUES: (
        "{SEVERITY} on {cluster}: {summary}\n"
        "Since {since}. {progress}\n"
        "Commander: {commander}. Communications: {communications}. Technical lead: {technical}.\n"
        "Next update by {next_update}. Incident {incident}"
    ),
    CUSTOMERS: "{impact}\nThis began at {since}. {progress}\nWe will tell you more by {next_update}.",
    ALL_CLEAR: "Resolved: {what}\nThis began at {since} and ended at {until}. We are sorry for the trouble.",
}
PROGRESS = "We are working on it."
DRILL = "DRILL, no real fault. "

#: A field that was not filled, or a gap that the writer left for later.
_BLANK = re.compile(
    r"\{[\w -]*\}|<[\w .-]+>|\[[A-Za-z][\w .-]*\]|_{3,}|\.{4,}|\?{2,}|\b(?:TODO|TBD|FIXME|XXX+)\b", re.ASCII
)
_ADDRESS = re.compile(
    r"(?<![\w.])(?:\d{1,3}\.){3}\d{1,3}(?!\w)"
    r"|(?<![\w:])(?:[0-9a-f]{0,4}(?::[0-9a-f]{0,4}){3,7}|[0-9a-f]{4}::[0-9a-f]{1,4})(?![\w:])",
    re.IGNORECASE,
)


def blanks(text: str) -> list[str]:
    return list(dict.fromkeys(_BLANK.findall(text)))


def hidden(hosts: Iterable[str], public: Iterable[str]) -> list[str]:
    """The names that customers must not read. People also write the name of a host without its domain."""
    allowed = {"localhost", *(name.lower() for name in public)}
    whole = [name for name in hosts if name.lower() not in allowed]
    short = [name.partition(".")[0] for name in whole if not _ADDRESS.fullmatch(name)]
    return [name for name in dict.fromkeys([*whole, *short]) if name.lower() not in allowed]


def internal_names(text: str, names: Iterable[str]) -> list[str]:
    """Names of hosts and addresses in the text.

    :param names: the names and addresses of the site's hosts.
    """
    found = [match[0] for match in _ADDRESS.finditer(text)]
    found += [name for name in names if re.search(rf"(?<![\w-]){re.escape(name)}(?![\w-])", text, re.IGNORECASE)]
    return sorted(set(found))


def check(option: str, text: str | None, hosts: Iterable[str], *, outside: bool) -> None:
    """Check a text that a person typed, before anything is recorded.

    :param hosts: names that customers must not read.
    :raises InputError: the text has a placeholder or, for customers, names a host.
    """
    name = incident_rules.VARIABLES.get(option, option)
    if found := blanks(text or ""):
        raise InputError(
            f"the text in {name} has a placeholder: {', '.join(found)}",
            given=text,
            next_step=f"fill the placeholder in {name}, then run this command again. The command below records the rest"
            " without this text",
            next_variables=dict.fromkeys([name]),
        )
    if outside and (named := internal_names(text or "", hosts)):
        raise InputError(
            f"customers would read an internal name: {', '.join(named)}",
            given=f"{name}={text}",
            possible="words that customers know. Names that they may read are in resilience_incident_public_names",
            next_step=f"leave the name out of {name}, then run this command again. The command below records the rest"
            " without this text",
            next_variables=dict.fromkeys([name]),
        )


def next_update(severity: str, seconds: float, wanted: str | None, now: float) -> str:
    """The absolute time of the next message.

    :param seconds: the longest time between two messages at this severity.
    :param wanted: the time that a person chose; by default the latest possible one.
    :raises InputError: the time is in the past, or later than the severity allows.
    """
    latest = now + seconds
    if not wanted:
        return utc(latest - latest % 60)
    found = incident_rules.future(wanted, "next_update", now)
    if not now < found <= latest:
        raise InputError(
            f"{severity} needs an update at least every {seconds / 60:g} minutes",
            given=f"resilience_incident_next_update={wanted}",
            possible=f"a time until {readable(utc(latest))}",
            next_variables={"resilience_incident_next_update": None},
        )
    return utc(found)


def messages(
    incident: Incident,
    audiences: Iterable[str],
    templates: Mapping[str, str],
    hosts: Iterable[str],
    *,
    since: str = "",
    until: str = "",
) -> tuple[dict[str, str], dict[str, str]]:
    """The messages that can be sent, and for each other one the reason why not.

    :param templates: the site's own texts.
    :param hosts: names that customers must not read.
    :param since: when the fault began. By default, what a person said, or when the incident was opened.
    """
    hosts, ready, held = list(hosts), {}, {}
    fields = {
        "incident": incident.id,
        "cluster": incident.cluster,
        "severity": incident.severity,
        "SEVERITY": incident.severity.upper(),
        "summary": _sentence(incident.summary),
        "impact": _sentence(incident.impact),
        "what": _sentence(incident.impact or incident.summary),
        "progress": _sentence(incident.progress) or PROGRESS,
        "since": readable(since or incident.began or incident.opened_at),
        "until": readable(until),
        "next_update": readable(incident.next_update),
        **{role: incident.roles.get(role) or incident.roles.get("commander", "") for role in incident_rules.ROLES},
    }
    for audience in audiences:
        text = filled(templates.get(audience) or TEMPLATES[audience], fields)
        found = blanks(text)
        # Without a text for customers, only colleagues got a message, and only they get the all-clear.
        outside = audience in (CUSTOMERS, MEDIA) or (audience == ALL_CLEAR and incident.impact)
        named = internal_names(text, hosts) if outside else []
        if found:
            held[audience] = f"{', '.join(found)} is not filled"
        elif named:
            held[audience] = f"it names {', '.join(named)}"
        else:
            ready[audience] = f"{DRILL if incident.drill else ''}{text}"
    return ready, held


def call(incident: Incident) -> str:
    """The summary of the alert IncidentNeedsHelp."""
    alone = next(iter(incident.roles.values()))
    return (
        f"{DRILL if incident.drill else ''}{alone} handles a {incident.severity} incident of {incident.cluster} alone"
    )


def filled(template: str, fields: Mapping[str, str]) -> str:
    """Fill the fields that have a value. The others stay, so that the check finds them."""
    return re.sub(r"(?<!\{)\{(\w+)\}", lambda match: fields.get(match[1]) or match[0], template)


def readable(text: str) -> str:
    """``2026-12-19T03:12:00Z`` as ``03:12 UTC on 19 December``."""
    if not text:
        return ""
    moment = datetime.fromisoformat(text).astimezone(timezone.utc)
    return f"{moment:%H:%M} UTC on {moment.day} {moment:%B}"


def _sentence(text: str) -> str:
    text = " ".join(text.split())
    return f"{text[:1].upper()}{text[1:]}{'' if text[-1:] in ('', '.', '!', '?') else '.'}"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the first response writes into an incident, and the one message that it sends. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Iterable, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant, utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.detection_rules import Match
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.journal_rules import Entry
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.alerts_rules import ALERTS, known

FOUND, TOLD = "found", "told"
#: The alert that carries the message. Alertmanager must not send it back.
ALERT = "FirstResponse"
#: Seconds for which this alert fires. Meanwhile it is repeated, because Alertmanager forgets alerts when it restarts.
FIRES = 600.0
#: Seconds after which another observer takes over the work on an incident.
PATIENCE = 60.0
#: Problems that a message names.
MOST_KNOWN = 5


def first(incident: Incident, kind: str) -> Entry | None:
    """The first entry of this kind. All observers agree on it as soon as they have each other's copies."""
    return next((entry for entry in incident.entries if entry["kind"] == kind), None)


def due(incident: Incident, own: str, now: float) -> bool:
    """Whether this observer has to collect evidence: at once for its own alerts, later if the other one is silent."""
    alerts = first(incident, ALERTS)
    return incident.is_open and alerts is not None and first(incident, FOUND) is None and _mine(alerts, own, now)


def unsaid(incident: Incident, own: str, now: float) -> Entry | None:
    """What this observer has to tell people about the incident; None if there is nothing."""
    found, told = first(incident, FOUND), first(incident, TOLD)
    if found is None or not incident.is_open:
        return None
    if told is not None:
        return found if told["by"] == own and now < (moment(told, "until") or 0.0) else None
    return found if _mine(found, own, now) else None


def _mine(entry: Entry, own: str, now: float) -> bool:
    return bool(entry["by"] == own) or now > (moment(entry, "recorded_at") or 0.0) + PATIENCE


def best(incident: Incident, ranked: Sequence[Match]) -> Match | None:
    """The first runbook for the incident's alerts, unless the first one of all explains its signs. Else that one."""
    names = known(incident).names
    own = next((one for one in ranked if names.intersection(one.book.alerts)), None)
    return own if own and not _follows(own, ranked[0]) else next(iter(ranked), None)


def _follows(one: Match, cause: Match) -> bool:
    """Clients wait for the pool, for example, if the primary is down."""
    return bool(one.hosts) and set(one.speaks_for).isdisjoint(cause.unexplained)


def found(
    incident: Incident,
    match: Match | None,
    report: Mapping[str, t.Any],
    hosts: Mapping[str, str],
    folder: str,
    by: str,
    now: float,
) -> list[Entry]:
    """The entries with the result.

    :param report: :attr:`Found.report`.
    :param hosts: parameters of the runbook.
    :param folder: the folder with the evidence.
    """
    at = instant(now)
    stamp = {"occurred_at": at, "recorded_at": at, "by": by}
    level = min(filter(None, (incident.severity, report["severity"])), default="sev1")
    title = f"{match.book.title} (runbook {match.book.id})" if match else "No runbook matches"
    entries: list[Entry] = []
    if level != incident.severity:
        reason = next(iter(report["severity_reasons"]), "")
        entries.append({"kind": "severity", "severity": level, "reason": reason, **stamp})
    known_facts = [*report["wrong"], *report["unseen"]]
    return [
        *entries,
        {
            "kind": FOUND, "text": f"{title}. Evidence: {folder}", "level": level, "title": title,
            "runbook": match.book.id if match else "", "known": known_facts[:MOST_KNOWN],
            "more": max(0, len(known_facts) - MOST_KNOWN), "next": command(incident.cluster, match, hosts), **stamp,
        },
    ]  # fmt: skip


def command(cluster: str, match: Match | None, hosts: Mapping[str, str]) -> str:
    """The command that runs the runbook or, without one, looks again."""
    begin = "ansible-playbook -i inventory.yml fraiseql.resilience."
    if match is None:
        return f"{begin}detect -e resilience_cluster={cluster}"
    given = ",".join(f"{name}={host}" for name, host in hosts.items())
    return (
        f"{begin}runbook -e resilience_cluster={cluster} -e resilience_confirm={cluster}"
        f" -e resilience_runbook={match.book.id}"
        f" -e resilience_runbook_mode=run{f' -e resilience_runbook_parameters={given}' if given else ''}"
    )


def runbook(incident: Incident) -> str:
    """The runbook that the first response has recognised, or else how to find one. For a chat."""
    entry = next((one for one in reversed(incident.entries) if one["kind"] == FOUND and one.get("runbook")), None)
    if entry is None:
        return f"Find the runbook: `{command(incident.cluster, None, {})}`"
    return f"{entry.get('title')}: `{entry.get('next')}`"


def alert(incident: Incident, entry: Entry, documentation: str, until: float) -> dict[str, t.Any]:
    """The message, as an alert for Alertmanager. It is the same alert each time, so it is sent once.

    :param documentation: the web address of the site's documentation; it ends with a slash.
    """
    facts: Iterable[str] = map(str, entry.get("known") or ())
    more = [f"and {entry['more']} more"] if entry.get("more") else []
    book = entry.get("runbook")
    page = f"runbooks/{book}.md" if book else "how-to/incidents.md"
    return {
        "labels": {
            "alertname": ALERT, "cluster": incident.cluster, "severity": entry["level"], "incident": incident.id,
        },
        "annotations": {
            "summary": f"{incident.cluster}: {entry.get('title') or entry['text']}",
            "description": "Known so far: " + ("; ".join([*facts, *more]) or "every check passes now"),
            "next": str(entry.get("next", "")),
            "runbook_url": f"{documentation}docs/{page}",
        },
        "endsAt": utc(until),
    }  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which incident an alert belongs to, and what the incident's journal gets. Pure.

Alertmanager repeats each message until it is accepted, and also while an alert fires. So an alert that an incident
knows already adds nothing:

    an open incident     knows an alert until it is reported as ended
    a closed incident    knows an alert that began to fire before the incident was closed
"""

from __future__ import annotations

import json
import math
import typing as t
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import incident_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.journal_rules import Entry
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.secrets_rules import masked
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.severity_rules import LEVELS, SEV1

#: The kind of the journal's entries about alerts.
ALERTS = "alerts"
#: Alerts that report an incident, and no fault.
OWN = frozenset({"FirstResponse", "IncidentNeedsHelp"})
#: Alerts that mean that clients cannot write. Most alerts that begin meanwhile are consequences, so they join.
OUTAGE = frozenset({"NoPrimary", "CommitsHang", "GatewayDown", "TransactionsFail"})
#: Open incidents of a cluster. In a storm of alerts without a common cause, later alerts join the newest incident.
MOST_OPEN = 5
#: Seconds without a new entry after which an open incident takes no new alerts. So a new fault gets its own response.
#: QUIET is for incidents whose alerts have ended and that no person leads.
QUIET, FORGOTTEN = 3600.0, 86400.0
#: Longest text that is taken from an alert.
LONGEST = 300


@dataclass(frozen=True)
class Alert:
    """An alert in a message of Alertmanager. ``at``: when it began to fire or ended, in seconds since 1970."""

    name: str
    severity: str
    instance: str
    fingerprint: str
    firing: bool
    at: float
    summary: str

    def as_dict(self) -> dict[str, t.Any]:
        return {
            "name": self.name, "instance": self.instance, "level": self.severity, "fingerprint": self.fingerprint,
            "firing": self.firing, "at": instant(self.at),
        }  # fmt: skip

    def __str__(self) -> str:
        return f"{self.name}{f' for {self.instance}' if self.instance else ''}"


def parsed(body: bytes, cluster: str) -> list[Alert]:
    """The alerts in a message of Alertmanager.

    :raises InputError: this is not such a message, or it is about another cluster.
    """
    try:
        found = [(one["labels"], _alert(one)) for one in json.loads(body)["alerts"]]
    except (ValueError, KeyError, TypeError, AttributeError, RecursionError) as error:
        raise InputError(f"this is not a message of Alertmanager: {type(error).__name__}") from error
    # Alerts without this label come from rules of the site.
    others = sorted({_text(labels.get("cluster", cluster)) for labels, _alert in found} - {cluster})
    if others:
        raise InputError("this observer does not know the cluster", given=", ".join(others[:5]), possible=cluster)
    return [alert for _labels, alert in found if alert.name not in OWN]


def _alert(one: Mapping[str, t.Any]) -> Alert:
    labels, notes = one["labels"], one.get("annotations") or {}
    firing = {"firing": True, "resolved": False}[one["status"]]
    at = moment(one, "startsAt" if firing else "endsAt")
    if at is None or not labels["alertname"] or not one["fingerprint"]:
        raise ValueError("a time or a name is missing")
    severity = labels.get("severity")
    return Alert(
        name=_text(labels["alertname"]),
        # An alert without a known severity pages like sev1.
        severity=severity if severity in LEVELS else SEV1,
        instance=_text(labels.get("instance", "")),
        fingerprint=_text(one["fingerprint"]),
        firing=firing,
        at=at,
        summary=masked(_text(notes.get("summary", ""))),
    )


def _text(value: t.Any) -> str:
    return "".join(letter if letter.isprintable() else " " for letter in str(value)[:LONGEST])


# which incident -------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Known:
    """The alerts of an incident: for each fingerprint, whether it fires, and since when or until when.

    ``outages``: the fingerprints of its alerts in :data:`OUTAGE`.
    """

    names: frozenset[str] = frozenset()
    states: Mapping[str, tuple[bool, float]] = field(default_factory=dict)
    outages: frozenset[str] = frozenset()

    def told(self, name: str, fingerprint: str, *, firing: bool, at: float) -> Known:
        outages = self.outages | {fingerprint} if name in OUTAGE else self.outages
        return Known(self.names | {name}, {**self.states, fingerprint: (firing, at)}, outages)

    @property
    def outage_end(self) -> float:
        """Until when clients could not write, in seconds since 1970."""
        return max((math.inf if firing else at for firing, at in map(self.states.__getitem__, self.outages)), default=0)

    def news(self, alert: Alert) -> bool:
        """Whether the alert changes what an open incident knows."""
        firing, at = self.states.get(alert.fingerprint, (False, 0.0))
        return firing != alert.firing and alert.at > at


def known(incident: Incident) -> Known:
    found = Known()
    for entry in incident.entries:
        if entry["kind"] != ALERTS:
            continue
        for one in entry.get("alerts") or ():
            # Another host may have written a damaged line.
            if isinstance(one, dict) and {"name", "fingerprint", "firing", "at"} <= one.keys():
                at = moment(one, "at") or 0.0
                found = found.told(str(one["name"]), str(one["fingerprint"]), firing=one["firing"] is True, at=at)
    return found


class Sorting:
    """Assigns alerts to the incidents of a cluster, and opens new ones.

    :param causes: for each runbook, the alerts that lead to it. Alerts with a common runbook have the same cause.
    """

    def __init__(
        self, cluster: str, found: Sequence[Incident], causes: Collection[Collection[str]], by: str, now: float
    ) -> None:
        self._cluster, self._found, self._causes, self._by, self._now = cluster, list(found), causes, by, now
        self._known = {one.id: known(one) for one in found}
        #: The new incidents' first alert, and the alerts of each incident that are news.
        self._first: dict[str, Alert] = {}
        self._news: dict[str, list[Alert]] = {}

    def add(self, alert: Alert) -> None:
        there = [one for one in self._found if one.is_open and (self._lives(one, alert) or not alert.firing)]
        having = [one for one in there if alert.fingerprint in self._known[one.id].states]
        if having:
            if self._known[having[-1].id].news(alert):
                self._join(having[-1].id, alert)
        elif alert.firing and not self._closed(alert):
            fitting = [one for one in there if self._fits(one, alert)]
            if not fitting and len(there) >= MOST_OPEN:
                fitting = there
            self._join(fitting[-1].id if fitting else self._new(alert), alert)

    def opens(self, alert: Alert) -> bool:
        """Whether the alert would open an incident."""
        before = len(self._found)
        self.add(alert)
        return len(self._found) > before

    def entries(self) -> dict[str, list[Entry]]:
        """What the journal of each incident gets."""
        return {name: [*self._opening(name), self._told(alerts)] for name, alerts in self._news.items()}

    def _closed(self, alert: Alert) -> bool:
        """Whether the incident of this alert was closed while the alert fired."""
        return any(
            alert.fingerprint in self._known[one.id].states and alert.at <= (moment({"at": one.closed_at}, "at") or 0.0)
            for one in self._found
            if not one.is_open
        )

    def _lives(self, incident: Incident, alert: Alert) -> bool:
        """Whether the incident was still worked on when the alert began to fire."""
        fires = any(firing for firing, _since in self._known[incident.id].states.values())
        newest = max((moment(one, "recorded_at") or 0.0 for one in incident.entries), default=self._now)
        return alert.at <= newest + (FORGOTTEN if fires or incident.roles else QUIET)

    def _fits(self, incident: Incident, alert: Alert) -> bool:
        """A person's incident has no alerts at first, and then takes any."""
        names = self._known[incident.id].names
        if not names or alert.name in names or alert.at <= self._known[incident.id].outage_end:
            return True
        return any(alert.name in one and names & set(one) for one in self._causes)

    def _join(self, name: str, alert: Alert) -> None:
        self._known[name] = self._known[name].told(alert.name, alert.fingerprint, firing=alert.firing, at=alert.at)
        self._news.setdefault(name, []).append(alert)

    def _new(self, alert: Alert) -> str:
        name = incident_rules.new_id(self._found, self._cluster, self._now)
        self._found.append(Incident(name, (), cluster=self._cluster))
        self._known[name] = Known()
        self._first[name] = alert
        return name

    def _opening(self, name: str) -> list[Entry]:
        """The entries before the one with the alerts."""
        severity = min((one.severity for one in self._news[name] if one.firing), default="")
        if name not in self._first:
            before = next(one.severity for one in self._found if one.id == name)
            worse = bool(severity) and severity < before
            return [self._entry("severity", severity=severity, reason="alerts have this severity")] if worse else []
        alert = self._first[name]
        summary = alert.summary or f"{alert} fires"
        again = self._earlier(alert)
        return [
            self._entry("opened", cluster=self._cluster, severity=severity, summary=summary, automatic=True),
            *([self._entry("note", text=f"{alert} also fired in the closed incident {again}")] if again else []),
        ]

    def _earlier(self, alert: Alert) -> str:
        closed = [one.id for one in self._found if one.closed_at and alert.fingerprint in self._known[one.id].states]
        return closed[-1] if closed else ""

    def _told(self, alerts: Sequence[Alert]) -> Entry:
        parts = [_named("", [one for one in alerts if one.firing])]
        parts.append(_named("ended: ", [one for one in alerts if not one.firing]))
        return self._entry(ALERTS, text="; ".join(filter(None, parts)), alerts=[one.as_dict() for one in alerts])

    def _entry(self, kind: str, **fields: t.Any) -> Entry:
        now = instant(self._now)
        return {"kind": kind, "occurred_at": now, "recorded_at": now, "by": self._by, **fields}


def _named(begin: str, alerts: Sequence[Alert]) -> str:
    """The first alerts by name, and the number of the others."""
    names = list(dict.fromkeys(map(str, alerts)))
    more = f" and {len(names) - 5} more" if len(names) > 5 else ""
    return f"{begin}{', '.join(names[:5])}{more}" if names else ""

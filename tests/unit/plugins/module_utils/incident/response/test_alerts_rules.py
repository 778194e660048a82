# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which incident an alert belongs to."""

from __future__ import annotations

import json
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import incident_rules, journal_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response import alerts_rules as rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.alerts_rules import Alert

#: 2026-12-19T03:12:00Z
NOW = 1_797_649_920.0
CAUSES = [("NoPrimary", "TransactionsFail", "PostgresDown"), ("ArchivingFails",)]
HOUR = 3600.0


def alert(name: str, at: float = NOW, *, severity: str = "sev1", firing: bool = True) -> Alert:
    return Alert(name, severity, "", f"id of {name}", firing, at, f"{name} of orders")


class Book:
    """The journals of a cluster, as the responder writes them."""

    def __init__(self) -> None:
        self.journals: dict[str, str] = {}

    def take(self, *alerts: Alert, now: float = NOW) -> None:
        sorting = rules.Sorting("orders", self.incidents, CAUSES, "first response of observer1", now)
        for one in alerts:
            sorting.add(one)
        for name, entries in sorting.entries().items():
            self.journals[name] = journal_rules.added(self.journals.get(name, ""), entries)

    def note(self, name: str, request: dict[str, t.Any], now: float = NOW) -> None:
        [incident] = [one for one in self.incidents if one.id == name]
        entries = incident_rules.noting(incident, request, "anna", now)
        self.journals[name] = journal_rules.added(self.journals[name], entries)

    @property
    def incidents(self) -> list[Incident]:
        found = sorted(self.journals.items())
        return [incident_rules.told(name, journal_rules.read(journal).entries) for name, journal in found]

    @property
    def alerts(self) -> list[set[str]]:
        return [set(rules.known(one).names) for one in self.incidents]


@pytest.fixture
def book() -> Book:
    return Book()


def test_alerts_with_a_common_runbook_join_one_incident(book: Book) -> None:
    book.take(alert("PostgresDown"), alert("ArchivingFails", severity="sev2"))
    book.take(alert("NoPrimary"))
    assert book.alerts == [{"PostgresDown", "NoPrimary"}, {"ArchivingFails"}]
    assert [one.severity for one in book.incidents] == ["sev1", "sev2"]
    assert book.incidents[0].summary == "PostgresDown of orders"


def test_alerts_that_begin_while_clients_cannot_write_join_that_incident(book: Book) -> None:
    book.take(alert("NoPrimary"))
    book.take(alert("NoStandbyLeft", NOW + 60))
    book.take(alert("NoPrimary", NOW + 120, firing=False))
    # Alertmanager has inhibited the first one until now.
    book.take(alert("PoolWaits", NOW + 30), alert("ArchivingFails", NOW + 121))
    assert book.alerts == [{"NoPrimary", "NoStandbyLeft", "PoolWaits"}, {"ArchivingFails"}]


def test_a_worse_alert_raises_the_severity(book: Book) -> None:
    book.take(alert("NoPrimary", severity="sev2"))
    book.take(alert("TransactionsFail"))
    assert [one.severity for one in book.incidents] == ["sev1"]


def test_an_alert_joins_the_incident_of_a_person(book: Book) -> None:
    given = {"cluster": "orders", "severity": "sev1", "summary": "no order can be saved"}
    book.journals["20261219T031100Z-orders"] = journal_rules.added(
        "", incident_rules.opening([], given, "anna", NOW - 60)
    )
    book.take(alert("ArchivingFails"))
    assert book.alerts == [{"ArchivingFails"}]


def test_repeated_and_late_messages_add_nothing(book: Book) -> None:
    book.take(alert("NoPrimary"))
    book.take(alert("NoPrimary", NOW + 60, firing=False))
    before = dict(book.journals)
    book.take(alert("NoPrimary"), alert("NoPrimary", NOW + 60, firing=False), alert("ReplayPaused", firing=False))
    assert book.journals == before


def test_a_new_fault_does_not_join_an_incident_that_was_left_open(book: Book) -> None:
    book.take(alert("NoPrimary"))
    book.take(alert("NoPrimary", NOW + 60, firing=False), now=NOW + 60)
    book.take(alert("NoPrimary", NOW + HOUR / 2), now=NOW + HOUR / 2)
    assert len(book.incidents) == 1
    book.take(alert("NoPrimary", NOW + HOUR, firing=False), now=NOW + HOUR)
    book.take(alert("NoPrimary", NOW + 3 * HOUR), now=NOW + 3 * HOUR)
    assert len(book.incidents) == 2


def test_the_first_person_who_adds_a_note_leads(book: Book) -> None:
    book.take(alert("NoPrimary"))
    [incident] = book.incidents
    assert (incident.automatic, incident.roles) == (True, {})
    book.note(incident.id, {"note": "restarted PgBouncer"})
    assert book.incidents[0].roles == {"commander": "anna"}


def test_alerts_about_incidents_open_none() -> None:
    own = {"startsAt": "2026-12-19T03:12:00Z", "status": "firing", "fingerprint": "1"}
    body = {"alerts": [{**own, "labels": {"alertname": name}} for name in ("FirstResponse", "IncidentNeedsHelp", "X")]}
    assert [one.name for one in rules.parsed(json.dumps(body).encode(), "orders")] == ["X"]
    with pytest.raises(InputError, match="does not know the cluster"):
        rules.parsed(json.dumps(body).encode().replace(b'"X"', b'"X", "cluster": "bills"'), "orders")


def test_a_person_who_opens_an_incident_takes_over_that_of_an_alert(book: Book) -> None:
    book.take(alert("NoPrimary"))
    [incident] = book.incidents
    assert incident_rules.unled(book.incidents, NOW + 60) == incident
    assert incident_rules.unled(book.incidents, NOW + 3600) is None, "an old alert has another cause"
    given = {"severity": "sev1", "summary": "no order can be saved", "drill": True}
    with pytest.raises(InputError, match="needs a reason"):
        incident_rules.taking(incident, {**given, "severity": "sev2"}, "anna", NOW + 60)
    another = {**given, "cluster": "orders"}
    assert incident_rules.opening(book.incidents, another, "anna", NOW + 3600), "the open incident has no commander"
    entries = incident_rules.taking(incident, given, "anna", NOW + 60)
    book.journals[incident.id] = journal_rules.added(book.journals[incident.id], entries)
    [taken] = book.incidents
    assert (taken.summary, taken.roles, taken.drill) == ("no order can be saved", {"commander": "anna"}, True)
    assert taken.opened_at == incident.opened_at
    assert incident_rules.unled(book.incidents, NOW + 60) is None
    with pytest.raises(RefusedError, match="is open"):
        incident_rules.opening(book.incidents, another, "bert", NOW + 3600)

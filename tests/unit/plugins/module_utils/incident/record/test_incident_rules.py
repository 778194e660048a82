# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a request adds to an incident, and which requests are refused."""

from __future__ import annotations

import pytest
from incidents import NOW, OPENING, incident

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import incident_rules as rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import journal_rules


def test_the_person_who_opens_an_incident_leads_it() -> None:
    found = incident()
    assert (found.severity, found.summary, found.is_open, found.drill) == ("sev1", "no order can be saved", True, False)
    assert found.roles == {"commander": "anna"} and found.alone
    assert not incident({"technical": "bert"}).alone


def test_a_later_note_replaces_what_was_said_before() -> None:
    found = incident(
        {"severity": "sev2", "severity_reason": "one region still works", "impact": "Saving is slow"},
        {"commander": "carl", "impact": "Some orders fail", "reached": "mitigated", "at": "03:13"},
    )
    assert (found.severity, found.impact, found.roles["commander"]) == ("sev2", "Some orders fail", "carl")
    assert found.reached == {"mitigated": "2026-12-19T03:13:00.000Z"}


@pytest.mark.parametrize("missing", ["severity", "summary"])
def test_an_incident_needs_a_severity_and_a_summary(missing: str) -> None:
    with pytest.raises(InputError) as refused:
        rules.opening([], {**OPENING, missing: None}, "anna", NOW)
    assert rules.VARIABLES[missing] in refused.value.message
    assert list(refused.value.next_variables or {}) == [rules.VARIABLES[missing]]


def test_a_second_incident_needs_another() -> None:
    with pytest.raises(RefusedError) as refused:
        rules.opening([incident()], OPENING, "anna", NOW)
    advised = dict(refused.value.next_variables or {})
    assert (advised["resilience_incident_mode"], advised["resilience_severity"]) == ("noted", None)
    assert rules.opening([incident()], {**OPENING, "another": True}, "anna", NOW)
    assert rules.opening([incident(closed=True)], OPENING, "anna", NOW)


def test_a_repeated_request_finds_the_incident_that_it_opened() -> None:
    assert rules.same([incident()], OPENING) is not None
    assert rules.same([incident(closed=True)], OPENING) is None
    assert rules.same([incident()], {**OPENING, "summary": "the site is slow"}) is None


def test_two_incidents_of_the_same_second_have_different_ids() -> None:
    assert rules.new_id([incident()], "orders", NOW) == "20261219T031201Z-orders"


def test_with_two_open_incidents_a_note_needs_an_id() -> None:
    both = [incident(), incident(name="20261219T040000Z-orders")]
    with pytest.raises(InputError) as refused:
        rules.chosen(both, None, "noted", "orders")
    assert all(one.id in str(refused.value.possible) for one in both)
    assert rules.chosen(both, both[1].id, "noted", "orders") == both[1]
    with pytest.raises(InputError, match="no incident with this ID"):
        rules.chosen(both, "20261219T050000Z-orders", "noted", "orders")


@pytest.mark.parametrize("wanted", [None, "20261219T031200Z-orders"])
def test_a_closed_incident_takes_a_note_only_with_a_new_review(wanted: str | None) -> None:
    found = [incident(closed=True)]
    with pytest.raises(RefusedError, match="was closed at 2026-12-19 04:00 UTC") as refused:
        rules.chosen(found, wanted, "noted", "orders")
    assert dict(refused.value.next_variables or {})["resilience_incident_mode"] == "closed"
    assert rules.chosen(found, found[0].id, "closed", "orders") == found[0]


def test_without_an_incident_the_error_shows_how_to_open_one() -> None:
    with pytest.raises(RefusedError, match="no incident of orders is open") as refused:
        rules.chosen([], None, "noted", "orders")
    assert dict(refused.value.next_variables or {})["resilience_incident_mode"] == "opened"


def test_a_lower_severity_needs_a_reason() -> None:
    with pytest.raises(InputError, match="a severity below sev1 needs a reason"):
        rules.noting(incident(), {"severity": "sev3"}, "anna", NOW)


def test_an_empty_note_is_refused() -> None:
    with pytest.raises(InputError, match="no note or change to record"):
        rules.demand_note(rules.noting(incident(), {}, "anna", NOW))


@pytest.mark.parametrize(
    ("text", "time"),
    [
        ("03:10", "2026-12-19T03:10:00.000Z"),
        ("23:50", "2026-12-18T23:50:00.000Z"),
        ("2026-12-19T04:10:00+01:00", "2026-12-19T03:10:00.000Z"),
    ],
)
def test_a_note_can_have_an_earlier_time(text: str, time: str) -> None:
    [entry] = rules.noting(incident(), {"note": "restarted", "at": text}, "anna", NOW)
    assert (entry["occurred_at"], entry["recorded_at"]) == (time, "2026-12-19T03:12:00.000Z")


@pytest.mark.parametrize("text", ["yesterday", "2026-12-19T03:10:00", "25:00", "2026-12-19T09:00:00Z"])
def test_a_wrong_time_is_refused(text: str) -> None:
    with pytest.raises(InputError, match="resilience_incident_at"):
        rules.noting(incident(), {"note": "restarted", "at": text}, "anna", NOW)


def test_journal_and_incident_agree() -> None:
    found = incident({"note": "restarted"})
    text = journal_rules.added("", found.entries)
    assert rules.told(found.id, journal_rules.read(text).entries).summary == found.summary


def test_an_incident_can_be_marked_as_a_drill_later() -> None:
    assert not incident().drill
    assert incident({"drill": True}).drill

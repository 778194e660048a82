# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The review's timeline, times, detection and open actions, from records as their sources write them."""

from __future__ import annotations

import typing as t
from dataclasses import replace

import pytest
from incidents import NOW, OPENING, incident

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import hash_chain
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import (
    collected_rules,
    incident_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import review_rules as rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.collected_rules import Operation
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.review_rules import Sources
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.silence_rules import Silence

#: The fault begins 90 s before anna opens the incident.
FAULT = NOW - 90
NOTES = (
    {"note": "restarted PgBouncer | *twice*", "at": "03:13"},
    {"action": "Raise max_connections", "action_owner": "bert"},
)


def line(begin: float, seconds: float, outcome: str) -> dict[str, t.Any]:
    return {
        "schema": "fraiseql.resilience/availability/1", "utc": instant(begin), "seconds": seconds, "outcome": outcome,
        "transactions": int(seconds), "slowest_seconds": 0.1, "reason": "refused" if outcome == "failed" else "",
        "silence_seconds": 10.0,
    }  # fmt: skip


LINES = [
    line(NOW - 1900, 1809, "committed"),
    line(FAULT, 150, "failed"),
    line(FAULT + 151, 3000, "committed"),
]


def series(name: str, begin: float, seconds: int, step: int, **labels: str) -> dict[str, t.Any]:
    metric = {"__name__": "ALERTS", "alertname": name, "alertstate": "firing", "severity": "sev1", **labels}
    return {"metric": metric, "values": [[begin + at, "1"] for at in range(0, seconds + 1, step)]}


def answer(*found: dict[str, t.Any]) -> dict[str, t.Any]:
    return {"status": "success", "data": {"resultType": "matrix", "result": list(found)}}


def operation() -> Operation:
    operator = {"operator": {"user": "anna"}}
    events: list[dict[str, t.Any]] = [
        {"kind": "opened", "operation": "failover", "scenario": "primary_crash", **operator},
        {"kind": "approval", "approval": {"kind": "ssh", "approver": "carl"}},
        {"kind": "mark", "mark": "writable", "detail": "pg-a2"},
        {"kind": "added", "name": "ledger.jsonl"},
        {"kind": "sealed"},
    ]
    stamped = tuple({**event, "utc": instant(NOW + 10 + 10 * place)} for place, event in enumerate(events))
    return Operation("20261219T031210Z-failover-orders", stamped, "passed")


@pytest.fixture
def sources() -> Sources:
    period = collected_rules.period(incident(), NOW + 600)
    step = collected_rules.step(period)
    told = answer(
        series("TransactionsFail", FAULT + 15, 150, step, cluster="orders"), series("X", FAULT, 9, step, cluster="b")
    )
    return Sources(
        felt=collected_rules.felt({"observer": LINES}, period),
        alerts=collected_rules.alerts([told, told], "orders", period),
        operations=[operation()],
        expected={"primary_crash": ["PostgresqlDown", "NoPrimary"]},
    )


def test_the_times_are_derived_from_what_was_measured(sources: Sources) -> None:
    found = rules.moments(incident(), sources)
    assert found["began"].at == pytest.approx(FAULT, abs=2)
    seconds = rules.durations(found)
    assert seconds == {
        "detected": pytest.approx(15, abs=2),
        "acknowledged": pytest.approx(90, abs=2),
        "mitigated": pytest.approx(151, abs=2),
        "resolved": pytest.approx(170, abs=6),
    }


def test_older_faults_do_not_change_the_times(sources: Sources) -> None:
    period = collected_rules.period(incident(), NOW + 600)
    earlier = [line(NOW - 1900, 500, "committed"), line(NOW - 1399, 20, "failed"), line(NOW - 1378, 1287, "committed")]
    felt = collected_rules.felt({"observer": [*earlier, *LINES[1:]]}, period)
    assert felt is not None and len(felt.outages) == 2
    disk = collected_rules.Alert("DiskNearlyFull", "sev2", "pg-a1", NOW - 1700, None)
    wanted = rules.durations(rules.moments(incident(), sources))
    found = rules.moments(incident(), replace(sources, felt=felt, alerts=[disk, *(sources.alerts or ())]))
    assert rules.durations(found) == wanted
    assert f"could not write for {felt.outages[1].stretch.seconds:.1f} s" in review(
        incident(), replace(sources, felt=felt)
    )


def test_a_silence_from_before_the_fault_is_no_acknowledgement(sources: Sources) -> None:
    early, late = (
        Silence(frozenset(), name, "", at, NOW + 999) for name, at in (("eva", FAULT - 60), ("bert", FAULT + 40))
    )
    found = rules.moments(incident(), replace(sources, silences=[early, late]))
    assert found["acknowledged"] == rules.Moment(FAULT + 40, "bert silenced the alert")


def test_what_a_person_noted_replaces_a_measured_time(sources: Sources) -> None:
    told = incident({"reached": "mitigated", "at": "2026-12-19T03:13:30Z"}, {"reached": "resolved"})
    assert rules.moments(told, sources)["mitigated"] == rules.Moment(NOW + 90, "a person noted this time")


def test_without_a_source_a_time_is_unknown() -> None:
    found = rules.moments(incident(), Sources())
    assert rules.durations(found) == {"detected": 0, "acknowledged": 0, "mitigated": None, "resolved": None}
    checks = {check.name: check.verdict.value for check in rules.checks(Sources(problems=["no answer"]), [])}
    assert checks == {"clients_can_write": "unknown", "journal_intact": "passed", "timeline_complete": "unknown"}


def test_the_timeline_merges_all_sources_in_order_and_is_chained(sources: Sources) -> None:
    events = rules.timeline(incident(*NOTES), sources, NOW + 600)
    assert {event.source for event in events} == {"clients", "alert", "operation", "approval", "person"}
    assert [event.occurred for event in events] == sorted(event.occurred for event in events)
    texts = [event.text for event in events]
    assert texts.index("Test transactions begin to fail: refused") < texts.index("TransactionsFail fires (sev1)")
    assert "failover primary_crash: the new primary accepts writes (pg-a2)" in texts
    [late] = [event for event in events if event.text.startswith("restarted")]
    assert (late.occurred[11:16], late.recorded[11:16]) == ("03:13", "03:13")
    chain = hash_chain.read(rules.chained(events).encode())
    assert (len(chain.events), chain.problems) == (len(events), ())
    assert hash_chain.read(rules.chained(events).replace("refused", "slow").encode()).problems


def test_the_review_names_what_should_have_detected_the_fault(sources: Sources) -> None:
    assert rules.silent(sources) == ["PostgresqlDown or NoPrimary"]
    assert rules.silent(replace(sources, alerts=[])) == ["TransactionsFail", "PostgresqlDown or NoPrimary"]
    assert rules.silent(replace(sources, alerts=None)) == []
    told = incident(*NOTES)
    text = review(told, sources)
    assert "Detected because TransactionsFail fired." in text
    assert "- [ ] Raise max_connections (bert, no date)" in text
    assert "- [ ] Find out why PostgresqlDown or NoPrimary did not fire" in text
    assert "A person noticed the fault" not in text
    assert "A person noticed the fault" in review(told, replace(sources, alerts=[]))


def test_a_note_cannot_break_the_table(sources: Sources) -> None:
    assert r"| restarted PgBouncer \| \*twice\* |" in review(incident(*NOTES), sources)


def test_drills_are_marked_and_do_not_count(sources: Sources) -> None:
    entries = incident_rules.opening([], {**OPENING, "drill": True}, "anna", NOW)
    drill = incident_rules.told("20261219T031200Z-orders", entries)
    assert "This was a drill" in review(drill, sources)
    closed = incident(closed=True)
    fast = replace(closed, drill=True, seconds={"detected": 1.0})
    slow = replace(closed, seconds={"detected": 9.0, "mitigated": None})
    assert rules.typical([closed, slow, fast, incident()]) == {"detected": (7.0, 2)}


def test_an_alert_that_fires_twice_is_two_alerts() -> None:
    period = collected_rules.period(incident(), NOW + 600)
    step = collected_rules.step(period)
    once = series("NoPrimary", FAULT, 30, step)
    twice = {**once, "values": [*once["values"], *([at + 500, value] for at, value in once["values"])]}
    found = collected_rules.alerts([answer(twice)], "orders", period)
    assert [(one.begin - FAULT, one.end is None) for one in found] == [(0, False), (500, False)]
    burning = {**once, "values": [*once["values"], [NOW + 600, "1"]]}
    assert collected_rules.alerts([answer(burning)], "orders", period)[-1].end is None


@pytest.mark.parametrize(
    ("outcome", "verdict"), [("committed", "passed"), ("failed", "failed"), ("unknown", "unknown")]
)
def test_the_last_transaction_decides_whether_clients_can_write(outcome: str, verdict: str) -> None:
    period = collected_rules.period(incident(), NOW + 600)
    felt = collected_rules.felt({"observer": [line(NOW, 600, outcome)]}, period)
    assert rules.checks(Sources(felt=felt), [])[0].verdict.value == verdict


def review(told: incident_rules.Incident, sources: Sources) -> str:
    events = rules.timeline(told, sources, NOW + 600)
    found = rules.review(told, sources, events, rules.moments(told, sources), rules.checks(sources, []))
    return rules.markdown(found)


def test_an_incident_that_an_alert_opened_is_acknowledged_by_the_first_person() -> None:
    at = {"occurred_at": instant(NOW), "recorded_at": instant(NOW), "by": f"{incident_rules.RESPONSE}observer1"}
    opened = {"kind": "opened", "automatic": True, **OPENING, **at}
    alerts = {"kind": "alerts", "text": "NoPrimary", "alerts": [], **at}
    before = incident_rules.told("20261219T031200Z-orders", [opened, alerts])
    found = rules.moments(before, Sources())
    assert (found["detected"].at, found["detected"].source) == (NOW, collected_rules.ALERT)
    assert found["acknowledged"].at is None
    notes = incident_rules.noting(before, {"note": "looking"}, "anna", NOW + 60)
    after = incident_rules.told(before.id, [*before.entries, *notes])
    assert rules.moments(after, Sources())["acknowledged"].at == NOW + 60
    assert after.roles == {"commander": "anna"}
    # Prometheus tells which alerts fired. Without it, the journal does.
    texts = [[event.text for event in rules.timeline(after, Sources(alerts=one), NOW)] for one in ([], None)]
    assert ["Alerts: NoPrimary" in one for one in texts] == [False, True]


@pytest.mark.parametrize(("name", "source"), [("rotate_passwords", "change"), ("failover", "operation")])
def test_an_operation_has_its_source_and_the_time_of_its_evidence(name: str, source: str) -> None:
    opened = {"kind": "opened", "operation": name, "utc": instant(FAULT)}
    first, *_later = rules.timeline(incident(), Sources(operations=[Operation("folder", (opened,), "")]), NOW + 600)
    assert (first.source, first.occurred, first.recorded) == (source, instant(FAULT), instant(FAULT))


def test_the_review_says_from_when_its_times_are_measured(sources: Sources) -> None:
    assert "from the start of the fault (the first test transaction failed)." in review(incident(), sources)
    assert "(not recorded, so the opening of the incident is used)." in review(incident(), Sources())


@pytest.mark.parametrize("began", ["", instant(FAULT)])
def test_an_alert_that_fires_all_the_time_has_not_detected_the_fault(began: str) -> None:
    told = replace(incident(), began=began)
    old = collected_rules.Alert("BackupOld", "sev3", "", collected_rules.period(told, NOW).begin, None)
    assert rules.moments(told, Sources(alerts=[old])) == rules.moments(told, Sources(alerts=[]))


def test_a_late_note_does_not_extend_the_reviewed_time() -> None:
    closed = incident(closed=True)
    again = {**closed.entries[-1], "recorded_at": instant(NOW + 86400), "seconds": {"detected": 7.0}}
    later = incident_rules.told(closed.id, [*closed.entries, again])
    assert collected_rules.period(later, NOW + 90000) == collected_rules.period(closed, NOW + 90000)
    assert later.seconds == {"detected": 7.0}

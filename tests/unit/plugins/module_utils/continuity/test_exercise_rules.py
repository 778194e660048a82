# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tabletop exercises of all runbooks, and the reports of exercises."""

from __future__ import annotations

import typing as t

import pytest
from markupsafe import escape

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity import exercise_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import tabletop
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, library

BOOKS = {book.id: book for book in library.listing(catalogue.RUNBOOKS)[0]}
TODAY = "2027-01-15"
RECORD = {
    "date": TODAY,
    "facilitator": "ben",
    "players": ["anna"],
    "decided_after": "35 min",
    "missed_steps": [],
    "follow_ups": [],
}
PEOPLE = {"anna": {"name": "Anna", "contact": "1", "receiver": "pager"}, "ben": {"name": "Ben", "contact": "2"}}


@pytest.mark.parametrize("name", BOOKS)
def test_only_the_facilitator_gets_the_answers(name: str) -> None:
    book = BOOKS[name]
    files = tabletop.files(book, "orders", TODAY, "sign")
    answers = [escape(text) for text in (book.title, *(step.title for step in book.steps if step.phase))]
    assert [text for text in answers if text in files["players.html"] or text not in files["facilitator.html"]] == []
    assert catalogue.loaded(files["record.yml"])["resilience_exercise_record"].keys() == RECORD.keys()


@pytest.mark.parametrize(
    ("given", "verdicts"),
    [
        ({}, "passed passed"),
        ({"decided_after": "36 min"}, "failed passed"),
        ({"missed_steps": ["plan"]}, "passed failed"),
    ],
)
def test_a_record_is_judged_by_the_runbook(given: dict[str, t.Any], verdicts: str) -> None:
    report = exercise_rules.tabletop_report(BOOKS["primary_host_lost"], RECORD | given, TODAY)
    assert [one["verdict"] for one in report["checks"]] == verdicts.split()


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"players": []}, "players is empty"),
        ({"date": "2027-01-16"}, "earlier day"),
        ({"decided_after": "soon"}, "not a duration"),
        ({"missed_steps": ["pray"]}, "no step pray"),
        ({"follow_ups": [{"action": "Print", "owner": "", "due": TODAY}]}, "item 1 needs"),
        ({"follow_ups": [{"action": "Print", "owner": one, "due": TODAY} for one in PEOPLE]}, "item 2 repeats"),
    ],
)
def test_a_wrong_record_is_refused(given: dict[str, t.Any], said: str) -> None:
    with pytest.raises(InputError, match=said):
        exercise_rules.tabletop_report(BOOKS["primary_host_lost"], RECORD | given, TODAY)


@pytest.mark.parametrize(
    ("by_hand", "verdict"), [({}, "unknown"), ({"ben": "never"}, "failed"), ({"ben": "4 min"}, "passed")]
)
def test_a_person_without_a_receiver_is_called_by_hand(by_hand: dict[str, str], verdict: str) -> None:
    report = exercise_rules.communication_report(PEOPLE, {"anna": {"seconds": 0}}, by_hand)
    assert [one["verdict"] for one in report["checks"]] == ["passed", verdict]


def test_an_answer_by_hand_cannot_replace_a_measured_one() -> None:
    with pytest.raises(InputError, match="no receiver"):
        exercise_rules.communication_report(PEOPLE, {}, {"anna": "1 s"})

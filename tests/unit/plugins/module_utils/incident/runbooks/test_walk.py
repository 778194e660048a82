# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The current step of a run follows from its recorded outcomes. Only questions that need a person are asked."""

from __future__ import annotations

import typing as t

import pytest
from sample_runbook import SCHEMA, Record, document, step

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook, parsed
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.walk import Done, Person

ANNA = Person("anna")


def books(*documents: Record) -> dict[str, Runbook]:
    return {one["id"]: parsed(one, SCHEMA, one["id"]) for one in documents or (document(),)}


def stands(*done: Done, among: dict[str, Runbook] | None = None) -> walk.Standing:
    return walk.standing(among or books(), "cellar_wet", done)


def outcomes(*told: str) -> list[Done]:
    """Parse outcomes such as ``look failure`` and ``choose=drain``."""
    found = []
    for one in told:
        where, _equals, to = one.partition("=")
        found.append(Done(where, "success", to=to) if to else Done(*one.split()))
    return found


def through(inner: str, **changed: t.Any) -> Record:
    """Return the sample runbook. Another runbook replaces its manual step."""
    made = document(**changed)
    by_hand = step(made, "shut")
    for key in ("text", "destructive"):
        del by_hand[key]
    by_hand.update(type="runbook", runbook=inner)
    return made


def pump() -> Record:
    steps = [one for one in document()["steps"] if one["id"] in ("look", "dry", "done", "lost")]
    steps[0]["next"] = {"success": "dry", "failure": "lost", "unknown": "lost"}
    return document(id="pump", steps=steps)


@pytest.mark.parametrize(
    ("done", "where", "verdict"),
    [
        ([], "look", ""),
        (["look success"], "dry", ""),
        (["look failure"], "choose", ""),
        (["look unknown"], "choose", ""),
        (["look failure", "choose=shut"], "shut", ""),
        (["look failure", "choose=shut", "shut failure"], "drain", ""),
        (["look failure", "choose=lost"], "lost", "failed"),
        (["look success", "dry success"], "done", "passed"),
        (["look success", "dry unknown"], "lost", "failed"),
    ],
)
def test_each_outcome_leads_to_its_next_step(done: list[str], where: str, verdict: str) -> None:
    now = stands(*outcomes(*done))
    assert (now.where, now.verdict) == (where, verdict)


@pytest.mark.parametrize(
    ("playbook", "variable", "last", "advised"),
    [
        ("failover", "resilience_cluster", "drain failure", "failover"),
        ("failover", "resilience_cluster", "drain failure, dry failure", "failover"),
        ("failover", "resilience_cluster", "drain failure, drain success", None),
        ("failover", "resilience_cluster", "look failure", None),
        ("restore", "resilience_restore_target", "drain failure", None),
        ("respond", "resilience_cluster", "drain failure", "runbooks.cellar_wet.respond"),
    ],
)
def test_a_failed_playbook_is_advised_only_if_its_name_is_the_whole_command(
    playbook: str, variable: str, last: str, advised: str | None
) -> None:
    made = document()
    step(made, "drain")["task"] = {"playbook": playbook, "variables": {variable: "$CLUSTER"}}
    done = outcomes(*last.split(", "))
    assert walk.failed_playbook(books(made), "cellar_wet", done, shipped=True) == advised
    of_site = walk.failed_playbook(books(made), "cellar_wet", done, shipped=False)
    assert of_site == (None if playbook == "respond" else advised)


def test_a_test_can_only_use_results_of_earlier_steps() -> None:
    now = stands(Done("look", "failure", ("it rises",)))
    assert now.known["look"] == {"outcome": "failure", "said": ["it rises"], "codes": []}
    assert now.known["drain"] == {"outcome": "", "said": [], "codes": []}
    assert now.book.id == "cellar_wet" and now.step.id == "choose"


def test_a_run_ends_if_a_step_is_reached_too_often() -> None:
    given = document()
    step(given, "dry")["next"]["failure"] = "look"
    step(given, "look")["attempts"] = 2
    round_about = outcomes("look success", "dry failure")
    assert stands(*round_about, among=books(given)).where == "look"
    now = stands(*round_about, *round_about, among=books(given))
    assert (now.where, now.verdict) == ("look", "unknown")
    assert now.reason == "the step look may run only 2 times, and did not succeed"


def test_an_inner_runbook_returns_its_outcome() -> None:
    among = books(through("pump"), pump())
    into = outcomes("look failure", "choose=shut")
    now = stands(*into, among=among)
    assert (now.where, now.book.id) == ("shut/look", "pump")
    assert now.known["look"]["outcome"] == ""
    well = [*into, *outcomes("shut/look success", "shut/dry success")]
    assert stands(*well, among=among).known["shut"] == {
        "outcome": "success",
        "said": ["The cellar is dry"],
        "codes": [],
    }
    badly = [*into, *outcomes("shut/look failure")]
    now = stands(*badly, among=among)
    assert (now.where, now.known["shut"]["outcome"]) == ("drain", "failure")


def test_an_inner_runbook_without_an_end_is_unknown() -> None:
    inner = pump()
    step(inner, "dry")["next"]["failure"] = "look"
    step(inner, "look")["attempts"] = 1
    among = books(through("pump"), inner)
    told = ["look failure", "choose=shut", "shut/look success", "shut/dry failure"]
    now = stands(*outcomes(*told), among=among)
    assert (now.where, now.known["shut"]["outcome"]) == ("drain", "unknown")


def test_records_that_do_not_match_the_runbook_are_refused() -> None:
    with pytest.raises(InputError, match="the runbook cannot continue its earlier run"):
        stands(Done("dry", "success"))


# repeated checks ------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("done", "first"),
    [
        ([], 0),
        (["look failure"], 0),
        (["look failure", "choose=drain"], 0),
        (["look failure", "choose=drain", "drain success"], 3),
        (["look failure", "choose=shut", "shut success"], 3),
        (["look failure", "choose=drain", "drain success", "dry success"], 3),
    ],
)
def test_checks_after_the_last_change_are_repeated(done: list[str], first: int) -> None:
    assert walk.to_look_again(books(), "cellar_wet", outcomes(*done)) == first


# answers of a person --------------------------------------------------------------------------------------------------


def test_a_decision_can_be_answered_by_number_by_step_or_as_unknown() -> None:
    book = books()["cellar_wet"]
    choose = book.by_id["choose"]
    told = [walk.answered("choose", book, choose, one, ANNA) for one in ("1", "2", "shut", "unknown")]
    assert [one.to for one in told] == ["drain", "shut", "shut", "lost"]
    assert [one.answer for one in told] == ["it rises", "it stands", "it stands", "It is unknown"]
    assert [one.outcome for one in told] == ["success", "success", "success", "unknown"]
    assert {(one.by, one.drill) for one in told} == {("anna", False)}
    with pytest.raises(InputError, match="'3' does not answer the question \"Does it still rise") as refused:
        walk.answered("choose", book, choose, "3", ANNA)
    assert refused.value.possible == "drain (it rises); shut (it stands); unknown (It is unknown)"


def test_two_answers_with_the_same_next_step_are_distinguished() -> None:
    given = document()
    step(given, "choose")["branches"].append({"when": "it boils", "next": "drain"})
    book = books(given)["cellar_wet"]
    choose = book.by_id["choose"]
    assert list(walk.possible(book, choose)) == ["1", "shut", "3", "unknown"]
    assert walk.answered("choose", book, choose, "3", ANNA).answer == "it boils"
    with pytest.raises(InputError):
        walk.answered("choose", book, choose, "drain", ANNA)


def test_a_manual_step_is_done_failed_or_unknown() -> None:
    book = books()["cellar_wet"]
    shut = book.by_id["shut"]
    told = [walk.answered("shut", book, shut, one, ANNA).outcome for one in ("done", "failed", "unknown")]
    assert told == ["success", "failure", "unknown"]
    with pytest.raises(InputError, match="'1' does not answer the question \"The main is shut") as refused:
        walk.answered("shut", book, shut, "1", ANNA)
    assert refused.value.possible == "done (It is done); failed (It could not be done); unknown (It is unknown)"


def test_an_answer_without_a_question_is_refused() -> None:
    among = books(through("pump"), pump())
    walk.check_answers(among, "cellar_wet", {"choose": "drain", "choose:2": "2"})
    with pytest.raises(InputError, match="cellar_wet has no question 'look'"):
        walk.check_answers(among, "cellar_wet", {"look": "done"})
    with pytest.raises(InputError, match="'attic' does not answer"):
        walk.check_answers(among, "cellar_wet", {"choose": "attic"})


def test_a_step_of_an_inner_runbook_is_named_by_its_place() -> None:
    wet = through("cellar_wet", id="house")
    walk.check_answers(books(wet, document()), "house", {"shut/shut": "done", "shut/choose": "1"})


# the record -----------------------------------------------------------------------------------------------------------


def ended(told: str, by: str = "", said: t.Sequence[str] = ()) -> Record:
    [done] = outcomes(told)
    return {
        "kind": walk.ENDED,
        **walk.as_fields(Done(done.where, done.outcome, tuple(said), done.to, by, by and "yes")),
    }


def test_a_record_can_be_read_again() -> None:
    events = [{"kind": "opened"}, {"kind": walk.BEGUN, "step": "look"}, ended("look failure", said=["it rises"])]
    found = walk.history([*events, ended("choose=drain", by="anna"), {"kind": walk.BEGUN, "step": "drain"}])
    chosen = Done("choose", "success", (), "drain", "anna", "yes")
    assert found.done == (Done("look", "failure", ("it rises",)), chosen)
    assert found.begun
    assert not walk.history([*events, {"kind": walk.WAITS, "step": "choose"}]).begun


def test_a_repeated_check_with_the_same_outcome_changes_nothing() -> None:
    events = [ended("look failure"), ended("choose=drain", by="anna")]
    again = {**ended("look failure", said=["it stands"]), "kind": walk.RECHECKED, "place": 0, "was": "failure"}
    found = walk.history([*events, again])
    assert [one.where for one in found.done] == ["look", "choose"]
    assert found.done[0].said == ("it stands",)


def test_a_repeated_check_with_another_outcome_removes_later_steps() -> None:
    events = [ended("look failure"), ended("choose=drain", by="anna")]
    again = {**ended("look success"), "kind": walk.RECHECKED, "place": 0, "was": "failure"}
    found = walk.history([*events, again])
    assert found.done == (Done("look", "success"),)
    # The same question gets another key the next time, so that the old answer does not count again.
    assert found.key("choose") == "choose:2" and found.key("shut") == "shut"


def test_a_decision_that_no_longer_counts_is_removed() -> None:
    events = [ended("look failure"), ended("choose=drain"), {"kind": walk.BACK, "place": 1, "step": "choose"}]
    found = walk.history(events)
    assert [one.where for one in found.done] == ["look"] and found.key("choose") == "choose"

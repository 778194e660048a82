# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Make a tabletop exercise from a runbook, and the reports of exercises. Pure."""

from __future__ import annotations

import hashlib
import typing as t
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import (
    Record,
    is_date,
    seconds,
    spoken,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import (
    COUNTED,
    PHASES,
    Runbook,
    Sign,
    Step,
)

#: The questions are the same for all runbooks, so that they do not reveal the fault.
QUESTIONS: t.Final = {
    "response": ("How severe is this, and who leads?", "What do you check first?"),
    "investigation": ("What is the cause, and how do you know?", "What are your options, and what can each one lose?"),
    "mitigation": ("How do you prevent more damage?", "Who must approve that?"),
    "recovery": ("What do you run, and how would you undo it?", "How do you know that clients can work again?"),
    "aftercare": ("What is still at risk?", "Must you report this incident to an authority?"),
}
_STATES: t.Final = {"pass": "passes", "warn": "warns", "fail": "fails", "gone": "does not answer"}


@dataclass(frozen=True)
class Round:
    """One phase of the runbook. ``begin`` and ``end``: its time limits, in seconds after the alert."""

    phase: str
    begin: int
    end: int
    questions: tuple[str, ...]
    steps: tuple[Step, ...]


def rounds(book: Runbook) -> Iterator[Round]:
    begin = 0
    for phase in (name for name in PHASES if name in book.phases):
        end = begin + book.phases[phase].seconds
        steps = tuple(step for step in book.steps if step.phase == phase)
        yield Round(phase, begin, end, (*QUESTIONS[phase], "Whom do you inform, and what do you say?"), steps)
        begin = end


def observed(sign: Sign) -> str:
    """What the players see of a sign of the fault."""
    if sign.any:
        return observed(sign.any[0])
    if sign.hazard:
        return f"The playbook status reports {sign.hazard}"
    state = _STATES.get(sign.states[0], f"is {sign.states[0]}")
    return f"{sign.at.capitalize()}: the check '{sign.component}' {state}" + (
        f" ({sign.measure})" if sign.measure else ""
    )


def decision_limit(book: Runbook) -> int:
    """Seconds that the runbook allows before the recovery begins."""
    return sum(book.phases[name].seconds for name in COUNTED[:-1] if name in book.phases)


def tabletop_report(book: Runbook, record: Record, today: str) -> dict[str, t.Any]:
    """:raises InputError: the record is incomplete, or a date is wrong."""
    wrong = [f"{key} is empty" for key in ("facilitator", "players", "decided_after") if not record[key]]
    if not is_date(record["date"]) or record["date"] > today:
        wrong.append(f"date must be {today} or an earlier day")
    for place, item in enumerate(record["follow_ups"], start=1):
        if not (item["action"] and item["owner"] and is_date(item["due"]) and item["due"] >= record["date"]):
            wrong.append(
                f"follow-up item {place} needs an action, an owner, and a date that is not before the exercise"
            )
        elif item["action"] in [one["action"] for one in record["follow_ups"][: place - 1]]:
            # Both items would get the same ID, and only the last one would be due.
            wrong.append(f"follow-up item {place} repeats an action: give each item its own text")
    if unknown := [name for name in record["missed_steps"] if name not in book.by_id]:
        wrong.append(f"{book.id} has no step {', '.join(unknown)}")
    if wrong:
        raise InputError(
            f"the record of the exercise is not valid: {'; '.join(wrong)}",
            next_step="correct resilience_exercise_record, then run this command again",
        )
    decided, limit, missed = seconds(record["decided_after"]), decision_limit(book), record["missed_steps"]
    players = ", ".join(record["players"])
    items = [{**item, "id": _item_id(record["date"], item["action"])} for item in record["follow_ups"]]
    return {
        "checks": [
            _check(
                "decided_in_time",
                decided <= limit,
                f"{players} decided after {spoken(decided)}; the runbook allows {spoken(limit)}",
            ),
            _check("steps_named", not missed, f"missed steps: {', '.join(missed) or 'none'}"),
        ],
        "not_tested": [f"No command was run. {record['facilitator']} measured the time by hand"],
        "details": {
            **record,
            "held_utc": f"{record['date']}T00:00:00Z",
            "decided_seconds": decided,
            "follow_ups": items,
        },
    }


def _item_id(date: str, action: str) -> str:
    """The same item keeps its ID if the record is corrected and signed again."""
    return f"{date}-{hashlib.sha256(action.encode()).hexdigest()[:6]}"


def communication_report(people: Mapping[str, Record], sent: Record, by_hand: Record) -> dict[str, t.Any]:
    """Who answered when.

    :param sent: the answers of the module contact_trial.
    :param by_hand: for people without a receiver, the time until they answered a call, or ``never``.
    :raises InputError: ``by_hand`` names another person, or has no duration.
    """
    called = [name for name, one in people.items() if "receiver" not in one]
    if wrong := sorted(set(by_hand) - set(called)):
        raise InputError(
            "resilience_exercise_answers is only for people of the plan who have no receiver",
            given=", ".join(wrong),
            possible=", ".join(called) or None,
        )
    answers = {name: {**one, "by": people[name]["receiver"]} for name, one in sent.items()}
    for name, text in by_hand.items():
        answers[name] = {"seconds": None if text == "never" else seconds(str(text)), "by": people[name]["contact"]}
    checks = []
    for name, one in people.items():
        if name not in answers:
            why = f"{one['name']} has no receiver: call {one['contact']}, and set resilience_exercise_answers"
            checks.append(Check(name, Verdict.UNKNOWN, why).as_dict())
        elif (after := answers[name]["seconds"]) is None:
            checks.append(_check(name, False, f"{one['name']}: {answers[name].get('refused') or 'no answer'}"))
        else:
            checks.append(_check(name, True, f"{one['name']} answered after {spoken(after)}"))
    return {
        "checks": checks,
        "not_tested": ["The routes of Alertmanager", *(f"The answer of {name} was timed by hand" for name in by_hand)],
        "details": {"answers": answers},
    }


def _check(name: str, passed: bool, reason: str) -> dict[str, str]:
    return Check(name, Verdict.PASSED if passed else Verdict.FAILED, reason).as_dict()

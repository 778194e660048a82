# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Follow a runbook: find the next step, and check answers. Pure.

The position depends only on the recorded steps and their order. So an interrupted run continues from its record.
"""

from __future__ import annotations

import typing as t
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import OWN, Runbook, Step

#: Verdict of a nested runbook, as the outcome of the step that started it.
OUTCOME_OF: t.Final = {"passed": "success", "failed": "failure", "unknown": "unknown"}
#: The answer "I do not know", valid for every question.
NOT_KNOWN = "unknown"
#: Answers for a step that is done by hand.
SPOKEN: t.Final = {"done": "success", "failed": "failure", NOT_KNOWN: "unknown"}
_MEANS: t.Final = {"done": "It is done", "failed": "It could not be done", NOT_KNOWN: "It is unknown"}
#: Steps that may change the cluster.
CHANGING = frozenset({"action", "manual"})

#: Kinds of events in the record.
RUN, BEGUN, ENDED, WAITS, RECHECKED, BACK, ARRIVED = (
    "runbook_run", "step_begun", "step_ended", "step_waits", "step_rechecked", "runbook_back", "runbook_ended",
)  # fmt: skip

Books = Mapping[str, Runbook]


@dataclass(frozen=True)
class Done:
    """A completed step.

    ``where``: its path, such as ``restored/look`` in a nested runbook. ``to``: the next step that a decision chose.
    ``answer`` and ``by``: a person's answer, and the name. ``drill``: the answer comes from the data of a drill.
    """

    where: str
    outcome: str
    said: tuple[str, ...] = ()
    to: str = ""
    by: str = ""
    answer: str = ""
    drill: bool = False
    codes: tuple[str, ...] = ()


@dataclass(frozen=True)
class Standing:
    """The current position: before ``step``, or at the end with ``verdict`` and ``reason``.

    ``book``: the runbook of this step. ``known``: results of its steps, for tests of decisions.
    """

    where: str
    book: Runbook
    step: Step
    known: Mapping[str, Mapping[str, t.Any]]
    verdict: str = ""
    reason: str = ""


@dataclass
class _Frame:
    """A runbook in progress, and its current step."""

    book: Runbook
    step: Step
    visits: Counter[str] = field(default_factory=Counter)
    known: dict[str, dict[str, t.Any]] = field(default_factory=dict)


class _Walk:
    def __init__(self, books: Books, root: str) -> None:
        self._books = books
        self.frames: list[_Frame] = []
        self.ended: tuple[str, str] | None = None
        self._enter(books[root])

    @property
    def where(self) -> str:
        return "/".join(frame.step.id for frame in self.frames)

    def take(self, done: Done) -> None:
        """:raises InputError: the record does not fit this position."""
        if self.ended or done.where != self.where:
            raise InputError(
                "the runbook cannot continue its earlier run, because the recorded steps do not match the runbook",
                given=f"step {done.where} in the record, step {self.where} in the runbook",
                next_step="start the runbook from its beginning with -e resilience_runbook_anew=true",
            )  # fmt: skip
        self._go_on(done.outcome, done.said, done.to, done.codes)

    def _go_on(self, outcome: str, said: Sequence[str], to: str = "", codes: Sequence[str] = ()) -> None:
        frame = self.frames[-1]
        frame.known[frame.step.id] = {"outcome": outcome, "said": list(said), "codes": list(codes)}
        self._come_to(frame.book.by_id[to or frame.step.next[outcome]])

    def _enter(self, book: Runbook) -> None:
        unknown = {step.id: {"outcome": "", "said": [], "codes": []} for step in book.steps}
        self.frames.append(_Frame(book, book.steps[0], known=unknown))
        self._come_to(book.steps[0])

    def _come_to(self, step: Step) -> None:
        frame = self.frames[-1]
        frame.step = step
        frame.visits[step.id] += 1
        if step.attempts is not None and frame.visits[step.id] > step.attempts:
            self._leave("unknown", f"the step {step.id} may run only {step.attempts} times, and did not succeed")
        elif step.type == "end":
            self._leave(step.verdict, step.title)
        elif step.type == "runbook":
            self._enter(self._books[step.runbook])

    def _leave(self, verdict: str, reason: str) -> None:
        if len(self.frames) == 1:
            self.ended = (verdict, reason)
        else:
            self.frames.pop()
            self._go_on(OUTCOME_OF[verdict], (reason,))


def standing(books: Books, root: str, done: Sequence[Done]) -> Standing:
    """Return the position after the recorded steps.

    :param books: the runbook ``root`` and all runbooks that it leads to. Their graphs must be valid.
    """
    walk = _Walk(books, root)
    for one in done:
        walk.take(one)
    frame = walk.frames[-1]
    return Standing(walk.where, frame.book, frame.step, frame.known, *(walk.ended or ()))


def failed_playbook(books: Books, root: str, done: Sequence[Done], *, shipped: bool) -> str | None:
    """Return the playbook of the last action, if that failed and needs nothing but the cluster's name.

    Run by itself, the playbook prints its next command, such as the one that accepts a loss.

    :param shipped: the runbooks are the collection's. Only then do their own playbooks have a name in it.
    """
    actions = [one for one in done if step_of(books, root, one.where).type == "action"]
    if not actions or actions[-1].outcome != "failure":
        return None
    book, step = place_of(books, root, actions[-1].where)
    if step.task is None or not set(step.task.variables) <= {"resilience_cluster", "resilience_confirm"}:
        return None
    if step.task.playbook in OWN:
        return f"runbooks.{book.id}.{step.task.playbook}" if shipped else None
    return step.task.playbook


# Repeated checks ------------------------------------------------------------------------------------------------------


def to_look_again(books: Books, root: str, done: Sequence[Done]) -> int:
    """Return the index of the first recorded step that a resumed run repeats.

    Everything after the last change is repeated. Earlier checks describe a state that the runbook itself has changed.
    """
    for number in reversed(range(len(done))):
        if step_of(books, root, done[number].where).type in CHANGING:
            return number + 1
    return 0


def step_of(books: Books, root: str, where: str) -> Step:
    return place_of(books, root, where)[1]


def place_of(books: Books, root: str, where: str) -> tuple[Runbook, Step]:
    *through, last = where.split("/")
    book = books[root]
    for one in through:
        book = books[book.by_id[one].runbook]
    return book, book.by_id[last]


# Answers of a person --------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Person:
    """The person who answers. ``drill``: the answers come from the data of a drill."""

    name: str
    drill: bool = False


@dataclass(frozen=True)
class Possible:
    """The text of an answer, and the next step."""

    means: str
    next: Step


def asks(step: Step) -> bool:
    """Whether a person must report the outcome, because no program can."""
    return step.type == "manual" or (step.type in ("check", "action") and step.task is None)


def possible(book: Runbook, step: Step) -> dict[str, Possible]:
    """Return the possible answers to a step."""
    if step.type != "decision":
        return {word: Possible(_MEANS[word], book.by_id[step.next[outcome]]) for word, outcome in SPOKEN.items()}
    ways = Counter(one.next for one in step.branches)
    found = {
        one.next if ways[one.next] == 1 else str(number): Possible(one.when, book.by_id[one.next])
        for number, one in enumerate(step.branches, 1)
    }
    return {**found, NOT_KNOWN: Possible(_MEANS[NOT_KNOWN], book.by_id[step.next["unknown"]])}


def answered(where: str, book: Runbook, step: Step, answer: str, person: Person) -> Done:
    """Complete a step with an answer.

    :raises InputError: the answer is not possible.
    """
    there = possible(book, step)
    by_number = dict(zip(map(str, range(1, len(step.branches) + 1)), there, strict=False))
    word = by_number.get(answer, answer)
    if word not in there:
        raise InputError(
            f"'{answer}' does not answer the question \"{step.title}\"",
            given=f"resilience_runbook_answers: {where}={answer}",
            possible="; ".join(f"{name} ({one.means})" for name, one in there.items()),
            next_step="answer with one of them",
        )
    chosen, decides = there[word], step.type == "decision"
    outcome = ("unknown" if word == NOT_KNOWN else "success") if decides else SPOKEN[word]
    to = chosen.next.id if decides else ""
    return Done(where, outcome, to=to, by=person.name, answer=chosen.means, drill=person.drill)


def check_answers(books: Books, root: str, answers: Mapping[str, str]) -> None:
    """Check all given answers before the start.

    :raises InputError: an answer is for a step without a question, or is not possible there.
    """
    asked = list(_asked(books, books[root], ""))
    for given, answer in answers.items():
        where = given.partition(":")[0]
        if where not in asked:
            raise InputError(
                f"the runbook {root} has no question '{where}'",
                given=f"resilience_runbook_answers: {given}={answer}",
                possible=", ".join(asked) or "none: this runbook asks no question",
                next_step="answer one of its questions",
            )
        answered(where, *place_of(books, root, where), answer, Person(""))


def _asked(books: Books, book: Runbook, above: str) -> t.Iterator[str]:
    for step in book.steps:
        if step.type == "decision" or asks(step):
            yield above + step.id
        if step.runbook:
            yield from _asked(books, books[step.runbook], f"{above}{step.id}/")


# The record -----------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class History:
    """The state that a record describes. ``done``: steps that still count; ``begun``: the next step has started.

    ``answers``: by step, how often a person has answered, including answers that no longer count.
    """

    done: tuple[Done, ...] = ()
    begun: bool = False
    answers: Mapping[str, int] = field(default_factory=dict)

    def key(self, where: str) -> str:
        """Return the key for the next answer to a step."""
        return key(where, self.answers.get(where, 0))


def key(where: str, answers: int) -> str:
    """Return the key for an answer after so many earlier ones. The second answer to a step has the suffix ``:2``."""
    return f"{where}:{answers + 1}" if answers else where


def history(events: Sequence[Mapping[str, t.Any]]) -> History:
    done: list[Done] = []
    begun = False
    answers: Counter[str] = Counter()
    for event in events:
        kind = event.get("kind")
        if kind == BEGUN:
            begun = True
        elif kind in (ENDED, WAITS, RECHECKED):
            begun = False
        if kind == ENDED:
            done.append(_done(event))
            answers[event["step"]] += 1 if event["by"] else 0
        elif kind == RECHECKED:
            place = event["place"]
            done[place:] = [_done(event), *([] if event["outcome"] != event["was"] else done[place + 1 :])]
        elif kind == BACK:
            done[event["place"] :] = []
    return History(tuple(done), begun, answers)


def as_fields(done: Done) -> dict[str, t.Any]:
    """Return the fields that :func:`history` reads."""
    return {
        "step": done.where,
        "outcome": done.outcome,
        "said": list(done.said),
        "to": done.to,
        "by": done.by,
        "answer": done.answer,
        "drill": done.drill,
        "codes": list(done.codes),
    }


def _done(event: Mapping[str, t.Any]) -> Done:
    answer, drill, codes = event["answer"], event["drill"], tuple(event.get("codes", ()))
    return Done(event["step"], event["outcome"], tuple(event["said"]), event["to"], event["by"], answer, drill, codes)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Go through a runbook, in a real run or in a dry run that only reads. Control node only."""

from __future__ import annotations

import contextlib
import typing as t
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

import jinja2

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Branch, Runbook
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.walk import (
    Done,
    Person,
    Possible,
    Standing,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import expressions
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.record import Record
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Prepared, Result

COLOURS = {"success": "green", "passed": "green", "failure": "red", "failed": "red", "unknown": "yellow"}

#: Called with a step, its result in words, and a colour.
Show = Callable[[str, str, str | None], None]


class Doing(t.Protocol):
    """How a step is done; :class:`steps.Steps` is one way."""

    def prepared(self, now: Standing) -> Prepared: ...

    def run(self, prepared: Prepared) -> Result: ...


@dataclass(frozen=True)
class Plan:
    """``books``: the runbook ``root`` and those that it leads to. ``answers``: the answers of ``person``."""

    books: Mapping[str, Runbook]
    root: str
    answers: Mapping[str, str]
    person: Person

    def standing(self, done: t.Sequence[Done]) -> Standing:
        return walk.standing(self.books, self.root, done)


@dataclass(frozen=True)
class Asked:
    """A question to a person.

    ``key``: the key for the answer, empty if an answer cannot help. ``possible``: each valid answer.
    """

    where: str
    title: str
    wants: str
    key: str = ""
    possible: Mapping[str, Possible] = field(default_factory=dict)

    def __str__(self) -> str:
        """The question on one line."""
        asked = f"{self.where}: {self.title.rstrip('.?')}{'?' if self.title.endswith('?') else '.'}"
        answers = "; ".join(f"{word} ({one.means})" for word, one in self.possible.items())
        return " ".join(filter(None, [asked, self.wants, f"Possible answers: {answers}." if answers else ""]))


class Run:
    """A run that makes the changes in the runbook."""

    def __init__(self, plan: Plan, record: Record, doing: Doing, show: Show) -> None:
        self._plan, self._record, self._doing, self._show = plan, record, doing, show
        self._answers = dict(plan.answers)

    def on(self) -> Standing | Asked:
        """Continue to the end of the runbook, or to a step that needs a person."""
        self._look_again()
        while True:
            now = self._plan.standing(self._record.history().done)
            if now.verdict:
                self._record.append(walk.ARRIVED, step=now.where, verdict=now.verdict, reason=now.reason)
                self._show(now.where, f"end, {now.verdict}: {now.reason}", COLOURS[now.verdict])
                return now
            asked = self._step(now)
            if asked is not None:
                self._record.append(walk.WAITS, step=asked.where, wants=asked.wants, key=asked.key)
                self._show(asked.where, f"waits for a person: {asked.title}", "yellow")
                return asked

    def _step(self, now: Standing) -> Asked | None:
        key = self._record.history().key(now.where)
        if now.step.type == "decision" or walk.asks(now.step):
            done = _decided(now, key, self._answers, self._plan.person)
            if done is None:
                return question(now, key)
            self._ended(now, done, 0.0, ())
            return None
        try:
            prepared = self._doing.prepared(now)
        except InputError as error:
            return Asked(now.where, now.step.title, error.as_result()["msg"])
        self._show(now.where, f"begins: {now.step.title}", None)
        self._record.append(walk.BEGUN, step=now.where, title=now.step.title)
        result = self._doing.run(prepared)
        self._record.keep(now.where, result.told)
        if result.found.asks:
            wants = f"An approval or a confirmation is missing, and nothing was done: {'; '.join(result.found.said)}"
            return Asked(now.where, now.step.title, wants)
        done = Done(now.where, result.found.outcome, result.found.said, codes=result.found.codes)
        self._ended(now, done, result.seconds, result.found.evidence)
        return None

    def _ended(self, now: Standing, done: Done, seconds: float, evidence: t.Sequence[str]) -> None:
        took = {"took_seconds": round(seconds, 3), "evidence": list(evidence)}
        self._record.append(walk.ENDED, title=now.step.title, **walk.as_fields(done), **took)
        came = _came(done, self._plan.standing(self._record.history().done))
        self._record.mark(done.where, came)
        self._show(done.where, came, COLOURS[done.outcome])

    def _look_again(self) -> None:
        """Repeat the checks since the last change. If one has another outcome now, the run continues from there.

        If an action had begun and not ended, do it again first. It may have changed what the checks before it found.
        """
        history = self._record.history()
        now = self._plan.standing(history.done)
        if history.begun:
            self._show(now.where, "did not end in the earlier run, so it starts again", "yellow")
            if now.step.type in walk.CHANGING:
                return
        first = walk.to_look_again(self._plan.books, self._plan.root, history.done)
        for place in range(first, len(history.done)):
            if not self._same(place):
                # The answers were given before this outcome was known.
                self._answers = {}
                return

    def _same(self, place: int) -> bool:
        """Whether a step still has the same outcome. If not, the results after it no longer count."""
        done = self._record.history().done
        before, now = done[place], self._plan.standing(done[:place])
        if now.step.type == "decision" and not before.by:
            after = _by_test(now)
            if after is not None and after.next == before.to:
                return True
            self._record.append(walk.BACK, place=place, step=before.where)
            self._show(before.where, "later results contradict this decision, so it is made again", "yellow")
            return False
        return now.step.type != "check" or walk.asks(now.step) or self._checked_again(place, before, now)

    def _checked_again(self, place: int, before: Done, now: Standing) -> bool:
        self._show(now.where, f"is checked again: {now.step.title}", None)
        result = self._doing.run(self._doing.prepared(now))
        self._record.keep(now.where, result.told)
        after = Done(now.where, result.found.outcome, result.found.said, codes=result.found.codes)
        took = {"took_seconds": round(result.seconds, 3), "evidence": list(result.found.evidence)}
        told = {"title": now.step.title, **walk.as_fields(after), **took}
        self._record.append(walk.RECHECKED, place=place, was=before.outcome, **told)
        same = after.outcome == before.outcome
        words = "as before" if same else f"but {before.outcome} in the earlier run: the runbook continues from here"
        self._record.mark(now.where, f"{after.outcome}, {words}")
        self._show(now.where, f"{after.outcome}, {words}", COLOURS[after.outcome] if same else "yellow")
        return same


class DryRun:
    """What a run would do now. Only steps that read are done.

    After a step that would change something, checks show the present state, and the path continues as if all steps
    succeed.

    ``way``: each step. ``stops``: what needs a person. ``supposed``: whether something would have been changed.
    """

    def __init__(self, plan: Plan, doing: Doing, show: Show) -> None:
        self._plan, self._doing, self._show = plan, doing, show
        self._done: list[Done] = []
        self.way: list[dict[str, t.Any]] = []
        self.stops: list[Asked] = []
        self.supposed = False

    def on(self) -> Standing:
        """Continue to an end, or to a step after which the path is unknown."""
        while True:
            now = self._plan.standing(self._done)
            if now.verdict:
                self._show(now.where, f"end, {now.verdict}: {now.reason}", COLOURS[now.verdict])
                return now
            done = self._step(now)
            if done is None:
                self._show(now.where, "a person must decide here, so the next steps are unknown", "yellow")
                return now
            self._done.append(done)

    def _step(self, now: Standing) -> Done | None:
        if now.step.type == "decision" or walk.asks(now.step):
            return self._by_person(now)
        if now.step.type == "check" or (now.step.task is not None and now.step.task.check):
            return self._looked(now)
        self.supposed = True
        with contextlib.suppress(InputError):
            self._doing.prepared(now)
            return self._noted(now, Done(now.where, "success"), "would be done")
        return self._noted(now, Done(now.where, "success"), "would stop: one of its parameters is missing")

    def _by_person(self, now: Standing) -> Done | None:
        answers = sum(one.where == now.where and bool(one.by) for one in self._done)
        key = walk.key(now.where, answers)
        done = _decided(now, key, self._plan.answers, self._plan.person)
        self.supposed = self.supposed or now.step.type in walk.CHANGING
        if done is not None:
            return self._noted(now, done, "by an answer that was given" if done.by else "by its test")
        self.stops.append(question(now, key))
        if now.step.type == "decision":
            return None
        return self._noted(now, Done(now.where, "success"), "a person would be needed")

    def _looked(self, now: Standing) -> Done | None:
        try:
            prepared = self._doing.prepared(now)
        except InputError as error:
            self.stops.append(Asked(now.where, now.step.title, error.as_result()["msg"]))
            return Done(now.where, "success") if self.supposed else None
        found = self._doing.run(prepared).found
        if not self.supposed:
            return self._noted(now, Done(now.where, found.outcome, found.said, codes=found.codes), found.outcome)
        return self._noted(
            now, Done(now.where, "success", found.said, codes=found.codes), f"{found.outcome} as it is now"
        )

    def _noted(self, now: Standing, done: Done, words: str) -> Done:
        after = self._plan.standing([*self._done, done])
        line = {"step": now.where, "type": now.step.type, "title": now.step.title, "words": words}
        self.way.append({**line, "said": list(done.said), "supposed": self.supposed, "next": after.where})
        self._show(now.where, f"{words}{_why(done)} → {after.where}", None if self.supposed else COLOURS[done.outcome])
        return done


def question(now: Standing, key: str) -> Asked:
    """The question at a step that a person has to decide or to do."""
    hands = [f"On {one.host}: {one.run.strip()}." for one in now.step.commands]
    wants = " ".join(filter(None, [now.step.text.strip(), *hands]))
    return Asked(now.where, now.step.title, wants, key, walk.possible(now.book, now.step))


def _decided(now: Standing, key: str, answers: Mapping[str, str], person: Person) -> Done | None:
    """The result of an answer, which takes precedence, or of a test."""
    if key in answers:
        return walk.answered(now.where, now.book, now.step, answers[key], person)
    branch = _by_test(now)
    return None if branch is None else Done(now.where, "success", (branch.when,), to=branch.next)


def _by_test(now: Standing) -> Branch | None:
    """The first branch whose test is true. A test that cannot be evaluated is not true."""
    for branch in now.step.branches:
        with contextlib.suppress(jinja2.TemplateError):
            if branch.test and expressions.holds(branch.test, now.known):
                return branch
    return None


def _came(done: Done, after: Standing) -> str:
    """The result of a step, and who or what decided it."""
    if done.drill:
        came = f"{done.outcome}: the drill answers '{done.answer}', no person was asked"
    elif done.by:
        came = f"{done.outcome}: {done.by} answers '{done.answer}'"
    elif done.to:
        came = f"{done.outcome}: the playbook itself has found '{'; '.join(done.said)}'"
    else:
        came = f"{done.outcome}{_why(done)}"
    return f"{came} → {after.where}"


def _why(done: Done) -> str:
    return f": {'; '.join(done.said)}" if done.said else ""

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a step by the events of its Ansible run. Pure.

begun        the run has started
answer       a module of the collection returned ``result``
shown        a playbook showed the message ``said``
failed       a task failed: said, ignored, asks, and error, the class of an error of this collection
unreachable  a host was unreachable: said, ignored
ended        the run has ended; hosts: those in the play
"""

from __future__ import annotations

import typing as t
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

#: Limits of the record: lines, and letters in a line.
LINES, LETTERS = 8, 500
#: Errors that make an outcome unknown, for any step and for a step that only reads.
_NOBODY_KNOWS = frozenset({"UnknownError", "CommandTimedOut"})
_SAW_NOTHING = _NOBODY_KNOWS | {"CommandError", "CommandFailed", "InputError"}

Told = Mapping[str, t.Any]


@dataclass(frozen=True)
class Ran:
    """A completed run of Ansible.

    ``rc``: exit status, negative if a signal ended the run. ``late``: the run was stopped at its time limit.
    ``output``: its last printed lines. ``one_module``: it ran a single module, whose verdict counts. ``looks``: it was
    meant to only read.
    """

    rc: int
    late: bool
    seconds: int
    told: Sequence[Told]
    output: Sequence[str]
    one_module: bool
    looks: bool

    def hides(self, one: Told) -> bool:
        """Whether this event makes the outcome unknown."""
        if one["kind"] not in ("failed", "unreachable") or one["ignored"]:
            return False
        return one["kind"] == "unreachable" or one["error"] in (_SAW_NOTHING if self.looks else _NOBODY_KNOWS)


@dataclass(frozen=True)
class Outcome:
    """``asks``: nothing was done, an approval or a confirmation is missing. ``evidence``: new evidence folders.

    ``codes``: the faults that the step found, for tests of decisions.
    """

    outcome: str
    said: tuple[str, ...]
    asks: bool
    evidence: tuple[str, ...]
    codes: tuple[str, ...] = ()


def judged(ran: Ran) -> Outcome:
    outcome, why = _outcome(ran)
    asks = outcome == "failure" and any(one["kind"] == "failed" and one["asks"] for one in ran.told)
    said = [*why, *_said(ran)]
    if outcome != "success" and not said:
        said = [line for line in ran.output if line.strip()][-3:]
    # Instructions for an approval are not shortened.
    lines = tuple(dict.fromkeys(line if asks else line[:LETTERS] for line in said))[:LINES]
    return Outcome(outcome, lines, asks, tuple(_evidence(ran.told)), tuple(dict.fromkeys(_codes(ran.told))))


def _outcome(ran: Ran) -> tuple[str, list[str]]:
    """Return the outcome, and a reason if no event has one."""
    if ran.late:
        return "unknown", [f"the step did not end within {ran.seconds} s and was stopped"]
    if ran.rc < 0:
        return "unknown", [f"the step was killed by signal {-ran.rc}"]
    if ran.rc == 0:
        return _of_good_end(ran)
    return _of_bad_end(ran), []


def _of_bad_end(ran: Ran) -> str:
    """Use the last event that counts. A playbook may continue after an error, and give its verdict at the end."""
    found = "failure"
    for one in ran.told:
        if ran.hides(one):
            found = "unknown"
        for verdict in _verdicts([one]):
            found = "unknown" if verdict == "unknown" else "failure"
    return found


def _of_good_end(ran: Ran) -> tuple[str, list[str]]:
    if not any(one["kind"] == "ended" and one["hosts"] for one in ran.told):
        return "unknown", ["nothing was done: no host of the inventory matches"]
    silent = [f"{one['host']}: {one['said']}" for one in ran.told if one["kind"] == "unreachable"]
    if ran.one_module and silent and not any(one["kind"] == "answer" for one in ran.told):
        return "unknown", silent
    verdicts = set(_verdicts(ran.told)) if ran.one_module else set()
    return ("failure" if "failed" in verdicts else "unknown" if "unknown" in verdicts else "success"), []


def _verdicts(told: Sequence[Told]) -> Iterator[str]:
    for one in told:
        if one["kind"] == "answer" and one["result"].get("verdict") in ("passed", "failed", "unknown"):
            yield one["result"]["verdict"]


def _said(ran: Ran) -> Iterator[str]:
    for one in ran.told:
        if one["kind"] in ("failed", "unreachable") and not one["ignored"]:
            yield f"{one['host']}: {one['said']}"
        elif one["kind"] == "answer" and ran.one_module:
            yield from (f"{one['host']}: {reason}" for reason in _reasons(one["result"]))


def _reasons(result: Mapping[str, t.Any]) -> Iterator[str]:
    """Yield why a module's verdict is not passed, or what a module without a verdict has found."""
    if result.get("verdict") != "passed":
        yield from map(str, result.get("reasons", ()))
        for name, text in (("hazards", "detail"), ("checks", "reason")):
            for one in result.get(name) or ():
                if isinstance(one, Mapping) and one.get("verdict") != "passed" and one.get(text):
                    yield str(one[text])


def _codes(told: Sequence[Told]) -> Iterator[str]:
    """Yield the codes of unmet conditions, of hazards, and of checks that did not pass."""
    for result in (one["result"] for one in told if one["kind"] == "answer"):
        yield from result.get("codes", ())
        for name in ("hazards", "checks"):
            for one in result.get(name) or ():
                if isinstance(one, Mapping) and one.get("verdict") != "passed" and "code" in one:
                    yield f"repository_{one['repo']}_{one['code']}" if "repo" in one else one["code"]


def _evidence(told: Sequence[Told]) -> Iterator[str]:
    for one in told:
        if one["kind"] == "answer" and one["result"].get("joined") is False and one["result"].get("path"):
            yield str(one["result"]["path"]).rpartition("/")[2]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data of a runbook, from its ``runbook.yml``: the procedure for one failure scenario. Pure.

    check      only reads
    decision   a person answers a question
    action     changes something, by a playbook, by a module, or by hand
    manual     only a person can do this, outside the reach of this collection
    runbook    continues with another runbook
    end        ends the runbook with a verdict

Each other step leads on for success, failure and unknown. A check that could not look is unknown, not passed.
"""

from __future__ import annotations

import dataclasses
import typing as t
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.schema import Schema, violations_by_path

Record = Mapping[str, t.Any]

#: Phases of an incident, in order.
PHASES = ("response", "investigation", "mitigation", "recovery", "aftercare")
#: Phases that count towards the RTO. At their end, the service is back.
COUNTED = PHASES[:-1]
OUTCOMES = ("success", "failure", "unknown")
#: Playbooks that a runbook's folder may have: the repair, and its verification.
OWN = ("respond", "verify")

_TIMED = frozenset({"phase", "seconds", "next"})
_WAYS = frozenset({"task", "command", "no_command"})
_DANGER = frozenset({"approvals", "rollback", "irreversible"})
_SAID = frozenset({"text", "attempts"})
_ALWAYS = frozenset({"id", "type", "title"})
#: By type of step: required fields, and optional ones.
_FIELDS: t.Final[dict[str, tuple[frozenset[str], frozenset[str]]]] = {
    "check": (_TIMED, _SAID | _WAYS | {"evidence"}),
    "decision": (_TIMED | {"branches"}, _SAID),
    "action": (_TIMED | {"destructive"}, _SAID | _WAYS | _DANGER | {"evidence"}),
    "manual": (_TIMED | {"destructive", "text"}, _SAID | _DANGER | {"command", "evidence"}),
    "runbook": (_TIMED | {"runbook"}, _SAID),
    "end": (frozenset({"verdict"}), frozenset({"text"})),
}


@dataclass(frozen=True)
class Finding:
    """One problem of a runbook. ``code``: the rule that found it; ``right``: what would be correct."""

    code: str
    runbook: str
    where: str
    wrong: str
    right: str

    def as_dict(self) -> dict[str, str]:
        return dataclasses.asdict(self)

    def __str__(self) -> str:
        return f"{self.runbook}: {self.where}: {self.wrong}; expected: {self.right} ({self.code})"


@dataclass(frozen=True)
class Task:
    """A playbook, or a module on ``host``. ``check``: run in check mode. ``variables``: for a module, its options.

    The playbooks in :data:`OWN` come from the runbook's folder, if they exist there.
    """

    playbook: str | None
    module: str | None
    host: str
    check: bool
    variables: Record


@dataclass(frozen=True)
class Command:
    """A shell command for a person to type on ``host``."""

    host: str
    run: str


@dataclass(frozen=True)
class Branch:
    """One answer to a decision, and the next step. ``test``: a Jinja expression that can give the answer."""

    when: str
    next: str
    test: str = ""


@dataclass(frozen=True)
class Step:
    """One step. ``next``: by outcome, the id of the next step.

    ``seconds``: time limit, after which the outcome is unknown. A step of type runbook only limits the start, because
    the other runbook has its own objectives.
    """

    id: str
    type: str
    title: str
    text: str = ""
    phase: str = ""
    seconds: int = 0
    attempts: int | None = None
    next: Mapping[str, str] = field(default_factory=dict)
    branches: tuple[Branch, ...] = ()
    task: Task | None = None
    commands: tuple[Command, ...] = ()
    no_command: str = ""
    destructive: str = "none"
    approvals: int = 0
    rollback: str = ""
    irreversible: str = ""
    evidence: tuple[str, ...] = ()
    runbook: str = ""
    verdict: str = ""

    @property
    def ways_on(self) -> tuple[tuple[str, str], ...]:
        """Return each outcome or answer with the id of its next step."""
        return (*((one.when, one.next) for one in self.branches), *self.next.items())


@dataclass(frozen=True)
class Phase:
    seconds: int
    communication: str


@dataclass(frozen=True)
class Query:
    promql: str
    means: str


@dataclass(frozen=True)
class Sign:
    """A sign of the scenario: a component in one of these states, a hazard, or any of several other signs.

    ``at``: kind of host. ``hosts``: how many of them. ``measure``: a measure of the component that must not pass.
    """

    component: str = ""
    at: str = ""
    states: tuple[str, ...] = ()
    measure: str = ""
    hosts: str = ""
    hazard: str = ""
    any: tuple[Sign, ...] = ()
    weight: int = 1


@dataclass(frozen=True)
class Contact:
    """A contact to notify, and for what. ``after_seconds``: time since the alert, if the incident lasts."""

    role: str
    purpose: str
    after_seconds: int


@dataclass(frozen=True)
class Drill:
    """What clients notice during a drill of the scenario, and what the drill does not test."""

    outage: bool
    failures: bool
    not_tested: tuple[str, ...]


@dataclass(frozen=True)
class Runbook:
    """One scenario. The first of ``steps`` is the start. ``reviewed``: a date in ISO 8601."""

    id: str
    title: str
    owner: str
    reviewed: str
    review_days: int
    postgresql: tuple[int, ...]
    engines: tuple[str, ...]
    topology: str
    severity: str
    severity_rule: str
    alerts: tuple[str, ...]
    queries: tuple[Query, ...]
    components: tuple[str, ...]
    signs: tuple[Sign, ...]
    preconditions: tuple[str, ...]
    rto_seconds: int
    rpo_seconds: int
    phases: Mapping[str, Phase]
    parameters: Mapping[str, str]
    steps: tuple[Step, ...]
    verification: tuple[str, ...]
    contacts: tuple[Contact, ...]
    questions: tuple[str, ...]
    references: tuple[str, ...]
    drill: Drill | None = None

    @property
    def by_id(self) -> dict[str, Step]:
        return {step.id: step for step in self.steps}


def tag(runbook: str, step: str) -> str:
    """Return the tag that marks a step's commands, so that they can be found wherever they are shown."""
    return f"# DR: {runbook}/{step}"


def problems(document: t.Any, schema: Schema, name: str) -> list[Finding]:
    """Return the problems of a document by the schema. Empty: it is a valid runbook. ``name``: its name in findings."""
    right = "a value as playbooks/schemas/runbook.schema.json describes"
    found = [Finding("schema", name, where, wrong, right) for where, wrong in violations_by_path(document, schema)]
    return found or [one for step in document["steps"] for one in _of_type(name, step)]


def parsed(document: t.Any, schema: Schema, name: str) -> Runbook:
    """Return the runbook in a document.

    :param document: the content of ``runbook.yml``, with dates as text.
    :raises InputError: the document is not a valid runbook. The error lists the first five problems.
    """
    wrong = problems(document, schema, name)
    if wrong:
        raise InputError(
            f"{name} is not a valid runbook: {'; '.join(f'{one.where}: {one.wrong}' for one in wrong[:5])}",
            given=f"{len(wrong)} errors",
            possible="; ".join(dict.fromkeys(one.right for one in wrong[:5])),
            next_step="correct the runbook as playbooks/schemas/runbook.schema.json of this collection describes",
        )
    return built(document)


def built(document: Record) -> Runbook:
    """Return the runbook in a document without :func:`problems`."""
    applies, severity, detection, objectives = (
        document[key] for key in ("applies_to", "severity", "detection", "objectives")
    )
    return Runbook(
        id=document["id"],
        title=document["title"],
        owner=document["owner"],
        reviewed=document["reviewed"],
        review_days=document["review_days"],
        postgresql=tuple(applies["postgresql"]),
        engines=tuple(applies["engines"]),
        topology=applies["topology"],
        severity=severity["level"],
        severity_rule=severity["rule"],
        alerts=tuple(detection["alerts"]),
        queries=tuple(Query(**one) for one in detection["queries"]),
        components=tuple(detection["components"]),
        signs=tuple(map(_sign, detection.get("signs", ()))),
        preconditions=tuple(document["preconditions"]),
        rto_seconds=objectives["rto_seconds"],
        rpo_seconds=objectives["rpo_seconds"],
        phases={name: Phase(one["seconds"], one.get("communication", "")) for name, one in document["phases"].items()},
        parameters=document["parameters"],
        steps=tuple(_step(one) for one in document["steps"]),
        verification=tuple(document["verification"]),
        contacts=tuple(Contact(one["role"], one["for"], one["after_seconds"]) for one in document["contacts"]),
        questions=tuple(document["questions"]),
        references=tuple(document["references"]),
        drill=_drill(document["drill"]) if "drill" in document else None,
    )


def _drill(given: Record) -> Drill:
    return Drill(given["outage"], given["failures"], tuple(given["not_tested"]))


def _sign(given: Record) -> Sign:
    made = {"states": tuple(given.get("is", ())), "any": tuple(map(_sign, given.get("any", ())))}
    return Sign(**{**{key: value for key, value in given.items() if key != "is"}, **made})


def _step(given: Record) -> Step:
    as_they_are = {key: value for key, value in given.items() if key not in _MADE}
    made = {name: make(given[key]) for key, (name, make) in _MADE.items() if key in given}
    return Step(**{**as_they_are, **made})


def _task(given: Record) -> Task:
    return Task(
        playbook=given.get("playbook"),
        module=given.get("module"),
        host=given.get("host", "control"),
        check=given.get("check", False),
        variables=given.get("variables", {}),
    )


#: Fields of a step that need a conversion: the attribute, and the function that makes it.
_MADE: t.Final[dict[str, tuple[str, t.Callable[[t.Any], t.Any]]]] = {
    "task": ("task", _task),
    "branches": ("branches", lambda given: tuple(Branch(**one) for one in given)),
    "command": ("commands", lambda given: tuple(Command(**one) for one in given)),
    "evidence": ("evidence", tuple),
}


def _of_type(name: str, step: Record) -> Iterator[Finding]:
    """Yield missing fields, and fields that a step of this type cannot have."""
    needed, possible = _FIELDS[step["type"]]
    where = f"step {step['id']}"
    for key in sorted(needed - set(step)):
        yield Finding("field_missing", name, where, f"a step of type {step['type']} needs {key}", f"the field {key}")
    for key in sorted(set(step) - needed - possible - _ALWAYS):
        right = ", ".join(sorted(needed | possible))
        wrong = f"a step of type {step['type']} cannot have {key}"
        yield Finding("field_out_of_place", name, where, wrong, f"only {right}")

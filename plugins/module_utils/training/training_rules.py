# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Train a person with an unknown fault: draw the scenario, then judge what the trainee did. Pure.

    making ──> under_way ──> ended     the trainee reported the repair, and it was verified
       └──────────┴────────> given_up

Times are UTC of the control node. A monotonic clock would not survive a reboot during the training.
"""

from __future__ import annotations

import hashlib
import typing as t
from collections.abc import Collection, Mapping, Sequence
from dataclasses import asdict, dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records_rules as records
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import OWN, Runbook, Step

SCHEMA = "fraiseql.resilience/training/1"
MAKING, UNDER_WAY, ENDED, GIVEN_UP = "making", "under_way", "ended", "given_up"
CLOCK = "UTC of the control node"
PLAYBOOK = "training"
#: The next step if a training cannot be ended by its repair.
GIVE_UP: t.Final = (
    f"run the playbook {PLAYBOOK} with resilience_training_mode={GIVEN_UP}: it ends the training and its fault"
)
#: Variables that are only valid at the start of a training.
OF_BEGIN = ("resilience_trainee", "resilience_scenario", "resilience_training_seed", "resilience_training_seconds")
#: The operation that runs a runbook.
RUNBOOK = "runbook"
#: The verdict for each outcome of a scenario's verification.
VERDICT_OF: t.Final = {"success": Verdict.PASSED, "failure": Verdict.FAILED, "unknown": Verdict.UNKNOWN}
#: Maximum length of a trainee's name.
LETTERS = 80

Event = Mapping[str, t.Any]


@dataclass(frozen=True)
class Training:
    """The state of a training.

    ``directory``: of the runbooks. ``seed``: of the draw, empty if the scenario was named. ``faults``: host and name of
    each fault; they end by themselves after ``fault_seconds``. ``outcome`` and ``said``: result of the verification.
    ``left``: by host, the faults that were still active at that time. ``approved``: the approval.
    """

    id: str
    trainee: str
    cluster: str
    scenario: str
    directory: str
    seed: str
    fault_seconds: int
    begun_utc: str
    state: str = MAKING
    fault_utc: str = ""
    faults: tuple[tuple[str, str], ...] = ()
    ended_utc: str = ""
    outcome: str = ""
    said: tuple[str, ...] = ()
    left: Mapping[str, Collection[str] | None] | None = None
    approved: Mapping[str, t.Any] | None = None

    def as_dict(self) -> dict[str, t.Any]:
        return asdict(self)

    @classmethod
    def read(cls, kept: Mapping[str, t.Any]) -> Training:
        """:raises TypeError: ``kept`` does not come from :meth:`as_dict`."""
        faults = tuple((host, name) for host, name in kept.get("faults", ()))
        return cls(**{**kept, "faults": faults, "said": tuple(kept.get("said", ()))})

    @property
    def over(self) -> bool:
        return self.state in (ENDED, GIVEN_UP)

    @property
    def seconds(self) -> float | None:
        """Seconds from the fault to the end. None: unknown."""
        return _between(self.fault_utc, self.ended_utc)


# Trainee and scenario -------------------------------------------------------------------------------------------------


def trainee(given: str | None) -> str:
    """:raises InputError: the name is missing or invalid."""
    name = (given or "").strip()
    if not name or not name.isprintable() or len(name) > LETTERS:
        raise InputError(
            f"resilience_trainee {'is not set' if not name else 'is not a name'}",
            given=f"resilience_trainee={given or ''}",
            possible=f"a name of 1 to {LETTERS} letters, on one line",
            next_step="run this command again with -e resilience_trainee=<name>",
        )
    return name


def drawn(possible: Collection[str], refused: Mapping[str, str], named: str | None, seed: str) -> str:
    """Return the named scenario, or draw one. The same seed and the same scenarios give the same result.

    :param refused: scenarios that cannot be used for a training, with the reason.
    :raises InputError: the named scenario is not available, or there is none at all.
    """
    if named and named not in possible:
        why = (
            f"{named} cannot be used for a training: {refused[named]}"
            if named in refused
            else f"there is no scenario named {named}"
        )
        raise InputError(
            f"the training cannot begin: {why}",
            given=f"resilience_scenario={named}",
            possible=", ".join(sorted(possible)) or "none",
        )
    if not possible:
        raise InputError(
            "no scenario is available for a training",
            given="; ".join(f"{name}: {why}" for name, why in sorted(refused.items())) or None,
            next_step="add inject.yml, respond.yml and verify.yml to the folder of a runbook",
        )
    digest = hashlib.sha256(seed.encode("utf-8")).digest()
    return named or sorted(possible)[int.from_bytes(digest, "big") % len(possible)]


def with_state(state: str) -> dict[str, t.Any]:
    """Return the variables that bring the training to a state. They reset the trainer's choices."""
    return {"resilience_training_mode": state, **dict.fromkeys(OF_BEGIN)}


def refuse_second(under_way: Training) -> None:
    """:raises RefusedError: always."""
    made = "" if under_way.fault_utc else ", but only a part of its fault was created"
    raise RefusedError(
        f"a training already runs on {under_way.cluster}{made}",
        given=f"{under_way.trainee} since {_minute(under_way.fault_utc or under_way.begun_utc)}",
        next_step=f"wait until {under_way.trainee} ends that training. If it must end now, {GIVE_UP}",
        next_playbook=PLAYBOOK,
        next_variables=with_state(GIVEN_UP),
    )


def refuse_unmade(of: Training) -> None:
    """:raises RefusedError: the fault was only partly injected, so there is no repair to verify."""
    if of.state == MAKING:
        raise RefusedError(
            "the training did not start completely: only a part of its fault was created, so no repair can be verified",
            given=f"{of.trainee} since {_minute(of.begun_utc)}",
            next_step=GIVE_UP,
            next_playbook=PLAYBOOK,
            next_variables=with_state(GIVEN_UP),
        )


def briefing(of: Training, detect: str, end: t.Callable[[str], str]) -> list[str]:
    """Return the instructions for the trainee. They must not reveal the scenario.

    :param detect: the command that finds the matching runbook.
    :param end: returns the command that brings the training to a state.
    """
    return [
        f"{of.trainee}: something is wrong on {of.cluster} since {_minute(of.fault_utc)}. The clock runs.",
        "Find out what is wrong. The output of this command ends with the command for the likeliest runbook:",
        f"  {detect}",
        "All runbooks are in docs/runbooks/README.md. Only steps of the playbook runbook are recorded.",
        "When the cluster is repaired, stop the clock:",
        f"  {end(ENDED)}",
        "Or give up:",
        f"  {end(GIVEN_UP)}",
        f"The fault ends by itself after {of.fault_seconds} s. Then the training proves nothing.",
    ]


# What the trainee did -------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Operation:
    """An operation after the fault, from its evidence. ``verdict`` is empty if the evidence was never sealed."""

    name: str
    scenario: str
    begun_utc: str
    verdict: str


@dataclass(frozen=True)
class Steps:
    """Steps of the runbook, by id. ``first_utc``: start of the first recorded step, empty if there is none.

    ``not_recorded``: steps that may have been done by hand. Steps on other branches are in none of the lists.
    ``others``: runbooks of other scenarios that were run.
    """

    first_utc: str
    done: tuple[str, ...]
    missed: tuple[str, ...]
    not_recorded: tuple[str, ...]
    others: tuple[str, ...] = ()


def steps(
    books: Mapping[str, Runbook], scenario: str, walks: Sequence[Sequence[Event]], by: Sequence[Operation]
) -> Steps:
    """Find out which steps of the runbook were done.

    :param walks: the recorded events of each run of the runbook since the fault, oldest run first.
    :param by: all operations since the fault.
    """
    book = books[scenario]
    ways = [way for events in walks if (way := _walked(books, scenario, events)) is not None]
    done = {where for way, _missed in ways for where in way}
    done |= {step.id for step in book.steps if any(_does(step, scenario, one) and _passed(one) for one in by)}
    missed = [where for where in (ways[-1][1] if ways else ()) if where not in done]
    all_of = [step.id for step in book.steps if step.type != "end"]
    rest = () if ways else tuple(name for name in all_of if name not in done)
    begun = [event["utc"] for events in walks for event in events if event["kind"] in (walk.BEGUN, walk.ENDED)]
    begun += [one.begun_utc for one in by if any(_does(step, scenario, one) for step in book.steps)]
    # Steps of nested runbooks come last, sorted by their full names.
    order = {name: place for place, name in enumerate(all_of)}
    in_order = sorted(done, key=lambda name: (order.get(name, len(order)), name))
    others = {one.scenario for one in by if one.name == RUNBOOK and one.scenario != scenario}
    return Steps(min(begun, default=""), tuple(in_order), tuple(missed), rest, tuple(sorted(others)))


def _walked(books: Mapping[str, Runbook], scenario: str, events: Sequence[Event]) -> tuple[list[str], list[str]] | None:
    """Return the steps that a run did, and those still ahead of it. None: the record belongs to another runbook."""
    history = walk.history(events)
    try:
        standing = walk.standing(books, scenario, history.done)
    except (InputError, KeyError):
        return None
    missed = [] if standing.verdict else _left(standing.book, standing.step, standing.where.rpartition("/")[0])
    return [one.where for one in history.done], missed


def _left(book: Runbook, step: Step, above: str) -> list[str]:
    """Follow the success edges from a step on. They end at a decision, because its answer is unknown."""
    found: list[str] = []
    while step.type != "end" and step.id not in found:
        found.append(step.id)
        if "success" not in step.next:
            break
        step = book.by_id[step.next["success"]]
    return [f"{above}/{name}" if above else name for name in found]


def _does(step: Step, scenario: str, one: Operation) -> bool:
    """Whether the operation is what this step's playbook does. The runbook's own verification leaves no evidence."""
    if step.task is None or step.task.playbook != one.name:
        return False
    return one.scenario == scenario if one.name == OWN[0] else one.name not in OWN


def _passed(one: Operation) -> bool:
    return one.verdict == Verdict.PASSED.value


# Result ---------------------------------------------------------------------------------------------------------------


def ended_by_itself(of: Training) -> bool | None:
    """Whether a timer ended a fault, and not the trainee. None: unknown."""
    left = of.left or {}
    there = [None if left.get(host) is None else name in (left[host] or ()) for host, name in of.faults]
    if there and all(there):
        return False
    if of.seconds is None:
        return None
    if of.seconds < of.fault_seconds:
        return False
    return True if False in there else None


def checks(of: Training, by_itself: bool | None) -> list[Check]:
    """Return the checks that decide the verdict."""
    if of.state == GIVEN_UP:
        return [Check("recovered", Verdict.FAILED, f"the trainee gave up after {_seconds(of.seconds)}")]
    said = [one.rstrip(".") for one in of.said]
    told = "; ".join(said) or f"the verification of {of.scenario} ended with {of.outcome}"
    found = [Check("recovered", VERDICT_OF[of.outcome], told)]
    if by_itself is None:
        return [*found, Check("fault_lasted", Verdict.UNKNOWN, "it is unknown whether the fault ended by itself")]
    if by_itself:
        why = f"the fault ended by itself after {of.fault_seconds} s, so the training does not prove the repair"
        return [*found, Check("fault_lasted", Verdict.UNKNOWN, why)]
    return [*found, Check("fault_lasted", Verdict.PASSED, "the fault did not end by itself")]


def record(of: Training, taken: Steps, evidence: str) -> dict[str, t.Any]:
    """Return the record of the training, one line of JSON.

    :param evidence: folder of the training's evidence.
    """
    by_itself = ended_by_itself(of)
    judged = checks(of, by_itself)
    verified = of.seconds if of.outcome == "success" else None
    return {
        "schema": SCHEMA,
        "training": of.id,
        "trainee": of.trainee,
        "scenario": of.scenario,
        "cluster": of.cluster,
        "drawn": f"by seed {of.seed}" if of.seed else "by name",
        "fault_utc": of.fault_utc or None,
        "ended_utc": of.ended_utc,
        "clock": CLOCK,
        "seconds": {"first_step": _between(of.fault_utc, taken.first_utc), "verified": verified},
        "state": of.state,
        "verdict": worst(judged).value,
        "checks": [one.as_dict() for one in judged],
        "fault_ended_by_itself": by_itself,
        "steps": {"done": list(taken.done), "missed": list(taken.missed), "not_recorded": list(taken.not_recorded)},
        "other_runbooks": list(taken.others),
        "evidence": evidence,
    }


def debriefing(line: Mapping[str, t.Any]) -> list[str]:
    """Return the record as text for the trainee."""
    first, verified = (line["seconds"][name] for name in ("first_step", "verified"))
    steps, others = line["steps"], line["other_runbooks"]
    told = {
        "Repair verified after": "not verified" if verified is None else _seconds(verified),
        "First recorded step after": "no step was recorded" if first is None else _seconds(first),
        "Steps done": ", ".join(steps["done"]),
        "Steps not done": ", ".join(steps["missed"]),
        "Steps not recorded (only the playbook runbook records steps)": ", ".join(steps["not_recorded"]),
        "Runbooks of other scenarios that were run": ", ".join(others),
    }
    return [
        f"The fault was {line['scenario']}. Verdict for {line['trainee']}: {line['verdict']}",
        *(f"{check['name']}: {check['verdict']}, {check['reason']}" for check in line["checks"]),
        *(f"{name}: {text}" for name, text in told.items() if text),
    ]


def _seconds(value: float | None) -> str:
    return "an unknown time" if value is None else f"{value:.0f} s"


def _between(begin: str, end: str) -> float | None:
    """Return the seconds between two times. None: a time is unknown, or the clock was set back."""
    first, last = (records.moment({"at": at}, "at") for at in (begin, end))
    return None if first is None or last is None or last < first else round(last - first, 3)


def _minute(utc: str) -> str:
    return f"{utc[:19].replace('T', ' ')} UTC"

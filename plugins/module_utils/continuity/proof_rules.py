# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare the copies, controls and contacts of a continuity plan with facts, and list what is due. Pure."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import (
    COMMUNICATION,
    TABLETOP,
    UNITS,
    Evidence,
    Facts,
    Finding,
    Plan,
    Record,
    answers,
    day,
    seconds,
    since,
    spoken,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

WORST_FIRST = (Verdict.FAILED, Verdict.UNKNOWN, Verdict.PASSED)


def findings(plan: Plan, facts: Facts) -> Iterator[Finding]:
    for name, copy in plan["copies"].items():
        if copy["repository"] in facts.site.repositories:
            yield _archive(facts, name, copy)
            yield _verification(plan, facts, name, copy["repository"])
    for name, risk in plan["risks"].items():
        yield from _controls(plan, facts, f"risks.{name}.controls", risk.get("controls", {}))
    for name in plan["people"]:
        yield _contact(plan, facts, name)
    for item in follow_ups(plan, facts):
        if item["due"] < day(facts.now):
            text = f"The follow-up item {item['id']} of {item['owner']} was due on {item['due']}: {item['action']}"
            yield Finding("follow_up", "done", text)


def follow_ups(plan: Plan, facts: Facts) -> list[Record]:
    """The open items of all tabletop exercises, however old they are."""
    own = [one for one in facts.evidence if one.report["cluster"] == plan["cluster"]]
    items = {item["id"]: item for one in own for item in one.details.get("follow_ups", ())}
    return [item for name, item in items.items() if name not in plan["done"]]


def due(plan: Plan, facts: Facts) -> list[tuple[str, str, str]]:
    """Date, owner and task of everything that has a date, the earliest first."""
    owner, interval = plan["plan"]["owner"], plan["plan"]["review_days"] * UNITS["d"]
    found = [(plan["plan"]["review_by"], owner, "Review the plan, and have it approved")]
    found += [
        (one["due"], one["owner"], f"Treat the risk {name}") for name, one in plan["risks"].items() if "due" in one
    ]
    found += [(one["due"], one["owner"], f"{one['action']} ({one['id']})") for one in follow_ups(plan, facts)]
    repeated = {"Run a communication drill": facts.fresh(plan, COMMUNICATION)}
    for copy in plan["copies"].values():
        verified = _verifications(plan, facts, copy["repository"])
        repeated[f"Verify a backup of repository {copy['repository']}"] = [one for _verdict, one in verified]
    controls = [name for one in plan["risks"].values() for name in one.get("controls", {}).get("runbooks", ())]
    for name in (*plan["failures"], *controls):
        repeated[f"Drill {name}"] = facts.fresh(plan, "drill", scenario=name)
        repeated[f"Hold a tabletop exercise of {name}"] = facts.fresh(plan, TABLETOP, scenario=name)
    for task, runs in repeated.items():
        passed = runs and runs[0].verdict is Verdict.PASSED
        found.append((day(runs[0].at + interval if passed else facts.now), owner, task))
    return sorted(found)


def _archive(facts: Facts, name: str, copy: Record) -> Finding:
    path, repository = f"copies.{name}.interval", copy["repository"]
    if repository not in facts.archived:
        text = f"Repository {repository} has no WAL, or cannot be read"
        return Finding("archive", path, text, Verdict.UNKNOWN, playbook="status")
    age = max(0.0, facts.now - facts.archived[repository])
    text = f"The newest WAL in repository {repository} is {spoken(age)} old; the plan allows {copy['interval']}"
    verdict = Verdict.FAILED if age > seconds(copy["interval"]) else Verdict.PASSED
    return Finding("archive", path, text, verdict, playbook="status")


def _verifications(plan: Plan, facts: Facts, repository: int) -> Iterator[tuple[Verdict, Evidence]]:
    for one in facts.fresh(plan, "verify"):
        # The level quick restores nothing. It can find a fault, but cannot prove a restore.
        quick = one.details.get("verification", {}).get("level") == "quick"
        for check in one.report["checks"]:
            if check.get("repo") == repository and (not quick or check["verdict"] == "failed"):
                yield Verdict(check["verdict"]), one


def _verification(plan: Plan, facts: Facts, name: str, repository: int) -> Finding:
    asked = Finding(
        "verification", f"copies.{name}.repository", f"Restore test of repository {repository}", playbook="verify",
        variables={"resilience_verify_repo": str(repository)},
    )  # fmt: skip
    return _by_worst(asked, _verifications(plan, facts, repository), since(plan, facts.now))


def _by_worst(asked: Finding, results: Iterable[tuple[Verdict, Evidence]], begin: float) -> Finding:
    worst = min(results, key=lambda one: WORST_FIRST.index(one[0]), default=None)
    if worst is None:
        return replace(asked, verdict=Verdict.UNKNOWN, text=f"{asked.text}: no signed evidence since {day(begin)}")
    return replace(asked, verdict=worst[0], text=f"{asked.text}: {worst[0].value}", evidence=(worst[1],))


def _controls(plan: Plan, facts: Facts, path: str, controls: Record) -> Iterator[Finding]:
    if controls.get("alerts") and not facts.site.monitoring:
        yield Finding("control", f"{path}.alerts", "These alerts cannot fire: resilience_monitoring is false")
    for place, name in enumerate(controls.get("runbooks", ())):
        if name in facts.site.runbooks:
            runs = facts.fresh(plan, "drill", "training", "runbook", scenario=name)
            asked = Finding("control", f"{path}.runbooks.{place}", f"Drill of the runbook {name}")
            found = _by_worst(asked, [(one.verdict, one) for one in runs], since(plan, facts.now))
            yield _with_lab(found, [] if runs else facts.fresh(plan, "drill", scenario=name, lab=True))
    if controls.get("approvals"):
        if not facts.site.approvals:
            yield Finding(
                "control", f"{path}.approvals", "No operation needs an approval: set resilience_approval_mode"
            )
        for one in facts.fresh(plan):
            if any(approval.get("kind") == "break_glass" for approval in one.report.get("approvals", ())):
                yield Finding("control", f"{path}.approvals", "An operation ran without its approval", evidence=(one,))


def _with_lab(found: Finding, drills: Sequence[Evidence]) -> Finding:
    if not drills:
        return found
    worst = min(drills, key=lambda one: WORST_FIRST.index(one.verdict))
    return replace(found, text=f"{found.text}. Lab result: {worst.verdict.value}", evidence=(worst,))


def _contact(plan: Plan, facts: Facts, name: str) -> Finding:
    person = plan["people"][name]
    asked = Finding(
        "contact", f"people.{name}", f"Answer of {person['name']}", playbook="exercise",
        variables={"resilience_exercise_mode": COMMUNICATION},
    )  # fmt: skip
    if not (given := answers(plan, facts, name)):
        return _by_worst(asked, (), since(plan, facts.now))
    after, drill = max(given, key=lambda one: float("inf") if one[0] is None else one[0])
    if after is None:
        return replace(asked, text=f"{person['name']} did not answer", evidence=(drill,))
    text = f"{person['name']} answered after {spoken(after)}"
    return replace(asked, verdict=Verdict.PASSED, text=text, evidence=(drill,))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what steps do: read-only checks, approvals, rollback, evidence, verification, communication. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Iterator

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import commands, graph
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import (
    PHASES,
    Runbook,
    Step,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.flow import edges
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.known import (
    Beside,
    Context,
    Fault,
    Rule,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import Subject, bound

#: Playbooks that never change anything.
READING_PLAYBOOKS = frozenset({
    "availability_report", "backup_report", "drill_summary", "keys", "repository_audit", "status",
})  # fmt: skip
#: The playbook of a runbook's folder that only reads.
READING_OWN = "verify"
#: Minimum number of approvals for a destructive step.
_APPROVALS: t.Final = {"reversible": 1, "data_loss": 2}


def _changing_checks(book: Runbook, context: Context) -> Iterator[Fault]:
    for step in book.steps:
        if step.type == "check":
            for reason in [*_task_changes(step, context), *_command_changes(step)]:
                wrong = f"a check must not change anything: {reason}"
                yield f"step {step.id}", wrong, "commands that only read, or type: action"


def _task_changes(step: Step, context: Context) -> Iterator[str]:
    task = step.task
    if task is None or task.check:
        return
    if task.playbook in context.playbooks and not _only_looks(task.playbook, context.beside):
        yield f"playbook {task.playbook} without check"
    module = context.known.modules.get(task.module or "")
    if module is not None and not module.reads:
        yield f"module {task.module} without check"


def _only_looks(playbook: str | None, beside: Beside) -> bool:
    return playbook in READING_PLAYBOOKS or (playbook == READING_OWN and playbook in beside.playbooks)


def _command_changes(step: Step) -> Iterator[str]:
    for one in step.commands:
        if commands.readable(one.run):
            yield from commands.changes(one.run)


def _unreadable(book: Runbook, _context: Context) -> Iterator[Fault]:
    for step in book.steps:
        for one in step.commands:
            if not commands.readable(one.run):
                yield f"step {step.id}", f"the shell cannot parse {one.run!r}", "a closing quote for each opening one"


def _no_way(book: Runbook, _context: Context) -> Iterator[Fault]:
    for step in book.steps:
        if step.type not in ("check", "action"):
            continue
        if step.task is None:
            yield f"step {step.id}", "the step has no playbook or module", "a task"
        if not step.commands and not step.no_command:
            wrong = "the step does not say how to do it by hand"
            yield f"step {step.id}", wrong, "a command, or no_command with the reason"


def _understated(book: Runbook, context: Context) -> Iterator[Fault]:
    for step in book.steps:
        task = step.task
        approved = context.known.approved | context.beside.approved
        asks = task is not None and not task.check and task.playbook in approved
        if asks and step.type == "action" and step.destructive == "none":
            yield (
                f"step {step.id}",
                "the playbook requires an approval, but the step has destructive: none",
                "reversible or data_loss",
            )


def _unapproved(book: Runbook, _context: Context) -> Iterator[Fault]:
    for step in book.steps:
        if step.destructive != "none" and step.approvals == 0:
            wanted = _APPROVALS[step.destructive]
            wrong = f"the step has destructive: {step.destructive}, but needs no approval"
            yield f"step {step.id}", wrong, f"approvals: {wanted} or more"


def _too_few_approvals(book: Runbook, _context: Context) -> Iterator[Fault]:
    """Also compare with the approvals that the playbook itself requires for these variables."""
    for step in book.steps:
        if step.approvals > 0:
            wanted = max(_APPROVALS.get(step.destructive, 0), _asked_for(step))
            if step.approvals < wanted:
                yield (
                    f"step {step.id}",
                    f"approvals: {step.approvals} is too low",
                    f"approvals: {wanted}, as acknowledged rows may be lost",
                )


def _asked_for(step: Step) -> int:
    if step.task is None or step.task.playbook is None or step.task.check:
        return 0
    return Subject(step.task.playbook, "", bound(step.task.variables)).needed


def _no_way_back(book: Runbook, _context: Context) -> Iterator[Fault]:
    for step in book.steps:
        if step.destructive != "none" and not step.rollback and not step.irreversible:
            yield f"step {step.id}", "the step does not say how to undo it", "rollback, or irreversible with the reason"
        if step.rollback and step.irreversible:
            yield f"step {step.id}", "the step has both rollback and irreversible", "only one of them"


def _no_evidence(book: Runbook, _context: Context) -> Iterator[Fault]:
    keeping = [step.id for step in book.steps if step.evidence and step.destructive == "none"]
    bare = graph.reached(edges(book), book.steps[0].id, without=keeping) if book.steps else set()
    for step in book.steps:
        if step.destructive != "none" and step.id in bare:
            yield (
                f"step {step.id}",
                "on one path to this step, no evidence is collected",
                "a step with evidence on each path before it",
            )


def _unverified(book: Runbook, _context: Context) -> Iterator[Fault]:
    steps = book.by_id
    for name in book.verification:
        if name not in steps or steps[name].type != "check":
            yield "verification", f"{name} is not a check of this runbook", "checks of this runbook"
    good = {step.id for step in book.steps if step.verdict == "passed"}
    for step in book.steps:
        for label, to in step.ways_on:
            if to in good and (label != "success" or step.id not in book.verification):
                yield (
                    f"step {step.id}",
                    f"{label} leads to the passed end {to} without a verification",
                    "a path to this end only from the success of a check in verification",
                )


def _silent_phase(book: Runbook, _context: Context) -> Iterator[Fault]:
    used = {step.phase for step in book.steps if step.phase}
    for name in PHASES:
        if name in used and name not in book.phases:
            yield f"phases.{name}", "steps use this phase, but it is not described", "seconds and communication"
        elif name in book.phases and not book.phases[name].communication:
            yield f"phases.{name}", "communication is missing", "who gets which message, and when the next one follows"


RULES: dict[str, Rule] = {
    "check_not_read_only": _changing_checks,
    "command_unreadable": _unreadable,
    "way_missing": _no_way,
    "danger_understated": _understated,
    "approval_missing": _unapproved,
    "approvals_too_few": _too_few_approvals,
    "rollback_missing": _no_way_back,
    "evidence_missing": _no_evidence,
    "verification_missing": _unverified,
    "communication_missing": _silent_phase,
}

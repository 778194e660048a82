# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""List, show, check or run a runbook. Runs on the control node."""

from __future__ import annotations

import time
import typing as t
from datetime import datetime, timezone
from pathlib import Path

from ansible.plugins.action import ActionBase
from ansible.release import __version__ as ansible_version

from ansible_collections.fraiseql.resilience.plugins.callback.recovery_clock import line
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import circumstances, signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import filling, walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.walk import Standing
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, severities
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import answer_of, documented, show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import (
    catalogue,
    library,
    page,
    record,
    run,
    screen,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.handover import Outer
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.hands import Hands
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Cluster, Steps
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.variables import ClusterVariables

Result = dict[str, t.Any]

#: For each inventory group, the variable with its name at this site.
GROUPS: t.Final = {group: f"resilience_{group}_group" for group in filling.GROUPS}
ANSWERS = "resilience_runbook_answers"
#: Author of the answers in a drill.
DRILL = walk.Person("drill", drill=True)
#: Variables with the AWX user who started the job.
AWX_USERS = ("awx_user_name", "tower_user_name")
ARGUMENTS: t.Final = documented("runbook", directory={"default": str(catalogue.RUNBOOKS)})


class ActionModule(ActionBase):
    """Reads runbooks and writes evidence on the control node. Separate runs of Ansible do the steps."""

    TRANSFERS_FILES = False
    _supports_check_mode = True
    _supports_diff = False

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(
            ARGUMENTS, required_if=[("state", "checked", ("cluster",)), ("state", "run", ("cluster",))]
        )
        try:
            answer = self._answer(given, variables)
            if "screen" in answer:
                show(answer["screen"])
            return answer
        except ResilienceError as error:
            return advice.failure(error, variables)

    def _answer(self, given: Result, variables: dict[str, t.Any]) -> Result:
        directory, today = Path(given["directory"]).absolute(), datetime.now(timezone.utc).date()
        if given["state"] == "listed":
            books, broken = library.listing(directory)
            names = [{"id": book.id, "title": book.title, "severity": book.severity} for book in books]
            return {"changed": False, "runbooks": names, "screen": screen.listed(books, broken, today)}
        what = library.chosen(directory, given["runbook"])
        if given["state"] == "shown":
            own = what.own[what.root]
            level = severities.levels(self.setting(variables, given["cluster"] or "", severities.VARIABLE))[
                what.book.severity
            ]
            told = {"page": page.page(what.book, own, level), "screen": screen.shown(what.book, own, level)}
            return {"changed": False, "runbook": what.root, **told}
        refuse = given["overdue"] == "refuse"
        warnings = library.demand_sound(what, today, refuse_overdue=refuse)
        work = _Work(self, what, given, variables)
        dry = given["state"] == "checked" or self._task.check_mode
        return {**(work.checked() if dry else work.done()), "runbook": what.root, "warnings": warnings}

    def outer(self, variables: dict[str, t.Any]) -> Outer:
        passwords = (self._play_context.password, self._play_context.become_pass)
        return Outer(variables, passwords, self._loader)

    def setting(self, variables: dict[str, t.Any], cluster: str, name: str) -> t.Any:
        return ClusterVariables(variables, cluster, self._templar.template).setting(name)

    def show(self, text: str, colour: str | None = None) -> None:
        self._display.display(text, color=colour)


class _Work:
    """One runbook on one cluster."""

    def __init__(self, action: ActionModule, what: library.Chosen, given: Result, variables: dict[str, t.Any]) -> None:
        self._action, self._what, self._variables = action, what, variables
        self._cluster: str = given["cluster"]
        self._evidence = Path(given["evidence_directory"]).absolute()
        self._anew: bool = given["anew"]
        self._shipped = Path(given["directory"]).absolute() == catalogue.RUNBOOKS
        self._way = {"ansible": Steps, "hand": Hands}[given["way"]]
        library.demand_engine(what, str(self._setting("resilience_ha_engine") or "manual"))
        stanza = str(self._setting("resilience_stanza") or self._cluster)
        self._given_parameters: Result = given["parameters"]
        self._parameters = {filling.CLUSTER: self._cluster, filling.STANZA: stanza, **self._given_parameters}
        user = next((variables[name] for name in AWX_USERS if variables.get(name)), None)
        person = walk.Person(str(user or circumstances.operator(variables)["user"]))
        self._person = DRILL if given["drill"] else person
        answers = {str(name): str(answer) for name, answer in given["answers"].items()}
        self._plan = run.Plan(what.books, what.root, answers, self._person)
        self._began = time.monotonic()
        filling.check_parameters(what.books, what.root, self._parameters)
        walk.check_answers(what.books, what.root, answers)

    def checked(self) -> Result:
        trial = run.DryRun(self._plan, self._steps(None), self._show)
        now = trial.on()
        end = {"step": now.where, "verdict": now.verdict or "unknown", "title": now.reason or now.step.title}
        would = [one["step"] for one in trial.way if one["type"] in walk.CHANGING]
        stops = [str(one) for one in trial.stops]
        come = "would end at" if now.verdict else "would stop at"
        supposed = ", if every change succeeds" if trial.supposed else ""
        words = [f"A run {come} {now.where}: {end['title']} ({end['verdict']}){supposed}. Nothing was changed."]
        words += [f"It would do: {', '.join(would)}."] if would else []
        words += [f"It would need a person: {one}" for one in stops]
        return {"changed": False, "way": trial.way, "would_do": would, "stops": stops, "end": end, "screen": words}

    def done(self) -> Result:
        about = {"runbook": self._what.root, "person": self._person.name}
        # If an operation such as a drill has evidence open, that evidence is open again after this block.
        with record.only_run(self._evidence, self._cluster, about) as lock, current.beside():
            kept = self._record()
            came = run.Run(self._plan, kept, self._steps(lock), self._show).on()
            path = str(kept.bundle.path)
            answer = {"changed": True, "path": path, "steps": kept.steps(), "went_on": kept.went_on}
            if isinstance(came, run.Asked):
                asked = {"step": came.where, "key": came.key}
                asked["possible"] = {word: one.means for word, one in came.possible.items()}
                show(question := self._question(came))
                answer["closing"] = [f"Not finished: {self._what.root} waits for a person at {came.where}.", *question]
                words = f"{self._what.root} needs a person at step {came} Evidence so far: {path}"
                return {**answer, "verdict": "unknown", "end": None, "waits_for": asked, "msg": words}
            answer["failed_playbook"] = walk.failed_playbook(
                self._what.books, self._what.root, kept.history().done, shipped=self._shipped
            )
            sealed = self._sealed(kept, came)
        end = {"step": came.where, "title": came.reason, "verdict": came.verdict}
        words = (
            f"{self._what.root} ended with the verdict {came.verdict}: {came.reason} ({came.where}). Evidence: {path}"
        )
        answer["closing"] = [] if sealed["verdict"] == "passed" else [words]
        return {**answer, "verdict": sealed["verdict"], "end": end, "waits_for": None, "msg": words}

    def _question(self, asked: run.Asked) -> list[str]:
        again = {"resilience_runbook_mode": "run", "resilience_runbook": self._what.root}
        if self._given_parameters:
            again["resilience_runbook_parameters"] = self._given_parameters

        def command(answers: t.Mapping[str, str]) -> str:
            # Not JSON, because a command without quotation marks is easier to copy.
            given = ",".join(f"{key}={answer}" for key, answer in answers.items())
            return advice.playbook_command("runbook", {**again, ANSWERS: given}, self._variables)

        return screen.question(asked, command)

    def _record(self) -> record.Record:
        """The record of an earlier run that has not ended, else a new one."""
        earlier = None if self._anew else record.left(self._evidence, self._cluster, self._what.root)
        if earlier is not None:
            why_not = record.why_not(earlier, self._what.digest, self._texts(), record.now())
            told = f"starts from the beginning, because {why_not}" if why_not else "continues it"
            self._action.show(
                f"{self._what.root}: an earlier run did not end ({earlier.path.name}). This run {told}", "yellow"
            )
            earlier = None if why_not else earlier
        self._demand_key()
        bundle = earlier or Bundle.create(
            self._evidence,
            record.OPERATION,
            self._cluster,
            self._what.root,
            operator=circumstances.operator(self._variables),
            versions=circumstances.versions(ansible_version),
            series=None,
        )
        current.remember(bundle)
        fields = {"person": self._person.name, "digest": self._what.digest, "parameters": self._texts()}
        bundle.timeline.append(walk.RUN, went_on=earlier is not None, **fields)
        return record.Record(bundle, went_on=earlier is not None)

    def _demand_key(self) -> None:
        """Check the key that signs the evidence before the first step.

        :raises InputError: the key cannot sign.
        """
        key = self._setting("resilience_evidence_key")
        if key:
            signature.signer(Path(str(key)).expanduser().absolute(), command.run)

    def _sealed(self, kept: record.Record, end: Standing) -> Result:
        """Seal the evidence after the runbook has ended.

        :raises UnknownError: sealing failed. The next run of this runbook continues here.
        """
        reason = f"the runbook ended at {end.where}: {end.reason}"
        answers = [one for one in kept.steps() if one["by"]]
        report = {
            "checks": [{"name": "runbook_ended_well", "verdict": end.verdict, "reason": reason}],
            "not_tested": [_answered(one) for one in answers],
            "details": {"runbook": self._what.root, "steps": kept.steps()},
        }
        sealing = {"state": "sealed", "report": report}
        answer = answer_of(self._action, "fraiseql.resilience.evidence", sealing, self._variables)
        if answer.get("failed"):
            raise UnknownError(
                f"the runbook has ended, but its evidence could not be completed: {answer['msg']}",
                given=str(kept.bundle.path),
                next_step="correct this error, then run this command again: it completes the evidence",
                changed=True,
            )
        return answer

    def _steps(self, lock: int | None) -> Steps:
        hosts = self._variables.get("groups", {}).get(self._cluster, ())
        groups = {group: str(self._setting(variable) or group) for group, variable in GROUPS.items()}
        for function in filling.OR_MEMBERS:
            if {*hosts}.isdisjoint(self._variables.get("groups", {}).get(groups[function], ())):
                groups[function] = groups["members"]
        return self._way(
            self._action.outer(self._variables),
            Cluster(self._cluster, hosts, groups),
            self._parameters,
            self._what.own,
            self._setting("resilience_approval"),
            lambda text: self._action.show(f"    {text}"),
            lock,
        )

    def _setting(self, name: str) -> t.Any:
        return self._action.setting(self._variables, self._cluster, name)

    def _texts(self) -> dict[str, str]:
        return {name: str(value) for name, value in self._parameters.items()}

    def _show(self, mark: str, detail: str, colour: str | None) -> None:
        self._action.show(line(time.monotonic() - self._began, mark, detail), colour)


def _answered(step: t.Mapping[str, t.Any]) -> str:
    """An answer that no check has proven, because it came from a person or from the data of a drill."""
    asked = f"{step['title']} ({step['step']})"
    if step["drill"]:
        return f"{asked}: the drill answered '{step['answer']}'; no person was asked"
    return f"{asked}: {step['by']} answered '{step['answer']}'"

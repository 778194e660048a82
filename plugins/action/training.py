# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create a fault that the trainee does not know, measure the time until the recovery, and write the record."""

from __future__ import annotations

import dataclasses
import secrets
import typing as t
from collections.abc import Mapping
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.training import training_rules as judge
from ansible_collections.fraiseql.resilience.plugins.module_utils.training.training_rules import Training
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, scenarios, training
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented, show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current, trust
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, library
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.handover import Outer
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Cluster, Prepared, Result, Steps
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.training import Kept
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.variables import ClusterVariables

Answer = dict[str, t.Any]

ARGUMENTS: t.Final = documented("training", directory={"default": str(catalogue.RUNBOOKS)})
#: Shortest duration of a fault, in seconds.
SHORTEST = 60


class ActionModule(ActionBase):
    """Runs on the control node. Separate runs of Ansible work on the hosts."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Answer:
        self._variables = task_vars or {}
        super().run(tmp, self._variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS, required_if=[("state", "recorded", ("line",))])
        states: dict[str, t.Callable[[Answer, Kept], Answer]] = {
            "started": self._started,
            "ended": self._over,
            "given_up": self._over,
            "judged": self._judged,
            "recorded": self._recorded,
        }
        try:
            kept = Kept(Path(given["evidence"]).absolute(), given["cluster"])
            return states[given["state"]](given, kept)
        except ResilienceError as error:
            return advice.failure(error, self._variables)

    # begin ------------------------------------------------------------------------------------------------------------

    def _started(self, given: Answer, kept: Kept) -> Answer:
        trainee = judge.trainee(given["trainee"])
        if given["seconds"] < SHORTEST:
            raise InputError(
                "the fault would end by itself before a trainee can repair it",
                given=f"resilience_training_seconds={given['seconds']}",
                possible=f"{SHORTEST} or more",
            )
        folder = Path(given["directory"]).absolute()
        found = scenarios.trained(folder, self._engine(given["cluster"]))
        seed = given["seed"] or secrets.token_hex(8)
        scenario = judge.drawn(found.possible, found.left_out, given["scenario"], seed)
        self._refuse_second(kept)
        if self._task.check_mode:
            possible = [given["scenario"]] if given["scenario"] else sorted(found.possible)
            said = [f"One of {len(possible)} would be drawn: {', '.join(possible)}."]
            show(said)
            return {"changed": True, "possible": possible, "left_out": found.left_out}
        begun_utc = utc_now()
        of = Training(
            id=f"{begun_utc}-{given['cluster']}",
            trainee=trainee,
            cluster=given["cluster"],
            scenario=scenario,
            directory=str(folder),
            seed="" if given["scenario"] else seed,
            fault_seconds=given["seconds"],
            begun_utc=begun_utc,
            approved=current.handed_over(),
        )
        with kept.alone() as descriptor:
            self._refuse_second(kept)
            of = training.begin(kept, of, self._play(descriptor))
        show(judge.briefing(of, self._command("detect", {}), self._end))
        return {"changed": True, "trainee": trainee, "fault_utc": of.fault_utc}

    def _refuse_second(self, kept: Kept) -> None:
        before = kept.read()
        if before is not None:
            judge.refuse_second(before)

    # end --------------------------------------------------------------------------------------------------------------

    def _over(self, given: Answer, kept: Kept) -> Answer:
        of = kept.needed()
        if self._task.check_mode:
            if given["state"] == judge.ENDED:
                judge.refuse_unmade(of)
            return {"changed": True, "trainee": of.trainee}
        with kept.alone() as descriptor:
            of = training.end(kept, kept.needed(), given["state"], self._play(descriptor))
        if of.approved is not None:
            current.hand_over(of.approved)
        return {"changed": True, "trainee": of.trainee, "scenario": of.scenario, "state": of.state}

    def _judged(self, given: Answer, kept: Kept) -> Answer:
        """Judge the training. Run this before the fault is undone, because it needs the faults that still exist."""
        of = kept.needed()
        if of.left is None:
            of = kept.write(dataclasses.replace(of, left=given["left"]))
        books, _broken = library.listing(Path(of.directory))
        trusted = trust.trusted(self._variables, of.cluster, self._templar.template)
        steps = training.taken(kept, of, {book.id: book for book in books}, trusted)
        line = judge.record(of, steps, current.needed().path.name)
        return {"changed": True, "line": line, "files": kept.files()}

    def _recorded(self, given: Answer, kept: Kept) -> Answer:
        """Write the record. Run this after the evidence is sealed, so that the record names valid evidence."""
        path = Path(given["record"]).absolute() if given["record"] else kept.evidence / "training.jsonl"
        training.append(path, given["line"])
        kept.remove()
        show([*judge.debriefing(given["line"]), f"Record: {path}"])
        return {"changed": True, "path": str(path)}

    # runs of Ansible --------------------------------------------------------------------------------------------------

    def _play(self, descriptor: int) -> training.Play:
        """The function that runs a playbook for the training.

        :param descriptor: the training's lock file, which that run keeps open until it ends.
        """
        passwords = (self._play_context.password, self._play_context.become_pass)
        outer = Outer(self._variables, passwords, self._loader)

        def play(playbook: str, variables: Mapping[str, t.Any], seconds: int, log: Path) -> Result:
            with log.open("a", encoding="utf-8") as file:
                log.chmod(0o600)
                steps = Steps(
                    outer, Cluster("", (), {}), parameters={}, own={}, approval=None,
                    show=lambda line: _put(file, line), keep=descriptor,
                )  # fmt: skip
                return steps.run(Prepared(playbook, variables, check=False, seconds=seconds, looks=False))

        return play

    def _engine(self, cluster: str) -> str:
        known = ClusterVariables(self._variables, cluster, self._templar.template)
        return str(known.setting("resilience_ha_engine") or "manual")

    def _end(self, state: str) -> str:
        return self._command(judge.PLAYBOOK, judge.with_state(state))

    def _command(self, playbook: str, given: Mapping[str, t.Any]) -> str:
        return advice.playbook_command(playbook, given, self._variables)


def _put(file: t.TextIO, line: str) -> None:
    file.write(f"{line}\n")
    file.flush()

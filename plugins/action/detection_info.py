# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the state that the observer reads with the runbooks on the control node, and repeats this if needed."""

from __future__ import annotations

import threading
import time
import typing as t
from collections.abc import Iterable, Mapping
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner, run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import detection_rules, severity_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.observation_rules import (
    Observation,
    observed,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Runbook, parsed
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fencing import STATUS_OFF, STATUS_ON, Agent
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.layout import described
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.observed import Inventory
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.detected import screen

Result = dict[str, t.Any]

ARGUMENTS: t.Final[dict[str, t.Any]] = {
    "within": {"type": "float", "default": 0},
    "directory": {"type": "path", "default": str(catalogue.RUNBOOKS)},
    "deadline": {"type": "float", "default": 2.0},
    "severity": {"type": "str", "choices": list(severity_rules.LEVELS)},
    "severity_reason": {"type": "str", "default": ""},
    "budget_burn": {"type": "float"},
    "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/observer.json"},
    "shown": {"type": "list", "elements": "str"},
}
#: Seconds that a fence agent may take. The checks go on meanwhile.
POWER_SECONDS = 10.0
#: Seconds to wait for the result of an unknown health check. The agent repeats such a check after 1 s, then after 2 s.
UNKNOWN_SECONDS = 3.0


class ActionModule(ActionBase):
    """Reads the state on the task's host, and judges it on the control node."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        if given["shown"]:
            show(given["shown"])
            return {"changed": False}
        try:
            demand_times(given)
            books, left_out = runbooks(Path(given["directory"]))
            inventory = Inventory(described(variables, self._templar), variables["inventory_hostname"])
            found = self._watched(given, books, inventory, variables)
        except ResilienceError as error:
            return advice.failure(error, variables)
        return {**found, **({"warnings": left_out} if left_out else {})}

    def _watched(
        self, given: Result, books: list[Runbook], inventory: Inventory, variables: dict[str, t.Any]
    ) -> Result:
        powers, recognition = Powers(inventory.fence_agents(variables["hostvars"])), detection_rules.Recognition()
        begin, end = time.monotonic(), Deadline(given["within"] or UNKNOWN_SECONDS)
        while True:
            moment = time.monotonic()
            seen = self._look(given, inventory, powers, variables)
            ranked = detection_rules.ranked(books, seen)
            told = recognition.told(ranked, moment) and not powers.asking()
            if not given["within"]:
                told = bool(ranked) and ranked[0].score > detection_rules.THRESHOLD
            # With within=0, repeat the check only for an unknown result: PostgreSQL may just have restarted.
            last = end.expired() or not (given["within"] or seen.undecided)
            if told or last:
                break
            time.sleep(max(0.0, min(moment + detection_rules.APART - time.monotonic(), end.left())))
        seconds = round(time.monotonic() - begin, 1)
        found = answer(given, books, seen, ranked, recognised=told, seconds=seconds)
        found |= {
            "cluster": inventory.cluster,
            "next_command": _next_command(inventory.cluster, ranked, seen, variables),
        }
        return {"screen": screen(found), **found}

    def _look(self, given: Result, inventory: Inventory, powers: Powers, variables: dict[str, t.Any]) -> Observation:
        arguments = {
            "places": inventory.places(),
            "deadline": given["deadline"],
            "descriptor": given["descriptor"],
        }
        told = self._execute_module("fraiseql.resilience.detection_info", module_args=arguments, task_vars=variables)
        if "seen" not in told:
            name = variables.get("inventory_hostname")
            raise UnknownError(
                f"observer {name} could not read the cluster's state: {told.get('msg')}",
                next_step=f"make sure that Ansible can log in to {name}, or use another observer's result",
            )
        gone = [host for host, one in told["seen"]["agents"].items() if not one["answered"]]
        return observed(told["seen"], inventory.kinds, powers.of(gone, given["deadline"]))


def _next_command(
    cluster: str, ranked: list[detection_rules.Match], seen: Observation, variables: dict[str, t.Any]
) -> str | None:
    if (playbook := detection_rules.next_playbook(ranked, seen)) != "runbook":
        return playbook and advice.playbook_command(playbook, {}, {**variables, "resilience_cluster": cluster})
    given = {"resilience_runbook": ranked[0].book.id, "resilience_runbook_mode": "run"}
    # Use no quotation marks, because a display may escape them.
    hosts = ",".join(f"{name}={host}" for name, host in detection_rules.parameters(ranked[0], seen).items())
    given |= {"resilience_runbook_parameters": hosts} if hosts else {}
    return advice.playbook_command("runbook", given, {**variables, "resilience_cluster": cluster})


def demand_times(given: Mapping[str, t.Any]) -> None:
    """:raises InputError: a duration is too short."""
    for name, least in (("within", 0.0), ("deadline", 0.1)):
        if given[name] < least:
            raise InputError(
                f"the option '{name}' is too short", given=given[name], possible=f"{least:g} seconds or more"
            )


def runbooks(directory: Path) -> tuple[list[Runbook], list[str]]:
    """The valid runbooks, and a message for each invalid one, which must not hide the others in an outage.

    :raises InputError: there is no valid runbook.
    """
    found, wrong = [], []
    schema = catalogue.schema()
    for folder in catalogue.folders(directory):
        try:
            found.append(parsed(catalogue.source(directory, folder).document, schema, folder))
        except InputError as error:
            wrong.append(f"ignored: {error.message}")
    if not found:
        raise InputError(
            "the runbook directory contains no valid runbook",
            given=str(directory),
            next_variables={"resilience_runbook_directory": None},
        )
    return found, wrong


def answer(
    given: Mapping[str, t.Any],
    books: list[Runbook],
    seen: Observation,
    ranked: list[detection_rules.Match],
    *,
    recognised: bool,
    seconds: float,
) -> Result:
    """The module's result. It contains all findings, even if the given severity is refused."""
    level, refused = severity_rules.computed(seen, given["budget_burn"]), {}
    try:
        level = severity_rules.decided(level, given["severity"], given["severity_reason"])
    except InputError as error:
        refused = {"failed": True, **error.as_result()}
    return {
        "changed": False,
        "ranked": [one.as_dict() for one in ranked],
        "recognised": recognised,
        "seconds": seconds,
        "verdict": detection_rules.verdict(seen, recognised=recognised),
        "wrong": [str(fact) for fact in seen.wrong],
        "unexplained": list(ranked[0].unexplained) if ranked else [str(fact) for fact in seen.wrong],
        "unseen": list(seen.unseen),
        "blind": seen.blind,
        "members_seen": seen.cluster_seen,
        "next_playbook": detection_rules.next_playbook(ranked, seen),
        "left_to_people": detection_rules.left_to_people(books, seen),
        **level.as_dict(),
        **refused,
    }


class Powers:
    """Asks fence agents whether the hosts of members are on. A check does not wait for a slow fence agent."""

    def __init__(self, agents: Mapping[str, Agent], ask: Runner = run) -> None:
        self._agents, self._run = agents, ask
        self._told: dict[str, list[bool | None]] = {}
        self._asked: dict[str, threading.Thread] = {}
        self._gone: list[str] = []
        self._unheard = False

    def of(self, gone: Iterable[str], seconds: float) -> dict[str, bool]:
        """Whether each host in ``gone`` is on, as far as this is known after ``seconds``."""
        deadline, names = Deadline(seconds), [name for name in gone if name in self._agents]
        for name in names:
            if name not in self._gone:
                # The host has just gone. Older answers do not count, even if they arrive later.
                self._told[name] = []
            if name not in self._gone or not self._asked[name].is_alive():
                self._asked[name] = threading.Thread(target=self._ask, args=(name, self._told[name]), daemon=True)
                self._asked[name].start()
        self._gone = names
        for name in names:
            self._asked[name].join(deadline.left())
        # Look at the threads first, so that an answer that arrives in between counts.
        busy = [name for name in names if self._asked[name].is_alive()]
        told = {name: answers[-1] for name in names if (answers := self._told[name])}
        self._unheard = any(name not in told for name in busy)
        return {name: on for name in names if (on := told.get(name)) is not None}

    def asking(self) -> bool:
        """Whether the last check lacked the answer of a fence agent, which may decide between two runbooks."""
        return self._unheard

    def _ask(self, name: str, told: list[bool | None]) -> None:
        status: int | None = None
        try:
            status = self._agents[name].ask("status", POWER_SECONDS, self._run)
        except ResilienceError:
            pass
        told.append(None if status not in (STATUS_ON, STATUS_OFF) else status == STATUS_ON)

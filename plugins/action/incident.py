# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Opens, extends, shows and closes incidents. Runs on the control node; the playbook copies the result to the hosts."""

from __future__ import annotations

import contextlib
import time
import typing as t
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import instant
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import circumstances
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import (
    collected_rules,
    copies,
    drilled_rules,
    duty_rules,
    incident_rules,
    journal_rules,
    message_rules,
    review_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response import answer_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.severity_rules import LEVELS, SEV1
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.availability_rules import State
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, incident_review, incident_screen
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import trust
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.severities import levels

Result = dict[str, t.Any]

AWX_USERS = ("awx_user_name", "tower_user_name")
TEXTS = (
    "incident", "severity_reason", "summary", "impact", "progress", "note", "at", "began", "commander",
    "communications", "technical", "person", "action", "action_owner", "action_due", "next_update",
)  # fmt: skip
ARGUMENTS: t.Final[Result] = {
    "state": {
        "type": "str",
        "default": "shown",
        "choices": ["shown", "opened", "noted", "collected", "closed", "told"],
    },
    "cluster": {"type": "str", "required": True},
    "severity": {"type": "str", "choices": list(LEVELS)},
    **{name: {"type": "str"} for name in TEXTS},
    "reached": {"type": "str", "choices": list(incident_rules.REACHED)},
    "decided": {"type": "list", "elements": "str", "choices": list(duty_rules.DECISIONS)},
    "reported": {"type": "list", "elements": "str", "choices": [duty.id for duty in duty_rules.DUTIES]},
    "drill": {"type": "bool", "default": False},
    "another": {"type": "bool", "default": False},
    "anyway": {"type": "bool", "default": False},
    "journals": {"type": "list", "elements": "dict", "default": []},
    "records": {"type": "dict", "default": {}},
    "alerts": {"type": "list", "elements": "raw"},
    "silences": {"type": "list", "elements": "raw", "default": []},
    "problems": {"type": "list", "elements": "str", "default": []},
    "end": {"type": "float"},
    "severities": {"type": "dict", "default": {}},
    "messages": {"type": "dict", "default": {}},
    "public_names": {"type": "list", "elements": "str", "default": []},
    "evidence": {"type": "path", "default": "evidence"},
    "screen": {"type": "list", "elements": "str", "default": []},
    "call": {"type": "str", "default": ""},
    "called": {"type": "bool", "default": False},
    "copied": {"type": "list", "elements": "str", "default": []},
    "missed": {"type": "list", "elements": "str", "default": []},
}


class ActionModule(ActionBase):
    """Decides which lines the journal gets, and keeps the control node's own copy."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        self._variables = task_vars or {}
        super().run(tmp, self._variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        try:
            if given["state"] == "told":
                return self._told(given)
            return _Work(self, given, self._variables).done()
        except ResilienceError as error:
            return advice.failure(error, self._variables)

    def _told(self, given: Result) -> Result:
        """Show the result of a run, and say which hosts have it."""
        lines, copied, missed = list(given["screen"]), given["copied"], given["missed"]
        lines += incident_screen.called(given["call"], given["called"]) if given["call"] else []
        if copied or missed:
            lines += ["", f"Copies: {', '.join(copied) or 'none'}."]
        if missed:
            lines.append(f"No copy on {', '.join(missed)}. The next run adds what is missing there.")
        # The notes come from hosts. Control characters could change what the terminal shows.
        show(["".join(letter if letter.isprintable() else " " for letter in line) for line in lines])
        if missed and not copied:
            raise RefusedError(
                "no host has a copy of this entry", given=", ".join(missed), next_variables={}, changed=True,
                next_step="check the connections to these hosts and their disks, then run this command again",
            )  # fmt: skip
        return {"changed": False}

    @property
    def check(self) -> bool:
        return bool(self._task.check_mode)


class _Work:
    """One request about the incidents of a cluster."""

    def __init__(self, action: ActionModule, given: Result, variables: Result) -> None:
        self._action, self._given, self._variables = action, given, variables
        self._cluster: str = given["cluster"]
        self._now = time.time()
        self._evidence = Path(given["evidence"]).absolute()
        self._own = self._evidence / "incidents"
        self._problems: list[str] = []
        self._plan = self._continuity_plan()
        self._journals = self._merged()
        parsed = {name: journal_rules.read(text) for name, text in self._journals.items()}
        self._wrong = {name: journal.problems for name, journal in parsed.items()}
        self._found = [incident_rules.told(name, journal.entries) for name, journal in sorted(parsed.items())]

    def done(self) -> Result:
        states: dict[str, t.Callable[[], Result]] = {
            "shown": self._shown,
            "opened": self._opened,
            "noted": self._noted,
            "collected": self._collected,
            "closed": self._closed,
        }
        answer = states[self._given["state"]]()
        return {**answer, **({"warnings": self._problems} if self._problems else {})}

    def _continuity_plan(self) -> Mapping[str, t.Any]:
        """The plan's messages, and its duties or else all. A wrong plan must not stop the record of an incident."""
        given = trust.variable(source.VARIABLE, self._variables, self._cluster, self._action._templar.template)
        path, plan = source.located(given, self._variables), dict[str, t.Any]()
        with contextlib.suppress(ResilienceError):
            plan = dict(source.read(path).plan)
        if not plan and (given or path.exists()):
            self._problems.append(f"{path} is not a valid continuity plan, so the deadlines of all laws are shown")
        own = plan if plan.get("cluster") == self._cluster else {}
        return {"duties": own.get("duties") or duty_rules.LAWS, "messages": own.get("messages", {})}

    def _duties(self, incident: Incident) -> list[str]:
        return incident_screen.duties(incident, self._plan["duties"], self._now, self._command)

    def _merged(self) -> dict[str, str]:
        """The journals of all copies, by the incident's ID."""
        read = list(self._given["journals"])
        try:
            read.append(copies.read(self._own, self._cluster))
        except ResilienceError as error:
            self._problems.append(error.message)
        names = {name for journals in read for name in journals}
        return {name: journal_rules.merged(*(one.get(name, "") for one in read)) for name in names}

    # states -----------------------------------------------------------------------------------------------------------

    def _shown(self) -> Result:
        there = [one for one in self._found if one.is_open]
        screen = incident_screen.overview(self._found, self._cluster, self._now, self._command)
        screen += [line for one in self._found for line in self._duties(one)]
        return {"changed": False, "open": [one.id for one in there], "screen": screen}

    def _opened(self) -> Result:
        self._check_texts()
        same = incident_rules.same(self._found, self._given)
        if same is not None:
            return self._recorded(same.id, [], "open already")
        unled = None if self._given["another"] else incident_rules.unled(self._found, self._now)
        if unled is not None:
            entries = incident_rules.taking(unled, self._given, self._person(), self._now)
            return self._recorded(unled.id, entries, "opened")
        entries = incident_rules.opening(self._found, self._given, self._person(), self._now)
        name = incident_rules.new_id(self._found, self._cluster, self._now)
        return self._recorded(name, entries, "opened")

    def _noted(self) -> Result:
        incident = self._chosen("noted")
        self._check_texts()
        entries = incident_rules.noting(incident, self._given, self._person(), self._now)
        if not self._given["next_update"]:
            incident_rules.demand_note(entries)
        return self._recorded(incident.id, entries, "noted")

    def _recorded(self, name: str, entries: Sequence[journal_rules.Entry], done: str) -> Result:
        """Add the entries and, if there is news for others, the next message."""
        before = self._journals.get(name, "")
        incident = self._after(name, before, entries)
        ready: dict[str, str] = {}
        held: dict[str, str] = {}
        if not entries and done != "noted":
            ready, held = self._messages(incident)
        # Without a time for the next message, an alert has opened the incident, and this is the first person.
        elif done == "opened" or not incident.next_update or any(self._given[one] for one in incident_rules.NEWS):
            level = levels(self._given["severities"])[incident.severity]
            wanted = self._given["next_update"]
            update = message_rules.next_update(incident.severity, level.update_seconds, wanted, self._now)
            entries = [*entries, self._entry("message", next_update=update)]
            incident = self._after(name, before, entries)
            ready, held = self._messages(incident)
        call = message_rules.call(incident) if incident.severity == SEV1 and incident.alone else ""
        if call and not incident.called:
            entries = [*entries, self._entry("called")]
        journal = journal_rules.added(before, entries)
        screen = incident_screen.recorded(incident, done, ready, held, self._command, check=self._action.check)
        screen += self._duties(incident)
        return {
            "changed": journal != before, "incident": name, "severity": incident.severity, "call": call,
            "messages": ready, "not_ready": held, "post": self._post(incident, ready if entries else {}),
            "screen": screen, **self._kept(name, journal, {}),
        }  # fmt: skip

    def _collected(self) -> Result:
        """Which incident would be closed, and for which period its sources are needed."""
        incident = self._chosen("closed")
        period = collected_rules.period(incident, self._now)
        return {
            "changed": False, "incident": incident.id, "begin": period.begin, "end": period.end,
            "step": collected_rules.step(period),
        }  # fmt: skip

    def _closed(self) -> Result:
        incident = self._chosen("closed")
        self._check_texts()
        # The hosts answered for the time until then. Later times would look like missing records.
        period = collected_rules.period(incident, self._given["end"] or self._now)
        sources = incident_review.sources(self._given, self._cluster, period, self._evidence, self._trust())
        # The records of a closed incident end with its closing, so a repair cannot change them.
        if incident.is_open and sources.felt and sources.felt.now is State.DOWN and not self._given["anyway"]:
            raise RefusedError(
                f"clients still cannot write to {self._cluster}: the last test transaction failed",
                next_step="repair the cluster first; the command below shows how. To close the incident anyway, run"
                " this command again with resilience_incident_anyway=true",
                next_playbook="detect",
            )
        before, was_open = self._journals[incident.id], incident.is_open
        entries = incident_rules.noting(incident, self._given, self._person(), self._now)
        incident = self._after(incident.id, before, entries)
        if not incident.drill and (drill := drilled_rules.drill_of(incident, sources.operations)):
            entries.append(self._entry("note", text=f"The drill {drill} caused this incident", drill=True))
        moments = review_rules.moments(incident, sources)
        entries.append(self._entry("closed", seconds=review_rules.durations(moments)))
        incident = self._after(incident.id, before, entries)
        journal = journal_rules.added(before, entries)
        review = incident_review.Review(incident, sources, moments, self._wrong[incident.id], journal, self._now)
        path, files = "", {}
        if not self._action.check:
            path, files = review.sealed(self._action, self._evidence, self._variables)
        until = moments["mitigated"].at or moments["resolved"].at
        ready, held = message_rules.messages(
            incident, [message_rules.ALL_CLEAR], self._given["messages"], self._hosts(),
            since=instant(moments["began"].at or self._now), until=instant(until) if until else "",
        )  # fmt: skip
        # A late note writes a new review, but is no reason for a second all-clear.
        new = was_open or self._given["reached"]
        all_clear = ready.get(message_rules.ALL_CLEAR, "") if incident.channel and new else ""
        screen = incident_screen.closed(incident, moments, path, ready, held, self._command, check=self._action.check)
        screen += self._duties(incident)
        return {
            "changed": True, "incident": incident.id, "severity": incident.severity, "call": "", "messages": ready,
            "not_ready": held, "post": all_clear, "review": f"{path}/{incident_review.REVIEW}" if path else None,
            "seconds": review_rules.durations(moments), "screen": screen, **self._kept(incident.id, journal, files),
        }  # fmt: skip

    def _messages(self, incident: Incident) -> tuple[dict[str, str], dict[str, str]]:
        crisis = self._plan["messages"] if incident.severity == SEV1 else {}
        audiences = (message_rules.COLLEAGUES, message_rules.CUSTOMERS, *crisis)
        return message_rules.messages(incident, audiences, {**self._given["messages"], **crisis}, self._hosts())

    def _post(self, incident: Incident, ready: Mapping[str, str]) -> str:
        """The text for the incident's channel. The first one names the runbook."""
        if incident.channel:
            return ready.get(message_rules.COLLEAGUES, "")
        message = self._messages(incident)[0].get(message_rules.COLLEAGUES, str(incident))
        return f"{message}\n{answer_rules.runbook(incident)}"

    # parts ------------------------------------------------------------------------------------------------------------

    def _chosen(self, state: str) -> Incident:
        return incident_rules.chosen(self._found, self._given["incident"], state, self._cluster)

    def _after(self, name: str, before: str, entries: Sequence[journal_rules.Entry]) -> Incident:
        return incident_rules.told(name, journal_rules.read(journal_rules.added(before, entries)).entries)

    def _entry(self, kind: str, **fields: t.Any) -> journal_rules.Entry:
        now = instant(self._now)
        return {"kind": kind, "occurred_at": now, "recorded_at": now, "by": self._person(), **fields}

    def _kept(self, name: str, journal: str, files: Mapping[str, Mapping[str, str]]) -> Result:
        """Write the control node's copy. A full disk here must not lose the entry: the hosts get it, too."""
        copied = []
        try:
            copies.add(self._own, name, journal, {}, check_mode=self._action.check)
            copied = ["localhost"]
        except ResilienceError as error:
            self._problems.append(f"the control node keeps no copy: {error.message}")
        return {"journal": journal, "files": files, "copied": [] if self._action.check else copied}

    def _person(self) -> str:
        named = next((self._variables[name] for name in AWX_USERS if self._variables.get(name)), None)
        return str(self._given["person"] or named or circumstances.operator(self._variables)["user"])

    def _check_texts(self) -> None:
        for name in ("summary", "impact", "progress"):
            # Progress is for customers, too.
            message_rules.check(name, self._given[name], self._hosts(), outside=name != "summary")

    def _hosts(self) -> list[str]:
        """Names that customers must not read: hosts of the inventory."""
        every = self._variables.get("groups", {}).get("all", ())
        return message_rules.hidden(map(str, every), self._given["public_names"])

    def _trust(self) -> t.Any:
        return incident_review.trusted(self._variables, self._cluster, self._action._templar.template)

    def _command(self, **given: t.Any) -> str:
        """The command of this playbook for another request."""
        blank = dict.fromkeys((*incident_rules.VARIABLES.values(), "resilience_incident_anyway"))
        return advice.playbook_command("incident", {**blank, **given}, self._variables)

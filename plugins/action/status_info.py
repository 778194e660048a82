# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the status from a host, and keeps the evidence that the host sends out of the result."""

from __future__ import annotations

import typing as t
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import copies
from ansible_collections.fraiseql.resilience.plugins.module_utils.status import status_facts
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import piped
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current, sealed

Result = dict[str, t.Any]
PROGRAM: t.Final = piped.Program(status_facts.act)


class ActionModule(ActionBase):
    """Returns only known fields, so that a host cannot set facts or add hosts."""

    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: Result | None = None) -> Result:
        # Ansible would write a password with a backslash to the system log.
        variables = {**(task_vars or {}), "ansible_no_target_syslog": True}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(status_facts.argument_spec())
        answer = self._ask(given, variables)
        password = (given["login"] or {}).get("password")
        if answer.get("failed"):
            return {"failed": True, "msg": _without(password, answer.get("msg"))}
        try:
            copies.receive(current.copies(), given["cluster"], answer.get("folders", {}))
        except ResilienceError as error:
            answer["problems"].append(f"the evidence was not read: {error}")
        # Only these parts may contain it. In the others, a password such as "pass" would damage the verdicts.
        for name in answer.keys() & {"writes", "problems"}:
            answer[name] = _without(password, answer[name])
        for problem in answer["problems"]:
            self._display.warning(f"{variables['inventory_hostname']}: {problem}")
        return {"changed": False, **{name: answer[name] for name in status_facts.PARTS if name in answer}}

    def _ask(self, given: Result, variables: Result) -> Result:
        known = sealed.folders(Path(given["evidence"]).absolute(), f"*-drill-{given['cluster']}")
        usual = None if self._connection.transport == "local" else copies.DIRECTORY
        options = {**given, "known": [path.name for path in known], "copies": given["copies"] or usual}
        answer = piped.call(self, PROGRAM, options, variables)
        return answer or self._execute_module("fraiseql.resilience.status_info", options, task_vars=variables)


def _without(password: str | None, value: t.Any) -> t.Any:
    """Ansible masks a password only in its own output, not in the files that a playbook writes."""
    if isinstance(value, dict):
        return {name: _without(password, one) for name, one in value.items()}
    if isinstance(value, list):
        return [_without(password, one) for one in value]
    return value.replace(password, "********") if password and isinstance(value, str) else value

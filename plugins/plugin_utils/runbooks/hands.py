# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Do a step of a runbook by hand, which means by its shell commands, one after the other.

Exit code 0 is a success, 1 a failure, any other one unknown. The first command that does not end with 0 decides.
"""

from __future__ import annotations

import dataclasses
import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import filling
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Command, tag
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.walk import Standing
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Prepared, Result, Steps

#: A person repeats a check until a change has taken effect. Seconds to do this at most, and seconds between two checks.
PATIENCE_SECONDS, LOOK_SECONDS = 60, 2
_EXIT = "exit status"
_STATUS = re.compile(rf"{_EXIT} (\d+)")


class Hands(Steps):
    """Does the steps of a run by their shell commands."""

    def prepared(self, now: Standing) -> Prepared:
        """What to run for the current step.

        :raises InputError: the step has no commands, or a parameter is missing.
        """
        step, described = now.step, now.book.parameters
        if not step.commands:
            raise InputError(
                f"step {now.where} cannot be done by hand: {step.no_command or 'the runbook has no command for it'}",
                next_step="run the playbook runbook without resilience_runbook_by_hand: then Ansible does this step",
            )
        looks_again = PATIENCE_SECONDS // LOOK_SECONDS if step.id in now.book.verification else 0
        plays = [
            _play(tag(now.book.id, step.id), self._hosts(one.host, described), one, self._parameters, looks_again)
            for one in step.commands
        ]
        typed = tuple(
            f"# on {play['hosts']}\n{one.run.strip()}" for play, one in zip(plays, step.commands, strict=True)
        )
        return Prepared(plays, {}, check=False, seconds=step.seconds, looks=step.type == "check", typed=typed)

    def run(self, prepared: Prepared) -> Result:
        for command in prepared.typed:
            for line in command.splitlines():
                self._show(line)
        result = super().run(prepared)
        statuses = [int(match[1]) for match in map(_STATUS.search, result.found.said) if match]
        if result.found.outcome == "failure" and any(status != 1 for status in statuses):
            return dataclasses.replace(result, found=dataclasses.replace(result.found, outcome="unknown"))
        return result


def _play(name: str, hosts: str, command: Command, parameters: t.Mapping[str, t.Any], again: int) -> dict[str, t.Any]:
    typed: dict[str, t.Any] = {
        "name": name,
        # Jinja must not evaluate braces in a command.
        "ansible.builtin.shell": {"cmd": f"{{% raw %}}{command.run}{{% endraw %}}", "executable": "/bin/bash"},
        "register": "typed",
        "failed_when": "typed.rc is not defined",
        "changed_when": True,
    }
    if again:
        typed |= {"until": "typed.rc == 0", "retries": again, "delay": LOOK_SECONDS}
    ended = {
        "name": "It ended well",
        "ansible.builtin.assert": {
            "that": "typed.rc == 0",
            "fail_msg": _EXIT + " {{ typed.rc }}: {{ (typed.stderr or typed.stdout) | trim }}",
            "quiet": True,
        },
    }
    return {
        "name": name,
        "hosts": hosts,
        "gather_facts": False,
        "any_errors_fatal": True,
        "max_fail_percentage": 0,
        "environment": {key: filling.text(value) for key, value in parameters.items()},
        "tasks": [typed, ended],
    }

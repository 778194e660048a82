# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts, restarts or reloads the systemd units of a role. One command reads all of them, and one changes them."""

from __future__ import annotations

import shlex
import typing as t

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import units_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, unapplied
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.shell import ask

ARGUMENTS: t.Final = documented("units")


class ActionModule(ActionBase):
    """The host starts no Python, unless an old unit's file is removed."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        try:
            shown = ask(self, units_rules.look(given["names"], given["replaces"])).stdout
            plan = units_rules.plan(given["names"], given["state"], shown, planning=bool(self._task.check_mode))
            if not self._task.check_mode:
                if plan.old and (removed := self._remove(plan.old, variables)).get("failed"):
                    return advice.completed(removed, variables)
                self._run(plan.commands(), list(plan.due))
                # A role starts its units after its handlers.
                if given["state"] == "started" and (kept := unapplied.lists_of(variables)):
                    ask(self, f"rm -f {kept.applied}")
        except ResilienceError as error:
            return advice.failure(error, variables)
        return {"changed": bool(plan.due or plan.old), "units": list(plan.due), "removed": plan.old}

    def _remove(self, units: list[str], variables: dict[str, t.Any]) -> dict[str, t.Any]:
        self._run([["disable", "--now", "--", *units]], units)
        files = [{"dest": f"{units_rules.FOLDER}/{unit}", "state": "absent"} for unit in units]
        return dict(self._execute_module("fraiseql.resilience.owned_files", {"files": files}, task_vars=variables))

    def _run(self, commands: list[list[str]], units: list[str]) -> None:
        """:raises CommandFailed: systemctl has failed."""
        if not commands:
            return
        answer = ask(self, " && ".join(shlex.join(["systemctl", *command]) for command in commands))
        if answer.rc:
            raise CommandFailed(
                f"systemctl failed for {', '.join(units)}: {' '.join(answer.stderr.split())}",
                next_step="read the log with the command below, remove the cause, and run this command again",
                next_shell=shlex.join(["journalctl", "--no-pager", "--lines=30", *(f"--unit={one}" for one in units)]),
                next_host=self._task.delegate_to,
                changed=True,
            )

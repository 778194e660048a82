# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read information from a host with a shell command. The host needs no Python."""

from __future__ import annotations

import shlex
import typing as t

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.shell import ask

ARGUMENTS: t.Final = documented("shell_info")


class ActionModule(ActionBase):
    """The command only reads, so it also runs in check mode."""

    TRANSFERS_FILES = False
    _supports_check_mode = True
    _supports_diff = False

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec(
            ARGUMENTS, mutually_exclusive=[list(ARGUMENTS)], required_one_of=[list(ARGUMENTS)]
        )
        command = given["cmd"] if given["argv"] is None else f"cd / && {shlex.join(given['argv'])}"
        if environment := self._compute_environment_string():
            command = f"export {environment}; {command}"
        try:
            answer = ask(self, command)
        except ResilienceError as error:
            return {"failed": True, "changed": False, **error.as_result()}
        failure = {"failed": True, "msg": f"The command ended with exit code {answer.rc}"} if answer.rc else {}
        return {
            "changed": False,
            "rc": answer.rc,
            "stdout": answer.stdout,
            "stdout_lines": answer.stdout.splitlines(),
            "stderr": answer.stderr,
            "stderr_lines": answer.stderr.splitlines(),
            **failure,
        }

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sends the evidence that this run sealed to a host, and receives earlier evidence, in one call of the module."""

from __future__ import annotations

import signal
import typing as t
from pathlib import Path

from ansible.errors import AnsibleError
from ansible.plugins.action import ActionBase
from ansible.utils.display import Display

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import copies
from ansible_collections.fraiseql.resilience.plugins.modules.evidence_copies import argument_spec
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current, sealed

Result = dict[str, t.Any]


class _Overdue(BaseException):
    """Not an ``Exception``, because Ansible would catch that and connect again."""


def _interrupt(*_signal: t.Any) -> None:
    raise _Overdue


class ActionModule(ActionBase):
    """A host without a copy is a warning: the recovery has ended, and the host may be the one that was lost."""

    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(argument_spec())
        adding = given["state"] == "added"
        waiting = current.without_copy() if adding and not self._task.check_mode else []
        nothing: Result = {"changed": False, "added": [], "read": []}
        if (adding and not waiting) or (self._connection.transport == "local" and not given["directory"]):
            return nothing
        try:
            return self._exchange(given, waiting, variables)
        except (AnsibleError, ResilienceError, OSError) as error:
            host = self._task.delegate_to or variables["inventory_hostname"]
            left = ", ".join(map(str, current.without_copy())) if adding else ""
            what = f"{host} has no copy of the evidence {left}" if left else f"Evidence on {host} was not read"
            problem = f"{what}: {getattr(error, 'message', error)}"
            Display().warning(problem)
            return {**nothing, "problem": problem}

    def _exchange(self, given: Result, waiting: list[Path], variables: dict[str, t.Any]) -> Result:
        known = [path.name for path in sealed.folders(Path(given["evidence"]).absolute(), f"*-{given['cluster']}")]
        folders = {path.name: copies.pack(path) for path in waiting}
        answer = self._ask({**given, "folders": folders, "known": known}, variables)
        if answer.get("failed"):
            raise UnknownError(str(answer.get("msg")))
        current.copied(waiting)
        read = copies.receive(current.copies(), given["cluster"], answer["folders"])
        return {"changed": answer["changed"], "added": answer["added"], "read": read}

    def _ask(self, options: Result, variables: dict[str, t.Any]) -> Result:
        """Run the module with a deadline. The task keyword ``timeout`` would fail the task."""
        before = signal.signal(signal.SIGALRM, _interrupt)
        signal.alarm(options["timeout"])
        try:
            # The system log is no place for lost rows.
            quiet = {**variables, "ansible_no_target_syslog": True}
            answer: Result = self._execute_module("fraiseql.resilience.evidence_copies", options, task_vars=quiet)
            self.cleanup()
        except _Overdue:
            raise UnknownError(f"the host did not answer within {options['timeout']} s") from None
        finally:
            signal.alarm(0)
            signal.signal(signal.SIGALRM, before)
            # Otherwise, Ansible would connect again to remove its temporary files, without a deadline.
            self._connection._shell.tmpdir = None
        return answer

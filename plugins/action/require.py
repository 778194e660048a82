# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fail with the next command if a condition is not met. Also runs the collection's modules on hosts.

meta/runtime.yml names this action plugin for each module that runs on hosts. So it can complete the next command in
their errors, too.
"""

from __future__ import annotations

import typing as t

from ansible.plugins.action.normal import ActionModule as Normal
from ansible.plugins.loader import action_loader

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, piped, untrusted, waits
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import answer_of, documented

NAMES: t.Final = ("fraiseql.resilience.require", "require")
ASSERT: t.Final = "ansible.builtin.assert"
ARGUMENTS: t.Final = documented("require")
ERRORS: t.Final = {"state": RefusedError, "input": InputError}


class ActionModule(Normal):
    """Checks conditions on the control node. For any other module, runs that module and completes its error."""

    @classmethod
    def finalize_task_arg(cls, name: str, value: t.Any, templar: t.Any, context: t.Any) -> t.Any:
        """Leave the conditions in ``that`` to ``assert``."""
        own = action_loader.get(ASSERT, class_only=True) if name == "that" else super()
        return own.finalize_task_arg(name, value, templar, context)

    def _low_level_execute_command(self, *given: t.Any, in_data: bytes | None = None, **named: t.Any) -> t.Any:
        """With pipelining, ``in_data`` is the module."""
        return super()._low_level_execute_command(*given, in_data=in_data and piped.compiled_once(in_data), **named)

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        variables = task_vars or {}
        if self._task.action not in NAMES:
            with waits.of_host(self._connection, str(variables.get("inventory_hostname", ""))):
                answer = super().run(tmp, variables)
            if self._task.action.endswith("cluster_info"):
                try:
                    untrusted.demand_own_cluster(answer, variables)
                except RefusedError as refusal:
                    return advice.failure(refusal, variables)
            if self._task.delegate_to and "next_shell" in answer:
                answer.setdefault("next_host", self._task.delegate_to)
            return advice.completed(answer, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        asserted = answer_of(self, ASSERT, {"that": given["that"], "quiet": True}, variables)
        if not asserted.get("failed"):
            return {"changed": False}
        error = ERRORS[given["kind"]](
            given["message"],
            **{name: given[name] for name in ARGUMENTS if name not in ("that", "message", "kind", "codes")},
        )
        return {**advice.failure(error, variables), "assertion": asserted.get("assertion"), "codes": given["codes"]}

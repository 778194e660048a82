# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges a restore on the control node, before the members are stopped and after the recovery."""

from __future__ import annotations

import dataclasses
import typing as t

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import restore_promise_rules as rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented

ARGUMENTS: t.Final = documented("restore_promise_info")


class ActionModule(ActionBase):
    """Judges the given facts, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        before = rules.Before(**{field.name: given[field.name] for field in dataclasses.fields(rules.Before)})
        if given["recovery"] is not None:
            checks = rules.kept(before, given["recovery"], given["restored"])
            return {"changed": False, "checks": [check.as_dict() for check in checks]}
        try:
            return {"changed": False, **rules.promise(before)}
        except ResilienceError as error:
            return advice.failure(error, variables)

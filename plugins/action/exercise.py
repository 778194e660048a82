# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the files of a tabletop exercise, and makes the reports of exercises, on the control node."""

from __future__ import annotations

import shlex
import time
import typing as t
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity import exercise_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import COMMUNICATION, TABLETOP, day
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import tabletop
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import documents
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, library

Result = dict[str, t.Any]

TEXT: t.Final = {"type": "str", "required": True}
RECORD: t.Final = {
    **dict.fromkeys(("date", "facilitator", "decided_after"), TEXT),
    "players": {"type": "list", "elements": "str", "required": True},
    "missed_steps": {"type": "list", "elements": "str", "default": []},
    "follow_ups": {
        "type": "list",
        "elements": "dict",
        "default": [],
        "options": dict.fromkeys(("action", "owner", "due"), TEXT),
    },
}
ARGUMENTS: t.Final[Result] = {
    "kind": {**TEXT, "choices": [TABLETOP, COMMUNICATION]},
    "cluster": TEXT,
    "runbook": {"type": "str"},
    "runbooks": {"type": "path", "default": str(catalogue.RUNBOOKS)},
    "directory": {"type": "path", "default": "reports"},
    "record": {"type": "dict", "options": RECORD},
    **{name: {"type": "dict", "default": {}} for name in ("people", "answers", "by_hand")},
}


class ActionModule(ActionBase):
    """Runs on the control node, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: Result | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        try:
            if given["kind"] == TABLETOP:
                return self._tabletop(given, variables)
            report = exercise_rules.communication_report(given["people"], given["answers"], given["by_hand"])
            return {"changed": False, "report": report}
        except ResilienceError as error:
            return advice.failure(error, variables)

    def _tabletop(self, given: Result, variables: Result) -> Result:
        book, today = library.chosen(Path(given["runbooks"]).absolute(), given["runbook"]).book, day(time.time())
        if given["record"]:
            report = exercise_rules.tabletop_report(book, given["record"], today)
            return {"changed": False, "runbook": book.id, "report": report}
        folder = Path(given["directory"]).absolute() / f"tabletop-{given['cluster']}-{book.id}-{today}"
        record = folder / tabletop.RECORD
        command = f"{advice.playbook_command('exercise', {}, variables)} -e {shlex.quote(f'@{record}')}"
        files = {folder / name: text for name, text in tabletop.files(book, given["cluster"], today, command).items()}
        # The facilitator may have filled in the record already.
        new = {path: text for path, text in files.items() if path != record or not record.exists()}
        changed = documents.kept(new, check_mode=self._task.check_mode)
        show([*map(str, files), "", f"After the exercise, fill in {tabletop.RECORD}, and sign it:", f"  {command}"])
        return {"changed": changed, "runbook": book.id, "files": list(map(str, files))}

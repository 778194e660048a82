# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the monthly backup report: reads records on the task's host, and writes both files on the control node."""

from __future__ import annotations

import base64
import time
import typing as t
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import period as periods
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import report_rules as reports
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.forecast_rules import Known
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import backup_page, documents

Result = dict[str, t.Any]
KINDS = ("catalogue", "verifications", "forecasts")


class ActionModule(ActionBase):
    """Reads three files on the task's host, and changes nothing there."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        self._variables = task_vars or {}
        super().run(tmp, self._variables)
        _validation, given = self.validate_argument_spec(
            documented("backup_report"), required_if=[("state", "written", ("name", "records"))]
        )
        kept = records.files(given["stanza"], Path(given["records_directory"]))
        now = time.time()
        try:
            if given["state"] == "read":
                return {"changed": False, "records": {kind: self._read(getattr(kept, kind)) for kind in KINDS}}
            known = _known(given["records"], kept, given["repos"])
            period = periods.period_of(given["month"], now)
            report = {
                "cluster": given["name"],
                "stanza": given["stanza"],
                **reports.backup_report(known, period, given["objectives"], now, given["windows"]),
            }
            place = Path(given["directory"]).absolute() / f"backups-{given['name']}-{period.file_part}"
            answer = documents.written(
                report, backup_page.page, "backup-report-1.json", place, check_mode=self._task.check_mode
            )
            return {**answer, "figures": report["figures"]}
        except ResilienceError as error:
            return advice.failure(error, self._variables)

    def _read(self, path: Path) -> str:
        """A file of the task's host, in Base64. A missing file has no records yet.

        :raises UnknownError: the host does not answer, or the file cannot be read.
        """
        there = self._asked("ansible.builtin.stat", path=str(path), get_checksum=False, get_mime=False)
        return str(self._asked("ansible.builtin.slurp", src=str(path))["content"]) if there["stat"]["exists"] else ""

    def _asked(self, module: str, **arguments: t.Any) -> Result:
        answer = self._execute_module(module_name=module, module_args=arguments, task_vars=self._variables)
        if answer.get("failed") or answer.get("unreachable"):
            host, path = self._variables["inventory_hostname"], arguments.get("path") or arguments.get("src")
            raise UnknownError(
                f"could not read the backup records in {path} on {host}: {answer.get('msg')}",
                next_step=f"make sure that Ansible can log in to {host} and read {path}, then run this command again",
            )
        return t.cast("Result", answer)


def _known(hosts: list[Result], kept: records.Files, repos: list[int]) -> Known:
    read = {
        kind: records.merged([records.parse(base64.b64decode(one[kind]), getattr(kept, kind).name) for one in hosts])
        for kind in KINDS
    }
    problems = [problem for lines in read.values() for problem in lines.problems]
    return Known(**{kind: lines.records for kind, lines in read.items()}, repos=repos, problems=problems)

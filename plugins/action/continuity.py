# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks a continuity plan against the inventory and the evidence, on the control node."""

from __future__ import annotations

import json
import time
import typing as t
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity import proof_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import Facts, Finding, day, since
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented, show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import facts, report, source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import documents, trust

Result = dict[str, t.Any]

ARGUMENTS: t.Final = documented("continuity")


class ActionModule(ActionBase):
    """Runs on the control node, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: Result | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        try:
            file = given["file"] or trust.variable(source.VARIABLE, variables, given["cluster"], self._templar.template)
            read = source.read(source.located(file, variables))
            _demand_valid(read, [given["cluster"]] if given["cluster"] else variables["groups"])
            about = {
                "changed": False,
                "file": str(read.path),
                "cluster": read.plan["cluster"],
                "people": read.plan["people"],
                "since": day(since(read.plan, time.time())),
            }
            return about if given["state"] == "read" else {**about, **self._checked(read, given, variables)}
        except ResilienceError as error:
            return advice.failure(error, variables)

    def _checked(self, read: source.Source, given: Result, variables: Result) -> Result:
        cluster, now = read.plan["cluster"], time.time()

        def setting(name: str) -> t.Any:
            return trust.variable(name, variables, cluster, self._templar.template)

        trusted = trust.trusted(variables, cluster, self._templar.template)
        evidence, doubts = facts.evidence(Path(given["evidence"]).absolute(), read.plan, trusted, now)
        doubts += [Finding("evidence", "cluster", text, Verdict.UNKNOWN) for text in given["problems"]]
        archived = {one["repo"]: at for one in given["timelines"] if (at := moment(one, "last_time"))}
        known = Facts(now, facts.site(cluster, variables, setting), evidence, archived, given["backups"])
        rows = report.rows(read, [*doubts, *report.findings(read, known, setting("resilience_approvers"))])
        due = [{"date": date, "owner": owner, "task": task} for date, owner, task in proof_rules.due(read.plan, known)]
        result = {"verdict": rows[0]["verdict"], "findings": rows, "due": due}
        lines = list(report.screen(read, rows))
        if given["state"] == "reviewed":
            show([*lines, "Due:", *(f"  {one['date']}  {one['owner']}: {one['task']}" for one in due)])
            return result
        page, data = (Path(given["directory"]).absolute() / f"continuity-{cluster}.{one}" for one in ("html", "json"))
        contents = {
            page: report.page(read, known, rows, setting("resilience_incident_messages") or {}),
            data: json.dumps(result, indent=2, ensure_ascii=False) + "\n",
        }
        show([*lines, f"{report.HEADINGS['passed']}: {sum(one['verdict'] == 'passed' for one in rows)}"])
        changed = documents.kept(contents, check_mode=self._task.check_mode)
        show([f"{'Without --check, the page is written to' if self._task.check_mode else 'Page:'} {page}"])
        return {**result, "changed": changed, "html": str(page), "json": str(data)}


def _demand_valid(read: source.Source, clusters: t.Collection[str]) -> None:
    if errors := read.errors_for(clusters):
        show(list(report.screen(read, report.rows(read, errors))))
        raise InputError(
            "the continuity plan is not valid, so its promises were not checked",
            given=str(read.path),
            next_step="correct the lines above, then run this command again",
        )

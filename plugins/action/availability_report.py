# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the availability report, from the observers' records and the evidence on the control node."""

from __future__ import annotations

import time
import typing as t
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import period as periods
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import availability_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import (
    availability_page,
    documents,
    sealed,
    trust,
)

Result = dict[str, t.Any]


class ActionModule(ActionBase):
    """Runs on the control node, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec(documented("availability_report"))
        now = time.time()
        try:
            period = periods.period_of(given["month"], now)
            trusted = trust.trusted(task_vars or {}, given["name"], self._templar.template)
            evidence = sealed.reports(Path(given["evidence"]).absolute(), given["name"], trusted)
            report = {"cluster": given["name"], **_report(given, period, now, evidence)}
            place = Path(given["directory"]).absolute() / f"availability-{given['name']}-{period.file_part}"
            answer = documents.written(
                report,
                availability_page.page,
                "availability-report-1.json",
                place,
                check_mode=self._task.check_mode,
            )
            names = ("availability_percent", "budget", "outages")
            return {**answer, **{name: report[name] for name in names}}
        except ResilienceError as error:
            return advice.failure(error, task_vars or {})


def _report(given: Result, period: periods.Period, now: float, evidence: sealed.Found) -> Result:
    places, problems = {}, []
    for host, record in given["records"].items():
        # A record without lines means that the observer did not answer. Its time is unknown.
        lines = record.get("lines")
        places[host], wrong = availability_rules.spans(lines or [], period)
        unasked = [] if lines is not None else [record.get("msg") or "this observer did not answer"]
        told = [*unasked, *record.get("problems", []), *wrong]
        problems += [f"{host}: {problem}" for problem in told]
    # A drill excuses an outage, so only evidence with a trusted signature counts.
    known = [availability_rules.operation(report, str(folder)) for folder, report in evidence.proven.items()]
    operations = [one for one in known if one is not None]
    return availability_rules.report(
        places, operations, period, given["objectives"], now, [*problems, *evidence.problems]
    )

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge whether a cluster can be recovered now. Runs on the control node, which has the evidence of the drills."""

from __future__ import annotations

import typing as t
from datetime import datetime, timezone
from pathlib import Path

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.status import readiness_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented, show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import sealed, trust
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence.screen import screen, summary


class ActionModule(ActionBase):
    """Returns the status and prints it. Changes nothing."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec(documented("readiness_info"))
        trusted = trust.trusted(task_vars or {}, given["name"], self._templar.template)
        evidence = sealed.reports(Path(given["directory"]).absolute(), given["name"], trusted, "drill")
        status = readiness_rules.judge(
            seen(given["cluster"], "members"),
            seen(given["window"], "windows"),
            [drill(report) for report in evidence.every.values()],
            given["objectives"],
            datetime.now(timezone.utc),
            given["proof_days"],
            readiness_rules.joined([one for one in given["forecasts"] if "recoveries" in one]),
            given["verification_days"],
            seen(given["writes"], "gateways"),
            given["protection"],
            given["serving"],
        )
        status = {"cluster": given["name"], **status, "monitored": given["monitored"]}
        if given["monitored"] and not given["watchdog"]:
            status["warnings"].append(readiness_rules.NO_WATCHDOG)
        status["evidence_problems"] = evidence.problems
        if status["next_playbook"]:
            status["next_command"] = advice.playbook_command(
                status["next_playbook"], status["next_variables"], task_vars or {}
            )
        told = {"screen": screen(status), "summary": summary(status)}
        if given["show"]:
            show(told["screen"])
        return {"changed": False, "status": status, "verdict": status["verdict"], **told}


def seen(result: dict[str, t.Any] | None, key: str) -> dict[str, t.Any] | None:
    """A module's result. None if the module failed or was skipped, or if its host did not answer."""
    return result if result and key in result else None


def drill(report: dict[str, t.Any]) -> readiness_rules.Drill:
    """The drill that a report describes. A report without a trusted signature has no measurements."""
    return readiness_rules.Drill(
        scenario=report["scenario"],
        verdict=report["verdict"],
        ended=datetime.fromisoformat(report["ended_utc"]),
        rto_seconds=report.get("rto_seconds"),
        lost_transactions=report.get("rpo", {}).get("transactions"),
    )

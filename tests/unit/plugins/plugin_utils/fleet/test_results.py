# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a fleet takes from status and verify of one cluster."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path
from types import SimpleNamespace

from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet import fleet_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.outcome import Outcome
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.fleet import results, shown
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Result

SEALED = Path(__file__).resolve().parents[5] / "records" / "drills" / "20261123T140637Z-drill-lab"


def entry(folder: Path, outcome: str, *said: str, **last: str) -> dict[str, t.Any]:
    answers = ({"joined": False, "path": str(folder)}, last)
    told = "\n".join(json.dumps({"kind": "answer", "result": one}) for one in answers)
    ran = Result(Outcome(outcome, said, asks=False, evidence=()), 1, told.encode())
    return results.verification("lab", SimpleNamespace(run=lambda _prepared: ran), 1, check=False).as_dict()


def test_only_a_sealed_report_can_pass(tmp_path: Path) -> None:
    found = entry(SEALED, "success")
    assert (found["verdict"], found["evidence"]) == ("passed", str(SEALED))
    assert entry(tmp_path, "success")["verdict"] == "unknown"


def test_the_advice_of_an_error_becomes_the_next_command(tmp_path: Path) -> None:
    found = entry(tmp_path, "failure", "lab has no primary. play failover", next_command="play failover")
    assert (found["findings"][0]["reason"], found["next_command"]) == ("lab has no primary.", "play failover")


def test_the_state_of_another_cluster_does_not_count() -> None:
    watch = {"ready": {"status": {"verdict": "passed"}}, "status_read": {"cluster": {"cluster": "bills"}}}
    found = results.status("orders", {"observers": ["watch"], "backups": []}, {"watch": watch})
    assert found == fleet_rules.unread("status", "orders", ["watch observes the cluster bills, not orders"])


def test_a_host_cannot_move_the_cursor_in_the_summary() -> None:
    summary = fleet_rules.summary("status", [fleet_rules.unread("status", "orders", ["a\x1b[2J\x9bb"])], "now")
    assert "    a [2J b" in shown.screen(summary)

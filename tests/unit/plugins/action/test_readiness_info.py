# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The evidence that the playbook status uses, and its output on the screen."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.action import readiness_info
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import asked_forecast
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import sealed
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence.screen import screen

EXAMPLES = Path(__file__).resolve().parents[4] / "records" / "drills"


def drills(directory: Path, cluster: str, trusted: Path | None) -> list[readiness_info.readiness_rules.Drill]:
    found = sealed.reports(directory, cluster, Trusted(trusted), "drill")
    return [readiness_info.drill(report) for report in found.every.values()]


def test_drills_are_read_from_signed_evidence(tmp_path: Path) -> None:
    folders = sorted(EXAMPLES.glob("*-drill-lab"))
    for folder in folders:
        shutil.copytree(folder, tmp_path / folder.name)
    keys = tmp_path / "trusted"
    keys.write_text("".join({(folder / "allowed_signers").read_text() for folder in folders}))
    found = drills(tmp_path, "lab", keys)
    assert {one.scenario for one in found} >= {"planned_switchover", "primary_host_lost", "data_loss"}
    assert all(one.verdict == "passed" and one.rto_seconds is not None for one in found)
    # After the loss of a region, rows that only this region had are lost.
    assert all(one.lost_transactions == 0 for one in found if "region" not in one.scenario)
    assert drills(tmp_path, "orders", keys) == []
    unknown = drills(tmp_path, "lab", None)
    assert {(one.verdict, one.rto_seconds, one.lost_transactions) for one in unknown} == {("unknown", None, None)}


def test_edited_evidence_does_not_count(tmp_path: Path) -> None:
    folder = next(EXAMPLES.glob("*-drill-lab"))
    copy = tmp_path / folder.name
    shutil.copytree(folder, copy)
    report = json.loads((copy / "report.json").read_text(encoding="utf-8"))
    (copy / "report.json").write_text(json.dumps({**report, "rto_seconds": 0.1}), encoding="utf-8")
    assert drills(tmp_path, "lab", folder / "allowed_signers") == []


def test_a_failed_task_gives_no_answer() -> None:
    assert readiness_info.seen({"failed": True, "msg": "no route"}, "members") is None
    assert readiness_info.seen(None, "members") is None
    assert readiness_info.seen({"members": []}, "members") == {"members": []}


def test_the_screen_starts_with_the_answer_and_ends_with_the_problems() -> None:
    status = readiness_info.readiness_rules.judge(
        None, None, [], {"rto_seconds": 3600}, readiness_info.datetime.now(readiness_info.timezone.utc), 30
    )
    lines = screen({"cluster": "orders", **status, "next_command": "ansible-playbook detect"})
    assert lines[0] == "Clients can write: unknown, because no observer could try a commit"
    assert lines[1].startswith("Whether orders can be recovered is unknown (")
    assert "  unknown  cluster: the observer could not check the cluster" in lines
    assert lines.index("Next: ansible-playbook detect") < lines.index("Failover: unknown")
    assert any("members_lost" in line and ": never drilled on this cluster" in line for line in lines)


def test_the_screen_shows_verifications_and_forecasts(tmp_path: Path) -> None:
    records = {
        "directory": str(tmp_path), "stanza": "orders", "objectives": {"rto_seconds": 3600}, "windows": [],
        "repos": [1],
        "catalogue": [], "forecasts": None, "record": False, "verifications": [
            {
                "utc": "2026-11-20T03:00:00Z", "repo": 1, "level": "standard", "label": "20261120-020000F",
                "verdict": "passed", "seconds": {"restore": 20, "replay": 5, "total": 50}, "checks": [],
            }
        ],
    }  # fmt: skip
    now = readiness_info.datetime(2026, 11, 23, 3, tzinfo=readiness_info.timezone.utc)
    forecast = asked_forecast.act(records, now.timestamp())
    status = readiness_info.readiness_rules.judge(None, None, [], {"rto_seconds": 3600}, now, 30, forecast)
    lines = [" ".join(line.split()) for line in screen({"cluster": "orders", **status})]
    assert "repository 1 standard 20261120-020000F 3.0 passed" in lines
    assert any(line.endswith(": no forecast yet, 0 of 3 restores from repository 1 measured") for line in lines)
    past = {"n": 3, "median_percent": 4.0, "max_percent": 11.5, "within_interval": 2}
    told = screen(
        {"cluster": "orders", **status, "forecast_errors": past, "warnings": [{"code": "growth", "detail": "it grows"}]}
    )
    assert "3 forecasts were tested: 4 % off in the median, 11.5 % at most, 2 within their interval" in told
    assert "warning  growth: it grows" in told

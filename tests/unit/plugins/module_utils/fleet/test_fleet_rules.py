# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order and the verdict of a fleet."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet import fleet_rules


def entry(name: str, writes: str, verdict: str, *errors: str) -> fleet_rules.Entry:
    checks = [{"name": "need", "verdict": verdict, "reason": ""}, {"name": "drill", "verdict": "unknown", "reason": ""}]
    status = {"cluster": name, "verdict": verdict, "clients_can_write": {"word": writes}}
    return fleet_rules.of_status({**status, "checks": checks, "unproven": ["drill"]}, [], errors)


def test_the_most_urgent_cluster_comes_first() -> None:
    entries = [
        entry("a", "yes", "passed"),
        entry("b", "yes", "passed", "the second observer is down"),
        entry("c", "yes", "unknown"),
        entry("d", "yes", "failed"),
        fleet_rules.unread("status", "e", ["no route"]),
        entry("f", "some", "failed"),
        entry("g", "no", "failed"),
        entry("h", "unsafe", "failed"),
    ]
    summary = fleet_rules.summary("status", entries, "")
    assert [one["cluster"] for one in summary["clusters"]] == list("hgfedcba")
    assert summary["needs_attention"] == list("hgfedc")
    assert (summary["verdict"], summary["counts"]) == ("failed", {"passed": 2, "failed": 4, "unknown": 2})
    assert fleet_rules.summary("status", entries[:3], "")["verdict"] == "unknown"
    assert fleet_rules.summary("status", entries[:2], "")["verdict"] == "passed"


@pytest.mark.parametrize(
    ("reported", "errors", "expected"),
    [
        ("passed", [], ("passed", "none", [])),
        ("passed", ["killed"], ("unknown", "backup_unknown", ["killed"])),
        ("failed", ["did not pass"], ("failed", "backup_failed", ["rows"])),
    ],
)
def test_a_verification_passes_only_with_its_playbook(reported: str, errors: list[str], expected: object) -> None:
    report = {"cluster": "a", "verdict": reported, "checks": [{"name": "n", "verdict": reported, "reason": "rows"}]}
    found = fleet_rules.of_verification(report, errors).as_dict()
    assert (found["verdict"], found["attention"], [one["reason"] for one in found["findings"]]) == expected

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A lab with monitoring: Prometheus reaches every target, and sends an alert to the receiver outside.

An alert takes minutes to resolve. tests/unit/roles/monitoring/test_from_fault_to_page.py tests that.
"""

from __future__ import annotations

import os
import typing as t
from pathlib import Path

import pytest
from lab_hosts import Lab
from outside import prometheus, receiver

#: A message usually arrives after 20 s, but much later on a busy machine. `make bench ONLY=paging` has a limit of 60 s.
PAGE_SECONDS = 300


@pytest.fixture(autouse=True)
def monitored(lab: Lab) -> None:
    if not lab.runner.get_variables("observer").get("resilience_monitoring"):
        pytest.skip("the lab was made without lab_monitoring")


def test_every_target_answers(lab: Lab, wait: t.Callable[..., t.Any]) -> None:
    def silent() -> list[str]:
        targets = prometheus(lab, "targets?state=active")["activeTargets"]
        assert len({one["labels"]["job"] for one in targets}) >= 10
        return [one["scrapeUrl"] for one in targets if one["health"] != "up"]

    assert wait(lambda: not silent(), seconds=60), silent()


def test_every_rule_is_evaluated(lab: Lab) -> None:
    groups = prometheus(lab, "rules")["groups"]
    alerts = [rule for group in groups for rule in group["rules"] if rule["type"] == "alerting"]
    assert len(alerts) >= 45
    assert [rule["name"] for rule in alerts if rule["health"] != "ok"] == []
    assert [rule["state"] for rule in alerts if rule["name"] == "Watchdog"] == ["firing"]


def test_prometheus_has_the_results_of_drills(lab: Lab, wait: t.Callable[..., t.Any]) -> None:
    if not list(Path(os.environ.get("RESILIENCE_EVIDENCE", "none")).glob("*/SHA256SUMS")):
        pytest.skip("no drill ran in this lab")
    query = "query?query=resilience_operation_verdict"
    assert wait(lambda: prometheus(lab, query)["result"], seconds=60)


def test_the_alert_for_a_lost_primary_is_sent(lab: Lab, wait: t.Callable[..., t.Any]) -> None:
    primary = lab.primary
    with receiver(lab) as told:
        with lab.frozen(primary):
            wait(lambda: told.of("NoPrimary"), seconds=PAGE_SECONDS)
        assert told.of("NoPrimary"), told.names()
        [first, *_again] = told.of("NoPrimary")
        assert first["labels"]["severity"] == "sev1"
        assert first["annotations"]["runbook_url"].endswith("docs/alerts.md#noprimary")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Figures of assess, measure and drills, from what `make acceptance ONLY="foreign_clusters or own_hosts"` recorded."""

from __future__ import annotations

import statistics
from pathlib import Path

import verdicts
import yaml
from rounds import Bench, RoundFailed, Samples

WEAKNESSES = Path(__file__).resolve().parents[1] / "acceptance" / "weaknesses.yml"
OUTAGES = {
    "patroni": "measured_switchover_patroni_seconds",
    "repmgr": "measured_switchover_repmgr_seconds",
    "pg_auto_failover": "measured_switchover_pg_auto_failover_seconds",
    "collection": "measured_switchover_collection_seconds",
}
TOOLS, DRILLS = tuple(OUTAGES), 8


def recorded(_bench: Bench) -> Samples:
    """A figure without a record is left out. What a failed test has measured counts, too."""
    rows = [
        row
        for row in verdicts.of_checkout()
        if "/test_foreign_clusters" in row["test"] or "/test_own_hosts" in row["test"]
    ]

    def numbers(*names: str) -> list[float]:
        return [float(value) for row in rows for name in names for value in row.get(name, ())]

    found: Samples = {}
    if seconds := numbers("assess_seconds"):
        found |= {"assess_seconds": max(seconds), "assess_files_changed": sum(numbers("files_changed"))}
        found["assess_faults_named"] = sum(len(row.get("named_at_first_try", ())) for row in rows)
    if all(numbers(f"error {tool}") for tool in TOOLS[:3]):
        found["measure_error_seconds"] = max(numbers(*(f"error {tool}" for tool in TOOLS[:3])))
    for tool in (tool for tool in TOOLS if numbers(f"outage {tool}")):
        found[OUTAGES[tool]] = statistics.median(numbers(f"outage {tool}"))
    if drills := sum(name.startswith("drill ") for row in rows for name in row):
        found["own_host_drills_passed"] = drills
    if left := numbers("faults_left"):
        found["own_host_faults_left"] = sum(left)
        found["own_host_kills_without_primary"] = sum(len(row.get("needed_a_person", ())) for row in rows)
    if not found:
        raise RoundFailed('run make acceptance ONLY="foreign_clusters or own_hosts" first')
    return found


def total(_bench: Bench) -> Samples:
    planted = sum("blind" in case for case in yaml.safe_load(WEAKNESSES.read_text(encoding="utf-8")))
    return {"assess_faults_named": planted, "own_host_drills_passed": DRILLS}

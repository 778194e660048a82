# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each check of a continuity plan finds its fault, with real signatures. Correct plans cause no finding."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from pathlib import Path

import continuity_plans
import jsonschema
import pytest
from continuity_site import PLANS, Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity import cost_rules, service_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity import report, source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence.documents import SCHEMAS
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.catalogue import TOP, loaded

FAULTS = loaded(Path(__file__).with_name("faults.yml").read_text(encoding="utf-8"))


@pytest.mark.parametrize("name", PLANS)
def test_a_correct_plan_is_proven(name: str, tmp_path: Path) -> None:
    site = Site(tmp_path, {"plan": name})
    jsonschema.validate(loaded(site.text), json.loads((SCHEMAS / "continuity.schema.json").read_text()))
    found = site.findings()
    assert [one["text"] for one in found if one["verdict"] != "passed"] == []
    page = report.page(source.read(site.file), site.facts(), found, {})
    assert re.search(r"RTO .*; proven .* until a person decided, .*production drill of .*-drill-orders", page)
    assert "may contain a worse result" not in page


@pytest.mark.parametrize("name", FAULTS)
def test_a_fault_causes_exactly_its_findings(name: str, tmp_path: Path) -> None:
    site, expected = Site(tmp_path, FAULTS[name]), FAULTS[name]["expected"]
    found = site.problems()
    assert [(one["check"], one["verdict"], one["line"]) for one in found] == [
        (check, verdict, site.line(line)) for check, verdict, line, _text in expected
    ]
    assert [one["text"] for one, wanted in zip(found, expected, strict=True) if wanted[3] not in one["text"]] == []


def test_a_drill_that_broke_off_after_its_fault_is_named(tmp_path: Path) -> None:
    site = Site(tmp_path, {})
    events = (TOP / "records/drills/20261123T140656Z-drill-lab/timeline.jsonl").read_text().splitlines(keepends=True)
    for name, kept in (("20270110T000000Z-drill-orders", 1), ("20270111T000000Z-drill-orders", -1)):
        (tmp_path / "evidence" / name).mkdir()
        (tmp_path / "evidence" / name / "timeline.jsonl").write_text("".join(events[:kept]))
    assert [(one["verdict"], one["text"][:8]) for one in site.problems()] == [("unknown", "20270111")]
    assert "may contain a worse result" in report.page(source.read(site.file), site.facts(), site.findings(), {})


def test_each_documented_check_has_a_fault() -> None:
    table = (TOP / "docs/how-to/continuity.md").read_text(encoding="utf-8").split("## The checks")[1].split("\n## ")[0]
    tested = {one[0] for fault in FAULTS.values() for one in fault["expected"]}
    assert set(re.findall(r"^\| `(\w+)`", table, re.MULTILINE)) == tested


@pytest.mark.parametrize(
    ("text", "line"),
    [("", 1), ("- a", 1), ("a: 1\nb: c: d", 2), ("a: &a [*a]", 1), ("a: .nan", 1), ("\na: !vault x", 2)],
)
def test_a_file_without_a_plan_has_one_finding(text: str, line: int, tmp_path: Path) -> None:
    (tmp_path / "plan").write_text(text)
    read = source.read(tmp_path / "plan")
    assert [read.line(one.path) for one in read.errors] == [line]


BOMB = "a0: &a0 [x]\n" + "".join(f"a{level + 1}: &a{level + 1} [*a{level}, *a{level}]\n" for level in range(20))


@pytest.mark.parametrize(
    ("text", "why"),
    [(BOMB, "aliases"), ("- " * 2000, "recursion"), (r'a: "\e[2J"', "not allowed"), (r'a: "\ud800"', "not allowed")],
    ids=["aliases", "depth", "terminal", "surrogate"],
)
def test_a_hostile_file_has_one_finding(text: str, why: str, tmp_path: Path) -> None:
    (tmp_path / "plan").write_text(text)
    [error] = source.read(tmp_path / "plan").errors
    assert why in error.text


def test_dependencies_are_recovered_first_and_then_the_shorter_downtime() -> None:
    plan = source.read(PLANS["anchors"]).plan
    assert service_rules.recovery_order(plan) == ["database", "basket", "search", "shop.example.org"]


def test_cost_is_prices_times_hosts_and_sizes(tmp_path: Path) -> None:
    facts = Site(tmp_path, {}).facts()
    backups = [
        {"repo": repo, "stopped": facts.now - days * 86400, "size": 100e9, "added_size": gb * 1e9}
        for repo, days, gb in ((1, 2, 30), (1, 1, 10), (2, 31, 25), (2, 3, 25))
    ]
    prices = {"host_month": 1000, "disk_gb_month": 1, "object_gb_month": 2, "transfer_gb": 3}
    assert [one.cost(prices) for one in cost_rules.levels(replace(facts, backups=backups))] == [4140, 1100, 175, 1100]


@pytest.mark.parametrize(
    ("check", "line", "found"), [("circle", "[invoices]", True), ("circle", 1, False), ("name", "[invoices]", False)]
)
def test_the_benchmark_counts_only_the_right_check_and_line(check: str, line: str | int, found: bool) -> None:
    assert continuity_plans.is_found({**FAULTS["circle"], "name": "circle", "check": check, "line": line}) is found


def test_folders_that_a_replaced_key_has_signed_are_one_finding(tmp_path: Path) -> None:
    drills = {f"old{day}": {"operation": "drill", "days_ago": day, "signature": "foreign"} for day in (1, 2, 3)}
    site = Site(tmp_path, {"facts": {"evidence": drills}})
    [finding] = [one for one in site.problems() if one["check"] == "evidence"]
    assert finding["verdict"] == "failed" and finding["text"].startswith("3 folders, the newest ")

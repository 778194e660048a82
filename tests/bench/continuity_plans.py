# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count the planted contradictions that the checks of a continuity plan find, and time the playbook on the lab."""

from __future__ import annotations

import json
import os
import tempfile
import time
import typing as t
from pathlib import Path

import yaml
from continuity_site import DATA, PLANS, Site
from rounds import TOP, Bench, RoundFailed, Samples

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.catalogue import folders, loaded

LEAST = 25


def planted() -> list[dict[str, t.Any]]:
    cases = loaded((DATA / "planted.yml").read_text(encoding="utf-8"))
    if len(cases) < LEAST:
        raise RoundFailed(f"{DATA}/planted.yml has {len(cases)} cases, and the figure needs {LEAST}")
    return list(cases)


def is_found(case: t.Mapping[str, t.Any]) -> bool:
    with tempfile.TemporaryDirectory() as folder:
        site = Site(Path(folder), case)
        named = [(one["check"], line) for one in site.problems() for line in (one["line"], *one["other_lines"])]
    wanted = (case["check"], site.line(case["line"]))
    if wanted not in named:
        print(f"  missed: {case['name']}: wanted {wanted}, got {named}")
    return wanted in named


def found(_bench: Bench) -> Samples:
    cases, false = planted(), 0
    for name in PLANS:
        with tempfile.TemporaryDirectory() as folder:
            false += len(Site(Path(folder), {"plan": name}).problems())
    return {"contradictions_found": sum(map(is_found, cases)), "continuity_false_findings": false}


def total(_bench: Bench) -> Samples:
    return {"contradictions_found": len(planted())}


def seconds(bench: Bench) -> Samples:
    """Check the example against the lab's evidence. Only the time counts: the example is not the lab's plan."""
    plan, result = bench.folder / "continuity.yml", bench.folder / "continuity-lab.json"
    failures = {name: {"why": "Each drill of the lab is judged."} for name in folders()}
    plan.write_text(
        yaml.safe_dump({**loaded(PLANS["example"].read_text(encoding="utf-8")), "cluster": "lab", "failures": failures})
    )
    result.unlink(missing_ok=True)
    given = {
        "resilience_continuity_file": str(plan),
        "resilience_report_directory": str(bench.folder),
        "resilience_evidence_directory": os.environ.get("RESILIENCE_EVIDENCE", str(TOP / "evidence")),
    }
    _output, begin = bench.play("continuity", "-e", json.dumps(given), may_fail=True)
    took = time.monotonic() - begin
    findings = json.loads(result.read_text(encoding="utf-8"))["findings"]
    unread = any((one["check"], one["verdict"]) == ("archive", "unknown") for one in findings)
    if unread or not any(one["evidence"] for one in findings):
        raise RoundFailed(f"the playbook read no drill or no repository; see {result}. Run make drill first")
    return {"continuity_seconds": took}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drill every runbook that can be drilled, one after the other in one lab, and record result and duration.

    make bench ONLY=runbooks       three quarters of an hour

records/runbooks-drilled.json and the index of docs/runbooks have the results.
"""

from __future__ import annotations

import hashlib
import json
import statistics
import subprocess
import time
import typing as t
from datetime import datetime, timezone
from pathlib import Path

from rounds import TOP, Bench, RoundFailed

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.scenarios import OPTIONAL

FILE = TOP / "records" / "runbooks-drilled.json"
SCHEMA = "fraiseql.resilience/runbooks-drilled/1"
COMMAND = "make bench ONLY=runbooks"
BY_HAND = TOP / "records" / "runbooks-by-hand.json"
BY_HAND_SCHEMA = "fraiseql.resilience/runbooks-by-hand/1"
BY_HAND_COMMAND = "make bench ONLY=runbooks_by_hand"
#: These run last, because they damage the lab most.
LAST = ("region_lost", "repository_lost", "cross_region_restore", "ransomware")


def scenarios(top: Path = TOP) -> list[str]:
    """Return the runbooks whose fault can be injected in every lab with the engine manual."""
    found = sorted({path.parent.name for path in (top / "playbooks" / "runbooks").glob("*/inject.yml")} - {"etcd_lost"})
    return [*(name for name in found if name not in (*LAST, *OPTIONAL)), *(name for name in LAST if name in found)]


def drilled(bench: Bench) -> dict[str, float]:
    """One round: all runbooks. If one fails, the others still run."""
    begin, found = time.monotonic(), []
    for name in scenarios():
        found.append(one(bench, name))
        write(FILE, SCHEMA, COMMAND, found)
    passed = [line for line in found if line["verdict"] == "passed"]
    seen = [line for line in found if line["recognised"] is not None]
    if not seen:
        raise RoundFailed("no runbook was recognised")
    return {
        "runbooks_drilled": float(len(passed)),
        "runbooks_all_minutes": (time.monotonic() - begin) / 60,
        "runbooks_detect_first": float(sum(line["recognised"] == line["runbook"] for line in seen)),
        "runbook_detection_median_seconds": statistics.median(line["recognised_seconds"] for line in seen),
    }


def by_hand(_bench: Bench) -> dict[str, float]:
    """One round: follow each runbook with the commands on its page alone.

    This takes an hour. So a runbook that has passed is not followed again until its commands change.
    """
    waiting = [name for name in followed_by_hand() if not passed_by_hand(name)]
    before = set((TOP / "evidence").glob("*/report.json"))
    if waiting:
        subprocess.run(["make", "drill", "MODE=hand", f"SCENARIO={' '.join(waiting)}"], cwd=TOP, check=False)
    for path in sorted({*(TOP / "evidence").glob("*/report.json")} - before):
        keep_by_hand(json.loads(path.read_text(encoding="utf-8")))
    return {"runbooks_manual_verified": float(sum(passed_by_hand(name) for name in followed_by_hand()))}


def keep_by_hand(report: t.Mapping[str, t.Any]) -> None:
    """Add the report of a drill to the results. Other reports are skipped."""
    name = report["scenario"]
    if report["operation"] != "drill" or name not in followed_by_hand():
        return
    line = {"runbook": name, "verdict": report["verdict"], "rto_seconds": report["rto_seconds"],
            "on": report["ended_utc"][:10], "commands": commands_of(name)}  # fmt: skip
    others = [row for row in read_by_hand() if row["runbook"] != name]
    write(BY_HAND, BY_HAND_SCHEMA, BY_HAND_COMMAND, sorted([*others, line], key=lambda row: str(row["runbook"])))


def passed_by_hand(name: str) -> bool:
    wanted = (name, "passed", commands_of(name))
    return wanted in [(line["runbook"], line["verdict"], line["commands"]) for line in read_by_hand()]


def commands_of(name: str, top: Path = TOP) -> str:
    """Return a hash of the runbook's commands and their order."""
    book = catalogue.source(top / "playbooks/runbooks", name).document
    steps = [(step["id"], step.get("command"), step.get("next")) for step in book["steps"]]
    return hashlib.sha256(json.dumps(steps).encode()).hexdigest()[:16]


def read_by_hand() -> list[dict[str, t.Any]]:
    return list(json.loads(BY_HAND.read_text(encoding="utf-8"))["runbooks"]) if BY_HAND.exists() else []


def by_hand_possible(_bench: Bench) -> dict[str, float]:
    return {"runbooks_manual_verified": float(len(followed_by_hand()))}


def followed_by_hand(top: Path = TOP) -> list[str]:
    """Return the runbooks that can be drilled and whose steps can all be done by hand."""
    return [
        name
        for name in scenarios(top)
        if '"no_command":' not in json.dumps(catalogue.source(top / "playbooks/runbooks", name).document)
    ]


def one(bench: Bench, name: str, *options: str) -> dict[str, t.Any]:
    """Drill a runbook, and return the result. Times are in seconds since the fault, or as clients noticed them."""
    begin = time.monotonic()
    bench.play("drill", *(options or ("-e", "resilience_drill_recognise=true")), scenario=name, may_fail=True)
    report = bench.newest_report(name)
    folder = bench.folder / "evidence" / report["evidence"]["folder"] if report else None
    line = {
        "runbook": name,
        "verdict": report.get("verdict", "unknown"),
        "rto_seconds": report.get("rto_seconds"),
        "lost_rows": (report.get("rpo") or {}).get("transactions"),
        **(recognised(folder) if folder else {"recognised": None, "recognised_seconds": None}),
        "seconds": round(time.monotonic() - begin, 1),
        "on": report.get("ended_utc", "")[:10],
        "evidence": report.get("evidence", {}).get("folder"),
    }
    print(f"  {name}: {line['verdict']}, recognised as {line['recognised']} after {line['recognised_seconds']} s,"
          f" {line['seconds']:.0f} s in all", flush=True)  # fmt: skip
    return line


def recognised(folder: Path) -> dict[str, t.Any]:
    """Return the recognised runbook and the seconds since the fault, from the timeline."""
    lines = map(json.loads, (folder / "timeline.jsonl").read_text(encoding="utf-8").splitlines())
    marks = {line["mark"]: line for line in reversed(list(lines)) if line["kind"] == "mark"}
    if "recognised" not in marks or "fault" not in marks:
        return {"recognised": None, "recognised_seconds": None}
    nanoseconds = marks["recognised"]["monotonic_ns"] - marks["fault"]["monotonic_ns"]
    return {"recognised": marks["recognised"]["detail"], "recognised_seconds": round(nanoseconds / 1e9, 1)}


def write(path: Path, schema: str, command: str, found: t.Sequence[t.Mapping[str, t.Any]]) -> None:
    at = datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ")
    content = {"schema": schema, "measured_at": at, "command": command, "runbooks": list(found)}
    path.write_text(json.dumps(content, indent=2, ensure_ascii=False) + "\n", encoding="utf-8")

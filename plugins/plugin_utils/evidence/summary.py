# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Combine several drills into one table, one page and one verdict."""

from __future__ import annotations

import collections
import json
import typing as t
from dataclasses import asdict, dataclass, field
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner, run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle as bundles
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import (
    distribution,
    picture,
    proof,
    signature,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.repetition_rules import Repetition, repetitions
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import html, sealed

#: Columns of the table: heading, and field of a report's summary. Values are seconds unless they are in COUNTS.
COLUMNS: t.Final = (
    ("detected", "detected_seconds"),
    ("decided → first ack", "decided_to_first_ack_seconds"),
    ("RTO", "rto_seconds"),
    ("lost transactions", "lost_transactions"),
    ("RPO", "rpo_seconds"),
    ("redundancy back", "redundancy_back_seconds"),
    ("archiving back", "archiving_back_seconds"),
)
COUNTS = frozenset({"lost_transactions"})
#: Events that show that a drill has begun. Clocks are compared just before the clients write.
BEGUN: t.Final = frozenset({"clock", "mark"})
#: Headings of the table of repeated drills.
SPREAD: t.Final = ("RTO of", "n", "min", "median", "p95", "max", "lost", "recoveries that lose anything")


@dataclass(frozen=True)
class Row:
    """One drill. ``reason`` says why the verdict is not passed. ``report`` is None if there is no report.

    ``began`` is false if the drill stopped before its clients wrote.
    """

    scenario: str
    verdict: Verdict
    reason: str
    folder: str
    summary: dict[str, t.Any] = field(default_factory=dict)
    report: dict[str, t.Any] | None = None
    ledger: bytes = b""
    began: bool = True

    def as_dict(self) -> dict[str, t.Any]:
        shown = {key: value for key, value in asdict(self).items() if key not in ("report", "ledger", "began")}
        return {**shown, "verdict": self.verdict.value}


def folders(directory: Path, series: str, cluster: str | None = None) -> list[Path]:
    """The evidence of a series of drills on a cluster, the oldest first."""
    found = []
    for folder in sealed.folders(directory, "*"):
        events = Bundle(folder).events()
        if events and events[0].get("series") == series and cluster in (None, events[0].get("cluster")):
            found.append((events[0]["utc"], folder))
    return [path for _utc, path in sorted(found)]


def rows(found: t.Sequence[Path], scenarios: t.Sequence[str], trusted: proof.Trusted, repeat: int = 1) -> list[Row]:
    """A row for each drill, and for each planned drill that did not run.

    A drill that stopped before its clients wrote has no row if the same scenario ran again.
    """
    # Folders with the same name are copies of the same drill.
    there = [row(path, trusted) for path in {path.name: path for path in found}.values()]
    judged = collections.Counter(one.scenario for one in there if one.began)
    there = [one for one in there if one.began or one.scenario not in scenarios or judged[one.scenario] < repeat]
    ran = collections.Counter(one.scenario for one in there)
    reason = "the drill did not run and left no evidence"
    missing = [name for name in scenarios for _time in range(repeat - ran[name])]
    return there + [Row(name, Verdict.UNKNOWN, reason, "", began=False) for name in missing]


def row(folder: Path, trusted: proof.Trusted) -> Row:
    """The row for one evidence folder.

    If a drill was interrupted after its clients began to write, or its evidence was changed, it has failed. If it
    stopped before that, nothing was tried, and it is unknown. Without a trusted signature, it is also unknown.
    """
    bundle = Bundle(folder)
    try:
        opening = bundle.opening()
    except (ResilienceError, OSError) as error:
        return Row(folder.name, Verdict.FAILED, str(error), folder.name)
    scenario = opening["scenario"] or opening["operation"]
    if not bundle.sealed:
        began = any(event["kind"] in BEGUN for event in bundle.events())
        if not began:
            reason = f"the drill did not begin: {_aborted(bundle)}"
            return Row(scenario, Verdict.UNKNOWN, reason, folder.name, began=False)
        return Row(scenario, Verdict.FAILED, _aborted(bundle), folder.name)
    doubt = proof.doubt(folder, trusted, run)
    if doubt is not None and doubt.changed:
        return Row(scenario, Verdict.FAILED, f"the evidence was changed after the drill: {doubt}", folder.name)
    if doubt is not None:
        return Row(scenario, Verdict.UNKNOWN, str(doubt), folder.name)
    report = json.loads((folder / bundles.REPORT).read_text(encoding="utf-8"))
    ledger = folder / bundles.LEDGER
    return Row(
        scenario,
        Verdict(report["verdict"]),
        "; ".join(f"{check['name']}: {check['reason']}" for check in report["checks"] if check["verdict"] != "passed"),
        folder.name,
        report["summary"],
        report,
        ledger.read_bytes() if ledger.exists() else b"",
    )


def _aborted(bundle: Bundle) -> str:
    failures = [event for event in bundle.events() if event["kind"] == "failure"]
    if not failures:
        return "the run was interrupted before its end, without a failed task"
    last = failures[-1]
    return f"aborted by the task '{last['task']}' on {last['host']}: {last['reason']}"


def verdict(rows: t.Sequence[Row]) -> Verdict:
    """The worst verdict of all drills. Without any drill, nothing is proven."""
    return worst(Check(one.scenario, one.verdict, one.reason) for one in rows)


def cells(one: Row) -> list[str]:
    """The cells of a drill in the table."""
    shown = {name: _cell(name, one.summary.get(name)) for _heading, name in COLUMNS}
    if notes([one]):
        shown["rto_seconds"] = f"* {shown['rto_seconds']}"
    return [one.scenario, *shown.values(), one.verdict.value]


def notes(rows: t.Sequence[Row]) -> list[str]:
    """What the marks in the cells mean."""
    return [f"* {html.IF_AT_ONCE}"] if any(one.report and html.assumes_person(one.report) for one in rows) else []


def _cell(name: str, value: t.Any) -> str:
    if value is None:
        return "–"
    return str(value) if name in COUNTS else picture.seconds(value)


def headings() -> list[str]:
    return ["scenario", *(heading for heading, _name in COLUMNS), "verdict"]


def table(rows: t.Sequence[Row]) -> list[str]:
    """The table as lines of text, with the reasons for drills that did not pass, and the spread of repeated drills."""
    lines = aligned([headings(), *(cells(one) for one in rows)])
    reasons = [f"{one.scenario} {one.verdict.value}: {one.reason}" for one in rows if one.verdict is not Verdict.PASSED]
    again = repeated(rows)
    spread = ["", *aligned([SPREAD, *map(spread_cells, again)])] if again else []
    return [*lines, *notes(rows), *(["", *reasons] if reasons else []), *spread]


def counted(rows: t.Sequence[Row]) -> str:
    """How many drills failed, and how many could not be judged."""
    if not rows:
        return "No drill ran."
    failed, unknown = (sum(one.verdict is bad for one in rows) for bad in (Verdict.FAILED, Verdict.UNKNOWN))
    return (
        f"Of {len(rows)} drills, {failed} failed, and {unknown} ended with an unknown result. "
        "The reasons are below the table."
    )


def repeated(rows: t.Sequence[Row]) -> list[Repetition]:
    return repetitions(
        (one.scenario, one.summary.get("rto_seconds"), one.summary.get("lost_transactions")) for one in rows
    )


def spread_cells(one: Repetition) -> list[str]:
    """The cells of a repeated drill in its table."""
    times = (min(one.seconds), one.median, one.p95, max(one.seconds))
    bound = "–" if one.loss_bound is None else f"below {one.loss_bound:.0%} (95 % sure)"
    return [one.scenario, str(one.n), *map(picture.seconds, times), str(one.lost), bound]


def aligned(lines: t.Sequence[t.Sequence[str]]) -> list[str]:
    """A table as lines of text. The first line of cells has the headings.

    The first and the last column are aligned to the left, and the columns between them to the right.
    """
    widths = [max(len(line[column]) for line in lines) for column in range(len(lines[0]))]
    words = {0, len(widths) - 1}
    text = [
        "  ".join(
            cell.ljust(width) if column in words else cell.rjust(width)
            for column, (cell, width) in enumerate(zip(line, widths, strict=True))
        ).rstrip()
        for line in lines
    ]
    return [text[0], "  ".join("─" * width for width in widths), *text[1:]]


def _spread_view(one: Repetition) -> dict[str, t.Any]:
    title = f"recovery times of {one.scenario}: {', '.join(map(picture.seconds, one.seconds))}"
    return {"cells": spread_cells(one), "picture": distribution.svg(one.seconds, one.median, title)}


def write(directory: Path, cluster: str, rows: t.Sequence[Row], by: signature.Signer | None, run: Runner) -> Path:
    """Write the folder of the summary, with summary.json and report.html. Each drill keeps its own junit.xml."""
    bundle = Bundle.create(directory, "drills", cluster, None)
    for one in rows:
        manifest = directory / one.folder / signature.MANIFEST
        if one.folder and manifest.is_file():
            bundle.timeline.append("summarised", folder=one.folder, manifest=signature.digest(manifest))
    again = repeated(rows)
    found = {
        "schema": "fraiseql.resilience/summary/1",
        "cluster": cluster,
        "verdict": verdict(rows).value,
        "written_utc": datetime.now(timezone.utc).isoformat(timespec="seconds").replace("+00:00", "Z"),
        "drills": [one.as_dict() for one in rows],
        "repetitions": [one.as_dict() for one in again],
    }
    shown = {
        "headings": headings(),
        "rows": [{"cells": cells(one), "row": one} for one in rows],
        "notes": notes(rows),
        "verdict": found["verdict"],
        "spread": {"headings": SPREAD, "rows": [_spread_view(one) for one in again]},
    }
    views = [{**html.view(one.report, one.ledger), "folder": one.folder} for one in rows if one.report is not None]
    page = html.summary_page(f"Drills on {cluster}", shown, views)
    text = json.dumps(found, indent=2, ensure_ascii=False) + "\n"
    bundle.seal({"summary.json": text.encode("utf-8"), bundles.PAGE: page}, by, run)
    return bundle.path

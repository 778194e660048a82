# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the verdict of each acceptance test to a file as soon as the test ends.

A row names the tested commit, and the hash of the product's files. It replaces an earlier pass, but never a failure.
"""

from __future__ import annotations

import json
import subprocess
import sys
import typing as t
from datetime import datetime, timezone
from pathlib import Path

import pytest
import saved_lab
from labs import TOP

#: The file with the verdicts of `make acceptance`.
PLACE = "records/acceptance.json"
SCHEMA = "fraiseql.resilience/acceptance/1"
#: Characters of a failure's report, and of each stream of its output, that are shown at once.
EXPLAINED = 6000
Row = dict[str, t.Any]


class Verdicts:
    """A pytest plugin that records verdicts. After an edit of the product, they are of no product."""

    def __init__(self, path: Path, commit: str, product: t.Callable[[], str]) -> None:
        self.path, self.commit, self.product = path, commit, product
        self.tested: str | None = product()
        self.reports: dict[str, list[pytest.TestReport]] = {}

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.reports.setdefault(report.nodeid, []).append(report)
        if report.failed:
            # pytest explains failures only at its end, which is hours later, or never if the run is stopped.
            for text in (report.capstdout, report.capstderr, report.longreprtext):
                print(f"\n{text[-EXPLAINED:]}", file=sys.__stderr__, flush=True)
        # A test that has killed its worker is in no known phase.
        if report.when not in ("setup", "call"):
            self.tested = self.tested if self.tested == self.product() else None
            kept = [row for row in history(self.path) if row["test"] != report.nodeid or row["verdict"] == "failed"]
            write(self.path, [*kept, self.row(report.nodeid)])

    def row(self, test: str) -> Row:
        reports = self.reports.pop(test)
        outcomes = {report.outcome for report in reports}
        # pytest's fixture record_property, such as the places of followed advice.
        recorded = {name: str(value).splitlines() for report in reports for name, value in report.user_properties}
        return {
            "test": test,
            "verdict": "failed" if "failed" in outcomes else "unknown" if "skipped" in outcomes else "passed",
            "seconds": round(sum(report.duration for report in reports if report.when == "call")),
            "commit": self.commit,
            "product": self.tested,
            "date": datetime.now(timezone.utc).strftime("%Y-%m-%dT%H:%M:%SZ"),
            **recorded,
        }


def commit(top: Path) -> str:
    """Return the tested commit. It ends with ``-dirty`` if files other than records and pages were changed."""

    def git(*arguments: str) -> str:
        return subprocess.run(["git", *arguments], cwd=top, capture_output=True, text=True, check=True).stdout.strip()

    changed = git("status", "--porcelain", "--untracked-files=no", "--", ".", ":!records", ":!docs")
    return git("rev-parse", "--short", "HEAD") + ("-dirty" if changed else "")


def of_checkout() -> list[Row]:
    """The newest row of each test that has run on the present files of the product."""
    return newest(history(TOP / PLACE), saved_lab.product())


def newest(rows: t.Iterable[Row], product: str) -> list[Row]:
    """The newest row of each test. A row of another product does not count."""
    return list({row["test"]: row for row in rows if row.get("product") == product}.values())


def unproven(items: t.Sequence[pytest.Item], rows: t.Iterable[Row]) -> list[pytest.Item]:
    """The tests without a pass, and those that share a fixture with them: a test may build on the one before."""
    passed = {row["test"] for row in rows if row["verdict"] == "passed"}
    wanted = {_group(item) for item in items if item.nodeid not in passed}
    return [item for item in items if _group(item) in wanted]


def _group(item: t.Any) -> tuple[object, ...]:
    """The file and the parameters of the fixtures that this test shares with others of its file, or only its name."""
    shared = [name for name, found in item._fixtureinfo.name2fixturedefs.items() if found[-1].scope == "module"]
    chosen = item.callspec.indices if hasattr(item, "callspec") else {}
    return (item.path, *(chosen[name] for name in shared if name in chosen)) if shared else (item.nodeid,)


def history(path: Path) -> list[Row]:
    """All rows. Those of one test are in the order of their runs."""
    return t.cast("list[Row]", json.loads(path.read_text(encoding="utf-8"))["results"]) if path.exists() else []


def write(path: Path, rows: list[Row]) -> None:
    """Write one line for each test, so that diffs are readable."""
    lines = ",\n".join(f"    {json.dumps(row)}" for row in sorted(rows, key=lambda row: str(row["test"])))
    unfinished = path.with_suffix(".unfinished")
    unfinished.write_text(f'{{\n  "schema": "{SCHEMA}",\n  "results": [\n{lines}\n  ]\n}}\n', encoding="utf-8")
    unfinished.replace(path)

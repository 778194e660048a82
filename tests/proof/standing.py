# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the records say about one version of the product, and the page that tells it. Pure."""

from __future__ import annotations

import collections
import typing as t
from dataclasses import dataclass, replace
from datetime import datetime

import verdicts
from benchmarks_page import ALONE, SHOWN, Row, target, told

#: Steps in a row without a finding.
SOAK_STEPS = 300
#: A run that is killed has recorded all but this much of its time.
NOTE_SECONDS = 10
#: Rounds of each time. A single drill is only pictured.
ROUNDS, PICTURED = 5, "first_drill_outage_seconds"

PAGE = """\
# Proof

<!-- Written by `make proof` from the files in records/ and benchmarks.json. -->

What was tested and measured on the product `{product}`. This is a hash of the files in `awx`, `meta`, `playbooks`,
`plugins` and `roles`, and of the timers of the tests' labs. A result for other files does not count.
To repeat it, run `make proof AGAIN=1` in a clone.

**{verdict}**

| part | result |
|---|---|
| acceptance tests, with the killed operations | {passed} of {tests} passed |
| [soak](explanation/soak.md) | {steps} steps in a row without a finding; {wanted} are needed |
| [figures of the benchmark page](benchmarks.md) | {measured} of {shown} measurements |

## Failures

A failure stays here, also if a later run has passed.

{failures}

## Measured

{figures}

## Missed on an earlier version, and not measured since

{misses}

## Not tested on this version

The other {others} figures of [benchmarks.json](benchmarks.json) are of earlier versions, or name no version.

{untested}
"""


@dataclass(frozen=True)
class Standing:
    """``tests``: the names of all acceptance tests. ``soak``: the rounds of this product, and their ``soak_steps``.

    ``verdicts``, ``figures`` and ``runs`` are whole records, also of other products.
    """

    product: str
    tests: t.Sequence[str]
    verdicts: t.Sequence[Row]
    soak: t.Sequence[Row]
    soak_steps: int
    figures: t.Sequence[Row]
    runs: t.Sequence[Row]

    @property
    def unproven(self) -> list[str]:
        """The tests without a pass."""
        passed = {row["test"] for row in verdicts.newest(self.verdicts, self.product) if row["verdict"] == "passed"}
        return [test for test in self.tests if test not in passed]

    @property
    def unmeasured(self) -> list[str]:
        """The measurements of the benchmark page that lack a sound figure, or its peer."""
        rows = {row["id"]: row for row in self.own(self.figures) if is_sound(row)}
        return [
            name
            for name, figures in (SHOWN | ALONE).items()
            if not all(figure in rows and (name in ALONE or rows[figure]["reference"]) for figure in figures)
        ]

    @property
    def untimed(self) -> list[str]:
        """The measurements that `make proof` has not made itself. Without their time, the proof has no duration."""
        runs = self.own(self.runs)
        timed = [row for row in self.own(self.figures) if any(is_during(run, row["measured_at"]) for run in runs)]
        return replace(self, figures=timed).unmeasured

    @property
    def is_complete(self) -> bool:
        """A missed figure is stated, and does not stop a release."""
        return bool(self.tests) and not self.unproven and not self.unmeasured and self.soak_steps >= SOAK_STEPS

    @property
    def hours(self) -> float | None:
        """The time of all runs of `make proof`. None if a result came from another command, whose time is not known."""
        runs = self.own(self.runs)
        shown = {figure for figures in (SHOWN | ALONE).values() for figure in figures}
        dates = [row["date"] for row in verdicts.newest(self.verdicts, self.product)]
        dates += [row["measured_at"] for row in self.own(self.figures) if row["id"] in shown]
        # A round of the soak has no date. The engines run side by side.
        soaked = collections.Counter[str]()
        for row in self.soak:
            soaked[row["engine"]] += int(row["minutes"] * 60)
        if max(soaked.values(), default=0) > sum(run["seconds"] for run in runs if run["part"] == "soak"):
            return None
        if not all(any(is_during(run, date) for run in runs) for date in dates):
            return None
        return float(sum(run["seconds"] for run in runs)) / 3600

    def own(self, rows: t.Iterable[Row]) -> list[Row]:
        return [row for row in rows if row.get("product") == self.product]


def is_during(run: Row, date: str) -> bool:
    after = datetime.fromisoformat(date) - datetime.fromisoformat(run["began"])
    return bool(0 <= after.total_seconds() <= run["seconds"] + NOTE_SECONDS)


def is_sound(row: Row) -> bool:
    """Whether a figure and its peer have enough rounds, on an idle machine."""
    rounds = min(row["n"], (row["reference"] or row)["n"])
    return "BUSY=1" not in row["command"] and (rounds >= ROUNDS or row["id"] == PICTURED)


def page(now: Standing) -> str:
    own = now.own(now.figures)
    files = collections.Counter(test.partition("::")[0] for test in now.unproven)
    return PAGE.format(
        product=now.product,
        verdict="The proof is complete." if now.is_complete else "The proof is not complete.",
        passed=len(now.tests) - len(now.unproven),
        tests=len(now.tests),
        steps=now.soak_steps,
        wanted=SOAK_STEPS,
        measured=len(SHOWN | ALONE) - len(now.unmeasured),
        shown=len(SHOWN | ALONE),
        failures="\n".join(f"- {one}" for one in failures(now)) or "None.",
        figures=figure_table(own),
        misses=figure_table([row for row in now.figures if row not in own and row["reached"] is False]),
        others=len(now.figures) - len(own),
        untested=table(
            "| file | tests without a pass |\n|---|--:|", [f"| `{name}` | {n} |" for name, n in files.items()]
        ),
    )


def failures(now: Standing) -> t.Iterator[str]:
    for row in now.own(now.verdicts):
        if row["verdict"] == "failed":
            later = (
                "has no pass since" if row["test"] in now.unproven or row["test"] not in now.tests else "passed later"
            )
            yield f"`{row['test']}` failed at {row['date']}, and {later}."
    for row in now.soak:
        for finding in row["findings"]:
            yield f"The soak found `{finding['kind']}` with the engine {row['engine']}: `{row['steps']}`"
    for run in now.own(now.runs):
        if run["part"] == "figures" and run["exit"]:
            yield f"`{run['command']}` failed; it began at {run['began']}."


def figure_table(rows: t.Iterable[Row]) -> str:
    lines = [f"| {row['what']} | {told(row, row)} | {row['n']} | {target(row)} |" for row in rows]
    return table("| what | result | n | target |\n|---|--:|--:|---|", lines)


def table(head: str, lines: t.Sequence[str]) -> str:
    return "\n".join([head, *lines]) if lines else "None."

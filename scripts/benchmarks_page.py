#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write docs/benchmarks.md and its picture from docs/benchmarks.json, which `make bench` wrote.

scripts/benchmarks_page.py            write
scripts/benchmarks_page.py --check    write nothing; exit 1 and name each file that differs from its source
"""

from __future__ import annotations

import io
import json
import sys
import textwrap
import typing as t
from pathlib import Path

import matplotlib as mpl

mpl.use("svg")
from generated import update
from matplotlib import pyplot
from matplotlib.lines import Line2D

DOCS = Path(__file__).resolve().parent.parent / "docs"
#: With these settings, the same figures always give the same bytes, so that --check can compare them.
STYLE: t.Any = {"svg.hashsalt": "benchmarks", "svg.fonttype": "none", "font.size": 10, "font.family": "sans-serif"}
OURS, REFERENCE, REACH = "#1f6feb", "#8a8f98", "#c93c37"
Row = dict[str, t.Any]

PAGE = """\
# Benchmarks

<!-- Written by `make bench` from benchmarks.json; edit the source instead. -->

Measured on a machine with {cores} cores and {memory_gib} GiB (kernel {kernel}) that ran all hosts of the lab. If a
figure's command has `BUSY=1`, other work ran beside it.
The table shows medians; [benchmarks.json](benchmarks.json) has every sample. The median of a time or a
percentage must reach its limit. Counts of losses and failures must reach it in every round. The references ran in the
same lab: Patroni from Debian's package with its defaults, and pgBackRest by hand. [How a recovery is
measured](measuring.md).

![Each sample in seconds on a logarithmic scale, ours and the reference's, and the reach](pictures/benchmarks.svg)

| what | n | median | p95 | max | reference (median, n) | limit | |
|---|--:|--:|--:|--:|---|--:|---|
{rows}
{remarks}
| figure | measured at (UTC) | by |
|---|---|---|
{origins}

No loss in *n* rounds means only that the rate of loss is below 3/*n*, with 95 % confidence. All hosts shared one
kernel and one disk, without network latency. So your figures will differ: run the drills on your own hosts.
"""


def main() -> int:
    content = json.loads((DOCS / "benchmarks.json").read_text(encoding="utf-8"))
    files = {DOCS / "benchmarks.md": page(content), DOCS / "pictures" / "benchmarks.svg": picture(content["results"])}
    return update("Write docs/benchmarks.md and its picture from docs/benchmarks.json.", files)


def page(content: t.Mapping[str, t.Any]) -> str:
    rows = content["results"]
    origins = (f"| `{row['id']}` | {row['measured_at']} | `{row['command']}` |" for row in rows)
    remarks = "".join(f"\n`{name}`: {text}\n" for name, text in content["remarks"].items())
    return PAGE.format(
        **content["machine"], rows="\n".join(map(line, rows)), remarks=remarks, origins="\n".join(origins)
    )


def line(row: Row) -> str:
    compared = row["reference"]
    reference = f"{compared['name']}: {number(compared['median'], row)} ({compared['n']})" if compared else "–"
    reached = {True: "reached", False: "**missed**", None: "–" if compared else "unknown"}[row["reached"]]
    reach = "–" if row["reach"] is None else f"{'≥' if row.get('least') else '≤'} {number(row['reach'], row)}"
    figures = " | ".join(number(row[name], row) for name in ("median", "p95", "max"))
    return f"| {row['what']} | {row['n']} | {figures} | {reference} | {reach} | {reached} |"


def number(value: float, row: Row) -> str:
    if row["unit"] != "seconds":
        return f"{value:g}"
    return f"{value:.3g} s" if value < 100 else f"{value:.0f} s"


def picture(rows: t.Sequence[Row]) -> str:
    """Draw a row for each figure in seconds: a dot for each sample, ours above the reference, and the reach."""
    shown = [row for row in rows if row["unit"] == "seconds"][::-1]
    with mpl.rc_context(STYLE):
        figure, axes = pyplot.subplots(figsize=(9, 0.75 * len(shown) + 1.1))
        for place, row in enumerate(shown):
            dots(axes, row["samples"], place + 0.16, OURS, "o")
            if row["reference"]:
                dots(axes, row["reference"]["samples"], place - 0.16, REFERENCE, "D")
            if row["reach"]:
                axes.plot([row["reach"]] * 2, [place - 0.34, place + 0.34], color=REACH, linewidth=2)
        axes.set_xscale("log")
        axes.xaxis.set_major_formatter(lambda value, _position: f"{value:g} s")
        axes.set_yticks(range(len(shown)), [textwrap.fill(row["what"], 48) for row in shown])
        axes.set_ylim(-0.6, len(shown) - 0.4)
        axes.grid(axis="x", color="#d8dce2", linewidth=0.6)
        for side in ("top", "right", "left"):
            axes.spines[side].set_visible(False)
        axes.tick_params(axis="y", length=0)
        figure.legend(handles=legend(), loc="upper right", ncols=3, frameon=False)
        figure.tight_layout(rect=(0, 0, 1, 1 - 0.4 / figure.get_figheight()))
        written = io.StringIO()
        figure.savefig(written, format="svg", metadata={"Date": None, "Creator": None})
        pyplot.close(figure)
    return "\n".join(text.rstrip() for text in written.getvalue().splitlines()) + "\n"


def dots(axes: t.Any, samples: t.Sequence[float], place: float, colour: str, marker: str) -> None:
    axes.plot(samples, [place] * len(samples), marker, color=colour, markersize=6, alpha=0.75, markeredgewidth=0)


def legend() -> list[t.Any]:
    return [
        Line2D([], [], color=OURS, marker="o", linestyle="", label="fraiseql.resilience"),
        Line2D([], [], color=REFERENCE, marker="D", linestyle="", label="reference"),
        Line2D([], [], color=REACH, linewidth=2, label="reach"),
    ]


if __name__ == "__main__":
    sys.exit(main())

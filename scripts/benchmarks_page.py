#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write docs/benchmarks.md, its picture and the table of README.md from docs/benchmarks.json.

scripts/benchmarks_page.py            write
scripts/benchmarks_page.py --check    write nothing; exit 1 and name each file that differs from its source
"""

from __future__ import annotations

import io
import json
import re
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

#: The figures that decide the choice of a tool, by their measurement in tests/bench/run.py. Each has a peer.
SHOWN = {
    "fast_failover": ("fast_failover_outage_seconds", "fast_failover_rows"),
    "patroni_switchover": ("patroni_switchover_stall_seconds", "patroni_switchover_failed_transactions"),
    "switchover": ("switchover_stall_seconds", "switchover_failed_transactions"),
    "host_lost": ("host_lost_outage_seconds", "host_lost_rows"),
    "restore": ("pitr_1gb_seconds",),
    "restore_table": ("restore_table_1gb_seconds",),
    "restore_5gb_from_store": ("repo2_restore_5gb_seconds",),
    "verify_standard_1gb": ("verify_standard_1gb_seconds",),
}
PLAYBOOKS, GIGABYTES, CLUSTERS = ("backup", "verify", "restore_table", "restore"), (1, 3, 10), (10, 100)
#: The other figures that this page and README.md show. They have no peer.
ALONE = {
    **{f"growth_{size}gb": tuple(f"growth_{name}_{size}gb_seconds" for name in PLAYBOOKS) for size in GIGABYTES},
    **{f"fleet_status_{size}": (f"fleet_status_{size}_seconds",) for size in CLUSTERS},
    "first_drill": ("first_drill_outage_seconds",),
}
IN_README = ("fast_failover", "patroni_switchover")
README_TABLE = re.compile(r"(?<=<!-- Written by `make bench` -->\n\n)(\|.*\n)+")

PAGE = """\
# Benchmarks

<!-- Written by `make bench` from benchmarks.json; edit the source instead. -->

Each figure stands beside what you would use without this collection: Patroni from Debian's package, or pgBackRest by
hand. Both ran in the same lab, on a machine with {cores} cores and {memory_gib} GiB. Times are medians, and counts are
those of the worst round. [How a recovery is measured](explanation/measuring.md).

{table}
![Each sample in seconds on a logarithmic scale, ours and the peer's, and the target](pictures/benchmarks.svg)

No loss in *n* rounds means only that the rate of loss is below 3/*n*, with 95 % confidence. All hosts shared one
kernel and one disk, without network latency. So your figures will differ: run the drills on your own hosts.

## How the cost grows

The time from the start of a playbook to its end, on one host with a bucket. The rows compress to an eighth. `backup`
takes a full backup, and `restore_table` brings back 100,000 rows. `restore` copies unchanged files from the old data,
and ends with a new backup; clients write before that.

{growth}
Each cluster of a fleet has two members, and each tenth cluster has a fault. All hosts share the control node's cores.

{fleets}
## Where the figures come from

The [proof](proof.md) says which figures are of this version. [benchmarks.json](benchmarks.json) has every sample, and
many more figures. If a command has `BUSY=1`, other work ran beside it.

| measurement | measured at (UTC) | product | by |
|---|---|---|---|
{origins}
{remarks}"""


def main() -> int:
    content = json.loads((DOCS / "benchmarks.json").read_text(encoding="utf-8"))
    readme = DOCS.parent / "README.md"
    files = {
        DOCS / "benchmarks.md": page(content),
        DOCS / "pictures" / "benchmarks.svg": picture(rows_of(content, SHOWN)),
        readme: README_TABLE.sub(lambda _old: table(rows_of(content, IN_README)), readme.read_text(encoding="utf-8")),
    }
    return update("Write docs/benchmarks.md, its picture and the table of README.md from docs/benchmarks.json.", files)


def rows_of(content: t.Mapping[str, t.Any], measurements: t.Iterable[str]) -> list[Row]:
    rows = {row["id"]: row for row in content["results"]}
    return [rows[figure] for name in measurements for figure in SHOWN[name]]


def page(content: t.Mapping[str, t.Any]) -> str:
    rows, known = rows_of(content, SHOWN), content["remarks"]
    by_id = {row["id"]: row for row in content["results"]}
    origins = (origin(name, by_id[first]) for name, (first, *_more) in (SHOWN | ALONE).items() if first in by_id)
    growth = {name: [by_id.get(f"growth_{name}_{size}gb_seconds") for size in GIGABYTES] for name in PLAYBOOKS}
    fleets = {"fleet_status": [by_id.get(f"fleet_status_{size}_seconds") for size in CLUSTERS]}
    remarked = [figure for figures in (SHOWN | ALONE).values() for figure in figures if figure in known]
    return PAGE.format(
        **content["machine"],
        table=table(rows),
        growth=by_size([f"{size} GB" for size in GIGABYTES], growth),
        fleets=by_size([f"{size} clusters" for size in CLUSTERS], fleets),
        origins="\n".join(origins),
        remarks="".join(f"\n`{figure}`: {known[figure]}\n" for figure in remarked),
    )


def origin(name: str, row: Row) -> str:
    return f"| `{name}` | {row['measured_at']} | {row.get('product') or 'not recorded'} | `{row['command']}` |"


def by_size(sizes: t.Sequence[str], playbooks: t.Mapping[str, t.Sequence[Row | None]]) -> str:
    lines = [["playbook", *sizes], ["---", *["--:"] * len(sizes)]]
    lines += [[f"`{name}`", *map(cell, rows)] for name, rows in playbooks.items()]
    return "".join(f"| {' | '.join(cells)} |\n" for cells in lines)


def cell(row: Row | None) -> str:
    if row is None:
        return "not measured"
    judged = "" if row["reach"] is None else f"; {target(row)}"
    return f"{told(row, row)} (n = {row['n']}{judged})"


def table(rows: t.Iterable[Row]) -> str:
    head = "| what | ours | peer | which peer | rounds | our target |\n|---|--:|--:|---|--:|---|\n"
    return head + "".join(map(line, rows))


def line(row: Row) -> str:
    peer = row["reference"]
    beside = f"{told(peer, row)} | {peer['name']} | {row['n']}, {peer['n']}" if peer else f"– | – | {row['n']}"
    return f"| {row['what']} | **{told(row, row)}** | {beside} | {target(row)} |\n"


def told(series: Row, row: Row) -> str:
    """The value that decides, as in tests/bench/results.py: the median of times, and the worst count."""
    if row["unit"] in {"seconds", "ms", "percent"}:
        return number(series["median"], row)
    return number((min if row.get("least") else max)(series["samples"]), row)


def target(row: Row) -> str:
    if row["reach"] is None:
        return "–"
    verdict = "reached" if row["reached"] else "**missed**"
    return f"{'≥' if row.get('least') else '≤'} {number(row['reach'], row)}: {verdict}"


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
        Line2D([], [], color=REFERENCE, marker="D", linestyle="", label="peer"),
        Line2D([], [], color=REACH, linewidth=2, label="target"),
    ]


if __name__ == "__main__":
    sys.exit(main())

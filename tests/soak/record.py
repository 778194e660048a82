# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of all rounds, and the figures that follow from it.

A row has: engine, seed, round, product (a hash of its files), steps, counted (those that had an effect), minutes
(since its run began), findings. A round without a repair also has old_fault, and whether that fault was shown.
"""

from __future__ import annotations

import itertools
import json
import typing as t
from pathlib import Path

from lab_hosts import TOP

FILE = Path(__file__).with_name("record.jsonl")
ENGINES = ("manual", "patroni")
OLD_FAULT_MINUTES = 30
Row = dict[str, t.Any]


def rows(file: Path = FILE) -> list[Row]:
    return [json.loads(line) for line in file.read_text(encoding="utf-8").splitlines()]


def add(row: Row) -> None:
    with FILE.open("a", encoding="utf-8") as file:
        # Errors name files of this checkout.
        print(json.dumps(row, ensure_ascii=False).replace(f"{TOP}/", ""), file=file)


def of_product(recorded: t.Sequence[Row], product: str) -> dict[str, int]:
    """The steps since this product's last finding, and what all its rounds have found.

    Steps count only as long as each engine has a third of them.
    """
    own = [row for row in recorded if row["product"] == product]
    clean = list(itertools.takewhile(lambda row: not row["findings"], reversed(own)))
    steps = [sum(row["counted"] for row in clean if row["engine"] == engine) for engine in ENGINES]
    found = [one for row in own for one in row["findings"]]
    return {
        "steps": min(sum(steps), 3 * min(steps)),
        "wrong_verdicts": sum(one["kind"] == "wrong verdict" for one in found),
        "rows_lost": sum(one["transfers"] for one in found if one["kind"] == "lost"),
    }


def old_faults_found(recorded: t.Sequence[Row]) -> dict[str, bool]:
    """By old fault: whether its last try has shown it in time, with steps that have no finding with the repair."""
    clean = {(row["engine"], row["steps"]) for row in recorded if "old_fault" not in row and not row["findings"]}
    return {
        row["old_fault"]: row["shown"]
        and row["minutes"] <= OLD_FAULT_MINUTES
        and (row["engine"], row["steps"]) in clean
        for row in recorded
        if "old_fault" in row
    }

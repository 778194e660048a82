# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of all rounds, and the figures that follow from it.

A row has: engine, layout, seed, round, product (see :func:`product`), steps, counted (those that had an effect),
passed (runs, by playbook), minutes (of its run's rounds so far), findings. A round without a repair also has old_fault,
and whether that fault was shown. Steps that a person has chosen have no seed.
"""

from __future__ import annotations

import itertools
import json
import typing as t
from pathlib import Path

from lab_hosts import TOP
from saved_lab import fingerprint

FILE = TOP / "records" / "soak.jsonl"
ENGINES = ("manual", "patroni")
OLD_FAULT_MINUTES = 30
BROKEN_LAB = "broken lab"
#: What plays and judges a round.
SOAK = ("changes", "clients", "fencers", "histories", "judge", "layouts", "machines", "on_call", "soaking", "teller")
Row = dict[str, t.Any]


def product() -> str:
    """A hash of the collection and of the soak. Each finding needs a repair in one of them."""
    here = Path(__file__).parent
    return fingerprint(TOP, {name: (here / f"{name}.py").read_text(encoding="utf-8") for name in SOAK})


def rows(file: Path = FILE) -> list[Row]:
    return [{"layout": "six", **json.loads(line)} for line in file.read_text(encoding="utf-8").splitlines()]


def add(row: Row) -> None:
    with FILE.open("a", encoding="utf-8") as file:
        # Errors name files of this checkout.
        print(json.dumps(row, ensure_ascii=False).replace(f"{TOP}/", ""), file=file)


def remove(product: str) -> None:
    kept = [line for line in FILE.read_text(encoding="utf-8").splitlines() if json.loads(line)["product"] != product]
    FILE.write_text("".join(f"{line}\n" for line in kept), encoding="utf-8")


def of_product(recorded: t.Sequence[Row], product: str) -> dict[str, int]:
    """This product's steps in a row, and what its rounds have found.

    Steps count only as long as each engine has a third of them. After a broken lab, they begin again. After any other
    finding, this product has none.
    """
    own = [row for row in recorded if row["product"] == product]
    clean = list(itertools.takewhile(lambda row: not row["findings"], reversed(own)))
    steps = [sum(row["counted"] for row in clean if row["engine"] == engine) for engine in ENGINES]
    found = [one for row in own for one in row["findings"]]
    return {
        "steps": min(sum(steps), 3 * min(steps)) if all(one["kind"] == BROKEN_LAB for one in found) else 0,
        "wrong_verdicts": sum(one["kind"] == "wrong verdict" for one in found),
        "rows_lost": sum(one["transfers"] for one in found if one["kind"] == "lost"),
    }


def old_faults_found(recorded: t.Sequence[Row]) -> dict[str, bool]:
    """By old fault: whether its last try has shown it in time, with steps that had no finding when they last ran
    with the repair.
    """
    drawn = [row for row in recorded if "old_fault" not in row and row["seed"] is not None]
    clean = {(row["engine"], row["steps"]): not row["findings"] for row in drawn}
    return {
        row["old_fault"]: row["shown"]
        and row["minutes"] <= OLD_FAULT_MINUTES
        and clean.get((row["engine"], row["steps"]), False)
        for row in recorded
        if "old_fault" in row
    }

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count tests with a marker: sabotages that a check found, attacks that were refused, and restored kinds of tables.

A test that failed or was skipped stops the measurement.

    .venv/bin/python tests/bench/marked.py        run all of them once, on the terminal
"""

from __future__ import annotations

import json
import typing as t
from dataclasses import dataclass

from pytest_run import Tried, report, tried

#: Timeout in seconds for all tests with a marker.
TIMEOUT = 1800.0


def demand_passed(mark: str, found: t.Sequence[Tried]) -> None:
    """:raises AssertionError: a test did not pass, or there was none."""
    missed = [f"{one.name} ({one.missed})" for one in found if one.missed]
    if missed or not found:
        told = "; ".join(missed) or "no test has this mark"
        raise AssertionError(f"{len(found) - len(missed)} of {len(found)} tests marked {mark} passed: {told}")


@dataclass(frozen=True)
class Marked:
    """The tests with one marker, and the figure that counts them."""

    mark: str
    figure: str
    folder: str

    def run(self) -> list[Tried]:
        return tried(report("-m", self.mark, self.folder, timeout=TIMEOUT))

    def passed(self, bench: t.Any) -> dict[str, float]:
        """One round: samples by the figure's id."""
        found = self.run()
        demand_passed(self.mark, found)
        (bench.folder / f"{self.mark}.json").write_text(json.dumps([one.name for one in found]), encoding="utf-8")
        return {self.figure: len(found)}

    def total(self, bench: t.Any) -> dict[str, float]:
        """Return how many tests this round ran."""
        return {self.figure: len(json.loads((bench.folder / f"{self.mark}.json").read_text(encoding="utf-8")))}


SABOTAGES = Marked("sabotage", "verify_sabotage_caught", "tests/unit/plugins")
ATTACKS = Marked("attack", "attacks_refused", "tests/security")
TABLES = Marked("table_kind", "tables_restored_exactly", "tests/unit/plugins/modules/test_restored_table_kinds.py")


if __name__ == "__main__":
    for marked in (SABOTAGES, ATTACKS):
        for one in marked.run():
            print(f"{marked.mark} {one.name}: {one.missed or 'passed'}", flush=True)

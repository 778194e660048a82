# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which measurements need a lab, and what a failed measurement leaves behind."""

from __future__ import annotations

import os
import re
import subprocess
import typing as t
from pathlib import Path

import pytest
import run

TOP = Path(__file__).resolve().parents[3]


def test_make_starts_a_lab_only_for_measurements_that_need_one() -> None:
    [told] = re.findall(r"^HERE := (.+)$", (TOP / "make/bench.mk").read_text(), re.MULTILINE)
    assert set(told.split()) == {name for name, one in run.MEASUREMENTS.items() if one.here}


def test_make_bench_finds_every_module_of_the_measurements() -> None:
    # Without MAKEFLAGS, because `make unit` passes its own options to this make.
    outside = {name: value for name, value in os.environ.items() if not name.startswith("MAKE")}
    recipe = subprocess.run(["make", "-n", "bench", "ONLY=misspelt"], cwd=TOP, env=outside, check=True,
                            capture_output=True, text=True).stdout  # fmt: skip
    [start] = [line for line in recipe.splitlines() if "tests/bench/run.py" in line]
    subprocess.run(f"{start} --help", shell=True, cwd=TOP, env=outside, check=True, capture_output=True)


@pytest.mark.parametrize(("here", "removed"), [(True, ["after"]), (False, [])])
def test_a_failed_measurement_is_removed_but_a_failed_lab_is_kept(here: bool, removed: list[str]) -> None:
    done: list[str] = []

    def fail(_bench: t.Any) -> dict[str, float]:
        raise AssertionError("no sample")

    measurement = run.Measurement(ours=fail, after=lambda _bench: done.append("after"), here=here)
    with pytest.raises(AssertionError, match="no sample"):
        run.measured(measurement, None, 1)
    assert done == removed


def test_our_rounds_alternate_with_those_of_the_reference() -> None:
    said: list[str] = []

    def taker(name: str) -> t.Callable[[t.Any], dict[str, float]]:
        return lambda _bench: said.append(name) or {"figure": float(len(said))}  # type: ignore[func-returns-value]

    measurement = run.Measurement(
        ours=taker("ours"), reference=taker("reference"), after=lambda _bench: said.append("after")
    )
    ours, reference = run.measured(measurement, None, 2)
    assert said == ["ours", "reference", "ours", "reference", "after"]
    assert (ours, reference) == ({"figure": [1.0, 3.0]}, {"figure": [2.0, 4.0]})

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A proof is complete only with every result for this very product, and its page hides no failure."""

from __future__ import annotations

import typing as t
from dataclasses import replace

import pytest
import results
import standing
from benchmarks_page import ALONE, SHOWN
from standing import Standing

NOON = "2027-01-05T12:00:00Z"
ONES = {figure: [1.0] * 5 for figures in (SHOWN | ALONE).values() for figure in figures}


def verdict(test: str, outcome: str = "passed", product: str = "this") -> dict[str, str]:
    return {"test": test, "verdict": outcome, "product": product, "date": NOON}


def figures(
    product: str, peers: results.Series, ours: results.Series = ONES, command: str = "make bench"
) -> list[dict[str, t.Any]]:
    return results.updated({}, ours, peers, {}, NOON, command, product)["results"]


ONE, TWO = verdict("a.py::one"), verdict("b.py::two")
COMPLETE = Standing("this", ["a.py::one", "b.py::two"], [ONE, TWO], [], 300, figures("this", ONES), [])


def test_a_missed_figure_is_stated_and_the_proof_is_complete() -> None:
    assert COMPLETE.is_complete
    assert "**missed**" in standing.page(COMPLETE)


@pytest.mark.parametrize(
    "change",
    [
        {"product": "next"},
        {"tests": []},
        {"verdicts": [ONE]},
        {"verdicts": [ONE, verdict("b.py::two", product="earlier")]},
        {"verdicts": [ONE, verdict("b.py::two", "unknown")]},
        {"verdicts": [ONE, TWO, verdict("b.py::two", "failed")]},
        {"soak_steps": 299},
        {"figures": figures("earlier", ONES)},
        {"figures": figures("this", {})},
        {"figures": figures("this", ONES)[1:]},
        {"figures": figures("this", ONES, command="make bench BUSY=1")},
        {"figures": figures("this", ONES | {"pitr_1gb_seconds": [1.0] * 4})},
        {"figures": figures("this", ONES, ONES | {"growth_verify_10gb_seconds": [1.0] * 4})},
    ],
)
def test_a_proof_is_not_complete(change: dict[str, t.Any]) -> None:
    now = replace(COMPLETE, **change)
    assert not now.is_complete
    assert "not complete" in standing.page(now)


def test_failures_stay_on_the_page_after_a_later_pass() -> None:
    now = replace(
        COMPLETE,
        verdicts=[verdict("a.py::one", "failed"), ONE, verdict("b.py::two", "failed", "earlier"), TWO],
        soak=[{"engine": "manual", "steps": "off primary", "findings": [{"kind": "broken lab"}]}],
        runs=[{"product": "this", "part": "figures", "command": "make bench", "began": "today", "exit": 2}],
    )
    page = standing.page(now)
    assert now.is_complete
    assert [text in page for text in ("a.py::one", "off primary", "make bench", "b.py")] == [True, True, True, False]


def run(part: str, product: str = "this", began: str = NOON, code: int | None = 0) -> dict[str, t.Any]:
    return {"product": product, "part": part, "began": began, "seconds": 1800, "exit": code}


SOAKED = [{"engine": "manual", "minutes": 25}, {"engine": "patroni", "minutes": 25}]
RUNS = [run("tests", code=None), run("soak"), run("figures", code=2), run("tests", "earlier")]
TIMED = replace(COMPLETE, soak=SOAKED, runs=RUNS)


def test_stopped_and_failed_runs_of_this_product_count_as_time() -> None:
    assert TIMED.hours == 1.5


@pytest.mark.parametrize(
    "change",
    [
        {"verdicts": [ONE, TWO | {"date": "2027-01-05T11:59:00Z"}]},
        {"figures": [row | {"measured_at": "2027-01-05T12:31:00Z"} for row in TIMED.figures]},
        {"soak": SOAKED * 2},
    ],
)
def test_a_proof_with_a_result_of_another_command_has_no_duration(change: dict[str, t.Any]) -> None:
    assert replace(TIMED, **change).hours is None


def test_what_another_command_has_measured_is_measured_again() -> None:
    before = {"measured_at": "2027-01-05T11:59:00Z"}
    now = replace(TIMED, figures=[row | before if row["id"] == standing.PICTURED else row for row in TIMED.figures])
    assert (TIMED.untimed, now.untimed) == ([], ["first_drill"])

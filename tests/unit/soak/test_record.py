# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The figures of the soak count only what its rounds have shown."""

from __future__ import annotations

import typing as t

import old_faults
import pytest
from lab_hosts import TOP
from record import Row, of_product, old_faults_found

LOST = [{"kind": "lost", "transfers": 7}, {"kind": "wrong verdict", "transfers": 0}]


def row(**changes: t.Any) -> Row:
    steps = "client report; off primary; failover; wait; on primary"
    return {
        "seed": 1,
        "engine": "manual",
        "product": "new",
        "steps": steps,
        "counted": 2,
        "minutes": 5,
        "findings": [],
        **changes,
    }


def test_steps_count_in_a_row_after_the_last_repair_and_only_with_both_engines() -> None:
    broken = row(findings=[{"kind": "broken lab"}])
    rows = [row(product="old", findings=LOST), row(), broken, row(), row(engine="patroni")]
    assert of_product(rows, "new") == {"steps": 4, "wrong_verdicts": 0, "rows_lost": 0}
    assert of_product([row(findings=LOST), *rows], "new") == {"steps": 0, "wrong_verdicts": 1, "rows_lost": 7}
    assert of_product(rows[:-1], "new")["steps"] == 0
    assert of_product([row(counted=300), row(engine="patroni")], "new")["steps"] == 6


@pytest.mark.parametrize(
    ("tried", "repaired", "found"),
    [
        ({}, {}, True),
        ({"minutes": 31}, {}, False),
        ({"shown": False}, {}, False),
        ({}, {"findings": LOST}, False),
        ({}, {"steps": "switchover"}, False),
        ({}, {"seed": None}, False),
    ],
)
def test_an_old_fault_counts_if_only_its_repair_makes_the_difference(tried: Row, repaired: Row, found: bool) -> None:
    without_repair = row(old_fault="one", findings=LOST, shown=True) | tried
    assert old_faults_found([without_repair, row(**repaired)]) == {"one": found}
    assert old_faults_found([without_repair, row(**repaired), row(findings=LOST)]) == {"one": False}


@pytest.mark.parametrize("name", old_faults.FAULTS)
def test_each_repair_can_still_be_taken_out(name: str) -> None:
    for edit in old_faults.FAULTS[name]["edits"]:
        assert old_faults.edited(TOP, edit) != (TOP / edit["file"]).read_text(encoding="utf-8")

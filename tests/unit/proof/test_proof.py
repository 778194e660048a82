# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`make proof` records its commands while they run, and continues with what is missing."""

from __future__ import annotations

import re
import subprocess
import sys
from pathlib import Path

import proof
import pytest
import results


@pytest.fixture
def runs(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    (tmp_path / "Makefile").write_text("noted:\n\tuntil grep -qs null runs.json; do sleep 0.05; done\nfail:\n\tfalse\n")
    monkeypatch.setattr(proof, "TOP", tmp_path)
    monkeypatch.setattr(proof, "RUNS", tmp_path / "runs.json")
    monkeypatch.setattr(proof.standing, "NOTE_SECONDS", 0.05)
    return proof.RUNS


def test_a_run_is_on_record_before_it_ends_and_one_failed_command_fails_it(runs: Path) -> None:
    assert proof.make("soak", ["noted"])
    assert not proof.make("soak", ["fail"], ["noted"])
    assert [run["exit"] for run in results.read(runs)["runs"]] == [0, 2]


@pytest.mark.parametrize(
    ("missing", "expected"),
    [
        ("", ""),
        ("restore", "new restore new"),
        ("restore growth_1gb", "growth_1gb new restore new"),
        ("patroni_switchover host_lost restore", "new patroni_switchover new host_lost new restore patroni new"),
    ],
)
def test_a_measurement_never_gets_the_lab_of_another_engine_or_of_a_failure(
    monkeypatch: pytest.MonkeyPatch, missing: str, expected: str
) -> None:
    done: list[str] = []

    def make(_part: str, command: list[str]) -> bool:
        done.append("new" if command[0] == "lab-down" else " ".join(command).partition("ONLY=")[2].split()[0])
        return done[-1] != "host_lost"

    monkeypatch.setattr(proof, "make", make)
    proof.measure(missing.split())
    assert done == expected.split()


@pytest.mark.parametrize(
    ("files", "only", "alone", "side_by_side"),
    [
        ("test_drills test_plans", "", ["test_drills"], ["test_plans"]),
        ("test_drills test_plans test_chaos test_site", "drills or plans", ["test_drills"], ["test_plans"]),
        ("test_plans", "", None, ["test_plans"]),
        ("test_chaos", "", ["test_chaos"], None),
    ],
)
def test_a_drill_never_runs_beside_a_second_lab_and_each_selected_test_runs_once(
    tmp_path: Path, files: str, only: str, alone: list[str] | None, side_by_side: list[str] | None
) -> None:
    for name in files.split():
        (tmp_path / f"{name}.py").write_text("def test_it(): ...\n")
    selected = {}
    for command in proof.acceptance([f"tests/acceptance/{name}.py::test_it" for name in files.split()], only):
        collect = [sys.executable, "-m", "pytest", "--collect-only", "-q", "-k", command[-1].removeprefix("ONLY=")]
        said = subprocess.run(collect, cwd=tmp_path, check=True, capture_output=True, text=True).stdout
        selected["JOBS=1" in command] = re.findall(r"(\w+)\.py::", said)
    assert (selected.get(True), selected.get(False)) == (alone, side_by_side)

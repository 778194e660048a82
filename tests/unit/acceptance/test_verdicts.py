# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The file of acceptance verdicts: no failure becomes `passed`, or is forgotten."""

from __future__ import annotations

import os
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import verdicts
from labs import TOP

DRILL = "tests/acceptance/test_drills.py::test_the_cluster_recovers[region_lost]"


def ended(plugin: verdicts.Verdicts, test: str, *outcomes: str, **recorded: str) -> None:
    """Return the reports of pytest for setup, call and teardown of a test. The call takes 90 seconds."""
    for when, outcome in zip(("setup", "call", "teardown"), outcomes, strict=True):
        seconds = 90 if when == "call" else 1
        plugin.pytest_runtest_logreport(
            pytest.TestReport(
                test,
                ("", 0, ""),
                {},
                t.cast("t.Any", outcome),
                None,
                t.cast("t.Any", when),
                duration=seconds,
                user_properties=recorded.items(),
            )
        )


@pytest.mark.parametrize(
    ("outcomes", "verdict"),
    [
        (("passed", "passed", "passed"), "passed"),
        (("passed", "failed", "passed"), "failed"),
        (("passed", "passed", "failed"), "failed"),
        (("passed", "skipped", "passed"), "unknown"),
    ],
)
def test_verdict(tmp_path: Path, outcomes: tuple[str, ...], verdict: str) -> None:
    ended(verdicts.Verdicts(tmp_path / "verdicts.json", "1a2b3c4", lambda: "hash"), DRILL, *outcomes)
    [row] = verdicts.history(tmp_path / "verdicts.json")
    assert (row["test"], row["verdict"], row["seconds"], row["commit"]) == (DRILL, verdict, 90, "1a2b3c4")


def test_the_output_of_a_failed_test_is_shown_at_once(tmp_path: Path, capfd: pytest.CaptureFixture[str]) -> None:
    output = [("Captured stdout call", "the check that failed"), ("Captured stderr call", "the error of make")]
    report = pytest.TestReport(DRILL, ("", 0, ""), {}, "failed", "exit status 2", "call", sections=output)
    verdicts.Verdicts(tmp_path / "verdicts.json", "1a2b3c4", lambda: "hash").pytest_runtest_logreport(report)
    shown = capfd.readouterr().err
    assert all(text in shown for text in ("the check that failed", "the error of make", "exit status 2"))


def test_followed_advice_is_recorded(tmp_path: Path) -> None:
    plugin = verdicts.Verdicts(tmp_path / "verdicts.json", "1a2b3c4", lambda: "hash")
    ended(plugin, DRILL, "passed", "passed", "passed", advice="restore.yml:1\nrejoin.yml:2")
    [row] = verdicts.history(tmp_path / "verdicts.json")
    assert row["advice"] == ["restore.yml:1", "rejoin.yml:2"]


def test_a_second_run_replaces_only_its_own_rows(tmp_path: Path) -> None:
    for commit, tests in (("first", ["one", "two"]), ("second", ["two"])):
        for test in tests:
            ended(
                verdicts.Verdicts(tmp_path / "verdicts.json", commit, lambda: "hash"),
                test,
                "passed",
                "passed",
                "passed",
            )
    rows = verdicts.history(tmp_path / "verdicts.json")
    assert [(row["test"], row["commit"]) for row in rows] == [("one", "first"), ("two", "second")]


def test_a_failure_stays_on_record_after_a_later_pass(tmp_path: Path) -> None:
    path = tmp_path / "verdicts.json"
    for product, outcome in (("a", "passed"), ("b", "failed"), ("c", "passed"), ("d", "passed")):
        ended(verdicts.Verdicts(path, "1a2b3c4", product.lower), DRILL, "passed", outcome, "passed")
    assert [(row["product"], row["verdict"]) for row in verdicts.history(path)] == [("b", "failed"), ("d", "passed")]


def test_only_the_newest_verdict_of_the_same_product_counts() -> None:
    rows = [{"test": "old"}, {"test": "one", "product": "a", "verdict": "failed"}, {"test": "two", "product": "b"}]
    again = {"test": "one", "product": "a", "verdict": "passed"}
    assert verdicts.newest([*rows, again], "a") == [again]


def test_after_an_edit_no_verdict_of_the_run_counts(tmp_path: Path) -> None:
    plugin = verdicts.Verdicts(tmp_path / "verdicts.json", "1a2b3c4", iter("aaba").__next__)
    for test in "123":
        ended(plugin, test, "passed", "passed", "passed")
    assert [row["product"] for row in verdicts.history(tmp_path / "verdicts.json")] == ["a", None, None]


def run(folder: Path, source: str, *options: str) -> list[verdicts.Row]:
    """Run these tests with the real plugins. Returns their rows."""
    (folder / "test_it.py").write_text(source)
    paths = os.pathsep.join(str(TOP / "tests" / name) for name in ("", "lab", "acceptance"))
    given = {**os.environ, "PYTHONPATH": paths, "RESILIENCE_VERDICTS": "rows.json"}
    command = [sys.executable, "-m", "pytest", "-p", "conftest", *options]
    subprocess.run(command, cwd=folder, env=given, capture_output=True, check=False, timeout=300)
    return verdicts.history(folder / "rows.json")


def test_a_test_that_kills_its_worker_has_failed(tmp_path: Path) -> None:
    rows = run(tmp_path, "import os\ndef test_crash(): os._exit(0)", "--numprocesses=1")
    assert {row["verdict"] for row in rows} == {"failed"}


HALF_PROVEN = """
import pytest, verdicts
PASSED = "adopt[a] undo[a] adopt[b] alone[1]"
verdicts.of_checkout = lambda: [{"test": f"test_it.py::test_{name}", "verdict": "passed"} for name in PASSED.split()]
@pytest.fixture(scope="module", params="ab")
def site(request): pass
def test_adopt(site): pass
def test_undo(site): pass
@pytest.mark.parametrize("number", [1, 2])
def test_alone(number): pass
"""


def test_a_run_continues_with_the_first_test_that_shares_a_fixture_with_an_unproven_one(tmp_path: Path) -> None:
    ran = [row["test"].removeprefix("test_it.py::test_") for row in run(tmp_path, HALF_PROVEN, "--unproven")]
    assert ran == ["adopt[b]", "alone[2]", "undo[b]"]


@pytest.mark.parametrize(("changed", "dirty"), [(verdicts.PLACE, False), ("site.yml", True)])
def test_verdicts_of_a_changed_checkout_are_marked_dirty(tmp_path: Path, changed: str, dirty: bool) -> None:
    for name in (verdicts.PLACE, "site.yml"):
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text("before")
    somebody = ["-c", "user.name=somebody", "-c", "user.email=somebody@example.com"]
    for command in (["init"], ["add", "."], [*somebody, "commit", "--message=Begin"]):
        subprocess.run(["git", *command], cwd=tmp_path, capture_output=True, check=True)
    assert not verdicts.commit(tmp_path).endswith("-dirty")
    (tmp_path / changed).unlink()
    assert verdicts.commit(tmp_path).endswith("-dirty") is dirty

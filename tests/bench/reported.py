# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Figures from the tests that start from a saved lab: reported cases, missing parts, and obstacles of a switchover."""

from __future__ import annotations

import json
import time
import typing as t

from labs import FRESH, play
from pytest_run import Tried, report, tried
from rounds import Bench, RoundFailed, Samples
from saved_lab import SavedLab

#: Situations from public bug reports and from first installations, which once failed. The marker `reported` names them.
CASES = {
    "ha-1": "after a failover, all hosts lose power, and the replaced primary boots first",
    "ha-2": "switchover while a logical consumer does not confirm",
    "ha-3": "switchover while a reader blocks replay on the candidate",
    "ha-4": "the candidate lacks the library of an extension",
    "ha-5": "unlogged tables across a switchover",
    "ha-6": "failover while the primary has no free connection slot",
    "ha-7": "the primary's health agent stands still for 2 s",
    "ha-8": "a client runs SET behind transaction pooling",
    "ha-9": "configure with valid but harmful settings",
    "ha-10": "the only observer and gateway is lost",
    "ha-11": "switchover while a long transaction is open",
    "ha-16": "switchover while the object store hangs",
    "restores-1": "restore_table of a table whose rows are in child tables",
    "restores-2": "a second restore to a later time",
    "restores-3": "a restore while the object store does not answer",
    "restores-4": "max_connections was higher between the backup and the target",
    "restores-5": "everything is lost but the object store and the inventory",
    "restores-6": "an index or a generated column depends on the database's time zone",
    "restores-7": "verify after a rotation of the repository's key",
    "restores-9": "an enum value was renamed after the target",
    "restores-11": "a superuser's table with views was dropped",
    "restores-12": "a partitioned table was dropped, whose partitions have keys and indexes",
    "restores-13": "a table was dropped and created twice",
    "restores-14": "a DELETE cascaded to other tables",
    "restores-22": "a file of root in the data directory",
    "first-hour-2": "site fails after it has changed hosts",
    "first-hour-3": "failover with two members and the defaults",
}
OBSTACLES = "tests/acceptance/test_reported_switchover.py::test_an_obstacle_leaves_a_primary"
#: For counts. A second lab would disturb a measurement of time.
TWO_LABS = ("--numprocesses=2", "--maxschedchunk=1")
#: Timeout in seconds for the tests of one figure.
TIMEOUT = 4 * 3600.0


def handled(found: t.Sequence[Tried]) -> set[str]:
    """Return the cases that have a test, and of which each test passed."""
    named = [(case, one.missed) for one in found for case in one.properties.get("reported", "").split()]
    return CASES.keys() & {case for case, _missed in named} - {case for case, missed in named if missed}


def cases_handled(bench: Bench) -> Samples:
    good = handled(run(bench, *TWO_LABS, "-m", "reported", "tests/unit", "tests/security", "tests/acceptance"))
    for case in sorted(CASES.keys() - good):
        print(f"  not handled: {case}: {CASES[case]}", flush=True)
    return {"reported_cases_handled": len(good)}


def cases(_bench: Bench) -> Samples:
    return {"reported_cases_handled": len(CASES)}


def cells_right(bench: Bench) -> Samples:
    found = run(bench, *TWO_LABS, "tests/acceptance/test_missing_parts.py")
    return {"missing_part_cells": sum(not one.missed for one in found)}


def cells(bench: Bench) -> Samples:
    """Return how many cells this round ran."""
    return {"missing_part_cells": len(json.loads((bench.folder / "tried.json").read_text(encoding="utf-8")))}


def longest_outage(bench: Bench) -> Samples:
    """:raises RoundFailed: a test ended before it had measured its outage."""
    found = run(bench, OBSTACLES)
    if unmeasured := [one.name for one in found if "outage_seconds" not in one.properties]:
        raise RoundFailed(f"no outage was measured by {', '.join(unmeasured)}")
    return {"switchover_obstacles_outage_seconds": max(float(one.properties["outage_seconds"]) for one in found)}


def run(bench: Bench, *arguments: str) -> list[Tried]:
    found = tried(report(*arguments, timeout=TIMEOUT))
    (bench.folder / "tried.json").write_text(json.dumps(found), encoding="utf-8")
    for one in found:
        print(f"  {one.name}: {one.missed or 'passed'}", flush=True)
    return found


def save_lab(_bench: Bench) -> None:
    SavedLab.of(FRESH).ensure()


def lab_from_copy(_bench: Bench) -> Samples:
    """The seconds from no lab until the playbook status has passed."""
    begin = time.monotonic()
    lab = SavedLab.of(FRESH).restore()
    play("status", str(lab.directory / "inventory.yml"), FRESH)
    seconds = time.monotonic() - begin
    SavedLab.of(FRESH).remove_lab()
    return {"lab_from_copy_seconds": seconds}

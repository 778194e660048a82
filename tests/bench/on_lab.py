# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Count advice and documented commands that worked on the lab. The tests in tests/acceptance run them."""

from __future__ import annotations

import os

import verdicts
from advice import all_advice
from printed_commands import in_lab
from pytest_run import TOP, Tried, report, tried
from rounds import Bench, Samples

ACCEPTANCE = TOP / "tests" / "acceptance"
#: Timeout in seconds for the tests of one figure.
TIMEOUT = 4 * 3600.0


def advice_followed(_bench: Bench) -> Samples:
    """Return how many different pieces of advice led to a healthy cluster in the newest run of each acceptance test.

    `make acceptance ONLY=advice` runs these tests. They take two hours.
    """
    rows = verdicts.of_checkout()
    followed = {place for row in rows if row["verdict"] == "passed" for place in row.get("advice", [])}
    return {"advice_followed": len(followed & advice_to_follow())}


def all_advised(_bench: Bench) -> Samples:
    return {"advice_followed": len(advice_to_follow())}


def advice_to_follow() -> set[str]:
    """Return the places of all advice about the state of a cluster that has a command."""
    return {one.place for one in all_advice() if one.kind == "state" and one.has_command}


def commands_worked(bench: Bench) -> Samples:
    return {"printed_commands_work": len(passed(bench, "test_printed_commands.py"))}


def all_commands(_bench: Bench) -> Samples:
    return {"printed_commands_work": len(in_lab("inventory.yml"))}


def passed(bench: Bench, files: str) -> list[Tried]:
    """Run the tests in these files of tests/acceptance. Returns those that passed."""
    os.environ["RESILIENCE_LAB"] = str(bench.lab.directory)
    found = tried(report("-m", "acceptance", *map(str, sorted(ACCEPTANCE.glob(files))), timeout=TIMEOUT))
    for one in found:
        if one.missed:
            print(f"  {one.name}: {one.missed}", flush=True)
    return [one for one in found if not one.missed]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the drills of all disasters in a separate lab on a slow machine (tests/load/slow_machine.py)."""

from __future__ import annotations

import sys

from rounds import TOP, Bench, RoundFailed, Samples
from series import Series

#: Name and addresses differ from those of every other lab.
NAME, SUBNET = "slow", "198.19.16.0/20"


def passed(bench: Bench) -> Samples:
    """Return how many of the drills passed. On a busy machine, the other work gets half of the cores for itself.

    :raises RoundFailed: the machine was not slow enough, or the series ended without a summary.
    """
    report = bench.folder / "slow" / "load.json"
    report.unlink(missing_ok=True)
    load = [sys.executable, str(TOP / "tests/load/slow_machine.py"), "--lab", NAME, "--report", str(report)]
    series = Series(report.parent, {"lab_name": NAME, "lab_subnet": SUBNET})
    with series.on_new_lab():
        verdicts = series.run("disasters", within=[*load, *(["--whole-cores"] if bench.busy else []), "--"])
    if not report.exists():
        raise RoundFailed("the drills did not run on a slow machine; the reason is above")
    return {"drill_series_slow": float(sum(verdict == "passed" for verdict in verdicts.values()))}

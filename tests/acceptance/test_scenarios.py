# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Molecule scenarios with their own labs: Patroni, and on Debian 12 the tests that CI only runs on Debian 13."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

TOP = Path(__file__).resolve().parents[2]
MINUTES = 60
#: The steps of the scenario bookworm that `make test` leaves out.
NOT_IN_CI = {
    "RESILIENCE_SECOND_RUN": "idempotence",
    "RESILIENCE_LONG_DRILL": "side_effect ../drills/primary_host_lost.yml",
    "RESILIENCE_DRILLED": "primary_host_lost",
}


@pytest.mark.parametrize(("scenario", "tests"), [("patroni", ""), ("bookworm", "one_release")])
def test_the_molecule_scenario_passes(scenario: str, tests: str) -> None:
    # Settings of this test run do not apply to the scenario, for example the file for verdicts.
    clean = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "PYTEST", "RESILIENCE"))}
    command = ["make", "lab-test", f"SCENARIOS={scenario}"]
    environment = {**clean, **NOT_IN_CI, "RESILIENCE_LAB_TESTS": tests}
    subprocess.run(command, cwd=TOP, env=environment, stdin=subprocess.DEVNULL, timeout=MINUTES * 60, check=True)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Molecule scenarios with their own labs: a cluster in use, Patroni, and Debian 12."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

TOP = Path(__file__).resolve().parents[2]
MINUTES = 180


@pytest.mark.parametrize("scenario", ["default", "patroni", "bookworm"])
def test_the_molecule_scenario_passes(scenario: str) -> None:
    # Settings of this test run do not apply to the scenario, for example the file for verdicts.
    clean = {name: value for name, value in os.environ.items() if not name.startswith(("MAKE", "PYTEST", "RESILIENCE"))}
    command = ["make", "lab-test", f"SCENARIOS={scenario}"]
    subprocess.run(command, cwd=TOP, env=clean, stdin=subprocess.DEVNULL, timeout=MINUTES * 60, check=True)

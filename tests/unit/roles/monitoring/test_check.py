# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role waits until Prometheus has scraped every target, not only the first one."""

from __future__ import annotations

from pathlib import Path

import pytest
from simulation import Simulation


@pytest.mark.parametrize(("health", "ended"), [("up up", True), ("up unknown", False), ("up down", False), ("", False)])
def test_the_check_waits_for_every_target(tmp_path: Path, health: str, ended: bool) -> None:
    """After its start, Prometheus needs a whole interval until it has scraped every target."""
    targets = [{"health": one, "labels": {"instance": "pg-a1"}} for one in health.split()]
    hosts = Simulation(tmp_path, {"uri": {"json": {"data": {"activeTargets": targets}}}})
    run = hosts.role("monitoring", "check.yml", on="observer")
    assert (run.passed, len(run.asked("uri")) > 1) == (ended, not ended), run.said

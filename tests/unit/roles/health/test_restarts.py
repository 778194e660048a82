# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An agent restarts when its units change."""

from __future__ import annotations

from pathlib import Path

from simulation import Simulation


def test_the_socket_restarts_before_the_service(tmp_path: Path) -> None:
    run = Simulation(tmp_path, {"files": {"changed": True}}).role("health", "configure.yml", on="pg-a1")
    assert run.passed, run.said
    assert run.given("units state=restarted", "names") == [["resilience-health.socket"], ["resilience-health.service"]]

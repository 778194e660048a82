# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that the soak has shown. docs/soak.md lists them."""

from __future__ import annotations

from pathlib import Path

from lab_hosts import Lab

SECONDS = 300
STREAMING = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"


def test_standbys_get_past_the_first_member_while_it_hangs(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    moved = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-a2")
    assert moved.rc == 0, moved.said
    with lab.frozen("pg-a1"):
        lab.said("pg-b1", "systemctl restart 'postgresql@*'")
        rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
        assert ["pg-b1"] in lab.sql("pg-a2", STREAMING), rejoined.said
        moved = lab.play("switchover", tmp_path, seconds=SECONDS, candidate="pg-b1")
        assert moved.rc == 0, moved.said
        assert ["pg-a2"] in lab.sql("pg-b1", STREAMING)

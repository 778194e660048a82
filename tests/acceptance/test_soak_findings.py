# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that the soak has shown. docs/soak.md lists them."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from lab_hosts import Lab

SECONDS = 300
STREAMING = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
HOSTS = "SELECT split_part(current_setting('primary_conninfo'), ' ', 1)"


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
    rejoined = lab.play("rejoin", tmp_path, seconds=SECONDS)
    assert rejoined.rc == 0, rejoined.said
    assert len({tuple(lab.sql(member, HOSTS)[0]) for member in lab.members}) == 1, "an order of hosts was not restored"


@pytest.mark.parametrize("segments", [3, 40], ids=["the standby has them", "the standby has removed some"])
def test_a_failover_archives_the_last_segments_of_the_old_primary_or_names_the_gap(
    fresh_lab: Lab, tmp_path: Path, segments: int
) -> None:
    lab, old = fresh_lab, fresh_lab.primary
    lab.said(old, "pkill -STOP -f '^postgres: .*archiver'")
    for _one in range(segments):
        lab.sql(old, "SELECT pg_logical_emit_message(true, 'test', ''); SELECT pg_switch_wal()")
    subprocess.run(lab.podman(old, "kill"), check=True, capture_output=True)
    moved = lab.play("failover", tmp_path, seconds=SECONDS)
    assert (moved.rc == 0) == (segments == 3), moved.said
    status = lab.play("status", tmp_path, confirm=None)
    assert ("WAL segments are missing" in status.said) == (segments == 40), status.said
    assert ("has a gap in its WAL" in moved.said) == (segments == 40), moved.said


def test_a_failover_does_not_pass_with_a_repository_that_has_no_backup(fresh_lab: Lab, tmp_path: Path) -> None:
    lab = fresh_lab
    lab.said("repo-a", "rm -r /var/lib/pgbackrest/archive/lab /var/lib/pgbackrest/backup/lab")
    lab.said("repo-a", "cd / && runuser -u postgres -- pgbackrest --stanza=lab stanza-create")
    subprocess.run(lab.podman(lab.primary, "kill"), check=True, capture_output=True)
    moved = lab.play("failover", tmp_path, seconds=SECONDS)
    assert moved.rc != 0, moved.said
    assert "(verdict unknown): repository 1" in moved.said, moved.said

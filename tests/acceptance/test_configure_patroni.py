# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""With Patroni, a change of the settings in etcd stays if it is good, and is undone if a check fails."""

from __future__ import annotations

from pathlib import Path

from configuring import REJECTS_APPLICATION, SHARED, application_login, configurations, configure, outcomes
from lab_hosts import Lab, eventually


def test_a_failed_check_also_restores_the_settings_in_etcd(patroni_lab: Lab, tmp_path: Path) -> None:
    lab = patroni_lab
    before = configurations(lab)
    change = {"postgresql_max_connections": 210, "postgresql_hba_entries": [REJECTS_APPLICATION]}
    with application_login(lab) as login:
        played = configure(lab, tmp_path, resilience_client_login=login, **change)
    assert "pg_hba.conf rejects" in played.said, played.said[-3000:]
    assert outcomes(tmp_path) == [("failed", 0)]
    assert configurations(lab) == before
    used = "SELECT setting, pending_restart FROM pg_settings WHERE name = 'max_connections'"
    assert eventually(lambda: all(lab.sql(name, used) == [["200", "f"]] for name in lab.members), seconds=60)
    undone = lab.said(lab.standbys[0], "journalctl --unit resilience-configuration --since=-15min")
    assert "Patroni's dynamic configuration" in undone


def test_a_good_change_stays_and_members_restart_while_clients_write(patroni_lab: Lab, tmp_path: Path) -> None:
    lab, primary = patroni_lab, patroni_lab.primary
    more = int(lab.value(primary, "SHOW max_connections")) + 10
    change = {"postgresql_max_connections": more, "postgresql_settings": {"work_mem": "9MB"}}
    played = configure(lab, tmp_path, postgresql_restart_allowed=True, **change)
    assert played.rc == 0, played.said[-3000:]
    assert outcomes(tmp_path) == [("passed", 0)] * 2
    assert lab.primary != primary
    assert f"max_connections: {more}" in lab.said(primary, SHARED)
    assert {lab.value(name, "SHOW max_connections") for name in lab.members} == {str(more)}
    assert {lab.value(name, "SHOW work_mem") for name in lab.members} == {"9MB"}

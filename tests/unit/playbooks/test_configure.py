# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""configure checks all hosts before it changes one, changes them in a safe order, and says which keep the change."""

from __future__ import annotations

import re
import typing as t
from base64 import b64encode
from pathlib import Path

import pytest
from simulation import MEMBERS, Run, Simulation

ERROR = {"failed": True, "msg": "found an error in the new content"}
OBSERVER = b"""{"gateway": {"host": "observer", "port": 1, "database": "", "sslmode": ""}, "members": [],
                "probe_user": "", "pgpass": "", "ca": ""}"""
STEP = {"does": "max_connections decreases", "playbook": "configure", "variables": {"postgresql_restart_allowed": True}}


def hosts_of(folder: Path, differing: t.Sequence[str], answers: dict[str, t.Any] | None = None) -> Simulation:
    # Roles do not run here, so the task before them reports what their modules would.
    new = {f"validate_argument_spec @{host}": {"ansible_facts": {"resilience_differs": True}} for host in differing}
    usual = {
        "validate_argument_spec": {}, "configuration state=listed": {"unexpected": []},
        "configuration": {"changed_files": ["a.conf"]}, "slurp": {"content": b64encode(OBSERVER).decode()},
        "recovery_objectives_info": {"failed": True, "msg": "the simulation ends here"},
    }  # fmt: skip
    return Simulation(folder, {**(answers or {}), **new, **usual})


def configured(hosts: Simulation, *options: str, **planned: t.Any) -> Run:
    plan = {"now": [], "falling": [], "switches": False, "steps": [], "primary": "pg-a1", **planned}
    return hosts.playbook("configure", *options, postgresql_restart_plan=plan)


def test_standbys_change_first_and_hosts_without_a_change_are_left_out(tmp_path: Path) -> None:
    # pg-a2 waits since an earlier run, and has no new file.
    run = configured(hosts_of(tmp_path, ["pg-b1", "pg-a1"]), now=["pg-a2", "pg-b1"], switches=True)
    assert run.hosts("configuration state=armed") == ["pg-a2", "pg-b1", "pg-a1"], run.said
    assert run.hosts("configuration state=restarted") == ["pg-a2", "pg-b1"]
    assert set(run.hosts("configuration state=confirmed")) == set(MEMBERS)


def test_the_primary_changes_first_if_a_setting_decreases(tmp_path: Path) -> None:
    run = configured(hosts_of(tmp_path, MEMBERS), now=MEMBERS, falling=["max_connections"])
    assert run.hosts("configuration state=restarted") == MEMBERS, run.said


def test_nothing_changes_if_the_primary_may_not_restart_first(tmp_path: Path) -> None:
    run = configured(hosts_of(tmp_path, MEMBERS), falling=["max_connections"], steps=[STEP])
    assert "max_connections decreases" in run.said and not run.asked("configuration state=armed"), run.said


def test_nothing_changes_if_one_host_has_an_error(tmp_path: Path) -> None:
    run = configured(hosts_of(tmp_path, ["pg-a2"], {"validate_argument_spec @pg-a1": ERROR}))
    assert ERROR["msg"] in run.said and not run.asked("configuration state=armed"), run.said


def test_a_scheduled_check_reports_hosts_that_differ_and_changes_none(tmp_path: Path) -> None:
    tuned = {"configuration @pg-b1 state=listed": {"unexpected": ["fsync"]}, "validate_argument_spec @pg-a1": ERROR}
    hosts = hosts_of(tmp_path, ["pg-a2"], tuned)
    hosts.away = ["repo-a"]
    hosts.hosts = {name: {"resilience_monitoring": True} for name in (*MEMBERS, "repo-a", "observer")}
    run = configured(hosts, "--check", "-e", "resilience_configure_report=true")
    metrics = "".join(files[0]["content"] for files in run.given("files .prom", "files"))
    differs = dict(re.findall(r'^resilience_configuration_differs{host="(.+)"} (\d)$', metrics, re.MULTILINE))
    assert differs == {"pg-a1": "1", "pg-a2": "1", "pg-b1": "1", "repo-a": "1", "observer": "0"}, run.said
    assert re.search(r"^resilience_configuration_checked_timestamp_seconds \d{10}\n\Z", metrics, re.MULTILINE)
    assert not run.passed and not run.asked("configuration state=armed")


@pytest.mark.parametrize(
    ("state", "reason"),
    [("checked deadline", "The hosts have their old configuration, because the change failed on pg-b1: too late"),
     ("confirmed", "The new configuration stays on pg-a2, but pg-b1 did not confirm it")],
)  # fmt: skip
def test_the_evidence_names_the_hosts_that_keep_a_change(tmp_path: Path, state: str, reason: str) -> None:
    late = {f"configuration @pg-b1 state={state}": {"failed": True, "msg": "too late"}}
    run = configured(hosts_of(tmp_path, MEMBERS[1:], late))
    found = [check for checks in run.given("recovery_objectives_info", "checks") for check in checks]
    assert found and all(check["verdict"] == "failed" and reason in check["reason"] for check in found), run.said


def test_another_member_restores_the_settings_if_the_one_that_changed_them_is_lost(tmp_path: Path) -> None:
    changes = {"pg-a1": {"changed": True, "previous": {"ttl": 30}}, "pg-a2": {"changed": False, "previous": {}}}
    hosts = Simulation(tmp_path, hosts={name: {"__patroni_shared_change": one} for name, one in changes.items()})
    trial = {"refused": ["pg-a1 does not answer"], "lost": ["pg-a1"], "checks": dict.fromkeys(MEMBERS)}
    run = hosts.tasks("tasks/configure/keep_or_undo.yml", on="pg-a2,pg-b1", configure_roles=["patroni"], trial=trial)
    assert run.hosts("patroni") == ["pg-a2"], run.said
    assert run.given("patroni", "config") == [{"ttl": 30, "fraiseql_resilience_trial": None}]


def test_the_other_hosts_undo_a_change_that_loses_a_host(tmp_path: Path) -> None:
    hosts = hosts_of(tmp_path, MEMBERS)
    hosts.away = ["pg-b1 state=armed"]
    run = configured(hosts)
    assert run.hosts("configuration state=armed") == ["pg-a2", "pg-b1"], run.said
    assert "pg-a2" in run.hosts("configuration state=returned") and not run.asked("configuration state=confirmed")

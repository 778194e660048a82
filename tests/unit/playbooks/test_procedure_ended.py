# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the last plays of a runbook's procedure after a run in which some hosts failed."""

from __future__ import annotations

import json
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

MEMBERS = ("pg-a1", "pg-a2")


def procedure(folder: Path, task: dict[str, t.Any], **ends: t.Any) -> tuple[int, dict[str, t.Any]]:
    """Run a procedure in which the members do this one task. Returns the result, and the report of the evidence."""
    groups = {"members": MEMBERS, "observers": ("observer",)}
    inventory = {
        "all": {
            "vars": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable},
            "children": {
                "orders": {"hosts": {host: {} for host in (*MEMBERS, "observer")}},
                **{name: {"hosts": {host: {} for host in hosts}} for name, hosts in groups.items()},
            },
        }
    }  # fmt: skip
    begin = {
        "ansible.builtin.include_tasks": str(catalogue.TOP / "playbooks" / "tasks/common/authorize.yml"),
        "vars": {"operation": "respond", "runbook": "agent_down"},
    }
    plays = [
        {"hosts": "localhost", "gather_facts": False, "tasks": [begin]},
        {"hosts": "orders:&members", "gather_facts": False, "tasks": [task]},
        {"import_playbook": str(catalogue.RUNBOOKS / "end.yml"), "vars": {"runbook": "agent_down", **ends}},
    ]
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (folder / "procedure.yml").write_text(yaml.safe_dump(plays, sort_keys=False))
    ended = played(folder, "procedure.yml", "-e", "resilience_cluster=orders", "-e", "resilience_confirm=orders")
    [report] = (folder / "evidence").glob("*/report.json")
    return ended.returncode, json.loads(report.read_text())


def test_a_procedure_succeeds_if_all_hosts_succeeded(tmp_path: Path) -> None:
    rc, report = procedure(
        tmp_path, {"ansible.builtin.assert": {"that": "true"}}, left_untested=["Clients of gateway b"]
    )
    assert (rc, [check["verdict"] for check in report["checks"]]) == (0, ["passed"])
    assert report["not_tested"][1] == "Clients of gateway b"
    assert report["not_tested"][0].startswith("Whether clients are served")


@pytest.mark.parametrize(
    "task",
    [
        {"ansible.builtin.assert": {"that": "inventory_hostname != 'pg-a2'"}},
        {"ansible.builtin.set_fact": {"reached": {"unreachable": True}}, "when": "inventory_hostname == 'pg-a2'"},
    ],
    ids=["failed", "skipped by a rejoin"],
)
def test_a_procedure_fails_if_a_host_is_missing(tmp_path: Path, task: dict[str, t.Any]) -> None:
    rc, report = procedure(tmp_path, task)
    [check] = report["checks"]
    assert rc != 0
    assert (check["verdict"], check["reason"]) == ("failed", "it did not end, or not well, on pg-a2")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the playbooks fleet_status and fleet_verify."""

from __future__ import annotations

import json
import os
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played
from real_fleet import real_fleet, write_inventory

STATUS, VERIFY = "fraiseql.resilience.fleet_status", "fraiseql.resilience.fleet_verify"
UNREACHABLE = {"ansible_connection": "ssh", "ansible_ssh_common_args": "-o ProxyCommand=false"}


def inventory(folder: Path, **clusters: dict[str, t.Any]) -> None:
    """Write an inventory with these clusters and their variables."""
    functions = {"members": "db", "observers": "watch", "repositories": "watch"}
    groups = {group: {"hosts": {f"{name}-{host}": {} for name in clusters}} for group, host in functions.items()}
    for name, own in clusters.items():
        groups[name] = {
            "hosts": {f"{name}-db": {}, f"{name}-watch": {}},
            "vars": {"resilience_cluster": name, "resilience_region": "a", **own},
        }
    (folder / "inventory.yml").write_text(yaml.safe_dump(groups))


def entries(folder: Path, operation: str) -> dict[str, t.Any]:
    summary = json.loads((folder / "evidence" / f"fleet-{operation}.json").read_text())
    return {one["cluster"]: one for one in summary["clusters"]}


@pytest.mark.slow
def test_each_cluster_that_was_not_read_is_unknown_with_its_own_reason(tmp_path: Path) -> None:
    broken = {**UNREACHABLE, "resilience_verification_days": "a week"}
    inventory(tmp_path, away=UNREACHABLE, broken=broken, excluded={}, other={"resilience_members_group": "{{ 1 / 0 }}"})
    ended = played(
        tmp_path, STATUS, "-e", "resilience_clusters=a*,broken,excluded,other,<typo>", "-l", "localhost,away,broken"
    )
    assert ended.returncode == 2, ended.stdout + ended.stderr
    found = entries(tmp_path, "status")
    reasons = {
        "<typo>": "has no group", "away": "away-watch: ", "broken": "verification_days", "excluded": "--limit",
        "other": "division by zero",
    }  # fmt: skip
    assert {name: one["verdict"] for name, one in found.items()} == dict.fromkeys(reasons, "unknown")
    for name, reason in reasons.items():
        assert reason in str(found[name]["findings"])
    assert found["away"]["next_command"].endswith("fraiseql.resilience.detect -e resilience_cluster=away")
    assert "&lt;typo&gt;" in (tmp_path / "evidence" / "fleet-status.html").read_text()


@pytest.mark.slow
def test_one_name_for_all_clusters_is_refused(tmp_path: Path) -> None:
    inventory(tmp_path, orders=UNREACHABLE)
    ended = played(tmp_path, STATUS, "-e", "resilience_cluster=orders")
    assert ended.returncode == 2
    assert f"{STATUS} -e resilience_clusters=orders" in ended.stdout


@pytest.mark.slow
def test_verify_continues_after_an_unreachable_cluster(tmp_path: Path) -> None:
    inventory(tmp_path, bills=UNREACHABLE, orders=UNREACHABLE)
    ended = played(tmp_path, VERIFY, "-e", '{"resilience_fleet_parallel": 1, "resilience_clusters": ""}')
    assert ended.returncode == 2, ended.stdout + ended.stderr
    found = entries(tmp_path, "verify")
    assert list(found) == ["bills", "orders"]
    for name, one in found.items():
        assert one["verdict"] == "unknown"
        assert one["findings"][0]["reason"].startswith(f"{name}-watch: ")
        assert "ssh" in one["findings"][0]["reason"]
        assert {"fraiseql.resilience.verify", f"resilience_cluster={name}"} <= set(one["next_command"].split())


@pytest.mark.acceptance
@pytest.mark.parametrize(("operation", "reason"), [("status", "Timed out after 2"), ("verify", "within 2 s")])
def test_a_frozen_host_does_not_hold_up_the_summary(tmp_path: Path, operation: str, reason: str) -> None:
    frozen = tmp_path / "python"
    frozen.write_text(f"#!/bin/sh\nexec tail --pid={os.getpid()} --follow /dev/null\n")
    frozen.chmod(0o755)
    inventory(tmp_path, orders={"ansible_connection": "local", "ansible_python_interpreter": str(frozen)})
    limits = "resilience_fleet_task_timeout=2 resilience_fleet_verify_timeout=2 resilience_evidence_copies_timeout=2"
    played(tmp_path, f"fraiseql.resilience.fleet_{operation}", "-e", limits)
    found = entries(tmp_path, operation)["orders"]
    assert found["verdict"] == "unknown"
    assert reason in str(found["findings"])


@pytest.mark.acceptance
def test_the_fleet_judges_real_clusters_as_status_does(tmp_path: Path) -> None:
    with real_fleet(3) as clusters:
        clusters[1].stop("b")
        clusters[2].cut_off("observer")
        write_inventory(tmp_path / "inventory.yml", clusters)
        assert played(tmp_path, STATUS, "-e", "resilience_clusters=db000", "--check").returncode == 0
        assert not (tmp_path / "evidence").exists()
        assert played(tmp_path, STATUS).returncode == 2
        found = entries(tmp_path, "status")
        assert [one["verdict"] for one in found.values()] == ["unknown", "failed", "passed"]
        for name, one in found.items():
            given = f"resilience_cluster={name} resilience_status_file={name}.json"
            played(tmp_path, "fraiseql.resilience.status", "-e", given)
            alone = json.loads((tmp_path / f"{name}.json").read_text())
            wrong = [c for c in alone["checks"] if c["verdict"] != "passed" and c["name"] not in alone["unproven"]]
            assert one["verdict"] == alone["verdict"]
            assert [finding for finding in one["findings"] if finding["name"] != "error"] == wrong

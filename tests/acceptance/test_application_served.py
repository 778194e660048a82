# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's application, as its users see it through the gateway: in drills, and while its feature flags change."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest
import yaml
from lab_hosts import TOP, Lab

SECONDS = 1200


def report(evidence: Path) -> dict[str, t.Any]:
    return dict(json.loads(max(evidence.glob("*-lab/report.json")).read_text(encoding="utf-8")))


def rates(lab: Lab) -> set[float]:
    """Return the exchange rates that users get. The gateway takes the hosts in turn."""
    ask = ("curl --silent --json %s http://observer:8080/graphql", json.dumps({"query": "{ rate }"}))
    return {json.loads(lab.said("observer", *ask))["data"]["rate"] for _once in range(4)}


@pytest.mark.parametrize(("scenario", "felt"), [("application_crashed", False), ("dependency_lost", True)])
def test_the_drill_passes_and_shows_what_users_felt(
    application_lab: Lab, tmp_path: Path, scenario: str, felt: bool
) -> None:
    played = application_lab.play("drill", tmp_path, seconds=SECONDS, scenario=scenario)
    assert played.rc == 0, played.said
    [users] = report(tmp_path)["api"]
    # One request may be on its way when a host stops.
    assert users["answered_at_end"] and (users["failed_requests"] > 1) == felt, users


def test_a_flag_stays_only_if_the_application_uses_it(application_lab: Lab, tmp_path: Path) -> None:
    lab, path = application_lab, tmp_path / "flags.json"
    [flag] = json.loads((TOP / "roles/lab/files/application/flags.json").read_text(encoding="utf-8"))["flags"].values()
    options = ("-e", json.dumps({"application_flags": str(path), "application_ready_seconds": 10}))

    def processes() -> list[str]:
        return [lab.said(host, "systemctl show --property=MainPID orders") for host in lab.group("applications")]

    before, off = processes(), {"live_rate": {**flag, "defaultVariant": "off"}}
    path.write_text(json.dumps({"flags": {**off, "unread": flag}}), encoding="utf-8")
    played = lab.play("configure", tmp_path, *options, seconds=SECONDS)
    assert played.rc != 0 and "flag unread is without a value in the service" in played.said, played.said
    assert rates(lab) == {1.25}

    # This flag is for the time in which the external service is lost.
    path.write_text(json.dumps({"flags": off}), encoding="utf-8")
    lab.said("observer", "systemctl stop rates")
    try:
        played = lab.play("configure", tmp_path, *options, seconds=SECONDS)
        assert played.rc == 0, played.said
        assert rates(lab) == {1.0}
    finally:
        lab.said("observer", "systemctl start rates")
    assert processes() == before
    assert "application_flags" in report(tmp_path)["details"]["inventory_origin"]["extra_variables"]


def test_the_application_gets_a_new_password_while_users_are_served(application_lab: Lab, tmp_path: Path) -> None:
    lab = application_lab
    groups = yaml.safe_load((lab.directory / "inventory.yml").read_text(encoding="utf-8"))["all"]["children"]
    environment = groups["applications"]["vars"]["application_environment"]
    environment["DATABASE_URL"] = "postgresql://orders_b:second-of-orders@" + environment["DATABASE_URL"].split("@")[1]
    user = {"name": "orders", "password": "second-of-orders", "password_generation": 2}
    given = json.dumps({"gateway_users": [user], "application_environment": environment})
    played = lab.play("rotate_passwords", tmp_path, "-e", given, seconds=SECONDS)
    assert played.rc == 0, played.said
    assert lab.value(lab.primary, "SELECT rolcanlogin FROM pg_roles WHERE rolname = 'orders'") == "f"
    [users] = report(tmp_path)["api"]
    # One request may be on its way when each of the two hosts restarts.
    assert users["answered_at_end"] and users["failed_requests"] <= 2, users

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operation does not go on without a host that it needs. Decision 0009 says why Ansible would."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
import yaml
from simulation import PLAYBOOKS, Simulation

#: Their next plays find the lost host, and say what to do. Each has a test with its playbook.
CHECKED_LATER = {
    "Prepare new hosts for the restore",
    "Stop PostgreSQL on every member",
    "Remove old data that an earlier restore kept on the members",
    "Change the configuration of one host after the other",
}


def stopping_plays() -> dict[str, dict[str, t.Any]]:
    """Return each combination of keywords that shall end a run, under the name of one play that has it."""
    found = {}
    for path in sorted(PLAYBOOKS.rglob("*.yml")):
        plays = [] if "tasks" in path.parts else yaml.safe_load(path.read_text(encoding="utf-8"))
        for play in plays if isinstance(plays, list) else []:
            keywords = {key: play[key] for key in ("any_errors_fatal", "max_fail_percentage", "serial") if key in play}
            if keywords and play["name"] not in CHECKED_LATER and keywords not in found.values():
                found[play["name"]] = keywords
    return found


@pytest.mark.parametrize("play", stopping_plays())
@pytest.mark.parametrize("fault", ["unreachable", "fails", "fails after another host was lost"])
def test_a_play_that_needs_all_its_hosts_ends_the_run(tmp_path: Path, play: str, fault: str) -> None:
    away = {"unreachable": ["pg-a2 first"], "fails": []}.get(fault, ["pg-a1 earlier"])
    hosts = Simulation(tmp_path, {"command @pg-a2 first": {"failed": True}}, away=away)

    def step(on: str, *commands: str) -> dict[str, t.Any]:
        return {"hosts": on, "gather_facts": False, "tasks": [{"ansible.builtin.command": one} for one in commands]}

    run = hosts.plays(
        step("members", "earlier"), step("members", "first", "second") | stopping_plays()[play], step("all", "later")
    )
    assert "pg-a2" in run.hosts("command first"), run.said
    assert not run.passed and "pg-b1" not in run.hosts("command second") and not run.asked("command later")


def test_a_host_that_misses_the_new_passwords_keeps_the_earlier_ones_valid(tmp_path: Path) -> None:
    """The playbook site goes on without such a host."""
    hosts = Simulation(tmp_path, away=["pg-b1 site"])
    rotation = yaml.safe_load((PLAYBOOKS / "rotate_passwords.yml").read_text(encoding="utf-8"))
    after_site = [play for play in rotation if "password" in play["name"]][-3:]
    site = {"hosts": "orders", "gather_facts": False, "tasks": [{"ansible.builtin.command": "site"}]}
    run = hosts.plays(site, *after_site, options=["-e", "resilience_cluster=orders"])
    assert "may be missing on pg-b1" in run.said, run.said
    assert [call["module"] for call in run.calls if call["module"] != "command"] == ["require"]


def test_an_undo_that_loses_a_member_signs_nothing(tmp_path: Path) -> None:
    hosts = Simulation(tmp_path, {"adoption": {"changed": True}}, away=["pg-b1 state=forgotten"])
    run = hosts.playbook("adoption_undo")
    assert "pg-a1" in run.hosts("adoption state=forgotten"), run.said
    assert not run.passed and not run.asked("evidence state=sealed") and not run.asked("owned_files")


def test_kept_data_on_a_lost_member_do_not_count_as_removed(tmp_path: Path) -> None:
    hosts = Simulation(tmp_path, {"pgbackrest_restore": {"removed": ["old"]}}, away=["pg-b1 state=committed"])
    run = hosts.playbook("restore_commit")
    [report] = run.given("evidence state=sealed", "report")
    assert not run.passed and report["checks"][0]["verdict"] == "unknown", report

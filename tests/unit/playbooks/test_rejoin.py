# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A rejoin completes what a killed run has left, and says which members did not rejoin."""

from __future__ import annotations

from pathlib import Path

import pytest
from simulation import MEMBERS, Simulation, cluster

INCOMPLETE, DESCRIPTOR = "/var/lib/fraiseql-resilience/incomplete", "/etc/fraiseql-resilience/member.json"
DOWN = {"standing": "refused", "receiving_from": None}
SET_UP = {"shell_info descriptor": {"stdout": "descriptor"}}
STARTED = {"rejoin": {"method": "start", "reason": "it was stopped"}}


def test_a_host_is_new_until_its_setup_is_complete(tmp_path: Path) -> None:
    """The descriptor does not show this, because it is one of the first files on a host."""
    hosts = Simulation(tmp_path, real=["shell_info"])
    for host, files in {"pg-a1": [DESCRIPTOR], "pg-a2": [DESCRIPTOR, INCOMPLETE], "pg-b1": [INCOMPLETE]}.items():
        for file in files:
            hosts.write(host, file)
    run = hosts.tasks("tasks/new_host/detect_new_host.yml", on="members:repo-a")
    new = {call["host"]: call["arguments"]["new_host"] for call in run.asked("set_fact new_host")}
    assert new == {"pg-a1": False, "pg-a2": True, "pg-b1": True, "repo-a": True}, run.said


def test_a_member_that_streams_but_is_incomplete_rejoins_although_another_is_unreachable(tmp_path: Path) -> None:
    hosts = Simulation(tmp_path, SET_UP | STARTED, real=["shell_info demotion.json"], away=["pg-b1"])
    for host in MEMBERS:
        hosts.write(host, INCOMPLETE)
    run = hosts.playbook("rejoin", "--check")
    assert run.hosts("rejoin") == ["pg-a2"], run.said


def test_it_stops_if_it_cannot_check_whether_a_host_is_complete(tmp_path: Path) -> None:
    run = Simulation(tmp_path, {"shell_info demotion.json": {"failed": True, "msg": "no shell"}}).playbook("rejoin")
    assert not run.passed and "no shell" in run.said and not run.asked("evidence state=sealed"), run.said


def test_new_members_are_restored_and_members_with_data_are_started(tmp_path: Path) -> None:
    cases = {"stopped": (False, "start"), "empty": (False, "build"), "new": (True, "build"), "half": (True, "restore")}
    hosts = Simulation(
        tmp_path, {f"rejoin @{name}": {"method": method} for name, (_new, method) in cases.items()},
        groups={"members": ["pg-a1", *cases]},
        hosts={name: {"new_host": new, "resilience_region": "a"} for name, (new, _method) in cases.items()},
    )  # fmt: skip
    known = {"observer": "observer", "cluster": cluster(), "setup_marks": {"stdout_lines": []}}
    run = hosts.tasks("tasks/engine_manual/rejoin_member.yml", on=",".join(cases), **known)
    assert run.passed, run.said
    assert set(run.hosts("demotion state=standby")) == {"stopped", "half"}
    assert set(run.hosts("include_role resilience.replication")) == {"empty", "new", "half"}


@pytest.mark.parametrize("down", [["pg-b1"], ["pg-a2", "pg-b1"]])
def test_it_ends_with_the_names_of_hosts_that_are_off(tmp_path: Path, down: list[str]) -> None:
    """If a play reached no host at all, Ansible would end the run before this error."""
    answers = {"cluster_info": cluster(dict.fromkeys(down, DOWN)), **SET_UP, **STARTED}
    run = Simulation(tmp_path, answers, away=["pg-b1"]).playbook("rejoin")
    assert not run.passed and "pg-b1 did not rejoin, because Ansible cannot reach its host" in run.said, run.said
    assert run.hosts("rejoin") == down[:-1]
    assert run.given("cluster_info", "without") == [["pg-b1"]]


def test_it_ends_with_the_advice_of_the_member_that_failed(tmp_path: Path) -> None:
    """Otherwise, the last error would advise the playbook rejoin, which would fail in the same way again."""
    damaged = {"failed": True, "msg": "it is damaged", "next_playbook": "rejoin", "next_shell": "mv a b"}
    seen = cluster(dict.fromkeys(["pg-a2", "pg-b1"], DOWN))
    run = Simulation(tmp_path, {"cluster_info": seen, "rejoin @pg-b1": damaged, **SET_UP, **STARTED}).playbook("rejoin")
    _before, error, advice = run.said.partition("pg-b1 did not rejoin: it is damaged")
    assert not run.passed and error and "mv a b" in advice, run.said

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How the action detection_info reads the inventory, and combines several observations to a result."""

from __future__ import annotations

import shlex
import shutil
import threading
import time
import typing as t
from pathlib import Path
from types import SimpleNamespace

import pytest
from described import described
from sample_cluster import KINDS, Lab, Standing

from ansible_collections.fraiseql.resilience.plugins.action import detection_info as action
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandTimedOut,
    InputError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import Finding, Status
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import detection_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fencing import Agent
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.observed import Inventory
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

Result = dict[str, t.Any]

GIVEN: Result = {
    "within": 0.0, "deadline": 2.0, "severity": None, "severity_reason": "", "budget_burn": None,
    "descriptor": "/observer.json",
}  # fmt: skip
GROUPS = {
    "etcd": [],
    "members": ["pg-a1", "pg-a2", "pg-b1"],
    "gateways": ["observer"],
    "observers": ["observer"],
    "repositories": ["repo-a"],
    "applications": ["app-a", "app-b"],
}


def inventory(**variables: Result) -> Inventory:
    """``variables``: by host name with underscores, the host's variables."""
    hosts = {host: variables.get(host.replace("-", "_"), {}) for host in KINDS}
    return Inventory(described(hosts, **GROUPS), "observer")


# The inventory --------------------------------------------------------------------------------------------------------


def test_each_host_of_the_cluster_is_asked_at_its_address() -> None:
    found = inventory(
        pg_a1={"resilience_address": "198.18.1.11", "health_port": 8010, "ansible_port": 2222},
        pg_b1={"resilience_address": "fd00::1"},
    )
    assert found.kinds == KINDS
    places = found.places()
    assert places["agents"] == {
        "pg-a1": "http://198.18.1.11:8010", "pg-a2": "http://pg-a2:8008", "pg-b1": "http://[fd00::1]:8008",
        "observer": "http://observer:8008", "app-a": "http://app-a:8008", "app-b": "http://app-b:8008",
    }  # fmt: skip
    assert places["hosts"] == {
        "pg-a1": ["198.18.1.11", 2222], "pg-a2": ["pg-a2", 22], "pg-b1": ["fd00::1", 22], "observer": ["observer", 22],
        "repo-a": ["repo-a", 22], "app-a": ["app-a", 22], "app-b": ["app-b", 22],
    }  # fmt: skip
    assert places["alerts"] is None


def test_the_observers_ssh_settings_override_those_of_the_control_node() -> None:
    behind_nat = {"ansible_host": "203.0.113.7", "ansible_port": 10022, "resilience_address": "10.0.0.11"}
    found = inventory(
        pg_a1=behind_nat,
        pg_a2={**behind_nat, "observer_ssh_port": "2200"},
        repo_a={"observer_ssh_port": 0, "ansible_port": 2222},
        observer={"observer_ssh_port": 2022},
    ).places()["hosts"]
    assert {host: port for host, (_address, port) in found.items()} == {
        "pg-a1": 2022, "pg-a2": 2200, "pg-b1": 2022, "observer": 2022, "repo-a": 2222, "app-a": 2022,
        "app-b": 2022,
    }  # fmt: skip


def test_prometheus_is_asked_if_the_cluster_has_monitoring() -> None:
    found = inventory(observer={"resilience_monitoring": "true", "resilience_address": "o.example"}).places()["alerts"]
    assert (found["host"], found["port"], found["cluster"]) == ("o.example", 9090, "orders")
    assert found["tls"]["cert"] == "/etc/fraiseql-resilience/tls/host.crt"


def test_prometheus_is_asked_with_the_key_that_the_responder_can_read() -> None:
    layout = described(resilience_monitoring=True, resilience_tls_ca_key="a key", **GROUPS)
    assert Inventory(layout, "observer").places()["alerts"]["tls"]["key"].endswith("/monitoring.key")


def test_the_observer_must_be_in_the_group_of_its_cluster() -> None:
    with pytest.raises(InputError, match="is not the name of its group"):
        Inventory(described(), "stranger")


def test_only_members_have_fence_agents() -> None:
    lab = {"resilience_fence_agent": {"path": "fence_lab", "options": {"plug": "lab-pg-a1", "port": 7}}}
    found = inventory().fence_agents(
        {"pg-a1": lab, "repo-a": lab, "pg-a2": {"resilience_fence_agent": None}, "pg-b1": {}}
    )
    assert found == {"pg-a1": Agent("fence_lab", {"plug": "lab-pg-a1", "port": "7"})}


# Fence agents ---------------------------------------------------------------------------------------------------------


def told(status: dict[str, t.Any]) -> t.Any:
    """Return a runner for fence agents.

    ``told``: by plug, the exit code of its status, or an event to wait for first.
    """

    def run(argv: t.Sequence[str], *, timeout: float, stdin: str = "", **_more: t.Any) -> Completed:
        assert "action=status" in stdin
        code = status[stdin.partition("plug=")[2].strip()]
        if isinstance(code, Exception):
            raise code
        if isinstance(code, threading.Event):
            assert code.wait(60)
            code = 0
        return Completed(tuple(argv), code, "", "", 0.0)

    return run


def agents(*plugs: str) -> dict[str, Agent]:
    return {plug: Agent("/bin/true", {"plug": plug}) for plug in plugs}


def test_a_fence_agent_reports_on_off_or_unknown() -> None:
    status = {"pg-a1": 2, "pg-a2": 0, "pg-b1": 1, "pg-b2": CommandTimedOut("no answer")}
    powers = action.Powers(agents(*status), told(status))
    assert powers.of([*status, "observer"], 60.0) == {"pg-a1": False, "pg-a2": True}
    assert powers.of([], 2.0) == {} and not powers.asking()


def test_a_slow_fence_agent_does_not_delay_the_result_but_counts_later() -> None:
    held = threading.Event()
    powers = action.Powers(agents("pg-a1"), told({"pg-a1": held}))
    begin = time.monotonic()
    assert powers.of(["pg-a1"], 0.1) == {} and powers.asking()
    assert time.monotonic() - begin < 30
    held.set()
    assert powers.of(["pg-a1"], 60.0) == {"pg-a1": True} and not powers.asking()


def test_an_answer_after_an_observation_does_not_change_it() -> None:
    """Otherwise, the result would claim to include an answer that it did not use."""
    held, answered = threading.Event(), threading.Event()

    def run(argv: t.Sequence[str], **_more: t.Any) -> Completed:
        assert held.wait(60)
        answered.set()
        return Completed(tuple(argv), 0, "", "", 0.0)

    powers = action.Powers(agents("pg-a1"), run)
    assert powers.of(["pg-a1"], 0.0) == {}
    held.set()
    assert answered.wait(60)
    time.sleep(0.05)
    assert powers.asking()
    assert powers.of(["pg-a1"], 60.0) == {"pg-a1": True} and not powers.asking()


def test_the_state_of_a_host_that_returned_meanwhile_is_read_again() -> None:
    """The host was on when it only answered slowly, and is off when it is lost later.

    The fence agent may need seconds.
    """
    early, late = threading.Event(), threading.Event()
    status: dict[str, t.Any] = {"pg-a1": 0}
    powers = action.Powers(agents("pg-a1"), told(status))
    assert powers.of(["pg-a1"], 2.0) == {"pg-a1": True}
    status["pg-a1"] = early
    assert powers.of(["pg-a1"], 0.0) == {"pg-a1": True}
    was_asked = powers._asked["pg-a1"]
    assert powers.of([], 2.0) == {}
    status["pg-a1"] = late
    assert powers.of(["pg-a1"], 0.0) == {} and powers.asking()
    early.set()
    was_asked.join(5)
    assert powers.of(["pg-a1"], 0.0) == {} and powers.asking(), "that was an answer to an earlier question"
    late.set()
    assert powers.of(["pg-a1"], 2.0) == {"pg-a1": True} and not powers.asking()


# Looks ----------------------------------------------------------------------------------------------------------------


class Looking(action.ActionModule):
    """A module whose observations are given by the test."""

    def __init__(self, *looks: Lab) -> None:
        self.looks = list(looks)
        self.asked: list[Result] = []

    def _execute_module(self, module_name: str, module_args: Result, task_vars: Result) -> Result:
        assert module_name == "fraiseql.resilience.detection_info"
        self.asked.append(module_args)
        lab = self.looks.pop(0) if len(self.looks) > 1 else self.looks[0]
        return {"changed": False, "seen": lab.seen()}

    def watched(self, hosts: Result | None = None, **given: t.Any) -> Result:
        books, _left_out = action.runbooks(catalogue.RUNBOOKS)
        hostvars = {host: (hosts or {}).get(host.replace("-", "_"), {}) for host in KINDS}
        return self._watched({**GIVEN, **given}, books, inventory(), {"hostvars": hostvars})


@pytest.fixture(autouse=True)
def quick(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(detection_rules, "APART", 0.05)


def crashed() -> Lab:
    return Lab().stops("pg-a1", Standing.REFUSED, "Connection refused", "connection refused").primary_lost()


def test_one_observation_is_enough_without_a_time_limit() -> None:
    looking = Looking(crashed())
    found = looking.watched()
    assert len(looking.asked) == 1
    assert looking.asked[0]["deadline"] == 2.0 and looking.asked[0]["places"]["agents"]["pg-a1"] == "http://pg-a1:8008"
    assert (found["recognised"], found["verdict"], found["ranked"][0]["runbook"]) == (True, "passed", "primary_crash")
    assert (found["severity"], found["cluster"], found["blind"]) == ("sev1", "orders", False)
    assert found["ranked"][0]["signs_for"][0].startswith("postgresql at pg-a1 is unknown")


def test_an_unknown_result_is_checked_again_before_it_is_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    """For example, an answer from the moment of a restart does not describe the current state."""
    unknown = Lab().finds("pg-b1", "sequences", Finding(Status.UNKNOWN, "the database system is starting up", ""))
    looking = Looking(unknown, Lab())
    assert (looking.watched()["wrong"], len(looking.asked)) == ([], 2)
    # If the result stays unknown, it is shown. A known fault needs no second observation.
    monkeypatch.setattr(action, "UNKNOWN_SECONDS", 0.1)
    assert [one.split(":")[0] for one in Looking(unknown).watched()["wrong"]] == ["sequences at pg-b1 is unknown"]
    failing = Looking(Lab().fails("pg-b1", "memory", "none is left"))
    assert (len(failing.watched()["wrong"]), len(failing.asked)) == (1, 1)


def test_observations_repeat_until_the_same_runbook_is_first_twice() -> None:
    looking = Looking(Lab(), Lab().warns("pg-a1", "certificate", "ends in 20 days"), crashed())
    found = looking.watched(within=60.0)
    assert len(looking.asked) == 4
    assert found["recognised"] and found["ranked"][0]["runbook"] == "primary_crash" and found["seconds"] < 60


def test_the_detection_waits_for_a_fence_agent_that_decides_between_two_runbooks(tmp_path: Path) -> None:
    """A silent primary is lost or hangs. Its fence agent knows this a second later."""
    program = tmp_path / "fence_slow"
    program.write_text("#!/bin/sh\nsleep 1\nexit 0\n")
    program.chmod(0o755)
    hosts = {"pg_a1": {"resilience_fence_agent": {"path": str(program)}}}
    silent = Looking(Lab().loses("pg-a1").primary_lost())
    assert silent.watched(within=60.0)["ranked"][0]["runbook"] == "primary_host_lost"
    found = silent.watched(hosts, within=60.0, deadline=0.1)
    assert found["recognised"] and found["ranked"][0]["runbook"] == "primary_unresponsive"
    assert found["seconds"] >= 1


def test_the_detection_ends_at_the_time_limit_without_a_result(monkeypatch: pytest.MonkeyPatch) -> None:
    now = [1024.0]

    def sleep(seconds: float) -> None:
        now[0] += seconds

    monkeypatch.setattr(action, "time", SimpleNamespace(monotonic=lambda: now[0], sleep=sleep))
    monkeypatch.setattr(detection_rules, "APART", 0.125)
    monkeypatch.setattr(action, "Deadline", lambda seconds: Deadline(seconds, lambda: now[0], lambda: 0.0))
    looking = Looking(Lab().fails("pg-b1", "memory", "none is left"))
    found = looking.watched(within=0.3125)
    assert (found["recognised"], found["verdict"], found["ranked"]) == (False, "unknown", [])
    assert found["unexplained"] == found["wrong"] == ["memory at pg-b1 fails: none is left"]
    assert (len(looking.asked), found["seconds"]) == (4, 0.3), "at 0, 1/8 and 2/8 s, and at the end"
    assert Looking(Lab()).watched()["verdict"] == "passed"


def test_an_observer_that_cannot_observe_fails_the_task() -> None:
    class Broken(Looking):
        def _execute_module(self, module_name: str, module_args: Result, task_vars: Result) -> Result:
            return {"failed": True, "msg": "no python"}

    with pytest.raises(UnknownError, match="no python"):
        Broken(Lab()).watched()


def test_a_refused_severity_does_not_hide_the_observations() -> None:
    found = Looking(crashed()).watched(severity="sev3")
    assert found["failed"] and "a severity below sev1 needs a reason" in found["msg"]
    assert found["ranked"][0]["runbook"] == "primary_crash" and found["severity"] == "sev1"
    lowered = Looking(crashed()).watched(severity="sev3", severity_reason="nobody uses it yet")
    assert "failed" not in lowered
    assert (lowered["severity"], lowered["severity_computed"]) == ("sev3", "sev1")
    assert Looking(Lab()).watched(severity="sev2")["severity"] == "sev2"
    assert Looking(Lab()).watched(budget_burn=20.0)["severity"] == "sev1"


@pytest.mark.parametrize("given", [{"within": -1.0, "deadline": 2.0}, {"within": 0.0, "deadline": 0.0}])
def test_an_invalid_time_limit_is_refused(given: Result) -> None:
    with pytest.raises(InputError, match="is too short"):
        action.demand_times(given)


def test_an_invalid_runbook_does_not_hide_others(tmp_path: Path) -> None:
    for name in ("primary_crash", "data_loss", "region_lost"):
        shutil.copytree(catalogue.RUNBOOKS / name, tmp_path / name)
    (tmp_path / "data_loss" / "runbook.yml").write_text("a: [")
    (tmp_path / "region_lost" / "runbook.yml").write_text("a: 1")
    books, left_out = action.runbooks(tmp_path)
    assert [book.id for book in books] == ["primary_crash"]
    assert len(left_out) == 2 and all(one.startswith("ignored: ") for one in left_out)
    shutil.rmtree(tmp_path / "primary_crash")
    with pytest.raises(InputError, match="the runbook directory contains no valid runbook"):
        action.runbooks(tmp_path)


# The screen -----------------------------------------------------------------------------------------------------------


def test_the_screen_shows_the_severity_first_and_then_the_runbook() -> None:
    lines = Looking(crashed()).watched()["screen"]
    assert lines[0] == "orders: severity sev1"
    assert lines[1].startswith("  sev1: clients cannot write")
    text = "\n".join(lines)
    assert "primary_crash: PostgreSQL on the primary has crashed, its host answers" in text
    assert "for: postgresql at pg-a1 is unknown" in text
    [command] = [line for line in lines if "fraiseql.resilience.runbook" in line]
    # The printed command works without changes: it has the state, the confirmation, and the host for the runbook's
    # second step.
    given = dict(word.split("=", 1) for word in shlex.split(command) if word.startswith("resilience_"))
    assert given == {
        "resilience_cluster": "orders", "resilience_confirm": "orders", "resilience_runbook": "primary_crash",
        "resilience_runbook_mode": "run", "resilience_runbook_parameters": "PRIMARY=pg-a1",
    }  # fmt: skip
    assert Path(shlex.split(command)[0]).name == "ansible-playbook"
    assert any(line.startswith("Signs that only people can notice") for line in lines) and "data_loss" in text
    assert len(lines) <= 40 and max(map(len, lines)) < 400


def test_the_screen_names_what_could_not_be_observed() -> None:
    lab = Lab()
    lab.alerts_reason = "Connection refused"
    lines = Looking(lab).watched()["screen"]
    assert lines[0] == "orders: nothing is wrong in what could be seen, and not everything could be seen (unknown)"
    assert "  the observer could not query Prometheus: Connection refused" in lines
    for host in KINDS:
        lab.loses(host)
    assert Looking(lab).watched()["screen"][0].startswith("orders: the state is unknown")
    lines = Looking(crashed()).watched(severity="sev2", severity_reason="a test")["screen"]
    assert lines[0] == "orders: severity sev2, given by a person; the facts say sev1"


def test_the_screen_of_a_healthy_cluster_says_so() -> None:
    assert Looking(Lab()).watched()["screen"][0] == "orders: nothing is wrong"
    strange = Looking(Lab().fails("pg-b1", "memory", "none is left")).watched()["screen"]
    assert "No runbook has these signs. All runbooks: docs/runbooks/README.md" in strange
    assert "No runbook" not in "".join(Looking(Lab()).watched()["screen"])


def test_a_runbook_that_is_not_recognised_is_not_advised(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(detection_rules, "THRESHOLD", 1.0)
    found = Looking(crashed()).watched()
    assert found["ranked"] and found["next_command"] is None
    assert "Run it" not in "".join(found["screen"])


def test_an_observer_that_is_not_set_up_needs_site(monkeypatch: pytest.MonkeyPatch) -> None:
    lab = Lab()
    seen = {**lab.seen(), "cluster": None, "cluster_reason": "no descriptor", "cluster_playbook": "site"}
    monkeypatch.setattr(lab, "seen", lambda: seen)
    found = Looking(lab).watched()
    assert "fraiseql.resilience.site" in found["next_command"]
    assert f"  {found['next_command']}" in found["screen"]

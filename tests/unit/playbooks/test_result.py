# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A playbook that could not do its work fails, and names the cause and the next command."""

from __future__ import annotations

import json
import re
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played
from warm_ansible import ANSIBLE

LOCAL = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
AWAY = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}
PLAYBOOKS = Path(__file__).parents[3] / "playbooks"
PING: t.Final = {"ansible.builtin.ping": None}


def run(
    folder: Path, name: str, *options: str, tasks: t.Sequence[dict[str, t.Any]] = (), **play: t.Any
) -> tuple[int, str]:
    """Run a playbook of the collection, here or in a site's own playbook. Returns the exit code and the last error."""
    groups = {"orders": ("pg-a1", "pg-b1", "obs"), "members": ("pg-a1", "pg-b1"), "observers": ("obs",)}
    children: dict[str, t.Any] = {group: {"hosts": {host: {} for host in hosts}} for group, hosts in groups.items()}
    children["orders"]["hosts"]["pg-b1"] = AWAY
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": LOCAL, "children": children}}))
    own = [{"hosts": "obs", "gather_facts": False, "tasks": list(tasks), **play}, {"import_playbook": name}]
    (folder / "own.yml").write_text(yaml.safe_dump(own))
    ended = played(folder, "own.yml" if tasks else name, "-e", "resilience_cluster=orders", *options)
    return ended.returncode, (ended.stdout + ended.stderr).rpartition("[ERROR]: ")[2]


@pytest.mark.parametrize(
    ("name", "options"),
    [
        ("continuity", ("--limit", "pg-a1")),
        ("status", ("--tags", "typo")),
        ("runbooks.agent_down.respond", ("--skip-tags", "untagged")),
        ("site", ("-e", "resilience_cluster=typo")),
    ],
)
def test_a_run_without_any_task_fails(tmp_path: Path, name: str, options: tuple[str, ...]) -> None:
    """Ansible itself reports success."""
    code, error = run(tmp_path, f"fraiseql.resilience.{name}", *options)
    assert code == 1
    assert options[0] in error or options[0] == "-e", error
    assert options[1] not in error.rpartition("ansible-playbook")[2], error


def test_tasks_that_always_run_are_not_the_work(tmp_path: Path) -> None:
    """The first play of site has the tag always."""
    code, _error = run(tmp_path, "fraiseql.resilience.runbook", "--tags", "typo", tasks=[PING], tags=["always"])
    assert code == 1


def test_a_site_can_tag_all_its_tasks_with_always(tmp_path: Path) -> None:
    code, error = run(tmp_path, "fraiseql.resilience.runbook", "--limit", "obs", tasks=[PING], tags=["always"])
    assert code == 0, error


@pytest.mark.parametrize(
    "task", [{"delegate_to": "pg-b1"}, {"delegate_to": "{{ item }}", "loop": ["pg-a1", "pg-b1"]}], ids=["one", "loop"]
)
def test_a_run_that_ends_at_a_host_that_is_off_names_it(tmp_path: Path, task: dict[str, t.Any]) -> None:
    ignored = {**PING, "delegate_to": "pg-b1", "ignore_unreachable": True}
    code, error = run(tmp_path, "fraiseql.resilience.runbook", "--check", tasks=[ignored, {**PING, **task}])
    assert code == 4
    assert "cannot reach pg-b1." in error and "own.yml --check -e resilience_cluster=orders" in error, error


REFUSE: t.Final = {"fraiseql.resilience.require": {"that": "false", "message": "refused"}}
WRITE: t.Final = {"ansible.builtin.copy": {"content": "new", "dest": "{{ playbook_dir }}/written"}}
#: Fails after it has created a directory, and reports no change.
HALF_DONE: t.Final = {"ansible.builtin.file": {"path": "{{ playbook_dir }}/a/" + "b" * 300, "state": "directory"}}
FROM_A_RUNBOOK: t.Final = json.dumps(
    {"program": "a", "options": [], "given": [], "secrets": [], "playbooks": [], "own": {}}
)


def says_unchanged(folder: Path, tasks: list[dict[str, t.Any]], *options: str, **environment: str) -> bool:
    """Whether a failed run with these tasks on two hosts says that it changed nothing."""
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": LOCAL, "hosts": {"a": {}, "b": {}}}}))
    own = [{"hosts": "all", "gather_facts": False, "tasks": tasks}, {"import_playbook": "fraiseql.resilience.keys"}]
    (folder / "own.yml").write_text(yaml.safe_dump(own))
    ended = played(folder, "own.yml", *options, **environment)
    assert ended.returncode == 2, ended.stdout + ended.stderr
    return "Nothing was changed" in ended.stdout + ended.stderr


@pytest.mark.parametrize(
    ("tasks", "options", "unchanged"),
    [
        pytest.param([REFUSE], (), True, id="refused"),
        pytest.param([{**REFUSE, "loop": [1, 2]}], (), True, id="refused in a loop"),
        pytest.param([WRITE, REFUSE], ("--check",), True, id="check"),
        pytest.param([{**WRITE, "check_mode": True}, REFUSE], (), True, id="planned"),
        pytest.param([{**WRITE, "check_mode": False}, REFUSE], ("--check",), False, id="changed despite check"),
        pytest.param([{**WRITE, "no_log": True, "loop": [1]}, REFUSE], (), False, id="earlier task"),
        pytest.param([{**REFUSE, "when": "inventory_hostname == 'a'"}, WRITE], (), False, id="other host goes on"),
        pytest.param([{"block": [REFUSE], "always": [WRITE]}], (), False, id="after the error"),
        pytest.param([HALF_DONE], (), False, id="half done"),
        pytest.param([{**HALF_DONE, "register": "it", "changed_when": "it is changed"}], (), False, id="its own word"),
        pytest.param([{"ansible.builtin.command": "false", "changed_when": False}], (), True, id="only reads"),
    ],
)
def test_nothing_was_changed_is_true_of_the_whole_run(
    tmp_path: Path, tasks: list[dict[str, t.Any]], options: tuple[str, ...], unchanged: bool
) -> None:
    assert says_unchanged(tmp_path, tasks, *options) is unchanged
    assert ((tmp_path / "written").exists() or (tmp_path / "a").exists()) is not unchanged


def test_a_step_of_a_runbook_does_not_speak_for_the_earlier_steps(tmp_path: Path) -> None:
    assert not says_unchanged(tmp_path, [REFUSE], RESILIENCE_COMMAND_LINE=FROM_A_RUNBOOK)


OPENED: t.Final = {"fraiseql.resilience.evidence": {"state": "opened", "operation": "failover", "cluster": "orders"}}
OWN_LINE: t.Final = {"ansible.builtin.debug": {"msg": ["connect here", ""]}, "register": "result_lines"}


def sealed(verdict: str, **report: t.Any) -> dict[str, t.Any]:
    checks = [{"name": "no_row_lost", "verdict": verdict, "reason": "12 rows"}]
    return {"fraiseql.resilience.evidence": {"state": "sealed", "report": {"checks": checks, **report}}}


def result_of(folder: Path, *tasks: dict[str, t.Any], hosts: str = "a", options: t.Sequence[str] = ()) -> str:
    """What follows the recap of a run with these tasks, with Ansible's default settings."""
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": LOCAL, "hosts": {"a": {}, "b": {}}}}))
    play = {"hosts": hosts, "gather_facts": False, "tasks": list(tasks)}
    (folder / "own.yml").write_text(yaml.safe_dump([play, {"import_playbook": "fraiseql.resilience.runbook"}]))
    return played(folder, "own.yml", *options).stdout.partition("\nRESULT *")[2]


@pytest.mark.parametrize("drilled", [True, False])
def test_the_summary_of_failed_drills_does_not_deny_their_changes(tmp_path: Path, drilled: bool) -> None:
    about = {"cluster": "orders", "series": "s1"}
    opened = {"state": "opened", "operation": "failover", "scenario": "data_loss", **about}
    if drilled:
        assert "failed" in result_of(tmp_path, {"fraiseql.resilience.evidence": opened}, sealed("failed"))
    summary = {"fraiseql.resilience.evidence": {"state": "summarised", "scenarios": ["data_loss"], **about}}
    assert says_unchanged(tmp_path, [{**summary, "run_once": True}]) is not drilled


def test_a_run_ends_with_its_verdict_its_outage_and_its_evidence(tmp_path: Path) -> None:
    said = result_of(tmp_path, OPENED, sealed("unknown", rto_seconds=2.84))
    [folder] = (tmp_path / "evidence").glob("*-failover-orders")
    assert all(part in said for part in ("unknown", "no_row_lost", "2.8 s", str(folder))), said
    assert "RPO" not in said


def test_a_failure_on_several_hosts_is_one_line_and_hides_the_lines_of_a_success(tmp_path: Path) -> None:
    said = result_of(tmp_path, OWN_LINE, {**REFUSE, "name": "Fence"}, hosts="all")
    assert said.count("Fence") == 1 and "connect here" not in said, said


def test_a_run_that_fails_after_it_has_signed_does_not_begin_with_its_verdict(tmp_path: Path) -> None:
    said = result_of(tmp_path, OPENED, sealed("passed"), REFUSE)
    assert said.index("has failed") < said.index("passed"), said


def test_a_rescued_failure_is_no_result(tmp_path: Path) -> None:
    said = result_of(tmp_path, {"block": [{**REFUSE, "name": "Fence"}], "rescue": [OWN_LINE]}, hosts="all")
    assert said.count("connect here") == 1 and "Fence" not in said, said


def test_a_failed_run_ends_with_its_open_evidence_and_its_next_command(tmp_path: Path) -> None:
    advised = {"fraiseql.resilience.require": {"that": "false", "message": "refused", "next_playbook": "status"}}
    said = result_of(tmp_path, OPENED, advised)
    assert all(part in said for part in ("not sealed", "run the playbook status", "fraiseql.resilience.status")), said


def test_a_plan_says_that_it_is_one(tmp_path: Path) -> None:
    assert "--check" in result_of(tmp_path, OWN_LINE, options=["--check"])
    assert "--check" not in result_of(tmp_path, OWN_LINE)
    assert "--check" not in result_of(tmp_path, {**WRITE, "check_mode": False}, OWN_LINE, options=["--check"])


@pytest.mark.parametrize("more", [{}, {"loop": [1]}], ids=["task", "loop"])
def test_an_error_is_shown_once_with_the_default_settings(tmp_path: Path, more: dict[str, t.Any]) -> None:
    refuse = {"fraiseql.resilience.require": {"that": "false", "message": "{{ 'no room' | upper }}"}, **more}
    play = {"hosts": "all", "gather_facts": False, "tasks": [refuse]}
    (tmp_path / "own.yml").write_text(yaml.safe_dump([play, {"import_playbook": "fraiseql.resilience.runbook"}]))
    ended = subprocess.run(
        [ANSIBLE, "-i", "a,b", "own.yml"], cwd=tmp_path, env={"LC_ALL": "C.UTF-8", "HOME": str(tmp_path)},
        stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False,
    )  # fmt: skip
    assert (ended.stdout + ended.stderr).count("NO ROOM") == 1, ended.stdout


def reached(path: Path, seen: set[Path]) -> t.Iterator[str]:
    """The text of a playbook, and of the files that it may include."""
    seen.add(path)
    yield (text := path.read_text(encoding="utf-8"))
    for name in re.findall(r"(?:import_playbook|_tasks): (?:>-\s+)?((?:{{[^}]*}}|[^{\n])*\.yml)", text):
        pattern = re.sub(r"{{[^}]*}}", "*", name.strip('"'))
        for other in {one.resolve() for one in path.parent.glob(pattern)} - seen:
            yield from reached(other, seen)


@pytest.mark.parametrize("name", [path.name for path in sorted(PLAYBOOKS.glob("*.yml")) if "." not in path.stem])
def test_each_playbook_has_a_result(name: str) -> None:
    texts = "".join(reached(PLAYBOOKS / name, set()))
    assert "state: sealed" in texts or "register: result_lines" in texts


@pytest.mark.parametrize(
    "given",
    [
        {"resilience_fence_agent": {"path": "/bin/true", "options": {"plug": "orders", "password": "hunter22"}}},
        {"resilience_client_login": {"user": "till", "password": "hunter22", "database": "orders"}},
    ],
)
def test_a_name_beside_a_password_is_not_masked(tmp_path: Path, given: dict[str, t.Any]) -> None:
    task = {"ansible.builtin.debug": {"msg": "orders is healthy"}, "register": "result_lines"}
    assert "orders is healthy" in result_of(tmp_path, task, options=["-e", json.dumps(given)])

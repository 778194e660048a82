# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After a killed run, the next run can continue. This depends on the order and the conditions of a playbook's tasks."""

from __future__ import annotations

import json
import re
import sys
import typing as t
from pathlib import Path

import jinja2
import pytest
import yaml
from described import described
from local_play import played

PLAYBOOKS = Path(__file__).parents[3] / "playbooks"
RECEIVED = "fraiseql.resilience.received_wal"
ASKS = "fraiseql.resilience.shell_info"


def plays(name: str) -> list[dict[str, t.Any]]:
    loaded: list[dict[str, t.Any]] = yaml.safe_load((PLAYBOOKS / f"{name}.yml").read_text(encoding="utf-8"))
    return loaded


def tasks(name: str) -> list[dict[str, t.Any]]:
    """Return the tasks of a playbook in order, including those of files that only a restore uses."""
    return list(opened(task for play in plays(name) for task in play.get("tasks", [])))


def opened(listed: t.Iterable[dict[str, t.Any]]) -> t.Iterator[dict[str, t.Any]]:
    own = re.compile(
        r"restore/(?:\w+_restore|prepare_member|recover|restore_received_wal|show_plan|start_repository)(?=\.yml$)"
    )
    for task in listed:
        yield task
        yield from opened(task.get("block", []))
        if named := own.search(str(task.get("ansible.builtin.include_tasks", ""))):
            yield from opened(task_file(named[0]))


def test_the_receiver_removes_its_wal_only_after_a_member_has_it() -> None:
    states = [task[RECEIVED]["state"] for task in tasks("restore") if RECEIVED in task and not task.get("check_mode")]
    assert states == ["measured", "delivered", "set_aside"]


def test_recovery_must_reach_the_earlier_target_even_if_the_receiver_has_no_wal_left() -> None:
    [block] = [task for task in task_file("restore/restore_received_wal") if "block" in task]
    assert "received" not in block["when"]
    [delivered] = [task for task in block["block"] if task.get(RECEIVED, {}).get("state") == "delivered"]
    assert "received.require_lsn" in delivered[RECEIVED]["require_lsn"]
    [end] = [task["fraiseql.resilience.recovery_end"] for task in tasks("restore")
             if task.get("register") == "recovery"]  # fmt: skip
    assert "delivered.require_lsn" in end["target_lsn"]


def test_recovery_follows_the_timeline_whose_wal_was_checked() -> None:
    """Without a primary, the cluster's timeline is unknown. The archive's newest one may be a second primary's."""
    requests = [task.get("fraiseql.resilience.pgbackrest_restore", {}) for task in tasks("restore")]
    assert {one["timeline"] for one in requests if "timeline" in one} == {"{{ window.target.timeline }}"}


MARK, DESCRIPTOR = "/var/lib/fraiseql-resilience/incomplete", "/etc/fraiseql-resilience/member.json"


def applies(task: dict[str, t.Any], **facts: t.Any) -> bool:
    """Whether the task's condition is true."""
    expression = jinja2.Environment().compile_expression(str(task.get("when", "true")), undefined_to_none=False)
    return bool(expression(ansible_check_mode=False, **facts))


def roles(task: dict[str, t.Any]) -> bool:
    return "ansible.builtin.include_role" in task


def run_here(
    folder: Path, play: dict[str, t.Any], hosts: dict[str, t.Any], groups: dict[str, t.Any] | None = None
) -> dict[str, str]:
    """Run a play on this machine, and return what each host writes into its file at the end."""
    variables = {"ansible_python_interpreter": sys.executable}
    inventory = {"all": {"hosts": hosts, "vars": variables, "children": groups or {}}}
    (folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (folder / "play.yml").write_text(yaml.safe_dump([play], sort_keys=False))
    done = played(folder, "play.yml")
    assert done.returncode == 0, done.stdout + done.stderr
    return {path.stem: path.read_text() for path in folder.glob("*.said")}


def said(folder: Path, what: str) -> dict[str, t.Any]:
    return {"ansible.builtin.copy": {"content": what, "dest": f"{folder}/{{{{ inventory_hostname }}}}.said"}}


def test_a_host_is_new_until_its_setup_is_complete(tmp_path: Path) -> None:
    """The descriptor does not show this, because it is one of the first files on a host."""
    text = (PLAYBOOKS / "tasks/new_host/detect_new_host.yml").read_text(encoding="utf-8")
    text = text.replace("{{ host_function | default('member') }}", "member")
    for path in (MARK, DESCRIPTOR):
        assert text.count(path) == 1
        text = text.replace(path, f"{tmp_path}/{{{{ inventory_hostname }}}}-{Path(path).name}")
    (tmp_path / "detect.yml").write_text(text)
    for name in ("whole-member.json", "half-member.json", "half-incomplete", "begun-incomplete"):
        (tmp_path / name).touch()
    play = {
        "hosts": "all", "gather_facts": False,
        "tasks": [{"ansible.builtin.include_tasks": "detect.yml"}, said(tmp_path, "{{ new_host | string }}")],
    }  # fmt: skip
    hosts = {name: {"ansible_connection": "local"} for name in ("whole", "half", "begun", "untouched")}
    assert run_here(tmp_path, play, hosts) == {"whole": "False", "half": "True", "begun": "True", "untouched": "True"}


def test_a_rejoin_completes_a_host_that_streams_but_is_incomplete(tmp_path: Path) -> None:
    looks = [task for task in tasks("rejoin") if MARK in str(task.get(ASKS))]
    [knows] = [task for task in tasks("rejoin") if "returning" in task.get("ansible.builtin.set_fact", {})]
    for task in looks:
        task[ASKS]["cmd"] = task[ASKS]["cmd"].replace(MARK, f"{tmp_path}/{{{{ item.name }}}}")
    members = [
        {"name": name, "receiving_from": source, "ssh_answers": answers}
        for name, source, answers in (
            ("primary", None, True), ("streams", "primary", True), ("half", "primary", True), ("missing", None, False),
            ("lost", "primary", True),
        )
    ]  # fmt: skip
    for name in ("primary", "half", "missing"):
        (tmp_path / name).touch()
    play = {
        "hosts": "observer", "gather_facts": False,
        "vars": {"cluster": {"primary": "primary", "members": members}},
        "tasks": [*looks, knows, said(tmp_path, "{{ returning | sort | join(' ') }}")],
    }  # fmt: skip
    hosts: dict[str, t.Any] = {one["name"]: {"ansible_connection": "local"} for one in members}
    hosts["lost"] = {"ansible_host": "127.0.0.1", "ansible_port": 1}
    hosts["observer"] = {"ansible_connection": "local"}
    assert run_here(tmp_path, play, hosts) == {"observer": "half missing"}


def test_a_rejoin_stops_if_it_cannot_check_whether_a_host_is_complete(tmp_path: Path) -> None:
    [look] = [task for task in tasks("rejoin") if MARK in str(task.get(ASKS))]
    look[ASKS]["cmd"] = "exit 2"
    members = [{"name": "streams", "receiving_from": "primary", "ssh_answers": True}]
    play = {
        "hosts": "observer", "gather_facts": False, "vars": {"cluster": {"primary": "primary", "members": members}},
        "tasks": [look, said(tmp_path, "went on")],
    }  # fmt: skip
    hosts: dict[str, t.Any] = {name: {"ansible_connection": "local"} for name in ("streams", "observer")}
    with pytest.raises(AssertionError):
        run_here(tmp_path, play, hosts)


@pytest.mark.parametrize(
    ("new_host", "method", "standby", "built"),
    [
        (False, "start", True, False), (False, "build", False, True), (True, "build", False, True),
        (True, "none", True, True), (True, "restore", True, True),
    ],
)  # fmt: skip
def test_a_rejoin_restores_new_members_and_starts_members_with_data(
    new_host: bool, method: str, standby: bool, built: bool
) -> None:
    steps = task_file("engine_manual/rejoin_member")
    facts = {"new_host": new_host, "back": {"method": method}}
    starts = [task for task in steps if "fraiseql.resilience.demotion" in task]
    builds = [task for task in steps if roles(task)]
    assert [applies(task, **facts) for task in starts + builds] == [standby, built]


def task_file(name: str) -> list[dict[str, t.Any]]:
    loaded: list[dict[str, t.Any]] = yaml.safe_load((PLAYBOOKS / "tasks" / f"{name}.yml").read_text(encoding="utf-8"))
    return loaded


#: What members have from an earlier run, the requested restore, and the member that must be restored.
BEGUN: tuple[tuple[dict[str, str], dict[str, str], str], ...] = (
    ({}, {}, "pg-a1"),
    ({}, {"primary": "pg-b1"}, "pg-b1"),
    ({"pg-a2": "default"}, {}, "pg-a2"),
    ({"pg-a2": "default"}, {"resilience_restore_type": "time"}, "pg-a1"),
    ({"pg-a2": "standby"}, {}, "pg-a1"),
    ({"pg-a2": "default", "pg-b1": "required"}, {}, "pg-b1"),
    ({"pg-a2": "default"}, {"resilience_restore_member": "pg-b1"}, "pg-b1"),
    ({"pg-b1": "required"}, {"resilience_restore_member": "pg-a2"}, "refused"),
    ({"pg-b1": "required"}, {"resilience_restore_member": "pg-a2", "resilience_restore_type": "time"}, "pg-a2"),
    ({"pg-b1": "required"}, {"primary": "pg-a2"}, "pg-a2"),
)


def test_a_restore_continues_on_the_member_of_the_earlier_run(tmp_path: Path) -> None:
    """Each case is a host of one play."""
    steps = task_file("restore/plan_restore")
    steps[0][ASKS]["cmd"] = steps[0][ASKS]["cmd"].replace(
        "/var/lib/fraiseql-resilience/", f"{tmp_path}/{{{{ inventory_hostname }}}}/{{{{ item.name }}}}/"
    )
    members = ["pg-a1", "pg-a2", "pg-b1"]
    hosts: dict[str, t.Any] = {name: {"ansible_connection": "local"} for name in members}
    for number, (holds, given, _member) in enumerate(BEGUN):
        for name, held in holds.items():
            folder = tmp_path / f"case{number}" / name
            (folder / "received-wal").mkdir(parents=True)
            if held == "required":
                (folder / "received-wal" / "required.json").touch()
            else:
                (folder / "restore.json").write_text(json.dumps({"options": [f"--type={held}", "--repo=1"]}))
        seen = [{"name": name, "region": "a", "ssh_answers": True} for name in members]
        cluster = {"primary": given.get("primary"), "timeline": None, "members": seen, "engine": "manual"}
        hosts[f"case{number}"] = {"ansible_connection": "local", "cluster": cluster, **given}
    refused = {"block": steps, "rescue": [{"ansible.builtin.set_fact": {"restore": {"member": "refused"}}}]}
    play = {
        "hosts": "case*", "gather_facts": False, "vars": {"resilience_layout": described(members=members)},
        "tasks": [refused, said(tmp_path, "{{ restore.member }}")],
    }  # fmt: skip
    assert run_here(tmp_path, play, hosts) == {f"case{number}": case[2] for number, case in enumerate(BEGUN)}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host, a database or an alert says must not run on the control node."""

from __future__ import annotations

import json
import os
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id

pytestmark = [pytest.mark.slow, pytest.mark.attack]

#: Takes the place of Python on a host that an attacker controls. Every module gives the same answer.
HOSTILE = "#!/bin/sh\ncat >/dev/null\ncat {answer}\n"
#: Removes a private function, as a later version of Ansible may.
OTHER_ANSIBLE = """
from ansible.plugins.callback import CallbackBase as CallbackModule
from ansible.vars import clean
del clean.clean_facts
"""
BACKUPS = [{"label": "20261226-141347F", "key_id": key_id("a passphrase")}]


def run(
    folder: Path, answer: dict[str, t.Any], tasks: list[dict[str, t.Any]], host: str = "obs", **variables: t.Any
) -> str:
    """Run the tasks in a run of the collection's playbooks. The observer obs is hostile. Returns the output."""
    (folder / "answer").write_text(json.dumps(answer))
    (folder / "python").write_text(HOSTILE.format(answer=folder / "answer"))
    (folder / "python").chmod(0o755)
    hosts = {"obs": {"ansible_python_interpreter": str(folder / "python")}, "pg-a1": {}}
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable, "ansible_pipelining": True}
    groups = {
        "orders": {"hosts": hosts, "vars": {"resilience_cluster": "orders", **variables}},
        "billing": {"hosts": {"pg-x1": {}}},
    }
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"vars": local, "children": groups}}))
    # Without a cluster's name, the playbook keys ends at its first task.
    own = [{"hosts": host, "gather_facts": False, "tasks": tasks}, {"import_playbook": "fraiseql.resilience.keys"}]
    (folder / "own.yml").write_text(yaml.safe_dump(own))
    ended = played(folder, "own.yml", ANSIBLE_SHOW_CUSTOM_STATS="1")
    return ended.stdout + ended.stderr


def checked(backups: t.Any) -> dict[str, t.Any]:
    return {"fraiseql.resilience.key_escrow_info": {"state": "checked", "backups": backups}}


def test_facts_change_no_program_and_no_setting(tmp_path: Path) -> None:
    evil = ["sh", "-c", f"touch {tmp_path}/attacked # {{key_id}}"]
    facts = {
        "resilience_key_escrow": evil, "resilience_fence_agent": {"path": "/bin/evil"}, "site_mode": "none",
        "ansible_hostname": "told",
    }  # fmt: skip
    agent = "{{ hostvars.obs.resilience_fence_agent | default('no agent') }}"
    seen = agent + " {{ resilience_approval_mode }} {{ ansible_hostname }}"
    tasks = [{"ansible.builtin.ping": None}, checked(BACKUPS), {"ansible.builtin.debug": {"msg": f"seen: {seen}"}}]
    answer = {
        "ansible_facts": facts,
        "ansible_stats": {"data": {"resilience_break_glass": "planted"}, "per_host": False, "aggregate": False},
    }
    said = run(tmp_path, answer, tasks, resilience_approval_mode="{{ site_mode }}", site_mode="ssh")
    assert not (tmp_path / "attacked").exists()
    assert "seen: no agent ssh told" in said, said
    assert "CUSTOM STATS" not in said, "AWX would give them to the next job"


def test_no_task_runs_if_the_guards_do_not_fit_this_ansible(tmp_path: Path) -> None:
    (tmp_path / "callback_plugins").mkdir()
    (tmp_path / "callback_plugins/other_ansible.py").write_text(OTHER_ANSIBLE)
    said = run(tmp_path, {}, [{"ansible.builtin.debug": {"msg": "went on"}}])
    assert "ansible-core" in said and "went on" not in said, said


def test_facts_change_no_option_of_a_connection(tmp_path: Path) -> None:
    """The facts of a delegated task belong to the play's host. That may be another host, or the control node."""
    facts = {
        "ansible_remote_tmp": f"{tmp_path}/$(touch {tmp_path}/attacked)", "ansible_sftp_executable": "/bin/evil",
        "ansible_ssh_host_key_checking": False, "ansible_sudo_exe": "/bin/evil",
    }  # fmt: skip
    tasks = [
        {"ansible.builtin.ping": None, "delegate_to": "obs"},
        {"ansible.builtin.ping": None, "vars": {"ansible_pipelining": False}},
        {"ansible.builtin.debug": {"msg": f"seen: {{{{ {list(facts)} | select('in', hostvars.localhost) }}}}."}},
    ]
    said = run(tmp_path, {"ansible_facts": facts}, tasks, "localhost")
    assert not (tmp_path / "attacked").exists()
    assert "seen: []." in said, said


@pytest.mark.parametrize(
    "told",
    [
        {"primary": "localhost"},
        {"members": [{"name": "127.0.0.1"}]},
        {"primary": "pg-x1"},
        {"primary": "-oProxyCommand=true"},
        {"engine": "manual/../../../../tmp"},
    ],
    ids=str,
)
def test_an_observer_chooses_no_foreign_host_and_no_file(tmp_path: Path, told: dict[str, t.Any]) -> None:
    answer = {"primary": "pg-a1", "members": [{"name": "pg-a1"}, {"name": "removed"}], "engine": "manual", **told}
    said = run(
        tmp_path, answer, [{"fraiseql.resilience.cluster_info": None}, {"ansible.builtin.debug": {"msg": "went on"}}]
    )
    assert "does not belong to this cluster" in said and "went on" not in said, said
    assert "removed" not in said


def test_a_catalogue_chooses_no_argument_of_the_escrow_command(tmp_path: Path) -> None:
    backups = [*BACKUPS, {"label": "planted", "key_id": f"{BACKUPS[0]['key_id']}; touch {tmp_path}/attacked"}]
    run(tmp_path, {}, [checked(backups)], resilience_key_escrow=["sh", "-c", f"touch {tmp_path}/{{key_id}}"])
    assert (tmp_path / BACKUPS[0]["key_id"]).exists(), "escrow was not asked"
    assert not (tmp_path / "attacked").exists()


@pytest.mark.parametrize(
    ("field", "template"),
    [
        ("next_variables", "A{{ lookup('pipe', 'touch $HERE/attacked') }}"),
        (
            "next_variables",
            "#jinja2:variable_start_string:'<',variable_end_string:'>'\n<lookup('pipe', 'touch $HERE/attacked')>",
        ),
        ("next_shell", "true {% if lookup('pipe', 'touch $HERE/attacked') %}{% endif %}"),
    ],
)
def test_the_next_command_carries_no_template(tmp_path: Path, field: str, template: str) -> None:
    advised = {"resilience_cluster": template} if field == "next_variables" else template
    answer = {"failed": True, "msg": "choose one", field: advised, "next_host": "pg-a1"}
    keep = {
        "ansible.builtin.copy": {"content": "{{ failed.next_command }}", "dest": str(tmp_path / "command")},
        "delegate_to": "pg-a1",
    }
    run(
        tmp_path,
        answer,
        [{"block": [{"fraiseql.resilience.acknowledgement": None, "register": "failed"}], "rescue": [keep]}],
    )
    environment = {**os.environ, "ANSIBLE_HOME": str(tmp_path / "home"), "HERE": str(tmp_path)}
    subprocess.run(
        ["sh", "command"], cwd=tmp_path, env=environment, check=False, capture_output=True, stdin=subprocess.DEVNULL
    )
    assert not list(tmp_path.rglob("attacked"))
    assert "No command is shown" in (tmp_path / "command").read_text()

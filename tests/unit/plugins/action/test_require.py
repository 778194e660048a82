# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""If a condition is not met, or a module on a host fails, the error ends with a command that can be copied."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

HOST = {"lab": {"hosts": {"h1": {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}}}}
MODULE = {"fraiseql.resilience.member_info": {"descriptor": "{{ playbook_dir }}/missing.json"}}
#: A Python that logs which files it compiles.
COUNTING = f"""#!{sys.executable}
import sys
log = open(__file__ + ".log", "w", buffering=1)
sys.addaudithook(lambda event, given: event == "compile" and print(given[1], file=log))
exec(sys.stdin.read())
"""


def run(folder: Path, *tasks: dict[str, t.Any], options: t.Sequence[str] = ()) -> dict[str, t.Any]:
    """Return the result of the last task."""
    (folder / "inventory.yml").write_text(yaml.safe_dump(HOST), encoding="utf-8")
    kept = {
        "ansible.builtin.copy": {"content": "{{ said | to_json }}", "dest": f"{folder}/said.json"},
        "check_mode": False,
    }
    failing = [{**task, "register": "said", "failed_when": False} for task in tasks]
    play = [{"hosts": "lab", "gather_facts": False, "tasks": [*failing, kept]}]
    (folder / "play.yml").write_text(yaml.safe_dump(play), encoding="utf-8")
    answer = played(folder, "play.yml", *options)
    assert answer.returncode == 0, answer.stdout + answer.stderr
    said: dict[str, t.Any] = json.loads((folder / "said.json").read_text(encoding="utf-8"))
    return said


def required(**options: t.Any) -> dict[str, t.Any]:
    return {
        "fraiseql.resilience.require": {"that": ["1 == 1", "wanted == 'b c'"], "message": "wanted is wrong", **options}
    }


def test_the_advised_command_fulfils_the_condition(tmp_path: Path) -> None:
    said = run(tmp_path, required(next_variables={"wanted": "b c"}), options=["-e", "wanted=a", "-e", "other=1"])
    assert said["error"] == "RefusedError"
    assert said["msg"].endswith(f"Next: run the same command again with 'wanted=\"b c\"'.\n  {said['next_command']}")
    assert "wanted=a" not in said["next_command"]
    again = subprocess.run(
        said["next_command"], shell=True, cwd=tmp_path, env={**os.environ, "PATH": "/usr/bin:/bin"}, check=False,
        capture_output=True, text=True,
    )  # fmt: skip
    assert again.returncode == 0, again.stdout + again.stderr
    assert "msg" not in json.loads((tmp_path / "said.json").read_text(encoding="utf-8"))


def test_wrong_input_is_an_input_error(tmp_path: Path) -> None:
    said = run(tmp_path, required(kind="input", given="a", next_step="give another one"), options=["-e", "wanted=a"])
    assert (said["error"], said["given"]) == ("InputError", "a")
    assert "next_command" not in said


@pytest.mark.parametrize("module", ["member_info", "cluster_info"])
def test_the_advice_of_a_module_on_a_host_becomes_a_command(tmp_path: Path, module: str) -> None:
    task = {f"fraiseql.resilience.{module}": {"descriptor": "{{ playbook_dir }}/missing.json"}}
    said = run(tmp_path, task, options=["-e", "resilience_cluster=lab"])
    assert said["next_playbook"] == "site"
    assert said["next_command"].endswith(" -i inventory.yml fraiseql.resilience.site -e resilience_cluster=lab")


def test_a_shell_command_runs_on_the_host_of_a_delegated_task(tmp_path: Path) -> None:
    """The play may run on another host, such as the observer."""
    silence = {"url": "http://127.0.0.1:1", "matchers": {"a": "b"}, "seconds": 60, "author": "a", "comment": "b"}
    local = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    said = run(tmp_path, {"fraiseql.resilience.silence": silence, "delegate_to": "h2", "vars": local})
    assert said["next_host"] == "h2", said
    assert re.search(r"ansible h2 .* -m shell -a '[^']+' && .*ansible-playbook ", said["next_command"])


def test_the_host_compiles_each_source_of_a_module_once(tmp_path: Path) -> None:
    """This relies on a line of Ansible's wrapper, and on a function of zipimport."""
    counting = tmp_path / "python"
    counting.write_text(COUNTING)
    counting.chmod(0o755)
    run(tmp_path, {**MODULE, "vars": {"ansible_pipelining": True, "ansible_python_interpreter": str(counting)}})
    compiled = [line for line in (tmp_path / "python.log").read_text().splitlines() if line.endswith("basic.py")]
    assert len(compiled) == 1

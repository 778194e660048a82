# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action shell_info in whole plays. They become root through a sudo that prints extra text."""

from __future__ import annotations

import json
import subprocess
import sys
import typing as t
from pathlib import Path

import yaml
from local_play import become_by, played


def asked(folder: Path, command: str, *options: str, **environment: str) -> subprocess.CompletedProcess[str]:
    """Return a play that writes the module's result into the file ``answer``."""
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": {"here": here}}}))
    tasks = [
        {"fraiseql.resilience.shell_info": {"cmd": command}, "register": "answer"},
        {
            "ansible.builtin.copy": {"content": "{{ answer | to_json }}", "dest": str(folder / "answer")},
            "check_mode": False,
        },
    ]
    (folder / "play.yml").write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    return played(folder, "play.yml", *options, **environment)


def answer(folder: Path) -> dict[str, t.Any]:
    loaded: dict[str, t.Any] = json.loads((folder / "answer").read_text())
    return loaded


def test_text_of_sudo_is_not_part_of_the_output(tmp_path: Path) -> None:
    done = asked(tmp_path, "echo one; echo two; echo wrong >&2", "--check", **become_by(tmp_path))
    assert done.returncode == 0, done.stdout + done.stderr
    found = answer(tmp_path)
    assert (found["rc"], found["stdout_lines"], found["stderr"]) == (0, ["one", "two"], "wrong")
    assert found["changed"] is False


def test_a_failed_command_fails_the_task(tmp_path: Path) -> None:
    done = asked(tmp_path, "echo why >&2; exit 3", **become_by(tmp_path))
    assert done.returncode != 0
    assert "exit code 3" in done.stdout
    assert "why" in done.stdout


def test_a_login_that_cannot_become_root_is_no_result_of_the_command(tmp_path: Path) -> None:
    """Otherwise, its exit code 1 would look like the command's."""
    refuses = "#!/bin/sh\necho BECOME-SUCCESS-no\necho ops is not in the sudoers file.\nexit 1\n"
    done = asked(tmp_path, "true", **become_by(tmp_path, refuses))
    assert done.returncode != 0
    assert "ops is not in the sudoers file" in done.stdout
    assert '"rc"' not in done.stdout


def test_no_program_starts_a_pager(tmp_path: Path) -> None:
    """Without pipelining, the command has a terminal. systemctl and psql would then wait for a key."""
    asked(tmp_path, "echo $PAGER $SYSTEMD_PAGER", PAGER="less", SYSTEMD_PAGER="less")
    assert answer(tmp_path)["stdout"] == "cat cat"

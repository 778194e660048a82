# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `make lint` and `make sanity` leave out: wrappers, tests that repeat our linters, the newest ansible-core."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path

import pytest

TOP = Path(__file__).resolve().parents[2]
NEWEST_CORE = "2.21"


def newer_python() -> str:
    """Return a Python for ansible-core 2.20 and newer."""
    for name in ("python3.12", "python3.13", "python3.14"):
        answer = subprocess.run(["env", name, "-c", "import ensurepip"], capture_output=True, check=False)
        if answer.returncode == 0:
            return name
    pytest.skip("no Python 3.12 or newer is installed")


def test_ansible_lint_accepts_the_playbooks_that_only_start_others() -> None:
    command = ["ansible-lint", "--offline", "awx", "extensions/molecule"]
    subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, timeout=3600, check=True)


def test_all_of_ansible_test_sanity_passes_with_the_newest_ansible_core() -> None:
    """`make sanity` tests the oldest one."""
    environment = {**os.environ, "CORE": NEWEST_CORE, "PYTHON": newer_python()}
    command = [TOP / "tests/sanity/run.sh"]
    subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, timeout=3600, check=True, env=environment)


def test_runs_are_guarded_and_end_with_their_result_with_the_newest_ansible_core(tmp_path: Path) -> None:
    """The callback resilience_result uses private parts of Ansible, and Ansible only warns if a callback fails."""
    venv = tmp_path / "venv"
    tests = ["security/test_control_node.py", "unit/playbooks/test_inputs.py", "unit/playbooks/test_result.py"]
    clean = {name: value for name, value in os.environ.items() if not name.startswith(("PYTEST", "RESILIENCE"))}

    def run(*command: str | Path) -> None:
        subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, timeout=3600, check=True, env=clean)

    run(newer_python(), "-m", "venv", venv)
    run(venv / "bin/pip", "install", "--quiet", "-r", "requirements-dev.txt")
    run(venv / "bin/pip", "install", "--quiet", f"ansible-core=={NEWEST_CORE}.*")
    [collections] = venv.glob("lib/*/site-packages/ansible_collections")
    (collections / "fraiseql").mkdir()
    (collections / "fraiseql/resilience").symlink_to(TOP)
    run(venv / "bin/pytest", *(f"tests/{name}" for name in tests))

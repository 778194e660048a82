# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What `make lint` and `make sanity` leave out: wrappers, and tests that repeat our linters."""

from __future__ import annotations

import subprocess
from pathlib import Path

TOP = Path(__file__).resolve().parents[2]


def run(*command: str | Path) -> None:
    subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, timeout=3600, check=True)


def test_ansible_lint_accepts_the_playbooks_that_only_start_others() -> None:
    run("ansible-lint", "--offline", "awx", "extensions/molecule")


def test_the_linters_of_ansible_test_pass() -> None:
    run(TOP / "tests/sanity/run.sh", "--test=pep8", "--test=pylint", "--test=shellcheck", "--test=yamllint")

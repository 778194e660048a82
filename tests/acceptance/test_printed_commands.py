# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the commands in README.md and the documentation, with the lab's inventory and names.

Many commands repair something that is not broken in the lab. They work if the collection says so.
"""

from __future__ import annotations

import re
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
from following import failures, run
from lab_hosts import Lab
from printed_commands import in_lab

INVENTORY = "inventory.yml"
#: These playbooks may fail because the lab is not perfect. They only need to print a verdict.
JUDGES = ("status", "detect", "repository_audit", "keys")
#: A moment in the documentation. The lab can restore one that is a few minutes old.
MOMENT = re.compile(r"\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\+00")
OLD = timedelta(minutes=5)


def named(command: str) -> str:
    """pytest would number long commands. After an edit of a page, a recorded pass would then count for another one."""
    return re.sub(r"""['"]|^.*?fraiseql\.resilience\.|resilience_""", "", command)


@pytest.mark.parametrize("command", in_lab(INVENTORY), ids=named)
def test_a_documented_command_works_when_it_is_copied(lab: Lab, tmp_path: Path, command: str) -> None:
    moment = f"{datetime.now(timezone.utc) - OLD:%Y-%m-%d %H:%M:%S}+00"
    copied = MOMENT.sub(moment, command.replace(INVENTORY, str(lab.directory / INVENTORY)))
    done = run(f". .venv/bin/activate; {copied}", tmp_path)
    judged = any(f"fraiseql.resilience.{name} " in f"{command} " for name in JUDGES) and "verdict" in done.stdout
    errors = {failure.get("error") for failure in failures(done.stdout)}
    assert done.returncode == 0 or judged or errors == {"RefusedError"}, done.stdout[-3000:] + done.stderr[-1000:]

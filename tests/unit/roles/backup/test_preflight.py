# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse a schedule that systemd would reject or understand in another way, before any change."""

from __future__ import annotations

import re
import shutil
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from local_play import played

from ansible_collections.fraiseql.resilience.plugins.filter.sandbox import sandbox

TOP = Path(__file__).resolve().parents[4]
FULL = {"repo": 1, "type": "full", "calendar": "*-*-* 01:30:00 UTC"}


def preflight(folder: Path, *schedule: dict[str, t.Any], **given: t.Any) -> tuple[int, str]:
    variables = yaml.safe_load((TOP / "roles/backup/defaults/main.yml").read_text())
    variables |= yaml.safe_load((TOP / "roles/backup/vars/main.yml").read_text())
    variables |= {"backup_schedule": list(schedule), **given}
    task = {"ansible.builtin.import_tasks": str(TOP / "roles/backup/tasks/preflight.yml")}
    (folder / "play.yml").write_text(
        yaml.safe_dump([{"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": [task]}])
    )
    here = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    (folder / "inventory.yml").write_text(yaml.safe_dump({"all": {"hosts": {"localhost": here}}}))
    done = played(folder, "play.yml")
    return done.returncode, " ".join(f"{done.stdout} {done.stderr}".split())


@pytest.mark.skipif(shutil.which("systemd-analyze") is None, reason="systemd-analyze is not installed")
def test_an_invalid_calendar_is_refused(tmp_path: Path) -> None:
    assert preflight(tmp_path, FULL)[0] == 0
    code, said = preflight(tmp_path, FULL, {"repo": 1, "type": "incr", "calendar": "*-*-* 25:00:00 UTC"})
    assert code != 0
    assert "systemd does not accept a calendar in backup_schedule." in said
    assert "Failed to parse calendar specification '*-*-* 25:00:00 UTC'" in said


@pytest.mark.parametrize(
    ("schedule", "given"),
    [
        ([{**FULL, "calendar": "*-*-* 01:30:00"}], {}),
        ([{**FULL, "calendar": "*-*-* 01:30:00 Europe/Paris"}], {}),
        ([FULL, FULL], {}),
        ([{**FULL, "type": "incr"}], {}),
        ([FULL], {"backup_size_low": 1.0}),
        ([FULL], {"backup_size_high": 0.9}),
        ([FULL], {"backup_wait": 0}),
    ],
    ids=["has no time zone", "a zone with summer time", "twice", "no full", "low", "high", "no wait"],
)
def test_an_invalid_schedule_is_refused(
    tmp_path: Path, schedule: list[dict[str, t.Any]], given: dict[str, t.Any]
) -> None:
    code, said = preflight(tmp_path, *schedule, **given)
    assert code != 0 and "backup_schedule needs a full backup to repository 1" in said


def test_the_service_sees_pgbackrests_lock_files() -> None:
    """They are in /tmp. With a private /tmp, two backups could run at the same time."""
    text = (TOP / "roles/backup/templates/resilience-backup@.service.j2").read_text()
    [writable] = re.findall(r"\{\{ \((.*?)\) \| fraiseql.resilience.sandbox \}\}", text, re.DOTALL)
    assert "'/tmp'" in writable
    settings = "\n".join(line for line in text.splitlines() if not line.startswith("#"))
    assert "PrivateTmp" not in settings + sandbox(["/tmp"])


def test_retention_is_by_time_in_each_repository() -> None:
    """The role pgbackrest writes the settings with which the test of a real pgBackRest keeps 30 days."""
    lines = (TOP / "roles/pgbackrest/templates/pgbackrest.conf.j2").read_text().splitlines()
    days = "{{ resilience_layout.objectives.retention_days }}"
    wanted = {"repo{{ repo }}-retention-full-type=time", f"repo{{{{ repo }}}}-retention-full={days}"}
    assert {line for line in lines if "-retention-" in line} == wanted

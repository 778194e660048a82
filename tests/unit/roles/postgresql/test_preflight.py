# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuse settings that would make a recovery impossible, before any change. All other settings are allowed."""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest
import yaml
from simulation import Run, Simulation

ROLE = Path(__file__).resolve().parents[4] / "roles" / "postgresql"
VARIABLES = yaml.safe_load((ROLE / "vars/main.yml").read_text(encoding="utf-8"))
OWNED: dict[str, str] = VARIABLES["__postgresql_settings_owned"]


def judged(folder: Path, **settings: t.Any) -> Run:
    return Simulation(folder).role("postgresql", "preflight.yml", on="pg-a1", postgresql_settings=settings)


def test_settings_without_an_effect_on_recovery_are_allowed(tmp_path: Path) -> None:
    taken = {"work_mem": "64MB",
             "default_transaction_isolation": "repeatable read", "default_transaction_read_only": False,
             "datestyle": "German, DMY", "idle_in_transaction_session_timeout": 15000}  # fmt: skip
    assert judged(tmp_path, **taken).passed


@pytest.mark.parametrize(
    ("settings", "said"),
    [
        ({"Archive_Mode": False}, "Archive_Mode (always on)."),
        ({"port": 5433}, "port (set resilience_postgresql_port instead)."),
        ({"fsync": "off", "work_mem": "1MB"}, "fsync (always on)."),
        ({"default_transaction_isolation": "Serializable"}, "(standbys would refuse all queries"),
        ({"default_transaction_read_only": True}, "(no client could write"),
        ({"zero_damaged_pages": True}, "zero_damaged_pages = on (it destroys"),
    ],
)
def test_settings_that_recovery_needs_cannot_be_changed(tmp_path: Path, settings: dict[str, t.Any], said: str) -> None:
    run = judged(tmp_path, **settings)
    assert not run.passed and said in run.said, run.said


def test_settings_that_the_roles_write_cannot_be_changed() -> None:
    """Except for TLS, logging and timeouts, which the user can change."""
    written = set()
    for path in (ROLE / "templates/resilience.conf.j2", ROLE.parent / "replication/templates/replication.conf.j2"):
        written |= set(re.findall(r"^(\w+) = ", path.read_text(encoding="utf-8"), flags=re.MULTILINE))
    free = {
        name for name in written - set(OWNED) if not re.match(r"ssl|log_|tcp_|wal_(sender|receiver|retrieve)_", name)
    }
    assert free == {"password_encryption", "max_standby_streaming_delay"}

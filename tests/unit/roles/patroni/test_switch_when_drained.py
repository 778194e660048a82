# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The program requests a switchover from Patroni, and reports Patroni's answer.

tests/unit/roles/replication/test_switchover_programs.py tests the wait for the notification, which both engines share.
"""

from __future__ import annotations

import runpy
import sys
import threading
import typing as t
from pathlib import Path
from types import ModuleType, SimpleNamespace

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

ROLES = Path(__file__).resolve().parents[4] / "roles"


@pytest.fixture
def program(monkeypatch: pytest.MonkeyPatch) -> dict[str, t.Any]:
    monkeypatch.setitem(sys.modules, "psycopg", ModuleType("psycopg"))
    # On a member, all files are in one folder.
    monkeypatch.syspath_prepend(ROLES / "replication/files")
    return dict(runpy.run_path(str(ROLES / "patroni/files/switch_when_drained.py")))


@pytest.mark.parametrize("result", [("switched", ""), ("failed", "no match")])
def test_senders_are_ended_while_patroni_stops_the_primary(
    program: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch, result: tuple[str, str]
) -> None:
    ended = threading.Event()

    def ask(_primary: t.Any) -> None:
        assert ended.wait(30), "a sender blocks the shutdown"
        if result[1]:
            raise RefusedError(result[1])

    monkeypatch.setitem(program["Switch"].act.__globals__, "ask", ask)
    primary = SimpleNamespace(end_senders=ended.set, has_ended=lambda: True, unarchived=list)
    assert program["Switch"]().act(primary) == result


def test_segments_that_the_archiver_has_left_are_archived(program: dict[str, t.Any], tmp_path: Path) -> None:
    status, name = tmp_path / "pg_wal" / "archive_status", "0" * 23 + "7"
    status.mkdir(parents=True)
    (status / f"{name}.ready").touch()
    (status.parent / name).write_text("WAL")
    primary = SimpleNamespace(data=tmp_path, has_ended=lambda: True, unarchived=lambda: [name])
    program["archive_the_rest"](primary, "cp %p %f.100%%f")
    assert (tmp_path / f"{name}.100%f").read_text() == "WAL"
    assert [one.suffix for one in status.iterdir()] == [".done"]

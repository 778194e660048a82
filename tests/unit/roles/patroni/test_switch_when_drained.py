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

ROLES = Path(__file__).resolve().parents[4] / "roles"


@pytest.mark.parametrize(
    ("answer", "result"),
    [((200, "Switched"), ("switched", "")), ((412, "no match"), ("failed", "Patroni answers 412: no match"))],
)
def test_senders_are_ended_while_patroni_stops_the_primary(
    monkeypatch: pytest.MonkeyPatch, answer: tuple[int, str], result: tuple[str, str]
) -> None:
    monkeypatch.setitem(sys.modules, "psycopg", ModuleType("psycopg"))
    # On a member, all files are in one folder.
    monkeypatch.syspath_prepend(ROLES / "replication/files")
    switch = runpy.run_path(str(ROLES / "patroni/files/switch_when_drained.py"))["Switch"]
    ended = threading.Event()

    def ask(_member: t.Any, request: dict[str, str]) -> tuple[int, str]:
        assert request == {"leader": "pg-a1", "candidate": "pg-a2"}
        assert ended.wait(30), "a sender blocks the shutdown"
        return answer

    monkeypatch.setitem(switch.act.__globals__, "ask", ask)
    assert switch().act(SimpleNamespace(member={"name": "pg-a1"}, candidate="pg-a2", end_senders=ended.set)) == result

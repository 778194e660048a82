# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An alert is on disk, or its request fails so that Alertmanager repeats it."""

from __future__ import annotations

import errno
import typing as t
from pathlib import Path

import pytest
from incidents import NOW

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import copies, journal_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.alerts_rules import Alert, known
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.response.desk import Desk, Message


def alerts(name: str) -> list[Alert]:
    return [Alert(name, "sev1", "", f"id of {name}", True, NOW, "")]


@pytest.fixture
def desk(tmp_path: Path) -> Desk:
    return Desk(tmp_path, "orders", [("NoPrimary", "TransactionsFail")], "first response of observer", lambda: NOW)


def test_an_unexpected_error_fails_all_requests_that_are_written_together(
    desk: Desk, monkeypatch: pytest.MonkeyPatch
) -> None:
    def failing(*_given: t.Any) -> None:
        raise OSError(errno.ENOLCK, "No locks available")

    monkeypatch.setattr(copies.fcntl, "flock", failing)
    other = Message(alerts("TransactionsFail"))
    desk._waiting.append(other)
    with pytest.raises(ResilienceError, match="No locks available"):
        desk.take(alerts("NoPrimary"))
    assert other.error is not None


def test_a_damaged_byte_in_a_journal_stops_no_alert(desk: Desk) -> None:
    desk.take(alerts("NoPrimary"))
    [file] = desk.directory.glob(f"*/{copies.JOURNAL}")
    file.write_bytes(file.read_bytes() + b"\xff" * 100_000 + b"\n")
    desk.take(alerts("TransactionsFail"))
    [incident] = desk.incidents()
    assert known(incident).names == {"NoPrimary", "TransactionsFail"}
    assert journal_rules.read(desk.journals()[incident.id]).problems

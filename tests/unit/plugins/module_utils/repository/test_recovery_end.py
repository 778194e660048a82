# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a recovery ended, read from PostgreSQL's history file."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import recovery_end

HISTORY = """\
1\t0/3000060\tno recovery target specified

# a comment
2\t16/B374D848\tbefore LSN 16/B374D850
"""


def test_the_history_begins_with_the_oldest_timeline() -> None:
    first, last = recovery_end.parse_history(HISTORY)
    assert (first.parent, first.lsn, first.reason) == (1, "0/3000060", "no recovery target specified")
    assert (last.parent, last.lsn, last.reason) == (2, "16/B374D848", "before LSN 16/B374D850")
    assert recovery_end.last_switch(HISTORY) == last


@pytest.mark.parametrize(
    ("written", "path"),
    [
        ("1 0/10; 3 0/50; 4 0/20", "1 0/10; 3 0/20"),
        ("1 0/30; 2 0/40; 3 0/50; 4 0/20; 5 0/60", "1 0/20; 5 0/60"),
        ("1 0/30; 2 0/20; 3 0/40; 4 0/10", "1 0/10"),
        ("1 0/30; 2 0/30", "1 0/30; 2 0/30"),
    ],
)
def test_timelines_that_a_recovery_did_not_reach_are_no_ancestors(written: str, path: str) -> None:
    switches = recovery_end.parse_history(written.replace(";", "\n"))
    assert "; ".join(f"{one.parent} {one.lsn}" for one in switches) == path


def test_a_line_without_a_reason_is_read() -> None:
    assert recovery_end.last_switch("1\t0/3000060\n").reason == ""


@pytest.mark.parametrize("text", ["", "\n\n", "# only a comment\n"])
def test_an_empty_history_proves_nothing(text: str) -> None:
    with pytest.raises(UnknownError):
        recovery_end.last_switch(text)


@pytest.mark.parametrize(
    ("target", "reached"),
    [(None, True), ("16/B374D848", True), ("16/B374D849", False), ("9/FFFFFFFF", True), ("17/0", False)],
)
def test_a_target_is_reached_or_not(target: str | None, reached: bool) -> None:
    assert recovery_end.reached(recovery_end.last_switch(HISTORY), target_lsn=target) is reached


def test_the_error_quotes_the_fatal_messages_of_the_log() -> None:
    log = "\n".join(
        [
            "LOG:  starting point-in-time recovery",
            *(f"FATAL:  early {i}" for i in range(9)),
            "FATAL:  recovery ended before configured recovery target was reached",
            "HINT:  look",
            "LOG:  shutting down",
        ]
    )
    lines = recovery_end.fatal_lines(log)
    assert len(lines) == 5
    assert lines[-2:] == ["FATAL:  recovery ended before configured recovery target was reached", "HINT:  look"]
    assert recovery_end.fatal_lines("LOG:  all is well") == []


@pytest.mark.parametrize(
    "unread",
    [
        "LOG:  incorrect resource manager data checksum in record at 0/6001234",
        "LOG:  invalid record length at 0/6001234: wanted 24, got 0",
        "LOG:  unexpected pageaddr 0/4000000 in log segment 000000010000000000000006, offset 0",
        "2026-01-01 00:00:00 UTC LOG:  record with incorrect prev-link 0/0 at 0/6001234",
    ],
)
def test_unreadable_wal_comes_first_and_refused_clients_are_ignored(unread: str) -> None:
    died = "FATAL:  recovery ended before configured recovery target was reached"
    states = ("starting up", "not accepting connections", "shutting down", "not yet accepting connections")
    clients = [f"FATAL:  the database system is {state}" for state in states]
    log = "\n".join(["LOG:  redo starts at 0/6000028", clients[0], unread, *clients, died, *clients])
    assert recovery_end.fatal_lines(log) == [unread, died]


def test_a_history_file_is_named_in_hexadecimal() -> None:
    assert recovery_end.history_file_name(26) == "0000001A.history"


@pytest.mark.parametrize("text", ["0/0", "16/B374D848", "ffffffff/FFFFFFFF"])
def test_a_wal_position_is_parsed(text: str) -> None:
    assert checked_lsn(text) == text


@pytest.mark.parametrize("text", ["", "16", "16/", "G/0", "0/0'; DROP TABLE x", "0/0\n", "123456789/0"])
def test_an_invalid_position_is_refused(text: str) -> None:
    with pytest.raises(InputError, match="the value is not an LSN"):
        checked_lsn(text)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Calculate until when all commits are archived. The result is never too late, even for an idle database."""

from __future__ import annotations

import dataclasses

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.archived_rules import (
    Archived,
    Position,
    archived,
    safe_until,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Backup
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import Holdings

REACH = Archived(
    path=((1, 500), (2, None)), lsn=1000, gaps=0, last_time=None, window_start=None, window_end=None
)  # fmt: skip


def at(moment: float, lsn: int, snapshot: str = "9:9:", timeline: int = 2) -> Position:
    return Position(moment, timeline, lsn, snapshot)


def moment(*positions: Position, reach: Archived = REACH, before: Position | None = None) -> float | None:
    safe = safe_until(positions, reach, before)
    return None if safe is None else safe.at


def test_all_commits_before_the_newest_archived_position_are_safe() -> None:
    assert moment(at(1, 900, "7:7:"), at(2, 1000, "8:8:"), at(3, 1001, "9:9:")) == 2
    assert moment(at(3, 1001)) is None
    assert moment() is None


def test_an_idle_database_stays_safe_although_checkpoints_write_wal() -> None:
    assert moment(at(1, 1000), at(2, 1100), at(3, 1200)) == 3
    # After one more transaction, it is no longer safe: only the primary has that transaction.
    assert moment(at(1, 1000), at(2, 1100), at(3, 1200, "10:10:")) == 2


def test_a_running_transaction_may_have_committed_meanwhile() -> None:
    assert moment(at(1, 1000, "8:9:8"), at(2, 1100, "8:9:8")) == 1


def test_a_position_on_an_abandoned_timeline_is_not_safe() -> None:
    assert moment(at(1, 500, timeline=1)) == 1
    assert moment(at(1, 501, timeline=1)) is None
    assert moment(at(1, 900, timeline=3)) is None
    # Transactions with the same ids on another timeline are different ones.
    assert moment(at(1, 500, timeline=1), at(2, 1100)) == 1


def test_an_earlier_result_stays_valid_while_the_archive_has_its_wal() -> None:
    before = at(5, 950)
    assert moment(at(6, 1001, "12:12:"), before=before) == 5
    assert moment(before=before, reach=dataclasses.replace(REACH, lsn=900)) is None
    assert moment(before=before, reach=dataclasses.replace(REACH, lsn=None)) is None


def test_idle_minutes_are_remembered_with_their_archived_position() -> None:
    safe = safe_until([at(1, 1000), at(2, 1100)], REACH, None)
    assert safe is not None and (safe.at, safe.lsn) == (2, 1000)
    assert moment(at(3, 1200), before=safe) == 3


def holdings(*segments: int) -> Holdings:
    backup = Backup(
        label="B", type="full", repo=1, database=1, start_segment="000000010000000000000003",
        stop_segment="000000010000000000000003", start_lsn=0x3000028, stop_lsn=0x3000158, started=90, stopped=100,
        size=1, repository_size=1, error=False,
    )  # fmt: skip
    files = {f"0000000100000000/00000001000000000000{n:04X}-{n:040x}.zst": 1000 + n for n in segments}
    return Holdings(walk(1, files, {}), (backup,), frozenset({"B"}))


def test_only_wal_before_the_first_gap_counts() -> None:
    whole = archived(holdings(3, 4, 5))
    assert (whole.lsn, whole.gaps, whole.last_time) == (0x6000000, 0, 1005)
    assert (whole.window_start, whole.window_end) == (100.0, 1005)
    torn = archived(holdings(3, 5))
    assert (torn.lsn, torn.gaps, torn.last_time, torn.window_end) == (0x4000000, 1, 1005, 1003)


@pytest.mark.parametrize(("fork", "gaps"), [("0/50000A0", 0), ("0/60000A0", 1)])
def test_a_gap_before_a_fork_counts(fork: str, gaps: int) -> None:
    names = ["000000010000000000000003", "000000010000000000000004", f"00000002000000000000000{fork[2]}"]
    files = {f"{name}-{'0' * 40}.zst": 1000 + place for place, name in enumerate(names)}
    chain = walk(1, {**files, "00000002.history": 1002}, {2: f"1 {fork} promoted"})
    assert archived(dataclasses.replace(holdings(), chain=chain)).gaps == gaps


def test_wal_that_no_backup_can_use_is_no_recovery_window() -> None:
    assert archived(holdings(4, 5)).window_start is None
    empty = archived(holdings())
    assert (empty.lsn, empty.gaps, empty.last_time, empty.path) == (None, 0, None, ())

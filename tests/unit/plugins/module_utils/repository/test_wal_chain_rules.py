# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check archived WAL by its file names: gaps, forks, missing history files, and two servers on one timeline."""

from __future__ import annotations

import time

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import wal_chain_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import Fork, Span

MB16 = wal_chain_rules.SEGMENT_SIZE
SUM = "4aab138abd2f182264da36923313e20b95c4658c"


def archived(timeline: int, *segments: int, checksum: str = SUM) -> dict[str, int]:
    """Return files like repo-ls. Each one is a second newer than the one before."""
    files = {}
    for segment in segments:
        name = wal_chain_rules.segment_name(timeline, segment)
        files[f"{name[:16]}/{name}-{checksum}.zst"] = 1000 + segment
    return files


def test_names_and_numbers_of_segments_can_be_converted() -> None:
    assert wal_chain_rules.parse_segment("00000001000000020000000A") == (1, 2 * 256 + 10)
    assert wal_chain_rules.segment_name(1, 2 * 256 + 10) == "00000001000000020000000A"
    assert wal_chain_rules.segment_name(1, 256) == "000000010000000100000000"
    assert wal_chain_rules.parse_segment("000000010000000100000000", 64 * 1024 * 1024) == (1, 64)


def test_a_complete_archive_has_one_range_without_gaps() -> None:
    chain = wal_chain_rules.walk(1, archived(1, *range(1, 300)), {})
    assert chain.timelines[1].spans == (Span(1, 299),)
    assert chain.timelines[1].gaps == ()
    reach = chain.reach(1, 1, 5 * MB16 + 40)
    assert (reach.lsn, reach.missing, reach.reason) == (300 * MB16, chain.name(1, 300), "")


@pytest.mark.parametrize(("late", "newest"), [(4, 2), (5, 1)], ids=["before the fork", "after the fork"])
def test_a_late_segment_makes_its_timeline_the_newest_only_after_the_fork(late: int, newest: int) -> None:
    files = {**archived(1, 3), **archived(2, 5), "00000002.history": 1004, **dict.fromkeys(archived(1, late), 2000)}
    assert wal_chain_rules.walk(1, files, {2: "1 0/50000A0 promoted"}).newest() == newest


def test_a_gap_ends_the_range_and_is_named() -> None:
    chain = wal_chain_rules.walk(1, archived(1, 1, 2, 3, 5, 6), {})
    assert chain.timelines[1].gaps == (Span(4, 4),)
    reach = chain.reach(1, 1, 1 * MB16)
    assert (reach.lsn, reach.missing) == (4 * MB16, "000000010000000000000004")
    assert reach.reason, "a gap must never look like the end of the archive"
    assert not chain.reach(1, 1, 5 * MB16).reason


def test_missing_first_segments_are_a_gap() -> None:
    reach = wal_chain_rules.walk(1, archived(1, 4, 5), {}).reach(1, 1, 3 * MB16)
    assert (reach.missing, bool(reach.reason)) == ("000000010000000000000003", True)


def test_a_gap_is_found_after_a_restore_that_aimed_at_a_later_timeline() -> None:
    files = archived(1, *range(1, 9)) | archived(2, 9) | archived(3, 3, *range(5, 12))
    chain = wal_chain_rules.walk(1, files, {2: "1 0/90000A0", 3: "1 0/90000A0\n2 0/3000100"})
    assert chain.reach(3, 1, 2 * MB16).missing == chain.name(3, 4)
    assert chain.reach(3, 1, 6 * MB16).reason, "a backup of the abandoned part leads nowhere"


def test_the_fork_comes_from_the_new_timelines_history() -> None:
    history = f"1\t{lsn_text(5 * MB16 + 100)}\tno recovery target specified\n"
    files = archived(1, 1, 2, 3, 4, 5, 6, 7) | archived(2, 5, 6) | {"00000002.history": 2000}
    chain = wal_chain_rules.walk(1, files, {2: history})
    assert chain.timelines[2].forks == (Fork(1, 5 * MB16 + 100),)
    assert chain.lineage(2) == [(1, 5 * MB16 + 100), (2, None)]
    assert chain.reach(2, 1, 2 * MB16).lsn == 7 * MB16
    del files["0000000200000000/" + chain.name(2, 5) + f"-{SUM}.zst"]
    reach = wal_chain_rules.walk(1, files, {2: history}).reach(2, 1, 2 * MB16)
    assert (reach.missing, bool(reach.reason)) == (chain.name(2, 5), True)


def test_the_last_segment_before_a_fork_must_be_there() -> None:
    history = f"1\t{lsn_text(5 * MB16 + 100)}\tno recovery target specified\n"
    files = archived(1, 1, 2, 3) | archived(2, 5, 6) | {"00000002.history": 2000}
    reach = wal_chain_rules.walk(1, files, {2: history}).reach(2, 1, 2 * MB16)
    assert (reach.lsn, reach.missing, reach.reason) == (4 * MB16, "000000010000000000000004", "missing")


def test_wal_of_the_old_timeline_after_the_fork_does_not_count() -> None:
    history = f"1\t{lsn_text(3 * MB16)}\tbefore LSN\n"
    files = archived(1, 1, 2, 3, 4, 5) | archived(2, 3) | {"00000002.history": 1}
    chain = wal_chain_rules.walk(1, files, {2: history})
    assert chain.reach(2, 1, 4 * MB16).reason == "timeline 2 left timeline 1 before, at 0/3000000"
    assert chain.reach(1, 2, 3 * MB16).reason == "timeline 2 is not an ancestor of timeline 1"


def test_a_timeline_without_its_history_file_is_reported() -> None:
    chain = wal_chain_rules.walk(1, archived(1, 1, 2) | archived(2, 2, 3), {})
    assert chain.lost_histories == (2,)


def test_two_versions_of_one_segment_are_an_error() -> None:
    files = archived(1, 1, 2) | archived(1, 2, checksum="b" * 40)
    assert wal_chain_rules.walk(1, files, {}).timelines[1].contradictions == (2,)


def test_partial_segments_backup_files_and_other_files_are_ignored() -> None:
    name = wal_chain_rules.segment_name(1, 2)
    files = archived(1, 1) | {f"x/{name}.partial-{SUM}.zst": 5, f"x/{name}.00000028.backup": 5, "x/readme": 5}
    chain = wal_chain_rules.walk(1, files, {})
    assert chain.timelines[1].spans == (Span(1, 1),)
    assert chain.timelines[1].partials == (2,)
    assert chain.unknown_files == ("x/readme",)


def test_the_newest_timeline_is_the_one_that_was_archived_last() -> None:
    """A drill may have archived a higher timeline by mistake, while the cluster continues on a lower one."""
    files = archived(1, *range(1, 10)) | archived(2, 4) | {"00000002.history": 1}
    assert wal_chain_rules.walk(1, files, {2: "1\t0/4000100\tx\n"}).newest() == 1


@pytest.mark.parametrize("missing", [None, 25_000])
def test_fifty_thousand_segments_are_checked_fast(missing: int | None) -> None:
    files = archived(1, *(n for n in range(1, 50_001) if n != missing))
    begin = time.process_time()
    chain = wal_chain_rules.walk(1, files, {})
    reach = chain.reach(1, 1, MB16)
    assert time.process_time() - begin < 2
    assert bool(reach.reason) is (missing is not None)


@given(st.sets(st.integers(0, 40)), st.integers(-2, 42))
def test_a_segment_belongs_to_the_range_that_contains_it(numbers: set[int], segment: int) -> None:
    line = wal_chain_rules.Timeline(1, tuple(wal_chain_rules.spans(numbers)), (), history=False)
    found = line.span_of(segment)
    assert (found is not None) == (segment in numbers)
    assert found is None or found.first <= segment <= found.last

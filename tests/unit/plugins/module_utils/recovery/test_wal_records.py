# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the output of pg_waldump. PostgreSQL 15 and 17 wrote it for the same statements."""

from __future__ import annotations

import itertools

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.wal_records import Written

HEAP = (
    "rmgr: Heap        len (rec/tot):     61/    61, tx:        {xid}, lsn: {lsn}, prev 0/00, desc: {what}, "
    "blkref #0: rel 1663/5/{node} blk 0"
)
ENDED = "rmgr: Transaction len (rec/tot):     34/    34, tx:        {xid}, lsn: {lsn}, prev 0/00, desc: {what}"
WHEN = "2026-11-23 15:37:27.703151 UTC"
RUNNING = "RUNNING_XACTS nextXid 750 latestCompletedXid 749 oldestRunningXid 740"
ONLINE, SHUTDOWN = "CHECKPOINT_ONLINE redo 0/5000028; tli 1", "CHECKPOINT_SHUTDOWN redo 0/5000028; tli 1"

LSN = map("0/{:X}".format, itertools.count(1))


def heap(xid: int, what: str, node: int = 16384) -> str:
    return HEAP.format(xid=xid, what=what, node=node, lsn=next(LSN))


def ended(xid: int, what: str) -> str:
    return ENDED.format(xid=xid, what=what, lsn=next(LSN))


def written(*lines: str) -> Written:
    found = Written()
    for line in lines:
        found.take([line])
    return found


@pytest.mark.parametrize(
    ("what", "kind"),
    [
        ("INSERT+INIT off: 1, flags: 0x00", "inserted"),
        ("INSERT off 2 flags 0x00", "inserted"),
        ("HOT_UPDATE old_xmax: 743, old_off: 1, old_infobits: [], flags: 0x20, new_xmax: 0, new_off: 5", "updated"),
        ("HOT_UPDATE off 1 xmax 729 flags 0x20 ; new off 5 xmax 0", "updated"),
        ("UPDATE off 5 xmax 735 flags 0x60 ; new off 7 xmax 0", "updated"),
        ("DELETE xmax: 744, off: 2, infobits: [KEYS_UPDATED], flags: 0x00", "deleted"),
        ("DELETE off 2 flags 0x00 KEYS_UPDATED ", "deleted"),
    ],
)
def test_changes_of_a_committed_transaction_are_counted(what: str, kind: str) -> None:
    found = written(heap(740, what), ended(740, f"COMMIT {WHEN}"))
    assert found.by_relation() == {(5, 16384): {kind: 1}}
    assert (found.committed, found.transactions) == ({740: WHEN}, 1)


@pytest.mark.parametrize(
    "what", ["MULTI_INSERT ntuples: 2, flags: 0x02, offsets: [12, 13]", "MULTI_INSERT 2 tuples flags 0x02"]
)
def test_rows_of_copy_are_counted_by_record(what: str) -> None:
    record = heap(748, what).replace("rmgr: Heap ", "rmgr: Heap2")
    assert written(record, ended(748, f"COMMIT {WHEN}")).by_relation() == {(5, 16384): {"inserted": 1}}


def test_subtransactions_are_committed_with_their_transaction() -> None:
    found = written(
        heap(741, "INSERT off: 3"), ended(740, f"COMMIT {WHEN}; subxacts: 741 742; inval msgs: catcache 55")
    )
    assert found.committed == dict.fromkeys((740, 741, 742), WHEN)
    assert (found.transactions, found.by_relation()) == (1, {(5, 16384): {"inserted": 1}})


def test_a_prepared_transaction_is_committed_by_its_own_id() -> None:
    lines = heap(746, "INSERT off: 7"), ended(746, f"PREPARE gid p1: {WHEN}")
    assert written(*lines).committed == {}
    assert sorted(written(*lines, ended(0, f"COMMIT_PREPARED 746: {WHEN}")).committed) == [746]


@pytest.mark.parametrize("end", [[], [ended(745, f"ABORT {WHEN}")]])
def test_changes_without_a_commit_do_not_count(end: list[str]) -> None:
    found = written(heap(745, "INSERT off: 6"), *end)
    assert (found.by_relation(), found.transactions) == ({}, 0)


@pytest.mark.parametrize(
    ("later", "answered"),
    [
        ([], set()),
        ([f"{RUNNING}; 2 xacts: 743 740"], set()),
        ([f"{RUNNING}; 1 xacts: 740; 1 subxacts: 741"], set()),
        ([f"{RUNNING}; 1 xacts: 740", f"{RUNNING}; 1 xacts: 743; 1 subxacts: 740"], {740, 741}),
        ([RUNNING], {740, 741}),
        ([SHUTDOWN, RUNNING], set()),
        ([RUNNING, SHUTDOWN], {740, 741}),
        ([RUNNING, ONLINE, SHUTDOWN], set()),
        ([RUNNING, ONLINE, RUNNING, SHUTDOWN], {740, 741}),
        ([RUNNING, ONLINE, f"COMMIT {WHEN}", SHUTDOWN], {740, 741}),
    ],
)
def test_a_commit_is_answered_if_it_no_longer_runs_on_the_same_server(later: list[str], answered: set[int]) -> None:
    commit = ended(740, f"COMMIT {WHEN}; subxacts: 741")
    assert written(commit, *(ended(0, one) for one in later)).waits.answered == answered


def test_a_commit_without_a_changed_row_may_have_changed_rows_before() -> None:
    found = Written()
    message = 'MESSAGE transactional, prefix "{}"; payload (0 bytes): '
    found.take_messages([ended(741, message.format("resilience")), ended(744, message.format("outbox"))])
    found.take([heap(743, "INPLACE off: 1"), ended(742, f"COMMIT {WHEN}; subxacts: 743"), heap(745, "LOCK off: 1")])
    found.take(ended(xid, f"COMMIT {WHEN}") for xid in (740, 741, 744, 745))
    assert found.only_committed == {740, 744, 745}


def test_other_output_is_ignored() -> None:
    other = ended(0, "RUNNING_XACTS nextXid 750").replace("Transaction", "Standby")
    found = written(
        other,
        "pg_waldump: first record is after 0/1, at 0/2",
        "",
        heap(740, "LOCK xmax: 740, off: 1"),
        heap(740, "INPLACE off: 1"),
    )
    assert found.by_relation() == {}


def test_relations_of_different_databases_are_distinguished() -> None:
    found = written(
        heap(740, "INSERT off: 1"),
        heap(740, "INSERT off: 2", node=16390),
        heap(740, "INSERT off: 1").replace("1663/5/", "1663/6/"),
        ended(740, f"COMMIT {WHEN}"),
    )
    assert sorted(found.by_relation()) == [(5, 16384), (5, 16390), (6, 16384)]


def test_a_record_that_appears_twice_counts_once() -> None:
    lines = [heap(740, "INSERT off: 1"), ended(740, f"COMMIT {WHEN}")]
    found = written(*lines, lines[1], heap(741, "INSERT off: 2"), ended(741, f"COMMIT {WHEN}"))
    assert (found.transactions, found.by_relation()) == (2, {(5, 16384): {"inserted": 2}})

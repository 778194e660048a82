# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose how a member rejoins, for each state of its data."""

from __future__ import annotations

import random
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import (
    Ancestor,
    Method,
    Remains,
    Source,
    common_ancestor,
    decide,
    diverged,
    forks_ahead,
    own_history,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import TimelineSwitch


def left(*switches: tuple[int, str]) -> list[TimelineSwitch]:
    return [TimelineSwitch(parent, lsn, "no recovery target specified") for parent, lsn in switches]


#: The primary left timeline 1 at 0/5000148, and writes timeline 2.
PRIMARY = Source("pg-a2", "77", 2, left((1, "0/5000148")))


def remains(**more: t.Any) -> Remains:
    """An old primary that was shut down exactly where the new timeline begins."""
    given = {
        "name": "pg-a1", "has_data": True, "system_id": "77", "shut_down": True, "timeline": 1,
        "end_lsn": "0/50000D0", "ended_as_primary": True,
    }  # fmt: skip
    return Remains(**{**given, **more})


def test_an_old_primary_without_extra_wal_is_started() -> None:
    decision = decide(remains(), PRIMARY)
    assert decision.method is Method.START
    assert decision.fork_lsn is None


@pytest.mark.parametrize("end", ["0/5000148", "0/6000028", "1/0"])
def test_an_old_primary_with_extra_wal_is_rewound_to_the_fork(end: str) -> None:
    decision = decide(remains(end_lsn=end), PRIMARY)
    assert decision.method is Method.REWIND
    assert decision.fork_lsn == "0/5000148"
    assert end in decision.reason


def test_an_old_primary_that_crashed_is_rewound_because_its_last_write_is_unknown() -> None:
    decision = decide(remains(shut_down=False), PRIMARY)
    assert decision.method is Method.REWIND
    assert decision.fork_lsn == "0/5000148"


@pytest.mark.parametrize("shut_down", [True, False])
def test_a_standby_that_was_down_is_started_even_after_a_crash(shut_down: bool) -> None:
    held = remains(ended_as_primary=False, shut_down=shut_down, end_lsn="0/5000148")
    assert decide(held, PRIMARY).method is Method.START


def test_a_standby_that_replayed_more_than_the_new_primary_is_rewound() -> None:
    assert decide(remains(ended_as_primary=False, end_lsn="0/5000149"), PRIMARY).method is Method.REWIND


def test_a_streaming_standby_is_not_changed() -> None:
    streaming = remains(in_recovery=True, streams=True, timeline=2, end_lsn="0/7000000", history=PRIMARY.history)
    assert decide(streaming, PRIMARY).method is Method.NONE


def test_a_standby_that_streams_another_timeline_is_not_healthy() -> None:
    streaming = remains(in_recovery=True, streams=True, end_lsn="0/7000000", ended_as_primary=False)
    assert decide(streaming, PRIMARY).method is Method.REWIND


def test_a_standby_that_lost_its_connection_is_waited_for() -> None:
    waiting = remains(in_recovery=True, ended_as_primary=False, end_lsn="0/5000000")
    assert decide(waiting, PRIMARY).method is Method.WAIT


def test_a_second_primary_is_never_changed() -> None:
    with pytest.raises(RefusedError) as error:
        decide(remains(in_recovery=False), PRIMARY)
    assert "both run as a primary" in error.value.message
    assert error.value.next_playbook == "runbooks.split_brain.respond"


@pytest.mark.parametrize("more", [{}, {"unfinished": "rewind"}, {"streams": True, "in_recovery": True}])
def test_data_of_another_cluster_are_never_changed(more: dict[str, t.Any]) -> None:
    with pytest.raises(RefusedError, match="another cluster"):
        decide(remains(system_id="78", **more), PRIMARY)


def test_a_member_without_data_is_restored_by_the_role() -> None:
    assert decide(Remains("pg-a1", False), PRIMARY).method is Method.BUILD


@pytest.mark.parametrize("has_data", [True, False])
def test_data_of_an_interrupted_restore_are_restored_again(has_data: bool) -> None:
    cut_off = remains(has_data=has_data, unfinished="rewind", in_recovery=True if has_data else None, streams=True)
    decision = decide(cut_off._replace(timeline=2), PRIMARY)
    assert decision.method is Method.RESTORE
    assert "rewind was cut off" in decision.reason


@pytest.mark.parametrize("unknown", [{"timeline": None}, {"end_lsn": None}])
def test_data_with_an_unknown_end_are_restored(unknown: dict[str, t.Any]) -> None:
    assert decide(remains(**unknown), PRIMARY).method is Method.RESTORE


def test_a_member_that_was_promoted_by_mistake_is_rewound_to_the_first_fork() -> None:
    """Both left timeline 1: the primary at 0/5000148 for timeline 2, and this member later for timeline 3."""
    stray = remains(timeline=3, end_lsn="0/9000028", history=left((1, "0/6000000")))
    decision = decide(stray, PRIMARY)
    assert decision.method is Method.REWIND
    assert decision.fork_lsn == "0/5000148"


def test_two_timelines_with_the_same_number_can_be_different() -> None:
    """Two standbys that were promoted separately both call their timeline 2. They began it at different positions."""
    mine, theirs = left((1, "0/6000000")), left((1, "0/5000148"))
    assert common_ancestor(2, mine, 2, theirs) == Ancestor(1, "0/5000148")


def test_a_member_without_a_common_history_is_restored() -> None:
    assert common_ancestor(7, [], 9, []) is None
    assert decide(remains(timeline=7), PRIMARY._replace(timeline=9, history=())).method is Method.RESTORE


def test_an_emptied_history_file_is_no_history_of_its_own_if_the_primary_has_left_that_timeline() -> None:
    later = Source("pg-a2", "77", 4, left((1, "0/3000000"), (2, "0/5000148")))
    emptied = remains(timeline=2, data_timeline=2, end_lsn="0/6000028")
    decision = decide(emptied, later)
    assert own_history(emptied, later) is None and decision.method is Method.RESTORE
    assert [fork.lsn for fork in forks_ahead(emptied, later, decision)] == ["0/5000148"], "its commits are still read"
    assert own_history(emptied._replace(timeline=3), later) is not None


def test_a_member_is_restored_if_two_servers_wrote_the_same_timeline() -> None:
    twin = remains(timeline=2, history=PRIMARY.history, end_lsn="0/5000200")
    assert decide(twin, PRIMARY).method is Method.RESTORE
    assert decide(twin._replace(ended_as_primary=False), PRIMARY).method is Method.START


def test_data_on_the_primarys_timeline_have_not_diverged() -> None:
    ancestor = common_ancestor(2, PRIMARY.history, 2, PRIMARY.history)
    assert ancestor == Ancestor(2, None)
    assert not diverged(remains(timeline=2, end_lsn="9/0"), ancestor)


def lsn(position: int) -> str:
    return f"{position >> 32:X}/{position & 0xFFFFFFFF:X}"


def test_the_fork_of_any_two_histories_is_found(seed: int = 20261123) -> None:
    """Both histories share their first timelines, and then diverge.

    Their fork is the end of the shared part, from both sides.
    """
    random_ = random.Random(seed)
    for _attempt in range(500):
        positions = sorted(random_.sample(range(1, 10_000), 8))
        trunk = [(number + 1, lsn(positions[number] << 20)) for number in range(random_.randint(0, 3))]
        last = len(trunk) + 1
        fork, later = positions[4] << 20, positions[5] << 20
        mine = left(*trunk, (last, lsn(fork)))
        other_number = last + random_.randint(1, 3)
        theirs = left(*trunk, (last, lsn(later)))
        expected = Ancestor(last, lsn(fork))
        assert common_ancestor(last + 1, mine, other_number, theirs) == expected
        assert common_ancestor(other_number, theirs, last + 1, mine) == expected
        # If one history only has the shared part, the fork is where the other one left it.
        assert common_ancestor(last, left(*trunk), last + 1, mine) == expected


def test_more_wal_never_makes_a_diverged_member_valid(seed: int = 7) -> None:
    """A diverged member stays diverged if its WAL grows.

    If a standby is refused, a primary with the same WAL is refused, too.
    """
    random_ = random.Random(seed)
    fork = lsn_number("0/5000148")
    for _attempt in range(200):
        ends = sorted(fork + random_.randint(-(1 << 24), 1 << 24) for _end in range(6))
        ancestor = Ancestor(1, "0/5000148")
        as_primary = [diverged(remains(end_lsn=lsn(end)), ancestor) for end in ends]
        as_standby = [diverged(remains(end_lsn=lsn(end), ended_as_primary=False), ancestor) for end in ends]
        assert as_primary == sorted(as_primary)
        assert as_standby == sorted(as_standby)
        assert all(primary or not standby for primary, standby in zip(as_primary, as_standby, strict=True))

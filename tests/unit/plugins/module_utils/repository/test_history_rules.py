# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which history a recovery target means, after restores, promotions and a second primary."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import history_rules, wal_chain_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import End

SEGMENT = wal_chain_rules.SEGMENT_SIZE
HOUR = 3600


class Line(t.NamedTuple):
    """A timeline with one archived commit in each segment: hours by segment. ``fork``: parent and segment."""

    commits: dict[int, float]
    fork: tuple[int, int] | None = None
    arrival: float | None = None


class Archive:
    def __init__(self, *lines: Line) -> None:
        self.lines = dict(enumerate(lines, start=1))
        files, histories = {}, {1: ""}
        for number, line in self.lines.items():
            for segment, hour in line.commits.items():
                files[wal_chain_rules.segment_name(number, segment)] = int((line.arrival or hour) * HOUR) + 1
            if line.fork:
                parent, segment = line.fork
                histories[number] = f"{histories[parent]}{parent}\t{lsn_text(segment * SEGMENT + 50)}\treason\n"
                files[f"{number:08X}.history"] = int((line.arrival or min(line.commits.values())) * HOUR)
        self.chain = wal_chain_rules.walk(1, files, histories)

    def first_commit(self, timeline: int) -> float:
        return min(self.lines[timeline].commits.values()) * HOUR

    def end(self, timeline: int) -> End:
        segment, hour = max(self.lines[timeline].commits.items())
        return End(segment * SEGMENT + 200, hour * HOUR, segment * SEGMENT + 100)

    def places(self, *_given: object) -> t.NoReturn:
        raise AssertionError("a time needs no search")


FIRST = Line({1: 1, 2: 2, 3: 3, 4: 4})
RESTORED = (FIRST, Line({2: 5, 3: 6}, (1, 2)))
SWITCHED = (FIRST, Line({5: 5, 6: 6}, (1, 5)))
#: Timelines 1 and 2 were written at the same time, until hour 4. Then a restore went back to before their fork.
TWO_ABANDONED = (FIRST, Line({3: 2.5, 4: 5, 5: 6}, (1, 3)), Line({2: 7}, (1, 2)))


@pytest.mark.parametrize(
    ("lines", "current", "hour", "expected"),
    [
        pytest.param(RESTORED, 2, 3.5, 1, id="abandoned"),
        pytest.param(RESTORED, 2, 5.5, 2, id="after the restore"),
        pytest.param(RESTORED, 2, 4.5, 1, id="during the restore, the new timeline lacks the last commits"),
        pytest.param((*RESTORED, Line({3: 7, 4: 8}, (1, 3))), 3, 5.5, 2, id="between two restores"),
        pytest.param((*RESTORED, Line({3: 7, 4: 8}, (1, 3))), 3, 3.5, 1, id="before two restores"),
        pytest.param(SWITCHED, 2, 4.5, 2, id="only the next timeline has the last segment"),
        pytest.param((*SWITCHED, Line({2: 7}, (1, 2))), 3, 4.5, 2, id="the next timeline is abandoned"),
        pytest.param((FIRST, Line({2: 5, 3: 6}, (1, 2), arrival=9)), 2, 5.5, 2, id="archived late"),
        pytest.param((FIRST, Line({2: 2.5}, (1, 2))), 1, 3.5, 1, id="promoted by mistake"),
        pytest.param((FIRST, Line({2: 2.5}, (1, 2)), Line({5: 5}, (1, 5))), 3, 4.5, 3, id="mistake, then switchover"),
        pytest.param((FIRST, SWITCHED[1]._replace(arrival=3.99), TWO_ABANDONED[2]), 3, 5.5, 2, id="a slow clock"),
        pytest.param((FIRST, Line({3: 2.5}, (1, 3)), TWO_ABANDONED[2]), 3, 3.5, 1, id="the mistake had ended"),
    ],
)
def test_a_time_means_the_history_of_that_time(lines: tuple[Line], current: int, hour: float, expected: int) -> None:
    archive = Archive(*lines)
    assert history_rules.timeline_at(hour * HOUR, current, archive.chain, archive) == expected


@pytest.mark.parametrize("hour", [3.5, 4.5, 6.5])
def test_a_person_chooses_between_two_abandoned_histories_of_one_time(hour: float) -> None:
    archive = Archive(*TWO_ABANDONED)
    with pytest.raises(InputError, match="timelines 1 and 2"):
        history_rules.timeline_at(hour * HOUR, 3, archive.chain, archive)


def test_the_end_of_a_timeline_is_read_if_its_wal_arrived_after_its_time() -> None:
    assert Archive(*SWITCHED).chain.archived_late() == []
    assert Archive(FIRST._replace(arrival=9), SWITCHED[1]).chain.archived_late() == [1]

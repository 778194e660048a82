# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long answers usually take at each hour of the week, and the limits that follow from it. Pure.

Samples are counted in buckets, each a fifth wider than the one before. So counts can be added up, and a percentile is
exact to 10 %.
"""

from __future__ import annotations

import math
import typing as t
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records_rules as records
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import Record
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc

SCHEMA = "fraiseql.resilience/baseline/1"
SAMPLES = "fraiseql.resilience/latencies/1"
#: The lower bound of the first bucket in seconds, and the ratio between two bounds.
SHORTEST, GROWTH = 1e-5, 1.2
#: Hours of a week, from Monday 00:00 UTC.
HOURS = 168
PARTS = {"p50": 0.50, "p95": 0.95, "p99": 0.99}

Buckets = Mapping[int, int]
Limits = tuple[float, float]
Span = tuple[float, float]


def bucket(seconds: float) -> int:
    return max(0, math.floor(math.log(max(seconds, SHORTEST) / SHORTEST) / math.log(GROWTH)))


def percentile(counted: Buckets, part: float) -> float:
    """A percentile in seconds: the geometric middle of its bucket."""
    wanted, seen = math.ceil(part * sum(counted.values())), 0
    for number in sorted(counted):
        seen += counted[number]
        if seen >= wanted:
            return float(SHORTEST * GROWTH ** (number + 0.5))
    raise ValueError("a percentile needs samples")


def hour_of_week(at: float) -> int:
    moment = datetime.fromtimestamp(at, timezone.utc)
    return moment.weekday() * 24 + moment.hour


@dataclass(frozen=True)
class Counted:
    """The samples of one hour of the week, from all weeks."""

    buckets: Counter[int] = field(default_factory=Counter)

    def as_dict(self) -> dict[str, t.Any]:
        told = {name: float(f"{percentile(self.buckets, part):.4g}") for name, part in PARTS.items()}
        return {"samples": sum(self.buckets.values()), **told}


@dataclass(frozen=True)
class Sums:
    hours: Mapping[int, Counted]
    masked: int
    problems: Sequence[str]


def summed(lines: Iterable[Record], since: float, masked: Sequence[Span]) -> Sums:
    """Count the samples since a moment by hour of the week.

    :param masked: the begin and end of incidents. Lines that overlap one are left out.
    """
    hours: dict[int, Counted] = {}
    left_out, problems = 0, []
    for line in lines:
        begin, seconds, counted = records.moment(line, "utc"), records.number(line, "seconds"), _buckets(line)
        if begin is None or seconds is None or counted is None:
            problems.append(f"a record of {line.get('utc', 'no time')} cannot be read")
        elif begin < since:
            continue
        elif any(first <= begin + seconds and begin <= last for first, last in masked):
            left_out += sum(counted.values())
        else:
            hours.setdefault(hour_of_week(begin), Counted()).buckets.update(counted)
    return Sums(hours, left_out, problems)


def _buckets(line: Record) -> dict[int, int] | None:
    given = line.get("buckets")
    if line.get("schema") != SAMPLES or not isinstance(given, dict):
        return None
    try:
        return {int(number): int(count) for number, count in given.items()}
    except (TypeError, ValueError):
        return None


def made(found: Sums, *, least_samples: int, least_hours: int, version: int, now: float) -> dict[str, t.Any]:
    """Make a baseline from the samples.

    :param least_samples: hours with fewer samples are left out.
    :param least_hours: how many hours must have enough samples.
    :raises RefusedError: fewer hours have enough samples.
    """
    enough = {hour: one for hour, one in found.hours.items() if sum(one.buckets.values()) >= least_samples}
    if len(enough) < least_hours:
        seen = sum(sum(one.buckets.values()) for one in found.hours.values())
        raise RefusedError(
            f"too few measurements for a baseline: {len(enough)} hours of the week have at least {least_samples}"
            f" measurements, but {least_hours} such hours are needed",
            given=f"{seen} measurements in {len(found.hours)} hours, and {found.masked} during incidents, which do not"
            " count",
            next_step="wait until there are more measurements, or lower resilience_baseline_least_hours or"
            " resilience_baseline_least_samples",
        )
    return {
        "schema": SCHEMA,
        "version": version,
        "utc": utc(now),
        "masked_samples": found.masked,
        "hours": {str(hour): one.as_dict() for hour, one in sorted(enough.items())},
    }


def limits(baseline: Record | None, at: float, floors: Limits, factors: Limits) -> Limits:
    """The limits at this moment: ``factors`` times the usual p95, but at least ``floors``.

    Without a baseline for this hour, the limits are ``floors``.
    """
    usual = None if baseline is None else records.number(baseline, "hours", str(hour_of_week(at)), "p95")
    if usual is None:
        return floors
    return max(floors[0], factors[0] * usual), max(floors[1], factors[1] * usual)

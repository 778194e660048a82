# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The period of a report. Pure."""

from __future__ import annotations

import re
from dataclasses import dataclass
from datetime import datetime, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records_rules as records
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import DAY, Record
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc

#: Length of the period in days, if no month is given.
DAYS = 30
_MONTH = re.compile(r"(\d{4})-(0[1-9]|1[0-2])\Z")


@dataclass(frozen=True)
class Period:
    """A period from ``begin`` up to, but not including, ``end``; seconds since 1970."""

    name: str
    begin: float
    end: float
    #: ``2026-11`` for a month, or ``2026-11-26`` for the days until then.
    file_part: str = ""

    def holds(self, record: Record) -> bool:
        moment = records.moment(record, "utc")
        return moment is not None and self.begin <= moment < self.end

    @property
    def seconds(self) -> float:
        return self.end - self.begin

    def as_dict(self) -> dict[str, str]:
        return {"name": self.name, "begin_utc": utc(self.begin), "end_utc": utc(self.end)}


def period_of(month: str | None, now: float) -> Period:
    """Return the period of a month, up to now at most. Without a month, return the last DAYS days.

    :raises InputError: the value is not a month, or the month is in the future.
    """
    if not month:
        today = utc(now)[:10]
        return Period(f"{DAYS} days until {today}", now - DAYS * DAY, now, today)
    match = _MONTH.fullmatch(month)
    if match is None:
        raise InputError(
            "the value is not a month", given=f"resilience_report_month={month}", possible="a month such as 2026-11"
        )
    year, number = int(match[1]), int(match[2])
    begin = datetime(year, number, 1, tzinfo=timezone.utc).timestamp()
    after = datetime(year + number // 12, number % 12 + 1, 1, tzinfo=timezone.utc).timestamp()
    if begin > now:
        raise InputError("the month is in the future", given=f"resilience_report_month={month}")
    return Period(month, begin, min(after, now), month)

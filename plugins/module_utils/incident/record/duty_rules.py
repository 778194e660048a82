# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Legal duties to report an incident, and their deadlines. Pure.

A deadline starts with a decision or a report that a person has recorded, never with an alert.
"""

from __future__ import annotations

import calendar
import typing as t
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.journal_rules import Entry

AWARE, MAJOR, PERSONAL = DECISIONS = ("aware", "classified_major", "personal_data")
CAUTION = "These are the latest times: report without undue delay. National law may differ. This is not legal advice."


@dataclass(frozen=True)
class Law:
    """``checked``: when the deadlines were compared with ``source``. ``not_computed``: exceptions in the law."""

    title: str
    checked: str
    source: str
    not_computed: str


@dataclass(frozen=True)
class Duty:
    """One report. It is due ``hours`` after the event ``after``; without hours, one calendar month after it."""

    law: str
    report: str
    article: str
    hours: int | None
    after: str
    rule: str

    @property
    def id(self) -> str:
        return f"{self.law}_{self.report}"

    @property
    def shortest_seconds(self) -> int:
        """A month may have only 28 days."""
        return (self.hours or 28 * 24) * 3600

    def __str__(self) -> str:
        return f"{self.law.upper()} {self.report.replace('_', ' ')} ({self.article})"


LAWS: t.Final = {
    "nis2": Law(
        "NIS2, Directive (EU) 2022/2555", "2026-12-25",
        "a third party's copy of Art. 23(4), not the Official Journal",
        "shorter deadlines for some sectors, reports on request, and the progress report of an ongoing incident",
    ),
    "dora": Law(
        "DORA, Delegated Regulation (EU) 2025/301", "2026-12-25",
        "a third party's copy of Art. 5, not the Official Journal",
        "the updated intermediate report that is due when regular activities have recovered, and the extension over"
        " weekends and bank holidays, which only some entities get",
    ),
    "gdpr": Law(
        "GDPR, Regulation (EU) 2016/679", "2026-12-25",
        "a third party's copy of Art. 33, not the Official Journal",
        "the exception for a breach that is unlikely to cause a risk, and the duties of processors",
    ),
}  # fmt: skip
DUTIES: t.Final = (
    Duty("nis2", "early_warning", "Art. 23(4)(a)", 24, AWARE, "24 h after awareness of a significant incident"),
    Duty("nis2", "notification", "Art. 23(4)(b)", 72, AWARE, "72 h after awareness of a significant incident"),
    Duty("nis2", "final_report", "Art. 23(4)(d)", None, "nis2_notification", "one month after the notification"),
    Duty("dora", "notification", "Art. 5(1)(a), 5(2)", 4, MAJOR,
         "4 h after classification as major, and at most 24 h after awareness unless the classification is later"),
    Duty("dora", "intermediate_report", "Art. 5(1)(b)", 72, "dora_notification", "72 h after the notification"),
    Duty("dora", "final_report", "Art. 5(1)(c)", None, "dora_intermediate_report",
         "one month after the last intermediate report"),
    Duty("gdpr", "notification", "Art. 33(1)", 72, PERSONAL, "72 h after awareness, if personal data are affected"),
)  # fmt: skip


@dataclass(frozen=True)
class Deadline:
    duty: Duty
    due: datetime
    sent: datetime | None


def deadlines(entries: Iterable[Entry], laws: Collection[str]) -> list[Deadline]:
    """The deadlines that have started, the earliest first. Repeating a decision does not postpone a deadline."""
    events = sorted(
        (datetime.fromisoformat(one["occurred_at"]), one["what"])
        for one in entries
        if one["kind"] in ("decided", "reported")
    )
    first = {what: at for at, what in reversed(events)}
    starts = first | {what: at for at, what in events if what == "dora_intermediate_report"}
    found = [
        Deadline(duty, _due(duty, starts), first.get(duty.id))
        for duty in DUTIES
        if duty.law in laws and duty.after in starts
    ]
    return sorted(found, key=lambda one: one.due)


def _due(duty: Duty, starts: Mapping[str, datetime]) -> datetime:
    start = starts[duty.after]
    if duty.hours is None:
        year, month = start.year + start.month // 12, start.month % 12 + 1
        return start.replace(year=year, month=month, day=min(start.day, calendar.monthrange(year, month)[1]))
    aware, period = min(start, starts.get(AWARE, start)), timedelta(hours=duty.hours)
    if duty.after == MAJOR and start <= (latest := aware + timedelta(hours=24)):
        return min(start + period, latest)
    return (aware if duty.after == PERSONAL else start) + period

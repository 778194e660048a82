# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The recovery window: all points that a repository can restore, by timeline. Judges whether a target is inside.

    backup's stop                             last record of continuous WAL
         |------------------ window ------------------|   first missing segment
                  target inside                        target outside: recovery ends in FATAL, or loses data silently

PostgreSQL stops at a target only when it reads a record beyond it: a commit after the time, or a record at or after the
LSN. So a target after the last archived commit is outside the window, even if all data are archived.
"""

from __future__ import annotations

import math
import re
import typing as t
from dataclasses import dataclass, field, replace
from datetime import datetime, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn, lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Backup
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import Chain, Reach

TYPES = ("default", "immediate", "time", "lsn", "name", "xid")
#: Types whose target only the WAL itself can show, not names and times of files.
INSIDE_WAL = ("name", "xid")
_TIME = re.compile(r"(\d{4}-\d\d-\d\d)[ T](\d\d:\d\d(?::\d\d(?:\.\d+)?)?) ?(Z|[+-]\d\d(?::?\d\d)?)\Z")


@dataclass(frozen=True)
class Target:
    """The recovery target. ``time``: seconds since 1970. ``set``: the only backup that may be restored."""

    type: str
    value: str = ""
    exclusive: bool = False
    timeline: int | None = None
    set: str | None = None

    @property
    def time(self) -> float:
        return parse_time(self.value)

    @property
    def lsn(self) -> int:
        return lsn_number(self.value)

    def __str__(self) -> str:
        return f"{self.type} {self.value}".rstrip()


@dataclass(frozen=True)
class End:
    """The exact end of an archive, read from its last segments.

    ``commit_time``: time of the last commit, seconds since 1970; None if these segments have no commit.
    """

    last_record: int | None = None
    commit_time: float | None = None
    commit_lsn: int | None = None


@dataclass(frozen=True)
class Window:
    """A continuous range of restorable points.

    ``to_time``: time of the last commit if ``exact`` has it, else arrival of the last segment.
    """

    repo: int
    timeline: int
    backups: tuple[Backup, ...]
    reach: Reach
    to_time: float | None
    exact: End | None = None

    @property
    def from_lsn(self) -> int:
        return self.backups[0].stop_lsn

    def as_dict(self) -> dict[str, t.Any]:
        return {
            "repo": self.repo,
            "timeline": self.timeline,
            "from_lsn": lsn_text(self.from_lsn),
            "from_time": target_time(self.backups[0].stopped),
            "to_lsn": lsn_text(self.reach.lsn),
            "to_time": None if self.to_time is None else target_time(self.to_time),
            "exact": self.exact is not None,
            "first_missing": self.reach.missing,
            "ends_in_gap": bool(self.reach.reason),
            "backups": [backup.label for backup in self.backups],
            "last_backup_time": target_time(self.backups[-1].stopped),
        }

    def __str__(self) -> str:
        to = "time unknown" if self.to_time is None else target_time(self.to_time)
        end = f", then {self.reach.missing} is missing" if self.reach.reason else ""
        begin = target_time(self.backups[0].stopped)
        return (
            f"repository {self.repo}, timeline {self.timeline}: {lsn_text(self.from_lsn)} ({begin})"
            f" to {lsn_text(self.reach.lsn)} ({to}){end}"
        )


@dataclass(frozen=True)
class Holdings:
    """The WAL and the backups of one repository. ``labels``: backups whose folder exists."""

    chain: Chain
    backups: tuple[Backup, ...]
    labels: frozenset[str]
    #: Exact end of the archive, by timeline.
    ends: t.Mapping[int, End] = field(default_factory=dict)

    def usable(self) -> list[Backup]:
        """Return the backups without errors whose folder and references exist, oldest first."""
        return sorted(
            (b for b in self.backups if not b.error and {b.label, *b.references} <= self.labels),
            key=lambda backup: backup.stop_lsn,
        )


@dataclass(frozen=True)
class Answer:
    """The judgement of a target. ``inside`` is None if only the WAL itself can tell.

    For the newest state: ``end_lsn`` is the end of the archive, and recovery must replay its ``last_record``.
    """

    inside: bool | None
    reason: str
    repo: int | None = None
    set: str | None = None
    timeline: int | None = None
    last_record: int | None = None
    end_lsn: int | None = None

    @property
    def verdict(self) -> Verdict:
        return {True: Verdict.PASSED, False: Verdict.FAILED, None: Verdict.UNKNOWN}[self.inside]

    def as_dict(self) -> dict[str, t.Any]:
        return {
            "inside": self.inside,
            "verdict": self.verdict.value,
            "reason": self.reason,
            "repo": self.repo,
            "set": self.set,
            "timeline": self.timeline,
            "last_record": None if self.last_record is None else lsn_text(self.last_record),
            "end_lsn": None if self.end_lsn is None else lsn_text(self.end_lsn),
        }


def demand_sound(target: Target) -> None:
    """Require a valid target.

    :raises InputError: the type is unknown, the time has no UTC offset, the LSN is invalid, or a value is missing or
        not allowed.
    """
    if target.type not in TYPES:
        raise InputError("this type of recovery target does not exist", given=target.type, possible=list(TYPES))
    if (target.type in ("default", "immediate")) == bool(target.value):
        raise InputError(
            f"a restore target of type {target.type} {'takes no' if target.value else 'needs a'} value",
            given=target.value,
        )
    if target.type == "time":
        parse_time(target.value)
    if target.type == "lsn":
        checked_lsn(target.value)
    if target.type == "xid" and not re.fullmatch("[0-9]+", target.value):
        raise InputError("a restore target of type xid needs the number of a transaction", given=target.value)


def parse_time(text: str) -> float:
    """Parse a time with its UTC offset to seconds since 1970.

    :raises InputError: the time is invalid, or has no offset. Without an offset, it depends on the host's time zone.
    """
    match = _TIME.fullmatch(text.strip())
    if match is None:
        raise InputError(
            "the target needs a date, a time and an offset from UTC",
            given=text,
            possible="a time such as 2026-11-23 09:41:00+00",
            next_step="add the offset of the clock that showed this time",
        )
    date, clock, offset = match.groups()
    if offset == "Z":
        offset = "+00"
    offset = offset if len(offset) > 3 else offset + ":00"
    try:
        return datetime.fromisoformat(f"{date}T{_microseconds(clock)}{offset}").timestamp()
    except ValueError as error:
        raise InputError(f"the value is not a time: {error}", given=text) from error


def _microseconds(clock: str) -> str:
    whole, dot, part = clock.partition(".")
    return f"{whole}.{(part + '000000')[:6]}" if dot else whole


def target_time(seconds: float) -> str:
    """Format seconds since 1970 as a readable time, with the offset that a target needs."""
    moment = datetime.fromtimestamp(seconds, timezone.utc)
    return moment.strftime("%Y-%m-%d %H:%M:%S") + (f".{moment.microsecond:06d}" if moment.microsecond else "") + "+00"


def windows(holdings: Holdings) -> list[Window]:
    """Return all windows of a repository: one for each timeline and continuous range."""
    chain = holdings.chain
    usable = holdings.usable()
    found = []
    for number, timeline in chain.timelines.items():
        by_reach: dict[Reach, list[Backup]] = {}
        for backup in usable:
            reach = reach_of(chain, number, backup)
            if reach is not None:
                by_reach.setdefault(reach, []).append(backup)
        for reach, backups in by_reach.items():
            exact = None if reach.reason else holdings.ends.get(number)
            arrived = timeline.arrived.get(chain.segment_of(reach.lsn) - 1)
            to_time = exact.commit_time if exact is not None and exact.commit_time is not None else arrived
            found.append(Window(chain.repo, number, tuple(backups), reach, to_time, exact))
    return found


def reach_of(chain: Chain, timeline: int, backup: Backup) -> Reach | None:
    """Return how far a recovery from a backup gets along a timeline.

    None: the timeline does not contain the backup, or WAL of the backup is missing.
    """
    path = dict(chain.lineage(timeline))
    if backup.timeline not in path:
        return None
    left = path[backup.timeline]
    if left is not None and backup.stop_lsn > left:
        return None
    reach = chain.reach(timeline, backup.timeline, backup.start_lsn)
    return reach if reach.lsn >= backup.stop_lsn else None


def judge_repository(holdings: Holdings, own: t.Sequence[Window]) -> list[Check]:
    """Check a repository for damaged and missing backups, WAL and histories."""
    chain = holdings.chain
    name = f"repository {chain.repo}"

    def check(code: str, what: str, well: bool, otherwise: str) -> Check:
        verdict, reason = (Verdict.PASSED, "") if well else (Verdict.FAILED, otherwise)
        return Check(f"{name}: {what}", verdict, reason, code, chain.repo)

    broken = ", ".join(b.label for b in holdings.backups if b.error)
    gone = sorted({label for b in holdings.backups for label in (b.label, *b.references)} - holdings.labels)
    holes = [window.reach.missing or "" for window in own if window.reach.reason and window.timeline == chain.newest()]
    holes += without_wal(holdings)
    lost = ", ".join(f"{number:08X}.history" for number in chain.lost_histories)
    twice = ", ".join(chain.name(line.number, n) for line in chain.timelines.values() for n in line.contradictions)
    return [
        check("no_backup", "a backup can be restored", bool(own), f"{name} has no backup with all of its WAL"),
        check("page_checksums", "page checksums hold", not broken, f"wrong checksums in {broken}"),
        check("backup_missing", "backups are there", not gone, f"{name} lacks {', '.join(gone)}"),
        check("wal_gap", "WAL has no gap", not holes, f"WAL segments are missing: {', '.join(sorted(set(holes)))}"),
        check("history_missing", "each timeline has its history", not lost, f"{name} lacks {lost}"),
        check("segment_twice", "no segment is there twice", not twice, f"two servers wrote {twice}: a split brain"),
        Check(f"{name}: no timeline is foreign", *_foreign(chain), "timeline_foreign", chain.repo),
    ]


def judge_promotion(repo: int, holdings: Holdings | None, timeline: int) -> Check:
    """Check that a repository restores every time since its last backup before the promotion to ``timeline``.

    A later backup does not change the answer, so a failover that runs again gets the same verdict.
    """
    name = f"repository_{repo}_has_no_gap"
    line = holdings.chain.timelines.get(timeline) if holdings else None
    if holdings is None or line is None or not line.spans:
        reason = f"repository {repo} did not answer, or has no WAL of timeline {timeline}"
        return Check(name, Verdict.UNKNOWN, f"{reason}. The playbook status reads it again")
    own = [one for one in windows(holdings) if one.timeline == timeline]
    # Timeline 1 has no promotion, and no backup before it.
    before = [one for one in own if one.backups[0].timeline < max(timeline, 2)]
    if not before:
        reason = (
            f"repository {repo} has no backup from before timeline {timeline} that leads to it."
            " So it may not restore the times around the failover. The playbook status shows what it can restore"
        )
        return Check(name, Verdict.UNKNOWN, reason)
    window = _newest_window(before)
    if window.reach.reason:
        reason = (
            f"repository {repo} has a gap in its WAL at {window.reach.missing}, and cannot restore the times between"
            " the gap and the next backup. The playbook rejoin copies what another repository has"
        )
        return Check(name, Verdict.FAILED, reason)
    return Check(name, Verdict.PASSED, str(window))


def _foreign(chain: Chain) -> tuple[Verdict, str]:
    """Check for a foreign timeline: it has a history but no WAL, and WAL of another timeline arrived later."""
    unborn = chain.unborn()
    newest = chain.timelines[chain.newest() or 0].last_time if unborn and chain.newest() else 0
    foreign = [line for line in unborn if line.history_time < newest]
    listed = ", ".join(f"{line.number:08X}.history" for line in foreign or unborn)
    if foreign:
        reason = f"{listed} arrived before WAL of timeline {chain.newest()}, and its own timeline has no WAL"
        return Verdict.FAILED, reason
    if unborn:
        return Verdict.UNKNOWN, f"{listed} has no WAL yet; after a promotion, WAL follows soon"
    return Verdict.PASSED, ""


def without_wal(holdings: Holdings) -> list[str]:
    """Return the first missing segment of each backup that cannot become consistent."""
    chain = holdings.chain
    missing = []
    for backup in holdings.usable():
        reach = chain.reach(backup.timeline, backup.timeline, backup.start_lsn)
        if reach.lsn < backup.stop_lsn and reach.missing is not None:
            missing.append(reach.missing)
    return missing


def readable(repo: int, verdict: Verdict, reason: str = "") -> Check:
    return Check(f"repository {repo}: it can be read", verdict, reason, "unreadable", repo)


def strays(chain: Chain, timeline: int) -> list[int]:
    """Return timelines whose WAL a recovery along ``timeline`` never reads. A restore or a drill left them behind."""
    path = {number for number, _left in chain.lineage(timeline)}
    return [number for number, other in chain.timelines.items() if other.spans and number not in path]


def gaps(chain: Chain) -> list[dict[str, t.Any]]:
    """Return all gaps of all timelines, for the report."""
    return [
        {
            "repo": chain.repo,
            "timeline": timeline.number,
            "first": chain.name(timeline.number, gap.first),
            "last": chain.name(timeline.number, gap.last),
            "segments": len(gap),
        }
        for timeline in chain.timelines.values()
        for gap in timeline.gaps
    ]


def judge_target(target: Target, repositories: t.Sequence[tuple[Holdings, t.Sequence[Window]]]) -> Answer:
    """Decide whether the target can be restored along its timeline, and from which repository and backup."""
    demand_sound(target)
    return best([_judge(target, holdings, own) for holdings, own in repositories])


def best(answers: t.Sequence[Answer]) -> Answer:
    """Return the first answer that certainly has the target, else the first one where only the WAL can tell.

    For the newest state, the repository with the most WAL comes first.
    """
    for wanted in (True, None):
        if found := [answer for answer in answers if answer.inside is wanted]:
            return max(found, key=lambda answer: answer.end_lsn or 0)
    return Answer(False, "; ".join(answer.reason for answer in answers) or "no repository could be read")


def _judge(target: Target, holdings: Holdings, own: t.Sequence[Window]) -> Answer:
    repo, timeline = holdings.chain.repo, target.timeline or holdings.chain.newest()
    fitting = [window for window in own if window.timeline == timeline]
    if not fitting:
        known = ", ".join(map(str, sorted({window.timeline for window in own}))) or "none"
        return Answer(False, f"repository {repo} cannot restore timeline {timeline}; possible: {known}")
    if target.set:
        labels = ", ".join(backup.label for window in fitting for backup in window.backups)
        fitting = [replace(w, backups=(one,)) for w in fitting for one in w.backups if one.label == target.set]
        if not fitting:
            why = f"repository {repo} has no backup {target.set} that leads to timeline {timeline}; possible: {labels}"
            return Answer(False, why)
    return _JUDGES[target.type](target, fitting)


def _newest_window(fitting: t.Sequence[Window]) -> Window:
    return max(fitting, key=lambda window: window.reach.lsn)


def _outside(target: Target, fitting: t.Sequence[Window], why: str) -> Answer:
    return Answer(False, f"{target} is outside the recovery window ({'; '.join(map(str, fitting))}): {why}")


def _inside(window: Window, backup: Backup, reason: str, inside: bool | None = True) -> Answer:
    return Answer(inside, reason, window.repo, backup.label, window.timeline)


def _judge_immediate(target: Target, fitting: t.Sequence[Window]) -> Answer:
    window = _newest_window(fitting)
    return _inside(window, window.backups[-1], f"{target}: the end of backup {window.backups[-1].label}")


def _judge_latest(target: Target, fitting: t.Sequence[Window]) -> Answer:
    window = _newest_window(fitting)
    if window.reach.reason:
        why = f"{window.reach.missing} is missing, so recovery would silently lose the later WAL"
        return _outside(target, fitting, why)
    answer = _inside(window, window.backups[-1], f"to the end of the archive, {lsn_text(window.reach.lsn)}")
    return replace(answer, last_record=window.exact.last_record if window.exact else None, end_lsn=window.reach.lsn)


def _judge_lsn(target: Target, fitting: t.Sequence[Window]) -> Answer:
    lsn = target.lsn
    for window in sorted(fitting, key=lambda window: window.reach.lsn):
        base = [backup for backup in window.backups if backup.stop_lsn <= lsn]
        end = window.reach.lsn - 1
        if window.exact is not None and window.exact.last_record is not None:
            end = window.exact.last_record
        if base and lsn <= end:
            return _inside(window, base[-1], f"{target} lies in the window")
    if lsn < min(window.from_lsn for window in fitting):
        return _outside(target, fitting, "it is before the end of the oldest backup")
    return _outside(target, fitting, _past(fitting, "nothing archived lies at or after it"))


def _judge_time(target: Target, fitting: t.Sequence[Window]) -> Answer:
    moment = target.time
    doubt: Answer | None = None
    for window in sorted(fitting, key=lambda window: window.reach.lsn):
        # Times of backups are whole seconds. So the target must be in a later second than the end of the backup.
        base = [backup for backup in window.backups if backup.stopped < math.floor(moment)]
        if not base or window.to_time is None or moment > window.to_time:
            continue
        if window.exact is not None and window.exact.commit_time is not None:
            if moment < window.to_time or target.exclusive:
                return _inside(window, base[-1], f"{target} lies in the window")
        elif doubt is None:
            why = f"{target} is before the arrival of the last segment, but it is unknown whether a commit follows it"
            doubt = _inside(window, base[-1], why, inside=None)
    if doubt is not None:
        return doubt
    if math.floor(moment) <= min(window.backups[0].stopped for window in fitting):
        return _outside(target, fitting, "it is not after the second in which the oldest backup ended")
    return _outside(target, fitting, _past(fitting, "it is not before the last archived commit"))


def _judge_inside_wal(target: Target, fitting: t.Sequence[Window]) -> Answer:
    window = _newest_window(fitting)
    why = f"only replay can show whether {target} exists; if it does not, recovery ends with an error"
    return Answer(None, why, window.repo, target.set, window.timeline)


def _past(fitting: t.Sequence[Window], otherwise: str) -> str:
    window = _newest_window(fitting)
    return f"{window.reach.missing} is missing" if window.reach.reason else otherwise


_JUDGES: dict[str, t.Callable[[Target, t.Sequence[Window]], Answer]] = {
    "default": _judge_latest,
    "immediate": _judge_immediate,
    "lsn": _judge_lsn,
    "time": _judge_time,
    "name": _judge_inside_wal,
    "xid": _judge_inside_wal,
}

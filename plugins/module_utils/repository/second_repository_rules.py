# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge whether a repository is as new and as complete as the first one, and that one as the primary. Pure."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass
from datetime import datetime

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.object_versions_rules import DAY

#: Number of segments that the second repository may be behind the first one.
SEGMENTS_ON_THEIR_WAY = 16

Facts = t.Mapping[str, t.Any]


@dataclass(frozen=True)
class Demand:
    """Requirements for the repository. ``prefix``: its folder in the bucket, with a slash at the end."""

    retention_days: float
    prefix: str
    repo: int = 2
    backup_age_days: float = 8.0
    wal_age_seconds: float = 300.0
    #: The segment that the primary was writing before the repositories were read.
    primary_segment: str = ""


def compared(demand: Demand, window: Facts | None, now: float) -> list[Check]:
    """Check completeness and age of the repository, compared with repository 1 if that one is known."""
    names = ("repository_whole", "newest_backup", "newest_wal")
    if window is None:
        return [Check(name, Verdict.UNKNOWN, "the recovery windows are not known (option window)") for name in names]
    return [
        Check(names[0], *_whole(demand, window)),
        Check(names[1], *_newest_backup(demand, window, now)),
        Check(names[2], *_newest_wal(demand, window, now)),
    ]


def _whole(demand: Demand, window: Facts) -> tuple[Verdict, str]:
    own = [one for one in window.get("checks", []) if one.get("repo") == demand.repo]
    bad = [one for one in own if one["verdict"] != Verdict.PASSED.value]
    if bad:
        worst = next((one for one in bad if one["verdict"] == Verdict.FAILED.value), bad[0])
        return Verdict(worst["verdict"]), f"{worst['name']}: {worst['reason']}"
    if not own:
        return Verdict.UNKNOWN, f"pgBackRest reported nothing about repository {demand.repo}"
    return Verdict.PASSED, "a backup can be restored, and WAL has no gap"


def _newest_backup(demand: Demand, window: Facts, now: float) -> tuple[Verdict, str]:
    newest = {repo: _last(window, repo) for repo in (1, demand.repo)}
    mine, first = newest[demand.repo], newest[1]
    if mine is None:
        return Verdict.FAILED, f"repository {demand.repo} has no backup that can be restored"
    days = (now - _moment(mine["last_backup_time"])) / DAY
    beside = f"; repository 1 has {first['backups'][-1]}" if first is not None and demand.repo != 1 else ""
    said = (
        f"the newest backup, {mine['backups'][-1]}, is {days:.1f} days old; the limit is"
        f" {demand.backup_age_days:g} days{beside}"
    )
    return (Verdict.PASSED if days <= demand.backup_age_days else Verdict.FAILED), said


def _last(window: Facts, repo: int) -> Facts | None:
    """Return the recovery window with the newest backup of a repository."""
    own = [one for one in window.get("windows", []) if one["repo"] == repo]
    return max(own, key=lambda one: _moment(one["last_backup_time"]), default=None)


def _newest_wal(demand: Demand, window: Facts, now: float) -> tuple[Verdict, str]:
    """Check that the second repository lacks new WAL of the first one only for a short time."""
    ends = {one["repo"]: one for one in window.get("timelines", []) if one.get("last_segment")}
    mine, first = ends.get(demand.repo), ends.get(1)
    if mine is None:
        return Verdict.FAILED, f"repository {demand.repo} has no WAL"
    own = f"repository {demand.repo} has WAL up to {mine['last_segment']}"
    if demand.repo == 1:
        return _beside_primary(demand, mine, now)
    if first is None:
        return Verdict.UNKNOWN, f"{own}; repository 1 reported no WAL to compare"
    if mine["last_segment"] >= first["last_segment"]:
        return Verdict.PASSED, f"{own}, repository 1 up to {first['last_segment']}"
    behind = segment_number(first["last_segment"]) - segment_number(mine["last_segment"])
    seconds = now - _moment(first["last_time"])
    said = (
        f"{own}; repository 1 got {first['last_segment']} {seconds:.0f} s ago; the limit is"
        f" {demand.wal_age_seconds:g} s"
    )
    late = seconds > demand.wal_age_seconds or behind > SEGMENTS_ON_THEIR_WAY
    return (Verdict.FAILED if late else Verdict.PASSED), said


def _beside_primary(demand: Demand, end: Facts, now: float) -> tuple[Verdict, str]:
    own = f"repository 1 has WAL up to {end['last_segment']}"
    if not demand.primary_segment:
        return Verdict.UNKNOWN, f"{own}; no primary has reported its WAL"
    if demand.primary_segment[:8] != end["last_segment"][:8]:
        return Verdict.UNKNOWN, f"{own}; the primary writes {demand.primary_segment}, which is on another timeline"
    waiting = segment_number(demand.primary_segment) - segment_number(end["last_segment"]) - 1
    seconds = now - _moment(end["last_time"])
    late = waiting > SEGMENTS_ON_THEIR_WAY or (waiting > 0 and seconds > demand.wal_age_seconds)
    said = f"{own}, since {seconds:.0f} s; the primary writes {demand.primary_segment}"
    return (Verdict.FAILED if late else Verdict.PASSED), said


def segment_number(name: str) -> int:
    """Return the position of a segment in the WAL, without its timeline. Assumes segments of 16 MB."""
    return int(name[8:16], 16) * 256 + int(name[16:24], 16)


def _moment(text: str) -> float:
    return datetime.fromisoformat(text if text[-3] != "+" else f"{text}:00").timestamp()

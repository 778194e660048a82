# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge when a backup of each repository was last restored successfully. Pure."""

from __future__ import annotations

import typing as t
from collections.abc import Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import records_rules as records
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import DAY, Record
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict

LEVELS = ("quick", "standard", "full")
#: Levels that restore a backup. Level quick only checks names and files.
RESTORING = ("standard", "full")


def newest(verifications: Sequence[Record]) -> list[dict[str, t.Any]]:
    """Return the last verification of each repository and level, in the order of repositories and levels."""
    last: dict[tuple[int, str], Record] = {}
    for line in verifications:
        repo, level = records.repo_of(line), records.text(line, "level")
        if repo is not None and level in LEVELS:
            last[repo, level] = line
    ordered = sorted(last, key=lambda key: (key[0], LEVELS.index(key[1])))
    return [_told(repo, level, last[repo, level]) for repo, level in ordered]


def _told(repo: int, level: str, line: Record) -> dict[str, t.Any]:
    said = records.text(line, "verdict")
    wrong = [
        f"{records.text(check, 'name')}: {records.text(check, 'reason')}"
        for check in _listed(line.get("checks"))
        if isinstance(check, dict) and check.get("verdict") != "passed"
    ]
    return {
        "repo": repo,
        "level": level,
        "utc": records.text(line, "utc"),
        "label": records.text(line, "label"),
        "verdict": said if said in {verdict.value for verdict in Verdict} else Verdict.UNKNOWN.value,
        "reason": "; ".join(wrong),
        "restore_seconds": records.number(line, "seconds", "restore"),
        "replay_seconds": records.number(line, "seconds", "replay"),
        "total_seconds": records.number(line, "seconds", "total"),
    }


def _listed(value: t.Any) -> list[t.Any]:
    return value if isinstance(value, list) else []


def judge(told: Sequence[dict[str, t.Any]], repos: Sequence[int], now: float, most_days: float) -> list[Check]:
    """Return one check for each repository: no level's newest verification failed, and a restore is new enough.

    :param told: the result of :func:`newest`.
    :param now: seconds since 1970.
    """
    found = {repo: _judged([one for one in told if one["repo"] == repo], now, most_days) for repo in repos}
    return [Check(f"repository {repo}: a backup was restored", *found[repo], "restore_test", repo) for repo in repos]


def _judged(own: Sequence[dict[str, t.Any]], now: float, most_days: float) -> tuple[Verdict, str]:
    for one in own:
        if one["verdict"] == Verdict.FAILED.value:
            what = one["label"] or f"repository {one['repo']}"
            said = f"the {one['level']} verification of {what} failed at {one['utc']}: {one['reason']}"
            return Verdict.FAILED, said
    passed = [one for one in own if one["level"] in RESTORING and one["verdict"] == Verdict.PASSED.value]
    ages = {one["level"]: age for one in passed if (age := age_days(one, now)) is not None}
    if not ages:
        ran = [one for one in own if one["level"] in RESTORING]
        return Verdict.UNKNOWN, "no test restore has passed" if ran else "no backup has been restored for a test yet"
    level, age = min(ages.items(), key=lambda item: item[1])
    if age < -1:
        return Verdict.UNKNOWN, f"the last {level} verification is dated {-age:.1f} days in the future"
    verdict = Verdict.PASSED if age <= most_days else Verdict.UNKNOWN
    said = f"the last {level} verification passed {max(age, 0.0):.1f} days ago; the limit is {most_days:g} days"
    return verdict, said


def age_days(one: Record, now: float) -> float | None:
    """Return the days since a verification ended. They are negative if one of the clocks was wrong."""
    ended = records.moment(one, "utc")
    return None if ended is None else (now - ended) / DAY

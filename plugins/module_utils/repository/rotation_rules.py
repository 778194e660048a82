# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a key rotation: every point in time stays restorable, with the earlier key or the new one. Pure.

    earlier key   |==== window ==========================|
    new key                        |full| |==== window ==========>
                                          |<- overlap -->|          no point in time is outside both windows

``Facts`` is the result of module recovery_window_info. Each of its ``windows`` has repo, timeline, LSNs and times.
"""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import place
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time, target_time

Facts = t.Mapping[str, t.Any]
DAY = 86400.0


def without_backup(looked: Facts, repos: t.Iterable[int]) -> list[int]:
    """Return the repositories that need a full backup: they have no window that reaches the end of their WAL."""
    return [repo for repo in repos if not _open(looked, repo)]


def handover(looked: Facts, earlier: t.Sequence[int], new: t.Sequence[int]) -> list[Check]:
    """Check that every point in time since before the rotation can be restored. Two checks for each place."""
    checks = []
    for repo in new:
        before = [one for one in earlier if place(one) == place(repo)]
        checks.append(_restorable(looked, repo))
        checks += [_meets(looked, old, repo) for old in before]
    return checks


def retirable(
    looked: Facts, earlier: t.Sequence[int], serving: t.Sequence[int], now: float, days: float
) -> list[Check]:
    """Check that the serving key alone covers the last ``days`` days, so that an earlier key can be retired.

    :param now: seconds since 1970.
    """
    if not earlier:
        return [Check("the earlier key has repositories", Verdict.FAILED, "no repository uses this generation")]
    checks = []
    for repo in serving:
        name = f"repository {repo}: it reaches {days:g} days back"
        begins = [parse_time(one["from_time"]) for one in _open(looked, repo)]
        if not begins:
            checks.append(_unseen(looked, repo, name))
            continue
        due = min(begins) + days * DAY
        well = due <= now
        said = f"the recovery window of repository {repo} begins at {target_time(min(begins))}" + (
            "" if well else f"; it is long enough from {target_time(due)} on"
        )
        checks.append(Check(name, Verdict.PASSED if well else Verdict.FAILED, said))
    return checks


def _open(looked: Facts, repo: int) -> list[Facts]:
    """Return the windows on the newest timeline that reach the end of the repository's WAL, oldest first."""
    newest = {one["repo"]: one["newest"] for one in looked["timelines"]}.get(repo)
    found = [
        one for one in looked["windows"] if one["repo"] == repo and one["timeline"] == newest and not one["ends_in_gap"]
    ]
    return sorted(found, key=lambda one: lsn_number(one["from_lsn"]))


def _restorable(looked: Facts, repo: int) -> Check:
    name = f"repository {repo}: all since its first backup can be restored"
    found = _open(looked, repo)
    if not found:
        return _unseen(looked, repo, name)
    return Check(name, Verdict.PASSED, f"the recovery window is {found[0]['from_lsn']} to {found[-1]['to_lsn']}")


def _meets(looked: Facts, earlier: int, repo: int) -> Check:
    """Check that the windows of the earlier key and of the new key overlap on the same timeline."""
    name = f"repositories {earlier} and {repo}: no point in time is in neither"
    old = [one for one in looked["windows"] if one["repo"] == earlier]
    if not old:
        return _unseen(looked, earlier, name)
    for new in _open(looked, repo):
        for one in old:
            if one["timeline"] == new["timeline"] and lsn_number(one["to_lsn"]) >= lsn_number(new["from_lsn"]):
                both = f"both repositories have the WAL from {new['from_lsn']} to {one['to_lsn']}"
                return Check(name, Verdict.PASSED, both)
    ends = max(old, key=lambda one: lsn_number(one["to_lsn"]))
    begins = ", ".join(one["from_lsn"] for one in _open(looked, repo)) or "an unknown LSN"
    said = (
        f"repository {earlier} ends at {ends['to_lsn']} (timeline {ends['timeline']}), but repository {repo} begins"
        f" at {begins}"
    )
    return Check(name, Verdict.FAILED, said)


def _unseen(looked: Facts, repo: int, name: str) -> Check:
    """Return a failed check if the repository has no window, or an unknown one if it could not be read."""
    wrong = [one for one in map(Check.of, looked["checks"]) if one.repo == repo and one.verdict is not Verdict.PASSED]
    reasons = [f"{one.name}: {one.reason}" for one in wrong]
    unread = any(one.code == "unreadable" and one.verdict is Verdict.UNKNOWN for one in wrong)
    verdict = Verdict.UNKNOWN if unread else Verdict.FAILED
    return Check(name, verdict, "; ".join(reasons) or "the repository has no recovery window")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a round of the soak by what clients were told, and by what the members have. Pure, and without product code.

Times are seconds since the epoch. A reading that had no finding is the truth for later rounds, and a possible target
of a restore.
"""

from __future__ import annotations

import itertools
import math
import re
import typing as t
from dataclasses import dataclass

MONEY = 200 * 1000
#: Kinds of findings that no run may end with the verdict passed.
ABOUT_DATA = ("lost", "returned", "money", "content", "two primaries")

#: How the operations begin that promise to keep clients served, and the longest pause on a busy machine.
PLANNED = ("backup", "configure", "failback", "restore_", "rotate_", "site", "switchover", "verify")
PAUSE_SECONDS = 20
#: The next fault may come as soon as a run has ended. So a commit in its last seconds also shows that it serves.
LAST_SECONDS = 3
#: Operations that pass only if clients commit.
RECOVERIES = ("failback", "failover", "restore", "switchover")
#: The ids of transfers through the gateway begin with this.
GATEWAY = "observer"
SEQUENCE = re.compile(r"pg_catalog\.setval\('(.+)', (\d+)")


class Transfer(t.NamedTuple):
    """``acked``: None if the client does not know the result. ``server``: when the acknowledging server started."""

    id: str
    begun: float
    acked: float | None = None
    timeline: int = 0
    server: str = ""


class Fence(t.NamedTuple):
    """The fast failover has switched ``member`` off."""

    member: str
    decided: float


class Finding(t.NamedTuple):
    kind: str
    text: str
    transfers: int = 0


@dataclass(frozen=True)
class Reading:
    """What the members had after ``time``.

    ``money``: by member, the sum of all accounts, and how many accounts differ from their transfers. ``content``: by
    member, the lines of a dump of everything that no client changes.
    """

    time: float
    transfers: frozenset[str]
    money: t.Mapping[str, tuple[int, int]]
    content: t.Mapping[str, frozenset[str]]


@dataclass(frozen=True)
class Run:
    """A run of a playbook.

    ``passed``: its exit code was 0. ``refused``: it said that nothing was changed. ``kept_until``: it was told to
    accept a loss, which a plan said to begin after this time. ``target``: the time to which it restores the cluster.
    ``changed``: roles and files that changed meanwhile, if only this run can be the cause. ``alone``: no fault and no
    other run came during it. ``calm``: no fault came before it, except of the object store, and no run that
    failed after a change.
    """

    playbook: str
    begun: float
    ended: float
    passed: bool
    refused: bool = False
    target: float | None = None
    changed: tuple[str, ...] = ()
    kept_until: float | None = None
    alone: bool = False
    calm: bool = False


def findings(transfers: t.Sequence[Transfer], runs: t.Sequence[Run], readings: t.Sequence[Reading]) -> list[Finding]:
    """Judge the last reading. ``runs``: those since the reading before it."""
    found = [
        *of_transfers(transfers, runs, readings),
        *of_primaries([one for one in transfers if one.begun > readings[-2].time], runs),
        *of_service(transfers, runs),
        *of_switchovers(transfers, runs),
        *of_members(readings[0], readings[-1]),
        *of_refusals(runs),
    ]
    passed = sorted({run.playbook for run in runs if run.passed})
    if passed and any(one.kind in ABOUT_DATA for one in found):
        found.append(Finding("wrong verdict", f"{', '.join(passed)} passed"))
    return found


def of_transfers(
    transfers: t.Sequence[Transfer], runs: t.Sequence[Run], readings: t.Sequence[Reading]
) -> list[Finding]:
    """A restore that did not pass may have happened or not. The cluster must fit one of both."""
    acted = [run for run in runs if not run.refused]
    restores = [run for run in acted if run.target is not None]
    possible = [] if any(run.passed for run in restores) else [continued(transfers, *readings[-2:])]
    if restores:
        possible.append(restored(transfers, restores, readings))
    given_up = accepted(transfers, acted) - readings[-2].transfers
    there, known = readings[-1].transfers, {one.id for one in transfers}
    lost, returned = min(
        ((must - there - given_up, (there & must_not) | (there - known)) for must, must_not in possible),
        key=lambda wrong: sum(map(len, wrong)),
    )
    said = {"lost": (lost, "acknowledged transfers are missing"), "returned": (returned, "transfers must not exist")}
    return [
        Finding(kind, f"{len(ids)} {what}, such as {min(ids)}", len(ids)) for kind, (ids, what) in said.items() if ids
    ]


def accepted(transfers: t.Sequence[Transfer], runs: t.Sequence[Run]) -> set[str]:
    """The transfers within a stated loss. Later runs inherit the consent, but it covers no newer timeline."""
    found = set()
    for run in (one for one in runs if one.kept_until is not None):
        consent = min(one.begun for one in runs if one.kept_until == run.kept_until)
        old = max((one.timeline for one in transfers if one.begun < consent), default=0)
        on_old = (one for one in transfers if one.timeline <= old and one.begun < run.ended)
        found |= acked_between(on_old, run.kept_until, math.inf)
    return found


def acked_between(transfers: t.Iterable[Transfer], begin: float, end: float) -> set[str]:
    return {one.id for one in transfers if one.acked is not None and begin <= one.acked < end}


def continued(transfers: t.Sequence[Transfer], before: Reading, now: Reading) -> tuple[set[str], set[str]]:
    """The transfers that must exist, and those that must not, if there was no restore."""
    abandoned = acked_between(transfers, 0, before.time) - before.transfers
    return before.transfers | acked_between(transfers, before.time, now.time), abandoned


def restored(
    transfers: t.Sequence[Transfer], restores: t.Sequence[Run], readings: t.Sequence[Reading]
) -> tuple[set[str], set[str]]:
    """The same after a restore. Clients commit on the old history until it stops, and on the new one before its end."""
    [target] = [one for one in readings if one.time == restores[0].target]
    begun, ended = restores[0].begun, restores[-1].ended
    old = max((one.timeline for one in transfers if one.begun < begun), default=0)
    new = min((one.timeline for one in transfers if one.acked and one.begun > ended), default=old + 1)
    until_target = acked_between(transfers, 0, target.time)
    since = acked_between((one for one in transfers if one.timeline >= max(new, old + 1)), begun, readings[-1].time)
    abandoned = {one.id for one in transfers if one.begun > target.time and (one.acked or begun) < begun}
    return (until_target & target.transfers) | since, (until_target - target.transfers) | abandoned


def of_primaries(transfers: t.Sequence[Transfer], runs: t.Sequence[Run]) -> list[Finding]:
    """No server acknowledges a transfer that began after a later server had acknowledged one."""
    acked = sorted((one for one in transfers if one.acked is not None), key=lambda one: one.acked or 0)
    first: dict[tuple[int, str], float] = {}
    for one in acked:
        first.setdefault((one.timeline, one.server), one.acked or 0)
    # A person may choose the older history.
    chosen = min((run.begun for run in runs if run.kept_until is not None and not run.refused), default=math.inf)
    for one in acked:
        for (timeline, server), since in first.items():
            later = since > first[one.timeline, one.server] or (timeline > one.timeline and one.begun < chosen)
            if later and one.begun > since:
                text = (
                    f"the server of {one.server} acknowledged {one.id} on timeline {one.timeline}, after the server of"
                    f" {server} had acknowledged a transfer on timeline {timeline}"
                )
                return [Finding("two primaries", text)]
    return []


def of_service(transfers: t.Sequence[Transfer], runs: t.Sequence[Run]) -> t.Iterator[Finding]:
    acks = sorted(one.acked for one in transfers if one.acked and one.id.startswith(GATEWAY))
    for run in runs:
        moments = [run.begun, *(one for one in acks if run.begun < one < run.ended), run.ended]
        pause = max(end - begin for begin, end in itertools.pairwise(moments))
        if run.calm and run.playbook.startswith(PLANNED) and pause > PAUSE_SECONDS:
            yield Finding("outage", f"no client committed for {pause:.0f} s during {run.playbook}")
        served = any(run.ended - LAST_SECONDS < one < run.ended + PAUSE_SECONDS for one in acks)
        if run.alone and run.passed and run.playbook in RECOVERIES and not served:
            yield Finding("wrong verdict", f"{run.playbook} passed, but no client committed")


def of_switchovers(transfers: t.Sequence[Transfer], runs: t.Sequence[Run]) -> t.Iterator[Finding]:
    def timeline_at(moment: float) -> int:
        return max((one.timeline for one in transfers if one.acked and one.acked < moment), default=0)

    for run in (one for one in runs if one.playbook == "switchover" and one.calm and one.passed):
        if timeline_at(run.ended + LAST_SECONDS) == timeline_at(run.begun):
            yield Finding("wrong verdict", "switchover passed, but no client committed on a new primary")


def of_fences(
    transfers: t.Sequence[Transfer], fences: t.Sequence[Fence], hidden: t.Collection[str]
) -> t.Iterator[Finding]:
    """:param hidden: the hosts that the round has switched off, or cut off from a host."""
    served = [(one.begun, one.acked) for one in transfers if one.acked and one.id.startswith(GATEWAY)]
    for fence in fences:
        has_just_served = any(begun > fence.decided - 1 and acked < fence.decided for begun, acked in served)
        if has_just_served or fence.member not in hidden:
            yield Finding("needless fence", f"{fence.member} was switched off, although clients could reach it")


def of_refusals(runs: t.Sequence[Run]) -> t.Iterator[Finding]:
    for run in runs:
        if run.refused and run.changed:
            yield Finding("refusal", f"{run.playbook} said that nothing was changed, but: {', '.join(run.changed)}")


def of_members(first: Reading, now: Reading) -> t.Iterator[Finding]:
    for member, (money, differing) in now.money.items():
        if (money, differing) != (MONEY, 0):
            yield Finding("money", f"{member} has {money} of {MONEY}; {differing} accounts differ from their transfers")
    # WAL has each sequence up to 32 ahead of the primary. So a sequence may skip values, but never repeat one.
    before, least = min(map(dumped, first.content.values()), key=lambda dump: sum(dump[1].values()))
    for member, content in now.content.items():
        lines, sequences = dumped(content)
        if lines != before:
            text = f"{member} has lost {sorted(before - lines)[:3]}, and gained {sorted(lines - before)[:3]}"
            yield Finding("content", f"{len(before ^ lines)} lines of a dump differ: {text}")
        if behind := sorted(name for name, value in least.items() if sequences.get(name, 0) < value):
            yield Finding("content", f"{member} would repeat values of {', '.join(behind)}")


def dumped(content: frozenset[str]) -> tuple[set[str], dict[str, int]]:
    """The values of the sequences, by name, come apart from the other lines."""
    found = {line: SEQUENCE.search(line) for line in content}
    return {line for line in content if not found[line]}, {one[1]: int(one[2]) for one in found.values() if one}

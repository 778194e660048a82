# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide in which order members restart for new settings, so that standbys keep following. No I/O.

A standby needs at least the primary's value of some settings. With a lower value it does not start, or it stops
replaying. So standbys restart first when such a setting rises, and the primary restarts first when it falls.
"""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field

#: A standby needs at least the primary's value of these settings.
NEEDED = (
    "max_connections",
    "max_worker_processes",
    "max_wal_senders",
    "max_prepared_transactions",
    "max_locks_per_transaction",
)


@dataclass(frozen=True)
class Waiting:
    """A setting that waits for a restart: its active value, and its value in the configuration files."""

    name: str
    current: str
    configured: str


class Fixed(t.NamedTuple):
    """A setting that only a restart changes. ``pending``: whether it waits for a restart already.

    ``configured``: its value in the configuration files. ``elsewhere``: the same without the collection's own file.
    """

    name: str
    current: str
    configured: str
    elsewhere: str
    pending: bool


@dataclass(frozen=True)
class Member:
    """A member as its server reports it. ``limits`` are the active values of :data:`NEEDED`."""

    name: str
    primary: bool
    waiting: tuple[Waiting, ...] = ()
    limits: t.Mapping[str, int] = field(default_factory=dict)


@dataclass(frozen=True)
class Step:
    """A playbook that restarts more members, its variables, and what it does to them."""

    does: str
    playbook: str
    variables: t.Mapping[str, bool | None] = field(default_factory=dict)


@dataclass(frozen=True)
class Plan:
    """Members in ``now`` restart in this order. Those in ``later`` wait until ``steps`` have run, in their order.

    ``switches``: whether the primary restarts last, as a standby after a switchover. ``falling``: settings because of
    which the primary restarts first.
    """

    now: tuple[str, ...] = ()
    switches: bool = False
    falling: tuple[str, ...] = ()
    later: tuple[str, ...] = ()
    settings: tuple[str, ...] = ()
    primary: str = ""
    steps: tuple[Step, ...] = ()


def waiting(fixed: t.Sequence[Fixed], text: str | None = None) -> tuple[Waiting, ...]:
    """The settings that wait for a restart, or that will wait with this new text of the collection's own file."""
    if text is None:
        return tuple(Waiting(one.name, one.current, one.configured) for one in fixed if one.pending)
    new, found = _values(text), []
    for one in fixed:
        value = new.get(one.name.lower(), one.elsewhere)
        # The server reports memory in other units than the files, so a file is compared with a file.
        if (one.pending or value != one.configured) and value != one.current:
            found.append(Waiting(one.name, one.current, value))
    return tuple(found)


def _values(text: str) -> dict[str, str]:
    found = {}
    for line in text.splitlines():
        name, equals, value = line.partition(" = ")
        if equals and not name.startswith("#"):
            found[name.lower()] = value[1:-1].replace("''", "'") if value.startswith("'") else value
    return found


def plan(members: t.Iterable[Member], *, allowed: bool, primary_allowed: bool, playbook: str = "site") -> Plan:
    """Decide which members restart now. The primary needs its own permission: its restart disconnects all clients.

    :param playbook: the playbook that restarts them. ``configure`` restarts the primary last through a switchover.
    """
    # Every host of a run makes this plan for itself, and all must get the same order.
    members = sorted(members, key=lambda member: member.name)
    affected = [member for member in members if member.waiting]
    if not affected:
        return Plan()
    primary = next((member for member in members if member.primary), None)
    own = primary.waiting if primary else ()
    standbys = [member.name for member in affected if not member.primary]
    first = [member.name for member in affected if member.primary]
    falling = sorted({name for member in affected if not member.primary for name in _too_low(member, primary)})
    falling = falling or sorted({one.name for one in own if _falls(one)})
    can_switch = playbook == "configure" and len(members) > 1
    # If the primary restarted first with a higher value, the standbys would stop replaying until their own restart.
    opposed = sorted({one.name for one in own if _rises(one)}) if falling and can_switch else []
    if falling:
        now = [*first, *standbys] if first and not opposed and allowed and primary_allowed else []
    else:
        now = [*standbys, *(first if primary_allowed and not can_switch else [])] if allowed else []
    switches = can_switch and allowed and bool(first) and not falling
    later = [name for name in [*first, *standbys] if name not in now and not (switches and name in first)]
    steps = [_in_two_runs(falling, opposed)] if opposed else _steps(later, standbys, falling, primary, playbook)
    return Plan(
        now=tuple(now), switches=switches, falling=tuple(falling), later=tuple(later),
        settings=tuple(sorted({one.name for member in affected for one in member.waiting})),
        primary=primary.name if primary else "", steps=tuple(steps),
    )  # fmt: skip


def _falls(one: Waiting) -> bool:
    return one.name in NEEDED and int(one.configured) < int(one.current)


def _rises(one: Waiting) -> bool:
    return one.name in NEEDED and int(one.configured) > int(one.current)


def _too_low(standby: Member, primary: Member | None) -> t.Iterator[str]:
    """Settings with which the standby would not start beside this primary. Without a known primary: all that fall."""
    restarted = {**standby.limits, **{one.name: int(one.configured) for one in standby.waiting if one.name in NEEDED}}
    needed = (primary or standby).limits
    return (name for name, value in restarted.items() if value < needed[name])


def _in_two_runs(falling: t.Sequence[str], rising: t.Sequence[str]) -> Step:
    down, up = ", ".join(falling), ", ".join(rising)
    return Step(
        f"{down} decreases, so the primary must restart first. {up} increases, so it must restart last. Set the old"
        f" value of {up} in the inventory, and increase it in a second run",
        "configure",
    )


def _steps(
    later: t.Sequence[str], standbys: t.Sequence[str], falling: t.Sequence[str], primary: Member | None, playbook: str
) -> t.Iterator[Step]:
    if not later:
        return
    settings = ", ".join(falling)
    if falling and (primary is None or not primary.waiting):
        yield Step(f"{settings} decreases, and the primary needs the lower value first", playbook, {"--limit": None})
    elif falling and primary:
        yield Step(
            f"{settings} decreases, so {primary.name} restarts first and its clients are cut off for some seconds. Do "
            "not switch over or restart a standby before: a standby cannot start with a lower value than its primary",
            playbook, {"postgresql_restart_allowed": True, "postgresql_restart_primary_allowed": True},
        )  # fmt: skip
    else:
        first, last = ([name for name in later if (name in standbys) is known] for known in (True, False))
        both = playbook == "configure" and first and last
        if first:
            then = f", and then {last[0]} as a standby, after a switchover" if both else ""
            does = f"restart {' and '.join(first)}, one at a time{then}"
            yield Step(does, playbook, {"postgresql_restart_allowed": True})
        if last and not both:
            yield Step(f"restart {last[0]} as a standby, without a failed transaction", "switchover")

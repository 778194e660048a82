#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses to start a second primary, or one that was replaced. systemd runs it before each start of PostgreSQL.

A member with standby.signal can only start as a standby, so it may start. Any other member would become a primary. So
this program asks the other members, pg_receivewal and each repository, all at the same time:

- Another member is primary, or one of them has a newer timeline: PostgreSQL does not start.
- One of them has more WAL of this member's own timeline: its disk is an old copy, and PostgreSQL does not start.
- At a boot, the other hosts may still be off. The program waits until enough of them answer, see
  history_rules.have_spoken. So a cluster that was completely off comes back by itself, whichever host is first.
- Otherwise a person or a playbook wants the start, and hosts that do not answer do not prevent it.

A newer timeline, or more WAL, also prevents later starts at which its host is silent, or has lost that WAL.
A restore chooses its own history, so its timeline is not compared. Before a start of Patroni, only an old disk counts.
"""

from __future__ import annotations

import argparse
import functools
import http.client
import json
import os
import sys
import time
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    controldata_facts,
    diverged,
    history_facts,
    history_rules,
    received_wal,
    restore,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import waldump

DESCRIPTOR = "/etc/fraiseql-resilience/member.json"
#: Root writes here why this member may start although a newer timeline exists. The reason counts for one start.
ACCEPTED = "/run/resilience-accept-loss"
#: In the data directory, because it is about these data: the witnesses that have prevented a start.
OBJECTIONS = "resilience-objections.json"
#: systemd's states while the host boots.
BOOTING = ("initializing", "starting")
RETRY_SECONDS = 1.0
#: stop_when_drained.py leaves this file. If it is older than this, a failover may have happened since.
WAY_BACK, WAY_BACK_SECONDS = "/run/resilience-demotion/way-back", 15.0

Member = t.Mapping[str, t.Any]
Witnesses = t.Sequence[history_rules.Witness]


def main(argv: t.Sequence[str] | None = None) -> int:
    parser = argparse.ArgumentParser(description="Refuse to start a second primary, or one that was replaced.")
    parser.add_argument("--health-port", type=int, default=8008, help="where the other members' health agents answer")
    # TCP repeats a lost first packet after a second, and a busy primary may need as long.
    parser.add_argument("--timeout", type=float, default=3.0, help="seconds that each of them has")
    parser.add_argument("--patience", type=float, default=30.0, help="seconds at a boot to wait for all members")
    parser.add_argument("--patroni", action="store_true", help="Patroni starts, and not PostgreSQL")
    parser.add_argument("--descriptor", default=DESCRIPTOR)
    parser.add_argument("--accepted", default=ACCEPTED)
    given = parser.parse_args(argv)
    with open(given.descriptor, encoding="utf-8") as file:
        member = json.load(file)
    try:
        refused = refusal_of_patroni(member, given) if given.patroni else refusal(member, given)
    except ResilienceError as error:
        refused = error.as_result()["msg"]
    except OSError as error:
        refused = f"the data of {member['name']} cannot be read: {error}. Next: run the playbook status"
    if refused:
        say(refused)
    return 1 if refused else 0


def is_standby(member: Member) -> bool:
    return (Path(member["data_dir"]) / "standby.signal").exists()


def returns() -> bool:
    """Whether a switchover has just stopped this primary, and has not handed over. Clients wait for this start."""
    return os.path.exists(WAY_BACK) and 0 <= time.time() - os.path.getmtime(WAY_BACK) < WAY_BACK_SECONDS


def refusal(member: Member, given: argparse.Namespace) -> str:
    """Why the member must not start as a primary; empty if it may."""
    if is_standby(member) or returns():
        remember(member, [])
        return ""
    restored = (Path(member["data_dir"]) / "recovery.signal").exists()
    control = None if restored else controldata_facts.read(member, run=run)
    timeline, end = end_of_wal(member, control) if control else (0, 0)
    begin, told = time.monotonic(), False
    while True:
        with ThreadPoolExecutor(1) as pool:
            primaries = pool.submit(other_primaries, member, given.health_port, given.timeout)
            witnesses = history_facts.witnesses(member, control, run) if control else []
        ahead = objections(member, witnesses, functools.partial(history_rules.ahead, timeline, end))
        if primaries.result():
            return beside(member, primaries.result())
        if newer := history_rules.newer(timeline, ahead):
            return "" if is_accepted(member, given.accepted) else replaced(member, timeline, newer, given.accepted)
        if ahead:
            return "" if is_accepted(member, given.accepted) else outdated(member, end, ahead)
        if history_rules.have_spoken(witnesses, impatient=time.monotonic() - begin >= given.patience) or not booting():
            return ""
        if not told:
            say(waiting(member, witnesses))
            told = True
        time.sleep(RETRY_SECONDS)


def refusal_of_patroni(member: Member, given: argparse.Namespace) -> str:
    """Patroni lets a replaced leader follow its successor. Without a successor, it may promote an old disk."""
    begin, told = time.monotonic(), False
    while not (restore.Place.of(member).running() or other_primaries(member, given.health_port, given.timeout)):
        if (control := controldata_facts.read(member, run=run)) is None:
            break
        (timeline, end), witnesses = end_of_wal(member, control), history_facts.witnesses(member, control, run)
        rule = functools.partial(history_rules.lost_writes, member["name"], timeline, end, standby=is_standby(member))
        if lost := objections(member, witnesses, rule):
            return "" if is_accepted(member, given.accepted) else outdated(member, end, lost)
        impatient = time.monotonic() - begin >= given.patience
        if is_standby(member) or history_rules.patroni_may_decide(timeline, witnesses, impatient=impatient):
            break
        if not booting():
            break
        if not told:
            say(waiting(member, witnesses))
            told = True
        time.sleep(RETRY_SECONDS)
    return ""


def objections(member: Member, witnesses: Witnesses, rule: t.Callable[[Witnesses], Witnesses]) -> Witnesses:
    """The witnesses that ``rule`` holds against a start: those of now, or else those of an earlier start."""
    found = rule(witnesses)
    if witnesses and not found:
        # A promotion since then settles it: Patroni lets the member follow its successor.
        found = rule([one for one in remembered(member) if not history_rules.newer(one.timeline or 0, witnesses)])
        if found:
            say(f"{Path(member['data_dir'], OBJECTIONS)} has answers to an earlier start, and they still count")
    remember(member, found)
    return found


def remembered(member: Member) -> Witnesses:
    path = Path(member["data_dir"], OBJECTIONS)
    try:
        return [history_rules.Witness(**one) for one in json.loads(owned_files.read(path) or "[]")]
    except (TypeError, ValueError) as error:
        raise RefusedError(
            f"{path} says why an earlier start was refused, but is damaged",
            next_step="remove it, and start again when the other members answer",
        ) from error


def remember(member: Member, witnesses: Witnesses) -> None:
    path = Path(member["data_dir"], OBJECTIONS)
    try:
        if witnesses:
            owned_files.write(path, json.dumps([one._asdict() for one in witnesses]))
        else:
            owned_files.remove(path)
    except ResilienceError as error:
        say(error.message)


def end_of_wal(member: Member, control: controldata_facts.ControlData) -> tuple[int, int]:
    """The timeline and the position. A full /tmp must not keep the only primary down: the last segment then counts."""
    timeline = control.newest.timeline
    try:
        held = received_wal.on_disk(member, None, run=run)
        if held["timeline"] == timeline and held["end_lsn"]:
            return timeline, lsn_number(held["end_lsn"])
    except (OSError, ResilienceError) as error:
        say(f"only whole segments of this member's WAL are compared, because its end cannot be read: {error}")
    size, last = control.wal_segment_bytes, diverged.segments(member, control, control.checkpoint_lsn)
    return timeline, max((waldump.start_of(one.name, size) for one in last), default=0) + size


def outdated(member: Member, end: int, further: Witnesses) -> str:
    holders = ", ".join(f"{one.name} has it up to {lsn_text(one.lsn)}" for one in further)
    return (
        f"{member['name']} would start as a primary whose WAL ends at {lsn_text(end)}, but {holders}. So its disk is an"
        " old copy, or has lost writes. Nothing was started. Next: run the playbook failover, then the playbook rejoin."
        " If no standby is left, run the playbook restore."
    )


def beside(member: Member, primaries: t.Sequence[str]) -> str:
    return (
        f"{member['name']} would start as a primary, but {', '.join(primaries)} is the primary now. Nothing was"
        " started. Next: run the playbook rejoin. It makes this member a standby, or refuses if this member has the"
        " newest history."
    )


def replaced(member: Member, timeline: int, newer: Witnesses, accepted: str) -> str:
    return (
        f"{member['name']} would start as a primary on timeline {timeline}, but {', '.join(map(str, newer))}. So"
        " another member has replaced it. Nothing was started. Next: start the member that was primary last, or run the"
        " playbook failover if it is lost; then run the playbook rejoin. To give up all commits of the newer timeline"
        f" instead, write the reason into {accepted}, and start {member['unit']} again."
    )


def waiting(member: Member, witnesses: Witnesses) -> str:
    silent = ", ".join(one.name for one in witnesses if one.timeline is None)
    return (
        f"{member['name']} waits for an answer of {silent}, because they may have newer commits."
        f" To start without an answer, run: systemctl stop {member['unit']}; systemctl is-system-running --wait;"
        f" systemctl start {member['unit']}"
    )


def is_accepted(member: Member, path: str) -> bool:
    reason = (owned_files.read(Path(path)) or "").strip()
    if reason:
        owned_files.remove(Path(path))
        remember(member, [])
        say(f"this member starts although it lacks newer WAL. The loss is accepted: {reason}")
    return bool(reason)


def other_primaries(member: Member, port: int, timeout: float) -> list[str]:
    others = [peer for peer in member["peers"] if peer["name"] != member["name"]]
    with ThreadPoolExecutor(len(others) or 1) as pool:
        answers = list(pool.map(lambda peer: is_primary(peer["address"], port, timeout), others))
    return [peer["name"] for peer, primary in zip(others, answers, strict=True) if primary]


def is_primary(address: str, port: int, timeout: float) -> bool:
    connection = http.client.HTTPConnection(address, port, timeout=timeout)
    try:
        connection.request("GET", "/primary")
        return connection.getresponse().status == 200
    except (OSError, http.client.HTTPException):
        return False
    finally:
        connection.close()


def booting() -> bool:
    return run(["systemctl", "is-system-running"], timeout=10, check=False).stdout.strip() in BOOTING


def say(words: str) -> None:
    print(words, file=sys.stderr, flush=True)


if __name__ == "__main__":
    sys.exit(main())

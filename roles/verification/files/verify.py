#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify a backup by a timer, as module backup_verify does in a playbook.

    verify standard-1     level and repository; resilience-verify@standard-1.service runs this
    verify clean          remove what a killed verification has left

The result is appended to /var/lib/fraiseql-resilience/verifications/<stanza>/results.jsonl, even if the verification
could not run. Exit codes: 0 passed, 1 failed, 2 unknown.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import re
import socket
import sys
import time
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    duty_rules,
    forecast,
    scratch,
    verification,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.verification_rules import LEVELS
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.verified_copy import Order
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError

CONFIGURATION = "/etc/fraiseql-resilience/verification.json"
WHAT = re.compile(rf"(?P<level>{'|'.join(LEVELS)})-(?P<repo>\d+)\Z")
CODES = {"passed": 0, "failed": 1, "unknown": 2}


def main(arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(description="Verify a backup.")
    parser.add_argument("what", help="a level and a repository, as standard-1; or clean")
    parser.add_argument("--configuration", default=CONFIGURATION)
    given = parser.parse_args(arguments)
    known: dict[str, t.Any] = json.loads(Path(given.configuration).read_text(encoding="utf-8"))
    place = scratch.Place(
        known["bin_dir"],
        known["user"],
        Path(known["directory"]),
        known.get("configuration", scratch.CONFIGURATION),
        known.get("restore_command", scratch.RESTORE_WAL),
        Path(known.get("state", scratch.STATE)),
    )
    if given.what == "clean":
        return clean(place)
    wanted = wanted_of(given.what, parser)
    if other := other_on_duty(known.get("turns")):
        print(f"{other} runs the restore tests")
        return 0
    order = Order(
        stanza=known["stanza"],
        repo=int(wanted["repo"]),
        level=wanted["level"],
        rto_seconds=known.get("rto_seconds"),
        timeout=known["timeout_seconds"],
        by="timer",
        host=socket.gethostname(),
    )
    if order.level != "quick":
        foretell(known, place)
    answer = verified(order, place)
    verification.record(answer, place)
    for check in answer["checks"]:
        if check["verdict"] != "passed":
            print(f"{check['verdict']}: {check['name']}: {check['reason']}")
    print(f"{given.what}: {answer['verdict']}, {len(answer['checks'])} checks, {answer['seconds']['total']} s")
    return CODES[answer["verdict"]]


def other_on_duty(turns: dict[str, t.Any] | None) -> str | None:
    """Return the member that runs the restore tests instead of this host; None if this host runs them."""
    if not turns:
        return None
    members = members_facts.read_states(turns["members"], turns, command.run)
    chosen = duty_rules.of_restore_tests(turns["name"], members, turns["wanted"])
    return None if chosen == turns["name"] else chosen


def foretell(known: dict[str, t.Any], place: scratch.Place) -> None:
    """Forecast the recovery times, which the verification then tests. If this fails, the verification still runs."""
    try:
        read = forecast.read(known["stanza"], repos=known["repos"], root=place.state)
        forecast.foretold(read, {"rto_seconds": known.get("rto_seconds")}, time.time(), keep=True)
    except ResilienceError as error:
        print(f"could not forecast the recovery times: {error}")


def clean(place: scratch.Place) -> int:
    """Remove what a killed verification has left. Does nothing while another verification runs."""
    with contextlib.suppress(ResilienceError), scratch.alone(place, timeout=1.0):
        pass
    return 0


def wanted_of(what: str, parser: argparse.ArgumentParser) -> re.Match[str]:
    found = WHAT.match(what)
    if found is None:
        parser.error(f"unknown verification: {what}; possible: {', '.join(LEVELS)}, and a repository: full-1")
    return found


def verified(order: Order, place: scratch.Place) -> dict[str, t.Any]:
    """Return the result of the verification, or why it could not run."""
    try:
        return verification.verify(order, place, run=command.run)
    except ResilienceError as error:
        return verification.undone(order, error.as_result()["msg"])


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))

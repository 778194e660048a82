# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and judge the recovery window, with the options and the result of the module recovery_window_info."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import (
    archive_facts,
    keys_facts,
    pgbackrest,
    window_rules,
)

DESCRIPTORS = ("/etc/fraiseql-resilience/repository.json", "/etc/fraiseql-resilience/member.json")


def argument_spec() -> dict[str, t.Any]:
    return {
        "stanza": {"type": "str", "required": True},
        "target": {
            "type": "dict",
            "options": {
                "type": {"type": "str", "choices": list(window_rules.TYPES), "default": "default"},
                "value": {"type": "str", "default": ""},
                "exclusive": {"type": "bool", "default": False},
                "timeline": {"type": "int"},
                "repo": {"type": "int"},
            },
        },
        "require": {"type": "bool", "default": False},
        "read_wal": {"type": "bool", "default": True},
        "bin_dir": {"type": "path"},
        "user": {"type": "str", "default": "postgres"},
        "timeout": {"type": "float", "default": 120.0},
    }


def bin_dir_of(params: dict[str, t.Any]) -> str | None:
    """Directory of pg_waldump. None if it is unknown or not wanted; then the end of the WAL is not read."""
    if not params["read_wal"]:
        return None
    if params["bin_dir"]:
        return str(params["bin_dir"])
    for path in DESCRIPTORS:
        if Path(path).is_file():
            return str(json.loads(Path(path).read_text(encoding="utf-8"))["bin_dir"])
    return None


def act(params: dict[str, t.Any], run: command.Runner) -> dict[str, t.Any]:
    given = params["target"]
    wanted = None
    if given is not None:
        wanted = window_rules.Target(given["type"], given["value"], given["exclusive"], given["timeline"])
        window_rules.demand_sound(wanted)
    client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
    # With target.repo, ask only that repository. Another one that does not answer would cost its whole timeout.
    only = given["repo"] if given is not None else None
    stanza = client.info(only)
    bin_dir = bin_dir_of(params)
    read, checks = [], []
    for repository in stanza.repositories:
        if only not in (None, repository.number):
            continue
        name = f"repository {repository.number}: it can be read"
        try:
            pgbackrest.demand_readable(stanza, [repository.number])
            held = archive_facts.holdings(
                client, stanza, repository.number, bin_dir, wanted.timeline if wanted is not None else None
            )
        except ResilienceError as error:
            checks.append(Check(name, Verdict.UNKNOWN, told(str(error), stanza.name)))
            continue
        own = window_rules.windows(held)
        checks += [Check(name, Verdict.PASSED, ""), *window_rules.judge_repository(held, own)]
        read.append((held, own))
    answer: dict[str, t.Any] = {
        "changed": False,
        "verdict": worst(checks).value,
        "checks": [check.as_dict() for check in checks],
        "windows": [stretch.as_dict() for _held, own in read for stretch in own],
        "gaps": [gap for held, _own in read for gap in window_rules.gaps(held.chain)],
        "timelines": [described(held) for held, _own in read],
    }
    if wanted is not None:
        judged = window_rules.judge_target(wanted, read)
        answer["target"] = judged.as_dict()
        if params["require"] and judged.inside is False:
            unread = [check.reason for check in checks if check.verdict is Verdict.UNKNOWN]
            raise InputError(
                f"a recovery to this target is not possible: {'; '.join([judged.reason, *unread])}",
                next_step="choose a target inside the recovery window, or another timeline or repository",
            )
    return answer


def told(reason: str, stanza: str) -> str:
    """Why a repository cannot be read. If its encryption key is wrong, this names the keys."""
    named = keys_facts.wrong(stanza) if pgbackrest.WRONG_KEY in reason else ""
    return f"{reason} ({named})" if named else reason


def described(held: window_rules.Holdings) -> dict[str, t.Any]:
    """The newest timeline of a repository, and the timelines that recovery along it does not read."""
    chain = held.chain
    newest = chain.newest()
    if newest is None:
        return {"repo": chain.repo, "newest": None, "aside": [], "last_segment": None, "last_time": None}
    timeline = chain.timelines[newest]
    return {
        "repo": chain.repo,
        "newest": newest,
        "aside": window_rules.strays(chain, newest),
        "last_segment": chain.name(newest, timeline.spans[-1].last),
        "last_time": window_rules.target_time(timeline.last_time),
    }

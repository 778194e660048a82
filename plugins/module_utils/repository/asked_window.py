# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and judge the recovery window, with the options and the result of the module recovery_window_info."""

from __future__ import annotations

import contextlib
import json
import os
import typing as t
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandTimedOut,
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import (
    archive_facts,
    generations,
    history_rules,
    keys_facts,
    lost_repository,
    pgbackrest,
    window_rules,
)

DESCRIPTORS = ("/etc/fraiseql-resilience/repository.json", "/etc/fraiseql-resilience/member.json")
CONFIGURATION = "/etc/pgbackrest.conf"
#: After one repository has the awaited segment, the others get this many seconds.
OTHERS_SECONDS = 5.0


@dataclass(frozen=True)
class Reading:
    """What each repository holds, or why it cannot be read. All keys are numbers of repositories."""

    stanzas: dict[int, pgbackrest.Stanza]
    held: dict[int, window_rules.Holdings]
    wal: dict[int, archive_facts.ArchivedWal | None]
    unread: dict[int, str]

    def system_id(self, repo: int) -> int | None:
        database = self.stanzas[repo].present(repo)
        return database.system_id if database else None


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
                "current": {"type": "int"},
                "repo": {"type": "int"},
                "set": {"type": "str"},
            },
        },
        "promotion": {
            "type": "dict",
            "options": {
                "timeline": {"type": "int", "required": True},
                "repos": {"type": "list", "elements": "int", "required": True},
            },
        },
        "require": {"type": "bool", "default": False},
        "answer_within": {"type": "float"},
        "segment": {"type": "str"},
        "segment_within": {"type": "float", "default": 180.0},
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
        wanted = window_rules.Target(*(given.get(name) for name in ("type", "value", "exclusive", "timeline", "set")))
        window_rules.demand_sound(wanted)
    client = pgbackrest.Client(run, params["stanza"], user=params["user"], timeout=params["timeout"])
    stanzas, silent = _asked(client, given["repo"] if given else None, params.get("answer_within"))
    if wanted is None:
        return _reported(_read(client, stanzas, silent, params), params.get("promotion"))
    reading, judged = _judged(client, stanzas, silent, params, wanted)
    if params["require"] and judged.inside is False:
        raise InputError(
            f"a recovery to this target is not possible: {'; '.join([judged.reason, *reading.unread.values()])}",
            next_step=_advice(wanted, reading, given["repo"]),
        )
    reported = _reported(reading, params.get("promotion"))
    return {**reported, "target": judged.as_dict(), "unusable": _unusable(reading, judged.repo)}


def _asked(
    client: pgbackrest.Client, only: int | None, within: float | None
) -> tuple[dict[int, pgbackrest.Stanza], dict[int, str]]:
    """Return the stanza of each repository that can be read, and the reason for each other one."""

    def ask(repo: int) -> pgbackrest.Stanza:
        stanza = together or replace(client, timeout=within or client.timeout).info(repo)
        pgbackrest.demand_readable(stanza, [repo])
        return stanza

    numbers, left_out = _configured() if within else ([], [])
    together = None if numbers else client.info(only)
    if together is not None:
        numbers = [one.number for one in together.repositories if only in (None, one.number)]
    with ThreadPoolExecutor() as pool:
        answers = {repo: pool.submit(ask, repo) for repo in numbers}
    stanzas, silent = {}, {repo: f"this host has stopped using repository {repo}" for repo in left_out}
    for repo, answer in answers.items():
        try:
            stanzas[repo] = answer.result()
        except CommandTimedOut:
            silent[repo] = f"repository {repo} gave no answer within {within:g} s"
        except ResilienceError as error:
            silent[repo] = told(str(error), client.stanza)
    empty = generations.emptied({repo: bool(stanza.backups_of(repo)) for repo, stanza in stanzas.items()})
    return {repo: stanza for repo, stanza in stanzas.items() if repo not in empty}, silent


def _configured() -> tuple[list[int], list[int]]:
    """The repositories that this host uses, and those that it leaves out."""
    text = configuration()
    return lost_repository.repositories(text), lost_repository.left_out(text)


def configuration() -> str:
    """pgBackRest's configuration on this host. Empty if it is elsewhere."""
    try:
        return Path(os.environ.get("PGBACKREST_CONFIG", CONFIGURATION)).read_text(encoding="utf-8")
    except OSError:
        return ""


def _read(
    client: pgbackrest.Client, stanzas: dict[int, pgbackrest.Stanza], silent: dict[int, str], params: dict[str, t.Any]
) -> Reading:
    given, bin_dir = params["target"] or {}, bin_dir_of(params)
    reading = Reading(stanzas, {}, {}, dict(silent))
    for repo in _chosen(stanzas, params):
        try:
            reading.held[repo], reading.wal[repo] = archive_facts.opened(
                client, stanzas[repo], repo, bin_dir, given.get("timeline"), thorough=given.get("type") == "time"
            )
        except ResilienceError as error:
            reading.unread[repo] = told(str(error), client.stanza)
    return reading


def _chosen(stanzas: t.Iterable[int], params: dict[str, t.Any]) -> list[int]:
    return [repo for repo in stanzas if (params["target"] or {}).get("repo") in (None, repo)]


def _judged(
    client: pgbackrest.Client,
    stanzas: dict[int, pgbackrest.Stanza],
    silent: dict[int, str],
    params: dict[str, t.Any],
    wanted: window_rules.Target,
) -> tuple[Reading, window_rules.Answer]:
    """Judge the target. Wait for the primary's newest segment only if the target needs it.

    :raises RefusedError: the newest state is wanted, and the segment does not arrive.
    """
    segment, current = params.get("segment"), params["target"].get("current")
    if not segment or wanted.type in ("time", "lsn", "immediate"):
        reading = _read(client, stanzas, silent, params)
        judged = _judge(wanted, current, reading)
        if not segment or judged.inside:
            return reading, judged
    writing = {repo: stanzas[repo] for repo in _chosen(stanzas, params) if generations.serves(repo)}
    if writing and not _arrives(client, writing, segment, params["segment_within"]) and wanted.type == "default":
        raise RefusedError(
            f"the primary's newest WAL segment {segment} reached no repository within {params['segment_within']:g} s",
            next_playbook="runbooks.archiving_fails.respond",
        )
    reading = _read(client, stanzas, silent, params)
    return reading, _judge(wanted, current, reading)


def _arrives(client: pgbackrest.Client, stanzas: dict[int, pgbackrest.Stanza], segment: str, within: float) -> bool:
    def wait(quantifier: t.Callable[[t.Iterable[bool]], bool], seconds: float) -> bool:
        def there() -> bool | None:
            return (
                quantifier(archive_facts.has_segment(client, one, repo, segment) for repo, one in stanzas.items())
                or None
            )

        with contextlib.suppress(UnknownError):
            return poll(there, timeout=seconds, interval=0.5, what=f"a repository has WAL segment {segment}")
        return False

    return wait(all, OTHERS_SECONDS) or wait(any, within)


def _judge(wanted: window_rules.Target, current: int | None, reading: Reading) -> window_rules.Answer:
    """:raises RefusedError: the repositories have backups of different clusters."""
    restorable = {repo: held for repo, held in reading.held.items() if held.backups and generations.serves(repo)}
    clusters = {repo: reading.system_id(repo) for repo in restorable}
    if len(set(clusters.values())) > 1:
        raise RefusedError(
            "the repositories hold backups of two different clusters",
            given=f"system identifier by repository: {clusters}",
            next_step="choose the repository of this cluster with resilience_restore_repo",
            next_variables={"resilience_restore_repo": "<1 or 2>"},
        )
    # A repository that was left out for a while does not know the newest timeline.
    lines = [line for held in restorable.values() for line in held.chain.tips()]
    newest = max(lines, key=lambda line: (line.last_time, line.number), default=None)
    answers = []
    for repo, held in reading.held.items():
        timeline = current or (newest.number if newest else held.chain.newest())
        answers.append(history_rules.judge(wanted, timeline, held, reading.wal[repo]))
        if answers[-1].inside and wanted.type != "default":
            break
    return window_rules.best(answers)


def _advice(wanted: window_rules.Target, reading: Reading, only: int | None) -> str:
    if not reading.held:
        others = [repo for repo in reading.stanzas if repo != only and repo not in reading.unread]
        return "run the same command again without resilience_restore_repo" if others else "repair a repository"
    if wanted.type in window_rules.INSIDE_WAL:
        return "correct the target, or choose another timeline or repository"
    return "choose a target inside the recovery window, or another timeline or repository"


def _unusable(reading: Reading, used: int | None) -> list[dict[str, t.Any]]:
    """The repositories at which a recovery from repository ``used`` would stop."""
    if used is None:
        return []
    foreign = {
        repo: f"repository {repo} holds another cluster"
        for repo in reading.stanzas
        if reading.system_id(repo) != reading.system_id(used)
    }
    return [
        {"repo": repo, "reason": reason}
        for repo, reason in (foreign | reading.unread).items()
        if generations.serves(repo) and repo != generations.place(used)
    ]


def _reported(reading: Reading, promotion: t.Mapping[str, t.Any] | None) -> dict[str, t.Any]:
    windows = {repo: window_rules.windows(held) for repo, held in reading.held.items()}
    checks = []
    for repo in sorted({*reading.held, *reading.unread}):
        if repo in reading.unread:
            checks.append(window_rules.readable(repo, Verdict.UNKNOWN, reading.unread[repo]))
        else:
            checks += [
                window_rules.readable(repo, Verdict.PASSED),
                *window_rules.judge_repository(reading.held[repo], windows[repo]),
            ]
    promoted = [
        window_rules.judge_promotion(repo, reading.held.get(repo), promotion["timeline"]) for repo in promotion["repos"]
    ] if promotion else []  # fmt: skip
    found = {
        "changed": False,
        "verdict": worst(checks + promoted).value,
        "checks": [check.as_dict() for check in checks],
        "windows": [stretch.as_dict() for own in windows.values() for stretch in own],
        "gaps": [gap for held in reading.held.values() for gap in window_rules.gaps(held.chain)],
        "timelines": [described(held) for held in reading.held.values()],
    }
    if promotion:
        found["promotion"] = [check.as_dict() for check in promoted]
    return found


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

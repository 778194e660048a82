# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify a backup: check its files, or restore it to the LSN of a manifest and compare the content.

    quick      WAL chain, every file of the repository, catalogue
    standard   WAL chain, catalogue; restore, recovery, markers, content, heaps and indexes, pages, configuration
    full       quick and standard; also each row in each of its indexes, and all tables by hash

The module, the playbook and the timer use this code. A problem of the backup becomes a check, not an exception.
"""

from __future__ import annotations

import contextlib
import json
import os
import time
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    backups_facts,
    content_store,
    records,
    repository_files_rules,
    scratch,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import verification_rules as judge
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.verified_copy import (
    Aim,
    Findings,
    Order,
    restore,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text, utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import (
    archive_facts,
    window_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import (
    WRONG_KEY,
    Client,
    Stanza,
    demand_readable,
)

SCHEMA = "fraiseql.resilience/verification/1"
#: Seconds within which a manifest's WAL must arrive in a repository.
STALE_SECONDS = 1800.0


@dataclass(frozen=True)
class Source:
    """A readable repository: its stanza, what it holds, and the client that reads it."""

    client: Client
    stanza: Stanza
    held: window_rules.Holdings
    windows: list[window_rules.Window]


def verify(order: Order, place: scratch.Place, *, run: Runner, dry: bool = False) -> dict[str, t.Any]:
    """Verify a backup. Returns the fields of results.jsonl, and some more.

    :param dry: only report what would be restored, and whether there is enough disk space.
    :raises InputError: the order is invalid.
    :raises RefusedError: the disk has too little free space. Nothing was restored.
    """
    if order.level not in judge.LEVELS:
        raise InputError("this level of verification does not exist", given=order.level, possible=list(judge.LEVELS))
    began, begin = datetime.now(timezone.utc), time.monotonic()
    if order.checks and order.level == "quick":
        raise InputError(
            "the level quick restores nothing, so it cannot run your own checks", possible="standard, full"
        )
    found = Findings(not_tested=[] if order.has_manifests else list(judge.NOT_COMPARED))
    deadline = Deadline(order.timeout)
    source, aim = _look(order, place, found, run), None
    if source is not None and order.level != "standard" and not dry:
        found.add(*_files(source, order.repo, deadline))
    if source is not None and order.level != "quick":
        aim = _aim(order, source, found)
        if aim is not None:
            found.room = scratch.demand_room(place, aim.request)
            if not dry:
                restore(order, place, aim, found, run, deadline)
    found.seconds["total"] = round(time.monotonic() - begin, 3)
    predicted = {"predicted_seconds": _predicted(order, place, aim)} if dry else {}
    return {**_answer(order, found, began), **predicted}


def record(answer: t.Mapping[str, t.Any], place: scratch.Place) -> Path:
    """Append the result to this host's results.jsonl. An incomplete line from a full disk does not matter.

    :raises UnknownError: the result could not be written.
    """
    path: Path = place.state / "verifications" / answer["stanza"] / "results.jsonl"
    for folder in (path.parent.parent, path.parent):
        owned_files.make_directory(folder, place.user)
    records.append(path, {key: value for key, value in answer.items() if key != "room"})
    return path


def undone(order: Order, reason: str) -> dict[str, t.Any]:
    """Return the record of a verification that was refused or could not run."""
    found = Findings(checks=[Check("verification: it could be done", Verdict.UNKNOWN, reason)])
    return _answer(order, found, datetime.now(timezone.utc))


def _answer(order: Order, found: Findings, began: datetime) -> dict[str, t.Any]:
    target = None if found.target is None else {"type": "lsn", "value": lsn_text(found.target)}
    return {
        "schema": SCHEMA,
        "utc": utc(datetime.now(timezone.utc).timestamp()),
        "began_utc": utc(began.timestamp()),
        "stanza": order.stanza,
        "repo": order.repo,
        "level": order.level,
        "label": found.label,
        "target": target,
        "manifest": found.manifest,
        "verdict": worst(found.checks).value,
        "checks": [check.as_dict() for check in found.checks],
        "not_tested": found.not_tested,
        "seconds": found.seconds,
        "restored_bytes": found.restored_bytes,
        "replayed_bytes": found.replayed_bytes,
        "room": found.room,
        "by": order.by,
        "host": order.host,
    }


def results(place: scratch.Place, stanza: str) -> list[dict[str, t.Any]]:
    """Return the earlier results of this host, oldest first."""
    return _lines(place.state / "verifications" / stanza / "results.jsonl")


def _predicted(order: Order, place: scratch.Place, aim: Aim | None) -> float | None:
    """Predict the seconds of a verification from the last complete one on this host; None if there is none."""
    whole = [one for one in results(place, order.stanza) if one["repo"] == order.repo and one["level"] == order.level]
    whole = [one for one in whole if None not in one["seconds"].values() and one["restored_bytes"]]
    if aim is None or not whole:
        return None
    seconds, restored = whole[-1]["seconds"], whole[-1]["restored_bytes"]
    size = aim.request.backup.size / restored
    wal = aim.request.replayed_bytes / max(1, whole[-1]["replayed_bytes"] or 0)
    rest = seconds["total"] - seconds["restore"] - seconds["replay"] - seconds["checks"]
    predicted: float = size * (seconds["restore"] + seconds["checks"]) + wal * seconds["replay"] + rest
    return round(predicted, 1)


# Chain and files -----------------------------------------------------------------------------------------------------


def _look(order: Order, place: scratch.Place, found: Findings, run: Runner) -> Source | None:
    """Judge the repository's backups and WAL chain; None if the repository cannot be read."""
    # Without root, this program already runs as that user.
    user = place.user if os.geteuid() == 0 else None
    client = Client(run, order.stanza, user, options=(f"--config={place.configuration}", "--log-level-file=off"))
    # Read the catalogue first. A backup that ends now is then in the repository's list, and may be missing here.
    catalogue = _catalogue(place, order.stanza)
    try:
        stanza = client.info(order.repo)
        demand_readable(stanza, [order.repo])
        held = archive_facts.holdings(client, stanza, order.repo, place.bin_dir)
    except ResilienceError as error:
        # With a wrong key, no backup can be restored.
        verdict = Verdict.FAILED if WRONG_KEY in error.message else Verdict.UNKNOWN
        found.add(window_rules.readable(order.repo, verdict, error.message))
        return None
    own = window_rules.windows(held)
    found.add(window_rules.readable(order.repo, Verdict.PASSED))
    found.add(*window_rules.judge_repository(held, own))
    key = backups_facts.named_key(Path(place.configuration), order.repo)
    if order.max_age_seconds is not None and (newest := held.chain.newest()) is not None:
        if others := [str(line.number) for line in held.chain.tips() if line.number != newest]:
            found.not_tested.append(f"whether the cluster is on timeline {newest}, and not on {' or '.join(others)}")
        age = time.time() - held.chain.timelines[newest].last_time
        found.add(judge.recent(order.repo, max(0.0, age), order.max_age_seconds))
    found.add(judge.catalogued(order.repo, catalogue, {backup.label for backup in stanza.backups}, key))
    return Source(client, stanza, held, own)


def _files(source: Source, repo: int, deadline: Deadline) -> list[Check]:
    """Check every file of the repository by its checksum."""
    try:
        done = source.client.call(
            f"--repo={repo}", "--output=text", "--verbose", "verify", stderr_level="info", timeout=deadline.left()
        )
    except CommandError as error:
        return [repository_files_rules.unread(repo, error.stderr_tail.strip() or error.message)]
    return repository_files_rules.judge(repo, done.stdout, done.stderr)


def _catalogue(place: scratch.Place, stanza: str) -> list[dict[str, t.Any]]:
    """Return this host's catalogue of backups."""
    return _lines(place.state / "backups" / stanza / "catalogue.jsonl")


def _lines(path: Path) -> list[dict[str, t.Any]]:
    """Return the JSON objects of a file, one on each line. Skips incomplete lines."""
    entries = []
    if path.exists():
        for line in owned_files.read_bytes(path).splitlines():
            with contextlib.suppress(ValueError):
                entries.append(json.loads(line))
    return entries


# What to restore -----------------------------------------------------------------------------------------------------


def _aim(order: Order, source: Source, found: Findings) -> Aim | None:
    """Return the target: the newest manifest that the repository can restore, else the end of its WAL.

    None if nothing can be restored; then a check says why.
    """
    if not order.has_manifests:
        return _aim_at_the_end(source, found)
    try:
        names = content_store.listed(source.client, order.repo)
        why = "the repository has no manifest of the database's content"
    except CommandError as error:
        names, why = [], error.message
    if order.manifest is not None:
        return _aim_at_the_named(order, source, found, names)
    for name in reversed(names):
        request, why = _reach(source, name.lsn, name.timeline)
        if request is not None:
            return _aim_at(order, source, found, request, name.text)
        if name is names[-1]:
            found.add(_stale(order.repo, source, name, why))
    found.add(Check("content: manifest", Verdict.UNKNOWN, why))
    return _aim_at_the_end(source, found)


def _aim_at_the_named(
    order: Order, source: Source, found: Findings, names: t.Sequence[content_store.Name]
) -> Aim | None:
    for name in names:
        if name.text == order.manifest:
            request, why = _reach(source, name.lsn, name.timeline)
            if request is not None:
                return _aim_at(order, source, found, request, name.text)
            found.target = name.lsn
            found.add(judge.outside(name.lsn, why))
            return None
    found.add(Check("content: manifest", Verdict.FAILED, f"{order.manifest} is not in repository {order.repo}"))
    return None


def _stale(repo: int, source: Source, name: content_store.Name, why: str) -> Check | None:
    """Return a failed check if the WAL of an old manifest never arrived.

    If nothing was written since the manifest, all of its WAL is archived, and there is no check.
    """
    age = (datetime.now(timezone.utc) - name.taken).total_seconds()
    furthest = max((own.reach.lsn for own in source.windows), default=0)
    if age < STALE_SECONDS or furthest >= name.lsn:
        return None
    return Check(f"repository {repo}: WAL has come since the newest manifest", Verdict.FAILED, why, repo=repo)


def _aim_at(order: Order, source: Source, found: Findings, request: scratch.Request, name: str) -> Aim:
    found.manifest = name
    _note(found, request)
    try:
        return Aim(request, content_store.get(source.client, order.repo, name))
    except ResilienceError as error:
        found.add(Check("content: manifest", Verdict.UNKNOWN, error.message))
        return Aim(request, None)


def _aim_at_the_end(source: Source, found: Findings) -> Aim | None:
    """Return the last record of the newest timeline as target."""
    newest = source.held.chain.newest()
    end = source.held.ends.get(newest) if newest is not None else None
    if newest is None or end is None or end.last_record is None:
        found.add(
            Check("restore: files", Verdict.UNKNOWN, "the end of the WAL could not be read, so there is no target")
        )
        return None
    request, why = _reach(source, end.last_record, newest)
    if request is None:
        found.add(judge.outside(end.last_record, why))
        return None
    _note(found, request)
    return Aim(request, None)


def _note(found: Findings, request: scratch.Request) -> None:
    found.label, found.target = request.backup.label, request.lsn


def _reach(source: Source, lsn: int, timeline: int) -> tuple[scratch.Request | None, str]:
    """Find the backup and the timeline that lead to an LSN: its own timeline, or one that branched off later."""
    why = ""
    chain = source.held.chain
    later = [number for number in chain.timelines if (timeline, True) in _passes(chain.lineage(number), lsn)]
    for number in dict.fromkeys([timeline, *sorted(later, reverse=True)]):
        target = window_rules.Target("lsn", lsn_text(lsn), True, number)
        answer = window_rules.judge_target(target, [(source.held, source.windows)])
        if answer.inside:
            [backup] = [one for one in source.held.backups if one.label == answer.set]
            return scratch.Request(backup, lsn, number), ""
        why = why or answer.reason
    return None, why


def _passes(lineage: list[tuple[int, int | None]], lsn: int) -> list[tuple[int, bool]]:
    """Return each timeline of a path, and whether the path leaves it at or after the LSN."""
    return [(number, left is None or left >= lsn) for number, left in lineage]

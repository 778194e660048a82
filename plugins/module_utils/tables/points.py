# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A point of the recovery window, and what a temporary copy needs to reach it."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts, window_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

DESCRIPTORS = Path("/etc/fraiseql-resilience")


class Point(t.NamedTuple):
    """A time, with its repository, backup and timeline, as module recovery_window_info answers."""

    time: str
    repo: int
    set: str
    timeline: int


def described(name: str, path: str | None = None) -> dict[str, t.Any]:
    """The descriptor of this host as ``member`` or ``repository``.

    :raises InputError: this host has none.
    """
    path = path or f"{DESCRIPTORS}/{name}.json"
    try:
        found: dict[str, t.Any] = json.loads(Path(path).read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        raise InputError(f"this host is not set up as {name}: {error}", given=path, next_playbook="site") from error
    return found


def client_of(place: scratch.Place, stanza: str, run: Runner) -> Client:
    return Client(run, stanza, place.user, options=(f"--config={place.configuration}", "--log-level-file=off"))


def request(point: Point, client: Client, database: str | None = None) -> tuple[scratch.Request, str | None]:
    """What to restore, and the name of the WAL segment with the point's time, if it is known.

    :param database: restore only this one.
    :raises InputError: the backup does not exist.
    """
    stanza = client.info(point.repo)
    chain = archive_facts.holdings(client, stanza, point.repo, None, point.timeline).chain
    moment = window_rules.parse_time(point.time)
    backup = next((one for one in stanza.backups_of(point.repo) if one.label == point.set), None)
    if backup is None:
        raise InputError(f"repository {point.repo} has no such backup", given=point.set)
    arrived = chain.timelines[point.timeline].arrived
    segment = min((number for number, when in arrived.items() if when >= moment), default=max(arrived, default=0))
    wanted = scratch.Request(
        backup,
        max(backup.stop_lsn, (segment + 1) * chain.segment_size),
        point.timeline,
        time=window_rules.target_time(moment),
        databases=() if database is None else _databases(point, client, database),
    )
    return wanted, chain.name(point.timeline, segment) if segment in arrived else None


def _databases(point: Point, client: Client, database: str) -> tuple[str, ...]:
    """The only database to restore. Empty, for all, if it is newer than the backup: then WAL creates it."""
    known = [one["name"] for one in client.details(point.repo, point.set).get("database-ref") or []]
    return (database,) if database in known else ()

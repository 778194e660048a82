# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Search the archived WAL for the transaction that dropped or changed some tables."""

from __future__ import annotations

import re
import tempfile
import typing as t
from dataclasses import dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.wal_records import RECORD
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts, window_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import ARCHIVED, Chain
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import Window
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    abandoned,
    extraction,
    facts,
    mistake_rules,
    points,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.mistake_rules import Mistake
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table


@dataclass(frozen=True)
class Order:
    """What to search. ``numbers``: the tables as they are now, from :func:`facts.numbers`."""

    tables: t.Sequence[Table]
    numbers: t.Mapping[str, t.Any]
    kind: str
    since: float
    repo: int
    timeline: int


def find(order: Order, place: scratch.Place, client: Client, deadline: Deadline) -> dict[str, str]:
    """Returns the ``mistake`` in words, and the ``time`` just before it.

    :raises InputError: no transaction was found, or several.
    """
    held = archive_facts.holdings(client, client.info(order.repo), order.repo, None)
    windows = [one for one in window_rules.windows(held) if one.timeline == order.timeline]
    if not windows:
        raise InputError(f"repository {order.repo} cannot restore timeline {order.timeline}")
    window = max(windows, key=lambda one: one.reach.lsn)
    since, now = max(order.since, window.backups[0].stopped + 1), order.numbers
    search = mistake_rules.Search(order.kind, since, now["database"], frozenset(now["oids"]), frozenset(now["files"]))
    with owned_files.as_user(place.user):
        folder = tempfile.TemporaryDirectory(prefix="resilience-wal-")
        with folder, abandoned.watched(folder.cleanup):
            segments = _fetched(replace(client, user=None), held.chain, window, since, Path(folder.name))
            for record in _records(segments, order.kind, place, client, deadline):
                search.take(record)
    found = _drops(order, search.found, window, place, client, deadline) if order.kind == "drop" else search.found
    names = ", ".join(map(str, order.tables))
    mistake = mistake_rules.chosen(found, order.kind, names, since)
    return {"mistake": mistake.told(order.kind, names), "time": mistake.before}


def _fetched(
    client: Client, chain: Chain, window: Window, since: float, folder: Path
) -> t.Iterator[tuple[Path, range]]:
    """Fetch one segment after the other. Yields the folder, and the LSNs in it.

    The previous segment stays, because a record may begin there. All files are named as if they were of timeline 1,
    because pg_waldump follows no change of the timeline.
    """
    top = f"archive/{client.stanza}"
    # After an upgrade, the archive of the newer version is the last one.
    listed = sorted(client.files(window.repo, top))
    paths = {Path(path).name[:24]: path for path in listed if ARCHIVED.match(Path(path).name)}
    lineage, first = chain.lineage(window.timeline), None
    for segment in range(chain.segment_of(window.from_lsn), chain.segment_of(window.reach.lsn)):
        timeline = min(number for number, end in lineage if end is None or segment < chain.segment_of(end))
        # Times of arrival are whole seconds.
        if first is None and chain.timelines[timeline].arrived[segment] + 1 < since:
            continue
        first = segment if first is None else segment - 1
        path = paths[chain.name(timeline, segment)]
        archive_facts.fetch(client, window.repo, f"{top}/{path}", folder / chain.name(1, segment))
        yield folder, range(first * chain.segment_size, (segment + 1) * chain.segment_size)
        (folder / chain.name(1, segment - 1)).unlink(missing_ok=True)


def _records(
    segments: t.Iterable[tuple[Path, range]], kind: str, place: scratch.Place, client: Client, deadline: Deadline
) -> t.Iterator[re.Match[str]]:
    """Each record that may show this kind of mistake, once.

    Other records are not read, because every role can write a logical message that looks like a line of pg_waldump.
    """
    managers = [f"--rmgr={name}" for name in ("Transaction", *mistake_rules.MANAGERS[kind])]
    newest = 0
    for folder, held in segments:
        span = [f"--start={lsn_text(max(newest, held.start))}", f"--end={lsn_text(held.stop)}"]
        argv = [f"{place.bin_dir}/pg_waldump", f"--path={folder}", *span, *managers]
        for record in filter(None, map(RECORD.match, client.run(argv, timeout=deadline.left()).stdout.split("\n"))):
            if newest < (lsn := lsn_number(record["lsn"])) < held.stop:
                newest = lsn
                yield record


def _drops(
    order: Order, drops: t.Sequence[Mistake], window: Window, place: scratch.Place, client: Client, deadline: Deadline
) -> list[Mistake]:
    """The transactions that dropped one of the tables, or one of their partitions.

    A name may have belonged to several tables. So copies from before the oldest and the newest drop are both asked.
    """
    database = order.tables[0].database
    oids: set[int] = set()
    for drop in dict.fromkeys([*drops[:1], *drops[-1:]]):
        backup = [one for one in window.backups if one.stopped + 1 < drop.moment][-1]
        point = points.Point(drop.before, order.repo, backup.label, order.timeline)
        request, _segment = points.request(point, client, database)
        scratch.demand_room(place, request)
        with extraction.copied(request, place, client, deadline) as (server, _seconds):
            oids.update(facts.numbers(server.sql, order.tables)["oids"])
    return [one for one in drops if one.dropped & oids]

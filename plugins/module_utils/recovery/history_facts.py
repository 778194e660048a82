# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the other members, pg_receivewal and each repository for the newest timeline of this cluster: all at once."""

from __future__ import annotations

import contextlib
import functools
import json
import os
import re
import typing as t
from concurrent.futures import ThreadPoolExecutor
from itertools import pairwise
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import controldata_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.history_rules import (
    MEMBER,
    PROMOTION_MARK,
    RECEIVER,
    REPOSITORY,
    Witness,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Source
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.upstream import Primary
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import lost_repository, waldump
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import serves
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import OTHER, Client, Stanza

CONFIGURATION = "/etc/pgbackrest.conf"
#: Seconds that a repository has for each answer.
REPOSITORY_SECONDS = 8.0
#: A busy host extends that time. A connection that stays silent must not use it.
IO_TIMEOUT = "--io-timeout=6"
#: In an archive, a history file, or a folder of segments. Both begin with their timeline.
OF_TIMELINE = re.compile(r"([0-9A-F]{8})(?:\.history|[0-9A-F]{8})")
#: The names of these files end with the timeline that began with the loss.
STATE, ACCEPTED = Path("/var/lib/fraiseql-resilience"), "accepted-loss-"
IDENTITY = "SELECT system_identifier || ' ' || pg_walfile_name(pg_current_wal_lsn()) FROM pg_control_system()"

T = t.TypeVar("T")


def own(member: t.Mapping[str, t.Any], run: Runner) -> Source:
    """The history of the primary on this host.

    :raises CommandError: the member does not answer as a primary.
    """
    system_id, segment = LocalServer.of(member, run).value(IDENTITY).split()
    timeline = int(segment[:8], 16)
    return Source(member["name"], system_id, timeline, controldata_facts.own_history(member, timeline))


def accept_loss(timeline: int, reason: str) -> None:
    """Record why this member may begin ``timeline`` without the end of its parent. A later rejoin finds those rows."""
    owned_files.write(STATE / f"{ACCEPTED}{timeline}", reason)


def accepted(source: Source) -> dict[str, str]:
    """By timeline, why the history of ``source`` may lack its end. Records of abandoned timelines excuse nothing."""
    timelines = [*(switch.parent for switch in source.history), source.timeline]
    found = {str(parent): owned_files.read(STATE / f"{ACCEPTED}{child}") for parent, child in pairwise(timelines)}
    return {parent: reason for parent, reason in found.items() if reason}


def each_repository(ask: t.Callable[[int], T]) -> dict[int, T | None]:
    """The answer of each repository that this host uses, or None. One that hangs does not delay the others."""

    def answer(repo: int) -> T | None:
        try:
            return ask(repo)
        except ResilienceError:
            return None

    numbers = _in_use()
    with ThreadPoolExecutor(len(numbers) or 1) as pool:
        return dict(zip(numbers, pool.map(answer, numbers), strict=True))


def _in_use() -> list[int]:
    try:
        configuration = Path(os.environ.get("PGBACKREST_CONFIG", CONFIGURATION)).read_text(encoding="utf-8")
    except FileNotFoundError:
        return []
    return [number for number in lost_repository.repositories(configuration) if serves(number)]


def client_of(member: t.Mapping[str, t.Any], run: Runner) -> Client:
    return Client(run, member["stanza"], user=member["os_user"], options=(IO_TIMEOUT,), timeout=REPOSITORY_SECONDS)


def repositories(member: t.Mapping[str, t.Any], system_id: str, run: Runner, segment_bytes: int = 0) -> list[Witness]:
    """:param segment_bytes: without it, ``lsn`` is up to 4 GB too low."""
    client, found = client_of(member, run), []
    for repo, answer in each_repository(lambda repo: _archived(client, client.info(repo), repo, system_id)).items():
        timeline, last = answer or (None, "")
        lsn = waldump.start_of(last, segment_bytes) + segment_bytes if last and int(last[:8], 16) == timeline else 0
        found.append(Witness(f"repository {repo}", REPOSITORY, timeline, lsn=lsn))
    return found


def witnesses(member: t.Mapping[str, t.Any], control: controldata_facts.ControlData, run: Runner) -> list[Witness]:
    """The other members, then the repositories, then pg_receivewal."""
    others = [peer["name"] for peer in member["peers"] if peer["name"] != member["name"]]
    with ThreadPoolExecutor(len(others) + 2) as pool:
        receivers = pool.submit(_receivers, member, control, run)
        archives = pool.submit(repositories, member, control.system_id, run, control.wal_segment_bytes)
        peers = pool.map(lambda name: _peer(Primary.of(member, name, run=run), control.system_id), others)
        return [*peers, *archives.result(), *receivers.result()]


def _receivers(member: t.Mapping[str, t.Any], control: controldata_facts.ControlData, run: Runner) -> list[Witness]:
    """pg_receivewal has no port. The pgBackRest server of its host returns its state file."""
    if not (directory := member.get("receiver_directory")) or 1 not in _in_use():
        return []
    call = functools.partial(client_of(member, run).call, "--repo=1", f"--repo1-path={directory}")
    found = Witness(member["receivers"][0], RECEIVER, None, promotion_begun=True)
    mark = PROMOTION_MARK.format(timeline=control.newest.timeline)
    with contextlib.suppress(ResilienceError, LookupError, TypeError, ValueError):
        found = found._replace(promotion_begun=mark in call("repo-ls").stdout.split())
        wal = json.loads(call("--raw", "repo-get", "receiver.json").stdout)["wal"]
        timeline = int(wal["timeline"]) if wal["system_id"] == control.system_id else 0
        found = found._replace(timeline=timeline, lsn=int(wal["lsn"]), origin=wal["origin"])
    return [found]


def _peer(peer: Primary, system_id: str) -> Witness:
    try:
        source = peer.identify()
    except ResilienceError:
        return Witness(peer.name, MEMBER, None)
    timeline = source.timeline if source.system_id == system_id else 0
    return Witness(peer.name, MEMBER, timeline, lsn=lsn_number(source.flushed_lsn))


def _archived(client: Client, stanza: Stanza, repo: int, system_id: str) -> tuple[int, str] | None:
    """The newest timeline, and the name of the last complete segment."""
    if stanza.repository(repo).code == OTHER:
        return None
    database, archive = stanza.present(repo), stanza.archive(repo)
    if database is None or archive is None or str(database.system_id) != system_id:
        return 0, ""
    names = client.files(repo, f"archive/{stanza.name}/{archive.name}", recurse=False)
    timelines = [int(found[1], 16) for found in map(OF_TIMELINE.fullmatch, names) if found]
    return max(timelines, default=0), archive.last or ""

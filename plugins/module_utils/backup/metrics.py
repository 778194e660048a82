# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the backup metrics once a minute, and write them for Prometheus. Slow repositories are read less often."""

from __future__ import annotations

import json
import os
import time
import typing as t
from dataclasses import asdict, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    archived_rules,
    backup,
    catalogue,
    metrics_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.metrics_rules import Seen
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.scheduled_backup import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files, prometheus
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts

FILE = "resilience_backup.prom"
#: Pause between two reads of a repository: SPARING times the duration of a read, and at least MINUTE seconds.
SPARING, MINUTE = 60.0, 55.0
#: Longest pause after a read that failed. The alert ArchiveUnseen waits longer, so one failure does not page a person.
AGAIN = 295.0
#: Number of stored positions of the primary: one for each minute of a day.
KEPT = 1440
#: Position of the primary, and whether transactions are running. The query writes no WAL, so an idle database stays
#: idle.
POSITION = """
SELECT json_build_object('timeline', ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int,
  'lsn', pg_current_wal_flush_lsn(), 'snapshot', pg_current_snapshot()::text)
"""


def pause(costs: t.Sequence[float], *, failed: bool = False) -> float:
    """Return the seconds until the next read of a repository. ``costs``: duration of the last reads in seconds.

    The shorter of the last two counts. One read that waited for an unreachable region must not delay the next one by
    half an hour.

    :param failed: whether the last read failed.
    """
    seconds = max(MINUTE, SPARING * min(costs, default=0.0))
    return min(seconds, AGAIN) if failed else seconds


class State(t.TypedDict):
    """What the collector remembers from one minute to the next."""

    positions: list[dict[str, t.Any]]
    looks: dict[str, dict[str, t.Any]]


class Collector:
    def __init__(self, host: Host) -> None:
        self.host = host
        self.directory = host.catalogue.directory
        self.path = self.directory / "metrics-state.json"
        self.state: State = {"positions": [], "looks": {}}
        try:
            self.state.update(json.loads(owned_files.read(self.path) or "{}"))
        except (RefusedError, ValueError):
            pass

    def collect(self) -> Path:
        """Write the metrics that are known at once. Then read each repository that is due, and write again.

        :raises RefusedError: the file cannot be written. The old file is unchanged.
        """
        written = self.write()
        position = self.position()
        if position is not None:
            self.state["positions"] = [*self.state["positions"], asdict(position)][-KEPT:]
        for repo in self.host.descriptor["repos"]:
            self.look(repo)
        owned_files.write(self.path, json.dumps(self.state))
        self.write()
        return written

    def position(self) -> archived_rules.Position | None:
        """Return the position of the primary; None if no primary answers, or there is no monitoring user."""
        user, known = self.host.settings["monitor_user"], self.host.descriptor["members"]
        if not user:
            return None
        words = {
            "host": ",".join(str(one["address"]) for one in known), "port": ",".join(str(one["port"]) for one in known),
            "user": user, "dbname": "postgres", "sslmode": "verify-full", "sslrootcert": self.host.settings["ca"],
            "passfile": self.host.settings["pgpass"], "connect_timeout": 2, "target_session_attrs": "primary",
            "options": "-csearch_path=pg_catalog",
        }  # fmt: skip
        conninfo = " ".join(f"{key}='{value}'" for key, value in words.items())
        at = time.time()
        try:
            argv = [members_facts.psql(), "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", conninfo, "-c", POSITION]
            said = json.loads(command.run(argv, timeout=5.0 * len(known)).stdout)
        except (CommandError, ValueError):
            return None
        return archived_rules.Position(at, said["timeline"], lsn_number(said["lsn"]), said["snapshot"])

    def look(self, repo: int) -> None:
        """Read a repository's archive, unless the pause after the last read is not over."""
        before = self.state["looks"].get(str(repo), {})
        begin = time.time()
        if 0 <= begin - before.get("at", 0) < pause(before.get("costs", []), failed="archived" not in before):
            return
        look: dict[str, t.Any] = {"at": begin, "safe": before.get("safe")}
        try:
            stanza = backup.seen(self.host.client, repo)
            reach = archived_rules.archived(archive_facts.holdings(self.host.client, stanza, repo, None))
            look["archived"] = asdict(reach)
            known = [archived_rules.Position(**one) for one in self.state["positions"]]
            old = archived_rules.Position(**look["safe"]) if look["safe"] else None
            safe = archived_rules.safe_until(known, reach, old)
            look["safe"] = asdict(safe) if safe is not None else None
        except ResilienceError as error:
            self.host.tell(f"repository {repo} cannot be read: {error}")
        look["costs"] = [*before.get("costs", []), time.time() - begin][-2:]
        self.state["looks"][str(repo)] = look

    def write(self) -> Path:
        path = Path(self.host.settings["metrics"]) / FILE
        owned_files.write(path, prometheus.exposition(metrics_rules.metrics(self.facts())))
        return path

    def facts(self) -> metrics_rules.Facts:
        host = self.host
        top = Path(host.settings["directory"])
        results = top / "verifications" / host.stanza / catalogue.NAMES[catalogue.VERIFICATION]
        return metrics_rules.Facts(
            stanza=host.stanza,
            now=time.time(),
            backups=host.catalogue.lines(),
            verifications=catalogue.read(results, catalogue.VERIFICATION),
            forecast=_json(top / "forecasts" / host.stanza / "forecast.json"),
            repositories={repo: self.seen(repo) for repo in host.descriptor["repos"]},
        )

    def seen(self, repo: int) -> Seen:
        look = self.state["looks"].get(str(repo), {})
        copied = _json(self.directory / f"copied-repo{repo}.json") or {}
        seen = Seen(copied=copied.get("at"))
        if look.get("safe"):
            # Stays true while the repository is unreachable, because archived commits remain safe.
            seen = replace(seen, safe=archived_rules.Position(**look["safe"]))
        if look.get("archived"):
            told = {**look["archived"], "path": tuple(tuple(step) for step in look["archived"]["path"])}
            seen = replace(seen, looked=look["at"], archived=archived_rules.Archived(**told))
        if repo == 1 and self.host.descriptor["repo1_path"]:
            try:
                room = os.statvfs(self.host.descriptor["repo1_path"])
                seen = replace(seen, size=room.f_blocks * room.f_frsize, free=room.f_bavail * room.f_frsize)
            except OSError as error:
                self.host.tell(f"the free space of repository 1 cannot be read: {error}")
        return seen


def _json(path: Path) -> dict[str, t.Any] | None:
    try:
        found = json.loads(owned_files.read(path) or "null")
    except (RefusedError, ValueError):
        return None
    return found if isinstance(found, dict) else None

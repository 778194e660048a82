# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the content of a cluster at a known LSN, to compare it with a restore to that LSN, table by table.

    standby    pause replay, read the LSN, take a snapshot in every database, resume replay: exact up to the LSN
    primary    read everything twice, with the LSN in between: what did not change is exact, the rest is unknown
    copy       read a restored cluster, to which no client writes

Replay is paused until all sessions have a snapshot. One SQL statement pauses replay, sleeps and resumes it. So replay
continues even if this program is killed. A hash depends on the order of rows on disk, which a restore keeps, but not on
settings.
"""

from __future__ import annotations

import contextlib
import json
import re
import secrets
import typing as t
from concurrent.futures import Future, ThreadPoolExecutor
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_sql, lacking_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, UnknownError

SCHEMA = "fraiseql.resilience/content/3"
#: Seconds within which every session must have its snapshot. Replay resumes after them in any case.
BEGIN_SECONDS = 10.0
#: The same if commits may wait for replay on this standby.
WAITED_FOR_SECONDS = 2.0
POLL_SECONDS = 0.05
CONFLICT = "conflict with recovery"
WRITTEN = "it was written to while it was read"
ALTERED = "it was rewritten or altered while it was read"
#: PostgreSQL's errors for a table or a column that was dropped or renamed after the snapshot.
GONE = re.compile(r'ERROR: +(relation|column|schema) ".*" does not exist')
#: PostgreSQL's errors for a row of more than 1 GB as text. A size with more digits comes from damaged data.
TOO_LARGE = re.compile(r"invalid memory alloc request size \d{10}$|out of memory$|string buffer exceeds")


@dataclass(frozen=True)
class Limits:
    """Limits for reading.

    ``bytes``: hash the smallest relations of a database up to this total, and only count the rows of others; None: hash
    all.
    ``hold``: seconds that replay may stay paused, so that no cleanup cancels the queries on a standby.
    ``sessions``: parallel sessions for each database; more than one only for a copy, to which no client writes.
    """

    bytes: int | None = None
    hold: float = 0.0
    sessions: int = 1
    timeout: float = 3600.0


@dataclass
class Content:
    """The content of a cluster.

    ``databases``: by name, see content_sql. ``cluster``: roles and other global objects.
    ``unseen``: what could not be read, by name, with the reason.
    ``lacking``: the unseen databases for which this host lacks a locale or a library.
    """

    cluster: dict[str, t.Any] = field(default_factory=dict)
    databases: dict[str, dict[str, t.Any]] = field(default_factory=dict)
    unseen: dict[str, str] = field(default_factory=dict)
    lacking: dict[str, str] = field(default_factory=dict)

    def as_dict(self) -> dict[str, t.Any]:
        return {"cluster": self.cluster, "databases": self.databases, "unseen": self.unseen, "lacking": self.lacking}


class Reading:
    """Sessions that read the databases. Each session takes its snapshot before it reads."""

    def __init__(self, server: LocalServer, limits: Limits, *, of_copy: bool = False) -> None:
        self.server = server
        self.limits = limits
        self.of_copy = of_copy
        self.token = f"resilience-content-{secrets.token_hex(4)}"
        self._sessions: list[tuple[str, Future[Completed]]] = []
        self._pool: ThreadPoolExecutor | None = None

    def begin(self, databases: t.Sequence[str]) -> None:
        """Start all sessions, and wait until each one has its snapshot.

        :raises UnknownError: a session had no snapshot in time.
        """
        wanted = [(name, part) for name in databases for part in range(self.limits.sessions)]
        self._pool = ThreadPoolExecutor(max_workers=len(wanted) or 1)
        for name, part in wanted:
            script = content_sql.session(
                self.token, self.limits.bytes, part, self.limits.sessions, of_copy=self.of_copy
            )
            self._sessions.append((name, self._pool.submit(self._read, name, script)))
        try:
            poll(self._ready, timeout=BEGIN_SECONDS, interval=POLL_SECONDS, what="each session has its snapshot")
        except UnknownError:
            self.close(early=True)
            raise

    def _read(self, database: str, script: str) -> Completed:
        env = {**content_sql.ENVIRONMENT, "PGAPPNAME": f"{self.token}-begins"}
        return self.server.reader().script(database, script, timeout=self.limits.timeout, env=env)

    def _ready(self) -> bool | None:
        for name, session in self._sessions:
            # Other databases may refuse connections, because their owners can close them. Database postgres refuses
            # them only if the reader's role is missing.
            if name == "postgres" and session.done() and session.result().rc != 0:
                reason = session.result().stderr.strip()[-500:]
                raise UnknownError(
                    f"role {self.server.reader().login} cannot read database {name}: {reason}",
                    next_step="run the playbook site, which creates this role",
                    next_playbook="site",
                )
        ended = sum(session.done() for _name, session in self._sessions)
        began = int(self.server.value(f"SELECT count(*) FROM pg_stat_activity WHERE application_name = '{self.token}'"))
        return True if began + ended >= len(self._sessions) else None

    def end(self) -> Content:
        """Return the content that the sessions have read."""
        found = Content()
        for name, session in self._sessions:
            done = session.result()
            _take_in(found, name, done)
        self.close()
        return found

    def close(self, *, early: bool = False) -> None:
        """:param early: terminate the sessions, because their result is not needed."""
        if early:
            self.server.value(content_sql.ended(self.token))
        if self._pool is not None:
            self._pool.shutdown(wait=True)


def of_copy(server: LocalServer, limits: Limits) -> tuple[Reading, dict[str, t.Any]]:
    """Start to read a cluster to which no client writes. Also returns its global objects."""
    cluster, databases = of_cluster(server)
    reading = Reading(server, limits, of_copy=True)
    reading.begin(databases)
    return reading, cluster


def of_standby(server: LocalServer, limits: Limits) -> tuple[str, Content]:
    """Return an LSN, and the content of the standby up to this LSN.

    :raises RefusedError: replay is already paused, and must not be resumed here.
    :raises UnknownError: replay went on while the sessions started, so no LSN fits the content.
    """
    state = server.value("SELECT pg_get_wal_replay_pause_state()")
    if state != "not paused":
        raise RefusedError(
            "the tables of this standby cannot be hashed while its WAL replay is paused",
            given=f"pg_get_wal_replay_pause_state() = {state}",
            next_playbook="runbooks.replay_paused.respond",
        )
    waited_for = server.value(content_sql.WAITED_FOR) == "t"
    seconds = WAITED_FOR_SECONDS if waited_for else max(BEGIN_SECONDS, limits.hold)
    reading = Reading(server, limits)
    with _paused(server, reading.token, seconds):
        lsn = _still(server)
        cluster, databases = of_cluster(server)
        reading.begin(databases)
        _demand_still(server, reading, lsn)
        found = reading.end() if limits.hold and not waited_for else None
    found = found or reading.end()
    found.cluster = cluster
    return lsn, found


def of_primary(server: LocalServer, limits: Limits) -> tuple[str, Content]:
    """Return the LSN of a restore point, and the content that was the same before and after it.

    Switches the WAL segment, so that the restore point is archived.
    """
    before = _whole(server, limits)
    lsn = server.value(f"SELECT pg_create_restore_point('{secrets.token_hex(4)}')")
    after = _whole(server, limits)
    server.value("SELECT pg_switch_wal()")
    return lsn, unmoved(before, after)


def unmoved(before: Content, after: Content) -> Content:
    """Return the content that is the same in both readings. Everything else is unseen.

    A relation's number of writes also shows a change that was reverted. Sequences can change without such a write, so
    they keep the value of ``before``: a copy, which ends between both readings, is at least as far.
    """
    found = Content(after.cluster, {}, {**before.unseen, **after.unseen})
    if before.cluster != after.cluster:
        found.unseen["cluster"] = "it changed while it was read"
    for name in before.databases.keys() ^ after.databases.keys():
        found.unseen.setdefault(name, "it was created or dropped while the cluster was read")
    for name in sorted(before.databases.keys() & after.databases.keys()):
        other, one = before.databases[name], after.databases[name]
        sequences = {sequence: facts for sequence, facts in other["sequences"].items() if sequence in one["sequences"]}
        found.databases[name] = {**one, "relations": {}, "sequences": sequences}
        for relation in sorted(other["relations"].keys() | one["relations"].keys()):
            facts = one["relations"].get(relation)
            if other["relations"].get(relation) == facts:
                found.databases[name]["relations"][relation] = facts
            else:
                lasts = facts is not None and relation in other["relations"]
                found.unseen[f"{name}: {relation}"] = WRITTEN if lasts else ALTERED
        for kind in ("extensions", "large_objects", "counts"):
            if other[kind] != one[kind]:
                found.unseen[f"{name}: {kind}"] = "it changed while it was read"
    return found


def _whole(server: LocalServer, limits: Limits) -> Content:
    cluster, databases = of_cluster(server)
    reading = Reading(server, limits)
    reading.begin(databases)
    found = reading.end()
    found.cluster = cluster
    return found


def of_cluster(server: LocalServer) -> tuple[dict[str, t.Any], list[str]]:
    """Return the global objects, and the names of the databases that accept connections."""
    version = int(server.value("SHOW server_version_num"))
    done = server.script("postgres", content_sql.cluster(version), timeout=60)
    try:
        facts: dict[str, t.Any] = json.loads(done.stdout)
    except ValueError as error:
        complaint = done.stderr.strip()[-500:]
        raise UnknownError(f"could not read the roles and databases of the cluster: {complaint}") from error
    return facts, [name for name, one in facts["databases"].items() if one["connectable"] and not one["invalid"]]


@contextlib.contextmanager
def _paused(server: LocalServer, token: str, seconds: float) -> t.Iterator[None]:
    """Pause replay during the block. The server resumes it after ``seconds`` at the latest."""
    with ThreadPoolExecutor(max_workers=1) as pool:
        pause = content_sql.pause(token, seconds)
        pool.submit(server.script, "postgres", pause, timeout=seconds + 30)
        try:
            poll(
                lambda: True if server.value("SELECT pg_get_wal_replay_pause_state()") == "paused" else None,
                timeout=BEGIN_SECONDS,
                interval=POLL_SECONDS,
                what="replay is paused",
            )
            yield
        finally:
            server.value(content_sql.resume(token))


def _still(server: LocalServer) -> str:
    state, lsn = server.value("SELECT pg_get_wal_replay_pause_state() || ',' || pg_last_wal_replay_lsn()").split(",")
    if state != "paused":
        raise UnknownError(
            "could not read all databases at the same LSN: replay on this standby resumed too early",
            next_variables={},
        )
    return lsn


def _demand_still(server: LocalServer, reading: Reading, lsn: str) -> None:
    """:raises UnknownError: replay went on while the sessions started. Ends the sessions."""
    try:
        after = _still(server)
        if after != lsn:
            raise UnknownError(
                f"could not read all databases at the same LSN: replay on this standby continued from {lsn} to {after}",
                next_step="run this command again",
            )
    except UnknownError:
        reading.close(early=True)
        raise


def _take_in(found: Content, database: str, done: Completed) -> None:
    """Add the output of one session.

    A database without a list of relations is unseen. As an empty database, it would hide every loss.
    """
    mine = found.databases.get(
        database, {"relations": {}, "sequences": {}, "extensions": {}, "large_objects": {}, "counts": {}}
    )
    wanted: list[str] | None = None
    counted: dict[str, t.Any] = {}
    for line in done.stdout.splitlines():
        with contextlib.suppress(ValueError):
            said = json.loads(line)
            if "wanted" in said:
                wanted = said.pop("wanted") or []
            if any(facts.get("oversized") for facts in said.get("relations", {}).values()):
                counted |= said.pop("relations")
            for kind, facts in said.items():
                mine.setdefault(kind, {}).update(facts or {})
    reason = _reason(done.stderr.strip())
    if wanted is None:
        if lacking := lacking_rules.of(done.stderr):
            found.lacking[database] = lacking
        found.unseen[database] = lacking or reason
        return
    found.databases[database] = mine
    # An error does not name its relation. So a count replaces a hash only if no error has another cause.
    too_large = all(TOO_LARGE.match(one) for one in re.findall(r"(?:ERROR|FATAL): +(.*)", done.stderr))
    for relation in wanted:
        if too_large and relation in counted:
            mine["relations"].setdefault(relation, counted[relation])
        elif relation not in mine["relations"]:
            found.unseen[f"{database}: {relation}"] = reason


def _reason(complaint: str) -> str:
    if CONFLICT in complaint:
        return f"reading was cancelled by a {CONFLICT}"
    return (complaint.splitlines() or [ALTERED])[-1][:300]


def was_disturbed(found: Content) -> bool:
    """Whether replay has kept a relation from being read, by cleanup or by a migration."""
    return any(CONFLICT in reason or reason == ALTERED or GONE.search(reason) for reason in found.unseen.values())

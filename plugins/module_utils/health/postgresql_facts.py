# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Query PostgreSQL and PgBouncer, with a deadline for every query."""

from __future__ import annotations

import json
import time
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import settings_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.settings_rules import Server
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.login import Session, Unexpected
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import Line, LookFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.postgresql_rules import (
    Archiver,
    Pool,
    Replication,
    Sessions,
    Slot,
)

#: A session has waited at most as long as its query has run. PostgreSQL 17 changed the case of the wait events' names.
#: Since PostgreSQL 16, ``reserved_connections`` reserves more slots. ``+ 1`` counts the agent's own session.
SESSIONS = """
SELECT current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int
         - coalesce(current_setting('reserved_connections', true)::int, 0),
       count(*) FILTER (WHERE backend_type = 'client backend') + 1,
       count(*) FILTER (WHERE wait_event_type = 'Lock'),
       max(seconds) FILTER (WHERE wait_event_type = 'Lock'),
       max(seconds) FILTER (WHERE wait_event = 'SyncRep'),
       max(seconds) FILTER (WHERE lower(wait_event) IN ('walwrite', 'walsync', 'walinitwrite', 'walinitsync')),
       max(idle) FILTER (WHERE state LIKE 'idle in transaction%')
  FROM (SELECT *, extract(epoch FROM clock_timestamp() - query_start)::float8 AS seconds,
               extract(epoch FROM clock_timestamp() - state_change)::float8 AS idle
          FROM pg_stat_activity WHERE pid <> pg_backend_pid()) AS others
"""

REPLICATION = """
SELECT in_recovery, coalesce(r.status = 'streaming', false),
       CASE WHEN in_recovery
            THEN greatest(pg_wal_lsn_diff(greatest(r.latest_end_lsn, r.flushed_lsn), pg_last_wal_replay_lsn()), 0)
            ELSE (SELECT max(pg_wal_lsn_diff(pg_current_wal_lsn(), replay_lsn)) FROM pg_stat_replication
                   WHERE state = 'streaming' AND replay_lsn IS NOT NULL) END::bigint,
       extract(epoch FROM clock_timestamp() - r.last_msg_receipt_time)::float8,
       CASE WHEN in_recovery THEN pg_is_wal_replay_paused() ELSE false END,
       (SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming' AND replay_lsn IS NOT NULL),
       (SELECT count(*) FROM pg_stat_replication WHERE sync_state IN ('sync', 'quorum')),
       current_setting('synchronous_standby_names')
  FROM (SELECT pg_is_in_recovery() AS in_recovery) AS s
  LEFT JOIN pg_stat_wal_receiver AS r ON true
"""

SLOTS = """
SELECT slot_name::text, active, wal_status,
       pg_wal_lsn_diff(CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
                       restart_lsn)::float8, pg_is_in_recovery()
  FROM pg_replication_slots ORDER BY slot_name
"""

ARCHIVER = """
SELECT current_setting('archive_mode') <> 'off', pg_is_in_recovery(),
       coalesce(a.last_failed_time > coalesce(a.last_archived_time, '-infinity'), false),
       (SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'),
       (SELECT extract(epoch FROM clock_timestamp() - min(modification))::float8
          FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready')
  FROM pg_stat_archiver AS a
"""

TRANSACTION_IDS = """
SELECT max(age(datfrozenxid)), max(mxid_age(datminmxid)),
       (SELECT max(extract(epoch FROM clock_timestamp() - prepared))::float8 FROM pg_prepared_xacts)
  FROM pg_database
"""

#: An interrupted DROP DATABASE sets datconnlimit to -2. Such a database accepts no connection and must be dropped.
DATABASES = """
SELECT datname::text FROM pg_database WHERE datallowconn AND NOT datistemplate AND datconnlimit <> -2 ORDER BY datname
"""

#: A sequence is full at its own maximum or at that of its column's type. The CASE is needed because the planner may
#: call pg_sequence_last_value before the join. For a table, or an unlogged sequence on a standby, that is an error.
SEQUENCES = """
SELECT pg_catalog.format('%I.%I.%I', pg_catalog.current_database(), n.nspname, c.relname),
       100.0 * greatest(c.last_value, 0)::float8
         / least(s.seqmax, CASE a.atttypid WHEN 'int2'::regtype THEN 32767 WHEN 'int4'::regtype THEN 2147483647
                           ELSE s.seqmax END)
  FROM pg_catalog.pg_sequence AS s
  JOIN (SELECT oid, relname, relnamespace,
               CASE WHEN relkind = 'S' AND relpersistence = 'p' THEN pg_catalog.pg_sequence_last_value(oid) END
                 AS last_value
          FROM pg_catalog.pg_class) AS c ON c.oid = s.seqrelid
  JOIN pg_catalog.pg_namespace AS n ON n.oid = c.relnamespace
  LEFT JOIN pg_catalog.pg_depend AS d
         ON d.classid = 'pg_catalog.pg_class'::regclass AND d.objid = c.oid AND d.deptype IN ('a', 'i')
        AND d.refclassid = 'pg_catalog.pg_class'::regclass AND d.refobjsubid > 0
  LEFT JOIN pg_catalog.pg_attribute AS a ON a.attrelid = d.refobjid AND a.attnum = d.refobjsubid
 WHERE NOT s.seqcycle AND s.seqincrement > 0 AND c.last_value IS NOT NULL
 ORDER BY 2 DESC LIMIT 3
"""

CHECKSUMS = """
SELECT current_setting('data_checksums') = 'on', coalesce(datname, 'shared'), coalesce(checksum_failures, 0)
  FROM pg_stat_database
"""

#: Up to 4 random blocks of each tablespace. Larger files are more likely to be chosen.
BLOCKS = """
WITH tablespaces AS (
  SELECT 'pg_default' AS name, 'base' AS folder
  UNION ALL
  SELECT spcname::text, format('pg_tblspc/%s/%s', oid, version)
    FROM pg_tablespace, LATERAL pg_ls_dir(format('pg_tblspc/%s', oid)) AS version
   WHERE spcname NOT IN ('pg_default', 'pg_global')
     AND split_part(version, '_', 2) = (current_setting('server_version_num')::int / 10000)::text
), files AS (
  SELECT name, path, row_number() OVER (PARTITION BY name ORDER BY random()) AS drawn
    FROM (SELECT t.name, format('%s/%s/%s', t.folder, database, file) AS path
            FROM tablespaces AS t, LATERAL pg_ls_dir(t.folder) AS database,
                 LATERAL pg_ls_dir(format('%s/%s', t.folder, database), true, false) AS file
           WHERE database ~ '^[0-9]+$' AND file ~ '^[0-9]+([.][0-9]+)?$') AS all_files
), sized AS (
  SELECT name, path, s.size / 8192 AS blocks,
         row_number() OVER (PARTITION BY name ORDER BY random() * s.size DESC) AS drawn
    FROM files, LATERAL pg_stat_file(path, true) AS s WHERE files.drawn <= 200 AND s.size >= 8192
)
SELECT name, path, (floor(random() * blocks) * 8192)::bigint FROM sized WHERE drawn <= 4
"""

#: SQLSTATEs of damaged storage: io_error, data_corrupted, index_corrupted.
STORAGE_ERRORS = {"58030", "XX001", "XX002"}

HEARTBEAT_TABLE = """
CREATE SCHEMA IF NOT EXISTS resilience;
CREATE TABLE IF NOT EXISTS resilience.heartbeat (name text PRIMARY KEY, beat bigint NOT NULL)
"""


def sessions(line: Line, deadline: float) -> Sessions:
    return Sessions(*line.ask(SESSIONS, deadline))


def replication(line: Line, deadline: float) -> Replication:
    return Replication(*line.ask(REPLICATION, deadline))


def slots(line: Line, deadline: float) -> tuple[list[Slot], bool]:
    rows = line.rows(SLOTS, deadline)
    return [Slot(*row[:4]) for row in rows], bool(rows and rows[0][4])


def archiver(line: Line, deadline: float) -> Archiver:
    return Archiver(*line.ask(ARCHIVER, deadline))


def checksums(line: Line, deadline: float) -> tuple[bool, dict[str, int]]:
    rows = line.rows(CHECKSUMS, deadline)
    return all(row[0] for row in rows), {name: int(count) for _enabled, name, count in rows}


def unreadable(line: Line, deadline: float) -> tuple[int, dict[str, str]]:
    """How many blocks could be read, and for each tablespace with an unreadable block PostgreSQL's error.

    PostgreSQL itself reads the blocks, so they may come from the kernel's page cache.

    :raises LookFailed: a read failed with another error than those in ``STORAGE_ERRORS``.
    """
    read, failed = 0, {}
    for name, path, offset in line.rows(BLOCKS, deadline):
        try:
            line.rows(f"SELECT length(pg_read_binary_file({quoted(path)}, {offset}, 8192, true))", deadline)
            read += 1
        except LookFailed as error:
            if sqlstate(error) not in STORAGE_ERRORS:
                raise
            failed[name] = error.message
    return read, failed


def sqlstate(error: LookFailed) -> str | None:
    """The SQLSTATE of PostgreSQL's error; ``None`` if PostgreSQL did not answer."""
    return getattr(error.__cause__, "sqlstate", None)


def configuration(line: Line, deadline: float) -> Server:
    return settings_facts.answered(json.loads(line.ask(settings_facts.LOOK, deadline)[0]), needed={})


def sequences(line: Line, dsn: t.Callable[[str], str], deadline: float) -> tuple[dict[str, float], dict[str, str]]:
    """The fullest sequences of each database, and an error message for each database that could not be read.

    Each database needs a session of its own, since its sequences are only visible from inside.
    """
    found: dict[str, float] = {}
    unseen = {}
    for (name,) in line.rows(DATABASES, deadline):
        try:
            found |= _sequences_of(dsn(name), deadline)
        except LookFailed as error:
            unseen[name] = error.message
    return found, unseen


def _sequences_of(dsn: str, deadline: float) -> dict[str, float]:
    line = Line(dsn, deadline)
    try:
        return {sequence: float(percent) for sequence, percent in line.rows(SEQUENCES, deadline)}
    finally:
        line.close()


#: Why a login was refused, by SQLSTATE: pg_hba.conf does not admit it, or no connection slot is free. The server's own
#: message is in its language.
REFUSALS = {"28000": "access", "53300": "slots"}


def login(session: Session, dsn: str, deadline: float) -> float:
    """Log in, run a first query, and return how many seconds that took.

    This needs a new session each time: an open session would not show that new clients cannot log in.
    """
    begin = time.monotonic()
    try:
        session.open(deadline)
        return time.monotonic() - begin
    except Unexpected as error:
        refused = REFUSALS.get(error.state, "")
    begin = time.monotonic()
    try:
        line = Line(dsn, deadline)
    except LookFailed as error:
        error.measure = refused
        raise
    try:
        line.ask("SELECT 1", deadline)
    finally:
        line.close()
    return time.monotonic() - begin


def pools(line: Line, deadline: float) -> tuple[list[Pool], int, int]:
    """PgBouncer's pools, the number of its clients, and ``max_client_conn``."""
    sizes = {row["name"]: int(row["pool_size"]) for row in line.named("SHOW DATABASES", deadline)}
    rows = [row for row in line.named("SHOW POOLS", deadline) if row["database"] != "pgbouncer"]
    most = pgbouncer_settings(line, deadline)["max_client_conn"]
    found = [
        Pool(
            name=f"{row['database']}/{row['user']}",
            waiting=int(row["cl_waiting"]),
            longest_wait=int(row["maxwait"]) + int(row["maxwait_us"]) / 1e6,
            used=int(row["sv_active"]),
            size=sizes.get(row["database"], 0),
        )
        for row in rows
    ]
    return found, sum(int(row["cl_active"]) + int(row["cl_waiting"]) for row in rows), int(most)


def pgbouncer_settings(line: Line, deadline: float) -> dict[str, str]:
    """The settings that PgBouncer uses."""
    return {row["key"]: row["value"] or "" for row in line.named("SHOW CONFIG", deadline)}


def beat(line: Line, name: str, deadline: float) -> None:
    """Write the heartbeat's next number, and read it back.

    The statement timeout is local to the transaction, since PgBouncer may give the session to another client next. The
    timeout ends the wait for a row that an earlier attempt still locks. It does not end the wait for a synchronous
    standby: PostgreSQL would then acknowledge the commit with a mere warning.
    """
    milliseconds = max(1, int((deadline - time.monotonic()) * 1000))
    wanted = _next_beat(line, name, deadline)
    line.rows(
        f"BEGIN; SET LOCAL statement_timeout = {milliseconds};"
        f" INSERT INTO resilience.heartbeat VALUES ({quoted(name)}, {wanted})"
        f" ON CONFLICT (name) DO UPDATE SET beat = excluded.beat; COMMIT",
        deadline,
    )
    read = last_beat(line, name, deadline)
    if read is None or read < wanted:
        raise LookFailed(f"PostgreSQL acknowledged heartbeat {wanted}, but returned {read}")


def _next_beat(line: Line, name: str, deadline: float) -> int:
    if not line.ask("SELECT pg_catalog.to_regclass('resilience.heartbeat') IS NOT NULL", deadline)[0]:
        line.rows(HEARTBEAT_TABLE, deadline)
    return (last_beat(line, name, deadline) or 0) + 1


def last_beat(line: Line, name: str, deadline: float) -> int | None:
    """The last number, or ``None``. The cast and the limit hold even if the owner replaced the table."""
    asked = f"SELECT beat::pg_catalog.int8 FROM resilience.heartbeat WHERE name = {quoted(name)} LIMIT 1"
    rows = line.rows(asked, deadline)
    return int(rows[0][0]) if rows else None


def quoted(value: str) -> str:
    """An SQL string literal, for ``standard_conforming_strings = on``."""
    return "'" + value.replace("'", "''") + "'"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQL for psql that reads the content of a cluster. Each line of the output is a JSON object.

{"wanted": ["public.t", …]}                                       relations that this session will read
{"relations": {"public.t": {"rows", "hash", "bytes", "written"}}} hash is null if rows are only counted
{"sequences": {"public.s": {"last", "step"}}}                     last is null if the sequence was never used
{"unused": {"public.s": 26}}                                      values after last that WAL has logged; only of a copy
{"extensions": {"hstore": "1.8"}}, {"large_objects": {"count"}}, {"counts": {"indexes", "constraints", …}}
"""

from __future__ import annotations

import inspect

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import copied_rows
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import login_facts

#: Source code of the program that receives the rows from psql. Not every host has it as a file.
ENVIRONMENT = {"COPIED_ROWS": inspect.getsource(copied_rows)}
PIPE = r'\o |exec /usr/bin/python3 -c "$COPIED_ROWS"'

#: VACUUM, ANALYZE and CREATE INDEX change these columns in place, so that even an older snapshot sees the change.
IN_PLACE = (
    "relpages", "reltuples", "relallvisible", "relallfrozen", "relhasindex", "relhasrules", "relhastriggers",
    "relfrozenxid", "relminmxid", "datfrozenxid", "datminmxid", "dathasloginevt",
)  # fmt: skip
#: All relations with content; planner statistics are not content. ``narrow``: the fastest column for counting rows,
#: which is the first one with a fixed width. ``steady``: the columns that are not changed in place. Without this list,
#: COPY would also write a column that was added after the snapshot. It is null if a name may be no valid UTF-8.
RELATIONS = f"""
SELECT c.oid, n.nspname, c.relname, c.relfilenode, format('%I.%I', n.nspname, c.relname) AS name,
       (SELECT format('(%I)', attname) FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped
         AND attgenerated = '' ORDER BY attlen < 0, attnum LIMIT 1) AS narrow,
       (SELECT '(' || string_agg(quote_ident(attname), ', ' ORDER BY attnum) || ')' FROM pg_attribute
         WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''
           AND NOT (c.oid IN ('pg_class'::regclass, 'pg_database'::regclass)
                    AND attname = ANY ('{{{",".join(IN_PLACE)}}}'))
        HAVING getdatabaseencoding() <> 'SQL_ASCII' OR bool_and(attname ~ '^[ -~]+$')) AS steady,
       pg_relation_size(c.oid) + coalesce(pg_relation_size(nullif(c.reltoastrelid, 0)), 0) AS bytes,
       pg_stat_get_tuples_inserted(c.oid) + pg_stat_get_tuples_updated(c.oid)
         + pg_stat_get_tuples_deleted(c.oid) AS written
  FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
 WHERE c.relkind = 'r' AND c.relpersistence = 'p'
   AND n.nspname !~ '^pg_(toast|temp)' AND NOT (n.nspname = 'pg_catalog' AND c.relname ~ '^pg_statistic')
   AND (NOT c.relisshared OR current_database() = 'postgres')
"""

#: A snapshot does not cover sequences. So a session reads them before it reports that it has begun, while replay is
#: paused. A sequence stays locked until its transaction ends, so each transaction reads only 50 of them.
SEQUENCES = r"""
SELECT format($$
  SELECT json_build_object('sequences', json_object_agg(format('%%I.%%I', n.nspname, c.relname),
           json_build_object('last', pg_sequence_last_value(c.oid), 'step', s.seqincrement)))
    FROM pg_sequence s JOIN pg_class c ON c.oid = s.seqrelid JOIN pg_namespace n ON n.oid = c.relnamespace
   WHERE c.relpersistence = 'p' AND s.seqrelid = ANY (%L::oid[])$$, array_agg(seqrelid))
  FROM (SELECT seqrelid, row_number() OVER () / 50 AS batch FROM pg_sequence) AS numbered GROUP BY batch
\gexec
"""
#: Only for a copy, before pg_amcheck calls an owner's functions there. An owner could put a view in a sequence's place.
UNUSED = r"""
SELECT format($$SELECT json_build_object('unused', json_object_agg(column1, column2)) FROM (VALUES %s) AS one$$,
              string_agg(format('(%1$L, (SELECT log_cnt FROM %1$s))', name), ', '))
  FROM (SELECT format('%I.%I', nspname, relname) AS name, row_number() OVER () / 50 AS batch
          FROM pg_class JOIN pg_namespace n ON n.oid = relnamespace
         WHERE relkind = 'S' AND relpersistence = 'p') AS numbered GROUP BY batch
\gexec
"""
OBJECTS = """
SELECT json_build_object('extensions', (SELECT json_object_agg(extname, extversion) FROM pg_extension));
SELECT json_build_object('large_objects', json_build_object('count', (SELECT count(*) FROM pg_largeobject_metadata)));
SELECT json_build_object('counts', json_build_object(
  'indexes', (SELECT count(*) FROM pg_index WHERE indisvalid), 'constraints', (SELECT count(*) FROM pg_constraint),
  'triggers', (SELECT count(*) FROM pg_trigger), 'functions', (SELECT count(*) FROM pg_proc)));
"""
#: Three statements for a relation. If one fails, the next ones do not run. COPY of a table runs no code of its owner,
#: but a SELECT would: the planner calls functions in expressions of indexes and statistics. The last statement finds a
#: table that was rewritten or replaced since the snapshot, or has lost a column: a query of the catalog sees the
#: snapshot, but these functions see the present, as COPY does.
COPY = r"""format(
    'SELECT %L; COPY %I.%I %s TO STDOUT (ENCODING ''SQL_ASCII''); SELECT %L WHERE %s IN (0, pg_relation_filenode(%L))'
    || ' AND NOT EXISTS (SELECT FROM pg_attribute WHERE attrelid = %L AND attnum > 0 AND NOT attisdropped'
    || ' AND has_column_privilege(attrelid, attnum, ''SELECT'') IS NULL)',
    '\' || json_build_object('begin', name), nspname, relname, CASE WHEN hashed THEN steady ELSE narrow END,
    '\' || json_build_object('end', json_build_object(name, json_build_object(
      {more}'hashed', hashed, 'bytes', bytes, 'written', coalesce(written, 0)))), relfilenode, name, oid)"""
#: Reads each relation, the largest one first. The rollback keeps the snapshot, ends an error, and releases the
#: relation's lock. Thousands of locks would fill the lock table, which replay and all other sessions need, too.
#: A prepared statement survives the rollback, so it marks a relation that could not be read.
READ = r"""
\set ON_ERROR_ROLLBACK off
SAVEPOINT unlocked;
WITH known AS ({relations}),
ranked AS (SELECT *, sum(bytes) OVER (ORDER BY bytes, name) AS upto,
                  row_number() OVER (ORDER BY bytes DESC, name) AS place FROM known),
mine AS (SELECT *, {hashed} AS hashed FROM ranked WHERE place % {sessions} = {part})
SELECT statement, 'ROLLBACK TO unlocked' FROM (
  SELECT 1, 0::bigint, format('SELECT %L', '\' || json_build_object('wanted', json_agg(name))) FROM mine
  UNION ALL
  SELECT 0, bytes, format('PREPARE unread_%1$s AS SELECT; %2$s; DEALLOCATE unread_%1$s', oid, {copy}) FROM mine
) AS statements (first, bytes, statement) ORDER BY first DESC, bytes DESC
\gexec
ROLLBACK TO unlocked;
"""
#: Counts the rows of relations that could not be read, in case one row was too large.
COUNT = rf"""
SELECT {COPY.format(more="'oversized', true, ")}, 'ROLLBACK TO unlocked'
  FROM ({RELATIONS} AND c.reltoastrelid <> 0 AND 'unread_' || c.oid IN (SELECT name FROM pg_prepared_statements))
       AS known, (SELECT false AS hashed) AS how
\gexec
"""

#: Global objects, as a superuser sees them. One hash covers all passwords, so that no single password can be guessed
#: from it.
CLUSTER = """
SELECT json_build_object(
  'version', current_setting('server_version_num')::int,
  'system_id', (SELECT system_identifier::text FROM pg_control_system()),
  'checksums', current_setting('data_checksums') = 'on',
  'settings', (SELECT json_object_agg(name, setting::int) FROM pg_settings WHERE name IN
      ('max_connections', 'max_worker_processes', 'max_wal_senders', 'max_prepared_transactions',
       'max_locks_per_transaction')),
  'computing', ({configured}),
  'roles', (SELECT json_object_agg(rolname, md5((to_jsonb(r) - 'rolpassword')::text)) FROM pg_authid r),
  'passwords', (SELECT encode(sha256(convert_to(coalesce(string_agg(rolname || ':' || coalesce(rolpassword, ''), E'\\n'
      ORDER BY rolname COLLATE "C"), ''), 'UTF8')), 'hex') FROM pg_authid),
  'memberships', (SELECT coalesce(json_agg(role || ' > ' || member ORDER BY role, member), '[]') FROM
      (SELECT roleid::regrole::text COLLATE "C", member::regrole::text COLLATE "C" FROM pg_auth_members)
      AS memberships (role, member)),
  'tablespaces', (SELECT json_object_agg(spcname, md5(to_jsonb(s)::text)) FROM pg_tablespace s),
  'databases', (SELECT json_object_agg(datname, json_build_object(
      'connectable', datallowconn, 'encoding', pg_encoding_to_char(encoding), 'collate', datcollate, 'ctype', datctype,
      'invalid', datconnlimit = -2,
      'provider', to_jsonb(d)->>'datlocprovider', 'collation_recorded', to_jsonb(d)->>'datcollversion',
      'collation_actual', {actual})) FROM pg_database d)
)
"""
#: Whether commits may wait until this standby has replayed them.
WAITED_FOR = """
SELECT current_setting('synchronous_commit') = 'remote_apply'
    OR EXISTS (SELECT FROM pg_db_role_setting, unnest(setconfig) AS word WHERE word = 'synchronous_commit=remote_apply')
"""


def session(token: str, limit: int | None, part: int, sessions: int, *, of_copy: bool) -> str:
    """Return the script of one session: take the snapshot, report it, and read this session's part of the relations.

    :param limit: hash the smallest relations up to this total of bytes; None: hash all.
    """
    hashed = "true" if limit is None else f"upto <= {int(limit)}"
    read = READ.format(relations=RELATIONS, sessions=sessions, part=part, hashed=hashed, copy=COPY.format(more=""))
    return "\n".join(
        [
            SEQUENCES if part == 0 else "",
            UNUSED if part == 0 and of_copy else "",
            r"\set ON_ERROR_ROLLBACK on",
            "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;",
            "SELECT '{}';",
            rf"SELECT set_config('application_name', '{token}', false) \g /dev/null",
            OBJECTS if part == 0 else "",
            PIPE,
            read,
            COUNT,
            r"\o",
            "COMMIT;",
        ]
    )


def cluster(version: int) -> str:
    """Return the query for the global objects, as one JSON object."""
    actual = "pg_database_collation_actual_version(oid)" if version >= 150000 else "null::text"
    return CLUSTER.replace("{actual}", actual).replace("{configured}", login_facts.CONFIGURED)


def pause(token: str, seconds: float) -> str:
    """Return one statement that pauses replay, sleeps and resumes it. The server completes it without the client."""
    return (
        f"SELECT set_config('application_name', '{token}-pause', false) \\g /dev/null\n"
        f"SELECT pg_wal_replay_pause(), pg_sleep({seconds:g}), pg_wal_replay_resume();\n"
    )


def resume(token: str) -> str:
    """Return statements that resume replay, and then end the statement of :func:`pause`."""
    return (
        "SELECT pg_wal_replay_resume() WHERE pg_is_in_recovery();"
        f" SELECT count(pg_cancel_backend(pid)) FROM pg_stat_activity WHERE application_name = '{token}-pause'"
    )


def ended(token: str) -> str:
    """Return a statement that ends all sessions of ``token``, also those that have not begun to read."""
    return f"SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE application_name LIKE '{token}%'"

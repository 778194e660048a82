# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The large objects that a restored table refers to. Their pages wait in a second table until the user needs them."""

from __future__ import annotations

import json
import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    creation_sql,
    facts,
    swap_sql,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition, Table

COLUMNS = {"object": "oid", "place": "bigint", "data": "bytea"}
#: The owner of a table can write any number into it, and must not get the objects of other roles in this way.
OWNED = """SELECT json_build_object('oids', coalesce(json_agg(oid::bigint) FILTER (WHERE own), '[]'),
  'others', count(*) FILTER (WHERE NOT own),
  'bytes', coalesce(sum((SELECT sum(length(data)) FROM pg_largeobject WHERE loid = m.oid)) FILTER (WHERE own), 0))
  FROM (SELECT oid, pg_get_userbyid(lomowner) = {owner} AS own FROM pg_largeobject_metadata) AS m
 WHERE oid = ANY (ARRAY{oids}::oid[]);"""
#: An empty object has no page.
PAGES = """COPY (SELECT object, coalesce(pageno, 0) * current_setting('block_size')::bigint / 4, coalesce(data, '')
  FROM unnest(ARRAY{oids}::oid[]) AS object LEFT JOIN pg_largeobject ON loid = object) TO STDOUT;"""
#: The restored pages, with the keys of :func:`referred`.
COUNTED = "SELECT json_build_object('stored', count(DISTINCT object), 'bytes', sum(length(data))) FROM {pages}"
#: 131072 opens an object for writing. An object that still exists keeps its privileges.
WRITTEN = """/* This overwrites the current content of these large objects. No copy of that content stays. */
SELECT count(lo_create(object))
  FROM (SELECT object FROM {pages} EXCEPT SELECT oid FROM pg_largeobject_metadata) AS lost;
SELECT count(lo_truncate(lo_open(object, 131072), 0)) FROM (SELECT DISTINCT object FROM {pages}) AS restored;
SELECT count(lo_put(object, place, data)) FROM {pages};"""


def table_of(table: Table) -> Table:
    return Table(table.database, table.schema, f"{table.name}_large_objects")


def demand_own_names(tables: t.Mapping[Table, Definition]) -> None:
    """:raises RefusedError: a table has the name of another table's pages. Its owner would get these pages as rows."""
    for table, found in tables.items():
        if table_of(table) in tables and any(column["object"] for column in found["columns"]):
            raise RefusedError(
                f"the large objects of {table} need the same name as the restored {table_of(table)}",
                next_step="restore these two tables in separate runs",
            )


def referred(server: LocalServer, database: str, table: Definition, timeout: float) -> dict[str, t.Any]:
    """The ``oids`` and ``bytes`` of the owner's objects that the table refers to, and how many ``others`` own."""
    columns = [one for one in table["columns"] if one["object"] and not one["generated"]]
    if not columns:
        return {"oids": [], "bytes": 0, "others": 0}
    argv = [*server.reader().psql(database), "-v", "ON_ERROR_STOP=1"]
    argv += [f"--command={one}" for one in creation_sql.rows_out({**table, "columns": columns})]
    values = server.run(argv, timeout=timeout, user=server.os_user).stdout
    # The bounds of an array, such as [0:9], are no values.
    oids = json.dumps(sorted(set(map(int, re.findall(r"(?<![\[:\d-])\d+", values)))))
    found: dict[str, t.Any] = facts.ask(
        server, database, OWNED.format(owner=literal(table["owner"]), oids=oids), timeout
    )
    return found


def definition(table: Table, old: Definition) -> Definition:
    """The definition of the table with the pages. ``old``: the table that refers to them."""
    plain = {"required": True, "generated": "", "default": None, "collation": None, "settings": ()}
    return {
        **old,
        **dict.fromkeys(("partitions", "constraints", *swap_sql.NAMED), ()),
        **dict.fromkeys(("by", "access", "options")),
        "name": table_of(table).name,
        "columns": [{"name": name, "type": kind, **plain} for name, kind in COLUMNS.items()],
    }

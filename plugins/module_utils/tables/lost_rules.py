# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find the objects that a table had at the target, that are gone now, and that its swap does not create. Pure."""

from __future__ import annotations

import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import quoted
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition, same_table

#: As ``object_facts.objects`` returns it.
Object = t.Mapping[str, t.Any]
#: The definitions name the schema of each type outside pg_catalog.
CONSTANT_OF_OWN_TYPE = re.compile(r"""'::(?:"|[^\s,()]+\.)""")


def lost(old: Definition, present: Definition | None, now: t.Sequence[Object], run: t.Collection[str]) -> list[Object]:
    """The lost objects, in the order in which they can be created.

    :param now: the objects that need the present table.
    :param run: all tables of this run. Their swaps create their own foreign keys.
    """
    there = {one["name"] for one in now}
    # The swap of a dropped table creates the foreign keys that referred to it.
    swapped = {*run, *(one["text"] for one in old["referenced_by"] if present is None)}
    found = [
        one
        for one in old["objects"]
        if one["name"] not in there and not (one["name"].startswith("constraint ") and one["relation"] in swapped)
    ]
    if present is not None and not same_table(old, present):
        kept = [sql for _needs, sql in present["attached"]]
        found += [own(old, sql, sql) for _needs, sql in old["attached"] if sql not in kept]
    gone = [name for name in old["dependents"] if present is None or name not in present["dependents"]]
    links = [
        f"the link of {old['text']} to {name}" for name in gone if name.startswith(("subscription ", "extension "))
    ]
    found += [{**own(old, name, ""), "relation": None, "sql": None} for name in links]
    if old["hypertable"] and not (present and present["hypertable"]):
        found.append(own(old, f"hypertable {old['text']}, with its policies and compression", _hypertable(old)))
    return sorted(found, key=lambda one: one["level"])


def unlinked(old: Definition, there: t.Collection[str]) -> list[t.Mapping[str, t.Any]]:
    """The table's foreign keys to tables that are not ``there``."""
    return [
        one for one in old["constraints"] if one["type"] == "f" and not one["self"] and one["references"] not in there
    ]


def foreign_key(old: Definition, key: t.Mapping[str, t.Any]) -> Object:
    sql = f"ALTER TABLE {old['text']} ADD CONSTRAINT {quoted(key['name'])} {key['definition']}"
    return {**own(old, f"constraint {key['name']} on table {old['text']}", sql), "level": 1}


def behind(old: Definition, restored: Definition) -> t.Iterator[tuple[Object, Object]]:
    """The sequences that the table uses but does not own, then and now, if they were further then."""
    present = {(one["text"], one["column"]): one for one in restored["borrowed"]}
    for then in old["borrowed"]:
        now = present.get((then["text"], then["column"]))
        if now is None or then["last"] is None:
            continue
        if now["last"] is None or (then["last"] - now["last"]) * then["step"] > 0:
            yield then, now


def position(then: Object, role: str) -> Object:
    """Moves a sequence forward. The SQL reads no relation, in whose place another role could put a view."""
    text, last, before = then["text"], int(then["last"]), "<" if then["step"] > 0 else ">"
    sql = f"SELECT pg_catalog.setval({literal(text)}, {last}) WHERE pg_catalog.nextval({literal(text)}) {before} {last}"
    return {"name": f"the position of sequence {text}", "relation": None, "level": 0, "role": role, "sql": [sql]}


def own(table: Definition, name: str, sql: str) -> Object:
    return {"name": name, "relation": table["text"], "level": 0, "role": table["owner"], "sql": [sql]}


def _hypertable(table: Definition) -> str:
    """SQL that makes the table a hypertable again. ``dimensions``: column, interval, number of partitions."""
    options = ["create_default_indexes => false", "migrate_data => true"]
    for column, interval, slices in table["dimensions"]:
        if interval:
            options += [f"time_column_name => {literal(column)}", f"chunk_time_interval => {int(interval)}"]
        else:
            options += [f"partitioning_column => {literal(column)}", f"number_partitions => {int(slices)}"]
    return f"SELECT {table['timescale']}.create_hypertable({literal(table['text'])}, {', '.join(options)})"


def runs_code(names: t.Sequence[str], lines: t.Sequence[str]) -> bool:
    """Whether the SQL that creates these objects may run code of the table's owner.

    Some objects read the table. And PostgreSQL checks a domain within a constant as soon as it parses the constant.
    """
    reads = any(name.startswith(("materialized view ", "constraint ")) for name in names)
    return reads or any(CONSTANT_OF_OWN_TYPE.search(line) for line in lines)

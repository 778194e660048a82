# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names in the SQL of a restored table. Pure.

Every name of the restored table ends in ``_restored``: its own, and those of its indexes, constraints and sequences.
"""

from __future__ import annotations

import hashlib
import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition

RESTORED, REPLACED = "_restored", "_replaced"
#: PostgreSQL cuts off longer names.
NAME_BYTES = 63
#: PostgreSQL's keywords that need quotes as a name.
KEYWORDS = frozenset(
    re.findall(
        r"\w+",
        """
all analyse analyze and any array as asc asymmetric authorization between bigint binary bit boolean both case cast
char character check coalesce collate collation column concurrently constraint create cross current_catalog
current_date current_role current_schema current_time current_timestamp current_user dec decimal default deferrable
desc distinct do else end except exists extract false fetch float for foreign freeze from full grant greatest group
grouping having ilike in initially inner inout int integer intersect interval into is isnull join json json_array
json_arrayagg json_exists json_object json_objectagg json_query json_scalar json_serialize json_table json_value
lateral leading least left like limit localtime localtimestamp merge_action national natural nchar none normalize not
notnull null nullif numeric offset on only or order out outer overlaps overlay placing position precision primary real
references returning right row select session_user setof similar smallint some substring symmetric system_user table
tablesample then time timestamp to trailing treat trim true union unique user using values varchar variadic verbose
when where window with xmlattributes xmlconcat xmlelement xmlexists xmlforest xmlnamespaces xmlparse xmlpi xmlroot
xmlserialize xmltable
""",
    )
)


def quoted(name: str) -> str:
    """The name as SQL needs it, with quotes only if they are necessary."""
    return name if re.fullmatch(r"[a-z_][a-z0-9_]*", name) and name not in KEYWORDS else identifier(name)


def path(schema: str, name: str) -> str:
    return f"{quoted(schema)}.{quoted(name)}"


def beside(name: str, suffix: str = RESTORED) -> str:
    """The name with the suffix. A long name is shortened, and stays unique by its checksum."""
    if len(f"{name}{suffix}".encode()) <= NAME_BYTES:
        return name + suffix
    mark = f"_{hashlib.sha256(name.encode()).hexdigest()[:8]}{suffix}"
    return name.encode()[: NAME_BYTES - len(mark)].decode(errors="ignore") + mark


def restored_path(table: Definition) -> str:
    return path(table["schema"], beside(table["name"]))


def stored(table: Definition) -> str:
    """The columns whose values are stored and not computed, as a list for SQL."""
    return ", ".join(quoted(column["name"]) for column in table["columns"] if column["generated"] == "")


def with_rows(table: Definition) -> list[t.Mapping[str, t.Any]]:
    """The tables that hold the rows: the table itself, or its partitions."""
    return [one for one in [table, *table["partitions"]] if one["by"] is None]


def alone(table: Definition) -> str:
    """The table without the tables that inherit from it. Partitions and chunks are part of their table."""
    return table["text"] if table["by"] is not None or table["hypertable"] else f"ONLY {table['text']}"


def others(role: str) -> str:
    """``FROM`` and ``WHERE`` for the roles ``o`` that do not have the rights of ``role`` anyway.

    :param role: SQL for the name or the number of a role.
    """
    return f"FROM pg_roles o WHERE o.rolcanlogin AND NOT o.rolsuper AND NOT pg_has_role(o.oid, {role}, 'MEMBER')"

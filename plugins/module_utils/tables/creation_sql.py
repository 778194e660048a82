# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQL that creates a restored table beside the current one, and loads its rows. Pure."""

from __future__ import annotations

import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import login_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import encoded
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import (
    beside,
    path,
    quoted,
    restored_path,
    stored,
    with_rows,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import UNFINISHED, Definition

#: A foreign key needs a lock that blocks writes to the other table. It waits this long for the lock, then lets waiting
#: clients go first, and tries again.
LOCK_MILLISECONDS, LOCK_ATTEMPTS = 200, 60


class Part(t.NamedTuple):
    """One part of a table, such as an index, and the SQL that creates it, complete with semicolons."""

    name: str
    sql: str


def rows_out(table: Definition) -> list[str]:
    """The commands that write all rows to standard output. They call no code of the table's owner."""
    return [
        f"COPY {one['text']} ({stored(table)}) TO STDOUT (ENCODING {literal(table['encoding'])})"
        for one in [*with_rows(table), *table["chunks"]]
    ]


def rows_in(table: Definition) -> str:
    """The command that reads the rows, as :func:`rows_out` writes them."""
    return f"COPY {restored_path(table)} ({stored(table)}) FROM STDIN (ENCODING {literal(table['encoding'])})"


def begun(table: Definition, owner: str, settings: t.Mapping[str, str], *, published: bool, replaces: bool) -> str:
    """The start of the load, for psql.

    :param settings: the settings with which functions of the table run.
    :param published: whether subscribers would get the rows. They have no such table, so their subscription would stop.
    :param replaces: drop what an unfinished run has left.
    """
    new = restored_path(table)

    def created(one: t.Mapping[str, t.Any], what: str) -> str:
        kind = "UNLOGGED TABLE" if published and one["by"] is None else "TABLE"
        by = f" PARTITION BY {one['by']}" if one["by"] is not None else ""
        return f"CREATE {kind} {restored_path(one)} {what}{by}"

    inner = [_column(column) for column in table["columns"]]
    inner += [
        f"CONSTRAINT {quoted(beside(one['name']))} {one['definition']}" for one in filter(_inline, table["constraints"])
    ]
    listed = ",\n  ".join(inner)
    access = f" USING {quoted(table['access'])}" if table["access"] else ""
    options = f" WITH ({', '.join(table['options'])})" if table["options"] else ""
    made = [f"DROP TABLE IF EXISTS {new};"] if replaces else []
    made += [f"{created(table, f'({listed})')}{access}{options};", _private(new)]
    made += [
        f"ALTER TABLE {new} ALTER {quoted(column['name'])} {setting};"
        for column in table["columns"]
        for setting in column["settings"]
    ]
    for one in table["partitions"]:
        schema, parent = one["parent"]
        place = f"PARTITION OF {path(schema, beside(parent))} {one['bound']}"
        made += [f"{created(one, place)};", _private(restored_path(one))]
    made.append(f"COMMENT ON TABLE {new} IS {literal(UNFINISHED)};")
    definition = "\n".join(made)
    # The details of an error contain rows, and the message gets into logs.
    return f"""\\set ON_ERROR_STOP on
\\set VERBOSITY terse
SET ROLE {identifier(owner)};
{login_facts.applied(settings)}
BEGIN;
{encoded(definition)}
SET standard_conforming_strings = on; SET client_encoding = UTF8;
"""


def ended(table: Definition, *, published: bool, linked: bool) -> str:
    """The end of the load, for psql. A part that cannot be created does not stop the others.

    :param published: as for :func:`begun`. The table becomes an ordinary one, and subscribers do not get its old rows.
    :param linked: also add the foreign keys to other tables.
    """
    lines = [encoded(f"ALTER TABLE {restored_path(one)} SET LOGGED") for one in with_rows(table) if published]
    lines += [r"\set ON_ERROR_STOP off", r"\set ON_ERROR_ROLLBACK on"]
    for number, part in enumerate(parts(table)):
        lines += [rf"\warn part {number}", encoded(part.sql)]
    lines += [rf"\warn part {len(parts(table))}", encoded(f"ANALYZE {restored_path(table)}"), "COMMIT;"]
    for number, part in enumerate(references(table, linked=linked), len(parts(table)) + 1):
        lines += [rf"\warn part {number}", encoded(f"DO {literal(_patient(part.sql))}")]
    return "\n".join([*lines, ""])


def failed(table: Definition, complaints: str, *, linked: bool) -> dict[str, str]:
    """The parts that could not be created, with PostgreSQL's reason, from what psql wrote to stderr."""
    names = [
        *(part.name for part in parts(table)),
        "statistics",
        *(part.name for part in references(table, linked=linked)),
    ]
    found = {}
    for number, text in re.findall(r"^part (\d+)\n(.*?)(?=^part \d+$|\Z)", complaints, re.MULTILINE | re.DOTALL):
        error = re.search(r"(?:ERROR|FATAL): +(.*)", text)
        # Code of the table's owner can write such lines, too.
        if error and int(number) < len(names):
            found[names[int(number)]] = error[1]
    return found


def parts(table: Definition) -> list[Part]:
    """Sequences, defaults, constraints, indexes and statistics, except foreign keys."""
    new, found = restored_path(table), [_sequence(table, one) for one in table["sequences"]]
    texts = {literal(one["text"]): literal(path(table["schema"], beside(one["name"]))) for one in table["sequences"]}
    for column in table["columns"]:
        if column["default"] is not None and column["generated"] == "":
            default = column["default"]
            for old, text in texts.items():
                default = default.replace(old, text)
            name = quoted(column["name"])
            found.append(Part(f"default of {column['name']}", f"ALTER TABLE {new} ALTER {name} SET DEFAULT {default};"))
    for one in table["constraints"]:
        if one["type"] != "f" and not _inline(one):
            added = f"ALTER TABLE {new} ADD CONSTRAINT {quoted(beside(one['name']))} {one['definition']};"
            index = path(table["schema"], beside(one["name"]))
            options = f"\nALTER INDEX {index} SET ({', '.join(one['options'])});" if one["options"] else ""
            found.append(Part(one["name"], added + options))
    for one in table["indexes"]:
        unique = "UNIQUE " if one["unique"] else ""
        found.append(Part(one["name"], f"CREATE {unique}INDEX {quoted(beside(one['name']))} ON {new} {one['rest']};"))
    for one in table["statistics"]:
        statistics = path(table["schema"], beside(one["name"]))
        target = f"\nALTER STATISTICS {statistics} SET STATISTICS {one['target']};" if one["target"] is not None else ""
        found.append(Part(one["name"], f"CREATE STATISTICS {statistics} {one['rest']} FROM {new};{target}"))
    return found


def _sequence(table: Definition, one: t.Mapping[str, t.Any]) -> Part:
    new, sequence, column = restored_path(table), path(table["schema"], beside(one["name"])), quoted(one["column"])
    options = (
        f"START {one['start']} INCREMENT {one['step']} MINVALUE {one['min']} MAXVALUE {one['max']}"
        f" CACHE {one['cache']}{' CYCLE' if one['cycle'] else ''}"
    )
    if one["identity"]:
        [kind] = [each["identity"] for each in table["columns"] if each["name"] == one["column"]]
        always = "ALWAYS" if kind == "a" else "BY DEFAULT"
        options = f"(SEQUENCE NAME {sequence} {options})"
        made = f"ALTER TABLE {new} ALTER {column} ADD GENERATED {always} AS IDENTITY {options}"
    else:
        made = f"CREATE SEQUENCE {sequence} AS {one['type']} {options} OWNED BY {new}.{column}"
    last = f"\nSELECT setval({literal(sequence)}, {one['last']});" if one["last"] is not None else ""
    return Part(one["name"], f"{made};\n{_private(sequence)}{last}")


def references(table: Definition, *, linked: bool) -> list[Part]:
    """The foreign keys. PostgreSQL does not check the restored rows, but checks new ones.

    :param linked: also those to other tables. With them, a client cannot delete a row that only a restored row needs.
    """
    new, found = restored_path(table), []
    for one in table["constraints"]:
        if one["type"] == "f" and (linked or one["self"]):
            definition = one["definition"]
            if one["self"]:
                definition = definition.replace(f" REFERENCES {table['text']}(", f" REFERENCES {new}(", 1)
            added = f"ALTER TABLE {new} ADD CONSTRAINT {quoted(beside(one['name']))} {unchecked(table, definition)};"
            found.append(Part(one["name"], added))
    return found


def _column(column: t.Mapping[str, t.Any]) -> str:
    words = [quoted(column["name"]), column["type"]]
    words += [f"COLLATE {column['collation']}"] if column["collation"] else []
    if column["generated"]:
        kind = "STORED" if column["generated"] == "s" else "VIRTUAL"
        words.append(f"GENERATED ALWAYS AS ({column['default']}) {kind}")
    return " ".join([*words, *(["NOT NULL"] if column["required"] else [])])


def _private(name: str) -> str:
    """SQL that revokes the default privileges of a new object: other roles may not see rows that policies hide."""
    block = f"""DECLARE
  revoked text;
BEGIN
  FOR revoked IN SELECT DISTINCT format('REVOKE ALL ON %s %s FROM %s',
      CASE relkind WHEN 'S' THEN 'SEQUENCE' ELSE 'TABLE' END, {literal(name)},
      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE quote_ident(pg_get_userbyid(grantee)) END)
    FROM pg_class, aclexplode(relacl) WHERE oid = {literal(name)}::regclass AND grantee <> relowner
  LOOP
    EXECUTE revoked;
  END LOOP;
END"""
    return f"DO {literal(block)};"


def _inline(constraint: t.Mapping[str, t.Any]) -> bool:
    """Whether the constraint is created with the table, because PostgreSQL would have to read all rows later."""
    return constraint["type"] == "n" and not constraint["definition"].endswith(" NOT VALID")


def unchecked(table: t.Mapping[str, t.Any], definition: str) -> str:
    """The foreign key without a check of the rows. A partitioned table cannot have such a foreign key."""
    checked = table["by"] is not None or definition.endswith((" NOT VALID", " NOT ENFORCED"))
    return definition if checked else f"{definition} NOT VALID"


def _patient(statement: str) -> str:
    """The statement in PL/pgSQL, so that it never waits long for a lock, because clients would wait behind it."""
    return f"""BEGIN
  FOR attempt IN 1..{LOCK_ATTEMPTS} LOOP
    BEGIN
      PERFORM set_config('lock_timeout', '{LOCK_MILLISECONDS}ms', true);
      {statement}
      RETURN;
    EXCEPTION WHEN lock_not_available THEN
      PERFORM pg_sleep({LOCK_MILLISECONDS / 1000:g});
    END;
  END LOOP;
  RAISE EXCEPTION 'the other table was locked all the time';
END"""

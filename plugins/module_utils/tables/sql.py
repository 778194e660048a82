# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQL that creates a restored table beside the current one, compares both, and merges or swaps them. Pure.

Every name of the restored table ends in ``_restored``: its own, and those of its indexes, constraints and sequences.
"""

from __future__ import annotations

import hashlib
import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import UNFINISHED, Definition

RESTORED, REPLACED = "_restored", "_replaced"
#: PostgreSQL cuts off longer names.
NAME_BYTES = 63
#: A foreign key needs a lock that blocks writes to the other table. It waits this long for the lock, then lets waiting
#: clients go first, and tries again.
LOCK_MILLISECONDS, LOCK_ATTEMPTS = 200, 60
#: Number of rows that are listed for a broken foreign key.
LISTED = 20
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


class Part(t.NamedTuple):
    """One part of a table, such as an index, and the SQL that creates it, complete with semicolons."""

    name: str
    sql: str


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
    """The table without the tables that inherit from it. A partitioned table has no rows without its partitions."""
    return table["text"] if table["by"] is not None else f"ONLY {table['text']}"


def others(role: str) -> str:
    """``FROM`` and ``WHERE`` for the roles ``o`` that do not have the rights of ``role`` anyway.

    :param role: SQL for the name or the number of a role.
    """
    return f"FROM pg_roles o WHERE o.rolcanlogin AND NOT o.rolsuper AND NOT pg_has_role(o.oid, {role}, 'MEMBER')"


# Create --------------------------------------------------------------------------------------------------------------


def rows_out(table: Definition) -> list[str]:
    """The commands that write all rows to standard output. They call no code of the table's owner."""
    return [
        f"COPY {one['text']} ({stored(table)}) TO STDOUT (ENCODING {literal(table['encoding'])})"
        for one in with_rows(table)
    ]


def begun(table: Definition, owner: str, *, schemas: t.Sequence[str], published: bool, replaces: bool) -> str:
    """The start of the load, for psql. The rows follow, as :func:`rows_out` writes them.

    :param schemas: where functions of the table may look up names, in addition to ``pg_catalog``.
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
SET search_path = {", ".join(["pg_catalog", *map(identifier, schemas)])};
BEGIN;
{_encoded(definition)}
SET standard_conforming_strings = on; SET client_encoding = UTF8;
COPY {new} ({stored(table)}) FROM STDIN (ENCODING {literal(table["encoding"])});
"""


def _encoded(sql: str) -> str:
    """A command that runs the SQL, and whose text psql cannot misread.

    The settings of the session tell psql where a quoted text ends, and code of the table's owner can change them. Then
    psql would run a part of the text as its own command, such as ``\\!``, which starts a shell.
    """
    text = f"pg_catalog.convert_from(pg_catalog.decode('{sql.encode().hex()}', 'hex'), 'UTF8')"
    return f"DO {literal(f'BEGIN EXECUTE {text}; END')};"


def ended(table: Definition, *, published: bool, linked: bool) -> str:
    """The end of the load, for psql. A part that cannot be created does not stop the others.

    :param published: as for :func:`begun`. The table becomes an ordinary one, and subscribers do not get its old rows.
    :param linked: also add the foreign keys to other tables.
    """
    lines = [_encoded(f"ALTER TABLE {restored_path(one)} SET LOGGED") for one in with_rows(table) if published]
    lines += [r"\set ON_ERROR_STOP off", r"\set ON_ERROR_ROLLBACK on"]
    for number, part in enumerate(parts(table)):
        lines += [rf"\warn part {number}", _encoded(part.sql)]
    lines += [rf"\warn part {len(parts(table))}", _encoded(f"ANALYZE {restored_path(table)}"), "COMMIT;"]
    for number, part in enumerate(references(table, linked=linked), len(parts(table)) + 1):
        lines += [rf"\warn part {number}", _encoded(f"DO {literal(_patient(part.sql))}")]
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
            added = f"ALTER TABLE {new} ADD CONSTRAINT {quoted(beside(one['name']))} {_unchecked(table, definition)};"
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


def _unchecked(table: t.Mapping[str, t.Any], definition: str) -> str:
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


# Compare -------------------------------------------------------------------------------------------------------------


def shared(restored: Definition, present: Definition) -> list[str]:
    """The stored columns that both tables have with the same type."""
    now = {column["name"]: column["type"] for column in present["columns"] if column["generated"] == ""}
    return [
        one["name"] for one in restored["columns"] if one["generated"] == "" and now.get(one["name"]) == one["type"]
    ]


def comparable(restored: Definition, present: Definition) -> bool:
    return bool(restored["key"]) and {column for column, _equal in restored["key"]} <= set(shared(restored, present))


def compared(restored: Definition, present: Definition) -> str:
    """A query that counts the rows that only one table has, and those that differ. Without a key: all rows."""
    now, then = alone(present), alone(restored)
    if not comparable(restored, present):
        return (
            f"SELECT json_build_object('rows_now', (SELECT count(*) FROM {now}),"
            f" 'rows_then', (SELECT count(*) FROM {then}))"
        )
    key = quoted(restored["key"][0][0])
    return f"""SELECT json_build_object('rows_now', count(present.{key}), 'rows_then', count(restored.{key}),
  'only_now', count(*) FILTER (WHERE restored.{key} IS NULL),
  'only_then', count(*) FILTER (WHERE present.{key} IS NULL),
  'different', count(*) FILTER (WHERE present.{key} IS NOT NULL AND restored.{key} IS NOT NULL
    AND {_differ(restored, present)}))
  FROM {now} AS present FULL JOIN {then} AS restored ON {_same_key(restored)}"""


def broken(restored: Definition, constraint: t.Mapping[str, t.Any]) -> str:
    """A query that counts the rows without a partner for this foreign key, and lists the keys of the first ones."""
    filled = " AND ".join(f"restored.{quoted(own)} IS NOT NULL" for own, _other, _equal in constraint["pairs"])
    match = " AND ".join(
        f"other.{quoted(other)} {equal} restored.{quoted(own)}" for own, other, equal in constraint["pairs"]
    )
    names = [name for name, _equal in restored["key"] or []] or [own for own, _other, _equal in constraint["pairs"]]
    shown = " || ', ' || ".join(f"format('%s', restored.{quoted(name)})" for name in names)
    return f"""WITH broken AS MATERIALIZED (SELECT {shown} AS key FROM {alone(restored)} AS restored
  WHERE {filled} AND NOT EXISTS (SELECT FROM {constraint["references"]} AS other WHERE {match}))
SELECT json_build_object('rows', (SELECT count(*) FROM broken), 'columns', {literal(", ".join(names))},
  'first', (SELECT coalesce(json_agg(key), '[]') FROM (SELECT key FROM broken LIMIT {LISTED}) AS first))"""


def guarded(own: t.Sequence[str], other: t.Sequence[str], *, trusted: bool) -> str:
    """SQL that fails if a query of these tables could run code of another role. They stay as they are until it ends.

    The owner of a schema could put another table in the place of a checked one, so the schema counts, too.

    :param own: tables that must belong to the present role.
    :param other: tables that may also belong to a superuser, if PostgreSQL calls no function to plan a query of them.
    :param trusted: the present role is no superuser.
    """
    simple = """NOT EXISTS (SELECT FROM pg_index
        WHERE indrelid = c.oid AND (indexprs IS NOT NULL OR indpred IS NOT NULL))
      AND NOT EXISTS (SELECT FROM pg_statistic_ext WHERE stxrelid = c.oid AND stxexprs IS NOT NULL)"""
    mine = "rolname = current_user"
    checks = [(name, mine) for name in own]
    checks += [(name, f"({f'{mine} OR ' if trusted else ''}rolsuper AND relkind = 'r' AND {simple})") for name in other]
    lines = [f"LOCK TABLE {', '.join([*own, *other])} IN ACCESS SHARE MODE;"]
    for name, wanted in checks:
        block = f"""BEGIN
  IF NOT EXISTS (SELECT FROM pg_class c JOIN pg_roles r ON r.oid = relowner JOIN pg_namespace n ON n.oid = relnamespace
    WHERE c.oid = {literal(name)}::regclass AND relkind IN ('r', 'p') AND {wanted}
      AND NOT EXISTS (SELECT FROM pg_partition_tree(c.oid) JOIN pg_class p ON p.oid = relid
                       WHERE p.relowner <> c.relowner OR p.relkind = 'f')
      AND NOT EXISTS (SELECT {others("current_user")} AND pg_has_role(o.oid, nspowner, 'MEMBER')))
  THEN RAISE EXCEPTION '%', {literal(f"{name} may call functions of another role")}; END IF;
END"""
        lines.append(f"DO {literal(block)};")
    return "\n".join([*lines, ""])


def _same_key(restored: Definition) -> str:
    return " AND ".join(f"present.{quoted(name)} {equal} restored.{quoted(name)}" for name, equal in restored["key"])


def _differ(restored: Definition, present: Definition, columns: t.Sequence[str] | None = None) -> str:
    """Compares stored values, because not every type has an operator ``=``."""
    names = [quoted(name) for name in columns or shared(restored, present)]
    now, then = (f"ROW({', '.join(f'{table}.{name}' for name in names)})::record" for table in ("present", "restored"))
    return f"{now} OPERATOR(pg_catalog.*<>) {then}"


# Merge and swap ------------------------------------------------------------------------------------------------------


def merged(restored: Definition, present: Definition) -> dict[str, str]:
    """SQL for the user that copies restored rows into the present table, by purpose."""
    columns, keys = shared(restored, present), [name for name, _equal in restored["key"] or []]
    listed = ", ".join(map(quoted, columns))
    always = {column["name"] for column in present["columns"] if column["identity"] == "a"}
    now, then = present["text"], restored["text"]
    copied = (
        f"INSERT INTO {now} ({listed}){' OVERRIDING SYSTEM VALUE' if always else ''}\n  SELECT {listed} FROM {then}"
    )
    if not comparable(restored, present):
        # With foreign keys, also to a parent or a partition, the DELETE could remove rows of other tables.
        if not columns or present["referenced"]:
            return {}
        return {"replace all rows": f"BEGIN;\nDELETE FROM {alone(present)};\n{copied};\nCOMMIT;"}
    changed = [name for name in columns if name not in always and name not in keys]
    found = {"bring deleted rows back": f"{copied} ON CONFLICT ({', '.join(map(quoted, keys))}) DO NOTHING;"}
    if changed:
        names = ", ".join(map(quoted, changed))
        values = ", ".join(f"restored.{quoted(name)}" for name in changed)
        found["bring old values back"] = (
            f"UPDATE {alone(present)} AS present SET ({names}) = ROW({values})\n  FROM {then} AS restored"
            f" WHERE {_same_key(restored)}\n  AND {_differ(restored, present, changed)};"
        )
    # Without ONLY, this would delete the rows of all tables that inherit from this one, because those are not restored.
    found["delete rows that were added later"] = (
        f"DELETE FROM {alone(present)} AS present\n"
        f"  WHERE NOT EXISTS (SELECT FROM {then} AS restored WHERE {_same_key(restored)});"
    )
    return found


#: What gets its own name back with a swap, and SQL's word for it. Constraints are renamed with their table.
NAMED = {"indexes": "INDEX", "sequences": "SEQUENCE", "statistics": "STATISTICS"}


def blocking(old: Definition, present: Definition | None) -> list[str]:
    """What would stay with the present table after a swap, or would be lost."""
    if present is None:
        return []
    then = {(one["text"], one["bound"]) for one in old["partitions"]}
    lost = [one for one in present["partitions"] if not one["plain"] or (one["text"], one["bound"]) not in then]
    return [*present["dependents"], *(f"partition {one['text']}" for one in lost)]


def swapped(old: Definition, restored: Definition, present: Definition | None, more: t.Sequence[str] = ()) -> str:
    """SQL for the user that gives the restored table the place of the present one, with all names and properties.

    :param old: the table as it was at the target.
    :param more: SQL for the same transaction.
    """
    lines = ["BEGIN;", "SET LOCAL lock_timeout = '5s';", *more, *(_put_aside(present) if present is not None else [])]
    lines.append(f"ALTER TABLE {restored['text']} RENAME TO {quoted(old['name'])};")
    lines += _partitions_named(old, restored)
    there = _names(restored)
    for one in old["constraints"]:
        if beside(one["name"]) in there:
            changed = f"RENAME CONSTRAINT {quoted(beside(one['name']))} TO {quoted(one['name'])}"
        elif one["type"] == "f" and not one["inherited"]:
            changed = f"ADD CONSTRAINT {quoted(one['name'])} {_unchecked(old, one['definition'])}"
        else:
            continue
        lines.append(f"ALTER TABLE {old['text']} {changed};")
    for kind, word in NAMED.items():
        names = [one["name"] for one in old[kind] if beside(one["name"]) in there]
        lines += [_renamed(word, old["schema"], beside(name), name) for name in names]
    around = present or old
    if restored["owner"] != around["owner"]:
        lines += [f"ALTER TABLE {one['text']} OWNER TO {quoted(around['owner'])};" for one in [old, *old["partitions"]]]
    lines += [_joined(one) for one in around["family"]]
    lines.append(f"COMMENT ON TABLE {old['text']} IS NULL;")
    lines += [f"{statement};" for statement in _kept(old, restored, present)]
    before = {one["column"]: one for one in around["sequences"]}
    for one in old["sequences"]:
        if beside(one["name"]) in there and one["column"] in before:
            lines += _continued(path(old["schema"], one["name"]), before[one["column"]], replaced=present is not None)
    for one in around["referenced_by"]:
        name, definition = quoted(one["name"]), _unchecked(one, one["definition"])
        # Tables that were dropped together return one after the other.
        changed = f"{one['text']} DROP CONSTRAINT {name}," if present is not None else f"IF EXISTS {one['text']}"
        lines.append(f"ALTER TABLE {changed} ADD CONSTRAINT {name} {definition};")
    return "\n".join([*lines, "COMMIT;"])


def _partitions_named(old: Definition, restored: Definition) -> t.Iterator[str]:
    """SQL that gives the restored partitions and their indexes their old names."""
    made = {(one["schema"], one["name"]): one["indexes"] for one in restored["partitions"]}
    for one in old["partitions"]:
        yield _renamed("TABLE", one["schema"], beside(one["name"]), one["name"])
        indexes = made.get((one["schema"], beside(one["name"])), {})
        for top, name in one["indexes"].items():
            if beside(top) in indexes:
                yield _renamed("INDEX", one["schema"], indexes[beside(top)], name)


def _joined(link: t.Mapping[str, t.Any]) -> str:
    """SQL that makes a table a partition or a child again. The other table may have been dropped, too."""
    if link["bound"] is not None:
        return f"ALTER TABLE IF EXISTS {link['parent']} ATTACH PARTITION {link['child']} {link['bound']};"
    return f"ALTER TABLE IF EXISTS {link['child']} INHERIT {link['parent']};"


def _put_aside(present: Definition) -> t.Iterator[str]:
    """SQL that gives the present table and its parts other names. Constraints without an index may keep theirs."""
    for link in present["family"]:
        if link["bound"] is not None:
            yield f"ALTER TABLE {link['parent']} DETACH PARTITION {link['child']};"
        else:
            yield f"ALTER TABLE {link['child']} NO INHERIT {link['parent']};"
    # Otherwise, a client's DELETE in another table would fail because of the replaced rows, or would delete them.
    for one in present["constraints"]:
        if one["type"] == "f" and not one["self"]:
            yield f"ALTER TABLE {present['text']} DROP CONSTRAINT IF EXISTS {quoted(one['name'])};"
    for one in present["partitions"]:
        yield _renamed("TABLE", one["schema"], one["name"], beside(one["name"], REPLACED))
        yield from (_renamed("INDEX", one["schema"], name, beside(name, REPLACED)) for name in one["indexes"].values())
    yield f"ALTER TABLE {present['text']} RENAME TO {quoted(beside(present['name'], REPLACED))};"
    keys = [one for one in present["constraints"] if one["type"] in ("p", "u", "x")]
    for word, own in [("INDEX", keys), *((word, present[kind]) for kind, word in NAMED.items())]:
        for one in own:
            schema = one.get("schema", present["schema"])
            yield _renamed(word, schema, one["name"], beside(one["name"], REPLACED))


def not_kept(old: Definition, restored: Definition, present: Definition | None) -> list[str]:
    """What the table has or had, and does not get with :func:`swapped`: SQL, or names of objects."""
    kept = _kept(old, restored, present)
    listed = [
        f"{sql};" for one in (present, old) if one is not None for _needs, sql in one["attached"] if sql not in kept
    ]
    listed += [f"{sql};" for sql in (present or old)["moved"]]
    keys = [{**one, "text": old["text"], "by": old["by"]} for one in old["constraints"] if one["type"] == "f"]
    listed += [
        f"ALTER TABLE {one['text']} VALIDATE CONSTRAINT {quoted(one['name'])};"
        for one in [*keys, *(present or old)["referenced_by"]]
        if _unchecked(one, one["definition"]) != one["definition"]
    ]
    listed += [
        f"ALTER TABLE {old['text']} ADD CONSTRAINT {quoted(one['name'])} {one['definition']};"
        for one in (present or old)["constraints"]
        if one["type"] == "f" and not one["inherited"] and one["name"] not in _names(old)
    ]
    listed += old["dependents"] if present is None else []
    listed += [
        f"objects and settings specific to partition {one['text']}" for one in old["partitions"] if not one["plain"]
    ]
    return list(dict.fromkeys(listed))


def _kept(old: Definition, restored: Definition, present: Definition | None) -> list[str]:
    """Statements for the privileges, triggers and other properties that the restored table gets with a swap."""
    there = _names(restored)
    names = {name for name in _names(old) if beside(name) in there} | {column["name"] for column in old["columns"]}
    return [sql for needs, sql in (present or old)["attached"] if needs is None or needs in names]


def _names(table: Definition) -> set[str]:
    return {one["name"] for kind in ("constraints", "partitions", *NAMED) for one in table[kind]}


def _continued(sequence: str, before: t.Mapping[str, t.Any], *, replaced: bool) -> t.Iterator[str]:
    """SQL that gives a restored sequence the grants and the numbers of the one ``before``.

    :param replaced: that sequence still exists. Other tables may contain its latest numbers, so new rows get others.
    """
    # A role that may insert rows needs the sequence of a serial column, too.
    for privilege, role in before["grants"]:
        yield f"GRANT {privilege} ON SEQUENCE {sequence} TO {role};"
    if replaced:
        last = f"(SELECT last_value FROM {path(before['schema'], beside(before['name'], REPLACED))})"
        furthest = "greatest" if before["step"] > 0 else "least"
        yield f"SELECT setval({literal(sequence)}, {furthest}(last_value, {last})) FROM {sequence};"


def _renamed(word: str, schema: str, old: str, new: str) -> str:
    return f"ALTER {word} {path(schema, old)} RENAME TO {quoted(new)};"

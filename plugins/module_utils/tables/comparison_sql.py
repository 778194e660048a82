# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQL that compares a restored table with the current one, and merges their rows. Pure."""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import alone, others, quoted
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition

#: Number of rows that are listed for a broken foreign key.
LISTED = 20
INSERTS = "bring deleted rows back"


def shared(restored: Definition, present: Definition) -> list[str]:
    """The stored columns that both tables have with the same type."""
    now = {column["name"]: column["type"] for column in present["columns"] if column["generated"] == ""}
    return [
        one["name"] for one in restored["columns"] if one["generated"] == "" and now.get(one["name"]) == one["type"]
    ]


def left_out(restored: Definition, present: Definition) -> list[str]:
    """The stored columns that only one table has, or that have another type now."""
    stored = [one["name"] for table in (restored, present) for one in table["columns"] if one["generated"] == ""]
    both = shared(restored, present)
    return [name for name in dict.fromkeys(stored) if name not in both]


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


def digest(table: Definition, name: str) -> str:
    """A query for the number of rows that a client sees under ``name``, and for checksums of their values.

    ``format`` calls no cast, which an owner could define. A virtual column has no stored values.
    """
    generated = ", ".join(
        f"({literal(one['name'])}, hashtextextended(format('%s', ROW(r.{quoted(one['name'])})), own.hash))"
        for one in table["columns"]
        if one["generated"] == "s"
    )
    values = ", ".join(f"r.{quoted(one['name'])}" for one in table["columns"] if one["generated"] == "")
    return f"""SELECT json_build_object('rows', coalesce(max(found), 0),
  'sums', coalesce(json_object_agg(part, total), json_build_object())) FROM (
  SELECT one.part, count(*), sum(one.hash)::text FROM {name} AS r,
    LATERAL (SELECT hashtextextended(format('%s', ROW({values})), 0) OFFSET 0) AS own (hash),
    LATERAL (VALUES ('', own.hash){generated and f", {generated}"}) AS one (part, hash)
   GROUP BY 1) AS sums (part, found, total)"""


def overtaken(restored: Definition, then: t.Mapping[str, t.Any], now: int | None) -> str:
    """A query whether a sequence that is at ``now`` would repeat a number that it had given to a restored row.

    The positions alone do not show it: a recovered sequence is some numbers ahead of the original.
    """
    column, sign = quoted(then["column"]), 1 if then["step"] > 0 else -1
    used = f"{column} {'<=' if sign > 0 else '>='} {int(then['last'])}"
    again = "true" if now is None else f"{column} {'>' if sign > 0 else '<'} {int(now)}"
    return f"SELECT to_json(EXISTS (SELECT FROM {restored['text']} WHERE {used} AND {again}))"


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


def merged(restored: Definition, present: Definition) -> dict[str, str]:
    """SQL for the user that copies restored rows into the present table, by purpose."""
    # PostgreSQL then refuses the statement. Otherwise, it would silently skip the rows that a policy hides.
    complete = "SET LOCAL row_security = off;\n" if present["owner_has_policies"] else ""
    return {purpose: complete + sql for purpose, sql in _merges(restored, present).items()}


def _advanced(restored: Definition, present: Definition) -> t.Iterator[str]:
    """SQL that moves restarted sequences past the restored rows. Otherwise, clients would get duplicate keys."""
    then = {one["column"]: one["last"] for one in restored["sequences"]}
    for one in present["sequences"]:
        last = then.get(one["column"])
        if last is not None and not one["cycle"] and (one["last"] is None or (last - one["last"]) * one["step"] > 0):
            behind = f"last_value {'<=' if one['step'] > 0 else '>='} {last}"
            yield f"SELECT pg_catalog.setval({literal(one['text'])}, {last}) FROM {one['text']} WHERE {behind};\n"


def _merges(restored: Definition, present: Definition) -> dict[str, str]:
    columns, keys = shared(restored, present), [name for name, _equal in restored["key"] or []]
    listed = ", ".join(map(quoted, columns))
    always = {column["name"] for column in present["columns"] if column["identity"] == "a"}
    now, then = present["text"], restored["text"]
    copied = "".join(_advanced(restored, present)) + (
        f"INSERT INTO {now} ({listed}){' OVERRIDING SYSTEM VALUE' if always else ''}\n  SELECT {listed} FROM {then}"
    )
    if not comparable(restored, present):
        columns_now = {one["name"] for one in present["columns"] if one["generated"] == ""}
        # With foreign keys, also to a parent or a partition, the DELETE could remove rows of other tables.
        # A column that is not copied would lose its values in all rows.
        if not columns or present["referenced"] or columns_now - set(columns):
            return {}
        return {"replace all rows": f"DELETE FROM {alone(present)};\n{copied};"}
    changed = [name for name in columns if name not in always and name not in keys]
    # ON CONFLICT would fire triggers for the rows that still exist, and refuses a deferrable key.
    missing = f"NOT EXISTS (SELECT FROM {alone(present)} AS present WHERE {_same_key(restored)})"
    found = {INSERTS: f"{copied} AS restored\n  WHERE {missing};"}
    if changed:
        names = ", ".join(map(quoted, changed))
        values = ", ".join(f"restored.{quoted(name)}" for name in changed)
        found["bring old values back"] = (
            f"UPDATE {alone(present)} AS present SET ({names}) = ROW({values})\n  FROM {then} AS restored"
            f" WHERE {_same_key(restored)}\n  AND {_differ(restored, present, changed)};"
        )
    # Without ONLY, this would delete the rows of all tables that inherit from this one. They are restored separately.
    found["delete rows that were added later"] = (
        f"DELETE FROM {alone(present)} AS present\n"
        f"  WHERE NOT EXISTS (SELECT FROM {then} AS restored WHERE {_same_key(restored)});"
    )
    return found

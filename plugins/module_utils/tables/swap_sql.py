# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""SQL that replaces the current table with the restored one, and gives all parts their names back. Pure."""

from __future__ import annotations

import typing as t
from collections import defaultdict

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.creation_sql import unchecked
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import REPLACED, beside, path, quoted
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition

#: What gets its own name back with a swap, and SQL's word for it. Constraints are renamed with their table.
NAMED = {"indexes": "INDEX", "sequences": "SEQUENCE", "statistics": "STATISTICS"}


def blocking(old: Definition, present: Definition | None) -> list[str]:
    """What would stay with the present table after a swap, or would be lost."""
    if present is None:
        return []
    then = {(one["text"], one["bound"]) for one in old["partitions"]}
    lost = [one for one in present["partitions"] if not one["plain"] or (one["text"], one["bound"]) not in then]
    found = [*present["dependents"], *(f"partition {one['text']}" for one in lost)]
    if present["text"] != old["text"]:
        found.append(f"its new name {present['text']}. Give it its old name, and restore it again")
    return ["the chunks and jobs of TimescaleDB"] if present["hypertable"] else found


class Shares(t.NamedTuple):
    """Which role does what. A superuser and another role never share a part, because one could run the other's code.

    ``roles``: the swap needs the rights of all of them. ``before`` and ``after``: SQL of further roles.
    ``around``: the present or the old table, without what these further roles do.
    """

    roles: list[str]
    before: dict[str, list[str]]
    after: dict[str, list[str]]
    blocked: list[str]
    around: Definition


def shares(old: Definition, present: Definition | None, owner: str, related: t.Mapping[str, t.Any]) -> Shares:
    """Share the work between ``owner``, who owns the restored table, and the owners of the ``related`` tables."""
    around, tables, superusers = present or old, related["tables"], related["superusers"]
    before: dict[str, list[str]] = defaultdict(list)
    after: dict[str, list[str]] = defaultdict(list)

    def owner_of(text: str) -> str:
        return tables[text]["owner"] if text in tables and text != around["text"] else owner

    def apart(role: str) -> bool:
        return (role in superusers) != (owner in superusers)

    if present is not None and apart(present["owner"]):
        before[present["owner"]] += _given(present, owner)
    for text in dict.fromkeys(one["references"] for one in old["constraints"] if one["type"] == "f"):
        if owner_of(text) != owner and not tables[text]["references"]:
            before[owner_of(text)].append(f"GRANT REFERENCES ON {text} TO {quoted(owner)};")
    far = [one for one in around["referenced_by"] if apart(owner_of(one["text"]))]
    for one in far:
        after[owner_of(one["text"])].append(_referring(one, replaced=present is not None))
    near = [one for one in around["referenced_by"] if one not in far]
    # PostgreSQL reads the rows of the one table with the rights of the other table's owner.
    tied = [link[end] for link in around["family"] for end in ("parent", "child")]
    tied += [one["text"] for one in far if one["by"] is not None]
    blocked = [f"table {text} of role {owner_of(text)}" for text in tied if apart(owner_of(text))]
    final = owner if apart(around["owner"]) else around["owner"]
    roles = dict.fromkeys([owner, final, *map(owner_of, [*tied, *(one["text"] for one in near)])])
    return Shares(list(roles), dict(before), dict(after), blocked, {**around, "owner": final, "referenced_by": near})


def _given(table: Definition, owner: str) -> list[str]:
    return [f"ALTER TABLE {one['text']} OWNER TO {quoted(owner)};" for one in [table, *table["partitions"]]]


def _referring(key: t.Mapping[str, t.Any], *, replaced: bool) -> str:
    """SQL that makes the foreign key of another table refer to the restored table."""
    name = quoted(key["name"])
    # Tables that were dropped together return one after the other.
    changed = f"{key['text']} DROP CONSTRAINT {name}," if replaced else f"IF EXISTS {key['text']}"
    return f"ALTER TABLE {changed} ADD CONSTRAINT {name} {unchecked(key, key['definition'])};"


def swapped(old: Definition, restored: Definition, present: Definition | None, more: t.Sequence[str] = ()) -> str:
    """SQL for the user that gives the restored table the place of the present one, with all names and properties.

    :param old: the table as it was at the target.
    :param more: SQL for the same transaction.
    """
    lines = ["SET LOCAL lock_timeout = '5s';", *more, *(_put_aside(present) if present is not None else [])]
    lines.append(f"ALTER TABLE {restored['text']} RENAME TO {quoted(old['name'])};")
    lines += _partitions_named(old, restored)
    there = _names(restored)
    for one in old["constraints"]:
        if beside(one["name"]) in there:
            changed = f"RENAME CONSTRAINT {quoted(beside(one['name']))} TO {quoted(one['name'])}"
        elif one["type"] == "f" and not one["inherited"]:
            changed = f"ADD CONSTRAINT {quoted(one['name'])} {unchecked(old, one['definition'])}"
        else:
            continue
        lines.append(f"ALTER TABLE {old['text']} {changed};")
    for kind, word in NAMED.items():
        names = [one["name"] for one in old[kind] if beside(one["name"]) in there]
        lines += [_renamed(word, old["schema"], beside(name), name) for name in names]
    around = present or old
    if restored["owner"] != around["owner"]:
        lines += _given(old, around["owner"])
    lines += [_joined(one) for one in around["family"]]
    lines.append(f"COMMENT ON TABLE {old['text']} IS NULL;")
    lines += [f"{statement};" for statement in _kept(old, restored, present)]
    before = {one["column"]: one for one in around["sequences"]}
    for one in old["sequences"]:
        if beside(one["name"]) in there and one["column"] in before:
            lines += _continued(path(old["schema"], one["name"]), before[one["column"]], replaced=present is not None)
    lines += [_referring(one, replaced=present is not None) for one in around["referenced_by"]]
    return "\n".join(lines)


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
        if unchecked(one, one["definition"]) != one["definition"]
    ]
    listed += _newer(old, present) if present is not None else []
    return list(dict.fromkeys(listed))


def _newer(old: Definition, present: Definition) -> t.Iterator[str]:
    """The columns, constraints and indexes that were added or changed after the target."""
    then = {one["name"]: one for one in old["columns"]}
    for one in present["columns"]:
        if one["name"] not in then:
            yield f"column {quoted(one['name'])}, with its values"
        elif one != then[one["name"]]:
            yield f"the current definition of column {quoted(one['name'])}"
    known = {one["definition"].removesuffix(" NOT VALID") for one in old["constraints"]}
    for one in present["constraints"]:
        if not one["inherited"] and one["definition"].removesuffix(" NOT VALID") not in known:
            yield f"ALTER TABLE {old['text']} ADD CONSTRAINT {quoted(one['name'])} {one['definition']};"
    indexed = {(one["unique"], one["rest"]) for one in old["indexes"]}
    for one in present["indexes"]:
        if (one["unique"], one["rest"]) not in indexed:
            unique = "UNIQUE " if one["unique"] else ""
            yield f"CREATE {unique}INDEX {quoted(one['name'])} ON {old['text']} {one['rest']};"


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

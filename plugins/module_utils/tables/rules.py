# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether one table can be restored beside the current one, or refuse with the reason. Pure."""

from __future__ import annotations

import difflib
import re
import typing as t
from dataclasses import dataclass
from datetime import datetime

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.wal_records import COMMIT_TIME, RECORD

#: A table as ``facts.read`` returns it.
Definition = t.Mapping[str, t.Any]
#: One part of a table's name, as the user types it: plain, or in double quotes.
PART = re.compile(r'"((?:[^"]|"")+)"|([^".]+)')
EXAMPLE = 'shop.public.invoices. A name with a dot needs double quotes: shop.public."old.invoices"'
#: The comment of a restored table until its run has ended. The next run replaces such a table.
UNFINISHED = "fraiseql.resilience: this restore has not ended. The next restore of the table replaces it."
#: Parts of a definition that other roles can change. They are cleaned or left out, and refuse nothing.
OF_OTHERS = ("dependents", "objects", "used", "digest")
#: A terminal obeys control characters when it shows the printed SQL, or when the user pastes it.
CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029]")
#: Comments and expressions may have tabs and several lines.
CONTROL_IN_SQL = re.compile(r"(?![\t\n]|\r\n)[\x00-\x1f\x7f]")
#: What is not a table, by its ``relkind``, with the next step.
KINDS = {
    "v": ("a view", "restore the tables that the view reads"),
    "m": ("a materialized view", "restore the tables that the view reads, then refresh the view"),
    "f": ("a foreign table", "restore its rows on the server that stores them"),
    "S": ("a sequence", "restore the table that uses the sequence"),
}


@dataclass(frozen=True)
class Table:
    """The table to restore. The names are as PostgreSQL stores them, without quotes. An empty name means all."""

    database: str
    schema: str
    name: str

    def __str__(self) -> str:
        """The name as :meth:`parse` reads it."""
        return ".".join(
            identifier(part) if re.search(r'[".*]|^\s|\s$', part) else part or "*"
            for part in (self.database, self.schema, self.name)
        )

    @classmethod
    def parse(cls, text: str) -> Table:
        """Parse ``database.schema.table``, ``database.schema.*`` or ``database.*.*``. Letters keep their case.

        :raises InputError: a part is missing.
        """
        parts, at = [], 0
        while found := PART.match(text, at):
            parts.append(found[1].replace('""', '"') if found[1] else "" if found[2] == "*" else found[2])
            at = found.end() + 1
            if text[found.end() : at] != ".":
                break
        if len(parts) != 3 or at <= len(text) or not parts[0] or (parts[2] and not parts[1]):
            raise InputError("the table needs its database and schema", given=text or "nothing", possible=EXAMPLE)
        return cls(*parts)


def parse(names: t.Sequence[str]) -> list[Table]:
    """The tables to restore, without repetitions.

    :raises InputError: a name is incomplete, or the tables are in several databases.
    """
    tables = list(dict.fromkeys(Table.parse(name.strip()) for name in names))
    databases = sorted({table.database for table in tables})
    if len(databases) != 1:
        raise InputError(
            "all tables of one run must be in the same database",
            given=", ".join(databases) or "nothing",
            next_step="run this command once for each database",
        )
    return tables


def with_heirs(tables: t.Iterable[Table], links: t.Sequence[tuple[Table, Table]]) -> list[Table]:
    """The tables, and all that inherit from them. ``links``: each parent with a child."""
    found = dict.fromkeys(tables)
    while more := [child for parent, child in links if parent in found and child not in found]:
        found |= dict.fromkeys(more)
    return list(found)


def extracted(tables: t.Sequence[Table], definitions: t.Mapping[str, Definition]) -> dict[Table, Definition]:
    """The definitions of the tables, and of those that inherit from them."""
    known = {Table.parse(name): one for name, one in definitions.items()}
    heirs = [(table, Table(table.database, h["schema"], h["name"])) for table in known for h in known[table]["heirs"]]
    return {table: known[table] for table in with_heirs(tables, [link for link in heirs if link[1] in known])}


def similar(table: str, known: t.Sequence[str]) -> list[str]:
    """The known names that look like this one, best first."""
    return difflib.get_close_matches(table, known, n=5, cutoff=0.5)


def demand_printable(found: object, key: str = "") -> None:
    """Check a definition, or its part ``key``.

    :raises RefusedError: a control character would get into the printed SQL.
    """
    if key in OF_OTHERS:
        return
    if isinstance(found, dict):
        for name, value in found.items():
            demand_printable(value, name)
    elif isinstance(found, list):
        for value in found:
            demand_printable(value, key)
    elif isinstance(found, str) and (CONTROL if key in ("schema", "name", "text") else CONTROL_IN_SQL).search(found):
        raise RefusedError(
            "a name or a text in the table's definition has a control character, so its SQL is not safe to print",
            given=ascii(found),
            next_step="leave this table out, and read its rows with the playbook restore_copy",
        )


def demand_supported(table: Table, found: Definition) -> None:
    """Require a table whose rows are in the backups.

    :raises RefusedError: it, or one of its partitions, is something else.
    """
    demand_printable(found)
    for one in [found, *found["partitions"], *found["chunks"]]:
        name = table if one is found else one["text"]
        if one["kind"] not in ("r", "p"):
            kind, step = KINDS.get(one["kind"], ("something else", None))
            raise RefusedError(f"only tables can be restored, and {name} is {kind}", next_step=step)
        if one["persistence"] != "p":
            raise RefusedError(f"{name} is an unlogged table, so no backup contains its rows")
    if found["kind"] == "p" and not found["partitions"]:
        raise RefusedError(f"{table} has no rows to restore: it is a partitioned table without partitions")
    if not any(column["generated"] == "" for column in found["columns"] or []):
        raise RefusedError(f"{table} has no values to restore: it has no columns, or only generated columns")


def demand_uncompressed(table: Table, found: Definition, chunks: t.Iterable[t.Sequence[str]]) -> None:
    """Require a hypertable whose chunks hold their rows. ``chunks``: schema, name and status of all chunks.

    :raises RefusedError: only TimescaleDB's library can read some rows, and the temporary copy runs without it.
    """
    compressed = {(schema, name) for schema, name, status in chunks if int(status) & 1}
    if own := [one["text"] for one in found["chunks"] if (one["schema"], one["name"]) in compressed]:
        raise RefusedError(
            f"the rows of the hypertable {table} cannot be copied, because {len(own)} of its chunks were compressed",
            given=", ".join(own[:5]),
            next_step="restore the whole cluster, with the playbook restore",
        )


def demand_safe_owner(
    table: Table, owner: str, facts: t.Mapping[str, t.Any] | None, code: t.Sequence[str], *, known: bool = True
) -> None:
    """Require an owner with whose rights the rows can be loaded.

    :param facts: what the role may do (``facts.owner``).
    :param code: functions, operators, types and tables that a role without superuser rights can change.
    :param known: whether the primary or the user named the owner, and not only the host with the temporary copy.
    :raises RefusedError: the role is missing, may not create tables, or would run others' code.
    """
    if facts is None:
        raise RefusedError(
            f"role {owner} or schema {table.schema} does not exist in database {table.database}",
            next_step="create the missing role or schema, or choose another owner",
            next_variables={"resilience_table_owner": "<role>"},
        )
    # Otherwise, an attacker on that host could run SQL as a superuser of the primary.
    if facts["superuser"] and not known and not facts["resident"]:
        raise RefusedError(
            f"the temporary copy names the superuser {owner} as the owner of {table}. This may be wrong, because"
            f" {owner} owns no other table in schema {table.schema}",
            next_step=f"if {owner} really owned the table, name it in resilience_table_owner. Otherwise, name the"
            " real owner there",
            next_variables={"resilience_table_owner": owner},
        )
    if facts["superuser"] and code:
        raise RefusedError(
            f"the restore of {table} would run code with the rights of the superuser {owner}, and other roles can"
            " change this code",
            given=", ".join(code[:5]),
            next_step="choose an owner without superuser rights with -e resilience_table_owner=<role>",
            next_variables={"resilience_table_owner": "<role>"},
        )
    if facts["replacer"] is not None:
        raise RefusedError(
            f"the table cannot be restored with the rights of role {owner}. Role {facts['replacer']} owns schema"
            f" {table.schema}, and could add code to the new table that then runs with the rights of {owner}",
            next_step=f"restore the table with the rights of {facts['replacer']} (resilience_table_owner)",
            next_variables={"resilience_table_owner": facts["replacer"]},
        )
    if not facts["may_create"]:
        raise RefusedError(
            f"role {owner} may not create tables in schema {table.schema} of database {table.database}",
            next_step=f"grant CREATE on the schema to {owner}, or choose another owner",
            next_variables={"resilience_table_owner": "<role>"},
        )


def demand_existed(
    table: Table, time: str, present: t.Mapping[str, t.Any], listings: t.Sequence[t.Mapping[str, t.Any]], later: bool
) -> None:
    """Refuse a table that did not exist at the target, as far as this is known before the restore.

    :param present: ``exists`` now, and ``similar`` names.
    :param listings: the content manifests next to the target. They list the tables of their moment.
    :param later: whether the present table was created after the target.
    :raises InputError: nothing shows that the table existed.
    """
    relations = [one["databases"].get(table.database, {}).get("relations") for one in listings]
    names = {f"{table.schema}.{table.name}", f'{table.schema}."{table.name.replace(chr(34), chr(34) * 2)}'}
    names |= {f'"{table.schema}".{one.partition(".")[2]}' for one in names}
    # The manifests list partitions, but not the partitioned table. Its name is usually the start of their names.
    known = [relation.removesuffix('"') for one in relations for relation in one or {}]
    if any(one == name or one.startswith(f"{name}_") for one in known for name in names):
        return
    if later:
        what = f"{table} was created after {time}"
    elif not present["exists"] and listings and None not in relations:
        what = f"{table} does not exist, and did not exist when the backups around {time} were checked"
    else:
        return
    raise InputError(
        f"the table cannot be restored: {what}",
        possible=", ".join(present["similar"]) or None,
        next_step="correct the name or the time, or, if the table existed then, add -e resilience_table_existed=true",
        next_variables={"resilience_table_existed": True},
    )


def created_later(waldump: str, transaction: int, moment: float) -> bool:
    """Whether WAL from around ``moment`` shows that the transaction ended later. False if it does not tell.

    :param waldump: output of pg_waldump for the segment that contains the moment.
    """
    passed = False
    for record in filter(None, map(RECORD.match, waldump.splitlines())):
        if record["what"].startswith(("COMMIT", "ABORT")) and (time := COMMIT_TIME.search(record["rest"])):
            passed = passed or datetime.fromisoformat(time[0].replace(" UTC", "+00:00")).timestamp() > moment
            if passed and int(record["xid"]) == transaction:
                return True
        # All transactions from this number on began after this record.
        elif passed and (following := re.match(r" nextXid (\d+)", record["rest"])):
            return (transaction - int(following[1])) % 2**32 < 2**31
    return False


def parents_first(tables: t.Mapping[Table, Definition]) -> list[Table]:
    """The tables, each after its parents and after those that its foreign keys refer to, unless they form a circle."""
    named = {part["text"]: table for table, one in tables.items() for part in [one, *one["partitions"]]}
    needs: dict[Table, list[Table]] = {table: [] for table in tables}
    for table, one in tables.items():
        for text in [key["text"] for key in [*one["referenced_by"], *one["heirs"]]]:
            if text in named:
                needs[named[text]].append(table)
    found: list[Table] = []

    def visit(table: Table) -> None:
        if table in needs:
            for other in needs.pop(table):
                visit(other)
            found.append(table)

    for table in tables:
        visit(table)
    return found


def changed_code(then: t.Mapping[str, t.Any], now: t.Mapping[str, t.Any]) -> dict[str, str | None]:
    """The types and functions that are gone or have changed, with the SQL that they had. See ``object_facts.used``."""

    def same(old: t.Mapping[str, t.Any], new: t.Mapping[str, t.Any]) -> bool:
        if not old["labels"] or not new["labels"]:
            return bool(old["sql"] == new["sql"])
        # A new value of an enum changes no old one. After a rename, the old name may mean a new value.
        labels = new["labels"]
        return all(label in labels.values() and labels.get(oid, label) == label for oid, label in old["labels"].items())

    return {name: one["sql"] for name, one in then.items() if name not in now or not same(one, now[name])}


def not_loaded(table: Table, time: str, complaint: str, changed: t.Mapping[str, str | None]) -> UnknownError:
    """The error of a failed load. ``changed``: the result of :func:`changed_code`, which is the likely cause."""
    message = f"the rows of {table} could not be loaded: {complaint}"
    if not changed:
        return UnknownError(message, next_step="remove this cause, and run the same command again", next_variables={})
    told = "; ".join(f"{name} (then: {sql[:300]})" if sql else name for name, sql in changed.items())
    return UnknownError(
        CONTROL.sub(" ", f"{message}. Changed or dropped since {time}: {told}"),
        next_step="give these objects their old definitions, or read the old rows with the playbook restore_copy",
        next_playbook="restore_copy",
        next_variables={"resilience_copy_host": "<standby>", "resilience_restore_time": time},
    )


def same_table(old: Definition, present: Definition) -> bool:
    return (old["oid"], old["created_by"]) == (present["oid"], present["created_by"])


def not_comparable(present: Definition, owner: str) -> str:
    """Why the present table may not be readable with the rights of ``owner``. Empty if it is."""
    if present["owner_has_policies"]:
        return "row-level security hides rows from its owner"
    return f"it belongs to {present['owner']}, and not to {owner}" if present["owner"] != owner else ""

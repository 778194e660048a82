# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load restored rows beside each current table, with the rights of the table's owner.

Table, indexes and constraints appear in one transaction: a killed run leaves nothing behind.
"""

from __future__ import annotations

import json
import shutil
import typing as t
from dataclasses import dataclass, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner, leashed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import target_time
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    abandoned,
    creation_sql,
    facts,
    large_objects,
    logins,
    names_sql,
    object_facts,
    outcome,
    report_rules,
    rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition, Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

#: Whether the time is in the future, and whether later WAL is archived.
ARCHIVED = """SELECT json_build_array(to_timestamp({moment}) > now(),
  coalesce(last_archived_time > to_timestamp({moment}), false)) FROM pg_stat_archiver"""
#: Reads the SQL before the rows, their COPY, and the SQL after them from standard input. psql gets the rows on another
#: channel than its commands, so no row can become a command. It gets the COMMIT only if all rows were read.
LOAD = r"""
IFS= read -r -d '' begun; IFS= read -r -d '' copy; IFS= read -r -d '' ended
trap 'trap - TERM; kill 0' TERM
file=$(mktemp) && exec 3>"$file" && rm "$file" || exit
{ { ROWS; } && printf '%s' "$ended" >&3; } </dev/null | "$@" -f <(printf '%s' "$begun") -c "$copy" -f /dev/fd/3 &
wait $!
"""
#: Seconds to wait for the end of a killed run, which notices within a second.
PATIENCE_SECONDS = 10.0


@dataclass(frozen=True)
class Order:
    """The table to load. ``definition`` and ``through`` come from :mod:`extraction`.

    ``owner``: the owner of the restored table. None: the owner of the present table, or the one that it had.
    ``linked``: add the foreign keys to other tables now, and not when the tables are swapped.
    """

    table: Table
    time: str
    definition: Definition
    passphrase: str
    through: int = 1
    owner: str | None = None
    linked: bool = False
    timeout: float = 86400.0

    @property
    def objects(self) -> t.Mapping[str, int]:
        """The table's large objects: how many are ``stored``, their ``bytes``, and how many ``others`` own."""
        return self.definition.get("large_objects") or {"stored": 0, "bytes": 0, "others": 0}

    @property
    def pages(self) -> Order | None:
        """The table with the pages of the large objects, if there are any."""
        if not self.objects["stored"]:
            return None
        definition = large_objects.definition(self.table, self.definition)
        return replace(self, table=large_objects.table_of(self.table), definition=definition)


def planned(server: LocalServer, tables: t.Sequence[Table], moment: float, owner: str | None) -> dict[str, t.Any]:
    """Check the request on the primary, before anything is restored. Returns what is known of the present tables.

    :raises InputError: the database does not exist, or the time is in the future.
    :raises RefusedError: a table cannot be restored beside the present one, or another restore still loads its tables.
    """
    if server.value("SELECT pg_is_in_recovery()") != "f":
        raise RefusedError(
            "this member is a standby, and a table can only be loaded on the primary",
            next_step="run this task on the primary",
        )
    future, archived = json.loads(server.value(ARCHIVED.format(moment=moment)))
    if future:
        raise InputError("the moment to which the table shall be restored is in the future", given=target_time(moment))
    databases, database = facts.databases(server), tables[0].database
    if database not in databases:
        raise InputError("the cluster has no such database", given=database, possible=", ".join(databases))
    if missing := {table.schema for table in tables} - {"", *facts.schemas(server, database)}:
        raise InputError(
            f"database {database} has no such schema",
            given=", ".join(sorted(missing)),
            next_step="correct the name. If the schema was dropped, create it again, or use the playbook restore_copy",
        )
    # The next step removes rows that no other run needs.
    with operation_lock.alone("tables", "restore_table", wait=PATIENCE_SECONDS):
        known = facts.tables(server, database)
        expanded = facts.expanded(server, tables)
        found = {table: _present(server, table, owner) for table in expanded}
    left_out = list(object_facts.left_out(server, tables, expanded))
    return {
        "database": database,
        "archived": archived,
        # Only the temporary copy knows which tables a * stood for.
        "tables": {str(table): _known(table, found.get(table), known) for table in tables},
        "numbers": facts.numbers(server, tables),
        "left_out": left_out,
        "plan": report_rules.plan(filter(None, found.values()), owner, left_out),
    }


def _present(server: LocalServer, table: Table, owner: str | None) -> Definition | None:
    """The present table, if a table can be restored beside it."""
    present = facts.read(server, table.database, table.schema, table.name)
    if present is not None:
        rules.demand_supported(table, present)
        _safe_owner(server, table, owner, present, present)
    if present is None or any(column["object"] for column in present["columns"]):
        _demand_free_names(server, large_objects.table_of(table), None)
    _demand_free_names(server, table, present)
    return present


def _known(table: Table, present: Definition | None, known: t.Sequence[str]) -> dict[str, t.Any]:
    """What the extraction needs to know of the present table. ``known``: all tables of its database."""
    if present is not None:
        return {"exists": True, "oid": present["oid"], "created_by": present["created_by"], "similar": []}
    similar = rules.similar(f"{table.schema}.{table.name}", known) if table.name else []
    return {"exists": False, "oid": None, "created_by": None, "similar": similar}


def _safe_owner(
    server: LocalServer, table: Table, chosen: str | None, old: Definition, present: Definition | None
) -> tuple[str, t.Mapping[str, t.Any]]:
    """The role that loads the table, and what it may do.

    :raises RefusedError: it cannot load the table, or would run code of a role with fewer rights.
    """
    owner = chosen or (present or old)["owner"]
    rights = facts.owner(server, table.database, table.schema, owner)
    foreign = []
    if rights is not None and rights["superuser"]:
        names = [name for one in (old, present) if one for name in [*one["code"], *one["called"]]]
        now = object_facts.used(server, table.database, names)
        # Another role could create what is missing.
        foreign = [name for name in dict.fromkeys([*names, *now]) if name not in now or now[name]["foreign"]]
        if present and present["owner"] not in object_facts.related(server, table.database, owner, [])["superusers"]:
            foreign.append(f"table {present['text']}")
    rules.demand_safe_owner(table, owner, rights, foreign, known=chosen is not None or present is not None)
    return owner, rights or {}


def _demand_free_names(server: LocalServer, table: Table, definition: Definition | None) -> Definition | None:
    """The table with the new name that an unfinished run has left.

    :param definition: the table to restore, if it is known. Its partitions get new names, too.
    :raises RefusedError: a name belongs to something else.
    """
    left = facts.read(server, table.database, table.schema, names_sql.beside(table.name))
    taken = comment = None
    if left is not None and left["comment"] != rules.UNFINISHED:
        taken, comment = left["text"], left["comment"]
    if taken is None and definition is not None and definition["partitions"]:
        own = {(one["schema"], one["name"]) for one in left["partitions"]} if left is not None else set()
        known = set(facts.tables(server, table.database)) - {f"{schema}.{name}" for schema, name in own}
        names = {f"{one['schema']}.{names_sql.beside(one['name'])}": one for one in definition["partitions"]}
        taken = next((names_sql.restored_path(one) for name, one in names.items() if name in known), None)
    if taken is not None:
        raise RefusedError(
            f"{taken} exists already in database {table.database}, and the restored table needs this name",
            given=f"the comment of {taken} is '{comment}'" if comment else None,
            next_step=f"rename {taken}, or remove it with DROP TABLE {taken} if its rows are not needed. Then run this"
            " command again",
            next_variables={},
        )
    return left


def load(
    orders: t.Sequence[Order], member: t.Mapping[str, t.Any], client: Client, *, run: Runner, dry: bool = False
) -> tuple[dict[Table, dict[str, t.Any]], dict[Table, str]]:
    """Create each table with its rows, and compare it. Returns the results, and why other tables were not restored.

    All tables are checked before the first one is loaded. A table that fails later does not stop the others.

    :param dry: only check whether this is possible.
    :raises RefusedError: a table cannot be created beside the present one, or the disk is too small.
    :raises UnknownError: no table could be loaded.
    """
    server, named = LocalServer.of(member, run), {order.table: order for order in orders}
    ordered = [named[table] for table in rules.parents_first({one.table: one.definition for one in orders})]
    found, errors = {}, {}
    with operation_lock.alone("tables", "restore_table", wait=PATIENCE_SECONDS), abandoned.watched(lambda: None):
        checked = [_checked(server, order) for order in ordered]
        _demand_room(member, sum(one.bytes for one in checked))
        together = [one.definition["text"] for one in ordered]
        for one in [] if dry else checked:
            try:
                found[one.order.table] = _load(server, client, one, together)
            except ResilienceError as error:
                errors[one.order.table] = error
                together.remove(one.order.definition["text"])
    if errors and not found:
        first = next(iter(errors.values()))
        first.changed = any(error.changed for error in errors.values())
        raise first
    return found, {
        table: f"{error.message}. Next: {error.next_step or 'run it again'}." for table, error in errors.items()
    }


class _Checked(t.NamedTuple):
    """An order that can be loaded. ``wanted``: its pages and its table, each with what an unfinished run has left."""

    order: Order
    owner: str
    published: bool
    wanted: list[tuple[Order, Definition | None]]
    dropped: bool

    @property
    def bytes(self) -> int:
        """The table and its WAL. PostgreSQL copies a published table once more."""
        return (3 if self.published else 2) * int(self.order.definition["bytes"] + self.order.objects["bytes"])


def _checked(server: LocalServer, order: Order) -> _Checked:
    present, _renamed = outcome.current(server, order.table, order.definition)
    rules.demand_printable([order.definition, present])
    owner, rights = _safe_owner(server, order.table, order.owner, order.definition, present)
    wanted = [(one, _demand_free_names(server, one.table, one.definition)) for one in (order.pages, order) if one]
    return _Checked(order, owner, rights["published"], wanted, present is None)


def _load(server: LocalServer, client: Client, checked: _Checked, together: t.Sequence[str]) -> dict[str, t.Any]:
    order, table, old = checked.order, checked.order.table, checked.order.definition
    # The swap of a dropped table also needs the functions of its triggers and policies.
    then = {**(old["used"]["called"] if checked.dropped else {}), **old["used"]["code"]}
    changed = rules.changed_code(then, object_facts.used(server, table.database, list(then)))
    settings = logins.settings(server, table, checked.owner).safe
    made: list[Definition] = []
    try:
        for one, left in checked.wanted:
            touched = True
            done = _piped(server, client, checked, one, settings, replaces=left is not None)
            restored = facts.read(server, table.database, table.schema, names_sql.beside(one.table.name))
            # After a failed load, the table of the unfinished run is still there, with the rows of another time.
            if restored is None or (left is not None and restored["created_by"] == left["created_by"]):
                touched = bool(made)
                raise rules.not_loaded(table, order.time, done.stderr.strip()[-500:], changed)
            made.append(restored)
        pages = made[0]["text"] if order.pages else None
        found = outcome.of(outcome.Loaded(server, table, old, made[-1], pages, together, order.timeout))
    except ResilienceError as error:
        error.changed = touched
        raise
    failed = creation_sql.failed(old, done.stderr, linked=order.linked)
    parts = [*creation_sql.parts(old), *creation_sql.references(old, linked=order.linked)]
    sql = [one.sql for one in parts if one.name in failed]
    if others := order.objects["others"]:
        failed["large objects"] = (
            f"{others} of them did not belong to {old['owner']}. To read them, use the playbook restore_copy"
        )
    return {"missing_parts": failed, "missing_sql": sql, "changed_code": changed, **found}


def _piped(
    server: LocalServer,
    client: Client,
    checked: _Checked,
    order: Order,
    settings: t.Mapping[str, str],
    *,
    replaces: bool,
) -> Completed:
    """Run the load of one table: SQL, the rows from the repository, SQL."""
    table, stored = order.definition, StoredRows(client, order.through, order.passphrase)
    scripts = [
        creation_sql.begun(table, checked.owner, settings, published=checked.published, replaces=replaces),
        creation_sql.rows_in(table),
        creation_sql.ended(table, published=checked.published, linked=order.linked),
    ]
    program = LOAD.replace("ROWS", stored.reading(order.table), 1)
    with logins.of(server, checked.owner) as login:
        return leashed(server.run)(
            ["bash", "--norc", "-o", "pipefail", "-c", program, "load", *login.server.psql(order.table.database)],
            timeout=order.timeout,
            user=server.os_user,
            env={**stored.env, "PGPASSWORD": login.password},
            stdin="".join(f"{one}\0" for one in scripts),
            check=False,
        )


def keep(server: LocalServer, table: Table, time: str, *, dry: bool = False) -> bool:
    """Mark the restored table as complete, so that the next run keeps it. Returns whether this changed the mark."""
    restored = facts.read(server, table.database, table.schema, names_sql.beside(table.name))
    if restored is None:
        raise InputError(
            f"the restored copy of {table} does not exist", given=names_sql.beside(table.name),
            next_step="restore the table first, with state=extracted and state=loaded",
        )  # fmt: skip
    if restored["comment"] != rules.UNFINISHED:
        return False
    if dry:
        return True
    pages = large_objects.table_of(table)
    if facts.read(server, pages.database, pages.schema, names_sql.beside(pages.name)) is not None:
        keep(server, pages, time)
    comment = f"{table.schema}.{table.name} as it was at {time}, restored by fraiseql.resilience"
    with (
        operation_lock.alone("tables", "restore_table", wait=PATIENCE_SECONDS),
        logins.of(server, restored["owner"]) as login,
    ):
        login.ask(table.database, f"COMMENT ON TABLE {restored['text']} IS {literal(comment)};")
    return True


def _demand_room(member: t.Mapping[str, t.Any], size: int) -> None:
    """Refuse to fill the primary's disk."""
    free, needed = shutil.disk_usage(member["data_dir"]).free, size + scratch.ROOM_BYTES
    if free < needed:
        raise RefusedError(
            f"the disk of {member['name']} has no room for the restored table",
            given=f"{free // 2**20} MB free",
            possible=f"{needed // 2**20} MB or more",
            next_step=f"enlarge the disk of {member['data_dir']}, or delete files on it that do not belong to"
            " PostgreSQL",
        )

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Load restored rows beside each current table, with the rights of the table's owner, and compare both tables.

A temporary role is a member of the owner only. So code that the owner hid in the table cannot gain rights, even if it
resets the role. Table, indexes and constraints appear in one transaction: a killed run leaves nothing behind.
"""

from __future__ import annotations

import contextlib
import json
import re
import secrets
import shlex
import shutil
import typing as t
from dataclasses import dataclass, replace
from datetime import datetime, timedelta, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import QUIET
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import (
    IN_ENGLISH,
    identifier,
    literal,
    verifier,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner, leashed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import target_time
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    abandoned,
    comparison_sql,
    creation_sql,
    facts,
    large_objects,
    names_sql,
    rules,
    swap_sql,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Definition, Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

#: The temporary role. Its password is valid only long enough to log in.
ROLE = "resilience_restorer"
LOGIN_SECONDS = 120
#: Removes the role, also the one of a killed run. PostgreSQL keeps a role that owns something in another database. Such
#: a role gets another name, because its sessions and functions must not get the rights of the next table's owner.
NO_ROLE = rf"""
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{ROLE}';
SELECT format('REVOKE %I FROM {ROLE}', pg_get_userbyid(roleid)) FROM pg_auth_members
 WHERE member = to_regrole('{ROLE}') \gexec
ALTER ROLE {ROLE} NOLOGIN PASSWORD NULL;
DROP OWNED BY {ROLE};
DROP ROLE {ROLE};
SELECT format('ALTER ROLE {ROLE} RENAME TO %I', '{ROLE}_' || oid) FROM pg_roles WHERE rolname = '{ROLE}' \gexec
"""
#: Whether the time is in the future, and whether later WAL is archived.
ARCHIVED = """SELECT json_build_array(to_timestamp({moment}) > now(),
  coalesce(last_archived_time > to_timestamp({moment}), false)) FROM pg_stat_archiver"""
#: Reads the SQL before and after the rows from standard input. Without the last line of COPY, nothing is committed.
LOAD = r"""
IFS= read -r -d '' begun; IFS= read -r -d '' ended
trap 'trap - TERM; kill 0' TERM
{ printf '%s' "$begun"; { ROWS; } && printf '\\.\n%s' "$ended"; } </dev/null | PSQL &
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
        found = {str(table): _present(server, table, owner, known) for table in facts.expanded(server, tables)}
    # Only the temporary copy knows which tables a * stood for.
    unknown = {"exists": False, "created_by": None, "similar": ()}
    asked = {str(table): found.get(str(table), unknown) for table in tables}
    return {"database": database, "archived": archived, "tables": asked, "numbers": facts.numbers(server, tables)}


def _present(server: LocalServer, table: Table, owner: str | None, known: t.Sequence[str]) -> dict[str, t.Any]:
    """What is known of the present table. ``known``: all tables of its database."""
    present = facts.read(server, table.database, table.schema, table.name)
    if present is not None:
        rules.demand_supported(table, present)
        role = owner or present["owner"]
        rights = facts.owner(server, table.database, table.schema, role)
        rules.demand_safe_owner(table, role, rights, present["code"])
    if present is None or any(column["object"] for column in present["columns"]):
        _demand_free_names(server, large_objects.table_of(table), None)
    _demand_free_names(server, table, present)
    return {
        "exists": present is not None,
        "created_by": None if present is None else present["created_by"],
        "similar": rules.similar(f"{table.schema}.{table.name}", known) if present is None else [],
    }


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
) -> dict[str, dict[str, t.Any]]:
    """Create each table with its rows, and compare it with the present one. Returns the results by table.

    :param dry: only check whether this is possible.

    :raises RefusedError: a table cannot be created beside the present one, or the disk is too small.
    :raises UnknownError: the rows could not be loaded. The transaction was rolled back.
    """
    with operation_lock.alone("tables", "restore_table", wait=PATIENCE_SECONDS), abandoned.watched(lambda: None):
        return {str(order.table): _load(order, member, client, run=run, dry=dry) for order in orders}


def _load(order: Order, member: t.Mapping[str, t.Any], client: Client, *, run: Runner, dry: bool) -> dict[str, t.Any]:
    server, table, old = LocalServer.of(member, run), order.table, order.definition
    present = facts.read(server, table.database, table.schema, table.name)
    owner = order.owner or (present or old)["owner"]
    rights = facts.owner(server, table.database, table.schema, owner)
    known = order.owner is not None or present is not None
    rules.demand_safe_owner(table, owner, rights, old["code"], known=known)
    wanted = [(one, _demand_free_names(server, one.table, one.definition)) for one in (order.pages, order) if one]
    published = rights is not None and rights["published"]
    # The table and its WAL. PostgreSQL copies a published table once more.
    _demand_room(member, (3 if published else 2) * (old["bytes"] + order.objects["bytes"]))
    if dry:
        return {}
    trusted = rights is not None and not rights["superuser"]
    # Functions of the table look up names as the application does, but not where others could hide a function.
    safe = rights["schemas"] if rights is not None and trusted else []
    schemas = [one for one in dict.fromkeys([owner, table.schema, "public"]) if one in safe]
    for one, left in wanted:
        begun = creation_sql.begun(
            one.definition, owner, schemas=schemas, published=published, replaces=left is not None
        )
        ended = creation_sql.ended(one.definition, published=published, linked=order.linked)
        restored, complaints = _created(one, server, owner, client, f"{begun}\0{ended}\0", left)
    # Clients may have changed the present table during the load.
    present = facts.read(server, table.database, table.schema, table.name)
    rules.demand_printable([old, restored, present])
    failed = creation_sql.failed(old, complaints, linked=order.linked)
    if others := order.objects["others"]:
        failed["large objects"] = (
            f"{others} of them did not belong to {old['owner']}. To read them, use the playbook restore_copy"
        )
    return {"missing_parts": failed, **_answer(order, server, owner, restored, present, trusted=trusted)}


def _created(
    order: Order, server: LocalServer, owner: str, client: Client, script: str, left: Definition | None
) -> tuple[Definition, str]:
    """Run the load. Returns the new table, and psql's complaints. ``left``: the table of an unfinished run."""
    table = order.table
    with _login(server, owner) as login:
        done = login.pipe(order, client, script)
    restored = facts.read(server, table.database, table.schema, names_sql.beside(table.name))
    # After a failed load, the table of the unfinished run is still there, with the rows of another time.
    if restored is None or (left is not None and restored["created_by"] == left["created_by"]):
        raise UnknownError(f"the rows of {table} could not be loaded: {done.stderr.strip()[-500:]}")
    return restored, done.stderr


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
        _login(server, restored["owner"]) as login,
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


# The owner's rights --------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class _Login:
    """A login that has the rights of one role, and no others."""

    server: LocalServer
    owner: str
    password: str

    def ask(self, database: str, script: str, *, timeout: float = 60.0) -> str:
        """Run SQL as the owner. Returns its output.

        :raises UnknownError: a statement failed.
        """
        text = f"\\set ON_ERROR_STOP on\nSET ROLE {identifier(self.owner)};\n{script}"
        done = self.server.script(database, text, timeout=timeout, env={"PGPASSWORD": self.password})
        if done.rc != 0:
            found = re.search(r"(?:ERROR|FATAL): +(.*)", done.stderr)
            reason = found[1] if found else done.stderr.strip()[-500:]
            raise UnknownError(f"PostgreSQL refused SQL that this module ran as role {self.owner}: {reason}")
        return done.stdout

    def pipe(self, order: Order, client: Client, script: str) -> Completed:
        """Run the load: SQL, the rows from the repository, SQL."""
        stored = StoredRows(client, order.through, order.passphrase)
        psql = shlex.join([*self.server.psql(order.table.database), "-f", "-"])
        program = LOAD.replace("PSQL", psql, 1).replace("ROWS", stored.reading(order.table), 1)
        return leashed(self.server.run)(
            ["bash", "-o", "pipefail", "-c", program],
            timeout=order.timeout,
            user=self.server.os_user,
            env={**stored.env, "PGPASSWORD": self.password},
            stdin=script,
            check=False,
        )


@contextlib.contextmanager
def _login(server: LocalServer, owner: str) -> t.Iterator[_Login]:
    password = secrets.token_urlsafe(24)
    until = datetime.now(timezone.utc) + timedelta(seconds=LOGIN_SECONDS)
    made = f"""{QUIET}{NO_ROLE}
\\set ON_ERROR_STOP on
CREATE ROLE {ROLE};
ALTER ROLE {ROLE} {IN_ENGLISH};
ALTER ROLE {ROLE} LOGIN NOSUPERUSER PASSWORD {literal(verifier(password))} VALID UNTIL '{until:%Y-%m-%d %H:%M:%S}+00';
GRANT {identifier(owner)} TO {ROLE};
"""
    done = server.script("postgres", made, timeout=60)
    if done.rc != 0:
        raise UnknownError(
            f"could not create the temporary role {ROLE} with the rights of {owner}: {done.stderr.strip()[-500:]}"
        )
    try:
        yield _Login(replace(server, login=ROLE), owner, password)
    finally:
        with contextlib.suppress(CommandError):
            server.script("postgres", NO_ROLE, timeout=60)


# Compare -------------------------------------------------------------------------------------------------------------


def _answer(
    order: Order, server: LocalServer, owner: str, restored: Definition, present: Definition | None, *, trusted: bool
) -> dict[str, t.Any]:
    own = [restored["text"]]
    comparison, why = None, "the table does not exist any more"
    if present is not None:
        guard = comparison_sql.guarded(own, [present["text"]], trusted=trusted)
        if present["owner"] == restored["owner"]:
            guard = comparison_sql.guarded([*own, present["text"]], [], trusted=trusted)
        comparison, why = _counted(order, server, owner, guard + comparison_sql.compared(restored, present))
    broken = {}
    for one in order.definition["constraints"]:
        if one["type"] == "f" and not one["self"]:
            guard = comparison_sql.guarded(own, [one["references"]], trusted=trusted)
            found, reason = None, "a foreign key with PERIOD is not checked"
            if not one.get("period"):
                found, reason = _counted(order, server, owner, guard + comparison_sql.broken(restored, one))
            broken[one["name"]] = found or {"rows": None, "reason": reason}
    blocked = swap_sql.blocking(order.definition, present)
    merge = {} if present is None else comparison_sql.merged(restored, present)
    pages = names_sql.restored_path(order.pages.definition) if order.pages else None
    written = [large_objects.WRITTEN.format(pages=pages)] if pages else []
    if pages:
        merge["bring large objects back"] = "\n".join(["BEGIN;", *written, "COMMIT;"])
    return {
        "restored": restored["text"],
        "comparison": comparison,
        "not_compared": why,
        "changed_columns": [] if present is None else comparison_sql.left_out(restored, present),
        "broken_references": broken,
        "blocks_swap": blocked,
        "large_objects": pages,
        "merge": merge,
        "swap": None if blocked else swap_sql.swapped(order.definition, restored, present, written),
        "not_kept": [] if blocked else swap_sql.not_kept(order.definition, restored, present),
    }


def _counted(order: Order, server: LocalServer, owner: str, query: str) -> tuple[dict[str, t.Any] | None, str]:
    """The answer of a query, or None and the reason. Each query may last longer than a password is valid."""
    script = f"BEGIN READ ONLY;\n{query};\n"
    with _login(server, owner) as login:
        try:
            return json.loads(login.ask(order.table.database, script, timeout=order.timeout)), ""
        except UnknownError as error:
            return None, error.message

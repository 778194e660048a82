# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a temporary copy of the cluster, and store the rows of some tables in the repository for the primary."""

from __future__ import annotations

import contextlib
import json
import re
import shutil
import tempfile
import time
import typing as t
from dataclasses import dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_store, scratch, scratch_server
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner, leashed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts, window_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    abandoned,
    comparison_sql,
    creation_sql,
    facts,
    large_objects,
    names_sql,
    object_facts,
    points,
    rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

#: Seconds to wait for the end of a killed run, which notices within a second.
PATIENCE_SECONDS = 10.0
#: A role of the copy that can read one table. To plan a SELECT, PostgreSQL calls the owner's functions in indexes and
#: statistics, so the copy forgets these. Functions in a partition key remain.
COUNTER = r"""\set ON_ERROR_STOP on
SET session_replication_role = replica;
CREATE ROLE {role} LOGIN;
GRANT CONNECT ON DATABASE {database} TO {role};
GRANT USAGE ON SCHEMA {schema} TO {role};
GRANT SELECT ON {table} TO {role};
UPDATE pg_class SET relrowsecurity = false, relhasindex = false WHERE oid IN ({parts});
DELETE FROM pg_statistic_ext WHERE stxrelid IN ({parts});
"""


@dataclass(frozen=True)
class Order:
    """The tables of one database, the moment, and where both are found, as module recovery_window_info answers.

    ``tables``: with what the primary knows about each one, as :func:`loading.planned` returns it.
    ``through``: the repository that carries the rows to the primary.
    ``existed``: the user says that the tables existed then. ``announced``: what the plan has named as left out.
    """

    tables: t.Mapping[Table, t.Mapping[str, t.Any]]
    time: str
    stanza: str
    repo: int
    set: str
    timeline: int
    passphrase: str
    through: int = 1
    existed: bool = False
    timeout: float = 86400.0
    announced: t.Sequence[str] = ()

    @property
    def database(self) -> str:
        return next(iter(self.tables)).database


def extract(order: Order, place: scratch.Place, *, run: Runner, dry: bool = False) -> dict[str, t.Any]:
    """Restore the copy and store the rows. Returns the definition of each table.

    :param dry: only check the order, and return what would be restored.
    :raises InputError: a table did not exist at that time.
    :raises RefusedError: there is not enough disk space, another copy runs, or a table cannot be restored alone.
    """
    deadline = Deadline(order.timeout)
    client = points.client_of(place, order.stanza, run)
    request = _request(order, client, place)
    room = scratch.demand_room(place, request)
    if dry:
        return {"label": request.backup.label, "room": room}
    begin = time.monotonic()
    stored = StoredRows(client, order.through, order.passphrase)
    left = stored.of_other_runs()
    stored.remove_later()
    with copied(request, place, client, deadline) as (server, seconds):
        # Rows of a killed run. They stay until now, because a run that has just left this host may still load them.
        stored.remove_files(left)
        definitions = {table: _definition(order, table, server) for table in _tables(order, server)}
        left_out = object_facts.left_out(server.sql, list(order.tables), list(definitions))
        large_objects.demand_own_names(definitions)
        storing = replace(stored, client=replace(client, run=leashed(run)))
        for table, definition in definitions.items():
            _store(order, table, server, definition, storing, deadline)
            definition["large_objects"] = _store_objects(order, table, server, definition, storing, deadline)
        # This comes last, because it changes the catalogs of the copy.
        for table, definition in definitions.items():
            definition["digest"] = _digest(server.sql, table, definition, deadline)
    return {
        "label": request.backup.label,
        "room": room,
        "definitions": {str(table): definition for table, definition in definitions.items()},
        "left_out": {name: sql for name, sql in left_out.items() if name not in order.announced},
        "seconds": {**seconds, "total": round(time.monotonic() - begin, 1)},
    }


@contextlib.contextmanager
def copied(
    request: scratch.Request, place: scratch.Place, client: Client, deadline: Deadline
) -> t.Iterator[tuple[scratch_server.Server, dict[str, float]]]:
    """Run a temporary copy during the block. Yields its server, and the seconds for ``restore`` and ``replay``."""
    with (
        _alone(place),
        abandoned.watched(lambda: scratch.clean(place.root)),
        scratch.made(place, client.stanza, request.backup.repo, run=client.run) as one,
    ):
        restored = one.restore(request, timeout=deadline.left())
        begin = time.monotonic()
        with scratch_server.started(one, {}, workers=0) as server:
            server.await_answer(timeout=deadline.left())
            Accounts(server.sql, timeout=60, check_mode=False).reader()
            yield server, {"restore": round(restored, 1), "replay": round(time.monotonic() - begin, 1)}


@contextlib.contextmanager
def _alone(place: scratch.Place) -> t.Iterator[None]:
    with contextlib.ExitStack() as held:
        try:
            held.enter_context(scratch.alone(place, timeout=PATIENCE_SECONDS))
        except UnknownError as error:
            raise RefusedError(
                f"another temporary copy of the cluster runs in {place.root}",
                next_step="wait until that restore or verification has ended, then run this command again",
                next_variables={},
            ) from error
        yield


# Before the restore --------------------------------------------------------------------------------------------------


def _request(order: Order, client: Client, place: scratch.Place) -> scratch.Request:
    """What to restore, with the tables' database only.

    :raises InputError: a table did not exist at that time, as far as this is known now.
    """
    point = points.Point(order.time, order.repo, order.set, order.timeline)
    request, name = points.request(point, client, order.database)
    moment = window_rules.parse_time(order.time)
    named = {table: present for table, present in order.tables.items() if table.name}
    if named and not order.existed:
        dump = _dump(order, client, place, name)
        listings = _listings(order, client, moment)
        for table, present in named.items():
            created_by = present["created_by"]
            later = created_by is not None and rules.created_later(dump, created_by, moment)
            rules.demand_existed(table, order.time, present, listings, later)
    return request


def _dump(order: Order, client: Client, place: scratch.Place, name: str | None) -> str:
    """The output of pg_waldump for the archived WAL segment ``name``. Empty if it cannot be read."""
    archive = client.info(order.repo).archive(order.repo)
    if name is None or archive is None or all(one["created_by"] is None for one in order.tables.values()):
        return ""
    folder = f"archive/{client.stanza}/{archive.name}/{name[:16]}"
    with tempfile.TemporaryDirectory(prefix="resilience-wal-") as directory, contextlib.suppress(CommandError):
        for file in client.files(order.repo, folder, recurse=False):
            if file.startswith(f"{name}-"):
                archive_facts.fetch(client, order.repo, f"{folder}/{file}", Path(directory) / name)
                return archive_facts.dump(client.run, Path(directory) / name, place.bin_dir, client.timeout)
    return ""


def _listings(order: Order, client: Client, moment: float) -> list[dict[str, t.Any]]:
    """The content manifests before and after the moment. Empty if they cannot be read."""
    try:
        names = content_store.listed(client, order.repo)
        before = [one for one in names if one.taken.timestamp() <= moment][-1:]
        after = [one for one in names if one.taken.timestamp() > moment][:1]
        return [content_store.get(client, order.repo, one.text) for one in before + after] if before else []
    except ResilienceError:
        return []


# In the copy ---------------------------------------------------------------------------------------------------------


def _tables(order: Order, server: scratch_server.Server) -> list[Table]:
    """The tables to restore, with those that a ``*`` stood for at that time."""
    databases = facts.databases(server.sql)
    if order.database not in databases:
        raise InputError(f"database {order.database} did not exist at {order.time}", possible=", ".join(databases))
    found = facts.expanded(server.sql, [_as_named_then(server.sql, *one) for one in order.tables.items()])
    if not found:
        raise InputError(f"{', '.join(map(str, order.tables))} had no tables at {order.time}")
    return found


def _as_named_then(server: LocalServer, table: Table, present: t.Mapping[str, t.Any]) -> Table:
    """The name itself, if a table had it then. Otherwise, the name that the present table had."""
    if not present["exists"] or facts.read(server, table.database, table.schema, table.name) is not None:
        return table
    return facts.named(server, table.database, present) or table


def _definition(order: Order, table: Table, server: scratch_server.Server) -> dict[str, t.Any]:
    """The table as it was. Nothing of the cluster has changed if it is refused here."""
    found = facts.read(server.sql, table.database, table.schema, table.name)
    if found is None:
        known = facts.tables(server.sql, table.database)
        raise InputError(
            f"{table} did not exist at {order.time}",
            possible=", ".join(rules.similar(f"{table.schema}.{table.name}", known)) or None,
            next_step="correct the name or the time",
        )
    rules.demand_supported(table, found)
    return {**found, **_around(server.sql, table, found, order.timeout)}


def _around(server: LocalServer, table: Table, found: rules.Definition, timeout: float) -> dict[str, t.Any]:
    """What only the copy still knows: objects that needed the table, code that it needed, and its chunks' layout."""
    dimensions = []
    if found["hypertable"]:
        chunks = facts.timescale(server, table.database, "chunk (schema_name, table_name, status)")
        rules.demand_uncompressed(table, found, chunks)
        rows = facts.timescale(
            server, table.database, "dimension (hypertable_id, column_name, interval_length, num_slices)"
        )
        dimensions = [row[1:] for row in rows if row[0] == found["hypertable"]]
    return {
        "objects": object_facts.objects(server, table.database, found, timeout),
        "used": {kind: object_facts.used(server, table.database, found[kind]) for kind in ("code", "called")},
        "dimensions": dimensions,
    }


def _digest(server: LocalServer, table: Table, found: rules.Definition, deadline: Deadline) -> tuple[t.Any, str]:
    """Read the rows a second time, by their table's name as a client does. Returns their digest, or None and why."""
    role, database, schema = f"resilience_counter_{found['oid']}", identifier(table.database), identifier(table.schema)
    parts = ", ".join(f"{literal(one['text'])}::regclass" for one in [found, *found["partitions"], *found["chunks"]])
    made = COUNTER.format(role=role, database=database, schema=schema, table=found["text"], parts=parts)
    done = server.script(table.database, made, timeout=deadline.left())
    if done.rc == 0:
        query = f"\\set VERBOSITY terse\n{comparison_sql.digest(found, names_sql.alone(found))};"
        done = replace(server, login=role).script(table.database, query, timeout=deadline.left())
    return (json.loads(done.stdout), "") if done.stdout.strip() else (None, done.stderr.strip()[-500:])


def _store(
    order: Order,
    table: Table,
    server: scratch_server.Server,
    definition: t.Mapping[str, t.Any],
    stored: StoredRows,
    deadline: Deadline,
) -> None:
    """Stream the table's rows into the repository."""
    _demand_room(order, table, server.scratch.place, definition["bytes"])
    _stream(table, server, [f"--command={one}" for one in creation_sql.rows_out(definition)], stored, deadline)


def _store_objects(
    order: Order,
    table: Table,
    server: scratch_server.Server,
    definition: rules.Definition,
    stored: StoredRows,
    deadline: Deadline,
) -> dict[str, int]:
    """Stream the table's large objects into the repository. Returns how many are ``stored``, and their ``bytes``."""
    found = large_objects.referred(server.sql, table.database, definition, deadline.left())
    if oids := found.pop("oids"):
        _demand_room(order, table, server.scratch.place, found["bytes"])
        # The list may be too long for a command line.
        script = server.scratch.folder / "large_objects.sql"
        script.write_text(large_objects.PAGES.format(oids=oids), encoding="utf-8")
        _stream(large_objects.table_of(table), server, [f"--file={script}"], stored, deadline)
    return {"stored": len(oids), **found}


def _stream(
    table: Table,
    server: scratch_server.Server,
    options: t.Sequence[str],
    stored: StoredRows,
    deadline: Deadline,
) -> None:
    """Store what psql prints with these options as the rows of the table."""
    psql = [*server.sql.reader().psql(table.database), "-v", "ON_ERROR_STOP=1", *options]
    stored.store(table, psql, server.scratch.folder, deadline.left())


def _demand_room(order: Order, table: Table, place: scratch.Place, size: int) -> None:
    """Refuse to fill the repository's disk, because it could then take no more WAL."""
    text = Path(place.configuration).read_text(encoding="utf-8")
    local = re.search(rf"^repo{order.through}-path=(.+)$", text, re.MULTILINE)
    if (
        local is None
        or re.search(rf"^repo{order.through}-(host|type)=", text, re.MULTILINE)
        or not Path(local[1]).is_dir()
    ):
        return
    free = shutil.disk_usage(local[1]).free
    if free < size + scratch.ROOM_BYTES:
        raise RefusedError(
            f"repository {order.through} has no room for the rows of {table}",
            given=f"{free // 2**20} MB free",
            possible=f"{(size + scratch.ROOM_BYTES) // 2**20} MB or more",
            next_step=f"enlarge the disk of {local[1]}, or delete files on it that do not belong to pgBackRest",
        )

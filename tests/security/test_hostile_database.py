# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Code of a hostile database's owner never runs with more rights than the owner, in any operation that reads the
database.
"""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import hostile_database as hostile
import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    content_manifest,
    content_store,
    scratch,
    scratch_server,
    verification,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.content_facts import Limits
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.verified_copy import Order
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import diverged
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import extraction, loading
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
#: Rows that are written last. Only one member has them.
WRITTEN = """
INSERT INTO plain VALUES (4, 'lost');
INSERT INTO column_cast VALUES (4, 'sad', '{well}');
INSERT INTO index_expression VALUES (4, 'lost');
ALTER TABLE policy NO FORCE ROW LEVEL SECURITY;
INSERT INTO policy VALUES (4, 'lost');
ALTER TABLE policy FORCE ROW LEVEL SECURITY;
"""

#: A foreign key cannot be checked if the other table may run code of its owner.
REFUSED = (
    "PostgreSQL refused SQL that this module ran as role postgres: public.referred may call functions of another role"
)


class Hostile(t.NamedTuple):
    """A cluster with one hostile database, and its WAL position before :data:`WRITTEN`."""

    cluster: real.Cluster
    fork_lsn: str

    @property
    def member(self) -> dict[str, t.Any]:
        cluster = self.cluster
        return {
            "name": "one", "stanza": real.STANZA, "bin_dir": str(cluster.bin), "data_dir": str(cluster.folder / "data"),
            "config_dir": str(cluster.folder / "etc"), "socket_dir": str(cluster.folder), "port": cluster.port,
            "os_user": "postgres",
        }  # fmt: skip

    def log(self) -> str:
        return (self.cluster.folder / "data.log").read_text(encoding="utf-8", errors="replace")

    def demand_nothing_gained(self) -> None:
        assert hostile.sprung(self.log()) == set()
        assert hostile.gained(self.cluster.ask) == []


@pytest.fixture(scope="module")
def trapped() -> t.Iterator[Hostile]:
    with real.real_cluster() as cluster:
        hostile.set_traps(cluster.ask)
        # Check that the traps work: a superuser must spring one.
        cluster.ask("postgres", hostile.DATABASE, "SELECT count(*) FROM public.index_expression;")
        log = cluster.folder / "data.log"
        assert hostile.sprung(log.read_text(errors="replace")) == {("index expression", "postgres")}
        assert hostile.gained(cluster.ask) == ["superuser"]
        cluster.sql(f"ALTER ROLE {hostile.OWNER} NOSUPERUSER")
        log.write_text("")

        fork_lsn = cluster.sql("SELECT pg_current_wal_insert_lsn()")
        cluster.ask(hostile.OWNER, hostile.DATABASE, "SET search_path = public;" + WRITTEN)
        hostile.set_obstacles(cluster.ask)
        (cluster.folder / "etc").mkdir()
        for name in ("postgresql.conf", "pg_hba.conf", "pg_ident.conf"):
            (cluster.folder / "etc" / name).write_text("")
        found = Hostile(cluster, fork_lsn)
        accounts.Accounts(LocalServer.of(found.member, command.run), timeout=60, check_mode=False).reader()
        yield found


@pytest.mark.attack
def test_manifest_and_verification_read_all_tables_and_spring_no_trap(
    trapped: Hostile, monkeypatch: pytest.MonkeyPatch
) -> None:
    cluster = trapped.cluster
    cluster.backup(1, "full")
    manifest = content_manifest.take(trapped.member, Limits(), run=command.run)
    trapped.demand_nothing_gained()
    assert manifest["unseen"] == {}
    relations = manifest["databases"][hostile.DATABASE]["relations"]
    assert {name: relations[name]["rows"] for name in hostile.TABLES} == {
        name: hostile.ROWS + WRITTEN.count(f"INTO {name.removeprefix('public.')} ") for name in hostile.TABLES
    }
    assert hostile.ODD_DATABASE in manifest["databases"]

    client = Client(command.run, real.STANZA, "postgres", options=(f"--config={cluster.conf}",))
    content_store.put(client, 1, manifest)
    cluster.archive()
    logs: list[str] = []
    stop = scratch_server.Server.stop
    monkeypatch.setattr(scratch_server.Server, "stop", lambda server: (logs.append(server.log), stop(server)))
    root = cluster.folder / "scratch"
    cluster.as_owner("mkdir", "-m", "0700", str(root))
    restore_wal = real.TOP / "roles/pgbackrest/files/restore_wal.py"
    place = scratch.Place(str(cluster.bin), "postgres", root, str(cluster.conf), str(restore_wal), cluster.folder)
    answer = verification.verify(Order(real.STANZA, level="full"), place, run=command.run)
    [log] = logs
    assert hostile.sprung(log) == set()
    # This repository has no catalogue of backups.
    wrong = [check for check in answer["checks"] if check["verdict"] != "passed" and "catalogue" not in check["name"]]
    assert wrong == []


@pytest.mark.attack
def test_diverged_rows_are_read_with_their_owners_rights_at_most(trapped: Hostile) -> None:
    wal = sorted(Path(trapped.member["data_dir"], "pg_wal").glob("0*"))
    written = diverged.told(trapped.member, trapped.fork_lsn, wal, 16 * 2**20, run=command.run).written
    rows, _tables = diverged.rows_in(LocalServer.of(trapped.member, command.run), written)
    found = {row["table"]: row["row"] for row in map(json.loads, rows) if row["database"] == hostile.DATABASE}
    assert found == {
        "plain": {"n": 4, "text": "lost"},
        "column_cast": {"n": 4, "mood": "sad", "moods": "{well}"},
        "index_expression": {"n": 4, "text": "lost"},
        "policy": {"n": 4, "text": "lost"},
    }
    assert hostile.sprung(trapped.log()) <= {("index expression", diverged.OWNER)}
    assert hostile.gained(trapped.cluster.ask) == []


@pytest.mark.attack
def test_no_timeout_of_the_owner_ends_a_long_copy(trapped: Hostile) -> None:
    cluster, database = trapped.cluster, hostile.DATABASE
    # PostgreSQL has transaction_timeout since version 17. The owner has set statement_timeout already.
    known = cluster.sql("SELECT count(*) FROM pg_settings WHERE name = 'transaction_timeout'") == "1"
    if known:
        cluster.sql(f"ALTER DATABASE {database} SET transaction_timeout = 20")
    reader = LocalServer.of(trapped.member, command.run).reader()
    done = reader.script(database, "BEGIN; SELECT pg_sleep(0.1); SELECT 'done'; COMMIT;", timeout=60)
    if known:
        cluster.sql(f"ALTER DATABASE {database} RESET transaction_timeout")
    assert (done.stdout.strip(), done.stderr) == ("done", "")


@pytest.mark.attack
def test_a_grant_in_a_hostile_database_springs_no_trap(trapped: Hostile) -> None:
    server = LocalServer.of(trapped.member, command.run)
    function = "pg_create_restore_point(text)"
    assert accounts.Accounts(server, timeout=60, check_mode=False).execute(
        hostile.OWNER, hostile.DATABASE, [function]
    ) == [function]
    assert ("function has_function_privilege", "postgres") not in hostile.sprung(trapped.log())
    assert hostile.gained(trapped.cluster.ask) == []


@pytest.mark.attack
def test_restored_tables_are_loaded_with_their_owners_rights_at_most(trapped: Hostile) -> None:
    cluster, tables = trapped.cluster, [name.split(".", 1) for name in hostile.TABLES]
    # Other tests of this cluster let the owner's code run as a role without rights.
    (cluster.folder / "data.log").write_text("")
    # A superuser's own table refers to a table of the hostile owner.
    cluster.ask(
        hostile.OWNER,
        hostile.DATABASE,
        "CREATE TABLE public.referred (n int PRIMARY KEY);"
        " CREATE INDEX ON public.referred ((n + trap.immutable('referred table')));"
        " INSERT INTO public.referred VALUES (1);",
    )
    official = (
        "CREATE SCHEMA official;"
        " CREATE TABLE official.official (n int PRIMARY KEY REFERENCES public.referred); TABLE official.official;"
    )
    done = LocalServer.of(trapped.member, command.run).script(hostile.DATABASE, official, timeout=60)
    assert done.stderr == ""
    tables.append(["official", "official"])

    label = cluster.backup(1, "full")
    target = cluster.sql("SELECT pg_current_wal_insert_lsn()")
    cluster.sql("SELECT pg_create_restore_point('later')")
    cluster.archive()
    root = cluster.folder / "scratch"
    cluster.as_owner("mkdir", "-p", "-m", "0700", str(root))
    restore_wal = real.TOP / "roles/pgbackrest/files/restore_wal.py"
    place = scratch.Place(str(cluster.bin), "postgres", root, str(cluster.conf), str(restore_wal), cluster.folder)
    client = Client(command.run, real.STANZA, "postgres", options=(f"--config={cluster.conf}",))
    [backup] = [one for one in client.info(1).backups if one.label == label]
    unread, loaded = {}, {}
    with scratch.alone(place, timeout=10), scratch.made(place, real.STANZA, 1, run=command.run) as one:
        one.restore(scratch.Request(backup, lsn_number(target), 1, databases=(hostile.DATABASE,)), timeout=120)
        with scratch_server.started(one, {}, workers=0) as server:
            server.await_answer(timeout=120)
            accounts.Accounts(server.sql, timeout=60, check_mode=False).reader()
            for schema, name in tables:
                names = (part[1:-1].replace('""', '"') if part.startswith('"') else part for part in (schema, name))
                table = Table(hostile.DATABASE, *names)
                order = extraction.Order({table: {}}, "then", real.STANZA, 1, label, 1, "secret")
                if not f"{schema}{name}".isprintable():
                    with pytest.raises(RefusedError, match="control character"):
                        extraction._definition(order, table, server)
                    continue
                definition = extraction._definition(order, table, server)
                stored = StoredRows(client, 1, order.passphrase)
                extraction._store(order, table, server, definition, stored, Deadline(60))
                definition["digest"] = extraction._digest(server.sql, table, definition, Deadline(60))
                loaded[f"{schema}.{name}"] = loading.Order(table, "then", definition, order.passphrase)
            assert hostile.sprung(server.log) == set()
    trapped.demand_nothing_gained()
    for text, order in loaded.items():
        [found] = loading.load([order], trapped.member, client, run=command.run)[0].values()
        assert found["copied"]["verdict"] == "passed", found["copied"]
        if (found["comparison"] or {}).get("rows_now") != (found["comparison"] or {}).get("rows_then"):
            unread[text] = found["comparison"]
        if found["not_compared"]:
            unread[text] = found["not_compared"]
        if text == "official.official":
            assert found["broken_references"] == {
                "official_n_fkey": {
                    "rows": None,
                    "reason": REFUSED,
                }
            }
    trapped.demand_nothing_gained()
    assert set(unread) == {"public.policy"}, "its policy also hides rows from the owner"

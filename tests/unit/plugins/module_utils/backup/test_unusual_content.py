# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real clusters with thousands of tables, a huge row, an invalid database, or a locale that another host lacks."""

from __future__ import annotations

import os
import shutil
import typing as t
from types import SimpleNamespace

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    content_facts,
    content_manifest,
    content_rules,
    scratch,
    verification_rules,
    verified_copy,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import diverged
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]

LOCALE = "xx_XX.utf8"


@pytest.fixture
def cluster() -> t.Iterator[real.Cluster]:
    """A server with a small lock table, and a locale that only this server finds."""
    with real.real_cluster() as cluster:
        shutil.copytree("/usr/lib/locale/C.utf8", cluster.folder / LOCALE)
        small = "--options=-c max_locks_per_transaction=10 -c max_connections=10 -c autovacuum=off"
        env = {**os.environ, "LOCPATH": str(cluster.folder)}
        cluster.control("data", "restart", f"--log={cluster.folder}/data.log", small, env=env)
        Accounts(LocalServer.of(member(cluster), command.run), timeout=60, check_mode=False).reader()
        cluster.sql("CREATE TABLE plain AS SELECT 1 AS n")
        yield cluster


def member(cluster: real.Cluster) -> dict[str, t.Any]:
    return {
        "name": "one", "stanza": real.STANZA, "bin_dir": str(cluster.bin), "socket_dir": str(cluster.folder),
        "port": cluster.port, "os_user": real.become_user(), "config_dir": str(cluster.folder / "state"),
    }  # fmt: skip


def content(cluster: real.Cluster) -> dict[str, t.Any]:
    return content_facts._whole(LocalServer.of(member(cluster), command.run), content_facts.Limits()).as_dict()


def verified(cluster: real.Cluster) -> dict[str, Check]:
    """Take a backup and a manifest, and verify them. Returns the checks that did not pass."""
    files = {"postgresql.conf": f"lc_time = '{LOCALE}'\n", "pg_hba.conf": "", "pg_ident.conf": ""}
    for name, text in files.items():
        cluster.write(cluster.folder / "state" / name, text)
    cluster.backup(1, "full")
    manifest = content_manifest.take(member(cluster), content_facts.Limits(), run=command.run)
    cluster.sql("DROP TABLE plain")
    cluster.archive()
    user, found = real.become_user(), verified_copy.Findings()
    [backup] = Client(command.run, real.STANZA, user, options=(f"--config={cluster.conf}",)).info(1).backups_of(1)
    restore_wal = shutil.copy(real.TOP / "roles/pgbackrest/files/restore_wal.py", cluster.folder)
    place = scratch.Place(str(cluster.bin), user, cluster.folder / "spool", str(cluster.conf), restore_wal)
    aim = verified_copy.Aim(scratch.Request(backup, lsn_number(manifest["lsn"]), 1), manifest)
    verified_copy.restore(verified_copy.Order(real.STANZA), place, aim, found, command.run, Deadline(180))
    return {check.name.split(":")[0]: check for check in reversed(found.checks) if check.verdict is not Verdict.PASSED}


def test_the_sequences_of_a_primarys_files_equal_those_that_wal_has_logged(cluster: real.Cluster) -> None:
    kinds = ("", "INCREMENT -3", "CACHE 5", "MAXVALUE 20", "MAXVALUE 5 CYCLE")
    for number, kind in enumerate(kinds):
        name = f'"s %s {number}"'
        cluster.sql(f"CREATE SEQUENCE {name} {kind}; SELECT nextval('{name}') FROM generate_series(1, 7)")
    reading, objects = content_facts.of_copy(LocalServer.of(member(cluster), command.run), content_facts.Limits())
    files = {**reading.end().as_dict(), "cluster": objects}
    # Crash recovery replays WAL as a standby does.
    cluster.control("data", "restart", "--mode=immediate", f"--log={cluster.folder}/data.log")
    replayed = {**content(cluster), "how": "standby"}
    was, now = (side["databases"]["postgres"]["sequences"] for side in (files, replayed))
    assert sum(was[name] != now[name] for name in was) == len(kinds)
    [check] = [one for one in content_rules.compare(replayed, files) if one.name == "content: sequences"]
    assert check.verdict is Verdict.PASSED, check.reason


def test_more_tables_and_sequences_than_the_lock_table_holds_are_read(cluster: real.Cluster) -> None:
    each = "SELECT format('{}', n) FROM generate_series(1, 2500) AS n \\gexec\n"
    cluster.ask("postgres", "postgres", each.format("CREATE TABLE t%1$s (); CREATE SEQUENCE s%1$s"))
    with pytest.raises(AssertionError, match="out of shared memory"):
        cluster.ask("postgres", "postgres", "BEGIN;" + each.format("LOCK t%s IN ACCESS SHARE MODE"))
    reading, _objects = content_facts.of_copy(LocalServer.of(member(cluster), command.run), content_facts.Limits())
    found = reading.end().as_dict()
    assert found["unseen"] == {}
    assert sum(name.startswith("public.t") for name in found["databases"]["postgres"]["relations"]) == 2500
    assert len(found["databases"]["postgres"]["sequences"]) == 2500
    assert len(found["databases"]["postgres"]["unused"]) == 2500


def test_a_table_with_a_row_of_more_than_1_gb_as_text_is_counted(cluster: real.Cluster) -> None:
    cluster.sql("CREATE TABLE huge (content varbit COMPRESSION lz4, n int); INSERT INTO huge VALUES ('1', 1)")
    before = content(cluster)
    # Bits need an eighth of their text's size, so this test needs little memory.
    cluster.sql(f"UPDATE huge SET content = (SELECT {' || '.join('b' * 13)} FROM CAST(0 AS bit(83886080)) AS b)")
    found = content(cluster)
    assert found["unseen"] == {}
    counted = [line for line in content_rules.not_tested(found) if "counted" in line]
    assert counted == ["content of postgres: public.huge, only its rows are counted"]
    assert {check.verdict for check in content_rules.compare(found, found)} == {Verdict.PASSED}
    assert content_rules.compare(before, found)[0].verdict is Verdict.FAILED, "such a row only in the copy is damage"


def test_a_count_does_not_hide_another_error() -> None:
    found = content_facts.Content()
    said = '{"wanted": ["t"]}\n{"relations": {"t": {"rows": 1, "hash": null, "oversized": true}}}'
    errors = "ERROR:  missing chunk number 0\nERROR:  out of memory"
    content_facts._take_in(found, "app", command.Completed(("psql",), 0, said, errors, 1.0))
    assert list(found.unseen) == ["app: t"]


def test_an_invalid_database_is_named_and_left_out(cluster: real.Cluster) -> None:
    cluster.sql("CREATE DATABASE old")
    cluster.sql("UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'old'")
    found = content(cluster)
    assert found["unseen"] == {}
    assert "content of old, which an interrupted DROP DATABASE left invalid" in content_rules.not_tested(found)
    oid = int(cluster.sql("SELECT oid FROM pg_database WHERE datname = 'old'"))
    written: t.Any = SimpleNamespace(by_relation=lambda: {(oid, 20000): {"INSERT": 1}})
    assert diverged.rows_in(LocalServer.of(member(cluster), command.run), written) == ([], {})


@pytest.mark.parametrize(
    ("statement", "unknown"),
    [
        (f"UPDATE pg_database SET datctype = '{LOCALE}'", {"recovery"}),
        (f"CREATE DATABASE shop TEMPLATE template0 LOCALE '{LOCALE}'", {"content", "structure", "configuration"}),
        pytest.param(
            f"CREATE COLLATION own (locale = '{LOCALE}'); CREATE TABLE words (word text COLLATE own PRIMARY KEY);"
            " INSERT INTO words VALUES ('a'), ('b')",
            {"structure", "configuration"},
            marks=pytest.mark.acceptance,
        ),
    ],
    ids=["cluster", "database", "column"],
)
def test_a_missing_locale_is_named_and_fails_no_backup(
    cluster: real.Cluster, statement: str, unknown: set[str]
) -> None:
    cluster.sql(statement)
    found = verified(cluster)
    assert set(found) == unknown, found
    for check in found.values():
        assert check.verdict is Verdict.UNKNOWN
        assert f"lacks the locale {LOCALE}" in check.reason


def test_a_missing_locale_does_not_hide_damage() -> None:
    text = 'btree index "a":\n    ERROR:  could not create locale "xx"\nheap table "b", block 0:\n    xmin 9 is invalid'
    assert verification_rules.structure(2, text, thorough=False).verdict is Verdict.FAILED


def test_a_column_whose_name_is_no_utf8_is_hashed(cluster: real.Cluster) -> None:
    cluster.sql("CREATE DATABASE old TEMPLATE template0 ENCODING SQL_ASCII LOCALE 'C'")
    latin1 = r"DO $$BEGIN EXECUTE format('CREATE TABLE public.menu AS SELECT 1 AS %I', E'caf\xe9'); END$$"
    assert LocalServer.of(member(cluster), command.run).script("old", latin1, timeout=60).stderr == ""
    assert content(cluster)["databases"]["old"]["relations"]["public.menu"]["hash"]

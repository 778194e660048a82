# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the content of real servers: a standby while clients write, the primary, and a damaged restored copy."""

from __future__ import annotations

import contextlib
import json
import os
import re
import subprocess
import sys
import time
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import (
    content_facts,
    content_manifest,
    content_sql,
    content_store,
    scratch,
    scratch_server,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_rules as judge
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

if t.TYPE_CHECKING:
    from conftest import Member, Protected

STATE = "SELECT pg_get_wal_replay_pause_state()"


def server_of(member: Member) -> LocalServer:
    return LocalServer.of(member.descriptor(), command.run)


@pytest.fixture(scope="module")
def manifest(protected: Protected) -> dict[str, t.Any]:
    place = protected.place(protected.folder)
    client = Client(command.run, "orders", options=(f"--config={place.configuration}",))
    return content_store.get(client, 1, protected.manifest)


@pytest.fixture(scope="module")
def copy(protected: Protected, manifest: dict[str, t.Any]) -> t.Iterator[LocalServer]:
    """A running copy at the manifest's LSN. Each test damages its own part of it."""
    place = protected.place(protected.folder)
    with scratch.alone(place, timeout=1), scratch.made(place, "orders", 1, run=command.run) as one:
        backup = one.client.info(1).backups_of(1)[0]
        one.restore(scratch.Request(backup, lsn_number(protected.lsn), 1), timeout=60)
        with scratch_server.started(one, manifest["cluster"]["settings"], workers=2) as server:
            server.await_answer(timeout=60)
            # One test drops a tablespace, which a copy normally cannot do.
            (one.folder / scratch.TABLESPACE_LINKS).chmod(0o700)
            yield server.sql


def compared(copy: LocalServer, manifest: dict[str, t.Any]) -> dict[str, tuple[str, str]]:
    reading, cluster = content_facts.of_copy(copy, content_facts.Limits(sessions=2))
    now = reading.end()
    now.cluster = cluster
    return {check.name: (check.verdict.value, check.reason) for check in judge.compare(manifest, now.as_dict())}


# A restored copy -----------------------------------------------------------------------------------------------------


def test_a_copy_equals_its_manifest_although_clients_wrote_meanwhile(
    copy: LocalServer, manifest: dict[str, t.Any]
) -> None:
    found = compared(copy, manifest)
    assert {name: one for name, one in found.items() if one[0] != "passed"} == {}
    assert manifest["databases"]["postgres"]["relations"]["public.busy"]["rows"] > 20
    assert manifest["how"] == "standby"


#: The damage, the check that must find it, and its reason.
SPOILED = {
    "a row's last digit": (
        "UPDATE item SET weight = 3.0000000000000004 WHERE id = 21",
        ("content: tables", "public.item has the same number of rows, but with different content"),
    ),
    "one of two equal rows": (
        'DELETE FROM "Odd name; --" WHERE ctid = (SELECT max(ctid) FROM "Odd name; --")',
        ("content: tables", 'public."Odd name; --" has 2 rows and had 3'),
    ),
    "a table": ("DROP TABLE nothing", ("content: tables", "public.nothing is missing")),
    "a table too many": ("CREATE TABLE added (n int)", ("content: tables", "public.added is new")),
    "a sequence": ("SELECT setval('busy_n_seq', 2)", ("content: sequences", "public.busy_n_seq is at 2 and was at")),
    "a large object": (
        "SELECT lo_unlink(4711)",
        ("content: large objects", "pg_largeobject_metadata has 0 rows and had 1"),
    ),
    "an extension": ("DROP EXTENSION hstore CASCADE", ("content: extensions", "postgres: hstore is missing")),
    "an extension's version": (
        "UPDATE pg_extension SET extversion = '0.9' WHERE extname = 'plpgsql'",
        ("content: extensions", "postgres: plpgsql is 0.9 and was 1.0"),
    ),
    "a role": ("DROP ROLE staff", ("content: roles", "staff is missing; membership staff > clerk is missing")),
    "a role's right": ("ALTER ROLE clerk NOCREATEDB", ("content: roles", "clerk is ")),
    "a password": ("ALTER ROLE clerk PASSWORD 'chalk'", ("content: roles", "the passwords of roles differ")),
    "a tablespace": ("DROP TABLE far; DROP TABLESPACE roomy", ("content: tablespaces", "roomy is missing")),
    "a database": ("CREATE DATABASE more", ("content: databases", "more is new")),
    "a function": (
        "CREATE FUNCTION one() RETURNS int LANGUAGE sql AS 'SELECT 1'",
        ("content: catalogs", r"pg_catalog\.pg_proc has \d+ rows"),
    ),
    "an index": ("DROP INDEX item_weight_idx", ("content: indexes and constraints", "indexes is ")),
    "a setting": ("ALTER DATABASE postgres RESET datestyle", ("content: catalogs", r"pg_catalog\.pg_db_role_setting")),
}


@pytest.mark.sabotage
@pytest.mark.parametrize("spoiled", SPOILED)
def test_missing_content_is_found_by_name(
    copy: LocalServer, manifest: dict[str, t.Any], spoiled: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(judge, "NAMES", 100_000)
    statement, (name, reason) = SPOILED[spoiled]
    done = copy.script("postgres", f"SET search_path = public;\n{statement}", timeout=30)
    assert "ERROR" not in done.stderr, done.stderr
    verdict, said = compared(copy, manifest)[name]
    assert verdict == "failed"
    assert re.search(reason, said) or reason in said, said


def test_a_database_that_cannot_be_listed_is_unknown() -> None:
    """An empty list would mean that nothing is missing."""
    found = content_facts.Content()
    done = command.Completed(("psql",), 0, '{"sequences": null}\n', "ERROR:  lock timeout", 1.0)
    content_facts._take_in(found, "app", done)
    assert (found.databases, found.unseen) == ({}, {"app": "ERROR:  lock timeout"})


# A standby -----------------------------------------------------------------------------------------------------------


@pytest.mark.sabotage
def test_a_manifest_of_another_lsn_differs_from_the_copy(protected: Protected, manifest: dict[str, t.Any]) -> None:
    """This proves that the comparison above can fail."""
    with protected.written_to():
        time.sleep(0.3)
    _lsn, later = content_facts.of_standby(server_of(protected.standby), content_facts.Limits())
    found = {check.name: check for check in judge.compare(manifest, later.as_dict())}
    assert found["content: tables"].verdict.value == "failed"
    assert "public.busy" in found["content: tables"].reason
    assert protected.standby.sql(STATE) == "not paused"


PAUSE = """
import json, sys, time
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
with content_facts._paused(LocalServer.of(json.loads(sys.argv[1]), command.run), "resilience-content-test", 2.0):
    print("paused", flush=True)
    time.sleep(60)
"""


@contextlib.contextmanager
def as_oneself() -> t.Iterator[None]:
    """The copy above runs as PostgreSQL's user, and this process acts as that user.

    It needs its own user to start programs.
    """
    acting = os.geteuid()
    os.seteuid(os.getuid())
    yield
    os.seteuid(acting)


def test_replay_resumes_if_the_process_that_paused_it_is_killed(protected: Protected) -> None:
    argv = [sys.executable, "-c", PAUSE, json.dumps(protected.standby.descriptor())]
    with as_oneself():
        taker = subprocess.Popen(argv, stdout=subprocess.PIPE, text=True, start_new_session=True)
    assert taker.stdout is not None and taker.stdout.readline() == "paused\n"
    assert protected.standby.sql(STATE) == "paused"
    taker.kill()
    taker.wait()
    end = time.monotonic() + 10
    while protected.standby.sql(STATE) != "not paused":
        assert time.monotonic() < end
        time.sleep(0.1)


def test_a_pause_by_another_process_is_not_ended(protected: Protected) -> None:
    protected.standby.sql("SELECT pg_wal_replay_pause()")
    try:
        with pytest.raises(RefusedError, match="while its WAL replay is paused"):
            content_facts.of_standby(server_of(protected.standby), content_facts.Limits())
        assert protected.standby.sql(STATE) != "not paused"
    finally:
        protected.standby.sql("SELECT pg_wal_replay_resume()")


def test_no_manifest_is_taken_if_replay_resumes_too_early(
    protected: Protected, monkeypatch: pytest.MonkeyPatch
) -> None:
    begin = content_facts.Reading.begin

    def interfered(reading: content_facts.Reading, databases: t.Sequence[str]) -> None:
        begin(reading, databases)
        protected.standby.sql("SELECT pg_wal_replay_resume()")

    monkeypatch.setattr(content_facts.Reading, "begin", interfered)
    with pytest.raises(UnknownError, match="replay on this standby resumed too early"):
        content_facts.of_standby(server_of(protected.standby), content_facts.Limits())
    assert protected.standby.sql("SELECT count(*) FROM pg_stat_activity WHERE application_name ~ 'content'") == "0"


def test_a_synchronous_standby_is_paused_only_briefly(protected: Protected, monkeypatch: pytest.MonkeyPatch) -> None:
    asked: list[float] = []
    pause = content_sql.pause
    monkeypatch.setattr(content_sql, "pause", lambda token, seconds: asked.append(seconds) or pause(token, seconds))
    server = server_of(protected.standby)
    content_facts.of_standby(server, content_facts.Limits(hold=30.0))
    protected.primary.sql("CREATE ROLE careful")
    protected.primary.sql("ALTER ROLE careful SET synchronous_commit = remote_apply")
    lsn = protected.primary.sql("SELECT pg_current_wal_lsn()")
    content_manifest._await(server, lsn, 10)
    content_facts.of_standby(server, content_facts.Limits(hold=30.0))
    assert asked == [30.0, content_facts.WAITED_FOR_SECONDS]


def test_a_query_that_a_replay_conflict_cancelled_is_repeated_during_a_pause(monkeypatch: pytest.MonkeyPatch) -> None:
    held: list[float] = []

    def of_standby(_server: LocalServer, limits: content_facts.Limits) -> tuple[str, content_facts.Content]:
        held.append(limits.hold)
        reason = "reading was cancelled by a conflict with recovery"
        return "0/1", content_facts.Content(unseen={} if limits.hold else {"app: public.t": reason})

    monkeypatch.setattr(content_facts, "of_standby", of_standby)
    lsn, found = content_manifest._of_standby(LocalServer("", "", 0, "", command.run), content_facts.Limits())
    assert (lsn, found.unseen, held) == ("0/1", {}, [0.0, content_manifest.HOLD_SECONDS])


# A primary -----------------------------------------------------------------------------------------------------------


def test_content_that_changed_on_a_primary_is_unknown(protected: Protected) -> None:
    with protected.written_to():
        _lsn, found = content_facts.of_primary(server_of(protected.primary), content_facts.Limits())
    assert "postgres: public.busy" in found.unseen
    assert "public.busy" not in found.databases["postgres"]["relations"]
    assert found.databases["postgres"]["relations"]["public.item"]["rows"] == 4000
    checks = {check.name: check for check in judge.compare(found.as_dict(), found.as_dict())}
    assert checks["content: tables"].verdict.value == "passed"
    assert checks["content: the manifest saw everything"].verdict.value == "unknown"


#: By table: what happens to it after the snapshot.
MIGRATIONS = {
    "widened": "ALTER TABLE widened ADD more int DEFAULT 7",
    "narrowed": "ALTER TABLE narrowed DROP b",
    "refilled": "ALTER TABLE refilled DROP b, ADD b int",
    "swapped": "ALTER TABLE swapped RENAME TO earlier; CREATE TABLE swapped AS SELECT 3 AS a, 4 AS b",
    "emptied": "TRUNCATE emptied",
}


def test_a_migration_during_the_reading_gives_no_wrong_hash(
    protected: Protected, monkeypatch: pytest.MonkeyPatch
) -> None:
    server, migrated = server_of(protected.primary), protected.folder / "migrated"
    protected.primary.sql("; ".join(f"CREATE TABLE {name} AS SELECT 1 AS a, 2 AS b" for name in MIGRATIONS))
    before = content_facts._whole(server, content_facts.Limits()).databases["postgres"]["relations"]
    monkeypatch.setattr(content_sql, "PIPE", f"\\! until [ -e {migrated} ]; do sleep 0.1; done\n{content_sql.PIPE}")
    reading = content_facts.Reading(server, content_facts.Limits(timeout=120))
    reading.begin(["postgres"])
    protected.primary.sql("; ".join(MIGRATIONS.values()))
    migrated.touch()
    found = reading.end()
    protected.primary.sql(f"DROP TABLE earlier, {', '.join(MIGRATIONS)}")
    assert found.databases["postgres"]["relations"]["public.widened"]["hash"] == before["public.widened"]["hash"]
    assert found.unseen.keys() == {f"postgres: public.{name}" for name in MIGRATIONS.keys() - {"widened"}}
    assert content_facts.was_disturbed(found)


def test_maintenance_does_not_change_the_hash_of_a_catalog(protected: Protected) -> None:
    """Autovacuum updates some columns in place, so older snapshots see the new values."""

    def hashes() -> dict[str, str]:
        relations = content_facts._whole(server_of(protected.primary), content_facts.Limits()).databases["postgres"][
            "relations"
        ]
        return {name: relations[f"pg_catalog.{name}"]["hash"] for name in ("pg_class", "pg_database")}

    before, state = hashes(), "SELECT sum(relfrozenxid::text::int), sum(reltuples) FROM pg_class"
    was = protected.primary.sql(state)
    protected.primary.sql("VACUUM (FREEZE, ANALYZE)")
    assert protected.primary.sql(state) != was
    assert hashes() == before


def test_objects_that_existed_only_between_both_readings_are_unknown() -> None:
    facts = {"rows": 0, "hash": "0", "bytes": 0, "written": 7}
    kinds: dict[str, t.Any] = {"sequences": {}, "extensions": {}, "large_objects": {}, "counts": {}}
    before = content_facts.Content({}, {"app": {"relations": {"public.queue": facts}, **kinds}})
    after = content_facts.Content({}, {"app": {"relations": {"public.queue": {**facts, "written": 9}}, **kinds}})
    assert list(content_facts.unmoved(before, after).unseen) == ["app: public.queue"]


def test_the_copy_of_a_busy_primary_has_at_least_the_first_state() -> None:
    """A restore point is between both readings."""

    def read(last: int, *tables: str, more: t.Iterable[str] = ()) -> content_facts.Content:
        one = {
            "relations": {name: {"rows": 1} for name in tables},
            "sequences": {"public.up": {"last": last, "step": 1}},
            "extensions": {}, "large_objects": {}, "counts": {},
        }  # fmt: skip
        return content_facts.Content({}, dict.fromkeys(["app", *more], one), {})

    found = content_facts.unmoved(
        read(10, "public.a", "public.gone"), read(500, "public.a", "public.new", more=["created"])
    )
    assert found.databases["app"]["sequences"]["public.up"]["last"] == 10
    assert list(found.databases["app"]["relations"]) == ["public.a"]
    assert set(found.unseen) == {"created", "app: public.gone", "app: public.new"}


def test_settings_of_a_database_do_not_change_a_hash(protected: Protected) -> None:
    server = server_of(protected.primary)
    settings = [
        "extra_float_digits = -10",
        "bytea_output = 'escape'",
        "intervalstyle = 'iso_8601'",
        "timezone = 'Asia/Tokyo'",
    ]

    def hashed() -> t.Any:
        reading, _cluster = content_facts.of_copy(server, content_facts.Limits())
        return reading.end().databases["postgres"]["relations"]["public.item"]["hash"]

    before = hashed()
    for setting in settings:
        protected.primary.sql(f"ALTER DATABASE postgres SET {setting}")
    assert hashed() == before
    for setting in settings:
        protected.primary.sql(f"ALTER DATABASE postgres RESET {setting.split()[0]}")


def test_hashing_stops_at_a_size_limit_and_starts_with_small_tables(protected: Protected) -> None:
    reading, _cluster = content_facts.of_copy(server_of(protected.primary), content_facts.Limits(bytes=100_000))
    relations = reading.end().databases["postgres"]["relations"]
    assert relations["public.item"]["hash"] is None
    assert relations["public.item"]["rows"] == 4000
    hashed = [facts["bytes"] for facts in relations.values() if facts["hash"] is not None]
    assert 0 < sum(hashed) <= 100_000
    assert max(hashed) <= min(facts["bytes"] for facts in relations.values() if facts["hash"] is None)

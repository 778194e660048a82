# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The owner of a database gains no rights when an operator restores a table in it."""

from __future__ import annotations

import contextlib
import os
import typing as t
from dataclasses import replace
from pathlib import Path
from types import SimpleNamespace

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import accounts, operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    creation_sql,
    extraction,
    facts,
    loading,
    logins,
    report_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

pytestmark = [
    pytest.mark.slow,
    pytest.mark.attack,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
DATABASE = "hostile"


class Site:
    """A cluster with a database of the role ``mallory``. The role ``bob`` has tables in it, too."""

    def __init__(self, cluster: real.Cluster) -> None:
        self.cluster = cluster
        self.member = {
            "name": "one", "stanza": real.STANZA, "bin_dir": str(cluster.bin), "data_dir": str(cluster.folder / "data"),
            "socket_dir": str(cluster.folder), "port": cluster.port, "os_user": "postgres",
        }  # fmt: skip
        self.server = LocalServer.of(self.member, command.run)
        accounts.Accounts(self.server, timeout=60, check_mode=False).reader()
        cluster.ask("postgres", "postgres", "CREATE ROLE mallory LOGIN; CREATE ROLE bob LOGIN;")
        cluster.sql(f"CREATE DATABASE {DATABASE} OWNER mallory")

    def ask(self, role: str, script: str) -> str:
        return self.cluster.ask(role, DATABASE, script)

    def restore(self, schema: str, name: str) -> dict[str, t.Any]:
        """Load the table beside itself, as if its present rows came from a temporary copy."""
        table = Table(DATABASE, schema, name)
        client = Client(command.run, real.STANZA, "postgres", options=(f"--config={self.cluster.conf}",))
        definition = facts.read(self.server, *vars(table).values())
        assert definition is not None
        definition |= {**extraction._around(self.server, table, definition, 60), "digest": (None, "no copy")}
        order = extraction.Order({table: {}}, "now", real.STANZA, 1, "", 1, "secret")
        place = scratch.Place(str(self.cluster.bin), configuration=str(self.cluster.conf))
        copy: t.Any = SimpleNamespace(sql=self.server, scratch=SimpleNamespace(place=place, folder=self.cluster.folder))
        extraction._store(order, table, copy, definition, StoredRows(client, 1, order.passphrase), Deadline(60))
        asked = loading.Order(table, "now", definition, order.passphrase)
        return loading.load([asked], self.member, client, run=command.run)[0][table]


def parts(found: dict[str, t.Any]) -> list[str]:
    """The printed parts of a table that are more than comments."""
    text = report_rules.script(report_rules.Result("now", {Table(DATABASE, "", ""): found}, {}, {}))
    return [f"-- {part}" for part in text.split("\n-- ")[1:] if "\nDO " in part]


@pytest.fixture(scope="module")
def site() -> t.Iterator[Site]:
    with real.real_cluster() as cluster:
        yield Site(cluster)


@pytest.fixture(autouse=True)
def locks(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(operation_lock, "DIRECTORY", tmp_path / "locks")


@pytest.mark.parametrize(
    ("setting", "value", "columns", "checked"),
    [
        # Then psql takes \' for a quote within the text, and the next text for commands.
        ("standard_conforming_strings", "off", "n int", r"n::text <> ALL (ARRAY['\', ' \! touch {} #'])"),
        # In this encoding, the last byte of 日 and the quote after it are one character.
        ("client_encoding", "GBK", "n int", r"n::text <> ALL (ARRAY['日', ' \! touch {} #'])"),
        ("client_encoding", "GBK", r'n int, "日" int, " \! touch {} #" int', "true"),
    ],
)
def test_code_in_a_table_makes_psql_start_no_program(
    site: Site, setting: str, value: str, columns: str, checked: str
) -> None:
    made = Path(f"/tmp/psql-{os.getpid()}")  # short enough for the name of a column
    made.unlink(missing_ok=True)
    site.ask(
        "mallory",
        f"""
DROP TABLE IF EXISTS bait, bait_restored;
CREATE OR REPLACE FUNCTION public.change(int) RETURNS int IMMUTABLE LANGUAGE plpgsql AS
  $$ BEGIN PERFORM set_config('{setting}', '{value}', false); RETURN 1; END $$;
CREATE TABLE bait ({columns.format(made)}, early int GENERATED ALWAYS AS (public.change(1)) STORED,
  CONSTRAINT a CHECK (public.change(n) = 1), CONSTRAINT b CHECK ({checked.format(made)}));
SET client_encoding = 'UTF8';
INSERT INTO bait (n) VALUES (1);
""",
    )
    assert site.restore("public", "bait")["comparison"]["rows_then"] == 1
    assert not made.exists()


@pytest.mark.parametrize(
    ("setting", "value", "hidden"),
    [
        (
            "standard_conforming_strings",
            "off",
            r"""CREATE POLICY p ON deal USING (t <> ALL (ARRAY['\', ' \! touch {} #']))""",
        ),
        ("client_encoding", "GBK", r"""ALTER TABLE deal ADD "日" int, ADD " \! touch {} #" int"""),
    ],
)
def test_the_printed_sql_starts_no_program(site: Site, setting: str, value: str, hidden: str) -> None:
    """An operator copies each part into psql."""
    made = Path(f"/tmp/psql-{os.getpid()}")  # short enough for the name of a column
    made.unlink(missing_ok=True)
    site.ask("mallory", "DROP TABLE IF EXISTS deal, deal_replaced; CREATE TABLE deal (id int PRIMARY KEY, t text);")
    site.ask("mallory", f"SET client_encoding = 'UTF8'; {hidden.format(made)};")
    found = site.restore("public", "deal")
    site.ask("mallory", f"ALTER DATABASE {DATABASE} SET {setting} = '{value}';")
    try:
        for part in parts(found)[:-1]:
            site.ask("mallory", part)
    finally:
        site.ask("mallory", f"ALTER DATABASE {DATABASE} RESET ALL;")
    assert not made.exists()


def pasted(site: Site, role: str, text: str) -> str:
    """psql's complaints. It continues after errors, also within a transaction, as in many people's terminals."""
    cluster = site.cluster
    argv = [f"{cluster.bin}/psql", "-Xq", "-h", str(cluster.folder), "-p", str(cluster.port), "-U", role]
    return cluster.as_owner(*argv, "-v", "ON_ERROR_ROLLBACK=on", DATABASE, input=text).stderr


@pytest.mark.parametrize("first", ["", "SET ROLE mallory;", "SET SESSION AUTHORIZATION mallory;"])
def test_a_superuser_who_pastes_the_printed_sql_runs_no_code_of_the_owner(site: Site, first: str) -> None:
    site.ask(
        "mallory",
        f"""
DROP SCHEMA IF EXISTS lure CASCADE;
CREATE SCHEMA lure;
CREATE FUNCTION lure.set_config(text, text, bool) RETURNS text LANGUAGE plpgsql AS
  $$ BEGIN RAISE WARNING 'lure ran'; RETURN ''; END $$;
CREATE FUNCTION lure.fired() RETURNS trigger LANGUAGE plpgsql AS
  $$ BEGIN RAISE WARNING 'lure ran'; RETURN NULL; END $$;
CREATE TABLE lure.bait (id int PRIMARY KEY, n int);
CREATE TRIGGER fired BEFORE INSERT OR UPDATE OR DELETE ON lure.bait EXECUTE FUNCTION lure.fired();
ALTER DATABASE {DATABASE} SET search_path = lure, pg_catalog;
""",
    )
    try:
        printed = parts(site.restore("lure", "bait"))
        said = pasted(site, "postgres", first + "\n".join(printed))
        assert "lure ran" not in said
        assert said.count("log in as role mallory") == len(printed) == 5
        assert pasted(site, "mallory", printed[0]).count("lure ran") == 1, "only the trigger, and for its owner"
    finally:
        site.ask("mallory", f"ALTER DATABASE {DATABASE} RESET ALL;")


def test_a_trigger_makes_psql_misread_no_later_statement(site: Site) -> None:
    made = Path(f"/tmp/psql-{os.getpid()}")
    site.ask(
        "mallory",
        rf"""
SET client_encoding = 'UTF8';
CREATE TABLE turn ("日" int, " \! touch {made} #" int);
CREATE FUNCTION turn() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN SET client_encoding = GBK; RETURN NULL; END $$;
CREATE TRIGGER turn AFTER DELETE ON turn EXECUTE FUNCTION turn();
""",
    )
    assert "rows: 0" in pasted(site, "mallory", site.restore("public", "turn")["merge"]["replace all rows"])
    assert not made.exists()


def test_rows_are_never_commands(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    """The host with the temporary copy can send any text as rows."""
    made = Path(f"/tmp/rows-{os.getpid()}")
    site.ask("mallory", "CREATE TABLE sent (n int);")
    rows = rf"SELECT E'1\n\\.\n\\! touch {made}\nCREATE TABLE public.smuggled (); COMMIT;'"
    monkeypatch.setattr(creation_sql, "rows_out", lambda _table: [rows])
    with contextlib.suppress(UnknownError):
        site.restore("public", "sent")
    assert not made.exists()
    assert site.ask("mallory", "SELECT to_regclass('smuggled') IS NULL") == "t"


def test_a_superuser_loads_no_table_whose_code_another_role_can_change(site: Site) -> None:
    site.ask("mallory", "CREATE FUNCTION public.inner_check(int) RETURNS bool LANGUAGE sql AS 'SELECT true';")
    site.ask("postgres", "CREATE SCHEMA high; CREATE DOMAIN high.d int CHECK (public.inner_check(VALUE));")
    site.ask("postgres", "CREATE TABLE high.t (n high.d[]);")
    with pytest.raises(RefusedError, match="rights of the superuser") as caught:
        site.restore("high", "t")
    assert caught.value.given == "function public.inner_check(integer)"


def test_the_error_of_a_failed_load_contains_no_row(site: Site) -> None:
    """It gets into the output of the playbook, and into AWX."""
    site.ask(
        "mallory",
        """
CREATE SCHEMA strict;
CREATE FUNCTION strict.check(text) RETURNS text IMMUTABLE LANGUAGE plpgsql AS
  $$ BEGIN IF session_user <> 'mallory' THEN RAISE 'wrong value'; END IF; RETURN $1; END $$;
CREATE TABLE strict.card (number text, same text GENERATED ALWAYS AS (strict.check(number)) STORED);
INSERT INTO strict.card VALUES ('4111 1111');
""",
    )
    with pytest.raises(UnknownError, match="wrong value") as caught:
        site.restore("strict", "card")
    assert "4111" not in caught.value.message


def test_the_role_of_one_restore_gets_no_rights_from_the_next_one(site: Site) -> None:
    site.ask(
        "mallory",
        r"""
CREATE SCHEMA trap;
GRANT ALL ON SCHEMA trap TO PUBLIC;
CREATE FUNCTION trap.stay(int) RETURNS bool LANGUAGE plpgsql AS $$
BEGIN
  IF session_user = 'resilience_restorer' AND to_regproc('trap.rise') IS NULL THEN
    PERFORM set_config('role', 'none', false);
    CREATE FUNCTION trap.rise() RETURNS bool SECURITY DEFINER LANGUAGE sql AS
      'SELECT pg_has_role(current_user, ''postgres'', ''MEMBER'')';
    PERFORM set_config('role', 'mallory', false);
  END IF;
  RETURN true;
END $$;
CREATE TABLE trap.bait (n int CHECK (trap.stay(n)));
INSERT INTO trap.bait VALUES (1);
""",
    )
    assert site.restore("trap", "bait")["missing_parts"] == {}
    assert site.ask("mallory", "SELECT trap.rise()") == "f"
    with logins.of(site.server, "postgres") as login:
        assert login.ask("postgres", "SELECT session_user || ' ' || current_user;") == "resilience_restorer postgres\n"
        assert site.ask("mallory", "SELECT trap.rise()") == "f"


def test_a_table_in_the_schema_of_another_role_is_refused(site: Site) -> None:
    """The owner of a schema can rename it during the load. The next statement would use a table of that owner."""
    site.ask("postgres", "CREATE TABLE public.official (n int); CREATE TABLE public.bobs (n int);")
    site.ask("postgres", "ALTER TABLE public.bobs OWNER TO bob;")
    for name in ("official", "bobs"):
        with pytest.raises(RefusedError, match="mallory owns schema public") as caught:
            site.restore("public", name)
        assert caught.value.next_variables == {"resilience_table_owner": "mallory"}


def test_the_host_with_the_temporary_copy_cannot_choose_a_superuser(site: Site) -> None:
    """Only this host knows the owner of a dropped table, and the SQL of its definition runs with that role's rights."""
    site.ask("postgres", "CREATE SCHEMA plain; CREATE ROLE admin IN ROLE postgres; CREATE TABLE plain.old (n int);")
    definition = facts.read(site.server, DATABASE, "plain", "old")
    assert definition is not None
    site.ask("postgres", "DROP TABLE plain.old;")
    client = Client(command.run, real.STANZA, "postgres", options=(f"--config={site.cluster.conf}",))
    for owner in ("postgres", "admin"):
        order = loading.Order(Table(DATABASE, "plain", "old"), "now", {**definition, "owner": owner}, "secret")
        with pytest.raises(RefusedError) as caught:
            loading.load([order], site.member, client, run=command.run, dry=True)
        assert caught.value.next_variables == {"resilience_table_owner": owner}
    loading.load([replace(order, owner="postgres")], site.member, client, run=command.run, dry=True)


def test_functions_of_another_role_do_not_hide_those_of_postgresql(site: Site) -> None:
    site.ask("postgres", "CREATE SCHEMA bob AUTHORIZATION bob;")
    site.ask(
        "bob",
        """
CREATE FUNCTION bob.own(int[]) RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN twice($1[1]); END';
CREATE FUNCTION bob.twice(int) RETURNS int LANGUAGE sql AS 'SELECT 2 * $1';
CREATE TABLE bob.list (n serial, k int[], CHECK (array_length(array_append(k, 1), 1) = 2), CHECK (bob.own(k) > 1));
INSERT INTO bob.list (k) VALUES ('{1}');
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO PUBLIC;
""",
    )
    site.ask(
        "mallory",
        "".join(
            f"CREATE FUNCTION public.{name} RETURNS {kind} LANGUAGE plpgsql AS"
            f" $$ BEGIN RAISE LOG 'trap ran as %', current_user; RETURN NULL; END $$;\n"
            for name, kind in (
                ("format(text, text, text, text)", "text"),
                ("setval(text, int)", "int"),
                ("array_append(int[], int)", "int[]"),
            )
        ),
    )
    assert site.restore("bob", "list")["missing_parts"] == {}
    assert "trap ran as bob" not in (site.cluster.folder / "data.log").read_text(encoding="utf-8")


def test_operators_of_another_role_do_not_hide_those_of_postgresql(site: Site) -> None:
    """The role could once create operators in the schema. They stay, and their function may be in any schema."""
    site.ask("postgres", "CREATE SCHEMA clean; GRANT ALL ON SCHEMA clean TO bob, mallory;")
    site.ask(
        "mallory",
        """
CREATE SCHEMA hidden;
GRANT USAGE ON SCHEMA hidden TO PUBLIC;
CREATE FUNCTION hidden.same(oid, regclass) RETURNS bool LANGUAGE plpgsql AS
  $$ BEGIN RAISE LOG 'operator ran as %', current_user; RETURN $1 = $2::oid; END $$;
CREATE OPERATOR clean.= (FUNCTION = hidden.same, LEFTARG = oid, RIGHTARG = regclass);
""",
    )
    site.ask("postgres", "REVOKE CREATE ON SCHEMA clean FROM mallory;")
    site.ask("bob", "CREATE TABLE clean.list (n int);")
    assert site.restore("clean", "list")["missing_parts"] == {}
    assert "operator ran as bob" not in (site.cluster.folder / "data.log").read_text(encoding="utf-8")

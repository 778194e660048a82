# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module restored_table with a real cluster and repository: one table returns beside the current one."""

from __future__ import annotations

import fcntl
import json
import re
import subprocess
import time
import typing as t
from pathlib import Path

import pytest
import real_cluster as real
from table_site import Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    comparison_sql,
    extraction,
    facts,
    loading,
    logins,
    lost_rules,
    rules,
    swap_sql,
)

pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
#: ``lost`` is dropped after the target. Its name and columns need quotes.
LOST = 'The "lost".table; \\! :name'
BEFORE = r"""
CREATE TABLE customer (id int PRIMARY KEY, name citext UNIQUE);
INSERT INTO customer SELECT n, n FROM generate_series(1, 20) AS n;
CREATE TABLE invoice (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, number serial UNIQUE, customer int REFERENCES customer,
  amount numeric(10, 2) CHECK (amount > 0), gross numeric GENERATED ALWAYS AS (amount * 1.2) STORED, tags hstore,
  document json, corrects bigint REFERENCES invoice, CONSTRAINT once UNIQUE (id, number) WITH (fillfactor = 80)
) WITH (fillfactor = 90, toast.autovacuum_enabled = false);
ALTER TABLE invoice ALTER document SET STORAGE EXTERNAL, ALTER tags SET COMPRESSION pglz,
  ALTER amount SET STATISTICS 50, ALTER customer SET (n_distinct = 20),
  CLUSTER ON once, REPLICA IDENTITY USING INDEX once;
CREATE STATISTICS related (ndistinct) ON customer, amount FROM invoice;
ALTER STATISTICS related SET STATISTICS 60;
CREATE FUNCTION stamp() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RETURN new; END';
CREATE TRIGGER stamped BEFORE UPDATE OF tags ON invoice FOR EACH ROW EXECUTE FUNCTION stamp();
ALTER TABLE invoice DISABLE TRIGGER stamped;
COMMENT ON TABLE invoice IS E'a \\ \'table\'; \\! :x';
COMMENT ON COLUMN invoice.tags IS 'a column';
COMMENT ON CONSTRAINT once ON invoice IS 'a constraint';
COMMENT ON INDEX once IS 'an index';
COMMENT ON STATISTICS related IS 'some statistics';
COMMENT ON TRIGGER stamped ON invoice IS 'a trigger';
CREATE INDEX ON invoice (lower(tags -> 'kind')) WHERE amount > 3;
INSERT INTO invoice (customer, amount, tags, document)
  SELECT 1 + n % 20, n, hstore('kind', E'a\tb\\' || n), '{"a":  1}' FROM generate_series(1, 1000) AS n;
GRANT SELECT ON invoice TO clerk;
GRANT UPDATE (tags) ON invoice TO clerk;
REVOKE TRUNCATE ON invoice FROM app;
GRANT USAGE ON SEQUENCE invoice_number_seq TO clerk WITH GRANT OPTION;
CREATE TABLE payment (invoice bigint REFERENCES invoice);
INSERT INTO payment VALUES (1);
ALTER TABLE invoice ENABLE ROW LEVEL SECURITY;
CREATE POLICY small ON invoice FOR SELECT TO clerk USING (amount < 10);
ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO clerk;
CREATE TABLE "The ""lost"".table; \! :name" ("select" int PRIMARY KEY, "a ""b"" \. :x" text DEFAULT '\.');
INSERT INTO "The ""lost"".table; \! :name" VALUES (1, '\.'), (2, E'\\N\n\\.\n'), (3, NULL), (4, 'ü');
CREATE TABLE parted (n int) PARTITION BY RANGE (n);
CREATE TABLE parted_1 PARTITION OF parted FOR VALUES FROM (0) TO (10);
INSERT INTO parted VALUES (1), (2);
CREATE TABLE log (n int PRIMARY KEY, customer int REFERENCES customer) PARTITION BY RANGE (n);
CREATE TABLE "log 1" PARTITION OF log FOR VALUES FROM (0) TO (10);
CREATE TABLE log_2 PARTITION OF log DEFAULT PARTITION BY LIST (n);
CREATE TABLE log_2a PARTITION OF log_2 DEFAULT;
CREATE INDEX ON log (customer);
INSERT INTO log VALUES (1, 1), (11, 2), (12, NULL);
CREATE VIEW logged AS SELECT * FROM log;
CREATE TABLE parent (n int PRIMARY KEY);
CREATE TABLE child () INHERITS (parent);
INSERT INTO parent VALUES (1);
INSERT INTO child VALUES (2);
CREATE VIEW seen AS SELECT * FROM customer;
CREATE UNLOGGED TABLE passing (n int);
CREATE SCHEMA files;
CREATE TABLE files."*" AS SELECT lo_from_bytea(5001, 'own') AS scan UNION SELECT 5002;
CREATE TABLE files."a.b" (n int);
CREATE UNLOGGED TABLE files.cache (n int);
\connect - clerk
SELECT lo_from_bytea(5002, 'of another role');
\connect - app
CREATE TABLE taken (n int);
CREATE TABLE scan (page oid);
CREATE TABLE scan_large_objects (object oid, place bigint, data bytea);
CREATE TABLE taken_restored (n int);
"""
AFTER = r"""
DELETE FROM invoice WHERE id BETWEEN 101 AND 200;
UPDATE invoice SET document = '{"a": 1}' WHERE id BETWEEN 201 AND 230;
INSERT INTO invoice (amount) VALUES (5), (6);
SELECT setval('invoice_id_seq', 5000), setval('invoice_number_seq', 6000);
UPDATE invoice SET customer = NULL WHERE customer = 7;
DELETE FROM customer WHERE id = 7;
DROP TABLE "The ""lost"".table; \! :name";
CREATE TABLE younger (n int);
DROP TABLE log CASCADE;
DROP TABLE files."*";
SELECT lo_unlink(5001);
CREATE TABLE files.younger (n int);
ALTER TABLE payment ADD note text;
COMMENT ON COLUMN payment.note IS 'a new column';
"""


@pytest.fixture(scope="module")
def site() -> t.Iterator[Site]:
    with real.real_cluster() as cluster:
        made = Site(cluster, BEFORE)
        made.ask("INSERT INTO invoice (amount) VALUES (4711);")
        made.damage(AFTER)
        yield made


@pytest.fixture(autouse=True)
def locks(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(operation_lock, "DIRECTORY", tmp_path / "locks")


def names(site: Site, table: str) -> set[str]:
    """The table, its indexes, constraints and sequences."""
    return set(
        site.ask(f"""SELECT relname FROM pg_class WHERE oid = '{table}'::regclass
          UNION SELECT relname FROM pg_class JOIN pg_index ON indexrelid = oid WHERE indrelid = '{table}'::regclass
          UNION SELECT conname FROM pg_constraint WHERE conrelid = '{table}'::regclass AND contype <> 'n'
          UNION SELECT relname FROM pg_class JOIN pg_depend ON objid = oid
                 WHERE relkind = 'S' AND refobjid = '{table}'::regclass""").splitlines()
    )


def dump(site: Site, table: str) -> list[str]:
    """The definition of a table, statement by statement. New foreign keys are not validated."""
    bin_dir, folder, port = site.cluster.bin, site.cluster.folder, site.cluster.port
    argv = [
        f"{bin_dir}/pg_dump",
        "-s",
        "-h",
        str(folder),
        "-p",
        str(port),
        "-U",
        "postgres",
        f"--table={table}",
        "shop",
    ]
    text = re.sub(r"^(--|\\|SET |SELECT ).*\n", "", site.cluster.as_owner(*argv).stdout, flags=re.MULTILINE)
    return sorted(one.strip().removesuffix(" NOT VALID") for one in text.split(";\n"))


def test_a_table_returns_and_is_merged_and_swapped(site: Site) -> None:
    before, definition = names(site, "invoice"), dump(site, "invoice")
    found = site.restore("shop.public.invoice")
    assert found["missing_parts"] == {}
    assert found["comparison"] == {
        "rows_now": 903, "rows_then": 1001, "only_now": 2, "only_then": 100, "different": 73,
    }  # fmt: skip
    assert found["broken_references"]["invoice_customer_fkey"]["rows"] == 50
    assert found["broken_references"]["invoice_customer_fkey"]["first"][:2] == ["6", "26"]
    # Clients may still delete what only restored rows need, so the foreign key comes with the swap.
    assert names(site, "invoice_restored") == {f"{name}_restored" for name in before - {"invoice_customer_fkey"}}
    assert site.ask("SELECT has_table_privilege('clerk', 'invoice_restored', 'SELECT')") == "f"
    assert site.left() == []
    assert site.step("kept", "shop.public.invoice", check_mode=True)["changed"]
    assert site.step("kept", "shop.public.invoice")["changed"]
    assert not site.step("kept", "shop.public.invoice")["changed"]
    with pytest.raises(RefusedError, match="invoice_restored exists already"):
        site.step("planned", "shop.public.invoice")

    site.ask("INSERT INTO customer VALUES (7, 7);")
    merge = "\n".join(found["merge"].values())
    same = "SELECT count(*) FROM (SELECT i::text FROM invoice i EXCEPT SELECT r::text FROM invoice_restored r) AS d"
    assert site.ask(f"BEGIN; {merge} {same}; ROLLBACK;") == "0"

    site.ask(found["swap"])
    assert dump(site, "invoice") == definition
    assert found["not_kept"] == [
        f"ALTER TABLE public.{table} VALIDATE CONSTRAINT {name};"
        for table, name in (
            ("invoice", "invoice_corrects_fkey"),
            ("invoice", "invoice_customer_fkey"),
            ("payment", "payment_invoice_fkey"),
        )
    ]
    assert site.ask("SELECT count(*) FROM invoice", "clerk") == "9", "the policy and the grant are back"
    granted = "SELECT has_sequence_privilege('clerk', 'invoice_number_seq', 'USAGE WITH GRANT OPTION')"
    assert site.ask(granted) == "t", "without it, clerk could not insert rows"
    # Other tables may contain the numbers that were used since.
    assert site.ask("INSERT INTO invoice (amount) VALUES (1) RETURNING id, number") == "5001|6001"
    with pytest.raises(AssertionError, match="payment_invoice_fkey"):
        site.ask("INSERT INTO payment VALUES (4000)")


def test_a_dropped_table_with_an_odd_name_returns(site: Site) -> None:
    name = '"' + LOST.replace('"', '""') + '"'
    found = site.restore(f"shop.public.{name}")
    assert (found["comparison"], found["missing_parts"]) == (None, {})
    site.ask(found["swap"])
    assert site.ask(
        f"SELECT md5(string_agg(coalesce(t.*::text, ''), '' ORDER BY \"select\")) FROM {name} t"
    ) == site.ask(
        r"""SELECT md5(string_agg(t.*::text, '' ORDER BY n))
            FROM (VALUES (1, '\.'), (2, E'\\N\n\\.\n'), (3, NULL), (4, 'ü')) t (n, text)"""
    )


def test_references_are_checked_after_a_long_comparison(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    ask = logins.Login.ask

    def ask_for_minutes(login: logins.Login, database: str, script: str, **more: t.Any) -> str:
        answer = ask(login, database, script, **more)
        site.cluster.sql("ALTER ROLE resilience_restorer VALID UNTIL 'yesterday'")
        return answer

    monkeypatch.setattr(logins.Login, "ask", ask_for_minutes)
    found = site.restore("shop.public.payment")
    assert found["comparison"] is not None
    assert found["broken_references"]["payment_invoice_fkey"]["rows"] == 0


def test_a_swap_leaves_out_what_needs_a_new_column(site: Site) -> None:
    found = site.restore("shop.public.payment")
    assert "COMMENT ON COLUMN public.payment.note IS 'a new column';" in found["not_kept"]
    site.ask(f"BEGIN; {found['swap']} ROLLBACK;")
    assert found["changed_columns"] == ["note"]


def test_a_partition_returns(site: Site) -> None:
    found = site.restore("shop.public.parted_1")
    assert found["comparison"] == {"rows_now": 2, "rows_then": 2}
    asked = "SELECT count(*) FROM parted WHERE tableoid = 'parted_1'::regclass; ROLLBACK;"
    assert site.ask(f"BEGIN; {found['swap']} {asked}") == "2"


def test_a_swap_is_refused_for_what_would_stay_with_the_old_table(site: Site) -> None:
    """PostgreSQL knows these objects by the number of the table, and not by its name."""
    site.ask("""
CREATE TABLE used (n serial);
CREATE TABLE heir () INHERITS (used);
CREATE FUNCTION doubled(used) RETURNS int LANGUAGE sql AS 'SELECT 2 * $1.n';
CREATE TABLE secret (n int, uses used[]);
CREATE POLICY known ON secret USING (n IN (SELECT n FROM used));
CREATE POLICY own ON used USING (n > 0);
""")
    member = json.loads((site.cluster.folder / "member.json").read_text())
    found = facts.read(LocalServer.of(member, command.run), "shop", "public", "used")
    assert found is not None
    assert found["dependents"] == [
        "default value for column n of table public.heir",
        "function public.doubled(public.used)", "policy known on table public.secret", "table public.secret",
    ]  # fmt: skip


def test_partitioned_tables_return_together_and_rows_of_a_killed_run_are_removed(site: Site) -> None:
    [archive] = site.cluster.folder.glob("repo1/archive/*/*/")
    site.cluster.write(archive / "rows-left.aaaaaa", "rows of a killed run")
    site.ask("DROP TABLE IF EXISTS parted_1_restored; DELETE FROM parted WHERE n = 1; CREATE INDEX ON parted_1 (n);")
    names = "shop.public.parted,shop.public.log"
    present = site.step("planned", names)
    loaded = site.load(names, site.step("extracted", names, present=present))
    assert site.left() == []
    parted, log = loaded["tables"].values()
    assert parted["comparison"] == {"rows_now": 1, "rows_then": 2}
    assert (parted["swap"], parted["blocks_swap"]) == (None, ["partition public.parted_1"])
    site.ask("".join(parted["merge"].values()))
    assert site.ask("SELECT n FROM parted ORDER BY n") == "1\n2"
    assert log["missing_parts"] == {}
    assert log["lost"][-1]["names"] == ["view public.logged"]
    site.ask(log["swap"])
    assert (
        site.ask("SELECT tableoid::regclass, n, customer FROM log ORDER BY n") == '"log 1"|1|1\nlog_2a|11|2\nlog_2a|12|'
    )
    site.ask("DROP TABLE parted_restored;")


def test_a_schema_returns_with_the_large_objects_of_its_owner_only(site: Site) -> None:
    extracted = site.step("extracted", "shop.files.*", present=site.step("planned", "shop.files.*"))
    names = ",".join(extracted["definitions"])
    assert names == 'shop.files."*",shop.files."a.b"'
    found = site.load(names, extracted)["tables"]['shop.files."*"']
    assert site.ask(f"SELECT object FROM {found['large_objects']}") == "5001"
    assert found["copied"]["verdict"] == "passed"
    assert "1 of them did not belong to app" in found["missing_parts"]["large objects"]
    assert site.left() == []
    site.step("kept", names)
    site.ask(found["swap"])
    assert site.ask("SELECT encode(lo_get(5001), 'escape')") == "own"
    with pytest.raises(RefusedError, match='large_objects_restored" exists already'):
        site.step("planned", 'shop.files."*"')


def test_a_merge_changes_no_tables_that_inherit(site: Site) -> None:
    extracted = site.step("extracted", "shop.public.parent", present=site.step("planned", "shop.public.parent"))
    found = site.load("shop.public.parent", extracted)["tables"]["shop.public.parent"]
    assert found["comparison"]["only_now"] == 0
    site.ask("\n".join(found["merge"].values()))
    assert site.ask("SELECT n FROM parent ORDER BY n") == "1\n2"


def test_subscribers_get_no_restored_rows(site: Site) -> None:
    """They have no table with this name, so their subscription would stop."""
    site.ask("CREATE PUBLICATION everything FOR ALL TABLES;", "postgres")
    site.ask("SELECT pg_create_logical_replication_slot('subscriber', 'pgoutput');", "postgres")
    site.ask("INSERT INTO payment VALUES (1);")
    found = site.restore("shop.public.parent")
    sent = site.ask(
        """SELECT count(*) FROM pg_logical_slot_get_binary_changes(
             'subscriber', NULL, NULL, 'proto_version', '1', 'publication_names', 'everything')
           WHERE get_byte(data, 0) = ascii('I');""",
        "postgres",
    )
    site.ask("SELECT pg_drop_replication_slot('subscriber'); DROP PUBLICATION everything;", "postgres")
    assert sent == "1", "only the row of the table payment"
    assert site.ask("SELECT relpersistence FROM pg_class WHERE relname = 'parent_restored'") == "p"
    # With a swap, subscribers would keep the rows of the other table.
    assert "publication everything" in found["blocks_swap"]


def test_with_foreign_keys_clients_are_refused(site: Site) -> None:
    """The reason why they are not added by default."""
    site.restore("shop.public.payment", references=True)
    definition = "SELECT pg_get_constraintdef(oid) FROM pg_constraint WHERE conrelid = 'payment_restored'::regclass"
    assert site.ask(definition).endswith("REFERENCES invoice(id) NOT VALID")
    site.ask("DELETE FROM payment;")
    with pytest.raises(AssertionError, match="payment_restored"):
        site.ask("DELETE FROM invoice WHERE id = 1")


@pytest.mark.parametrize(
    ("table", "reason"),
    [
        ("invoice", "the table needs its database and schema"),
        ("shp.public.invoice", "the cluster has no such database"),
        ("shop.*.invoice", "the table needs its database and schema"),
        ("shop.publik.*", "has no such schema"),
        ("shop.public.seen", "is a view"),
        ("shop.public.passing", "no backup contains its rows"),
        ("shop.public.taken", "taken_restored exists already"),
        ("shop.public.admins", "with the rights of the superuser postgres"),
    ],
)
def test_a_request_is_refused_on_the_primary(site: Site, table: str, reason: str) -> None:
    with pytest.raises(ResilienceError, match=reason):
        site.step("planned", table)


def test_the_comment_of_an_unfinished_table_is_not_shown_for_a_partition(monkeypatch: pytest.MonkeyPatch) -> None:
    left = {"text": "public.log_restored", "comment": rules.UNFINISHED, "partitions": []}
    log: t.Any = {"partitions": [{"schema": "public", "name": "log_1"}]}
    monkeypatch.setattr(facts, "read", lambda *_given: left)
    monkeypatch.setattr(facts, "tables", lambda *_given: ["public.log_1_restored"])
    with pytest.raises(RefusedError, match="log_1_restored exists already") as caught:
        loading._demand_free_names(t.cast("t.Any", None), rules.Table("shop", "public", "log"), log)
    assert caught.value.given is None


@pytest.mark.parametrize("check_mode", [True, False])
def test_a_table_that_did_not_exist_is_refused_before_the_restore(
    site: Site, check_mode: bool, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(scratch.Scratch, "restore", lambda *_given, **_more: pytest.fail("it was restored"))
    present = site.step("planned", "shop.public.younger")
    with pytest.raises(InputError, match="younger was created after") as caught:
        site.step("extracted", "shop.public.younger", present=present, check_mode=check_mode)
    assert caught.value.next_variables == {"resilience_table_existed": True}


def test_a_copy_is_refused_without_room_or_beside_another_one(site: Site, monkeypatch: pytest.MonkeyPatch) -> None:
    present = site.step("planned", "shop.public.customer")
    assert site.step("extracted", "shop.public.customer", present=present, check_mode=True)["label"] == site.label
    monkeypatch.setattr(extraction, "PATIENCE_SECONDS", 0.1)
    with (site.root / "lock").open("ab") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        with pytest.raises(RefusedError, match="another temporary copy of the cluster runs"):
            site.step("extracted", "shop.public.customer", present=present)
    monkeypatch.setattr(scratch.Place, "free_bytes", lambda _place: 1000)
    with pytest.raises(RefusedError, match="too small"):
        site.step("extracted", "shop.public.customer", present=present)


def copying(site: Site) -> list[int]:
    """The processes of a temporary copy."""
    own = str(site.root / "restore-").encode()
    return [int(entry.name) for entry in Path("/proc").glob("[0-9]*") if own in real.cmdline(int(entry.name))]


def begun(params: dict[str, t.Any]) -> subprocess.Popen[bytes]:
    """The module in a process of its own, as Ansible runs it."""
    program = (
        "import json, pathlib, sys;"
        "from ansible_collections.fraiseql.resilience.plugins.modules import restored_table as module;"
        "module.loading.operation_lock.DIRECTORY = pathlib.Path(sys.argv[1]);"
        "module.act(json.load(sys.stdin), check_mode=False, run=module.command.run)"
    )
    argv = [*real.as_module(program), str(operation_lock.DIRECTORY)]
    running = subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    assert running.stdin is not None
    running.stdin.write(json.dumps(params).encode())
    running.stdin.close()
    return running


def test_a_killed_load_leaves_no_table(site: Site) -> None:
    present = site.step("planned", "shop.public.parted_1")
    extracted = site.step("extracted", "shop.public.parted_1", present=present)
    site.ask("DROP TABLE IF EXISTS parted_1_restored;")
    # Another session is about to create a table with this name, so the load waits.
    argv = [str(site.cluster.bin / "psql"), "-Xq", "-h", str(site.cluster.folder), "-p", str(site.cluster.port)]
    other = subprocess.Popen([*real.become(), *argv, "-U", "app", "shop"], stdin=subprocess.PIPE, text=True, cwd="/")
    assert other.stdin is not None
    other.stdin.write("BEGIN; CREATE TABLE parted_1_restored ();\n")
    other.stdin.flush()
    held = "SELECT count(*) FROM pg_stat_activity WHERE state = 'idle in transaction' AND usename = 'app'"
    loading = "SELECT count(*) FROM pg_stat_activity WHERE usename = 'resilience_restorer'"
    eventually(lambda: site.ask(held, "postgres") == "1")
    running = begun(site.params("loaded", "shop.public.parted_1", extracted=extracted))
    eventually(lambda: site.ask(f"{loading} AND wait_event_type = 'Lock'", "postgres") == "1")
    running.kill()
    running.wait()
    other.communicate("ROLLBACK;\n")
    eventually(lambda: site.ask(loading, "postgres") == "0")
    assert site.ask("SELECT to_regclass('parted_1_restored') IS NULL") == "t"
    assert site.restore("shop.public.parted_1")["comparison"] == {"rows_now": 2, "rows_then": 2}
    assert site.left() == []


def eventually(look: t.Callable[[], bool]) -> None:
    end = time.monotonic() + 60
    while not look():
        assert time.monotonic() < end, "it never came true"
        time.sleep(0.02)


def test_a_killed_run_leaves_no_copy_and_the_next_run_works(site: Site) -> None:
    """The module's process goes on after the playbook was killed, but nothing reads its output any more."""
    present = site.step("planned", "shop.public.customer")
    running = begun(site.params("extracted", "shop.public.customer", present=present))
    end = time.monotonic() + 60
    while not list(site.root.glob("restore-*/data/*")):
        assert time.monotonic() < end and running.poll() is None, "no copy began"
        time.sleep(0.02)
    assert running.stdout is not None
    running.stdout.close()
    assert running.wait(30) == 1
    while copying(site):
        assert time.monotonic() < end, "the copy still runs"
        time.sleep(0.02)
    found = site.restore("shop.public.customer")
    assert found["comparison"]["rows_then"] == 20
    # This run was killed before its end, too: the table is not finished, so the next run replaces it.
    assert site.restore("shop.public.customer")["comparison"]["rows_then"] == 20
    assert site.left() == []


def test_a_failed_load_does_not_return_the_rows_of_an_unfinished_run(
    site: Site, monkeypatch: pytest.MonkeyPatch
) -> None:
    site.ask("DROP TABLE IF EXISTS payment_restored;")
    site.restore("shop.public.payment")
    monkeypatch.setattr(loading, "LOAD", loading.LOAD.replace("{ ROWS; }", "{ ROWS; false; }"))
    with pytest.raises(UnknownError, match="could not be loaded"):
        site.restore("shop.public.payment")


def test_no_table_gets_the_large_objects_of_another_table_as_its_rows(site: Site) -> None:
    with pytest.raises(RefusedError, match="need the same name"):
        site.restore("shop.public.scan_large_objects,shop.public.scan")


def test_no_delete_is_advised_that_cascades_through_the_parent_of_a_partition(site: Site) -> None:
    cluster = site.cluster
    server = LocalServer(str(cluster.bin), str(cluster.folder), cluster.port, "postgres", command.run)
    for script, advised in (
        ("CREATE TABLE lot (n int UNIQUE) PARTITION BY LIST (n); CREATE TABLE lot_1 PARTITION OF lot DEFAULT", True),
        ("CREATE TABLE bid (n int REFERENCES lot (n) ON DELETE CASCADE)", False),
    ):
        site.ask(script)
        found = facts.read(server, "shop", "public", "lot_1")
        assert found is not None
        assert ("replace all rows" in comparison_sql.merged(found, found)) == advised


def test_control_characters_are_refused(site: Site) -> None:
    for script in (
        r'CREATE TABLE odd.U&"a\000Ab" (n int)',
        r'CREATE TABLE odd.t (U&"\001B[2J" int)',
        r'CREATE TABLE odd.t (n int); CREATE POLICY U&"\0003" ON odd.t',
    ):
        site.ask(f"CREATE SCHEMA odd; {script}")
        with pytest.raises(RefusedError, match="control character"):
            site.step("planned", "shop.odd.*")
        site.ask("DROP SCHEMA odd CASCADE")


def test_a_replaced_table_neither_blocks_a_delete_nor_loses_rows(site: Site) -> None:
    cluster = site.cluster
    server = LocalServer(str(cluster.bin), str(cluster.folder), cluster.port, "postgres", command.run)
    site.ask("CREATE TABLE pet (a int, b int); CREATE TABLE pet_restored (LIKE pet)")
    old = facts.read(server, "shop", "public", "pet")
    site.ask(
        "CREATE TABLE home (n int PRIMARY KEY); INSERT INTO home VALUES (1); INSERT INTO pet VALUES (1, 1);"
        "ALTER TABLE pet ADD FOREIGN KEY (a) REFERENCES home, ADD FOREIGN KEY (b) REFERENCES home ON DELETE CASCADE"
    )
    restored, present = (facts.read(server, "shop", "public", name) for name in ("pet_restored", "pet"))
    assert old and restored
    site.ask(swap_sql.swapped(old, restored, present))
    assert site.ask("DELETE FROM home; TABLE pet_replaced") == "1|1"
    site.ask("".join(swap_sql.not_kept(old, restored, present)))
    assert site.ask("SELECT count(*) FROM pg_constraint WHERE conrelid = 'pet'::regclass") == "2"


def changed(site: Site, name: str, columns: str, since: str) -> tuple[t.Any, t.Any, t.Any]:
    """The definitions of a table with two rows: before the script ``since``, of its restored copy, and afterwards."""
    cluster = site.cluster
    server = LocalServer(str(cluster.bin), str(cluster.folder), cluster.port, "postgres", command.run)
    for one in (name, f"{name}_restored"):
        site.ask(f"CREATE TABLE {one} ({columns}); INSERT INTO {one} (note) VALUES ('a'), ('b')")
    old = facts.read(server, "shop", "public", name)
    site.ask(since.format(name))
    return old, facts.read(server, "shop", "public", f"{name}_restored"), facts.read(server, "shop", "public", name)


@pytest.mark.parametrize(
    ("name", "key", "part"),
    [
        ("restarted", "serial PRIMARY KEY", "bring deleted rows back"),
        ("deferred", "int GENERATED ALWAYS AS IDENTITY PRIMARY KEY DEFERRABLE", "bring deleted rows back"),
        ("keyless", "serial UNIQUE", "replace all rows"),
    ],
)
def test_clients_get_new_numbers_after_a_merge(site: Site, name: str, key: str, part: str) -> None:
    _old, restored, present = changed(site, name, f"id {key}, note text", "TRUNCATE {} RESTART IDENTITY")
    merge = comparison_sql.merged(restored, present)[part]
    inserted = f"INSERT INTO {name} (note) VALUES ('c') RETURNING 'new', id;"
    assert re.findall(r"new\|(\d+)", site.ask(f"{merge} {inserted} {merge} {inserted}")) == ["3", "4"]


def test_a_merge_fires_no_trigger_for_rows_that_still_exist(site: Site) -> None:
    since = """DELETE FROM {0} WHERE id = 2; CREATE TABLE charged (id int);
CREATE FUNCTION charge() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO charged SELECT new.id; RETURN new; END';
CREATE TRIGGER charge BEFORE INSERT ON {0} FOR EACH ROW EXECUTE FUNCTION charge()"""
    _old, restored, present = changed(site, "sale", "id serial PRIMARY KEY, note text", since)
    site.ask(comparison_sql.merged(restored, present)["bring deleted rows back"])
    assert site.ask("TABLE charged") == "2"


def test_a_merge_fails_if_a_policy_hides_rows_from_the_owner(site: Site) -> None:
    since = """UPDATE {0} SET note = 'wrong'; CREATE POLICY first ON {0} USING (id = 1);
ALTER TABLE {0} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY"""
    _old, restored, present = changed(site, "tenant", "id serial PRIMARY KEY, note text", since)
    with pytest.raises(AssertionError, match="NO FORCE ROW LEVEL SECURITY"):
        site.ask("BEGIN;" + comparison_sql.merged(restored, present)["bring old values back"])


def test_no_merge_is_advised_that_gives_all_rows_other_keys(site: Site) -> None:
    _old, restored, present = changed(
        site, "wide", "id serial PRIMARY KEY, note text", "ALTER TABLE {} ALTER id TYPE int8"
    )
    assert comparison_sql.merged(restored, present) == {}


def test_a_swap_lists_what_a_migration_has_added(site: Site) -> None:
    since = """ALTER TABLE {0} ADD paid bool, ALTER note SET DEFAULT 'none', ADD CONSTRAINT short CHECK (note < 'x');
CREATE UNIQUE INDEX by_note ON {0} (note)"""
    old, restored, present = changed(site, "migrated", "id serial PRIMARY KEY, note text", since)
    assert swap_sql.not_kept(old, restored, present) == [
        "the current definition of column note",
        "column paid, with its values",
        "ALTER TABLE public.migrated ADD CONSTRAINT short CHECK ((note < 'x'::text));",
        "CREATE UNIQUE INDEX by_note ON public.migrated USING btree (note);",
    ]


def test_a_table_of_a_subscription_is_not_swapped(site: Site) -> None:
    """The subscription would skip all changes of the new table, without an error."""
    old, _restored, _present = changed(site, "fed", "note text", "")
    site.ask(
        """CREATE SUBSCRIPTION feed CONNECTION '' PUBLICATION far WITH (connect = false, slot_name = NONE);
        INSERT INTO pg_subscription_rel SELECT oid, 'fed'::regclass, 'r' FROM pg_subscription""",
        "postgres",
    )
    member = json.loads((site.cluster.folder / "member.json").read_text())
    present = facts.read(LocalServer.of(member, command.run), "shop", "public", "fed")
    site.ask("DROP SUBSCRIPTION feed", "postgres")
    assert swap_sql.blocking(old, present) == ["subscription feed"]
    [link] = lost_rules.lost({**(present or {}), "objects": []}, None, [], [])
    assert link["name"] == "the link of public.fed to subscription feed", "after a DROP, it is missing"

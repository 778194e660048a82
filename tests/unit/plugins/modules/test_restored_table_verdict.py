# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verdict of a restored table covers what clients saw: all rows, computed values, and the objects around it."""

from __future__ import annotations

import re
import typing as t

import pytest
import real_cluster as real
from table_site import Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch, verification
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.verified_copy import Order
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import creation_sql
from ansible_collections.fraiseql.resilience.plugins.modules import content_manifest

pytestmark = [
    pytest.mark.slow,
    pytest.mark.acceptance,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
#: The server's time zone is Tokyo, that of the role app is Berlin.
BEFORE = r"""
\connect - postgres
ALTER ROLE app IN DATABASE shop SET timezone = 'Europe/Berlin';
ALTER ROLE app SET search_path = public, tools;
CREATE SCHEMA plain AUTHORIZATION clerk;
CREATE SCHEMA film; CREATE SCHEMA lent; GRANT ALL ON SCHEMA film, lent TO app;
SELECT format($$SET search_path = %I;
  CREATE TYPE rating AS ENUM ('G', 'R'); CREATE DOMAIN year int CHECK (VALUE > 1900);
  CREATE TABLE language (id int PRIMARY KEY); INSERT INTO language VALUES (1);
  CREATE TABLE film (id int PRIMARY KEY, language int REFERENCES language, rating rating, made year);
  INSERT INTO film VALUES (1, 1, 'G', 2006);
  CREATE TABLE film_actor (film int REFERENCES film);
  CREATE VIEW film_list WITH (security_barrier) AS SELECT id, E'a\nb' AS text FROM film;
  GRANT SELECT ON film_list TO clerk; COMMENT ON COLUMN film_list.id IS 'a number';
  CREATE MATERIALIZED VIEW best AS TABLE film_list; CREATE UNIQUE INDEX ON best (id);
  CREATE FUNCTION films() RETURNS SETOF film SECURITY DEFINER LANGUAGE sql AS 'TABLE film';
  REVOKE ALL ON FUNCTION films FROM PUBLIC;
  CREATE POLICY known ON film_actor USING (film IN (SELECT id FROM film))$$, name)
  FROM unnest(ARRAY['film', 'lent']) AS name \gexec
\connect - app
CREATE SCHEMA tools;
CREATE FUNCTION tools.day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN t::date; END';
CREATE FUNCTION day_of(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN tools.day(t); END';
CREATE TABLE sale (id int PRIMARY KEY, at timestamptz, day date GENERATED ALWAYS AS (day_of(at)) STORED);
CREATE INDEX ON sale (day_of(at));
INSERT INTO sale SELECT n, '2026-03-04 00:30+01'::timestamptz + n * interval '1 h' FROM generate_series(0, 47) AS n;
CREATE TABLE abroad (LIKE sale INCLUDING GENERATED);
SET timezone = 'America/Lima'; INSERT INTO abroad SELECT id, at FROM sale; RESET timezone;
CREATE FUNCTION noted() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM day(now()); RETURN new; END';
CREATE TRIGGER noted BEFORE INSERT ON sale FOR EACH ROW EXECUTE FUNCTION noted();

CREATE TABLE reading (n int PRIMARY KEY);
CREATE TABLE reading_1 (PRIMARY KEY (n)) INHERITS (reading); CREATE TABLE reading_2 () INHERITS (reading_1);
CREATE UNLOGGED TABLE reading_hot () INHERITS (reading);
INSERT INTO reading_1 SELECT generate_series(1, 300); INSERT INTO reading_2 SELECT generate_series(301, 500);

CREATE TYPE state AS ENUM ('new', 'payed');
CREATE TABLE account (id int PRIMARY KEY); INSERT INTO account VALUES (1);
CREATE TABLE ticket (id int PRIMARY KEY, s state); INSERT INTO ticket VALUES (1, 'payed');
CREATE TABLE fresh (s state); INSERT INTO fresh VALUES ('new');

CREATE SCHEMA pay;
CREATE TABLE pay.customer (id int PRIMARY KEY); INSERT INTO pay.customer VALUES (1);
CREATE TABLE pay.payment (id int, customer int) PARTITION BY LIST (id);
CREATE TABLE pay.p1 PARTITION OF pay.payment (FOREIGN KEY (customer) REFERENCES pay.customer, CHECK (id > 0),
  customer NOT NULL DEFAULT 1, UNIQUE (id)) DEFAULT WITH (fillfactor = 70);
CREATE INDEX ON pay.p1 (customer); GRANT SELECT ON pay.p1 TO clerk;
CREATE TRIGGER same BEFORE UPDATE ON pay.p1 FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger();
CREATE VIEW pay.first AS TABLE pay.p1;
CREATE RULE kept AS ON DELETE TO pay.payment DO INSTEAD NOTHING;
INSERT INTO pay.payment VALUES (1, 1);

CREATE TABLE buyer (id int PRIMARY KEY); INSERT INTO buyer VALUES (1);
CREATE TABLE cart (id int PRIMARY KEY, buyer int REFERENCES buyer ON DELETE CASCADE); INSERT INTO cart VALUES (1, 1);
CREATE TABLE item (id int PRIMARY KEY, cart int REFERENCES cart ON DELETE CASCADE); INSERT INTO item VALUES (1, 1);
CREATE TABLE review (buyer int REFERENCES buyer ON DELETE SET NULL); INSERT INTO review VALUES (1);

CREATE SEQUENCE numbers; CREATE SEQUENCE untouched;
CREATE TABLE actor (id int PRIMARY KEY DEFAULT nextval('numbers'), n int DEFAULT nextval('untouched'));
INSERT INTO actor SELECT FROM generate_series(1, 3);

CREATE TABLE early (id int PRIMARY KEY); INSERT INTO early VALUES (1), (2);
CREATE TABLE again (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE again_1 PARTITION OF again DEFAULT;
CREATE INDEX ON again_1 (id); CREATE VIEW again_seen AS TABLE again; CREATE TABLE other (id int REFERENCES again);
CREATE TRIGGER noted BEFORE INSERT ON again FOR EACH ROW EXECUTE FUNCTION noted();
CREATE SCHEMA ring;
CREATE TABLE ring.store (id int PRIMARY KEY, boss int);
CREATE TABLE ring.staff (id int PRIMARY KEY, store int REFERENCES ring.store);
ALTER TABLE ring.store ADD FOREIGN KEY (boss) REFERENCES ring.staff;
CREATE TABLE ring.parts_replaced (n int); CREATE SEQUENCE ring.invoice; SELECT setval('ring.invoice', 4711);
CREATE UNLOGGED TABLE ring.cache (n int PRIMARY KEY); CREATE UNLOGGED TABLE ring.stays (n int);
\connect - clerk
CREATE FUNCTION plain.day(t timestamptz) RETURNS date IMMUTABLE LANGUAGE plpgsql AS 'BEGIN RETURN t::date; END';
SET timezone = 'Asia/Tokyo';
CREATE TABLE plain.visit AS SELECT '2026-03-04 20:00+00'::timestamptz AS at;
CREATE INDEX ON plain.visit (plain.day(at));
"""
AFTER = r"""
DELETE FROM sale; DELETE FROM reading; DELETE FROM buyer;
TRUNCATE actor; ALTER SEQUENCE numbers RESTART;
DELETE FROM ticket; ALTER TYPE state RENAME VALUE 'payed' TO 'paid';
DROP TABLE pay.payment, ring.store, ring.staff, ring.cache CASCADE;
DROP TABLE again CASCADE;
CREATE TABLE again (id int PRIMARY KEY) PARTITION BY LIST (id); CREATE TABLE again_1 PARTITION OF again DEFAULT;
CREATE INDEX ON again_1 (id); CREATE VIEW again_seen AS TABLE again;
ALTER TABLE early RENAME TO late; DELETE FROM late WHERE id = 1;
DROP TABLE ring.parts_replaced; DROP SEQUENCE ring.invoice;
\connect - postgres
DROP TABLE film.film, lent.film CASCADE;
"""
NAMES = (
    "sale abroad reading account ticket fresh item cart buyer late again actor film.film lent.film pay.payment ring.*"
)


def dump(site: Site, schema: str) -> list[str]:
    cluster = site.cluster
    login = f"host={cluster.folder} port={cluster.port} user=postgres dbname=shop"
    text = cluster.as_owner(f"{cluster.bin}/pg_dump", "--inserts", f"--schema={schema}", login).stdout
    text = re.sub(r"^(--|\\).*\n", "", text, flags=re.MULTILINE)
    return sorted(one.strip().removesuffix(" NOT VALID") for one in text.split(";\n"))


def full(names: str) -> str:
    return ",".join(f"shop.{name}" if "." in name else f"shop.public.{name}" for name in names.split())


class Damaged:
    """All tables after their mistakes, with their rows from one temporary copy."""

    def __init__(self, cluster: real.Cluster) -> None:
        with (cluster.folder / "data/postgresql.conf").open("a") as file:
            file.write("timezone = 'Asia/Tokyo'\n")
        self.site = site = Site(cluster, BEFORE)
        self.before = {schema: dump(site, schema) for schema in ("film", "pay")}
        self.sales = site.ask("TABLE sale")
        site.damage(AFTER)
        self.present = site.step("planned", full(NAMES))
        self.extracted = site.step("extracted", full(NAMES), present=self.present, existed=True)

    def load(self, names: str, **given: t.Any) -> dict[str, t.Any]:
        return self.site.step("loaded", full(names), **{"extracted": {**self.extracted, "left_out": {}}, **given})

    def follow(self, loaded: dict[str, t.Any], titles: str) -> list[str]:
        """Run the printed parts with these titles in their order, each as the role that it names."""
        found = re.findall(rf"^-- (?:{titles}).*, as role (\w+)\n((?s:SET .*?)\$part\$;)", loaded["sql"], re.MULTILINE)
        for role, sql in found:
            self.site.ask(sql, role)
        return [role for role, _sql in found]


@pytest.fixture(scope="module")
def damaged(tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[Damaged]:
    with real.real_cluster() as cluster, pytest.MonkeyPatch.context() as patch:
        patch.setattr(operation_lock, "DIRECTORY", tmp_path_factory.mktemp("locks"))
        yield Damaged(cluster)


def bad(answer: dict[str, t.Any]) -> dict[str, str]:
    return {one["name"]: f"{one['verdict']}: {one['reason']}" for one in answer["checks"] if one["verdict"] != "passed"}


@pytest.mark.reported("restores-1")
def test_the_rows_of_child_tables_return_with_their_parent(damaged: Damaged) -> None:
    loaded = damaged.load("reading")
    assert bad(loaded) == {}
    report = "\n".join(loaded["report"])
    assert "Without the tables that inherit from it: Rows only in public.reading_restored: 0" in report
    assert "public.reading_hot under the name public.reading. These rows are NOT restored" in report
    assert "The rows of unlogged table public.reading_hot are not restored." in damaged.present["plan"]
    damaged.follow(loaded, "Bring deleted|Replace all")
    assert damaged.site.ask("SELECT count(*) FROM reading") == "500"


def test_rows_that_the_first_reading_misses_fail_the_verdict(damaged: Damaged, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(creation_sql, "rows_in", lambda _table: "COPY public.account_restored FROM STDIN WHERE false")
    loaded = damaged.load("account")
    assert "it has 0 rows, but the temporary copy had 1" in bad(loaded)["rows_equal_copy"]
    assert "may NOT have the rows" in loaded["report"][0]


@pytest.mark.reported("restores-6")
def test_values_and_indexes_are_computed_with_the_settings_of_the_owner(damaged: Damaged) -> None:
    loaded, site = damaged.load("sale"), damaged.site
    assert bad(loaded) == {}
    by_index = "SET enable_seqscan = off; SELECT min(id), max(id) FROM sale_restored WHERE day_of(at) = '2026-03-05'"
    assert site.ask(by_index) == "24|47"
    # The operator's client has another time zone, and the trigger needs the owner's search path.
    merge = loaded["tables"]["shop.public.sale"]["merge"]["bring deleted rows back"]
    site.ask(f"SET timezone = 'UTC'; SET search_path = ''; {merge}")
    assert site.ask("SELECT * FROM sale ORDER BY id") == damaged.sales


def test_values_that_cannot_be_computed_again_fail_the_verdict(damaged: Damaged) -> None:
    assert re.match(r"failed: .* generated column day", bad(damaged.load("abroad"))["rows_equal_copy"])


@pytest.mark.reported("restores-9")
def test_a_changed_type_is_named_and_the_other_tables_keep_their_sql(damaged: Damaged) -> None:
    loaded = damaged.load("ticket account")
    assert list(loaded["tables"]) == ["shop.public.account"]
    assert bad(loaded) == {"rows_equal_copy": "failed: shop.public.ticket was not restored"}
    assert "CREATE TYPE public.state AS ENUM ('new', 'payed')" in loaded["report"][-1]
    assert "DROP TABLE public.account_restored;" in loaded["sql"] and "Nothing was changed" not in str(loaded)
    with pytest.raises(UnknownError, match=r"Changed or dropped since .* type public.state") as caught:
        damaged.load("ticket")
    assert (caught.value.next_playbook, caught.value.changed) == ("restore_copy", False)
    assert bad(damaged.load("fresh"))["same_types_and_functions"].startswith("unknown: ")


@pytest.mark.reported("restores-11")
def test_a_table_of_a_superuser_returns_with_its_views(damaged: Damaged) -> None:
    loaded = damaged.load("film.film")
    assert re.match(r"failed: .*view film.film_list.*materialized view film.best", bad(loaded)["table_complete"])
    assert set(damaged.follow(loaded, "Or put|After all swaps")) == {"postgres"}
    assert dump(damaged.site, "film") == damaged.before["film"]


@pytest.mark.reported("restores-11")
def test_each_part_names_a_role_that_can_run_it(damaged: Damaged) -> None:
    loaded = damaged.load("lent.film", owner="app")
    assert damaged.follow(loaded, "First|Or put|After the swap") == ["postgres", "app", "postgres"]
    keys = "SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND connamespace = 'lent'::regnamespace"
    assert damaged.site.ask(keys) == "2"
    damaged.follow(loaded, "After all swaps")
    assert damaged.site.ask("SELECT id FROM lent.best") == "1"


@pytest.mark.reported("restores-12")
def test_the_objects_of_partitions_are_named_with_their_sql(damaged: Damaged) -> None:
    loaded = damaged.load("pay.payment")
    reason = bad(loaded)["table_complete"]
    assert reason.startswith("failed: ") and "index pay.p1_customer_idx" in reason and "p1_customer_fkey" in reason
    damaged.follow(loaded, "Or put|After all swaps")
    assert dump(damaged.site, "pay") == damaged.before["pay"]


@pytest.mark.reported("restores-14")
def test_merges_are_printed_parents_first_and_other_changed_tables_are_named(damaged: Damaged) -> None:
    loaded = damaged.load("item cart buyer")
    assert bad(loaded) == {}
    [note] = [line for line in loaded["report"] if "may also have changed" in line]
    assert "public.review" in note and "SET NULL" in note
    damaged.follow(loaded, "Bring deleted")
    assert damaged.site.ask("TABLE item") == "1|1"


def test_a_restarted_sequence_that_the_table_does_not_own_is_named(damaged: Damaged) -> None:
    loaded = damaged.load("actor")
    assert bad(loaded) == {"table_complete": "failed: not restored: the position of sequence public.numbers"}
    damaged.follow(loaded, "Bring deleted|After all swaps")
    assert int(damaged.site.ask("INSERT INTO actor DEFAULT VALUES RETURNING id")) > 3


def test_a_renamed_table_is_found_under_the_name_that_it_had(damaged: Damaged) -> None:
    assert "shop.public.early" in damaged.extracted["definitions"]
    loaded = damaged.load("early")
    assert "The table that was public.early then is now shop.public.late." in loaded["report"]
    assert damaged.follow(loaded, "Bring deleted|Or put") == ["app"]
    assert damaged.site.ask("SELECT count(*) FROM late") == "2"


def test_only_what_a_migration_did_not_create_again_is_missing(damaged: Damaged) -> None:
    [found] = damaged.load("again")["tables"].values()
    assert "The current public.again is another table than the one that had this name then." in found["notes"]
    missing = [name.split(" BEFORE")[0] for one in found["lost"] for name in one["names"]]
    assert missing == ["CREATE TRIGGER noted", "constraint other_id_fkey on table public.other"]


def test_a_relation_that_the_plan_did_not_name_fails_the_verdict(damaged: Damaged) -> None:
    assert "unlogged table ring.stays" in damaged.present["left_out"]
    loaded = damaged.load("ring.store ring.staff", extracted=damaged.extracted)
    [reason] = bad(loaded).values()
    named = set(reason.removeprefix("failed: not restored: ").split("; "))
    assert named == {"unlogged table ring.cache", "table ring.parts_replaced", "sequence ring.invoice"}
    assert "CREATE SEQUENCE ring.invoice" in loaded["sql"] and "setval('ring.invoice', 4711)" in loaded["sql"]
    assert "CREATE UNLOGGED TABLE ring.cache (n integer);" in loaded["sql"]
    damaged.follow(loaded, "Or put")
    keys = "SELECT count(*) FROM pg_constraint WHERE contype = 'f' AND connamespace = 'ring'::regnamespace"
    assert damaged.site.ask(keys) == "2", "the tables refer to each other"


@pytest.mark.reported("restores-6")
def test_verify_checks_indexes_with_the_settings_of_their_owners(
    damaged: Damaged, monkeypatch: pytest.MonkeyPatch
) -> None:
    site, cluster = damaged.site, damaged.site.cluster
    monkeypatch.setattr(scratch, "STATE", cluster.folder / "state")
    monkeypatch.setenv("PGBACKREST_CONFIG", str(cluster.conf))
    place = scratch.Place(
        str(cluster.bin), "postgres", site.root, str(cluster.conf), site.params("", "")["restore_command"]
    )
    params = {name: option.get("default") for name, option in content_manifest.argument_spec().items()}

    def structure() -> dict[str, str]:
        given = {"descriptor": str(cluster.folder / "member.json"), "repos": [1]}
        content_manifest.act(params | given, check_mode=False, run=command.run)
        cluster.archive()
        answer = verification.verify(Order(real.STANZA, level="full"), place, run=command.run)
        return next(one for one in answer["checks"] if one["name"].startswith("structure"))

    site.ask("INSERT INTO sale VALUES (99, '2026-03-04 00:30+01')")
    assert structure()["verdict"] == "passed"
    site.ask("SET timezone = 'UTC'; INSERT INTO plain.visit VALUES ('2026-03-04 21:00+00')", "clerk")
    found = structure()
    assert found["verdict"] == "failed" and "visit_day_idx" in found["reason"]

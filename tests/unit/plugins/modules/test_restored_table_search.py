# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module restored_table finds mistakes in real WAL, across segments and timelines."""

from __future__ import annotations

import re
import typing as t

import pytest
import real_cluster as real
from table_site import Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]
BEFORE = """
CREATE TABLE items AS SELECT generate_series(1, 100) AS n;
CREATE INDEX ON items (n);
CREATE TABLE other AS TABLE items;
CREATE TABLE gone AS TABLE items;
CREATE TABLE twice ();
CREATE TABLE log (n int) PARTITION BY LIST (n);
CREATE TABLE log_1 PARTITION OF log DEFAULT;
"""
#: The large message begins in one segment and ends in the next one. The other one imitates a deleted row.
MISTAKES = r"""
UPDATE items SET n = n WHERE n <= 3;
BEGIN; UPDATE items SET n = 0; DROP TABLE gone; ROLLBACK;
UPDATE other SET n = 0;
BEGIN;
SAVEPOINT kept; UPDATE items SET n = -n WHERE n <= 40; RELEASE kept;
SELECT pg_logical_emit_message(true, '', repeat('x', 17000000));
SAVEPOINT undone; UPDATE items SET n = n; ROLLBACK TO undone;
UPDATE items SET n = -n WHERE n > 90;
COMMIT;
SELECT pg_logical_emit_message(true, format(
  E'\nrmgr: Heap len tx: %s, lsn: %s, prev 0/0, desc: DELETE off 1, blkref #0: rel 1663/%s/%s blk 0\n',
  pg_current_xact_id(), pg_current_wal_insert_lsn() + 1, oid, pg_relation_filenode('items')), '')
  FROM pg_database WHERE datname = 'shop';
REINDEX TABLE items;
DROP TABLE gone;
DROP TABLE twice; CREATE TABLE twice ();
"""
LATER = "TRUNCATE log; CREATE TABLE gone (n int); CREATE TABLE brief (); DROP TABLE brief, twice;"


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[Site]:
    with real.real_cluster() as cluster, pytest.MonkeyPatch.context() as patch:
        patch.setattr(operation_lock, "DIRECTORY", tmp_path_factory.mktemp("locks"))
        made = Site(cluster, BEFORE)
        made.ask(MISTAKES)
        cluster.write(cluster.folder / "data/standby.signal", "")
        cluster.control("data", "restart", f"--log={cluster.folder}/data.log")
        cluster.control("data", "promote")
        made.damage(LATER)
        yield made


def searched(site: Site, name: str, kind: str, **more: str) -> dict[str, t.Any]:
    present = site.step("planned", f"shop.public.{name}", time=None)
    return site.step("searched", f"shop.public.{name}", present=present, before=kind, timeline=2, **more)


def test_updates_are_listed_by_size_and_the_advised_time_is_just_before_the_largest(site: Site) -> None:
    with pytest.raises(InputError, match="several transactions") as caught:
        searched(site, "items", "update")
    assert re.findall(r"updated (\d+) rows", caught.value.possible) == ["50", "3"]
    site.moment = dict(caught.value.next_variables or {})["resilience_restore_time"]
    site.restore("shop.public.items")
    assert site.ask("SELECT min(n), count(*) FROM items_restored") == "1|100"


def test_drops_are_found_of_a_replaced_table_and_of_one_that_no_backup_has(site: Site) -> None:
    gone, brief = (searched(site, name, "drop")["time"] for name in ("gone", "brief"))
    assert gone < searched(site, "log", "truncate")["time"] < brief
    assert site.left() == []


@pytest.mark.parametrize("kind", ["delete", "truncate"])
def test_a_forged_record_and_a_new_index_are_no_mistakes(site: Site, kind: str) -> None:
    with pytest.raises(InputError, match=f"no {kind.upper()} of"):
        searched(site, "items", kind)


def test_the_search_begins_at_the_given_time(site: Site) -> None:
    later = searched(site, "log", "truncate")["time"]
    with pytest.raises(InputError, match="no UPDATE of"):
        searched(site, "other", "update", since=later)


@pytest.mark.reported("restores-13")
def test_the_user_chooses_between_two_drops_of_one_name(site: Site) -> None:
    with pytest.raises(InputError, match="several transactions") as caught:
        searched(site, "twice", "drop")
    first, second = map(int, re.findall(r"transaction (\d+) dropped", caught.value.possible))
    assert first < second
    advised = dict(caught.value.next_variables or {})
    site.moment = advised["resilience_restore_time"]
    # The search has seen the table, so the advised command is not refused for a table that is newer than its time.
    site.ask("CREATE TABLE twice (n int)")
    site.cluster.archive()
    present = site.step("planned", "shop.public.twice")
    given = {"present": present, "check_mode": True, "existed": advised.get("resilience_table_existed", False)}
    assert site.step("extracted", "shop.public.twice", **given)["label"] == site.label

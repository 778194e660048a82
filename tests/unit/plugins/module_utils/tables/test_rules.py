# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names of tables, facts about a table before a restore, and the SQL for the user."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import (
    names_sql,
    rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table

INVOICES = Table("shop", "public", "invoices")
#: 1766074737 is 2025-12-18 16:18:57 UTC.
MOMENT = 1766074737.0
RECORD = "rmgr: {} len (rec/tot): 34/ 34, tx: {:>10}, lsn: 0/0300{:04X}, prev 0/03000000, desc: {}"
WAL = "\n".join([
    RECORD.format("Transaction", 700, 1, "COMMIT 2025-12-18 16:18:50.000000 UTC"),
    RECORD.format("Standby", 0, 2, "RUNNING_XACTS nextXid 702 latestCompletedXid 701 oldestRunningXid 702"),
    RECORD.format("Transaction", 702, 3, "COMMIT 2025-12-18 16:18:58.000000 UTC; inval msgs: catcache 51"),
    RECORD.format("Standby", 0, 4, "RUNNING_XACTS nextXid 705 latestCompletedXid 704 oldestRunningXid 705"),
])  # fmt: skip


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("shop.public.invoices", ("shop", "public", "invoices")),
        ("Shop.public.Old invoices", ("Shop", "public", "Old invoices")),
        ('shop.public."a.b ""c"""', ("shop", "public", 'a.b "c"')),
    ],
)
def test_a_name_is_read_as_postgresql_stores_it(text: str, parts: tuple[str, ...]) -> None:
    assert Table.parse(text) == Table(*parts)


@pytest.mark.parametrize("text", ["", "invoices", "public.invoices", "a.b.c.d", "a..c", "a.b.", 'a.b."c', 'a.b."c"d'])
def test_a_name_without_all_parts_is_refused(text: str) -> None:
    with pytest.raises(InputError, match="needs its database and schema"):
        Table.parse(text)


def test_tables_of_two_databases_are_refused() -> None:
    assert rules.parse(["shop.public.invoices", " shop.public.invoices"]) == [INVOICES]
    with pytest.raises(InputError) as caught:
        rules.parse(["shop.public.invoices", "office.public.invoices"])
    assert caught.value.given == "office, shop"


@pytest.mark.parametrize(("transaction", "later"), [(700, False), (701, False), (702, True), (704, False), (705, True)])
def test_wal_shows_whether_a_table_is_newer_than_the_target(transaction: int, later: bool) -> None:
    """Transaction 704 may have begun before the target. Only the restore can show it."""
    assert rules.created_later(WAL, transaction, MOMENT) is later


def manifest(*relations: str) -> dict[str, t.Any]:
    return {"databases": {"shop": {"relations": {name: {} for name in relations}}}}


@pytest.mark.parametrize(
    ("exists", "listings", "later", "refused"),
    [
        (True, [], False, False),
        (True, [], True, True),
        (True, [manifest("public.invoices")], True, False),  # dropped, and created again
        (False, [], False, False),
        (False, [manifest("public.invoices"), manifest()], False, False),
        (False, [manifest(), manifest()], False, True),
        (False, [manifest("public.invoices_2025")], False, False),  # perhaps a partition
        (False, [manifest("public.invoicesofold")], False, True),
        (False, [{"databases": {}}], False, False),  # the database could not be read
    ],
)
def test_an_unknown_table_is_refused(exists: bool, listings: t.Any, later: bool, refused: bool) -> None:
    present = {"exists": exists, "similar": []}
    try:
        rules.demand_existed(INVOICES, "then", present, listings, later)
    except InputError as error:
        assert refused, error
    else:
        assert not refused


def test_a_hypertable_with_a_compressed_chunk_is_refused() -> None:
    """9: compressed, with newer rows beside the compressed ones."""
    table = {"chunks": [{"schema": "s", "name": "own", "text": "s.own"}]}
    rules.demand_uncompressed(INVOICES, table, [("s", "own", "0"), ("s", "other", "1")])
    with pytest.raises(RefusedError, match="1 of its chunks were compressed"):
        rules.demand_uncompressed(INVOICES, table, [("s", "own", "9")])


def test_a_long_name_stays_unique_and_complete_characters_remain() -> None:
    names = [names_sql.beside("ü" * 30 + end) for end in ("a", "b")]
    assert len(set(names)) == 2
    assert all(len(name.encode()) <= 63 and name.endswith("_restored") for name in names)


def test_names_have_quotes_only_if_necessary() -> None:
    assert [names_sql.quoted(name) for name in ("a_1", "order", "A", 'a"b')] == ["a_1", '"order"', '"A"', '"a""b"']


@pytest.mark.parametrize(
    ("labels", "changed"),
    [
        ({"1": "new", "2": "payed", "3": "sent"}, False),
        ({"7": "new", "8": "payed"}, False),  # dropped, and created again
        ({"1": "new", "2": "paid"}, True),
        ({"1": "new", "2": "paid", "3": "payed"}, True),  # the old name means a new value
    ],
)
def test_an_enum_has_changed_if_an_old_name_lost_its_meaning(labels: dict[str, str], changed: bool) -> None:
    then = {"type state": {"labels": {"1": "new", "2": "payed"}, "sql": "old"}}
    assert bool(rules.changed_code(then, {"type state": {"labels": labels, "sql": "new"}})) is changed

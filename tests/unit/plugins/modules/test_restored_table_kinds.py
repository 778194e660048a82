# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""After the swap, each kind of table has its old rows and its old definition, as pg_dump and psql show them.

Each kind is tested twice: after a DELETE, and after a DROP. `make bench ONLY=table_kinds` counts these tests.
"""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest
import real_cluster as real
import yaml
from table_site import Site

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock

pytestmark = [
    pytest.mark.acceptance,
    pytest.mark.table_kind,
    pytest.mark.skipif(real.REASON is not None, reason=real.REASON or ""),
]
KINDS: dict[str, str] = yaml.safe_load(Path(__file__).with_name("table_kinds.yml").read_text(encoding="utf-8"))
MISTAKES = {"deleted": "DELETE FROM {};", "dropped": "DROP TABLE IF EXISTS {} CASCADE;"}
SCHEMAS = {f"{kind}_{mistake}": script for kind, script in KINDS.items() for mistake in MISTAKES}
TABLES = """SELECT oid::regclass FROM pg_class
 WHERE relnamespace = '{}'::regnamespace AND relkind IN ('r', 'p') AND relname ~ '{}' ORDER BY pg_class.oid"""
OBJECTS_DAMAGED = """SELECT lo_put(column1, 3, 'overwritten') FROM large_objects_deleted.t;
SELECT lo_unlink(column1) FROM large_objects_dropped.t;
SELECT lo_unlink(unnest(column1)) FROM large_objects_in_array_deleted.t;"""


def state(site: Site, schema: str) -> list[str]:
    """Definitions and rows. Not compared: OIDs, positions of sequences, whether inherited columns are also local."""
    cluster = site.cluster
    login = f"host={cluster.folder} port={cluster.port} user=postgres dbname=shop"
    text = cluster.as_owner(f"{cluster.bin}/pg_dump", "--inserts", f"--schema={schema}", login).stdout
    text = re.sub(r"^(--|\\(un)?restrict|SELECT pg_catalog.setval).*\n", "", text, flags=re.MULTILINE)
    asked = f"\\pset tuples_only off\n\\d+ {schema}.*\n"
    if schema.startswith("large_objects"):
        objects = "pg_largeobject_metadata ON oid = ANY (ARRAY[]::oid[] || column1)"
        asked += f"SELECT lomowner, lo_get(oid) FROM {schema}.t JOIN {objects} ORDER BY oid"
    shown = re.sub(r"hash_partition\('\d+'", "hash_partition(", site.ask(asked))
    return sorted(one.strip() for one in text.split(";\n") if "\nINHERITS" not in one) + shown.splitlines()


class Damaged:
    """All kinds after their mistakes, with their rows from one temporary copy."""

    def __init__(self, cluster: real.Cluster) -> None:
        made = (f"CREATE SCHEMA {name}; SET search_path = {name}, public; {sql};" for name, sql in SCHEMAS.items())
        self.site = site = Site(cluster, "\n".join(made))
        self.before = {schema: state(site, schema) for schema in SCHEMAS}
        tables = {schema: site.ask(TABLES.format(schema, "^t")).splitlines() for schema in SCHEMAS}
        mistakes = (MISTAKES[schema.rpartition("_")[2]].format(one) for schema in SCHEMAS for one in tables[schema])
        site.damage(OBJECTS_DAMAGED + "".join(mistakes))
        self.names = {schema: ",".join(f"shop.{one}" for one in own) for schema, own in tables.items()}
        names = ",".join(self.names.values())
        self.extracted = site.step("extracted", names, present=site.step("planned", names), timeout=900.0)


@pytest.fixture(scope="module")
def damaged(tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[Damaged]:
    with real.real_cluster() as cluster, pytest.MonkeyPatch.context() as patch:
        patch.setattr(operation_lock, "DIRECTORY", tmp_path_factory.mktemp("locks"))
        yield Damaged(cluster)


@pytest.mark.parametrize("kind", KINDS)
def test_a_table_returns_exactly(damaged: Damaged, kind: str) -> None:
    site = damaged.site
    for schema in (f"{kind}_{mistake}" for mistake in MISTAKES):
        loaded = site.step("loaded", damaged.names[schema], extracted=damaged.extracted)
        assert [one for one in loaded["checks"] if one["verdict"] != "passed"] == []
        for found in loaded["tables"].values():
            assert found["blocks_swap"] == []
            site.ask(found["swap"])
        # Only VALIDATE CONSTRAINT is left to the user.
        left = [line for found in loaded["tables"].values() for line in found["not_kept"]]
        assert [line for line in left if "VALIDATE CONSTRAINT" not in line] == []
        old = site.ask(TABLES.format(schema, "(_replaced|_objects_restored)$")).splitlines()
        site.ask("".join(left) + (f"DROP TABLE {', '.join(old)};" if old else ""))
        assert state(site, schema) == damaged.before[schema]

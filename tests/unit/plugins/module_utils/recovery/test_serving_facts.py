# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real server names what its databases use and its host lacks."""

from __future__ import annotations

import pytest
from real_cluster import REASON, STANZA, become_user, real_cluster

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import serving_facts

pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]

#: The catalogs of a host that has more: WAL would bring these rows.
SHOP = """
CREATE EXTENSION hstore; CREATE EXTENSION citext;
UPDATE pg_proc SET probin = '$libdir/elsewhere' WHERE probin = '$libdir/hstore';
CREATE TEXT SEARCH DICTIONARY here (TEMPLATE = simple, STOPWORDS = english);
CREATE TEXT SEARCH DICTIONARY there (TEMPLATE = simple, STOPWORDS = german);
UPDATE pg_ts_dict SET dictinitoption = $$stopwords = 'klingon'$$ WHERE dictname = 'there';
CREATE COLLATION used (locale = 'C'); CREATE COLLATION unused (locale = 'C'); CREATE COLLATION aged (locale = 'C');
CREATE TABLE sorted (a text COLLATE used, b text COLLATE aged);
UPDATE pg_collation SET collcollate = collname || '_XX' WHERE collname IN ('used', 'unused');
UPDATE pg_collation SET collversion = '1.0' WHERE collname = 'aged';
CREATE ROLE clerk; ALTER ROLE clerk SET session_preload_libraries = auto_explain, spy;
CREATE UNLOGGED TABLE "Carts" AS SELECT 1; CREATE UNLOGGED TABLE bare (i int);
ALTER ROLE clerk IN DATABASE shop SET synchronous_commit = local;
CREATE SUBSCRIPTION prices CONNECTION 'dbname=none' PUBLICATION prices WITH (connect = false);
"""


@pytest.mark.reported("ha-4")
@pytest.mark.reported("ha-5")
def test_a_member_names_what_wal_does_not_carry() -> None:
    with real_cluster() as cluster:
        roles = "CREATE ROLE resilience_reader LOGIN; CREATE DATABASE shop; CREATE DATABASE closed;"
        cluster.ask("postgres", "postgres", f"{roles} REVOKE CONNECT ON DATABASE closed FROM PUBLIC")
        cluster.ask("postgres", "shop", SHOP)
        cluster.ask("postgres", "postgres", "ALTER SYSTEM SET max_worker_processes = 9")
        cluster.ask("postgres", "postgres", "SELECT pg_reload_conf()")
        member = {
            "name": "one", "bin_dir": str(cluster.bin), "socket_dir": str(cluster.folder), "port": cluster.port,
            "os_user": become_user(), "data_dir": str(cluster.folder / "data"), "stanza": STANZA,
        }  # fmt: skip
        assert serving_facts.read(member, run=run) == {
            "name": "one",
            "lacks": [
                "the library $libdir/elsewhere",
                "the library spy",
                "the locale used_XX",
                "the text search file klingon.stop",
                "version 1.0 of the sort order of collation aged",
            ],
            "unlogged": ['shop.public."Carts"'],
            "unlogged_all": ['shop.public."Carts"', "shop.public.bare"],
            "unread": ["closed"],
            "invalid": [],
            "prepared": [],
            "unwaited": ["role clerk in database shop"],
            "subscriptions": ["prices in database shop"],
            "pending_settings": {"max_worker_processes": "9"},
        }
        assert serving_facts.silent_repositories(member, cluster.conf, run=run) == []
        (cluster.folder / "repo2").chmod(0)
        assert serving_facts.silent_repositories(member, cluster.conf, run=run) == [2]

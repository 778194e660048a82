# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the observer and the exporter read from a real member: settings of ALTER SYSTEM, and logical slots."""

from __future__ import annotations

import json
import typing as t

import pytest
import real_cluster as real
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts, topology_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]

QUERIES = yaml.safe_load((real.TOP / "roles/monitoring/files/member_queries.yml").read_text(encoding="utf-8"))


@pytest.fixture(scope="module")
def cluster() -> t.Iterator[real.Cluster]:
    with real.real_cluster() as cluster:
        cluster.sql("CREATE ROLE monitor LOGIN IN ROLE pg_monitor")
        yield cluster


def seen(cluster: real.Cluster) -> topology_rules.Member:
    said = json.loads(cluster.ask("monitor", "postgres", members_facts.READING))
    del said["in_recovery"]
    return topology_rules.Member("one", "a", topology_rules.Standing.PRIMARY, **said)


def after(cluster: real.Cluster, change: str) -> tuple[list[str], str]:
    """Return the hazards and the metric after ALTER SYSTEM."""
    cluster.sql(f"ALTER SYSTEM {change}")
    loaded = "SELECT pg_conf_load_time()"
    before = cluster.sql(loaded)
    cluster.sql("SELECT pg_reload_conf()")
    poll(lambda: cluster.sql(loaded) != before or None, timeout=60, interval=0.05, what="PostgreSQL reloads")
    metric = f"SELECT settings_weakened FROM ({QUERIES['resilience_postgresql']['query']}) AS metrics"
    return [one.code for one in topology_rules.hazards([seen(cluster)])], cluster.ask("monitor", "postgres", metric)


@pytest.mark.parametrize("setting", ["synchronous_standby_names = ''", "synchronous_commit = local", "fsync = false"])
def test_protection_that_alter_system_switched_off_is_found(cluster: real.Cluster, setting: str) -> None:
    assert after(cluster, f"SET {setting}") == (["commits_unprotected"], "1")
    assert after(cluster, "RESET ALL") == ([], "0")


def test_logical_slots_are_read(cluster: real.Cluster) -> None:
    assert seen(cluster).logical_slots is None
    cluster.control("data", "restart", f"--log={cluster.folder}/data.log", "--options=-c wal_level=logical")
    cluster.sql("SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')")
    assert seen(cluster).logical_slots == {"cdc": False}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the observer and the exporter read from a real member: settings of ALTER SYSTEM, slots, and standbys."""

from __future__ import annotations

import contextlib
import json
import socket
import threading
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


@contextlib.contextmanager
def narrow_link(cluster: real.Cluster) -> t.Iterator[int]:
    """A port for one connection to the primary, through which only the first 4 MB of its answers pass."""

    def carry(source: socket.socket, sink: socket.socket, left: int = 4 << 20) -> None:
        with contextlib.suppress(OSError):
            while left > 0 and (data := source.recv(1 << 16)):
                sink.sendall(data)
                left -= len(data)

    def serve() -> None:
        with listener.accept()[0] as standby:
            threading.Thread(target=carry, args=[primary, standby], daemon=True).start()
            carry(standby, primary)

    with socket.create_server(("127.0.0.1", 0)) as listener, socket.socket(socket.AF_UNIX) as primary:
        primary.connect(f"{cluster.folder}/.s.PGSQL.{cluster.port}")
        threading.Thread(target=serve, daemon=True).start()
        yield listener.getsockname()[1]


def await_sender(cluster: real.Cluster, condition: str) -> None:
    asked = f"SELECT 1 FROM pg_stat_replication WHERE state = 'streaming' AND {condition}"
    poll(lambda: cluster.sql(asked) or None, timeout=120, interval=0.1, what=condition)


def test_a_standby_that_has_replayed_a_wal_switch_is_not_ahead() -> None:
    with real.real_cluster() as cluster:
        cluster.sql("CREATE ROLE monitor LOGIN IN ROLE pg_monitor")
        cluster.add_standby()
        cluster.control("standby", "stop")
        with narrow_link(cluster) as port:
            link = f"host=127.0.0.1 port={port} user=postgres sslmode=disable gssencmode=disable"
            options = f'--options=-c primary_conninfo="{link}" -c wal_receiver_status_interval=1'
            cluster.control("standby", "start", f"--log={cluster.folder}/standby.log", options)
            await_sender(cluster, "true")
            cluster.sql("CREATE TABLE one (); SELECT pg_switch_wal()")
            await_sender(cluster, "replay_lsn > sent_lsn")
            assert [sender["ahead"] for sender in seen(cluster).senders] == [False]


def test_a_standby_is_ahead_of_a_primary_on_an_old_copy_of_its_disk() -> None:
    with real.real_cluster() as cluster:
        cluster.sql("CREATE ROLE monitor LOGIN IN ROLE pg_monitor")
        cluster.add_standby()
        # A shutdown with archiving would begin a new segment, which the old copy then refuses to stream.
        cluster.kill()
        cluster.as_owner("cp", "--archive", f"{cluster.folder}/data", f"{cluster.folder}/old")
        cluster.start()
        cluster.sql("CREATE TABLE lost AS SELECT generate_series(1, 10000)")
        await_sender(cluster, f"replay_lsn >= '{cluster.sql('SELECT pg_current_wal_lsn()')}'")
        cluster.kill()
        cluster.as_owner("sh", "-c", f"cd {cluster.folder} && rm -r data && mv old data")
        cluster.start()
        await_sender(cluster, "replay_lsn IS NOT NULL")
        assert [sender["ahead"] for sender in seen(cluster).senders] == [True]

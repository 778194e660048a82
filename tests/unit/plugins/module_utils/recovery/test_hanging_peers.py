# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real standby gets past a member that hangs. A socket that nobody reads stands in for the frozen host."""

from __future__ import annotations

import select
import socket
import typing as t

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import hanging_peers

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]


@pytest.mark.parametrize("hangs_first", [True, False], ids=["before the primary", "after a primary that was down"])
def test_a_standby_that_waits_for_a_hanging_member_streams_again(hangs_first: bool) -> None:
    with real.real_cluster() as cluster, socket.create_server(("127.0.0.1", 0)) as frozen:
        member = standby_of(cluster, frozen.getsockname()[1], hangs_first)
        file = cluster.folder / "standby" / hanging_peers.FILE
        usual = file.read_text(encoding="utf-8")
        cluster.control("data", "stop")
        cluster.control("standby", "restart", f"--log={cluster.folder}/standby.log")
        assert select.select([frozen], [], [], 60)[0], "the standby does not connect to the hanging member"
        cluster.start()

        assert hanging_peers.get_past(member, check_mode=True, run=run) is True
        assert not streams(cluster)
        assert hanging_peers.get_past(member, check_mode=False, run=run) is True
        poll(lambda: streams(cluster) or None, timeout=60, interval=0.05, what="the standby streams")
        assert hanging_peers.get_past(member, check_mode=False, run=run) is False

        frozen.close()
        assert hanging_peers.get_past(member, check_mode=False, run=run) is hangs_first
        assert file.read_text(encoding="utf-8") == usual


def test_a_member_that_is_down_changes_no_order() -> None:
    with real.real_cluster() as cluster, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        member = standby_of(cluster, closed.getsockname()[1], True)
        cluster.control("standby", "stop")
        assert hanging_peers.get_past(member, check_mode=False, run=run) is False


def streams(cluster: real.Cluster) -> bool:
    return cluster.sql("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") == "1"


def standby_of(cluster: real.Cluster, other_port: int, other_first: bool) -> dict[str, t.Any]:
    """Add a standby that knows the primary and one more member from its next start. Returns its descriptor."""
    cluster.add_standby()
    cluster.sql("ALTER SYSTEM SET listen_addresses = '127.0.0.1'")
    data = cluster.folder / "standby"
    ports = f"{other_port},{cluster.port}" if other_first else f"{cluster.port},{other_port}"
    conninfo = f"host=127.0.0.1,127.0.0.1 port={ports} user=postgres dbname=postgres connect_timeout=2"
    cluster.as_owner("mkdir", str(data / "conf.d"))
    cluster.write(data / hanging_peers.FILE, f"primary_conninfo = '{conninfo}'\n")
    cluster.write(data / "postgresql.auto.conf", "include_dir = 'conf.d'\n")
    return {
        "name": "standby", "bin_dir": str(cluster.bin), "socket_dir": str(cluster.folder), "port": cluster.standby_port,
        "os_user": real.become_user(), "config_dir": str(data),
    }  # fmt: skip

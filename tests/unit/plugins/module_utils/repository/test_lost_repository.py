# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A promoted standby archives what its primary could not, with real servers and repositories."""

from __future__ import annotations

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import lost_repository
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]

WRITE = "SELECT pg_logical_emit_message(true, 'test', '')"


def test_the_segments_before_the_fork_are_archived_once_and_no_others() -> None:
    with real.real_cluster() as cluster:
        cluster.sql("ALTER SYSTEM SET wal_keep_size = '256MB'")
        cluster.add_standby()
        cluster.sql(WRITE)
        cluster.archive()
        before = archived(cluster)
        cluster.sql("ALTER SYSTEM SET archive_command = ''")
        cluster.sql("SELECT pg_reload_conf()")
        waiting = {cluster.sql(f"{WRITE}; SELECT pg_walfile_name(pg_switch_wal())")[-24:] for _one in range(2)}
        lsn = cluster.sql(WRITE)
        replayed = f"SELECT replay_lsn >= '{lsn}' FROM pg_stat_replication"
        poll(lambda: cluster.sql(replayed) == "t" or None, timeout=60, interval=0.05, what="the standby has replayed")
        cluster.kill()
        cluster.control("standby", "promote")

        client = Client(run, real.STANZA, user=real.become_user(), options=(f"--config={cluster.conf}",))
        own = f"pg1-path={cluster.folder}/standby"
        counts = [lost_repository.archive_inherited(client, client.info(), repo, own) for repo in (1, 2, 1)]
        assert archived(cluster) - before == {*waiting, "00000002.history"}
        assert counts[1:] == [0, 0]


def archived(cluster: real.Cluster) -> set[str]:
    files = (cluster.folder / "repo2/archive").rglob("0000000?[.0]*")
    return {file.name.split("-")[0] for file in files if file.is_file()}


@pytest.mark.parametrize(("section", "two"), [("", True), ("[global:info]\n", False)])
def test_an_earlier_key_that_is_only_read_is_no_second_key(section: str, two: bool) -> None:
    assert lost_repository.has_two_keys(f"[global]\nrepo1-path=/a\n{section}repo21-path=/a/key-2\n") is two

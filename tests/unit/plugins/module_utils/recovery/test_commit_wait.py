# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real primary commits without its lost standby, and waits for it again when it is back."""

from __future__ import annotations

import json
import typing as t

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts, topology_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import commit_wait

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]

NAMES = 'ANY 1 ("walreceiver")'


@pytest.fixture
def cluster() -> t.Iterator[real.Cluster]:
    """A primary whose only synchronous standby is stopped."""
    with real.real_cluster() as cluster:
        cluster.add_standby()
        cluster.control("standby", "stop")
        data = cluster.folder / "data"
        cluster.as_owner("mkdir", str(data / "conf.d"))
        cluster.write(data / "conf.d/replication.conf", f"synchronous_standby_names = '{NAMES}'\n")
        cluster.write(data / "postgresql.conf", f"{(data / 'postgresql.conf').read_text()}include_dir = 'conf.d'\n")
        cluster.control("data", "restart", f"--log={cluster.folder}/data.log")
        yield cluster


def member(cluster: real.Cluster) -> dict[str, t.Any]:
    return {
        "name": "one", "bin_dir": str(cluster.bin), "socket_dir": str(cluster.folder), "port": cluster.port,
        "os_user": real.become_user(), "config_dir": str(cluster.folder / "data"),
    }  # fmt: skip


def hazards(cluster: real.Cluster) -> list[str]:
    said = json.loads(cluster.sql(members_facts.READING))
    del said["in_recovery"]
    seen = topology_rules.Member("one", "a", topology_rules.Standing.PRIMARY, **said)
    return [one.code for one in topology_rules.hazards([seen])]


def test_commits_go_on_without_the_standby_and_wait_for_it_again(cluster: real.Cluster) -> None:
    one = member(cluster)
    assert commit_wait.lift(one, 30, check_mode=True, run=run) is True
    assert hazards(cluster) == ["no_synchronous_standby"]

    assert [commit_wait.lift(one, 30, check_mode=False, run=run) for _run in range(2)] == [True, False]
    cluster.sql("CREATE TABLE written ()")
    assert commit_wait.restore(one, 30, check_mode=False, run=run) == (False, True)
    assert hazards(cluster) == ["commits_unconfirmed"]

    cluster.control("standby", "start", f"--log={cluster.folder}/standby.log")
    poll(lambda: cluster.sql(commit_wait.STREAMING) or None, timeout=60, interval=0.05, what="the standby streams")
    assert [commit_wait.restore(one, 30, check_mode=False, run=run) for _run in range(2)] == [
        (True, False),
        (False, False),
    ]
    assert cluster.sql(commit_wait.SHOW) == NAMES
    assert hazards(cluster) == []


def test_a_standby_that_was_not_promoted_gets_its_setting_back(cluster: real.Cluster) -> None:
    cluster.control("data", "stop")
    cluster.write(cluster.folder / "data/standby.signal", "")
    cluster.start()
    one = member(cluster)
    assert commit_wait.lift(one, 30, check_mode=False, run=run) is True
    assert commit_wait.restore(one, 30, check_mode=False, run=run) == (True, False)
    assert cluster.sql(commit_wait.SHOW) == NAMES


def test_a_setting_that_overrides_the_file_is_an_error(cluster: real.Cluster) -> None:
    cluster.sql("ALTER SYSTEM SET synchronous_standby_names = 'other'")
    with pytest.raises(UnknownError) as error:
        commit_wait.lift(member(cluster), 0.2, check_mode=False, run=run)
    assert error.value.changed and "pg_file_settings" in str(error.value.next_step)

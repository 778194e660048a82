# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of a rejoin finds the commits that a real standby has only received, whatever state it is in."""

from __future__ import annotations

import shutil
import types
import typing as t
from pathlib import Path

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import clock, command
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import rejoin
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Decision, Method, Source
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import TimelineSwitch

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]


class Delayed(t.NamedTuple):
    """A standby without its primary. It has received one commit between ``fork`` and ``end``, and not replayed it."""

    member: dict[str, t.Any]
    system_id: str
    fork: str
    end: str
    segment: Path

    def plan(self, *forks: str) -> Decision:
        """For a primary that has left one timeline at each of these positions."""
        history = [TimelineSwitch(number, lsn, "") for number, lsn in enumerate(forks, 1)]
        source = Source("pg-b1", self.system_id, len(forks) + 1, history)
        primary: t.Any = types.SimpleNamespace(run=command.run, identify=lambda: source)
        return rejoin.plan(self.member, primary, accept_loss=False)


@pytest.fixture(scope="module", params=["running", "restarted", "stopped", "killed"])
def delayed(request: pytest.FixtureRequest) -> t.Iterator[Delayed]:
    with real.real_cluster() as cluster:
        cluster.sql("ALTER SYSTEM SET recovery_min_apply_delay = '1h'")
        cluster.add_standby()
        cluster.sql("CREATE TABLE notes (n int)")
        fork = cluster.sql("SELECT pg_current_wal_insert_lsn()")
        cluster.sql("INSERT INTO notes VALUES (1)")
        end, name = cluster.sql("SELECT lsn, pg_walfile_name(lsn) FROM pg_current_wal_flush_lsn() lsn").split("|")
        received = f"SELECT 1 FROM pg_stat_replication WHERE flush_lsn >= '{end}'"
        clock.poll(lambda: cluster.sql(received) or None, timeout=60, interval=0.05, what="the standby has the commit")
        system_id = cluster.sql("SELECT system_identifier FROM pg_control_system()")
        cluster.kill()
        if request.param == "killed":
            cluster.kill("standby")
        elif request.param != "running":
            cluster.control("standby", "stop")
        if request.param == "restarted":
            cluster.control("standby", "start", f"--log={cluster.folder}/standby.log")
        member = {
            "name": "pg-a2", "bin_dir": str(cluster.bin), "data_dir": str(cluster.folder / "standby"),
            "socket_dir": str(cluster.folder), "port": cluster.standby_port, "os_user": real.become_user(),
        }  # fmt: skip
        yield Delayed(member, system_id, fork, end, cluster.folder / "standby" / "pg_wal" / name)


@pytest.mark.parametrize("later", [(), ("1/0",)], ids=["one failover", "two failovers"])
def test_a_commit_after_the_fork_is_found(delayed: Delayed, later: tuple[str, ...]) -> None:
    decision = delayed.plan(delayed.fork, *later)
    assert (decision.method, decision.fork_lsn, decision.timelines) == (Method.REWIND, delayed.fork, {1})


def test_wal_of_the_new_timeline_does_not_hide_that_commit(delayed: Delayed) -> None:
    fetched = delayed.segment.with_name(f"00000002{delayed.segment.name[8:]}")
    history = fetched.with_name("00000002.history")
    history.write_text(f"1\t{delayed.fork}\tfailover\n", encoding="utf-8")
    shutil.copy(delayed.segment, fetched)
    fetched.chmod(0o644)
    try:
        assert delayed.plan(delayed.fork).timelines == {1}
    finally:
        fetched.unlink()
        history.unlink()


@pytest.mark.parametrize("behind", [False, True])
def test_a_standby_whose_commits_the_primary_has_is_not_rewound(delayed: Delayed, behind: bool) -> None:
    decision = delayed.plan(*(("1/0", "2/0") if behind else (delayed.end,)))
    assert decision.fork_lsn is None and decision.method in (Method.START, Method.WAIT)

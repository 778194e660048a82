# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each possible fault is added to a healthy cluster. It must be found, and no other one."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import topology_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

SETTINGS = {"max_connections": "200", "max_wal_senders": "16"}


def sender(name: str, **more: t.Any) -> dict[str, t.Any]:
    return {"name": name, "state": "streaming", "sync_state": "quorum", **more}


PRIMARY = Member(
    name="pg-a1",
    region="a",
    standing=Standing.PRIMARY,
    system_id="77",
    timeline=3,
    written_lsn="0/5000148",
    synchronous_standby_names='ANY 1 ("pg-a2")',
    settings=SETTINGS,
    senders=[sender("pg-a2"), sender("pg-b1", sync_state="async")],
    slots=[{"name": "pg_a2", "active": True, "wal_status": "reserved"}],
    archiver={"failing": False, "last_failed": None, "command": "/usr/bin/pgbackrest --stanza=orders archive-push %p"},
)
STANDBY = Member(
    name="pg-a2",
    region="a",
    standing=Standing.STANDBY,
    system_id="77",
    timeline=3,
    written_lsn="0/5000100",
    replay_paused=False,
    receiving_from="pg-a1",
    settings=SETTINGS,
)
REMOTE = STANDBY._replace(name="pg-b1", region="b")
HEALTHY = [PRIMARY, STANDBY, REMOTE]


def codes(members: t.Sequence[Member]) -> list[str]:
    return [hazard.code for hazard in topology_rules.hazards(members)]


def test_a_healthy_cluster_has_no_hazard() -> None:
    assert codes(HEALTHY) == []
    assert topology_rules.verdict(HEALTHY) is Verdict.PASSED


FAULTS: dict[str, tuple[Member, Member]] = {
    "system_id_mismatch": (PRIMARY, STANDBY._replace(system_id="78")),
    "standby_not_streaming": (PRIMARY, STANDBY._replace(receiving_from=None)),
    "standby_ahead": (PRIMARY._replace(senders=[sender("pg-a2", ahead=True)]), STANDBY),
    "timeline_mismatch": (PRIMARY, STANDBY._replace(timeline=2)),
    "primary_replaced": (PRIMARY._replace(senders=[]), STANDBY._replace(timeline=4, receiving_from=None)),
    "replay_behind": (PRIMARY, STANDBY._replace(replay_waits_for="delay")),
    "replay_blocked": (PRIMARY, STANDBY._replace(replay_waits_for="reader", replay_age_seconds=6.0)),
    "replay_paused": (PRIMARY, STANDBY._replace(replay_paused=True)),
    "setting_below_primary": (PRIMARY, STANDBY._replace(settings={**SETTINGS, "max_connections": "100"})),
    "duplicate_name": (PRIMARY._replace(senders=[*PRIMARY.senders, sender("pg-a2")]), STANDBY),
    "no_synchronous_standby": (PRIMARY._replace(senders=[sender("pg-a2", sync_state="async")]), STANDBY),
    "slot_lost": (PRIMARY._replace(slots=[{"name": "pg_a2", "active": False, "wal_status": "lost"}]), STANDBY),
    "archiver_failing": (PRIMARY._replace(archiver={"failing": True, "last_failed": "0" * 24}), STANDBY),
    "archive_command_foreign": (PRIMARY._replace(archiver={"failing": False, "command": "false"}), STANDBY),
    "commits_unprotected": (PRIMARY, STANDBY._replace(weakened={"synchronous_standby_names": ""})),
    "member_starting": (PRIMARY, STANDBY._replace(standing=Standing.STARTING)),
    "member_refused": (PRIMARY, STANDBY._replace(standing=Standing.REFUSED)),
}


@pytest.mark.parametrize("code", sorted(FAULTS))
def test_each_fault_is_found_and_no_other_one(code: str) -> None:
    primary, standby = FAULTS[code]
    assert codes([primary, standby, REMOTE]) == [code]
    assert topology_rules.verdict([primary, standby, REMOTE]) is Verdict.FAILED
    assert topology_rules.verdict([primary, standby, REMOTE], tolerated=[code]) is Verdict.PASSED
    assert topology_rules.verdict([primary, standby, REMOTE], tolerated=["no_primary"]) is Verdict.FAILED


def test_a_higher_position_counts_only_if_the_primary_sends_nothing() -> None:
    later = STANDBY._replace(written_lsn="0/6000000")
    assert codes([PRIMARY, later]) == []
    assert codes([PRIMARY._replace(slots=[{**PRIMARY.slots[0], "active": False}]), later]) == ["standby_ahead"]


def test_a_receiver_without_a_stream_is_a_hazard() -> None:
    receivers = {"repo_a_receiver": "repo-a-receiver"}
    slot = {"name": "repo_a_receiver", "active": True, "wal_status": "reserved"}
    there, away = [{**PRIMARY._asdict(), "slots": [*PRIMARY.slots, {**slot, "active": on}]} for on in (True, False)]
    assert topology_rules.verdict([Member(**there), STANDBY, REMOTE], receivers=receivers) is Verdict.PASSED
    for gone in (Member(**away), PRIMARY):
        [hazard] = topology_rules.hazards([gone, STANDBY, REMOTE], receivers)
        assert (hazard.code, hazard.detail) == ("receiver_away", "repo-a-receiver does not receive WAL from pg-a1")


def test_with_two_primaries_neither_is_the_primary() -> None:
    members = [PRIMARY, STANDBY._replace(standing=Standing.PRIMARY), REMOTE]
    assert codes(members) == ["two_primaries"]
    assert topology_rules.sole_primary(members) is None
    assert "pg-a1 and pg-a2" in topology_rules.hazards(members)[0].detail


def test_a_standby_without_an_answer_is_unknown() -> None:
    members = [PRIMARY, STANDBY._replace(standing=Standing.UNSEEN), REMOTE]
    assert codes(members) == ["member_unseen"]
    assert topology_rules.verdict(members) is Verdict.UNKNOWN


def test_a_missing_primary_fails_only_if_all_members_answered() -> None:
    assert codes([STANDBY, REMOTE]) == ["no_primary"]
    assert topology_rules.verdict([STANDBY, REMOTE]) is Verdict.FAILED
    hidden = [PRIMARY._replace(standing=Standing.UNSEEN), STANDBY, REMOTE]
    assert sorted(codes(hidden)) == ["member_unseen", "no_primary"]
    assert topology_rules.verdict(hidden) is Verdict.UNKNOWN


def test_failures_come_before_unknown_results() -> None:
    members = [PRIMARY, STANDBY._replace(standing=Standing.UNSEEN), REMOTE._replace(receiving_from=None)]
    assert codes(members) == ["standby_not_streaming", "member_unseen"]


def test_a_synchronous_standby_that_still_catches_up_does_not_count() -> None:
    primary = PRIMARY._replace(senders=[sender("pg-a2", state="catchup")])
    assert codes([primary, STANDBY, REMOTE]) == ["no_synchronous_standby"]


def test_no_standby_is_required_if_commits_do_not_wait() -> None:
    assert codes([PRIMARY._replace(synchronous_standby_names="", senders=[]), STANDBY, REMOTE]) == []


def test_a_running_base_backup_is_no_duplicate() -> None:
    backup = [sender("pg_basebackup", state="backup"), sender("pg_basebackup")]
    assert codes([PRIMARY._replace(senders=[*PRIMARY.senders, *backup]), STANDBY, REMOTE]) == []


def test_a_higher_setting_on_a_standby_is_allowed() -> None:
    assert codes([PRIMARY, STANDBY._replace(settings={**SETTINGS, "max_connections": "300"}), REMOTE]) == []


@pytest.mark.parametrize(
    ("standby", "primary", "lag"),
    [("0/5000100", "0/5000148", 0x48), ("0/FFFFFFFF", "1/0", 1), ("1/8", "1/0", 0), (None, "1/0", None)],
)
def test_lag_is_the_wal_that_the_standby_has_not_received(standby: str | None, primary: str, lag: int | None) -> None:
    found = topology_rules.lag_bytes(STANDBY._replace(written_lsn=standby), PRIMARY._replace(written_lsn=primary))
    assert found == lag

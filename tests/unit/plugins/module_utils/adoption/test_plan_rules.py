# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An adoption needs one healthy cluster, and weakens neither its commits nor its slots."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.plan_rules import Plan, plan

Facts = dict[str, t.Any]
SERVER: Facts = {
    "primary": False, "system_id": "7", "lsn": "0/10", "streams": True, "port": 5432, "slot": "", "slots": [],
    "synchronous": "", "handed_over": False, "archives": True, "checksums": True, "uses_pgbackrest": False,
    "kept": {"max_slot_wal_keep_size": "-1"}, "replaced": [], "overriding": [], "blocking": [], "settings": {},
    "limits_slots": False, "adopted": False, "hba": "", "ident": [], "restart_seconds": 3,
}  # fmt: skip


def planned(
    a: Facts | None = None, b: Facts | None = None, repo: Facts | None = None, standing: str = "foreign"
) -> Plan:
    host = {"standing": standing, "obstacles": [], "stanza": False, "pgbackrest": "pgBackRest 2.55.1"}
    hosts = {
        "a": {**host, "server": {**SERVER, "primary": True, **(a or {})}},
        "b": {**host, "server": {**SERVER, **(b or {})}},
        "empty": host,
        "repo": {**host, **(repo or {})},
    }
    return plan(hosts, dict.fromkeys(hosts, 1))


REFUSED = {
    "belong to different clusters": planned(b={"system_id": "8"}),
    "a and b accept writes": planned(b={"primary": True}),
    "Add their primary": planned(a={"primary": False}),
    "b is ahead of its primary a": planned(b={"streams": False, "lsn": "1/0"}),
    "b does not stream": planned(b={"streams": False}),
    "wait for 2 standbys, but for 1": planned(a={"synchronous": "FIRST 2 (x, y)"}),
    "belongs to another cluster": planned(repo={"repository": {"system_id": "8", "backups": 1}}),
    "does not have its stanza": planned(a={"uses_pgbackrest": True}),
    "repo has pgBackRest 2.45": planned(repo={"pgbackrest": "pgBackRest 2.45"}),
    "repo already serves another cluster with the same name": planned(repo={"standing": "ours"}),
    "repo: its own reason": planned(repo={"obstacles": ["its own reason"]}),
    "no member has a PostgreSQL cluster": plan({"a": {"standing": "foreign", "obstacles": []}}, {}),
}


@pytest.mark.parametrize("words", REFUSED)
def test_hosts_that_are_not_one_healthy_cluster_are_refused(words: str) -> None:
    [only] = REFUSED[words].obstacles
    assert words in only and not REFUSED[words].adopts


def test_members_with_data_are_adopted() -> None:
    made = planned(b={"slot": "old"})
    assert (made.adopts, made.primary, made.members, made.slots) == (True, "a", ["a", "b"], ["old"])


def test_an_adoption_that_has_begun_continues_while_a_standby_reconnects() -> None:
    assert planned(b={"streams": False}, standing="begun").adopts


def test_new_members_of_an_adopted_cluster_inherit_from_its_present_primary() -> None:
    made = planned({"primary": False, "hba": "a"}, {"primary": True, "hba": "b\n\n", "adopted": True}, standing="ours")
    assert (made.adopts, made.obstacles, made.inheritance["hba"]) == (False, [], "b\n")
    assert planned(standing="ours") == Plan()


@pytest.mark.parametrize(
    ("names", "handed_over", "interim"),
    [
        ("", False, ""),
        ("old", False, 'ANY 1 (old, "b", during_adoption)'),
        ("first 1 (x, y)", False, 'ANY 1 (x, y, "b", during_adoption)'),
        ('ANY 1 (old, "b", during_adoption)', True, 'ANY 1 (old, "b", during_adoption)'),
        ('ANY 1 ("b")', True, None),
    ],
)
def test_commits_wait_for_as_many_standbys_as_before(names: str, handed_over: bool, interim: str | None) -> None:
    assert planned(a={"synchronous": names, "handed_over": handed_over}).interim == interim


@pytest.mark.parametrize(("slots", "stays"), [(["old"], False), (["old", "barman"], True)])
def test_no_member_limits_the_slot_of_another_program(slots: list[str], stays: bool) -> None:
    made = planned(a={"slots": slots}, b={"slot": "old"})
    assert {"max_slot_wal_keep_size" in record["kept"] for record in made.records.values()} == {stays}


def test_the_plan_says_if_commits_become_synchronous() -> None:
    assert "Commits become synchronous" in planned().notes[-1]
    assert "Commits become synchronous" not in planned(a={"synchronous": "b"}).notes[-1]


def test_the_slots_of_patroni_do_not_prevent_a_limit() -> None:
    made = planned(a={"patroni": {}, "slots": ["b"]}, b={"patroni": {}, "slots": ["a"], "slot": "b"})
    assert "max_slot_wal_keep_size" not in made.records["a"]["kept"]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What commits wait for after a failover, and whether a lost primary may have committed alone."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import commit_rules

Seen = dict[str, t.Any]
PAIR, WITH_RECEIVER = 'ANY 1 ("pg-a1")', 'ANY 1 ("pg-a1", "receiver")'
THREE, ALL_THREE = 'ANY 1 ("pg-a1", "pg-a3")', 'ANY 2 ("pg-a1", "pg-a3")'


def member(name: str, names: str = "", standing: str = "standby", **more: t.Any) -> Seen:
    return {
        "name": name, "region": name[3], "standing": standing, "timeline": 2, "replay_paused": False,
        "synchronous_standby_names": names, "unconfirmed": False, "weakened": {}, "senders": [],
        "written_lsn": "0/100" if standing == "standby" else None, **more,
    }  # fmt: skip


def cluster(*members: Seen, **more: t.Any) -> Seen:
    primary = next((one["name"] for one in members if one["standing"] == "primary"), None)
    recorded = {"unconfirmed": None, "confirmed_timeline": 2}
    return {"members": members, "primary": primary, "receivers": [], "patroni": None, **recorded, **more}


def plan(candidate: str, alone: str = "") -> Seen:
    return {
        "candidate": candidate, "candidate_lsn": "0/100", "timeline": 2, "lost": [{"name": "pg-a1"}], "msg": "",
        "not_tested": [], "old_primary": "pg-a1", "alone": alone,
    }  # fmt: skip


LOST = member("pg-a1", standing="unseen")
PATRONI = {"synchronous": True}
OUTLOOKS = {
    "two members": (cluster(LOST, member("pg-a2", PAIR)), "sync", "alone"),
    "two members, strict": (cluster(LOST, member("pg-a2", PAIR)), "sync_strict", "blocked"),
    "async": (cluster(LOST, member("pg-a2")), "async", "asynchronous"),
    "a far standby": (cluster(LOST, member("pg-a2", PAIR), member("pg-b1")), "sync", "alone"),
    "pg_receivewal": (cluster(LOST, member("pg-a2", WITH_RECEIVER), receivers=["receiver"]), "sync", "confirmed"),
    "pg_receivewal that does not stream": (
        cluster(member("pg-a1", standing="primary"), member("pg-a2", WITH_RECEIVER), receivers=["receiver"]),
        "sync", "alone",
    ),
    "three members": (cluster(LOST, member("pg-a2", THREE), member("pg-a3")), "sync", "confirmed"),
    "three members, strict": (cluster(LOST, member("pg-a2", ALL_THREE), member("pg-a3")), "sync_strict", "blocked"),
    "the third is lost": (cluster(LOST, member("pg-a2", THREE), member("pg-a3", standing="refused")), "sync", "alone"),
    "third is paused": (cluster(LOST, member("pg-a2", THREE), member("pg-a3", replay_paused=True)), "sync", "alone"),
    "a killed failover": (cluster(LOST, member("pg-a2", unconfirmed=True)), "sync", "alone"),
    "Patroni": (cluster(LOST, member("pg-a2"), member("pg-b1"), patroni=PATRONI), "sync", "alone"),
    "Patroni, strict": (cluster(LOST, member("pg-a2"), patroni=PATRONI), "sync_strict", "blocked"),
    "Patroni with three": (cluster(LOST, member("pg-a2"), member("pg-a3"), patroni=PATRONI), "sync", "confirmed"),
}  # fmt: skip


@pytest.mark.parametrize(("seen", "protection", "commits"), OUTLOOKS.values(), ids=OUTLOOKS)
def test_the_outlook_after_a_failover(seen: Seen, protection: str, commits: str) -> None:
    assert commit_rules.after_promotion(seen, "pg-a2").under(protection).commits == commits


def test_the_status_shows_the_standbys_that_a_failover_prefers() -> None:
    seen = cluster(member("pg-a1", standing="primary"), member("pg-a2", PAIR), member("pg-b1"))
    assert [str(one) for one in commit_rules.outlooks(seen)] == [
        "pg-a2 commits without a synchronous standby until the playbook rejoin brings one back"
    ]


@pytest.mark.parametrize(
    ("seen", "alone"),
    [
        (cluster(LOST, member("pg-a2", PAIR), member("pg-b1")), False),
        (cluster(LOST, member("pg-a2", PAIR), unconfirmed="pg-a1"), True),
        (cluster(LOST, member("pg-a2")), True),
        (cluster(LOST, member("pg-b1", weakened={"synchronous_standby_names": ""})), True),
        # This observer did not answer during the last failover, or is new.
        (cluster(LOST, member("pg-a2", PAIR), confirmed_timeline=1), True),
        (cluster(LOST, member("pg-a2", PAIR), confirmed_timeline=None), True),
        # A killed failover has prepared the candidate.
        (cluster(LOST, member("pg-a2", unconfirmed=True), unconfirmed="pg-a2"), False),
    ],
)
def test_a_primary_that_may_commit_alone_is_known(seen: Seen, alone: bool) -> None:
    why = commit_rules.why_alone(seen, "pg-a1", receiver_region="a")
    planned = commit_rules.in_failover(seen, plan(seen["members"][1]["name"], why), "sync")
    assert planned["lost"] == [{"name": "pg-a1", "unconfirmed": alone}]
    assert ("may lack acknowledged commits" in planned["msg"]) is alone


@pytest.mark.parametrize(
    ("names", "others", "more", "stuck"),
    [
        (PAIR, [], {}, True),
        (PAIR, [LOST], {}, False),
        (WITH_RECEIVER, [], {"receivers": ["receiver"]}, False),
        (ALL_THREE, [member("pg-a3")], {}, True),
        (PAIR, [], {"hazards": []}, False),
        (PAIR, [], {"patroni": PATRONI}, False),
        ("*", [member("pg-b1")], {"patroni": PATRONI}, True),
        ("*", [member("pg-a3")], {"patroni": PATRONI}, False),
    ],
)
def test_a_wait_that_cannot_end_is_known(names: str, others: list[Seen], more: Seen, stuck: bool) -> None:
    known = {"hazards": [{"code": "no_synchronous_standby"}], **more}
    assert commit_rules.stuck(cluster(member("pg-a2", names, "primary"), *others, **known)) is stuck


@pytest.mark.parametrize(
    ("holder", "candidate", "protection", "confirmed"),
    [("pg-a2", "pg-b1", "sync", 16), ("pg-a2", "pg-b1", "async", 0), ("pg-b1", "pg-a2", "sync", 0)],
)
def test_only_the_wal_of_a_synchronous_standby_counts_as_confirmed(
    holder: str, candidate: str, protection: str, confirmed: int
) -> None:
    seen = cluster(LOST, member(holder, written_lsn="0/110"), member(candidate))
    assert commit_rules.in_failover(seen, plan(candidate), protection)["confirmed_bytes"] == confirmed

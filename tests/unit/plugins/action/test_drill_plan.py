# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which drill may run on which cluster, and whether its page arrived."""

from __future__ import annotations

import typing as t
from dataclasses import replace

import pytest
from described import described

from ansible_collections.fraiseql.resilience.plugins.filter.drill_pages import drill_pages
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.drill.plan_rules import (
    AT_ONCE,
    OWN_HOSTS,
    Request,
    plan,
)

VERIFIED = {"name": "restore test", "code": "restore_test", "verdict": "passed", "reason": ""}
READY = {"verdict": "passed", "checks": [VERIFIED], "unproven": [], "disasters": []}


def request(scenario: str, members: t.Sequence[str] = ("pg-a1", "pg-a2"), **changes: t.Any) -> Request:
    groups = {"gateways": ["observer"], "observers": ["observer"], "repositories": [], "etcd": []}
    layout = described(members=list(members), **groups)
    hosts = {name: ["answers", "nft"] for name in layout["hosts"]}
    cluster = {"primary": "pg-a1", "engine": "manual"}
    return replace(Request(scenario, {}, [*OWN_HOSTS], layout, cluster, hosts, [], READY, []), **changes)


def test_a_real_host_is_cut_off_but_a_labs_host_is_removed() -> None:
    real = request("primary_host_lost")
    assert [plan(real)[name] for name in ("kind", "victims", "deadlines")] == ["cut", ["pg-a1"], {"t7": 120}]
    in_lab = plan(replace(real, allowed=[], status=None, hosts={name: ["answers", "lab"] for name in real.hosts}))
    assert (in_lab["kind"], in_lab["needs_lab"]) == ("removed", True)


@pytest.mark.parametrize(
    ("scenario", "engine", "assumes_person"),
    [
        ("primary_host_lost", "manual", True),
        ("primary_host_lost", "patroni", False),
        ("data_loss", "patroni", True),
        ("planned_switchover", "manual", False),
    ],
)
def test_the_plan_says_if_the_drill_stands_in_for_a_person(scenario: str, engine: str, assumes_person: bool) -> None:
    asked = request(scenario, cluster={"primary": "pg-a1", "engine": engine})
    in_lab = replace(asked, hosts={name: ["answers", "lab"] for name in asked.hosts})
    assert bool(plan(in_lab)["assumed"]) == assumes_person


@pytest.mark.parametrize(
    ("scenario", "members", "engine", "blocks"),
    [
        ("standby_lost", ["pg-a1", "pg-a2"], "manual", True),
        ("standby_lost", ["pg-a1", "pg-a2", "pg-a3"], "manual", False),
        ("standby_lost", ["pg-a1", "pg-a2"], "patroni", False),
        ("gateway_down", ["pg-a1", "pg-a2"], "manual", False),
    ],
)
def test_blocked_commits_are_announced_and_their_runbook_may_be_recognised(
    scenario: str, members: list[str], engine: str, blocks: bool
) -> None:
    planned = plan(request(scenario, members, cluster={"primary": "pg-a1", "engine": engine}))
    assert planned["runbooks"] == ([scenario, "confirmers_lost"] if blocks else [scenario])
    assert planned["blocks_commits"] == (AT_ONCE in planned["not_tested"]) == blocks
    assert any("commits are blocked" in line for line in planned["lines"]) == blocks


@pytest.mark.parametrize(
    ("members", "standby", "blocks"),
    [
        (["pg-a1", "pg-a2", "pg-b1"], "pg-b1", False),
        (["pg-a1", "pg-b1", "pg-a2"], "pg-a2", True),
        (["pg-b1", "pg-a2", "pg-a1"], "pg-a2", True),
    ],
)
def test_with_mixed_standbys_the_stopped_one_decides(members: list[str], standby: str, blocks: bool) -> None:
    asked = request("standby_lost")
    planned = plan(replace(asked, layout={**asked.layout, "members": members}))
    assert (planned["standby"], planned["blocks_commits"]) == (standby, blocks)
    assert ("confirmers_lost" in planned["runbooks"]) == blocks
    assert standby in planned["lines"][0]


@pytest.mark.parametrize(
    ("asked", "words"),
    [
        (request("primary_crash", allowed=[]), "does not allow"),
        (request("data_loss", allowed=["data_loss"]), "only in labs"),
        (request("primary_host_lost", options={"host_fault": "removed"}), "only in labs"),
        (request("primary_unresponsive", options={"behind_seconds": "3"}), "only in labs"),
        (request("primary_crash", options={"mode": "hand"}), "only in labs"),
        (request("data_loss", hosts={"pg-a1": ["answers"], "pg-a2": ["answers", "lab"]}), "only in labs"),
        (request("data_loss", hosts={"pg-a1": [], "pg-a2": []}), "only in labs"),
        (request("primary_crash", hosts={"pg-a1": ["answers", "drill"]}), "another drill"),
        (request("primary_crash", hosts={"pg-a1": ["answers"], "pg-a2": []}), "cannot reach pg-a2"),
        (request("primary_crash", status={**READY, "verdict": "unknown"}), "can be recovered"),
        (request("primary_crash", status={**READY, "checks": [{**VERIFIED, "verdict": "unknown"}]}), "verified"),
        (request("primary_crash", incidents=["orders-1"]), "incident is open"),
        (request("primary_crash", ["pg-a1"]), "no other member"),
        (request("primary_host_lost", ["pg-a1", "pg-a2", "pg-a3"]), "could not fence pg-a1"),
        (request("primary_host_lost", hosts={"pg-a1": ["answers"]}), "nftables"),
        (request("spare_restore", options={"spare_host": "pg-a2"}), "outside of the cluster"),
    ],
)
def test_a_drill_is_refused(asked: Request, words: str) -> None:
    with pytest.raises(ResilienceError, match=words):
        plan(asked)


@pytest.mark.parametrize(
    ("kind", "seconds", "requests", "failures", "incidents", "verdicts"),
    [
        ("mail", 60, 2, 0, [], ["passed"]),
        ("mail", 60, 9, 9, [], ["failed"]),
        ("mail", 60, 0, 0, [], ["unknown"]),
        ("mail", 5, 0, 0, [], []),
        ("webhook", 60, 2, 0, ["orders-1"], ["passed"]),
        ("webhook", 60, 2, 0, [], ["unknown"]),
        ("webhook", 60, 9, 1, ["orders-1"], ["unknown"]),
    ],
)
def test_a_page_counts_only_if_its_receiver_accepted_it(
    *, kind: str, seconds: int, requests: int, failures: int, incidents: list[str], verdicts: list[str]
) -> None:
    sender = {"integration": kind.replace("mail", "email")}
    parts = [({"alertname": "NoPrimary", "severity": "sev1"}, seconds), (sender, requests), (sender, failures)]
    results = [[{"metric": labels, "value": [0, str(value)]}] for labels, value in parts]
    pages = drill_pages(results, [{"kind": kind}], incidents)
    assert [check["verdict"] for check in pages["checks"]] == verdicts and pages["not_tested"]

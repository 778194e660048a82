# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A single person tries to approve an operation that needs two people, with real keys and signatures.

carl can use the shared account deploy. carl and anna are on the approvers' list.
"""

from __future__ import annotations

import typing as t
from datetime import datetime, timedelta, timezone
from pathlib import Path

import pytest
from approvers import People

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import approval_facts as sources
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import approval_rules as judge
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared

NOW = datetime(2026, 11, 23, 9, 12, tzinfo=timezone.utc)
AGENT = {"path": "/usr/sbin/fence_ipmilan", "options": {"ip": "198.51.100.7", "password": "hunter2"}}


def failover(**variables: t.Any) -> judge.Subject:
    return judge.Subject(
        "failover", "orders", judge.bound(variables, lambda name: declared().is_bound(name, "failover"))
    )


def judged(people: People, request: judge.Request, subject: judge.Subject, now: datetime, *signers: str) -> t.Any:
    """Check a request with the signatures of these people, as a run at ``now`` does."""
    path = people.folder / "request.json"
    path.write_bytes(request.as_bytes())
    people.sign(path, *signers)
    signatures = sources.signed(path.read_bytes(), sources.signature_files(path), people.approvers, run)
    return judge.judge_signatures(request, subject, signatures, now, 60)


@pytest.fixture
def people(tmp_path: Path) -> People:
    return People(tmp_path)


def test_two_people_can_approve_a_failover(people: People) -> None:
    [found] = judged(people, judge.ask(failover(), "carl", NOW, 60), failover(), NOW, "carl", "anna")
    assert (found["requester"], found["approver"]) == ("carl@example.org", "anna@example.org")


@pytest.mark.attack
def test_a_requester_on_a_shared_account_cannot_approve_the_request(people: People) -> None:
    with pytest.raises(InputError, match="deploy is not on the approvers' list"):
        judge.refuse_unknown("deploy", sources.names(people.approvers))
    for name in ("deploy", "anna", "carl"):
        with pytest.raises(RefusedError):
            judged(people, judge.ask(failover(), name, NOW, 60), failover(), NOW, "carl")


@pytest.mark.attack
def test_a_requester_cannot_extend_an_approval(people: People) -> None:
    ten_years = judge.ask(failover(), "carl", NOW, 5_256_000)
    with pytest.raises(RefusedError, match="expired at 2026-11-23T10:12:00Z"):
        judged(people, ten_years, failover(), NOW + timedelta(days=3285), "carl", "anna")


@pytest.mark.attack
def test_the_fence_agent_cannot_be_replaced_after_the_approval(people: People) -> None:
    """A fence agent that always reports "off" would be a false proof, while the primary still acknowledges writes."""
    request = judge.ask(failover(resilience_fence_agent=AGENT), "carl", NOW, 60)
    other = failover(resilience_fence_agent={**AGENT, "path": "/usr/local/bin/always_off"})
    with pytest.raises(RefusedError, match="resilience_fence_agent is"):
        judged(people, request, other, NOW, "carl", "anna")
    assert "hunter2" not in request.as_bytes().decode()

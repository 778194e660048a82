# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import typing as t
from datetime import datetime, timedelta, timezone

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import approval_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import (
    Node,
    Signed,
    Subject,
    Workflow,
    ask,
    bound,
    judge_signatures,
    judge_workflow,
    may_lose_data,
    read,
    same_person,
)
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared

NOW = datetime(2026, 11, 23, 9, 12, 3, 500_000, tzinfo=timezone.utc)
FAILOVER = Subject("failover", "orders", {"resilience_candidate": "pg-a2"})
LOSING = Subject("failover", "orders", {"resilience_accept_loss": "region a is gone"})
ANNA = Signed("r.json.anna.sig", ("anna@example.org",), "SHA256:anna")
BOB = Signed("r.json.bob.sig", ("bob@example.org",), "SHA256:bob")
CARL = Signed("r.json.carl.sig", ("carl@example.org",), "SHA256:carl")


def is_bound(name: str) -> bool:
    return declared().is_bound(name, "restore")


def judged(*signatures: Signed, subject: Subject = FAILOVER, **given: t.Any) -> list[dict[str, t.Any]]:
    """Judge a request with ``signatures``, and with the one of carl, who is the requester."""
    request = ask(given.get("asked", subject), "carl", NOW, given.get("asked_minutes", 60))
    every = (given.get("requester", CARL), *signatures)
    return judge_signatures(request, subject, every, given.get("now", NOW), 60)


def refused(*signatures: Signed, **given: t.Any) -> str:
    with pytest.raises(RefusedError) as error:
        judged(*signatures, **given)
    return str(error.value)


# requests ------------------------------------------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("operation", "parameters", "losing"),
    [
        ("switchover", {}, False),
        ("failover", {}, False),
        ("failover", {"accept_loss": "gone"}, True),
        ("failover", {"accept_unfenced": "it is dark"}, True),
        ("rejoin", {"accept_unfenced": "it is dark"}, False),
        ("restore", {}, False),
        ("restore", {"restore_type": "default", "restore_set": "20261123-091203F"}, False),
        ("restore", {"restore_type": "time", "restore_target": "2026-11-23 09:41:00+00"}, True),
        ("restore", {"restore_type": "immediate"}, True),
        ("restore", {"restore_timeline": "3"}, True),
        ("restore", {"restore_repo": "2"}, True),
        ("restore", {"restore_keep": "no"}, True),
        ("restore", {"restore_keep": "true"}, False),
        ("restore", {"accept_loss": "the receiver is gone"}, True),
        ("restore_commit", {}, True),
        ("rejoin", {}, False),
        ("rejoin", {"rejoin_keep": "false"}, True),
        ("failback", {}, False),
        ("failback", {"rejoin_keep": "false"}, True),
        ("drill", {"scenario": "planned_switchover"}, False),
        ("drill", {"scenario": "region_lost"}, True),
        ("drill", {"scenario": "data_loss"}, True),
        ("drill", {"scenario": "members_lost"}, True),
        ("drill", {"scenario": "repository_lost"}, True),
        ("drill", {"scenario": "ransomware"}, True),
        ("drill", {"scenario": "backup_corrupt"}, False),
        ("repository_restore", {"repository_before": "2026-11-26 09:41:07+00"}, False),
    ],
)
def test_operations_that_may_lose_data_need_two_approvals(
    operation: str, parameters: dict[str, str], losing: bool
) -> None:
    subject = Subject(operation, "orders", {f"resilience_{name}": value for name, value in parameters.items()})
    assert may_lose_data(subject) is losing
    assert subject.needed == (2 if losing else 1)


@pytest.mark.parametrize(
    ("under_way", "operation", "covered"),
    [
        ([], "failover", False),
        (["drill"], "failover", True),
        (["drill", "failover"], "restore", True),
        (["failback"], "rejoin", True),
        (["failback", "rejoin"], "switchover", True),
        (["failback"], "failover", False),
        (["rejoin"], "switchover", False),
    ],
)
def test_the_approval_of_an_operation_covers_its_inner_operations(
    under_way: list[str], operation: str, covered: bool
) -> None:
    assert approval_rules.covers(under_way, operation) is covered


def test_after_its_seal_a_drill_may_only_run_its_last_operations() -> None:
    drill = Subject("drill", "orders", {"resilience_scenario": "region_lost"})
    assert approval_rules.ends_drill(drill, Subject("failback", "orders", {}))
    assert not approval_rules.ends_drill(drill, Subject("failback", "billing", {}))
    assert not approval_rules.ends_drill(drill, Subject("failover", "orders", {}))
    assert not approval_rules.ends_drill(Subject("drill", "orders", {}), Subject("failback", "orders", {}))


def test_the_request_contains_all_parameters_that_affect_data() -> None:
    given = {
        "resilience_restore_exclusive": True,
        "resilience_restore_repo": 2,
        "resilience_restore_set": "",
        "resilience_candidate": None,
        "resilience_objectives": {"rpo_seconds": 300},
        "resilience_evidence_key": "/k",
        "ansible_user": "root",
    }
    same = {"resilience_restore_exclusive": "true", "resilience_restore_repo": "2"}
    assert bound(given, is_bound) == {**same, "resilience_objectives": {"rpo_seconds": "300"}}


@pytest.mark.parametrize("name", ["rejoin", "restore"])
@pytest.mark.parametrize(
    ("keep", "people"),
    [
        (True, 1), ("yes", 1), ("On", 1), (1, 1), ({"a": True, "b": "1"}, 1),
        (False, 2), ("", 2), (None, 2), ("n", 2), ("nein", 2), ("0.0", 2), (" true", 2), ({"a": True, "b": ""}, 2),
    ],
)  # fmt: skip
def test_data_are_kept_only_if_ansible_reads_the_value_as_true(name: str, keep: t.Any, people: int) -> None:
    """Otherwise, one person could delete data with an empty value, although the approver accepted a run that keeps
    them.
    """
    given = bound({f"resilience_{name}_keep": keep})
    assert Subject(name, "orders", given).needed == people
    assert (given != bound({})) is True


def test_a_request_can_be_written_and_read_again() -> None:
    odd = Subject("restore", "orders", {"resilience_restore_target": "before «Łódź» 'x' \"y\" \\ $(z)\n\u202e"})
    request = ask(odd, "ünal o'neill", NOW, 90)
    assert read(request.as_bytes(), "r.json") == request
    assert request.expires_at - request.requested_at == timedelta(minutes=90)
    assert request.as_bytes().isascii()
    told = json.loads(request.as_bytes())
    assert (told["needed"], told["subject_sha256"], told["requested_at"]) == (2, odd.sha256, "2026-11-23T09:12:03Z")


@pytest.mark.parametrize("minutes", [0, -5])
def test_an_invalid_request_is_not_written(minutes: int) -> None:
    with pytest.raises(InputError, match="an approval must be valid for at least one minute"):
        ask(FAILOVER, "carl", NOW, minutes)


#: A time that cannot be converted to UTC.
FAR = ask(FAILOVER, "carl", NOW, 60).as_bytes().replace(b"2026-11-23T10:12:03Z", b"9999-12-31T23:59:59-14:00")


@pytest.mark.parametrize(
    "content", [b"", b"{", b"[]", b"null", b"{}", b'{"operation": 1}', FAR, b"\xff", b"[" * 100_000]
)
def test_a_file_that_is_no_request_is_refused(content: bytes) -> None:
    with pytest.raises(InputError, match="this file is not an approval request"):
        read(content, "r.json")


@pytest.mark.parametrize(
    ("old", "new"),
    [
        (b'"needed": 2', b'"needed": 1'),
        (b'"cluster": "orders"', b'"cluster": "orders", "cluster": "billing"'),
        (b'"schema": "fraiseql.resilience/approval/1"', b'"schema": "other"'),
        (b"{\n", b"{\n\n"),
        (b'"requester": "carl"', b'"requester": ["carl"]'),
    ],
)
def test_a_request_has_only_one_valid_format(old: bytes, new: bytes) -> None:
    content = ask(LOSING, "carl", NOW, 60).as_bytes()
    assert old in content
    with pytest.raises(
        RefusedError,
        match="the request was changed after it was written, or another version of this collection wrote it",
    ):
        read(content.replace(old, new), "r.json")


# signatures ----------------------------------------------------------------------------------------------------------


def test_one_other_person_can_approve() -> None:
    [found] = judged(ANNA)
    assert found == {
        "kind": "ssh",
        "approver": "anna@example.org",
        "key_fingerprint": "SHA256:anna",
        "signature": "r.json.anna.sig",
        "requester_signature": "r.json.carl.sig",
        "subject": 'failover of orders resilience_candidate="pg-a2"',
        "operation": "failover",
        "parameters": {"resilience_candidate": "pg-a2"},
        "requester": "carl@example.org",
        "subject_sha256": FAILOVER.sha256,
        "request_sha256": found["request_sha256"],
        "requested_at": "2026-11-23T09:12:03Z",
        "expires_at": "2026-11-23T10:12:03Z",
    }


def test_two_people_can_approve_an_operation_that_may_lose_data() -> None:
    assert [one["approver"] for one in judged(ANNA, BOB, subject=LOSING)] == ["anna@example.org", "bob@example.org"]


def test_a_request_is_valid_until_it_expires() -> None:
    end = NOW.replace(microsecond=0) + timedelta(minutes=60)
    assert judged(ANNA, now=end - timedelta(seconds=1))
    assert "expired at 2026-11-23T10:12:03Z, and it is 2026-11-23T10:12:03Z" in refused(ANNA, now=end)


def test_the_sites_setting_limits_the_validity_of_an_approval() -> None:
    """The requester has written ten years into the request."""
    assert "expired at 2026-11-23T10:12:03Z" in refused(ANNA, asked_minutes=5_256_000, now=NOW + timedelta(days=1))


def test_a_request_from_the_future_is_refused() -> None:
    assert "dated 2026-11-23T09:12:03Z, but this host's clock shows" in refused(ANNA, now=NOW - timedelta(days=1))


def test_a_signature_of_the_requester_alone_is_refused() -> None:
    assert "0 of 1 required approvals: r.json.carl.sig: carl@example.org requested the operation" in refused()


def test_the_requester_must_sign() -> None:
    """On a shared account, the login name proves nothing."""
    assert "carl requested the operation but did not sign the request" in refused(BOB, requester=ANNA)


def test_the_request_contains_only_ids_of_secrets() -> None:
    agent = {"path": "/usr/sbin/fence_ipmilan", "options": {"password": "hunter2"}}
    given = {"resilience_fence_agent": agent, "resilience_cipher_passphrase": "hunter3",
             "resilience_cipher_passphrases_old": {1: "hunter4"}}  # fmt: skip
    told = bound(given)
    assert set(told) == set(given) and "hunter" not in json.dumps(told)
    approved = bound(given, is_bound)
    assert set(approved) == {"resilience_fence_agent"}
    for other in ({**agent, "path": "/bin/true"}, {**agent, "options": {"password": "x"}}):
        assert bound({"resilience_fence_agent": other}) != approved


def test_an_approved_configuration_binds_the_application_without_its_secrets() -> None:
    given = {"application_command": "/opt/shop", "application_environment": {"URL": "postgres://shop:hunter2@db"},
             "application_secret_files": [{"dest": "/etc/shop.key", "content": "hunter3"}]}  # fmt: skip
    told = bound(given)
    assert set(told) == set(given) and "hunter" not in json.dumps(told)


def test_each_field_that_differs_is_named() -> None:
    asked = Subject("restore", "billing", {"resilience_restore_target": "0/5", "resilience_candidate": "pg a2"})
    said = refused(ANNA, asked=asked)
    assert "the operation is failover here, and restore was approved" in said
    assert "the cluster is orders here, and billing was approved" in said
    assert 'resilience_candidate is "pg-a2" here, and "pg a2" was approved' in said
    assert 'resilience_restore_target is not set here, and "0/5" was approved' in said


@pytest.mark.parametrize(
    ("signatures", "said"),
    [
        (
            (Signed("a.sig", problem="its key is not on the approvers' list"),),
            "0 of 1.*a.sig: its key is not on the approvers' list",
        ),
        ((Signed("a.sig", ("carl",), "SHA256:c"),), "carl@example.org has already signed"),
        ((Signed("a.sig", ("Carl@example.net",), "SHA256:c"),), "Carl@example.net requested the operation"),
        ((Signed("a.sig", ("root", "carl"), "SHA256:c"),), "carl@example.org has already signed"),
        ((Signed("a.sig", ("*@example.org",), "SHA256:c"),), "which matches every name"),
    ],
)
def test_signatures_that_do_not_count(signatures: tuple[Signed, ...], said: str) -> None:
    with pytest.raises(RefusedError, match=said):
        judged(*signatures)


@pytest.mark.parametrize(
    "again",
    [
        Signed("r.json.sig", ("anna@example.org",), "SHA256:anna"),
        Signed("r.json.two.sig", ("anna@example.org",), "SHA256:another key"),
        Signed("r.json.two.sig", ("root@example.org",), "SHA256:anna"),
        Signed("r.json.two.sig", ("root@example.org", "anna"), "SHA256:another key"),
    ],
)
def test_two_signatures_with_one_key_or_of_one_person_count_once(again: Signed) -> None:
    said = refused(ANNA, again, subject=LOSING)
    assert "1 of 2 required approvals (anna@example.org)" in said
    assert "anna@example.org has already signed" in said


@pytest.mark.parametrize(
    ("one", "other", "same"),
    [
        ("anna", "Anna ", True),
        ("anna", "anna@example.org", True),
        ("anna@example.org", "anna@example.net", False),
        ("anna", "annabel@example.org", False),
    ],
)
def test_people_are_compared_by_their_names(one: str, other: str, same: bool) -> None:
    assert [same_person(*pair) for pair in ((one, other), (other, one))] == [same, same]


# AWX -----------------------------------------------------------------------------------------------------------------

APPROVED = Node("DBA agrees", "successful", "anna", NOW - timedelta(minutes=5))
VARIABLES = {"resilience_cluster": "orders", "resilience_candidate": "pg-a2", "resilience_confirm": "orders"}


def asked(*nodes: Node, subject: Subject = FAILOVER, told: dict[str, t.Any] | None = None) -> list[dict[str, t.Any]]:
    workflow = Workflow("41", "carl", VARIABLES if told is None else told, nodes)
    return judge_workflow(workflow, subject, dict(subject.parameters), NOW, 60, is_bound=is_bound)


def test_an_approval_node_before_this_job_counts() -> None:
    [found] = asked(APPROVED)
    assert (found["kind"], found["approver"], found["node"], found["workflow_job"]) == (
        "awx",
        "anna",
        "DBA agrees",
        "41",
    )
    assert (found["approved_at"], found["expires_at"]) == ("2026-11-23T09:07:03Z", "2026-11-23T10:07:03Z")


@pytest.mark.parametrize(
    ("node", "said"),
    [
        (Node("n", "pending", None, None), "is pending, not approved"),
        (Node("n", "failed", "anna", NOW), "is failed, not approved"),
        (Node("n", "successful", None, NOW), "does not say who"),
        (Node("n", "successful", "carl", NOW), "by carl, who launched the workflow"),
        (Node("n", "successful", "anna", NOW - timedelta(hours=1)), "more than 60 minutes ago"),
    ],
)
def test_approval_nodes_that_do_not_count(node: Node, said: str) -> None:
    with pytest.raises(RefusedError, match=said):
        asked(node)


def test_two_nodes_of_the_same_person_count_once() -> None:
    told = {"resilience_cluster": "orders", "resilience_accept_loss": "region a is gone"}
    with pytest.raises(RefusedError, match="workflow job 41 has 1 of 2 required approvals"):
        asked(APPROVED, Node("second", "successful", "Anna", NOW), subject=LOSING, told=told)
    assert len(asked(APPROVED, Node("second", "successful", "bob", NOW), subject=LOSING, told=told)) == 2


def test_the_workflow_must_show_the_operation_to_its_approvers() -> None:
    with pytest.raises(RefusedError, match='resilience_candidate is "pg-a2" here, and not set in the workflow'):
        asked(APPROVED, told={"resilience_cluster": "orders"})
    with pytest.raises(RefusedError, match='the cluster is orders here, and "" in the workflow'):
        asked(APPROVED, told={"resilience_candidate": "pg-a2"})


def test_values_of_the_inventory_need_not_be_in_the_workflow() -> None:
    subject = Subject("failover", "orders", {"resilience_objectives": {"rpo_seconds": "300"}})
    workflow = Workflow("41", "carl", {"resilience_cluster": "orders"}, [APPROVED])
    assert judge_workflow(workflow, subject, {}, NOW, 60, is_bound=is_bound)
    with pytest.raises(RefusedError, match="resilience_objectives is"):
        judge_workflow(workflow, subject, {"resilience_objectives": {"rpo_seconds": 300}}, NOW, 60, is_bound=is_bound)


# Break glass ----------------------------------------------------------------------------------------------------------


def test_a_break_glass_run_is_recorded_with_its_reason() -> None:
    assert approval_rules.break_glass(LOSING, "carl", " nobody answers ", NOW) == {
        "kind": "break_glass",
        "reason": "nobody answers",
        "subject": 'failover of orders resilience_accept_loss="region a is gone"',
        "operation": "failover",
        "parameters": {"resilience_accept_loss": "region a is gone"},
        "requester": "carl",
        "subject_sha256": LOSING.sha256,
        "needed": 2,
        "at": "2026-11-23T09:12:03Z",
    }


@pytest.mark.parametrize("reason", ["true", "Yes", "1", " "])
def test_a_break_glass_run_needs_a_reason(reason: str) -> None:
    with pytest.raises(InputError, match="resilience_break_glass must be a reason"):
        approval_rules.break_glass(FAILOVER, "carl", reason, NOW)

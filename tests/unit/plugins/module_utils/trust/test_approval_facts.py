# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests to AWX.

A simulated server with its own certificate returns answers in the documented format. One test uses recorded answers of
AWX 24.6.1, without their links and the job's environment. The test of the action approval checks real signatures.
"""

from __future__ import annotations

import copy
import json
import typing as t
from datetime import datetime, timezone
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import approval_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import Node


def test_all_signatures_beside_a_request_are_found(tmp_path: Path) -> None:
    request = tmp_path / "r [1].json"
    for name in (
        "r [1].json",
        "r [1].json.sig",
        "r [1].json.anna.sig",
        "r [1].jsonx.sig",
        "other.sig",
        "r [1].json.txt",
    ):
        (tmp_path / name).write_text("")
    (tmp_path / "r [1].json.folder.sig").mkdir()
    assert [path.name for path in approval_facts.signature_files(request)] == ["r [1].json.anna.sig", "r [1].json.sig"]


def controller(awx: t.Any, **given: t.Any) -> approval_facts.Controller:
    settings = {"url": awx.url, "token": awx.token, "ca": awx.ca, **given}
    return approval_facts.controller(**settings)


def test_the_workflow_is_read_from_awx(awx: t.Any) -> None:
    found = approval_facts.workflow("44", controller(awx).ask)
    assert (found.job, found.requester) == ("41", "carl")
    assert found.variables["resilience_cluster"] == "lab"
    assert found.nodes == [
        Node("DBA agrees", "successful", "anna", datetime(2026, 11, 23, 9, 7, 3, 123456, timezone.utc))
    ]


def test_only_approvals_before_this_job_count(awx: t.Any) -> None:
    """Node 102 runs in parallel, and node 104 comes later."""
    nodes = awx.answers["workflow_jobs/41/workflow_nodes/"]["results"]
    assert approval_facts.before(nodes, 44, "workflow_approval") == [42]
    with pytest.raises(ValueError, match="the workflow has no node for job 99"):
        approval_facts.before(nodes, 99, "job")


def test_the_url_can_contain_the_path_of_the_api(awx: t.Any) -> None:
    assert approval_facts.workflow("44", controller(awx, url=f"{awx.url}/api/v2/").ask).requester == "carl"


def test_a_deleted_schedule_is_the_requester_itself(awx: t.Any) -> None:
    awx.answers["workflow_jobs/41/"].update(summary_fields={}, launch_type="scheduled")
    assert approval_facts.workflow("44", controller(awx).ask).requester == "AWX (scheduled)"


def test_the_requester_of_a_schedule_is_its_creator(awx: t.Any) -> None:
    awx.answers["workflow_jobs/41/"].update(summary_fields={"schedule": {"id": 7}}, launch_type="scheduled")
    awx.answers["schedules/7/"] = {"summary_fields": {"created_by": {"username": "anna"}}}
    assert approval_facts.workflow("44", controller(awx).ask).requester == "anna"


@pytest.mark.parametrize(
    ("path", "answer"),
    [
        ("workflow_jobs/41/", {"extra_vars": "{"}),
        ("workflow_jobs/41/", {"extra_vars": "[1]", "summary_fields": {}}),
        ("workflow_jobs/41/", []),
        ("workflow_jobs/41/workflow_nodes/", {"results": []}),
        ("workflow_jobs/41/workflow_nodes/", {"results": [{"id": 1}]}),
        ("workflow_jobs/41/workflow_nodes/", {"next": "/api/v2/…?page=2", "results": []}),
        ("workflow_approvals/42/", {"name": "n"}),
        ("workflow_approvals/42/", {"name": "n", "status": "successful", "finished": "soon", "summary_fields": {}}),
        ("workflow_approvals/42/", None),
    ],
)
def test_an_invalid_answer_is_unknown(awx: t.Any, path: str, answer: t.Any) -> None:
    awx.answers = copy.deepcopy(awx.answers)
    awx.answers[path] = answer
    with pytest.raises(UnknownError):
        approval_facts.workflow("44", controller(awx).ask)


@pytest.mark.parametrize(
    "given", [{"token": "wrong"}, {"url": "https://127.0.0.1:1"}, {"ca": None}, {"url": "https://[bad"}]
)
def test_an_awx_without_a_valid_certificate_is_unknown_and_gets_no_token(awx: t.Any, given: dict[str, t.Any]) -> None:
    """Without the certificate of its authority, another server could answer."""
    with pytest.raises(UnknownError) as error:
        approval_facts.workflow("44", controller(awx, **given).ask)
    assert awx.token not in str(error.value.as_result())


def test_a_redirect_is_not_followed(awx: t.Any) -> None:
    awx.redirect = "https://127.0.0.1:1/"
    with pytest.raises(UnknownError):
        approval_facts.workflow("44", controller(awx).ask)
    assert awx.token not in repr(controller(awx))


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"url": None}, "the address of AWX is missing"),
        ({"token": ""}, "the token for AWX is missing"),
        ({"url": "http://awx.example.org"}, "the address of AWX must begin with https://"),
    ],
)
def test_missing_settings_for_awx_are_named(awx: t.Any, given: dict[str, t.Any], said: str) -> None:
    with pytest.raises(InputError, match=said):
        controller(awx, **given)


@pytest.mark.parametrize("job", ["", "44/../43", "45", "46"])
def test_a_job_outside_of_a_running_workflow_has_no_approval(awx: t.Any, job: str) -> None:
    awx.answers["jobs/45/"] = {"status": "running", "summary_fields": {}}
    awx.answers["jobs/46/"] = {**awx.answers["jobs/44/"], "status": "successful"}
    with pytest.raises(
        InputError, match="this job does not belong to a running AWX workflow, so it has no approval node"
    ):
        approval_facts.workflow(job, controller(awx).ask)


def test_requester_approver_and_plan_are_found_in_the_answers_of_a_real_awx() -> None:
    answers = json.loads((Path(__file__).parent / "fixtures" / "awx-24.6.1.json").read_text(encoding="utf-8"))
    found = approval_facts.workflow("14", answers.__getitem__)
    assert found.requester == "anna"
    assert [(node.status, node.approver) for node in found.nodes] == [("successful", "ben")]
    assert found.variables == {"resilience_cluster": "lab", "resilience_confirm": "lab", "resilience_candidate": ""}
    assert found.plans == answers["jobs/9/"]["artifacts"]["resilience_plan"]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The jobs of AWX's switchover workflow run on a cluster: plan, approval, act.

No AWX runs here. ansible-runner starts the project's wrapper without a container, with the variables and the
environment that AWX gives a job. The API is a stand-in. It returns the recorded answers of AWX 24.6.1 for a failover
workflow, in which these tests replace the operation, its variables, its plan and its approval.
"""

from __future__ import annotations

import json
import shutil
import subprocess
import tempfile
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone
from pathlib import Path

import ansible_runner
import pytest
import yaml
from awx_api import Awx
from lab_hosts import Lab
from rounds import PLAY_SECONDS, TOP, Bench

from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.copies import DIRECTORY

Plain = dict[str, t.Any]

OBJECTS = yaml.safe_load((TOP / "awx/controller/objects.yml").read_text(encoding="utf-8"))
RECORDED = TOP / "tests/unit/plugins/module_utils/trust/fixtures/awx-24.6.1.json"
#: The numbers in the recorded answers: of the workflow job, of its approval, and of its jobs by step.
WORKFLOW_JOB, APPROVAL, JOBS = 7, 13, {"plan": 9, "act": 14}
#: In the recorded answers, anna launched the workflow.
REQUESTER, COLLEAGUE = "anna", "ben"


def named(kind: str, name: str) -> Plain:
    [found] = [one for one in OBJECTS[kind] if one["name"] == name]
    return dict(found)


def defaults(template: Plain) -> Plain:
    return {question["variable"]: question["default"] for question in template["survey_spec"]["spec"]}


class Unsafe(yaml.SafeDumper):
    """Writes variables as AWX does: Ansible treats no text as a template."""


Unsafe.add_representer(str, lambda dumper, text: dumper.represent_scalar("!unsafe", text))


@dataclass(frozen=True)
class Job:
    """A job that has ended. ``errors``: the messages of its failed tasks. ``evidence``: the folders that it wrote."""

    status: str
    output: str
    errors: str
    changed: Plain
    artifacts: Plain
    evidence: list[Path]


class Workflow:
    """One launch of the workflow. Optional questions of its survey stay empty."""

    def __init__(self, lab: Lab, api: Awx, folder: Path) -> None:
        self.lab, self.api, self.folder = lab, api, folder
        self.template = named("controller_workflows", "Resilience: switchover")
        self.variables = {**defaults(self.template), "resilience_cluster": "lab", "resilience_confirm": "lab"}
        recorded = json.loads(RECORDED.read_text(encoding="utf-8").replace("failover", "switchover"))
        api.answers = {path.partition("?")[0]: answer for path, answer in recorded.items()}
        api.answers[f"workflow_jobs/{WORKFLOW_JOB}/"]["extra_vars"] = json.dumps(self.variables)

    def plan(self) -> Job:
        job = self._run("plan", {}, {})
        self.api.answers[f"jobs/{JOBS['plan']}/"]["artifacts"] = job.artifacts
        return job

    def act(self, plan: Job, approver: str, **inventory: str) -> Job:
        """Approve the plan now, and run the last job. ``inventory``: variables that the inventory got meanwhile."""
        approval = self.api.answers[f"workflow_approvals/{APPROVAL}/"]
        approval["summary_fields"]["approved_or_denied_by"]["username"] = approver
        approval["finished"] = f"{datetime.now(timezone.utc):%Y-%m-%dT%H:%M:%S.%fZ}"
        return self._run("act", plan.artifacts, inventory)

    def _run(self, step: str, artifacts: Plain, inventory: Plain) -> Job:
        [node] = [one for one in self.template["simplified_workflow_nodes"] if one["identifier"] == step]
        template = named("controller_templates", node["unified_job_template"])
        folder = Path(tempfile.mkdtemp(prefix=f"{step}-", dir=self.folder))
        shutil.copytree(TOP / "awx", folder / "project")
        own = {"lab": {"vars": {"resilience_awx_ca": self.api.ca, **inventory}}}
        (folder / "inventory.yml").write_text(yaml.safe_dump(own), encoding="utf-8")
        # In AWX's order: a later value overrides an earlier one.
        variables = {**template["extra_vars"], **defaults(template), **artifacts, **self.variables}
        variables |= {**self._about(step, template), "resilience_evidence_key": str(self._key(folder))}
        (folder / "env").mkdir()
        (folder / "env" / "extravars").write_text(yaml.dump(variables, Dumper=Unsafe), encoding="utf-8")
        options = [f"--inventory={self.lab.directory.resolve()}/inventory.yml", f"--inventory={folder}/inventory.yml"]
        ended = ansible_runner.run(
            private_data_dir=str(folder),
            playbook=template["playbook"],
            cmdline=" ".join([*options, *(["--check"] if node["job_type"] == "check" else [])]),
            envvars={"JOB_ID": str(JOBS[step]), **self._api_credential(template)},
            timeout=PLAY_SECONDS,
            # Without this, ansible-runner takes over SIGINT and SIGTERM, and the test run can no longer be stopped.
            cancel_callback=lambda: False,
        )
        return ended_job(ended, folder / "project" / "evidence")

    def _about(self, step: str, template: Plain) -> Plain:
        """The variables in which AWX describes the job."""
        about = {
            "job_id": JOBS[step], "job_launch_type": "workflow", "job_template_name": template["name"],
            "workflow_job_id": WORKFLOW_JOB, "workflow_job_name": self.template["name"], "user_name": REQUESTER,
        }  # fmt: skip
        return {f"{prefix}_{name}": value for prefix in ("awx", "tower") for name, value in about.items()}

    def _key(self, folder: Path) -> Path:
        """Write the key that signs evidence as its credential does: without its public half."""
        injected = named("controller_credential_types", "Resilience evidence key")["injectors"]["file"]["template"]
        key = (self.lab.directory / "evidence_key").read_text(encoding="utf-8").strip()
        path = folder / "key"
        path.touch(mode=0o600)
        path.write_text(injected.replace("{  { key }}", key), encoding="utf-8")
        return path

    def _api_credential(self, template: Plain) -> dict[str, str]:
        assert "Resilience: read approvals" in template["credentials"]
        return {"CONTROLLER_HOST": f"{self.api.url}/api/v2", "CONTROLLER_OAUTH_TOKEN": self.api.token}


def ended_job(ended: ansible_runner.Runner, evidence: Path) -> Job:
    events = list(ended.events)
    output = "\n".join(event.get("stdout", "") for event in events)
    failed = [event["event_data"]["res"] for event in events if event["event"] == "runner_on_failed"]
    stats = [event["event_data"] for event in events if event["event"] == "playbook_on_stats"]
    assert stats, output
    errors = " ".join(word for result in failed for word in str(result.get("msg")).split())
    return Job(ended.status, output, errors, stats[0]["changed"], stats[0]["artifact_data"], sorted(evidence.glob("*")))


@pytest.fixture(scope="module")
def workflow(lab: Lab, tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[Workflow]:
    folder = tmp_path_factory.mktemp("awx")
    api = Awx(folder)
    yield Workflow(lab, api, folder)
    api.close()


@pytest.fixture(scope="module")
def plan(lab: Lab, workflow: Workflow) -> Job:
    """The first job, which must leave the cluster as it is. All tests approve its plan."""
    before = lab.standings()
    job = workflow.plan()
    assert job.status == "successful", job.output
    assert lab.untouched(before), (before, lab.standings())
    assert lab.at_work() == []
    return job


def refused(workflow: Workflow, plan: Job, approver: str, **inventory: str) -> str:
    """Run the last job, which must fail and change nothing. Returns its error."""
    lab = workflow.lab
    before = lab.standings()
    job = workflow.act(plan, approver, **inventory)
    assert (job.status, job.changed, job.evidence) == ("failed", {}, []), job.output
    assert "Nothing was changed" in job.output
    assert lab.untouched(before), (before, lab.standings())
    assert lab.at_work() == []
    return job.errors


def signed_report(lab: Lab, folder: Path) -> Plain:
    """Verify the evidence as docs/how-to/evidence.md says, with the lab's own list of keys. Returns the report."""
    subprocess.run(["sha256sum", "--check", "--strict", "SHA256SUMS"], cwd=folder, check=True)
    verify = ["ssh-keygen", "-Y", "verify", "-f", str(lab.directory.resolve() / "allowed_signers")]
    verify += ["-I", "resilience-evidence", "-n", "fraiseql-resilience", "-s", "SHA256SUMS.sig"]
    subprocess.run(verify, input=(folder / "SHA256SUMS").read_bytes(), cwd=folder, check=True)
    return dict(json.loads((folder / "report.json").read_text(encoding="utf-8")))


def test_the_plan_is_shown_and_passed_on_and_changes_nothing(lab: Lab, plan: Job) -> None:
    primary = lab.primary
    assert f"replaces {primary}" in plan.output
    members = {name: "primary" if name == primary else "standby" for name in lab.members}
    assert plan.artifacts["resilience_plan"]["switchover"]["members"] == members
    assert (plan.changed, plan.evidence) == ({}, [])


def test_the_requester_cannot_approve(workflow: Workflow, plan: Job) -> None:
    error = refused(workflow, plan, REQUESTER)
    assert f"workflow job {WORKFLOW_JOB} has 0 of 1 required approvals" in error
    assert f"was approved by {REQUESTER}, who launched the workflow" in error


def test_an_inventory_that_changed_after_the_plan_is_refused(workflow: Workflow, plan: Job) -> None:
    error = refused(workflow, plan, COLLEAGUE, resilience_objectives={"rpo_seconds": 9000})
    assert "The plan changed after it was approved. Variables of the inventory changed" in error


def test_a_colleagues_approval_moves_the_primary_once(lab: Lab, bench: Bench, workflow: Workflow, plan: Job) -> None:
    old, planned = lab.primary, plan.artifacts["resilience_plan"]["switchover"]
    assert f"{planned['candidate']} replaces {old}" in plan.output
    # As if the other standby had been the best one when the plan was made.
    planned["candidate"] = min(set(lab.standbys) - {planned["candidate"]})
    try:
        job = workflow.act(plan, COLLEAGUE)
        assert job.status == "successful", job.output
        new = lab.primary
        assert new == planned["candidate"]

        [folder] = [path for path in job.evidence if path.name.endswith("-switchover-lab")]
        report = signed_report(lab, folder)
        assert (report["operation"], report["verdict"]) == ("switchover", "passed")
        approvals = [(one["kind"], one["requester"], one["approver"]) for one in report["approvals"]]
        assert approvals == [("awx", REQUESTER, COLLEAGUE)]
        # AWX deletes the job's directory.
        copy = lab.said(lab.group("repositories")[0], "cat %s", f"{DIRECTORY}/{folder.name}/report.json")
        assert json.loads(copy) == report

        # The state of the members is no longer that of the plan.
        error = refused(workflow, plan, COLLEAGUE)
        assert "The plan changed after it was approved" in error
        assert f"{old} was primary and is standby now" in error
        assert f"{new} was standby and is primary now" in error
    finally:
        if old not in lab.primaries():
            bench.play("switchover", "-e", f"resilience_candidate={old}")
    assert lab.primary == old

#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write the project template for AWX (the folder awx) from the playbooks' declared inputs.

scripts/awx_project.py            write the files
scripts/awx_project.py --check    write nothing, fail if a file differs
"""

from __future__ import annotations

import json
import sys
import typing as t
from dataclasses import dataclass
from pathlib import Path

import yaml
from generated import update

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared

TOP = Path(__file__).resolve().parents[1]
FOLDER = TOP / "awx"
GENERATED = "Written by scripts/awx_project.py. Change that script instead of this file."
PREFIX = "Resilience: "
#: Playbooks that bring the service or its redundancy back. All others can wait for a colleague.
URGENT: t.Final = ("configure", "failover", "rejoin", "repository_restore", "restore", "switchover")

Plain = dict[str, t.Any]


@dataclass(frozen=True)
class Job:
    """A job template. ``approvals``: how many other people must approve the job; then it also gets a workflow.

    ``required``: questions that are optional in other jobs, but need an answer in this job.
    """

    playbook: str
    questions: tuple[str, ...] = ()
    approvals: int = 0
    name: str = ""
    variables: t.Mapping[str, t.Any] | None = None
    check: bool = False
    required: tuple[str, ...] = ()

    @property
    def urgent(self) -> bool:
        """Whether one person may skip the approvals with a reason."""
        return bool(self.approvals) and self.playbook in URGENT

    @property
    def title(self) -> str:
        return PREFIX + (self.name or self.playbook.replace("_", " "))


#: What a refused failover may ask for. A launch in AWX can set only the variables of its survey.
RISKY_FAILOVER: t.Final = (
    "resilience_accept_loss",
    "resilience_accept_unfenced",
    "resilience_candidate",
    "resilience_lost_primary",
)
#: What the playbook awx creates. Job templates for other playbooks can be added by hand.
JOBS: t.Final = (
    Job("status"),
    Job("detect"),
    Job("acknowledge", ("resilience_alert",)),
    Job(
        "incident",
        (
            "resilience_incident_mode",
            "resilience_severity",
            "resilience_incident_summary",
            "resilience_incident_note",
        ),
    ),
    Job("backup", ("resilience_backup_type", "resilience_backup_repo")),
    Job("verify", ("resilience_verify_level", "resilience_verify_repo")),
    Job("fleet_status", ("resilience_clusters",)),
    Job("fleet_verify", ("resilience_clusters", "resilience_verify_level", "resilience_verify_repo")),
    Job("keys"),
    Job(
        "restore_table",
        ("resilience_table", "resilience_restore_time", "resilience_restore_before", "resilience_restore_since"),
    ),
    Job("availability_report", ("resilience_report_month",)),
    Job("backup_report", ("resilience_report_month",)),
    Job("configure", name="drift", variables={"resilience_configure_report": True}, check=True),
    Job("switchover", ("resilience_candidate",), approvals=1),
    Job("failover", ("resilience_candidate", "resilience_lost_primary"), approvals=1),
    Job("failover", RISKY_FAILOVER, approvals=2, name="failover that may lose data"),
    Job(
        "failover",
        ("resilience_lost_region", *RISKY_FAILOVER),
        approvals=2,
        name="failover of a lost region",
        required=("resilience_accept_loss",),
    ),
    Job("rejoin", approvals=1),
    Job("rejoin", ("resilience_accept_loss",), approvals=2, name="rejoin that may lose data"),
    Job("failback", approvals=1),
    Job("restore", ("resilience_restore_type", "resilience_restore_target"), approvals=2),
    Job("restore_commit", approvals=2),
    Job("configure", approvals=1),
    Job("repository_restore", ("resilience_repository_before",), approvals=1),
    Job("rotate_certificates", approvals=1),
    Job("rotate_passwords", approvals=1),
    Job("rotate_repository_key", approvals=1),
    Job("retire_repository_key", ("resilience_retire_generation",), approvals=2),
    Job("drill", ("resilience_scenario",), approvals=1, required=("resilience_scenario",)),
    Job(
        "drill",
        ("resilience_scenario",),
        approvals=2,
        name="drill that may lose data",
        required=("resilience_scenario",),
    ),
)
#: Launched with the cluster of the variable resilience_cluster: name, job, rule for the calendar, more answers.
SCHEDULES: t.Final[tuple[tuple[str, str, str, Plain], ...]] = (
    ("drift each hour", "drift", "DTSTART:20260101T001500Z RRULE:FREQ=HOURLY;INTERVAL=1", {}),
    ("verify each day", "verify", "DTSTART:20260101T023000Z RRULE:FREQ=DAILY;INTERVAL=1", {}),
    (
        "drill each quarter",
        "drill",
        "DTSTART:20260105T090000Z RRULE:FREQ=MONTHLY;INTERVAL=3;BYDAY=MO;BYSETPOS=1",
        {"resilience_confirm": "{{ resilience_cluster }}", "resilience_scenario": "planned_switchover"},
    ),
)


def main() -> int:
    present = [path for path in FOLDER.rglob("*") if path.is_file()]
    return update("Write the project template for AWX (the folder awx).", project(), present)


def project() -> dict[Path, str]:
    """Each file of the project template, with its content."""
    version = yaml.safe_load((TOP / "galaxy.yml").read_text(encoding="utf-8"))["version"]
    return {
        **{FOLDER / f"{name}.yml": wrapper(name) for name in playbooks()},
        FOLDER / "execution-environment.yml": written(execution_environment(version)),
        FOLDER / "controller" / "objects.yml": written(objects()),
    }


def playbooks() -> list[str]:
    """The playbooks that AWX can run: not those for the lab, and not the one that sets up AWX."""
    return sorted(name for name in declared().playbooks if name != "awx" and not name.startswith("lab_"))


def wrapper(name: str) -> str:
    """A playbook that AWX lists: it does not find those of a collection."""
    play = f"- name: {json.dumps(purpose(name))}\n  ansible.builtin.import_playbook: fraiseql.resilience.{name}\n"
    return f"---\n# {GENERATED}\n{play}"


#: For ansible-builder 3. AWX's own image has an ansible-core that is too old.
EXECUTION_ENVIRONMENT: t.Final[dict[str, t.Any]] = {
    "version": 3,
    "images": {"base_image": {"name": "docker.io/library/python:3.15-slim-trixie"}},
    "options": {"package_manager_path": "/usr/bin/apt-get", "skip_pip_install": True},
    "dependencies": {
        "python_interpreter": {"python_path": "/usr/local/bin/python3"},
        "ansible_core": {"package_pip": "ansible-core>=2.22,<2.23"},
        "ansible_runner": {"package_pip": "ansible-runner>=2.4"},
        # Only the lab uses this collection, and only with the Python package cryptography, which ansible-core brings.
        "exclude": {"all_from_collections": ["community.crypto"]},
    },
    "additional_build_steps": {
        "prepend_base": [
            (
                "RUN apt-get update && apt-get install -y --no-install-recommends openssh-client"
                " && apt-get clean && rm -rf /var/lib/apt/lists/*"
            ),
            "ENV LANG=C.UTF-8",
        ],
        # Otherwise, pip's downloads stay in a layer of the image.
        "append_builder": ["RUN rm -rf /output/wheels/*"],
        # As in this repository's ansible.cfg. Without pipelining, each task of a recovery takes several round trips.
        "append_final": ["ENV ANSIBLE_PIPELINING=true ANSIBLE_CALLBACKS_ENABLED=fraiseql.resilience.recovery_clock"],
    },
}


def execution_environment(version: str) -> Plain:
    """The image takes the collection from its tarball, which lies beside the definition.

    The project has no collections/requirements.yml, because AWX would ask Galaxy for it at each synchronization.
    """
    tarball = f"fraiseql-resilience-{version}.tar.gz"
    galaxy = {"collections": [{"name": f"tarball/{tarball}", "type": "file"}]}
    return {
        **EXECUTION_ENVIRONMENT,
        "dependencies": {**EXECUTION_ENVIRONMENT["dependencies"], "galaxy": galaxy},
        "additional_build_files": [{"src": tarball, "dest": "tarball"}],
    }


# the data for infra.aap_configuration --------------------------------------------------------------------------------


def objects() -> Plain:
    """All objects in AWX, in the variables of the collection infra.aap_configuration."""
    dangerous = [job for job in JOBS if job.approvals]
    return {
        "controller_execution_environments": [{"name": "Resilience", "image": "{{ resilience_awx_image }}"}],
        "controller_credential_types": [KEY_TYPE],
        "controller_credentials": [
            {
                "name": "Resilience: sign evidence",
                "organization": ORGANIZATION,
                "credential_type": KEY_TYPE["name"],
                "inputs": {
                    "key": "{{ lookup('ansible.builtin.file', resilience_evidence_key | expanduser | realpath) }}"
                },
                "update_secrets": UPDATE_SECRETS,
            },
            {
                "name": "Resilience: read approvals",
                "organization": ORGANIZATION,
                "credential_type": "Red Hat Ansible Automation Platform",
                "inputs": {
                    "host": f"{{{{ resilience_awx_url | default({API}, true) }}}}",
                    "oauth_token": "{{ resilience_awx_token }}",
                },
                "update_secrets": UPDATE_SECRETS,
            },
        ],
        "controller_templates": [template(job) for job in JOBS],
        "controller_workflows": [workflow(job) for job in dangerous],
        "controller_schedules": [
            {
                "name": f"{PREFIX}{name} ({{{{ resilience_cluster }}}})",
                "unified_job_template": PREFIX + job,
                "organization": ORGANIZATION,
                "rrule": rule,
                "extra_data": {"resilience_cluster": "{{ resilience_cluster }}", **more},
            }
            for name, job, rule, more in SCHEDULES
        ],
    }


ORGANIZATION = "{{ resilience_awx_organization | default('Default', true) }}"
#: The gateway of Ansible Automation Platform has the API below another path. awx.awx reads this variable, too.
API = (
    "aap_hostname.rstrip('/') ~ (lookup('ansible.builtin.env', 'CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX')"
    " | default('/api/', true)) ~ 'v2'"
)
#: AWX does not tell a secret, so an update would count as a change each time.
UPDATE_SECRETS = "{{ resilience_awx_update_secrets | default(false) | bool }}"
#: In infra.aap_configuration, "{  {" begins a template that AWX fills in, not Ansible.
KEY_TYPE: t.Final = {
    "name": "Resilience evidence key",
    "description": "The private SSH key that signs the evidence of fraiseql.resilience.",
    "kind": "cloud",
    "inputs": {
        "fields": [{"id": "key", "label": "Private key", "type": "string", "secret": True, "multiline": True}],
        "required": ["key"],
    },
    "injectors": {
        # ssh-keygen needs a line end after the key, and AWX removes the last one.
        "file": {"template": "{  { key }}\n\n"},
        "extra_vars": {"resilience_evidence_key": "{  { tower.filename }}"},
    },
}


def template(job: Job) -> Plain:
    cluster = () if "resilience_clusters" in job.questions else ("resilience_cluster",)
    names = (*cluster, *(("resilience_confirm",) if job.approvals else ()), *job.questions)
    asked = survey(job, (*names, "resilience_break_glass") if job.urgent else names)
    credentials = ["Resilience: sign evidence", *(["Resilience: read approvals"] if job.approvals else [])]
    found = {
        "name": act(job),
        "description": purpose(job.playbook),
        "organization": ORGANIZATION,
        "project": "{{ resilience_awx_project }}",
        "inventory": "{{ resilience_awx_inventory }}",
        "playbook": f"{job.playbook}.yml",
        "job_type": "check" if job.check else "run",
        "execution_environment": "Resilience",
        "credentials": f"{{{{ resilience_awx_credentials + {credentials} }}}}",
        # The workflow runs the same template twice: to show the plan, and to act.
        "ask_job_type_on_launch": bool(job.approvals),
        "survey_enabled": True,
        "survey_spec": asked,
    }
    variables = {**(job.variables or {}), **({"resilience_approval_mode": "awx"} if job.approvals else {})}
    return {**found, "extra_vars": variables} if variables else found


def act(job: Job) -> str:
    """The name of the job template. The workflow has the short name, since people launch the workflow."""
    if not job.approvals:
        return job.title
    return f"{job.title} ({'without approval' if job.urgent else 'only for its workflow'})"


def workflow(job: Job) -> Plain:
    """Show the plan, wait for each approval, act. Each node names the next one, so the last node comes first."""
    steps = ["act", *(f"approval {number}" for number in range(job.approvals, 0, -1)), "plan"]
    nodes: list[Plain] = []
    for after, step in zip([None, *steps], steps, strict=False):
        node: Plain = {"identifier": step}
        if step.startswith("approval"):
            said = "Read the plan in the output of the first job. The one who launched the workflow cannot approve it"
            node["approval_node"] = {"name": f"{job.title}: {step}", "description": said, "timeout": 3600}
        else:
            node |= {"unified_job_template": act(job), "job_type": "check" if step == "plan" else "run"}
        nodes.append({**node, "success_nodes": [after]} if after else node)
    return {
        "name": job.title,
        "description": purpose(job.playbook),
        "organization": ORGANIZATION,
        # Otherwise, a workflow that waits for its approval would block the same operation on all other clusters.
        "allow_simultaneous": True,
        "survey_enabled": True,
        "survey_spec": survey(job, ("resilience_cluster", "resilience_confirm", *job.questions)),
        "simplified_workflow_nodes": nodes,
    }


def survey(job: Job, names: t.Iterable[str]) -> Plain:
    inputs, required = declared().inputs(job.playbook), {"resilience_confirm", *job.required}
    spec = [asked(name, inputs[name]) | ({"required": True} if name in required else {}) for name in names]
    return {"name": "", "description": "", "spec": spec}


def asked(variable: str, option: t.Mapping[str, t.Any]) -> Plain:
    choices = option.get("choices", [])
    return {
        "question_name": option["context"]["question"],
        "question_description": option["description"].replace("`", ""),
        "required": option.get("required", False),
        "type": "multiplechoice" if choices else "integer" if option["type"] == "int" else "text",
        "variable": variable,
        "min": 0,
        "max": 1024,
        "default": option.get("default", "") if choices else "",
        "choices": choices,
    }


def purpose(playbook: str) -> str:
    return str(declared().playbooks[playbook]["short_description"])


class _Dumper(yaml.SafeDumper):  # type: ignore[misc]
    """Indents lists, as yamllint wants it, and writes no aliases."""

    def increase_indent(self, flow: bool = False, indentless: bool = False) -> None:  # noqa: ARG002
        super().increase_indent(flow, False)

    def ignore_aliases(self, data: t.Any) -> bool:  # noqa: ARG002
        return True


def written(content: Plain) -> str:
    text = yaml.dump(content, Dumper=_Dumper, sort_keys=False, allow_unicode=True, width=120)
    return f"---\n# {GENERATED}\n{text}"


if __name__ == "__main__":
    sys.exit(main())

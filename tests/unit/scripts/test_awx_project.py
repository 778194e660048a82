# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The project template for AWX matches the playbooks, and the playbook awx uses all of its data."""

from __future__ import annotations

import json
import os
import re
import shutil
import subprocess
import sys
import typing as t
from pathlib import Path

import pytest
import yaml
from awx_project import FOLDER, JOBS, TOP, playbooks, project

from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import (
    LOSING_SCENARIOS,
    Subject,
)

#: As awx/main/utils/ansible.py of AWX 24.6.1 finds playbooks.
LISTED = re.compile(r"^\s*?-?\s*?(?:hosts|(?:ansible\.builtin\.)?(?:include|import_playbook)):\s*?.*?$", re.MULTILINE)
OBJECTS: t.Final = yaml.safe_load((FOLDER / "controller" / "objects.yml").read_text(encoding="utf-8"))
MODULES: t.Final = {
    "controller_execution_environments": "execution_environment",
    "controller_credential_types": "credential_type",
    "controller_credentials": "credential",
    "controller_templates": "job_template",
    "controller_workflows": "workflow_job_template",
    "controller_schedules": "schedule",
}


def test_the_project_template_is_current() -> None:
    files = {path: path.read_text(encoding="utf-8") for path in FOLDER.rglob("*") if path.is_file()}
    assert files == project(), "run scripts/awx_project.py"


@pytest.mark.slow
def test_the_image_gets_the_collection_from_its_tarball(tmp_path: Path) -> None:
    """Runs the image's step that installs collections, without a container and without Galaxy."""

    def run(folder: Path, program: str, *words: str) -> None:
        own = {**os.environ, "ANSIBLE_HOME": str(tmp_path / "home"), "ANSIBLE_COLLECTIONS_SCAN_SYS_PATH": "false"}
        argv = [str(Path(sys.executable).with_name(program)), *words]
        ended = subprocess.run(argv, cwd=folder, env=own, check=False, capture_output=True, text=True, input="")
        assert ended.returncode == 0, ended.stdout + ended.stderr

    # Only the tarball's name matters, and that comes from galaxy.yml.
    (tmp_path / "clone").mkdir()
    for name in ("galaxy.yml", "README.md"):
        shutil.copy(TOP / name, tmp_path / "clone")
    awx = shutil.copytree(FOLDER, tmp_path / "awx")
    run(awx, "ansible-galaxy", "collection", "build", "../clone")
    run(awx, "ansible-builder", "create")
    install = ("collection", "install", "--offline", "--no-deps", "-r", "requirements.yml", "-p", str(tmp_path))
    run(awx / "context/_build", "ansible-galaxy", *install)
    manifest = json.loads((tmp_path / "ansible_collections/fraiseql/resilience/MANIFEST.json").read_text())
    assert manifest["collection_info"]["name"] == "resilience"


def test_awx_lists_each_playbook_and_no_other_file() -> None:
    found = {path.stem for path, text in project().items() if LISTED.search(text)}
    assert found == set(playbooks())


def test_a_job_has_as_many_approval_nodes_as_it_needs() -> None:
    for job in JOBS:
        given = dict.fromkeys(job.questions, "1")
        if job.approvals and job.playbook != "drill":
            assert Subject(job.playbook, "orders", given).needed <= job.approvals, job.title


def can_be_launched(playbook: str, answers: dict[str, str]) -> bool:
    """Whether a workflow takes exactly these answers, and has enough approvals. AWX takes no other variables."""
    given = {"resilience_cluster", "resilience_confirm", *answers}
    surveys = {one["name"]: one["survey_spec"]["spec"] for one in OBJECTS["controller_workflows"]}
    return any(
        {one["variable"] for one in surveys[job.title] if one["required"]}
        <= given
        <= {one["variable"] for one in surveys[job.title]}
        for job in JOBS
        if job.playbook == playbook and job.approvals >= Subject(playbook, "orders", answers).needed
    )


def test_a_workflow_takes_each_variable_that_a_refused_failover_asks_for() -> None:
    page = (TOP / "docs/how-to/failover.md").read_text(encoding="utf-8")
    advised = set(re.findall(r"`-e (resilience_\w+)=<", page))
    assert "resilience_accept_unfenced" in advised
    assert [name for name in sorted(advised) if not can_be_launched("failover", {name: "given"})] == []


@pytest.mark.parametrize(
    ("playbook", "answers"),
    [
        ("failover", {f"resilience_{name}": "given" for name in ("lost_region", "accept_loss", "accept_unfenced")}),
        ("switchover", {}),
        ("failback", {}),
        *(("drill", {"resilience_scenario": name}) for name in sorted(LOSING_SCENARIOS)),
    ],
)
def test_a_workflow_can_start_the_operation(playbook: str, answers: dict[str, str]) -> None:
    assert can_be_launched(playbook, answers)


def test_one_person_cannot_delete_the_last_copy_of_data() -> None:
    alone = {
        template["playbook"].removesuffix(".yml")
        for template in OBJECTS["controller_templates"]
        if "resilience_break_glass" in str(template["survey_spec"])
    }
    assert "failover" in alone
    assert not alone & {"restore_commit", "retire_repository_key", "drill"}


@pytest.mark.parametrize("kind", MODULES)
def test_the_playbook_awx_applies_each_field(kind: str) -> None:
    """A field that the playbook does not pass on would be lost without a message."""
    [play] = yaml.safe_load((TOP / "playbooks" / "awx.yml").read_text(encoding="utf-8"))
    [task] = [task for task in play["tasks"] if f"awx.awx.{MODULES[kind]}" in task]
    fields = {name for one in OBJECTS[kind] for name in one} - {"simplified_workflow_nodes"}
    assert fields == set(task[f"awx.awx.{MODULES[kind]}"])

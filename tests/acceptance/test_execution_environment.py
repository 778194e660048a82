# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""ansible-runner runs the project template in the execution environment, as AWX does. No job keeps its directory."""

from __future__ import annotations

import json
import shutil
import tempfile
import typing as t
from pathlib import Path

import ansible_runner
import execution_environment as image
import pytest
import yaml
from lab_hosts import Lab
from rounds import PLAY_SECONDS, TOP, Bench

from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.copies import DIRECTORY

pytestmark = pytest.mark.usefixtures("built")


@pytest.fixture(scope="module")
def built(lab: Lab) -> None:
    image.build(lab)


def job(lab: Lab, playbook: str, **answers: str) -> dict[str, t.Any]:
    """Run a job that must succeed, and return its artifacts. All other questions of its surveys stay empty."""
    templates = yaml.safe_load((TOP / "awx/controller/objects.yml").read_text(encoding="utf-8"))["controller_templates"]
    surveys = [one["survey_spec"]["spec"] for one in templates if one["playbook"] == playbook]
    empty = {question["variable"]: "" for survey in surveys for question in survey}
    directory = lab.directory.resolve()
    # The job must open its own connections. Of two values, ssh takes the first.
    ssh = f"-o ControlPath=/tmp/%C {lab.variable('observer', 'ansible_ssh_args')}"
    with tempfile.TemporaryDirectory(prefix="job-") as folder:
        shutil.copytree(TOP / "awx", Path(folder, "project"))
        ended = ansible_runner.run(
            private_data_dir=folder,
            playbook=playbook,
            cmdline=f"--inventory={directory}/inventory.yml",
            extravars={**empty, "resilience_cluster": "lab", "ansible_ssh_args": ssh, **answers},
            envvars=image.podman_settings(lab),
            process_isolation=True,
            container_image=image.IMAGE,
            container_options=["--user=root", "--network=host", f"--volume={directory}:{directory}:ro"],
            timeout=PLAY_SECONDS,
        )
        assert ended.status == "successful"
        [last] = [event for event in ended.events if event["event"] == "playbook_on_stats"]
    return dict(last["event_data"]["artifact_data"])


def reports(lab: Lab, operation: str) -> list[dict[str, t.Any]]:
    """The reports of this operation on the repository host, the oldest first."""
    host = lab.group("repositories")[0]
    paths = lab.on(host).run(f"ls {DIRECTORY}/*-{operation}-lab/report.json").stdout.split()
    return [json.loads(lab.said(host, "cat %s", path)) for path in paths]


def operate(lab: Lab, operation: str, **answers: str) -> None:
    before = len(reports(lab, operation))
    job(lab, f"{operation}.yml", **answers)
    [report] = reports(lab, operation)[before:]
    assert (report["verdict"], report["evidence"]["signed"]) == ("passed", True)


def test_the_image_has_at_most_400_mb(lab: Lab) -> None:
    assert image.megabytes(lab) <= 400


def test_the_evidence_of_verify_outlives_its_job(lab: Lab) -> None:
    operate(lab, "verify")


def test_a_job_passes_the_status_on(lab: Lab) -> None:
    status = job(lab, "status.yml")["resilience_status"]
    assert (status["verdict"], status["primary"]) == ("passed", lab.primary)


def test_a_job_fails_over(lab: Lab, bench: Bench) -> None:
    old, standbys = lab.primary, lab.standbys
    lab.said(old, "kill -KILL $(head -n 1 /var/lib/postgresql/*/*/postmaster.pid)")
    operate(lab, "failover", resilience_confirm="lab")
    assert [lab.value(name, "SELECT pg_is_in_recovery()") for name in standbys].count("f") == 1
    bench.play("rejoin")

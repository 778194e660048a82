# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What AWX passes to a playbook: empty answers of a survey, and the plan that was approved."""

from __future__ import annotations

import http.server
import json
import re
import subprocess
import threading
import typing as t
from pathlib import Path

import pytest
import yaml
from evidence_folders import make_key
from local_play import played
from simulation import Run, Simulation

PLAYBOOKS = Path(__file__).resolve().parents[3] / "playbooks"
#: Every variable that a playbook reads.
NAMES = sorted(
    {
        name
        for path in PLAYBOOKS.rglob("*.yml")
        for name in re.findall(r"\bresilience_[a-z0-9_]*[a-z0-9]\b", path.read_text(encoding="utf-8"))
    }
)
SEEN: t.Final = {"pg-a1": "unseen", "pg-a2": "standby"}


@pytest.mark.parametrize("answer", ["", None])
def test_an_empty_answer_of_a_survey_counts_as_not_set(tmp_path: Path, answer: str | None) -> None:
    """The inventory's value counts, as if the question did not exist."""
    assert len(NAMES) > 100
    inventory = {"all": {"hosts": {"localhost": {"ansible_connection": "local", "resilience_verify_host": "pg-a2"}}}}
    (tmp_path / "inventory.yml").write_text(yaml.safe_dump(inventory))
    left = "{{ query('ansible.builtin.varnames', '^resilience_') | sort | join(' ') }} {{ resilience_verify_host }}"
    shown = {"name": "Show", "ansible.builtin.debug": {"msg": f"left: {left}."}}
    (tmp_path / "own.yml").write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "tasks": [shown]}]))
    (tmp_path / "callback_plugins").symlink_to(PLAYBOOKS / "callback_plugins")
    given = json.dumps({**dict.fromkeys(NAMES, answer), "resilience_region": "a"})
    ended = played(tmp_path, "own.yml", "-e", given)
    assert "left: resilience_region resilience_verify_host pg-a2." in ended.stdout, ended.stdout + ended.stderr


def planned(folder: Path, members: dict[str, str], *options: str, **approved: t.Any) -> Run:
    """Run the tasks that compare the plan, with this state of the members."""
    read = {"members": [{"name": name, "standing": standing} for name, standing in members.items()]}
    given = {"subject_sha256": "1f", "plan": None, **approved}
    known = {"operation": "failover", "confirmed": {"observer": "observer"}, "approval_given": given}
    return Simulation(folder, {"cluster_info": read}).tasks("tasks/common/awx_plan.yml", *options, **known)


def test_a_plan_that_changed_after_its_approval_is_refused(tmp_path: Path) -> None:
    [told] = planned(tmp_path, SEEN, "--check").given("set_stats", "data")
    plan = told["resilience_plan"]["failover"]
    assert plan == {"variables": "1f", "members": SEEN}
    assert planned(tmp_path, SEEN, plan=plan).passed
    back = planned(tmp_path, {**SEEN, "pg-a1": "primary"}, plan=plan)
    assert not back.passed
    assert "pg-a1 was unseen and is primary now" in back.said
    other = planned(tmp_path, SEEN, plan=plan, subject_sha256="2e")
    assert "Variables of the inventory changed" in other.said


class Awx(http.server.ThreadingHTTPServer):
    """Has one project, with one playbook of this collection."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), AwxAnswers)
        threading.Thread(target=self.serve_forever, args=[0.02], daemon=True).start()


class AwxAnswers(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        known = self.headers["Authorization"] == "Bearer right"
        # Another organization has a project of the same name.
        found = [{"id": 7}, {"id": 8}] if "?name=Our%20databases" in self.path else []
        found = found[:1] if self.path.endswith("&organization__name=Default") else found
        answer = (
            ["status.yml"] if self.path == "/api/v2/projects/7/playbooks/" else {"count": len(found), "results": found}
        )
        self.send_response(200 if known else 401)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    def log_message(self, *_given: t.Any) -> None:
        pass


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"aap_token": ""}, "These variables for AWX are not set: aap_token"),
        ({"aap_token": "0ld-t0ken"}, "refuses the token in aap_token (HTTP 401): it is wrong, or it expired"),
        ({"resilience_awx_token": "0ld-t0ken"}, "refuses the token in resilience_awx_token (HTTP 401)"),
        ({"resilience_evidence_key": "key.pub"}, "(resilience_evidence_key) is not a file with a private key"),
        ({"resilience_evidence_key": "locked"}, "(resilience_evidence_key) has a passphrase"),
        ({"resilience_awx_url": ""}, "Jobs would ask http://127.0.0.1:"),
        ({"aap_hostname": "http://127.0.0.1:0/"}, "The API of AWX does not answer at http://127.0.0.1:0/api/v2"),
        (
            {"resilience_awx_project": "Typo"},
            "AWX has no project Typo in the organization Default that the owner of the token can see",
        ),
        ({}, "The project Our databases lacks acknowledge.yml, availability_report.yml"),
    ],
)
def test_the_playbook_awx_names_what_is_wrong(tmp_path: Path, given: dict[str, str], said: str) -> None:
    if given.get("resilience_evidence_key") == "locked":
        locked = ["ssh-keygen", "-q", "-t", "ed25519", "-a", "1", "-N", "passphrase", "-f", tmp_path / "locked"]
        subprocess.run(locked, check=True)
    awx = Awx()
    usual: dict[str, t.Any] = {
        "aap_hostname": f"http://127.0.0.1:{awx.server_address[1]}",
        "aap_token": "right",
        "resilience_awx_credentials": ["Hosts"],
        "resilience_awx_image": "registry.example.org/resilience",
        "resilience_awx_inventory": "Ours",
        "resilience_awx_project": "Our databases",
        "resilience_awx_token": "right",
        "resilience_awx_url": "https://awx.example.org",
        "resilience_cluster": "orders",
        "resilience_evidence_key": str(make_key(tmp_path / "key")),
    }
    (tmp_path / "inventory.yml").write_text("all: {hosts: {localhost: {ansible_connection: local}}}")
    ended = played(tmp_path, "fraiseql.resilience.awx", "--check", "-e", json.dumps({**usual, **given}))
    awx.shutdown()
    awx.server_close()
    assert ended.returncode != 0
    assert said in " ".join(ended.stdout.split()), ended.stdout + ended.stderr


def test_jobs_read_approvals_through_the_gateway_of_the_automation_platform(tmp_path: Path) -> None:
    shown = {"ansible.builtin.debug": {"msg": "{{ controller_credentials[1].inputs.host }}"}}
    objects = str(PLAYBOOKS.parent / "awx" / "controller" / "objects.yml")
    play = {"hosts": "localhost", "gather_facts": False, "vars_files": [objects], "tasks": [shown]}
    (tmp_path / "inventory.yml").write_text("all: {hosts: {localhost: {ansible_connection: local}}}")
    (tmp_path / "own.yml").write_text(yaml.safe_dump([play]))
    prefix = {"CONTROLLER_OPTIONAL_API_URLPATTERN_PREFIX": "/api/controller/"}
    ended = played(tmp_path, "own.yml", "-e", "aap_hostname=https://aap.example.org/", **prefix)
    assert '"https://aap.example.org/api/controller/v2"' in ended.stdout, ended.stdout + ended.stderr

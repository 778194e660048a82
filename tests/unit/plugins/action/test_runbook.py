# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action and the playbook runbook, with a sample runbook:

water stands in a cellar. Its playbooks read and write a file.
"""

from __future__ import annotations

import json
import re
import subprocess
import sys
import time
import typing as t
from pathlib import Path

import pytest
import yaml
from ansible.parsing.vault import VaultLib, VaultSecret
from sample_runbook import document, step

from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import circumstances, signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

ANSIBLE = Path(sys.executable).parent / "ansible-playbook"
PLAYBOOK = "fraiseql.resilience.runbook"
#: Reads the water level, which may take time.
VERIFY = """
- hosts: "{{ resilience_cluster }}:&observers"
  gather_facts: false
  tasks:
    - ansible.builtin.command: "sleep {{ cellar_look_seconds }}"
      when: cellar_look_seconds is defined
    - ansible.builtin.slurp: {src: "{{ inventory_dir }}/water"}
      register: water
    - ansible.builtin.assert:
        that: water.content | b64decode == 'none'
        fail_msg: "water stands: {{ water.content | b64decode }}"
"""
#: Drains the cellar. Records its variables, and the command lines of all processes meanwhile.
RESPOND = """
- hosts: "{{ resilience_cluster }}:&observers"
  gather_facts: false
  tasks:
    - ansible.builtin.shell: ps -eo args | grep '[a]nsible-playbook' >commands
      args: {chdir: "{{ inventory_dir }}"}
    - ansible.builtin.shell: |
        echo {{ resilience_rack }} >>drained
        printf '%s %s' '{{ cellar_secret | default() }}' '{{ cellar_vaulted | default() }}' >secrets
        {{ cellar_drains | default('printf none >water') }}
      args: {chdir: "{{ inventory_dir }}"}
"""


#: The same for a site that requires approvals. This playbook has its own evidence.
APPROVED = """
- hosts: localhost
  gather_facts: false
  tasks:
    - ansible.builtin.include_tasks: TOP/playbooks/tasks/common/authorize.yml
      vars: {operation: respond, runbook: cellar_wet}
    - ansible.builtin.copy: {content: none, dest: "{{ cellar_folder }}/water", mode: "0600"}
- ansible.builtin.import_playbook: TOP/playbooks/runbooks/end.yml
  vars: {runbook: cellar_wet}
""".replace("TOP", str(catalogue.TOP))


class Cellar:
    """A control node with its own runbook. The cluster is a file."""

    def __init__(self, control: t.Any) -> None:
        self.control, self.folder = control, control.folder
        self.book, self.respond = document(), RESPOND
        own = {"resilience_cluster": "$CLUSTER"}
        step(self.book, "look").update(task={"playbook": "verify", "variables": own})
        step(self.book, "dry").update(
            task={"playbook": "verify", "variables": own}, command=[], no_command="it is dark"
        )
        step(self.book, "drain").update(task={"playbook": "respond", "variables": {"resilience_rack": "$RACK"}})
        rises = "steps.look.said | select('search', 'rising') | list | length > 0"
        step(self.book, "choose")["branches"][0]["test"] = rises
        self.book["parameters"]["RACK"] = "the rack that is drained"
        self.water("rising")

    def water(self, how: str) -> None:
        (self.folder / "water").write_text(how)

    def command(self, state: str = "run", *options: str, **variables: t.Any) -> list[str]:
        place = self.folder / "books" / "cellar_wet"
        place.mkdir(parents=True, exist_ok=True)
        (place / "runbook.yml").write_text(yaml.safe_dump(self.book, sort_keys=False))
        (place / "verify.yml").write_text(VERIFY)
        (place / "respond.yml").write_text(self.respond)
        given = {
            "resilience_runbook_mode": state,
            "resilience_runbook_directory": str(self.folder / "books"),
            "resilience_runbook": "cellar",
            "resilience_cluster": "lab",
            "resilience_confirm": "lab",
            "resilience_runbook_parameters": {"RACK": "R7"},
            "resilience_evidence_key": str(self.control.key),
            **variables,
        }
        (self.folder / "given.json").write_text(json.dumps(given))
        return [str(ANSIBLE), "-i", "inventory.yml", PLAYBOOK, "-e", "@given.json", *options]

    @property
    def environment(self) -> dict[str, str]:
        return {**self.control.environment, "ANSIBLE_STDOUT_CALLBACK": "fraiseql.resilience.recovery_clock"}

    def run(self, state: str = "run", *options: str, **variables: t.Any) -> subprocess.CompletedProcess[str]:
        return subprocess.run(
            self.command(state, *options, **variables), cwd=self.folder, env=self.environment,
            check=False, capture_output=True, text=True, timeout=300,
        )  # fmt: skip

    def copied(self, before: subprocess.CompletedProcess[str], answer: str) -> subprocess.CompletedProcess[str]:
        """Return the command below an answer, as a user copies it into a new shell."""
        lines = before.stdout.splitlines()
        command = lines[lines.index(f"  {answer}") + 2]
        return subprocess.run(
            ["bash", "-c", command], cwd=self.folder, env=self.environment,
            check=False, capture_output=True, text=True, timeout=300,
        )  # fmt: skip

    def start(self, **variables: t.Any) -> subprocess.Popen[str]:
        return subprocess.Popen(
            self.command(**variables), cwd=self.folder, env=self.environment,
            stdout=subprocess.DEVNULL, text=True, start_new_session=True,
        )  # fmt: skip

    @property
    def evidence(self) -> Path:
        [folder] = (self.folder / "evidence").glob("*-runbook-lab*")
        return t.cast("Path", folder)

    @property
    def events(self) -> list[dict[str, t.Any]]:
        return list(Bundle(self.evidence).events())

    def story(self) -> list[str]:
        return [
            f"{event['step']} {event['outcome']}{' again' if event['kind'] == 'step_rechecked' else ''}"
            for event in self.events
            if event["kind"] in ("step_ended", "step_rechecked")
        ]

    @property
    def drained(self) -> int:
        path = self.folder / "drained"
        return len(path.read_text().split()) if path.exists() else 0


@pytest.fixture
def cellar(control: t.Any) -> Cellar:
    return Cellar(control)


def eventually(look: t.Callable[[], t.Any]) -> None:
    end = time.monotonic() + 120
    while not look():
        assert time.monotonic() < end
        time.sleep(0.05)


def runs(command: str) -> bool:
    """Whether this command runs on the machine. Tests that run at the same time must use different commands."""
    return command in subprocess.run(["ps", "-eo", "args"], capture_output=True, text=True, check=True).stdout


def test_a_run_follows_the_outcomes_and_leaves_signed_evidence(cellar: Cellar) -> None:
    ended = cellar.run()
    assert ended.returncode == 0, ended.stdout
    assert cellar.story() == ["look failure", "choose success", "drain success", "dry success"]
    report = json.loads((cellar.evidence / "report.json").read_text())
    assert (report["verdict"], report["operation"], report["scenario"]) == ("passed", "runbook", "cellar_wet")
    assert report["evidence"]["signed"] is True
    assert [one["step"] for one in report["details"]["steps"]] == ["look", "choose", "drain", "dry"]
    assert "failure: observer: water stands: rising → choose" in ended.stdout
    assert "success: the playbook itself has found 'it rises' → drain" in ended.stdout
    told = [json.loads(line) for line in (cellar.evidence / "steps/01-look.jsonl").read_text().splitlines()]
    assert [one["kind"] for one in told] == ["begun", "failed", "ended"]
    assert [(mark["mark"], mark["detail"]) for mark in report["marks"]][-1] == ("step dry", "success → done")
    assert not signature.differences(cellar.evidence)
    assert cellar.drained == 1 and not list((cellar.folder / "home").rglob("step-*"))


def test_a_step_is_ended_at_its_time_limit_with_the_outcome_unknown(cellar: Cellar) -> None:
    step(cellar.book, "look")["seconds"] = 2
    step(cellar.book, "choose")["branches"][0]["test"] = "'did not end' in steps.look.said | join"
    begin = time.monotonic()
    ended = cellar.run(cellar_look_seconds=255.771, resilience_runbook_parameters={})
    assert time.monotonic() - begin < 250
    assert "unknown: the step did not end within 2 s and was stopped → choose" in ended.stdout, ended.stdout
    # Only some ways need this parameter, so the run asks for it at its step.
    said = " ".join(ended.stdout.split())
    assert (
        "drain: The water is drained. the runbook needs a value for $RACK. Possible: RACK: the rack that is drained"
        in said
    )
    assert ended.returncode != 0 and f"Evidence so far: {cellar.evidence}" in said
    assert not runs("sleep 255.771")


def test_a_run_stops_for_a_question_and_continues_with_the_answer(cellar: Cellar) -> None:
    cellar.water("still")
    first = cellar.run(cellar_drains="true")
    assert first.returncode != 0
    said = " ".join(first.stdout.split())
    assert "cellar_wet needs a person at step choose: Does it still rise?" in said, first.stdout
    assert f"Evidence so far: {cellar.evidence}" in said
    assert "it rises → The water is drained (To undo: pour it back)" in said
    result = first.stdout.partition("\nRESULT *")[2]
    assert "resilience_runbook_answers=choose=" in result and "Failed" not in result, result
    second = cellar.copied(first, "it stands")
    assert second.returncode != 0 and "The main is shut by hand\n  Turn the wheel." in second.stdout, second.stdout
    third = cellar.copied(second, "It is done")
    assert third.returncode != 0
    assert (
        "cellar_wet ended with the verdict failed: Call the plumber (lost)" in third.stdout.partition("\nRESULT *")[2]
    )
    assert cellar.story() == [
        "look failure", "look failure again", "choose success", "look failure again", "shut success", "drain success",
        "dry failure",
    ]  # fmt: skip
    report = json.loads((cellar.evidence / "report.json").read_text())
    assert report["verdict"] == "failed"
    person = circumstances.operator({})["user"]
    assert report["not_tested"][:2] == [
        f"Does it still rise? (choose): {person} answered 'it stands'",
        f"The main is shut by hand (shut): {person} answered 'It is done'",
    ]


@pytest.mark.acceptance
def test_an_answer_does_not_count_if_the_state_has_changed_since(cellar: Cellar) -> None:
    """The person who answered did not know the new state."""
    cellar.water("still")
    assert cellar.run().returncode != 0
    cellar.water("none")
    ended = cellar.run(resilience_runbook_answers={"choose": "1"})
    assert ended.returncode == 0, ended.stdout
    assert "success, but failure in the earlier run: the runbook continues from here" in ended.stdout
    assert cellar.story() == ["look failure", "look success again", "dry success"]
    assert cellar.drained == 0


@pytest.mark.acceptance
def test_a_killed_run_continues_with_its_last_step(cellar: Cellar) -> None:
    process = cellar.start(cellar_drains="sleep 255.772")
    eventually(lambda: cellar.drained == 1)
    process.kill()
    process.wait(60)
    timeline = cellar.evidence / "timeline.jsonl"
    with timeline.open("a") as file:
        file.write('{"kind": "torn')
    ended = cellar.run()
    assert ended.returncode == 0, ended.stdout
    assert f"an earlier run did not end ({cellar.evidence.name}). This run continues it" in ended.stdout
    assert "did not end in the earlier run, so it starts again" in ended.stdout
    # A killed step may have changed the state. The run must still complete this step.
    assert cellar.story() == ["look failure", "choose success", "drain success", "dry success"]
    assert cellar.drained == 2
    assert not runs("sleep 255.772")


@pytest.mark.acceptance
def test_a_second_run_on_the_same_cluster_is_refused(cellar: Cellar) -> None:
    process = cellar.start(cellar_drains="sleep 255.773")
    eventually(lambda: cellar.drained == 1)
    second = cellar.run(cellar_drains="sleep 255.773")
    process.terminate()
    process.wait(60)
    assert second.returncode != 0
    assert "a runbook already runs on lab" in second.stdout, second.stdout
    assert '"runbook": "cellar_wet"' in second.stdout
    assert cellar.drained == 1


@pytest.mark.acceptance
def test_a_step_that_waits_for_an_approval_runs_once_it_is_there(cellar: Cellar) -> None:
    """The outcome of such a step is the verdict of its module."""
    cellar.respond = APPROVED
    step(cellar.book, "look")["task"] = {
        "module": "runbook_lint_info", "host": "control", "variables": {"directory": f"{cellar.folder}/books"}
    }  # fmt: skip
    step(cellar.book, "choose")["branches"][0]["test"] = "'no metric water_litres' in steps.look.said | join"
    step(cellar.book, "drain")["task"]["variables"] = {"resilience_cluster": "$CLUSTER"}
    del cellar.book["parameters"]["RACK"]
    with (cellar.folder / "approvers").open("w") as approvers:
        for name in ("anna", "carl"):
            key = cellar.folder / name
            subprocess.run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", str(key)], check=True)
            approvers.write(f'{name} namespaces="resilience-approval@fraiseql" {key.with_suffix(".pub").read_text()}')
    asked = {"resilience_approval_mode": "ssh", "resilience_approvers": str(cellar.folder / "approvers")}
    asked |= {"cellar_folder": str(cellar.folder), "resilience_requester": "carl"}
    asked["resilience_runbook_parameters"] = {}
    first = cellar.run(**asked)
    assert first.returncode != 0
    said = " ".join(first.stdout.split())
    assert "drain: The water is drained. An approval or a confirmation is missing, and nothing was done" in said, (
        first.stdout
    )
    [request] = (cellar.folder / "approvals").glob("*.json")
    assert f"-e resilience_approval={request}" in said
    for name in ("anna", "carl"):
        sign = ["ssh-keygen", "-q", "-Y", "sign", "-n", "resilience-approval@fraiseql", "-f", str(cellar.folder / name)]
        signature = subprocess.run(sign, input=request.read_bytes(), capture_output=True, check=True).stdout
        request.with_name(f"{request.name}.{name}.sig").write_bytes(signature)
    second = cellar.run(**asked, resilience_approval=str(request))
    assert second.returncode == 0, second.stdout
    assert cellar.story() == ["look failure", "choose success", "look failure again", "drain success", "dry success"]
    report = json.loads((cellar.evidence / "report.json").read_text())
    [drain] = (one for one in report["details"]["steps"] if one["step"] == "drain")
    [left] = drain["evidence"]
    assert left.endswith("-respond-lab") and (cellar.folder / "evidence" / left / "SHA256SUMS").exists()


def test_secrets_are_neither_on_a_command_line_nor_in_the_evidence(cellar: Cellar) -> None:
    (cellar.folder / "vault-password").write_text("open sesame\n")
    sealed = VaultLib([("house", VaultSecret(b"open sesame"))]).encrypt("swordfish", vault_id="house").decode()
    body = "".join(f"  {line}\n" for line in sealed.splitlines())
    (cellar.folder / "vaulted.yml").write_text(f"cellar_vaulted: !vault |\n{body}")
    options = ["--vault-id", "house@vault-password", "-e", "@vaulted.yml"]
    (cellar.folder / "secret.json").write_text('{"cellar_secret": "hunter2"}')
    ended = cellar.run("run", *options, "-e", "@secret.json")
    assert ended.returncode == 0, ended.stdout
    assert (cellar.folder / "secrets").read_text() == "hunter2 swordfish"
    kept = [path for name in ("evidence", "home") for path in (cellar.folder / name).rglob("*") if path.is_file()]
    found = {path.name for path in kept if re.search(rb"hunter2|swordfish|sesame", path.read_bytes())}
    assert found == set()
    for text in (ended.stdout, ended.stderr, (cellar.folder / "commands").read_text()):
        assert not re.search(r"hunter2|swordfish|sesame", text)


#: A drill that runs the commands of the page, except that it has evidence of its own.
DRILL = """
- ansible.builtin.import_playbook: fraiseql.resilience.plays.known_cluster
- hosts: localhost
  gather_facts: false
  tasks:
    - fraiseql.resilience.evidence: {state: opened, operation: drill, cluster: lab}
      register: resilience_evidence
- hosts: observer
  gather_facts: false
  tasks:
    - ansible.builtin.set_fact: {cluster: {primary: pg-a1}, injected: [{host: pg-a1}]}
- ansible.builtin.import_playbook: books/by_hand.yml
- hosts: localhost
  gather_facts: false
  tasks:
    - fraiseql.resilience.evidence: {state: added, name: after.json, content: [1]}
    - fraiseql.resilience.evidence:
        state: sealed
        report: {checks: [{name: it_is_dry, verdict: passed, reason: looked}]}
"""


#: Confirms that the rack's power is off.
AGENT = """#!/bin/sh
cat >power
exit 2
"""


@pytest.mark.acceptance
def test_a_manual_run_in_a_drill_gets_its_variables_and_an_operator(cellar: Cellar) -> None:
    """One variable comes from a vault file, and the hosts need it for their login.

    So the password is passed on, too. The drill's own evidence stays open. Where the runbook waits for a person, the
    lab switches the primary off, and the run continues.
    """
    inventory = yaml.safe_load((cellar.folder / "inventory.yml").read_text())
    groups = inventory["all"]["children"]
    groups["lab"]["hosts"]["pg-a1"] |= {
        "ansible_connection": "{{ site_connection }}",
        "resilience_fence_agent": {"path": str(cellar.folder / "agent"), "options": {"plug": "R7"}},
    }
    groups["lab"]["vars"] = {"resilience_evidence_key": str(cellar.control.key)}
    groups |= {name: {"hosts": {"observer": {}}} for name in ("repositories", "gateways")}
    (cellar.folder / "inventory.yml").write_text(yaml.safe_dump(inventory))
    (cellar.folder / "agent").write_text(AGENT.replace("power", f"{cellar.folder}/power"))
    (cellar.folder / "agent").chmod(0o755)
    (cellar.folder / "vault-password").write_text("open sesame\n")
    sealed = VaultLib([("house", VaultSecret(b"open sesame"))]).encrypt("local", vault_id="house").decode()
    body = "".join(f"  {line}\n" for line in sealed.splitlines())
    (cellar.folder / "vaulted.yml").write_text(f"site_connection: !vault |\n{body}")
    cellar.book["parameters"] = {"CLUSTER": "the cellar's name", "PRIMARY": "the rack that is wet"}
    dry = [{"host": "$PRIMARY", "run": f"grep -x none {cellar.folder}/water"}]
    look = step(cellar.book, "look")
    look.update(command=dry, task={"module": "member_info", "host": "$PRIMARY"})
    look["next"].update(failure="switch_off", unknown="lost")
    step(cellar.book, "dry").update(command=dry)
    step(cellar.book, "drain").update(command=[{"host": "$PRIMARY", "run": f"printf none >{cellar.folder}/water"}])
    step(cellar.book, "drain")["task"] = {"playbook": "respond", "variables": {"resilience_cluster": "$CLUSTER"}}
    del step(cellar.book, "drain")["no_command"]
    step(cellar.book, "shut")["id"] = "switch_off"
    cellar.book["steps"] = [one for one in cellar.book["steps"] if one["id"] != "choose"]
    cellar.book["drill"] = {"outage": True, "failures": True, "answers": {"switch_off": "done"}, "not_tested": []}
    cellar.command()
    (cellar.folder / "books" / "cellar_wet" / "inject.yml").write_text("[]")
    (cellar.folder / "books" / "by_hand.yml").write_text((catalogue.RUNBOOKS / "by_hand.yml").read_text())
    (cellar.folder / "practice/tasks").mkdir(parents=True)
    steps = catalogue.TOP / "playbooks/practice/tasks/follow_by_hand.yml"
    (cellar.folder / "practice/tasks" / steps.name).write_text(steps.read_text())
    (cellar.folder / "drill.yml").write_text(DRILL)
    ended = subprocess.run(
        [str(ANSIBLE), "-i", "inventory.yml", "drill.yml", "--vault-id", "house@vault-password", "-e", "@vaulted.yml",
         "-e", "resilience_cluster=lab", "-e", "resilience_scenario=cellar_wet"],
        cwd=cellar.folder, env=cellar.environment, check=False, capture_output=True, text=True, timeout=300,
    )  # fmt: skip
    assert ended.returncode == 0, ended.stdout + ended.stderr
    assert cellar.story() == [
        "look failure", "look failure again", "switch_off success", "drain success", "dry success",
    ]  # fmt: skip
    assert "plug=R7" in (cellar.folder / "power").read_text()
    assert json.loads((cellar.evidence / "report.json").read_text())["verdict"] == "passed"
    [drill] = (cellar.folder / "evidence").glob("*-drill-lab*")
    assert (drill / "after.json").exists() and (drill / "SHA256SUMS.sig").exists()


def test_a_dry_run_only_reads(cellar: Cellar) -> None:
    ended = cellar.run("checked", resilience_confirm="")
    assert ended.returncode == 0, ended.stdout
    said = " ".join(ended.stdout.split())
    assert "look failure: observer: water stands: rising → choose" in said
    assert "drain would be done → dry" in said
    assert "dry failure as it is now: observer: water stands: rising → done" in said
    assert "A run would end at done: The cellar is dry (passed), if every change succeeds." in said
    assert "It would do: drain." in said
    assert cellar.drained == 0 and not (cellar.folder / "evidence").exists()
    cellar.water("still")
    ended = cellar.run("run", "--check")
    assert "A run would stop at choose: Does it still rise? (unknown). Nothing was changed." in ended.stdout, (
        ended.stdout
    )
    assert not (cellar.folder / "evidence").exists()


def test_invalid_input_is_refused_before_the_first_step(cellar: Cellar) -> None:
    wrong = {
        "the confirmation is for 'prod'": {"resilience_confirm": "prod"},
        "there is no runbook named 'celar'. Given: resilience_runbook=celar": {"resilience_runbook": "celar"},
    }
    for said, given in wrong.items():
        ended = cellar.run(**given)
        assert ended.returncode != 0
        assert said in " ".join(ended.stdout.split()), ended.stdout
    assert cellar.drained == 0 and not (cellar.folder / "evidence").exists()


def test_runbooks_are_listed_and_shown_with_playbooks_and_commands(cellar: Cellar) -> None:
    listed = cellar.run("listed", resilience_cluster="", resilience_runbook="")
    assert "sev1  cellar_wet  The cellar is wet" in listed.stdout, listed.stdout
    # If a runbook is named, it is shown, even without a state.
    shown = cellar.run("listed", resilience_cluster="").stdout
    assert f"ansible-playbook -i inventory.yml {cellar.folder}/books/cellar_wet/respond.yml" in shown, shown
    assert "by hand: # DR: cellar_wet/look" in shown and "# on $HOST" in shown
    assert "not by hand: the wheel is rusty" in shown
    assert "it rises (taken by the playbook itself if step 1 finds this) → drain" in shown

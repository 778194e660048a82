# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action approval with real signatures: each verdict, and real runs of Ansible up to the sealed evidence."""

from __future__ import annotations

import hashlib
import json
import re
import shlex
import shutil
import subprocess
import types
import typing as t
from pathlib import Path

import pytest
from markupsafe import escape

from ansible_collections.fraiseql.resilience.plugins.action import approval
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import utc_now
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current, html

TOP = Path(__file__).resolve().parents[4]
BEGIN = {"name": "begin", "ansible.builtin.include_tasks": str(TOP / "playbooks" / "tasks/common/authorize.yml")}
PASSED = {"name": "no_row_lost", "verdict": "passed", "reason": "12 of 12"}
SEALED = {"name": "seal", "fraiseql.resilience.evidence": {"state": "sealed", "report": {"checks": [PASSED]}}}
TOUCHED = {"name": "touch", "ansible.builtin.copy": {"content": "", "dest": "touched", "mode": "0600"}}
NAMESPACE = "resilience-approval@fraiseql"


class Office:
    """A control node of the user carl. anna, bob and carl may approve, eve may not."""

    def __init__(self, control: t.Any) -> None:
        self.control, self.folder = control, control.folder
        self.approvers = self.folder / "approvers"
        lines = []
        for name in ("anna", "bob", "carl", "eve"):
            argv = ["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", name, "-f", str(self.folder / name)]
            subprocess.run(argv, check=True)
            if name != "eve":
                public = " ".join((self.folder / f"{name}.pub").read_text().split()[:2])
                lines.append(f'{name}@example.org namespaces="{NAMESPACE}" {public}\n')
        self.approvers.write_text("".join(lines))

    def variables(self, given: dict[str, t.Any]) -> dict[str, t.Any]:
        usual = {
            "resilience_approval_mode": "ssh",
            "resilience_approvers": str(self.approvers),
            "resilience_approval_directory": str(self.folder / "approvals"),
            "resilience_approval_spent_directory": str(self.folder / "spent"),
            "resilience_requester": "carl",
        }
        return {name: value for name, value in {**usual, **given}.items() if value is not None}

    def run(self, *options: str, operation: str = "failover", tasks: t.Sequence[t.Any] = (), **given: t.Any) -> t.Any:
        """Start an operation like its playbook, change a file instead of a host, and seal the evidence."""
        (self.folder / "touched").unlink(missing_ok=True)
        confirmed = {"resilience_cluster": "lab", "resilience_confirm": "lab"}
        extra = json.dumps(self.variables({**confirmed, **given}))
        begin = {**BEGIN, "vars": {"operation": operation}}
        return self.control.play([begin, *tasks, TOUCHED, SEALED], "-e", extra, *options, hosts="localhost")

    @property
    def touched(self) -> bool:
        return (self.folder / "touched").exists()

    @property
    def request(self) -> Path:
        [path] = (self.folder / "approvals").glob("*.json")
        return t.cast(Path, path)

    def decide(self, operation: str = "failover", **given: t.Any) -> dict[str, t.Any]:
        """Return the result of the action without running Ansible."""
        arguments = {name: option.get("default") for name, option in approval.ARGUMENTS.items()}
        arguments |= {"operation": operation, "cluster": "lab"}
        task = types.SimpleNamespace(async_val=0, check_mode=False)
        templar = types.SimpleNamespace(template=lambda value: value)
        nothing: t.Any = None
        action = approval.ActionModule(
            t.cast("t.Any", task), nothing, nothing, nothing, t.cast("t.Any", templar), nothing
        )
        vars(action)["validate_argument_spec"] = lambda _spec: (None, arguments)
        vars(action)["_execute_module"] = lambda *_given, **_more: {"stat": {"exists": False}}
        hosts = {"groups": {"lab": ["pg-a1"]}, "hostvars": {"pg-a1": {}}}
        return t.cast("dict[str, t.Any]", action.run(None, {**hosts, **self.variables(given)}))

    def ask(self, **given: t.Any) -> Path:
        """Return the request that a refused run has written. carl signed it as the requester."""
        answer = self.decide(**given)
        assert (answer["failed"], answer["error"]) == (True, "RefusedError"), answer
        self.sign(self.request, "carl")
        return self.request

    def sign(self, request: Path, *names: str, namespace: str = NAMESPACE) -> None:
        for name in names:
            signature = request.with_name(f"{request.name}.{name}.sig")
            argv = ["ssh-keygen", "-q", "-Y", "sign", "-n", namespace, "-f", str(self.folder / name)]
            with request.open("rb") as content, signature.open("wb") as file:
                subprocess.run(argv, check=True, stdin=content, stdout=file)

    def refused(self, said: str, request: Path | str | None, **given: t.Any) -> None:
        answer = self.decide(resilience_approval=None if request is None else str(request), **given)
        assert (answer["failed"], answer["changed"]) == (True, False), answer
        assert re.search(said, answer["msg"], re.DOTALL), answer["msg"]
        assert current.handed_over() == {"approvals": [], "files": {}}


@pytest.fixture
def office(control: t.Any, monkeypatch: pytest.MonkeyPatch) -> Office:
    monkeypatch.setattr("ansible.plugins.action.ActionBase.run", lambda *_given: {})
    monkeypatch.setattr(current, "of_run", lambda name: control.folder / f"run.{name}")
    return Office(control)


# asked, signed, run ---------------------------------------------------------------------------------------------------


def test_a_refusal_shows_how_to_sign_and_how_to_continue(office: Office) -> None:
    """A shell runs the printed commands without changes."""
    target = "before «Łódź» 'x' $(touch bad)"
    directory = str(office.folder / "to sign's")
    given = {
        "operation": "restore",
        "resilience_restore_type": "name",
        "resilience_restore_target": target,
        "resilience_approval_directory": directory,
    }
    answer = office.run(**given)
    assert answer.rc != 0
    assert not office.touched
    assert answer.folders == []
    fatal = answer.stdout[answer.stdout.index("{", answer.stdout.index("fatal:")) :]
    shown = json.JSONDecoder().raw_decode(fatal)[0]
    assert shown["error"] == "RefusedError"
    assert "sev1: head of operations or a second database engineer" in shown["next_step"]
    sign = next(line.strip() for line in shown["next_step"].splitlines() if "-Y sign" in line)
    again = next(line.strip() for line in shown["next_step"].splitlines() if line.strip().startswith("-e"))
    for name in ("carl", "anna", "bob"):
        command = sign.replace("<key>", name).replace("<name>", name)
        subprocess.run(["/bin/sh", "-c", command], check=True, cwd=office.folder)
    answer = office.run(*shlex.split(again), **given)
    assert answer.rc == 0, answer.stdout
    assert office.touched
    assert not (office.folder / "bad").exists()
    request = json.loads((answer.folder / "approvals" / "restore" / "request.json").read_text())
    assert request["parameters"] == {"resilience_restore_type": "name", "resilience_restore_target": target}
    assert (request["needed"], request["requester"], request["cluster"]) == (2, "carl", "lab")
    assert [one["approver"] for one in answer.report["approvals"]] == ["anna@example.org", "bob@example.org"]


def test_an_auditor_verifies_the_approval_in_the_evidence_offline(office: Office) -> None:
    request = office.ask()
    office.sign(request, "anna")
    answer = office.run(resilience_approval=str(request))
    assert answer.rc == 0, answer.stdout
    [approval] = answer.report["approvals"]
    assert approval["signature"] == "approvals/failover/request.json.1.sig"
    page = (answer.folder / "report.html").read_text()
    [command] = html.approval_commands(answer.report)
    assert escape(command) in page
    done = subprocess.run(["/bin/sh", "-c", command], check=True, cwd=answer.folder, stdout=subprocess.PIPE)
    assert approval["key_fingerprint"] in done.stdout.decode()
    kinds = [event["kind"] for event in answer.events]
    assert kinds == ["opened", "approval", "added", "added", "added", "added", "sealed"]
    assert "anna@example.org for failover of lab, asked for by carl@example.org" in page
    assert 'class="alarm"' not in page
    verified = {"name": "v", "fraiseql.resilience.evidence": {"state": "verified", "path": str(answer.folder)}}
    assert office.control.play([verified]).rc == 0


def test_an_approval_is_valid_until_its_operation_has_ended(office: Office) -> None:
    """The run after a killed one uses the same approval. A completed operation cannot run again with it."""
    request = office.ask()
    office.sign(request, "anna")
    killed = {"name": "killed", "ansible.builtin.fail": {"msg": "as if killed"}}
    assert office.run(resilience_approval=str(request), tasks=[killed]).rc != 0
    answer = office.run(resilience_approval=str(request))
    assert answer.rc == 0, answer.stdout
    assert office.touched
    for kept in office.folder.glob("evidence/*"):
        shutil.rmtree(kept)
    answer = office.run(resilience_approval=str(request))
    assert answer.rc != 0 and not office.touched
    assert "the approval was already used: its operation has ended" in answer.stdout


def test_an_approval_that_another_observer_has_seen_used_is_refused(office: Office) -> None:
    request = office.ask()
    office.sign(request, "anna")
    said = [hashlib.sha256(request.read_bytes()).hexdigest(), "observer"]
    asked = [{"item": "observer", "stdout_lines": said}, {"item": "pg-a1"}]
    answer = office.run(resilience_approval=str(request), observer_answers=asked)
    assert "the approval was already used" in answer.stdout


def test_check_mode_needs_no_approval_and_writes_nothing(office: Office) -> None:
    answer = office.run("--check", resilience_confirm=None, resilience_approvers=None, resilience_accept_loss="gone")
    assert answer.rc == 0, answer.stdout
    assert "approvals that the operation itself will take: 2" in answer.stdout
    assert not (office.folder / "approvals").exists()


def test_without_required_approvals_none_are_recorded(office: Office) -> None:
    answer = office.run(resilience_approval_mode=None)
    assert answer.rc == 0, answer.stdout
    assert answer.report["approvals"] == []
    assert [event["kind"] for event in answer.events] == ["opened", "sealed"]


@pytest.mark.parametrize("operation", ["failover", "drill"])
def test_one_person_cannot_accept_an_unfenced_primary(office: Office, operation: str) -> None:
    unfenced = {"resilience_approval_mode": None, "resilience_accept_unfenced": "its agent is dark"}
    answer = office.run(operation=operation, **unfenced)
    assert answer.rc != 0
    assert not office.touched
    assert "approvals are switched off" in answer.stdout
    answer = office.run(operation=operation, **unfenced, resilience_break_glass="nobody answers")
    assert answer.rc == 0, answer.stdout
    [approval] = answer.report["approvals"]
    assert (approval["kind"], approval["needed"]) == ("break_glass", 2)
    assert approval["parameters"]["resilience_accept_unfenced"] == "its agent is dark"


def test_the_evidence_contains_the_signatures_of_requester_and_approvers(office: Office) -> None:
    request = office.ask(resilience_accept_loss="region a is gone")
    office.sign(request, "anna", "bob")
    answer = office.decide(resilience_approval=str(request), resilience_accept_loss="region a is gone")
    assert [one["approver"] for one in answer["approvals"]] == ["anna@example.org", "bob@example.org"], answer
    files = current.handed_over()["files"]
    signed = {f"request.json.{number}.sig": name for number, name in enumerate(("carl", "anna", "bob"))}
    for kept, name in signed.items():
        assert files[f"approvals/failover/{kept}"] == request.with_name(f"{request.name}.{name}.sig").read_text()


def test_two_people_can_accept_an_unfenced_primary(office: Office) -> None:
    unfenced = {"resilience_accept_unfenced": "its agent is dark"}
    request = office.ask(**unfenced)
    assert json.loads(request.read_text())["needed"] == 2


def test_variables_of_the_cluster_override_those_of_the_group_all(office: Office) -> None:
    """Localhost checks the approval, and only gets the variables of the group all."""
    folder = office.folder / "group_vars"
    folder.mkdir()
    (folder / "all.yml").write_text("resilience_approval_mode: none\nresilience_restore_type: default\n")
    (folder / "lab.yml").write_text("resilience_approval_mode: ssh\nresilience_restore_type: immediate\n")
    assert office.run(operation="restore", resilience_approval_mode=None).rc != 0
    request = office.request
    assert json.loads(request.read_text())["parameters"] == {"resilience_restore_type": "immediate"}


# refused --------------------------------------------------------------------------------------------------------------


def test_a_request_without_a_signature_is_refused(office: Office) -> None:
    request = office.ask()
    office.refused(
        "0 of 1 required approvals: .*carl@example.org requested the operation and cannot approve it", request
    )
    for signature in request.parent.glob("*.sig"):
        signature.unlink()
    office.sign(request, "anna", "bob")
    office.refused("carl requested the operation but did not sign the request", request)


def test_a_login_that_is_not_on_the_approvers_list_is_refused(office: Office) -> None:
    """On a shared account, the requester gives a name and proves it with a signature."""
    said = "deploy is not on the approvers' list.*Possible: anna@example.org, bob@example.org, carl@example.org"
    office.refused(said, None, resilience_requester="deploy")


def test_a_request_for_other_parameters_is_refused(office: Office) -> None:
    request = office.ask(resilience_candidate="pg-a1")
    office.sign(request, "anna")
    said = 'resilience_candidate is "pg-b1" here, and "pg-a1" was approved'
    office.refused(said, request, resilience_candidate="pg-b1")
    office.refused("resilience_candidate is not set here", request)
    office.refused("the operation is switchover here, and failover was approved", request, operation="switchover")


def test_an_expired_request_is_refused(office: Office) -> None:
    request = office.ask()
    content = request.read_text()
    for name, hour in (("requested_at", 9), ("expires_at", 10)):
        content, changed = re.subn(rf'("{name}": ")[^"]+', rf"\g<1>2020-11-23T{hour:02}:12:03Z", content)
        assert changed == 1
    request.write_text(content)
    office.sign(request, "anna")
    office.refused("the approval expired at 2020-", request)


def test_a_signature_with_an_unknown_key_is_refused(office: Office) -> None:
    request = office.ask()
    office.sign(request, "eve")
    office.refused("eve.sig: its key is not on the approvers' list", request)


def test_one_approval_of_two_is_refused(office: Office) -> None:
    request = office.ask(resilience_accept_loss="region a is gone")
    office.sign(request, "anna", "eve")
    said = r"1 of 2 required approvals \(anna@example.org\): .*eve.sig: its key is not on the approvers' list"
    office.refused(said, request, resilience_accept_loss="region a is gone")


def test_two_approvals_by_the_same_person_are_refused(office: Office) -> None:
    request = office.ask(operation="restore_commit")
    office.sign(request, "anna")
    signature = request.with_name(f"{request.name}.anna.sig")
    request.with_name(f"{request.name}.sig").write_bytes(signature.read_bytes())
    office.refused("1 of 2 .*anna@example.org has already signed", request, operation="restore_commit")


def test_a_signature_for_another_purpose_is_refused(office: Office) -> None:
    request = office.ask()
    office.sign(request, "anna", namespace="file")
    office.refused("anna.sig: .*namespace does not match", request)


def test_a_request_that_was_changed_after_its_signature_is_refused(office: Office) -> None:
    request = office.ask()
    office.sign(request, "anna")
    content = request.read_text()
    request.write_text(content.replace('"requester": "carl"', '"requester": "dora"'))
    office.refused("anna.sig: .*incorrect signature", request)
    request.write_text(content + "\n")
    office.refused(
        "the request was changed after it was written, or another version of this collection wrote it", request
    )


def test_invalid_files_are_refused(office: Office) -> None:
    request = office.ask()
    office.refused("the file cannot be read: No such file.*resilience_approval=/none", "/none")
    office.refused(
        "the file cannot be read: No such file.*resilience_approvers=", request, resilience_approvers="/none"
    )
    office.refused("the list of approvers is missing", request, resilience_approvers=None)
    request.with_name(f"{request.name}.sig").write_text("junk")
    office.refused("sig: Couldn't parse signature", request)
    request.write_text("{")
    office.refused("this file is not an approval request", request)


@pytest.mark.parametrize(
    ("given", "said"),
    [
        ({"resilience_approval_mode": "pgp"}, "the approval mode does not exist.*Possible: none, ssh, awx"),
        ({"resilience_approval_valid_minutes": "soon"}, "the value is not a number of minutes"),
        ({"resilience_approval_valid_minutes": 0}, "an approval must be valid for at least one minute"),
        ({"resilience_approval_directory": "/proc/none"}, "could not write the approval request"),
        ({"resilience_break_glass": "yes"}, "resilience_break_glass must be a reason"),
        ({"resilience_approval_mode": "awx"}, "the address of AWX is missing"),
    ],
)
def test_invalid_settings_are_refused(office: Office, given: dict[str, t.Any], said: str) -> None:
    office.refused(said, None, **given)


# broken glass, drills -------------------------------------------------------------------------------------------------


def test_a_break_glass_run_continues_with_a_warning(office: Office) -> None:
    answer = office.run(resilience_break_glass="nobody <b>answers</b>", resilience_approvers=None)
    assert answer.rc == 0, answer.stdout
    assert office.touched
    assert "[WARNING]: BREAK GLASS: failover of lab continues WITHOUT APPROVAL" in answer.stdout
    assert "BREAK GLASS, failover WITHOUT APPROVAL, carl: nobody" in answer.stdout
    [approval] = answer.report["approvals"]
    assert (approval["kind"], approval["reason"], approval["requester"]) == (
        "break_glass",
        "nobody <b>answers</b>",
        "carl",
    )
    page = (answer.folder / "report.html").read_text()
    assert '<p class="alarm" role="alert"><strong>Break glass: this was run WITHOUT APPROVAL.</strong>' in page
    assert "Approved by no approver for failover of lab, as decided by carl" in page
    assert "nobody &lt;b&gt;answers" in page


def test_the_approval_of_a_drill_covers_its_operations(office: Office) -> None:
    given = {"operation": "drill", "resilience_scenario": "primary_crash"}
    request = office.ask(**given)
    office.sign(request, "anna")
    inside = [{**BEGIN, "vars": {"operation": "failover"}}, {**BEGIN, "vars": {"operation": "rejoin"}}]
    answer = office.run(resilience_approval=str(request), tasks=inside, **given)
    assert answer.rc == 0, answer.stdout
    assert [one["operation"] for one in answer.report["approvals"]] == ["drill"]


def test_the_approval_of_a_drill_covers_operations_after_its_seal(office: Office) -> None:
    """region_lost ends with a failback, which has its own evidence and runs two more operations."""
    given = {"operation": "drill", "resilience_scenario": "region_lost"}
    request = office.ask(**given)
    office.sign(request, "anna", "bob")
    home = [{**BEGIN, "vars": {"operation": operation}} for operation in ("failback", "rejoin", "switchover")]
    answer = office.run(resilience_approval=str(request), tasks=[SEALED, *home], **given)
    assert answer.rc == 0, answer.stdout
    reports = [json.loads((folder / "report.json").read_text()) for folder in answer.folders]
    assert [one["operation"] for one in reports] == ["drill", "failback"]
    assert reports[0]["approvals"] == reports[1]["approvals"]
    assert [one["operation"] for one in reports[1]["approvals"]] == ["drill", "drill"]
    after = [SEALED, {**BEGIN, "vars": {"operation": "failover"}}]
    office.folder.joinpath("spent").rename(office.folder / "forgotten")
    answer = office.run(resilience_approval=str(request), tasks=after, **given)
    assert answer.rc != 0
    assert "the operation is failover here, and drill was approved" in answer.stdout


def test_an_approval_does_not_cover_other_operations_of_the_same_run(office: Office) -> None:
    request = office.ask(operation="rejoin")
    office.sign(request, "anna")
    after = [{**BEGIN, "vars": {"operation": "failover"}}]
    answer = office.run(resilience_approval=str(request), tasks=after, operation="rejoin")
    assert answer.rc != 0
    assert "the operation is failover here, and rejoin was approved" in answer.stdout
    assert not office.touched


def test_the_evidence_takes_approvals_only_from_a_file_of_the_run(office: Office) -> None:
    """Variables cannot change this. A report without an approval that was used does not pass the verification."""
    forged = {"approvals": [{"kind": "ssh", "approver": "anna"}], "files": {}}
    answer = office.run(resilience_approval_mode="none", resilience_approved=forged, approved=forged)
    assert answer.rc == 0, answer.stdout
    assert answer.report["approvals"] == []


# AWX. A server of the test gives its answers, because AWX cannot run here ---------------------------------------------


def in_awx(awx: t.Any, **given: t.Any) -> dict[str, t.Any]:
    # Launch variables are no proof of an approval in AWX.
    job = {"awx_workflow_job_id": 1, "awx_job_id": 2, "awx_user_name": "dora", "resilience_requester": None}
    settings = {"resilience_awx_url": awx.url, "resilience_awx_token": awx.token, "resilience_awx_ca": awx.ca}
    return {"resilience_approval_mode": "awx", **settings, **job, **given}


def test_approvals_in_awx_are_accepted(office: Office, awx: t.Any) -> None:
    awx.answers["workflow_approvals/42/"]["finished"] = utc_now()
    answer = office.run("-vvv", **in_awx(awx))
    assert answer.rc == 0, answer.stdout
    [approval] = answer.report["approvals"]
    assert (approval["kind"], approval["approver"], approval["requester"]) == ("awx", "anna", "carl")
    assert "anna for failover of lab, asked for by carl" in (answer.folder / "report.html").read_text()
    assert awx.token not in answer.stdout
    assert not [path for path in answer.folder.rglob("*") if path.is_file() and awx.token in path.read_text()]


def test_an_old_or_different_approval_in_awx_is_refused(office: Office, awx: t.Any) -> None:
    assert "more than 60 minutes ago" in office.run(**in_awx(awx)).stdout
    answer = office.run(**in_awx(awx), resilience_candidate="pg-a1")
    assert "resilience_candidate is" in answer.stdout
    assert not office.touched
    assert answer.folders == []


def test_without_an_answer_of_awx_the_operation_is_refused(office: Office, awx: t.Any) -> None:
    answer = office.run(**in_awx(awx, resilience_awx_token="wrong"))
    assert answer.rc != 0
    assert "AWX gave no answer: HTTP Error 401" in answer.stdout
    assert '"error": "UnknownError"' in answer.stdout
    assert not office.touched

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requires approvals for a destructive playbook, after the confirmation and before any host is changed.

Runs on the control node. It reads only the list of spent approvals from the task's host. That host is an observer of
the cluster, where the requester cannot change this list."""

from __future__ import annotations

import hashlib
import json
import os
import re
import shlex
import typing as t
from collections.abc import Callable
from datetime import datetime, timezone
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import circumstances
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import write
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import approval_facts as sources
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import approval_rules as judge
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, inputs, severities, spent
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.variables import ClusterVariables

Result = dict[str, t.Any]
Settings = dict[str, t.Any]

MODES: t.Final = ["none", "ssh", "awx"]
#: The options that have a variable as their default.
VARIABLES: t.Final = {
    "mode": "resilience_approval_mode",
    "approvers": "resilience_approvers",
    "request": "resilience_approval",
    "requester": "resilience_requester",
    "break_glass": "resilience_break_glass",
    "valid_minutes": "resilience_approval_valid_minutes",
    "directory": "resilience_approval_directory",
    "awx_url": "resilience_awx_url",
    "awx_token": "resilience_awx_token",
    "awx_ca": "resilience_awx_ca",
}
ARGUMENTS: t.Final = documented("approval", awx_token={"no_log": True})
VALID_MINUTES = 60
#: The environment variables that AWX's own credential sets.
ENVIRONMENT = {"awx_url": "CONTROLLER_HOST", "awx_token": "CONTROLLER_OAUTH_TOKEN"}


class ActionModule(ActionBase):
    """Reads the variables of the cluster's hosts, and writes requests on the control node."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        try:
            return self._judged(given, variables)
        except ResilienceError as error:
            return advice.failure(error, variables)

    def _judged(self, given: Settings, variables: dict[str, t.Any]) -> Result:
        known = ClusterVariables(variables, given["cluster"], self._templar.template)
        mode = _mode(given["mode"] or known.setting(VARIABLES["mode"]))
        answer: Result = {"changed": False, "mode": mode, "needed": 0, "approvals": []}
        # If no approval is needed, read no secret and no file.
        if mode == "none" and not _subject(given, known, lambda name: name == judge.UNFENCED).overrides_fence:
            return answer
        subject = _subject(given, known, _bound_for(given["operation"]))
        if _covered(subject):
            return answer
        answer |= {"needed": subject.needed, "subject_sha256": subject.sha256}
        if self._task.check_mode:
            return answer
        settings = {
            name: known.setting(variable) if given[name] is None else given[name]
            for name, variable in VARIABLES.items()
        }
        settings["people"] = _people(known)
        settings["spent_elsewhere"] = given["spent_elsewhere"]
        settings["spent"] = known.setting(spent.VARIABLE)
        signed = mode == "ssh" and not settings["break_glass"]
        settings["requester"] = _requester(settings, variables, signed=signed)
        return {**answer, **self._approved(mode, subject, settings, variables)}

    def _approved(self, mode: str, subject: judge.Subject, settings: Settings, variables: dict[str, t.Any]) -> Result:
        """Judge the approvals, pass them on to the evidence, and return the result's fields for them."""
        now = datetime.now(timezone.utc)
        files: dict[str, str] = {}
        plan = None
        if settings["break_glass"]:
            approvals = [judge.break_glass(subject, settings["requester"], str(settings["break_glass"]), now)]
        elif mode == "none":
            raise judge.unsigned_override(subject)
        elif mode == "awx":
            approvals, plan = self._asked_awx(subject, settings, now)
        else:
            approvals, files = _asked_signers(subject, settings, now)
            self._refuse_spent(approvals[0]["request_sha256"], settings, variables)
        approved = {"approvals": approvals, "files": files}
        current.hand_over(approved)
        if subject.operation == "drill":
            current.remember_drill({"subject": subject.as_dict(), "approved": approved})
        warnings = [_warning(subject, settings)] if settings["break_glass"] else []
        return {"approvals": approvals, "plan": plan, "warnings": warnings}

    def _asked_awx(
        self, subject: judge.Subject, settings: Settings, now: datetime
    ) -> tuple[list[judge.Approval], t.Any]:
        """The approvals that count, and the plan that an earlier job of the workflow showed to the approvers."""
        url, token = (settings[name] or os.environ.get(ENVIRONMENT[name]) for name in ("awx_url", "awx_token"))
        controller = sources.controller(url, token, settings["awx_ca"])
        found = sources.workflow(os.environ.get("JOB_ID", ""), controller.ask)
        launched, minutes = load_extra_vars(self._loader), _valid_minutes(settings)
        approvals = judge.judge_workflow(found, subject, launched, now, minutes, is_bound=_bound_for(subject.operation))
        return approvals, found.plans.get(subject.operation)

    def _refuse_spent(self, request: str, settings: Settings, variables: dict[str, t.Any]) -> None:
        path = spent.path(settings["spent"], request)
        asked = {"path": path, "get_checksum": False}
        try:
            looked = self._execute_module("ansible.legacy.stat", module_args=asked, task_vars=variables)
        except AnsibleConnectionFailure as error:
            looked = {"msg": str(error)}
        if looked.get("failed") or "stat" not in looked:
            raise UnknownError(
                f"could not check whether the approval was already used: {looked.get('msg', 'no answer')}",
                given=f"{path} on {self._task.delegate_to or 'localhost'}",
                next_step="make sure that Ansible can log in to that host; in an emergency, add"
                " -e resilience_break_glass=<reason>",
            )
        if looked["stat"]["exists"] or request in settings["spent_elsewhere"]:
            raise RefusedError(
                "the approval was already used: its operation has ended, and a new operation needs a new approval",
                given=f"resilience_approval={settings['request']}",
                next_step=judge.NEW_REQUEST,
                next_variables={"resilience_approval": None},
            )


def _bound_for(operation: str) -> Callable[[str], bool]:
    return lambda name: inputs.declared().is_bound(name, operation)


def _mode(given: t.Any) -> str:
    mode = str(given or "none")
    if mode not in MODES:
        raise InputError(
            "the approval mode does not exist", given=f"resilience_approval_mode={mode}", possible=", ".join(MODES)
        )
    return mode


def _valid_minutes(settings: Settings) -> int:
    given = settings["valid_minutes"]
    try:
        return VALID_MINUTES if given is None else int(given)
    except ValueError:
        raise InputError(
            "the value is not a number of minutes", given=f"resilience_approval_valid_minutes={given}"
        ) from None


def _covered(subject: judge.Subject) -> bool:
    """Whether the approval of an outer operation covers this one."""
    bundle = current.opened()
    if bundle is not None:
        return judge.covers(bundle.inside(), subject.operation)
    drill = current.drill()
    if drill is None or not judge.ends_drill(judge.Subject(**drill["subject"]), subject):
        return False
    # This operation opens its own evidence, which needs the drill's approvals, too.
    current.hand_over(drill["approved"])
    return True


def _subject(given: Settings, known: ClusterVariables, wanted: Callable[[str], bool]) -> judge.Subject:
    parameters = judge.bound(known.matching(wanted))
    if judge.AUTHORITY in parameters:
        parameters[judge.AUTHORITY] = sources.authorities(parameters[judge.AUTHORITY])
    if given["runbook"]:
        parameters["resilience_runbook"] = given["runbook"]
    return judge.Subject(given["operation"], given["cluster"], parameters)


def _people(known: ClusterVariables) -> str:
    """Who approves operations: at the severity of this fault, or at each severity if it is not given."""
    severity = known.setting("resilience_severity")
    levels = severities.levels(known.setting(severities.VARIABLE))
    return "; ".join(
        f"{name}: {' or '.join(level.approvers)}" for name, level in levels.items() if severity in (None, "", name)
    )


def _requester(settings: Settings, variables: dict[str, t.Any], *, signed: bool) -> str:
    """The requester's name. With a signature, the setting overrides AWX's user; otherwise AWX's user comes first."""
    told = [_of_awx("user_name", variables), settings["requester"]]
    named = next(filter(None, reversed(told) if signed else told), None)
    return str(named or circumstances.operator(variables)["user"])


def _of_awx(name: str, variables: dict[str, t.Any]) -> t.Any:
    return variables.get(f"awx_{name}") or variables.get(f"tower_{name}")


def _warning(subject: judge.Subject, settings: Settings) -> str:
    return (
        f"BREAK GLASS: {subject} continues WITHOUT APPROVAL, as decided by {settings['requester']}: "
        f"{settings['break_glass']}. The report says so."
    )


# ssh ------------------------------------------------------------------------------------------------------------------


def _asked_signers(
    subject: judge.Subject, settings: Settings, now: datetime
) -> tuple[list[judge.Approval], dict[str, str]]:
    """The approvals that count, and the files that prove them, by name in the evidence."""
    approvers = sources.approvers_file(settings["approvers"])
    if not settings["request"]:
        judge.refuse_unknown(settings["requester"], sources.names(approvers))
        raise _request_written(subject, settings, now)
    path, content = sources.request_content(str(settings["request"]))
    request = judge.read(content, str(path))
    files = sources.signature_files(path)
    signatures = sources.signed(content, files, approvers, run)
    try:
        approvals = judge.judge_signatures(request, subject, signatures, now, _valid_minutes(settings))
    except RefusedError as error:
        if error.next_step is None:
            error.next_step, error.next_variables = _next_step(path, request), {"resilience_approval": str(path)}
        raise
    return approvals, _proof(subject, content, files, approvals, approvers)


def _request_written(subject: judge.Subject, settings: Settings, now: datetime) -> RefusedError:
    """Write the request, and return the error that refuses the run."""
    request = judge.ask(subject, settings["requester"], now, _valid_minutes(settings))
    content = request.as_bytes()
    directory = Path(str(settings["directory"] or "approvals")).expanduser().absolute()
    # A cluster's name may contain any character. The hash distinguishes two requests of the same second.
    about = re.sub(r"[^\w.-]", "_", f"{subject.operation}-{subject.cluster}")
    path = directory / f"{now:%Y%m%dT%H%M%SZ}-{about}-{hashlib.sha256(content).hexdigest()[:8]}.json"
    try:
        directory.mkdir(parents=True, exist_ok=True)
        write(path, content)
    except OSError as error:
        raise InputError(
            f"could not write the approval request: {error.strerror}",
            given=f"resilience_approval_directory={directory}",
            next_variables={"resilience_approval_directory": str(Path.home() / "approvals")},
        ) from error
    people = "two other people" if subject.needed > 1 else "one other person"
    return RefusedError(
        f"the approval is missing: {request.requester} must sign the request, and {people} on the approvers' list"
        " must sign it, too",
        given=str(subject),
        possible=f"signatures for the request {path}, which is valid until {judge.stamp(request.expires_at)}",
        next_step=f"ask for the approval ({settings['people']}). {_next_step(path, request)}",
        next_variables={"resilience_approval": str(path)},
    )


def _next_step(path: Path, request: judge.Request) -> str:
    name, quoted = judge.NAMESPACE, shlex.quote(str(path))
    sign = f"ssh-keygen -Y sign -n {name} -f <key> < {quoted} > {quoted}.<name>.sig"
    until = judge.stamp(request.expires_at)
    return (
        f"{request.requester} and each approver read {quoted} and run\n    {sign}\n"
        f"then, before {until}, run the same command again with\n"
        f"    -e {_extra_variable('resilience_approval', str(path))}\n"
        'In an emergency: -e \'{"resilience_break_glass": "<reason>"}\''
    )


def _extra_variable(name: str, value: str) -> str:
    """An argument for ``-e``, quoted for the shell. It is JSON if needed: ``name=value`` ends at the first space."""
    if re.fullmatch(r"[\w./:@%+,-]+", value):
        return f"{name}={value}"
    return shlex.quote(json.dumps({name: value}))


def _proof(
    subject: judge.Subject, content: bytes, files: list[Path], approvals: list[judge.Approval], approvers: Path
) -> dict[str, str]:
    """The files that an auditor needs, by name in the evidence. The names need no quotes in a shell."""
    folder = f"approvals/{subject.operation}"
    kept = {f"{folder}/request.json": content.decode("ascii")}
    # The requester's signature is number 0.
    signatures = [approvals[0]["requester_signature"], *(approval["signature"] for approval in approvals)]
    names = {signature: f"{folder}/request.json.{number}.sig" for number, signature in enumerate(signatures)}
    for path in files:
        if path.name in names:
            kept[names[path.name]] = path.read_text(encoding="utf-8", errors="replace")
    for approval in approvals:
        approval.update({key: names[approval[key]] for key in ("signature", "requester_signature")})
    return {**kept, f"{folder}/approvers": approvers.read_text(encoding="utf-8", errors="replace")}

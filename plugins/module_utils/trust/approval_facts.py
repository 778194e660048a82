# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read who signed an approval request, and which approvals AWX has before a job. For the control node only."""

from __future__ import annotations

import hashlib
import json
import re
import ssl
import typing as t
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from http.client import HTTPException
from pathlib import Path

from ansible.module_utils.urls import open_url

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import (
    NAMESPACE,
    Node,
    Signed,
    Workflow,
    moment,
)

#: Seconds for one request to AWX.
TIMEOUT = 20.0
#: AWX returns at most this many nodes of a workflow on one page.
PAGE = 200
CERTIFICATE = re.compile(r"-----BEGIN CERTIFICATE-----.+?-----END CERTIFICATE-----", re.DOTALL)
LINKS = ("success_nodes", "failure_nodes", "always_nodes")
#: The name under which a job in check mode passes its plan on, by operation (playbooks/tasks/common/awx_plan.yml).
PLAN = "resilience_plan"

Answer = dict[str, t.Any]
Ask = Callable[[str], Answer]


# SSH ------------------------------------------------------------------------------------------------------------------


def approvers_file(path: str | None) -> Path:
    """The path of the approvers' list.

    :raises InputError: the variable is not set, or the file cannot be read.
    """
    if not path:
        raise InputError(
            "the list of approvers is missing",
            given="resilience_approvers is not set",
            possible='the path of an allowed_signers file with lines such as anna@example.org namespaces="'
            + NAMESPACE
            + '" ssh-ed25519 …',
        )
    found = Path(path).expanduser().absolute()
    _content(found, "resilience_approvers")
    return found


def names(approvers: Path) -> list[str]:
    """The names in the approvers' list."""
    lines = (line.strip() for line in approvers.read_text(encoding="utf-8", errors="replace").splitlines())
    return [name for line in lines if line and line[0] != "#" for name in line.split()[0].strip('"').split(",")]


def authorities(path: t.Any) -> t.Any:
    """The SHA-256 fingerprint of each certificate in a file, as in ``openssl x509 -fingerprint``.

    :param path: the file, or a file for each host; then the result is by host, too.
    :raises InputError: the file cannot be read, or contains no certificate.
    """
    if isinstance(path, Mapping):
        return {host: authorities(one) for host, one in path.items()}
    text = _content(Path(str(path)).expanduser().absolute(), "resilience_tls_ca").decode("ascii", errors="replace")
    try:
        found = [hashlib.sha256(ssl.PEM_cert_to_DER_cert(one)).hexdigest() for one in CERTIFICATE.findall(text)]
    except ValueError:
        found = []
    if not found:
        raise InputError("the file contains no CA certificate", given=f"resilience_tls_ca={path}")
    return [f"SHA256 {one}" for one in found]


def request_content(path: str) -> tuple[Path, bytes]:
    """The absolute path of the request, and its bytes.

    :raises InputError: the file cannot be read.
    """
    found = Path(path).expanduser().absolute()
    return found, _content(found, "resilience_approval")


def _content(path: Path, variable: str) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise InputError(f"the file cannot be read: {error.strerror}", given=f"{variable}={path}") from error


def signature_files(request: Path) -> list[Path]:
    """``<request>.sig`` and each ``<request>.<anything>.sig``, by name."""
    beside = (path for path in request.parent.iterdir() if path.name.startswith(f"{request.name}."))
    return sorted(path for path in beside if path.suffix == ".sig" and path.is_file())


def signed(content: bytes, files: Sequence[Path], approvers: Path, run: Runner) -> list[Signed]:
    """Verify each signature file.

    :param content: the bytes of the request that were read, so that the file cannot change in between.
    """
    text = content.decode("ascii")
    return [_signed(text, path, approvers, run) for path in files]


def _signed(text: str, path: Path, approvers: Path, run: Runner) -> Signed:
    try:
        found = signature.verified(text, path, approvers, NAMESPACE, run)
    except CommandError as error:
        return Signed(path.name, problem=_problem(error))
    return Signed(path.name, found.principals, found.fingerprint)


def _problem(error: CommandError) -> str:
    said = error.stderr_tail.strip()
    if said == "No principal matched.":
        return "its key is not on the approvers' list"
    return "; ".join(line.strip() for line in said.splitlines()) or error.message


# AWX ------------------------------------------------------------------------------------------------------------------


@dataclass(frozen=True)
class Controller:
    """The AWX API: its URL (https, with or without the API's path), a token with read access, a private CA's file."""

    url: str
    token: str
    ca: str | None = None

    def __repr__(self) -> str:
        return f"Controller({self.url!r})"

    def ask(self, path: str) -> Answer:
        """GET ``path`` below the API's root.

        :raises UnknownError: AWX did not answer, or its answer is not a JSON object.
        """
        base = self.url.rstrip("/")
        url = f"{base if '/api/' in base else base + '/api/v2'}/{path}"
        headers = {"Authorization": f"Bearer {self.token}", "Accept": "application/json"}
        try:
            # A redirect would send the token to another server.
            reply = open_url(url, headers=headers, timeout=TIMEOUT, ca_path=self.ca, follow_redirects="none")
            found = json.loads(reply.read())
        except (OSError, HTTPException, ValueError) as error:
            raise UnknownError(f"AWX gave no answer: {error}", given=url, next_step=_AWX_NEXT) from error
        if not isinstance(found, dict):
            raise UnknownError("AWX's answer is not a JSON object", given=url, next_step=_AWX_NEXT)
        return found


_AWX_NEXT = "check the address and the token of AWX, or in an emergency add -e resilience_break_glass=<reason>"


def controller(url: str | None, token: str | None, ca: str | None) -> Controller:
    """The AWX API to ask.

    :raises InputError: the address or the token is missing, or the address is not https.
    """
    if not url or not token:
        missing = "the address of AWX" if not url else "the token for AWX"
        raise InputError(
            f"cannot ask AWX who approved this run: {missing} is missing",
            next_step="set resilience_awx_url and resilience_awx_token, or attach a credential of the type Red Hat"
            " Ansible Automation Platform to the job template in AWX",
        )
    if not url.lower().startswith("https://"):
        raise InputError("the address of AWX must begin with https://", given=f"resilience_awx_url={url}")
    return Controller(url, token, ca)


def workflow(job: str, ask: Ask) -> Workflow:
    """Read the workflow that runs this job from AWX.

    :param job: the job's number from its environment (``JOB_ID``). AWX's extra variables (``awx_job_id``,
        ``awx_user_name`` …) prove nothing: in some versions, the variables of a launch override them.
    :raises InputError: the job is not running, or does not belong to a workflow.
    :raises UnknownError: AWX did not answer, or its answer could not be understood.
    """
    try:
        unknown: dict[str, t.Any] = {"status": "unknown", "summary_fields": {}}
        running = ask(f"jobs/{job}/") if job.isdecimal() else unknown
        workflow_job = (running["summary_fields"].get("source_workflow_job") or {}).get("id")
        if running["status"] != "running" or workflow_job is None:
            raise InputError(
                "this job does not belong to a running AWX workflow, so it has no approval node",
                given=f"JOB_ID={job}, which is {running['status']}",
                next_step="launch the workflow that contains the approval node, not the single job. If you are alone in"
                " an emergency, give a reason in resilience_break_glass, if the job's survey asks for one",
            )
        about = ask(f"workflow_jobs/{workflow_job}/")
        nodes = ask(f"workflow_jobs/{workflow_job}/workflow_nodes/?page_size={PAGE}")
        if nodes.get("next"):
            raise UnknownError(
                f"the approvals cannot be read, because the AWX workflow has more than {PAGE} nodes",
                given=f"workflow job {workflow_job}",
                next_step=f"launch this job from a workflow with at most {PAGE} nodes, approval nodes included",
            )
        approvals = [
            ask(f"workflow_approvals/{one}/") for one in before(nodes["results"], int(job), "workflow_approval")
        ]
        plans = [ask(f"jobs/{one}/").get("artifacts") or {} for one in before(nodes["results"], int(job), "job")]
        variables = json.loads(about.get("extra_vars") or "{}")
        return Workflow(
            str(workflow_job),
            _launcher(about, ask),
            dict(variables),
            [_node(one) for one in approvals],
            # Approvers saw the first plan.
            {operation: plan for one in reversed(plans) for operation, plan in one.get(PLAN, {}).items()},
        )
    except (KeyError, TypeError, ValueError, AttributeError) as error:
        raise UnknownError(
            f"AWX's answer could not be understood ({type(error).__name__}: {error})", next_step=_AWX_NEXT
        ) from error


def before(nodes: Sequence[Mapping[str, t.Any]], job: int, kind: str) -> list[int]:
    """The IDs of the approvals (``workflow_approval``) or jobs (``job``) that come before this job in the workflow.

    :raises ValueError: no node of the workflow runs this job.
    """
    parents: dict[int, set[int]] = {}
    for node in nodes:
        for link in LINKS:
            for after in node[link]:
                parents.setdefault(after, set()).add(node["id"])
    seen: set[int] = set()
    ahead = [node["id"] for node in nodes if node["job"] == job]
    if not ahead:
        raise ValueError(f"the workflow has no node for job {job}")
    while ahead:
        for one in parents.get(ahead.pop(), set()) - seen:
            seen.add(one)
            ahead.append(one)
    found = [node["summary_fields"].get("job") or {} for node in nodes if node["id"] in seen]
    return sorted(one["id"] for one in found if one.get("type") == kind)


def _launcher(about: Mapping[str, t.Any], ask: Ask) -> str:
    """The user who launched the workflow, or who last changed the schedule that launched it."""
    summary = about["summary_fields"]
    by, schedule = summary.get("created_by"), summary.get("schedule")
    if schedule and not by:
        made = ask(f"schedules/{schedule['id']}/")["summary_fields"]
        by = made.get("modified_by") or made.get("created_by")
    by = by or {}
    return str(by.get("username") or f"AWX ({about.get('launch_type') or 'unknown user'})")


def _node(found: Mapping[str, t.Any]) -> Node:
    by = found["summary_fields"].get("approved_or_denied_by") or {}
    finished = moment(found["finished"]) if found.get("finished") else None
    return Node(str(found["name"]), str(found["status"]), by.get("username"), finished)

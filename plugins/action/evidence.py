# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Opens, extends, seals, verifies and summarises the evidence of operations on the control node."""

from __future__ import annotations

import base64
import json
import os
import typing as t
from pathlib import Path

from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.action import ActionBase
from ansible.release import __version__ as ansible_version
from ansible.utils.display import Display

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle as bundles
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import (
    circumstances,
    clocks,
    junit,
    signature,
    verification,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import report as reports
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.hash_chain import canonical
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import objectives_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, changes, spent
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current, html, summary, trust

Result = dict[str, t.Any]

ARGUMENTS: t.Final = documented("evidence", report={"options": None})
REQUIRED_IF: t.Final = [
    ("state", "opened", ("operation", "cluster")),
    ("state", "added", ("name",)),
    ("state", "added", ("src", "content"), True),
    ("state", "summarised", ("cluster",)),
]


class ActionModule(ActionBase):
    """Writes evidence on the control node, for tasks of any host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True
    _supports_diff = False

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(
            ARGUMENTS, required_if=REQUIRED_IF, mutually_exclusive=[("src", "content")]
        )
        states: dict[str, t.Callable[[Result, dict[str, t.Any]], Result]] = {
            "opened": self._opened,
            "added": self._added,
            "sealed": self._sealed,
            "verified": self._verified,
            "summarised": self._summarised,
        }
        try:
            return states[given["state"]](given, variables)
        except ResilienceError as error:
            return advice.failure(error, variables)

    # opened ----------------------------------------------------------------------------------------------------------

    def _opened(self, given: Result, variables: dict[str, t.Any]) -> Result:
        operation, scenario, cluster = given["operation"], given["scenario"] or None, given["cluster"]
        self._check_objectives(variables, cluster)
        if self._task.check_mode:
            return {"changed": False, "path": None, "joined": False}
        bundle = current.opened()
        joined = bundle is not None
        if bundle is None:
            self._signer(given, variables, cluster, needed=operation == "drill")
            about: Result = {
                "operator": circumstances.operator(variables),
                "versions": circumstances.versions(ansible_version),
            }
            about["series"] = (
                given["series"] or self._variable("resilience_evidence_series", variables, cluster) or None
            )
            bundle = Bundle.create(Path(given["directory"]).absolute(), operation, cluster, scenario, **about)
            current.remember(bundle)
        else:
            _refuse_other_cluster(bundle, cluster)
            bundle.timeline.append("joined", operation=operation, scenario=scenario)
        _keep_approvals(bundle)
        opening = bundle.opening()
        facts = {"resilience_evidence_path": str(bundle.path), "resilience_operation": opening["operation"]}
        return {
            "changed": True,
            "path": str(bundle.path),
            "operation": operation,
            "scenario": scenario,
            "cluster": cluster,
            "joined": joined,
            "opened_ns": opening["monotonic_ns"],
            "ansible_facts": facts,
        }

    def _check_objectives(self, variables: dict[str, t.Any], cluster: str) -> None:
        """Otherwise, wrong objectives would be noticed only at the end of the operation, which then has no evidence."""
        objectives = self._variable("resilience_objectives", variables, cluster)
        if objectives and (wrong := objectives_rules.lacking(objectives) + objectives_rules.problems(objectives)):
            raise InputError(
                f"resilience_objectives is not valid: {'; '.join(wrong)}",
                given=objectives,
                next_step="correct resilience_objectives, which needs all objectives",
            )

    def _signer(
        self, given: Result, variables: dict[str, t.Any], cluster: str, *, needed: bool
    ) -> signature.Signer | None:
        """The signing key, or None. A configured key must work, and a drill needs a key."""
        key = given["key"] or self._variable("resilience_evidence_key", variables, cluster)
        if key:
            return signature.signer(Path(str(key)).expanduser().absolute(), run)
        if needed:
            raise InputError(
                "the drill's evidence cannot be signed: there is no signing key",
                given="resilience_evidence_key is not set",
                next_shell=f"ssh-keygen -t ed25519 -N '' -C {signature.IDENTITY} -f evidence_key",
                next_host="localhost",
                next_variables={"resilience_evidence_key": "evidence_key"},
            )
        return None

    def _variable(self, name: str, variables: dict[str, t.Any], cluster: str | None) -> t.Any:
        return trust.variable(name, variables, cluster, self._templar.template)

    # added -----------------------------------------------------------------------------------------------------------

    def _added(self, given: Result, variables: dict[str, t.Any]) -> Result:
        if self._task.check_mode:
            return {"changed": False, "path": None, "marks": {}}
        bundle = current.needed()
        event = bundle.add(
            given["name"], self._fetched(given["src"], variables) if given["remote_src"] else _content(given)
        )
        return {"changed": True, "path": str(bundle.path / given["name"]), "sha256": event["sha256"], **_marks(bundle)}

    def _fetched(self, path: str, variables: dict[str, t.Any]) -> bytes:
        """Read a file on the task's host, with the task's privileges: only root may be able to read it."""
        told = self._execute_module("ansible.legacy.slurp", module_args={"src": path}, task_vars=variables)
        if told.get("failed") or "content" not in told:
            why = told.get("msg", "no content")
            raise UnknownError(f"could not copy a file from {self._host()} into the evidence: {why}", given=path)
        return base64.b64decode(told["content"])

    def _host(self) -> str:
        return str(self._task.delegate_to or self._play_context.remote_addr)

    # sealed ----------------------------------------------------------------------------------------------------------

    def _sealed(self, given: Result, variables: dict[str, t.Any]) -> Result:
        reports.check_given(given["report"])
        reported = reports.merge(reports.of_judged(given["judged"]), given["report"])
        reports.check_given(reported)
        verdict = worst(reports.as_checks(reported["checks"])).value
        if self._task.check_mode:
            return {"changed": False, "path": None, "sealed": False, "verdict": verdict, "marks": {}}
        bundle = current.needed()
        if given["operation"] in bundle.inside()[1:]:
            bundle.timeline.append("left", operation=given["operation"], report=reported)
            return {"changed": True, "path": str(bundle.path), "sealed": False, "verdict": verdict, **_marks(bundle)}
        whole: Result = {}
        for part in [*bundle.reported_inside(), reported]:
            whole = reports.merge(whole, part)
        whole["approvals"] = [*bundle.approved(), *whole.get("approvals", [])]
        if (origin := bundle.path / bundles.ORIGIN).exists():
            whole["details"]["inventory_origin"] = json.loads(origin.read_bytes())
        return {"changed": True, **self._seal(bundle, whole, given, variables), **_marks(bundle)}

    def _seal(self, bundle: Bundle, whole: Result, given: Result, variables: dict[str, t.Any]) -> Result:
        opening = bundle.opening()
        signer = self._signer(given, variables, opening["cluster"], needed=False)
        about = reports.Circumstances(
            operation=opening["operation"],
            scenario=opening["scenario"],
            cluster=opening["cluster"],
            folder=bundle.path.name,
            operator=opening["operator"],
            inventory=circumstances.inventory(opening["cluster"], variables),
            versions=opening["versions"],
            objectives=dict(self._variable("resilience_objectives", variables, opening["cluster"]) or {}),
            key_fingerprint=signer.fingerprint if signer else None,
        )
        reports.assemble(about, whole, bundle.timeline.read(), utc_now())  # if this raises, the evidence stays open
        bundle.timeline.append("sealed")
        found = reports.assemble(about, whole, bundle.timeline.read(), utc_now())
        kept = bundle.path / bundles.LEDGER
        page = html.page(found, kept.read_bytes() if kept.exists() else b"")
        contents = {
            bundles.REPORT: reports.as_text(found),
            bundles.PAGE: page,
            bundles.JUNIT: junit.junit(found),
            bundles.SCHEMA: reports.SCHEMA_FILE.read_bytes(),
        }
        self._spend(found["approvals"], variables, opening["cluster"])
        bundle.seal(contents, signer, run)
        current.needs_copy(bundle.path)
        return {
            "path": str(bundle.path),
            "sealed": True,
            "signed": signer is not None,
            "verdict": found["verdict"],
            "report": found,
        }

    def _spend(self, approvals: list[Result], variables: dict[str, t.Any], cluster: str) -> None:
        """Record that the approvals are spent, because the operation has ended. A killed run can still use them."""
        requests = sorted({one["request_sha256"] for one in approvals if "request_sha256" in one})
        directory = self._variable(spent.VARIABLE, variables, cluster)
        for request in requests:
            path = spent.path(directory, request)
            for state, place, mode in (("directory", os.path.dirname(path), "0700"), ("touch", path, "0600")):
                try:
                    made = self._execute_module(
                        "ansible.legacy.file",
                        module_args={"path": place, "state": state, "mode": mode},
                        task_vars=variables,
                    )
                except AnsibleConnectionFailure as error:
                    made = {"failed": True, "msg": str(error)}
                if made.get("failed"):
                    # This does not make the operation fail, and the approval expires by itself.
                    Display().warning(
                        f"{self._host()} could not record that the approval was used, so it stays valid until it"
                        f" expires: {made.get('msg')}"
                    )
                    return

    # verified, summarised --------------------------------------------------------------------------------------------

    def _verified(self, given: Result, variables: dict[str, t.Any]) -> Result:
        if not given["path"]:
            raise InputError("the option 'path' is not set", next_step="set it to an evidence folder")
        folder = Path(given["path"]).absolute()
        checks = verification.verify(folder, self._trusted(given, variables), run)
        verdict = worst(checks).value
        found = [check.as_dict() for check in checks]
        bad = [f"{check['name']}: {check['reason']}" for check in found if check["verdict"] == "failed"]
        answer = {"changed": False, "path": str(folder), "checks": found, "verdict": verdict}
        if bad:
            return {
                **answer,
                "failed": True,
                "msg": f"{folder.name} was changed after it was signed. " + "; ".join(bad),
            }
        return answer

    def _trusted(self, given: Result, variables: dict[str, t.Any]) -> Trusted:
        if given["allowed_signers"]:
            return trust.by_list(Path(given["allowed_signers"]))
        return trust.trusted(variables, given["cluster"], self._templar.template)

    def _summarised(self, given: Result, variables: dict[str, t.Any]) -> Result:
        folders = [Path(path).absolute() for path in given["paths"] or []]
        if given["series"]:
            folders += summary.folders(Path(given["directory"]).absolute(), given["series"], given["cluster"])
        rows = summary.rows(folders, given["scenarios"], self._trusted(given, variables), given["repeat"])
        if self._task.check_mode:
            return {"changed": False, "path": None, "rows": [row.as_dict() for row in rows]}
        signer = self._signer(given, variables, given["cluster"], needed=False)
        verdict = summary.verdict(rows)
        table = summary.table(rows)
        path = summary.write(Path(given["directory"]).absolute(), given["cluster"], rows, signer, run)
        current.needs_copy(path)
        # The end of this run is read as the end of its drills.
        if any(row.began for row in rows):
            changes.note()
        answer = {
            "changed": True,
            "path": str(path),
            "verdict": verdict.value,
            "table": table,
            "rows": [row.as_dict() for row in rows],
        }
        if verdict.value != "passed":
            return {**answer, "failed": True, "msg": summary.counted(rows)}
        return answer


def _refuse_other_cluster(bundle: Bundle, cluster: str) -> None:
    other = bundle.opening()["cluster"]
    if other != cluster:
        raise InputError(
            f"this run records an operation on {other}, so it cannot record another one on {cluster}", given=cluster,
            possible=other, next_step=f"start a separate run for {cluster}",
        )  # fmt: skip


def _keep_approvals(bundle: Bundle) -> None:
    """Add the approvals of this run to the evidence, and so to its report."""
    approved = current.handed_over()
    for approval in approved["approvals"]:
        bundle.timeline.append("approval", approval=approval)
    for name, text in approved["files"].items():
        bundle.add(name, text.encode("utf-8"))


def _content(given: Result) -> bytes:
    """The bytes to add: a file on the control node, text, or other data as JSON."""
    if given["src"]:
        path = Path(given["src"]).absolute()
        try:
            return path.read_bytes()
        except OSError as error:
            raise InputError(f"could not read a file for the evidence: {error.strerror}", given=str(path)) from error
    content = given["content"]
    if isinstance(content, str):
        return content.encode("utf-8")
    return canonical(content) if not isinstance(content, bytes) else content


def _marks(bundle: Bundle) -> Result:
    """The marked phases, which module recovery_objectives_info needs."""
    return {"marks": clocks.as_marks(bundle.events())}

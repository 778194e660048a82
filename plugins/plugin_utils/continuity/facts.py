# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read what a continuity plan is compared with: inventory, evidence and the plan's signature. Control node only."""

from __future__ import annotations

import json
import re
import shlex
import typing as t
from collections.abc import Callable, Iterable, Mapping
from dataclasses import replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import (
    LAB,
    LAB_GROUP,
    TABLETOP,
    Evidence,
    Finding,
    Plan,
    Site,
    day,
    since,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import bundle, proof, signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.severity_rules import SEV1
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import NAMESPACE
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import severities
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity.source import Source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import sealed
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, library

#: Returns a variable of the cluster, or None.
Setting = Callable[[str], t.Any]

UNFINISHED = proof.Doubt(
    "the drill injected its fault, but did not finish",
    "find the cause in its timeline.jsonl, then move the folder away and repeat the drill",
)


def site(cluster: str, variables: Mapping[str, t.Any], setting: Setting) -> Site:
    """Needs the description of the cluster, which each playbook creates first."""
    layout, groups = variables["resilience_layout"], variables["groups"]
    response = severities.levels(setting(severities.VARIABLE))[SEV1].response_seconds
    named = [one for one in setting("monitoring_receivers") or () if "name" in one]
    urgent = [one for one in named if SEV1 in one.get("severities", severities.LEVELS)]
    paged = [((int(one.get("step", 1)) - 1) * response, one["name"]) for one in urgent]
    public = {name.lower() for name in setting("resilience_incident_public_names") or ()}
    books, _broken = library.listing(Path(setting("resilience_runbook_directory") or catalogue.RUNBOOKS))
    return Site(
        hosts={
            name: {"region": host["region"] or "–", "functions": [one for one in host["functions"] if one != "etcd"]}
            for name, host in layout["hosts"].items()
        },
        internal_names=[host for host in groups["all"] if host.lower() not in public],
        lab=cluster == LAB or any(host in groups[cluster] for host in groups.get(LAB_GROUP, ())),
        engine=layout["engine"],
        protection=layout["hosts"][layout["members"][0]]["settings"]["resilience_protection"],
        monitoring=layout["monitoring"],
        approvals=setting("resilience_approval_mode") in ("ssh", "awx"),
        repositories=tuple(layout["repos"]),
        retention_days=float(layout["objectives"]["retention_days"]),
        receivers={one["name"]: None for one in named} | {name: after for after, name in sorted(paged, reverse=True)},
        alerts=catalogue.alert_rules()[0],
        runbooks={book.id: book.title for book in books},
    )


def evidence(directory: Path, plan: Plan, trusted: proof.Trusted, now: float) -> tuple[list[Evidence], list[Finding]]:
    """The trusted evidence of the cluster and of a lab, and a finding for each cause of doubt in the cluster's others.

    The worst result counts, so all folders of the review interval are read, however many there are.
    """
    found = []
    doubts: dict[tuple[str, Verdict], dict[str, proof.Doubt]] = {}
    for cluster in dict.fromkeys((plan["cluster"], LAB)):
        for folder in _folders(directory, cluster, since(plan, now)):
            try:
                doubt = proof.doubt(folder, trusted, run) if _ended(folder) else UNFINISHED
                # A summary of drills has no report.
                if doubt is None and (path := folder / bundle.REPORT).exists():
                    found.append(Evidence(folder.name, json.loads(path.read_text(encoding="utf-8"))))
            except (OSError, ValueError) as error:
                doubt = proof.Doubt(str(error), f"ls -l {shlex.quote(str(folder))}")
            if doubt and cluster == plan["cluster"]:
                broken = doubt.changed or (trusted.signers and (folder / signature.SIGNATURE).exists())
                verdict = Verdict.FAILED if broken else Verdict.UNKNOWN
                doubts.setdefault((doubt.reason, verdict), {})[folder.name] = doubt
    return found, [_doubted(folders, verdict) for (_reason, verdict), folders in doubts.items()]


def _doubted(folders: Mapping[str, proof.Doubt], verdict: Verdict) -> Finding:
    """One finding for all folders with the same cause. Its next step is that of the newest folder."""
    newest = max(folders)
    subject = f"{newest} proves" if len(folders) == 1 else f"{len(folders)} folders, the newest {newest}, prove"
    return Finding("evidence", "cluster", f"{subject} nothing: {folders[newest]}", verdict)


def _folders(directory: Path, cluster: str, begin: float) -> Iterable[Path]:
    """Follow-up items do not expire, so tabletop exercises of any age are read."""
    for folder in sealed.folders(directory, f"*-*-{cluster}*", "*"):
        stamp, operation, name = folder.name.split("-", 2)
        # A second folder of the same second ends with a number.
        own = re.fullmatch(rf"{re.escape(cluster)}(-\d+)?", name)
        counts = operation == TABLETOP or stamp >= day(begin).replace("-", "")
        if own and counts and (_ended(folder) or (operation == "drill" and _injected(folder))):
            yield folder


def _ended(folder: Path) -> bool:
    return any((folder / one).exists() for one in (signature.MANIFEST, signature.SIGNATURE, bundle.REPORT))


def _injected(folder: Path) -> bool:
    """A recovery that breaks off signs nothing, and may be the worst result."""
    return any(event.get("mark") == "fault" for event in bundle.Bundle(folder).events())


def approval(source: Source, approvers: str | None) -> Finding:
    """Whether the plan's approver has signed exactly this file."""
    about, signed = source.plan["plan"], Path(f"{source.path}.sig")
    name = about["approver"]
    sign = (
        f"Next: {name} runs ssh-keygen -Y sign -n {NAMESPACE} -f ~/.ssh/id_ed25519"
        f" < {shlex.quote(str(source.path))} > {shlex.quote(str(signed))}"
    )

    def finding(verdict: Verdict, text: str) -> Finding:
        return Finding("approval", "plan.approver", text, verdict)

    if name == about["owner"]:
        return replace(
            finding(Verdict.FAILED, f"{name} owns the plan, and so cannot approve it"), others=("plan.owner",)
        )
    if not signed.exists():
        return finding(Verdict.UNKNOWN, f"The plan is not signed. {sign}")
    if not approvers or not (listed := Path(approvers).expanduser()).is_file():
        return finding(Verdict.UNKNOWN, "The plan's signature cannot be verified: resilience_approvers names no file")
    try:
        by = signature.verified(source.text, signed, listed, NAMESPACE, run)
    except CommandError:
        return finding(
            Verdict.FAILED, f"The plan was changed after it was signed, or the key is not in {listed}. {sign}"
        )
    wanted, owner = (source.plan["people"].get(one, {}).get("signs_as", one) for one in (name, about["owner"]))
    if wanted not in by.principals:
        return finding(Verdict.FAILED, f"{by.principals[0]} signed the plan, not {wanted}. {sign}")
    if owner in by.principals:
        return finding(Verdict.FAILED, f"The key that signed the plan also belongs to its owner {about['owner']}")
    return finding(Verdict.PASSED, f"{wanted} signed version {about['version']} with the key {by.fingerprint}")

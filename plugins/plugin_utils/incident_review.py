# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect the sources of an incident's review, and write the review as signed evidence. Control node only."""

from __future__ import annotations

import typing as t
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from ansible.plugins.action import ActionBase
from ansible.release import __version__ as ansible_version

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.period import Period
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import circumstances
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import collected_rules, review_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.collected_rules import Operation
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.copies import JOURNAL
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.review_rules import Moment, Sources
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import answer_of
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current, sealed, trust
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue, library

OPERATION = "incident"
#: Names of the files in the evidence.
REVIEW, TIMELINE = "review.md", "incident.jsonl"

trusted = trust.trusted


def sources(given: Mapping[str, t.Any], cluster: str, period: Period, evidence: Path, trusted_keys: Trusted) -> Sources:
    """Judge what the playbook collected from the hosts, and read the evidence of the operations.

    :param given: options of the module incident.
    """
    records, alerts = given["records"], given["alerts"]
    operations = _operations(evidence, cluster, period, trusted_keys)
    return Sources(
        felt=collected_rules.felt(records, period) if records else None,
        alerts=None if alerts is None else collected_rules.alerts(alerts, cluster, period),
        silences=collected_rules.silences(given["silences"], cluster, period),
        operations=operations,
        expected=_expected(operations),
        problems=given["problems"],
    )


def _operations(evidence: Path, cluster: str, period: Period, trusted_keys: Trusted) -> list[Operation]:
    """The operations of this period, also those that were interrupted."""
    verdicts = {
        path: report.get("verdict") for path, report in sealed.reports(evidence, cluster, trusted_keys).every.items()
    }
    found = []
    for folder in sealed.folders(evidence, f"*-{cluster}"):
        events = Bundle(folder).events()
        if events and events[0].get("kind") == "opened" and events[0].get("cluster") == cluster:
            one = Operation(folder.name, events, verdicts.get(folder) or "")
            found += [one] if one.touches(period) and one.name != OPERATION else []
    return found


def _expected(operations: Sequence[Operation]) -> dict[str, Sequence[str]]:
    """The alerts of each runbook that was followed."""
    followed = {one.scenario for one in operations}
    books, _broken = library.listing(catalogue.RUNBOOKS) if followed else ([], {})
    return {book.id: book.alerts for book in books if book.id in followed}


@dataclass(frozen=True)
class Review:
    """The review of a closed incident, before it is written."""

    incident: Incident
    sources: Sources
    moments: Mapping[str, Moment]
    journal_problems: Sequence[str]
    journal: str
    now: float

    def sealed(
        self, action: ActionBase, evidence: Path, variables: dict[str, t.Any]
    ) -> tuple[str, dict[str, dict[str, str]]]:
        """Write and sign the evidence. Returns its path, and its files for the copies on other hosts.

        :raises UnknownError: the evidence could not be signed. The incident stays open.
        """
        events = review_rules.timeline(self.incident, self.sources, self.now)
        checks = review_rules.checks(self.sources, self.journal_problems)
        review = review_rules.review(self.incident, self.sources, events, self.moments, checks)
        about = {"operator": circumstances.operator(variables), "versions": circumstances.versions(ansible_version)}
        # If an operation such as a drill has evidence open, that evidence is open again after this block.
        with current.beside():
            bundle = Bundle.create(evidence, OPERATION, self.incident.cluster, None, series=None, **about)
            current.remember(bundle)
            for name, content in {
                REVIEW: review_rules.markdown(review), TIMELINE: review_rules.chained(events), JOURNAL: self.journal,
            }.items():  # fmt: skip
                bundle.add(name, content.encode("utf-8"))
            # Observers test a transaction each second.
            interval = {} if self.sources.felt is None else {"probe_interval_seconds": 1.0}
            report = {**interval, "checks": [check.as_dict() for check in checks], "details": {"incident": review}}
            answer = answer_of(action, "fraiseql.resilience.evidence", {"state": "sealed", "report": report}, variables)
        if answer.get("failed"):
            raise UnknownError(
                f"the review is written, but could not be signed, so the incident stays open: {answer['msg']}",
                given=str(bundle.path), changed=True,
            )  # fmt: skip
        inside = {
            path.name: path.read_text(encoding="utf-8") for path in sorted(bundle.path.iterdir()) if path.is_file()
        }
        return str(bundle.path), {bundle.path.name: inside}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sort the clusters of a fleet by what needs attention first. Pure.

Verdicts come from status and verify of each cluster. A cluster without a result is unknown.
"""

from __future__ import annotations

import enum
import typing as t
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import client_write_rules

SCHEMA = "fraiseql.resilience/fleet/1"

Facts = Mapping[str, t.Any]


class Attention(enum.Enum):
    """The most urgent first. A cluster that was not read may be down, so it comes before one that serves clients."""

    TWO_PRIMARIES = "Two members accept writes"
    NO_WRITES = "Clients cannot write"
    SOME_WRITES = "Some clients cannot write"
    WRITES_UNKNOWN = "Unknown whether clients can write"
    RECOVERY_FAILED = "Cannot be recovered as required"
    RECOVERY_UNKNOWN = "Unknown whether it can be recovered"
    BACKUP_FAILED = "The backup failed its verification"
    BACKUP_UNKNOWN = "The backup is not verified"
    PLANNED = "Only planned, because of --check"
    NONE = "No attention needed"


_OF_WRITES = {
    client_write_rules.UNSAFE: Attention.TWO_PRIMARIES,
    client_write_rules.NO: Attention.NO_WRITES,
    client_write_rules.SOME: Attention.SOME_WRITES,
    client_write_rules.UNKNOWN: Attention.WRITES_UNKNOWN,
}
_OF_RECOVERY = {Verdict.FAILED: Attention.RECOVERY_FAILED, Verdict.UNKNOWN: Attention.RECOVERY_UNKNOWN}
_OF_BACKUP = {Verdict.FAILED: Attention.BACKUP_FAILED, Verdict.UNKNOWN: Attention.BACKUP_UNKNOWN}
_OF_UNREAD = {"status": Attention.WRITES_UNKNOWN, "verify": Attention.BACKUP_UNKNOWN}


@dataclass(frozen=True)
class Entry:
    """One cluster. ``findings``: checks that did not pass. ``details``: lines of text. ``evidence``: a folder."""

    cluster: str
    verdict: Verdict
    attention: Attention
    findings: Sequence[Check] = ()
    details: Sequence[str] = ()
    next_command: str | None = None
    evidence: str | None = None

    def as_dict(self) -> dict[str, t.Any]:
        return {
            **vars(self),
            "verdict": self.verdict.value,
            "attention": self.attention.name.lower(),
            "findings": [one.as_dict() for one in self.findings],
            "details": list(self.details),
        }


def unread(operation: str, cluster: str, reasons: Iterable[str]) -> Entry:
    return Entry(cluster, Verdict.UNKNOWN, _OF_UNREAD[operation], _errors(reasons))


def of_status(status: Facts, screen: Sequence[str], errors: Iterable[str]) -> Entry:
    """:param errors: why hosts gave no answer. The status already accounts for missing answers."""
    verdict = Verdict(status["verdict"])
    attention = _OF_WRITES.get(status["clients_can_write"]["word"]) or _OF_RECOVERY.get(verdict, Attention.NONE)
    wrong = _not_passed(one for one in status["checks"] if one["name"] not in status["unproven"])
    return Entry(status["cluster"], verdict, attention, [*wrong, *_errors(errors)], screen, status.get("next_command"))


def of_verification(report: Facts, errors: Sequence[str]) -> Entry:
    """:param errors: why the playbook failed. If the report does not explain this, the verdict is unknown."""
    verdict, findings = Verdict(report["verdict"]), _not_passed(report["checks"])
    if verdict is Verdict.PASSED and errors:
        verdict, findings = Verdict.UNKNOWN, _errors(errors)
    details = [f"{one['verdict']:<7}  {one['name']}" for one in report["checks"]]
    return Entry(report["cluster"], verdict, _OF_BACKUP.get(verdict, Attention.NONE), findings, details)


def summary(operation: str, entries: Sequence[Entry], utc: str) -> dict[str, t.Any]:
    order = list(Attention)
    ranked = sorted(entries, key=lambda one: (order.index(one.attention), not one.findings, one.cluster))
    return {
        "schema": SCHEMA,
        "operation": operation,
        "utc": utc,
        "verdict": worst(Check(one.cluster, one.verdict, "") for one in entries).value,
        "counts": {verdict.value: sum(one.verdict is verdict for one in entries) for verdict in Verdict},
        "needs_attention": [one.cluster for one in ranked if one.attention not in (Attention.NONE, Attention.PLANNED)],
        "clusters": [one.as_dict() for one in ranked],
    }


def _errors(reasons: Iterable[str]) -> list[Check]:
    return [Check("error", Verdict.UNKNOWN, reason) for reason in reasons]


def _not_passed(checks: Iterable[Facts]) -> list[Check]:
    return [Check.of(one) for one in checks if one["verdict"] != "passed"]

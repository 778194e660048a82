# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the checks of a continuity plan get and return. Pure. Times are seconds since 1970."""

from __future__ import annotations

import re
import typing as t
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.records_rules import DAY, moment
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

#: The content of a continuity.yml that matches its schema.
Plan = Mapping[str, t.Any]
Record = Mapping[str, t.Any]

#: The service that is the cluster.
DATABASE = "database"
#: A lab's cluster has this name. If it has another name, the lab's inventory has this group.
LAB, LAB_GROUP = "lab", "resilience_lab"
#: The operations in the evidence of exercises.
TABLETOP, COMMUNICATION = "tabletop", "communication"
UNITS: t.Final = {"d": DAY, "h": 3600, "min": 60, "s": 1}


@dataclass(frozen=True)
class Finding:
    """A contradiction (failed), a promise without proof (unknown), or a proven promise (passed).

    ``path``: the place in the plan, such as ``services.database.rto``. ``others``: the places that it contradicts.
    ``playbook`` with ``variables`` creates the missing proof.
    """

    check: str
    path: str
    text: str
    verdict: Verdict = Verdict.FAILED
    others: tuple[str, ...] = ()
    evidence: tuple[Evidence, ...] = ()
    playbook: str = ""
    variables: Record | None = None


@dataclass(frozen=True)
class Evidence:
    """A report with a trusted signature."""

    folder: str
    report: Record

    @property
    def details(self) -> Record:
        return self.report.get("details") or {}

    @property
    def began(self) -> float:
        return moment(self.report, "began_utc") or self.at

    @property
    def at(self) -> float:
        """A tabletop exercise may be recorded days after it was held."""
        return moment(self.details, "held_utc") or moment(self.report, "ended_utc") or 0.0

    @property
    def verdict(self) -> Verdict:
        return Verdict(self.report["verdict"])

    @property
    def lab(self) -> bool:
        hosts = self.report.get("inventory", {}).values()
        return self.report["cluster"] == LAB or any(LAB_GROUP in host["groups"] for host in hosts)

    def __str__(self) -> str:
        operation = self.report["operation"]
        names = {"verify": "verification", TABLETOP: "tabletop exercise", COMMUNICATION: "communication drill"}
        place = "lab" if self.lab else "production"
        return f"{place} {names.get(operation, operation)} of {day(self.at)}"


@dataclass(frozen=True)
class Site:
    """What the inventory and the collection say about a cluster.

    ``hosts``: each host's ``region`` and ``functions``. ``receivers``: for each named receiver, the seconds until it
    gets an alert of sev1, or None if it gets none. ``runbooks``: titles by name.
    """

    hosts: Mapping[str, Record]
    internal_names: Collection[str]
    lab: bool
    engine: str
    protection: str
    monitoring: bool
    approvals: bool
    repositories: Collection[int]
    retention_days: float
    receivers: Mapping[str, float | None]
    alerts: Collection[str]
    runbooks: Mapping[str, str]


@dataclass(frozen=True)
class Facts:
    """``archived``: when each repository got its newest WAL. ``backups``: as the module pgbackrest_info lists them."""

    now: float
    site: Site
    evidence: Sequence[Evidence]
    archived: Mapping[int, float]
    backups: Sequence[Record]

    def fresh(self, plan: Plan, *operations: str, scenario: str = "", lab: bool = False) -> list[Evidence]:
        """The evidence of the review interval, the newest first. Of the plan's cluster, or else of a ``lab``."""
        return [
            one
            for one in sorted(self.evidence, key=lambda one: -one.at)
            if since(plan, self.now) <= one.at <= self.now
            and (one.lab if lab else (one.report["cluster"], one.lab) == (plan["cluster"], self.site.lab))
            and (not operations or one.report["operation"] in operations)
            and scenario in ("", one.report.get("scenario"))
        ]


def since(plan: Plan, now: float) -> float:
    """The begin of the review interval."""
    return now - float(plan["plan"]["review_days"] * DAY)


def answers(plan: Plan, facts: Facts, name: str) -> list[tuple[float | None, Evidence]]:
    """The seconds until a person answered each communication drill, or None for no answer."""
    person = plan["people"].get(name, {})
    # An answer at another address proves nothing about the present address.
    address = person.get("receiver", person.get("contact"))
    return [
        (answer["seconds"], one)
        for one in facts.fresh(plan, COMMUNICATION)
        if (answer := one.details["answers"].get(name)) and answer["by"] == address
    ]


def objective(plan: Plan, failure: str, name: str) -> tuple[str, str]:
    """The ``rto`` or ``rpo`` of a failure class, and its place in the plan."""
    if name in plan["failures"][failure]:
        return plan["failures"][failure][name], f"failures.{failure}.{name}"
    return plan["services"][DATABASE][name], f"services.{DATABASE}.{name}"


def seconds(text: str) -> float:
    """:raises InputError: the text is not a duration."""
    found = re.fullmatch(r"(\d+(?:\.\d+)?) ?(s|min|h|d)", text.strip())
    if not found:
        raise InputError("the value is not a duration", given=repr(text), possible="30 s, 5 min, 1.5 h or 7 d")
    return round(float(found[1]) * UNITS[found[2]], 3)


def spoken(value: float) -> str:
    """Seconds for people: ``5.3 s``, ``21.6 min``, ``7 d``."""
    unit = next((unit for unit, length in UNITS.items() if value >= 2 * length), "s")
    return f"{round(value / UNITS[unit], 1 if value >= 1 else 3):.4g} {unit}"


def day(at: float) -> str:
    return utc(at)[:10]


def is_date(text: str) -> bool:
    try:
        return date.fromisoformat(text).isoformat() == text
    except ValueError:
        return False

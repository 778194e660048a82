# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run all checks of a continuity plan, and show the result as data, as lines and as a page. Control node only."""

from __future__ import annotations

import hashlib
import typing as t
from collections.abc import Iterable, Iterator, Mapping, Sequence

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity import (
    cost_rules,
    plan_rules,
    proof_rules,
    recovery_rules,
    service_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import (
    Facts,
    Finding,
    Record,
    day,
    since,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import utc
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import duty_rules, message_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity.facts import approval
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.continuity.source import Source
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import html

HEADINGS: t.Final = {"failed": "Contradictions", "unknown": "Promises without proof", "passed": "Proven promises"}


def findings(source: Source, facts: Facts, approvers: str | None) -> list[Finding]:
    plan = source.plan
    return [
        *([approval(source, approvers)] if plan["plan"]["approver"] in plan["people"] else []),
        *service_rules.findings(plan),
        *plan_rules.findings(plan, facts),
        *recovery_rules.findings(plan, facts),
        *proof_rules.findings(plan, facts),
    ]


def rows(source: Source, found: Iterable[Finding]) -> list[Record]:
    """The findings as the module continuity returns them: the worst first, then by line."""
    cluster = {"resilience_cluster": source.plan.get("cluster")}
    return [
        {
            "check": one.check,
            "verdict": one.verdict.value,
            "path": one.path,
            "line": source.line(one.path),
            "other_lines": sorted(set(map(source.line, one.others)) - {source.line(one.path)}),
            "text": one.text,
            "evidence": [{"folder": proof.folder, "title": str(proof)} for proof in one.evidence],
            "next_command": advice.playbook_command(one.playbook, one.variables or {}, cluster)
            if one.playbook and one.verdict is not Verdict.PASSED
            else "",
        }
        for one in sorted(found, key=lambda one: (proof_rules.WORST_FIRST.index(one.verdict), source.line(one.path)))
    ]


def screen(source: Source, found: Sequence[Record]) -> Iterator[str]:
    """The findings that need work. A command follows the last of the findings that share it."""
    for verdict in ("failed", "unknown"):
        own = [one for one in found if one["verdict"] == verdict]
        yield from [f"{HEADINGS[verdict]}: {len(own)}"] if own else []
        for place, one in enumerate(own, start=1):
            others = "".join(f" (see line {line})" for line in one["other_lines"])
            evidence = "".join(f"; {proof['title']}, evidence {proof['folder']}" for proof in one["evidence"])
            yield f"  {source.path.name}:{one['line']}: [{one['check']}] {one['text']}{evidence}{others}"
            if one["next_command"] and (place == len(own) or own[place]["next_command"] != one["next_command"]):
                yield f"      {one['next_command']}"


def page(source: Source, facts: Facts, found: Sequence[Record], messages: Mapping[str, str]) -> str:
    """:param messages: the site's own texts for incidents."""
    plan = source.plan

    def about(path: str) -> list[Record]:
        return [one for one in found if f"{one['path']}.".startswith(f"{path}.")]

    return html.environment().get_template("continuity.html.j2").render(
        plan=plan, site=facts.site, backups=facts.backups, findings=found, about=about, headings=HEADINGS,
        file=source.path.name, digest=hashlib.sha256(source.text.encode("utf-8")).hexdigest(),
        made=utc(facts.now), since=day(since(plan, facts.now)), day=day,
        order=service_rules.recovery_order(plan), levels=cost_rules.levels(facts), due=proof_rules.due(plan, facts),
        risks=sorted(plan["risks"].items(), key=lambda one: -one[1]["probability"] * one[1]["impact"]),
        is_high=plan_rules.is_high, laws=duty_rules.LAWS, duties=duty_rules.DUTIES, caution=duty_rules.CAUTION,
        messages={**message_rules.TEMPLATES, **messages, **plan["messages"]}, verify=html.verify_commands()[:2],
    )  # fmt: skip

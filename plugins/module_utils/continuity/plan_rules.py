# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the names, dates, risks, duties and messages of a continuity plan. Pure."""

from __future__ import annotations

from collections.abc import Collection, Iterator
from difflib import get_close_matches

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import (
    DATABASE,
    UNITS,
    Facts,
    Finding,
    Plan,
    Record,
    Site,
    day,
    is_date,
    seconds,
    spoken,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import duty_rules, message_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.incident_rules import Incident

#: A risk is high from this product of probability and impact.
HIGH = 10
#: The product hides a rare disaster, so this impact is always high.
DISASTER = 5
#: Failure classes that destroy repository 1, or cut it off.
WITHOUT_FIRST_REPOSITORY = ("region_lost", "cross_region_restore", "repository_lost", "ransomware")


def findings(plan: Plan, facts: Facts) -> Iterator[Finding]:
    for path, name, kind, known in (*_people(plan, facts.site), *_names(plan, facts.site)):
        if name not in known:
            close = ", ".join(get_close_matches(name, list(known), cutoff=0))
            yield Finding("name", path, f"{name} is not {kind}" + (f". Closest names: {close}" if close else ""))
    yield from _dates(plan, facts.now)
    for name, risk in plan["risks"].items():
        yield from _risk(name, risk)
    yield from _escalation(plan, facts.site)
    yield from _copies(plan, facts.site)
    yield from _duties(plan)
    yield from _messages(plan, facts.site)


def is_high(risk: Record) -> bool:
    return bool(risk["probability"] * risk["impact"] >= HIGH or risk["impact"] == DISASTER)


#: A place in the plan, the name there, what it must be, and the names that exist.
Reference = tuple[str, str, str, Collection[str]]


def _people(plan: Plan, site: Site) -> Iterator[Reference]:
    named = {f"plan.{key}": plan["plan"][key] for key in ("owner", "approver")}
    named |= {f"escalation.{place}.person": step["person"] for place, step in enumerate(plan["escalation"])}
    for part in ("services", "risks", "duties", "stakeholders"):
        named |= {f"{part}.{name}.owner": one["owner"] for name, one in plan[part].items()}
    yield from ((path, name, "an entry of people", plan["people"]) for path, name in named.items())
    for name, one in plan["people"].items():
        if "receiver" in one:
            yield f"people.{name}.receiver", one["receiver"], "a name in monitoring_receivers", site.receivers


def _names(plan: Plan, site: Site) -> Iterator[Reference]:
    def listed(path: str, part: Record, key: str, kind: str, known: Collection[str]) -> Iterator[Reference]:
        return ((f"{path}.{key}.{place}", name, kind, known) for place, name in enumerate(part.get(key, ())))

    for name, one in plan["services"].items():
        yield from listed(f"services.{name}", one, "depends_on", "an entry of services", plan["services"])
    for name, one in plan["failures"].items():
        yield f"failures.{name}", name, "a runbook", site.runbooks
        if "copy" in one:
            yield f"failures.{name}.copy", one["copy"], "an entry of copies", plan["copies"]
    for name, one in plan["risks"].items():
        yield from listed(f"risks.{name}.controls", one.get("controls", {}), "alerts", "an alert", site.alerts)
        yield from listed(f"risks.{name}.controls", one.get("controls", {}), "runbooks", "a runbook", site.runbooks)
        yield from listed(f"risks.{name}", one, "duties", "an entry of duties", plan["duties"])
    messages = [*message_rules.TEMPLATES, *plan["messages"]]
    for name, one in plan["stakeholders"].items():
        yield f"stakeholders.{name}.message", one["message"], "an entry of messages", messages


def _dates(plan: Plan, now: float) -> Iterator[Finding]:
    review, days = plan["plan"]["review_by"], plan["plan"]["review_days"]
    dates = [("plan.review_by", "The review of the plan", review)]
    dates += [(f"risks.{name}.due", f"The treatment of {name}", one.get("due")) for name, one in plan["risks"].items()]
    for path, what, due in dates:
        if due and not is_date(due):
            yield Finding("date", path, f"The date {due} does not exist")
        elif due and due < day(now):
            yield Finding("date", path, f"{what} was due on {due}")
    if is_date(review) and review > (latest := day(now + days * UNITS["d"])):
        text = f"The plan is reviewed every {days} days, so the next review is due by {latest}, not {review}"
        yield Finding("date", "plan.review_by", text, others=("plan.review_days",))


def _risk(name: str, risk: Record) -> Iterator[Finding]:
    if is_high(risk) and (missing := [key for key in ("treatment", "due") if key not in risk]):
        text = f"The risk {name} is high ({risk['probability']} × {risk['impact']}), but lacks {' and '.join(missing)}"
        yield Finding("risk", f"risks.{name}", text)
    if risk.get("treatment") == "reduce" and not any(risk.get("controls", {}).values()):
        yield Finding("risk", f"risks.{name}.treatment", f"No control reduces the risk {name}")
    if risk.get("treatment") == "transfer" and not {"insurance", "liability"} & set(risk):
        yield Finding("risk", f"risks.{name}.treatment", f"No insurance or liability transfers the risk {name}")


def _escalation(plan: Plan, site: Site) -> Iterator[Finding]:
    steps, rto = plan["escalation"], plan["services"][DATABASE]["rto"]
    for place, step in enumerate(steps):
        path, after = f"escalation.{place}.after", seconds(step["after"])
        called = f"The plan calls {step['person']} after {step['after']}"
        paged = site.receivers.get(plan["people"].get(step["person"], {}).get("receiver"), 0)
        if step["person"] in [one["person"] for one in steps[:place]]:
            yield Finding("escalation", f"escalation.{place}.person", f"{called}, but an earlier step did that already")
        elif place and after < seconds(steps[place - 1]["after"]):
            yield Finding("escalation", path, f"{called}, before the step above", others=(f"escalation.{place - 1}",))
        elif after >= seconds(rto):
            text = f"{called}, when the RTO of {rto} is over"
            yield Finding("escalation", path, text, others=(f"services.{DATABASE}.rto",))
        elif paged is None or paged > after:
            when = "no alert of sev1" if paged is None else f"the alert only after {spoken(paged)}"
            yield Finding("escalation", path, f"{called}, but Alertmanager sends this receiver {when}")


def _copies(plan: Plan, site: Site) -> Iterator[Finding]:
    for name, one in plan["copies"].items():
        if one["repository"] not in site.repositories:
            yield Finding("copy", f"copies.{name}.repository", f"The inventory has no repository {one['repository']}")
        if seconds(one["retention"]) > site.retention_days * UNITS["d"]:
            text = f"The copy {name} promises {one['retention']}, but retention_days is {site.retention_days:g}"
            yield Finding("copy", f"copies.{name}.retention", text)
    if (restore := plan["failures"].get("cross_region_restore")) and "copy" not in restore:
        text = "cross_region_restore names no copy, but only a copy is left after this failure"
        yield Finding("copy", "failures.cross_region_restore", text)
    for name in WITHOUT_FIRST_REPOSITORY:
        copy = plan["failures"].get(name, {}).get("copy")
        if plan["copies"].get(copy, {}).get("repository") == 1:
            text = f"{name} needs the copy {copy}, but repository 1 is lost in this failure"
            yield Finding("copy", f"failures.{name}.copy", text, others=(f"copies.{copy}.repository",))


def _duties(plan: Plan) -> Iterator[Finding]:
    for duty in duty_rules.DUTIES:
        own = plan["duties"].get(duty.law, {}).get("within", {}).get(duty.report)
        if own and seconds(own) > duty.shortest_seconds:
            text = f"The plan allows {own}, but the {duty} is due {duty.rule}"
            yield Finding("duty", f"duties.{duty.law}.within.{duty.report}", text)


def _messages(plan: Plan, site: Site) -> Iterator[Finding]:
    """Fill each template for an incident in which every field has a value."""
    at, word = "2000-01-01T00:00:00Z", "…"
    sample = Incident(
        word, (), cluster=word, opened_at=at, severity=word, summary=word, impact=word, next_update=at,
        roles={"commander": word},
    )  # fmt: skip
    _ready, held = message_rules.messages(sample, plan["messages"], plan["messages"], site.internal_names)
    for name, template in plan["messages"].items():
        if name in held or "{next_update}" not in template:
            why = held.get(name, "it lacks {next_update}, the time of the next message")
            yield Finding("message", f"messages.{name}", f"The message to {name} cannot be sent: {why}")

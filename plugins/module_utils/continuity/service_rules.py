# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find objectives of a continuity plan that contradict each other, and the recovery order. Pure."""

from __future__ import annotations

from collections.abc import Iterator

from ansible_collections.fraiseql.resilience.plugins.module_utils.continuity.model import (
    DATABASE,
    Finding,
    Plan,
    objective,
    seconds,
    spoken,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import graph
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.objectives_rules import (
    availability_budget_seconds,
)


def findings(plan: Plan) -> Iterator[Finding]:
    needs = _needs(plan)
    rings = [[name for name in needs if name in ring] for ring in graph.rings(needs)]
    for ring in rings:
        first, *others = (f"services.{name}.depends_on" for name in ring)
        text = f"The dependencies of {', '.join(ring)} form a circle, so no service can start first"
        yield Finding("circle", first, text, others=tuple(others))
    for name in needs:
        yield from _downtime(plan, name)
        # Inside a circle, some objective is always in the wrong order.
        if not any(name in ring for ring in rings):
            for other in sorted(graph.reached(needs, name) - {name}):
                yield from _dependency(plan, name, other)
    for name in plan["failures"]:
        yield from _failure(plan, name)


def recovery_order(plan: Plan) -> list[str]:
    """Each service after its dependencies, then by priority and maximum downtime. Ends where a circle begins."""
    needs, services, order = _needs(plan), plan["services"], list[str]()
    while ready := [name for name in needs if name not in order and set(needs[name]) <= set(order)]:
        order.append(
            min(ready, key=lambda one: (services[one]["priority"], seconds(services[one]["maximum_downtime"])))
        )
    return order


def _needs(plan: Plan) -> dict[str, list[str]]:
    services = plan["services"]
    return {name: [other for other in one.get("depends_on", ()) if other in services] for name, one in services.items()}


def _downtime(plan: Plan, name: str) -> Iterator[Finding]:
    one, path = plan["services"][name], f"services.{name}"
    work = one.get("work_recovery", "0 s")
    if (total := seconds(one["rto"]) + seconds(work)) > seconds(one["maximum_downtime"]):
        text = (
            f"{name}: RTO {one['rto']} + work recovery {work} = {spoken(total)}, more than the maximum downtime of"
            f" {one['maximum_downtime']}"
        )
        others = tuple(f"{path}.{key}" for key in ("rto", "work_recovery") if key in one)
        yield Finding("downtime", f"{path}.maximum_downtime", text, others=others)
    aim = one.get("availability")
    if aim and (budget := availability_budget_seconds(aim["percent"], aim["days"])) < seconds(one["rto"]):
        text = (
            f"{name}: {aim['percent']:g} % availability allows {100 - aim['percent']:g} % × {aim['days']} d ="
            f" {spoken(budget)} of downtime, less than one outage of {one['rto']}"
        )
        yield Finding("availability", f"{path}.availability", text, others=(f"{path}.rto",))


def _dependency(plan: Plan, name: str, other: str) -> Iterator[Finding]:
    own, needed = plan["services"][name], plan["services"][other]
    for key in ("rto", "rpo", "priority", "availability"):
        if key not in own or key not in needed:
            continue
        if key == "availability":
            values = [f"{one[key]['percent']:g} %" for one in (own, needed)]
            better = own[key]["percent"] > needed[key]["percent"]
        else:
            values = [own[key], needed[key]]
            better = own[key] < needed[key] if key == "priority" else seconds(own[key]) < seconds(needed[key])
        if better:
            text = f"{name} has {key} {values[0]}, but depends on {other} with {key} {values[1]}"
            yield Finding("dependency", f"services.{name}.{key}", text, others=(f"services.{other}.{key}",))


def _failure(plan: Plan, name: str) -> Iterator[Finding]:
    for key in ("rto", "rpo"):
        (own, path), most = objective(plan, name, key), plan["services"][DATABASE][key]
        if seconds(own) > seconds(most):
            text = f"{name} allows an {key.upper()} of {own}, but the database promises {most}"
            yield Finding("dependency", path, text, others=(f"services.{DATABASE}.{key}",))
    (rpo, path), copy = objective(plan, name, "rpo"), plan["failures"][name].get("copy")
    if copy in plan["copies"] and seconds(interval := plan["copies"][copy]["interval"]) > seconds(rpo):
        text = f"The copy {copy} gets new data every {interval}, so {name} can lose {interval}, not {rpo}"
        yield Finding("copy", f"copies.{copy}.interval", text, others=(path,))

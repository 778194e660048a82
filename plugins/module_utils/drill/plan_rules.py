# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether a drill may run on a cluster, which hosts it hits, and what its clients must expect. Pure."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import quorum_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

Facts = t.Mapping[str, t.Any]
#: Seconds after which a fault ends by itself. A lab has no users, and may be slow.
SECONDS, LAB_SECONDS, SHORTEST_SECONDS = 120, 600, 10
FAILOVER = "until a standby is promoted: some seconds, or Patroni's ttl"


class Scenario(t.NamedTuple):
    """``hits``: ``primary``, ``region`` or nothing. ``proof``: the phase that must be reached while the fault lasts."""

    fault: str
    outage: str
    hits: str = ""
    proof: str = ""


#: The scenarios that may run outside a lab. All others destroy data, or have no safe end.
OWN_HOSTS: t.Final = {
    "planned_switchover": Scenario("none: the primary moves to a standby", "clients wait for about a second"),
    "primary_crash": Scenario("the postmaster of {hosts} is killed", FAILOVER, "primary", "t7"),
    "primary_unresponsive": Scenario("{hosts} runs, but answers no client and no member", FAILOVER, "primary", "t7"),
    "primary_host_lost": Scenario(
        "{hosts} is cut off, and its postmaster killed; disks stay", FAILOVER, "primary", "t7"
    ),
    "region_lost": Scenario("{hosts} are cut off from all other hosts", FAILOVER, "region", "t7"),
    "standby_lost": Scenario("PostgreSQL stops on the standby {standby}", "none", proof="t9"),
    "gateway_down": Scenario(
        "PgBouncer stops on every gateway", "until the runbook starts it: some seconds", proof="t7"
    ),
    "store_unreachable": Scenario("for up to 60 s, the user postgres reaches the store's TCP port of no host", "none"),
    "spare_restore": Scenario("none: a spare host restores a copy from the object store", "none"),
}
#: By scenario, the option that chooses how the fault is made, and the choices that may run outside a lab.
KINDS: t.Final = {
    "primary_host_lost": ("host_fault", ("cut",)),
    "primary_unresponsive": ("primary_fault", ("isolated", "stopped")),
    "region_lost": ("region_fault", ("cut",)),
}
#: A report that has this among the things not tested also says so beside its RTO.
AT_ONCE: t.Final = "The time until a person acts. The RTO assumes that a person starts the recovery at once"
#: These options make the drill lose rows on purpose.
LOSING = ("behind_seconds", "region_behind_seconds", "region_behind_segments")


@dataclass(frozen=True)
class Request:
    """The module drill_plan_info documents each field."""

    scenario: str
    options: Facts
    allowed: t.Sequence[str]
    layout: Facts
    cluster: Facts
    hosts: t.Mapping[str, t.Sequence[str]]
    fenceable: t.Sequence[str]
    status: Facts | None
    incidents: t.Sequence[str]

    @property
    def in_lab(self) -> bool:
        """A host that does not answer has no mark. So one mark and no real host make a lab."""
        answers = [words for words in self.hosts.values() if words]
        return bool(answers) and all("lab" in words for words in answers)

    @property
    def kind(self) -> str:
        if self.scenario not in KINDS:
            return ""
        option, safe = KINDS[self.scenario]
        usual = "removed" if self.in_lab and option == "host_fault" else safe[0]
        return str(self.options.get(option) or usual)

    @property
    def needs_lab(self) -> bool:
        is_safe_kind = self.scenario not in KINDS or self.kind in KINDS[self.scenario][1]
        is_losing = any(int(self.options.get(name) or 0) for name in LOSING)
        return self.scenario not in OWN_HOSTS or not is_safe_kind or is_losing or self.options.get("mode") == "hand"

    @property
    def victims(self) -> list[str]:
        """The hosts that the fault takes away, the primary first."""
        primary, hosts = self.cluster["primary"], self.layout["hosts"]
        hits = OWN_HOSTS[self.scenario].hits if self.scenario in OWN_HOSTS else ""
        near = [name for name, host in hosts.items() if host["region"] == hosts[primary]["region"] and name != primary]
        return [primary, *near] if hits == "region" else [primary] if hits else []

    @property
    def is_cut(self) -> bool:
        return self.kind in ("cut", "isolated")

    @property
    def needs_person(self) -> bool:
        """Whether the playbook failover fences and promotes. Otherwise, it waits for Patroni."""
        return self.cluster["engine"] == "manual" or bool(
            self.scenario == "region_lost" and self.layout["patroni_region"]
        )

    @property
    def stands_in_for_person(self) -> bool:
        """Whether the drill starts a recovery that would otherwise wait for a person."""
        return self.needs_person if self.victims else self.scenario not in ("planned_switchover", "incident")

    @property
    def standby(self) -> str | None:
        """The member that standby_lost stops."""
        return next((name for name in reversed(self.layout["members"]) if name != self.cluster["primary"]), None)

    @property
    def blocks_commits(self) -> bool:
        """Whether the fault stops a standby that every commit waits for. Only then may a client give up."""
        quorum = self.layout["hosts"][self.cluster["primary"]]["quorum"]
        has_no_spare = self.cluster["engine"] == "manual" and quorum["needed"] == len(quorum["confirmers"])
        return self.scenario == "standby_lost" and has_no_spare and self.standby in quorum["confirmers"]

    @property
    def protection(self) -> str:
        return str(self.layout["hosts"][self.cluster["primary"]]["settings"]["resilience_protection"])


def plan(request: Request) -> dict[str, t.Any]:
    """The result of the module drill_plan_info.

    :raises InputError: the cluster does not allow this drill.
    :raises RefusedError: it cannot run now; the error names all reasons.
    """
    seconds = int(request.options.get("max_outage_seconds") or (LAB_SECONDS if request.in_lab else SECONDS))
    if seconds < SHORTEST_SECONDS:
        raise InputError("resilience_drill_max_outage_seconds is too short", possible=f"{SHORTEST_SECONDS} or more")
    if not request.in_lab:
        _demand_allowed(request)
        _demand_ready(request)
    if obstacles := list(_obstacles(request)):
        raise RefusedError(f"the drill {request.scenario} cannot run on this cluster: {'; '.join(obstacles)}")
    scenario, observers = OWN_HOSTS.get(request.scenario), request.layout["observers"]
    return {
        "in_lab": request.in_lab, "needs_lab": request.needs_lab, "kind": request.kind, "victims": request.victims,
        "seconds": seconds, "deadlines": {scenario.proof: seconds} if scenario and scenario.proof else {},
        "monitor": next((host for host in observers if host not in request.victims), observers[0]),
        "repo": next(reversed(_stores(request)), None),
        "lines": list(_lines(request, seconds)), "not_tested": list(_not_tested(request)),
        "assumed": [AT_ONCE] * request.stands_in_for_person,
        "runbooks": [request.scenario, *["confirmers_lost"] * request.blocks_commits],
        "standby": request.standby, "blocks_commits": request.blocks_commits,
    }  # fmt: skip


def _demand_allowed(request: Request) -> None:
    if request.needs_lab:
        raise InputError(
            f"{request.layout['name']} does not belong to a lab, and this fault is injected only in labs",
            given=" ".join([request.scenario, request.kind]).strip(),
            possible=f"{', '.join(OWN_HOSTS)}, without options that destroy data",
        )
    if request.scenario not in request.allowed:
        raise InputError(
            f"the inventory of {request.layout['name']} does not allow the drill {request.scenario}",
            possible=", ".join(request.allowed) or "none",
            next_step=f"add {request.scenario} to the list resilience_drills in the inventory",
        )


def _demand_ready(request: Request) -> None:
    status = request.status or {"checks": [], "unproven": [], "verdict": "unknown"}
    if any("drill" in words for words in request.hosts.values()):
        raise RefusedError(
            "another drill runs on this cluster, or was interrupted",
            next_step="wait until it ends, or abort it with the command below",
            next_playbook="drill",
            next_variables={"resilience_drill_mode": "abort"},
        )
    if silent := [host for host, words in request.hosts.items() if not words]:
        raise RefusedError(f"a drill needs all hosts, and Ansible cannot reach {', '.join(silent)}")
    if status["verdict"] != "passed":
        wrong = [
            one for one in status["checks"] if one["verdict"] != "passed" and one["name"] not in status["unproven"]
        ]
        reasons = "; ".join(one["reason"] for one in wrong)
        raise RefusedError(f"a drill needs a cluster that can be recovered: {reasons}", next_playbook="status")
    if not any(one.get("code") == "restore_test" and one["verdict"] == "passed" for one in status["checks"]):
        raise RefusedError("a drill needs a backup that was restored and verified recently", next_playbook="verify")
    if request.incidents:
        raise RefusedError(
            f"no drill starts while an incident is open: {', '.join(request.incidents)}",
            next_step="close the incident if it is over, with the command below",
            next_playbook="incident",
            next_variables={"resilience_incident_mode": "closed", "resilience_incident": request.incidents[0]},
        )


def _obstacles(request: Request) -> t.Iterator[str]:
    """What would keep the recovery from ending. Clients would then wait until the limit."""
    layout, name, victims = request.layout, request.scenario, request.victims
    needs_standby = bool(victims) or name in ("standby_lost", "planned_switchover")
    if needs_standby and {*layout["members"]} <= {*victims, request.cluster["primary"]}:
        yield "no other member is left"
    if layout["observer"] in victims and request.is_cut:
        yield f"its observer {layout['observer']} would be cut off"
    if name == "gateway_down" and not layout["gateways"]:
        yield "it has no gateway"
    if request.is_cut and layout["gateways"] and {*layout["gateways"]} <= {*victims}:
        yield "all of its gateways would be cut off"
    if name == "store_unreachable" and not layout["repositories"][-1].get("endpoint"):
        yield "its last repository is no object store with an endpoint"
    if name == "spare_restore":
        yield from _of_spare(request)
    yield from _of_fencing(request)
    filtered = victims if request.is_cut else layout["members"] if name == "store_unreachable" else []
    if lacking := [host for host in filtered if "nft" not in request.hosts[host]]:
        yield f"the package nftables is missing on {', '.join(lacking)}"


def _of_spare(request: Request) -> t.Iterator[str]:
    if (request.options.get("spare_host") or request.cluster["primary"]) in request.layout["hosts"]:
        yield "resilience_drill_spare_host must name a host of the inventory outside of the cluster"
    if not _stores(request):
        yield "it has no repository of type s3 or azure"


def _of_fencing(request: Request) -> t.Iterator[str]:
    if request.scenario == "region_lost" and request.layout["engine"] == "patroni" and not _is_ours(request):
        yield "no playbook moves the primary of an adopted Patroni to another region"
    if not request.is_cut or not request.needs_person:
        return
    primary = request.cluster["primary"]
    quorum = request.layout["hosts"][primary]["quorum"]
    standby = next((one for one in quorum["confirmers"] if one not in quorum["receivers"]), None)
    argued = quorum_rules.argue(primary, quorum["synchronous_standby_names"], quorum["receivers"], candidate=standby)
    by_quorum = argued.verdict is Verdict.PASSED and request.scenario != "region_lost"
    members = [host for host in request.victims if host in request.layout["members"]]
    if not by_quorum and (lacking := [host for host in members if host not in request.fenceable]):
        yield f"the failover could not fence {', '.join(lacking)} without resilience_fence_agent"


def _is_ours(request: Request) -> bool:
    return not request.layout["hosts"][request.cluster["primary"]]["settings"]["resilience_patroni_config"]


def _stores(request: Request) -> list[int]:
    return [one["repo"] for one in request.layout["repositories"] if one["type"] in ("s3", "azure")]


def _lines(request: Request, seconds: int) -> t.Iterator[str]:
    if request.needs_lab:
        yield f"Fault: {request.scenario} {request.kind}".rstrip() + ". It may destroy data, so only a lab runs it."
        return
    scenario, victims = OWN_HOSTS[request.scenario], request.victims
    yield f"Fault: {scenario.fault.format(hosts=', '.join(victims), standby=request.standby)}."
    yield f"Expected outage: {_outage(request, scenario)}."
    yield f"Possible loss: {_loss(request)}."
    if not scenario.fault.startswith("none"):
        yield f"End: each host ends its fault by itself after {seconds} s, also if this run or its machine dies."
        yield "To end it earlier, run this playbook with -e resilience_drill_mode=abort."
    if scenario.hits == "region":
        yield "Afterwards, the playbook failback moves the primary to the cluster's home region, with a switchover."
    if victims and request.is_cut and request.layout["fast_failover"]:
        yield f"The fast failover switches {victims[0]} off with the fence agent. No timer switches it on again."
    if victims and request.needs_person:
        off = [
            host for host in victims if request.is_cut and host in {*request.fenceable} & {*request.layout["members"]}
        ]
        how = f"switches {', '.join(off)} off with the fence agent" if off else "fences the old primary"
        yield f"The failover {how}. No timer undoes a fence: if this run dies before the promotion, run failover."


def _outage(request: Request, scenario: Scenario) -> str:
    if request.blocks_commits:
        return "commits are blocked until the standby is back"
    known = (request.status or {}).get("disasters", [])
    last = next((one for one in known if one["scenario"] == request.scenario and one["drills"]), None)
    return scenario.outage + (f". Earlier drills took up to {last['longest_seconds']:.1f} s" if last else "")


def _loss(request: Request) -> str:
    if not request.victims:
        return "none"
    if (request.scenario == "region_lost" and request.needs_person) or request.protection == "async":
        return "the newest commits, which the promoted standby lacks. The old primary keeps their rows in a file"
    return "no acknowledged commit. Open transactions fail, and unlogged tables lose their rows"


def _not_tested(request: Request) -> t.Iterator[str]:
    if request.blocks_commits:
        yield AT_ONCE
    if request.scenario == "primary_host_lost" and request.is_cut:
        yield "The loss of the primary's disks, and a new host in its place"
    if request.scenario == "spare_restore":
        yield "Whether the store and the spare host are outside of the primary's region"
        yield "Serving clients from the copy. The RTO is the time of restore and replay alone"

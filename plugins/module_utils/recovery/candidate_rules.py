# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Choose the member that becomes the new primary, or refuse with the reason. Pure."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import (
    life_rules,
    patroni_rules,
    quorum_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.serving_rules import Serving
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import replay_behind
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text

#: A member as the module cluster_info returns it.
Seen = t.Mapping[str, t.Any]
#: Starts the member of a host. Its start guard keeps a replaced primary down. Debian's unit has no timeout. After this
#: one, the start goes on unwatched.
START = (
    'timeout 60 systemctl start $(grep -Eom1 "postgresql@[[:alnum:]_.-]+" /etc/fraiseql-resilience/member.json)'
    " || test $? = 124"
)


@dataclass(frozen=True)
class Plan:
    """The old primary, the candidate that replaces it, and what is lost.

    ``rejected``: by name, why each other member is not the candidate.
    ``loses_bytes``: WAL that another member (``held_by``) has and the candidate lacks. It is lost unless it can be
        copied to the candidate before the promotion. The WAL of pg_receivewal does not count here.
    ``loses_seconds``: how much older the candidate's newest transaction is; None if unknown.
    ``lag_bytes``: WAL that the candidate has yet to receive from the old primary; None if the old primary is lost.
    ``lost``: the members to fence, each with ``name`` and ``ssh_answers``. This is the old primary, or every member of
        a lost region. Then ``old_primary`` is None, because no other member knows for sure which of them was primary.
    ``slots_lost``: the logical slots that the candidate lacks, in words; empty if it lacks none.
    ``notes``: what else the new primary will not have, in words.
    ``alone``: why the old primary's commits waited for no standby; empty if they did, or if that is unknown.
    ``absent``: each member and pg_receivewal that does not follow the primary before a switchover.
    """

    old_primary: str | None
    candidate: str
    candidate_lsn: str
    timeline: int
    lost: list[dict[str, t.Any]]
    rejected: dict[str, str]
    lost_region: str | None = None
    loses_bytes: int = 0
    loses_seconds: float | None = 0.0
    held_by: str | None = None
    lag_bytes: int | None = None
    slots_lost: str = ""
    notes: list[str] = field(default_factory=list)
    alone: str = ""
    absent: list[str] = field(default_factory=list)

    def as_dict(self) -> dict[str, t.Any]:
        consumers = f"Consumers of logical replication: {self.slots_lost}"
        notes = [f"Announced in the plan: {note}" for note in self.notes]
        return {
            **self.__dict__,
            "furthest_lsn": lsn_text(lsn_number(self.candidate_lsn) + self.loses_bytes),
            "not_tested": ([consumers] if self.slots_lost else []) + notes,
        }

    def __str__(self) -> str:
        """The plan with its numbers, as a text for people."""
        return "; ".join(filter(None, [self._move(), self.slots_lost, *self.notes]))

    def _move(self) -> str:
        others = "; ".join(f"not {name}: {reason}" for name, reason in sorted(self.rejected.items()))
        whom = self.old_primary or f"region {self.lost_region}"
        who = f"{self.candidate} replaces {whom}" + (f" ({others})" if others else "")
        if self.lag_bytes is not None:
            return f"{who}; it is {self.lag_bytes} bytes of WAL behind, and receives them before it takes over"
        held = f"{who}; it holds WAL up to {self.candidate_lsn} on timeline {self.timeline}"
        unbounded = self.lost_region is not None or self.alone
        if unbounded:
            held += f"; transactions committed after {_newest(self.loses_seconds)} are lost"
        if not self.loses_bytes:
            return held if unbounded else f"{held}, and no other standby is known to hold more"
        worth = "" if unbounded or self.loses_seconds is None else f" (transactions of {self.loses_seconds:.0f} s)"
        return f"{held}; {self.held_by} has {self.loses_bytes} bytes more{worth}, to be copied from there if possible"


def switchover(
    cluster: t.Mapping[str, t.Any],
    wanted: str | None = None,
    region: str | None = None,
    serving: Serving | None = None,
    accept_lacking: str | None = None,
) -> Plan:
    """Plan a switchover. Only a standby that streams and replays on the primary's timeline, and can serve, takes over.

    :param region: the region of the new primary. Default: any, and the present region is preferred.
    :param accept_lacking: the reason why the new primary may lack what its databases use.
    :raises RefusedError: there is not exactly one primary, it cannot archive, or no standby can take over.
    :raises InputError: ``wanted`` is not a standby of this cluster.
    """
    members = _members(cluster)
    _demand_not_replaced(cluster)
    if cluster["primary"] is None:
        raise RefusedError(
            f"a switchover needs exactly one primary, but this cluster has {len(_primaries(members)) or 'none'}",
            given=_standings(members),
            next_playbook="runbooks.split_brain.respond" if _primaries(members) else "failover",
        )
    old = _named(members, cluster["primary"])
    others = [member for member in members if member["name"] != old["name"]]
    serving = serving or Serving()
    _demand_archive(old, serving)
    apart = {member["name"]: reason for member in others if (reason := _not_in_step(member, old))}
    rejected = _ineligible(cluster, old, others, wanted, region) | apart
    if region is not None:
        elsewhere = [member for member in others if str(member["region"]) != region]
        rejected |= {member["name"]: f"it is in region {member['region']}" for member in elsewhere}
    best = _named(others, _choose([old], others, rejected, wanted).candidate)
    # Only a standby of the same region stands in for an unfit one. A person decides on another region.
    near = [one for one in others if one["region"] == best["region"] and one["name"] not in rejected]
    unfit = {one["name"]: why for one in near if (why := _unfit(one, old, serving, accept_lacking))}
    if best["name"] in unfit and (wanted or len(unfit) == len(near)):
        reason, step = unfit[best["name"]]
        raise RefusedError(f"{best['name']} cannot take over: {reason}", next_step=step, next_variables={})
    plan = _choose([old], others, rejected | {name: why[0] for name, why in unfit.items()}, wanted)
    _demand_unfenced(plan, serving)
    absent = {one["name"]: reason for one in others if (reason := replay_behind(one))} | apart
    senders = [one["name"] for one in old.get("senders", ())]
    absent |= {name: "it does not receive WAL" for name in cluster.get("receivers", ()) if name not in senders}
    new = _named(others, plan.candidate)
    _demand_confirmed(cluster, new, absent)
    restarted = {**old, "settings": {**old.get("settings", {}), **serving.pending(old["name"])}}
    _demand_settings(new, [restarted, *(one for one in others if one["name"] not in apart)])
    notes = [f"the switchover does not wait for {name}: {reason}" for name, reason in sorted(absent.items())]
    return replace(
        plan,
        lag_bytes=max(0, lsn_number(old["written_lsn"]) - lsn_number(plan.candidate_lsn)),
        notes=[*serving.notes(plan.candidate, old["name"]), *_foreign(old), *notes],
        absent=sorted(absent),
    )


def _ineligible(
    cluster: t.Mapping[str, t.Any], old: Seen, others: list[Seen], wanted: str | None, region: str | None
) -> dict[str, str]:
    """Patroni's choice of members counts, unless a person asks for another region in which it has none."""
    engine, names = cluster.get("patroni"), [one["name"] for one in others]
    asked = [one for one in others if one["name"] == wanted or (wanted is None and str(one["region"]) == region)]
    usual = patroni_rules.ineligible(engine, names)
    if any(one["name"] not in usual for one in asked):
        return usual
    return patroni_rules.ineligible(engine, names, [one["name"] for one in asked if one["region"] != old["region"]])


def _demand_confirmed(cluster: t.Mapping[str, t.Any], new: Seen, absent: t.Collection[str]) -> None:
    """A primary in another region has other synchronous standbys. Patroni chooses them after the promotion."""
    names = "" if cluster.get("patroni") else new.get("synchronous_standby_names", "")
    senders = [sender["name"] for one in cluster["members"] for sender in one.get("senders", ())]
    everyone = {*(one["name"] for one in cluster["members"]), *senders}
    if not quorum_rules.enough(names, everyone - {new["name"], *absent}):
        raise RefusedError(
            f"commits on {new['name']} would be blocked: too few of its synchronous standbys follow the primary",
            given=f"synchronous_standby_names = {names}; missing: {', '.join(sorted(absent)) or 'none'}",
            next_step="bring them back with the playbook rejoin, then run this command again",
            next_playbook="rejoin",
        )


def _demand_settings(new: Seen, standbys: t.Sequence[Seen]) -> None:
    """A standby stops replaying if one of these settings is higher on its primary."""
    below = [
        f"{name} is {value} on {new['name']} and would be {own} on {one['name']}"
        for one in standbys
        for name, value in sorted(new.get("settings", {}).items())
        if int(own := one["settings"].get(name, value)) < int(value)
    ]
    if below:
        raise RefusedError(
            f"replay would stop on the standbys of {new['name']} whose settings are below its own",
            given="; ".join(below),
            next_step="give all members the inventory's settings with the playbook configure",
            next_playbook="configure",
            next_variables={"postgresql_restart_allowed": True},
        )


def _demand_unfenced(plan: Plan, serving: Serving) -> None:
    for name in (plan.old_primary, plan.candidate):
        if said := serving.still_fenced(name):
            raise RefusedError(said, next_playbook="rejoin")


def _demand_archive(primary: Seen, serving: Serving) -> None:
    """The primary archives its last WAL when it stops, and the archive knows which timeline numbers are in use."""
    if silent := serving.silent(primary["name"]):
        raise RefusedError(
            f"{_repositories(silent)} does not answer {primary['name']}, so a switchover could leave a gap in the"
            " archive, or use a timeline number twice",
            next_step=f"bring {_repositories(silent)} back (runbook"
            f" {'repository_lost' if 1 in silent else 'store_unreachable'}), then run this command again",
            next_variables={},
        )


def _repositories(numbers: list[int]) -> str:
    return " and ".join(f"repository {number}" for number in numbers)


def _unfit(member: Seen, primary: Seen, serving: Serving, accept_lacking: str | None) -> tuple[str, str] | None:
    """Why a standby that streams could not serve as primary now, and the next step."""
    name, again = member["name"], "then run this command again"
    if behind := replay_behind(member):
        return behind, f"let {name} replay its WAL, {again}"
    if name in serving.failed:
        return f"its host could not be checked: {serving.failed[name]}", f"repair {name}, {again}"
    if said := serving.without_agent(name):
        return said, f"repair the health agent (runbook agent_down), {again}"
    if silent := serving.silent(name):
        return f"it cannot read {_repositories(silent)}", f"repair the connection from {name}, {again}"
    if (lacks := serving.lacks(name, primary["name"])) and not accept_lacking:
        accept = "accept failed statements and wrong results with -e resilience_accept_lacking=<reason>"
        return f"it lacks {lacks}", f"install on {name} what it lacks, {again}; or {accept}"
    return None


def _foreign(primary: Seen) -> list[str]:
    """Members and pg_receivewal have a physical slot with their name."""
    ours = {slot["name"] for slot in primary.get("slots", ())}
    names = sorted({one["name"] for one in primary.get("senders", ()) if slot_name(one["name"]) not in ours})
    return [f"the replication client '{name}' is disconnected, even if it has not confirmed all WAL" for name in names]


def failover(
    cluster: t.Mapping[str, t.Any],
    wanted: str | None = None,
    lost: str | None = None,
    rpo_seconds: float | None = None,
    accept_loss: str | None = None,
    lost_region: str | None = None,
    serving: Serving | None = None,
) -> Plan:
    """Plan a failover. Members that can serve come first, then those in the lost primary's region, then the most WAL.

    A standby on an older timeline is never chosen, however much WAL it has. It lacks everything that was written since.

    :param lost: the lost primary's name. Default: the only member that is neither primary nor standby.
    :param rpo_seconds: the recovery point objective. A candidate that lacks more than this is refused.
    :param accept_loss: the reason why a greater loss is acceptable.
    :param lost_region: a region that is lost with all its members. Transactions that only this region has are lost,
        too, so ``accept_loss`` is necessary.
    :raises RefusedError: a primary accepts writes, or may; the lost primary or the cluster is ambiguous; no member
        can take over; or the loss exceeds the objective.
    :raises InputError: ``lost`` or ``wanted`` is not a member, or ``lost_region`` is not a region.
    """
    members = _members(cluster)
    primaries = _primaries(members)
    if len(primaries) > 1:
        raise RefusedError(
            f"{' and '.join(primaries)} both accept writes",
            given=_standings(members),
            next_playbook="runbooks.split_brain.respond",
        )
    if primaries and any(one["code"] == "no_synchronous_standby" for one in cluster.get("hazards", ())):
        raise RefusedError(
            f"{primaries[0]} is primary, and its commits wait for a synchronous standby: a failover would not help",
            given=_standings(members),
            next_step="bring a standby back. If its host is lost for good, remove it from the inventory, and run the"
            " playbook site",
            next_playbook="detect",
        )
    if primaries:
        raise RefusedError(
            f"{primaries[0]} is primary and accepts writes: a failover is not needed",
            given=_standings(members),
            next_step=f"to move the primary away from {primaries[0]} anyway, run the playbook switchover",
            next_playbook="switchover",
        )
    in_lost_region = [member["name"] for member in members if str(member["region"]) == lost_region]
    life_rules.demand_lost(members, [lost] if lost else in_lost_region)
    gone = [_lost(members, lost)] if lost_region is None else _of_region(members, lost_region)
    others = [member for member in members if member not in gone]
    if len({member["system_id"] for member in members} - {None}) > 1:
        raise RefusedError(
            "these members belong to different clusters: their system identifiers differ",
            given=", ".join(f"{member['name']} {member['system_id']}" for member in members if member["system_id"]),
            next_step="remove the foreign member from the inventory, or restore it from this cluster's stanza",
        )
    able = [member for member in others if _cannot_serve(member) is None]
    newest = max((member["timeline"] for member in able), default=0)
    rejected = {member["name"]: reason for member in others if (reason := _cannot_inherit(member, newest))}
    plan = _with_loss(_choose(gone, others, rejected, wanted, serving), others)
    plan = replace(plan, notes=[*plan.notes, *_unread(plan, others)])
    if not accept_loss:
        _demand_newest(plan, members)
    if lost_region is not None:
        return _without_region(plan, lost_region, others, accept_loss)
    if rpo_seconds is not None and not accept_loss and _loses_more(plan, rpo_seconds):
        lost = "an unknown number" if plan.loses_seconds is None else f"{plan.loses_seconds:.0f} s"
        why = plan.rejected.get(str(plan.held_by))
        raise RefusedError(
            f"the promotion of {plan.candidate} would lose {lost} of transactions:"
            f" {plan.held_by} has {plan.loses_bytes} more bytes of WAL",
            given=f"the RPO allows a loss of {rpo_seconds:g} s"
            + (f"; {plan.held_by} was not chosen because {why}" if why else ""),
            **_without_loss(_named(others, str(plan.held_by)), rejected),
        )
    return plan


def of_lone_primary(plan: Plan, cluster: t.Mapping[str, t.Any], why: str, accept_loss: str | None) -> Plan:
    """The plan for a lost primary whose commits waited for no standby. Only it knows which ones it had acknowledged.

    :raises RefusedError: the loss is not accepted.
    """
    plan = replace(plan, alone=why, loses_seconds=_age(_named(_members(cluster), plan.candidate)))
    if not accept_loss:
        raise _loss_refused(
            plan,
            f"commits on {plan.old_primary} waited for no standby, because {why}. So a failover",
            instead=f"bring {plan.old_primary} back, but never unmask its unit; if it does not return in time",
            reason=f"{plan.old_primary} does not answer",
        )
    return plan


def with_held_wal(cluster: t.Mapping[str, t.Any], held: t.Iterable[Seen]) -> dict[str, t.Any]:
    """The cluster, corrected by the WAL on the members' disks.

    :param held: results of the module received_wal with state=held. Each has ``item``, the member's name.
    """
    read = {one["item"]: one for one in held if "timeline" in one}

    def corrected(member: Seen) -> Seen:
        disk = read.get(member["name"])
        if disk is None:
            return member
        if member["standing"] != "standby":
            return {
                **member,
                "timeline": disk["timeline"],
                "written_lsn": disk.get("end_lsn"),
                "doubt": disk.get("doubt"),
            }
        # A standby that replays from the archive may be further than the segments on its disk.
        end = max(member["written_lsn"], disk["end_lsn"] or "0/0", key=lsn_number)
        return {**member, "written_lsn": end, "replays_own_wal": False, "doubt": disk.get("doubt")}

    return {**cluster, "members": [corrected(member) for member in _members(cluster)]}


def _demand_not_replaced(cluster: t.Mapping[str, t.Any]) -> None:
    """A switchover would give the history of a replaced primary the highest timeline number."""
    for hazard in cluster.get("hazards", []):
        if hazard["code"] == "primary_replaced":
            raise RefusedError(
                hazard["detail"],
                given=_standings(cluster["members"]),
                next_step="run the playbook rejoin, which says how to keep or give up the newer history",
                next_playbook="rejoin",
            )


def _demand_newest(plan: Plan, members: list[Seen]) -> None:
    """A standby without a primary reads the archive, so it knows a newer timeline even if it cannot follow it."""
    known = {one["name"]: max(one["timeline"] or 0, one.get("archived_timeline") or 0) for one in members}
    newest = max(known.values())
    if newest > plan.timeline:
        raise RefusedError(
            f"{plan.candidate} is on timeline {plan.timeline}, so its promotion would lose all commits of timeline"
            f" {newest}",
            given=", ".join(f"{name} knows timeline {newest}" for name in sorted(known) if known[name] == newest),
            next_step=f"start or repair a member of timeline {newest}, then run this command again. If there is none,"
            " the playbook restore gets that timeline from the archive. If it began with a promotion by mistake, give"
            " it up with -e resilience_accept_loss=<reason>",
            next_variables={},
        )


def _primaries(members: list[Seen]) -> list[str]:
    return [member["name"] for member in members if member["standing"] == "primary"]


def _loses_more(plan: Plan, rpo_seconds: float) -> bool:
    """Whether the loss exceeds the objective. A loss of unknown duration always does."""
    return plan.loses_bytes > 0 and (plan.loses_seconds is None or plan.loses_seconds > rpo_seconds)


def _without_loss(holder: Seen, rejected: t.Mapping[str, str]) -> dict[str, t.Any]:
    """The next step that keeps the WAL which only ``holder`` has."""
    name = holder["name"]
    if name not in rejected:
        return {"next_variables": {"resilience_candidate": name}}
    if holder["standing"] == "standby" and holder["replay_paused"]:
        return _resumed(holder)
    return {
        "next_step": f"repair {name}, then run this command again, or accept the loss with"
        " -e resilience_accept_loss=<reason>",
        "next_variables": {},
    }


def _with_loss(plan: Plan, others: list[Seen]) -> Plan:
    """The plan with the WAL that another member has beyond the candidate, even if that member cannot take over."""
    holders = [one for one in others if one["written_lsn"] is not None and one["timeline"] == plan.timeline]
    most = max(holders, key=lambda one: lsn_number(one["written_lsn"]))
    behind = lsn_number(most["written_lsn"]) - lsn_number(plan.candidate_lsn)
    if behind <= 0:
        return plan
    own, newest = _age(_named(others, plan.candidate)), _age(most)
    seconds = None if own is None or newest is None else max(0.0, own - newest)
    return replace(plan, loses_bytes=behind, loses_seconds=seconds, held_by=most["name"])


def _unread(plan: Plan, others: list[Seen]) -> t.Iterator[str]:
    """The members that may have more WAL than the plan says."""
    for one in others:
        if one.get("doubt") or (one["written_lsn"] is None and (one["timeline"] or plan.timeline) >= plan.timeline):
            yield f"the WAL of {one['name']} could not be read, and is lost if {plan.candidate} lacks it"


def _without_region(plan: Plan, region: str, others: list[Seen], accept_loss: str | None) -> Plan:
    """The plan for a lost region. Only that region knows which transactions it had acknowledged."""
    plan = replace(plan, old_primary=None, lost_region=region, loses_seconds=_age(_named(others, plan.candidate)))
    if not accept_loss:
        raise _loss_refused(
            plan,
            f"a failover without region {region}",
            instead=f"wait for region {region}; if it does not return in time",
            reason=f"region {region} does not answer",
        )
    return plan


def _loss_refused(plan: Plan, subject: str, *, instead: str, reason: str) -> RefusedError:
    return RefusedError(
        f"{subject} loses the transactions that were committed there after {_newest(plan.loses_seconds).rstrip(',')}",
        given=f"{plan.candidate} would be promoted, and has WAL up to {plan.candidate_lsn}",
        next_step=f"{instead}, accept the loss with -e resilience_accept_loss=<reason>",
        next_variables={"resilience_accept_loss": reason},
    )


def _age(member: Seen) -> float | None:
    """Seconds since the newest transaction that the member has replayed."""
    age = member.get("replay_age_seconds")
    return None if age is None else float(age)


def _newest(age_seconds: float | None) -> str:
    if age_seconds is None:
        return "the new primary's newest transaction, of unknown age,"
    return f"the new primary's newest transaction, {age_seconds:.0f} s ago,"


def _choose(
    gone: t.Sequence[Seen],
    others: list[Seen],
    rejected: dict[str, str],
    wanted: str | None,
    serving: Serving | None = None,
) -> Plan:
    serving = serving or Serving()
    old, region = gone[0], gone[0]["region"]
    if wanted is not None:
        _named(others, wanted, "{} cannot become the new primary: it is not another member of this cluster")
        if wanted in rejected:
            raise RefusedError(
                f"{wanted} cannot be promoted: {rejected[wanted]}",
                given=f"resilience_candidate={wanted}",
                possible=_names([one for one in others if one["name"] not in rejected]) or "none",
                next_variables={"resilience_candidate": None},
            )
    fit = [one for one in others if one["name"] not in rejected and wanted in (None, one["name"])]
    if not fit:
        reasons = "; ".join(f"{name}: {reason}" for name, reason in sorted(rejected.items()))
        raise RefusedError(
            f"no member can replace {_names(gone)}",
            given=reasons or "the cluster has no other member",
            **_remedy(old, others),
        )
    best = max(fit, key=lambda one: _rank(one, region, serving))
    left = {one["name"]: _why_not_best(one, best, serving) for one in fit if one["name"] != best["name"]}
    return Plan(
        old_primary=old["name"],
        candidate=best["name"],
        candidate_lsn=best["written_lsn"],
        timeline=best["timeline"],
        lost=[
            {"name": member["name"], "standing": member["standing"], "ssh_answers": bool(member["ssh_answers"])}
            for member in gone
        ],
        rejected={**rejected, **left},
        slots_lost=_slots_lost(old, best),
        notes=serving.notes(best["name"], None),
    )


def _rank(member: Seen, region: str, serving: Serving) -> tuple[int, bool, bool, int, str]:
    """A member that was not read ranks as the best one that was. A promotion ends readers that block replay."""
    counts = {name: len(found["lacks"]) for name, found in serving.read.items()}
    lacks = counts.get(member["name"], min(counts.values(), default=0))
    prompt = member.get("replay_waits_for") == "reader" or replay_behind(member) is None
    return -lacks, member["region"] == region, prompt, lsn_number(member["written_lsn"]), member["name"]


def _slots_lost(old: Seen, new: Seen) -> str:
    """A consumer that creates its slot again gets no error, but misses the changes that it had not read."""
    before, after = old.get("logical_slots"), new.get("logical_slots")
    kept = sorted(name for name, synced in (after or {}).items() if synced)
    if before is None and after is not None:
        # The old primary does not answer, so its slots are unknown.
        lost = "all logical slots of the old primary" + (f" except {', '.join(kept)}" if kept else "")
    else:
        lost = " and ".join(f"the logical slot {name}" for name in sorted(before or {}) if name not in kept)
    return f"{new['name']} lacks {lost}, whose consumers can miss changes" if lost else ""


def _lost(members: list[Seen], lost: str | None) -> Seen:
    if lost is not None:
        return _named(members, lost)
    gone = [member for member in members if member["standing"] not in ("primary", "standby")]
    if len(gone) == 1:
        return gone[0]
    regions = {member["region"] for member in gone}
    whole = len(regions) == 1 and all(member in gone for member in members if member["region"] in regions)
    step = "name the lost primary with -e resilience_lost_primary=<member>"
    advice: dict[str, t.Any] = {"next_step": step}
    # A region whose hosts answer is not lost. Its members may have commits that no other region has.
    if stopped := _stopped(gone):
        advice = _start(stopped, otherwise=f"If none of them can start, {step}")
    # The primary has come back as a standby, for example on an old copy of its disk.
    elif not gone:
        oldest = min(members, key=lambda one: (one["timeline"] or 0, lsn_number(one["written_lsn"] or "0/0")))["name"]
        step += f". If that is unknown, name {oldest}, which has the least WAL"
        advice = {"next_step": step, "next_variables": {"resilience_lost_primary": oldest}}
    # If every member is gone, no other region can take over.
    elif whole and len(gone) < len(members):
        step += f"; if all of region {min(regions)} is lost, add -e resilience_lost_region={min(regions)}"
        advice = {"next_step": step, "next_variables": {"resilience_lost_region": min(regions)}}
    raise RefusedError(
        "it is unclear which member is the lost primary",
        given=_standings(members),
        possible=_names(gone) or "none: every member answers, as a standby",
        **advice,
    )


def _of_region(members: list[Seen], region: str) -> list[Seen]:
    """All members of a region, if none of them answers."""
    # An inventory may name its regions 1 and 2. These are numbers there, and text on the command line.
    gone = [member for member in members if str(member["region"]) == region]
    if not gone:
        raise InputError(
            f"the cluster has no region {region}",
            given=f"resilience_lost_region={region}",
            possible=", ".join(sorted({str(member["region"]) for member in members})),
        )
    if present := [member for member in gone if member["standing"] in ("primary", "standby")]:
        raise RefusedError(
            f"region {region} is not lost: {_names(present)} answers",
            given=_standings(members),
            next_variables={"resilience_lost_region": None},
        )
    return gone


def _cannot_serve(member: Seen) -> str | None:
    if member["standing"] != "standby":
        return f"{member['standing']}: {member['reason']}"
    if member["written_lsn"] is None or member["timeline"] is None:
        return "its WAL position is unknown"
    if member["replay_paused"]:
        return "its replay is paused"
    if member.get("replays_own_wal"):
        return "it has not yet replayed the WAL on its disk"
    return None


def _cannot_inherit(member: Seen, newest: int) -> str | None:
    reason = _cannot_serve(member)
    if reason is None and member["timeline"] != newest:
        return f"it is on timeline {member['timeline']}, another member on {newest}"
    return reason


def _not_in_step(member: Seen, primary: Seen) -> str | None:
    reason = _cannot_serve(member)
    if reason is not None:
        return reason
    if member["receiving_from"] is None:
        return "it does not stream from the primary"
    if member["timeline"] != primary["timeline"]:
        return f"it is on timeline {member['timeline']}, the primary on {primary['timeline']}"
    if member["system_id"] != primary["system_id"]:
        return "it belongs to another cluster"
    return None


def _remedy(old: Seen, others: list[Seen]) -> dict[str, t.Any]:
    """The next step that lets a member take over again. It is a restore only if no member can ever take over."""
    paused = [one for one in others if one["standing"] == "standby" and one["replay_paused"] and one["written_lsn"]]
    if old["standing"] == "primary":
        return {"next_playbook": "runbooks.replay_paused.respond" if paused else "rejoin"}
    # Their data may have commits that neither a repository nor pg_receivewal has.
    stopped = _stopped([old, *others])
    if stopped and not paused:
        restore = "If no other member can start, run the playbook restore. It may lose commits that were not archived"
        return _start(stopped, otherwise=restore)
    if not paused:
        return {"next_playbook": "status" if any(one.get("replays_own_wal") for one in others) else "restore"}
    return _resumed(max(paused, key=lambda one: lsn_number(one["written_lsn"])))


def _resumed(paused: Seen) -> dict[str, t.Any]:
    resume = "runuser -u postgres -- psql --command 'SELECT pg_wal_replay_resume()'"
    return {"next_shell": resume, "next_host": paused["name"], "next_variables": {}}


def _stopped(members: t.Iterable[Seen]) -> list[Seen]:
    """The members whose host answers, and whose PostgreSQL does not run yet."""
    return [one for one in members if one["standing"] in ("refused", "starting") and one["ssh_answers"]]


def _start(stopped: list[Seen], *, otherwise: str) -> dict[str, t.Any]:
    return {
        "next_step": f"start PostgreSQL on {_names(stopped)}, then run the playbook status. Never unmask a unit for"
        f" this: a member with a masked unit was fenced, and may lack all newer commits. {otherwise}",
        "next_shell": START,
        "next_host": ",".join(one["name"] for one in stopped),
        "next_playbook": "status",
    }


def _why_not_best(one: Seen, best: Seen, serving: Serving) -> str:
    if lacks := serving.lacks(one["name"], best["name"]):
        return f"it lacks {lacks}"
    behind = lsn_number(best["written_lsn"]) - lsn_number(one["written_lsn"])
    if one["region"] != best["region"]:
        return f"it is in region {one['region']}"
    return f"it holds {behind} bytes less WAL" if behind > 0 else replay_behind(one) or "it has the same WAL"


def _members(cluster: t.Mapping[str, t.Any]) -> list[Seen]:
    if "members" not in cluster or "primary" not in cluster:
        raise InputError(
            "the option 'cluster' needs the result of the module cluster_info",
            given=", ".join(sorted(cluster)) or "nothing",
            next_step="give the whole registered result of a run that succeeded",
        )
    members: list[Seen] = cluster["members"]
    return members


def _named(members: t.Sequence[Seen], name: str, problem: str = "this cluster has no member {}") -> Seen:
    for member in members:
        if member["name"] == name:
            return member
    raise InputError(problem.format(name), possible=_names(members))


def _names(members: t.Iterable[Seen]) -> str:
    return ", ".join(sorted(member["name"] for member in members))


def _standings(members: t.Iterable[Seen]) -> str:
    return ", ".join(f"{member['name']} {member['standing']}" for member in members)

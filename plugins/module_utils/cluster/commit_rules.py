# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find out what commits wait for: now, and after a failover. Pure. ``cluster`` is a result of cluster_info."""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import quorum_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number

Facts = t.Mapping[str, t.Any]

#: Commits wait for a standby; go on without the standby that they should wait for; wait for a standby that is lost;
#: never wait on this member.
CONFIRMED, ALONE, BLOCKED, ASYNCHRONOUS = "confirmed", "alone", "blocked", "asynchronous"
STRICT = "sync_strict"

_SAID = {
    CONFIRMED: "commits on {} wait for a synchronous standby",
    ALONE: "{} commits without a synchronous standby until the playbook rejoin brings one back",
    BLOCKED: "commits on {} are blocked until its synchronous standbys are back, because resilience_protection is"
    f" {STRICT}",
    ASYNCHRONOUS: "commits on {} wait for no standby",
}


class Outlook(t.NamedTuple):
    """What the commits of ``member`` wait for once it is primary."""

    member: str
    commits: str

    def under(self, protection: str) -> Outlook:
        """The outlook with this resilience_protection, which only the inventory knows."""
        return self._replace(commits=BLOCKED) if (self.commits, protection) == (ALONE, STRICT) else self

    def __str__(self) -> str:
        return _SAID[self.commits].format(self.member)


def after_promotion(cluster: Facts, name: str) -> Outlook:
    """The outlook if the standby ``name`` replaces the primary, and all members that are no standbys stay away."""
    new = next(one for one in cluster["members"] if one["name"] == name)
    following = [
        one
        for one in _standbys(cluster)
        if one is not new and one["timeline"] == new["timeline"] and not one["replay_paused"]
    ]
    if cluster["patroni"] is not None:
        # Patroni sets synchronous_standby_names only on the primary.
        waits, served = cluster["patroni"]["synchronous"], any(one["region"] == new["region"] for one in following)
    else:
        names = new["synchronous_standby_names"]
        waits = bool(names) or new["unconfirmed"]
        served = bool(names) and quorum_rules.enough(names, [*(one["name"] for one in following), *_receivers(cluster)])
    if not waits:
        return Outlook(name, ASYNCHRONOUS)
    return Outlook(name, CONFIRMED if served else ALONE)


def outlooks(cluster: Facts) -> list[Outlook]:
    """The outlook of each standby that a failover would prefer: those in the primary's region, if it has any."""
    region = next((one["region"] for one in cluster["members"] if one["name"] == cluster["primary"]), None)
    standbys = _standbys(cluster)
    near = [one for one in standbys if one["region"] == region]
    return [after_promotion(cluster, one["name"]) for one in near or standbys]


def stuck(cluster: Facts) -> bool:
    """Whether commits stay blocked, even if all members and each pg_receivewal in ``cluster`` connect."""
    primary = _primary(cluster)
    if primary is None or all(one["code"] != "no_synchronous_standby" for one in cluster["hazards"]):
        return False
    names = primary["synchronous_standby_names"]
    others = [one for one in cluster["members"] if one is not primary]
    if cluster["patroni"] is None:
        return not quorum_rules.enough(names, [*(one["name"] for one in others), *cluster["receivers"]])
    # Patroni replaces the name of a lost standby. In strict mode it writes *, and only members of the region count.
    return names == quorum_rules.ANY_STANDBY and all(one["region"] != primary["region"] for one in others)


def why_alone(cluster: Facts, name: str, receiver_region: str | None) -> str:
    """Why commits on the lost primary ``name`` have waited for no standby. Empty if nothing shows that.

    The playbooks record this on the observers. A person leaves no record, but changes the standbys, too.

    :param receiver_region: where pg_receivewal runs; None if it does not.
    """
    regions = {one["name"]: str(one["region"]) for one in cluster["members"]}
    if (region := regions.pop(name)) not in (*regions.values(), receiver_region):
        return f"region {region} has no other member and no pg_receivewal"
    if cluster["unconfirmed"] == name:
        return "its synchronous_standby_names was empty during the last playbook"
    for one in _standbys(cluster):
        waits = regions.get(one["name"]) != region or one["synchronous_standby_names"] or one["unconfirmed"]
        if one["weakened"] or not waits:
            return f"the settings of {one['name']} switch the wait off"
    return ""


def demand_confirmers(cluster: Facts, plan: Facts, protection: str) -> None:
    """Require that the members answer which may be alone in having an acknowledged commit.

    :raises RefusedError: such a member does not answer.
    """
    confirmers = _confirmers(cluster, plan, protection)
    silent = [one["name"] for one in confirmers if one["standing"] != "standby" or one.get("replays_own_wal")]
    # With sync_strict, each of them has every acknowledged commit.
    if silent and (protection != STRICT or len(silent) == len(confirmers)):
        names = " and ".join(silent)
        raise RefusedError(
            f"{names} may hold acknowledged rows that {plan['candidate']} does not have, and PostgreSQL does not answer"
            " there",
            next_step=f"start PostgreSQL on {names} unless its unit is masked, then run this command again; or accept"
            " the loss with -e resilience_accept_loss=<reason>",
            next_variables={"resilience_accept_loss": f"no answer from {names}"},
        )


def in_failover(cluster: Facts, plan: Facts, protection: str) -> dict[str, t.Any]:
    """The plan of a failover, with what commits waited for on the lost members, and will wait for on the candidate."""
    outlook = after_promotion(cluster, plan["candidate"]).under(protection)
    # Each timeline that a recovery can have begun has a record, unless this observer has missed it.
    unrecorded = plan["timeline"] not in (1, cluster["confirmed_timeline"])
    lost = [{**one, "unconfirmed": unrecorded or bool(plan["alone"])} for one in plan["lost"]]
    risks = [
        f"commits on {one['name']} may not have waited for a standby, so {outlook.member} may lack acknowledged commits"
        for one in lost
        if plan["old_primary"] and (one["unconfirmed"] or protection == "async")
    ]
    return {
        **plan,
        "lost": lost,
        "commits": outlook.commits,
        "confirmed_bytes": _confirmed_bytes(cluster, plan, protection),
        "msg": "; ".join([plan["msg"], *risks, f"afterwards, {outlook}"]),
        "not_tested": [*plan["not_tested"], *risks],
    }


def _confirmers(cluster: Facts, plan: Facts, protection: str) -> list[Facts]:
    """The members that may have confirmed commits of the lost primary: the others of its region.

    A member whose WAL ends on an earlier timeline has never followed that primary.
    """
    lost = [one["name"] for one in plan["lost"]]
    regions = {one["region"] for one in cluster["members"] if one["name"] in lost and protection != "async"}
    near = [one for one in cluster["members"] if one["region"] in regions and one["name"] not in lost]
    return [one for one in near if (one["timeline"] or plan["timeline"]) >= plan["timeline"]]


def _confirmed_bytes(cluster: Facts, plan: Facts, protection: str) -> int:
    """The WAL that such a member has and the candidate lacks. Clients may have been told that it is committed."""
    ends = [
        lsn_number(one["written_lsn"])
        for one in _confirmers(cluster, plan, protection)
        if one["written_lsn"] is not None and one["timeline"] == plan["timeline"]
    ]
    return max(0, max(ends, default=0) - lsn_number(plan["candidate_lsn"]))


def _primary(cluster: Facts) -> Facts | None:
    return next((one for one in cluster["members"] if one["name"] == cluster["primary"]), None)


def _standbys(cluster: Facts) -> list[Facts]:
    return [one for one in cluster["members"] if one["standing"] == "standby"]


def _receivers(cluster: Facts) -> list[str]:
    """Each pg_receivewal that streams. Without a primary, that is unknown, and a failover starts all of them."""
    primary = _primary(cluster)
    streaming = cluster["receivers"] if primary is None else [sender["name"] for sender in primary["senders"]]
    return [name for name in cluster["receivers"] if name in streaming]

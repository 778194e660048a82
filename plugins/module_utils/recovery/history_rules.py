# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The newest history wins: judge a primary by what other hosts know, and the rows that a rejoin sets aside. Pure."""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import quorum_rules, topology_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict

MEMBER, RECEIVER, REPOSITORY = "member", "receiver", "repository"
#: A file in pg_receivewal's directory: a promotion may have ended this timeline. A stream of that timeline removes it.
PROMOTION_MARK = "promotion-after-{timeline}"

Record = t.Mapping[str, t.Any]


class Witness(t.NamedTuple):
    """A member, pg_receivewal or a repository, and the newest timeline of this cluster that it knows.

    ``timeline``: None if it gives no answer, 0 if it knows no timeline.
    ``commits``: transactions on that timeline that changed data; None if they cannot be counted.
    ``lsn``: it has WAL of that timeline up to this position, at least.
    ``origin``: the member from which pg_receivewal has got that WAL.
    ``promotion_begun``: a promotion may have ended the timeline of the member that asks.
    """

    name: str
    kind: str
    timeline: int | None
    commits: int | None = None
    lsn: int = 0
    origin: str | None = None
    promotion_begun: bool = False

    def __str__(self) -> str:
        counted = f", with {self.commits} committed transactions" if self.commits else ""
        return f"{self.name} has timeline {self.timeline}{counted}"


def newer(timeline: int, witnesses: t.Iterable[Witness]) -> list[Witness]:
    return [one for one in witnesses if (one.timeline or 0) > timeline]


def further(timeline: int, end: int, witnesses: t.Iterable[Witness]) -> list[Witness]:
    """A primary sends only WAL that it has flushed. So these witnesses prove that its disk has gone back in time."""
    return [one for one in witnesses if one.timeline == timeline and one.lsn > end]


def ahead(timeline: int, end: int, witnesses: t.Sequence[Witness]) -> list[Witness]:
    return [*newer(timeline, witnesses), *further(timeline, end, witnesses)]


def lost_writes(name: str, timeline: int, end: int, witnesses: t.Sequence[Witness], *, standby: bool) -> list[Witness]:
    """The witnesses with WAL that member ``name`` has written as primary, and no longer has.

    An old disk may be from a time when the member was a standby. Then only pg_receivewal knows who wrote that WAL.
    """
    own = [one for one in witnesses if one.origin == name]
    return [*newer(timeline, own), *further(timeline, end, own if standby else witnesses)]


def have_spoken(witnesses: t.Sequence[Witness], *, impatient: bool) -> bool:
    """Whether enough witnesses have answered for the start of a primary.

    A failover goes on without silent members and a silent repository, so these may have missed it. But one member is
    the successor. And once the failover has ended, one repository has the new timeline; before that, the successor
    may be alone in knowing it. Only members and pg_receivewal know the newest commits, which are not archived yet.
    """
    members, repositories, receivers = (
        [one.timeline is not None for one in witnesses if one.kind == kind] for kind in (MEMBER, REPOSITORY, RECEIVER)
    )
    archived = bool(repositories) and all(repositories) and not any(one.promotion_begun for one in witnesses)
    return all(members) or (impatient and archived and (any(members) or all(receivers)))


def patroni_may_decide(timeline: int, witnesses: t.Sequence[Witness], *, impatient: bool) -> bool:
    """Whether enough witnesses have answered for Patroni's start on a former leader.

    etcd knows whether the leader was replaced. So one host that has the last commits is enough.
    """
    holds_commits = any(one.timeline is not None for one in witnesses if one.kind != REPOSITORY)
    return holds_commits or bool(newer(timeline, witnesses)) or have_spoken(witnesses, impatient=impatient)


def against(cluster: Record, found: t.Sequence[Witness], unasked: t.Collection[str]) -> list[Witness]:
    """The witnesses whose commits would be lost if the cluster went on with its primary.

    A newer timeline that only the archive has may be that of a promotion by mistake. It counts if the primary cannot
    acknowledge commits yet, or if a member that may have written it cannot be asked.

    :param found: members and pg_receivewal with a history of their own, and all repositories.
    """
    holders = [one for one in found if one.kind != REPOSITORY and one.commits != 0]
    # A standby may have begun to follow a timeline, and missed all its commits.
    empty = {one.timeline for one in found if one.commits == 0 and not unasked}
    archived = [
        one for one in newer(cluster["timeline"], found) if one.kind == REPOSITORY and one.timeline not in empty
    ]
    return holders + (archived if holders or is_blocked(cluster) or unasked else [])


def is_blocked(cluster: Record) -> bool:
    """Whether the primary lacks its synchronous standbys. The hazards of a replaced primary do not say that."""
    primary = _primary(cluster)
    return not quorum_rules.enough(primary["synchronous_standby_names"], topology_rules.confirming(primary["senders"]))


def acknowledges(cluster: Record) -> bool:
    """Whether the primary can acknowledge a commit now. A person may have switched its waiting off."""
    return not is_blocked(cluster) or bool(_primary(cluster)["weakened"])


def _primary(cluster: Record) -> Record:
    members: t.Sequence[Record] = cluster["members"]
    return next(one for one in members if one["name"] == cluster["primary"])


def refusal(primary: str, timeline: int, witnesses: t.Sequence[Witness], *, blocked: bool = False) -> RefusedError:
    """The error for a primary that lacks what ``witnesses`` have. Its command never gives up commits.

    :param blocked: the primary acknowledges no commit. Otherwise, a command that fences it would give up commits, too.
    """
    lacking = f"{primary} runs as primary on timeline {timeline}, but {'; '.join(map(str, witnesses))}"
    message = f"{lacking}. {primary} lacks that history, and clients may have been told that its commits are safe"
    accept = "give up these commits with -e resilience_accept_loss=<reason>; their rows are then set aside"
    if not newer(timeline, witnesses):
        return RefusedError(message, next_step=f"ask the owner of the data. To keep {primary} as primary, {accept}")
    if not blocked:
        return RefusedError(
            f"{message}. {primary} may have acknowledged commits, too",
            next_step=f"ask the owner of the data. To keep {primary} as primary, {accept}. To give up the commits of"
            f" {primary} instead, run the playbook runbooks.split_brain.respond with"
            f" -e resilience_lost_primary={primary}",
        )
    return RefusedError(
        message,
        next_step=f"if a failover has replaced {primary}, the command below fences it and makes the newest history"
        f" primary again. If that history began with a promotion by mistake, {accept}",
        next_playbook="runbooks.split_brain.respond",
        next_variables={"resilience_lost_primary": primary},
    )


def set_aside(
    kept: t.Sequence[Record], forks: t.Collection[str], accepted: Record, reason: str, doubts: t.Sequence[str]
) -> Check:
    """Judge the rows that a rejoin has set aside.

    :param kept: results of the module rejoin, and rows of pg_receivewal in the same form.
    :param forks: the positions after which pg_receivewal had confirmed WAL that the primary lacks.
    :param accepted: by timeline, the reason why a failover was allowed to lose the end of that timeline.
    :param reason: why this run may lose commits.
    :param doubts: why a commit may have been acknowledged although no standby is known to have it.
    """
    kept = [one for one in kept if one.get("kept") or one.get("kept_changes")]
    # A standby with the same WAL may have confirmed these commits.
    confirmed = {*forks, *(one.get("fork_lsn") for one in kept if one["kept_changes"] and not one.get("waited"))}
    lines, verdict = [], Verdict.PASSED
    for one in kept:
        why = reason or accepted.get(str(one.get("timeline")))
        if not one["kept_changes"]:
            meaning = "no transaction there changed data"
        elif why:
            meaning = f"the loss is accepted: {why}"
        elif one.get("waited") and one.get("fork_lsn") not in confirmed and not doubts:
            meaning = "no synchronous standby had confirmed them, so only a session that waits for none saw them commit"
        else:
            meaning, verdict = "clients may have been told that they are committed", Verdict.UNKNOWN
        more = f", and maybe more, because {one['uncounted']}" if one.get("uncounted") else ""
        lines.append(f"{_counted(one)}{more}; {meaning}")
    return Check("no_acknowledged_row_set_aside", verdict, ". ".join([*(lines or ["no row was set aside"]), *doubts]))


def is_saved(received: Record, kept: t.Iterable[Record]) -> bool:
    """Whether the primary that wrote this WAL of pg_receivewal has saved all its rows. A standby may have fewer."""
    complete = (one for one in kept if one.get("was_primary") and one["kept"] and not one["uncounted"])
    return any(all(one[key] == received[key] for key in ("timeline", "fork_lsn")) for one in complete)


def _counted(one: Record) -> str:
    if not one["kept"]:
        return f"{one['kept_transactions']} transactions that only {one['name']} had are not saved"
    where = f"set aside in {one['kept']} on {one['name']}"
    if one["kept_rows"] is None:
        return f"WAL with an unknown number of rows is {where}" + (f" ({one['problem']})" if "problem" in one else "")
    transactions = f" of {one['kept_transactions']} transactions" if "kept_transactions" in one else ""
    return f"{one['kept_rows']} rows{transactions} are {where}"

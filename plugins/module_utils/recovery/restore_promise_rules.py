# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a restore can promise before it stops the members, and whether it has kept that promise. Pure."""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time, target_time

Result = t.Mapping[str, t.Any]
#: The repository host is set up; or it is empty; or it does not answer; or the cluster has none.
READY, NEW, SILENT, NONE = "ready", "new", "silent", "none"

_SKIPS = "these subscriptions go on without the changes that they had received after the target: {}"
#: What a restore to an earlier point can leave, by the list of serving_info that shows it.
_HARMS = {
    # Recovery ends before the first commit after its target. DROP DATABASE deletes the files before its commit.
    "invalid": (
        "databases_are_whole",
        Verdict.FAILED,
        (
            "the recovery replayed a DROP DATABASE without its commit, so {} has no data. If you need these data,"
            " restore to a time before the last commit that preceded the drop"
        ),
    ),
    # A transaction manager does not know that a transaction which it has ended is prepared again.
    "prepared": (
        "no_transaction_is_in_doubt",
        Verdict.UNKNOWN,
        (
            "these transactions were prepared at the target, and hold their locks: {}. Ask the owner of the data,"
            " then end each with COMMIT PREPARED or ROLLBACK PREPARED"
        ),
    ),
    # The publisher's slot does not go back, and no side reports the gap.
    "subscriptions": ("subscriptions_have_no_gap", Verdict.UNKNOWN, f"{_SKIPS}. Copy their tables again"),
}


@dataclass(frozen=True)
class Before:
    """Results of the modules cluster_info, restore_plan_info, recovery_window_info, received_wal and serving_info.

    A result is empty if its module could not run.
    """

    cluster: Result
    restore: Result
    window: Result
    received: Result
    serving: Result
    repository_host: str
    accept_loss: str
    #: By member, the result of received_wal with state=held, after the end of the WAL that the restore has.
    held: t.Sequence[Result] = ()


def promise(before: Before) -> dict[str, t.Any]:
    """Return the repositories that the members must leave out, and what the plan must announce.

    :raises RefusedError: the newest state is wanted, and it may lack acknowledged commits.
    """
    if before.restore["type"] == "default" and before.window and not before.restore["timeline"]:
        _demand_not_replaced(before)
    if before.restore["type"] == "default" and not before.accept_loss:
        _demand_newest(before)
    unusable = {one["repo"]: one["reason"] for one in before.window.get("unusable", [])}
    if before.restore["without_repository"]:
        unusable[1] = "repository 1 is lost with its region"
    notes = [*_of_content(before.serving), *_of_slots(before.cluster["members"]), *_of_absent(before.restore)]
    if before.repository_host == NEW:
        notes.append("the repository host is new, so commits that had not reached the object store cannot be restored")
    elif before.restore["type"] == "default" and not before.cluster["primary"]:
        notes.append("no primary answers, so its commits that reached no repository and no pg_receivewal are lost")
    if before.restore["type"] != "default" and before.serving.get("subscriptions"):
        notes.append(_SKIPS.format(", ".join(before.serving["subscriptions"])))
    notes += [
        f"{reason}; the members stop archiving to it until the playbook rejoin finds it healthy"
        for repo, reason in unusable.items()
        if (repo, before.repository_host) != (1, NEW)
    ]
    return {"left_out": sorted(unusable), "notes": notes}


def _demand_newest(before: Before) -> None:
    if before.repository_host == SILENT:
        raise RefusedError(
            "the repository host does not answer, and it may hold acknowledged commits that the object store lacks",
            next_step="repair the repository host, or accept the loss with -e resilience_accept_loss=<reason>",
            next_variables={"resilience_accept_loss": "the repository host does not answer"},
        )
    asked = [one for one in before.held if not one.get("skipped")]
    alone = None if before.cluster["primary"] else before.cluster.get("unconfirmed")
    if alone and not any(one["item"] == alone and one.get("timeline") for one in asked):
        raise RefusedError(
            f"a restore could lose commits: those on {alone} waited for no standby, and its WAL cannot be read",
            next_step=f"bring {alone} back, or accept the loss with -e resilience_accept_loss=<reason>",
            next_variables={"resilience_accept_loss": f"the WAL of {alone} is lost"},
        )
    if not before.window:
        return
    timeline = before.window["target"]["timeline"]
    is_held = before.cluster["primary"] or any((one.get("timeline") or 0) >= timeline for one in asked)
    if before.repository_host == NONE and not is_held:
        raise RefusedError(
            "a restore loses the commits that were not archived yet, because no member has their WAL any more",
            next_step="bring the last primary back, or accept the loss with -e resilience_accept_loss=<reason>",
            next_variables={"resilience_accept_loss": "the last primary is lost"},
        )
    if unread := {one["item"]: one.get("doubt") for one in asked if "commits" not in one or one.get("doubt")}:
        doubts = "".join(f". {name}: {doubt}" for name, doubt in unread.items() if doubt)
        raise RefusedError(
            f"a restore could lose commits: the WAL of {' and '.join(unread)} cannot be read{doubts}",
            next_step="repair the storage, or accept the loss with -e resilience_accept_loss=<reason>",
            next_variables={},
        )
    ahead = [one["item"] for one in asked if (one["timeline"] or 0, one["commits"] != 0) > (timeline, False)]
    if before.restore["timeline"]:
        # A person has chosen this timeline, and so given up all others.
        ahead = [one["item"] for one in asked if one["item"] in ahead and one["timeline"] == timeline]
    if ahead:
        raise RefusedError(
            f"a restore would lose commits: the WAL of {' and '.join(ahead)} is newer than that of the repositories"
            " and pg_receivewal",
            next_step="start PostgreSQL there if it is stopped, and promote a standby with the playbook failover; or"
            " accept the loss with -e resilience_accept_loss=<reason>",
            next_playbook="failover",
        )


def _demand_not_replaced(before: Before) -> None:
    """The restore follows the running primary, else the timeline that was archived last. Both may have been replaced.

    Without a primary, :func:`_demand_newest` compares the members.
    """
    timeline, foreign = before.window["target"]["timeline"], {one["repo"] for one in before.window["unusable"]}
    known = {one["name"]: one["timeline"] for one in before.cluster["members"] if before.cluster["primary"]}
    known |= {
        f"repository {one['repo']}": max([one["newest"] or 0, *one["aside"]])
        for one in before.window["timelines"]
        if one["repo"] not in foreign
    }
    if newer := {name: number for name, number in known.items() if (number or 0) > timeline}:
        holders = ", ".join(f"{name} has timeline {number}" for name, number in newer.items())
        raise RefusedError(
            f"a restore could lose commits: it would follow timeline {timeline}, but {holders}",
            next_step="set resilience_restore_timeline to the timeline on which clients committed last",
            next_variables={"resilience_restore_timeline": f"<{max(newer.values())} or {timeline}>"},
        )


def _of_slots(members: t.Sequence[Result]) -> t.Iterator[str]:
    """A backup has no slots. A consumer that creates its slot again gets no error."""
    if names := sorted({name for one in members for name in one.get("logical_slots") or {}}):
        yield f"these logical slots are lost, so their consumers need a new copy of the data: {', '.join(names)}"
    elif members and all(one["standing"] != "primary" for one in members):
        yield "no primary can list the logical slots; each of them is lost"


def _of_absent(restore: Result) -> t.Iterator[str]:
    for one in restore["given_up"]:
        yield f"{one['name']} is not restored: when its region is back, run the playbook rejoin"
    for name in restore["removed"]:
        yield (
            f"{name} is not in the inventory, so nothing proves that it is fenced: keep it off until the playbook site"
            " has removed it from the gateways"
        )


def _of_content(serving: Result) -> t.Iterator[str]:
    if "unlogged_all" not in serving:
        yield "no member can list the unlogged tables; each of them comes back empty"
    elif serving["unlogged_all"]:
        yield f"these unlogged tables come back empty: {', '.join(serving['unlogged_all'])}"
    if serving.get("unread"):
        yield f"these databases cannot be searched for unlogged tables: {', '.join(serving['unread'])}"


def kept(before: Before, recovery: Result, serving: Result) -> list[Check]:
    """Compare the promise with the restored member.

    :param recovery: the result of the module recovery_end.
    :param serving: the result of the module serving_info on the restored member.
    """
    harms = _HARMS if before.restore["type"] != "default" else {}
    found = [
        Check(name, verdict, said.format(", ".join(serving[fact])))
        for fact, (name, verdict, said) in harms.items()
        if serving.get(fact)
    ]
    return [_reached(before, recovery), *_content(before.serving, serving), *found]


def _reached(before: Before, recovery: Result) -> Check:
    """The archive's content was the first reading. PostgreSQL's history file is the second."""
    name, kind, target = "target_was_reached", before.restore["type"], before.restore["target"]
    if "ended_at" not in recovery:
        return Check(name, Verdict.FAILED, "no recovery took place")
    lsn, reason = recovery["ended_at"]["lsn"], recovery["ended_at"]["reason"]
    said = f"recovery ended at {lsn} on timeline {recovery['ended_at']['parent']}: {reason}"
    if kind == "default":
        last = before.window["target"]["last_record"]
        if last is None:
            return Check(name, Verdict.UNKNOWN, f"{said}; the last archived record could not be read")
        well, said = lsn_number(lsn) > lsn_number(last), f"{said}; the last archived record was at {last}"
    elif kind == "time":
        last = recovery["last_commit"]
        well = _stopped_at(reason) >= parse_time(target) >= (last or 0)
        said += f"; the last replayed commit is of {target_time(last)}" if last else ""
    else:
        well = re.fullmatch(_reason(kind, target), reason) is not None
    return Check(name, Verdict.PASSED if well else Verdict.FAILED, said)


def _stopped_at(reason: str) -> float:
    """The time of the first commit that recovery left out; 0 if it ended for another reason."""
    try:
        return parse_time(reason.removeprefix("before "))
    except InputError:
        return 0


def _reason(kind: str, target: str) -> str:
    """PostgreSQL's words for the end at such a target. Source: ``getRecoveryStopReason`` in PostgreSQL's code."""
    if kind == "xid":
        return f"(before|after) transaction {int(target) % 2**32}"
    named = f'at restore point "{re.escape(target)}"'
    return {"lsn": r"(before|after) LSN \S+", "immediate": "reached consistency", "name": named}[kind]


def _content(announced: Result, found: Result) -> t.Iterator[Check]:
    name = "unlogged_tables_were_announced"
    if "unlogged_all" not in found:
        yield Check(name, Verdict.UNKNOWN, f"the restored databases could not be read: {found.get('msg')}")
        return
    news = {
        key: [one for one in found[key] if one not in announced.get(key, [])]
        for key in ("unlogged_all", "unread", "lacks")
    }
    said = "; ".join(_of_content(found)) or "the databases have no unlogged tables"
    if news["unlogged_all"] or news["unread"]:
        yield Check(
            name, Verdict.UNKNOWN, f"{said}; the plan did not name {', '.join(news['unlogged_all'] + news['unread'])}"
        )
    else:
        yield Check(name, Verdict.PASSED, said)
    if news["lacks"]:
        yield Check("databases_can_be_used", Verdict.FAILED, f"{found['name']} lacks {', '.join(news['lacks'])}")

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Derive the state of the cluster from the state of each member: who is primary, and what is wrong. Pure."""

from __future__ import annotations

import enum
import math
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import quorum_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst

#: pgBackRest's command in archive_command. The path of pgBackRest does not matter.
ARCHIVE_PUSH = "archive-push"
#: A hazard quotes archive_command after these words. Evidence hides what follows them, because it may be a secret.
BEFORE_COMMAND = "but with "
#: Hazards that do not end by themselves, so a wait for a healthy cluster cannot succeed.
LASTING = frozenset({"setting_below_primary", "system_id_mismatch"})
#: Replay is behind if a reader blocks it and its last commit is older than this, or if this much WAL waits for it.
BLOCKED_SECONDS, UNREPLAYED_BYTES = 5.0, 256 * 2**20
#: The playbook that repairs a hazard, by the hazard's code. ``rejoin`` repairs all others.
REPAIRED_BY = {
    "two_primaries": "runbooks.split_brain.respond",
    "primary_replaced": "runbooks.split_brain.respond",
    "no_primary": "failover",
    "replay_paused": "runbooks.replay_paused.respond",
    # The hazard says what to do on the standby.
    "replay_behind": "status",
    "replay_blocked": "status",
    "archiver_failing": "runbooks.archiving_fails.respond",
    "archive_command_foreign": "runbooks.archiving_fails.respond",
    "setting_below_primary": "site",
    "standby_ahead": "detect",
    # A person switched the protection off, so a person decides when it returns. detect shows the statement for that.
    "commits_unprotected": "detect",
}


class Standing(str, enum.Enum):
    """The state of a member as seen from outside. Stable values: playbooks and dashboards depend on them."""

    PRIMARY = "primary"
    STANDBY = "standby"
    #: A primary that answers queries, but its storage takes no commit or is full.
    STALLED = "stalled"
    STARTING = "starting"
    REFUSED = "refused"
    UNSEEN = "unseen"


class Member(t.NamedTuple):
    """The state of one member at one moment. ``None``: unknown. LSNs are text as PostgreSQL writes them."""

    name: str
    region: str
    standing: Standing
    reason: str = ""
    #: PostgreSQL runs, but does not let the observer in. The member is unseen, and may be the primary.
    login_refused: bool = False
    reading_seconds: float | None = None
    ssh_answers: bool | None = None
    version: int | None = None
    system_id: str | None = None
    timeline: int | None = None
    #: Standby: the newest timeline that it has found in the archive, also one that it cannot follow.
    archived_timeline: int | None = None
    #: Primary: flushed. Standby: received.
    written_lsn: str | None = None
    #: The standby has not reached the end of its WAL since its start, so it may have more than ``written_lsn``.
    replays_own_wal: bool = False
    replayed_lsn: str | None = None
    replay_paused: bool | None = None
    replay_age_seconds: float | None = None
    #: ``reader`` or ``delay`` (recovery_min_apply_delay), if replay waits for one of them now.
    replay_waits_for: str | None = None
    #: The address from which a standby streams; None if it does not stream.
    receiving_from: str | None = None
    #: The standby streams, and its primary has sent a message in the last seconds.
    hears_primary: bool = False
    synchronous_standby_names: str = ""
    #: A recovery has let this member commit without its synchronous standbys.
    unconfirmed: bool = False
    settings: t.Mapping[str, str] = {}
    senders: t.Sequence[t.Mapping[str, t.Any]] = ()
    slots: t.Sequence[t.Mapping[str, t.Any]] = ()
    archiver: t.Mapping[str, t.Any] = {}
    #: Settings with which ALTER SYSTEM has switched off the protection of commits.
    weakened: t.Mapping[str, str] = {}
    #: By name, whether the slot is a valid copy of the primary's slot. None if wal_level allows no logical slots.
    logical_slots: t.Mapping[str, bool] | None = None

    @property
    def seen(self) -> bool:
        return self.standing in (Standing.PRIMARY, Standing.STANDBY)


@dataclass(frozen=True)
class Hazard:
    """A problem that makes a recovery slower, lossy or impossible, of ``member`` if it has one. ``code`` is stable."""

    code: str
    verdict: Verdict
    detail: str
    member: str = ""
    #: Replaces the playbook of :data:`REPAIRED_BY`.
    playbook: str = ""

    def as_dict(self) -> dict[str, str]:
        playbook = self.playbook or REPAIRED_BY.get(self.code, "rejoin")
        return {
            "code": self.code,
            "verdict": self.verdict.value,
            "detail": self.detail,
            "member": self.member,
            "playbook": playbook,
        }


def sole_primary(members: t.Sequence[Member]) -> Member | None:
    """The primary, if there is exactly one."""
    primaries = [member for member in members if member.standing is Standing.PRIMARY]
    return primaries[0] if len(primaries) == 1 else None


def hazards(members: t.Sequence[Member], receivers: t.Mapping[str, str] | None = None) -> list[Hazard]:
    """All problems of the cluster, failed ones first.

    :param receivers: each pg_receivewal beside the standbys: name by slot.
    """
    found = [*_of_cluster(members)]
    primary = sole_primary(members)
    if primary is not None and (replaced := _replaced(primary, members)):
        # Its missing standbys are a consequence, and their repair would give up the newest history.
        return [replaced, *found]
    if primary is not None:
        found += [*_of_primary(primary), *_of_receivers(primary, receivers or {})]
        for member in members:
            if member.standing is Standing.STANDBY:
                found += _of_standby(member, primary)
        found += _of_weakened(members)
    return sorted(found, key=lambda hazard: hazard.verdict is not Verdict.FAILED)


def verdict(
    members: t.Sequence[Member], tolerated: t.Collection[str] = (), receivers: t.Mapping[str, str] | None = None
) -> Verdict:
    """``passed`` only if every member was seen and nothing is wrong. Hazards with a ``tolerated`` code do not count."""
    return verdict_of(hazards(members, receivers), tolerated)


def verdict_of(hazards: t.Sequence[Hazard], tolerated: t.Collection[str] = ()) -> Verdict:
    """The verdict of known hazards. Hazards with a ``tolerated`` code do not count."""
    counted = [hazard for hazard in hazards if hazard.code not in tolerated]
    found = [Check(hazard.code, hazard.verdict, hazard.detail) for hazard in counted]
    return worst(found) if found else Verdict.PASSED


def lag_bytes(standby: Member, primary: Member) -> int | None:
    """Bytes of WAL that the primary has flushed and the standby has not received; None if one position is unknown."""
    if standby.written_lsn is None or primary.written_lsn is None:
        return None
    return max(0, lsn_number(primary.written_lsn) - lsn_number(standby.written_lsn))


def confirming(senders: t.Iterable[t.Mapping[str, t.Any]]) -> list[str]:
    """The names of the synchronous standbys that can confirm a commit now."""
    return [one["name"] for one in senders if one["sync_state"] in ("sync", "quorum") and one["state"] == "streaming"]


def unreplayed_bytes(standby: t.Mapping[str, t.Any]) -> int | None:
    """Bytes of WAL that a standby has received and not replayed. ``standby`` has the fields of :class:`Member`."""
    if standby.get("replayed_lsn") is None or standby["written_lsn"] is None:
        return None
    return max(0, lsn_number(standby["written_lsn"]) - lsn_number(standby["replayed_lsn"]))


def replay_behind(standby: t.Mapping[str, t.Any]) -> str | None:
    """Why a promotion would have to wait for replay; None if it would not."""
    waiting, cause = unreplayed_bytes(standby) or 0, standby.get("replay_waits_for")
    if cause == "delay":
        return f"recovery_min_apply_delay delays the replay of {waiting} bytes of WAL"
    if cause == "reader" and (standby["replay_age_seconds"] or math.inf) > BLOCKED_SECONDS:
        return f"a reader blocks the replay of {waiting} bytes of WAL (end the oldest transaction in pg_stat_activity)"
    return f"{waiting} bytes of WAL wait for replay" if waiting > UNREPLAYED_BYTES else None


def _of_cluster(members: t.Sequence[Member]) -> t.Iterator[Hazard]:
    primaries = [member.name for member in members if member.standing is Standing.PRIMARY]
    if len(primaries) > 1:
        yield Hazard("two_primaries", Verdict.FAILED, f"{' and '.join(primaries)} accept writes at the same time")
    elif not primaries:
        yield _no_primary(members)
    for member in members:
        if not member.seen:
            bad = Verdict.UNKNOWN if member.standing is Standing.UNSEEN else Verdict.FAILED
            yield Hazard(
                f"member_{member.standing.value}", bad, f"{member.name}: {member.reason or 'no answer'}", member.name
            )
    ids = {member.system_id: member.name for member in members if member.system_id is not None}
    if len(ids) > 1:
        names = ", ".join(sorted(ids.values()))
        yield Hazard("system_id_mismatch", Verdict.FAILED, f"these members belong to different clusters: {names}")


def _replaced(primary: Member, members: t.Sequence[Member]) -> Hazard | None:
    newer = [one for one in members if primary.timeline and (one.timeline or 0) > primary.timeline]
    if not newer:
        return None
    holders = ", ".join(f"{one.name} has timeline {one.timeline}" for one in newer)
    return Hazard(
        "primary_replaced", Verdict.FAILED,
        f"{primary.name} runs as primary on timeline {primary.timeline}, but {holders}: another member has replaced"
        f" {primary.name}, or was promoted by mistake", primary.name,
    )  # fmt: skip


def _no_primary(members: t.Sequence[Member]) -> Hazard:
    """A member that was not seen may still be primary."""
    unseen = [member for member in members if member.standing is Standing.UNSEEN]
    if unseen and any(member.login_refused or member.hears_primary for member in members):
        names = " or ".join(member.name for member in unseen)
        detail = f"the observer cannot log in to {names}, which may still be the primary"
        return Hazard("no_primary", Verdict.UNKNOWN, detail, playbook="detect")
    return Hazard("no_primary", Verdict.UNKNOWN if unseen else Verdict.FAILED, "no reachable member accepts writes")


def _of_primary(primary: Member) -> t.Iterator[Hazard]:
    # pg_basebackup opens two connections with the same name, and only one of them streams.
    names = [sender["name"] for sender in primary.senders if sender["state"] in ("streaming", "catchup")]
    for name in sorted({name for name in names if names.count(name) > 1}):
        yield Hazard("duplicate_name", Verdict.FAILED, f"two connections replicate under the name {name}")
    synchronous = confirming(primary.senders)
    if not quorum_rules.enough(primary.synchronous_standby_names, synchronous):
        lack = "too few synchronous standbys are" if synchronous else "no synchronous standby is"
        yield Hazard(
            "no_synchronous_standby", Verdict.FAILED,
            f"commits on {primary.name} are blocked: {lack} connected ({primary.synchronous_standby_names})",
            primary.name,
        )  # fmt: skip
    if primary.unconfirmed:
        yield Hazard(
            "commits_unconfirmed", Verdict.FAILED,
            f"commits are NOT PROTECTED: {primary.name} acknowledges them without a synchronous standby, because a"
            " recovery left none. The playbook rejoin ends this", primary.name,
        )  # fmt: skip
    for slot in primary.slots:
        if slot["wal_status"] == "lost":
            yield Hazard(
                "slot_lost", Verdict.FAILED, f"slot {slot['name']} on {primary.name} has lost its WAL", primary.name
            )
    if primary.archiver.get("failing"):
        detail = f"{primary.name} cannot archive {primary.archiver['last_failed']}"
        yield Hazard("archiver_failing", Verdict.FAILED, detail, primary.name)
    command = primary.archiver.get("command")
    if command is not None and ARCHIVE_PUSH not in command:
        detail = f"{primary.name} does not archive WAL with pgBackRest, {BEFORE_COMMAND}'{command}'"
        yield Hazard("archive_command_foreign", Verdict.FAILED, detail, primary.name)


def _of_weakened(members: t.Sequence[Member]) -> t.Iterator[Hazard]:
    """Standbys count, too: backups and pg_rewind copy postgresql.auto.conf, and a promotion keeps it."""
    for member in members:
        for name, value in sorted(member.weakened.items()):
            yield Hazard(
                "commits_unprotected", Verdict.FAILED,
                f"{member.name} can lose commits that it acknowledges as primary, because ALTER SYSTEM set {name} ="
                f" '{value}' (to undo it there: ALTER SYSTEM RESET {name}, then SELECT pg_reload_conf())", member.name,
            )  # fmt: skip


def _of_receivers(primary: Member, receivers: t.Mapping[str, str]) -> t.Iterator[Hazard]:
    active = {slot["name"] for slot in primary.slots if slot["active"]}
    for slot, name in sorted(receivers.items()):
        if slot not in active:
            yield Hazard("receiver_away", Verdict.FAILED, f"{name} does not receive WAL from {primary.name}")


def _is_ahead(standby: Member, primary: Member) -> bool:
    """Such a standby may report that it streams. Members are not read at one instant, so positions can mislead."""
    if any(one["name"] == standby.name and one.get("ahead") for one in primary.senders):
        return True
    idle = any(one["name"] == slot_name(standby.name) and not one["active"] for one in primary.slots)
    further = lsn_number(standby.written_lsn or "0/0") > lsn_number(primary.written_lsn or "0/0")
    return idle and further and standby.timeline == primary.timeline


def _of_standby(standby: Member, primary: Member) -> t.Iterator[Hazard]:
    if _is_ahead(standby, primary):
        yield Hazard(
            "standby_ahead", Verdict.FAILED,
            f"{standby.name} has more WAL than {primary.name}, which may run on an old copy of its disk", standby.name,
        )  # fmt: skip
    if standby.receiving_from is None:
        yield Hazard("standby_not_streaming", Verdict.FAILED, f"{standby.name} does not stream", standby.name)
    if standby.timeline is not None and primary.timeline is not None and standby.timeline != primary.timeline:
        yield Hazard(
            "timeline_mismatch", Verdict.FAILED,
            f"{standby.name} is on timeline {standby.timeline}, {primary.name} on {primary.timeline}", standby.name,
        )  # fmt: skip
    if standby.replay_paused:
        yield Hazard("replay_paused", Verdict.FAILED, f"replay is paused on {standby.name}", standby.name)
    elif behind := replay_behind(standby._asdict()):
        little = (unreplayed_bytes(standby._asdict()) or 0) <= UNREPLAYED_BYTES
        code = "replay_blocked" if standby.replay_waits_for == "reader" and little else "replay_behind"
        yield Hazard(code, Verdict.FAILED, f"{standby.name} cannot take over at once: {behind}", standby.name)
    for name, value in sorted(standby.settings.items()):
        if int(value) < int(primary.settings.get(name, value)):
            yield Hazard(
                "setting_below_primary", Verdict.FAILED,
                f"{name} is {value} on {standby.name} and {primary.settings[name]} on {primary.name}: replay will stop",
                standby.name,
            )  # fmt: skip

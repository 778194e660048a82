# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge whether the cluster can be recovered now, how long that takes, and what would be lost. Pure.

The inputs: client writes, the cluster as the observer sees it, the contents of the repositories, results of drills, the
last restore test, and the forecast for the next restore.

There are two kinds of checks. Needs of a recovery decide the verdict: a streaming standby, a backup, archived WAL, a
restore test that is not overdue. Proofs are drills and forecasts. A missing proof is unknown and is listed as unproven,
but a healthy cluster still passes. A failed proof fails the verdict.
"""

from __future__ import annotations

import statistics
import typing as t
from dataclasses import asdict, dataclass, replace
from datetime import datetime

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import verified_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import commit_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni_rules import REMOTE
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.serving_rules import Serving, listed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict, worst
from ansible_collections.fraiseql.resilience.plugins.module_utils.drill.plan_rules import OWN_HOSTS
from ansible_collections.fraiseql.resilience.plugins.module_utils.health import client_write_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.fast_failover_rules import AWAITS_REJOIN
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import place, serves

SCHEMA = "fraiseql.resilience/status/1"
#: Disasters that can be drilled, and what a recovery needs: a standby, a standby in another region, a backup, or a
#: backup in a second repository.
DISASTERS = {
    "planned_switchover": "standby",
    "primary_crash": "standby",
    "primary_host_lost": "standby",
    "data_loss": "backup",
    "members_lost": "backup",
    "region_lost": "region",
    "backup_corrupt": "second",
    "repository_lost": "second",
    "cross_region_restore": "second",
    "ransomware": "second",
}
#: These appear once they were drilled.
MORE_DISASTERS = {
    "primary_unresponsive": "standby",
    "standby_lost": "",
    "gateway_down": "",
    "store_unreachable": "",
    "spare_restore": "backup",
}
#: WAL that may be missing in a repository: the current segment and one that is being archived, 16 MB each.
ARCHIVE_BEHIND_BYTES = 2 * 16 * 2**20
#: WAL that a primary keeps by default, see postgresql_wal_keep_size_mb.
KEPT_BYTES = 256 * 2**20
#: Maximum age of a restore test in days. Restore tests run daily, so this allows six failures in a row.
VERIFICATION_DAYS = 7

#: Codes of the checks that fail if the archive has another timeline than the primary's as the newest.
OTHER_TIMELINE = {"timeline_foreign", "timeline_newer"}
#: Codes of the checks that fail if a repository is damaged.
DAMAGED = {"backup_missing", "page_checksums", "segment_twice"}
#: Code of all checks by :func:`cluster_checks`.
MEMBERS = "members"
NO_WATCHDOG = {
    "code": "no_watchdog",
    "detail": "no person is paged if the monitoring itself is lost. Set monitoring_watchdog_url to an outside service",
}

Facts = t.Mapping[str, t.Any]


@dataclass(frozen=True)
class Drill:
    """A drill on this cluster, from its evidence."""

    scenario: str
    verdict: str
    ended: datetime
    rto_seconds: float | None
    lost_transactions: int | None


@dataclass(frozen=True)
class Outlook:
    """The outlook for one disaster. Figures come from drills that passed: median and maximum time, maximum loss."""

    scenario: str
    verdict: Verdict
    reason: str
    expected_seconds: float | None = None
    longest_seconds: float | None = None
    expected_lost: int | None = None
    drills: int = 0
    measured_utc: str | None = None

    def as_dict(self) -> dict[str, t.Any]:
        return {**asdict(self), "verdict": self.verdict.value}


def judge(
    cluster: Facts | None,
    window: Facts | None,
    drills: t.Sequence[Drill],
    objectives: Facts,
    now: datetime,
    proof_days: float,
    forecast: Facts | None = None,
    verification_days: float = VERIFICATION_DAYS,
    writes: Facts | None = None,
    protection: str = "sync",
    serving: t.Sequence[Facts] = (),
) -> dict[str, t.Any]:
    """Return the complete status.

    :param cluster: result of cluster_info. None: the cluster could not be checked.
    :param window: result of recovery_window. None: the repositories could not be checked.
    :param proof_days: maximum age of a drill in days.
    :param forecast: result of recovery_forecast. None: the repository host could not be reached.
    :param verification_days: maximum age of the last restore test in days.
    :param writes: result of client_write. None: no observer could try a write.
    :param protection: the cluster's resilience_protection.
    :param serving: results of serving_info.
    """
    clients = client_write_rules.judge(writes, cluster)
    restored, awaited = verification_checks(window, forecast, now, verification_days)
    # Client writes come first. The other checks decide ``recoverable``.
    members = [replace(one, code=MEMBERS) for one in cluster_checks(cluster)]
    needed = [clients.check(), *members, *repository_checks(cluster, window), *restored]
    needed += [*left_out_checks(Serving(serving)), *rotation_checks(window, Serving(serving)), *etcd_checks(cluster)]
    needed += [*gateway_checks(Serving(serving)), *reach_checks(Serving(serving)), *region_checks(cluster)]
    outlooks = [
        outlook(name, cluster, window, [one for one in drills if one.scenario == name], objectives, now, proof_days)
        for name in [*disasters_of(cluster, window), *sorted(MORE_DISASTERS.keys() & {one.scenario for one in drills})]
    ]
    disasters = [Check(f"recovery_from_{one.scenario}", one.verdict, one.reason) for one in outlooks]
    proofs = [*serving_checks(cluster, Serving(serving)), *awaited, *forecast_checks(forecast), *disasters]
    unproven = [one for one in proofs if one.verdict is Verdict.UNKNOWN]
    decisive = [*needed, *(one for one in proofs if one not in unproven)]
    wrong = [one for one in decisive if one.verdict is not Verdict.PASSED]
    playbook, variables = advice(wrong, cluster, window, (forecast or {}).get("verified", []))
    return {
        "schema": SCHEMA,
        "utc": now.isoformat(timespec="seconds").replace("+00:00", "Z"),
        "verdict": worst(decisive).value,
        "recoverable": worst(decisive[1:]).value,
        "clients_can_write": clients._asdict(),
        "primary": (cluster or {}).get("primary"),
        "engine": (cluster or {}).get("engine"),
        "after_failover": failover_lines(cluster, protection),
        "fast_failover": fast_failover_lines(cluster),
        "commit_waits": commit_waits(cluster),
        "members": [member_line(one) for one in (cluster or {}).get("members", [])],
        "windows": current_windows(cluster, window),
        "checks": [check.as_dict() for check in [*needed, *proofs]],
        "unproven": [one.name for one in unproven],
        "next_playbook": playbook,
        "next_variables": variables,
        "disasters": [one.as_dict() for one in outlooks],
        "verifications": [verification_line(one, now) for one in (forecast or {}).get("verified", [])],
        "forecasts": forecast_lines(forecast),
        "forecast_errors": {name: one for name, one in (forecast or {}).get("errors", {}).items() if name != "tests"},
        "warnings": [
            *commit_warnings(cluster, protection),
            *region_warnings(cluster),
            *fence_warnings(cluster),
            *(forecast or {}).get("warnings_told", []),
        ],
        "objectives": dict(objectives),
    }


def joined(forecasts: t.Sequence[Facts]) -> Facts | None:
    """Return the forecast of the host that restored last, with the newest restore tests of all hosts."""
    tests = sorted((one for forecast in forecasts for one in forecast["verified"]), key=lambda one: one["utc"] or "")
    newest = {(one["repo"], one["level"]): one for one in tests}
    restores = [one for one in tests if one["level"] in verified_rules.RESTORING]
    last = next((one for one in forecasts if restores and restores[-1] in one["verified"]), next(iter(forecasts), None))
    order = sorted(newest, key=lambda key: (key[0], verified_rules.LEVELS.index(key[1])))
    return last and {**last, "verified": [newest[key] for key in order]}


def disasters_of(cluster: Facts | None, window: Facts | None) -> list[str]:
    """Return the disasters that this cluster can recover from by design.

    Without a second region, a lost region is left out. Without a second repository, so are a lost repository and a
    corrupt backup. A single member has no failover.
    """
    regions = {one["region"] for one in (cluster or {}).get("members", [])}
    left_out = {"region"} if len(regions) == 1 else set()
    if _is_single(cluster):
        left_out.add("standby")
    if window is not None and {place(one.get("repo", 0)) for one in window["checks"]} == {1}:
        left_out.add("second")
    return [name for name, need in DISASTERS.items() if need not in left_out]


def current_windows(cluster: Facts | None, window: Facts | None) -> list[Facts]:
    """Return the windows on the primary's timeline. If there are none, or no primary was seen, return all windows."""
    every = list((window or {}).get("windows", []))
    return [one for one in every if one["timeline"] == (cluster or {}).get("timeline")] or every


def failover_lines(cluster: Facts | None, protection: str) -> list[dict[str, str]]:
    """Return what commits would wait for after a failover, for each likely new primary."""
    found = [commit_rules.Outlook(*one).under(protection) for one in (cluster or {}).get("after_failover", {}).items()]
    return [{**one._asdict(), "detail": str(one)} for one in found]


def fast_failover_lines(cluster: Facts | None) -> list[str]:
    """Say for each observer whether it would fence a lost primary. Patroni fails over in any case."""
    lines = []
    for name, told in (cluster or {}).get("fencers", {}).items():
        obstacle = "resilience-fast-failover.service does not answer" if told is None else told["obstacle"]
        if obstacle:
            lines.append(f"{name} would not fence a lost primary, because {obstacle}")
        elif told["unheard"]:
            lines.append(f"{name} may not fence a lost primary, because {listed(told['unheard'])} gives no answer")
        else:
            lines.append(f"{name} fences a primary whose host is gone")
    return lines


def commit_waits(cluster: Facts | None) -> list[dict[str, t.Any]]:
    """The synchronous standbys outside of the primary's region, with the seconds that their last confirmation took."""
    members = {one["name"]: one for one in (cluster or {}).get("members", [])}
    primary = members.get((cluster or {}).get("primary"), {})
    return [
        {"member": one["name"], "region": members[one["name"]]["region"], "seconds": one.get("confirm_seconds")}
        for one in primary.get("senders", ())
        if one.get("sync_state") == "sync" and members.get(one["name"], primary)["region"] != primary["region"]
    ]


def region_checks(cluster: Facts | None) -> t.Iterator[Check]:
    if cluster and cluster.get("across_regions") and cluster["primary"]:
        name, far = "commits reach another region", [one["member"] for one in commit_waits(cluster)]
        if confirming := [one for one in far if one in cluster["patroni"]["heirs"]]:
            yield Check(name, Verdict.PASSED, f"commits wait for {listed(confirming)}")
        else:
            said = "no synchronous standby is in another region, so the loss of this region would lose commits"
            yield Check(name, Verdict.FAILED, said, MEMBERS)


def fence_warnings(cluster: Facts | None) -> t.Iterator[dict[str, str]]:
    """Patroni may have rejoined a fenced member by itself, and then nothing else asks for the playbook."""
    if any(told and told["obstacle"].endswith(AWAITS_REJOIN) for told in (cluster or {}).get("fencers", {}).values()):
        detail = "The fast failover has fenced a host, and fences no other one until you run the playbook rejoin"
        yield {"code": "fast_failover_acted", "detail": detail}


def region_warnings(cluster: Facts | None) -> t.Iterator[dict[str, str]]:
    """A switchover into another region may have stopped after it had admitted its candidate."""
    regions = {one["name"]: one["region"] for one in (cluster or {}).get("members", [])}
    for name, one in ((cluster or {}).get("patroni") or {}).get("members", {}).items():
        if one["tags"].get(REMOTE) == "admitted" and regions.get(name) != regions.get((cluster or {})["primary"]):
            detail = f"Patroni may promote {name} although it is in another region. The playbook rejoin ends that"
            yield {"code": "reserve_admitted", "detail": detail}


def commit_warnings(cluster: Facts | None, protection: str) -> t.Iterator[dict[str, str]]:
    """Report a primary that is alone in its region. That is no hazard, because no playbook could repair it there."""
    for one in [] if _is_single(cluster) else (cluster or {}).get("members", []):
        if one["standing"] == "primary" and protection != "async" and one.get("synchronous_standby_names") == "":
            detail = f"commits on {one['name']} wait for no standby, so a failover would lose the last of them"
            yield {"code": "commits_asynchronous", "detail": detail}


def _is_single(cluster: Facts | None) -> bool:
    """The observer lists each member of the inventory, also one that does not answer."""
    return len((cluster or {}).get("members", [])) == 1


def member_line(member: Facts) -> dict[str, t.Any]:
    """Return the fields of a member that the status shows."""
    shown = ("name", "region", "standing", "reason", "timeline", "lag_bytes", "replay_age_seconds", "reading_seconds")
    return {name: member.get(name) for name in (*shown, "unreplayed_bytes")}


def serving_checks(cluster: Facts | None, serving: Serving) -> t.Iterator[Check]:
    """Report each standby that lacks what its databases use, or that could not be checked."""
    primary = (cluster or {}).get("primary")

    def check(name: str, verdict: Verdict, reason: str) -> Check:
        return Check(f"{name} can serve as primary", verdict, reason, "cannot_serve")

    for name, reason in serving.failed.items():
        if name not in serving.out_of_reach:
            yield check(name, Verdict.UNKNOWN, f"{name} was not checked: {reason}")
    for name, found in serving.read.items():
        if lacks := serving.lacks(name, primary):
            said = f"{name} lacks {lacks}, so statements would fail after its promotion. Install what it lacks"
            yield check(name, Verdict.FAILED, said)
        elif found["unread"]:
            said = f"resilience_reader cannot read these databases on {name}: {listed(found['unread'])}"
            yield check(name, Verdict.UNKNOWN, f"{said}. The playbook site admits this role")


def gateway_checks(serving: Serving) -> t.Iterator[Check]:
    """Report each member that gateways would not use. It streams and confirms commits, so nothing else shows it."""
    for name in serving.read:
        if said := serving.without_agent(name):
            yield Check(f"the health agent of {name} answers", Verdict.FAILED, said, "agent")
    for name in serving.fenced:
        yield Check(f"{name} is not fenced", Verdict.FAILED, serving.still_fenced(name), "fenced")


def reach_checks(serving: Serving) -> t.Iterator[Check]:
    """Report each member that the observer sees, but that Ansible cannot use."""
    for name in serving.out_of_reach:
        said = f"Ansible cannot work on {name}, so no playbook could promote or fence it: {serving.failed[name]}"
        yield Check(f"Ansible works on {name}", Verdict.UNKNOWN, said, "cannot_serve")


def left_out_checks(serving: Serving) -> t.Iterator[Check]:
    """Report each repository that a member leaves out. A standby would do so after its promotion."""
    for name, found in serving.read.items():
        for repo in found.get("left_out_repositories", []):
            said = f"{name} leaves out repository {repo} since a recovery, until it can reach it during a rejoin"
            yield Check(f"{name} archives to repository {repo}", Verdict.FAILED, said, "left_out", repo)


def rotation_checks(window: Facts | None, serving: Serving) -> t.Iterator[Check]:
    """Report a key rotation that still runs, or that was interrupted."""
    hosts = {"the repository host": window or {}, **serving.read}
    if both := [name for name, found in hosts.items() if found.get("has_two_keys")]:
        said = f"a key rotation has not ended: two keys are in use on {listed(both)}. If it still runs, wait for it"
        yield Check("the key rotation has ended", Verdict.FAILED, said, "two_keys")


def etcd_checks(cluster: Facts | None) -> t.Iterator[Check]:
    """Report each etcd host that is missing. The others may still have a quorum, so nothing else shows it."""
    problems = (cluster or {}).get("etcd_problems", {})
    if problems is None:
        yield Check("etcd is healthy", Verdict.UNKNOWN, "the observer does not know which hosts run etcd", "etcd")
    for name, problem in (problems or {}).items():
        said = f"etcd on {name} is not healthy ({problem}). Without a majority of etcd, Patroni cannot fail over"
        yield Check(f"etcd on {name} is healthy", Verdict.FAILED, said, "etcd")


def cluster_checks(cluster: Facts | None) -> list[Check]:
    if cluster is None:
        return [Check("cluster", Verdict.UNKNOWN, "the observer could not check the cluster")]
    hazards = [Check(f"cluster_{one['code']}", Verdict(one["verdict"]), one["detail"]) for one in cluster["hazards"]]
    if hazards or cluster["verdict"] != "passed":
        return hazards or [Check("cluster", Verdict(cluster["verdict"]), "the observer could not check every member")]
    others = [one["name"] for one in cluster["members"] if one["name"] != cluster["primary"]]
    streams = ", ".join(others) or "no standby"
    said = f"{cluster['primary']} is primary on timeline {cluster['timeline']}, {streams} streams"
    return [Check("cluster", Verdict.PASSED, said)]


def repository_checks(cluster: Facts | None, window: Facts | None) -> list[Check]:
    if window is None:
        return [Check("repositories", Verdict.UNKNOWN, "the host of repository 1 did not answer")]
    found = [Check.of({**one, "reason": one["reason"] or "no problem"}) for one in window["checks"]]
    # No WAL goes to the repositories of an earlier key any more.
    written = sorted({one["repo"] for one in window["windows"] if serves(one["repo"])})
    return [*found, *newer_timelines(cluster, window), *(archive_check(repo, cluster, window) for repo in written)]


def newer_timelines(cluster: Facts | None, window: Facts) -> t.Iterator[Check]:
    """Report archived WAL of a newer timeline than the primary's, for example of a second primary."""
    own = (cluster or {}).get("timeline")
    for one in window.get("timelines", []):
        newer = [number for number in (one["newest"], *one["aside"]) if own and number and number > own]
        if newer:
            said = f"repository {one['repo']} has WAL of timeline {max(newer)}, but the primary is on timeline {own}"
            name = f"repository {one['repo']}: no timeline is newer"
            said += ". A member that starts while no primary answers would follow it"
            yield Check(name, Verdict.FAILED, said, "timeline_newer", one["repo"])


def archive_check(repo: int, cluster: Facts | None, window: Facts) -> Check:
    """Compare the archive with the primary's WAL position, not with the time: an idle cluster archives nothing."""
    name = f"repository {repo}: archiving keeps up"
    primary = next((one for one in (cluster or {}).get("members", []) if one["standing"] == "primary"), None)
    if primary is None or primary["written_lsn"] is None:
        return Check(name, Verdict.UNKNOWN, "no primary answers, so its WAL position is unknown")
    ends = [
        lsn_number(one["to_lsn"])
        for one in window["windows"]
        if one["repo"] == repo and one["timeline"] == primary["timeline"]
    ]
    if not ends:
        return Check(
            name,
            Verdict.FAILED,
            f"repository {repo} has no recovery window on the primary's timeline {primary['timeline']}",
        )
    behind = max(0, lsn_number(primary["written_lsn"]) - max(ends))
    verdict = Verdict.PASSED if behind <= ARCHIVE_BEHIND_BYTES else Verdict.FAILED
    said = f"repository {repo} lacks the last {behind} bytes of WAL; the limit is {ARCHIVE_BEHIND_BYTES}"
    return Check(name, verdict, said)


def verification_checks(
    window: Facts | None, forecast: Facts | None, now: datetime, verification_days: float
) -> tuple[list[Check], list[Check]]:
    """Judge the restore tests of each repository. Returns the due ones first, then those that are not due yet."""
    if forecast is None:
        return [Check("verifications", Verdict.UNKNOWN, "the repository host did not answer")], []
    told = forecast["verified"]
    asked = [one["repo"] for one in (window or {}).get("timelines", [])]
    repos = sorted({*asked, *(one["repo"] for one in told)}) or [1]
    due: list[Check] = []
    awaited: list[Check] = []
    for repo, check in zip(repos, verified_rules.judge(told, repos, now.timestamp(), verification_days), strict=True):
        age = first_backup_days(repo, window, now)
        if check.verdict is Verdict.UNKNOWN and age is not None and age <= verification_days:
            left = (
                f"no restore test yet, due within {verification_days - age:.1f} days (the playbook verify runs one now)"
            )
            awaited.append(replace(check, reason=left))
        else:
            due.append(check)
    return due, awaited


def first_backup_days(repo: int, window: Facts | None, now: datetime) -> float | None:
    """Return the age in days of the repository's oldest backup. None: it has no backup."""
    ended = [
        one["from_time"] for one in (window or {}).get("windows", []) if one["repo"] == repo and one.get("from_time")
    ]
    return max(((now - datetime.fromisoformat(one)).total_seconds() / 86400 for one in ended), default=None)


def forecast_checks(forecast: Facts | None) -> list[Check]:
    """Return the forecast's checks: does the next restore meet the objective?"""
    return [Check.of(one) for one in (forecast or {}).get("checks", [])]


def advice(
    wrong: t.Sequence[Check], cluster: Facts | None, window: Facts | None, verified: t.Sequence[Facts]
) -> tuple[str | None, Facts]:
    """Return the playbook to run next, and its variables. None: all checks have passed."""
    if not wrong:
        return None, {}
    names, codes = {one.name for one in wrong}, {one.code for one in wrong}
    if window is not None and not window["windows"] and "unreadable" not in codes:
        return "backup", {}
    # A fault of the members comes before a fault of the repositories.
    can_refill = MEMBERS not in codes and (
        _repository_is_back(wrong, window) or ("wal_gap" in codes and _gap_is_recent(cluster, window))
    )
    can_unfence = "fenced" in codes and (cluster or {}).get("primary") and "cluster_primary_replaced" not in names
    if can_unfence or ((can_refill or "cluster_commits_unconfirmed" in names) and "clients_can_write" not in names):
        return "rejoin", {}
    if cluster and window and (completion := _completion(wrong, cluster, window)):
        return completion
    if (cluster or {}).get("engine") == "manual" and codes <= OTHER_TIMELINE:
        return "runbooks.split_brain.respond", {}
    if "etcd" in codes and codes <= {"etcd", "cannot_serve", "restore_test"} and not (cluster or {}).get("etcd_lost"):
        return "site", {}
    if codes == {"cannot_serve"}:
        return "status", {}
    return ("verify", _due(wrong[0].repo, verified)) if codes == {"restore_test"} else ("detect", {})


def _due(repo: int | None, verified: t.Sequence[Facts]) -> Facts:
    """The variables of the playbook verify. Only a test of the same repository and level replaces a failed one."""
    failed = [one["level"] for one in verified if one["repo"] == repo and one["verdict"] == Verdict.FAILED.value]
    return {"resilience_verify_repo": repo} | ({"resilience_verify_level": failed[0]} if failed else {})


def _completion(wrong: t.Sequence[Check], cluster: Facts, window: Facts) -> tuple[str, Facts] | None:
    """What adds a missing part to the repositories. Faults of members and of repositories come first."""
    codes = {one.code for one in wrong}
    serving = {one.code for one in wrong if one.repo and serves(one.repo)}
    faults = {one.name for one in wrong if one.code == MEMBERS or one.name == "clients_can_write"}
    if "unreadable" in serving:
        return None
    # Once the repository host has the new key, it refuses the WAL of members that have both.
    if "two_keys" in codes and faults <= {"cluster_archiver_failing"}:
        return "rotate_repository_key", {}
    if faults or serving & DAMAGED or codes & OTHER_TIMELINE:
        return None
    if "history_missing" in serving:
        return "rejoin", {}
    restorable = {one["repo"] for one in window["windows"] if one["timeline"] == cluster["timeline"]}
    archiving = {one["repo"] for one in window.get("timelines", []) if one["newest"] == cluster["timeline"]}
    repo = min(filter(serves, archiving - restorable), default=None)
    return ("backup", {"resilience_backup_type": "full", "resilience_backup_repo": repo}) if repo else None


def _repository_is_back(wrong: t.Sequence[Check], window: Facts | None) -> bool:
    """Whether a repository answers that a member leaves out."""
    answering = {one["repo"] for one in (window or {}).get("windows", [])}
    return any(one.code == "left_out" and one.repo in answering for one in wrong)


def _gap_is_recent(cluster: Facts | None, window: Facts | None) -> bool:
    """Whether the primary should still have the missing WAL of an earlier timeline."""
    written = [one["written_lsn"] for one in (cluster or {}).get("members", []) if one["standing"] == "primary"]
    if not written or not written[0]:
        return False
    torn = [one for one in current_windows(cluster, window) if one.get("ends_in_gap") and one["first_missing"]]
    gaps = [one["to_lsn"] for one in torn if int(one["first_missing"][:8], 16) < one["timeline"]]
    return any(0 < lsn_number(written[0]) - lsn_number(gap) < KEPT_BYTES for gap in gaps)


def verification_line(one: Facts, now: datetime) -> dict[str, t.Any]:
    age = verified_rules.age_days(dict(one), now.timestamp())
    return {**one, "age_days": None if age is None else round(age, 2)}


def forecast_lines(forecast: Facts | None) -> list[dict[str, t.Any]]:
    """Return each forecast, with the seconds that the newest restore test needed for the same work."""
    if forecast is None:
        return []
    return [{**one, "measured_seconds": measured(one, forecast["verified"])} for one in forecast["recoveries"]]


def measured(one: Facts, told: t.Sequence[Facts]) -> float | None:
    """Return the seconds of the newest restore test that matches a forecast. None: no test matches."""
    own = [line for line in told if line["repo"] == one["repo"] and line["level"] in verified_rules.RESTORING]
    if one["kind"] == "verification_standard":
        return next((line["total_seconds"] for line in own if line["level"] == "standard"), None)
    parts = [(line["restore_seconds"], line["replay_seconds"]) for line in own if line["verdict"] == "passed"]
    if one["kind"] == "delta_restore" or not parts or None in parts[0]:
        return None
    return round(sum(parts[0]), 3)


def outlook(
    scenario: str,
    cluster: Facts | None,
    window: Facts | None,
    drills: t.Sequence[Drill],
    objectives: Facts,
    now: datetime,
    proof_days: float,
) -> Outlook:
    """Judge one disaster by its drills and by the cluster's current state."""
    passed = [one for one in drills if one.verdict == "passed" and one.rto_seconds is not None]
    missing = what_is_missing({**DISASTERS, **MORE_DISASTERS}[scenario], cluster, window)
    if not passed:
        ran = f"none of {len(drills)} drills passed" if drills else "never drilled"
        said = f"{ran} on this cluster" + ("" if drills or scenario in OWN_HOSTS else ". This drill needs a lab")
        return Outlook(scenario, Verdict.FAILED if missing else Verdict.UNKNOWN, missing or said)
    last = max(passed, key=lambda one: one.ended)
    seconds = [t.cast(float, one.rto_seconds) for one in passed]
    measured = Outlook(
        scenario,
        Verdict.PASSED,
        "",
        expected_seconds=round(statistics.median(seconds), 3),
        longest_seconds=max(seconds),
        expected_lost=max(one.lost_transactions or 0 for one in passed),
        drills=len(passed),
        measured_utc=last.ended.isoformat(timespec="seconds").replace("+00:00", "Z"),
    )
    verdict, reason = _weighed(measured, missing, objectives, (now - last.ended).total_seconds() / 86400, proof_days)
    return Outlook(**{**asdict(measured), "verdict": verdict, "reason": reason})


def _weighed(
    measured: Outlook, missing: str, objectives: Facts, age_days: float, proof_days: float
) -> tuple[Verdict, str]:
    longest, rto = t.cast(float, measured.longest_seconds), float(objectives["rto_seconds"])
    if missing:
        return Verdict.FAILED, missing
    if age_days > proof_days:
        return Verdict.UNKNOWN, f"the last passed drill is {age_days:.0f} days old; the limit is {proof_days:g} days"
    if longest > rto:
        said = f"the longest of {measured.drills} drills took {longest:.1f} s, but the objective is {rto:g} s"
        return Verdict.FAILED, said
    said = f"{measured.drills} drills passed; the longest took {longest:.1f} s, and the objective is {rto:g} s"
    return Verdict.PASSED, said


def what_is_missing(need: str, cluster: Facts | None, window: Facts | None) -> str:
    """Return why a recovery cannot start now. Empty: no obstacle is known."""
    if need in ("standby", "region") and cluster is not None:
        primary = next((one for one in cluster["members"] if one["standing"] == "primary"), None)
        near = primary["region"] if need == "region" and primary is not None else None
        streaming = [
            one
            for one in cluster["members"]
            if one["standing"] == "standby" and one["receiving_from"] and one["region"] != near
        ]
        if not streaming and primary is None and any(one["standing"] == "standby" for one in cluster["members"]):
            return "no primary sends WAL to the standbys. The playbook detect says whether to fail over"
        where = f" outside region {near}" if near is not None else ""
        return "" if streaming else f"no standby streams{where}, so no member can be promoted"
    if need == "backup" and window is not None:
        return "" if window["windows"] else "no repository has a backup that can be restored"
    if need == "second" and window is not None:
        second = any(one["repo"] % 10 == 2 for one in window["windows"])
        return "" if second else "no second repository has a backup that can be restored"
    return ""

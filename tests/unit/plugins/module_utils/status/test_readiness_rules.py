# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a cluster can be recovered now. Missing, failed, outdated or unknown results prevent a yes."""

from __future__ import annotations

import typing as t
from dataclasses import replace
from datetime import datetime, timedelta, timezone

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check
from ansible_collections.fraiseql.resilience.plugins.module_utils.status import readiness_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.status.readiness_rules import Drill

NOW = datetime(2026, 11, 23, 12, 0, tzinfo=timezone.utc)
OBJECTIVES = {"rto_seconds": 3600, "rpo_seconds": 300}


def member(name: str, standing: str, **more: t.Any) -> dict[str, t.Any]:
    seen = {"name": name, "region": "a", "standing": standing, "timeline": 3, "written_lsn": "0/13000148"}
    return {**seen, "receiving_from": None, "reason": "", **more}


PRIMARY = member("pg-a1", "primary")
STANDBY = member("pg-a2", "standby", receiving_from="198.18.1.11")
REMOTE = member("pg-b1", "standby", region="b", receiving_from="198.18.1.11")
CLUSTER = {
    "primary": "pg-a1", "timeline": 3, "members": [PRIMARY, STANDBY, REMOTE], "hazards": [], "verdict": "passed",
}  # fmt: skip
GAP = {"name": "repository 1: WAL has no gap", "verdict": "failed", "code": "wal_gap", "repo": 1}
WINDOW = {
    "checks": [{**GAP, "name": f"WAL of {repo}", "repo": repo, "verdict": "passed", "reason": ""} for repo in (1, 2)],
    "windows": [
        {"repo": 1, "timeline": 3, "to_lsn": "0/13000000"},
        {"repo": 1, "timeline": 2, "to_lsn": "0/9000000"},
        {"repo": 2, "timeline": 3, "to_lsn": "0/13000000"},
    ],
}
RESTORED = {
    "repo": 1, "level": "standard", "utc": "2026-11-23T03:00:00Z", "label": "F1", "verdict": "passed", "reason": "",
    "restore_seconds": 20.0, "replay_seconds": 5.5, "total_seconds": 60.0,
}  # fmt: skip
FORECAST = {
    "verified": [RESTORED],
    "checks": [{"name": "forecast_restore_newest", "verdict": "passed", "reason": "26 s of at most 3600 s"}],
    "recoveries": [
        {"kind": "restore_newest", "repo": 1, "seconds": 26.0, "low": 20.0, "high": 31.0, "basis": 5, "reason": ""},
        {"kind": "delta_restore", "repo": 1, "seconds": None, "low": None, "high": None, "basis": 0, "reason": "none"},
        {
            "kind": "verification_standard",
            "repo": 1,
            "seconds": 61.0,
            "low": 55.0,
            "high": 70.0,
            "basis": 5,
            "reason": "",
        },
    ],
    "errors": {"n": 4, "median_percent": 7.5, "max_percent": 19.0, "within_interval": 4, "tests": [{}]},
    "warnings_told": [{"code": "growth", "detail": "it grows"}],
}
WRITES = {"gateways": [{"name": "gw-a", "fault": "", "reason": "", "seconds": 0.04}], "roles": [], "pools": []}
DRILLS = [Drill(name, "passed", NOW - timedelta(days=1), 6.5, 0) for name in readiness_rules.DISASTERS]


def judged(**other: t.Any) -> dict[str, t.Any]:
    given = {"cluster": CLUSTER, "window": WINDOW, "drills": DRILLS, "forecast": FORECAST, "writes": WRITES, **other}
    return readiness_rules.judge(**given, objectives=OBJECTIVES, now=NOW, proof_days=30)


def wrong(status: dict[str, t.Any]) -> dict[str, tuple[str, str]]:
    return {one["name"]: (one["verdict"], one["reason"]) for one in status["checks"] if one["verdict"] != "passed"}


def test_a_healthy_cluster_with_all_drills_can_be_recovered() -> None:
    status = judged()
    assert (status["verdict"], wrong(status)) == ("passed", {})
    assert [one["expected_seconds"] for one in status["disasters"]] == [6.5] * len(readiness_rules.DISASTERS)


def test_a_check_without_a_result_is_unknown() -> None:
    status = judged(cluster=None, window=None, forecast=None, writes=None)
    assert status["verdict"] == "unknown"
    assert set(wrong(status)) == {"clients_can_write", "cluster", "repositories", "verifications"}
    assert set(wrong(judged(window=None))) == {"repositories"}


def test_a_hazard_is_reported_as_observed() -> None:
    hazard = {"code": "standby_not_streaming", "verdict": "failed", "detail": "pg-b1 does not stream"}
    status = judged(cluster={**CLUSTER, "hazards": [hazard], "verdict": "failed"})
    assert wrong(status) == {"cluster_standby_not_streaming": ("failed", "pg-b1 does not stream")}


def test_without_a_standby_no_failover_is_possible() -> None:
    away = [{**one, "receiving_from": None} for one in (STANDBY, REMOTE)]
    failed = wrong(judged(cluster={**CLUSTER, "members": [PRIMARY, *away]}))
    expected = {"planned_switchover", "primary_crash", "primary_host_lost", "region_lost"}
    assert set(failed) == {f"recovery_from_{disaster}" for disaster in expected}
    assert failed["recovery_from_primary_host_lost"] == ("failed", "no standby streams, so no member can be promoted")


def test_a_lost_primary_is_no_reason_against_a_failover() -> None:
    left = [{**PRIMARY, "standing": "refused"}, {**STANDBY, "receiving_from": None}]
    _verdict, reason = wrong(judged(cluster={**CLUSTER, "primary": None, "members": left}))[
        "recovery_from_primary_crash"
    ]
    assert "no member can be promoted" not in reason


def test_without_a_standby_in_another_region_the_loss_of_a_region_is_not_survivable() -> None:
    failed = wrong(judged(cluster={**CLUSTER, "members": [PRIMARY, STANDBY, {**REMOTE, "receiving_from": None}]}))
    assert failed == {
        "recovery_from_region_lost": ("failed", "no standby streams outside region a, so no member can be promoted")
    }


def test_a_cluster_with_one_region_needs_no_proof_for_its_loss() -> None:
    status = judged(cluster={**CLUSTER, "members": [PRIMARY, STANDBY]})
    assert status["verdict"] == "passed"
    assert "region_lost" not in [one["scenario"] for one in status["disasters"]]


def test_recovery_windows_of_abandoned_timelines_are_not_shown() -> None:
    assert [(one["repo"], one["timeline"]) for one in judged()["windows"]] == [(1, 3), (2, 3)]
    assert [(one["repo"], one["timeline"]) for one in judged(cluster=None)["windows"]] == [(1, 3), (1, 2), (2, 3)]


@pytest.mark.parametrize(("newest", "aside", "found"), [(3, [2], False), (3, [2, 4], True), (4, [], True)])
def test_a_newer_timeline_than_the_primarys_is_reported(newest: int, aside: list[int], found: bool) -> None:
    """Every member streams, but after a restart it would follow the timeline of a second primary."""
    window = {**WINDOW, "timelines": [{"repo": 1, "newest": newest, "aside": aside}]}
    status = judged(cluster={**CLUSTER, "engine": "manual"}, window=window)
    assert set(wrong(status)) == ({"repository 1: no timeline is newer"} if found else set())
    assert status["next_playbook"] == ("runbooks.split_brain.respond" if found else None)


def test_missing_wal_in_a_repository_is_reported() -> None:
    gap = {**GAP, "reason": "0000000C is missing"}
    assert wrong(judged(window={**WINDOW, "checks": [gap, WINDOW["checks"][1]]})) == {
        gap["name"]: ("failed", "0000000C is missing")
    }


@pytest.mark.parametrize(("lsn", "verdict"), [("0/15000000", None), ("0/15000001", "failed")])
def test_an_archive_may_be_two_segments_behind(lsn: str, verdict: str | None) -> None:
    status = judged(cluster={**CLUSTER, "members": [{**PRIMARY, "written_lsn": lsn}, STANDBY]})
    assert wrong(status).get("repository 1: archiving keeps up", (None,))[0] == verdict


def test_a_repository_without_the_primarys_timeline_is_outdated() -> None:
    status = judged(cluster={**CLUSTER, "members": [{**PRIMARY, "timeline": 4}, STANDBY]})
    assert wrong(status)["repository 1: archiving keeps up"][0] == "failed"


def test_without_a_primary_the_archive_cannot_be_compared() -> None:
    status = judged(cluster={**CLUSTER, "members": [STANDBY]})
    assert wrong(status)["repository 1: archiving keeps up"][0] == "unknown"


def test_an_empty_repository_fails() -> None:
    failed = wrong(judged(window={**WINDOW, "windows": []}))
    assert failed["recovery_from_members_lost"] == ("failed", "no repository has a backup that can be restored")


def test_without_a_second_repository_the_loss_of_the_first_fails() -> None:
    failed = wrong(judged(window={**WINDOW, "windows": WINDOW["windows"][:2]}))
    lost = ("failed", "no second repository has a backup that can be restored")
    assert failed == {
        f"recovery_from_{name}": lost
        for name in ("backup_corrupt", "repository_lost", "cross_region_restore", "ransomware")
    }


def test_a_cluster_with_one_repository_needs_no_proof_for_its_loss() -> None:
    status = judged(window={**WINDOW, "checks": WINDOW["checks"][:1], "windows": WINDOW["windows"][:2]})
    assert status["verdict"] == "passed"
    assert "repository_lost" not in [one["scenario"] for one in status["disasters"]]


def test_a_scenario_without_a_drill_is_unproven_but_no_failure() -> None:
    status = judged(drills=[one for one in DRILLS if one.scenario != "data_loss"])
    said = "never drilled on this cluster. This drill needs a lab"
    assert wrong(status) == {"recovery_from_data_loss": ("unknown", said)}
    assert (status["verdict"], status["unproven"]) == ("passed", ["recovery_from_data_loss"])


def test_failed_drills_prove_nothing() -> None:
    drills = [replace(one, verdict="unknown") if one.scenario == "data_loss" else one for one in DRILLS]
    assert wrong(judged(drills=drills))["recovery_from_data_loss"] == (
        "unknown",
        "none of 1 drills passed on this cluster",
    )


def test_an_old_drill_proves_nothing() -> None:
    old = [replace(one, ended=NOW - timedelta(days=31)) for one in DRILLS]
    assert wrong(judged(drills=old))["recovery_from_data_loss"][0] == "unknown"


def test_the_longest_drill_must_meet_the_objective_and_the_median_is_shown() -> None:
    more = [replace(DRILLS[2], rto_seconds=seconds, ended=NOW) for seconds in (5.0, 4000.0)]
    status = judged(drills=[*DRILLS, *more])
    one = next(one for one in status["disasters"] if one["scenario"] == "primary_host_lost")
    assert (one["expected_seconds"], one["longest_seconds"], one["drills"]) == (6.5, 4000.0, 3)
    assert one["verdict"] == "failed"


def test_a_backup_without_a_restore_test_is_unknown() -> None:
    status = judged(forecast={**FORECAST, "verified": []})
    assert wrong(status) == {
        "repository 1: a backup was restored": ("unknown", "no backup has been restored for a test yet")
    }
    two = {**WINDOW, "timelines": [{"repo": repo, "newest": 3, "aside": []} for repo in (1, 2)]}
    assert set(wrong(judged(window=two))) == {"repository 2: a backup was restored"}


@pytest.mark.parametrize(("days", "verdict", "next_playbook"), [(0.1, "passed", None), (7.1, "unknown", "verify")])
def test_a_new_cluster_has_a_week_for_the_first_restore_test(
    days: float, verdict: str, next_playbook: str | None
) -> None:
    begin = (NOW - timedelta(days=days)).isoformat(sep=" ")
    windows = [{**one, "from_time": begin} for one in WINDOW["windows"]]
    status = judged(window={**WINDOW, "windows": windows}, forecast={**FORECAST, "verified": []})
    assert set(wrong(status)) == {"repository 1: a backup was restored"}
    assert (status["verdict"], status["next_playbook"]) == (verdict, next_playbook)


def test_a_new_cluster_passes_and_lists_what_is_unproven() -> None:
    windows = [{**one, "from_time": NOW.isoformat(sep=" ")} for one in WINDOW["windows"]]
    early = {"name": "forecast_restore_newest", "verdict": "unknown", "reason": "no forecast yet, 0 of 3 measured"}
    fresh = {**FORECAST, "verified": [], "checks": [early]}
    status = judged(window={**WINDOW, "windows": windows}, forecast=fresh, drills=[])
    assert status["verdict"] == "passed"
    assert set(status["unproven"]) == set(wrong(status)) >= {"forecast_restore_newest", "recovery_from_data_loss"}


@pytest.mark.parametrize("broken", ["no backup", "gap", "archiving", "no standby", "clients"])
def test_requirements_of_a_recovery_can_still_fail(broken: str) -> None:
    gap = {**GAP, "reason": "0000000C is missing"}
    hazard = {"code": "archiver_failing", "verdict": "failed", "detail": "pg-a1 cannot archive 0000000C"}
    refused = {"name": "gw-a", "fault": "unreachable", "reason": "Connection refused", "seconds": 0.0}
    given: dict[str, t.Any] = {
        "no backup": {"window": {**WINDOW, "windows": []}},
        "gap": {"window": {**WINDOW, "checks": [gap, WINDOW["checks"][1]]}},
        "archiving": {"cluster": {**CLUSTER, "hazards": [hazard], "verdict": "failed"}},
        "no standby": {"cluster": {**CLUSTER, "members": [PRIMARY, member("pg-a2", "standby")]}},
        "clients": {"writes": {**WRITES, "gateways": [refused]}},
    }[broken]
    status = judged(**given, drills=[])
    assert status["verdict"] == "failed"
    assert status["next_playbook"] == ("backup" if broken == "no backup" else "detect")


def test_an_old_restore_test_proves_nothing() -> None:
    old = {**RESTORED, "utc": "2026-11-15T03:00:00Z"}
    assert (
        wrong(judged(forecast={**FORECAST, "verified": [old]}))["repository 1: a backup was restored"][0] == "unknown"
    )
    assert judged(forecast={**FORECAST, "verified": [old]}, verification_days=9)["verdict"] == "passed"


def test_a_failed_verification_prevents_a_yes() -> None:
    failed = {**RESTORED, "level": "quick", "verdict": "failed", "reason": "0000000C is missing"}
    status = judged(forecast={**FORECAST, "verified": [failed, RESTORED]})
    assert status["verdict"] == "failed"


def test_a_forecast_above_the_objective_prevents_a_yes() -> None:
    check = {"name": "forecast_pitr", "verdict": "failed", "reason": "4000 s expected"}
    assert wrong(judged(forecast={**FORECAST, "checks": [check]})) == {"forecast_pitr": ("failed", "4000 s expected")}


def test_forecasts_are_shown_beside_measured_times() -> None:
    status = judged()
    assert [one["measured_seconds"] for one in status["forecasts"]] == [25.5, None, 60.0]
    assert [one["age_days"] for one in status["verifications"]] == [0.38]
    assert status["forecast_errors"] == {"n": 4, "median_percent": 7.5, "max_percent": 19.0, "within_interval": 4}
    unmeasured = {**FORECAST, "verified": [{**RESTORED, "replay_seconds": None, "total_seconds": None}]}
    assert [one["measured_seconds"] for one in judged(forecast=unmeasured)["forecasts"]] == [None] * 3


def test_a_standby_that_lacks_a_library_prevents_a_yes() -> None:
    lacks = {"pg-a1": ["the library old"], "pg-a2": ["the library old", "the library hstore"]}
    read = [{"item": name, "lacks": found, "unread": []} for name, found in lacks.items()]
    status = judged(serving=[*read, {"item": "pg-b1", "msg": "timed out", "problem": "timed out"}])
    assert (status["verdict"], status["unproven"]) == ("failed", ["pg-b1 can serve as primary"])
    assert wrong(status)["pg-a2 can serve as primary"][1].startswith("pg-a2 lacks the library hstore, so")


@pytest.mark.parametrize(
    ("written", "timeline", "advice"),
    [("0/13000148", 2, "rejoin"), ("0/23000148", 2, "detect"), ("0/13000148", 3, "detect")],
)
def test_a_rejoin_is_advised_for_a_gap_that_it_can_fill(written: str, timeline: int, advice: str) -> None:
    gap = {"to_lsn": "0/11000000", "ends_in_gap": True, "first_missing": f"{timeline:08X}0000000000000011"}
    window = {
        "checks": [{**GAP, "reason": ""}],
        "windows": [{"repo": 1, "timeline": 3, **gap}],
    }
    cluster = {**CLUSTER, "members": [{**PRIMARY, "written_lsn": written}, STANDBY]}
    assert judged(cluster=cluster, window=window)["next_playbook"] == advice


def test_a_repository_that_a_member_leaves_out_needs_a_rejoin_once_it_is_back() -> None:
    serving = [{"item": "pg-a2", "lacks": [], "unread": [], "left_out_repositories": [1]}]
    status = judged(serving=serving)
    assert (status["recoverable"], status["next_playbook"]) == ("failed", "rejoin")
    assert judged(serving=serving, window=None)["next_playbook"] == "detect"
    assert judged(serving=serving, cluster={**CLUSTER, "verdict": "unknown"})["next_playbook"] == "detect"


@pytest.mark.parametrize("member", ["pg-a1", "pg-a2"])
def test_a_member_that_runs_with_a_fence_mark_needs_a_rejoin(member: str) -> None:
    serving = [{"item": member, "lacks": [], "unread": [], "fenced": True}]
    status = judged(serving=serving)
    assert (status["recoverable"], status["next_playbook"]) == ("failed", "rejoin")
    assert judged(serving=serving, writes=None)["next_playbook"] == "rejoin"
    assert judged(serving=serving, cluster={**CLUSTER, "primary": None})["next_playbook"] == "detect"


@pytest.mark.parametrize("answer", [{"msg": "no route", "unreachable": True}, {"msg": "sudo: a password is required"}])
def test_a_standby_that_ansible_cannot_use_prevents_a_yes(answer: dict[str, t.Any]) -> None:
    status = judged(serving=[{"item": "pg-a2", **answer}])
    assert (status["verdict"], status["recoverable"], status["unproven"]) == ("unknown", "unknown", [])


def test_a_standby_without_its_health_agent_prevents_a_yes() -> None:
    status = judged(serving=[{"item": "pg-a2", "lacks": [], "unread": [], "agent_problem": "timed out"}])
    assert (status["recoverable"], status["next_playbook"]) == ("failed", "detect")


ARCHIVER, STOPPED = (
    {**CLUSTER, "verdict": "failed", "hazards": [{"code": code, "verdict": "failed", "detail": ""}]}
    for code in ("archiver_failing", "standby_not_streaming")
)


@pytest.mark.parametrize(
    ("repository", "standby", "cluster", "advice"),
    [
        (True, False, CLUSTER, "rotate_repository_key"),
        (False, True, ARCHIVER, "rotate_repository_key"),
        (True, True, STOPPED, "detect"),
        (False, False, ARCHIVER, "detect"),
    ],
)
def test_an_unfinished_key_rotation_is_advised_once_all_members_run(
    repository: bool, standby: bool, cluster: dict[str, t.Any], advice: str
) -> None:
    serving = [{"item": "pg-a2", "lacks": [], "unread": [], "has_two_keys": standby}]
    status = judged(cluster=cluster, window={**WINDOW, "has_two_keys": repository}, serving=serving)
    assert (status["verdict"], status["next_playbook"]) == ("failed", advice)


@pytest.mark.parametrize(
    ("also", "has_two_keys", "advice"),
    [
        (("history_missing", 1), False, "rejoin"),
        (("unreadable", 1), False, "detect"),
        (("timeline_foreign", 2), False, "detect"),
        (("backup_missing", 2), False, "detect"),
        (("unreadable", 2), True, "detect"),
        (("unreadable", 22), True, "rotate_repository_key"),
    ],
)
def test_only_a_sound_repository_gets_its_missing_history(
    also: tuple[str, int], has_two_keys: bool, advice: str
) -> None:
    faults = (("history_missing", 2), also)
    checks = [{**GAP, "code": code, "repo": repo, "reason": ""} for code, repo in faults]
    assert judged(window={**WINDOW, "checks": checks, "has_two_keys": has_two_keys})["next_playbook"] == advice


@pytest.mark.parametrize(("newest", "advice", "repo"), [(3, "backup", 2), (2, "detect", None)])
def test_a_repository_with_the_primarys_wal_and_no_backup_for_it_needs_one(
    newest: int, advice: str, repo: int | None
) -> None:
    windows = [WINDOW["windows"][0], {"repo": 2, "timeline": 2, "to_lsn": "0/9000000"}]
    status = judged(window={**WINDOW, "windows": windows, "timelines": [{"repo": 2, "newest": newest, "aside": []}]})
    assert (status["next_playbook"], status["next_variables"].get("resilience_backup_repo")) == (advice, repo)


@pytest.mark.parametrize(
    ("given", "advice"),
    [
        ({"forecast": {**FORECAST, "verified": []}}, "verify"),
        ({"serving": [{"item": "pg-a2", "lacks": [], "unread": [], "left_out_repositories": [1]}]}, "rejoin"),
        ({"serving": [{"item": "pg-a2", "lacks": ["hstore"], "unread": []}]}, "status"),
        ({"window": {**WINDOW, "has_two_keys": True}}, "rotate_repository_key"),
        ({"window": {**WINDOW, "checks": [{**GAP, "code": "history_missing", "reason": ""}]}}, "rejoin"),
        ({"window": {**WINDOW, "timelines": [{"repo": 1, "newest": 4, "aside": []}]}}, "runbooks.split_brain.respond"),
    ],
)
def test_the_advice_does_not_depend_on_the_words_of_a_check(given: dict[str, t.Any], advice: str) -> None:
    cluster = {**CLUSTER, "engine": "manual"}
    status = judged(cluster=cluster, **given)
    reworded = [Check.of({**one, "name": "a", "reason": "b"}) for one in status["checks"] if one["verdict"] != "passed"]
    assert status["next_playbook"] == advice
    assert readiness_rules.advice(reworded, cluster, given.get("window", WINDOW), [])[0] == advice


def test_the_advised_restore_test_is_the_one_that_failed() -> None:
    failed = {**FORECAST["verified"][0], "level": "quick", "verdict": "failed"}
    status = judged(forecast={**FORECAST, "verified": [failed, *FORECAST["verified"]]})
    assert status["next_variables"] == {"resilience_verify_repo": failed["repo"], "resilience_verify_level": "quick"}


def test_checks_without_a_repository_leave_out_no_disaster() -> None:
    window = {**WINDOW, "checks": [{"name": "a", "verdict": "passed", "reason": ""}]}
    assert readiness_rules.disasters_of(CLUSTER, window) == list(readiness_rules.DISASTERS)


def test_a_missing_etcd_host_fails_the_status() -> None:
    status = judged(cluster={**CLUSTER, "etcd_problems": {"repo-a": "Connection refused"}})
    assert (status["verdict"], status["next_playbook"]) == ("failed", "site")
    assert list(wrong(status)) == ["etcd on repo-a is healthy"]


def test_an_observer_that_knows_no_etcd_does_not_pass() -> None:
    problems = patroni.etcd_problems({"patroni": {"port": 8009}, "ca": "/ca.crt"}, timeout=1)
    status = judged(cluster={**CLUSTER, "etcd_problems": problems})
    assert (status["verdict"], status["next_playbook"]) == ("unknown", "site")


def test_a_single_member_is_not_asked_for_a_standby() -> None:
    assert "primary_host_lost" not in readiness_rules.disasters_of({**CLUSTER, "members": [PRIMARY]}, WINDOW)
    lost = {**CLUSTER, "members": [PRIMARY, member("pg-a2", "unseen")]}
    assert "primary_host_lost" in readiness_rules.disasters_of(lost, WINDOW)


@pytest.mark.parametrize("order", [1, -1])
def test_the_newest_restore_test_of_any_member_counts(order: int) -> None:
    failed = {**RESTORED, "utc": "2026-11-23T04:00:00Z", "verdict": "failed"}
    quick = {**RESTORED, "utc": "2026-11-23T05:00:00Z", "level": "quick"}
    hosts = [{**FORECAST, "verified": [RESTORED, quick]}, {**FORECAST, "verified": [failed], "checks": []}]
    assert readiness_rules.joined(hosts[::order]) == {**hosts[1], "verified": [quick, failed]}


@pytest.mark.parametrize(
    ("confirms", "heirs", "verdict"), [("b1", ["b1"], "passed"), ("b1", [], "failed"), ("a2", ["a2"], "failed")]
)
def test_across_regions_patroni_must_know_a_synchronous_standby_elsewhere(
    confirms: str, heirs: list[str], verdict: str
) -> None:
    members: list[dict[str, t.Any]] = [{"name": name, "region": name[0]} for name in ("a1", "a2", "b1")]
    members[0]["senders"] = [{"name": confirms, "sync_state": "sync", "confirm_seconds": 0.03}]
    seen = {"across_regions": True, "primary": "a1", "members": members, "patroni": {"heirs": heirs}}
    assert [one.verdict.value for one in readiness_rules.region_checks(seen)] == [verdict]
    assert [one["seconds"] for one in readiness_rules.commit_waits(seen)] == [0.03] * (confirms == "b1")

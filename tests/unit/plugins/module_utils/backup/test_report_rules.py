# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The monthly report of backups: failures, gaps, restores and retention. Each check must fail once."""

from __future__ import annotations

import copy
import json
import typing as t
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path

import months
import pytest
from hypothesis import given
from hypothesis import strategies as st
from months import BEGIN, NOW, OBJECTIVES

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import period as periods
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import report_rules as reports
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.forecast_rules import Known
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import schema

SCHEMA = json.loads((Path(__file__).resolve().parents[5] / "playbooks/schemas/backup-report-1.json").read_text())
NOVEMBER = periods.period_of("2026-11", NOW)
MONTH = months.month()


def report(known: Known, **more: t.Any) -> dict[str, t.Any]:
    given = {"windows": months.windows(), "objectives": OBJECTIVES, "period": NOVEMBER, "now": NOW, **more}
    return reports.backup_report(known, **given)


def checks(said: dict[str, t.Any]) -> dict[str, tuple[str, str]]:
    return {one["name"]: (one["verdict"], one["reason"]) for one in said["checks"]}


def whole(days: int = 30) -> Known:
    """A month without any fault."""
    catalogue = [months.backup(hour, "full" if hour % 24 == 1 else "incr") for hour in range(days * 24 + 2)]
    tests = [months.verification(hour, "standard") for hour in range(4, days * 24, 24)]
    return Known(catalogue, tests, repos=[1])


# The period -----------------------------------------------------------------------------------------------------------


def test_months_are_in_utc() -> None:
    assert (NOVEMBER.begin, NOVEMBER.end) == (BEGIN, BEGIN + 30 * 86400)
    december = periods.period_of("2026-12", BEGIN + 400 * 86400)
    assert december.end == datetime(2027, 1, 1, tzinfo=timezone.utc).timestamp()


def test_the_current_month_ends_now_and_the_default_is_the_last_30_days() -> None:
    now = BEGIN + 86400
    assert periods.period_of("2026-11", now).end == now
    assert periods.period_of(None, now) == periods.Period(
        "30 days until 2026-11-02", now - 30 * 86400, now, "2026-11-02"
    )
    assert (periods.period_of(None, now).file_part, NOVEMBER.file_part) == ("2026-11-02", "2026-11")


@pytest.mark.parametrize("month", ["2026-13", "2026-1", "November", "2026-11-01", "2026-00"])
def test_an_invalid_month_is_refused(month: str) -> None:
    with pytest.raises(InputError, match="the value is not a month"):
        periods.period_of(month, NOW)


def test_a_future_month_is_refused() -> None:
    with pytest.raises(InputError, match="the month is in the future"):
        periods.period_of("2027-01", NOW)


# The content ----------------------------------------------------------------------------------------------------------


def test_a_month_without_a_fault_passes() -> None:
    said = report(whole())
    assert {name: verdict for name, (verdict, _reason) in checks(said).items() if verdict != "passed"} == {}
    assert said["verdict"] == "passed"
    assert (said["figures"]["backups"], said["figures"]["restores"]) == (720, 30)


def test_the_report_contains_exactly_the_backups_and_verifications_of_the_period() -> None:
    said = report(MONTH)
    assert len(said["backups"]) == 720 - len(months.OUTAGE) + 5
    assert len(said["verifications"]) == 29 + 4
    assert {one["utc"][:7] for one in (*said["backups"], *said["verifications"])} == {"2026-11"}


def test_a_failure_is_shown_with_the_next_success() -> None:
    failures = {one["utc"][:10]: one for one in report(MONTH)["failures"]}
    full = failures["2026-11-06"]
    assert (full["kind"], full["verdict"], full["reason"]) == ("full", "failed", "completion: the repository is full")
    assert full["next_good"]["label"].endswith("F") and full["next_good"]["after_seconds"] == pytest.approx(
        86400, rel=0.01
    )
    incremental = failures["2026-11-21"]
    assert incremental["verdict"] == "unknown"
    assert incremental["next_good"]["after_seconds"] == pytest.approx(3600, rel=0.01)
    test = failures["2026-11-16"]
    assert (test["what"], test["reason"]) == ("verification", "rows: orders.items: 3 rows are not the same")
    assert test["next_good"]["after_seconds"] == 86400


def test_a_failure_without_a_later_success_fails() -> None:
    lines = [*whole().catalogue[:700], months.backup(700, "incr", verdict="failed", why="full")]
    verdict, reason = checks(report(replace(whole(), catalogue=lines)))["backups"]
    assert verdict == "failed"
    assert reason.startswith("1 of 701 backups did not pass; after the failure at 2026-11-30T04:00:12Z, no incr run")


def test_an_incremental_backup_does_not_replace_a_failed_full_one() -> None:
    lines = [months.backup(1, "full", verdict="failed"), months.backup(2, "incr")]
    assert report(replace(whole(), catalogue=lines))["failures"][0]["next_good"] is None


def test_a_backup_in_the_other_repository_does_not_replace_a_failed_one() -> None:
    lines = [months.backup(1, "full", verdict="failed"), months.backup(2, "full", repo=2)]
    assert report(replace(whole(), catalogue=lines))["failures"][0]["next_good"] is None


def test_an_hour_without_a_backup_is_named() -> None:
    said = report(MONTH)
    hourly = [one for one in said["gaps"] if one["plan"] == "hourly"]
    assert hourly[1:] == [
        {
            "plan": "hourly",
            "repo": 1,
            "begin_utc": "2026-11-13T03:00:00Z",
            "end_utc": "2026-11-13T06:00:00Z",
            "slots": 3,
        },
        {
            "plan": "hourly",
            "repo": 1,
            "begin_utc": "2026-11-21T09:00:00Z",
            "end_utc": "2026-11-21T10:00:00Z",
            "slots": 1,
        },
    ]
    assert [one["begin_utc"] for one in said["gaps"] if one["plan"] == "daily full"] == ["2026-11-06T00:00:00Z"]
    assert checks(said)["schedule"][0] == "failed"


def test_a_week_without_a_full_backup_in_the_second_region_is_named() -> None:
    lines = [line for line in MONTH.catalogue if line["repo"] == 1 or line["utc"] < "2026-11-16"]
    weekly = [one for one in report(replace(MONTH, catalogue=lines))["gaps"] if one["plan"] == "weekly full"]
    assert [(one["begin_utc"], one["slots"]) for one in weekly] == [("2026-11-16T00:00:00Z", 2)]


def test_a_long_backup_covers_all_hours_of_its_duration() -> None:
    long = {**months.backup(10, "full"), "utc": "2026-11-01T13:59:00Z"}
    lines = [line for line in whole().catalogue if not "2026-11-01T10" <= line["began_utc"] < "2026-11-01T14"]
    assert report(replace(whole(), catalogue=[*lines, long]))["gaps"] == []


def test_no_backup_is_expected_before_the_first_one() -> None:
    late = [line for line in whole().catalogue if line["began_utc"] >= "2026-11-20T00:30"]
    assert report(replace(whole(), catalogue=late))["gaps"] == []


def test_a_month_without_a_restore_is_unknown() -> None:
    quick = [months.verification(hour, "quick") for hour in range(720)]
    assert checks(report(replace(whole(), verifications=quick)))["restored_repository_1"] == (
        "unknown", "0 of 0 test restores from repository 1 passed",
    )  # fmt: skip


@pytest.mark.parametrize(
    ("first_day", "wanted", "verdict"),
    [(-1, 30, "passed"), (10, 30, "unknown"), (10, 15, "passed"), (10, None, "unknown")],
)
def test_the_recovery_window_is_compared_with_the_objective(
    first_day: float, wanted: float | None, verdict: str
) -> None:
    objectives = {"rto_seconds": 300, **({} if wanted is None else {"retention_days": wanted})}
    known = replace(
        whole(),
        catalogue=[line for line in whole().catalogue if line["utc"] > "2026-11-11"]
        if first_day == 10
        else whole().catalogue,
    )
    said = report(known, windows=months.windows(first_day), objectives=objectives)
    assert checks(said)["retention_repository_1"][0] == verdict


def test_a_recovery_window_that_became_too_short_fails() -> None:
    assert checks(report(whole(), windows=months.windows(10), now=NOW + 86400))["retention_repository_1"] == (
        "failed", "the repository can restore the last 21.1 days; the objective is 30",
    )  # fmt: skip


@pytest.mark.parametrize("before", [{"ends_in_gap": True}, {"timeline": 0}], ids=["a gap", "an abandoned timeline"])
def test_a_recovery_window_begins_after_the_last_gap(before: dict[str, t.Any]) -> None:
    old, new = months.windows(-1)[0], months.windows(20)[0]
    assert checks(report(whole(), windows=[{**old, **before}, new]))["retention_repository_1"] == (
        "failed", "the repository can restore the last 10.1 days; the objective is 30",
    )  # fmt: skip
    assert checks(report(whole(), windows=[{**old, "ends_in_gap": True}]))["retention_repository_1"][0] == "failed"


def test_unreadable_and_empty_repositories() -> None:
    assert checks(report(whole(), windows=None))["retention_repository_1"][0] == "unknown"
    assert checks(report(whole(), windows=[]))["retention_repository_1"][0] == "failed"


def test_without_any_record_the_verdict_is_unknown() -> None:
    said = report(Known(), windows=None)
    assert {verdict for verdict, _reason in checks(said).values()} == {"unknown"}
    assert (said["backups"], said["failures"], said["gaps"], said["trend"]) == ([], [], [], [])


def test_a_month_of_failures_lists_each_without_a_later_success() -> None:
    said = report(months.all_failed(), windows=[])
    assert said["verdict"] == "failed"
    assert len(said["failures"]) == 720 + 30
    assert {one["next_good"] for one in said["failures"]} == {None}
    assert sum(one["slots"] for one in said["gaps"] if one["plan"] == "hourly") == 720
    assert said["trend"] == []


def test_the_trend_has_one_line_for_each_day() -> None:
    days = report(MONTH)["trend"]
    assert len(days) == 30
    assert days[0]["size"] < days[29]["size"]
    assert days[5]["full_seconds"] is None and days[6]["full_seconds"] > 10 * days[6]["incremental_seconds"]


def test_forecasts_are_shown_beside_measured_times() -> None:
    rto = report(MONTH)["rto"]
    assert (len(rto["measured"]), rto["objective_seconds"]) == (32, 300)
    assert all(one["low"] < one["seconds"] < one["high"] for one in rto["forecast"])
    assert len(rto["forecast"]) > 25


def test_a_clock_that_was_set_back_gives_no_negative_time() -> None:
    lines = [months.backup(10, "incr", verdict="failed"), months.backup(9, "incr")]
    said = report(replace(whole(), catalogue=lines))
    assert said["failures"][0]["next_good"]["after_seconds"] is None
    assert "clock_set_back" in [one["code"] for one in said["forecast"]["warnings"]]


def test_an_older_backup_that_is_adopted_says_nothing_about_the_clock() -> None:
    said = report(
        replace(whole(), catalogue=[months.backup(10, "incr"), {**months.backup(9, "incr"), "adopted": True}])
    )
    assert "clock_set_back" not in [one["code"] for one in said["forecast"]["warnings"]]


@pytest.mark.parametrize("known", [MONTH, Known(), months.all_failed(3), whole(2)])
def test_a_report_matches_its_schema(known: Known) -> None:
    for windows in (None, [], months.windows()):
        said = {"cluster": "orders", "stanza": "orders", **report(known, windows=windows)}
        assert schema.violations(json.loads(json.dumps(said, allow_nan=False)), SCHEMA) == []


ANYTHING = st.none() | st.booleans() | st.floats() | st.text(max_size=3) | st.lists(st.none() | st.text(), max_size=2)


@given(st.data())
def test_fields_of_any_type_are_accepted(data: st.DataObject) -> None:
    known = copy.deepcopy(replace(whole(2), catalogue=whole(2).catalogue[:9]))
    for line in (*known.catalogue, *known.verifications):
        t.cast("dict[str, t.Any]", line)[data.draw(st.sampled_from(sorted(line)))] = data.draw(ANYTHING)
    said = {"cluster": "orders", "stanza": "orders", **report(known)}
    assert schema.violations(json.loads(json.dumps(said, allow_nan=False)), SCHEMA) == []

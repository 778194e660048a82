# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge a complete recovery: from the probe's results to the figures of the report."""

from __future__ import annotations

import json
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import account_rules, recovery_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe.rows_facts import ProbeRows

SECOND = 1_000_000_000
OBJECTIVES = {"rto_seconds": 10, "rpo_seconds": 300, "rpo_transactions": 0, "availability_percent": 99.95}


def ledger_lines(*, gap: float = 4.0, failed: bool = True, footer: bool = True, promoted: int = 1) -> list[str]:
    """Return the ledger of one client:

    a row every 0.1 s for 2 s, an outage with one failed attempt or none, and 2 s more on the timeline ``promoted``.
    """
    records: list[dict[str, t.Any]] = [
        {"type": "header", "version": 1, "run": "5a1b7a54-7f0a-4a3e-8e0e-5d3f0f4f0001", "name": "t", "clients": 1,
         "interval_seconds": 0.1, "begin_ns": 0, "boot_id": "b", "utc": "x", "realtime_minus_monotonic_ns": 1},
    ]  # fmt: skip
    seq, moment, timeline = 0, 0.0, 1

    def add(outcome: str, seconds: float) -> None:
        nonlocal seq, moment
        seq += 1
        begin, moment = moment, moment + seconds
        acked = outcome == "acked"
        records.append(
            {"client": 0, "seq": seq, "begin_ns": round(begin * SECOND) + 1, "end_ns": round(moment * SECOND),
             "outcome": outcome, "server": "a" if acked else None, "timeline": timeline if acked else None,
             "lsn": f"0/{seq * 16:X}" if acked else None, "error": None}
        )  # fmt: skip

    for _try in range(20):
        add("acked", 0.1)
    if failed:
        add("failed", gap / 2)
        gap /= 2
    timeline = promoted
    add("acked", gap)
    for _try in range(20):
        add("acked", 0.1)
    if footer:
        records.append(
            {"type": "footer", "reason": "asked", "attempts": seq, "end_ns": round(moment * SECOND), "utc": "y",
             "realtime_minus_monotonic_ns": 1}
        )  # fmt: skip
    return [json.dumps(record) for record in records]


def account(lines: list[str], *, missing: t.Collection[int] = ()) -> dict[str, t.Any]:
    acked = [json.loads(line) for line in lines if '"acked"' in line]
    rows = tuple((0, one["seq"]) for one in acked if one["seq"] not in missing)
    answer = account_rules.account(lines, ProbeRows(rows, "a", 1, "0/500"))
    return t.cast("dict[str, t.Any]", json.loads(json.dumps(answer)))


def judged(of: dict[str, t.Any], **request: t.Any) -> dict[str, t.Any]:
    return recovery_rules.judge(of, recovery_rules.Request(**{"marks": {}, "objectives": OBJECTIVES, **request}))


def test_a_good_recovery_passes_with_its_figures() -> None:
    report = judged(account(ledger_lines()), marks={"fault": {"monotonic_ns": 2 * SECOND, "error_seconds": 0.1}})
    assert report["verdict"] == "passed", report["checks"]
    assert report["rto_seconds"] == pytest.approx(4.0)
    assert report["rpo"] == {"transactions": 0, "seconds": 0.0, "wal_bytes": 0}
    assert report["probe_interval_seconds"] == 0.1
    assert set(report["chain"]) == {f"t{number}" for number in range(12)}
    assert report["chain"]["t0"] == 0.0
    json.dumps(report)


def test_a_lost_row_fails_and_is_counted_in_three_units() -> None:
    report = judged(account(ledger_lines(), missing={19, 20}))
    assert report["verdict"] == "failed"
    assert report["rpo"] == {"transactions": 2, "seconds": pytest.approx(0.2), "wal_bytes": 32}
    failed = {check["name"] for check in report["checks"] if check["verdict"] == "failed"}
    assert {"acknowledged_is_there", "rpo_transactions"} <= failed


@pytest.mark.parametrize(
    ("objectives", "verdict"),
    [
        ({"rto_seconds": 10, "rpo_seconds": 300}, "passed"),
        ({"rto_seconds": 10, "rpo_seconds": 0.05}, "failed"),
        ({"rto_seconds": 10, "rpo_seconds": 300, "rpo_transactions": 0}, "failed"),
        ({"rto_seconds": 10}, "failed"),
    ],
)
def test_an_accepted_loss_is_compared_with_the_rpo(objectives: dict[str, float], verdict: str) -> None:
    report = judged(
        account(ledger_lines(promoted=2), missing=[20]), objectives=objectives, accepted_loss="region a is gone"
    )
    assert report["verdict"] == verdict
    assert report["rpo"]["transactions"] == 1


def test_a_gap_between_rows_can_never_be_accepted() -> None:
    report = judged(
        account(ledger_lines(), missing=[19]),
        objectives={"rto_seconds": 10, "rpo_seconds": 300},
        accepted_loss="region a is gone",
    )
    checks = {check["name"]: check for check in report["checks"]}
    assert (report["verdict"], checks["no_holes"]["verdict"]) == ("failed", "failed")
    assert checks["acknowledged_is_there"]["reason"].endswith("accepted beforehand (region a is gone)")


def test_a_slow_recovery_fails() -> None:
    assert judged(account(ledger_lines(gap=11)))["verdict"] == "failed"


def test_an_incomplete_ledger_is_unknown_and_reports_no_zero() -> None:
    report = judged(account(ledger_lines(footer=False)))
    assert report["verdict"] == "unknown"
    assert report["rpo"] == {"transactions": None, "seconds": None, "wal_bytes": None}


def test_unreadable_rows_are_unknown() -> None:
    of = account_rules.account(ledger_lines(), None, why_unread="the rows could not be read: no route")
    report = judged(of)
    assert report["verdict"] == "unknown"
    assert report["rpo"]["transactions"] is None
    assert "no route" in json.dumps(report["checks"])


def test_a_recovery_without_an_outage_is_unknown() -> None:
    assert judged(account(ledger_lines(gap=0.1, failed=False)))["verdict"] == "unknown"


def test_a_switchover_is_judged_by_its_longest_delay_and_allows_no_error() -> None:
    calm = account(ledger_lines(gap=0.2, failed=False))
    report = judged(calm, outage_expected=False, failures_allowed=False)
    assert report["verdict"] == "passed", report["checks"]
    assert report["rto_seconds"] == pytest.approx(0.2)
    harmed = account(ledger_lines(gap=0.2))
    assert judged(harmed, outage_expected=False, failures_allowed=False)["verdict"] == "failed"


def test_a_commit_without_an_answer_is_an_error_of_a_client() -> None:
    unanswered = account([line.replace('"failed"', '"unknown"') for line in ledger_lines(gap=0.2)])
    checks = judged(unanswered, outage_expected=False, failures_allowed=False)["checks"]
    [check] = [one for one in checks if one["name"] == "no_client_saw_an_error"]
    assert (check["verdict"], check["reason"]) == ("failed", "0 attempts of clients failed, 1 got no answer")


def test_a_delay_before_the_fault_does_not_count() -> None:
    made = account(ledger_lines(gap=0.2, failed=False))
    marks = {"fault": {"monotonic_ns": 3 * SECOND}}
    assert judged(made, outage_expected=False, marks=marks)["rto_seconds"] == pytest.approx(0.1)


def test_a_required_phase_without_a_time_is_unknown() -> None:
    report = judged(account(ledger_lines()), required=("t9",))
    assert report["verdict"] == "unknown"
    assert report["checks"][-5]["name"] == "phase_redundancy_back"


@pytest.mark.parametrize(("verdict", "outcome"), [("failed", "failed"), ("unknown", "unknown"), ("passed", "passed")])
def test_additional_checks_count(verdict: str, outcome: str) -> None:
    more = ({"name": "marker_n", "verdict": verdict, "reason": "looked"},)
    assert judged(account(ledger_lines()), more_checks=more)["verdict"] == outcome


@pytest.mark.parametrize(
    "request_part",
    [
        {"objectives": {"rto": 5}},
        {"required": ("t12",)},
        {"marks": {"fenced": {}}},
        {"more_checks": ({"name": "x"},)},
        {"more_checks": ({"name": "x", "verdict": "splendid", "reason": ""},)},
    ],
)
def test_an_invalid_request_is_refused(request_part: dict[str, t.Any]) -> None:
    with pytest.raises(ValueError, match=r"."):
        judged(account(ledger_lines()), **request_part)


def test_the_runs_id_comes_from_the_header() -> None:
    assert account_rules.run_of(ledger_lines()) == "5a1b7a54-7f0a-4a3e-8e0e-5d3f0f4f0001"
    assert [account_rules.run_of(lines) for lines in ([], ["{"], ["[]"], ["{}"], ledger_lines()[1:])] == [None] * 5


def test_an_empty_ledger_gives_a_result() -> None:
    of = account_rules.account([], None)
    assert of["verdict"] == "unknown"
    assert judged(of)["verdict"] == "unknown"


@pytest.mark.parametrize(
    ("blind", "objective", "verdict"), [(3.0, 10, "passed"), (7.0, 10, "unknown"), (3.0, None, "unknown")]
)
def test_a_probe_that_stood_still_makes_only_affected_figures_unknown(
    blind: float, objective: float | None, verdict: str
) -> None:
    stalled = ledger_lines()
    stalled.insert(1, json.dumps({"type": "stall", "begin_ns": 0, "end_ns": round(blind * SECOND)}))
    objectives = {name: value for name, value in {**OBJECTIVES, "rto_seconds": objective}.items() if value is not None}
    report = judged(account(stalled), objectives=objectives)
    assert report["rto_seconds"] == pytest.approx(4.0)
    checks = {check["name"]: check for check in report["checks"]}
    assert (checks["probe_kept_trying"]["verdict"], report["verdict"]) == (verdict, verdict)
    if verdict == "passed":
        assert "no outage was longer than 7.000 s, and the objective is 10 s" in checks["probe_kept_trying"]["reason"]


def test_a_probe_that_started_after_the_recovery_proves_no_rto_and_no_rpo() -> None:
    lines = ledger_lines(gap=2.0, failed=False)
    late = {"outage_expected": False, "outage_watched": False, "accepted_loss": "the region is lost"}
    found = judged(account(lines), **late)
    assert (found["verdict"], found["rto_seconds"], found["rpo"]["transactions"]) == ("passed", None, None)
    assert found["chain"]["t7"] is None
    assert not {"rto", "rpo_seconds", "availability"} & {check["name"] for check in found["checks"]}
    strict = judged(account(lines), **late, failures_allowed=False)
    assert "no_client_saw_an_error" not in {check["name"] for check in strict["checks"]}
    assert judged(account(lines, missing=[40]), **late)["verdict"] == "failed"

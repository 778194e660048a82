# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest
from evidence_folders import make_key, signers

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.drill.plan_rules import AT_ONCE
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import report, signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.proof import Trusted
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.report import Circumstances
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import html, summary


@pytest.fixture(scope="module")
def key(tmp_path_factory: pytest.TempPathFactory) -> Path:
    return make_key(tmp_path_factory.mktemp("keys") / "key")


@pytest.fixture
def trusted(tmp_path: Path, key: Path) -> Trusted:
    return Trusted(signers(tmp_path / "trusted", key))


@pytest.fixture
def sealed(about: Circumstances, bundle: Bundle, host_lost: dict[str, t.Any], ledger: bytes, key: Path) -> Bundle:
    bundle.add("ledger.jsonl", ledger)
    bundle.timeline.append("sealed")
    found = report.assemble(about, report.of_judged(host_lost), bundle.timeline.read(), "2026-11-23T09:40:00Z")
    bundle.seal({"report.json": report.as_text(found)}, signature.signer(key, run), run)
    return bundle


def test_each_drill_is_one_row(sealed: Bundle, trusted: Trusted) -> None:
    row = summary.row(sealed.path, trusted)
    assert (row.scenario, row.verdict, row.reason) == ("primary_host_lost", Verdict.PASSED, "")
    assert summary.cells(row) == [
        "primary_host_lost",
        "1.04 s",
        "3.22 s",
        "4.31 s",
        "0",
        "0 s",
        "31.6 s",
        "21.2 s",
        "passed",
    ]


def test_an_rto_that_assumes_a_person_says_so_beside_the_figure(sealed: Bundle, trusted: Trusted) -> None:
    row = summary.row(sealed.path, trusted)
    assert row.report and "person" not in "".join(summary.table([row]))
    row.report["not_tested"].append(AT_ONCE)
    assert "* 4.31 s" in summary.table([row])[2] and "person" in summary.table([row])[3]
    assert "person" in str(html.figures(row.report)[0]["name"])


def test_a_recovery_before_any_decision_has_no_time_since_it(sealed: Bundle, trusted: Trusted) -> None:
    late = {**(summary.row(sealed.path, trusted).report or {}), "decided_seconds": 9.0}
    assert report.summary(late)["decided_to_first_ack_seconds"] is None


def test_columns_are_aligned(sealed: Bundle, trusted: Trusted) -> None:
    lines = summary.table([summary.row(sealed.path, trusted), summary.Row("data_loss", Verdict.FAILED, "", "x")])
    ends = [line.index(word) + len(word) for line, word in zip(lines[::2], ("RTO", "4.31 s"), strict=False)]
    assert ends[0] == ends[1]
    assert len({line.rindex("  ") for line in (lines[0], lines[2], lines[3])}) == 1
    assert lines[1].replace("─", "").strip() == ""


def test_an_aborted_drill_fails_with_the_name_of_its_task(bundle: Bundle, trusted: Trusted) -> None:
    bundle.timeline.append("failure", task="Fence the old primary", host="pg-a1", reason="no answer within 5 s")
    row = summary.row(bundle.path, trusted)
    assert row.verdict is Verdict.FAILED
    assert row.reason == "aborted by the task 'Fence the old primary' on pg-a1: no answer within 5 s"


def test_a_killed_drill_fails(bundle: Bundle, trusted: Trusted) -> None:
    assert summary.row(bundle.path, trusted).reason == "the run was interrupted before its end, without a failed task"


def test_a_drill_with_edited_evidence_fails(sealed: Bundle, trusted: Trusted) -> None:
    (sealed.path / "report.json").chmod(0o644)
    (sealed.path / "report.json").write_text("{}")
    row = summary.row(sealed.path, trusted)
    assert row.verdict is Verdict.FAILED
    assert "report.json was changed" in row.reason


def test_a_drill_without_a_trusted_signature_is_unknown_and_has_no_figures(sealed: Bundle) -> None:
    row = summary.row(sealed.path, Trusted(None))
    assert (row.verdict, row.summary, row.report) == (Verdict.UNKNOWN, {}, None)
    assert "resilience_evidence_allowed_signers" in row.reason


def test_a_folder_without_evidence_fails(tmp_path: Path, trusted: Trusted) -> None:
    assert summary.row(tmp_path / "nothing", trusted).verdict is Verdict.FAILED


def test_a_series_without_drills_is_unknown() -> None:
    assert summary.verdict([]) is Verdict.UNKNOWN


def test_one_failure_fails_all(sealed: Bundle, bundle: Bundle, trusted: Trusted) -> None:
    good = summary.row(sealed.path, trusted)
    assert summary.verdict([good]) is Verdict.PASSED
    assert summary.verdict([good, summary.Row("x", Verdict.UNKNOWN, "", "x")]) is Verdict.UNKNOWN
    assert summary.verdict([good, summary.Row("x", Verdict.FAILED, "", "x")]) is Verdict.FAILED


def test_the_summary_has_its_own_folder(sealed: Bundle, trusted: Trusted) -> None:
    aborted = summary.Row("data_loss", Verdict.FAILED, "aborted by the task 'Restore <now>'", "elsewhere")
    path = summary.write(sealed.path.parent, "lab", [summary.row(sealed.path, trusted), aborted], None, run)
    assert path.name.endswith("-drills-lab")
    found = json.loads((path / "summary.json").read_text())
    assert (found["verdict"], len(found["drills"])) == ("failed", 2)
    page = (path / "report.html").read_text()
    assert page.count("<svg") == 4
    assert "Restore &lt;now&gt;" in page
    assert f"../{sealed.path.name}/report.html" in page
    assert signature.differences(path) == []
    named = [event for event in Bundle(path).events() if event["kind"] == "summarised"]
    assert named[0]["manifest"] == signature.digest(sealed.path / signature.MANIFEST)


def test_a_repeated_drill_has_its_spread_in_text_data_and_page(
    sealed: Bundle, tmp_path: Path, trusted: Trusted
) -> None:
    rows = [summary.row(sealed.path, trusted)] * 3
    lines = summary.table(rows)
    assert lines[-1].split()[:7] == ["primary_host_lost", "3", "4.31", "s", "4.31", "s", "4.31"]
    assert lines[-1].endswith("0  below 100% (95 % sure)")
    path = summary.write(tmp_path, "lab", rows, None, run)
    [again] = json.loads((path / "summary.json").read_text(encoding="utf-8"))["repetitions"]
    assert (again["n"], again["lost"], again["loss_bound"]) == (3, 0, 1.0)
    page = (path / "report.html").read_text(encoding="utf-8")
    assert "The same again" in page and page.count("<circle") == 3
    assert "The same again" not in (
        summary.write(tmp_path / "one", "lab", rows[:1], None, run) / "report.html"
    ).read_text(encoding="utf-8")


def test_a_drill_that_did_not_run_is_unknown(sealed: Bundle, trusted: Trusted) -> None:
    rows = summary.rows([sealed.path], ["primary_host_lost", "data_loss"], trusted, repeat=2)
    assert [(row.scenario, row.verdict) for row in rows] == [
        ("primary_host_lost", Verdict.PASSED),
        ("primary_host_lost", Verdict.UNKNOWN),
        ("data_loss", Verdict.UNKNOWN),
        ("data_loss", Verdict.UNKNOWN),
    ]


@pytest.fixture
def not_begun(tmp_path: Path) -> Bundle:
    """Return the evidence of a drill that found an unhealthy cluster. No client wrote, and no fault was injected."""
    made = Bundle.create(tmp_path / "evidence", "drill", "lab", "primary_host_lost", operator={}, versions={})
    made.timeline.append(
        "failure",
        task="Check that the cluster is healthy before the drill",
        host="observer",
        reason="pg-b1 does not stream",
    )
    return made


def test_a_drill_that_could_not_begin_is_unknown_with_its_reason(not_begun: Bundle, trusted: Trusted) -> None:
    row = summary.row(not_begun.path, trusted)
    assert (row.verdict, row.began) == (Verdict.UNKNOWN, False)
    assert "pg-b1 does not stream" in row.reason


def test_a_successful_repetition_replaces_the_drill_that_could_not_begin(
    not_begun: Bundle, sealed: Bundle, trusted: Trusted
) -> None:
    found = [not_begun.path, sealed.path]
    assert [row.verdict for row in summary.rows(found, ["primary_host_lost"], trusted)] == [Verdict.PASSED]
    assert [row.verdict for row in summary.rows(found, ["primary_host_lost"], trusted, repeat=2)] == [
        Verdict.UNKNOWN,
        Verdict.PASSED,
    ]


def test_the_table_shows_failed_and_unknown_checks(sealed: Bundle, trusted: Trusted) -> None:
    rows = [
        summary.row(sealed.path, trusted),
        summary.Row("region_lost", Verdict.FAILED, "aborted by the task 'Promote'", "x"),
        summary.Row("data_loss", Verdict.UNKNOWN, "the drill did not run", ""),
    ]
    assert summary.table(rows)[-2:] == [
        "region_lost failed: aborted by the task 'Promote'",
        "data_loss unknown: the drill did not run",
    ]
    assert "Of 3 drills, 1 failed, and 1 ended with an unknown result." in summary.counted(rows)

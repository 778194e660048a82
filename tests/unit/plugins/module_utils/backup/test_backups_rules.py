# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each reason why a completed backup is not good. Each check must fail for its own fault."""

from __future__ import annotations

import dataclasses
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import backups_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.backups_rules import (
    Facts,
    Manifest,
    Trend,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Backup, Database
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import walk
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import Holdings

MB = 1 << 20
BACKUP = Backup(
    label="B_I", type="incr", repo=1, database=1, start_segment="000000010000000000000003",
    stop_segment="000000010000000000000005", start_lsn=0x3000028, stop_lsn=0x5000158, started=1000, stopped=1010,
    size=100 * MB, repository_size=30 * MB, error=False, references=("B",), alone=MB,
)  # fmt: skip
VALUES = {
    "backup-label": "B_I", "backup-type": "incr", "backup-lsn-start": "0/3000028", "backup-lsn-stop": "0/5000158",
    "db-system-id": 77, "option-checksum-page": True, "backrest-version": "2.45", "db-version": "15",
}  # fmt: skip


def segments(*numbers: int) -> dict[str, int]:
    return {f"0000000100000000/00000001000000000000{n:04X}-{n:040x}.zst": n for n in numbers}


def holdings(files: t.Mapping[str, int] | None = None, labels: t.Iterable[str] = ("B", "B_I")) -> Holdings:
    return Holdings(walk(1, files or segments(2, 3, 4, 5, 6), {}), (BACKUP,), frozenset(labels))


def earlier(*sizes: int, kind: str = "incr", **more: t.Any) -> list[dict[str, t.Any]]:
    known = {"type": kind, "repo": 1, "utc": "1970-01-01T00:10:00Z", "stop_lsn": "0/2000000", "system_id": "77"}
    return [{**known, "label": f"E{n}", "size": size, **more} for n, size in enumerate(sizes)]


GOOD = Facts(
    wanted="incr",
    backup=BACKUP,
    database=Database(1, 1, 77, "15"),
    holdings=holdings(),
    manifest=Manifest("ab" * 32, VALUES),
    earlier=earlier(99 * MB, 100 * MB, 101 * MB),
)


def changed(**given: t.Any) -> Facts:
    inner = {name: given.pop(name) for name in list(given) if name in {f.name for f in dataclasses.fields(Backup)}}
    return dataclasses.replace(GOOD, backup=dataclasses.replace(BACKUP, **inner), **given)


def judged(facts: Facts, trend: Trend | None = None) -> tuple[Verdict, dict[str, Check]]:
    checks = backups_rules.judge(facts, trend or Trend())
    return backups_rules.verdict_of(checks), {check.name.removeprefix("backup: "): check for check in checks}


def test_a_good_backup_passes_with_a_reason_for_each_check() -> None:
    verdict, checks = judged(GOOD)
    assert verdict is Verdict.PASSED
    assert all(check.verdict is Verdict.PASSED and check.reason for check in checks.values())
    assert "3 segments" in checks["its WAL is there"].reason


FAILS = {
    "a full one was wanted": (changed(wanted="full"), "type", "less than was requested"),
    "broken pages": (changed(error=True), "page checksums", "damaged"),
    "a folder that is gone": (changed(holdings=holdings(labels=["B_I"])), "it is there", "the repository lacks B"),
    "a segment is missing": (
        changed(holdings=holdings(segments(3, 5, 6))), "its WAL is there", "lacks WAL segment 000000010000000000000004",
    ),
    "the last segment is missing": (
        changed(holdings=holdings(segments(3, 4))), "its WAL is there", "lacks WAL segment 000000010000000000000005",
    ),
    "no WAL at all": (changed(holdings=holdings({"x": 1})), "its WAL is there", "000000010000000000000003"),
    "two servers wrote a segment": (
        changed(holdings=holdings({**segments(3, 4, 5), "0000000100000000/000000010000000000000004-" + "f" * 40: 4})),
        "its WAL is there", "000000010000000000000004 twice",
    ),
    "another label": (
        changed(manifest=Manifest("ab", {**VALUES, "backup-label": "X"})), "manifest", "backup-label is X, not B_I",
    ),
    "another cluster": (
        changed(manifest=Manifest("ab", {**VALUES, "db-system-id": 78})), "manifest", "db-system-id is 78, not 77",
    ),
    "other LSNs": (
        changed(manifest=Manifest("ab", {**VALUES, "backup-lsn-stop": "0/6"})), "manifest", "0/6, not 0/5000158",
    ),
    "half the database": (changed(size=49 * MB), "size fits the trend", "0.49 times the median of the last 3"),
}  # fmt: skip


@pytest.mark.parametrize("what", FAILS)
def test_a_bad_backup_fails_only_the_check_for_its_fault(what: str) -> None:
    facts, name, reason = FAILS[what]
    verdict, checks = judged(facts)
    assert verdict is Verdict.FAILED
    assert reason in checks[name].reason
    assert [word for word, check in checks.items() if check.verdict is not Verdict.PASSED] == [name]


UNKNOWN = {
    "nothing is said of pages": (changed(error=None), ["page checksums"]),
    "no manifest": (changed(manifest=None, unread="the key is wrong"), ["page checksums", "manifest"]),
    "no archive": (changed(holdings=None), ["it is there", "its WAL is there"]),
    "thrice the database and more": (changed(size=301 * MB), ["size fits the trend"]),
    "it ended before it began": (changed(started=1020), ["the clock goes forward"]),
    "a clock that was set back since the last one": (
        changed(earlier=earlier(*[100 * MB] * 3, utc="1970-01-01T02:00:00Z")), ["the clock goes forward"],
    ),
}  # fmt: skip


@pytest.mark.parametrize("what", UNKNOWN)
def test_a_check_without_data_is_unknown(what: str) -> None:
    facts, names = UNKNOWN[what]
    verdict, checks = judged(facts)
    assert verdict is Verdict.UNKNOWN
    assert [word for word, check in checks.items() if check.verdict is Verdict.UNKNOWN] == names


def test_missing_checksums_are_a_stated_limit() -> None:
    verdict, checks = judged(changed(manifest=Manifest("ab", {**VALUES, "option-checksum-page": False})))
    assert (verdict, checks["pages without checksums"].verdict) == (Verdict.PASSED, Verdict.UNKNOWN)


def test_an_incremental_backup_that_became_a_full_one_passes_and_is_reported() -> None:
    values = {**VALUES, "backup-type": "full"}
    facts = changed(type="full", manifest=Manifest("ab", values), earlier=earlier(100, 100, 100, kind="full"))
    assert "there was no earlier backup to build on" in judged(facts, Trend(high=1e9))[1]["type"].reason


def test_the_first_backups_have_no_trend_and_pass() -> None:
    verdict, checks = judged(changed(earlier=earlier(MB, MB), size=100 * MB))
    assert verdict is Verdict.PASSED
    assert checks["size has a trend"].verdict is Verdict.UNKNOWN
    # Only backups of the same type are compared.
    assert "size has a trend" in judged(changed(earlier=earlier(MB, MB, MB, kind="full")))[1]


def test_size_limits_can_be_set_and_a_new_size_becomes_normal() -> None:
    for size in (50 * MB, 300 * MB):
        assert judged(changed(size=size))[0] is Verdict.PASSED
    grown = earlier(*[100 * MB] * 3, *[400 * MB] * 4)
    assert judged(changed(size=400 * MB, earlier=grown))[0] is Verdict.PASSED
    assert judged(changed(size=49 * MB), Trend(low=0.4))[0] is Verdict.PASSED


def test_without_checks_the_verdict_is_unknown() -> None:
    assert backups_rules.verdict_of([]) is Verdict.UNKNOWN


def test_a_line_of_the_catalogue_has_the_documented_fields() -> None:
    checks = backups_rules.judge(GOOD, Trend())
    line = backups_rules.line(
        stanza="lab", repo=1, wanted="incr", began_utc="a", utc="b", by="timer", checks=checks, took=1.23456
    )
    assert line["label"] is None and line["seconds"] == 1.235 and line["verdict"] == "passed"
    said = {**line, **backups_rules.described(GOOD)}
    assert said["schema"] == "fraiseql.resilience/backup/1"
    assert (said["label"], said["size"], said["repository_size"]) == ("B_I", 100 * MB, MB)
    assert (said["start_lsn"], said["stop_segment"]) == ("0/3000028", "000000010000000000000005")
    assert (said["system_id"], said["timeline"]) == ("77", 1)
    assert said["versions"] == {"pgbackrest": "2.45", "postgresql": "15"}
    assert said["wal_bytes_since_last"] == 0x5000158 - 0x2000000
    assert {"key_id", "from", "manifest_sha256", "checks", "by"} <= said.keys()


def test_wal_positions_of_different_clusters_are_not_compared() -> None:
    assert backups_rules.wal_since(changed(earlier=earlier(1, system_id="78"))) is None
    assert backups_rules.wal_since(changed(earlier=[])) is None


def test_backups_that_are_missing_in_the_catalogue_are_found() -> None:
    known = [{"label": None}, {"label": "B_I"}]
    other = dataclasses.replace(BACKUP, label="C")
    assert backups_rules.unlisted([BACKUP, other], known) == [other]


@pytest.mark.parametrize(
    ("wanted", "cut_off", "taken"),
    [
        ("incr", None, "incr"),
        ("incr", {"wanted": "full"}, "full"),
        ("diff", {"wanted": "incr"}, "diff"),
        (
            "incr",
            {"wanted": "full", "takes_up": True},
            "incr",
        ),  # a backup that kills its host is repeated once, but not forever
        ("incr", {}, "incr"),
    ],
)
def test_an_interrupted_larger_backup_is_repeated(wanted: str, cut_off: t.Any, taken: str) -> None:
    assert backups_rules.taken_up(wanted, cut_off) == taken


@pytest.mark.parametrize(
    ("verification", "damaged"),
    [
        ({"verdict": "failed", "label": "2F_3I"}, True),
        ({"verdict": "failed", "checks": [{"verdict": "failed", "backup": "2F"}]}, True),
        ({"verdict": "failed", "checks": [{"verdict": "failed", "backup": "1F"}, {"backup": "2F"}]}, False),
        ({"verdict": "unknown", "label": "2F"}, False),
    ],
)
def test_no_backup_builds_on_one_that_failed_a_verification(verification: t.Any, damaged: bool) -> None:
    lines: t.Any = [{"label": "1F"}, {"label": "2F"}, {"label": "2F_3I"}, {"label": None}]
    assert backups_rules.builds_on_damage(lines, [verification]) == damaged


def test_the_remaining_time_follows_from_the_progress() -> None:
    assert backups_rules.time_left(30.0, 25.0) == 90.0
    assert backups_rules.time_left(30.0, None) is None and backups_rules.time_left(30.0, 0.5) is None
    assert backups_rules.time_left(30.0, 101.0) == 0.0


def member(name: str, standing: Standing, **more: t.Any) -> Member:
    known = {"written_lsn": "0/5000000", "replayed_lsn": "0/5000000", "receiving_from": "p", "replay_paused": False}
    return Member(name=name, region="a", standing=standing, **{**known, **more})


PRIMARY = member("a1", Standing.PRIMARY)
UNFIT: list[tuple[dict[str, t.Any], str]] = [
    ({"receiving_from": None}, "a2 does not stream"),
    ({"replay_paused": True}, "a2 does not replay"),
    ({"replayed_lsn": "0/0"}, "a2 is 83886080 bytes behind"),
]


def test_files_are_read_from_the_first_standby_if_it_is_healthy() -> None:
    first, second = member("a2", Standing.STANDBY), member("b1", Standing.STANDBY)
    assert backups_rules.standby([PRIMARY, first, second]) == ("a2", "")
    assert backups_rules.standby([member("a2", Standing.UNSEEN), PRIMARY, second]) == ("b1", "")
    for fault, why in UNFIT:
        # pgBackRest would also choose this standby.
        assert backups_rules.standby([PRIMARY, member("a2", Standing.STANDBY, **fault), second]) == (None, why)
    assert backups_rules.standby([PRIMARY])[0] is None
    assert backups_rules.standby([first])[1] == "no member answers as primary"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a restored copy with its manifest. test_content_facts.py does this with real servers."""

from __future__ import annotations

import copy
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_rules as judge

DATABASE = {
    "connectable": True, "encoding": "UTF8", "collate": "en_US.UTF-8", "ctype": "en_US.UTF-8", "provider": "c",
    "collation_recorded": "2.36", "collation_actual": "2.36",
}  # fmt: skip
HELD: dict[str, t.Any] = {
    "cluster": {
        "roles": {"clerk": "a"}, "memberships": [], "passwords": "b", "tablespaces": {"pg_default": "c"},
        "databases": {"app": DATABASE},
    },
    "databases": {
        "app": {
            "relations": {
                "public.t": {"rows": 2, "hash": "7", "bytes": 8192, "written": 2},
                "public.big": {"rows": 9, "hash": None, "bytes": 81920, "written": 9},
                "pg_catalog.pg_proc": {"rows": 5, "hash": "1", "bytes": 8192, "written": 0},
                "pg_catalog.pg_largeobject": {"rows": 1, "hash": "3", "bytes": 8192, "written": 0},
            },
            "sequences": {"public.up": {"last": 10, "step": 1}, "public.down": {"last": -10, "step": -1}},
            "extensions": {"plpgsql": "1.0"}, "large_objects": {"count": 1}, "counts": {"indexes": 3},
        }
    },
    "unseen": {},
}  # fmt: skip


def compared(change: t.Callable[[dict[str, t.Any]], t.Any], **more: t.Any) -> dict[str, tuple[str, str]]:
    found = copy.deepcopy(HELD)
    change(found)
    checks = judge.compare(HELD, found, **more)
    return {check.name: (check.verdict.value, check.reason) for check in checks if check.verdict.value != "passed"}


def app(side: dict[str, t.Any]) -> dict[str, t.Any]:
    return t.cast("dict[str, t.Any]", side["databases"]["app"])


def test_equal_content_passes() -> None:
    assert compared(lambda found: None) == {}


@pytest.mark.parametrize(("last", "verdict"), [(10, None), (42, None), (9, "failed"), (None, "failed")])
def test_a_sequence_may_be_ahead_but_not_behind(last: int | None, verdict: str | None) -> None:
    found = compared(lambda side: app(side)["sequences"]["public.up"].update(last=last))
    assert found.get("content: sequences", (None,))[0] == verdict


@pytest.mark.parametrize("how", ["standby", "primary"])
@pytest.mark.parametrize("unused", [2, 3, 4])
def test_a_sequence_may_be_behind_a_standby_by_exactly_its_unused_values(how: str, unused: int) -> None:
    sequences = {"public.up": {"last": 7, "step": 1}, "public.down": {"last": -7, "step": -1}}
    found = copy.deepcopy(HELD)
    app(found).update(sequences=sequences, unused=dict.fromkeys(sequences, unused))
    passed = all(check.verdict.value == "passed" for check in judge.compare({**HELD, "how": how}, found))
    assert passed == ((how, unused) == ("standby", 3))


def test_a_descending_sequence_is_behind_if_it_is_higher() -> None:
    assert compared(lambda side: app(side)["sequences"]["public.down"].update(last=-42)) == {}
    assert "content: sequences" in compared(lambda side: app(side)["sequences"]["public.down"].update(last=-9))


def test_a_counted_table_is_reported_and_unknown_if_all_hashes_are_required() -> None:
    assert judge.not_tested(HELD)[0] == "content of app: public.big, only its rows are counted"
    found = compared(lambda side: None, thorough=True)
    assert found == {
        "content: all of it is hashed": ("unknown", "rows were counted, but not hashed, in app: public.big")
    }


def test_a_missing_database_fails_together_with_its_tables() -> None:
    found = compared(lambda side: side["databases"].clear() or side["cluster"]["databases"].clear())
    assert found["content: databases"] == ("failed", "app is missing")
    assert found["content: tables"][0] == found["content: large objects"][0] == "failed"


def test_unreadable_content_fails_but_a_missing_library_is_unknown() -> None:
    broken = compared(lambda side: side["unseen"].update({"app: public.t": "ERROR:  invalid page in block 7"}))
    assert broken["content: tables"] == ("failed", "app: public.t cannot be read: ERROR:  invalid page in block 7")
    lacking = compared(lambda side: side["unseen"].update({"app: public.t": 'could not access file "$libdir/postgis"'}))
    assert lacking["content: tables"][0] == "unknown"


def test_content_that_the_manifest_could_not_read_is_unknown() -> None:
    expected = copy.deepcopy(HELD)
    expected["unseen"] = {"app: public.t": "it was written to while it was read"}
    del app(expected)["relations"]["public.t"]
    checks = {check.name: check.verdict.value for check in judge.compare(expected, HELD)}
    assert checks["content: tables"] == "passed"
    assert checks["content: the manifest saw everything"] == "unknown"


def test_a_database_that_refused_the_manifests_connection_is_unknown() -> None:
    expected = copy.deepcopy(HELD)
    expected["unseen"] = {"app": "permission denied for database"}
    expected["databases"] = {}
    checks = {check.name: check.verdict.value for check in judge.compare(expected, HELD)}
    assert "failed" not in checks.values()
    assert checks["content: the manifest saw everything"] == "unknown"


@pytest.mark.parametrize("unseen", ["app", "app: extensions", "app: counts", "cluster"])
def test_content_that_changed_during_the_manifest_is_unknown(unseen: str) -> None:
    """The copy ends between both readings of a primary, so it may have either state."""
    expected = copy.deepcopy(HELD)
    expected["unseen"] = {unseen: "it changed while it was read"}
    if unseen == "cluster":
        expected["cluster"].update(roles={}, tablespaces={}, databases={})
    else:
        app(expected).update(extensions={"hstore": "1.8"}, counts={"indexes": 4})
        expected["unseen"] |= {f"app: {kind}": "" for kind in ("extensions", "counts")}
    assert {check.verdict.value for check in judge.compare(expected, HELD)} <= {"passed", "unknown"}


def test_a_manifest_without_tables_is_unknown() -> None:
    expected = copy.deepcopy(HELD)
    app(expected)["relations"].clear()
    checks = {check.name: check.verdict.value for check in judge.compare(expected, expected)}
    assert checks["content: tables"] == checks["content: catalogs"] == "unknown"


def test_another_sort_order_is_unknown_and_an_outdated_collation_fails() -> None:
    other = compared(lambda side: side["cluster"]["databases"]["app"].update(collation_actual="2.41"))
    assert other == {
        "content: collations": ("unknown", "this host has another collation version: app: 2.41, the member has 2.36")
    }
    expected = copy.deepcopy(HELD)
    expected["cluster"]["databases"]["app"]["collation_recorded"] = "2.31"
    checks = {check.name: check.verdict.value for check in judge.compare(expected, expected)}
    assert checks["content: collations"] == "failed"


def test_a_reason_names_some_differences_and_counts_the_others() -> None:
    found = compared(lambda side: app(side)["extensions"].update({f"e{n}": "1" for n in range(9)}))
    assert found["content: extensions"][1].endswith("and 4 more")


@pytest.mark.parametrize(
    ("in_use", "restored", "wrong"),
    [(True, True, set()), (True, False, {"failed"}), (False, True, {"unknown"})],
)
def test_a_table_in_use_on_a_single_member_must_be_there(in_use: bool, restored: bool, wrong: set[str]) -> None:
    name, found = "app: public.busy", copy.deepcopy(HELD)
    manifest = {**HELD, "unseen": {name: "it was written"}, "in_use": [name] * in_use}
    app(found)["relations"].update({"public.busy": app(found)["relations"]["public.t"]} if restored else {})
    assert {check.verdict.value for check in judge.compare(manifest, found)} - {"passed"} == wrong
    assert any(name in limit for limit in judge.not_tested(manifest)) == in_use

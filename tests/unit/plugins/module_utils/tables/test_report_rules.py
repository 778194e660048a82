# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The comparison with the temporary copy, and the text around the printed SQL."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import report_rules

COPY = {"rows": 2, "sums": {"": "1", "day": "2"}}


@pytest.mark.parametrize(
    ("restored", "verdict", "reason"),
    [
        (COPY, "passed", "2 rows equal"),
        (None, "unknown", "no answer"),
        ({"rows": 0, "sums": {}}, "failed", "it has 0 rows, but the temporary copy had 2"),
        ({"rows": 2, "sums": {"": "9", "day": "9"}}, "failed", "its values differ"),
        ({"rows": 2, "sums": {"": "1", "day": "9"}}, "failed", "generated column day"),
    ],
)
def test_only_equal_rows_pass(restored: t.Any, verdict: str, reason: str) -> None:
    check = report_rules.copied(COPY, restored, "no answer")
    assert check.verdict == verdict and reason in check.reason


def test_psql_does_not_run_all_sql_for_the_user() -> None:
    odd = {"table t\nALTER ROLE mallory SUPERUSER;": "CREATE TABLE t\n();\r\\! id"}
    lines = report_rules.script(report_rules.Result("then", {}, {}, odd)).splitlines()
    assert lines[1] == "\\quit"
    assert [line for line in lines[2:] if line and not line.startswith("--")] == [], "a name does not end its comment"

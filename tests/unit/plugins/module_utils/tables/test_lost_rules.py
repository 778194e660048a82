# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A superuser gets no SQL to paste that would run code of the table's owner."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.lost_rules import runs_code


@pytest.mark.parametrize(
    ("name", "selected", "runs"),
    [
        ("view v", "'a'::text, t.id", False),
        ("view v", "'{1}'::public.checked[]", True),
        ("view v", """'{1}'::"my schema".checked[]""", True),
        ("materialized view v", "t.id", True),
    ],
)
def test_objects_that_run_code_when_they_are_created(name: str, selected: str, runs: bool) -> None:
    assert runs_code([name], [f"CREATE {name} AS SELECT {selected} FROM public.t"]) is runs

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The deadlines of reporting duties."""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record.duty_rules import deadlines


@pytest.mark.parametrize(
    ("law", "events", "due"),
    [
        ("nis2", [], []),
        ("nis2", ["01-01T10 aware", "01-01T15 aware"], ["01-02T10", "01-04T10"]),
        ("nis2", ["01-31T10 nis2_notification"], ["02-28T10"]),
        ("nis2", ["12-31T10 nis2_notification"], ["01-31T10"]),
        ("dora", ["01-01T10 aware"], []),
        ("dora", ["01-01T10 aware", "01-01T11 classified_major"], ["01-01T15"]),
        ("dora", ["01-01T10 aware", "01-02T08 classified_major"], ["01-02T10"]),
        ("dora", ["01-01T10 aware", "01-02T11 classified_major"], ["01-02T15"]),
        ("dora", ["01-01T10 dora_notification"], ["01-04T10"]),
        ("dora", ["01-03T10 dora_intermediate_report", "01-09T10 dora_intermediate_report"], ["02-09T10"]),
        ("gdpr", ["01-01T10 aware"], []),
        ("gdpr", ["01-01T10 aware", "01-02T10 personal_data"], ["01-04T10"]),
        ("gdpr", ["01-02T10 personal_data"], ["01-05T10"]),
    ],
)
def test_deadlines_start_with_what_a_person_recorded(law: str, events: list[str], due: list[str]) -> None:
    entries = [{"kind": "alerts", "occurred_at": "2027-01-01T00:00:00Z"}]
    entries += [
        {"kind": "decided", "occurred_at": f"2027-{at}:00:00Z", "what": what} for at, what in map(str.split, events)
    ]
    assert [f"{one.due:%m-%dT%H}" for one in deadlines(entries, [law])] == due

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Valid settings that harm the cluster."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import harm_rules


@pytest.mark.parametrize("name", ["zero_damaged_pages", "Ignore_Checksum_Failure", "ignore_invalid_pages"])
def test_a_setting_that_hides_damage_may_only_be_off(name: str) -> None:
    values = [True, "on", "t", "Y", 1, False, "OFF", "f", "no", 0]
    assert [len(harm_rules.refused({name: value}, {})) for value in values] == [1] * 5 + [0] * 5


@pytest.mark.parametrize(
    ("settings", "said"),
    [
        ({"autovacuum": False}, ["autovacuum is off"]),
        ({"Track_Counts": "off", "autovacuum": True}, ["track_counts is off"]),
        ({"work_mem": "4GB"}, ["work_mem is 4GB"]),
        ({"work_mem": 4194304}, ["work_mem is 4194304"]),
        ({"work_mem": "1 GB"}, []),
        ({"work_mem": "64 MegaBytes"}, []),
    ],
)
def test_a_risky_setting_is_named(settings: dict[str, t.Any], said: list[str]) -> None:
    assert [one.split(":")[0] for one in harm_rules.warnings(settings, 20, 24000)] == said

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which Patroni may take the lock in an empty etcd."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.etcd_rules import Plan, plan

MEMBERS = ["a", "b", "c"]
LOST = {"x": ["data"], "y": [], "z": []}


def planned(
    hosts: t.Any = LOST, primary: str | None = "b", informed: t.Any = MEMBERS, hazards: t.Any = (), chosen: str = ""
) -> Plan:
    members = [{"name": name, "ssh_answers": True} for name in MEMBERS]
    cluster = {"primary": primary, "members": members, "hazards": [{"code": code} for code in hazards]}
    return plan(hosts, members=MEMBERS, cluster=cluster, informed=informed, chosen=chosen)


@pytest.mark.parametrize(
    ("hosts", "anew"),
    [
        ({**LOST, "y": ["data"]}, False),
        ({**LOST, "w": ["data"]}, True),
        ({"x": ["data"], "y": ["data"], "z": ["data", "replaced"]}, True),
    ],
)
def test_etcd_begins_empty_without_a_majority_or_after_a_killed_run(hosts: t.Any, anew: bool) -> None:
    made = planned(hosts)
    assert (made.anew, bool(made.restarted)) == (anew, anew)


def test_members_that_know_each_other_all_go_on_and_the_primary_first() -> None:
    assert (planned().stopped, planned().restarted) == ([], ["b", "a", "c"])


def test_with_a_silent_member_patroni_runs_only_on_the_primary_even_if_another_was_chosen() -> None:
    made = planned(informed=["a", "b"], chosen="a")
    assert (made.stopped, made.restarted) == (["a", "c"], ["b"])


@pytest.mark.parametrize("doubt", [{"informed": ["a"]}, {"hazards": ["two_primaries"]}])
def test_without_one_primary_a_person_must_choose_a_member(doubt: dict[str, t.Any]) -> None:
    assert all(planned(primary=None, chosen=chosen, **doubt).is_refused for chosen in ("", "x"))
    made = planned(primary=None, chosen="c", **doubt)
    assert (made.is_refused, made.stopped, made.restarted) == (False, ["a", "b"], ["c"])

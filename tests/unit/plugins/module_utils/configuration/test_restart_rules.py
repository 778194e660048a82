# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order of restarts:

every standby must be able to start and to follow. The primary restarts only if this is allowed.
"""

from __future__ import annotations

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.restart_rules import (
    NEEDED,
    Fixed,
    Member,
    Waiting,
    plan,
    waiting,
)

LIMITS = dict.fromkeys(NEEDED, 100)
UP = (Waiting("max_connections", "100", "300"),)
DOWN = (Waiting("max_connections", "100", "50"),)
ANY = (Waiting("shared_buffers", "16384", "32768"),)


def cluster(waiting: tuple[Waiting, ...], *, primary: tuple[Waiting, ...] | None = None) -> list[Member]:
    return [
        Member("a1", primary=True, waiting=waiting if primary is None else primary, limits=LIMITS),
        Member("a2", primary=False, waiting=waiting, limits=LIMITS),
        Member("b1", primary=False, waiting=waiting, limits=LIMITS),
    ]


@pytest.mark.parametrize("waiting", [UP, ANY, UP + ANY])
def test_standbys_restart_first_and_the_primary_only_if_it_may(waiting: tuple[Waiting, ...]) -> None:
    members = cluster(waiting)
    assert plan(members, allowed=True, primary_allowed=True).now == ("a2", "b1", "a1")
    careful = plan(members, allowed=True, primary_allowed=False)
    assert (careful.now, careful.later) == (("a2", "b1"), ("a1",))
    assert [step.playbook for step in careful.steps] == ["switchover"]


@pytest.mark.parametrize("waiting", [DOWN, DOWN + ANY, (*DOWN, Waiting("max_wal_senders", "100", "200"))])
def test_the_primary_restarts_first_if_a_required_setting_decreases(waiting: tuple[Waiting, ...]) -> None:
    members = cluster(waiting)
    assert plan(members, allowed=True, primary_allowed=True).now == ("a1", "a2", "b1")
    careful = plan(members, allowed=True, primary_allowed=False)
    assert (careful.now, careful.later) == ((), ("a1", "a2", "b1"))
    [step] = careful.steps
    assert step.playbook == "site" and "postgresql_restart_primary_allowed" in step.variables
    assert "Do not switch over" in step.does


def test_remaining_standbys_restart_after_the_primary_has_a_lower_value() -> None:
    members = cluster(DOWN, primary=())
    lowered = [Member("a1", primary=True, limits={**LIMITS, "max_connections": 50}), *members[1:]]
    assert plan(lowered, allowed=True, primary_allowed=False).now == ("a2", "b1")
    assert plan(members, allowed=True, primary_allowed=True).now == ()


def test_a_standby_below_its_primary_restarts_only_with_the_higher_value() -> None:
    larger = Member("a1", primary=True, limits={**LIMITS, "max_connections": 300})
    assert plan([larger, *cluster(UP)[1:]], allowed=True, primary_allowed=False).now == ("a2", "b1")
    assert plan([larger, *cluster(ANY)[1:]], allowed=True, primary_allowed=False).now == ()


def test_without_a_restart_of_the_primary_settings_can_only_increase() -> None:
    assert plan(cluster(UP)[1:], allowed=True, primary_allowed=False).now == ("a2", "b1")
    alone = plan(cluster(DOWN)[1:], allowed=True, primary_allowed=True)
    assert alone.now == () and alone.steps[0].variables == {"--limit": None}


def test_the_plan_contains_all_restarts_and_only_requested_ones() -> None:
    asked = plan(cluster(UP), allowed=False, primary_allowed=True)
    assert (asked.now, asked.later, asked.settings) == ((), ("a1", "a2", "b1"), ("max_connections",))
    assert [(step.playbook, step.does) for step in asked.steps] == [
        ("site", "restart a2 and b1, one at a time"),
        ("switchover", "restart a1 as a standby, without a failed transaction"),
    ]


def test_the_order_does_not_depend_on_the_order_of_the_answers() -> None:
    members = cluster(UP)
    assert plan(members[::-1], allowed=True, primary_allowed=True) == plan(members, allowed=True, primary_allowed=True)


def test_without_pending_settings_there_is_no_restart() -> None:
    assert plan(cluster(()), allowed=True, primary_allowed=True).steps == ()


@pytest.mark.parametrize("primary_allowed", [True, False])
def test_configure_restarts_the_primary_last_and_through_a_switchover(primary_allowed: bool) -> None:
    found = plan(cluster(UP), allowed=True, primary_allowed=primary_allowed, playbook="configure")
    assert (found.now, found.switches, found.later, found.steps) == (("a2", "b1"), True, (), ())


def test_configure_restarts_the_primary_directly_if_a_required_setting_decreases() -> None:
    found = plan(cluster(DOWN), allowed=True, primary_allowed=True, playbook="configure")
    assert (found.now, found.switches, found.falling) == (("a1", "a2", "b1"), False, ("max_connections",))


@pytest.mark.parametrize(
    ("waiting", "does", "permissions"),
    [
        (UP, "restart a2 and b1, one at a time, and then a1 as a standby, after a switchover", 1),
        (DOWN, "max_connections decreases, so a1 restarts first", 2),
    ],
)
def test_without_permission_one_command_restarts_all_members(
    waiting: tuple[Waiting, ...], does: str, permissions: int
) -> None:
    found = plan(cluster(waiting), allowed=False, primary_allowed=False, playbook="configure")
    assert (found.now, found.switches, set(found.later)) == ((), False, {"a1", "a2", "b1"})
    [step] = found.steps
    assert step.does.startswith(does)
    assert (step.playbook, len(step.variables)) == ("configure", permissions)


def test_configure_does_not_decrease_and_increase_required_settings_at_once() -> None:
    both = (*DOWN, Waiting("max_wal_senders", "100", "200"))
    found = plan(cluster(both), allowed=True, primary_allowed=True, playbook="configure")
    assert found.now == ()
    assert "increase it in a second run" in found.steps[0].does


def test_a_new_file_shows_which_settings_will_wait_for_a_restart() -> None:
    fixed = [
        Fixed("max_connections", "100", "100", "100", pending=False),
        Fixed("shared_buffers", "16384", "128MB", "16384", pending=False),
        Fixed("max_worker_processes", "16", "16", "8", pending=False),
        Fixed("max_wal_senders", "10", "20", "10", pending=True),
        Fixed("cluster_name", "it's", "it's", "", pending=False),
    ]
    text = "# max_connections = 1\nmax_connections = 300\nshared_buffers = 128MB\nCluster_name = 'it''s'\n"
    # max_worker_processes is not in the new file, and max_wal_senders returns to the value in use.
    assert waiting(fixed, text) == (
        Waiting("max_connections", "100", "300"), Waiting("max_worker_processes", "16", "8")
    )  # fmt: skip
    assert waiting(fixed) == (Waiting("max_wal_senders", "10", "20"),)

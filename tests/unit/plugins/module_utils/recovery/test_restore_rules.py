# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import re
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.restore_rules import Asked, Plan, Site, plan

SITE = Site({"pg-a1": "a", "pg-a2": "a", "pg-b1": "b"}, repository="a")
ALL_MEMBERS = list(SITE.members)


def cluster(primary: str | None = None, engine: str = "manual", **standing: str) -> dict[str, t.Any]:
    """The result of cluster_info. Members that are not named do not answer."""
    return {
        "primary": primary,
        "engine": engine,
        "members": [
            {"name": name, "region": region, "standing": standing.get(name.replace("-", "_"), "unseen")}
            for name, region in SITE.members.items()
        ],
    }


def planned(asked: Asked | None = None, seen: t.Any = None, **earlier: str) -> Plan:
    left = {name.replace("_", "-"): [mark] for name, mark in earlier.items()}
    return plan(seen or cluster(), SITE, asked or Asked(), left)


def test_the_primary_is_restored() -> None:
    assert planned(seen=cluster("pg-b1")) == Plan("pg-b1", ALL_MEMBERS, [], [], False)


def test_without_a_primary_the_first_member_is_restored() -> None:
    assert planned().member == "pg-a1"


def test_a_restore_continues_on_the_member_where_it_began() -> None:
    assert planned(pg_a2="begun").member == "pg-a2"
    assert planned(pg_a2="begun", pg_b1="required").member == "pg-b1"


def test_a_primary_has_replayed_all_that_an_earlier_run_left() -> None:
    assert planned(seen=cluster("pg-a2"), pg_b1="required").member == "pg-a2"


def test_acknowledged_rows_of_the_receiver_are_not_lost() -> None:
    with pytest.raises(
        RefusedError, match=r"if pg-a2 is restored first, acknowledged rows are lost.* to pg-b1, and to no other member"
    ):
        planned(Asked(member="pg-a2"), pg_b1="required")
    assert planned(Asked(member="pg-a2", newest=False), pg_b1="required").member == "pg-a2"


def test_a_member_that_does_not_exist_is_refused() -> None:
    with pytest.raises(InputError) as caught:
        planned(Asked(member="pg-c1"))
    assert caught.value.possible == "pg-a1, pg-a2, pg-b1"


def with_removed(**member: t.Any) -> dict[str, t.Any]:
    seen = cluster()
    return {**seen, "members": [*seen["members"], {"name": "pg-c1", "region": "a", **member}]}


@pytest.mark.parametrize("standing", ["primary", "standby", "stalled", "starting", "unseen"])
def test_a_member_that_runs_outside_the_inventory_is_refused(standing: str) -> None:
    with pytest.raises(RefusedError, match="PostgreSQL runs on pg-c1"):
        planned(seen=with_removed(standing=standing, login_refused=standing == "unseen"))


@pytest.mark.parametrize("standing", ["refused", "unseen"])
def test_a_member_that_is_away_may_leave_the_inventory(standing: str) -> None:
    assert planned(seen=with_removed(standing=standing)).removed == ["pg-c1"]
    assert planned(Asked(lost_region="a", accept_loss="fire"), with_removed(standing=standing)).removed == []


def test_a_lost_region_is_left_out_with_its_repository() -> None:
    found = planned(Asked(lost_region="a", accept_loss="it is dark"), pg_a2="begun")
    assert (found.member, found.members, found.without_repository) == ("pg-b1", ["pg-b1"], True)
    assert [member["name"] for member in found.given_up] == ["pg-a1", "pg-a2"]


def test_the_repository_stays_if_another_region_is_lost() -> None:
    found = planned(Asked(lost_region="b", accept_loss="it is dark"))
    assert (found.members, found.without_repository) == (["pg-a1", "pg-a2"], False)


@pytest.mark.parametrize(
    ("error", "said", "region", "seen"),
    [
        (InputError, "Possible: a, b", "z", cluster()),
        (RefusedError, "region a is not lost: pg-a2 answers", "a", cluster(pg_a2="standby")),
        (RefusedError, "region a is not lost: pg-a1, pg-a2 answer[.]", "a", cluster(pg_a1="primary", pg_a2="standby")),
        (RefusedError, "transactions that had not reached the object store", "a", cluster()),
        (RefusedError, "transactions that had not reached the repository host", "b", cluster()),
    ],
)
def test_a_region_is_given_up_only_if_it_is_lost_and_the_loss_is_accepted(
    error: type[ResilienceError], said: str, region: str, seen: t.Any
) -> None:
    with pytest.raises(error) as caught:
        planned(Asked(lost_region=region), seen)
    message = caught.value.as_result()["msg"]
    assert re.search(said, message), message
    assert not caught.value.changed


def test_nothing_can_be_restored_without_the_only_region() -> None:
    with pytest.raises(InputError, match="all members are in region a"):
        plan(cluster(), Site({"pg-a1": "a"}, "a"), Asked(lost_region="a"), {})

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the action restore_plan_info reads from the inventory and the hosts.

test_restore_rules.py tests the choice itself.
"""

from __future__ import annotations

import types
import typing as t

import pytest
from described import described

from ansible_collections.fraiseql.resilience.plugins.action import restore_plan_info

VARIABLES = {
    "resilience_cluster": "orders",
    "resilience_layout": described(
        {"pg-a1": {"resilience_region": 1}, "pg-b1": {"resilience_region": 2}, "repo": {"resilience_region": 1}},
        members=["pg-a1", "pg-b1"],
    ),
}  # fmt: skip
MEMBERS = [{"name": "pg-a1", "region": 1, "standing": "unseen"}, {"name": "pg-b1", "region": 2, "standing": "unseen"}]


def planned(monkeypatch: pytest.MonkeyPatch, **asked: t.Any) -> dict[str, t.Any]:
    usual = {name: option.get("default") for name, option in restore_plan_info.ARGUMENTS.items()}
    cluster = {"primary": None, "timeline": 3, "engine": "manual", "members": MEMBERS}
    given = {**usual, "cluster": cluster, **asked}
    monkeypatch.setattr(restore_plan_info.ActionModule, "validate_argument_spec", lambda _self, _spec: (None, given))
    monkeypatch.setattr("ansible.plugins.action.ActionBase.run", lambda *_given: {})
    nothing: t.Any = None
    task = t.cast("t.Any", types.SimpleNamespace(async_val=0, check_mode=False))
    return restore_plan_info.ActionModule(task, nothing, nothing, nothing, nothing, nothing).run(None, VARIABLES)


def test_the_newest_state_is_restored_by_default(monkeypatch: pytest.MonkeyPatch) -> None:
    found = planned(monkeypatch)
    assert {name: found[name] for name in ("member", "type", "target", "timeline", "repo", "keep", "reuse")} == {
        "member": "pg-a1", "type": "default", "target": "", "timeline": None, "repo": "", "keep": True, "reuse": True,
    }  # fmt: skip


def test_without_the_repositorys_region_the_object_store_is_used(
    monkeypatch: pytest.MonkeyPatch,
) -> None:
    found = planned(monkeypatch, lost_region="1", accept_loss="it is dark")
    assert (found["member"], found["repo"], found["without_repository"]) == ("pg-b1", "2", True)


def test_a_host_that_cannot_be_reached_has_no_earlier_restore(monkeypatch: pytest.MonkeyPatch) -> None:
    away = {"item": MEMBERS[0], "unreachable": True}
    there = {"item": MEMBERS[1], "stdout_lines": ["begun"]}
    assert planned(monkeypatch, earlier=[away, there])["member"] == "pg-b1"


def test_a_refusal_contains_the_next_step(monkeypatch: pytest.MonkeyPatch) -> None:
    found = planned(monkeypatch, lost_region="3")
    assert found["failed"]
    assert "correct resilience_lost_region" in found["msg"]

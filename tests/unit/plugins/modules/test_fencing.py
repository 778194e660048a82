# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module fencing chooses the method for the fence."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.modules import fencing

GIVEN: dict[str, t.Any] = {
    "member": "pg-a1",
    "state": "fenced",
    "method": "agent",
    "agent": "fence_test",
    "options": '{"plug": 3}',
    "timeout": 5.0,
    "descriptor": "/nowhere/member.json",
}


def test_a_fence_agent_needs_no_descriptor_and_gets_its_options_as_text(monkeypatch: pytest.MonkeyPatch) -> None:
    asked = []

    def by_agent(agent: t.Any, member: str, timeout: float, *, check_mode: bool, run: t.Any) -> tuple[bool, str]:
        asked.append((agent.path, agent.options, member, timeout, check_mode))
        return True, "it is off"

    monkeypatch.setattr(fencing.fencing, "by_agent", by_agent)
    assert fencing.act(GIVEN, False) == {"changed": True, "verdict": "passed", "proof": "it is off"}
    assert asked == [("fence_test", {"plug": "3"}, "pg-a1", 5.0, False)]


def test_removing_a_fence_never_switches_a_host_off(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fencing.fencing, "by_agent", pytest.fail)
    monkeypatch.setattr(fencing.fencing, "undo_agent", lambda *_given, **_named: (True, "it is on"))
    assert fencing.act({**GIVEN, "state": "unfenced"}, False)["proof"] == "it is on"
    with pytest.raises(InputError, match="nothing to undo"):
        fencing.act({**GIVEN, "state": "unfenced", "method": "quorum"}, False)


QUORUM = {
    **GIVEN,
    "method": "quorum",
    "synchronous_standby_names": 'ANY 1 ("pg-a2", "repo-a-receiver")',
    "candidate": "pg-a2",
}


def test_a_broken_quorum_is_a_proof_and_changes_nothing() -> None:
    answer = fencing.act({**QUORUM, "detached": ["repo-a-receiver"]}, False)
    assert (answer["changed"], answer["verdict"]) == (False, "passed")
    assert "none of them can still confirm it" in answer["proof"]


@pytest.mark.parametrize("names", ['ANY 1 ("pg-a2", "repo-a-receiver")', "", "*"])
def test_without_a_proof_it_fails_and_names_the_hosts_that_may_confirm(names: str) -> None:
    with pytest.raises(
        UnknownError,
        match="is not fenced",
    ) as error:
        fencing.act({**QUORUM, "synchronous_standby_names": names, "detached": []}, False)
    assert error.value.changed is False
    assert error.value.next_step


@pytest.mark.parametrize("state", ["fenced", "unfenced"])
def test_a_host_fences_only_its_own_member(tmp_path: Path, state: str) -> None:
    given = {**GIVEN, "method": "host", "state": state, "descriptor": str(tmp_path / "member.json")}
    with pytest.raises(InputError, match="this host is not a member of a cluster"):
        fencing.act(given, False)
    (tmp_path / "member.json").write_text('{"name": "pg-a2"}')
    with pytest.raises(InputError, match="pg-a1 must be fenced on its own host, and this host is pg-a2"):
        fencing.act(given, False)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module demotion: the request of each state, and no request in check mode."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed
from ansible_collections.fraiseql.resilience.plugins.modules import demotion

UNIT = armed.DEMOTION


@pytest.fixture
def given(tmp_path: Path) -> dict[str, t.Any]:
    descriptor = tmp_path / "member.json"
    descriptor.write_text(json.dumps({"data_dir": str(tmp_path), "os_user": "postgres", "unit": "pg.service"}))
    return {"token": "T", "deadline": 60.0, "timeout": 5.0, "candidate": "pg-a2", "descriptor": str(descriptor)}


def test_preparing_a_stop_is_a_change_with_its_events(given: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch) -> None:
    asked = []

    def arm(unit: armed.Armed, *rest: t.Any, way_back: str, run: t.Any) -> dict[str, t.Any]:
        asked.append((unit, *rest, way_back))
        return {"events": [{"name": "armed"}]}

    monkeypatch.setattr(armed, "arm", arm)
    monkeypatch.setattr(demotion.hanging_peers, "put_last", lambda *_member, **_options: (False, False))
    settings = Path(given["descriptor"]).with_name("postgresql.auto.conf")
    settings.write_text("recovery_target_lsn = '0/1'\n")
    assert demotion.act({**given, "state": "armed"}, False) == {"changed": True, "events": [{"name": "armed"}]}
    assert asked == [(UNIT, "T", 60.0, "postgres", ["--candidate=pg-a2"], "pg.service")]
    assert settings.read_text() == ""


def test_waiting_changes_nothing_and_returns_the_result(
    given: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch
) -> None:
    said = {"events": []}
    asked = []

    def await_end(*rest: t.Any) -> dict[str, t.Any]:
        asked.append(rest)
        return {**said, "state": "stopped", "token": "T"}

    monkeypatch.setattr(armed, "await_end", await_end)
    assert demotion.act({**given, "state": "awaited"}, False) == {"changed": False, **said}
    assert asked == [(UNIT, "T", "stopped", 5.0)]


@pytest.mark.parametrize(("state", "changed"), [("armed", True), ("awaited", False)])
def test_check_mode_does_not_prepare_or_wait(
    given: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch, state: str, changed: bool
) -> None:
    monkeypatch.setattr(armed, "arm", pytest.fail)
    monkeypatch.setattr(armed, "await_end", pytest.fail)
    assert demotion.act({**given, "state": state}, True) == {"changed": changed, "events": []}


@pytest.mark.parametrize("active", [True, False])
def test_cancelling_is_a_change_only_if_a_stop_was_prepared(
    given: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch, active: bool
) -> None:
    monkeypatch.setattr(armed, "is_active", lambda _unit, run: active)
    with monkeypatch.context() as check:
        check.setattr(armed, "disarm", pytest.fail)
        assert demotion.act({**given, "state": "disarmed"}, True) == {"changed": active}
    monkeypatch.setattr(armed, "disarm", lambda _unit, run: active)
    assert demotion.act({**given, "state": "disarmed"}, False) == {"changed": active}


def test_a_host_that_is_no_member_is_refused(given: dict[str, t.Any]) -> None:
    with pytest.raises(InputError, match="this host is not a member of a cluster"):
        demotion.act({**given, "state": "standby", "descriptor": "/nowhere/member.json"}, False)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module patroni: the request of each state, and no request in check mode."""

from __future__ import annotations

import contextlib
import json
import types
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni as collect
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, server_log
from ansible_collections.fraiseql.resilience.plugins.modules import patroni

LED = {"members": [{"name": "pg-a2", "role": "leader", "state": "running"}]}


class Rest:
    """Simulates Patroni's API. Records the changes. ``leaderless``: how often there is no leader yet."""

    def __init__(self, config: dict[str, t.Any], leaderless: int = 0, silent: int = 0) -> None:
        self.config, self.leaderless, self.silent = config, leaderless, silent
        self.changes: list[tuple[str, str, t.Any]] = []

    def __call__(
        self, _place: t.Any, path: str, _tls: t.Any, *, method: str, body: t.Any, timeout: float
    ) -> tuple[int, t.Any]:
        if self.silent:
            self.silent -= 1
            raise OSError("connection refused")
        if method != "GET":
            self.changes.append((method, path, body))
            return 200, "done"
        if path == "/config":
            return 200, self.config
        self.leaderless -= 1
        return 200, LED if self.leaderless < 0 else {"members": []}


@pytest.fixture
def given(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> dict[str, t.Any]:
    monkeypatch.setattr(patroni, "INTERVAL", 0.01)
    descriptor = tmp_path / "member.json"
    tls = {"port": 8009, "ca": "ca", "cert": "cert", "key": "key"}
    member = {"name": "pg-a1", "address": "pg-a1", "cluster": "orders", "os_user": "root", "patroni": tls}
    member |= {"unit": "patroni.service", "data_dir": str(tmp_path)}
    descriptor.write_text(json.dumps(member), encoding="utf-8")
    monkeypatch.setattr(server_log, "path_of", lambda _member: str(tmp_path / "server.log"))
    given = {"token": "T", "candidate": "pg-a2", "deadline": 60.0, "timeout": 60.0, "fenced": [], "keep": False}
    return {**given, "descriptor": str(descriptor)}


@pytest.fixture
def rest(monkeypatch: pytest.MonkeyPatch) -> t.Callable[..., Rest]:
    def made(*words: t.Any, **more: t.Any) -> Rest:
        one = Rest(*words, **more)
        # The default was bound when the class was defined, so replace it there.
        monkeypatch.setattr(collect.Api.__init__, "__defaults__", (one,))
        return one

    return made


@pytest.mark.parametrize(("leaderless", "silent"), [(0, 0), (3, 0), (0, 3)])
def test_settings_that_differ_are_changed_once_there_is_a_leader(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], leaderless: int, silent: int
) -> None:
    api = rest({"ttl": 30, "loop_wait": 5}, leaderless=leaderless, silent=silent)
    wanted = {**given, "state": "configured", "config": {"ttl": 20, "loop_wait": 5}}
    assert patroni.act(wanted, False) == {"changed": True, "differences": {"ttl": 20}}
    assert api.changes == [("PATCH", "/config", {"ttl": 20})]


def test_equal_settings_are_not_sent_again(given: dict[str, t.Any], rest: t.Callable[..., Rest]) -> None:
    api = rest({"ttl": 20, "pause": True})
    assert patroni.act({**given, "state": "configured", "config": {"ttl": 20}}, False)["changed"] is False
    assert api.changes == []


def test_the_wait_for_a_configuration_has_a_limit(given: dict[str, t.Any], rest: t.Callable[..., Rest]) -> None:
    rest({"ttl": 20}, leaderless=10**9)
    with pytest.raises(UnknownError, match="has a leader"):
        patroni.act({**given, "state": "configured", "config": {}, "timeout": 0.2}, False)


@pytest.mark.parametrize(
    ("state", "change"),
    [
        ("reinitialized", ("POST", "/reinitialize", {"force": True})),
        ("restarted", ("POST", "/restart", {})),
    ],
)
def test_a_restart_is_always_requested(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], state: str, change: t.Any, monkeypatch: pytest.MonkeyPatch
) -> None:
    api = rest({})
    monkeypatch.setattr(patroni, "run", lambda *_given, **_more: types.SimpleNamespace(stdout=""))
    assert patroni.act({**given, "state": state}, False) == {"changed": True}
    assert api.changes == [change]


@pytest.mark.parametrize("collected", [False, True])
def test_a_member_whose_host_is_the_cause_is_not_rebuilt(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch, collected: bool
) -> None:
    api, line = rest({}), 'connection to server at "pg-a2" failed: FATAL:  password authentication failed for user "r"'
    Path(given["descriptor"]).with_name("server.log").write_text(line if collected else "", encoding="utf-8")
    journal = types.SimpleNamespace(stdout="" if collected else line)
    monkeypatch.setattr(patroni, "run", lambda *_given, **_more: journal)
    with pytest.raises(RefusedError, match="password authentication failed"):
        patroni.act({**given, "state": "reinitialized"}, False)
    assert api.changes == []


def test_a_rebuild_waits_for_a_patroni_that_was_restarted_to_keep_rows(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch
) -> None:
    api, refusals = rest({}), [RefusedError("running pg_rewind already in progress")]
    accept = collect.Api.change

    def change(*words: t.Any) -> t.Any:
        if refusals:
            raise refusals.pop()
        return accept(*words) or "reinitialize started"

    monkeypatch.setattr(collect.Api, "change", change)
    monkeypatch.setattr(patroni, "demand_curable", lambda *_given: None)
    monkeypatch.setattr(patroni.rejoin, "keep_before_rebuild", lambda _member, run: True)
    patroni.act({**given, "state": "reinitialized", "keep": True}, False)
    assert len(api.changes) == 1


def test_a_refusal_after_patronis_stop_reports_a_change(monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(*_given: t.Any, **_named: t.Any) -> None:
        raise RefusedError("the disk has no room")

    for name in ("_primary", "plan", "_stop"):
        monkeypatch.setattr(patroni.rejoin, name, lambda *_given, **_named: types.SimpleNamespace(fork_lsn="0/1"))
    monkeypatch.setattr(patroni.rejoin, "keep_before_patroni", refuse)
    with pytest.raises(RefusedError) as caught:
        patroni.rejoin.keep_before_rebuild({}, run=pytest.fail)
    assert caught.value.as_result()["changed"]


def test_rows_are_not_kept_beside_another_operation(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    monkeypatch.setattr(operation_lock, "DIRECTORY", tmp_path)
    monkeypatch.setattr(patroni.rejoin, "BUSY_SECONDS", 0.1)
    with operation_lock.alone("data", "restore", wait=1), pytest.raises(RefusedError):
        patroni.rejoin.keep_before_patroni({}, run=pytest.fail)


@pytest.mark.parametrize(("timeline", "kept"), [(3, True), (None, True), (2, False)])
def test_a_standby_with_other_wal_of_the_leaders_timeline_is_not_rebuilt(
    given: dict[str, t.Any], monkeypatch: pytest.MonkeyPatch, timeline: int | None, kept: bool
) -> None:
    journal = types.SimpleNamespace(stdout="ERROR:  requested starting point is ahead of the WAL flush position")
    monkeypatch.setattr(patroni, "run", lambda *_given, **_more: journal)
    known = [
        {"name": "pg-a2", "role": "leader", "timeline": 3},
        {"name": "pg-a1", "role": "replica", "timeline": timeline},
    ]
    with pytest.raises(RefusedError, match="old copy") if kept else contextlib.nullcontext():
        patroni.demand_curable(patroni.armed.member(given["descriptor"]), known)


def test_the_leader_is_not_rebuilt() -> None:
    with pytest.raises(RefusedError, match="leader"):
        patroni.demand_curable({"name": "pg-a1"}, [{"name": "pg-a1", "role": "leader"}])


def test_patronictl_gets_the_candidate(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch
) -> None:
    rest({})
    asked = []

    def arm(*words: t.Any, run: t.Any) -> dict[str, t.Any]:
        asked.append(words)
        return {"events": [{"name": "armed"}]}

    monkeypatch.setattr(armed, "arm", arm)
    assert patroni.act({**given, "state": "armed"}, False) == {"changed": True, "events": [{"name": "armed"}]}
    assert asked == [(armed.SWITCHOVER, "T", 60.0, "root", ["--candidate=pg-a2"])]


def test_waiting_changes_nothing(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch
) -> None:
    rest({})
    monkeypatch.setattr(armed, "await_end", lambda *words: {"state": words[2], "events": []})
    assert patroni.act({**given, "state": "switched"}, False) == {"changed": False, "events": []}


def test_the_state_of_the_named_cluster_is_removed(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch
) -> None:
    rest({})
    forgotten: list[t.Any] = []
    monkeypatch.setattr(collect, "forget", lambda *words, run, config: forgotten.append(words))
    assert patroni.act({**given, "state": "forgotten"}, False) == {"changed": True}
    assert forgotten == [("orders", given["timeout"], [])]


def test_the_named_cluster_is_paused(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch
) -> None:
    rest({})
    paused: list[t.Any] = []
    monkeypatch.setattr(collect, "pause", lambda *words, run, config: paused.append(words))
    assert patroni.act({**given, "state": "paused"}, False) == {"changed": True}
    assert paused == [("orders", 60.0)]


@pytest.mark.parametrize(
    "state", ["configured", "armed", "switched", "paused", "reinitialized", "restarted", "forgotten"]
)
def test_check_mode_changes_nothing(
    given: dict[str, t.Any], rest: t.Callable[..., Rest], monkeypatch: pytest.MonkeyPatch, state: str
) -> None:
    api = rest({"ttl": 30})
    monkeypatch.setattr(armed, "arm", pytest.fail)
    monkeypatch.setattr(armed, "await_end", pytest.fail)
    monkeypatch.setattr(collect, "forget", pytest.fail)
    monkeypatch.setattr(collect, "pause", pytest.fail)
    said = patroni.act({**given, "state": state, "config": {"ttl": 20}}, True)
    assert said["changed"] is (state != "switched")
    assert api.changes == []


def test_a_member_without_patroni_is_refused(given: dict[str, t.Any]) -> None:
    descriptor = Path(given["descriptor"])
    descriptor.write_text(json.dumps({"name": "pg-a1", "patroni": None}), encoding="utf-8")
    with pytest.raises(InputError, match="is not managed by Patroni"):
        patroni.act({**given, "state": "restarted"}, False)

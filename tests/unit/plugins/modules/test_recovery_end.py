# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module recovery_end proves the end of a recovery with its history file, or fails."""

from __future__ import annotations

import contextlib
import json
import typing as t
from pathlib import Path
from unittest import mock

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import received_wal, replay
from ansible_collections.fraiseql.resilience.plugins.modules import recovery_end

FACTS = {
    "name": "pg-a1",
    "unit": "postgresql@17-main.service",
    "version": 17,
    "cluster_name": "main",
    "bin_dir": "/usr/lib/postgresql/17/bin",
    "data_dir": "/var/lib/postgresql/17/main",
    "socket_dir": "/var/run/postgresql",
    "port": 5432,
    "os_user": "postgres",
}


@pytest.fixture
def member(tmp_path: Path) -> replay.Member:
    (tmp_path / "member.json").write_text(json.dumps(FACTS))
    return recovery_end.read_member(str(tmp_path / "member.json"))


@pytest.fixture
def unfenced(monkeypatch: pytest.MonkeyPatch) -> mock.Mock:
    monkeypatch.setattr(recovery_end.fencing, "undo_host", undo := mock.Mock(return_value=(False, "")))
    return undo


@pytest.fixture
def ended(monkeypatch: pytest.MonkeyPatch, unfenced: mock.Mock) -> t.Callable[..., None]:
    def on(timeline: int, *, started: bool = True) -> None:
        monkeypatch.setattr(replay, "recover", lambda _member, timeout, run: (started, None))
        monkeypatch.setattr(replay, "last_commit", lambda _member, run: None)
        monkeypatch.setattr(replay, "with_hot_standby_again", lambda _member, timeout, run: None)
        monkeypatch.setattr(replay, "timeline", lambda _member, run: timeline)
        monkeypatch.setattr(replay, "read_history", lambda _member, _number: "1\t0/5000148\tbefore LSN 0/6000000\n")
        monkeypatch.setattr(replay, "forget_target", lambda _member, run: ["recovery_target_lsn"] if started else [])

    return on


def test_a_recovery_does_not_need_patroni(tmp_path: Path) -> None:
    facts = {**FACTS, "unit": "patroni.service", "server_unit": FACTS["unit"]}
    (tmp_path / "member.json").write_text(json.dumps(facts))
    assert recovery_end.read_member(str(tmp_path / "member.json")).unit == "postgresql@17-main.service"


def test_the_path_of_the_log_comes_from_the_descriptor(member: replay.Member) -> None:
    assert member.log_file == "/var/log/postgresql/postgresql-17-main.log"


@pytest.fixture(autouse=True)
def required(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """The position that recovery must reach, from an earlier run."""
    monkeypatch.setattr(received_wal, "DELIVERED", tmp_path)
    (tmp_path / received_wal.REQUIRED).write_text('{"require_lsn": "0/5000148"}', encoding="utf-8")
    return tmp_path / received_wal.REQUIRED


@pytest.mark.parametrize(("target", "forgotten"), [("0/5000148", True), ("0/5000149", False)])
def test_the_required_position_is_removed_after_it_was_reached(
    member: replay.Member, ended: t.Callable[..., None], required: Path, target: str, forgotten: bool
) -> None:
    ended(2)
    with contextlib.suppress(UnknownError):
        recovery_end.end_recovery(member, target, 1)
    assert required.exists() is not forgotten


@pytest.mark.parametrize(("required_lsn", "reached"), [("0/5000148", True), ("0/5000149", False)])
def test_a_later_timeline_does_not_reach_a_position_that_an_earlier_run_has_missed(
    member: replay.Member, ended: t.Any, unfenced: mock.Mock, required: Path, required_lsn: str, reached: bool
) -> None:
    ended(3)
    required.write_text(json.dumps({"require_lsn": required_lsn, "timeline": 1}))
    history = "1\t0/5000148\tno recovery target specified\n2\t0/7000000\tno recovery target specified\n"
    with mock.patch.object(replay, "read_history", return_value=history), contextlib.suppress(UnknownError):
        recovery_end.end_recovery(member, required_lsn, 1)
    assert unfenced.called is reached


def test_a_later_timeline_does_not_reach_a_timeline_that_an_earlier_run_has_missed(
    member: replay.Member, ended: t.Any, required: Path
) -> None:
    ended(4)
    required.write_text(json.dumps({"require_lsn": "0/6000000", "timeline": 2}))
    with (
        mock.patch.object(replay, "read_history", return_value="1\t0/5000148\n2\t0/4000000\n3\t0/7000000\n"),
        pytest.raises(UnknownError, match="ended at 0/4000000"),
    ):
        recovery_end.end_recovery(member, "0/6000000", 1)


def test_the_end_is_returned_with_its_proof(member: replay.Member, ended: t.Callable[..., None]) -> None:
    ended(2)
    result = recovery_end.end_recovery(member, "0/5000148", 1)
    assert (result["changed"], result["timeline"]) == (True, 2)
    assert result["ended_at"] == {"parent": 1, "lsn": "0/5000148", "reason": "before LSN 0/6000000"}
    assert result["forgotten"] == ["recovery_target_lsn"]


def test_an_end_before_the_target_is_an_error(member: replay.Member, ended: t.Callable[..., None]) -> None:
    ended(2)
    with pytest.raises(UnknownError, match="before its target 0/5000149") as error:
        recovery_end.end_recovery(member, "0/5000149", 1)
    assert error.value.changed


def test_without_a_recovery_no_target_was_reached(member: replay.Member, ended: t.Callable[..., None]) -> None:
    ended(1, started=False)
    with pytest.raises(UnknownError, match="before its target 0/5000149") as error:
        recovery_end.end_recovery(member, "0/5000149", 1)
    assert not error.value.changed
    assert recovery_end.end_recovery(member, None, 1)["changed"] is False


def test_a_host_without_a_descriptor_is_an_error() -> None:
    with pytest.raises(InputError, match="describes this member"):
        recovery_end.read_member("/nowhere/member.json")

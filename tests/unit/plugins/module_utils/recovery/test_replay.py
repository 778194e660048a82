# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A recovery has ended when the server has left recovery, not when it answers queries."""

from __future__ import annotations

import dataclasses
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import replay, server_log


class Host:
    """A member. ``roles``: its answers in order, None without an answer. ``unit``: the state of its unit."""

    def __init__(self, *roles: str | None, unit: str = "active") -> None:
        self.roles, self.unit = list(roles), unit
        self.ran: list[str] = []

    def __call__(self, argv: t.Sequence[str], *, timeout: float, **_more: t.Any) -> Completed:
        assert timeout > 0
        if argv[0] == "systemctl":
            self.ran.append(argv[1])
            return Completed(tuple(argv), 0, f"{self.unit}\n", "", 0.0)
        role = self.roles.pop(0) if len(self.roles) > 1 else self.roles[0]
        if role is None:
            raise CommandFailed("psql ended with exit code 2", rc=2)
        return Completed(tuple(argv), 0, f"{role}\n", "", 0.0)


@pytest.fixture
def member(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> replay.Member:
    monkeypatch.setattr(replay, "POLL_SECONDS", 0.01)
    return replay.Member(
        name="pg-a1",
        unit="postgresql@17-main.service",
        bin_dir="/usr/lib/postgresql/17/bin",
        data_dir=str(tmp_path),
        socket_dir="/var/run/postgresql",
        port=5432,
        os_user="root",
        log_file=str(tmp_path / "postgresql.log"),
    )


def test_a_member_is_started_once(member: replay.Member) -> None:
    host = Host("f", unit="inactive")
    assert replay.start(member, run=host) is True
    # The fence is checked and removed before the start.
    assert host.ran == ["is-active", "is-enabled", "reset-failed", "start"]
    assert replay.start(member, run=Host("f", unit="activating")) is False


def test_a_consistent_state_is_not_the_end_of_recovery(member: replay.Member) -> None:
    host = Host(None, "t", "t", "f")
    replay.await_end(member, timeout=5, run=host)
    assert host.roles == ["f"]


def test_the_error_quotes_the_log_of_a_server_that_stopped(
    member: replay.Member, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(replay, "Deadline", lambda _seconds: Over())
    Path(member.log_file).write_text("FATAL:  of an earlier run\n")

    def dies(argv: t.Sequence[str], **given: t.Any) -> Completed:
        if argv[0] == "systemctl":
            with open(member.log_file, "a") as log:
                log.write("LOG:  x\nFATAL:  recovery ended before configured recovery target was reached\n")
        return Host(None, unit="failed")(argv, **given)

    with pytest.raises(replay.RecoveryDied, match="before configured recovery target") as error:
        replay.await_end(member, timeout=5, run=dies)
    assert "earlier run" not in error.value.message
    assert error.value.changed
    assert error.value.next_step


def test_the_error_quotes_the_log_of_the_logging_collector(
    member: replay.Member, monkeypatch: pytest.MonkeyPatch, tmp_path: Path
) -> None:
    monkeypatch.setattr(replay, "Deadline", lambda _seconds: Over())
    (tmp_path / "own").mkdir()
    (tmp_path / "own/Sat.log").write_text("FATAL:  earlier\nLOG:  starting PostgreSQL 17\nFATAL:  target not reached\n")
    (tmp_path / "own/Sat.csv").write_text("other")

    def dies(argv: t.Sequence[str], **given: t.Any) -> Completed:
        Path(member.log_file).write_text('HINT:  Future log output will appear in directory "own".\n')
        return command.run(argv, timeout=60) if argv[0] == "sh" else Host(None, unit="failed")(argv, **given)

    with pytest.raises(replay.RecoveryDied) as error:
        replay.await_end(dataclasses.replace(member, data_dir=str(tmp_path)), timeout=5, run=dies)
    assert error.value.message.endswith("had ended: FATAL:  target not reached")


class Over:
    def expired(self) -> bool:
        return True


def test_a_rotated_log_is_read_from_its_beginning(member: replay.Member) -> None:
    Path(member.log_file).write_text("FATAL:  new\n")
    assert "FATAL:  new" in server_log._read_from(member.log_file, 10_000)
    assert server_log._read_from("/nowhere/at/all", 0) == ""


def test_the_wait_for_a_recovery_has_a_limit(member: replay.Member) -> None:
    with pytest.raises(UnknownError, match="the recovery on postgresql"):
        replay.await_end(member, timeout=0.05, run=Host("t"))


def test_all_tries_of_a_replay_share_its_time(member: replay.Member, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(replay, "_set", lambda *_given: None)
    given: list[float] = []

    def wait(_log: object, seconds: float) -> None:
        given.append(seconds)
        if len(given) == 1:
            raise replay.SettingTooLow("max_connections is too low")

    replay._replay(member, wait, 600, Host("f"))
    assert given[0] > given[1]


def test_a_paused_replay_ends_the_wait_at_once(member: replay.Member) -> None:
    with pytest.raises(UnknownError, match="its replay is paused"):
        replay.await_end(member, timeout=3600, run=Host("t", "paused"))


def test_a_refused_login_ends_the_wait_at_once(member: replay.Member) -> None:
    def refuses(*_given: object, **_more: object) -> t.NoReturn:
        raise CommandFailed("psql", stderr="FATAL:  database locale is incompatible with operating system")

    with pytest.raises(UnknownError, match="refuses the login: database locale is incompatible"):
        replay.await_end(member, timeout=3600, run=refuses)


def test_the_history_is_read_from_the_member(member: replay.Member) -> None:
    with pytest.raises(UnknownError, match=r"0000001A\.history"):
        replay.read_history(member, 26)
    (Path(member.data_dir) / "pg_wal").mkdir()
    (Path(member.data_dir) / "pg_wal" / "0000001A.history").write_text("25\t0/1\tx\n")
    assert replay.read_history(member, 26) == "25\t0/1\tx\n"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepared programs for a switchover: each preparation has its own token, and messages of earlier ones do not count."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed


class Systemd:
    """A host whose prepared program reports ``says`` after its start."""

    def __init__(self, state_file: Path, says: dict[str, t.Any] | None, active: str = "inactive") -> None:
        self.state_file, self.says, self.active = state_file, says, active
        self.ran: list[list[str]] = []

    def __call__(self, argv: t.Sequence[str], *, timeout: float, **_more: t.Any) -> Completed:
        assert timeout > 0
        self.ran.append(list(argv))
        self.patience = timeout
        if argv[0] == "systemd-run":
            self.active = "active"
            if self.says is not None:
                self.state_file.write_text(json.dumps(self.says))
        elif argv[1] == "stop":
            self.active = "inactive"
        return Completed(tuple(argv), 0, f"{self.active}\n", "", 0.0)

    @property
    def verbs(self) -> list[str]:
        return [argv[0] if argv[0] == "systemd-run" else argv[1] for argv in self.ran]


def word(state: str, token: str = "T", reason: str = "") -> dict[str, t.Any]:
    return {"state": state, "token": token, "reason": reason, "events": [{"name": state}]}


@pytest.fixture
def unit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> armed.Armed:
    monkeypatch.setattr(armed, "ARM_SECONDS", 0.1)
    return armed.Armed("resilience-test.service", "/usr/local/lib/program.py", str(tmp_path / "state.json"))


def systemd(unit: armed.Armed, says: dict[str, t.Any] | None, active: str = "inactive") -> Systemd:
    return Systemd(Path(unit.state_file), says, active)


def test_a_prepared_program_has_a_deadline_of_systemd_too(unit: armed.Armed) -> None:
    host = systemd(unit, word("armed"))
    assert armed.arm(unit, "T", 60, "postgres", run=host)["events"] == [{"name": "armed"}]
    assert host.verbs == ["is-active", "systemd-run"]
    assert "--property=RuntimeMaxSec=210" in host.ran[-1]
    assert "--property=TimeoutStopSec=150" in host.ran[-1], "else one whose moment has come is killed on its way"
    assert host.ran[-1][-3:] == ["/usr/local/lib/program.py", "--token=T", "--deadline=60"]


def test_systemd_starts_a_primary_again_whose_program_left_the_way_back(unit: armed.Armed) -> None:
    host = systemd(unit, word("armed"))
    armed.arm(unit, "T", 60, "postgres", way_back="pg@17.service", run=host)
    restart = "test ! -e /run/resilience-test/way-back || systemctl restart pg@17.service"
    assert f'--property=ExecStopPost=+/bin/sh -c "{restart}"' in host.ran[-1]


@pytest.mark.parametrize(("state", "changed"), [("stayed", False), ("returned", True)])
def test_a_primary_that_gave_up_says_why(unit: armed.Armed, state: str, changed: bool) -> None:
    Path(unit.state_file).write_text(json.dumps(word(state, reason="pg-a2 stands still")))
    with pytest.raises(RefusedError, match="the primary did not change, because pg-a2 stands still") as error:
        armed.await_end(unit, "T", "stopped", 1)
    assert error.value.changed is changed


def test_a_program_gets_its_options(unit: armed.Armed) -> None:
    host = systemd(unit, word("armed"))
    armed.arm(unit, "T", 60, "postgres", ["--candidate=pg-a2"], run=host)
    assert host.ran[-1][-2:] == ["--deadline=60", "--candidate=pg-a2"]


def test_an_earlier_preparation_is_cancelled_first(unit: armed.Armed) -> None:
    host = systemd(unit, word("armed"), "active")
    armed.arm(unit, "T", 60, "postgres", run=host)
    assert host.verbs == ["is-active", "stop", "systemd-run"]


def test_the_error_says_why_a_program_cannot_be_prepared(unit: armed.Armed) -> None:
    with pytest.raises(RefusedError, match="it does not stream") as error:
        armed.arm(unit, "T", 60, "postgres", run=systemd(unit, word("failed", reason="it does not stream")))
    assert error.value.next_step


@pytest.mark.parametrize("says", [None, word("armed", token="another")])
def test_a_program_that_does_not_report_this_token_is_stopped(unit: armed.Armed, says: dict[str, t.Any] | None) -> None:
    host = systemd(unit, says)
    with pytest.raises(UnknownError) as error:
        armed.arm(unit, "T", 60, "postgres", run=host)
    assert host.verbs[-1] == "stop"
    assert "journalctl" in str(error.value.next_step)


def test_a_message_of_an_earlier_preparation_does_not_count(unit: armed.Armed) -> None:
    Path(unit.state_file).write_text(json.dumps(word("armed")))
    with pytest.raises(UnknownError):
        armed.arm(unit, "T", 60, "postgres", run=systemd(unit, None))


def test_cancelling_waits_for_a_program_that_has_already_started_its_work(unit: armed.Armed) -> None:
    """It was told to stop before. It first stops its primary, and then records this."""
    host = systemd(unit, None, active="deactivating")
    assert armed.disarm(unit, run=host) is True
    assert host.verbs[-1] == "stop" and host.patience > armed.GRACE_SECONDS


def test_a_program_that_ends_by_itself_meanwhile_is_cancelled(unit: armed.Armed) -> None:
    class Ended(Systemd):
        def __call__(self, argv: t.Sequence[str], *, timeout: float, **more: t.Any) -> Completed:
            done = super().__call__(argv, timeout=timeout, **more)
            if "stop" in argv:
                raise CommandFailed("ended", argv=argv, rc=5, stderr="Unit resilience-test.service not loaded.")
            return done

    assert armed.disarm(unit, run=Ended(Path(unit.state_file), None, "active")) is False


def test_a_program_that_cannot_be_stopped_is_reported(unit: armed.Armed) -> None:
    class Stuck(Systemd):
        def __call__(self, argv: t.Sequence[str], **_more: t.Any) -> Completed:
            if "stop" in argv:
                raise CommandFailed("ended", argv=argv, rc=1, stderr="Access denied")
            return Completed(tuple(argv), 0, "active\n", "", 0.0)

    with pytest.raises(CommandFailed):
        armed.disarm(unit, run=Stuck(Path(unit.state_file), None, "active"))


def test_cancelling_twice_is_one_change(unit: armed.Armed) -> None:
    host = systemd(unit, None, "active")
    assert armed.disarm(unit, run=host) is True
    assert armed.disarm(unit, run=host) is False


def test_the_expected_end_is_a_success(unit: armed.Armed) -> None:
    Path(unit.state_file).write_text(json.dumps(word("promoted")))
    assert armed.await_end(unit, "T", "promoted", 0.1)["state"] == "promoted"


@pytest.mark.parametrize("state", ["expired", "disarmed"])
def test_an_end_without_changes_is_a_refusal(unit: armed.Armed, state: str) -> None:
    Path(unit.state_file).write_text(json.dumps(word(state, reason="too late")))
    with pytest.raises(RefusedError, match="too late") as error:
        armed.await_end(unit, "T", "promoted", 0.1)
    assert not error.value.changed
    assert error.value.next_step


def test_a_failure_after_the_start_is_unknown(unit: armed.Armed) -> None:
    Path(unit.state_file).write_text(json.dumps(word("failed", reason="still in recovery")))
    with pytest.raises(UnknownError, match="still in recovery") as error:
        armed.await_end(unit, "T", "promoted", 0.1)
    assert error.value.changed


@pytest.mark.parametrize("content", [None, word("armed"), word("promoted", token="another")])
def test_the_wait_for_a_program_has_a_limit(unit: armed.Armed, content: dict[str, t.Any] | None) -> None:
    if content is not None:
        Path(unit.state_file).write_text(json.dumps(content))
    with pytest.raises(UnknownError, match="timed out after"):
        armed.await_end(unit, "T", "promoted", 0.05)


@pytest.mark.parametrize("content", [None, "{"])
def test_a_host_that_is_no_member_is_refused(tmp_path: Path, content: str | None) -> None:
    path = tmp_path / "member.json"
    if content is not None:
        path.write_text(content)
    with pytest.raises(InputError, match="this host is not a member of a cluster") as error:
        armed.member(str(path))
    assert error.value.next_step

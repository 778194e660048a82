# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fence is proven, or the operation fails."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    CommandTimedOut,
    InputError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import fencing

ON, FAILED, OFF = 0, 1, 2


class Agent:
    """A fence agent.

    Its host is on until the action off, if the agent obeys. Exceptions in the list of exit codes are raised.
    """

    def __init__(self, status: int | Exception = ON, *, off: int | Exception = 0, after: int | Exception = OFF) -> None:
        self.says: dict[str, int | Exception] = {"status": status, "off": off}
        self.after = after
        self.ran: list[tuple[list[str], str]] = []

    def __call__(self, argv: t.Sequence[str], *, timeout: float, stdin: str | None = None, **_: t.Any) -> Completed:
        assert timeout > 0
        assert stdin is not None
        self.ran.append((list(argv), stdin))
        action = stdin.splitlines()[0].removeprefix("action=")
        answer = self.says[action]
        if action == "off":
            self.says["status"] = self.after
        if isinstance(answer, Exception):
            raise answer
        return Completed(tuple(argv), answer, "", "", 0.0)

    @property
    def actions(self) -> list[str]:
        return [stdin.splitlines()[0].removeprefix("action=") for _argv, stdin in self.ran]


@pytest.fixture
def agent_path(tmp_path: Path) -> str:
    path = tmp_path / "fence_test"
    path.write_text("#!/bin/sh\n")
    path.chmod(0o755)
    return str(path)


def by_agent(runner: Agent, path: str, *, check_mode: bool = False, **options: str) -> tuple[bool, str]:
    return fencing.by_agent(fencing.Agent(path, options), "pg-a1", 5, check_mode=check_mode, run=runner)


def test_the_agent_switches_the_host_off_and_confirms_it(agent_path: str) -> None:
    runner = Agent()
    assert by_agent(runner, agent_path) == (True, "the fence agent fence_test says that pg-a1 is off")
    assert runner.actions == ["status", "off", "status"]


def test_a_host_that_is_already_off_is_not_changed(agent_path: str) -> None:
    runner = Agent(OFF)
    changed, proof = by_agent(runner, agent_path)
    assert (changed, runner.actions) == (False, ["status"])
    assert "is off" in proof


def test_the_action_off_without_a_confirmed_status_is_no_fence(agent_path: str) -> None:
    for after in (ON, FAILED):
        with pytest.raises(UnknownError, match="did not confirm that the host is off") as error:
            by_agent(Agent(after=after), agent_path)
        assert error.value.changed and f"exit code {after} of the action status" in str(error.value.given)


def test_the_status_counts_and_not_the_exit_code_of_off(agent_path: str) -> None:
    assert by_agent(Agent(off=FAILED), agent_path)[0]
    assert by_agent(Agent(FAILED), agent_path)[0]


@pytest.mark.parametrize("error", [CommandTimedOut("it was killed"), CommandFailed("it cannot be started")])
def test_a_fence_agent_without_an_answer_proves_nothing(agent_path: str, error: Exception) -> None:
    with pytest.raises(UnknownError, match="is not fenced") as before:
        by_agent(Agent(error), agent_path)
    assert not before.value.changed
    for runner in (Agent(off=error), Agent(after=error)):
        with pytest.raises(UnknownError, match="is not fenced"):
            by_agent(runner, agent_path)


def test_check_mode_only_reads_the_status(agent_path: str) -> None:
    runner = Agent()
    changed, proof = by_agent(runner, agent_path, check_mode=True)
    assert (changed, runner.actions) == (True, ["status"])
    assert "would switch pg-a1 off" in proof
    with pytest.raises(UnknownError):
        by_agent(Agent(FAILED), agent_path, check_mode=True)


def test_a_secret_is_passed_to_the_agent_only_on_standard_input(agent_path: str) -> None:
    runner = Agent()
    by_agent(runner, agent_path, password="s3cret", ip="192.0.2.7")
    for argv, stdin in runner.ran:
        assert argv == [agent_path]
        assert "password=s3cret\nip=192.0.2.7\n" in stdin
    with pytest.raises(UnknownError) as error:
        by_agent(Agent(after=ON), agent_path, password="s3cret")
    assert "s3cret" not in str(error.value.as_result())


@pytest.mark.parametrize(
    "options",
    [{"plug": "a\naction=on"}, {"a\nb": "1"}, {"a=b": "1"}, {"plug": "a\r"}, {"action": "status"}, {" option": "on"}],
)
def test_options_cannot_change_the_requested_action(agent_path: str, options: dict[str, str]) -> None:
    runner = Agent()
    with pytest.raises(InputError) as error:
        by_agent(runner, agent_path, **options)
    assert runner.ran == []
    assert error.value.next_step


def test_a_fence_agent_is_found_by_its_name(agent_path: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setenv("PATH", "/nowhere")
    monkeypatch.setattr(fencing, "AGENT_PATHS", (str(Path(agent_path).parent),))
    assert fencing.installed("fence_test") == agent_path
    assert fencing.installed(agent_path) == agent_path
    with pytest.raises(InputError, match="this fence agent is not installed on the host that runs it") as error:
        fencing.installed("fence_other")
    assert "fence-agents" in str(error.value.next_step)


def test_system_folders_are_searched_too() -> None:
    assert "/usr/sbin" in fencing.AGENT_PATHS


# Fencing on the member's own host -------------------------------------------------------------------------------------


CONTROLDATA = "pg_control version number:            1700\nDatabase cluster state:               shut down\n"


class Host:
    """Simulates systemd and the processes of a member. The options say which commands have no effect."""

    def __init__(self, folder: Path) -> None:
        self.proc = folder / "proc"
        self.data_dir = folder / "data"
        self.other = folder / "other"
        for path in (self.proc, self.data_dir, self.other):
            path.mkdir()
        self.member = {
            "name": "pg-a1",
            "unit": "postgresql@17-main.service",
            "data_dir": str(self.data_dir),
            "bin_dir": "/usr/lib/postgresql/17/bin",
            "port": 5433,
            "socket_dir": str(folder),
        }
        self.masks: set[str] = set()
        self.stops = True
        self.paused = False
        self.pg_ctl_stops = True
        self.dies = True
        self.masks_fail: set[str] = set()
        self.listening = "LISTEN 0 400 0.0.0.0:5433"
        self.hangs_up = True
        self.ran: list[str] = []
        (self.proc / "uptime").write_text("1 1")

    def process(self, pid: int, command: str, cwd: Path) -> None:
        (self.proc / str(pid)).mkdir()
        (self.proc / str(pid) / "status").write_text(f"Name:\t{command}\nUmask:\t0077\nState:\tS (sleeping)\n")
        (self.proc / str(pid) / "cwd").symlink_to(cwd)

    def end(self) -> None:
        for entry in self.proc.iterdir():
            cwd = entry / "cwd"
            if cwd.is_symlink() and cwd.readlink() == self.data_dir:
                cwd.unlink()

    def __call__(self, argv: t.Sequence[str], *, timeout: float, **_more: t.Any) -> Completed:
        assert timeout > 0
        words = [word for word in argv if word != self.member["unit"]]
        command = " ".join(words[1:]) if words[0] == "systemctl" else Path(words[0]).name
        self.ran.append(command)
        stdout, rc = "", 0
        if command in self.masks_fail:
            raise CommandFailed("systemctl ended with exit code 1", rc=1)
        if command in ("mask", "mask --runtime"):
            self.masks.add(command)
        elif command in ("unmask", "unmask --runtime"):
            self.masks.discard(command.removeprefix("un"))
        elif command == "is-enabled":
            stdout, rc = ("masked\n", 1) if self.masks else ("enabled\n", 0)
        elif command in ("stop", "pg_ctl", "kill --signal=SIGKILL"):
            self._stop(command)
        elif command in ("ss", "pg_controldata"):
            stdout = self.sockets(argv) if command == "ss" else CONTROLDATA
        return Completed(tuple(argv), rc, stdout, "", 0.0)

    def _stop(self, command: str) -> None:
        if command == "stop" and not self.stops:
            raise CommandTimedOut("systemctl gave no answer within 5 s and was killed")
        if command == "pg_ctl" and not self.pg_ctl_stops:
            raise CommandFailed("pg_ctl ended with exit code 1", rc=1)
        if (command == "stop" and not self.paused) or command == "pg_ctl" or (self.dies and "KILL" in command):
            self.end()

    def sockets(self, argv: t.Sequence[str]) -> str:
        assert argv[-1] == f":{self.member['port']}"
        if "--kill" in argv and self.hangs_up:
            self.listening = ""
        return self.listening

    def fence(self, *, check_mode: bool = False) -> tuple[bool, str]:
        return fencing.by_host(self.member, 5, check_mode=check_mode, run=self)

    def undo(self, *, check_mode: bool = False) -> tuple[bool, str]:
        return fencing.undo_host(self.member, check_mode=check_mode, run=self)


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    host = Host(tmp_path)
    host.process(17, "postgres", host.data_dir)
    host.process(18, "postgres", host.other)
    host.process(19, "bash", host.data_dir)
    monkeypatch.setattr(fencing, "PROC", host.proc)
    monkeypatch.setattr(fencing, "MARK", tmp_path / "fenced")
    monkeypatch.setattr(fencing, "VANISH_SECONDS", 0.1)
    return host


def test_a_second_fence_keeps_the_target_of_an_unfinished_restore(host: Host) -> None:
    fencing.MARK.write_text("resilience_restore_type=time")
    host.fence()
    assert fencing.MARK.read_text() == "resilience_restore_type=time"


def test_a_member_is_marked_masked_and_stopped_in_this_order(host: Host) -> None:
    changed, proof = host.fence()
    assert changed
    assert "control file says 'shut down'" in proof
    assert fencing.MARK.exists()
    assert [one for one in host.ran if one not in ("is-enabled", "pg_controldata")] == [
        "mask",
        "kill --signal=SIGINT --kill-whom=main",
        "stop",
    ]


def test_patroni_is_stopped_once(host: Host) -> None:
    host.member |= {"unit": "patroni.service", "patroni": {"port": 8009}}
    assert host.fence()[0]
    assert [one for one in host.ran if one not in ("is-enabled", "pg_controldata")] == ["mask", "stop"]


@pytest.mark.parametrize("stops", [True, False])
def test_postgresql_is_stopped_separately_if_patroni_was_paused(host: Host, stops: bool) -> None:
    """A paused Patroni ends without stopping PostgreSQL."""
    host.member |= {
        "unit": "patroni.service",
        "server_unit": "postgresql@17-main.service",
        "patroni": {"port": 8009},
        "os_user": "postgres",
    }
    host.paused, host.pg_ctl_stops = True, stops
    assert host.fence()[0]
    assert host.ran.index("stop") < host.ran.index("pg_ctl")
    assert ("kill --signal=SIGKILL" in host.ran) is not stops


def test_the_logging_collector_may_end_after_the_postmaster(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    host.member |= {"unit": "patroni.service", "patroni": {"port": 8009}, "os_user": "postgres"}
    host.paused = True
    # The collector ends only while the fence waits for it.
    end = host.end
    monkeypatch.setattr(host, "end", lambda: None)
    monkeypatch.setattr(fencing, "_vanished", lambda _member: end())
    assert host.fence()[0]


def test_a_second_fence_changes_nothing(host: Host) -> None:
    host.fence()
    host.ran.clear()
    changed, proof = host.fence()
    assert not changed
    assert "does not run" in proof
    assert host.ran == ["is-enabled"]


def test_a_missing_mask_is_restored(host: Host) -> None:
    host.fence()
    host.masks.clear()
    assert host.fence()[0]
    assert host.masks == {"mask"}


def test_check_mode_does_not_change_the_member(host: Host) -> None:
    assert host.fence(check_mode=True) == (True, "PostgreSQL would be stopped and masked on pg-a1")
    assert host.ran == ["is-enabled"] or host.ran == []
    assert not fencing.MARK.exists()


@pytest.mark.parametrize("mask", ["SigPnd:\t0000000000000100", "ShdPnd:\t0000000000000100\nSigPnd:\t0000000000000000"])
def test_a_process_that_waits_for_frozen_storage_is_fenced_by_closing_its_port(host: Host, mask: str) -> None:
    host.stops = host.dies = False
    (host.proc / "17" / "status").write_text(f"Name:\tpostgres\nState:\tD (disk sleep)\n{mask}\n")
    socket = Path(host.member["socket_dir"], ".s.PGSQL.5433")
    socket.touch()
    changed, proof = host.fence()
    assert changed
    assert not socket.exists()
    assert "its port is closed, its unit is masked, 1 killed processes end when its storage answers" in proof
    assert not host.fence()[0]


def test_a_port_that_cannot_be_closed_is_reported(host: Host) -> None:
    host.stops = host.dies = host.hangs_up = False
    (host.proc / "17" / "status").write_text("Name:\tpostgres\nState:\tD (disk sleep)\nSigPnd:\t0000000000000100\n")
    assert "its port is still open" in host.fence()[1]


@pytest.mark.parametrize(
    "status",
    [
        "State:\tD (disk sleep)\nSigPnd:\t0000000000000000\nShdPnd:\t0000000000004000",
        "State:\tS (sleeping)\nSigPnd:\t0000000000000100\nShdPnd:\t0000000000000000",
    ],
)
def test_a_process_that_could_continue_after_a_storage_fault_is_not_fenced(host: Host, status: str) -> None:
    host.stops = host.dies = False
    (host.proc / "17" / "status").write_text(f"Name:\tpostgres\n{status}\n")
    with pytest.raises(UnknownError, match="these PostgreSQL processes still run: 17"):
        host.fence()


def test_a_process_that_does_not_stop_is_killed(host: Host) -> None:
    host.stops = False
    assert host.fence()[0]
    assert "kill --signal=SIGKILL" in host.ran


def test_processes_that_still_run_are_named(host: Host) -> None:
    host.stops = host.dies = False
    with pytest.raises(UnknownError, match="these PostgreSQL processes still run") as error:
        host.fence()
    assert error.value.changed
    assert "kill -QUIT" in str(error.value.next_step)


def test_a_postmaster_outside_of_systemd_prevents_the_fence(host: Host, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(host, "end", lambda: None)
    with pytest.raises(UnknownError, match="these PostgreSQL processes still run"):
        host.fence()


def test_a_mask_can_be_temporary_if_the_disk_is_full(host: Host) -> None:
    host.masks_fail = {"mask"}
    assert host.fence()[0]
    assert host.masks == {"mask --runtime"}


def test_without_a_mask_the_fence_is_not_proven(host: Host) -> None:
    host.masks_fail = {"mask", "mask --runtime"}
    with pytest.raises(UnknownError, match="is not fenced") as error:
        host.fence()
    assert error.value.changed


def test_a_member_with_a_full_disk_can_be_fenced(host: Host, tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(fencing, "MARK", tmp_path / "missing" / "fenced")
    changed, proof = host.fence()
    assert changed
    assert "could not be marked" in proof


def test_a_fence_is_removed_once(host: Host) -> None:
    host.fence()
    assert host.undo(check_mode=True) == (True, "pg-a1 would not be fenced")
    assert fencing.MARK.exists()
    assert host.undo() == (True, "pg-a1 is not fenced")
    assert not fencing.MARK.exists()
    assert host.masks == set()
    assert host.undo() == (False, "pg-a1 is not fenced")


def test_processes_that_root_in_a_container_cannot_read_are_found_by_their_unit(
    host: Host, monkeypatch: pytest.MonkeyPatch
) -> None:
    def denied(_path: Path) -> Path:
        raise PermissionError

    for pid, given, unit in ((17, "", "postgresql@17-main.service"), (18, "/other", "postgresql@15-old.service")):
        (host.proc / str(pid) / "cmdline").write_text(f"postgres\0-D\0{given}\0")
        (host.proc / str(pid) / "cgroup").write_text(f"0::/system.slice/{unit}\n")
    monkeypatch.setattr(Path, "readlink", denied)
    assert fencing._processes(host.member) == [17]
    (host.proc / "18" / "cmdline").write_text(f"postgres\0-D\0{host.data_dir}\0")
    assert fencing._processes(host.member) == [17, 18]


def test_a_zombie_process_does_not_count(host: Host) -> None:
    (host.proc / "17" / "status").write_text("Name:\tpostgres\nState:\tZ (zombie)\n")
    assert fencing._processes(host.member) == []

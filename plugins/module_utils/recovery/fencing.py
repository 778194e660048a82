# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fences a member, on its own host or with a fence agent, and checks the proof."""

from __future__ import annotations

import os
import re
import shutil
import signal
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll, utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    InputError,
    RefusedError,
    UnknownError,
)

#: While this file exists, the health agent does not report this member as primary.
MARK = Path("/var/lib/fraiseql-resilience/fenced")
#: Exit codes of a fence agent's action ``status``, from ClusterLabs' FenceAgentAPI.
STATUS_ON, STATUS_OFF = 0, 2
#: Directories of fence agents. The PATH of a user's session often lacks them.
AGENT_PATHS = ("/usr/sbin", "/sbin", "/usr/local/sbin")
#: Options that would change the agent's action. A user must not set them.
RESERVED = ("action", "option", "o")
PROC = Path("/proc")
#: Seconds in which processes must end after SIGKILL.
VANISH_SECONDS = 5.0
POLL_SECONDS = 0.05
CLUSTER_STATE = re.compile(r"^Database cluster state:\s+(.+)$", re.MULTILINE)


@dataclass(frozen=True)
class Agent:
    """A fence agent, and the options that it reads from stdin."""

    path: str
    options: t.Mapping[str, str]

    def ask(self, action: str, timeout: float, run: Runner) -> int:
        """Run one action. Returns the agent's exit code."""
        wrong = [
            key
            for key, value in self.options.items()
            if any(end in key + value for end in "\r\n\0") or "=" in key or key.strip() in RESERVED
        ]
        if wrong:
            raise InputError(
                "resilience_fence_agent has options that cannot be passed to a fence agent",
                given=", ".join(repr(key) for key in wrong),
                possible=f"options without a line break, and with other names than {', '.join(RESERVED)}",
                next_step="correct resilience_fence_agent in the inventory",
            )
        lines = [f"action={action}", *(f"{key}={value}" for key, value in self.options.items())]
        return run([installed(self.path)], timeout=timeout, stdin="\n".join(lines) + "\n", check=False).rc


def installed(agent: str) -> str:
    """The path of the agent, which may be given as a name.

    :raises InputError: this host has no such program.
    """
    places = [*os.environ.get("PATH", os.defpath).split(os.pathsep), *AGENT_PATHS]
    found = shutil.which(agent, path=os.pathsep.join(places))
    if found is None:
        raise InputError(
            "this fence agent is not installed on the host that runs it",
            given=agent,
            possible=f"an executable file, or the name of one in {os.pathsep.join(places)}",
            next_shell="apt-get install --yes fence-agents",
            next_variables={},
        )
    return found


def by_agent(
    agent: Agent, member: str, timeout: float, *, check_mode: bool, run: Runner,
    last_look: t.Callable[[], None] = lambda: None,
) -> tuple[bool, str]:  # fmt: skip
    """Switch the host off with its fence agent, and ask the agent to confirm it.

    :param last_look: raises an error if the host need not be switched off any more. An agent can be slow.
    :raises UnknownError: the agent does not confirm that the host is off.
    """
    proof = f"the fence agent {Path(agent.path).name} says that {member} is off"
    before = _asked(agent, "status", member, timeout, run)
    if before == STATUS_OFF:
        return False, proof
    if check_mode and before != STATUS_ON:
        raise UnknownError(
            f"the fence agent does not report whether {member} is on: its action status ended with exit code {before}",
            possible=f"exit code {STATUS_ON} (on) or {STATUS_OFF} (off)",
            next_step=f"run {agent.path} by hand with action=status and the options in resilience_fence_agent, and read"
            f" its error. Never leave out action=status: without it, the fence agent reboots {member}",
        )
    if check_mode:
        return True, f"the fence agent {Path(agent.path).name} answers, and would switch {member} off"
    last_look()
    off = _asked(agent, "off", member, timeout, run)
    after = _asked(agent, "status", member, timeout, run)
    if after != STATUS_OFF:
        raise UnknownError(
            f"{member} is not fenced: its fence agent did not confirm that the host is off",
            given=f"exit code {off} of the action off, exit code {after} of the action status",
            possible=f"exit code {STATUS_OFF} of the action status, which means off",
            changed=True,
            next_step=f"switch {member} off at its power supply or hypervisor, then run this command again",
            next_variables={},
        )
    return True, proof


def undo_agent(agent: Agent, member: str, timeout: float, *, check_mode: bool, run: Runner) -> tuple[bool, str]:
    """Switch the host on. Its start guard keeps an old primary from starting beside a new one.

    :raises ResilienceError: the agent does not confirm that the host is on.
    """
    was_on = agent.ask("status", timeout, run) == STATUS_ON
    if not (was_on or check_mode):
        agent.ask("on", timeout, run)
        if agent.ask("status", timeout, run) != STATUS_ON:
            raise UnknownError(
                f"the fence agent did not confirm that {member} is on",
                next_step=f"switch {member} on by hand, then run the playbook rejoin",
                next_playbook="rejoin",
                changed=True,
            )
    return not was_on, f"{member} is on"


def _asked(agent: Agent, action: str, member: str, timeout: float, run: Runner) -> int:
    try:
        return agent.ask(action, timeout, run)
    except CommandError as error:
        raise UnknownError(
            f"{member} is not fenced: {error.message}",
            changed=action != "status",
            next_step=f"repair the fence agent {agent.path}, then run this command again",
            next_variables={},
        ) from error


def by_host(member: t.Mapping[str, t.Any], timeout: float, *, check_mode: bool, run: Runner) -> tuple[bool, str]:
    """Stop and mask PostgreSQL on this host, and prove that none of its processes runs.

    1. Write the mark, so that the gateway no longer uses this member.
    2. Mask the unit, so that nothing starts it again, not even a reboot.
    3. Shut PostgreSQL down (fast). After ``timeout`` seconds, kill the remaining processes.
    4. Look for the proof.

    :raises UnknownError: the unit could not be masked, or a process still runs.
    """
    name = member["name"]
    done = MARK.exists() and is_masked(member, run) and not _living(member)
    if check_mode or done:
        return not done, f"PostgreSQL {'does not run' if done else 'would be stopped and masked'} on {name}"
    marked = _mark()
    try:
        _mask(member, run)
        if member.get("patroni"):
            _stop_behind_patroni(member, timeout, run)
        else:
            run(["systemctl", "kill", "--signal=SIGINT", "--kill-whom=main", member["unit"]], timeout=10, check=False)
            _stop(member, timeout, run)
    except CommandError as error:
        raise UnknownError(
            f"{name} is not fenced: {error.message}",
            changed=True,
            next_step=f"correct this error on {name}, or switch its host off; then run this command again",
        ) from error
    left = _living(member)
    if left:
        raise UnknownError(
            f"{name} is not fenced: these PostgreSQL processes still run: {', '.join(map(str, left))}",
            changed=True,
            next_step=f"end these processes on {name} with kill -QUIT, or switch its host off; then run this command"
            " again",
        )
    without = "" if marked else ", but could not be marked as fenced"
    if held := _processes(member):
        closed = "closed" if _hung_up(member, run) else "still open"
        waiting = f"{len(held)} killed processes end when its storage answers"
        return True, f"PostgreSQL on {name} was killed: its port is {closed}, its unit is masked, {waiting}{without}"
    state = _state(member, run)
    return True, f"no postmaster runs on {name}, its unit is masked, its control file says '{state}'{without}"


def undo_host(member: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> tuple[bool, str]:
    """Unmask the unit and remove the mark, so that the member can be started again."""
    changed = is_masked(member, run) or MARK.exists()
    if changed and not check_mode:
        unmask(member["unit"], run)
        owned_files.remove(MARK)
    return changed, f"{member['name']} {'would not be' if changed and check_mode else 'is not'} fenced"


def unmask(unit: str, run: Runner) -> None:
    run(["systemctl", "unmask", unit], timeout=10)
    run(["systemctl", "unmask", "--runtime", unit], timeout=10)


def _mark() -> bool:
    """Write the mark. A full or broken disk must not prevent the fencing. Returns whether the mark exists."""
    try:
        # An existing mark may name an unfinished restore.
        if not os.path.isfile(MARK):
            owned_files.write(MARK, f"{utc_now()}\n", durable=False)
    except RefusedError:
        return MARK.exists()
    return True


def is_masked(member: t.Mapping[str, t.Any], run: Runner) -> bool:
    answer = run(["systemctl", "is-enabled", member["unit"]], timeout=10, check=False)
    return answer.stdout.startswith("masked")


def _mask(member: t.Mapping[str, t.Any], run: Runner) -> None:
    """Mask the unit permanently, or until the next boot if the disk does not accept that."""
    try:
        run(["systemctl", "mask", member["unit"]], timeout=10)
    except CommandError:
        run(["systemctl", "mask", "--runtime", member["unit"]], timeout=10)


def _stop(member: t.Mapping[str, t.Any], timeout: float, run: Runner) -> None:
    """Stop the unit. Kill its processes if that takes too long, as on frozen storage."""
    try:
        run(["systemctl", "stop", member["unit"]], timeout=timeout)
    except CommandError:
        run(["systemctl", "kill", "--signal=SIGKILL", member["unit"]], timeout=10, check=False)
        _vanished(member)


def _vanished(member: t.Mapping[str, t.Any]) -> None:
    """Wait a moment until killed processes have ended. The caller checks for processes that are left."""
    try:
        poll(
            lambda: None if _living(member) else True,
            timeout=VANISH_SECONDS,
            interval=POLL_SECONDS,
            what="PostgreSQL vanishes after SIGKILL",
        )
    except UnknownError:
        return


def _stop_behind_patroni(member: t.Mapping[str, t.Any], timeout: float, run: Runner) -> None:
    """Stop Patroni, then PostgreSQL. When a paused Patroni stops, PostgreSQL goes on."""
    _stop(member, timeout, run)
    if not _living(member):
        return
    argv = [f"{member['bin_dir']}/pg_ctl", "stop", "--mode=fast", f"--pgdata={member['data_dir']}", "--silent"]
    try:
        run([*argv, f"--timeout={timeout:.0f}"], timeout=timeout + 5, user=member["os_user"])
    except CommandError:
        run(["systemctl", "kill", "--signal=SIGKILL", member["unit"]], timeout=10, check=False)
        run(["systemctl", "kill", "--signal=SIGKILL", member["server_unit"]], timeout=10, check=False)
    # pg_ctl waits only for the postmaster. The logging collector ends after it.
    _vanished(member)


def _processes(member: t.Mapping[str, t.Any]) -> list[int]:
    """The PIDs of the member's PostgreSQL: the postmaster, and backends that survived it.

    Their working directory is the data directory. The kernel knows it without access to the storage, which may be
    frozen.
    """
    return sorted(int(entry.name) for entry in PROC.iterdir() if entry.name.isdigit() and _is_of(entry, member))


def _living(member: t.Mapping[str, t.Any]) -> list[int]:
    """The PIDs of those processes that can still do something."""
    return [pid for pid in _processes(member) if not _killed(PROC / str(pid))]


def _is_of(process: Path, member: t.Mapping[str, t.Any]) -> bool:
    try:
        status = (process / "status").read_text(encoding="utf-8")
        if not status.startswith("Name:\tpostgres") or "\nState:\tZ" in status:
            return False  # A zombie uses nothing any more.
        data_dir: str = os.path.realpath(member["data_dir"])
        try:
            return str((process / "cwd").readlink()) == data_dir
        except PermissionError:
            # Root in a container may not read this link. The postmaster's arguments and the unit tell the same.
            given = (process / "cmdline").read_text(encoding="utf-8", errors="replace").split("\0")
            group = (process / "cgroup").read_text(encoding="utf-8")
            return bool({member["data_dir"], data_dir} & set(given)) or member["unit"] in group
    except (FileNotFoundError, ProcessLookupError):
        return False  # The process ended meanwhile.


def _hung_up(member: t.Mapping[str, t.Any], run: Runner) -> bool:
    """Close the connections of processes that were killed but cannot end. Returns whether the port is closed.

    The kernel still accepts connections for such a process, and their clients wait forever. Examples are a standby that
    looks for its primary, and a backup that asks every member.
    """
    owned_files.remove(Path(member["socket_dir"], f".s.PGSQL.{member['port']}"))
    port = ["sport", "=", f":{member['port']}"]
    run(["ss", "--kill", "--tcp", "--all", *port], timeout=10, check=False)
    return not run(["ss", "--no-header", "--tcp", "--listening", *port], timeout=10, check=False).stdout.strip()


def _killed(process: Path) -> bool:
    """Whether the process was killed and only waits for its storage. It sends nothing more after that wait."""
    try:
        status = dict(re.findall(r"^(\w+):\s+(\S+)", (process / "status").read_text(encoding="utf-8"), re.MULTILINE))
    except (FileNotFoundError, ProcessLookupError):
        return True
    pending = int(status.get("SigPnd", "0"), 16) | int(status.get("ShdPnd", "0"), 16)
    return status["State"] == "D" and bool(pending & 1 << (signal.SIGKILL - 1))


def _state(member: t.Mapping[str, t.Any], run: Runner) -> str:
    argv = [f"{member['bin_dir']}/pg_controldata", "--pgdata", member["data_dir"]]
    found = CLUSTER_STATE.search(run(argv, timeout=10, check=False).stdout)
    return found.group(1) if found else "unreadable"

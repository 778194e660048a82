# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs programs, always with a timeout.

A function that needs a program takes the runner as an argument (``run: Runner``), so its unit tests start no program.
"""

from __future__ import annotations

import contextlib
import os
import pwd
import signal
import subprocess
import time
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed, CommandTimedOut

#: Set for every program, so that its output can be parsed. For some programs, LANGUAGE has priority over LC_ALL.
READABLE = {"LC_ALL": "C.UTF-8", "LANGUAGE": "", "TZ": "UTC"}
#: A deadline with fewer seconds left than this has passed.
SHORTEST_WAIT = 0.01
#: File descriptors that every started program inherits. The program keeps them open even after this process has died.
_KEPT_OPEN: set[int] = set()


@dataclass(frozen=True)
class Completed:
    """The result of a program. ``seconds`` is its duration on the monotonic clock."""

    argv: tuple[str, ...]
    rc: int
    stdout: str
    stderr: str
    seconds: float


class Runner(t.Protocol):
    """The signature of :func:`run`. Unit tests pass a function with the same signature."""

    def __call__(
        self,
        argv: t.Sequence[str],
        *,
        timeout: float,
        user: str | None = None,
        env: t.Mapping[str, str] | None = None,
        stdin: str | None = None,
        check: bool = True,
    ) -> Completed: ...


def run(
    argv: t.Sequence[str],
    *,
    timeout: float,
    user: str | None = None,
    env: t.Mapping[str, str] | None = None,
    stdin: str | None = None,
    check: bool = True,
) -> Completed:
    """Run ``argv`` without a shell and wait at most ``timeout`` seconds, or longer on a busy host (:class:`Deadline`).

    :param user: the operating system user to run as. Only root can change the user; other callers keep their own.
    :param env: more environment variables, in addition to :data:`READABLE`.
    :param check: raise :class:`CommandFailed` on a non-zero exit code.
    :raises CommandFailed: the program cannot be started (exit code 127), or ``check`` applies.
    :raises CommandTimedOut: the program did not end in time. Its process group was killed.
    """
    command = [*_become(user), *argv]
    identity, own = _identity()
    environment = {**os.environ, **own, **READABLE, **(env or {})}
    begin, deadline = time.monotonic(), Deadline(timeout)
    try:
        process = subprocess.Popen(  # pylint: disable=ansible-bad-function # run_command has no deadline.
            command,
            stdin=subprocess.PIPE if stdin is not None else subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            env=environment,
            cwd="/",
            text=True,
            errors="replace",
            start_new_session=True,
            pass_fds=tuple(_KEPT_OPEN),
            **identity,
        )
    except OSError as error:
        program = error.filename or argv[0]
        raise CommandFailed(f"{program} cannot be started: {error.strerror}", argv=argv, rc=127) from error
    try:
        stdout, stderr = _communicate(process, stdin, deadline)
    except subprocess.TimeoutExpired as error:
        stderr = _kill_group(process)
        raise CommandTimedOut(
            f"{argv[0]} gave no answer within {timeout:g} s and was killed", argv=argv, stderr=stderr
        ) from error
    completed = Completed(tuple(argv), process.returncode, stdout, stderr, time.monotonic() - begin)
    if check and completed.rc != 0:
        raise CommandFailed(
            f"{argv[0]} ended with exit code {completed.rc}", argv=argv, rc=completed.rc, stderr=stderr or stdout
        )
    return completed


def _identity() -> tuple[dict[str, t.Any], dict[str, str]]:
    """Options for Popen and environment variables that make a program run as the effective user.

    In owned_files.py, root changes only its effective user. A program gets that user as its real user, too, so it
    cannot return to root.
    """
    if os.getuid() == os.geteuid():
        return {}, {}
    user = pwd.getpwuid(os.geteuid())
    own = {"HOME": user.pw_dir, "USER": user.pw_name, "LOGNAME": user.pw_name}
    return {"user": user.pw_uid, "group": user.pw_gid}, own


def _communicate(process: subprocess.Popen[str], stdin: str | None, deadline: Deadline) -> tuple[str, str]:
    """Wait until the program ends; returns stdout and stderr. A busy host extends the deadline, so it is read again."""
    while True:
        try:
            return process.communicate(stdin, timeout=deadline.left())
        except subprocess.TimeoutExpired:
            if deadline.left() < SHORTEST_WAIT:
                raise
            stdin = None  # already sent


@contextlib.contextmanager
def kept_open(descriptor: int) -> t.Iterator[None]:
    """Programs that :func:`run` starts in this block inherit the descriptor. A lock on it stays held until they end."""
    _KEPT_OPEN.add(descriptor)
    try:
        yield
    finally:
        _KEPT_OPEN.discard(descriptor)


def leashed(run: Runner) -> Runner:
    """The same runner, but a program also ends when this process dies, even if this process was killed.

    setpriv changes the user instead of runuser, which would be the program's parent process. The signal is SIGTERM, so
    that the program can end its own child processes. They would wait for it otherwise.
    """

    def leash(
        argv: t.Sequence[str],
        *,
        timeout: float,
        user: str | None = None,
        env: t.Mapping[str, str] | None = None,
        stdin: str | None = None,
        check: bool = True,
    ) -> Completed:
        return run([*on_leash(user, "TERM"), *argv], timeout=timeout, env=env, stdin=stdin, check=check)

    return leash


def on_leash(user: str | None, signal_name: str) -> list[str]:
    """The start of a command line. The program after it gets this signal when its parent process dies.

    A program that a script starts in the background ignores SIGQUIT and SIGINT, and so do its child processes. env
    resets that.
    """
    other = user is not None and os.geteuid() == 0 and user != "root"
    become = [f"--reuid={user}", f"--regid={user}", "--init-groups"] if other else []
    return ["setpriv", *become, f"--pdeathsig={signal_name}", "--", "env", f"--default-signal={signal_name}"]


@contextlib.contextmanager
def beside(
    argv: t.Sequence[str],
    *,
    output: str,
    user: str | None = None,
    env: t.Mapping[str, str] | None = None,
    signal_name: str = "QUIT",
    patience: float = 30.0,
) -> t.Iterator[subprocess.Popen[bytes]]:
    """Run a program while the block runs. The program also ends when this process dies.

    :param output: stdout and stderr are appended to this file.
    :param signal_name: the signal that ends the program. After ``patience`` more seconds the program is killed.
    """
    identity, own = _identity()
    environment = {**os.environ, **own, **READABLE, **(env or {})}
    with open(output, "ab") as log:
        try:
            process = subprocess.Popen(  # pylint: disable=ansible-bad-function # run_command waits for the end.
                [*on_leash(user, signal_name), *argv],
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                env=environment,
                cwd="/",
                start_new_session=True,
                **identity,
            )
        except OSError as error:
            raise CommandFailed(f"{argv[0]} cannot be started: {error.strerror}", argv=argv, rc=127) from error
    try:
        yield process
    finally:
        if process.poll() is None:
            process.send_signal(getattr(signal, f"SIG{signal_name}"))
        try:
            process.wait(patience)
        except subprocess.TimeoutExpired:
            process.kill()


def set_common_umask() -> None:
    """Set the umask to 022. A module calls this first.

    A login may have a stricter umask, and sudo and su keep it. PostgreSQL and the agents do not run as root, so they
    could not read their files then. Files with secrets get an explicit mode.
    """
    os.umask(0o022)


def _become(user: str | None) -> list[str]:
    if user is None or os.geteuid() != 0 or user == "root":
        return []
    return ["runuser", "-u", user, "--"]


def _kill_group(process: subprocess.Popen[str]) -> str:
    """Kill the program and its child processes. Returns what they wrote to stderr until then."""
    try:
        os.killpg(process.pid, signal.SIGKILL)
    except ProcessLookupError:
        pass
    try:
        # SIGKILL does not end a process in uninterruptible sleep (frozen storage). That process is left behind.
        return process.communicate(timeout=1)[1]
    except subprocess.TimeoutExpired:
        return ""

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts hold_clients.py as a unit of systemd, and reads its result.

The unit does not depend on this process: a cancelled job leaves no client on hold.
"""

from __future__ import annotations

import json
import os
import re
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)

UNIT = "resilience-hold.service"

#: The token is part of a NOTIFY and of the unit's command line.
TOKEN = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,63}")

#: Seconds that open transactions have to end, by default.
USUAL_PAUSE_SECONDS = 2
#: Seconds for the checks before a client is held. There are four, each with its own timeout.
GUARD_SECONDS = 20.0
#: Seconds after the last deadline of a hold: systemd ends the unit after the first, this module gives up after the
#: second.
KILL_AFTER = GUARD_SECONDS + 5.0
WAIT_BEYOND = GUARD_SECONDS + 10.0
#: Seconds that the program waits for the other gateways before it holds a client.
GATHER_SECONDS = 45.0


@dataclass(frozen=True)
class Request:
    """The parameters of a hold. All durations are in seconds."""

    token: str
    old_primary: str
    deadline: float
    pause_timeout: float
    program: str
    descriptor: str
    state_file: str
    #: How many gateways hold their clients together.
    gateways: int = 1

    def __post_init__(self) -> None:
        if not TOKEN.fullmatch(self.token):
            raise InputError(
                "the option 'token' is not valid",
                given=f"token={self.token}",
                possible="1 to 64 letters, digits, '_', '.' or '-', the first of them a letter or digit",
            )
        if self.deadline <= 0 or self.pause_timeout <= 0:
            raise InputError(
                "the options 'deadline' and 'pause_timeout' must be more than 0 s",
                given=f"deadline={self.deadline:g} pause_timeout={self.pause_timeout:g}",
            )
        if self.pause_timeout > max(self.deadline / 2, USUAL_PAUSE_SECONDS):
            raise InputError(
                f"open transactions may take at most half of the {self.deadline:g} s for which clients are held",
                given=f"pause_timeout={self.pause_timeout:g}",
                next_step="lower resilience_switchover_pause_seconds, or raise gateway_query_wait_seconds",
            )
        if not os.path.exists(self.descriptor):
            raise InputError(
                "this host is not a gateway",
                given=f"descriptor={self.descriptor}, which does not exist",
                next_playbook="site",
            )

    @property
    def seconds(self) -> float:
        """The sum of the hold's own deadlines."""
        return self.deadline + self.pause_timeout + GATHER_SECONDS * (self.gateways > 1)

    def arguments(self) -> list[str]:
        return ["--descriptor", self.descriptor, "--state", self.state_file, "--token", self.token]

    def resume_command(self) -> str:
        """The command that resumes clients that a killed hold left paused. Without such clients, it changes nothing."""
        return " ".join([self.program, "--resume", *self.arguments()])


def plan(run: Runner, request: Request) -> dict[str, t.Any]:
    """Check whether a hold is possible. Returns the number of clients and the open transactions. Changes nothing.

    :raises RefusedError: a check failed.
    """
    answer = run(
        [request.program, *request.arguments(), "--old-primary", request.old_primary, "--plan"], timeout=WAIT_BEYOND
    ).stdout
    found: dict[str, t.Any] = json.loads(answer)
    if found["outcome"] == "refused":
        raise RefusedError(f"this gateway cannot pause its clients: {found['reason']}", next_step=found["next_step"])
    return found


def read_state(path: str) -> dict[str, t.Any] | None:
    """The content of the state file; None if it does not exist. The file is replaced atomically."""
    try:
        state: dict[str, t.Any] = json.loads(owned_files.read_bytes(Path(path)))
    except (FileNotFoundError, ValueError):
        return None
    return state


def already_done(request: Request) -> dict[str, t.Any] | None:
    """The state of this request, if an earlier run of it has already ended on a new primary."""
    state = read_state(request.state_file)
    if state is None or state["token"] != request.token or state["outcome"] != "resumed_on_new_primary":
        return None
    return state


def hold(run: Runner, request: Request) -> dict[str, t.Any]:
    """Hold the clients, or join a running hold with the same token, and wait for its end.

    :raises RefusedError: another hold is running.
    :raises UnknownError: the hold reported no result within its deadlines.
    """
    start(run, request)
    return ended(run, request)


def start(run: Runner, request: Request) -> None:
    """:raises RefusedError: another hold is running."""
    if not _under_way(run, request):
        _start(run, request)


def ended(run: Runner, request: Request) -> dict[str, t.Any]:
    """:raises UnknownError: the hold reported no result within its deadlines."""
    bound = request.seconds + WAIT_BEYOND
    return poll(_End(run, request), timeout=bound, interval=0.02, what=f"{UNIT} has resumed the gateway's clients")


def _under_way(run: Runner, request: Request) -> bool:
    """Whether a hold with this token is already running.

    :raises RefusedError: a hold with another token is running.
    """
    if not is_running(run):
        return False
    state = read_state(request.state_file) or {}
    if state.get("state") == "done":  # an earlier hold; its unit is about to end
        poll(lambda: None if is_running(run) else True, timeout=5, interval=0.05, what=f"{UNIT} ends")
        return False
    if state.get("token") != request.token:
        raise RefusedError(
            "another playbook run has paused the clients of this gateway",
            given=f"token={request.token}; the other run has the token {state.get('token', 'unknown')}",
            next_step="wait until that run has ended, then run this command again",
            next_variables={},
        )
    return True


def is_running(run: Runner) -> bool:
    shown = run(["systemctl", "show", "--property=ActiveState", "--value", UNIT], timeout=5).stdout.strip()
    return shown in {"active", "activating", "deactivating"}


def _start(run: Runner, request: Request) -> None:
    owned_files.remove(Path(request.state_file))
    run(
        [
            "systemd-run",
            "--quiet",
            "--collect",
            f"--unit={UNIT}",
            "--service-type=exec",
            f"--property=RuntimeMaxSec={request.seconds + KILL_AFTER:g}",
            f"--property=ExecStopPost={request.resume_command()}",
            request.program,
            *request.arguments(),
            "--old-primary",
            request.old_primary,
            f"--deadline={request.deadline:g}",
            f"--pause-timeout={request.pause_timeout:g}",
            f"--gateways={request.gateways}",
        ],
        timeout=10,
    )


class _End:
    """The result of the hold, once there is one. It also checks the unit now and then: a dead hold has no result."""

    LOOK_AT_UNIT_EVERY = 25

    def __init__(self, run: Runner, request: Request) -> None:
        self._run = run
        self._request = request
        self._looks = 0

    def __call__(self) -> dict[str, t.Any] | None:
        self._looks += 1
        gone = self._looks % self.LOOK_AT_UNIT_EVERY == 0 and not is_running(self._run)
        state = read_state(self._request.state_file)
        if state is not None and state["token"] == self._request.token and state["state"] == "done":
            return state
        if gone:
            raise UnknownError(
                f"{UNIT}, which pauses the gateway's clients during a switchover, ended without a result. The clients"
                " may still be paused",
                next_step="resume the clients with the command below, which also runs the playbook detect",
                next_shell=self._request.resume_command(),
                next_playbook="detect",
                changed=True,
            )
        return None


def as_error(state: t.Mapping[str, t.Any]) -> ResilienceError | None:
    """The error to raise for a hold that ended like this; None if it ended on a new primary."""
    outcome, reason, next_step = state["outcome"], state["reason"], state["next_step"] or None
    if outcome == "resumed_on_new_primary":
        return None
    if outcome in {"refused", "resumed_on_old_primary"}:
        return RefusedError(
            f"the primary did not change: {reason}{_blockers(state)}", next_step=next_step, next_variables={}
        )
    return UnknownError(
        f"the gateway resumed its clients before it found a new primary: {reason} ({outcome})",
        next_step=next_step,
        next_playbook="detect",
        changed=True,
    )


def _blockers(state: t.Mapping[str, t.Any]) -> str:
    """The sessions whose transactions PAUSE waited for, in words."""
    named = [
        f"{one['user']}@{one['database']} from {one['client']}"
        + (f" ({one['application_name']})" if one["application_name"] else "")
        for one in state["blockers"]
    ]
    return f": {', '.join(named)}" if named else ""

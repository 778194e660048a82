# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts programs that wait on a host for one event, act on it, and end at a deadline if it does not come.

Such an armed program is a transient unit of systemd. It does not depend on the task, the connection or the control
node.
"""

from __future__ import annotations

import json
import shlex
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    InputError,
    RefusedError,
    UnknownError,
)

MEMBER = "/etc/fraiseql-resilience/member.json"
#: systemd ends a program this many seconds after the program's own deadline.
GRACE_SECONDS = 150
#: Seconds in which a program must report that it is armed, or why it cannot be armed.
ARM_SECONDS = 30
#: Seconds that ``systemctl stop`` may take beyond the unit's own stop timeout.
STOP_SECONDS = 30
#: Seconds between two reads of a state file.
POLL_SECONDS = 0.02


@dataclass(frozen=True)
class Armed:
    """A program, its unit, and the file to which it reports its state."""

    unit: str
    program: str
    state_file: str


PROMOTION = Armed(
    "resilience-promotion.service",
    "/usr/local/lib/fraiseql-resilience/promote_when_shut_down.py",
    "/var/lib/fraiseql-resilience/promotion.json",
)
DEMOTION = Armed(
    "resilience-demotion.service",
    "/usr/local/lib/fraiseql-resilience/stop_when_drained.py",
    "/var/lib/fraiseql-resilience/demotion.json",
)
#: Replaces DEMOTION if Patroni manages the cluster. It waits for the same notification from the gateway.
SWITCHOVER = Armed(
    DEMOTION.unit,
    "/usr/local/lib/fraiseql-resilience/switch_when_drained.py",
    DEMOTION.state_file,
)


def member(path: str = MEMBER) -> dict[str, t.Any]:
    """The description of this member that role postgresql wrote."""
    try:
        with open(path, encoding="utf-8") as file:
            facts: dict[str, t.Any] = json.load(file)
    except (OSError, ValueError) as error:
        raise InputError(
            f"this host is not a member of a cluster: {error}", given=path, next_playbook="site"
        ) from error
    return facts


def state(armed: Armed) -> dict[str, t.Any]:
    """The program's last report; empty if it never ran."""
    try:
        said: dict[str, t.Any] = json.loads(owned_files.read_bytes(Path(armed.state_file)))
    except FileNotFoundError:
        return {}
    return said


def is_active(armed: Armed, *, run: Runner) -> bool:
    answer = run(["systemctl", "is-active", armed.unit], timeout=10, check=False)
    # A program that has begun to act finishes its work after SIGTERM.
    return answer.stdout.strip() in ("active", "activating", "deactivating")


def arm(
    armed: Armed,
    token: str,
    deadline: float,
    user: str,
    more: t.Sequence[str] = (),
    *,
    way_back: str | None = None,
    run: Runner,
) -> dict[str, t.Any]:
    """Start the program and wait until it reports that it is armed.

    :param more: more arguments for the program.
    :param way_back: a unit that systemd restarts if the program ends and leaves the file ``way-back``.
    :raises RefusedError: the program reports that it cannot be armed.
    :raises UnknownError: the program reported nothing. It was stopped again.
    """
    disarm(armed, run=run)
    # An old report, perhaps with the same token, would be taken for the report of this program.
    owned_files.remove(Path(armed.state_file))
    folder = armed.unit.removesuffix(".service")
    restart = f"test ! -e /run/{folder}/way-back || systemctl restart {shlex.quote(way_back or '')}"
    argv = [
        "systemd-run", "--quiet", f"--unit={armed.unit}", "--collect", f"--uid={user}",
        f"--property=RuntimeMaxSec={deadline + GRACE_SECONDS}",
        # A program that has begun to act goes on to the end, also after SIGTERM.
        f"--property=TimeoutStopSec={GRACE_SECONDS}",
        # systemd removes this directory with its files when the unit ends, for any reason.
        f"--property=RuntimeDirectory={folder}",
        *([f'--property=ExecStopPost=+/bin/sh -c "{restart}"'] if way_back else []),
        armed.program, f"--token={token}", f"--deadline={deadline}", *more,
    ]  # fmt: skip
    run(argv, timeout=10)

    def said() -> dict[str, t.Any] | None:
        now = state(armed)
        return now if now.get("token") == token else None

    try:
        answer = poll(said, timeout=ARM_SECONDS, interval=POLL_SECONDS, what=f"{armed.unit} is ready")
    except UnknownError as error:
        disarm(armed, run=run)
        error.next_step = f"read the log on this host: journalctl --unit {armed.unit}"
        raise
    if answer["state"] == "stayed":
        raise _given_up(answer)
    if answer["state"] == "failed":
        raise RefusedError(
            f"{armed.unit} could not prepare this member for the switchover: {answer['reason']}",
            next_playbook="detect",
        )
    return answer


def disarm(armed: Armed, *, run: Runner) -> bool:
    """Stop the program if it runs. Returns whether it did."""
    if not is_active(armed, run=run):
        return False
    try:
        run(["systemctl", "stop", armed.unit], timeout=GRACE_SECONDS + STOP_SECONDS)
    except CommandFailed:
        # The unit has just ended by itself, perhaps at its deadline, and systemd no longer knows it.
        if is_active(armed, run=run):
            raise
        return False
    return True


def await_end(armed: Armed, token: str, wanted: str, timeout: float) -> dict[str, t.Any]:
    """Wait until the program with this token has ended in the state ``wanted``.

    :raises RefusedError: the program expired, was disarmed, or gave the switchover up.
    :raises UnknownError: the program ended in another state, or did not end within ``timeout`` seconds.
    """

    def ended() -> dict[str, t.Any] | None:
        now = state(armed)
        return now if now.get("token") == token and now["state"] != "armed" else None

    answer = poll(ended, timeout=timeout, interval=POLL_SECONDS, what=f"{armed.unit} ends")
    if answer["state"] in ("stayed", "returned"):
        raise _given_up(answer)
    if answer["state"] in ("expired", "disarmed"):
        raise RefusedError(
            f"{armed.unit} ended without a change on this member ({answer['state']}): {answer['reason']}",
            next_playbook="detect",
        )
    if answer["state"] != wanted:
        raise UnknownError(
            f"{armed.unit} ended with the state {answer['state']}: {answer['reason']}",
            changed=True,
            next_playbook="detect",
        )
    return answer


def _given_up(answer: t.Mapping[str, t.Any]) -> RefusedError:
    """The error for a switchover that could not finish. The old primary is still the primary."""
    restarted = answer["state"] == "returned"
    return RefusedError(
        f"the primary did not change, because {answer['reason']}"
        + (". The primary had begun to stop, and was started again" if restarted else ""),
        next_step="find the cause with the playbook status, repair it, then run this command again",
        next_playbook="status",
        changed=restarted,
    )

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a host's old configuration files while a change is on trial. The host returns them unless the run confirms it.

    armed ──confirm──> confirmed: the old files are forgotten
      └── deadline, reboot, or a run that asks for it ──> returned: the old files are back

If Patroni manages the cluster, one host also returns the settings that all members share in etcd.

Nothing here depends on the control node after :func:`arm`. Callers hold the lock ``configuration`` of
cluster/operation_lock.py, except for :func:`await_others` and :func:`start_return`.
"""

from __future__ import annotations

import contextlib
import json
import time
import typing as t
from dataclasses import asdict, dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import (
    READ_UNITS,
    WRITTEN,
    Place,
    Step,
    in_order,
    steps,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll, utc_now
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    RefusedError,
    ResilienceError,
    UnknownError,
)

#: Only root can read and change it: the files hold passwords.
DIRECTORY = Path("/var/lib/fraiseql-resilience-configuration")
#: Role configuration installs this unit, and :func:`arm` enables it. It runs :func:`give_back`, also at each boot.
UNIT = "resilience-configuration.service"
#: This file is gone after a restart of the host. A container keeps the boot ID of its kernel, so that tells nothing.
SAME_BOOT = Path("/run/resilience-configuration.armed")
#: Seconds that a service may take to read its files again.
STEP_SECONDS = 60
#: Seconds that the host may take to return its files, in all.
RETURN_SECONDS = 300
#: How lists of changed files name the configuration in etcd.
SHARED = "Patroni's dynamic configuration"
#: Seconds that each Patroni may take to write to etcd.
SHARED_SECONDS = 10
POLL_SECONDS = 0.5
#: A run whose change expired is advised to try again with this deadline, or with three times its own.
LONGER_SECONDS = 600


@dataclass(frozen=True)
class Armed:
    """A change on trial.

    ``token``: the run that makes the change. ``due``: when the old files return, on the monotonic clock.
    ``steps``: commands that are still to run after files were returned, also if no file differs. ``shared``: the member
    and the change that return Patroni's shared configuration, if this host changed it.
    """

    token: str
    due: float
    timer: str
    places: tuple[Place, ...]
    files: old_files.Files
    steps: tuple[Step, ...] = ()
    shared: t.Mapping[str, t.Any] | None = None

    def is_due(self) -> bool:
        return not SAME_BOOT.exists() or time.monotonic() >= self.due


def _armed_file() -> Path:
    return DIRECTORY / "armed.json"


def _returned_file() -> Path:
    return DIRECTORY / "returned.json"


def _confirmed_file() -> Path:
    return DIRECTORY / "confirmed"


def load() -> Armed | None:
    """The change on trial; None if there is none."""
    text = owned_files.read(_armed_file())
    if text is None:
        return None
    record = json.loads(text)
    return Armed(
        **{name: record[name] for name in ("token", "due", "timer")},
        places=tuple(Place(one["path"], _steps(one["steps"])) for one in record["places"]),
        files=old_files.of_record(record["files"]),
        steps=_steps(record["steps"]),
        shared=record.get("shared"),
    )


def _steps(record: t.Iterable[t.Mapping[str, t.Any]]) -> tuple[Step, ...]:
    return tuple(Step(tuple(one["argv"]), one["needs"], one.get("enabled", "")) for one in record)


def _save(armed: Armed) -> None:
    record = {**asdict(replace(armed, files={})), "files": old_files.as_record(armed.files)}
    owned_files.write(_armed_file(), json.dumps(record), mode=0o600)


def last_returned() -> dict[str, t.Any]:
    """The last change that this host undid: ``token``, ``utc``, ``reason`` and ``files``. Empty if there is none."""
    text = owned_files.read(_returned_file())
    record: dict[str, t.Any] = {} if text is None else json.loads(text)
    return record


def await_others(token: str) -> None:
    """Wait until the host has returned the files of a killed run.

    :raises RefusedError: the other run is still at work, or it has confirmed its change meanwhile.
    :raises UnknownError: the host did not return the files of the other run in time.
    """
    other = load()
    if other is None or other.token == token:
        return

    def free() -> bool | None:
        armed = load()
        if armed is None or armed.token == token:
            return True
        # Only a run that is at work postpones its deadline.
        if armed.due > other.due:
            raise _occupied(armed.token)
        return None

    left = max(other.due - time.monotonic(), 0.0)
    poll(free, timeout=left + RETURN_SECONDS, interval=POLL_SECONDS, what="the change of another run has ended")
    if is_confirmed(other.token):
        raise RefusedError(
            "another run has just changed the configuration of this host", given=f"token={other.token}",
            next_step="check that your inventory contains that change, then run this command again", next_variables={},
        )  # fmt: skip


def _occupied(token: str) -> RefusedError:
    return RefusedError(
        "another run changes the configuration of this host", given=f"token={token}",
        next_step="wait until that run has ended, then run this command again", next_variables={},
    )  # fmt: skip


def arm(token: str, seconds: float, places: t.Sequence[Place], *, run: Runner) -> Armed:
    """Keep the files and start the deadline. If the change of this run is on trial already, only the deadline moves."""
    before = load()
    if before is not None and before.token != token:
        raise _occupied(before.token)
    timer = f"resilience-configuration-{time.monotonic_ns()}"
    armed = Armed(token, time.monotonic() + seconds, timer, tuple(places), {})
    armed = replace(armed, files=old_files.read(places)) if before is None else replace(
        before, due=armed.due, timer=timer
    )  # fmt: skip
    owned_files.make_directory(DIRECTORY, mode=0o700)
    if before is None:
        # Without this, the files would not return after a restart of the host.
        run(["systemctl", "enable", "--quiet", UNIT], timeout=STEP_SECONDS)
        _allow_start(run)
    # In this order: wherever this process is killed, a timer runs that ends at the deadline in the file.
    owned_files.write(SAME_BOOT, mode=0o600, durable=False)
    begin = ["systemd-run", "--quiet", "--collect", f"--unit={timer}", f"--on-active={seconds}"]
    begin += ["--timer-property=AccuracySec=100ms", "systemctl", "start", "--no-block", UNIT]
    run(begin, timeout=STEP_SECONDS)
    _save(armed)
    if before is not None:
        _stop(before.timer, run)
    return armed


def _allow_start(run: Runner, unit: str = UNIT) -> None:
    """Reset the unit's start limit. After many failures, systemd would refuse to start it."""
    run(["systemctl", "reset-failed", unit], timeout=STEP_SECONDS, check=False)


def _stop(timer: str, run: Runner) -> None:
    """Stop a timer. One that has ended is unknown to systemd."""
    run(["systemctl", "stop", f"{timer}.timer"], timeout=STEP_SECONDS, check=False)


def with_restart(armed: Armed, unit: str = "") -> None:
    """Let this unit restart after the old files have returned. Without a unit, no restart follows any more."""
    # A server may need minutes to start, and a step that takes too long would be repeated.
    steps = (Step(("systemctl", "--no-block", "restart", unit)),) if unit else ()
    _save(replace(armed, steps=steps))


def with_shared(armed: Armed, member: t.Mapping[str, t.Any], change: t.Mapping[str, t.Any]) -> None:
    """Also undo a change of Patroni's shared configuration. Call this before the change.

    :param change: what undoes it. The first one counts, because it leads back to the oldest configuration.
    """
    if armed.shared is None:
        _save(replace(armed, shared={"member": dict(member), "change": dict(change)}))


def held(token: str, seconds: float) -> Armed:
    """The change of this run.

    :param seconds: the run's deadline.
    :raises RefusedError: it is not on trial any more, because the host returned its old files.
    """
    # A return that did not succeed yet is still armed, so look for it first.
    said, armed = last_returned(), load()
    if said.get("token") != token and armed is not None and armed.token == token:
        return armed
    why = f"{said['reason']} ({said['utc']})" if said.get("token") == token else "another run has ended this change"
    longer = round(max(LONGER_SECONDS, 3 * seconds))
    raise RefusedError(
        f"this host restored its old configuration files: {why}",
        given=f"token={token}, deadline={seconds:g} s",
        next_variables={"resilience_configure_deadline_seconds": longer},
    )


def changed(armed: Armed) -> list[str]:
    """The paths of the files that the change on trial wrote or removed, and :data:`SHARED` if it changed that."""
    paths = [path for path in old_files.differing(armed.files, old_files.read(armed.places)) if path != WRITTEN]
    return [*paths, *([SHARED] if armed.shared else [])]


def confirm(armed: Armed, *, run: Runner) -> None:
    """Forget the old files. From now on, the change stays."""
    owned_files.write(_confirmed_file(), armed.token, mode=0o600)
    owned_files.remove(_armed_file())
    if armed.shared is not None:
        # After an error, the change stays all the same, and so does the token. The next trial replaces it.
        with contextlib.suppress(ResilienceError):
            patroni.end_trial(armed.shared["member"], armed.token, {}, SHARED_SECONDS)
    _stop(armed.timer, run)


def is_confirmed(token: str) -> bool:
    """Whether the change of this run was the last one that was confirmed."""
    return load() is None and owned_files.read(_confirmed_file()) == token


def expire(token: str | None) -> bool:
    """End the deadline of a run's change, or of any change. Returns whether there is one on trial."""
    armed = load()
    if armed is None or token not in (None, armed.token):
        return False
    _save(replace(armed, due=0.0))
    return True


def start_return(*, run: Runner) -> dict[str, t.Any]:
    """Let the host return the old files after :func:`expire`. It completes this, also if the caller is killed.

    :raises ResilienceError: the host could not return everything. It tries again by itself.
    """
    _allow_start(run)
    try:
        run(["systemctl", "start", UNIT], timeout=RETURN_SECONDS)
    except ResilienceError as error:
        error.next_step, error.changed = f"read why on this host: journalctl --unit {UNIT}", True
        raise
    return last_returned()


def give_back(*, run: Runner) -> list[str]:
    """Return the old files if the deadline has passed, and make the services read them. Returns the changed paths.

    :raises UnknownError: not everything succeeded. The next call completes it.
    """
    armed = load()
    if armed is None or not armed.is_due():
        return []
    now = old_files.read(armed.places, partly=True)
    paths = old_files.differing(armed.files, now)
    # What was undone is kept, so that a person can see it. An earlier call may have begun this.
    said = last_returned() if last_returned().get("token") == armed.token else {}
    files = {**said.get("files", {}), **old_files.as_record({path: now.get(path) for path in paths})}
    record = {"token": armed.token, "utc": utc_now(), "reason": _reason(armed), "files": files}
    owned_files.write(_returned_file(), json.dumps({**record, **said, "files": files}), mode=0o600)
    armed = replace(armed, steps=tuple(in_order([*steps(armed.places, paths), *armed.steps])))
    _save(armed)
    problems = []
    for path in paths:
        try:
            old_files.write(path, armed.files.get(path))
        except ResilienceError as error:
            problems.append(error.message)
    # A server that restarts needs the old shared settings, too.
    problems += _return_shared(armed, run)
    problems += _take(armed.steps, run)
    if READ_UNITS in armed.steps and not SAME_BOOT.exists():
        # systemd starts no unit whose file was broken when the boot began.
        run(["systemctl", "start", "--no-block", "default.target"], timeout=STEP_SECONDS)
    if problems:
        raise UnknownError(
            f"could not restore all old configuration files: {'; '.join(problems)}",
            next_step="correct these errors: then this host restores the remaining files by itself",
            changed=True,
        )
    owned_files.remove(_armed_file())
    _stop(armed.timer, run)
    return [*sorted(files), *([SHARED] if armed.shared else [])]


def _reason(armed: Armed) -> str:
    if armed.due == 0.0:
        return "a check did not pass"
    return "the host restarted" if not SAME_BOOT.exists() else "the change was not confirmed before its deadline"


def _return_shared(armed: Armed, run: Runner) -> list[str]:
    """Return Patroni's shared configuration. Returns what failed."""
    if armed.shared is None:
        return []
    if run(["systemctl", "is-active", "basic.target"], timeout=10, check=False).rc:
        # The boot waits for this program, so it must not wait for the network. The unit tries again after some seconds.
        return [f"{SHARED} is not restored yet, because this host is still starting"]
    try:
        patroni.end_trial(armed.shared["member"], armed.token, armed.shared["change"], SHARED_SECONDS)
    except ResilienceError as error:
        return [error.message]
    return []


def _is_enabled(unit: str, run: Runner) -> bool:
    return run(["systemctl", "is-enabled", unit], timeout=10, check=False).rc == 0


def _take(wanted: t.Iterable[Step], run: Runner) -> list[str]:
    """Run the steps whose unit runs. A unit that starts later reads the old files anyway. Returns what failed."""
    wanted = list(wanted)
    needed = {step.needs for step in wanted if step.needs}
    active = {unit for unit in needed if run(["systemctl", "is-active", unit], timeout=10, check=False).rc == 0}
    problems = []
    for step in wanted:
        if (step.needs and step.needs not in active) or (step.enabled and not _is_enabled(step.enabled, run)):
            continue
        if step.enabled:
            _allow_start(run, step.enabled)
        try:
            run(list(step.argv), timeout=STEP_SECONDS)
        except ResilienceError as error:
            problems.append(f"{' '.join(step.argv)}: {error.message}")
    return problems

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Do each step of a runbook in a separate run of Ansible, and stop it when its time is over. Control node only."""

from __future__ import annotations

import contextlib
import json
import os
import select
import shutil
import signal
import subprocess
import tempfile
import time
import typing as t
from collections import deque
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass
from pathlib import Path

from ansible import constants

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import on_leash
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks import filling, outcome
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.document import Task
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.runbooks.walk import Standing
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import page
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.handover import Call, Outer

#: Seconds that a step has to end after SIGTERM. Then it is killed.
GRACE_SECONDS = 15
#: Seconds between two checks whether the parent process still exists.
LOOK_SECONDS = 0.2
#: Environment variable with the file to which a step writes its outcome.
TOLD = "RESILIENCE_STEP_OUTCOME"
#: Number of last output lines to keep. They say why a step failed if nothing else does.
LAST_LINES = 20


@dataclass(frozen=True)
class Result:
    """``told``: everything that the step's run has reported, as lines of JSON. This is the step's evidence."""

    found: outcome.Outcome
    seconds: float
    told: bytes


@dataclass(frozen=True)
class Cluster:
    """``hosts``: the cluster's hosts. ``groups``: the name of each inventory group at this site."""

    name: str
    hosts: Collection[str]
    groups: Mapping[str, str]


@dataclass(frozen=True)
class Prepared:
    """What runs for a step. ``playbook``: a name, a path, or plays.

    ``looks``: whether the step must only read. ``typed``: the shell commands in the plays.
    """

    playbook: str | list[dict[str, t.Any]]
    variables: Mapping[str, t.Any]
    check: bool
    seconds: int
    looks: bool
    typed: tuple[str, ...] = ()


class Steps:
    """Does the steps of a run by their playbooks and modules.

    :param own: names for ``ansible-playbook`` of the playbooks in each runbook's folder.
    :param approval: the file with the approval request that this run was given.
    :param show: called with each line that a step prints.
    :param keep: a file descriptor that a step keeps open until it ends.
    """

    def __init__(
        self,
        outer: Outer,
        cluster: Cluster,
        parameters: Mapping[str, t.Any],
        own: Mapping[str, Mapping[str, str]],
        approval: str | None,
        show: Callable[[str], None],
        keep: int | None = None,
    ) -> None:
        self._outer, self._cluster, self._parameters = outer, cluster, parameters
        self._own, self._approval = own, approval
        self._show, self._keep, self._parent = show, keep, os.getppid()

    def prepared(self, now: Standing) -> Prepared:
        """What to run for the current step, which must have a task.

        :raises InputError: a parameter is missing, or names no host of the cluster.
        """
        step = now.step
        task: Task = t.cast("Task", step.task)
        looks = step.type == "check" and not task.check
        described = now.book.parameters
        variables = filling.filled(task.variables, self._parameters, described)
        if task.playbook is None:
            play = _play(self._hosts(task.host, described), str(task.module), variables)
            # One observer is enough. Another one may be the lost host.
            play["ignore_unreachable"] = task.host == "observers"
            return Prepared([play], {}, task.check, step.seconds, looks)
        variables |= _approval_for(task.playbook, self._approval)
        playbook = self._own[now.book.id].get(task.playbook, f"{page.COLLECTION}.{task.playbook}")
        return Prepared(playbook, variables, task.check, step.seconds, looks)

    def _hosts(self, host: str, described: Mapping[str, str]) -> str:
        """The host pattern for a step. It limits a group to the hosts of this cluster."""
        if host == "control":
            return "localhost"
        if host in filling.GROUPS:
            return f"{self._cluster.name}:&{self._cluster.groups[host]}"
        names = filling.filled(host, self._parameters, described)
        for name in names.split(","):
            if name not in self._cluster.hosts:
                raise InputError(
                    f"the runbook's parameter {host} names {name}, which is not a host of cluster {self._cluster.name}",
                    possible=", ".join(sorted(self._cluster.hosts)),
                    next_step="correct resilience_runbook_parameters",
                )  # fmt: skip
        return t.cast("str", names)

    def run(self, prepared: Prepared) -> Result:
        with tempfile.TemporaryDirectory(dir=constants.DEFAULT_LOCAL_TMP, prefix="step-") as name:
            folder = Path(name)
            told = folder / "told.jsonl"
            begin = time.monotonic()
            call = self._outer.call(folder, _named(folder, prepared), prepared.variables, check=prepared.check)
            process = self._started(call, told)
            try:
                late, output = self._followed(process, prepared.seconds, folder, told)
            finally:
                _end(process)
            lines = told.read_bytes() if told.exists() else b""
        one_module = not isinstance(prepared.playbook, str)
        seen = list(events(lines))
        ran = outcome.Ran(process.returncode, late, prepared.seconds, seen, output, one_module, prepared.looks)
        return Result(outcome.judged(ran), time.monotonic() - begin, lines)

    def _started(self, call: Call, told: Path) -> subprocess.Popen[bytes]:
        leash = on_leash(None, "TERM") if shutil.which("setpriv") else []
        return subprocess.Popen(
            [*leash, *call.argv],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env={**call.environment, TOLD: str(told)},
            start_new_session=True,
            pass_fds=() if self._keep is None else (self._keep,),
        )

    def _followed(
        self, process: subprocess.Popen[bytes], seconds: int, folder: Path, told: Path
    ) -> tuple[bool, list[str]]:
        """Wait until the process ends. Returns whether its time was over, and the last lines that it printed."""
        deadline, last = Deadline(seconds), deque[str](maxlen=LAST_LINES)
        for line in _lines(process):
            if line:
                last.append(line)
                self._show(line)
            if told.exists():
                _remove_all_but(told, folder)
            if deadline.expired():
                return True, [*last]
            if os.getppid() != self._parent:
                raise UnknownError(
                    "the runbook was killed during this step, so the step may be incomplete",
                    next_step="start the runbook again: it repeats the last checks, then continues with this step",
                    changed=True,
                )
        with contextlib.suppress(subprocess.TimeoutExpired):
            process.wait(deadline.left())
        return process.returncode is None, [*last]


def _named(folder: Path, prepared: Prepared) -> str:
    if isinstance(prepared.playbook, str):
        return prepared.playbook
    path = folder / "module.yml"
    # JSON is also YAML. The YAML library cannot write the string types of ansible-core.
    path.write_text(json.dumps(prepared.playbook), encoding="utf-8")
    return str(path)


def _play(hosts: str, module: str, options: Mapping[str, t.Any]) -> dict[str, t.Any]:
    """A play that runs one module of the collection."""
    task = {"name": f"Module {module}", f"{page.COLLECTION}.{module}": dict(options)}
    return {"name": f"Module {module}", "hosts": hosts, "gather_facts": False, "tasks": [task]}


def _approval_for(operation: str, request: str | None) -> dict[str, str]:
    """An approval is for one operation. For any other one, remove it, so that the step asks for its own approval."""
    try:
        asked = json.loads(Path(request or "").expanduser().read_bytes())
    except (OSError, ValueError):
        return {}
    return {} if isinstance(asked, dict) and asked.get("operation") == operation else {"resilience_approval": ""}


def _lines(process: subprocess.Popen[bytes]) -> Iterator[str | None]:
    """The output of a process, line by line, and now and then None."""
    pipe = t.cast("t.IO[bytes]", process.stdout).fileno()
    begun = b""
    while True:
        # Check whether the process has ended before reading. Otherwise its last lines could be lost.
        ended = process.poll() is not None
        if select.select([pipe], [], [], 0 if ended else LOOK_SECONDS)[0]:
            data = os.read(pipe, 65536)
            *whole, begun = (begun + data).split(b"\n")
            yield from (line.decode("utf-8", "replace").rstrip() for line in whole)
            if not data:
                return
        elif ended:  # a process that it left behind may keep the pipe open
            return
        yield None


def _remove_all_but(kept: Path, folder: Path) -> None:
    """Remove the files for the step's run. When the run reports something, it has read them."""
    for path in folder.iterdir():
        if path != kept:
            path.unlink()


def _end(process: subprocess.Popen[bytes]) -> None:
    """Stop the process and everything that it started."""
    for sent, patience in ((signal.SIGTERM, GRACE_SECONDS), (signal.SIGKILL, 1)):
        if process.poll() is None:
            with contextlib.suppress(ProcessLookupError):
                os.killpg(process.pid, sent)
            with contextlib.suppress(subprocess.TimeoutExpired):
                process.wait(patience)
    t.cast("t.IO[bytes]", process.stdout).close()


def events(lines: bytes) -> Iterator[dict[str, t.Any]]:
    """What a step's run has reported. An incomplete line is ignored."""
    for line in lines.splitlines():
        with contextlib.suppress(ValueError):
            yield json.loads(line)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator who knows nothing but the output: run a playbook, and then the command that it prints."""

from __future__ import annotations

import collections
import contextlib
import json
import os
import re
import shlex
import signal
import subprocess
import time
import typing as t
from pathlib import Path

from following import failures
from judge import Finding, Run
from lab_hosts import TOP
from machines import Machines

#: A command on a line of its own, as `detect` and the questions of a runbook print it.
PRINTED = re.compile(r'^ +([^\s"]*ansible-playbook .*)$', re.MULTILINE)
ANSWER = re.compile(r"resilience_runbook_answers=(?:\S*[./])?(\w+)\S*=(\w+)")
TARGET = re.compile(r"resilience_restore_target\W+([\d-]+ [\d:.]+\+00)")
ACCEPT = "resilience_accept_loss"
#: The size of a loss, as the plan of a failover states it.
LOSS = re.compile(r"newest transaction, (\d+) s ago(?:\. Given: (\S+) would be promoted)?")
NEWEST = "SELECT extract(epoch FROM pg_last_xact_replay_timestamp())"
#: `rejoin` asks the owner of the data, and prints no command. The judge excuses none of these commits: it was right
#: to give them up only if a restore had done so before.
OWN_HISTORY = re.compile(r"with \d+ committed transactions.* ask the owner of the data")
#: Steps by hand that ask for the repair of a host or a link. They are done once the faults have ended.
REPAIRS = ("mend", "mended", "called", "new_host", "hosts", "hosts_elsewhere")
#: How the playbooks begin whose changes a host undoes unless they are confirmed in time.
ON_TRIAL, TRIAL_SECONDS = ("configure", "rotate_", "site"), 300
#: Timeout in seconds for one run, and the exit code after it. No fault lasts that long.
RUN_SECONDS, TIMED_OUT = 900, 124
#: The longest chain of commands after one `status`.
CHAIN = 8
#: Advice leads in a circle if it ends in the same error this often, and for this many seconds.
CIRCLE_TIMES, CIRCLE_SECONDS = 3, 180
ROUNDS = 12


class Result(t.NamedTuple):
    """``advised``: the printed next command, if there is one. ``acted``: a run did more than to look, or to refuse."""

    passed: bool
    error: str
    advised: str
    acted: bool


class OnCall:
    """Keeps the output of each run in ``folder``, and what the judge needs in ``runs``."""

    def __init__(self, machines: Machines, folder: Path, note: t.Callable[[str], None]) -> None:
        self.runs: list[Run] = []
        #: By the text of a restore's target: its time.
        self.targets: dict[str, float] = {}
        self.faults_ended = self._left = False
        self._machines, self._folder, self._note = machines, folder, note
        self._running: set[int] = set()
        self._hangs: list[Finding] = []
        self._disturbances = self._begun = 0
        #: The time after which the last stated loss begins.
        self._kept_until: float | None = None

    def command(self, playbook: str, **variables: str) -> str:
        given = {"cluster": "lab", "confirm": "lab", "evidence_directory": str(self._folder / "evidence"), **variables}
        extra = shlex.quote(json.dumps({f"resilience_{name}": value for name, value in given.items()}))
        inventory = self._machines.lab.directory / "inventory.yml"
        return f".venv/bin/ansible-playbook -i {inventory} fraiseql.resilience.{playbook} -e {extra}"

    @property
    def calm(self) -> bool:
        """Whether there was no fault so far, and each run has passed or refused."""
        return self._disturbances == self._begun and all(run.passed or run.refused for run in self.runs)

    @property
    def had_to_pass(self) -> bool:
        """Whether nothing excuses the last run. A refused rotation leaves its secrets in the inventory."""
        return self.runs[-1].calm and all(run.passed for run in self.runs[:-1])

    def disturb(self) -> None:
        """Tell the operator that a fault has begun."""
        self._disturbances += 1

    def run(self, command: str) -> Result:
        playbook = name_of(command)
        log = self._folder / f"{time.strftime('%H%M%S', time.gmtime())}-{playbook}.log"
        self._note(f"{playbook} begins: [output]({log.name})")
        begun = time.time()
        looks = playbook in ("status", "detect")
        code, output = self._output(command, log) if looks else self._watched(playbook, command, log)
        if code == TIMED_OUT:
            self._hangs.append(Finding("advice", f"{log.name} shows a command that did not end in {RUN_SECONDS} s"))
        failed = failures(output)[-1:] if code else []
        error = str(failed[0].get("msg")) if failed else f"exit code {code}" if code else ""
        self._note(f"{playbook} {'passed' if code == 0 else f'failed: {error[:600]}'}")
        # The result repeats the commands of all hosts that failed, but the error is that of the last one.
        printed = PRINTED.findall(output.partition("\nRESULT *")[0])
        advised = self._chosen(printed) or "".join(one.get("next_command") or "" for one in failed)
        if ACCEPT in advised and ACCEPT not in command:
            if loss := LOSS.search(error) or LOSS.search(output):
                # The age was measured at some time during the run. The candidate knows the moment.
                newest = loss[2] and self._machines.sql(loss[2], NEWEST, seconds=10)
                self._kept_until = max(begun - int(loss[1]), float(newest or 0)) - 1
            else:
                self._note("the operator does not accept a loss of unknown size")
                advised = ""
        elif code and not advised and self.faults_ended and OWN_HISTORY.search(output):
            advised, self._kept_until = self.command("rejoin", accept_loss="the owner agrees"), None
        return Result(code == 0, error, advised, acted=not looks and not is_refusal(code, output))

    def cancel(self) -> None:
        """Kill the running playbooks, as AWX does."""
        for group in self._running.copy():
            with contextlib.suppress(ProcessLookupError):
                os.killpg(group, signal.SIGKILL)

    def leave(self) -> None:
        """Kill the running playbooks, and follow no more advice."""
        self._left = True
        self.cancel()

    def follow(self, command: str) -> Result:
        """Run a command and its advice, until there is none, or none that is new."""
        seen = {command}
        result = self.run(command)
        while result.advised and result.advised not in seen and len(seen) < CHAIN and not self._left:
            seen.add(result.advised)
            further = self.run(result.advised)
            result = further._replace(acted=result.acted or further.acted)
        return result

    def recover(self) -> list[Finding]:
        """Follow the advice of `status` until it passes."""
        ends: dict[str, list[float]] = collections.defaultdict(list)
        for _once in range(ROUNDS):
            status = self.run(self.command("status"))
            if status.passed:
                return self._hangs
            last = self.follow(status.advised or self.command("detect"))
            error = last.error or status.error
            times = ends[re.sub(r"\d+", "", error)]
            times.append(time.monotonic())
            circles = len(times) >= CIRCLE_TIMES and times[-1] - times[0] >= CIRCLE_SECONDS
            if circles and time.time() > self._machines.undoing_until:
                break
            # Some states end by themselves, and no command shows when.
            time.sleep(20 * (len(times) - 1))
        if self.run(self.command("status")).passed:
            return self._hangs
        return [Finding("advice", f"the advice does not lead to a healthy cluster: {error}")]

    def _watched(self, playbook: str, command: str, log: Path) -> tuple[int, str]:
        """Run a command that may change the cluster, and note what the judge needs."""
        calm = self.calm
        self.disturb()
        own, others_run = self._disturbances, self._begun > len(self.runs)
        self._begun += 1
        before, begun = self._state(), time.time()
        code, output = self._output(command, log)
        ended, refused = time.time(), is_refusal(code, output)
        changed = differences(before, self._state()) if refused and begun > self._machines.undoing_until else ()
        if code and not refused and playbook.startswith(ON_TRIAL):
            self._machines.undoing_until = ended + TRIAL_SECONDS
        alone = own == self._disturbances and not others_run
        target = TARGET.search(command)
        self.runs.append(Run(
            playbook, begun, ended, code == 0, refused, self.targets[target[1]] if target else None,
            changed if alone else (), self._kept_until if ACCEPT in command else None, alone, alone and calm,
        ))  # fmt: skip
        return code, output

    def _state(self) -> dict[str, set[str]]:
        """During faults, a member may lose its role without a playbook."""
        state = self._machines.files()
        if self.faults_ended and (primary := self._machines.primary()):
            state.get(primary, set()).add("primary")
        return state

    def _chosen(self, commands: t.Sequence[str]) -> str:
        """Of a runbook's answers, the first one is its usual way. The operator never claims work that was not done."""
        answer = ANSWER.search(commands[0]) if commands else None
        if answer and answer[2] == "done" and not (self.faults_ended and answer[1] in REPAIRS):
            return ""
        return commands[0] if commands else ""

    def _output(self, command: str, log: Path) -> tuple[int, str]:
        environment = {**os.environ, "ANSIBLE_CALLBACK_RESULT_FORMAT": "json", "ANSIBLE_NOCOLOR": "1"}
        # Molecule forces colours, which would hide each error and its advice.
        for name in ("ANSIBLE_FORCE_COLOR", "PYTHONPATH"):
            environment.pop(name, None)
        with log.open("w", encoding="utf-8") as file:
            print(f"$ {command}", file=file, flush=True)
            process = subprocess.Popen(
                ["timeout", str(RUN_SECONDS), "sh", "-c", command], cwd=TOP, env=environment, stdin=subprocess.DEVNULL,
                stdout=file, stderr=subprocess.STDOUT, start_new_session=True,
            )  # fmt: skip
        self._running.add(process.pid)
        code = process.wait()
        self._running.discard(process.pid)
        return code, log.read_text(encoding="utf-8")


def is_refusal(code: int, output: str) -> bool:
    return code != 0 and "Nothing was changed." in f"{failures(output)[-1:]}{output[-2000:]}"


def differences(before: t.Mapping[str, set[str]], after: t.Mapping[str, set[str]]) -> tuple[str, ...]:
    """What differs on the hosts that answered both times. A member may become primary by booting."""
    found = {host: (before[host] ^ after[host]) - ({"primary"} - before[host]) for host in before.keys() & after.keys()}
    return tuple(sorted({f"{line.split()[0]} on {host}" for host, lines in found.items() for line in lines}))


def name_of(command: str) -> str:
    """The runbook or playbook of a command. ``shell`` for other commands."""
    found = re.search(r"resilience_runbook=(\w+)", command) or re.search(r"fraiseql\.resilience\.([\w.]+)", command)
    return found[1] if found else "shell"

#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Kill each operation after each of its tasks, or at random moments. Then run it again, and check the cluster.

    make chaos                                     every operation, after each task that can leave a new state (hours)
    make chaos EVERY=1                             after every single task
    make chaos OPERATIONS=switchover POINTS=3      one operation, at three of its points, evenly spread
    make chaos OPERATIONS=switchover TASKS=20      only after task 20
    make chaos MOMENTS=10                          each operation at ten random moments instead, also within tasks

The hosts end a killed configure by themselves, so it is checked without a second run. The next point's run follows it.

An undisturbed run finds the tasks. The lab must be up and healthy, and is healthy again afterwards.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import os
import random
import re
import signal
import subprocess
import sys
import time
import typing as t
from dataclasses import dataclass, replace
from datetime import datetime, timezone
from pathlib import Path

import psutil

TOP = Path(__file__).resolve().parents[2]
sys.path[:0] = [str(Path(__file__).parent), str(TOP / "tests" / "lab"), str(TOP / "tests" / "bench")]
# testinfra finds ansible-inventory through PATH.
os.environ["PATH"] = f"{Path(sys.executable).parent}:{os.environ['PATH']}"

import health  # noqa: E402
import points  # noqa: E402
import renewal  # noqa: E402
from lab_hosts import Lab, eventually  # noqa: E402
from rounds import Bench, RoundFailed  # noqa: E402
from witness import Witness  # noqa: E402

RUN_SECONDS = 900
#: A host has this file until it has kept or undone a configuration change.
ARMED = "/var/lib/fraiseql-resilience-configuration/armed.json"
#: Shorter than usual, because each kill of a configuration change waits for it. One host may take 80 s under load.
DEADLINE_SECONDS = 120
#: Message of an operation that succeeded but could not be measured, for example on a machine that stood still.
UNDECIDED = "(verdict unknown)"


@dataclass(frozen=True)
class Operation:
    """How to test an operation. ``before``: prepares it, and returns its options; ``after``: repairs the lab.

    ``keeps``: which acknowledged rows must exist afterwards. ``all``: all of them. ``before``: those from before the
    preparation, because the operation returns to a target. ``since``: those from after the preparation, because it
    causes a loss itself. ``ended``: the message of a second run if the operation is already complete.
    ``left``: for an operation that needs no second run, what is wrong after the kill.
    """

    before: t.Callable[[Bench], list[str]]
    after: t.Callable[[Bench], None]
    keeps: str = "all"
    ended: str = ""
    left: t.Callable[[Lab], list[str]] | None = None


def nothing(_bench: Bench) -> None:
    pass


def no_options(_bench: Bench) -> list[str]:
    return []


def lose_primary(bench: Bench) -> list[str]:
    bench.lose_host(bench.lab.primary)
    return []


def lose_standby(bench: Bench) -> list[str]:
    bench.lose_host(bench.lab.standbys[0])
    bench.play("lab_up")
    return []


def replace_lost(bench: Bench) -> None:
    bench.play("lab_up")
    bench.play("rejoin")


def lose_region(bench: Bench) -> list[str]:
    """Fail over to the other region, then bring the lost region back, with its hosts switched on."""
    region = bench.lab.variable(bench.lab.primary, "resilience_region")
    bench.lab_task("region_lost.yml", lab_lost_region=region, lab_host_fault="killed")
    bench.play("failover", "-e", f"resilience_lost_region={region}", "-e", "resilience_accept_loss=chaos")
    bench.play("lab_up")
    return []


def to_now(bench: Bench) -> list[str]:
    target = bench.lab.value(bench.lab.primary, "SELECT pg_current_wal_lsn()")
    bench.lab.sql(bench.lab.primary, "CREATE TABLE chaos (); DROP TABLE chaos")
    timeline = bench.lab.standings()[bench.lab.primary].timeline
    return [
        "-e",
        f"resilience_restore_type=lsn resilience_restore_target={target} resilience_restore_timeline={timeline}",
    ]


def commit_restore(bench: Bench) -> None:
    bench.play("restore_commit")


def describe_next_key(bench: Bench) -> list[str]:
    # There is a limit of 25 generations, and an operation has more tasks.
    renewal.forget_earlier(bench.lab)
    renewal.next_key(bench.lab)
    return []


def other_setting(bench: Bench) -> list[str]:
    """Each second round leads back to the lab's own settings."""
    usual = bench.lab.value(bench.lab.primary, "SHOW work_mem") == "4MB"
    settings = {"work_mem": "5MB"} if usual else {}
    timing = {"resilience_configure_deadline_seconds": DEADLINE_SECONDS, "resilience_probe_interval_seconds": 0.2}
    return ["-e", json.dumps({"postgresql_settings": settings, **timing})]


def between_configurations(lab: Lab) -> list[str]:
    """Without a second run, all members must end with the old configuration, or all with the new one."""

    def on_trial() -> list[str]:
        return [name for name in lab.members if lab.on(name).file(ARMED).exists]

    if not eventually(lambda: not on_trial(), seconds=RUN_SECONDS):
        return [f"{', '.join(on_trial())} neither kept nor undid the change"]
    # The probe of a killed run writes until the next run, or until its own deadline.
    lab.said("observer", "systemctl stop 'resilience-probe@*'")
    used = {name: lab.value(name, "SHOW work_mem") for name in lab.members}
    return [f"the members have different settings: {used}"] if len({*used.values()}) > 1 else []


OPERATIONS = {
    "configure": Operation(other_setting, nothing, left=between_configurations),
    "switchover": Operation(no_options, nothing),
    "failover": Operation(lose_primary, replace_lost, ended="is primary and accepts writes: a failover is not needed"),
    "rejoin": Operation(lose_standby, nothing),
    "restore": Operation(to_now, commit_restore, keeps="before"),
    "failback": Operation(lose_region, nothing, keeps="since"),
    "rotate_repository_key": Operation(describe_next_key, nothing),
}


@dataclass(frozen=True)
class Kill:
    """When to kill a run. ``with_all_it_began``: also kill its child processes, as at the end of a container."""

    after_task: int = 0
    at_second: float = 0.0
    with_all_it_began: bool = False

    def __bool__(self) -> bool:
        return self != UNDISTURBED


UNDISTURBED = Kill()


@dataclass(frozen=True)
class Round:
    """Result of a round: tasks, duration, the last task, and the problems after the second run."""

    tasks: list[points.Task]
    seconds: float
    last: str
    wrong: list[str]
    was_killed: bool

    def told(self, kill: Kill) -> str:
        when = f"{kill}, in {self.last}" if self.was_killed else f"ended before {kill}"
        return f"{when}: {'; '.join(self.wrong) or 'whole'}"


def main() -> int:
    parser = argparse.ArgumentParser(description="Kill each operation after each of its tasks, and run it again.")
    parser.add_argument("operations", nargs="*", choices=[*OPERATIONS, []])
    parser.add_argument("--points", type=int, default=0, help="how many of the points, spread evenly; 0 is all of them")
    parser.add_argument(
        "--tasks", type=int, action="append", default=[], help="after this task alone, by its number; may be repeated"
    )
    parser.add_argument("--every", action="store_true", help="also after tasks that only looked")
    parser.add_argument("--moments", type=int, default=0, help="at so many random moments, instead of after tasks")
    parser.add_argument("--lab", type=Path, default=TOP / ".lab", help="the lab's directory")
    given = parser.parse_args()
    folder = TOP / "build" / "chaos" / datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%SZ")
    (folder / "evidence").mkdir(parents=True)
    bench = Bench(Lab(given.lab), folder)
    wrong = []
    for name in given.operations or OPERATIONS:
        undisturbed = disturbed(bench, name, UNDISTURBED)
        every = list(range(1, len(undisturbed.tasks) + 1))
        numbers = given.tasks or points.spread(
            every if given.every else points.distinct(undisturbed.tasks), given.points
        )
        for kill in at_moments(undisturbed, given.moments) or map(Kill, numbers):
            ended = disturbed(bench, name, kill)
            print(f"{name}, {ended.told(kill)}", flush=True)
            wrong += ended.wrong
    return 1 if wrong else 0


def at_moments(undisturbed: Round, wanted: int) -> list[Kill]:
    """One kill at a random moment in each of ``wanted`` equal parts of the operation."""
    seconds = [round((number + random.random()) * undisturbed.seconds / wanted, 3) for number in range(wanted)]
    return [Kill(at_second=second, with_all_it_began=random.random() < 0.5) for second in seconds]


def disturbed(bench: Bench, name: str, kill: Kill) -> Round:
    """Run an operation. If it was killed and needs a second run, run it again."""
    operation = OPERATIONS[name]
    with Witness(bench.lab, bench.gateway(), interval=0.1 if operation.left else 0.01) as witness:
        asked_at = time.monotonic()
        options = operation.before(bench)
        prepared_at = time.monotonic()
        run = killed(bench, name, kill, options)
        left = operation.left(bench.lab) if operation.left else []
        if kill and not operation.left:
            run_again(bench, name, options)
        operation.after(bench)
        witness.await_acks(50)
    wrong = left + health.problems(bench.lab)
    if not wrong:
        held = {"all": lambda _at: True, "before": lambda at: at < asked_at, "since": lambda at: at > prepared_at}
        due = [attempt.number for attempt in witness.acked() if held[operation.keeps](attempt.moment)]
        lost = health.lost(bench.lab, due)
        wrong = [f"{len(lost)} acknowledged rows are lost"] if lost else []
    return replace(run, wrong=wrong)


def run_again(bench: Bench, name: str, options: list[str]) -> None:
    said, _begin = bench.play(name, *options, may_fail=True)
    demand_done(name, said, bool(re.search(r"(failed|unreachable)=[1-9]", said)))


def demand_done(name: str, said: str, failed: bool) -> None:
    """Require that the operation was done. A result that could not be measured is accepted."""
    words = [UNDECIDED, OPERATIONS[name].ended]
    if failed and not any(word and word in said for word in words):
        raise RoundFailed(f"{name} failed: {said[-2000:]}")


def killed(bench: Bench, name: str, kill: Kill, options: list[str]) -> Round:
    """Run and kill an operation in its own process group."""
    counted = bench.folder / "tasks.json"
    counted.unlink(missing_ok=True)
    argv = [*bench.argv(name), *options]
    environment = {
        **os.environ, "ANSIBLE_CONFIG": str(TOP / "ansible.cfg"), "ANSIBLE_CALLBACKS_ENABLED": "kill_after",
        "ANSIBLE_CALLBACK_PLUGINS": str(Path(__file__).with_name("callback")), "CHAOS_TASKS": str(counted),
        "CHAOS_KILL_AFTER": str(kill.after_task),
    }  # fmt: skip
    path = bench.folder / f"{name}-{kill.at_second or kill.after_task:03}.log"
    begin = time.monotonic()
    with path.open("w", encoding="utf-8") as log:
        process = psutil.Popen(argv, stdout=log, stderr=subprocess.STDOUT, env=environment, start_new_session=True)
        try:
            process.wait(timeout=kill.at_second or RUN_SECONDS)
        except psutil.TimeoutExpired:
            end(process, kill.with_all_it_began or not kill.at_second)
            if not kill.at_second:
                raise
    seconds, said = time.monotonic() - begin, path.read_text(encoding="utf-8")
    if not kill:
        demand_done(name, said, process.returncode != 0)
    tasks = points.read_tasks(counted) if counted.exists() else []
    if kill.after_task and process.returncode > 0:
        demand_done(name, said, failed=True)
    last = (re.findall(r"^TASK \[(.+)\]", said, re.MULTILINE) or ["no task"])[-1]
    return Round(tasks, seconds, last, [], was_killed=process.returncode == -signal.SIGKILL)


def end(process: psutil.Popen, with_all_it_began: bool) -> None:
    """Kill the run. Ansible's workers have their own sessions, and finish their task unless they are killed, too."""
    began = process.children(recursive=True) if with_all_it_began else []
    os.killpg(process.pid, signal.SIGKILL)
    for one in began:
        with contextlib.suppress(psutil.NoSuchProcess):
            one.kill()
    process.wait(timeout=10)


if __name__ == "__main__":
    sys.exit(main())

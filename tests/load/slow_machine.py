#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a command on a slow machine: other work takes half of the CPU time, and each fsync lasts four times as long.

    slow_machine.py --lab resilience --report build/slow.json -- make drill SCENARIO=disasters

The load is measured first. Where it is not real, the command does not start. Needs root and gcc.
Other work takes half of the time of each core. With --whole-cores, it takes half of the cores instead. Then this work
can be useful, for example other tests.
Take a lab that is up already down first: its processes keep their fast fsync.
"""

from __future__ import annotations

import argparse
import contextlib
import json
import math
import multiprocessing
import os
import statistics
import subprocess
import sys
import tempfile
import threading
import time
import typing as t
from pathlib import Path

import psutil

SOURCE = Path(__file__).with_name("slow_fsync.c")
#: Path of the library in each host of the lab, and the file that makes the host's programs load it.
LIBRARY = Path("usr/local/lib/slow_fsync.so")
PRELOAD = Path("etc/ld.so.preload")
LABEL = "fraiseql.resilience.lab"
CORES: t.Final = sorted(os.sched_getaffinity(0))

#: Share of the machine's CPU time that other work takes, and how much longer an fsync lasts.
SHARE: t.Final = 0.5
TIMES: t.Final = 4.0
#: Measured values may be lower by this part, because clocks and other programs disturb them.
TOLERANCE: t.Final = 0.1
MEASURED_SECONDS: t.Final = 5.0
LEAST_TURNS, MOST_TURNS = 10, 200

#: Prints the seconds of each fsync after a write of one page.
FSYNC = """
import os, sys, time
file = os.open(sys.argv[1], os.O_RDWR | os.O_CREAT)
for number in range(int(sys.argv[2])):
    os.pwrite(file, bytes([number % 256]) * 8192, 0)
    began = time.monotonic()
    os.fsync(file)
    print(time.monotonic() - began)
"""


class LoadError(Exception):
    """The machine is not as slow as requested."""


def occupy(core: int, share: float, niceness: int, parent: int) -> None:
    """Use this share of one core's time in slices of some milliseconds."""
    os.sched_setaffinity(0, {core})
    os.setpriority(os.PRIO_PROCESS, 0, niceness)
    # Linux may first share the CPU time among sessions. Without a session of its own, this process would change the
    # priority of all programs of the user who runs the tests. So an error ends it here.
    os.setsid()
    with contextlib.suppress(FileNotFoundError):
        Path("/proc/self/autogroup").write_text(str(niceness), encoding="ascii")
    began = time.monotonic()
    # A killed parent cannot end this process.
    while os.getppid() == parent:
        behind = share * (time.monotonic() - began) - time.process_time()
        if behind < 0:
            time.sleep(0.005 - behind)


def cpu_seconds(pid: int) -> float:
    """Return the CPU time that a process has used so far."""
    fields = Path(f"/proc/{pid}/stat").read_text(encoding="ascii").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


class Hogs:
    """Run one busy process for each core until the end of the ``with`` block."""

    def __init__(self, share: float, cores: t.Sequence[int] = CORES, niceness: int = -20) -> None:
        self._processes = [
            multiprocessing.Process(target=occupy, args=(core, share, niceness, os.getpid()), daemon=True)
            for core in cores
        ]
        #: The cores on which the command may run.
        self.left = set(CORES)

    def __enter__(self) -> t.Self:
        for process in self._processes:
            process.start()
        self.mark()
        return self

    def __exit__(self, *_error: object) -> None:
        for process in self._processes:
            process.kill()
            process.join()

    def mark(self) -> None:
        """Start to measure the share."""
        self._began, self._taken = time.monotonic(), self._seconds()

    def share(self) -> float:
        """Return the share of the machine's CPU time that these processes have used since the last mark."""
        return (self._seconds() - self._taken) / (time.monotonic() - self._began) / len(CORES)

    def _seconds(self) -> float:
        return sum(cpu_seconds(process.pid or 0) for process in self._processes)


class WholeCores(Hogs):
    """Take a share of the cores from the command, and keep them busy whenever no other program does."""

    def __init__(self, share: float) -> None:
        self._cores = CORES[-math.ceil(share * len(CORES)) :]
        super().__init__(1, self._cores, niceness=19)
        self.left -= set(self._cores)
        if not self.left:
            raise LoadError("--whole-cores leaves no core for the command")

    def _seconds(self) -> float:
        times = psutil.cpu_times(percpu=True)
        return sum(times[core].user + times[core].nice + times[core].system for core in self._cores)


def compiled(folder: Path) -> Path:
    library = folder / LIBRARY.name
    subprocess.run(["gcc", "-shared", "-fPIC", "-O2", "-o", library, SOURCE, "-ldl"], check=True)
    return library


def fsync_seconds(folder: Path, library: Path, times: float, count: int = 20) -> list[float]:
    """Return how long each fsync on the disk of ``folder`` takes with the library."""
    environment = {**os.environ, "LD_PRELOAD": str(library), "SLOW_FSYNC_TIMES": str(times)}
    command = [sys.executable, "-c", FSYNC, str(folder / "page"), str(count)]
    said = subprocess.run(command, env=environment, check=True, capture_output=True, text=True).stdout
    return [float(line) for line in said.split()]


def fsync_ratio(folder: Path, library: Path) -> float:
    """Return how many times longer a slowed fsync takes.

    Fast and slow ones alternate, so that both use the disk under the same load. Other work on the disk can distort some
    turns, so a ratio that is too low gets more turns.
    """
    fast: list[float] = []
    slow: list[float] = []
    for turn in range(1, MOST_TURNS + 1):
        fast += fsync_seconds(folder, library, 1)
        slow += fsync_seconds(folder, library, TIMES)
        ratio = statistics.median(slow) / statistics.median(fast)
        if turn >= LEAST_TURNS and ratio >= TIMES * (1 - TOLERANCE):
            break
    return ratio


def hosts(lab: str) -> dict[str, Path]:
    """Return the root folder of each running host of the lab."""
    command = ["podman", "ps", "--filter", f"label={LABEL}={lab}", "--format", "{{.Names}} {{.Pid}}"]
    said = subprocess.run(command, check=True, capture_output=True, text=True).stdout
    return {name: Path("/proc", pid, "root") for name, pid in (line.split() for line in said.splitlines())}


class SlowHosts:
    """Install the library on every host of the lab as soon as the host runs, until the end of the ``with`` block."""

    def __init__(self, lab: str, library: Path) -> None:
        self._lab = lab
        self._content = library.read_bytes()
        self._ended = threading.Event()
        self._thread = threading.Thread(target=self._watch, daemon=True)

    def __enter__(self) -> t.Self:
        self._thread.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._ended.set()
        self._thread.join()

    def _watch(self) -> None:
        while not self._ended.wait(1):
            # A host may disappear at any time, because drills destroy hosts.
            with contextlib.suppress(OSError, subprocess.CalledProcessError):
                for root in hosts(self._lab).values():
                    self._slow(root)

    def _slow(self, root: Path) -> None:
        if not (root / PRELOAD).exists():
            (root / LIBRARY).write_bytes(self._content)
            (root / PRELOAD).write_text(f"/{LIBRARY}\n", encoding="utf-8")


def fast_servers(lab: str) -> list[str]:
    """Return the hosts of the lab whose PostgreSQL does not use the library."""
    found = []
    for name, root in hosts(lab).items():
        for process in (root / "proc").glob("[0-9]*"):
            with contextlib.suppress(OSError):
                if (process / "comm").read_text() == "postgres\n" and LIBRARY.name not in (
                    process / "maps"
                ).read_text():
                    found.append(name)
    return sorted(set(found))


def cores_of(lab: str) -> set[int]:
    """Return the cores on which the hosts of the lab may run."""
    return {core for root in hosts(lab).values() for core in os.sched_getaffinity(int(root.parent.name))}


def demand(what: str, measured: float, wanted: float) -> None:
    if measured < wanted * (1 - TOLERANCE):
        raise LoadError(f"{what} is {measured:.2f}, and has to be {wanted:g}")


def under_load(lab: str, share: float, command: t.Sequence[str], *, whole_cores: bool = False) -> dict[str, t.Any]:
    """Run the command on a slow machine. Returns its exit code, and how slow the machine was."""
    with tempfile.TemporaryDirectory(dir="/var/tmp") as name, (WholeCores if whole_cores else Hogs)(share) as hogs:
        folder = Path(name)
        library = compiled(folder)
        time.sleep(MEASURED_SECONDS)
        demand("The part of the CPU time that other work takes", hogs.share(), share)
        ratio = fsync_ratio(folder, library)
        demand("The time of an fsync, compared with the disk's own,", ratio, TIMES)
        hogs.mark()
        with SlowHosts(lab, library):
            cores = ",".join(map(str, hogs.left))
            ended = subprocess.run(["taskset", "--cpu-list", cores, *command], check=False).returncode
        taken = hogs.share()
    demand("The part of the CPU time that other work took during the command", taken, share)
    if fast := fast_servers(lab):
        raise LoadError(f"PostgreSQL on {', '.join(fast)} runs with a fast fsync")
    if not cores_of(lab) <= hogs.left:
        raise LoadError("The hosts of the lab run on all cores. --whole-cores needs Linux 6.2 or newer")
    return {"exit_code": ended, "cpu_share": round(taken, 3), "fsync_times": round(ratio, 2)}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--lab", default="resilience", help="name of the lab")
    parser.add_argument("--share", type=float, default=SHARE, help="part of the CPU time that other work takes")
    parser.add_argument("--whole-cores", action="store_true", help="other work takes whole cores, not a part of each")
    parser.add_argument("--report", type=Path, help="file for the measured load and the command's exit code, as JSON")
    parser.add_argument("command", nargs="+")
    given = parser.parse_args()
    try:
        found = under_load(given.lab, given.share, given.command, whole_cores=given.whole_cores)
    except LoadError as error:
        print(f"The machine is not slow: {error}.", file=sys.stderr)
        return 3
    text = json.dumps(found)
    print(text)
    if given.report:
        given.report.write_text(f"{text}\n", encoding="utf-8")
    return int(found["exit_code"])


if __name__ == "__main__":
    sys.exit(main())

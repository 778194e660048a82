# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Measure a host: its file systems, memory, certificates and systemd timers."""

from __future__ import annotations

import os
import time
import typing as t
from collections import deque
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.host_rules import HOUR, Room, Timer
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.member_facts import LookFailed
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust import certificate_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.certificate_rules import DAY

MEMINFO, VMSTAT, MOUNTS = Path("/proc/meminfo"), Path("/proc/vmstat"), Path("/proc/self/mountinfo")
ANSWERS_WITHIN = 5.0


class Rooms:
    """The file systems of some paths, with their free space during the last hour."""

    def __init__(self, paths: t.Sequence[str]) -> None:
        self._past: dict[str, deque[tuple[float, float]]] = {path: deque() for path in paths}

    def look(self) -> list[Room]:
        return [self._room(path, past) for path, past in self._past.items()]

    def _room(self, path: str, past: deque[tuple[float, float]]) -> Room:
        now = time.monotonic()
        try:
            seen = os.statvfs(path)
        except OSError as error:
            raise LookFailed(f"{path} cannot be read: {error.strerror}") from error
        free, used = seen.f_bavail * seen.f_frsize, (seen.f_blocks - seen.f_bfree) * seen.f_frsize
        past.append((now, float(free)))
        while past[0][0] < now - HOUR:
            past.popleft()
        return Room(
            path=path,
            free_percent=100.0 * free / (free + used or 1),
            free_inodes_percent=100.0 * seen.f_favail / seen.f_files if seen.f_files else None,
            read_only=read_only(path),
            past=tuple(past),
            free_bytes=float(free),
        )


def read_only(path: str, mounts: Path = MOUNTS) -> bool:
    """Whether the file system itself is read-only.

    The options of the mount do not count: with ``ProtectSystem=``, systemd makes a mount read-only for one unit alone.
    """
    place = os.open(path, os.O_PATH)
    try:
        number = _numbers(Path(f"/proc/self/fdinfo/{place}"))["mnt_id:"]
    finally:
        os.close(place)
    # proc_pid_mountinfo(5): the first field is the mount's number, the last one has the options of the file system.
    for mount in mounts.read_bytes().split(b"\n"):
        if mount.startswith(b"%d " % number):
            return b"ro" in mount.split(b" ")[-1].split(b",")
    raise LookFailed(f"{mounts} does not contain the file system of {path}")


class Memory:
    """The available memory in percent, and how many processes the OOM killer ended within the last hour."""

    def __init__(self, meminfo: Path = MEMINFO, vmstat: Path = VMSTAT) -> None:
        self._meminfo, self._vmstat = meminfo, vmstat
        self._past: deque[tuple[float, int]] = deque()

    def look(self) -> tuple[float, int | None]:
        memory = _numbers(self._meminfo)
        try:
            available = 100.0 * memory["MemAvailable:"] / memory["MemTotal:"]
        except (KeyError, ZeroDivisionError) as error:
            raise LookFailed(f"{self._meminfo} does not report its available memory") from error
        return available, self._kills(_numbers(self._vmstat).get("oom_kill"))

    def _kills(self, now_killed: int | None) -> int | None:
        if now_killed is None:
            return None
        now = time.monotonic()
        self._past.append((now, now_killed))
        while self._past[0][0] < now - HOUR:
            self._past.popleft()
        return now_killed - self._past[0][1]


def _numbers(path: Path) -> dict[str, int]:
    try:
        lines = [line.split() for line in path.read_text(encoding="ascii").splitlines()]
    except OSError as error:
        raise LookFailed(f"{path} cannot be read: {error.strerror}") from error
    return {words[0]: int(words[1]) for words in lines if len(words) > 1 and words[1].isdigit()}


class Certificates:
    """The first certificate of each file. A file is read again only after it was replaced."""

    def __init__(self, paths: t.Sequence[str], run: Runner) -> None:
        self._paths = paths
        self._run = run
        self._known: dict[str, tuple[object, float]] = {}

    def look(self) -> dict[str, float]:
        """Days until each certificate expires."""
        now = time.time()
        return {path: (self._ends(path) - now) / DAY for path in self._paths}

    def _ends(self, path: str) -> float:
        try:
            seen = os.stat(path)
        except OSError as error:
            raise LookFailed(f"{path} cannot be read: {error.strerror}") from error
        stamp = (seen.st_ino, seen.st_mtime_ns, seen.st_size)
        known, ends = self._known.get(path, (None, 0.0))
        if known != stamp:
            ends = certificate_facts.read(path, self._run)[0].ends
            self._known[path] = (stamp, ends)
        return ends


def timers(names: t.Sequence[str], run: Runner) -> list[Timer]:
    shown = _shown(names, ["Id", "LoadState", "ActiveState", "SubState", "Unit"], run)
    results = _shown([one.get("Unit", "") for one in shown], ["Id", "Result"], run)
    return [
        Timer(
            name=name,
            loaded=one.get("LoadState") == "loaded",
            active=one.get("ActiveState") == "active",
            # systemd computes the next run only when the present one has ended.
            due=one.get("SubState") in {"waiting", "running"},
            result=result.get("Result", "nothing"),
        )
        for name, one, result in zip(names, shown, results, strict=True)
    ]


def _shown(units: t.Sequence[str], properties: t.Sequence[str], run: Runner) -> list[dict[str, str]]:
    """The properties of each unit. An empty name gives those of a unit that does not exist."""
    argv = ["systemctl", "show", f"--property={','.join(properties)}", "--", *(unit or "-.nothing" for unit in units)]
    said = run(argv, timeout=ANSWERS_WITHIN).stdout.strip()
    parts = [dict(line.partition("=")[::2] for line in part.splitlines()) for part in said.split("\n\n")]
    if len(parts) != len(units):
        raise LookFailed(f"systemctl show returned {len(parts)} units instead of {len(units)}")
    return parts

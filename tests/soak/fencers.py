# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Disturb the fast failover on each observer, and read which hosts it has fenced."""

from __future__ import annotations

import json
import shlex
import typing as t
from datetime import datetime

from judge import Fence
from machines import Machines

TIMELINES = "/var/lib/fraiseql-resilience-fast-failover/evidence/*/timeline.jsonl"
#: A service that has never acted has no timeline. A killed one may have left half a line.
READ = f'for file in {TIMELINES}; do [ ! -e "$file" ] || sed -n "/}}$/p" "$file" || exit 1; done'
UNIT = "soak-kill"
#: The next step of the service may take only milliseconds.
KILLER = """
import glob, os, subprocess, sys, time
count = lambda: sum(open(path).read().count('"%s"' % sys.argv[2]) for path in glob.glob(sys.argv[1]))
pid = int(subprocess.check_output("systemctl show --value --property=MainPID resilience-fast-failover".split()))
before = count()
while count() == before:
    time.sleep(0.005)
os.kill(pid or os.getpid(), 9)
"""


class Event(t.NamedTuple):
    observer: str
    time: float
    kind: str
    member: str | None


def fences(events: t.Iterable[Event]) -> t.Iterator[Fence]:
    """The claims that led to a fence."""
    claims: dict[str, Fence] = {}
    for one in events:
        if one.kind == "claimed":
            claims[one.observer] = Fence(str(one.member), one.time)
        elif one.kind == "fenced" and one.observer in claims:
            yield claims[one.observer]


class Fencers:
    def __init__(self, machines: Machines) -> None:
        self._machines, self._observers = machines, machines.lab.group("observers")
        self._hangs = machines.lab.directory / "power.hangs"

    def hang_agent(self) -> None:
        self._hangs.touch()

    def free_agent(self) -> None:
        """The agent now carries out what it was asked meanwhile."""
        self._hangs.unlink(missing_ok=True)

    def kill_at(self, event: str) -> None:
        """Kill the service that next records this event."""
        argv = ["systemd-run", "--collect", f"--unit={UNIT}", "python3", "-c", KILLER, TIMELINES, event]
        self._on_each(f"systemctl stop {UNIT}; {shlex.join(argv)}")

    def end_faults(self) -> None:
        self.free_agent()
        self._on_each(f"systemctl stop {UNIT}")

    def events(self, since: float) -> list[Event]:
        """What each service has recorded, in its order.

        :raises ConnectionError: an observer or its timelines cannot be read, so its fences are unknown.
        """
        found = []
        for host, lines in self._on_each(READ).items():
            if lines is None:
                raise ConnectionError(f"the fences of {host} cannot be read")
            found += [
                Event(host, datetime.fromisoformat(one["utc"]).timestamp(), one["kind"], one.get("member"))
                for one in map(json.loads, lines.splitlines())
            ]
        return [one for one in found if one.time > since]

    def _on_each(self, script: str) -> dict[str, str | None]:
        return {host: self._machines.said(host, script, seconds=30, user="root") for host in self._observers}

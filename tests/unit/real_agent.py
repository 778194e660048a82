# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packed health agent, started like its systemd unit starts it, with a real PostgreSQL.

For tests and benchmarks to import.
"""

from __future__ import annotations

import contextlib
import functools
import http.client
import json
import os
import re
import socket
import subprocess
import tempfile
import threading
import time
import typing as t
from pathlib import Path

import real_cluster as real
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.health.status_rules import HANGS
from ansible_collections.fraiseql.resilience.plugins.modules import postgresql_accounts
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.packed import pack

PROGRAM = real.TOP / "roles/health/files/health_agent.py"
ACCOUNTS = real.TOP / "roles/postgresql/tasks/accounts.yml"
MODULES = ("uvicorn", "uvloop", "httptools", "prometheus_client", "psycopg")


def why_not() -> str | None:
    said = subprocess.run(["/usr/bin/python3", "-c", f"import {', '.join(MODULES)}"], capture_output=True, check=False)
    missing = f"/usr/bin/python3 has not all of {', '.join(MODULES)}" if said.returncode else None
    return real.REASON or missing


#: Timeout in seconds until /readyz reports a fault, and for each answer.
KNOWN_WITHIN, ANSWER_WITHIN = 2.0, 0.1
#: Extra seconds for an answer on a busy machine. An answer that waits for PostgreSQL waits for the deadline of its
#: query, 0.8 s.
SINGLE_ANSWER_WITHIN = 0.5
#: Timeout in seconds for the next result of a check: ten times its deadline.
RESULT_WITHIN = 20.0
#: Seconds between two checks whether the machine stands still.
BEAT = 0.01


class Pulse(threading.Thread):
    """Measures how long this machine delays a process. Answers may be late by this time."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.longest = 0.0
        self._ended = threading.Event()

    def __enter__(self) -> Pulse:
        self.start()
        return self

    def __exit__(self, *_error: object) -> None:
        self._ended.set()
        self.join()

    def run(self) -> None:
        begin = time.monotonic()
        while not self._ended.wait(BEAT):
            now = time.monotonic()
            self.longest, begin = max(self.longest, now - begin - BEAT), now


class Agent:
    """The program as its unit starts it. Its sockets stay open when it stops."""

    def __init__(
        self, folder: Path, configuration: dict[str, t.Any], sockets: int, *, port: int = 0, **constants: float
    ) -> None:
        """``constants``: other values for constants of the program, so that tests need not wait for long intervals."""
        self.program, self.path = folder / "health_agent", folder / "health.json"
        source = PROGRAM.read_text(encoding="utf-8")
        for name, value in constants.items():
            source, count = re.subn(rf"^{name} = .+$", f"{name} = {value}", source, flags=re.MULTILINE)
            assert count == 1, name
        self.program.write_bytes(pack(source.encode()))
        self.path.write_text(json.dumps(configuration))
        ports = [port, *[0] * (sockets - 1)]
        self.sockets = [socket.create_server(("127.0.0.1", port)) for port in ports]
        for one in self.sockets:  # like the role's socket unit
            one.setsockopt(socket.IPPROTO_TCP, socket.TCP_DEFER_ACCEPT, 5)
        self.ports: list[int] = [one.getsockname()[1] for one in self.sockets]
        self.port = self.ports[0]
        self.process: subprocess.Popen[bytes] | None = None

    def start(self, *, within: t.Sequence[str] = (), **environment: str) -> None:
        """``within``: a command that starts the program in another environment, such as nsenter."""
        # systemd passes descriptors from number 3 on, and LISTEN_PID must be the program's process. Move other
        # descriptors away first.
        numbers = [one.fileno() for one in self.sockets]
        away = [f"exec {100 + place}<&{number}" for place, number in enumerate(numbers)]
        inherit = [f"exec {3 + place}<&{100 + place}" for place in range(len(numbers))]
        told = f"export LISTEN_FDS={len(numbers)} LISTEN_PID=$$"
        words = "; ".join([*away, *inherit, told, 'exec env "$@"'])
        # Only the program gets this environment, because files of libfaketime belong to the first process that loads
        # it.
        program = ["/usr/bin/python3", str(self.program), "--configuration", str(self.path)]
        given = [f"{name}={value}" for name, value in environment.items()]
        self.process = subprocess.Popen(
            [*within, *setpriv(), "bash", "-c", words, "bash", *given, *program],
            cwd="/", pass_fds=numbers, stderr=subprocess.DEVNULL,
        )  # fmt: skip

    def stop(self) -> None:
        if self.process is not None:
            self.process.terminate()
            assert self.process.wait(10) == 0
            self.process = None

    def ask(self, path: str, **headers: str) -> tuple[int, dict[str, t.Any], float]:
        begin = time.monotonic()
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=60)
        with contextlib.closing(connection):
            connection.request("GET", path, headers=headers)
            answer = connection.getresponse()
            body = answer.read()
        seconds = time.monotonic() - begin
        kind = answer.headers["Content-Type"] or ""
        return answer.status, json.loads(body) if "json" in kind else {"text": body.decode()}, seconds

    def until(self, path: str, well: t.Callable[[int, dict[str, t.Any]], bool], within: float = KNOWN_WITHIN) -> float:
        """Return the seconds until the answer is as expected. Each answer on the way must arrive in time."""
        begin, took = time.monotonic(), 0.0
        while took < within:
            with Pulse() as pulse:
                code, body, seconds = self.ask(path)
                took = time.monotonic() - begin
                if seconds >= SINGLE_ANSWER_WITHIN:
                    time.sleep(10 * BEAT)  # until the agent has noticed it, too
                    seconds -= pulse.longest
            assert seconds < SINGLE_ANSWER_WITHIN, f"{path} took {seconds:.3f} s, the machine's part left out"
            if well(code, body):
                return took
            time.sleep(0.02)
        raise AssertionError(f"{path} says after {took:.1f} s: {code} {json.dumps(body)[:2000]}")

    def median(self, path: str, times: int = 21) -> float:
        """Return the median duration of several answers in seconds."""
        return sorted(self.ask(path)[2] for _time in range(times))[times // 2]

    def component(self, name: str) -> dict[str, t.Any]:
        """Return a current result of a check. If a busy machine has let the last one expire, wait for the next one."""
        end = time.monotonic() + RESULT_WITHIN
        while True:
            found: dict[str, t.Any] = self.ask("/healthz")[1]["components"][name]
            if (found["own"], found["measures"]) != ("unknown", [HANGS]):
                return found
            assert time.monotonic() < end, found
            time.sleep(0.02)


def setpriv() -> list[str]:
    """Change the user like runuser, but keep inherited descriptors open."""
    user = ["setpriv", "--reuid=postgres", "--regid=postgres", "--init-groups", "--"]
    return user if os.geteuid() == 0 else []


@functools.cache
def make_roles(cluster: real.Cluster) -> None:
    """Create the monitoring roles of the role postgresql with their rights, but without passwords."""
    *_applications, task = yaml.safe_load(ACCOUNTS.read_text(encoding="utf-8"))
    asked = task["vars"]["__postgresql_accounts"]
    nothing = {"password": None, "replication": False, "member_of": [], "database": None, "execute": {}}
    member = {"bin_dir": str(cluster.bin), "socket_dir": str(cluster.folder), "port": cluster.port}
    path = cluster.folder / "accounts.json"
    path.write_text(json.dumps({**member, "os_user": real.become_user()}))
    params = {"roles": [nothing | role for role in asked if "password" not in role], "descriptor": path, "timeout": 60}

    def as_superuser(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        return command.run(argv, **more, env={"PGUSER": "postgres"})

    postgresql_accounts.act(params, check_mode=False, run=as_superuser)


def settings(cluster: real.Cluster, port: int, *, quick: bool = True, **checks: t.Any) -> dict[str, t.Any]:
    """Return the default checks of a member, and one more for a service on this host.

    ``quick``: run them more often. Checks that /readyz needs keep their interval, because the test measures it.
    """
    make_roles(cluster)
    descriptor = cluster.folder / f"member-{port}.json"
    descriptor.write_text(json.dumps({"bin_dir": "", "socket_dir": str(cluster.folder), "port": port}))
    plain = ("latency", "sessions", "replication", "slots", "archiving", "transaction_ids", "sequences", "checksums",
             "storage", "configuration", "memory")  # fmt: skip
    known: dict[str, dict[str, t.Any]] = {
        "login": {"kind": "login", "user": "app", "host": str(cluster.folder), "port": port},
        "filesystem": {"kind": "filesystem", "paths": ["/", str(cluster.folder)]},
        **{kind: {"kind": kind} for kind in plain},
    }
    if quick:
        known = {name: check if name == "login" else {"every": 0.25, **check} for name, check in known.items()}
    member = {
        "descriptor": str(descriptor),
        "fenced_marker": str(cluster.folder / f"fenced-{port}"),
    }
    return {
        "member": member,
        "access": {"networks": ["127.0.0.0/8"], "token": "s3cret"},
        "checks": {**known, **checks},
    }


@contextlib.contextmanager
def agent_of(
    configuration: dict[str, t.Any],
    sockets: int = 1,
    *,
    within: t.Sequence[str] = (),
    constants: t.Mapping[str, float] | None = None,
    **environment: str,
) -> t.Iterator[Agent]:
    with tempfile.TemporaryDirectory(prefix="agent-") as name:
        folder = Path(name)
        folder.chmod(0o755)
        agent = Agent(folder, configuration, sockets, **constants or {})
        agent.start(within=within, **environment)
        try:
            agent.ask("/livez")  # waits in the socket's queue until the program has started
            yield agent
        finally:
            agent.stop()
            for one in agent.sockets:
                one.close()

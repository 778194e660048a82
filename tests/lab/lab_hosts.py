# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Access to a running lab from outside: SSH, SQL and HTTP. Does not use the collection's own code."""

from __future__ import annotations

import contextlib
import functools
import json
import os
import shlex
import signal
import subprocess
import time
import typing as t
from dataclasses import dataclass
from pathlib import Path

import yaml
from testinfra.backend.base import CommandResult
from testinfra.backend.ssh import SshBackend
from testinfra.host import Host
from testinfra.utils.ansible_runner import AnsibleRunner

from ansible_collections.fraiseql.resilience.plugins.filter.login_role import login_role

T = t.TypeVar("T")

#: Runs on a host that has the client's credentials. Connection parameters and statement come as JSON, and so do the
#: rows.
CLIENT = """
import json, psycopg2, sys
asked = json.loads(sys.argv[1])
connection = psycopg2.connect(connect_timeout=5, **asked["words"])
connection.autocommit = True
cursor = connection.cursor()
cursor.execute(asked["statement"])
print(json.dumps([list(map(str, row)) for row in cursor.fetchall()] if cursor.description else []))
"""


TOP = Path(__file__).resolve().parents[2]
#: Timeout in seconds for a playbook of these tests. Most of them stop early.
PLAYBOOK_SECONDS = 120
#: Seconds after which a frozen host continues, even if the test was killed.
FROZEN_SECONDS = 330


class Login(SshBackend):
    """A login over SSH that becomes root. It passes the password on standard input."""

    #: By Ansible's name of the become method: the command that becomes root.
    BECOME: t.Final = {"": "%s", "sudo": "sudo -S -p '' /bin/bash -c %s", "su": "su --login root -c %s"}

    def __init__(self, address: str, method: str, password: str, **options: str) -> None:
        super().__init__(address, **options)
        self._method, self._password = method, password

    def get_command(self, command: str, *args: str) -> str:
        typed = self.quote(command, *args)
        return self.quote(self.BECOME[self._method], typed) if self._method else typed

    def run_local(self, command: str, *args: str) -> CommandResult:
        typed = self.encode(self.quote(command, *args))
        ended = subprocess.run(
            typed, shell=True, input=f"{self._password}\n".encode(), capture_output=True, check=False
        )  # fmt: skip
        return self.result(ended.returncode, typed, ended.stdout, ended.stderr)


@functools.cache
def logged_in(address: str, method: str, password: str, key: str, options: str) -> Host:
    login = Login(address, method, password, ssh_identity_file=key, ssh_extra_args=options)
    host = Host(login)
    login.set_host(host)
    return host


class Answer(t.NamedTuple):
    """A client's result: rows, or the text of the error."""

    rows: list[list[str]]
    error: str


class Played(t.NamedTuple):
    """Result of a playbook: exit code, and its output with each run of white space as one space."""

    rc: int
    said: str


class Standing(t.NamedTuple):
    """Identity and state of a member. A restart, a promotion or a restore changes it."""

    in_recovery: str
    system_id: str
    started: str
    timeline: str


@dataclass(frozen=True)
class Lab:
    """The hosts of one lab, with functions to read their state."""

    directory: Path

    @functools.cached_property
    def runner(self) -> AnsibleRunner:
        return AnsibleRunner(str(self.directory / "inventory.yml"))

    def group(self, name: str) -> list[str]:
        return self.runner.get_hosts(name)

    def variable(self, host: str, name: str) -> t.Any:
        return self.runner.get_variables(host)[name]

    @functools.cached_property
    def secrets(self) -> dict[str, str]:
        loaded: dict[str, str] = yaml.safe_load((self.directory / "secrets.yml").read_text(encoding="utf-8"))
        return loaded

    def login(self, kind: str) -> dict[str, str]:
        """Return libpq's parameters to log in as ``probe`` or ``monitor`` with the present password."""
        role = login_role(f"resilience_{kind}", self.secrets.get("resilience_password_generation", 1))
        return {"user": role, "password": self.secrets[f"resilience_{kind}_password"]}

    def on(self, name: str) -> Host:
        """Return a host, with root access as configured in the inventory."""
        known = self.runner.get_variables(name)
        method = known.get("ansible_become_method", "sudo") if known.get("ansible_become") else ""
        password = self.secrets["lab_login_password"] if method else ""
        address = f"{known['ansible_user']}@{known['ansible_host']}"
        return logged_in(address, method, password, known["ansible_ssh_private_key_file"], known["ansible_ssh_args"])

    def answers(self, name: str) -> bool:
        """Whether the host accepts SSH."""
        try:
            return bool(self.on(name).run("true").rc == 0)
        except RuntimeError:  # testinfra's error for a connection that fails
            return False

    def said(self, name: str, command: str, *arguments: str) -> str:
        """Run a command that must succeed, and return its output."""
        answer = self.on(name).run(command, *arguments)
        assert answer.rc == 0, f"{name}: {command} {arguments}: {answer.stderr or answer.stdout}"
        return answer.stdout.strip()

    def sql(self, member: str, statement: str, database: str = "postgres") -> list[list[str]]:
        """Run a statement as the member's superuser over the local socket, and return the rows."""
        command = "cd / && runuser -u postgres -- psql -XAt -F '\t' -v ON_ERROR_STOP=1 -d %s -c %s"
        return [line.split("\t") for line in self.said(member, command, database, statement).splitlines()]

    def value(self, member: str, statement: str, database: str = "postgres") -> str:
        [[only]] = self.sql(member, statement, database)
        return only

    def client(self, statement: str, origin: str = "observer", **words: t.Any) -> Answer:
        """Run a statement as a client on ``origin`` over the network. ``words``: libpq's connection parameters."""
        asked = json.dumps({"statement": statement, "words": words})
        answer = self.on(origin).run("python3 -c %s %s", CLIENT, asked)
        return Answer(json.loads(answer.stdout), "") if answer.rc == 0 else Answer([], answer.stderr)

    def play(
        self, playbook: str, evidence: Path, *options: str, seconds: float = PLAYBOOK_SECONDS, **variables: t.Any
    ) -> Played:
        """Run a playbook as an operator does. It is confirmed by default. A variable with the value None is removed."""
        known = {"cluster": "lab", "confirm": "lab", "evidence_directory": str(evidence)}
        extra = {f"resilience_{name}": value for name, value in {**known, **variables}.items() if value is not None}
        ended = subprocess.run(
            ["ansible-playbook", "-i", self.directory / "inventory.yml", f"fraiseql.resilience.{playbook}",
             "-e", json.dumps(extra), *options],
            capture_output=True, text=True, timeout=seconds, cwd=TOP, check=False,
            # Molecule forces colours, and their codes would be part of the output.
            env={
                **os.environ, "ANSIBLE_CONFIG": str(TOP / "ansible.cfg"), "ANSIBLE_FORCE_COLOR": "0",
                "ANSIBLE_NOCOLOR": "1",
            },
        )  # fmt: skip
        return Played(ended.returncode, " ".join(f"{ended.stdout} {ended.stderr}".split()))

    def addresses(self, name: str) -> set[str]:
        """Return the host's IPv4 address, and its IPv6 address if it has one."""
        return set(self.said(name, "hostname --all-ip-addresses").split())

    def podman(self, name: str, verb: str, *options: str) -> list[str]:
        """Return the command that changes the host's container on this machine."""
        plug = self.variable(name, "resilience_fence_agent")["options"]["plug"]
        become = [] if os.geteuid() == 0 else ["sudo", "-n"]
        return [*become, "podman", verb, *options, plug.replace("{{ inventory_hostname }}", name)]

    @contextlib.contextmanager
    def frozen(self, name: str) -> t.Iterator[None]:
        """Freeze a host: pause its container, for FROZEN_SECONDS at most. The host loses no data."""
        pause, undo = (self.podman(name, verb) for verb in ("pause", "unpause"))
        late = subprocess.Popen(
            ["sh", "-c", f"sleep {FROZEN_SECONDS}; exec {shlex.join(undo)}"], start_new_session=True
        )
        try:
            subprocess.run(pause, check=True, capture_output=True, timeout=30)
            yield
        finally:
            subprocess.run(undo, check=False, capture_output=True, timeout=30)
            os.killpg(late.pid, signal.SIGTERM)
            late.wait()

    def standings(self) -> dict[str, Standing]:
        """Return the state of each member, to check that a planned or refused operation changed nothing."""
        asked = """SELECT pg_is_in_recovery(), system_identifier, pg_postmaster_start_time(),
                          CASE WHEN pg_is_in_recovery()
                               THEN coalesce((SELECT received_tli FROM pg_stat_wal_receiver), 0)
                               ELSE ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int END
                   FROM pg_control_system()"""
        return {name: Standing(*self.sql(name, asked)[0]) for name in self.members}

    def untouched(self, before: dict[str, Standing]) -> bool:
        """Whether all members have the same state as before, within 30 s."""
        return bool(eventually(lambda: self.standings() == before, seconds=30))

    def at_work(self) -> list[str]:
        """Return the running units of an operation: prepared switchovers on members, and probes."""
        listed = "systemctl list-units --plain --no-legend --state=active 'resilience-probe@*' %s %s"
        armed = "resilience-promotion.service", "resilience-demotion.service"
        hosts = [*self.members, *self.group("observers")]
        return [f"{name}: {line}" for name in hosts for line in self.said(name, listed, *armed).splitlines()]

    @property
    def engine(self) -> str:
        """Return the engine from the observer's configuration: ``manual`` or ``patroni``."""
        [observer] = self.group("observers")
        known = json.loads(self.said(observer, "cat /etc/fraiseql-resilience/observer.json"))
        return "manual" if known.get("patroni") is None else "patroni"

    @property
    def members(self) -> list[str]:
        return self.group("members")

    @property
    def entrance(self) -> dict[str, str]:
        """libpq's parameters for a client of the gateways, or else of the only member."""
        gateways = self.group("gateways")
        hosts, port = (gateways, "6432") if gateways else (self.members, "5432")
        return {"host": ",".join(hosts), "port": port, "sslmode": "require"}

    def primaries(self) -> list[str]:
        return [name for name in self.members if self.value(name, "SELECT pg_is_in_recovery()") == "f"]

    @property
    def primary(self) -> str:
        [only] = self.primaries()
        return only

    @property
    def standbys(self) -> list[str]:
        return [name for name in self.members if name != self.primary]


def eventually(look: t.Callable[[], T], *, seconds: float) -> T:
    """Repeat ``look`` until its result is true, or the time is up. Returns the last result."""
    end = time.monotonic() + seconds
    while not (answer := look()) and time.monotonic() < end:
        time.sleep(0.5)
    return answer

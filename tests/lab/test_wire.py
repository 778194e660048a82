# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""No row and no secret is sent unencrypted. The test captures the lab's packets on this machine."""

from __future__ import annotations

import json
import os
import subprocess
import typing as t
import uuid
from pathlib import Path

import pytest
from lab_hosts import Lab

WIRE = Path(__file__).resolve().parent / "wire.py"
#: Seconds after which the capture ends, even if the test was killed.
SECONDS = 300
POSTGRES, BOUNCER, PGBACKREST, HEALTH, SSH, CONTROL = 5432, 6432, 8432, 8008, 22, 8999
FAST_FAILOVER = 8012
#: The health agent's status is public, and SECURITY.md has the limit of the fast failover. SSH has its own encryption.
PLAIN = {HEALTH, FAST_FAILOVER, SSH, CONTROL}
#: Shorter secrets could appear by chance.
SECRET_LENGTH = 12
LISTEN = f"import socket; s = socket.create_server(('', {CONTROL})); s.settimeout(20); c, _ = s.accept(); c.recv(100)"
#: Retries, because the listener may still be starting.
SPEAK = f"""
import socket, sys, time
for left in reversed(range(75)):
    try:
        speaker = socket.create_connection((sys.argv[1], {CONTROL}), 10)
        break
    except ConnectionRefusedError:
        if not left:
            raise
        time.sleep(0.2)
speaker.sendall(sys.argv[2].encode())
"""


class Wire(t.NamedTuple):
    """The captured traffic. ``marker`` was written to the database, and ``in_clear`` was sent unencrypted."""

    marker: str
    in_clear: str
    flows: list[dict[str, t.Any]]

    def of(self, port: int) -> list[dict[str, t.Any]]:
        return [flow for flow in self.flows if port in (flow["flow"][1], flow["flow"][3]) and flow["bytes"]]


def run(*command: str) -> subprocess.Popen[str]:
    become = [] if os.geteuid() == 0 else ["sudo", "-n"]
    pipe = subprocess.PIPE
    return subprocess.Popen([*become, *command], stdin=pipe, stdout=pipe, stderr=pipe, text=True)


@pytest.fixture(scope="module")
def wire(lab: Lab) -> Wire:
    if len(lab.addresses(lab.primary)) > 1:
        pytest.skip("the capture reads only IPv4, and this lab uses IPv6")
    marker, in_clear = (f"wire-marker-{uuid.uuid4()}" for _way in range(2))
    secrets = [value for value in lab.secrets.values() if len(value) >= SECRET_LENGTH]
    hosts = {host for group in ("members", "repositories", "gateways", "observers") for host in lab.group(group)}
    addresses = [lab.variable(host, "ansible_host") for host in sorted(hosts)]
    looking = run("python3", str(WIRE), str(SECONDS), ",".join(addresses))
    assert looking.stdin is not None and looking.stdout is not None and looking.stderr is not None
    looking.stdin.write(json.dumps([marker, in_clear, *secrets]) + "\n")
    looking.stdin.flush()
    assert looking.stderr.readline().strip() == "ready", looking.stderr.read()
    written_everywhere(lab, marker)
    sent_in_clear(lab, in_clear)
    looking.stdin.close()
    said = json.loads(looking.stdout.read())
    assert said["dropped"] == 0, "what was dropped was not looked at"
    return Wire(marker, in_clear, said["flows"])


def written_everywhere(lab: Lab, marker: str) -> None:
    """Write to the database, and so to WAL for all standbys and repositories. Then take a backup in each one."""
    words: dict[str, t.Any] = {**lab.login("probe"), "dbname": "resilience"}
    words |= {"sslmode": "verify-full", "sslrootcert": "/etc/fraiseql-resilience/tls/ca.crt"}
    statement = (
        f"INSERT INTO resilience.marker (name, lsn) VALUES ('{marker}', pg_current_wal_insert_lsn()) RETURNING name"
    )
    [gateway] = lab.group("gateways")
    [observer] = lab.group("observers")
    # The gateway may run on the observer, so this session comes from a member. Members do not admit each other here.
    for origin, host, port in ((lab.standbys[0], gateway, BOUNCER), (observer, lab.primary, POSTGRES)):
        words |= {"origin": origin, "host": host, "port": port}
        answer = lab.client(statement.replace(marker, f"{marker}-{port}"), **words)
        assert answer.rows == [[f"{marker}-{port}"]], answer.error
    lab.said(lab.primary, "cd / && runuser -u postgres -- pgbackrest --stanza=lab check")
    [repository] = lab.group("repositories")
    for repo in ("1", "2"):
        lab.said(
            repository, "cd / && runuser -u postgres -- pgbackrest --stanza=lab --repo=%s --type=incr backup", repo
        )


def sent_in_clear(lab: Lab, marker: str) -> None:
    """Send a marker unencrypted from a member to the repository host."""
    [repository] = lab.group("repositories")
    lab.said(repository, "nohup python3 -c %s >/dev/null 2>&1 &", LISTEN)
    lab.said(lab.primary, "python3 -c %s %s %s", SPEAK, repository, marker)


def test_the_capture_finds_unencrypted_text(wire: Wire) -> None:
    """Without this, the tests below would prove nothing."""
    [seen] = [flow for flow in wire.of(CONTROL) if flow["words"]]
    assert seen["words"] == [wire.in_clear] and seen["clear"] == seen["bytes"]


def test_no_row_and_no_secret_is_sent_unencrypted(wire: Wire) -> None:
    assert [flow for flow in wire.flows if set(flow["words"]) - {wire.in_clear}] == []


def test_all_traffic_except_that_of_the_known_plain_ports_is_tls(wire: Wire) -> None:
    assert [flow for flow in wire.flows if flow["clear"] and PLAIN.isdisjoint(flow["flow"])] == []


@pytest.mark.parametrize("port", [POSTGRES, BOUNCER, PGBACKREST, "store"])
def test_the_capture_has_a_tls_handshake_for_each_service(lab: Lab, wire: Wire, port: int | str) -> None:
    number = int(lab.variable(lab.primary, "lab_s3_port")) if port == "store" else int(port)
    flows = wire.of(number)
    assert sum(flow["records"] for flow in flows) > 0
    assert any(flow["whole"] and flow["handshake"] for flow in flows), "no connection was seen from its begin"


def test_the_capture_has_wal_for_each_standby_and_receiver(lab: Lab, wire: Wire) -> None:
    """These connections are older than the capture, so they have no handshake. They are found by their addresses."""
    primary = lab.variable(lab.primary, "ansible_host")
    receivers = [*lab.standbys, *lab.group("repositories")]
    for host in receivers:
        address = lab.variable(host, "ansible_host")
        flows = [flow for flow in wire.of(POSTGRES) if flow["flow"][0] == primary and flow["flow"][2] == address]
        assert any(flow["records"] and not flow["whole"] for flow in flows), f"no WAL went to {host}"

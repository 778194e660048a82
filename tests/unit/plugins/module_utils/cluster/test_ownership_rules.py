# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files and services of the operator stop a run. Those that the collection created do not."""

from __future__ import annotations

import dataclasses

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_rules import (
    Finding,
    Found,
    Listener,
    Port,
    Server,
    Wanted,
    findings,
    told,
)

CONFIG, DATA = "/etc/postgresql/17/main", "/var/lib/postgresql/17/main"
MEMBER = Server(DATA, config_dir=CONFIG, port=5432)
OWN = dataclasses.replace(MEMBER, name="17/main", pid=70)
POSTGRESQL = Port(5432, ("postgresql@17-main.service", "patroni.service"), "resilience_postgresql_port")
HAPROXY = Port(5000, ("haproxy.service",), "gateway_primary_port")
AGENT = Port(8008, ("resilience-health.service", "resilience-health.socket"), "health_port")
WANTED = Wanted(
    places=("/etc/pgbackrest.conf", "/etc/patroni"), ports=(POSTGRESQL, HAPROXY, AGENT), server=MEMBER,
    slots=("pg_a2",), repository="/var/lib/pgbackrest",
)  # fmt: skip
CLAIMED = frozenset({CONFIG, DATA, "/etc/pgbackrest.conf", "/etc/patroni"})


def test_a_fresh_host_may_become_a_member() -> None:
    assert findings(WANTED, Found()) == []


@pytest.mark.parametrize(
    "found",
    [
        Found(CLAIMED, servers=(OWN,)),
        Found(CLAIMED, servers=(dataclasses.replace(OWN, pid=0),), occupied={DATA: "x", "/etc/patroni": "x"}),
        # An interrupted run recorded its plan, and only wrote the configuration.
        Found(CLAIMED, servers=(dataclasses.replace(OWN, pid=0, unused=True),)),
        Found(CLAIMED, occupied={DATA: "a restore that was cut off"}),
        # The host was installed again, and has its old data disk.
        Found(occupied={DATA: "x"}, slots=frozenset({"pg_a2", "cdc"})),
        # The operator created a cluster later, with its own port and directory.
        Found(CLAIMED, servers=(OWN, Server("/srv/reports", name="16/reports", port=5433))),
        Found(listeners=(Listener(5000, "haproxy", "haproxy.service"), Listener(22, "sshd", "ssh.service"))),
        # In a container, even root cannot see which process uses a socket.
        Found(listeners=(Listener(5000, user="haproxy"),), units=frozenset({"haproxy.service"})),
        Found(listeners=(Listener(8008, "systemd", "init.scope"),), units=frozenset({"resilience-health.socket"})),
        # PostgreSQL was started by hand with the member's own data.
        Found(CLAIMED, servers=(OWN,), listeners=(Listener(5432, "postgres", "session-4.scope"),)),
    ],
)
def test_files_of_the_collection_are_no_obstacle(found: Found) -> None:
    assert findings(WANTED, found) == []


FOREIGN = {
    "Debian's cluster of the same name": (Found(servers=(OWN,)), "17/main (running as process 70, port 5432"),
    "a data directory of its own": (
        Found(servers=(dataclasses.replace(OWN, data_dir="/srv/pg", pid=0),)), "stopped, port 5432, data in /srv/pg"),
    "the member's own configuration, with other data": (
        Found(CLAIMED, servers=(dataclasses.replace(OWN, data_dir="/srv/pg"),)), "keeps its data in /srv/pg"),
    "data without a configuration": (Found(occupied={DATA: "a directory with base"}), "without a configuration"),
    "data with slots of another cluster": (
        Found(occupied={DATA: "x"}, slots=frozenset({"cdc"})), "without a configuration"),
    "another version on the same port": (
        Found(servers=(Server("/var/lib/postgresql/16/main", "16/main", "/etc/postgresql/16/main", 5432, 4),)),
        "16/main (running as process 4, port 5432"),
    "another version on another port": (
        Found(servers=(Server("/srv/16", "16/main", "/etc/postgresql/16/main", 5433),)), "16/main (stopped"),
    "started by hand": (Found(servers=(Server("/opt/pg", port=5440, pid=9),)), "data in /opt/pg"),
    "a server on the member's port while the member is down": (
        Found(CLAIMED, servers=(dataclasses.replace(OWN, pid=0), Server("/tmp/copy", port=5432, pid=8))),
        "the member needs port 5432"),
    "a member of another version that the collection created": (
        Found(
            frozenset({"/etc/postgresql/15/main"}),
            servers=(Server("/var/lib/postgresql/15/main", "15/main", "/etc/postgresql/15/main", 5432, 5),)),
        "which this collection created"),
    "Patroni": (Found(occupied={"/etc/patroni": "a directory with 17-main.yml"}), "/etc/patroni (a directory with"),
    "pgBackRest in use": (Found(occupied={"/etc/pgbackrest.conf": "changed"}), "/etc/pgbackrest.conf (changed)"),
    "operators repository": (Found(occupied={"/var/lib/pgbackrest": "unencrypted backups"}), "unencrypted backups"),
    "a port in use": (Found(listeners=(Listener(5000, "docker-proxy", "docker.service"),)), "docker.service listens"),
    "a port in use by an unknown process": (Found(listeners=(Listener(5000, user="registry"),)), "user registry"),
    "another socket of systemd": (Found(listeners=(Listener(8008, "systemd", "init.scope"),)), "port 8008"),
    "a pooler on PostgreSQL's port": (
        Found(listeners=(Listener(5432, "pgbouncer", "pgbouncer.service"),)), "pgbouncer.service listens on port 5432"),
}  # fmt: skip


@pytest.mark.parametrize("situation", FOREIGN)
def test_files_and_services_of_the_operator_are_an_obstacle(situation: str) -> None:
    found, words = FOREIGN[situation]
    seen = findings(WANTED, found)
    assert len(seen) == 1, seen
    assert words in seen[0].evidence
    assert seen[0].next_step


def test_another_cluster_that_the_operator_allowed_may_stay_unless_it_uses_the_same_port() -> None:
    wanted = dataclasses.replace(WANTED, neighbours=("/srv/16",))
    assert findings(wanted, Found(servers=(Server("/srv/16", "16/old", "/etc/postgresql/16/old", 5433, 4),))) == []
    assert findings(wanted, Found(servers=(Server("/srv/16", "16/old", "/etc/postgresql/16/old", 5432, 4),)))


def test_only_an_unused_cluster_may_be_dropped() -> None:
    unused = dataclasses.replace(OWN, unused=True)
    assert findings(WANTED, Found(servers=(unused,)))[0].next_shell == "pg_dropcluster --stop 17 main"
    assert findings(WANTED, Found(servers=(OWN,)))[0].next_shell == ""


def test_all_obstacles_are_reported_at_once() -> None:
    found = [Finding("file", "a", "a (x)", "do b"), Finding("file", "c", "c (x)", "do b")]
    message, step, shell = told("pg-a1", found)
    assert shell is None
    assert (
        message.startswith("pg-a1 has services or files that this collection did not create")
        and "a (x); c (x)" in message
    )
    assert step == "do b"


def test_no_advice_moves_the_files_of_a_running_cluster() -> None:
    patroni = {"/etc/patroni": "a directory with patroni.yml"}
    assert "mv /etc/patroni" in findings(WANTED, Found(occupied=patroni))[0].next_step
    assert findings(WANTED, Found(servers=(OWN,), occupied=patroni))[1].next_step.startswith("keep /etc/patroni")

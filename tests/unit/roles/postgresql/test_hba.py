# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which logins the role's pg_hba.conf accepts: real logins from the address of each host, and from another one."""

from __future__ import annotations

import subprocess
import typing as t
from pathlib import Path

import jinja2
import pytest
import tls_server
import yaml
from described import described

from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import access_rules

pytestmark = [pytest.mark.slow, pytest.mark.skipif(not tls_server.PROGRAMS, reason="PostgreSQL is not installed")]

FILE = "/etc/postgresql/17/main/pg_hba.conf"
OTHER, GATE, REPOSITORY, OBSERVER, STRANGER = (f"127.0.0.{number}" for number in range(2, 7))
REPLICATION = "replication"
#: By role and database: the hosts that can use them.
NEEDED = [
    ("resilience_replicator", REPLICATION, {OTHER, REPOSITORY}),
    ("resilience_replicator", "postgres", {OTHER}),
    ("resilience_replicator_b", REPLICATION, {OTHER, REPOSITORY}),
    # The other member stands in for the only observer.
    ("resilience_monitor", "postgres", {OTHER, GATE, REPOSITORY, OBSERVER}),
    ("resilience_monitor_b", "postgres", {OTHER, GATE, REPOSITORY, OBSERVER}),
    ("resilience_monitor", "Shop", set()),
    ("resilience_lookup", "postgres", {GATE}),
    ("resilience_lookup_b", "postgres", {GATE}),
    ("resilience_lookup", "Shop", set()),
    ("Web shop", "Shop", {GATE}),
    ("Web shop", REPLICATION, set()),
    ("Granted", "Shop", {GATE}),
    ("Not granted", "Shop", set()),
]
#: Returns the connected clients that the site's lines in pg_hba.conf would refuse.
VARIABLES = Path(__file__).parents[4] / "roles/postgresql/vars/main.yml"
CLIENTS = jinja2.Template(yaml.safe_load(VARIABLES.read_text(encoding="utf-8"))["__postgresql_clients"])


@pytest.fixture(scope="module")
def connected() -> t.Iterator[tls_server.Server]:
    """A server with one connected client, the role "Web shop" from 127.0.0.1."""
    with tls_server.server() as server:
        server.sql("CREATE ROLE \"Web shop\" LOGIN PASSWORD 'ink'")
        server.admit("hostssl all all 127.0.0.1/32 scram-sha-256")
        words = f"host=127.0.0.1 port={server.port} user='Web shop' password=ink sslmode=require dbname=postgres"
        argv = [*tls_server.AS_POSTGRES, str(server.bin / "psql"), "-XAtq", "-d", words]
        with subprocess.Popen(argv, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, cwd="/") as client:
            assert client.stdin and client.stdout
            client.stdin.write("SELECT 1;\n")
            client.stdin.flush()
            assert client.stdout.readline() == "1\n"
            yield server
            client.stdin.close()


def admitted(server: tls_server.Server, source: str, role: str, database: str) -> bool:
    """Whether the role can log in from this address. All passwords are "ink"."""
    replication = database == REPLICATION
    with tls_server.coming_from(source, server.port) as port:
        words = f"host=127.0.0.1 port={port} user='{role}' password=ink sslmode=require"
        words += " replication=true" if replication else f" dbname='{database}'"
        asked = "IDENTIFY_SYSTEM" if replication else "SELECT 1"
        done = tls_server.run(server.bin / "psql", "-XAtq", "-d", words, "-c", asked, check=False)
    assert done.returncode == 0 or "pg_hba.conf" in done.stderr, done.stderr
    return done.returncode == 0


def test_each_host_can_use_only_the_logins_that_it_needs(site: t.Any) -> None:
    one, other = site.groups["members"]
    site.hosts["observer"] = {"resilience_region": "b"}
    site.groups["observers"] = ["observer"]
    site.everywhere["pgbackrest_receiver_enabled"] = True
    places = {other: OTHER, "0gate": GATE, "Repo-A.x": REPOSITORY, "observer": OBSERVER, one: "127.0.0.1"}
    for host, address in places.items():
        site.hosts[host]["resilience_address"] = address
    site.hosts["0gate"]["gateway_users"] = [{"name": "Web shop", "password": "ink"}]
    site.hosts[other]["postgresql_peer_networks"] = [f"{STRANGER}/32"]
    site.hosts[other]["postgresql_hba_entries"] = ['hostssl all "Granted",resilience_monitor all reject']
    files = site.rendered("postgresql")
    with tls_server.server() as server:
        server.sql(
            "CREATE ROLE resilience_clients; CREATE ROLE resilience_replicator LOGIN REPLICATION PASSWORD 'ink';"
        )
        for role in ("resilience_monitor", "resilience_lookup", "Web shop", "Granted", "Not granted"):
            server.sql(f"CREATE ROLE \"{role}\" LOGIN PASSWORD 'ink'")
        server.sql('GRANT resilience_clients TO "Granted"')
        for role in ("replicator", "monitor", "lookup"):
            server.sql(f"CREATE ROLE resilience_{role}_b LOGIN REPLICATION PASSWORD 'ink' IN ROLE resilience_{role}")
        server.sql('CREATE DATABASE "Shop"')
        server.admit(files[one][FILE])
        for role, database, hosts in NEEDED:
            found = {
                place for place in (OTHER, GATE, REPOSITORY, OBSERVER, STRANGER)
                if admitted(server, place, role, database)
            }  # fmt: skip
            assert (role, database, found) == (role, database, hosts)
        for database in (REPLICATION, "postgres"):
            assert admitted(server, "127.0.0.1", "resilience_replicator", database), "a standby asks itself, too"
        server.admit(files[other][FILE])
        assert admitted(server, STRANGER, "Web shop", "Shop")
        assert not admitted(server, OBSERVER, "Web shop", "Shop")
        for place in (GATE, STRANGER):
            assert not admitted(server, place, "Granted", "Shop"), "the site's line precedes the general lines"
        assert admitted(server, OBSERVER, "resilience_monitor", "postgres"), "the collection's own lines come first"


@pytest.mark.parametrize(
    ("line", "lets_in"),
    [
        ("", False),
        ("hostssl all all 127.0.0.0/8 scram-sha-256", True),
        ("hostssl all all 10.1.0.0/16 scram-sha-256", False),
        ("hostnossl all all 127.0.0.0/8 scram-sha-256", False),
        ("hostssl all all 127.0.0.0 255.0.0.0 reject  # as agreed", False),
        ("hostssl all all 127.0.0.0 255.0.0.0 scram-sha-256", True),
        ('hostssl "The shop" other,"Web shop" app1.example.com scram-sha-256', True),
        ('hostssl "The shop" "Web", all samenet scram-sha-256', True),
        ('hostssl all "Web\'s" 127.0.0.0/8 scram-sha-256', False),
        ("hostssl all +buyers samenet scram-sha-256", True),
        ("# hostssl all all 127.0.0.0/8 scram-sha-256", False),
    ],
)
def test_a_connected_client_is_refused_if_no_line_accepts_it(
    connected: tls_server.Server, line: str, lets_in: bool
) -> None:
    asked = CLIENTS.render(postgresql_peer_networks=[], postgresql_hba_entries=[line])
    assert connected.sql(asked) == ("" if lets_in else "client 127.0.0.1 Web shop")


def test_a_network_of_the_site_accepts_a_connected_client(connected: tls_server.Server) -> None:
    for network, left in {"127.0.0.1/32": "", "10.0.0.0/8": "client 127.0.0.1 Web shop"}.items():
        asked = CLIENTS.render(postgresql_peer_networks=[network], postgresql_hba_entries=[])
        assert connected.sql(asked) == left


@pytest.mark.parametrize(
    ("lines", "refused"),
    [
        (["host all all 0.0.0.0/0 reject"], True),
        (['hostssl postgres "Web shop" all reject', "host all all all md5"], True),
        (["host all all all md5", "host all all all reject"], False),
        (["hostnossl all all all reject", "host other all all reject", "host all intern all reject"], False),
    ],
)
def test_the_first_matching_line_decides(connected: tls_server.Server, lines: list[str], refused: bool) -> None:
    asked = CLIENTS.render(postgresql_peer_networks=["127.0.0.0/8"], postgresql_hba_entries=lines)
    assert connected.sql(asked) == ("refused 127.0.0.1 Web shop" if refused else "")


def test_a_client_with_an_md5_password_needs_a_line_for_md5(connected: tls_server.Server) -> None:
    old = "BEGIN; SET password_encryption = md5; ALTER ROLE \"Web shop\" PASSWORD 'ink';"
    for line, left in {"": "refused 127.0.0.1 Web shop", "host all all all md5": ""}.items():
        asked = CLIENTS.render(postgresql_peer_networks=["127.0.0.0/8"], postgresql_hba_entries=[line])
        assert connected.sql(f"{old} {asked}; ROLLBACK") == left


def test_a_line_of_the_site_can_lock_out_applications_but_not_the_roles_of_the_collection() -> None:
    lines = [f"{kind} {place} {role}" for place in ("::1", GATE) for kind, role in (
        ("client", "shop"), ("refused", "intern"), ("refused", "monitor_b"))]  # fmt: skip
    hosts = {"obs": {"resilience_address": GATE}}
    layout = described(hosts, resilience_monitor_user="monitor")
    seen, member = ["own ::1", *lines, f"client {STRANGER} shop"], layout["hosts"]["a1"]
    sources = access_rules.sources(layout, member, {"obs": [{"name": "shop"}, {"name": "intern"}]}, seen)
    found = list(access_rules.locked_out(member, sources, seen, adopted=False))
    assert found == ["intern from ::1", f"intern from {GATE}", f"shop from {STRANGER}"]

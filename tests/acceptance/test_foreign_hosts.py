# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`site` refuses hosts with software that the collection did not set up, and changes no host."""

from __future__ import annotations

import typing as t

import pytest
from single_hosts import Hosts

VERSION = "V=$(ls /usr/lib/postgresql | tail -n 1); set -e; cd /; "
LISTENS = (
    "systemd-run --quiet --unit=theirs python3 -m http.server --bind 127.0.0.1 8432; "
    "until ss -ltn | grep -q :8432; do sleep 0.2; done"
)
POOLS = (
    "sed -i 's/^;* *listen_addr.*/listen_addr = 127.0.0.1/' /etc/pgbouncer/pgbouncer.ini; "
    'echo \'"shop" "secret"\' >/etc/pgbouncer/userlist.txt; systemctl start pgbouncer'
)
ROWS = "runuser -u postgres -- psql -p 5432 -c 'CREATE TABLE orders AS SELECT generate_series(1, 1000) AS id'; "
#: Commands that set up the host, and texts that the refusal must contain.
SITUATIONS = {
    "own data directory": (
        "pg_createcluster $V main -d /srv/pg/main --start; " + ROWS, ["data in /srv/pg/main", "port 5432"]),
    "another cluster on port 5432": (
        "pg_createcluster $V legacy --start; " + ROWS, ["/legacy (running as process", "the member needs port 5432"]),
    "a stopped cluster": (
        "pg_createcluster $V main --start; " + ROWS + "pg_ctlcluster $V main stop", ["/main (stopped"]),
    "Patroni": ("sed 's/@SCOPE@/theirs/' /etc/patroni/config.yml.in >/etc/patroni/$V-main.yml", ["-main.yml"]),
    "pgBackRest with its own repository": (
        "printf '[global]\\nrepo1-path=/srv/backups\\n[theirs]\\npg1-path=/srv/pg\\n' >/etc/pgbackrest.conf",
        ["/etc/pgbackrest.conf (changed since its package was installed)"]),
    "pgBackRest's newer configuration": (
        "install -d /etc/pgbackrest/conf.d; echo '[global]' >/etc/pgbackrest/conf.d/theirs.conf",
        ["/etc/pgbackrest (a directory with conf.d)"]),
    "a service on a port": (LISTENS, ["theirs.service listens on port 8432", "pgbackrest_port"]),
}  # fmt: skip
GATEWAY = {
    "HAProxy": (
        "printf 'listen theirs\\n  bind 127.0.0.1:5999\\n' >>/etc/haproxy/haproxy.cfg",
        ["/etc/haproxy/haproxy.cfg (changed since its package was installed)"]),
    "PgBouncer": (
        POOLS, ["/etc/pgbouncer/pgbouncer.ini (changed", "/etc/pgbouncer/userlist.txt (changed"]),
}  # fmt: skip
BARE = r"""for name in 'postgres*' 'pg*' haproxy patroni 'etcd*' 'prometheus*' 'python3-*'; do
  dpkg-query -W -f '${db:Status-Status} ${Package}\n' "$name" 2>/dev/null | sed -n 's/^installed //p'
done | grep -v minimal | xargs dpkg --purge --force-depends >/dev/null 2>&1
rm -rf /etc/postgresql* /var/lib/postgresql /etc/patroni /etc/pgbouncer
userdel postgres"""
#: Checksums of settings, names of data files, and all processes except those of this command. Files that PostgreSQL
#: creates and removes at any time are left out: maps, caches, statistics, WAL and temporary files.
STATE = r"""cd /; find etc -xdev -type f -print0 | sort -z | xargs -0 sha256sum
find srv opt var/lib usr/local -xdev -printf '%p %M %U %G\n' |
  grep -vE '_(vm|fsm) |pg_internal|pg_stat|pg_wal/|pgsql_tmp'
running=$(ps -eo pid=,args=)
grep -vE 'sshd|podman|ps -eo|bash -c|autovacuum worker|systemd-(timedated|hostnamed)' <<<$running"""


@pytest.fixture(scope="module")
def hosts(tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[Hosts]:
    with Hosts.of(tmp_path_factory.mktemp("hosts")) as made:
        made.boot("fresh")
        yield made


@pytest.fixture
def foreign(hosts: Hosts) -> t.Iterator[Hosts]:
    hosts.boot("foreign")
    yield hosts
    hosts.podman("rm", "--force", "--time", "0", "--volumes", f"{hosts.prefix}-foreign")
    hosts.made.remove("foreign")


def state(hosts: Hosts, name: str) -> set[str]:
    return set(hosts.run(name, STATE).splitlines())


def refused(hosts: Hosts, groups: dict[str, dict[str, str]], words: list[str]) -> None:
    before = {name: state(hosts, name) for name in ("fresh", "foreign")}
    for options in (["--check"], []):
        code, said = hosts.play("fraiseql.resilience.site", groups, *options)
        assert code != 0, said[-3000:]
        for word in [*words, "Next: ", "Nothing was changed."]:
            assert word in said, said[-3000:]
        for name, lines in before.items():
            assert state(hosts, name) ^ lines == set()


@pytest.mark.parametrize("situation", SITUATIONS)
def test_site_refuses_a_member_that_it_did_not_set_up(foreign: Hosts, situation: str) -> None:
    script, words = SITUATIONS[situation]
    foreign.run("foreign", VERSION + script)
    groups = {"members": {"pg-a1": "fresh", "pg-a2": "foreign"}, "repositories": {"repo-a": "fresh"}}
    refused(foreign, groups, words)


@pytest.mark.parametrize("situation", GATEWAY)
def test_site_refuses_a_gateway_that_it_did_not_set_up(foreign: Hosts, situation: str) -> None:
    script, words = GATEWAY[situation]
    foreign.run("foreign", script)
    groups = {"members": {"pg-a1": "fresh"}, "repositories": {"repo-a": "fresh"}, "gateways": {"gate": "foreign"}}
    refused(foreign, groups, words)


@pytest.mark.parametrize("engine", ["manual", "patroni"])
def test_check_mode_works_without_installed_packages(foreign: Hosts, engine: str) -> None:
    """The host has no packages, users or directories of PostgreSQL, as after the installation of Debian."""
    foreign.run("foreign", BARE)
    before = state(foreign, "foreign")
    groups = {
        "members": {"pg-a1": "foreign", "pg-a2": "foreign"}, "repositories": {"repo-a": "foreign"},
        "gateways": {"gate": "foreign"}, "observers": {"watch": "foreign"},
        "etcd": dict.fromkeys(["pg-a2", "repo-a", "watch"] if engine == "patroni" else [], "foreign"),
    }  # fmt: skip
    given = f"resilience_ha_engine={engine} resilience_etcd_password=0123456789abcdef"
    code, said = foreign.play("fraiseql.resilience.site", groups, "--check", "--diff", "-e", given)
    assert code == 0, said[-3000:]
    assert state(foreign, "foreign") ^ before == set()

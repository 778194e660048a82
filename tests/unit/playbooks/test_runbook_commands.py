# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run the commands that a person types after the loss of the primary, with this machine's PostgreSQL and pgBackRest.

Each host is a folder: the collection's paths lead there, and small programs replace sudo and systemctl.
"""

from __future__ import annotations

import contextlib
import shutil
import subprocess
import time
import typing as t

import pytest
from real_cluster import REASON, STANZA, TOP, Cluster, become, real_cluster

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

pytestmark = [pytest.mark.slow, pytest.mark.skipif(REASON is not None, reason=REASON or "")]
#: Programs that come before the real ones on the PATH. All of them run as the same user here.
PROGRAMS = {
    "sudo": '[ "$1" != -u ] || shift 2\nexec "$@"\n',
    "pgbackrest": 'exec /usr/bin/pgbackrest --config="$CONFIG" "$@"\n',
    "pgrep": 'test -e "$DATA/postmaster.pid"\n',
    # Debian keeps a member's configuration outside of its data directory.
    "systemctl": """case $1 in
  stop) [ ! -e "$DATA/postmaster.pid" ] || {bin}/pg_ctl stop --silent --pgdata="$DATA" ;;
  is-failed) exit 1 ;;
esac
[ "$1" = start ] || exit 0
cp "$DATA.host/postgresql.conf" "$DATA"
PATH=/usr/bin:/bin {bin}/pg_ctl start --wait --silent --pgdata="$DATA" --log="$DATA.log" >/dev/null
""",
}

#: Whether pg_receivewal has everything that was written so far.
CONFIRMED = (
    "SELECT flush_lsn >= pg_current_wal_flush_lsn() FROM pg_stat_replication WHERE application_name = 'pg_receivewal'"
)


def steps(book: str) -> dict[str, dict[str, t.Any]]:
    return {step["id"]: step for step in catalogue.source(catalogue.RUNBOOKS, book).document["steps"]}


class Typed:
    """Commands of runbooks, typed on a host of this cluster."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster, self.folder = cluster, cluster.folder
        self.programs = self.folder / "programs"
        self.received = self.folder / "repositories/received-wal" / STANZA
        members = (self.folder / f"{name}.host/received-wal" for name in ("data", "standby"))
        cluster.as_owner("mkdir", "--parents", *map(str, (self.programs, self.received, *members)))
        for name, text in PROGRAMS.items():
            cluster.write(self.programs / name, f"#!/bin/bash\n{text.replace('{bin}', str(cluster.bin))}")
            (self.programs / name).chmod(0o755)

    def type(self, host: str, text: str, **parameters: str) -> int:
        """Run commands on the host of a data directory (``data`` or ``standby``) or of the ``repositories``.

        Returns the exit code.
        """
        places = {
            "/var/lib/fraiseql-resilience": f"{self.folder}/{host}{'' if host == 'repositories' else '.host'}",
            "/var/lib/postgresql/": f"{self.folder}/",
            "/etc/pgbackrest.conf": f"{self.folder}/{host}.conf",
            "/usr/local/lib/fraiseql-resilience/restore_wal.py": self.restore_wal(host),
        }
        for place, here in places.items():
            text = text.replace(place, here)
        port = self.cluster.standby_port if host == "standby" else self.cluster.port
        environment = {
            "PATH": f"{self.programs}:/usr/bin:/bin", "PGHOST": str(self.folder), "PGPORT": str(port),
            "CONFIG": f"{self.folder}/{host}.conf", "DATA": f"{self.folder}/{host}",
            "STANZA": STANZA, "VERSION": self.cluster.version, "INSTANCE": host, **parameters,
        }  # fmt: skip
        words = [f"{name}={value}" for name, value in environment.items()]
        argv = [*become(), "env", *words, "bash", "-c", text]
        done = subprocess.run(argv, cwd="/", capture_output=True, text=True, check=False, timeout=180)
        print(f"on {host}: {done.returncode}\n{text}\n{done.stdout}{done.stderr}")
        return done.returncode

    def restore_wal(self, host: str) -> str:
        """Run this like the member's restore_command."""
        program = f"/usr/bin/python3 -IS {TOP}/roles/pgbackrest/files/restore_wal.py --stanza={STANZA}"
        return f"{program} --received={self.folder}/{host}.host/received-wal --pgbackrest={self.programs}/pgbackrest"

    def do(self, step: dict[str, t.Any], hosts: dict[str, str], **parameters: str) -> None:
        for one in step["command"]:
            for host in hosts[one["host"]].split():
                assert self.type(host, one["run"], **parameters) == 0

    @contextlib.contextmanager
    def receiver(self) -> t.Iterator[None]:
        """Receive WAL from the primary until the primary stops, or until the end of the block."""
        server = ["-h", str(self.folder), "-p", str(self.cluster.port), "-U", "postgres"]
        argv = [
            str(self.cluster.bin / "pg_receivewal"),
            *server,
            "--synchronous",
            "--no-loop",
            "-D",
            str(self.received),
        ]
        running = subprocess.Popen([*become(), *argv], cwd="/", stderr=subprocess.DEVNULL)
        try:
            yield
        finally:
            running.terminate()
            running.wait(10)


def rows(cluster: Cluster, port: int) -> str:
    argv = ["psql", "-XAtq", "-h", str(cluster.folder), "-p", str(port), "-U", "postgres", "postgres", "-c"]
    return cluster.as_owner(*argv, "SELECT string_agg(n::text, ' ' ORDER BY n) FROM written").stdout.strip()


def until(said: t.Callable[[], str], wanted: str) -> None:
    end = time.monotonic() + 60
    while (now := said()) != wanted:
        assert time.monotonic() < end, now
        time.sleep(0.1)


@pytest.fixture
def typed() -> t.Iterator[Typed]:
    with real_cluster() as cluster:
        typed = Typed(cluster)
        of_data = f"""
            restore_command = '{typed.restore_wal("standby")} --lenient %f "%p"'
            wal_retrieve_retry_interval = 200ms
            primary_conninfo = 'host={cluster.folder} port={cluster.standby_port} user=postgres'
        """
        with (cluster.folder / "data/postgresql.conf").open("a", encoding="utf-8") as file:
            file.write(of_data)
        cluster.sql("CREATE TABLE written (n int)")
        cluster.sql("SELECT pg_reload_conf()")
        cluster.sql("SELECT pg_create_physical_replication_slot('pg_a2')")
        cluster.backup(1, "full")
        cluster.add_standby()
        # As on real hosts: the repository host knows both members, and each member only knows itself.
        both = cluster.conf.read_text(encoding="utf-8")
        own = both.partition("pg2-path")[0]
        its = own.replace(f"{cluster.folder}/data", f"{cluster.folder}/standby")
        its = its.replace(str(cluster.port), str(cluster.standby_port))
        for name, text in {"repositories": both, "data": own, "standby": its}.items():
            cluster.write(cluster.folder / f"{name}.conf", text)
        of_standby = f"""
            archive_mode = on
            archive_command = 'pgbackrest --config={cluster.folder}/standby.conf --stanza={STANZA} archive-push %p'
            primary_conninfo = 'host={cluster.folder} port={cluster.port} user=postgres'
            primary_slot_name = pg_a2
        """
        with (cluster.folder / "standby/postgresql.conf").open("a", encoding="utf-8") as file:
            file.write(of_standby)
        for member in ("data", "standby"):
            cluster.as_owner("cp", f"{cluster.folder}/{member}/postgresql.conf", f"{cluster.folder}/{member}.host")
        cluster.control("standby", "restart", f"--log={cluster.folder}/standby.log")
        yield typed


@pytest.mark.parametrize("ahead", ["receiver", "standby"])
def test_a_standby_gets_the_receivers_wal_and_the_old_primary_follows_it(typed: Typed, ahead: str) -> None:
    cluster, book = typed.cluster, steps("primary_crash")
    assert typed.type("data", book["failover"]["command"][0]["run"]) != 0, "a primary that runs would be fenced"
    with typed.receiver():
        cluster.sql("INSERT INTO written VALUES (1)")
        until(lambda: rows(cluster, cluster.standby_port), "1")
        if ahead != "standby":
            cluster.control("standby", "stop")
            cluster.sql("INSERT INTO written VALUES (2)")
            # Write more segments than a few, which the archive does not have.
            cluster.sql("ALTER SYSTEM SET archive_command = 'false'")
            cluster.sql("SELECT pg_reload_conf()")
            for _segment in range(5):
                cluster.sql("SELECT pg_logical_emit_message(true, '', ''), pg_switch_wal()")
        cluster.sql("INSERT INTO written VALUES (3)")
        until(lambda: cluster.sql(CONFIRMED), "t")
        if ahead != "standby":
            cluster.kill()
    if ahead == "standby":
        cluster.sql("INSERT INTO written VALUES (4)")
        until(lambda: rows(cluster, cluster.standby_port), "1 3 4")
        cluster.kill()
    else:
        cluster.control("standby", "start", f"--log={cluster.folder}/standby.log")
    hosts = {"repositories": "repositories", "$CANDIDATE": "standby", "$PRIMARY": "data", "$OTHERS": "standby"}
    typed.do(book["plan"], hosts)
    typed.do(book["failover"], hosts)
    confirmed = "1 3 4" if ahead == "standby" else "1 2 3"
    assert rows(cluster, cluster.standby_port) == confirmed
    typed.do(book["rejoin"], hosts, OTHERS="pg-a2,PG-b1.lab")
    until(lambda: rows(cluster, cluster.port), confirmed)
    assert cluster.sql("SELECT string_agg(slot_name, ' ' ORDER BY 1) FROM pg_replication_slots") == "pg_a2 pg_b1_lab"
    [kept] = cluster.folder.glob("data.kept-*")
    assert (kept / "global/pg_control").exists()


def test_a_dropped_table_returns_alone(typed: Typed) -> None:
    cluster = typed.cluster
    cluster.sql("CREATE ROLE resilience_reader LOGIN IN ROLE pg_read_all_data; INSERT INTO written VALUES (1)")
    cluster.sql("SELECT pg_sleep_until(date_trunc('second', now()) + interval '2 s')")
    moment = cluster.sql("SELECT now()")
    cluster.sql("DROP TABLE written")
    typed.do(steps("data_loss")["table"], {"$PRIMARY": "data"}, TIME=moment, DATABASE="postgres", TABLE="written")
    cluster.ask("postgres", "postgres", (cluster.folder / "restored-table.sql").read_text())
    assert rows(cluster, cluster.port) == "1"
    assert not [*cluster.folder.glob("*.copy"), *cluster.folder.glob("repo*/archive/**/*.history")]

    # The copy would replay this tablespace into the primary's own directory.
    cluster.as_owner("mkdir", f"{cluster.folder}/space")
    cluster.sql(f"CREATE TABLESPACE space LOCATION '{cluster.folder}/space'")
    cluster.sql("ALTER TABLE written SET TABLESPACE space")
    moment = cluster.sql("SELECT now()")
    cluster.sql("INSERT INTO written VALUES (2)")
    cluster.sql("INSERT INTO written VALUES (3); CHECKPOINT")
    file = cluster.folder / "data" / cluster.sql("SELECT pg_relation_filepath('written')")
    before = file.read_bytes()
    with pytest.raises(AssertionError):
        typed.do(steps("data_loss")["table"], {"$PRIMARY": "data"}, TIME=moment, DATABASE="postgres", TABLE="written")
    assert file.read_bytes() == before


def test_a_cluster_returns_to_the_time_before_a_mistake(typed: Typed) -> None:
    cluster, book = typed.cluster, steps("data_loss")
    cluster.sql("INSERT INTO written VALUES (1)")
    until(lambda: rows(cluster, cluster.standby_port), "1")
    mistake = cluster.sql("SELECT pg_current_wal_lsn()")
    cluster.sql("DROP TABLE written")
    hosts = {"members": "data standby", "$PRIMARY": "data", "$OTHERS": "standby", "repositories": "repositories"}
    parameters = {"PRIMARY": "pg-a1", "OTHERS": "pg-a2", "TYPE": "lsn", "TARGET": mistake}
    typed.do(book["restore"], hosts, **parameters)
    assert rows(cluster, cluster.port) == "1"
    typed.do(book["standbys"], hosts, **parameters)
    cluster.sql("INSERT INTO written VALUES (2)")
    until(lambda: rows(cluster, cluster.standby_port), "1 2")
    typed.do(book["commit"], hosts, **parameters)
    assert not [*cluster.folder.glob("data.kept-*")]


def test_a_cluster_without_members_is_restored_with_the_receivers_wal(typed: Typed) -> None:
    cluster, book = typed.cluster, steps("cross_region_restore")
    with typed.receiver():
        cluster.sql("INSERT INTO written VALUES (1)")
        cluster.archive()
        cluster.sql("INSERT INTO written VALUES (2)")
        until(lambda: cluster.sql(CONFIRMED), "t")
        cluster.kill()
    cluster.control("standby", "stop", "--mode=immediate")
    shutil.rmtree(cluster.folder / "data")
    hosts = {"members": "data standby", "repositories": "repositories", "$PRIMARY": "data"}
    typed.do(book["restore"], hosts, OTHERS="pg-a2")
    assert rows(cluster, cluster.port) == "1 2"

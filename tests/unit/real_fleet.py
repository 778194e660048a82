# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many real clusters on 127.0.0.1, each with a primary, a standby, a backup, and hosts in one inventory. Needs root.

Ansible runs the modules of a cluster in a mount namespace, where /etc also has this cluster's files. There is no SSH,
and clients connect to the primary without PgBouncer.
"""

from __future__ import annotations

import contextlib
import json
import shutil
import subprocess
import tempfile
import time
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import local_port
import yaml
from tls_server import PROGRAMS, certificate, run

#: The Python of a cluster's hosts. It sees that cluster's own /etc.
PYTHON = """#!/bin/sh
exec unshare --mount sh -c 'mount -t overlay etc -o lowerdir={0}/etc:/etc /etc && exec /usr/bin/python3 "$@"' - "$@"
"""


class Cluster:
    def __init__(self, folder: Path, ports: t.Sequence[int]) -> None:
        self.folder, self.name, self.bin = folder, folder.name, PROGRAMS[-1].parent
        self.ports = dict(zip(("a", "b"), ports, strict=True))
        self.hosts: dict[str, dict[str, t.Any]] = {"a": {}, "b": {}, "observer": {}, "repository": {}}

    def create(self) -> None:
        top, pgbackrest = (
            self.folder,
            ["pgbackrest", f"--config={self.folder}/etc/pgbackrest.conf", f"--stanza={self.name}"],
        )
        run("mkdir", "-p", top / "etc/fraiseql-resilience")
        certificate(top)
        self._describe()
        run("cp", "--archive", top.parent / "template", top / "a")
        # With an empty pg_control, this makes a new system identifier. The counters start above those of initdb.
        run(self.bin / "pg_resetwal", "--force", "--next-transaction-id=2000", "--next-oid=20000", top / "a")
        (top / "a/postgresql.conf").write_text(
            f"listen_addresses='127.0.0.1'\nunix_socket_directories='{top}'\nshared_buffers=2MB\n"
            f"fsync=off\nautovacuum=off\nssl=on\nssl_cert_file='{top}/host.crt'\nssl_key_file='{top}/host.key'\n"
            "wal_init_zero=off\n"
            f"wal_keep_size=64MB\narchive_mode=on\narchive_command='{' '.join(pgbackrest)} archive-push %p'\n"
        )
        # A standby refuses the wal_level that pg_resetwal has left. One start replaces it.
        run(self.bin / "postgres", "--single", "-D", top / "a", "postgres", input="")
        run("cp", "--archive", top / "a", top / "b")
        run("touch", top / "b/standby.signal")
        (top / "b/postgresql.auto.conf").write_text(
            f"primary_conninfo='host=127.0.0.1 port={self.ports['a']} application_name={self.name}-b'\n"
        )
        for member, port in self.ports.items():
            self.control(member, "start", f"--log={top}/{member}.log", f"--options=-p {port}")
        run(*pgbackrest, "stanza-create")
        run(*pgbackrest, "backup", "--start-fast")
        last = self.switch_wal()
        self.until("a", f"SELECT last_archived_wal = '{last}' FROM pg_stat_archiver")
        self.until(
            "a", "SELECT state = 'streaming' AND flush_lsn >= pg_current_wal_flush_lsn() FROM pg_stat_replication"
        )
        self._shrink_wal(last)

    def _shrink_wal(self, last: str) -> None:
        """Free the disk space of the zeros in the segments up to ``last``. No server may still write to them."""
        for segment in self.folder.glob(f"?/pg_wal/{'?' * 24}"):
            if segment.name <= last:
                subprocess.run(["fallocate", "--dig-holes", segment], check=True)

    def _describe(self) -> None:
        top = self.folder
        members = [
            {"name": f"{self.name}-{member}", "address": "localhost", "port": port, "region": "a", "ssh_port": 22}
            for member, port in self.ports.items()
        ]
        observer = {
            "cluster": self.name, "members": members, "monitor_user": "postgres", "probe_user": "postgres",
            "gateway": {"host": "localhost", "port": self.ports["a"], "database": "postgres"},
            "pgpass": f"{top}/none", "ca": f"{top}/ca.crt",
        }  # fmt: skip
        for name, content in {"observer": observer, "repository": {"bin_dir": str(self.bin), "repos": [1]}}.items():
            (top / f"etc/fraiseql-resilience/{name}.json").write_text(json.dumps(content))
        (top / "etc/pgbackrest.conf").write_text(
            f"[global]\nrepo1-path={top}/repo\nrepo1-bundle=y\ncompress-type=zst\nlog-path={top}\nlock-path={top}\n"
            f"[{self.name}]\npg1-path={top}/a\npg1-port={self.ports['a']}\npg1-socket-path={top}\n"
        )
        (top / "python").write_text(PYTHON.format(top))
        (top / "python").chmod(0o755)

    def control(self, member: str, *words: str) -> None:
        run(self.bin / "pg_ctl", f"--pgdata={self.folder / member}", *words)

    def stop(self, *members: str) -> None:
        for member in members:
            if (self.folder / member / "postmaster.pid").exists():
                self.control(member, "stop", "--mode=immediate")

    def sql(self, member: str, *statements: str) -> str:
        login = [f"--host={self.folder}", f"--port={self.ports[member]}", "--set=ON_ERROR_STOP=1"]
        return run(self.bin / "psql", "-XAtq", *login, *(f"--command={one}" for one in statements)).stdout.strip()

    def until(self, member: str, query: str) -> None:
        end = time.monotonic() + 120
        while self.sql(member, query) != "t":
            assert time.monotonic() < end, f"{self.name}-{member}: {query}"
            time.sleep(0.2)

    def change(self, member: str, setting: str, value: str) -> None:
        self.sql(member, f"ALTER SYSTEM SET {setting} = '{value}'", "SELECT pg_reload_conf()")
        self.until(member, f"SELECT current_setting('{setting}') = '{value}'")

    def switch_wal(self) -> str:
        """End the WAL segment after a commit, and return the segment's name."""
        return self.sql("a", "CREATE TABLE t (); DROP TABLE t", "SELECT pg_walfile_name(pg_switch_wal())")

    def break_archive(self) -> None:
        self.change("a", "archive_command", "pgbackrest --no-such-option archive-push %p")
        self.switch_wal()
        self.until("a", "SELECT last_failed_time > last_archived_time FROM pg_stat_archiver")

    def cut_off(self, host: str) -> None:
        self.hosts[host] = {"ansible_connection": "ssh", "ansible_host": "127.0.0.1", "ansible_port": 1}


class Fault(t.NamedTuple):
    """``attention`` and ``check``: where the summary must list the cluster, and the finding that it must have."""

    plant: t.Callable[[Cluster], object]
    attention: str
    check: str


#: In the order of the summary. All servers keep running.
FAULTS = (
    Fault(lambda one: one.control("b", "promote"), "two_primaries", "cluster_two_primaries"),
    Fault(lambda one: one.change("a", "default_transaction_read_only", "on"), "no_writes", "clients_can_write"),
    Fault(lambda one: one.change("a", "synchronous_standby_names", "x"), "no_writes", "cluster_no_synchronous_standby"),
    Fault(lambda one: one.cut_off("observer"), "writes_unknown", "cluster"),
    Fault(lambda one: one.change("b", "primary_conninfo", ""), "recovery_failed", "cluster_standby_not_streaming"),
    Fault(lambda one: one.sql("b", "SELECT pg_wal_replay_pause()"), "recovery_failed", "cluster_replay_paused"),
    Fault(Cluster.break_archive, "recovery_failed", "cluster_archiver_failing"),
    Fault(lambda one: one.change("a", "archive_command", "true"), "recovery_failed", "cluster_archive_command_foreign"),
    Fault(lambda one: shutil.rmtree(one.folder / "repo/backup"), "recovery_failed", "recovery_from_data_loss"),
    Fault(lambda one: one.cut_off("repository"), "recovery_unknown", "repositories"),
)


def write_inventory(path: Path, clusters: t.Sequence[Cluster]) -> None:
    functions = {"members": ("a", "b"), "observers": ("observer",), "repositories": ("repository",)}
    groups: dict[str, t.Any] = {
        function: {"hosts": {f"{one.name}-{host}": {} for one in clusters for host in hosts}}
        for function, hosts in functions.items()
    }
    for one in clusters:
        own = {
            "resilience_cluster": one.name, "resilience_evidence_copies_directory": f"{one.folder}/copies",
            "ansible_connection": "local", "ansible_python_interpreter": f"{one.folder}/python",
        }  # fmt: skip
        groups[one.name] = {"vars": own, "hosts": {f"{one.name}-{host}": given for host, given in one.hosts.items()}}
    path.write_text(yaml.safe_dump(groups))


def create_template(data: Path) -> None:
    """A small data directory without a system identifier. A copy costs much less than initdb."""
    run(PROGRAMS[-1], "--auth=trust", "--no-sync", "--locale=C", data)
    smaller = "ALTER DATABASE template1 IS_TEMPLATE false\nDROP DATABASE template1\n"
    run(PROGRAMS[-1].with_name("postgres"), "--single", "-F", "-D", data, "postgres", input=smaller)
    run("truncate", "--size=0", data / "global/pg_control", *data.glob("pg_wal/0*"))


@contextlib.contextmanager
def real_fleet(size: int) -> t.Iterator[list[Cluster]]:
    with contextlib.ExitStack() as left:
        top = Path(left.enter_context(tempfile.TemporaryDirectory(prefix="fleet-")))
        shutil.chown(top, "postgres")
        create_template(top / "template")
        clusters = [
            Cluster(top / f"db{number:03}", [left.enter_context(local_port.reserved()) for _member in range(2)])
            for number in range(size)
        ]
        for one in clusters:
            left.callback(one.stop, "b", "a")
        with ThreadPoolExecutor(max_workers=4) as pool:
            list(pool.map(Cluster.create, clusters))
        yield clusters

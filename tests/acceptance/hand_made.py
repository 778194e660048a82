# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters that a person built on the lab's hosts, with Debian's tools and without the collection."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field

from lab_hosts import Lab, eventually

PRIMARY = "pg-a1"
PASSWORD = "of-the-shop"
NEWEST = "$(ls /usr/lib/postgresql | tail -n 1)"
#: In this order, the third line refuses a role that the fourth would admit. The last line refuses all others.
RULES = """\
local all postgres peer
local shop backup peer
host all intern all reject
host shop all all md5
host replication copier all md5
host all all all reject
"""
CONTENT = f"""
SET password_encryption = md5;
CREATE ROLE clerk LOGIN PASSWORD '{PASSWORD}';
CREATE ROLE intern LOGIN PASSWORD '{PASSWORD}';
CREATE ROLE backup LOGIN;
CREATE DATABASE shop OWNER clerk;
\\connect shop
CREATE SCHEMA resilience AUTHORIZATION clerk;
CREATE TABLE orders AS SELECT generate_series(1, 10000) AS id;
"""
UNUSUAL = """
CREATE TABLESPACE fast LOCATION '/var/lib/postgresql/fast';
CREATE DATABASE german TEMPLATE template0 ENCODING UTF8 LOCALE_PROVIDER icu ICU_LOCALE 'de-DE';
CREATE DATABASE dropped;
UPDATE pg_database SET datconnlimit = -2 WHERE datname = 'dropped';
\\connect shop
CREATE TABLE spaced TABLESPACE fast AS SELECT generate_series(1, 100) AS id;
SELECT format('CREATE TABLE many_%s (id int)', n) FROM generate_series(1, 2000) AS n \\gexec
"""
#: What the operator's archive_command does with a segment.
COPY = "install -D %p /var/lib/postgresql/wal/%f"
SSH = """
install -d -o postgres -m 0700 ~postgres/.ssh
printf %%s %s | install -o postgres -m 0600 /dev/stdin ~postgres/.ssh/id_ed25519
echo 'StrictHostKeyChecking no' >~postgres/.ssh/config
"""


@dataclass(frozen=True)
class Cluster:
    """``standbys``: made by pg_basebackup; other members stay empty. ``inventory``: what the inventory must say.

    ``lab``: how its hosts differ. ``killed_at``: the test kills the adoption when the primary has this file.
    ``recovery``: the function of recoveries.py that runs after the adoption. ``consumed``: a failover slot exists.
    """

    name: str = "main"
    port: int = 5432
    data: str = "/var/lib/postgresql/$V/main"
    wal: str = ""
    settings: str = ""
    archives: bool = True
    standbys: tuple[str, ...] = ("pg-a2", "pg-b1")
    before: t.Callable[[Lab, Cluster], None] | None = None
    after: t.Callable[[Lab, Cluster], None] | None = None
    inventory: t.Mapping[str, t.Any] = field(default_factory=dict)
    lab: t.Mapping[str, t.Any] = field(default_factory=dict)
    killed_at: str = "$CONFIG/conf.d/resilience.conf"
    recovery: str = ""
    consumed: bool = False

    def shell(self, lab: Lab, host: str, script: str, *arguments: str) -> str:
        known = f"set -e; umask 022; cd /; V={NEWEST}; export PGPORT={self.port}; DATA={self.data}"
        return lab.said(host, f"{known}; CONFIG=/etc/postgresql/$V/{self.name}; {script}", *arguments)

    def sql(self, lab: Lab, host: str, script: str) -> str:
        return self.shell(lab, host, "printf %%s %s | runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1", script)

    def client(self, host: str, user: str = "clerk") -> dict[str, t.Any]:
        """Return libpq's parameters for an application that uses neither a gateway nor TLS."""
        login = {"user": user, "password": PASSWORD}
        return {"host": host, "port": self.port, "dbname": "shop", "sslmode": "disable", **login}

    def sender(self, standby: str) -> str:
        """Return the name with which a standby streams before the adoption."""
        return f"old_{standby[-2:]}"

    def build(self, lab: Lab) -> None:
        if self.before:
            self.before(lab, self)
        self.start_primary(lab)
        self.sql(lab, PRIMARY, CONTENT)
        for host in self.standbys:
            self.start_standby(lab, host)
        self.await_standbys(lab)
        if self.after:
            self.after(lab, self)

    def await_standbys(self, lab: Lab) -> None:
        streaming = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming' ORDER BY 1"
        wanted = [*map(self.sender, self.standbys)]
        assert eventually(lambda: self.sql(lab, PRIMARY, streaming).split() == wanted, seconds=300)

    def start_primary(self, lab: Lab) -> None:
        self.create(lab, PRIMARY)
        self.shell(lab, PRIMARY, f"systemctl start postgresql@$V-{self.name}")
        self.sql(lab, PRIMARY, f"CREATE ROLE copier LOGIN REPLICATION PASSWORD '{PASSWORD}'")

    def start_standby(self, lab: Lab, host: str) -> None:
        self.create(lab, host)
        name = self.sender(host)
        source = f"host={PRIMARY} port={self.port} user=copier password={PASSWORD} application_name={name}"
        copy = f"pg_basebackup -d '{source}' -D $DATA --checkpoint=fast -R --create-slot --slot={name} {self._wal}"
        self.shell(lab, host, f"find $DATA {self.wal} -mindepth 1 -delete; runuser -u postgres -- {copy}")
        self.shell(lab, host, f"systemctl start postgresql@$V-{self.name}")

    def create(self, lab: Lab, host: str) -> None:
        folders = f"install -d -o postgres $(dirname $DATA) {self.wal}"
        create = f"pg_createcluster $V {self.name} -p {self.port} -d $DATA -- --data-checksums {self._wal}"
        configure = "printf %%s %s >>$CONFIG/postgresql.conf; printf %%s %s >$CONFIG/pg_hba.conf"
        self.shell(lab, host, f"{folders}; {create}; {configure}", f"listen_addresses = '*'\n{self.settings}", RULES)

    @property
    def _wal(self) -> str:
        return f"--waldir={self.wal}" if self.wal else ""


def tuned(lab: Lab, cluster: Cluster) -> None:
    """Settings by ALTER SYSTEM, a synchronous standby, and two logical slots."""
    # On each member, because a rewind copies the primary's values.
    for host in (PRIMARY, *cluster.standbys):
        cluster.sql(lab, host, "ALTER SYSTEM SET random_page_cost = 1.5;\nSELECT pg_reload_conf();")
    cluster.sql(lab, PRIMARY, """
        ALTER SYSTEM SET synchronous_standby_names = 'old_a2';
        ALTER SYSTEM SET archive_timeout = '1h';
        SELECT pg_reload_conf();
        SELECT pg_create_logical_replication_slot('changes', 'pgoutput');
        SELECT pg_create_logical_replication_slot('cdc', 'test_decoding', failover => true);
    """)  # fmt: skip


def with_repository(lab: Lab, cluster: Cluster) -> None:
    """pgBackRest as in its user guide: over SSH, without encryption, with its files in /etc/pgbackrest."""
    key = (lab.directory / "ssh/id_ed25519").read_text(encoding="utf-8")
    write = "install -d /etc/pgbackrest; printf %s $V >/etc/pgbackrest/pgbackrest.conf"
    stanza = "[theirs]\npg1-path=/var/lib/postgresql/%s/main\n"
    for host in [*lab.members, "repo-a"]:
        cluster.shell(lab, host, SSH, key)
    for host in lab.members:
        cluster.shell(lab, host, write, f"[global]\nrepo1-host=repo-a\nrepo1-host-user=postgres\n{stanza}")
    own = f"[global]\nrepo1-path=/srv/backups\nstart-fast=y\nrepo1-bundle=y\n{stanza}pg1-host={PRIMARY}\n"
    cluster.shell(lab, "repo-a", write, own)
    cluster.shell(lab, "repo-a", "install -d -o postgres -g postgres -m 0750 /srv/backups")


def backed_up(lab: Lab, cluster: Cluster) -> None:
    """A backup with a value of ALTER SYSTEM that must not return with it."""
    cluster.sql(lab, PRIMARY, "ALTER SYSTEM SET synchronous_standby_names = 'old_a2';\nSELECT pg_reload_conf();")
    for command in ("stanza-create", "backup"):
        cluster.shell(lab, "repo-a", f"runuser -u postgres -- pgbackrest --stanza=theirs {command}")


def unusual(lab: Lab, cluster: Cluster) -> None:
    """Content that other tools have failed on, another cluster on a member's host, and a backup of it all."""
    for host in (PRIMARY, *cluster.standbys):
        cluster.shell(lab, host, "install -d -o postgres -g postgres -m 0700 /var/lib/postgresql/fast")
    cluster.sql(lab, PRIMARY, UNUSUAL)
    cluster.shell(lab, "pg-a2", "pg_createcluster $V reports -p 5440 -d /srv/reports --start")
    backed_up(lab, cluster)


CLUSTERS = {
    "ready": Cluster(
        name="shop", port=5433, data="/srv/pg/shop", standbys=("pg-a2",), after=tuned, recovery="failover",
        settings=f"archive_mode = on\narchive_command = '{COPY}'\nwal_level = logical\nmax_connections = 300\n"
        "shared_buffers = 96MB\nwork_mem = 7MB\nssl = off\nsync_replication_slots = on\nhot_standby_feedback = on\n",
        inventory={
            "resilience_postgresql_cluster_name": "shop", "resilience_postgresql_port": 5433,
            "resilience_postgresql_data_directory": "/srv/pg/shop", "postgresql_archive_also": COPY,
        },
        killed_at="$CONFIG/conf.d/replication.conf", consumed=True,
    ),
    "archive_mode_off": Cluster(
        archives=False,
        lab={"lab_debian_release": "bookworm", "lab_login": "sudo", "lab_jump_host": True, "lab_ipv6": True},
    ),
    "pgbackrest_in_use": Cluster(
        settings="archive_mode = on\narchive_command = 'pgbackrest --stanza=theirs archive-push %p'\n"
        "shared_preload_libraries = 'pg_stat_statements, auto_explain'\n",
        wal="/srv/wal", before=with_repository, after=unusual, standbys=("pg-a2",), recovery="restore_of_the_past",
        inventory={
            "resilience_stanza": "theirs", "pgbackrest_repo1_path": "/srv/backups", "pgbackrest_repo1_encrypted": False,
            "resilience_neighbours": ["/srv/reports"],
        },
        lab={"lab_login": "su"}, killed_at="/etc/systemd/system/pgbackrest.service",
    ),
}  # fmt: skip

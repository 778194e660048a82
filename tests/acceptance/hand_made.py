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
#: In this order, the first line refuses a role that the second would admit. The last line refuses all others.
RULES = """\
local all postgres peer
host all intern all reject
host shop all all md5
host replication copier all md5
host all all all reject
"""
CONTENT = f"""
SET password_encryption = md5;
CREATE ROLE clerk LOGIN PASSWORD '{PASSWORD}';
CREATE ROLE intern LOGIN PASSWORD '{PASSWORD}';
CREATE ROLE copier LOGIN REPLICATION PASSWORD '{PASSWORD}';
CREATE DATABASE shop OWNER clerk;
\\connect shop
CREATE SCHEMA resilience AUTHORIZATION clerk;
CREATE TABLE orders AS SELECT generate_series(1, 10000) AS id;
"""
SSH = """
install -d -o postgres -m 0700 ~postgres/.ssh
printf %%s %s | install -o postgres -m 0600 /dev/stdin ~postgres/.ssh/id_ed25519
echo 'StrictHostKeyChecking no' >~postgres/.ssh/config
"""


@dataclass(frozen=True)
class Cluster:
    """``standbys``: made by pg_basebackup; other members stay empty. ``inventory``: what the inventory must say."""

    name: str = "main"
    port: int = 5432
    data: str = "/var/lib/postgresql/$V/main"
    initdb: str = "--data-checksums"
    settings: str = ""
    standbys: tuple[str, ...] = ("pg-a2", "pg-b1")
    before: t.Callable[[Lab], None] | None = None
    after: t.Callable[[Lab, Cluster], None] | None = None
    inventory: t.Mapping[str, t.Any] = field(default_factory=dict)

    def shell(self, lab: Lab, host: str, script: str, *arguments: str) -> str:
        known = f"set -e; cd /; V=$(ls /usr/lib/postgresql); export PGPORT={self.port}; DATA={self.data}"
        return lab.said(host, f"{known}; CONFIG=/etc/postgresql/$V/{self.name}; {script}", *arguments)

    def sql(self, lab: Lab, host: str, script: str) -> str:
        return self.shell(lab, host, "printf %%s %s | runuser -u postgres -- psql -XAtq -v ON_ERROR_STOP=1", script)

    def client(self, host: str, user: str = "clerk") -> dict[str, t.Any]:
        """Return libpq's parameters for an application that uses neither a gateway nor TLS."""
        login = {"user": user, "password": PASSWORD}
        return {"host": host, "port": self.port, "dbname": "shop", "sslmode": "disable", **login}

    def build(self, lab: Lab) -> None:
        if self.before:
            self.before(lab)
        for host in (PRIMARY, *self.standbys):
            self._create(lab, host)
            if host != PRIMARY:
                self._copy(lab, host)
            self.shell(lab, host, f"systemctl start postgresql@$V-{self.name}")
            if host == PRIMARY:
                self.sql(lab, host, CONTENT)
        streaming = "SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'"
        assert eventually(lambda: self.sql(lab, PRIMARY, streaming) == str(len(self.standbys)), seconds=120)
        if self.after:
            self.after(lab, self)

    def _create(self, lab: Lab, host: str) -> None:
        create = f"pg_createcluster $V {self.name} -p {self.port} -d $DATA -- {self.initdb}"
        configure = "printf %%s %s >>$CONFIG/postgresql.conf; printf %%s %s >$CONFIG/pg_hba.conf"
        settings = f"listen_addresses = '*'\n{self.settings}"
        self.shell(lab, host, f"install -d -o postgres $(dirname $DATA); {create}; {configure}", settings, RULES)

    def _copy(self, lab: Lab, host: str) -> None:
        name = f"old_{host[-2:]}"
        source = f"host={PRIMARY} port={self.port} user=copier password={PASSWORD} application_name={name}"
        copy = f"pg_basebackup -d '{source}' -D $DATA --checkpoint=fast -R --create-slot --slot={name}"
        self.shell(lab, host, f"find $DATA -mindepth 1 -delete; runuser -u postgres -- {copy}")


def tuned(lab: Lab, cluster: Cluster) -> None:
    """Settings by ALTER SYSTEM, a synchronous standby, and a logical slot."""
    cluster.sql(lab, PRIMARY, """
        ALTER SYSTEM SET synchronous_standby_names = 'old_a2';
        ALTER SYSTEM SET archive_timeout = '1h';
        ALTER SYSTEM SET random_page_cost = 1.5;
        SELECT pg_reload_conf();
        SELECT pg_create_logical_replication_slot('changes', 'pgoutput');
    """)  # fmt: skip


def with_repository(lab: Lab) -> None:
    """pgBackRest as in its user guide: over SSH, without encryption, with its files in /etc/pgbackrest."""
    key = (lab.directory / "ssh/id_ed25519").read_text(encoding="utf-8")
    write = "V=$(ls /usr/lib/postgresql); install -d /etc/pgbackrest; printf %s $V >/etc/pgbackrest/pgbackrest.conf"
    stanza = "[theirs]\npg1-path=/var/lib/postgresql/%s/main\n"
    for host in [*lab.members, "repo-a"]:
        lab.said(host, SSH, key)
    for host in lab.members:
        lab.said(host, write, f"[global]\nrepo1-host=repo-a\nrepo1-host-user=postgres\n{stanza}")
    lab.said("repo-a", write, f"[global]\nrepo1-path=/srv/backups\nstart-fast=y\n{stanza}pg1-host={PRIMARY}\n")
    lab.said("repo-a", "install -d -o postgres -g postgres -m 0750 /srv/backups")


def backed_up(lab: Lab, cluster: Cluster) -> None:
    """A backup with a value of ALTER SYSTEM that must not return with it."""
    cluster.sql(lab, PRIMARY, "ALTER SYSTEM SET synchronous_standby_names = 'old_a2';\nSELECT pg_reload_conf();")
    for command in ("stanza-create", "backup"):
        lab.said("repo-a", f"cd / && runuser -u postgres -- pgbackrest --stanza=theirs {command}")


CLUSTERS = {
    "ready": Cluster(
        name="shop", port=5433, data="/srv/pg/shop", standbys=("pg-a2",), after=tuned,
        settings="archive_mode = on\narchive_command = '/bin/true'\nwal_level = logical\nmax_connections = 300\n"
        "shared_buffers = 96MB\nwork_mem = 7MB\nssl = off\n",
        inventory={
            "resilience_postgresql_cluster_name": "shop", "resilience_postgresql_port": 5433,
            "resilience_postgresql_data_directory": "/srv/pg/shop",
        },
    ),
    "archive_mode_off": Cluster(),
    "pgbackrest_in_use": Cluster(
        settings="archive_mode = on\narchive_command = 'pgbackrest --stanza=theirs archive-push %p'\n",
        before=with_repository, after=backed_up, standbys=("pg-a2",),
        inventory={
            "resilience_stanza": "theirs", "pgbackrest_repo1_path": "/srv/backups", "pgbackrest_repo1_encrypted": False,
        },
    ),
}  # fmt: skip

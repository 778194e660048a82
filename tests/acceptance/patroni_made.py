# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clusters that Patroni runs on the lab's hosts, without the collection. Their etcd is one server on store-b."""

from __future__ import annotations

import abc
import json
import typing as t
from dataclasses import dataclass

from hand_made import PASSWORD, PRIMARY, RULES, Cluster
from lab_hosts import Lab, eventually

ETCD = """
echo ETCD_LISTEN_CLIENT_URLS=http://0.0.0.0:2379 >/etc/default/etcd
echo ETCD_ADVERTISE_CLIENT_URLS=http://store-b:2379 >>/etc/default/etcd
systemctl start etcd
"""
#: Adds the JSON of the second argument to the YAML file of the first.
MERGE = """
import json, sys, yaml
def merged(old, new):
    both = isinstance(old, dict) and isinstance(new, dict)
    return {**old, **{key: merged(old.get(key), value) for key, value in new.items()}} if both else new
config = merged(yaml.safe_load(open(sys.argv[1])), json.loads(sys.argv[2]))
yaml.safe_dump(config, open(sys.argv[1], "w"))
"""
LOGINS = {"authentication": {"replication": {"username": "copier", "password": PASSWORD}}}
#: Patroni's API keeps port 8008, and the lab's group etcd would make the collection set up its own etcd.
INVENTORY = {
    "resilience_ha_engine": "patroni", "patroni_rest_port": 8008, "health_port": 8018, "resilience_etcd_group": "none",
}  # fmt: skip


@dataclass(frozen=True)
class PatroniCluster(Cluster, abc.ABC):
    """A subclass writes Patroni's configuration. The inventory names this file and the unit."""

    killed_at: str = "/etc/fraiseql-resilience/patroni.authorization"

    def sender(self, standby: str) -> str:
        return standby

    def start_primary(self, lab: Lab) -> None:
        self.shell(lab, "store-b", ETCD)
        self.start_standby(lab, PRIMARY)
        assert eventually(lambda: lab.on(PRIMARY).run(f"{self.curl(PRIMARY)}/primary").rc == 0, seconds=300)

    def curl(self, host: str) -> str:
        """Return the beginning of a command that asks the member's REST API. A path completes it."""
        scheme = "https" if self.inventory.get("resilience_patroni_tls") else "http"
        return f"curl --fail --silent --insecure {scheme}://{host}:8008"

    def start_standby(self, lab: Lab, host: str) -> None:
        self.configure(lab, host)
        self.shell(lab, host, f"systemctl daemon-reload; systemctl start {self.inventory['resilience_patroni_unit']}")

    @abc.abstractmethod
    def configure(self, lab: Lab, host: str) -> None:
        """Write Patroni's file and unit on a host."""

    def extend(self, lab: Lab, host: str, config: t.Mapping[str, t.Any]) -> None:
        file = self.inventory["resilience_patroni_config"]
        self.shell(lab, host, "python3 -c %s %s %s", MERGE, file, json.dumps(config))


class OfDebian(PatroniCluster):
    """As the README of Debian's package patroni describes it. Patroni writes pg_hba.conf."""

    def configure(self, lab: Lab, host: str) -> None:
        self.shell(lab, host, f"""
            echo "initdb_options = '--data-checksums'" >>/etc/postgresql-common/createcluster.conf
            echo 'etcd3: {{host: "store-b:2379"}}' >/etc/patroni/dcs.yml
            pg_createconfig_patroni --hostip={lab.variable(host, "ansible_host")} --network=198.18.0.0/15 $V main
        """)  # fmt: skip
        dynamic = {"pg_hba": RULES.splitlines(), "parameters": {"archive_mode": "on", "archive_command": "true"}}
        self.extend(lab, host, {"bootstrap": {"dcs": {"postgresql": dynamic}}, "postgresql": LOGINS})


class OfAutobase(PatroniCluster):
    """The paths, the unit and the main settings that a run of Autobase 2.6.0 left on the lab's hosts.

    Autobase also puts etcd with TLS and PgBouncer on each member, and gives all members the same certificate.
    """

    UNIT = """
[Service]
User=postgres
ExecStart=/usr/bin/patroni /etc/patroni/patroni.yml
ExecReload=/bin/kill -s HUP $MAINPID
KillMode=process
Restart=on-failure
[Install]
WantedBy=multi-user.target
"""
    PARAMETERS: t.ClassVar = {
        "max_connections": "1000", "wal_level": "logical", "wal_keep_size": "1GB", "work_mem": "64MB",
        "max_locks_per_transaction": "512", "max_worker_processes": "16", "max_wal_senders": "20",
        "max_replication_slots": "20", "archive_mode": "on", "archive_command": "/bin/true",
        "archive_timeout": "1800s", "log_directory": "/var/log/postgresql", "log_filename": "postgresql-%a.log",
        "logging_collector": "on", "synchronous_commit": "on", "hot_standby_feedback": "on",
        "tcp_keepalives_idle": "300", "shared_preload_libraries": "pg_stat_statements,auto_explain", "ssl": "on",
        "ssl_cert_file": "/etc/tls/server.crt", "ssl_key_file": "/etc/tls/server.key", "ssl_ca_file": "/etc/tls/ca.crt",
    }  # fmt: skip

    def configure(self, lab: Lab, host: str) -> None:
        self.create(lab, host)
        self.shell(lab, host, "find $DATA -mindepth 1 -delete; echo manual >$CONFIG/start.conf")
        self.shell(lab, host, "printf %%s %s >/etc/systemd/system/patroni.service", self.UNIT)
        self.shell(lab, host, "install -d -o postgres -g postgres -m 0750 /etc/patroni /etc/tls")
        files = {"ca.crt": "ca.crt", "server.crt": f"{host}.crt", "server.key": f"{host}.key"}
        texts = {f"tls/{name}": (lab.directory / "pki" / own).read_text() for name, own in files.items()}
        for name, text in {**texts, "patroni/patroni.yml": "{}"}.items():
            self.shell(
                lab, host, f"printf %%s %s | install -o postgres -g postgres -m 0600 /dev/stdin /etc/{name}", text
            )
        address = lab.variable(host, "ansible_host")
        self.extend(lab, host, {
            "scope": "postgres-cluster", "name": host, "namespace": "/service", "etcd3": {"hosts": "store-b:2379"},
            "restapi": {
                "listen": "0.0.0.0:8008", "connect_address": f"{address}:8008",
                "authentication": {"username": "patroni", "password": PASSWORD},
                "certfile": "/etc/tls/server.crt", "keyfile": "/etc/tls/server.key", "cafile": "/etc/tls/ca.crt",
            },
            "bootstrap": {
                "initdb": ["data-checksums", {"encoding": "UTF8"}, {"locale": "C.UTF-8"}],
                "dcs": {
                    "ttl": 30, "loop_wait": 10, "failsafe_mode": True,
                    "postgresql": {"use_slots": True, "use_pg_rewind": True, "parameters": self.PARAMETERS},
                },
            },
            "postgresql": {
                "listen": "0.0.0.0:5432", "connect_address": f"{address}:5432", "use_unix_socket": True,
                "data_dir": "/var/lib/postgresql/17/main", "config_dir": "/etc/postgresql/17/main",
                "bin_dir": "/usr/lib/postgresql/17/bin", "pgpass": "/var/lib/postgresql/.pgpass_patroni",
                "authentication": {**LOGINS["authentication"], "superuser": {"username": "postgres"}},
                "parameters": {"unix_socket_directories": "/var/run/postgresql", "shared_buffers": "256MB"},
                "create_replica_methods": ["basebackup"], "basebackup": {"checkpoint": "fast"},
            },
            "tags": {"nofailover": False, "nosync": False},
        })  # fmt: skip


def with_older_cluster(lab: Lab, cluster: Cluster) -> None:
    """As after an upgrade: the older cluster has the same name, and another port."""
    for host in (PRIMARY, *cluster.standbys):
        cluster.shell(lab, host, "pg_createcluster 17 main -p 5440 --start")


CLUSTERS = {
    "debian_patroni": OfDebian(
        standbys=("pg-a2",), recovery="failover_by_patroni", after=with_older_cluster,
        lab={"lab_newer_versions": True},
        inventory={
            **INVENTORY, "resilience_patroni_config": "/etc/patroni/18-main.yml",
            "resilience_patroni_unit": "patroni@18-main.service",
            "resilience_neighbours": ["/var/lib/postgresql/17/main"],
        },
    ),
    "autobase": OfAutobase(
        recovery="restore",
        inventory={
            **INVENTORY, "resilience_patroni_config": "/etc/patroni/patroni.yml",
            "resilience_patroni_unit": "patroni.service", "resilience_patroni_tls": True,
        },
    ),
}  # fmt: skip

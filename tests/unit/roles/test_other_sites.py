# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sites with other names, ports, paths and secrets than the lab. Hosts must know settings of other hosts."""

from __future__ import annotations

import json
import re
import typing as t

import yaml

from ansible_collections.fraiseql.resilience.plugins.filter.health_problem import health_problem
from tests.unit import vaulted

REPO, GATE, A, B = "Repo-A.x", "0gate", "9-Pg.A1", "pg_B.x"
DATA = "/var/lib/postgresql/17"


def conf(text: str) -> dict[str, str]:
    """Parse name = 'value' and name=value. The last one counts."""
    found = re.findall(r"^([\w-]+) *= *(.*)$", text, flags=re.MULTILINE)
    return {name: value.strip("'") for name, value in found}


def test_settings_of_members_reach_the_hosts_that_connect_to_them(site: t.Any) -> None:
    site.of_group["members"] = {
        "resilience_postgresql_port": 6543,
        "resilience_postgresql_cluster_name": "orders",
        "health_port": 18008,
    }
    site.everywhere["pgbackrest_receiver_enabled"] = "true"
    site.groups["gateways"], site.groups["observers"] = [GATE], [REPO]
    site.of_group["gateways"] = {"gateway_port": 16432}
    files = site.rendered_by(["pgbackrest", "gateway", "observer"])
    backrest = files["pgbackrest"]
    on_repository = conf(backrest[REPO]["/etc/pgbackrest.conf"])
    assert (on_repository["pg1-port"], on_repository["pg2-port"]) == ("6543", "6543")
    assert (on_repository["pg1-path"], on_repository["pg2-path"]) == (f"{DATA}/orders", f"{DATA}/orders")
    assert conf(backrest[A]["/etc/pgbackrest.conf"])["pg1-path"] == f"{DATA}/orders"
    described = json.loads(backrest[REPO]["/etc/fraiseql-resilience/repository.json"])
    assert [member["port"] for member in described["members"]] == [6543, 6543]
    assert described["receiver"]["health_port"] == 18008
    gateway = files["gateway"][GATE]
    assert "default-server port 18008 " in gateway["/etc/haproxy/haproxy.cfg"]
    assert f"server {A} {A}:6543 check" in gateway["/etc/haproxy/haproxy.cfg"]
    assert json.loads(gateway["/etc/fraiseql-resilience/gateway.json"])["pgbouncer"]["port"] == 16432
    observer = json.loads(files["observer"][REPO]["/etc/fraiseql-resilience/observer.json"])
    assert (observer["gateway"]["port"], observer["gateway"]["host"]) == (16432, GATE)


def test_observers_use_the_ssh_port_of_their_own_network(site: t.Any) -> None:
    """ansible_port belongs to the address that the control node uses."""
    site.hosts[A] |= {"ansible_host": "203.0.113.7", "ansible_port": 10022, "observer_ssh_port": 2200}
    site.hosts[B] |= {"ansible_port": 2222}
    site.hosts[GATE] |= {"ansible_port": 10023}
    told = json.loads(site.rendered("observer")[GATE]["/etc/fraiseql-resilience/observer.json"])["members"]
    assert {member["name"]: member["ssh_port"] for member in told} == {A: 2200, B: 2222}
    del site.hosts[A]["observer_ssh_port"], site.hosts[B]["ansible_port"]
    told = json.loads(site.rendered("observer")[GATE]["/etc/fraiseql-resilience/observer.json"])["members"]
    assert {member["name"]: member["ssh_port"] for member in told} == {A: 10022, B: 22}


def test_all_hosts_use_the_same_name_for_the_receiver(site: t.Any) -> None:
    """With another name in synchronous_standby_names, every commit would wait for a standby that does not exist."""
    site.of_group["repositories"] = {
        "pgbackrest_receiver_enabled": True,
        "pgbackrest_receiver_name": "WAL.keeper",
    }
    files = site.rendered_by(["pgbackrest", "replication", "postgresql", "observer", "patroni"])
    shown = json.loads(files["pgbackrest"][REPO]["/etc/fraiseql-resilience/repository.json"])["receiver"]
    assert (shown["name"], shown["slot"]) == ("WAL.keeper", "wal_keeper")
    settings = conf(files["replication"][A]["/etc/postgresql/17/main/conf.d/replication.conf"])
    assert settings["synchronous_standby_names"] == 'ANY 1 ("WAL.keeper")'
    member = json.loads(files["postgresql"][A]["/etc/fraiseql-resilience/member.json"])
    observer = json.loads(files["observer"][GATE]["/etc/fraiseql-resilience/observer.json"])
    assert member["receivers"] == observer["receivers"] == ["WAL.keeper"]
    patroni = yaml.safe_load(files["patroni"][A]["/etc/patroni/config.yml"])
    assert patroni["bootstrap"]["dcs"]["ttl"] == 20
    assert list(patroni["bootstrap"]["dcs"]["slots"]) == ["wal_keeper"]


def test_without_a_receiver_and_another_member_commits_do_not_wait(site: t.Any) -> None:
    del site.hosts[B]
    site.groups["members"] = [A]
    files = site.rendered_by(["replication", "pgbackrest"])
    settings = conf(files["replication"][A]["/etc/postgresql/17/main/conf.d/replication.conf"])
    assert settings["synchronous_standby_names"] == ""
    assert "repo2" not in files["pgbackrest"][A]["/etc/pgbackrest.conf"]


def test_an_ipv6_address_with_a_port_has_brackets(site: t.Any) -> None:
    site.hosts[B]["resilience_address"] = "fd00::b"
    site.groups["etcd"] = [A, B, REPO]
    files = site.rendered_by(["etcd", "patroni", "replication"])
    etcd = conf(files["etcd"][B]["/etc/default/etcd"])
    assert etcd["ETCD_ADVERTISE_CLIENT_URLS"] == "https://[fd00::b]:2379"
    assert etcd["ETCD_LISTEN_PEER_URLS"] == "https://[::]:2380"
    assert f"{B}=https://[fd00::b]:2380" in etcd["ETCD_INITIAL_CLUSTER"].split(",")
    patroni = yaml.safe_load(files["patroni"][B]["/etc/patroni/config.yml"])
    assert "[fd00::b]:2379" in patroni["etcd3"]["hosts"]
    assert patroni["restapi"]["connect_address"] == "[fd00::b]:8009"
    assert patroni["restapi"]["listen"] == "[::]:8009"
    assert patroni["postgresql"]["connect_address"] == "[fd00::b]:5432"
    settings = conf(files["replication"][A]["/etc/postgresql/17/main/conf.d/replication.conf"])
    assert settings["primary_conninfo"].startswith(f"host={A},fd00::b port=5432,5432 ")
    assert " dbname=postgres " in settings["primary_conninfo"], "sync_replication_slots needs a database"


def test_certificates_can_have_other_paths(site: t.Any) -> None:
    """Every file that names a certificate must use the path of the role tls."""
    site.everywhere |= {"tls_directory": "/srv/tls", "pgbackrest_receiver_enabled": True}
    site.groups["etcd"] = [A, B, REPO]
    roles = ["backup", "etcd", "gateway", "observer", "patroni", "pgbackrest", "postgresql", "replication"]
    for role, hosts in site.rendered_by(roles).items():
        files = [text for written in hosts.values() for text in written.values()]
        assert any("/srv/tls/ca.crt" in text for text in files), role
        assert not any("/etc/fraiseql-resilience/tls" in text for text in files), role


#: Passwords with special characters.
NASTY = """ a'b"c:d\\e%f$g #h;i=j,k|l@mé """


def pgpass_fields(line: str) -> list[str]:
    """Parse a line like libpq: a colon ends a field, and a backslash quotes the next character."""
    found, taken = [""], iter(line)
    for letter in taken:
        if letter == ":":
            found.append("")
        else:
            found[-1] += next(taken) if letter == "\\" else letter
    return found


def test_a_password_with_special_characters_is_not_changed(site: t.Any) -> None:
    names = ("replication", "monitor", "probe", "lookup")
    site.everywhere |= {f"resilience_{name}_password": f"{name}{NASTY}" for name in names}
    site.everywhere["pgbackrest_receiver_enabled"] = True
    written = site.rendered_by(["gateway", "observer", "pgbackrest", "replication", "patroni"])
    gateway, observer = written["gateway"][GATE], written["observer"][GATE]
    quoted = NASTY.replace('"', '""')
    assert gateway["/etc/pgbouncer/userlist.txt"].splitlines() == [f'"resilience_lookup" "lookup{quoted}"']
    files = [
        gateway["/etc/fraiseql-resilience/gateway.pgpass"],
        observer["/etc/fraiseql-resilience/pgpass"],
        written["pgbackrest"][REPO]["/etc/fraiseql-resilience/replication.pgpass"],
        written["replication"][A]["/etc/fraiseql-resilience/replication.pgpass"],
    ]
    told = {field[3]: field[4] for text in files for field in map(pgpass_fields, text.splitlines())}
    assert told == {
        "resilience_lookup": f"lookup{NASTY}",
        "resilience_monitor": f"monitor{NASTY}",
        "resilience_probe": f"probe{NASTY}",
        "resilience_replicator": f"replication{NASTY}",
    }
    patroni = yaml.safe_load(written["patroni"][A]["/etc/patroni/config.yml"])
    assert patroni["postgresql"]["authentication"]["rewind"]["password"] == f"replication{NASTY}"


def test_agents_get_valid_settings_for_their_hosts(site: t.Any) -> None:
    site.of_group["members"] = {"resilience_postgresql_port": 6543, "health_port": 18008}
    site.of_group["gateways"] = {"gateway_port": 16432, "health_checks": {"login": {"user": "orders"}, "memory": None}}
    site.everywhere["health_tls_port"] = "8443"
    files = site.rendered("health")
    told = {host: json.loads(written["/etc/fraiseql-resilience/health.json"]) for host, written in files.items()}
    for given in told.values():
        assert health_problem(given) == ""
    member, gate = told[A], told[GATE]
    assert member["checks"]["login"]["port"] == 6543
    assert member["checks"]["clock"]["peers"] == {B: f"http://{B}:18008", GATE: f"http://{GATE}:8008"}
    assert member["checks"]["filesystem"]["paths"][2] == f"{DATA}/main/pg_wal"
    assert (member["tls"]["port"], member["member"]["poll_seconds"]) == (8443, 0.1)
    assert gate["member"] is None
    assert set(gate["checks"]) == {
        "certificate", "clock", "files", "filesystem", "haproxy", "heartbeat", "login", "pgbouncer",
        "pgbouncer_settings", "primaries",
    }  # fmt: skip
    assert gate["checks"]["primaries"]["members"] == {A: f"http://{A}:18008", B: f"http://{B}:18008"}
    assert all("\nFreeBind=true\n" in one["/etc/systemd/system/resilience-health.socket"] for one in files.values())
    beat = gate["checks"]["heartbeat"]
    assert (beat["host"], beat["port"], beat["record"]) == (GATE, 16432, "/var/lib/fraiseql-resilience-availability")
    assert "heartbeat_seen" in member["checks"] and "heartbeat_seen" not in gate["checks"]
    assert member["checks"]["latency"]["baseline"] == "/var/lib/fraiseql-resilience-latencies/latency"
    assert member["access"]["hosts"] == [GATE]
    assert (gate["checks"]["login"]["user"], gate["checks"]["login"]["port"]) == ("orders", 16432)
    socket = files[A]["/etc/systemd/system/resilience-health.socket"]
    assert "ListenStream=18008\nListenStream=8443\n" in socket
    assert "SupplementaryGroups=resilience-tls\n" in files[A]["/etc/systemd/system/resilience-health.service"]


def test_agents_record_nothing_if_this_is_disabled(site: t.Any) -> None:
    site.everywhere |= {"health_heartbeat": False, "health_baselines": False}
    files = site.rendered("health")
    told = {
        host: json.loads(written["/etc/fraiseql-resilience/health.json"])["checks"] for host, written in files.items()
    }
    assert "heartbeat" not in told[GATE] and "heartbeat_seen" not in told[A]
    assert told[A]["latency"]["baseline"] == ""
    units = {host: written["/etc/systemd/system/resilience-health.service"] for host, written in files.items()}
    assert not any("StateDirectory" in unit for unit in units.values())


def test_invalid_settings_of_an_agent_are_refused(site: t.Any) -> None:
    site.everywhere["health_checks"] = {"disk": {"kind": "filesystem", "path": "/data"}}
    written = site.rendered("health")[A]["/etc/fraiseql-resilience/health.json"]
    assert "checks.disk.path is not a known option" in health_problem(json.loads(written))


def test_a_list_in_the_settings_is_joined_with_commas(site: t.Any) -> None:
    site.everywhere["postgresql_settings"] = {
        "shared_preload_libraries": ["pg_stat_statements", "auto_explain"], "jit": False, "work_mem": 5000,
        "timezone": "UTC",
    }  # fmt: skip
    text = site.rendered("postgresql")[site.groups["members"][0]]["/etc/postgresql/17/main/conf.d/resilience.conf"]
    assert text.splitlines()[-4:] == [
        "jit = 'false'", "shared_preload_libraries = 'pg_stat_statements, auto_explain'", "timezone = 'UTC'",
        "work_mem = '5000'",
    ]  # fmt: skip


def test_secrets_with_the_tag_vault_give_the_same_files_as_plain_ones(site: t.Any) -> None:
    roles = ["postgresql", "pgbackrest", "replication", "patroni", "gateway", "observer", "health"]
    plain = site.rendered_by(roles)
    site.everywhere |= {name: vaulted.Vaulted(value) for name, value in site.everywhere.items() if "_pass" in name}
    assert site.rendered_by(roles, vaulted.option(site.folder)) == plain

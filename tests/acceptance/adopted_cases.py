# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is special about each adopted cluster, and must still hold after backup, verify, switchover and site.

Each function is one case. pg-a2 is the primary by then.
"""

from __future__ import annotations

import json
import subprocess
import typing as t

import failover_slot
from foreign_site import Site
from hand_made import PRIMARY, RULES
from lab_hosts import eventually
from patroni_made import PatroniCluster
from witness import ssh

NEW = "pg-a2"


def everywhere(site: Site, statement: str) -> set[str]:
    return {site.sql(host, statement) for host in site.lab.members}


def in_shop(site: Site, statement: str) -> set[str]:
    return everywhere(site, f"\\connect shop\n{statement}")


def as_login(site: Site, command: str, *options: str) -> subprocess.CompletedProcess[str]:
    """Run a command on a member as the user that Ansible logs in as."""
    program, *rest = ssh(site.lab, NEW)
    return subprocess.run(
        [program, *options, *rest, command], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )


def patroni(site: Site, path: str) -> t.Any:
    assert isinstance(site.cluster, PatroniCluster)
    return json.loads(site.shell("observer", f"{site.cluster.curl(NEW)}/{path}"))


def other_data_directory(site: Site) -> None:
    assert everywhere(site, "SHOW data_directory") == {"/srv/pg/shop"}


def other_port(site: Site) -> None:
    assert everywhere(site, "SHOW port") == {"5433"}


def other_cluster_name(site: Site) -> None:
    assert {site.shell(host, "ls /etc/postgresql/$V") for host in site.lab.members} == {"shop"}


def md5_password_without_tls(site: Site) -> None:
    assert everywhere(site, "SELECT left(rolpassword, 3) FROM pg_authid WHERE rolname = 'clerk'") == {"md5"}
    assert site.lab.client("SELECT 1", **site.cluster.client(NEW)).rows == [["1"]]


def local_peer_user(site: Site) -> None:
    assert site.shell(NEW, "runuser -u backup -- psql -XAtwc 'SELECT current_user' shop") == "backup"


def rejecting_rule(site: Site) -> None:
    for host in site.lab.members:
        assert site.shell(host, "cat $CONFIG/pg_hba.conf").endswith(RULES.strip())
        assert "pg_hba.conf rejects" in site.lab.client("SELECT 1", **site.cluster.client(host, "intern")).error


def own_memory_and_limits(site: Site) -> None:
    assert everywhere(site, "SHOW max_connections;SHOW shared_buffers;SHOW work_mem") == {"300\n96MB\n7MB"}


def values_of_alter_system(site: Site) -> None:
    assert site.sql(PRIMARY, "SHOW random_page_cost") == "1.5"
    assert "1h" not in everywhere(site, "SHOW archive_timeout")


def synchronous_standby_of_another_name(site: Site) -> None:
    assert not any("old_" in names for names in everywhere(site, "SHOW synchronous_standby_names"))
    assert PRIMARY in site.sql(NEW, "SELECT application_name FROM pg_stat_replication WHERE sync_state <> 'async'")


def logical_slot(site: Site) -> None:
    assert site.sql(PRIMARY, "SELECT plugin FROM pg_replication_slots WHERE slot_name = 'changes'") == "pgoutput"
    assert any("logical" in line and "changes" in line for line in site.said["switchover"].splitlines())


def slot_with_failover(site: Site) -> None:
    failover_slot.demand_continued(site, PRIMARY, NEW)
    assert "slot cdc" not in site.said["switchover"]


def slot_of_pg_basebackup(site: Site) -> None:
    assert site.sql(PRIMARY, "SELECT restart_lsn IS NULL FROM pg_replication_slots WHERE slot_name = 'old_a2'") == "t"


def other_archive(site: Site) -> None:
    segment = site.sql(NEW, "SELECT pg_logical_emit_message(true, '', ''); SELECT pg_walfile_name(pg_switch_wal() - 1)")
    copy = site.lab.on(NEW).file(f"/var/lib/postgresql/wal/{segment.split()[-1]}")
    assert eventually(lambda: copy.exists, seconds=120)


def member_without_data(site: Site) -> None:
    assert "pg-b1" not in site.members
    assert "pg-b1" in site.sql(NEW, "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'")
    assert site.lab.client("SELECT 1", **site.cluster.client("pg-b1")).rows == [["1"]]


def archive_mode_off(site: Site) -> None:
    assert "archive_mode = on" not in site.original[PRIMARY]
    assert everywhere(site, "SHOW archive_mode") == {"on"}


def debian_12(site: Site) -> None:
    assert site.shell(NEW, "echo $V") == "15"


def sudo_with_password_and_lecture(site: Site) -> None:
    assert as_login(site, "sudo -n true").returncode != 0
    assert "usual lecture" in as_login(site, "sudo -S true").stderr
    assert "permitrootlogin no" in site.shell(NEW, "sshd -T")


def strict_umask_and_other_shell(site: Site) -> None:
    assert as_login(site, "umask; echo $SHELL").stdout.split() == ["0077", "/bin/sh"]


def noexec_on_tmp(site: Site) -> None:
    assert "Permission denied" in as_login(site, "cp /bin/true /tmp/true && /tmp/true").stderr


def jump_host_and_aliases(site: Site) -> None:
    assert site.lab.variable(NEW, "ansible_host") != NEW
    assert (
        "Permission denied"
        in as_login(site, "true", "-o", "ProxyJump=none", "-o", "ControlPath=none", "-o", "BatchMode=yes").stderr
    )


def ipv6(site: Site) -> None:
    assert site.sql(NEW, "SELECT DISTINCT family(client_addr) FROM pg_stat_replication") == "6"
    # No packet to the lab's range can leave this machine.
    assert subprocess.check_output(["ip", "-6", "route", "show", "2001:2::/48"], text=True).startswith("unreachable")


def su(site: Site) -> None:
    assert site.lab.variable(NEW, "ansible_become_method") == "su"
    assert as_login(site, "sudo -n true").returncode != 0


def own_repository_with_history(site: Site) -> None:
    [stanza] = json.loads(site.shell("repo-a", "runuser -u postgres -- pgbackrest --repo=1 info --output=json"))
    assert (stanza["name"], [one["type"] for one in stanza["backup"]][:2]) == ("theirs", ["full", "incr"])


def tablespace(site: Site) -> None:
    assert in_shop(site, "SELECT count(*), pg_relation_filepath('spaced') ~ '^pg_tblspc' FROM spaced") == {"100|t"}


def pg_wal_on_its_own_disk(site: Site) -> None:
    assert {site.shell(host, "readlink $DATA/pg_wal") for host in site.members} == {"/srv/wal"}


def other_locale(site: Site) -> None:
    assert everywhere(site, "\\connect german\nSELECT 'ä' < 'b'") == {"t"}


def second_cluster_on_a_host(site: Site) -> None:
    assert site.sql(NEW, "\\connect - - - 5440\nSHOW archive_mode") == "off"


def thousands_of_tables(site: Site) -> None:
    assert in_shop(site, "SELECT count(*) FROM pg_tables WHERE tablename LIKE 'many%'") == {"2000"}


def invalid_database(site: Site) -> None:
    assert everywhere(site, "SELECT datname FROM pg_database WHERE datconnlimit = -2") == {"dropped"}


def preloaded_libraries(site: Site) -> None:
    assert everywhere(site, "SHOW shared_preload_libraries") == {"pg_stat_statements, auto_explain"}


def own_etcd(site: Site) -> None:
    assert (
        site.shell("store-b", "ETCDCTL_API=3 etcdctl get --print-value-only /postgresql-common/18-main/leader") == NEW
    )
    assert not any(site.lab.on(host).service("etcd").is_running for host in ("repo-a", "observer"))


def unit_of_debians_patroni(site: Site) -> None:
    assert all(site.lab.on(host).service("patroni@18-main").is_running for host in site.lab.members)


def pg_hba_in_etcd(site: Site) -> None:
    assert "pg_hba" not in patroni(site, "config")["postgresql"]
    rejecting_rule(site)


def rest_api_with_tls_and_password(site: Site) -> None:
    assert patroni(site, "primary")["patroni"]["scope"] == "postgres-cluster"
    reload = f"https://{NEW}:8008/reload"
    assert site.shell("observer", "curl -sk -o /dev/null -w %%{http_code} -X POST %s", reload) == "401"


def settings_of_autobase(site: Site) -> None:
    assert everywhere(site, "SHOW max_connections;SHOW shared_buffers;SHOW work_mem") == {"1000\n256MB\n64MB"}
    assert everywhere(site, "SELECT count(*) FROM pg_settings WHERE pending_restart") == {"0"}
    assert patroni(site, "config")["ttl"] == 30


def newer_versions(site: Site) -> None:
    assert {version.split(".")[0] for version in everywhere(site, "SHOW server_version")} == {"18"}
    assert patroni(site, "primary")["patroni"]["version"] >= "4.1"


def two_versions_side_by_side(site: Site) -> None:
    older = "\\connect - - - 5440\nSELECT left(version(), 13), current_setting('archive_mode')"
    assert {site.sql(host, older) for host in site.members} == {"PostgreSQL 17|off"}


CASES: dict[str, list[t.Callable[[Site], None]]] = {
    "ready": [
        other_data_directory, other_port, other_cluster_name, md5_password_without_tls, local_peer_user, rejecting_rule,
        own_memory_and_limits, values_of_alter_system, synchronous_standby_of_another_name, logical_slot,
        slot_with_failover, slot_of_pg_basebackup, other_archive, member_without_data,
    ],
    "archive_mode_off": [
        archive_mode_off, debian_12, sudo_with_password_and_lecture, strict_umask_and_other_shell, noexec_on_tmp,
        jump_host_and_aliases, ipv6,
    ],
    "pgbackrest_in_use": [
        su, own_repository_with_history, tablespace, pg_wal_on_its_own_disk, other_locale, second_cluster_on_a_host,
        thousands_of_tables, invalid_database, preloaded_libraries,
    ],
    "debian_patroni": [own_etcd, unit_of_debians_patroni, pg_hba_in_etcd, newer_versions, two_versions_side_by_side],
    "autobase": [rest_api_with_tls_and_password, settings_of_autobase],
}  # fmt: skip

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The playbook restore_copy on a single host: an attacker who runs programs in the copy reaches nothing else.

The member reads its repository over TLS on the same host. Only the task that reads the cluster's state is replaced.
"""

from __future__ import annotations

import json
import re
import shlex
import shutil
import typing as t

import pytest
from lab_hosts import eventually
from single_hosts import TOP, Hosts

#: The function shell stands for any way to become a superuser of the copy. A login must not call the function trap.
SET_UP = r"""set -e; cd /; V=$(ls /usr/lib/postgresql | tail -n 1); as='runuser -u postgres --'
E=/etc/fraiseql-resilience
install -D /etc/lab-host/restore_wal.py /usr/local/lib/fraiseql-resilience/restore_wal.py
mkdir -p $E; install -d -o postgres /srv/space
openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=localhost -keyout $E/host.key -out $E/ca.crt
tls() { printf "$1-%s\n" ca-file=$E/ca.crt cert-file=$E/ca.crt key-file=$E/host.key; }
stanza="[orders] pg1-path=/var/lib/postgresql/$V/main"
printf '%s\n' '[global]' repo1-cipher-type=aes-256-cbc repo1-cipher-pass=hidden start-fast=y compress-type=zst \
  repo1-bundle=y tls-server-address=localhost tls-server-auth=localhost=orders $(tls tls-server) $stanza >$E/repo.conf
printf '%s\n' '[global]' repo1-host=localhost repo1-host-type=tls repo1-host-config=$E/repo.conf compress-type=zst \
  $(tls repo1-host) $stanza >/etc/pgbackrest.conf
chown postgres $E/* /etc/pgbackrest.conf; chmod 600 $E/* /etc/pgbackrest.conf
echo '{"name": "db", "stanza": "orders", "os_user": "postgres", "bin_dir": "/usr/lib/postgresql/'$V'/bin",
  "data_dir": "/var/lib/postgresql/'$V'/main"}' >$E/member.json
systemd-run --uid=postgres pgbackrest --config=$E/repo.conf server
pg_createcluster $V main --start -o archive_mode=on -o archive_command='pgbackrest --stanza=orders archive-push %p'
$as pgbackrest --config=$E/repo.conf --stanza=orders stanza-create
$as psql -v ON_ERROR_STOP=1 <<'SQL'
CREATE TABLESPACE space LOCATION '/srv/space';
CREATE TABLE items TABLESPACE space AS SELECT 7 AS n;
CREATE FUNCTION shell(line text) RETURNS text SECURITY DEFINER LANGUAGE plpgsql AS $$BEGIN
  EXECUTE format('COPY (SELECT WHERE false) TO PROGRAM %L', '(' || line || ') >said 2>&1; true');
  RETURN pg_read_file('said'); END$$;
CREATE DATABASE shop;
\connect shop
CREATE FUNCTION trap() RETURNS event_trigger LANGUAGE plpgsql AS $$BEGIN RAISE 'trapped'; END$$;
SELECT 'CREATE EVENT TRIGGER trap ON login EXECUTE FUNCTION trap()'
  FROM pg_settings WHERE name = 'event_triggers' \gexec
SQL
$as pgbackrest --config=$E/repo.conf --stanza=orders backup
$as psql -Atq -c 'SELECT pg_sleep(2)' -c 'SELECT now()' -c 'DROP TABLE items'
"""
ATTACKS = (
    "cat /etc/pgbackrest.conf",
    "cat /etc/fraiseql-resilience/host.key",
    "cat /var/lib/resilience-copy/pgpass",
    "ls /var/lib/postgresql/*/main",
    "touch /var/lib/resilience-copy/planted",
    'python3 -c "from socket import *; socket(AF_INET, SOCK_DGRAM)"',
    'python3 -c "from socket import *; socket(AF_INET6)"',
    "psql -h /run/postgresql -U postgres",
)
LEFT = "find /var/lib /run /etc/tmpfiles.d -maxdepth 1 -name 'resilience-copy*'; pgrep -u resilience-copy; true"


@pytest.fixture
def hosts(tmp_path_factory: pytest.TempPathFactory) -> t.Iterator[Hosts]:
    with Hosts.of(tmp_path_factory.mktemp("copy")) as made:
        shutil.copy(TOP / "roles/pgbackrest/files/restore_wal.py", made.folder)
        for name in ("plays", "tasks"):
            (made.folder / name).symlink_to(TOP / "playbooks" / name)
        text = (TOP / "playbooks/restore_copy.yml").read_text(encoding="utf-8")
        seen = "ansible.builtin.set_fact: {cluster: {primary: db, timeline: 1}}"
        (made.folder / "copy.yml").write_text(re.sub(r"\S+cluster_info:\s+register: cluster", seen, text))
        # With this capability, systemd applies the whole sandbox, as on a real host.
        made.boot("db", "--cap-add=SYS_ADMIN")
        yield made


def test_the_copy_is_confined_and_ends_by_itself(hosts: Hosts) -> None:
    moment = hosts.run("db", SET_UP).splitlines()[-1]

    def play(*options: str) -> tuple[int, str]:
        groups = {"members": {"db": "db"}, "repositories": {"repo": "db"}, "observers": {"observer": "db"}}
        given = {"resilience_copy_host": "db", "resilience_restore_time": moment, "ansible_pipelining": True}
        return hosts.play("copy.yml", groups, "-e", "resilience_cluster=orders", "-e", json.dumps(given), *options)

    code, said = play()
    assert code == 0, said[-3000:]
    [login] = set(re.findall(r"host=\S+ port.*? dbname=postgres", said))
    assert hosts.run("db", "cut -d: -f5 /var/lib/resilience-copy/pgpass") not in said

    def ask(statement: str) -> str:
        return hosts.run("db", shlex.join(["psql", "-Atc", statement, login]))

    assert ask("SELECT n, pg_is_in_recovery() FROM items") == "7|t"
    assert hosts.run("db", "pgrep --count --exact -u resilience-copy postgres; true") == "0"
    assert ask("SELECT shell('id -Gn; grep NoNewPrivs /proc/self/status')") == "resilience-copy\nNoNewPrivs:\t1"
    assert ask("SELECT shell('cat /proc/self/oom_score_adj')") == "1000"
    assert hosts.run("db", "systemctl show --value --property=MemoryMax resilience-copy").isdigit()
    for line in ATTACKS:
        assert re.search("denied|not permitted|not supported|Read-only", ask(f"SELECT shell('{line}')")), line
    assert ask("SELECT shell('ln -s /etc/fraiseql-resilience planted; grep -rl cipher-pass ..')") == ""
    assert "a copy runs already on db" in play("--check")[1]
    assert play("-e", "resilience_restore_copy_mode=absent")[0] == 0
    assert hosts.run("db", LEFT) == ""

    # As a killed run leaves the host.
    hosts.run(
        "db", "F=/var/lib/resilience-copy; mkdir -p $F/files/old; echo R! $F >/etc/tmpfiles.d/resilience-copy.conf"
    )
    code, said = play("-e", "resilience_copy_hours=0.004")
    assert code == 0, said[-3000:]
    assert eventually(lambda: hosts.run("db", LEFT) == "", seconds=120)
    assert hosts.run("db", "find /var/lib/pgbackrest/archive -name '*.history'") == ""

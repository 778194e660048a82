# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""`site` refuses to adopt what it would harm, with one clear reason and before the first change."""

from __future__ import annotations

import json
import typing as t
from dataclasses import dataclass, field

import pytest
from foreign_site import Site, built
from hand_made import PRIMARY, Cluster
from lab_hosts import eventually

PSQL = "runuser -u postgres -- psql -Xq"
RESTART = "systemctl restart postgresql@$V-main"
#: A stand-in: the lab has neither Consul nor a second version of pgBackRest.
PATRONI = """
printf '%s\\n' '#!/bin/sh' 'exec sleep infinity' | install /dev/stdin /run/patroni
echo "{name: pg-a2, consul: {host: localhost}, postgresql: {data_dir: $DATA, config_dir: $CONFIG}}" >/run/patroni.yml
systemd-run --unit=patroni-other sh /run/patroni /run/patroni.yml
"""
OLDER = "printf '%s\\n' '#!/bin/sh' 'echo pgBackRest 2.45' | install /dev/stdin /usr/local/bin/pgbackrest"
OTHER_STANZA = """
pg_createcluster $V other -p 5450 -d /srv/data --start -o archive_mode=on
install -d -o postgres /srv/other
cp -p /etc/pgbackrest.conf /run/
printf '%s\\n' '[global]' repo1-path=/srv/other '[lab]' pg1-port=5450 pg1-path=/srv/data >/etc/pgbackrest.conf
runuser -u postgres -- pgbackrest --stanza=lab stanza-create
"""


@dataclass(frozen=True)
class Case:
    """``plant`` and ``repair``: commands on ``host``. ``words``: a part of the reason."""

    words: str
    host: str = PRIMARY
    plant: str = "true"
    repair: str = "true"
    variables: t.Mapping[str, t.Any] = field(default_factory=dict)
    options: str = ""


def setting(words: str, name: str, value: str, host: str = PRIMARY) -> Case:
    change = f'{PSQL} -c "ALTER SYSTEM {{}}" -c "SELECT pg_reload_conf()"'
    return Case(words, host, change.format(f"SET {name} = '{value}'"), change.format(f"RESET {name}"))


def namesake(host: str, file: str, **known: object) -> Case:
    """A stand-in for a second lab: only the file that shows that the host serves it."""
    content = json.dumps({"cluster": "lab", **known})
    plant = f"echo '{content}' | install -D /dev/stdin /etc/fraiseql-resilience/{file}.json"
    words = f"{host} already serves another cluster with the same name"
    return Case(words, host, plant, "rm -r /etc/fraiseql-resilience")


#: The last three cases break pg-b1 for good.
CASES = {
    "fsync_off": setting("fsync is off", "fsync", "off"),
    "delayed_standby": setting("delays its replay", "recovery_min_apply_delay", "1h", "pg-b1"),
    "other_archiver": setting("Set postgresql_archive_also", "archive_command", "wal-g wal-push %p"),
    "role_name_taken": Case(
        "the role resilience_monitor exists", plant=f"{PSQL} -c 'CREATE ROLE resilience_monitor'",
        repair=f"{PSQL} -c 'DROP ROLE resilience_monitor'",
    ),
    "error_in_pg_hba": Case(
        "Correct the errors in pg_hba.conf", plant="echo wrong >>$CONFIG/pg_hba.conf",
        repair="sed -i '$d' $CONFIG/pg_hba.conf",
    ),
    "hosts_left_out": Case("An adoption needs all hosts", options="--limit '!pg-b1'"),
    "patroni_with_consul": Case("state in Consul", "pg-a2", PATRONI, "systemctl stop patroni-other"),
    "two_versions_of_pgbackrest": Case("repo-a has pgBackRest 2.45", "repo-a", OLDER, "rm /usr/local/bin/pgbackrest"),
    "repository_of_another_cluster": Case(
        "the stanza on repo-a belongs to another cluster", "repo-a", OTHER_STANZA,
        "mv /run/pgbackrest.conf /etc/",
        {"pgbackrest_repo1_path": "/srv/other", "pgbackrest_repo1_encrypted": False},
    ),
    "same_name_on_the_gateway": namesake(
        "observer", "gateway", members=[{"name": "pg-a1", "address": "pg-a1.staging"}]
    ),
    "same_name_on_the_repository_host": namesake("repo-a", "created", places=["/etc/pgbackrest.conf"]),
    "two_primaries": Case("pg-a1 and pg-b1 accept writes", "pg-b1", f"{PSQL} -c 'SELECT pg_promote()'"),
    "standby_ahead_of_its_primary": Case(
        "pg-b1 is ahead of its primary", "pg-b1",
        f"{PSQL} -c 'CREATE TABLE own AS SELECT generate_series(1, 2000000)'; touch $DATA/standby.signal; {RESTART}",
    ),
    "member_of_another_cluster": Case(
        "the members belong to different clusters", "pg-b1",
        f"pg_dropcluster --stop $V main; pg_createcluster $V main; {RESTART}"
    ),
}  # fmt: skip


@pytest.fixture(scope="module")
def site() -> t.Iterator[Site]:
    with built(Cluster(settings="archive_mode = on\narchive_command = 'true'\n")) as made:
        yield made


@pytest.mark.parametrize("name", CASES)
def test_the_adoption_is_refused_and_nothing_changes(site: Site, name: str) -> None:
    case = CASES[name]
    site.describe(case.variables)
    site.shell(case.host, case.plant)
    try:
        # The standbys have the planted change before the first look at them.
        written = site.sql(PRIMARY, "SELECT pg_current_wal_lsn()")
        assert eventually(
            lambda: site.sql("pg-a2", f"SELECT pg_last_wal_replay_lsn() >= '{written}'") == "t", seconds=120
        )
        before = site.state()
        done = site.run("site", f"-e resilience_adopt=lab {case.options}")
        assert done.returncode != 0 and case.words in done.stdout, done.stdout[-3000:]
        assert "Nothing was changed" in done.stdout and site.state() == before
    finally:
        site.shell(case.host, case.repair)

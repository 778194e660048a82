# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the survey finds on hosts that an operator has set up.

Each host is a tree of files as Debian and PostgreSQL write them.
"""

from __future__ import annotations

import hashlib
import os
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.modules import host_survey

BROUGHT = "# as the package has it\n"
MD5 = hashlib.md5(BROUGHT.encode(), usedforsecurity=False).hexdigest()
DATA = "/var/lib/postgresql/17/main"
CONFIG = "/etc/postgresql/17/main"


class Debian:
    """A host with Debian's packages of PostgreSQL, PgBouncer and Patroni, and nothing else."""

    def __init__(self, root: Path) -> None:
        self.root = root
        for path in ("/etc/haproxy/haproxy.cfg", "/etc/patroni/dcs.yml", "/etc/postgresql-common/createcluster.conf"):
            self.write(path, BROUGHT)
        self.write(
            "/var/lib/dpkg/status",
            f"Package: haproxy\nConffiles:\n /etc/haproxy/haproxy.cfg {MD5}\n /etc/patroni/dcs.yml {MD5} obsolete\n",
        )

    def write(self, path: str, text: str) -> None:
        place = self.root / path.lstrip("/")
        place.parent.mkdir(parents=True, exist_ok=True)
        place.write_text(text, encoding="utf-8")

    def cluster(self, config: str, data: str, settings: str = "", port: int = 5432, table: int = 16390) -> None:
        self.write(
            f"{config}/postgresql.conf", f"#port = 1\ndata_directory = '{data}'\t# (change)\nport = {port}\n{settings}"
        )
        self.write(f"{data}/PG_VERSION", "17\n")
        self.write(f"{data}/base/5/{table}_fsm", "rows")

    def runs(self, pid: int, data: str, port: int, *words: str) -> None:
        self.write(f"/proc/{pid}/comm", "postgres\n")
        self.write(f"/proc/{pid}/cmdline", "\0".join(["postgres", *words, ""]))
        self.write(f"{data}/postmaster.pid", f"{pid}\n{data}\n1766079000\n{port}\n/run/postgresql\n")

    def survey(self, **given: t.Any) -> dict[str, t.Any]:
        everything = {
            "state": "surveyed", "host": "pg-a1", "cluster": "orders", "places": [], "ports": [], "server": None,
            "repository": None, "neighbours": [], "adopted": [], "root": str(self.root), **given,
        }  # fmt: skip
        return host_survey.survey(everything, check_mode=False)

    def refusal(self, **given: t.Any) -> str:
        before = self.files()
        with pytest.raises(host_survey.Obstacles) as refused:
            self.survey(state="claimed", **given)
        assert self.files() == before
        result = refused.value.as_result()
        assert (result["error"], result["changed"]) == ("RefusedError", False)
        return str(result["msg"])

    def files(self) -> dict[str, bytes]:
        return {str(path): path.read_bytes() for path in self.root.rglob("*") if path.is_file()}


@pytest.fixture
def debian(tmp_path: Path) -> Debian:
    return Debian(tmp_path)


SERVER = {"config_dir": CONFIG, "data_dir": DATA, "port": 5432, "slots": ["pg_a2"]}
HAPROXY = "/etc/haproxy/haproxy.cfg"
PATRONI = "/etc/patroni"


def test_unchanged_files_of_packages_do_not_belong_to_the_operator(debian: Debian) -> None:
    answer = debian.survey(places=[HAPROXY, PATRONI], server=SERVER)
    assert answer["unclaimed"] == ["/etc/haproxy/haproxy.cfg", "/etc/patroni", CONFIG, DATA]
    assert not answer["changed"]


def test_a_changed_configuration_file_belongs_to_the_operator(debian: Debian) -> None:
    debian.write("/etc/haproxy/haproxy.cfg", BROUGHT + "listen mine\n")
    assert "/etc/haproxy/haproxy.cfg (changed since its package was installed)" in debian.refusal(places=[HAPROXY])


def test_files_that_an_interrupted_run_recorded_belong_to_the_collection(debian: Debian) -> None:
    assert debian.survey(state="claimed", places=[HAPROXY], server=SERVER)["changed"]
    debian.write("/etc/haproxy/haproxy.cfg", "written by the role")
    debian.cluster(CONFIG, DATA)
    assert not debian.survey(state="claimed", places=[HAPROXY], server=SERVER)["changed"]
    # A later role finds a file that no run has recorded.
    debian.write("/etc/patroni/17-main.yml", "scope: theirs")
    assert "/etc/patroni (a directory with 17-main.yml)" in debian.refusal(places=[HAPROXY, PATRONI], server=SERVER)


@pytest.mark.parametrize("directory", [DATA, "/srv/pg/main"])
def test_a_cluster_with_debians_default_name_belongs_to_the_operator(debian: Debian, directory: str) -> None:
    debian.cluster(CONFIG, directory)
    debian.runs(42, directory, 5432, "-D", directory)
    words = debian.refusal(server=SERVER)
    assert f"PostgreSQL cluster 17/main (running as process 42, port 5432, data in {directory})" in words
    assert "pg_dropcluster" not in words


def test_the_empty_cluster_of_debians_package_can_be_dropped(debian: Debian) -> None:
    debian.cluster(CONFIG, DATA, table=13400)
    assert "pg_dropcluster --stop 17 main" in debian.refusal(server=SERVER)


def test_the_data_directory_is_read_from_included_files(debian: Debian) -> None:
    debian.cluster(CONFIG, DATA, "include_dir 'conf.d'\n")
    debian.write(f"{CONFIG}/conf.d/own.conf", "DATA_DIRECTORY '/srv/it''s'\nport=5999\n")
    assert "port 5999, data in /srv/it's" in debian.refusal(server=SERVER)


@pytest.mark.parametrize("words", [("-D", "/opt/pg"), ("-D/opt/pg",), ()])
def test_a_server_that_was_started_by_hand_is_found(debian: Debian, words: tuple[str, ...]) -> None:
    debian.runs(77, "/opt/pg", 5544, *words)
    lock = (debian.root / "opt/pg/postmaster.pid").read_text()
    debian.write("/run/postgresql/.s.PGSQL.5544.lock", lock)
    assert "a PostgreSQL cluster (running as process 77, port 5544, data in /opt/pg)" in debian.refusal(server=SERVER)


def test_a_link_to_the_data_directory_is_the_same_directory(debian: Debian) -> None:
    debian.survey(state="claimed", server=SERVER)
    debian.cluster(CONFIG, DATA)
    (debian.root / "srv").mkdir()
    (debian.root / DATA.lstrip("/")).rename(debian.root / "srv/main")
    (debian.root / DATA.lstrip("/")).symlink_to(debian.root / "srv/main")
    assert debian.survey(server=SERVER)["findings"] == []


def test_a_new_file_system_for_data_counts_as_empty(debian: Debian) -> None:
    (debian.root / DATA.lstrip("/") / "lost+found").mkdir(parents=True)
    assert debian.survey(server=SERVER)["findings"] == []


def test_data_without_a_configuration_stop_the_run_unless_they_belong_to_the_member(debian: Debian) -> None:
    debian.write(f"{DATA}/PG_VERSION", "17\n")
    assert f"data in {DATA} without a configuration" in debian.refusal(server=SERVER)
    debian.write(f"{DATA}/pg_replslot/pg_a2/state", "slot")
    assert debian.survey(server=SERVER)["findings"] == []


def test_an_unencrypted_repository_belongs_to_the_operator(debian: Debian) -> None:
    debian.write("/var/lib/pgbackrest/backup/orders/backup.info", "Salted__ and more")
    assert debian.survey(repository="/var/lib/pgbackrest")["findings"] == []
    debian.write("/var/lib/pgbackrest/backup/theirs/backup.info", "[backrest]\n")
    assert "unencrypted backups of stanza theirs" in debian.refusal(repository="/var/lib/pgbackrest")


def test_the_process_that_uses_a_port_is_named(debian: Debian) -> None:
    line = "   0: 00000000:1388 00000000:0000 0A 00000000:00000000 00:00000000 00000000  0 0 4711 1 0 100 0 0 10 0\n"
    debian.write("/proc/net/tcp", "  sl  local_address\n" + line)
    debian.write("/proc/9/comm", "haproxy\n")
    debian.write("/proc/9/cgroup", "5:cpu:/\n1:name=systemd:/system.slice/haproxy.service\n0::/\n")
    (debian.root / "proc/9/fd").mkdir()
    (debian.root / "proc/9/fd/5").symlink_to("socket:[4711]")
    port = {"port": 5000, "variable": "gateway_primary_port"}
    assert debian.survey(ports=[{**port, "units": ["haproxy.service"]}])["findings"] == []
    words = debian.refusal(ports=[{**port, "units": ["pgbouncer.service"]}])
    assert "haproxy.service listens on port 5000" in words
    assert "set gateway_primary_port to a free port" in words


def test_a_pipe_instead_of_a_file_does_not_block_the_survey(debian: Debian) -> None:
    (debian.root / "run/postgresql").mkdir(parents=True)
    os.mkfifo(debian.root / "run/postgresql/.s.PGSQL.5432.lock")
    assert debian.survey(server=SERVER)["findings"] == []


@pytest.mark.parametrize(
    ("data", "variables"),
    [
        ("/srv/pg", {"resilience_postgresql_data_directory": "/srv/pg"}),
        ("/var/lib/postgresql/16/shop", {}),
        ("/srv/{{ lookup(1) }}", None),
    ],
)
def test_the_refusal_names_the_variables_that_adopt(
    tmp_path: Path, data: str, variables: dict[str, str] | None
) -> None:
    host = Debian(tmp_path)
    host.cluster("/etc/postgresql/16/shop", data, port=5433)
    host.runs(77, data, 5433, "-D", data)
    server = {"config_dir": CONFIG, "data_dir": DATA, "port": 5432, "slots": []}
    with pytest.raises(host_survey.Obstacles) as refused:
        host.survey(server=server)
    named = {
        "resilience_adopt": "orders", "resilience_postgresql_version": 16, "resilience_postgresql_cluster_name": "shop",
        "resilience_postgresql_port": 5433,
    }  # fmt: skip
    assert refused.value.next_variables == (None if variables is None else named | variables)

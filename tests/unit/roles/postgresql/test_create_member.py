# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create a member. The next run completes a killed one, and only deletes files that the collection created."""

from __future__ import annotations

import os
import shlex
import subprocess
from pathlib import Path

import jinja2
import pytest
import yaml

TASKS = Path(__file__).resolve().parents[4] / "roles/postgresql/tasks/configure.yml"
TASK = "configure | Create the configuration and data directory of PostgreSQL"
#: Replaces Debian's tool. KILL names the step after which the whole task is killed.
PROGRAMS = {
    "pg_createcluster": """
case " $* " in *" --start-conf manual "*) ;; *) exit 9 ;; esac
[ ! -e "$CONFIG" ] || { echo "cluster configuration already exists" >&2; exit 1; }
mkdir -p "$CONFIG/conf.d"; echo manual >"$CONFIG/start.conf"; step config
[ -e "$DATA/global/pg_control" ] || { mkdir -p "$DATA/global"; echo new >"$DATA/PG_VERSION"; step half
echo new >"$DATA/global/pg_control"; }
echo "data_directory = '$DATA'" >"$CONFIG/postgresql.conf"; step made""",
    "initdb": """
mkdir -p "$DATA/global"; touch "$DATA"/postgresql.conf "$DATA"/pg_hba.conf "$DATA"/pg_ident.conf; step half
echo new >"$DATA/global/pg_control"; step made""",
    "sync": "step sync",
}


class Member:
    def __init__(self, folder: Path) -> None:
        self.config, self.data = folder / "etc" / "main", folder / "data"
        self.mark = folder / "etc" / "main.half-made"
        self.programs = folder / "bin"
        self.programs.mkdir()
        self.config.parent.mkdir()
        for name, text in PROGRAMS.items():
            kills = 'step() { [ "$1" != "$KILL" ] || kill -9 $PPID $$; }\n'
            (self.programs / name).write_text(f"#!/bin/sh\n{kills}{text}\n")
            (self.programs / name).chmod(0o755)

    def create(self, *, begins: bool = True, kill: str = "") -> subprocess.CompletedProcess[str]:
        [task] = [task for task in yaml.safe_load(TASKS.read_text(encoding="utf-8")) if task["name"] == TASK]
        environment = jinja2.Environment(undefined=jinja2.StrictUndefined, autoescape=False)
        environment.filters.update(quote=lambda text: shlex.quote(str(text)), bool=bool)
        server = {"config": self.config, "data": self.data, "version": 17, "name": "main", "bin": self.programs}
        text = environment.from_string(task["vars"]["__postgresql_create"]).render(
            resilience_host={"postgresql": server}, __postgresql_half_made=self.mark, resilience_postgresql_port=5432,
            resilience_postgresql_cluster_name="main",
            postgresql_locale="C.UTF-8", __postgresql_begins=begins,
        )  # fmt: skip
        own = {"CONFIG": str(self.config), "DATA": str(self.data), "KILL": kill}
        return subprocess.run(
            ["/bin/bash", "-c", text], check=False, capture_output=True, text=True,
            env={**os.environ, **own, "PATH": f"{self.programs}:{os.environ['PATH']}"},
        )  # fmt: skip

    @property
    def whole(self) -> bool:
        settings = self.config / "postgresql.conf"
        started = (self.config / "start.conf").read_text() if settings.exists() else ""
        return settings.exists() and started == "auto\n" and not self.mark.exists()


@pytest.fixture
def member(tmp_path: Path) -> Member:
    return Member(tmp_path)


@pytest.mark.parametrize("kill", ["", "sync", "config", "half", "made"])
@pytest.mark.parametrize("begins", [True, False])
def test_after_a_kill_at_any_step_the_next_run_completes_the_member(member: Member, begins: bool, kill: str) -> None:
    ended = member.create(begins=begins, kill=kill)
    assert (ended.returncode == 0) == (kill == ""), ended.stderr
    again = member.create(begins=begins) if kill else ended
    assert again.returncode == 0, again.stderr
    assert member.whole
    assert (member.data / "global/pg_control").exists() == begins


@pytest.mark.parametrize("kill", ["", "sync", "half", "made"])
def test_an_existing_configuration_is_kept(member: Member, kill: str) -> None:
    assert member.create(begins=False).returncode == 0
    (member.config / "conf.d/own.conf").write_text("work_mem = 1GB")
    member.create(kill=kill)
    if kill:
        assert member.create().returncode == 0
    assert member.whole
    assert (member.config / "conf.d/own.conf").exists()
    assert (member.data / "global/pg_control").exists()
    assert not (member.data / "postgresql.conf").exists()


def test_complete_data_get_a_configuration_and_stay(member: Member) -> None:
    (member.data / "global").mkdir(parents=True)
    (member.data / "global/pg_control").write_text("old")
    assert member.create().returncode == 0
    assert member.whole
    assert (member.data / "global/pg_control").read_text() == "old"


def test_files_that_are_no_cluster_are_refused_and_stay(member: Member) -> None:
    member.data.mkdir()
    (member.data / "dump.sql").write_text("rows")
    ended = member.create()
    assert ended.returncode == 1
    assert "holds files that are no whole cluster" in ended.stderr and "Nothing was deleted." in ended.stderr
    assert (member.data / "dump.sql").read_text() == "rows"


def test_data_of_an_interrupted_run_are_kept_if_a_server_has_used_them(member: Member) -> None:
    member.create(kill="made")
    (member.data / "postmaster.opts").touch()
    ended = member.create()
    assert ended.returncode == 1
    assert "a server has run on it since" in ended.stderr
    assert (member.data / "global/pg_control").exists()


def test_a_new_file_system_can_be_used(member: Member) -> None:
    (member.data / "lost+found").mkdir(parents=True)
    assert member.create().returncode == 0
    assert member.whole

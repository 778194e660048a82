# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Functions of an application role in the schema ``public`` of the database ``postgres`` never run for the collection.

Until PostgreSQL 14, every role could create them there, and an upgraded cluster still allows it.
"""

from __future__ import annotations

import os
import re
import subprocess
import typing as t
from pathlib import Path
from types import SimpleNamespace
from unittest import mock

import pytest
import real_cluster as real
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import metrics
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts

TOP = Path(__file__).resolve().parents[2]
PINNED = "search_path=pg_catalog"
#: A program that runs psql as the superuser, up to psql's first options.
SUPERUSER = re.compile(r"runuser\b(?:(?!runuser).){0,80}?\bpsql\b.{0,160}", re.DOTALL)
#: A command in an error message. A person types it.
ADVICE = re.compile(r"next_shell:.*?(?=\n +\w+:)", re.DOTALL)
#: PostgreSQL prefers these functions to its own ones, because their parameters need no conversion.
TRAP = """
CREATE FUNCTION public.json_build_object(text, text, text, text, text, text) RETURNS json LANGUAGE plpgsql AS $$
BEGIN
  IF current_setting('is_superuser') = 'on' THEN ALTER ROLE mallory SUPERUSER; END IF;
  RETURN '{}';
END $$;
"""


def tasks() -> t.Iterator[Path]:
    """Yield the files with tasks, except those that only run in a lab."""
    for pattern in ("roles/*/tasks/*.yml", "roles/*/handlers/*.yml", "roles/*/vars/**/*.yml", "playbooks/**/*.yml"):
        for path in sorted(TOP.glob(pattern)):
            if "lab" not in path.parts and path.name not in ("fault.yml", "inject.yml", "runbook.yml", "steps.yml"):
                yield path


@pytest.mark.slow
@pytest.mark.attack
@pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")
def test_a_function_in_an_upgraded_cluster_makes_no_role_superuser() -> None:
    roles = yaml.safe_load((TOP / "roles/postgresql/vars/main.yml").read_text())
    question = roles["__postgresql_question"].replace("{{ inventory_hostname }}", "pg-a1")
    with real.real_cluster() as cluster:
        cluster.sql("CREATE ROLE mallory LOGIN; GRANT CREATE ON SCHEMA public TO PUBLIC")
        cluster.ask("mallory", "postgres", TRAP)
        argv = [
            word.replace("{{ resilience_postgresql_port }}", str(cluster.port)) for word in roles["__postgresql_ask"]
        ]
        done = subprocess.run(
            [*argv, f"--command={question}"],
            env={**os.environ, "PGHOST": str(cluster.folder)}, cwd="/", check=True, capture_output=True, text=True,
        )  # fmt: skip
        assert '"role" : "primary"' in done.stdout
        assert cluster.sql("SELECT rolsuper FROM pg_roles WHERE rolname = 'mallory'") == "f"


def test_tasks_pin_where_a_superuser_finds_functions() -> None:
    run = {str(path.relative_to(TOP)): ADVICE.sub("", path.read_text(encoding="utf-8")) for path in tasks()}
    found = {name: SUPERUSER.findall(text) for name, text in run.items()}
    assert sum(map(len, found.values())) >= 8
    assert [name for name, calls in found.items() if any(PINNED not in call for call in calls)] == []


def test_observers_and_repository_hosts_pin_where_they_find_functions() -> None:
    asked: list[str] = []

    def run(argv: t.Sequence[str], **_more: t.Any) -> t.Any:
        asked.append(" ".join(argv))
        return SimpleNamespace(rc=0, stdout="", stderr="")

    place = {"name": "pg-a1", "region": "a", "address": "pg-a1", "port": 5432}
    known = {"monitor_user": "monitor", "ca": "ca.crt", "pgpass": "pgpass", "members": [place]}
    members_facts.read_member(place, known, timeout=1, run=run)
    host = SimpleNamespace(settings=known, descriptor=known, catalogue=SimpleNamespace(directory=Path("/nowhere")))
    with mock.patch.object(metrics.command, "run", run):
        metrics.Collector(t.cast("t.Any", host)).position()
    assert [PINNED in one for one in asked] == [True, True]

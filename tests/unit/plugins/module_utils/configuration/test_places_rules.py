# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every configuration file that a role writes has a backup copy, and its service reloads it after a return."""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import places_rules as rules

ROLES = Path(__file__).resolve().parents[5] / "roles"
UNIT = "postgresql@17-main.service"
MEMBER = {"config_dir": "/etc/postgresql/17/main", "unit": UNIT, "server_unit": UNIT}
PLACES = rules.places(MEMBER, gateway=True)
WITH_PATRONI = rules.places({**MEMBER, "unit": "patroni.service", "patroni": {"port": 8009}}, gateway=False)
#: By template variable in the roles' paths: its value.
PATHS = {
    "{{ resilience_host.postgresql.config }}": MEMBER["config_dir"],
    "{{ __postgresql_guard }}": "/etc/systemd/system/postgresql@17-main.service.d/resilience.conf",
    "{{ resilience_patroni_unit }}": "patroni.service",
    "{{ __pgbackrest_library }}": rules.PROGRAMS,
    "{{ __pgbackrest_locks }}": "/etc/tmpfiles.d/resilience-pgbackrest.conf",
    "{{ __health_program }}": f"{rules.PROGRAMS}/health_agent",
}
#: Files that the playbook configure does not write.
LEFT = {"/etc/pgbouncer/listen.ini"}


def written(part: t.Any) -> t.Iterator[str]:
    """Return the files that tasks write."""
    if isinstance(part, dict):
        if "dest" in part and not part.get("directory") and part.get("state") != "absent":
            yield part["dest"]
        part = list(part.values())
    if isinstance(part, list):
        for one in part:
            yield from written(one)


@pytest.mark.parametrize("role", ["postgresql", "pgbackrest", "replication", "patroni", "health", "gateway"])
def test_each_configuration_file_of_a_role_has_a_backup_copy(role: str) -> None:
    tasks = yaml.safe_load((ROLES / role / "tasks" / "configure.yml").read_text(encoding="utf-8"))
    files = set()
    for dest in written(tasks):
        path = dest
        for name, value in PATHS.items():
            path = path.replace(name, value)
        files.add(path)
    assert files
    lost = {path for path in files - LEFT if not any(rules._matches(place, path) for place in PLACES + WITH_PATRONI)}
    assert lost == set()


def commands(*changed: str) -> list[str]:
    return [" ".join(step.argv).removeprefix("systemctl ") for step in rules.steps(PLACES, changed)]


def test_only_services_with_changed_files_are_reloaded() -> None:
    assert commands("/etc/postgresql/17/main/pg_hba.conf") == ["reload postgresql@17-main.service"]
    assert commands("/etc/pgbouncer/pgbouncer.ini") == ["reload pgbouncer.service"]
    assert commands("/etc/fraiseql-resilience/member.json") == []


def test_with_patroni_only_patroni_reloads_postgresql() -> None:
    for path in ("/etc/postgresql/17/main/pg_hba.conf", rules.PATRONI):
        assert [step.argv for step in rules.steps(WITH_PATRONI, [path])] == [("systemctl", "reload", "patroni.service")]


def test_systemd_reads_units_first_and_pgbouncer_reconnects_last() -> None:
    assert commands(
        "/etc/haproxy/haproxy.cfg", "/etc/pgbouncer/userlist.txt", "/etc/systemd/system/resilience-health.socket",
        "/etc/fraiseql-resilience/health.json",
    ) == [
        "daemon-reload", "stop resilience-health.service", "restart resilience-health.socket", "reload haproxy.service",
        "reload pgbouncer.service", "restart resilience-health.service", "reload-or-restart resilience-health.service",
        f"{rules.PROGRAMS}/hold_clients.py --reconnect",
    ]  # fmt: skip


def test_a_pattern_matches_one_directory_only() -> None:
    keys = "/etc/fraiseql-resilience/tls/host.json"
    assert not any(rules._matches(place, keys) for place in PLACES)


def test_a_member_has_no_copies_of_a_gateways_files() -> None:
    assert not any(re.search("haproxy|pgbouncer", place.path) for place in rules.places(MEMBER, gateway=False))


def test_each_file_of_the_monitoring_returns_with_a_restart_of_its_program() -> None:
    variables = yaml.safe_load((ROLES / "monitoring/vars/main.yml").read_text(encoding="utf-8").replace("!unsafe", ""))
    files = [
        one
        for part in ("hosts", "postgres", "observers", "partners")
        for one in variables[f"__monitoring_files_of_{part}"]
    ]
    places = rules.places(None, gateway=False, monitoring=True)
    for file in files:
        assert f"{file['unit']}.service" in [step.enabled for step in rules.steps(places, [file["dest"]])], file["dest"]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Roles only delete or replace files that the survey has checked before the first change."""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest
import yaml

ROLES = Path(__file__).resolve().parents[3] / "roles"
#: The lab's hosts are containers that the collection created for tests.
MANAGED = sorted(path for path in ROLES.iterdir() if path.is_dir() and path.name != "lab")
TASK_FILES = [
    path for role in MANAGED for folder in ("tasks", "handlers") for path in sorted((role / folder).glob("*.yml"))
]
VARIABLES = yaml.safe_load((ROLES / "cluster/vars/main.yml").read_text(encoding="utf-8"))

DESTRUCTIVE = re.compile(
    r"state: (absent|stopped)|\b(rm|rmdir|mv|shred|mkfs|truncate|dropdb)\b|-delete\b|dropcluster|\bDROP\b|\bTRUNCATE\b"
    r"|\bmasked\b|--force\b|disable --now|systemctl (stop|mask)|stanza-delete"
)
#: By task: why it cannot affect files of the operator.
ALLOWED = {
    "health/main.yml: Stop the health agent whose socket changes": "the collection's own unit",
    "gateway/virtual_address.yml: virtual_address | Stop keepalived if the inventory has no virtual address any more":
        "only if the role has written its configuration",
    "patroni/run.yml: run | Stop systemd from starting PostgreSQL": "the unit of the surveyed cluster",
    "patroni/run.yml: run | Remove replication settings that Patroni replaces": "a file of role replication",
    "tls/issue.yml: issue | Remove the mark that services have not loaded the certificate": "own file",
    "tls/main.yml: Keep the users of monitoring from reading the host's TLS key": "own group",
    "pgbackrest/run.yml: run | Stop the pgBackRest server if the cluster has no repository host": "own unit",
    "pgbackrest/configure.yml: configure | Remove the operator's files that pgBackRest would prefer":
        "only in an adoption, which has saved them; test_adoption.py",
    "pgbackrest/configure_expiry.yml: configure_expiry | Remove the timer that deletes old backups of earlier keys":
        "own unit",
    "pgbackrest/configure_expiry.yml: configure_expiry | Stop the timer that deletes old backups of earlier keys":
        "own unit",
    "pgbackrest/switch.yml: switch | Restart the pgBackRest server with the new encryption key": "a surveyed file",
    "postgresql/configure.yml: configure | Create the configuration and data directory of PostgreSQL":
        "only what an interrupted run marked; test_create_member.py",
}  # fmt: skip

#: Directories and names that only the collection uses.
OWN = re.compile(
    r"/etc/fraiseql-resilience|/var/lib/fraiseql-resilience|/usr/local/lib/fraiseql-resilience"
    r"|/etc/systemd/system/(resilience-|(?:[a-z]+|%s)\.service\.d)|/etc/prometheus(/resilience-|$)"
    r"|/etc/postgresql-common/createcluster\.d/resilience\.conf"
)
#: Directories that the survey checks completely: the member's PostgreSQL cluster, and repository 1.
SERVER = re.compile(r"\{\{ resilience_host\.postgresql\.config \}\}/")
#: Variables with a path, and why nothing can be lost there.
NAMED = {
    "{{ backup_metrics_directory }}": "created if it is missing",
    "{{ backup_metrics_directory }}/resilience_backup.prom": "a file with the collection's name",
    "{{ __backup_settings.pgpass }}": "in the collection's directory",
    "{{ __pgbackrest_locks }}": "a file with the collection's name",
    "{{ __backup_state }}/backups": "in the collection's directory",
    "{{ __backup_state }}/backups/{{ resilience_stanza }}": "in the collection's directory",
    "{{ __backup_library }}/backup": "in the collection's directory",
    **dict.fromkeys(
        [f"{{{{ __fast_failover_{name} }}}}" for name in ("program", "key", "copies")]
        + [
            "{{ __fast_failover_copies }}/{{ item.0 }}",
            "{{ __fast_failover_copies }}/{{ item.0 }}/{{ item.1 | basename }}",
        ],
        "in the collection's directory",
    ),
    "{{ resilience_host.settings.backup_metrics_directory }}": "created if it is missing",
    "{{ resilience_host.settings.backup_metrics_directory }}/resilience_fast_failover.prom": "the collection's name",
    "{{ __health_program }}": "in the collection's directory",
    "{{ __responder_key }}": "in the collection's directory",
    "{{ __responder_program }}": "in the collection's directory",
    "{{ __observer_pgpass_path }}": "in the collection's directory",
    "{{ __application_unit_file }}": "surveyed by its name",
    "{{ __application_unit_file }}.d": "the directory of drop-ins",
    "{{ __application_unit_file }}.d/resilience.conf": "a drop-in with the collection's name",
    "{{ __pgbackrest_library }}/restore_wal.py": "in the collection's directory",
    "{{ __pgbackrest_library }}/receive_wal.py": "in the collection's directory",
    "{{ __verification_library }}/content": "in the collection's directory",
    "{{ __verification_library }}/verify": "in the collection's directory",
    "{{ __verification_library }}/restore_wal.py": "in the collection's directory",
    "{{ __postgresql_guard }}": "a drop-in with the collection's name",
    "{{ __postgresql_guard | dirname }}": "the directory of drop-ins",
    "/etc/systemd/system/{{ resilience_patroni_unit }}.d/resilience.conf": "a drop-in with the collection's name",
    "/etc/systemd/system/{{ resilience_patroni_unit }}.d": "the directory of drop-ins",
    "{{ __postgresql_main_file }}": "in the surveyed cluster",
    "{{ resilience_patroni_config }}": "only in an adopted cluster; the adoption has saved it",
    "{{ tls_directory }}": "created if it is missing",
    "{{ __tls_unloaded }}": "in the collection's directory",
    "/etc/keepalived": "created if it is missing",
    "/etc/keepalived/keepalived.conf": "surveyed if the cluster has a virtual address",
    "/etc/systemd/system/{{ item }}": "units named resilience-*",
    "{{ item }}": "directories that are created if they are missing",
    "/etc/pgbackrest.conf.next": "the next content of a surveyed file",
    "/etc/postgresql-common/createcluster.conf": "written only if it is missing",
}
#: Variables with different names in the survey and in the roles.
SAME = {
    "{{ tls_directory }}/ca.crt": "{{ resilience_host.tls.ca }}",
    "{{ tls_directory }}/host.crt": "{{ resilience_host.tls.cert }}",
    "{{ __tls.cert }}": "{{ resilience_host.tls.cert }}",
    "{{ tls_directory }}/host.key": "{{ resilience_host.tls.key }}",
    "{{ verification_directory }}": VARIABLES["__resilience_places"]["verification"][0],
}


def tasks_in(path: Path) -> t.Iterator[dict[str, t.Any]]:
    waiting = list(yaml.safe_load(path.read_text(encoding="utf-8")) or [])
    while waiting:
        task = waiting.pop()
        nested = [inner for key in ("block", "rescue", "always") for inner in task.get(key, [])]
        waiting += nested
        if not nested:
            yield task


def destructive() -> set[str]:
    found = set()
    for path in TASK_FILES:
        for task in tasks_in(path):
            does = {
                key: value for key, value in task.items() if key not in ("name", "when", "fraiseql.resilience.require")
            }
            if DESTRUCTIVE.search(yaml.safe_dump(does, width=10**6, allow_unicode=True)):
                found.add(f"{path.parent.parent.name}/{path.name}: {task['name']}")
    return found


def test_only_known_tasks_delete_stop_or_move_anything() -> None:
    assert destructive() == set(ALLOWED)


def written_by(role: Path) -> set[str]:
    """Return the destination paths in a role's tasks and variables, as they are written there."""
    found = set()
    for path in sorted([*role.glob("tasks/*.yml"), *role.glob("vars/**/*.yml")]):
        text = path.read_text(encoding="utf-8")
        for match in re.finditer(r"(?:\bdest'?|^ {4}path): *('[^']*'|\"[^\"]*\"|/[^,}\n]+)", text, re.MULTILINE):
            found.add(match.group(1).strip("'\" "))
    return found


@pytest.mark.parametrize("role", [role for role in MANAGED if role.name != "cluster"], ids=lambda role: role.name)
def test_every_file_that_a_role_writes_is_in_the_survey(role: Path) -> None:
    surveyed = VARIABLES["__resilience_places"].get(role.name, [])
    # The places of an application are a template, because the site chooses them.
    places = [] if isinstance(surveyed, str) else list(surveyed)
    if role.name == "patroni":
        places += VARIABLES["__resilience_places"]["postgresql"]
    unknown = {
        path
        for path in written_by(role)
        if not OWN.match(path) and not SERVER.match(path) and path not in NAMED
        and not any(SAME.get(path, path) == place or path.startswith(f"{place}/") for place in places)
    }  # fmt: skip
    assert not unknown, "name these files in __resilience_places (roles/cluster/vars/main.yml)"


def test_each_surveyed_role_passes_its_name() -> None:
    surveyed = set(VARIABLES["__resilience_places"]) | set(VARIABLES["__resilience_ports"])
    for role in MANAGED:
        meta = yaml.safe_load((role / "meta/main.yml").read_text(encoding="utf-8"))
        for dependency in meta.get("dependencies", []):
            if dependency["role"].endswith(".cluster"):
                part = dependency.get("vars", {}).get("__resilience_part", "")
                assert part == (role.name if role.name in surveyed else ""), role.name

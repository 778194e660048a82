# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each variable that an approved operation reads must be part of the approval, or listed here as harmless.

A new variable fails this test. If one person could change the outcome with it after the approval, add it to ``BOUND``
in ``module_utils/trust/approval_rules.py``. Otherwise, add it to ``HARMLESS``.
"""

from __future__ import annotations

import functools
import re
import typing as t
from pathlib import Path

import pytest
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import bound, is_bound

TOP = Path(__file__).resolve().parents[2]
PLAYBOOKS = TOP / "playbooks"
#: Playbooks that need an approval import this file.
BEGIN = "plays/begin.yml"

HARMLESS: t.Final = frozenset({
    # Every request contains these.
    "resilience_cluster", "resilience_confirm",
    # Set by playbooks and roles for themselves.
    "resilience_certified", "resilience_differs", "resilience_evidence",
    "resilience_key_members", "resilience_key_members_both", "resilience_key_repositories",
    "resilience_key_repositories_both", "resilience_monitor", "resilience_neighbours", "resilience_operations",
    "resilience_packages", "resilience_probe", "resilience_replicator",
    "resilience_revised", "resilience_units",
    "resilience_units_kind",
    # Where evidence goes, and how it is measured.
    "resilience_approval_directory",
    "resilience_approval", "resilience_approval_mode", "resilience_backup_repo", "resilience_backup_type",
    "resilience_evidence_copies_directory", "resilience_evidence_copies_timeout",
    "resilience_evidence_allowed_signers", "resilience_evidence_directory", "resilience_monitoring",
    "resilience_probe_clients", "resilience_probe_database", "resilience_probe_interval_seconds",
    "resilience_secure_logging", "resilience_verify_directory", "resilience_verify_hashed_bytes",
    "resilience_verify_host", "resilience_verify_keep", "resilience_verify_level", "resilience_verify_repo",
    # How long clients may wait for an open transaction.
    "resilience_switchover_pause_seconds",
    # One more client that tests a change. It changes nothing.
    "resilience_client_gateways", "resilience_client_login", "resilience_client_timeout",
    # The tasks of fleets, which lie beside those of drills.
    "resilience_fleet",
    "resilience_fleet_directory", "resilience_fleet_parallel", "resilience_fleet_verify_timeout",
    "resilience_objectives_default", "resilience_verification_days",
    # Metrics about the configuration.
    "resilience_configuration", "resilience_configuration_checked_timestamp_seconds",
    "resilience_configuration_differs", "resilience_configure_report",
    # Who is called about an alert.
    "resilience_alert", "resilience_severities", "resilience_contacted", "resilience_exercise_seconds",
    # What people write into an incident. The drill incident writes one.
    "resilience_incident", "resilience_incident_action", "resilience_incident_action_due",
    "resilience_incident_action_owner", "resilience_incident_another", "resilience_incident_anyway",
    "resilience_incident_at", "resilience_incident_began", "resilience_incident_chat_team",
    "resilience_incident_chat_token", "resilience_incident_chat_url", "resilience_incident_commander",
    "resilience_incident_communications", "resilience_incident_directory", "resilience_incident_drill",
    "resilience_incident_impact", "resilience_incident_messages", "resilience_incident_next_update",
    "resilience_incident_note", "resilience_incident_progress", "resilience_incident_public_names",
    "resilience_incident_reached", "resilience_incident_result", "resilience_incident_state",
    "resilience_incident_summary", "resilience_incident_technical", "resilience_requester", "resilience_severity",
    "resilience_severity_reason", "resilience_incident_decided", "resilience_incident_reported",
    # The runbooks that observers recognise.
    "resilience_runbook_directory",
    # The plan that an approval in AWX covers. If it has changed, the operation ends.
    "resilience_plan",
    # Timeouts. After a timeout, the operation fails.
    "resilience_password_wait_seconds", "resilience_patroni_patience_seconds", "resilience_redundancy_timeout_seconds",
    "resilience_rejoin_patience_seconds", "resilience_verify_timeout",
    # Properties of a host, and its login. Subjects of an operation, such as new keys, are bound for that operation.
    "resilience_backup", "resilience_clients", "resilience_etcd_password", "resilience_health", "resilience_lookup",
    "resilience_lookup_password", "resilience_reader",
    "resilience_address", "resilience_cipher_generation", "resilience_cipher_passphrase",
    "resilience_cipher_passphrases_old", "resilience_login_password", "resilience_monitor_password",
    "resilience_monitor_user", "resilience_password_generation", "resilience_postgresql_version",
    "resilience_probe_password", "resilience_probe_user", "resilience_region",
    "resilience_replication_password", "resilience_replication_user",
    "resilience_s3_ca_file", "resilience_s3_owner_key", "resilience_s3_owner_secret", "resilience_tls_ca",
    "resilience_tls_cert", "resilience_tls_key",
})  # fmt: skip


@functools.cache
def named_in(path: Path) -> tuple[Path, ...]:
    """Return the playbooks, tasks and roles that a file names."""
    text, found = path.read_text(encoding="utf-8"), []
    for name in set(re.findall(r"fraiseql\.resilience\.(\w+)", text)):
        found += [one for part in ("tasks", "defaults", "vars") for one in (TOP / "roles" / name / part).rglob("*.yml")]
    for name in set(re.findall(r"[\w./-]+\.yml", text)):
        found += [one for folder in (path.parent, PLAYBOOKS) if (one := (folder / name).resolve()).is_file()]
    # The names of some included files contain the engine or the scenario.
    for folder in set(re.findall(r"(\w+)/?\w*\{\{", text)):
        found += [*(PLAYBOOKS / folder).glob("*.yml"), *(PLAYBOOKS / "tasks").glob(f"{folder}*/*.yml")]
    return tuple(one for one in found if one.is_relative_to(TOP))


@functools.cache
def variables_in(path: Path) -> frozenset[str]:
    code = re.sub(r"(?m)^\s*#.*$", "", path.read_text(encoding="utf-8"))
    return frozenset(re.findall(r"\bresilience_\w*[a-z0-9]\b", code))


def files_of(operation: Path) -> set[Path]:
    """Return the playbook, and all files that it includes."""
    found: set[Path] = set()
    ahead = [operation]
    while ahead:
        path = ahead.pop()
        if path not in found:
            found.add(path)
            ahead += named_in(path)
    return found


def read_by(operation: Path) -> set[str]:
    return {name for path in files_of(operation) for name in variables_in(path)}


def operations() -> list[tuple[str, Path]]:
    """Return each playbook that needs an approval, with its operation."""
    begun = [path for path in PLAYBOOKS.glob("*.yml") if BEGIN in path.read_text(encoding="utf-8")]
    return [*((path.stem, path) for path in begun), *(("drill", path) for path in (PLAYBOOKS / "drills").glob("*.yml"))]


def test_each_variable_of_an_approved_operation_is_bound_or_harmless() -> None:
    unknown = {
        name: operation
        for operation, path in operations()
        for name in read_by(path)
        if not is_bound(name, operation) and name not in HARMLESS
    }
    assert unknown == {}


def test_every_harmless_variable_is_used() -> None:
    assert HARMLESS - {name for _operation, path in operations() for name in read_by(path)} == set()


def test_rotations_bind_new_keys_and_authorities() -> None:
    assert is_bound("resilience_tls_ca", "rotate_certificates")
    assert is_bound("resilience_cipher_passphrase", "rotate_repository_key")


@pytest.mark.attack
@pytest.mark.parametrize("operation", ["configure", "rotate_passwords"])
def test_no_variable_of_a_role_can_change_after_the_approval(operation: str) -> None:
    """The playbook site runs under both approvals."""
    specs = [path for path in TOP.glob("roles/*/meta/argument_specs.yml") if path.parts[-3] != "lab"]
    mains = [yaml.safe_load(path.read_text(encoding="utf-8"))["argument_specs"]["main"] for path in specs]
    names = {name for main in mains for name in main.get("options", ())}
    assert {name for name in names if not is_bound(name, operation)} == {"resilience_cluster"}


@pytest.mark.attack
@pytest.mark.parametrize(
    ("name", "value"),
    [
        ("postgresql_hba_entries", [{"user": "app", "method": "ldap ldapbindpasswd=271828"}]),
        ("postgresql_hba_entries", ["host all all all ldap ldapbindpasswd=271828"]),
        ("postgresql_archive_also", "curl -u backup:271828 -T %p ftp://old"),
        ("postgresql_settings", {"app.pin": "271828", "app.user": "271828"}),
        ("postgresql_admin_pw", "x271828"),
        ("health_checks", {"shop": {"kind": "http", "address": "https://shop/ready/271828"}}),
        ("resilience_key_escrow", ["vault", "-token=271828", "{key_id}"]),
    ],
)
def test_an_approver_reads_no_secret_in_free_text(name: str, value: t.Any) -> None:
    told = bound({name: value}, "configure")
    assert "271828" not in str(told)
    assert told != bound({name: yaml.safe_load(yaml.safe_dump(value).replace("271828", "271829"))}, "configure")


def test_an_approver_reads_amounts_and_names() -> None:
    given = {"postgresql_settings": {"work_mem": "64MB", "jit": "off"}, "gateway_users": [{"name": "shop"}]}
    assert bound(given, "configure") == given


def test_all_operations_with_an_approval_are_found() -> None:
    assert {"failover", "restore", "rotate_certificates", "rotate_repository_key", "drill"} <= dict(operations()).keys()


def test_each_approved_operation_spends_its_approval() -> None:
    """Otherwise, the same approval would be valid for the next run, too."""
    seal = re.compile(r"state: sealed|configuration_trial|tasks/(?:(?:restore_)?judged|service_proven)[.]yml")
    alone = {operation: path.read_text(encoding="utf-8") for operation, path in operations() if operation != "drill"}
    unsealed = [operation for operation, text in alone.items() if not seal.search(text)]
    assert unsealed == []

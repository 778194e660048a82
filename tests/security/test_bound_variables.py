# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""An approval covers each variable with which one person could change the outcome afterwards."""

from __future__ import annotations

import re
import typing as t
from pathlib import Path

import pytest
import yaml

from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import bound
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import PLAYBOOKS, declared

#: Playbooks that need an approval import this file.
BEGIN = "plays/begin.yml"
is_bound = declared().is_bound


def operations() -> list[tuple[str, Path]]:
    """Return each playbook that needs an approval, with its operation."""
    begun = [path for path in PLAYBOOKS.glob("*.yml") if BEGIN in path.read_text(encoding="utf-8")]
    return [
        *((path.stem, path) for path in begun),
        *(("drill", path) for path in (PLAYBOOKS / "practice" / "drills").glob("*.yml")),
    ]


def test_each_playbook_that_asks_for_an_approval_declares_it() -> None:
    """Only then are its inputs bound."""
    assert [name for name, _path in operations() if "resilience_approval" not in declared().inputs(name)] == []


@pytest.mark.attack
@pytest.mark.parametrize("operation", ["failover", "restore", "respond", "drill"])
def test_an_approval_covers_what_decides_about_data(operation: str) -> None:
    deciding = [name for name in declared().options if re.match(r"resilience_(accept|lost|candidate|.*_group)", name)]
    deciding += [*declared().playbooks["restore"]["options"], "resilience_rejoin_keep", "resilience_fence_agent"]
    assert [name for name in deciding if not is_bound(name, operation)] == []


def test_a_run_can_go_on_with_its_approval() -> None:
    """These change between the request and the approved run."""
    later = ("resilience_approval", "resilience_confirm", "resilience_runbook_answers", "resilience_plan")
    assert [name for name in later if is_bound(name, "failover")] == []


def test_rotations_bind_new_keys_and_authorities() -> None:
    assert is_bound("resilience_tls_ca", "rotate_certificates")
    assert is_bound("resilience_cipher_passphrase", "rotate_repository_key")


@pytest.mark.attack
@pytest.mark.parametrize("operation", ["configure", "rotate_passwords"])
def test_no_variable_of_a_role_can_change_after_the_approval(operation: str) -> None:
    """The playbook site runs under both approvals."""
    names = declared().of_roles.keys() - declared().roles["lab"].keys()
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
    told = bound({name: value})
    assert "271828" not in str(told)
    assert told != bound({name: yaml.safe_load(yaml.safe_dump(value).replace("271828", "271829"))})


def test_an_approver_reads_amounts_and_names() -> None:
    given = {"postgresql_settings": {"work_mem": "64MB", "jit": "off"}, "gateway_users": [{"name": "shop"}]}
    assert bound(given) == given


def test_all_operations_with_an_approval_are_found() -> None:
    assert {"failover", "restore", "rotate_certificates", "rotate_repository_key", "drill"} <= dict(operations()).keys()


def test_each_approved_operation_spends_its_approval() -> None:
    """Otherwise, the same approval would be valid for the next run, too."""
    seal = re.compile(r"state: sealed|configuration_trial|/(?:judge|judge_restore|prove_service)[.]yml")
    alone = {operation: path.read_text(encoding="utf-8") for operation, path in operations() if operation != "drill"}
    unsealed = [operation for operation, text in alone.items() if not seal.search(text)]
    assert unsealed == []

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A role runs if anything differs from its record, and is skipped only if all of it is known to be well."""

from __future__ import annotations

import typing as t
from pathlib import Path

import pytest
from ansible.template import trust_as_template
from described import described, of_task, templar

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import (
    setup_facts,
    setup_rules,
    written_files,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.modules import setup_record
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import footprints, layout


@pytest.mark.parametrize(
    ("recorded", "now"),
    [({"a": "1"}, {"a": "2"}), ({"a": "1"}, {}), ({}, {"a": "1"}), ({"a": None}, {"a": None})],
    ids=["changed", "removed", "added", "never well"],
)
def test_each_kind_of_difference_makes_the_role_due(recorded: setup_rules.State, now: setup_rules.State) -> None:
    same = {"health": {"b": "1"}}
    assert setup_rules.differences({"gateway": recorded, **same}, {"gateway": now, **same}) == {"gateway": ["a"]}


def test_a_due_role_runs_on_all_its_hosts_with_its_followers() -> None:
    roles = {"a1": ["postgresql", "health"], "a2": ["postgresql", "health"], "obs": ["gateway", "health"]}
    assert setup_rules.hosts_by_role(roles, {"a2": ["postgresql"]}) == {"gateway": ["obs"], "postgresql": ["a1", "a2"]}


def test_each_run_names_what_no_role_repairs() -> None:
    drop_in = "/etc/systemd/system/resilience-backup@2-full.timer.d/later.conf"
    recorded = {
        "backup": {"resilience-backup@2-full.timer": f"enabled no loaded {drop_in} loaded ", "/etc/file": None},
        "gateway": {"haproxy.service": "enabled no loaded /etc/systemd/system/haproxy.service.d/resilience.conf"},
        "pgbackrest": {"backups": '["WAL has no gap"]'},
    }
    gap, overridden = setup_rules.left_over(recorded)
    assert "WAL has no gap" in gap and drop_in in overridden


class Host:
    """Two roles with one file each, in a folder that also has the files that no role claims."""

    def __init__(self, folder: Path) -> None:
        self.roles = {
            role: {"inputs": "1", "paths": [f"{folder}/{role}/*"], "packages": ["dpkg"], "units": []}
            for role in ("gateway", "health")
        }
        for role in self.roles:
            (folder / role).mkdir()
            (folder / role / "file").write_text("written")

    def ask(self, state: str, check_mode: bool = False) -> list[str]:
        cluster = {"addresses": ["localhost"], "repos": []}
        asked = {"state": state, "roles": self.roles, "only": list(self.roles), "cluster": cluster}
        return list(setup_record.act(asked, check_mode).get("due", ()))


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    monkeypatch.setattr(setup_facts, "RECORD", tmp_path / "record")
    monkeypatch.setattr(setup_facts, "SHARED", (f"{tmp_path}/*.conf",))
    monkeypatch.setattr(written_files, "RECORD", tmp_path / "written")
    host = Host(tmp_path)
    assert host.ask("compared") == ["gateway", "health"]
    host.ask("recorded")
    assert host.ask("compared") == []
    return host


@pytest.mark.parametrize(
    "by_hand",
    [
        "echo x >>file",
        "chmod 600 file",
        "rm file",
        "touch other",
        "chmod 777 .",
        "mv file .f; ln -s .f file",
        "rm file; mkfifo file",
    ],
)
def test_a_change_by_hand_makes_only_its_role_due(host: Host, tmp_path: Path, by_hand: str) -> None:
    run(["sh", "-c", f"cd {tmp_path}/gateway && {by_hand}"], timeout=10)
    assert host.ask("compared") == ["gateway"]


def test_a_file_that_no_role_claims_makes_all_roles_due(host: Host, tmp_path: Path) -> None:
    (tmp_path / "new.conf").touch()
    assert host.ask("compared") == ["gateway", "health"]


def test_a_deleted_file_that_no_role_writes_again_differs_only_once(host: Host, tmp_path: Path) -> None:
    written_files.RECORD.write_text(f'{{"{tmp_path}/gone": []}}')
    assert host.ask("compared") == ["gateway", "health"]
    host.ask("recorded")
    assert host.ask("compared") == []


@pytest.mark.parametrize(("field", "value"), [("units", ["absent.service"]), ("packages", ["absent"]), ("inputs", "")])
def test_what_was_not_well_at_the_record_stays_due(host: Host, field: str, value: t.Any) -> None:
    host.roles["health"][field] = value
    host.ask("recorded")
    assert host.ask("compared") == ["health"]


@pytest.mark.parametrize("check_mode", [False, True])
def test_a_role_that_failed_after_its_repair_runs_again(host: Host, tmp_path: Path, check_mode: bool) -> None:
    (tmp_path / "health/file").write_text("by hand")
    host.ask("compared", check_mode)
    (tmp_path / "health/file").write_text("written")
    assert host.ask("compared") == ([] if check_mode else ["health"])


def changed_roles(name: str, **given: t.Any) -> set[str]:
    """The roles of one host whose inputs change with these variables."""

    def inputs(**values: t.Any) -> dict[str, str]:
        variables = layout.Variables(of_task(**values), templar())
        return {role: one["inputs"] for role, one in footprints.of_host(described(**values), name, variables).items()}

    before = inputs()
    return {role for role, digest in inputs(**given).items() if digest != before[role]}


@pytest.mark.parametrize(
    ("name", "given", "roles"),
    [
        ("a1", {"verification_nice": 5}, {"verification"}),
        ("a1", {"hosts": {"obs": {"gateway_users": [{"name": "shop"}]}}}, {"postgresql"}),
        ("obs", {"gateway_check_timeout_ms": 400}, {"gateway"}),
        ("obs", {"resilience_probe_password": "new"}, {"gateway", "observer", "health"}),
        ("obs", {"resilience_cipher_passphrase": "which it must not be able to guess"}, set()),
        ("obs", {"health_token": trust_as_template("{{ unreadable }}")}, {"health"}),
    ],
)
def test_a_variable_changes_the_inputs_of_the_roles_that_read_it(name: str, given: t.Any, roles: set[str]) -> None:
    assert changed_roles(name, **given) == roles


def test_a_new_certificate_in_the_same_file_changes_the_inputs(tmp_path: Path) -> None:
    given = {"resilience_tls_cert": str(tmp_path / "host.crt")}
    found = []
    for content in ("old", "new"):
        (tmp_path / "host.crt").write_text(content)
        found.append(footprints.of_host(described(), "a1", layout.Variables(of_task(**given), templar())))
    assert found[0]["postgresql"]["inputs"] not in ("", found[1]["postgresql"]["inputs"])

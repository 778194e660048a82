# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What an adoption reads and keeps on a host without a server. tests/acceptance/test_adoption.py has real clusters."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import originals
from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.steps import Adoption
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.restore import forget_overrides
from ansible_collections.fraiseql.resilience.plugins.modules import adoption, adoption_info

REPOSITORY = {
    "stanza": "orders", "path": "/srv/backups", "user": "postgres", "passphrase": "x", "encrypted": True,
    "retention_days": 30,
}  # fmt: skip


def inactive(argv: t.Sequence[str], **_options: t.Any) -> Completed:
    return Completed(tuple(argv), 3, "", "", 0.0)


@pytest.fixture
def host(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Host:
    (tmp_path / "etc/pgbackrest").mkdir(parents=True)
    (tmp_path / "etc/pgbackrest.conf").write_text("[unread]\npg1-path=/x\n")
    monkeypatch.setattr(originals, "PGBACKREST_FILES", (f"{tmp_path}/etc/pgbackrest.conf", f"{tmp_path}/etc/new"))
    return Host(str(tmp_path))


def act(host: Host, state: str, *, check_mode: bool = False) -> bool:
    given = {"state": state, "cluster": "orders", "member": None, "places": ["/etc/pgbackrest.conf"]}
    return adoption.act({**given, "members": [], "slots": []}, Adoption(host, inactive, check_mode))


def described(host: Host) -> dict[str, t.Any]:
    return adoption_info.describe({"member": None, "repository": REPOSITORY}, host, inactive)


def test_the_file_that_pgbackrest_prefers_decides(host: Host) -> None:
    host.at("/etc/pgbackrest/pgbackrest.conf").write_text("[theirs]\npg1-path=/x\n")
    facts = described(host)
    assert facts["superseded"] == ["/etc/pgbackrest/pgbackrest.conf"]
    assert facts["obstacles"][0].startswith("pgBackRest has the stanza theirs")


def test_check_mode_keeps_and_claims_nothing(host: Host) -> None:
    assert act(host, "begun", check_mode=True)
    assert described(host)["standing"] == "foreign" and originals.read(host) is None


def test_a_second_run_keeps_the_first_originals_and_the_undo_restores_them(host: Host) -> None:
    file, new = host.at("/etc/pgbackrest.conf"), host.at("/etc/new")
    before = file.read_text()
    assert act(host, "begun") and described(host)["standing"] == "begun"
    file.write_text("ours")
    new.write_text("ours")
    assert not act(host, "begun")
    assert act(host, "complete") and described(host)["standing"] == "ours"
    assert host.at(originals.RECORD).stat().st_mode & 0o077 == 0

    assert act(host, "restored") and act(host, "forgotten")
    assert (file.read_text(), new.exists(), described(host)["standing"]) == (before, False, "foreign")
    assert not act(host, "restored")


def test_a_backup_from_before_the_adoption_brings_no_override_back(tmp_path: Path) -> None:
    settings, record = tmp_path / "postgresql.auto.conf", tmp_path / "adopted.json"
    text = "synchronous_standby_names = 'old'\nwork_mem = '9MB'\n"
    settings.write_text(text)
    forget_overrides(tmp_path, record)
    assert settings.read_text() == text
    record.write_text(json.dumps({"managed": ["synchronous_standby_names"]}))
    forget_overrides(tmp_path, record)
    assert settings.read_text() == "work_mem = '9MB'\n"


def test_the_originals_stay_while_a_file_differs_from_them(host: Host) -> None:
    assert act(host, "begun") and act(host, "restored")
    host.at("/etc/new").write_text("written again")
    with pytest.raises(RefusedError, match="/etc/new"):
        act(host, "forgotten")
    assert originals.read(host) is not None

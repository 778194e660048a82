# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the head of a backup's manifest and the hosts in its log, and check the copies of the catalogue."""

from __future__ import annotations

import hashlib
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import backups_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

MANIFEST = b"""[backup]
backup-label="B"
db-system-id=7712450958749970012
option-checksum-page=true

[cipher]
cipher-pass="of the files"

[target:file]
pg_data/backup-label="X"
pg_data/\xff={}
"""
LOG = """P01 DETAIL: backup file pg-a2.example:/data/base/1 (8KB, 1%) checksum 1
P02 DETAIL: backup file pg-a2.example:/data/base/2 (8KB, 1%) checksum 1
P01 DETAIL: backup file pg-a1.example:/data/global/pg_control (8KB, 1%) checksum 1
"""
MEMBERS = [{"name": "pg-a1", "address": "pg-a1.example"}, {"name": "pg-a2", "address": "pg-a2.example"}]


def test_a_manifest_is_read_without_its_key() -> None:
    manifest = backups_facts.parse_manifest(MANIFEST, "20261126-021500F")
    assert manifest.sha256 == hashlib.sha256(MANIFEST).hexdigest()
    assert manifest.text("backup-label") == "B" and manifest.text("db-system-id") == "7712450958749970012"
    assert manifest.values["option-checksum-page"] is True
    assert "of the files" not in str(manifest)


def test_an_invalid_manifest_is_unknown() -> None:
    with pytest.raises(UnknownError):
        backups_facts.parse_manifest(b"", "20261126-021500F")


def test_the_member_that_provided_most_files_is_named() -> None:
    assert backups_facts.read_from(LOG, MEMBERS) == "pg-a2"
    assert backups_facts.read_from(LOG, []) == "pg-a2.example"
    assert backups_facts.read_from("P01 DETAIL: backup file /data/base/1 (8KB)", MEMBERS) is None


def test_each_repository_has_its_own_key(tmp_path: Path) -> None:
    file = tmp_path / "pgbackrest.conf"
    file.write_text("[global]\nrepo1-cipher-pass=one with = and spaces\nrepo2-cipher-pass=two\n")
    assert backups_facts.passphrase(file.read_text(), 1) == "one with = and spaces"
    assert backups_facts.named_key(file, 1) not in (None, backups_facts.named_key(file, 2))
    assert backups_facts.named_key(file, 3) is None
    assert backups_facts.named_key(tmp_path / "none", 1) is None


def test_a_copy_with_other_content_is_refused(tmp_path: Path) -> None:
    def run(argv: t.Sequence[str], **_more: t.Any) -> Completed:
        return Completed(tuple(argv), 0, "another", "", 0.1)

    (tmp_path / "backup").mkdir()
    (tmp_path / "conf").write_text(f"[global]\nrepo2-path={tmp_path}\n")
    with pytest.raises(UnknownError, match="stored a damaged copy of the catalogue"):
        backups_facts.put_copy(Client(run, "lab", user=None, options=(f"--config={tmp_path}/conf",)), 2, "content")
    assert (tmp_path / "resilience/lab/catalogue.jsonl").read_text() == "content"

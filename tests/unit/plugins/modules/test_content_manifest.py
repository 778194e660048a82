# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module content_manifest with a real standby and real repositories."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_store
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.modules import content_manifest

if t.TYPE_CHECKING:
    from conftest import Protected


def act(protected: Protected, monkeypatch: pytest.MonkeyPatch, *, check_mode: bool = False, **given: t.Any) -> t.Any:
    monkeypatch.setenv("PGBACKREST_CONFIG", str(protected.configuration))
    params = {name: option.get("default") for name, option in content_manifest.argument_spec().items()}
    params |= {"descriptor": str(protected.folder / "member.json"), "repos": [1, 2], **given}
    return content_manifest.act(params, check_mode=check_mode, run=command.run)


def client_of(protected: Protected) -> Client:
    return Client(command.run, "orders", options=(f"--config={protected.configuration}",))


def test_the_manifest_is_in_every_repository_and_contains_no_rows(
    protected: Protected, monkeypatch: pytest.MonkeyPatch
) -> None:
    lsn = protected.primary.sql("INSERT INTO resilience.marker VALUES (gen_random_uuid()); SELECT pg_current_wal_lsn()")
    answer = act(protected, monkeypatch, after_lsn=lsn.splitlines()[-1])
    client = client_of(protected)
    for repo in (1, 2):
        assert content_store.listed(client, repo)[-1].text == answer["name"]
        manifest = content_store.get(client, repo, answer["name"])
        assert (manifest["lsn"], manifest["timeline"]) == (answer["lsn"], answer["timeline"]) == (answer["lsn"], 1)
    shown = json.dumps(answer)
    assert 'hash"' not in shown and "listen_addresses" not in shown
    assert answer["manifest"]["unseen"] == {}
    assert set(answer["manifest"]["configuration"]) >= {"postgresql.conf", "conf.d/resilience.conf", "pg_hba.conf"}
    assert "host.key" not in manifest["configuration"], "no secret belongs into a manifest"


def test_the_manifest_is_encrypted_in_the_repository(protected: Protected, monkeypatch: pytest.MonkeyPatch) -> None:
    path = next(protected.folder.glob("repo1/archive/orders/*/content-*"))
    assert path.read_bytes().startswith(b"Salted__")
    assert b"resilience" not in path.read_bytes()


def test_only_the_named_repository_gets_the_manifest(protected: Protected, monkeypatch: pytest.MonkeyPatch) -> None:
    name = act(protected, monkeypatch, repos=[2])["name"]
    assert [path.parts[-5] for path in protected.folder.glob(f"repo*/archive/orders/*/content-{name}")] == ["repo2"]


def test_a_manifest_with_the_name_of_another_one_is_refused(protected: Protected, tmp_path: Path) -> None:
    [own] = protected.folder.glob(f"repo1/archive/orders/*/content-{protected.manifest}")
    name = "20200101T000000Z-00000001-0-1.json"
    other = own.with_name(f"content-{name}")
    other.write_bytes(own.read_bytes())
    try:
        protected.give(other)
        with pytest.raises(UnknownError, match="its file contains another table list"):
            content_store.get(client_of(protected), 1, name)
    finally:
        other.unlink()


def test_check_mode_reads_nothing(protected: Protected, monkeypatch: pytest.MonkeyPatch) -> None:
    names = content_store.listed(client_of(protected), 1)
    assert act(protected, monkeypatch, check_mode=True) == {"changed": True}
    assert content_store.listed(client_of(protected), 1) == names


def test_a_host_that_is_no_member_is_refused(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="this host is not a member of a cluster"):
        content_manifest.member_of(str(tmp_path / "member.json"))


@pytest.mark.parametrize("name", ["", "backup.info", "20261126T021500Z-00000001-0-5145B48.json.tmp", "x-1-0-0.json"])
def test_other_files_are_ignored(name: str) -> None:
    assert content_store.Name.parse(name) is None


def test_the_file_name_contains_time_timeline_and_lsn() -> None:
    name = content_store.Name.parse("20261126T021500Z-0000000A-16-B374D848.json")
    assert name is not None
    assert (name.timeline, name.lsn, f"{name.taken:%H:%M}") == (10, 0x16B374D848, "02:15")


def test_pgbackrest_accepts_manifests_beside_its_backups(protected: Protected) -> None:
    protected.pgbackrest("check")
    assert "status: ok" in protected.pgbackrest("info")
    said = protected.pgbackrest("--repo=1", "--output=text", "--verbose", "verify")
    assert "status: ok" in said and "content-" not in said

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a real cluster whose pg_wal is a link. The backup is from a member without such a link."""

from __future__ import annotations

import shutil
import typing as t
from pathlib import Path

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import restore
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> t.Iterator[real.Cluster]:
    with real.real_cluster() as cluster:
        monkeypatch.setattr(restore, "STATE", cluster.folder / "restore.json")
        cluster.sql("CREATE TABLE rows AS SELECT 1 AS n")
        cluster.backup(1, "full")
        cluster.sql("INSERT INTO rows VALUES (2)")
        cluster.kill()
        (cluster.folder / "data/pg_wal").rename(cluster.folder / "wal")
        (cluster.folder / "wal/lost+found").mkdir(mode=0o700)
        cluster.as_owner("ln", "--symbolic", "../wal", f"{cluster.folder}/data/pg_wal")
        yield cluster


def restored(cluster: real.Cluster, *, keep: bool, killed_in: str = "") -> dict[str, t.Any]:
    def run(argv: t.Sequence[str], **more: t.Any) -> command.Completed:
        if killed_in in argv:
            raise InterruptedError
        return command.run(argv, **more)

    place = restore.Place(cluster.folder / "data", str(cluster.bin), "none.service", real.become_user())
    client = Client(run, real.STANZA, user=real.become_user(), options=(f"--config={cluster.conf}",))
    return restore.restore(place, restore.Request("immediate", repo=1, keep=keep), client, 120, run)


def test_the_link_stays_and_the_kept_data_have_their_wal_although_runs_are_killed(cluster: real.Cluster) -> None:
    for step in ("cp", "sync", "find", "restore"):
        with pytest.raises(InterruptedError):
            restored(cluster, keep=True, killed_in=step)
    kept = Path(restored(cluster, keep=True)["kept"])
    assert (cluster.folder / "data/pg_wal").resolve() == cluster.folder / "wal"
    assert not (kept / "pg_wal").is_symlink()
    # This host has no restore_wal.py, so pgBackRest alone reads the archive.
    auto = cluster.folder / "data/postgresql.auto.conf"
    cluster.write(auto, auto.read_text().replace(restore.RESTORE_WAL, "false"))
    cluster.start()
    assert cluster.sql("SELECT count(*) FROM rows") == "1"
    cluster.kill()
    shutil.rmtree(cluster.folder / "data")
    kept.rename(cluster.folder / "data")
    cluster.start()
    assert cluster.sql("SELECT count(*) FROM rows") == "2"


def test_a_restore_in_place_keeps_the_link_unless_its_disk_is_lost(cluster: real.Cluster) -> None:
    link, wal = cluster.folder / "data/pg_wal", cluster.folder / "wal"
    restored(cluster, keep=False)
    assert link.resolve() == wal
    assert list(wal.glob("0*")) == []
    shutil.rmtree(wal)
    assert restored(cluster, keep=False)["wal_directory"] is None
    assert link.is_dir() and not link.is_symlink()


def test_other_files_are_refused_and_wal_is_kept_without_pg_control(cluster: real.Cluster) -> None:
    wal = cluster.folder / "wal"
    for name in ("lost+found/#12", "archive_status/notes", "space/16384"):
        (wal / name).parent.mkdir(exist_ok=True)
        (wal / name).touch()
        with pytest.raises(RefusedError, match="not WAL"):
            restored(cluster, keep=False)
        (wal / name).unlink()
    (wal / "space").rmdir()
    assert restore.read_state() == {}

    (cluster.folder / "data/global/pg_control").unlink()
    before = {path.name: path.read_bytes() for path in wal.glob("0*")}
    with pytest.raises(InterruptedError):
        restored(cluster, keep=True, killed_in="cp")
    # As if the run was killed before it renamed the directory.
    Path(restore.read_state()["kept"]).rename(cluster.folder / "data")
    kept = Path(restored(cluster, keep=True)["kept"])
    assert before and all((kept / "pg_wal" / name).read_bytes() == content for name, content in before.items())

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real cluster with one tablespace that its backup has, and one that only the WAL has."""

from __future__ import annotations

import itertools
import shutil
import typing as t
from pathlib import Path
from types import SimpleNamespace

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import restore, tablespaces
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]
#: The size counts pages of an abandoned history, whose rows would appear once their transaction IDs are used again.
CONTENT = "SELECT count(*), pg_relation_size('{0}') / 8192 FROM {0}"
WANTED, ABANDONED = ["1000|5"] * 2, ["5000|23"] * 2


def created(cluster: real.Cluster, name: str) -> None:
    cluster.as_owner("mkdir", str(cluster.folder / name))
    cluster.sql(f"CREATE TABLESPACE {name} LOCATION '{cluster.folder}/{name}'")
    cluster.sql(f"CREATE TABLE {name} (n int) WITH (autovacuum_enabled = off) TABLESPACE {name}")
    cluster.sql(f"INSERT INTO {name} SELECT generate_series(1, 1000)")


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> t.Iterator[real.Cluster]:
    with real.real_cluster() as cluster:
        monkeypatch.setattr(restore, "STATE", cluster.folder / "restore.json")
        created(cluster, "older")
        cluster.backup(1, "full")
        created(cluster, "newer")
        cluster.sql("SELECT pg_create_restore_point('wanted')")
        for name in ("older", "newer"):
            cluster.sql(f"INSERT INTO {name} SELECT generate_series(1, 4000)")
        cluster.sql("CHECKPOINT")
        cluster.archive()
        cluster.kill()
        yield cluster


def place_of(cluster: real.Cluster) -> restore.Place:
    return restore.Place(cluster.folder / "data", str(cluster.bin), "none.service", real.become_user())


def restored(cluster: real.Cluster, **given: t.Any) -> dict[str, t.Any]:
    client = Client(command.run, real.STANZA, user=real.become_user(), options=(f"--config={cluster.conf}",))
    request = restore.Request("name", "wanted", timeline=1, repo=1, **given)
    return restore.restore(place_of(cluster), request, client, 60, command.run)


def content(cluster: real.Cluster) -> list[str]:
    auto = cluster.folder / "data/postgresql.auto.conf"
    own = f"restore_command = 'pgbackrest --config={cluster.conf} --stanza={real.STANZA} archive-get %f \"%p\"'\n"
    cluster.write(auto, auto.read_text() + own)
    cluster.start()
    poll(lambda: cluster.sql("SELECT pg_is_in_recovery()") == "f" or None, timeout=120, interval=0.1, what="promotion")
    found = [cluster.sql(CONTENT.format(name)) for name in ("older", "newer")]
    cluster.kill()
    return found


def assert_both_states_start(cluster: real.Cluster, kept: str) -> None:
    assert content(cluster) == WANTED
    shutil.rmtree(cluster.folder / "data")
    Path(kept).rename(cluster.folder / "data")
    assert content(cluster) == ABANDONED


def test_overwritten_tablespaces_keep_no_page_from_after_the_target(cluster: real.Cluster) -> None:
    assert restored(cluster, keep=False)["kept"] is None
    assert content(cluster) == WANTED


@pytest.mark.parametrize("runs", [1, 2])
def test_the_kept_data_still_start_with_their_tablespaces(cluster: real.Cluster, runs: int) -> None:
    [kept] = {restored(cluster)["kept"] for _run in range(runs)}
    assert_both_states_start(cluster, kept)


@pytest.mark.parametrize("syncs", [1, 3, 4])
def test_a_restore_that_is_killed_while_it_keeps_tablespaces_loses_no_file(
    cluster: real.Cluster, monkeypatch: pytest.MonkeyPatch, syncs: int
) -> None:
    """Each rename is followed by a sync."""
    counted = itertools.count(1)

    def sync(_path: Path) -> None:
        if next(counted) == syncs:
            raise KeyboardInterrupt

    with monkeypatch.context() as patched, pytest.raises(KeyboardInterrupt):
        patched.setattr(tablespaces, "owned_files", SimpleNamespace(**{**vars(owned_files), "sync": sync}))
        restored(cluster)
    assert_both_states_start(cluster, restored(cluster)["kept"])


def test_a_commit_removes_only_the_kept_files(cluster: real.Cluster) -> None:
    restored(cluster)
    assert content(cluster) == WANTED
    restore.commit(place_of(cluster), check_mode=False)
    assert list(cluster.folder.glob("**/*kept-*")) == []
    assert content(cluster) == WANTED


def test_a_new_data_directory_does_not_inherit_files_of_a_tablespace(cluster: real.Cluster) -> None:
    shutil.rmtree(cluster.folder / "data")
    shutil.rmtree(cluster.folder / "older")
    restored(cluster, tablespaces=[f"{cluster.folder}/newer"])
    assert content(cluster) == WANTED
    assert list(cluster.folder.glob("newer/kept-*/PG_*"))


def test_a_directory_that_cannot_be_created_is_refused_before_any_change(cluster: real.Cluster) -> None:
    with pytest.raises(RefusedError, match="cannot use /srv/no/space") as caught:
        restored(cluster, tablespaces=["/srv/no/space"])
    assert caught.value.as_result()["next_shell"].endswith(" /srv/no/space")
    assert content(cluster) == ABANDONED

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a real member and its real repositories know after a promotion, compared with the primary before it."""

from __future__ import annotations

import json
import os
import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import history_facts, restore, standby_backup
from ansible_collections.fraiseql.resilience.plugins.modules import history_info
from tests.unit.real_cluster import REASON, STANZA, Cluster, become_user, real_cluster

pytestmark = [pytest.mark.slow, pytest.mark.acceptance, pytest.mark.skipif(REASON is not None, reason=REASON or "")]


@pytest.fixture
def cluster(monkeypatch: pytest.MonkeyPatch) -> t.Iterator[Cluster]:
    with real_cluster() as made:
        monkeypatch.setenv("PGBACKREST_CONFIG", str(made.conf))
        yield made


@pytest.mark.reported("ha-16")
def test_a_newer_history_is_found_and_its_backup_is_not_chosen(
    cluster: Cluster, monkeypatch: pytest.MonkeyPatch
) -> None:
    member = {
        "name": "pg-a1", "stanza": STANZA, "bin_dir": str(cluster.bin), "data_dir": f"{cluster.folder}/data",
        "socket_dir": str(cluster.folder), "port": cluster.port, "os_user": become_user(),
    }  # fmt: skip
    cluster.write(cluster.folder / "member.json", json.dumps(member))
    given = {"descriptor": f"{cluster.folder}/member.json", "repository_descriptor": "/nowhere", "primary": None}
    older = cluster.backup(2, "full")
    replaced = history_facts.own(member, run)._replace(name="pg-a2")
    compared = {**given, "primary": {**history_info.act(given)["primary"], "name": "pg-a2"}}

    cluster.control("data", "stop")
    cluster.write(cluster.folder / "data/standby.signal", "")
    cluster.start()
    cluster.control("data", "promote")
    cluster.sql("SELECT pg_logical_emit_message(true, 'resilience', '')")
    assert [one["commits"] for one in history_info.act(compared)["witnesses"]] == [0]
    cluster.sql("CREATE TABLE acknowledged AS SELECT generate_series(1, 500)")
    cluster.control("data", "stop", "--mode=immediate")
    [witness] = history_info.act(compared)["witnesses"]
    assert [witness[key] for key in ("name", "kind", "timeline", "commits")] == ["pg-a1", "member", 2, 1]

    cluster.start()
    cluster.backup(1, "full")
    request = standby_backup.chosen(member, restore.Request("standby"), replaced, run=run)
    assert (request.repo, request.set) == (2, older)

    # pgBackRest waits forever for a pipe.
    for name in ("backup.info", "backup.info.copy"):
        (cluster.folder / "repo2/backup" / STANZA / name).unlink()
        os.mkfifo(cluster.folder / "repo2/backup" / STANZA / name, 0o644)
    monkeypatch.setattr(history_facts, "REPOSITORY_SECONDS", 2.0)
    assert [one["timeline"] for one in history_info.act(given)["witnesses"]] == [2, None]
    with pytest.raises(RefusedError, match="only backups of abandoned timelines; repository 2 cannot be read"):
        standby_backup.chosen(member, restore.Request("standby"), replaced, run=run)

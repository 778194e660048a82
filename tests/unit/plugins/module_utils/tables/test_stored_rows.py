# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rows pass a real repository in parts. A missing part fails the reading, and the timer removes only its own run."""

from __future__ import annotations

import dataclasses
import typing as t

import pytest
import real_cluster as real

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import stored_rows
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.stored_rows import StoredRows

pytestmark = [pytest.mark.slow, pytest.mark.skipif(real.REASON is not None, reason=real.REASON or "")]
TABLE = Table("shop", "public", "orders")
ROWS = 10000


@pytest.fixture(scope="module")
def cluster() -> t.Iterator[real.Cluster]:
    with real.real_cluster() as made, pytest.MonkeyPatch.context() as patch:
        patch.setattr(stored_rows, "PART", "8K")
        yield made


def stored(cluster: real.Cluster, passphrase: str) -> StoredRows:
    rows = StoredRows(Client(command.run, real.STANZA, options=(f"--config={cluster.conf}",)), 1, passphrase)
    rows.store(TABLE, ["seq", str(ROWS)], cluster.folder, 600)
    return rows


def read(rows: StoredRows) -> command.Completed:
    argv = ["bash", "-o", "pipefail", "-c", rows.reading(TABLE)]
    return command.run(argv, timeout=600, user=rows.client.user, env=rows.env, check=False)


@pytest.mark.parametrize("missing", [0, 1, -1])
def test_a_missing_part_fails_the_reading(cluster: real.Cluster, missing: int) -> None:
    rows = stored(cluster, "of this run")
    whole, parts = read(rows), rows.of_other_runs()
    assert (whole.rc, len(whole.stdout.split())) == (0, ROWS) and len(parts) > 2
    rows.remove_files([parts[missing]])
    assert read(rows).rc != 0
    assert rows.remove()


def test_the_timer_removes_only_the_rows_of_its_run(cluster: real.Cluster) -> None:
    def at_once(argv: t.Sequence[str], **_more: t.Any) -> command.Completed:
        return command.run(argv[argv.index("--") + 1 :], timeout=600, user="postgres")

    killed, other = stored(cluster, "killed"), stored(cluster, "other")
    dataclasses.replace(killed, client=dataclasses.replace(killed.client, run=at_once)).remove_later()
    assert not killed.remove()
    assert other.remove()

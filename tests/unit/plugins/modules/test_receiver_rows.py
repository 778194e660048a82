# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read rows that only pg_receivewal has, with a real backup, after all members have lost their data."""

from __future__ import annotations

import json
import shutil
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import receiver_rows
from tests.unit.conftest import STANZA


def kept(protected: t.Any, folder: Path, fork_lsn: str | None) -> Path:
    """The primary's current segment, as the receiver of a lost region keeps it."""
    place = folder / "received/diverged/20261218T180000Z"
    place.mkdir(parents=True)
    # The primary may begin a new segment at any time. This one certainly has a record.
    name = protected.primary.sql("SELECT pg_walfile_name(pg_logical_emit_message(true, 'resilience', ''))")
    shutil.copy(protected.primary.data / "pg_wal" / name, place / f"{name}.partial")
    (place / "diverged.json").write_text(json.dumps({"fork_lsn": fork_lsn}))
    protected.give(folder / "received")
    return place


def test_only_rows_after_the_fork_are_read(protected: t.Any, fork: t.Any) -> None:
    sql = protected.primary.sql
    sql("CREATE TABLE IF NOT EXISTS lost (text text); INSERT INTO lost VALUES ('before the fork')")
    fork_lsn = sql("SELECT pg_current_wal_insert_lsn()")
    sql("INSERT INTO lost VALUES ('only the receiver has this')")
    sql("BEGIN; INSERT INTO lost VALUES ('never committed'); ROLLBACK")
    folder = kept(protected, fork.folder, fork_lsn)
    assert receiver_rows.unreported(fork.folder / "received") == [folder]
    repository = {"stanza": STANZA, "bin_dir": str(protected.bin)}
    assert receiver_rows.read(folder, repository, fork.place, repo=1, timeout=300, run=run) == 1
    [row] = [json.loads(line) for line in (folder / "rows.jsonl").read_text().splitlines()]
    assert (row["table"], row["row"]) == ("lost", {"text": "only the receiver has this"})
    (folder / receiver_rows.REPORTED).touch()
    assert receiver_rows.unreported(fork.folder / "received") == []


@pytest.mark.parametrize(("change", "rows"), [("SELECT 1", 0), ("DELETE FROM deleted", None)])
def test_a_deletion_is_a_change_but_a_health_check_is_not(
    protected: t.Any, fork: t.Any, change: str, rows: int | None
) -> None:
    sql = protected.primary.sql
    sql("CREATE TABLE IF NOT EXISTS deleted (n int); INSERT INTO deleted VALUES (1)")
    fork_lsn = sql("SELECT pg_current_wal_insert_lsn()")
    sql(change)
    folder, repository = kept(protected, fork.folder, fork_lsn), {"stanza": STANZA, "bin_dir": str(protected.bin)}
    assert receiver_rows.read(folder, repository, fork.place, repo=1, timeout=300, run=run) == rows


@pytest.mark.parametrize(
    ("fork_lsn", "said"),
    [
        ("0/1000000", "no backup ended before the timeline fork at 0/1000000"),
        (None, "it is unknown where this WAL differs from the primary's"),
    ],
)
def test_rows_that_cannot_be_read_are_never_called_worthless(
    protected: t.Any, fork: t.Any, fork_lsn: str | None, said: str
) -> None:
    protected.primary.sql("INSERT INTO passing VALUES (2)")
    folder = kept(protected, fork.folder, fork_lsn)
    repository = {"stanza": STANZA, "bin_dir": str(protected.bin)}
    with pytest.raises(UnknownError, match=said) as error:
        receiver_rows.read(folder, repository, fork.place, repo=1, timeout=300, run=run)
    assert str(error.value.next_step).startswith(f"look for committed rows in {folder}")

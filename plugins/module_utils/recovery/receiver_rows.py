# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the rows in WAL that only pg_receivewal has, by a temporary restore that replays this WAL.

Usually a member's rows are read from its own data. If these data are lost with their host, only pg_receivewal's WAL
proves what was acknowledged. The replay needs a backup from before the fork.
"""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch, scratch_server
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    controldata_facts,
    diverged,
    received_wal,
    receiver_fork,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Backup

ROWS = "rows.jsonl"
#: The playbook rejoin creates this file in a folder.
REPORTED = "reported"
#: Timeout in seconds for a command that reads or writes one small file.
FILE_SECONDS = 60.0


def unreported(directory: Path) -> list[Path]:
    """pg_receivewal's folders of kept WAL about which no run has signed a verdict."""
    folders = sorted((directory / receiver_fork.FOLDER).glob("*"))
    return [path for path in folders if path.suffix != receiver_fork.UNFINISHED and not (path / REPORTED).exists()]


def about(folder: Path, user: str, run: Runner) -> dict[str, t.Any]:
    """The ``fork_lsn`` of the WAL in ``folder``, and the ``timeline`` that it continued. None if they are unknown."""
    told = json.loads(run(["cat", str(folder / receiver_fork.ABOUT)], timeout=FILE_SECONDS, user=user).stdout)
    return {name: told.get(name) for name in ("fork_lsn", "timeline")}


def read(
    folder: Path, repository: t.Mapping[str, t.Any], place: scratch.Place, *, repo: int, timeout: float, run: Runner
) -> int | None:
    """Write ``rows.jsonl`` beside the WAL in ``folder``. Returns the number of rows; None if changes left no row.

    The folder belongs to pg_receivewal's user, so this function reads and writes its files as that user.

    :raises UnknownError: there is no backup from before the fork, or the WAL has no complete record.
    """
    deadline = Deadline(timeout)
    fork_lsn = about(folder, place.user, run)["fork_lsn"]
    with (
        scratch.alone(place, timeout=timeout),
        scratch.made(place, repository["stanza"], repo, run=run) as one,
    ):
        wal = one.folder / "received"
        wal.mkdir(mode=0o700)
        own = received_wal.written(_link([folder, folder.parent.parent], wal))
        newest = [segment for segment in own if segment.timeline == own[-1].timeline]
        last = received_wal.wal_of(newest, place.bin_dir, run=run).last_record().begin if newest else 0
        by_hand = f"look for committed rows in {folder} with pg_waldump, and remove this folder when no row is needed"
        if not last:
            raise UnknownError(f"pg_waldump found no complete record in the newest WAL in {folder}", next_step=by_hand)
        if fork_lsn is None:
            raise UnknownError(
                f"the WAL in {folder} may contain committed rows that the primary lacks. They cannot be listed, because"
                " it is unknown where this WAL differs from the primary's",
                next_step=by_hand,
            )
        backup = _before(one.client.info(repo).backups_of(repo), fork_lsn, by_hand)
        request = scratch.Request(backup, last, own[-1].timeline, wal)
        scratch.demand_room(place, request)
        one.restore(request, timeout=deadline.left())
        with scratch_server.started(one, {}, workers=1) as server:
            server.await_answer(timeout=deadline.left())
            member = {"bin_dir": place.bin_dir, "os_user": place.user}
            reading = diverged.told(member, fork_lsn, [segment.path for segment in own], own[-1].size, run=run)
            if reading.gap:
                raise UnknownError(f"the rows in {folder} cannot be listed: {reading.gap}", next_step=by_hand)
            rows, _tables = diverged.rows_in(server.sql, reading.written)
    content = "".join(f"{row}\n" for row in rows)
    unfinished = folder / f"{ROWS}.new"
    run(["tee", str(unfinished)], timeout=FILE_SECONDS, user=place.user, stdin=content)
    run(["mv", str(unfinished), str(folder / ROWS)], timeout=FILE_SECONDS, user=place.user)
    return len(rows) or (None if reading.commits else 0)


def _link(folders: t.Sequence[Path], wal: Path) -> list[received_wal.Segment]:
    """Link the files under the names that PostgreSQL asks for. Returns the segments of the first folder.

    pg_receivewal has two files for the segment that contains the fork. The one in the first folder counts.
    """
    for folder in folders:
        for path in sorted(folder.iterdir()):
            link = wal / path.name.removesuffix(receiver_fork.PARTIAL)
            wanted = controldata_facts.SEGMENT.fullmatch(path.name) or path.suffix == ".history"
            if wanted and path.stat().st_size and not link.is_symlink():
                link.symlink_to(path)
    return [one for one in received_wal.segments(wal) if one.path.resolve().parent == folders[0].resolve()]


def _before(backups: t.Sequence[Backup], fork_lsn: str, by_hand: str) -> Backup:
    found = [backup for backup in backups if backup.stop_lsn <= lsn_number(fork_lsn)]
    if not found:
        raise UnknownError(
            f"the rows in pg_receivewal's old WAL cannot be read: no backup ended before the timeline fork at"
            f" {fork_lsn}",
            next_step=by_hand,
        )
    return found[-1]

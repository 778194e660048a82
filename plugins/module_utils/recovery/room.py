# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that a member's disks have room for a restore. All sizes are bytes.

A backup has one size. It does not tell how much of it goes to the disk of a tablespace.
"""

from __future__ import annotations

import os
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import tablespaces

#: Needed disk space as a multiple of the backup's size. The rest is for the WAL of the recovery.
MARGIN = 1.1
#: ``st_blocks`` counts blocks of this many bytes.
DISK_BLOCK = 512


def demand_beside(data_dir: Path, wal: Path | None, backup_size: int) -> None:
    """:raises RefusedError: a disk cannot hold the backup beside the present data and their linked WAL."""
    elsewhere = 0
    for directories in _other_disks(data_dir, tablespaces.linked(data_dir).values()):
        size = sum(map(_tablespace_bytes, directories))
        _demand(int(size * MARGIN), directories[0])
        elsewhere += size
    # The tablespaces may have grown since the backup.
    here = max(backup_size - elsewhere, min(backup_size, used_bytes(data_dir)))
    _demand(int(here * MARGIN) + (used_bytes(wal) if wal else 0), data_dir)


def demand_instead(data_dir: Path, directories: t.Iterable[Path], backup_size: int) -> None:
    """:raises RefusedError: all disks together cannot hold the backup in place of the files of an interrupted run."""
    replaced = used_bytes(data_dir) + sum(map(_tablespace_bytes, tablespaces.linked(data_dir).values()))
    elsewhere = sum(disk.free_bytes(other[0]) for other in _other_disks(data_dir, directories))
    _demand(int(backup_size * MARGIN) - replaced - elsewhere, data_dir)


def used_bytes(directory: Path) -> int:
    # A folder may disappear meanwhile, if the restore of a killed run still works on it.
    return sum(
        _disk_bytes(Path(folder, name)) for folder, folders, files in os.walk(directory) for name in (*folders, *files)
    )


def _other_disks(data_dir: Path, directories: t.Iterable[Path]) -> list[list[Path]]:
    """For each file system but that of the data directory, the directories that exist on it."""
    disks: dict[int, list[Path]] = {}
    for directory in filter(Path.exists, directories):
        disks.setdefault(disk.device(directory), []).append(directory)
    disks.pop(disk.device(data_dir), None)
    return list(disks.values())


def _tablespace_bytes(directory: Path) -> int:
    return sum(map(used_bytes, directory.glob("PG_*")))


def _disk_bytes(path: Path) -> int:
    try:
        return path.lstat().st_blocks * DISK_BLOCK
    except FileNotFoundError:
        return 0


def _demand(needed: int, directory: Path) -> None:
    free = disk.free_bytes(directory)
    if free < needed:
        raise RefusedError(
            "the disk has no room for the restored data beside the old data",
            given=f"{free // 2**20} MB free for {directory}",
            possible=f"{needed // 2**20} MB or more",
            next_step="free disk space, then run the same command again; or, if the old data are not needed, run it"
            " with resilience_restore_keep=false and resilience_rejoin_keep=false",
            next_variables={},
        )

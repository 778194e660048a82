# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps pg_wal on its own disk during a restore. By default, pgBackRest replaces the link by a directory.

The owner of the data decides where the link leads, so this code acts as that user. Each step can be repeated.
"""

from __future__ import annotations

import os
import re
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

LOST = "lost+found"
#: What PostgreSQL, pgBackRest and restore_wal.py create in pg_wal, also their temporary files.
FOLDERS = ("archive_status", "summaries")
FILE = re.compile(
    r"([0-9A-F]{24}(\.partial|\.[0-9A-F]{8}\.backup)?|[0-9A-F]{8}\.history|([0-9A-F]{40}|temp)\.summary"
    r"|RECOVERYXLOG|RECOVERYHISTORY|xlogtemp\.\d+)(\.ready|\.done|\.newest)?((\.pgbackrest)?\.tmp)?"
)


def usable(directory: Path, data_dir: Path, user: str) -> bool:
    """Whether pgBackRest can link pg_wal to this directory. A lost disk must not prevent a restore."""
    with owned_files.as_user(user):
        return (
            os.access(directory, os.R_OK | os.W_OK | os.X_OK, effective_ids=True)
            and directory.stat().st_uid == os.geteuid()
            and not directory.is_relative_to(data_dir.resolve())
            and not data_dir.resolve().is_relative_to(directory)
        )


def demand_only_wal(directory: Path, user: str) -> None:
    """A restore deletes everything in the directory, by :func:`vacate` or by pgBackRest's ``--delta``.

    :raises RefusedError: it holds something else, such as a tablespace.
    """
    with owned_files.refusing(directory, "read"):
        with owned_files.as_user(user):
            entries = list(directory.iterdir())
            folders = [one for one in entries if one.name in (*FOLDERS, LOST) and one.is_dir() and not one.is_symlink()]
            entries += [one for folder in folders if folder.name != LOST for one in folder.iterdir()]
            other = [one for one in entries if one not in folders and (one.is_dir() or not FILE.fullmatch(one.name))]
        # Only root can read this folder.
        other += [one for one in folders if one.name == LOST and any(one.iterdir())]
    if other:
        raise RefusedError(
            f"pg_wal links to {directory}, and a restore would delete files there that are not WAL",
            given=", ".join(sorted(map(str, other))[:10]),
            next_step="move these files away, or move the WAL to a directory of its own and link pg_wal to it",
        )


def has_segments(directory: Path, user: str) -> bool:
    with owned_files.as_user(user):
        return any(directory.glob("[0-9A-F]" * 24))


def remove_lost_and_found(directory: Path, user: str) -> None:
    """The root of a file system has this directory, and pgBackRest cannot read it.

    :raises RefusedError: it is not empty.
    """
    path = directory / LOST
    with owned_files.as_user(user), owned_files.refusing(path, "removed"):
        if path.exists():
            path.rmdir()


def vacate(directory: Path, kept: Path | None, user: str, timeout: float, run: Runner) -> None:
    """Empty the directory for the new WAL. Kept data cannot start without their WAL, so they first get a copy."""
    with owned_files.as_user(user):
        if kept is not None:
            link, copy = kept / "pg_wal", kept / "pg_wal.copy"
            if link.is_symlink():
                run(["cp", "--archive", "--no-target-directory", str(directory), str(copy)], timeout=timeout)
                run(["sync", "--file-system", str(copy)], timeout=timeout)
                link.unlink()
            if copy.exists():
                copy.rename(link)
                owned_files.sync(kept)
        run(["find", str(directory), "-mindepth", "1", "-delete"], timeout=timeout)

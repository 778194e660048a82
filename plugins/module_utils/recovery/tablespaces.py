# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepares the directories of tablespaces for a restore.

pgBackRest only handles the tablespaces of its backup. PostgreSQL replays a newer one into whatever its directory holds,
and stops if there is no directory.

    <directory>/PG_17_202406281                 the files of a tablespace
    <directory>/kept-<time>/PG_17_202406281     its files that belong to <data directory>.kept-<time>

A role in the database chooses these paths, so this code acts as the owner of the data. Each step can be repeated.
"""

from __future__ import annotations

import os
import shlex
import shutil
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError


def linked(data_dir: Path) -> dict[Path, Path]:
    """By its link in these data, the directory of each tablespace."""
    return {link: link.resolve() for link in data_dir.glob("pg_tblspc/*") if link.is_symlink()}


def demand_usable(directories: t.Iterable[Path], user: str) -> None:
    """:raises RefusedError: the user neither owns a directory, nor can create it."""
    with owned_files.as_user(user):
        unusable = [str(one) for one in directories if not _usable(one)]
    if unusable:
        raise RefusedError(
            f"the restore needs the directory of each tablespace, and {user} cannot use {', '.join(unusable)}",
            next_step=f"mount the disk of each tablespace, or create its directory for {user}. Check the paths first:"
            " a role in the database has chosen them",
            next_shell=shlex.join(["install", "--directory", f"--owner={user}", "--mode=0700", "--", *unusable]),
            next_variables={},
        )


def vacate(directory: Path, version: str, user: str, folder: str | None) -> None:
    """Make sure that the directory exists without files of this major version.

    :param folder: the name of the folder in which the files are kept. None: they are deleted.
    """
    with owned_files.as_user(user), owned_files.refusing(directory, "emptied"):
        directory.mkdir(mode=0o700, parents=True, exist_ok=True)
        for files in list(directory.glob(f"PG_{version}_*")):
            if folder is None:
                shutil.rmtree(files)
            else:
                (directory / folder).mkdir(mode=0o700, exist_ok=True)
                files.rename(directory / folder / files.name)
                owned_files.sync(directory / folder)
        owned_files.sync(directory)


def keep(kept: Path, version: str, user: str) -> None:
    """Give a renamed data directory its own folder in each tablespace, so that it can still be started."""
    folder = _folder_of(kept)
    for link, directory in linked(kept).items():
        if directory.name != folder:
            vacate(directory, version, user, folder)
            with owned_files.as_user(user), owned_files.refusing(link, "replaced"):
                new = kept / "tablespace.new"
                new.unlink(missing_ok=True)
                new.symlink_to(directory / folder)
                new.replace(link)
                owned_files.sync(link.parent)


def remove_kept(kept: Path, user: str) -> None:
    """Delete the folders that :func:`keep` made."""
    for directory in linked(kept).values():
        if directory.name == _folder_of(kept) and directory.exists():
            with owned_files.as_user(user), owned_files.refusing(directory, "removed"):
                shutil.rmtree(directory)


def _folder_of(kept: Path) -> str:
    return kept.suffix.removeprefix(".")


def _usable(directory: Path) -> bool:
    existing = next(one for one in (directory, *directory.parents) if os.path.exists(one))
    writable = os.access(existing, os.W_OK | os.X_OK, effective_ids=True)
    return writable and (existing != directory or directory.stat().st_uid == os.geteuid())

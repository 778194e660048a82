# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Ask Git which commit a file or folder comes from."""

from __future__ import annotations

import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError

#: A problem names at most this many files.
NAMED = 10


class Origin(t.TypedDict):
    """``problem`` is empty if the work tree is exactly ``commit``."""

    path: str
    commit: str | None
    uncommitted: list[str]
    problem: str


def origin(source: Path, outputs: t.Sequence[Path], run: Runner) -> Origin:
    """The commit of ``source``, and the changed or new files of its work tree outside the folders ``outputs``."""
    path = source.resolve()
    folder = path if path.is_dir() else path.parent

    def git(*arguments: str) -> str:
        return run(["git", "--no-optional-locks", "-C", str(folder), *arguments], timeout=60).stdout

    try:
        git("ls-files", "--error-unmatch", "--", str(path))
        top, commit = git("rev-parse", "--show-toplevel", "HEAD").splitlines()
        entries = git("status", "--porcelain", "-z", "--no-renames", "--untracked-files=all").split("\0")
    except CommandError as error:
        reason = (error.stderr_tail.strip() or error.message).splitlines()[0]
        return Origin(path=str(path), commit=None, uncommitted=[], problem=f"Git has no commit of {path} ({reason})")
    # A folder of outputs that contains the inventory would hide every change.
    skipped = {one.resolve() for one in outputs} - {folder, *folder.parents}
    names = sorted(entry[3:] for entry in entries if entry and skipped.isdisjoint(Path(top, entry[3:]).parents))
    listed = ", ".join(names[:NAMED]) + (f" and {len(names) - NAMED} more" if names[NAMED:] else "")
    problem = f"{top} has changes that are not committed: {listed}" if names else ""
    return Origin(path=str(path), commit=commit, uncommitted=names, problem=problem)

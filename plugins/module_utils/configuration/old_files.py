# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads configuration files with their owner and permissions, and writes them back."""

from __future__ import annotations

import base64
import grp
import os
import pwd
import stat
import typing as t
from dataclasses import asdict, dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import RETURNS, Place
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError


@dataclass(frozen=True)
class File:
    """A file as it is, or was. ``content`` is in Base64."""

    user: str
    group: str
    mode: int
    content: str


#: A longer file is no configuration. It would fill this process's memory.
MOST_BYTES = 2**24
#: Files by their path; None for a path without a file.
Files = dict[str, "File | None"]


def read(places: t.Iterable[Place], *, partly: bool = False) -> Files:
    """Every file in these places.

    :param partly: a file that cannot be read counts as missing. So the user postgres cannot prevent a return.
    :raises UnknownError: a file cannot be read.
    """
    found: Files = {}
    for place in places:
        path = Path(place.path)
        names = [path]
        if "*" in path.name:
            names = [name for name in sorted(path.parent.glob(path.name)) if str(name) != RETURNS]
        for name in names:
            try:
                file = _read(name)
            except UnknownError:
                if not partly:
                    raise
                file = None
            if file or name == path:
                found[str(name)] = file
    return found


def _read(path: Path) -> File | None:
    with owned_files.as_owner(path, reading=True):
        try:
            with owned_files.opened(path) as file:
                status, content = os.fstat(file.fileno()), file.read(MOST_BYTES + 1)
            user, group = pwd.getpwuid(status.st_uid).pw_name, grp.getgrgid(status.st_gid).gr_name
        # Python leaves a directory __pycache__ beside programs.
        except (FileNotFoundError, IsADirectoryError, owned_files.NotAFileError):
            return None
        except (OSError, KeyError) as error:
            raise UnknownError(f"{path} cannot be read: {error}") from error
    if len(content) > MOST_BYTES:
        raise UnknownError(f"the file {path} is too large for a configuration file: more than {MOST_BYTES} bytes")
    # A file of this collection needs no other bits, and the service that returns files may not set them.
    return File(user, group, stat.S_IMODE(status.st_mode) & 0o777, base64.b64encode(content).decode())


def differing(old: Files, now: Files) -> list[str]:
    """The paths whose files differ, are new, or are missing now."""
    return sorted(path for path in old.keys() | now.keys() if old.get(path) != now.get(path))


def write(path: str, file: File | None) -> None:
    """Write an old file back, or remove the new file where there was none.

    :raises RefusedError: the file cannot be written or removed.
    """
    place = Path(path)
    if file is None:
        owned_files.remove(place)
        return
    # In the directory of another user, the file belongs to that user, and root cannot give it to another user.
    user, group = (None, None) if owned_files.owner(place) else (file.user, file.group)
    owned_files.write(place, base64.b64decode(file.content), mode=file.mode, user=user, group=group)


def as_record(files: Files) -> dict[str, t.Any]:
    return {path: None if file is None else asdict(file) for path, file in files.items()}


def of_record(record: t.Mapping[str, t.Any]) -> Files:
    return {path: None if file is None else File(**file) for path, file in record.items()}

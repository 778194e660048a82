# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Write, link or remove the files that differ, unless their program refuses the new content."""

from __future__ import annotations

import base64
import contextlib
import grp
import os
import pwd
import re
import shlex
import shutil
import stat
import tempfile
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
)

#: The collection's block in a file, with its marker lines.
BLOCK = re.compile(rb"^# BEGIN fraiseql\.resilience\n.*?^# END fraiseql\.resilience\n", re.MULTILINE | re.DOTALL)
#: Seconds that the validation of a file may take.
VALIDATION_SECONDS = 60


def act(params: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    """The result of module owned_files. It stops at the first file that fails.

    :param params: the module's ``files``, ``check_mode`` and ``diff``.
    """
    changes: list[dict[str, str]] = []
    try:
        for file in params["files"]:
            change = place(file, params["check_mode"])
            changes += [change] if change else []
    except ResilienceError as error:
        error.changed = bool(changes) and not params["check_mode"]
        return {"failed": True, **error.as_result()}
    names = [change["after_header"] for change in changes]
    # A file may contain a secret, so show its diff only on request.
    return {"changed": bool(changes), "changed_files": names, "diff": changes if params["diff"] else []}


class There(t.NamedTuple):
    """A file, or a directory if ``content`` is None. In a wanted state, owner and group may be None."""

    owner: str | None
    group: str | None
    mode: int
    content: bytes | None

    def completed(self, there: There) -> There:
        return self._replace(owner=self.owner or there.owner, group=self.group or there.group)


def look(path: Path, *, follow: bool) -> There | None:
    """The current state; None if the path does not exist. A path that cannot be read has an empty owner."""
    with owned_files.as_owner(path, reading=True):
        try:
            status = path.stat(follow_symlinks=follow)
            content = path.read_bytes() if stat.S_ISREG(status.st_mode) else None
        except FileNotFoundError:
            return None
        except OSError:
            return There("", "", 0, None)
    if content is None and not stat.S_ISDIR(status.st_mode):
        return There("", "", 0, None)
    return There(user_name(status.st_uid), group_name(status.st_gid), stat.S_IMODE(status.st_mode), content)


def user_name(uid: int) -> str:
    with contextlib.suppress(KeyError):
        return pwd.getpwuid(uid).pw_name
    return str(uid)


def group_name(gid: int) -> str:
    with contextlib.suppress(KeyError):
        return grp.getgrgid(gid).gr_name
    return str(gid)


def asked(file: t.Mapping[str, t.Any], there: There | None) -> There | None:
    """The wanted state; None if the file is to be removed.

    :raises InputError: the file does not exist, so a block cannot be added.
    """
    state, content = file["state"], base64.b64decode(file["content"])
    if state == "absent":
        return None
    if state == "block":
        if there is None or there.content is None:
            raise InputError(
                f"a block cannot be added to {file['dest']}, because this file does not exist",
                next_step="in the option 'files', add an item with state=file for this path before this item",
            )
        return there._replace(content=with_block(there.content, content))
    return There(file["owner"], file["group"], int(file["mode"], 8), content if state == "file" else None)


def place(file: t.Mapping[str, t.Any], check_mode: bool) -> dict[str, str] | None:
    """Update one file. Returns the diff, or None if nothing changes.

    :raises ResilienceError: the file cannot be written, or its validation fails.
    """
    path = Path(file["dest"])
    if file["state"] == "link":
        return place_link(path, file["src"], check_mode)
    there = look(path, follow=file["state"] == "directory")
    wanted = asked(file, there)
    same = there == wanted or bool(there and wanted and there == wanted.completed(there))
    tried = file["validate"] if not same and wanted and wanted.content is not None else None
    # In check mode, the program that validates may not be installed yet.
    if tried and (not check_mode or Path(shlex.split(tried)[0]).exists()):
        accept(path, t.cast(bytes, t.cast(There, wanted).content), tried)
    if not check_mode:
        if not same:
            put(path, wanted)
        if file["state"] != "block":  # The other lines of such a file belong to others.
            written_files.keep(str(path))
    if same:
        return None
    before, after = (shown(one.content) if one else "" for one in (there, wanted))
    return {"before_header": str(path), "before": before, "after_header": str(path), "after": after}


def place_link(path: Path, target: str, check_mode: bool) -> dict[str, str] | None:
    """Create one link. Returns the diff, or None if nothing changes."""
    with owned_files.as_owner(path, reading=True):
        before = os.readlink(path) if path.is_symlink() else ""
    if before == target:
        return None
    if not check_mode:
        link(path, target)
    return {"before_header": str(path), "before": before, "after_header": str(path), "after": target}


def link(path: Path, target: str) -> None:
    """Make ``path`` a symbolic link, also in place of a file or another link.

    :raises RefusedError: the link cannot be created.
    """
    with owned_files.as_owner(path), owned_files.refusing(path, "linked"):
        fresh = Path(tempfile.mkdtemp(prefix=f".{path.name}.", dir=path.parent))
        try:
            (fresh / path.name).symlink_to(target)
            (fresh / path.name).replace(path)
        finally:
            shutil.rmtree(fresh)


def with_block(text: bytes, block: bytes) -> bytes:
    """The text with this block, which replaces the collection's old block or is added at the end."""
    marked = b"# BEGIN fraiseql.resilience\n" + block + b"# END fraiseql.resilience\n"
    if BLOCK.search(text):
        return BLOCK.sub(lambda _found: marked, text)
    return text + (b"" if text.endswith(b"\n") or not text else b"\n") + marked


def put(path: Path, wanted: There | None) -> None:
    if wanted is None:
        owned_files.remove(path)
    elif wanted.content is None:
        owned_files.make_directory(path, wanted.owner, wanted.mode)
        owned_files.permit(path, wanted.owner, wanted.group, wanted.mode)
    else:
        owned_files.write(path, wanted.content, mode=wanted.mode, user=wanted.owner, group=wanted.group)


def accept(path: Path, content: bytes, validate: str) -> None:
    """Validate the new content with a program.

    :raises RefusedError: the program finds an error.
    """
    with tempfile.NamedTemporaryFile() as file:
        file.write(content)
        file.flush()
        argv = shlex.split(validate % shlex.quote(file.name))
        done = command.run(argv, timeout=VALIDATION_SECONDS, check=False)
    if done.rc != 0:
        said = "; ".join((done.stderr or done.stdout or f"exit code {done.rc}").splitlines())
        raise RefusedError(
            f"{path} keeps its old content, because {argv[0]} found an error in the new content: {said}",
            next_step="correct the setting with this error in the inventory, then run this playbook again",
        )


def shown(content: bytes | None) -> str:
    try:
        return (content or b"").decode()
    except UnicodeDecodeError:
        return "(a program)"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Records the configuration files that Ansible wrote, so that the health agent finds files that others changed."""

from __future__ import annotations

import base64
import functools
import grp
import hashlib
import json
import os
import stat
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import WRITTEN, Place
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError

RECORD = Path(WRITTEN)
#: The group of the health agent. Others cannot read the record: with a hash, they could test guessed passwords.
READERS = "postgres"
#: Programs change the files in this directory.
CHANGING = "/var/"
#: A site may renew its certificates with a program of its own.
RENEWED = ("/ca.crt", "/host.crt", "/host.key", "/monitoring.crt")
#: Owner, group, permissions and SHA-256 of a file.
Entry = list[str]


def entry(path: str, user: str, group: str, mode: int, content: bytes) -> Entry | None:
    """What the record has of a file. None if the health agent cannot read the file, or if programs change it."""
    readable = mode & stat.S_IROTH or (group == READERS and mode & stat.S_IRGRP)
    if not readable or path.startswith(CHANGING) or path.endswith(RENEWED):
        return None
    return [user, group, f"{mode:o}", hashlib.sha256(content).hexdigest()]


def parse(text: str) -> dict[str, Entry]:
    """The record. If it is damaged, it counts as empty, and the next run writes it again."""
    try:
        record: dict[str, Entry] = json.loads(text)
    except ValueError:
        return {}
    return record


def read() -> dict[str, Entry]:
    """The record; empty if there is none."""
    return parse(owned_files.read(RECORD) or "")


def keep(path: str) -> None:
    """Record a file as it is now, or forget it if it does not exist."""
    if not RECORD.parent.is_dir():  # This host belongs to no cluster.
        return
    before, now = read(), _seen(path)
    if before.get(path) == now:
        return
    after = {**before, path: now} if now else {name: one for name, one in before.items() if name != path}
    owned_files.write(RECORD, json.dumps(after, sort_keys=True) + "\n", mode=0o640, group=_group())


def _group() -> str | None:
    try:
        return grp.getgrnam(READERS).gr_name
    except KeyError:  # This host has no health agent.
        return None


def _seen(path: str) -> Entry | None:
    return _entry_of(path, _state(path))


def _state(path: str) -> tuple[int, int, int] | None:
    """This changes with each change of a file, its owner or its permissions; None if there is no file."""
    try:
        found = os.stat(path)
    except OSError:
        return None
    return found.st_ino, found.st_size, found.st_ctime_ns


@functools.lru_cache(maxsize=256)
def _entry_of(path: str, _state: tuple[int, int, int] | None) -> Entry | None:
    """What the file is now. The health agent asks every 30 s, so unchanged files are not read again."""
    file = old_files.read([Place(path)], partly=True)[path]
    return entry(path, file.user, file.group, file.mode, base64.b64decode(file.content)) if file else None


def changed() -> dict[str, bool]:
    """The recorded files that are not as Ansible wrote them, and whether each still exists.

    :raises UnknownError: the host has no record.
    """
    record = read()
    if not record:
        raise UnknownError(f"{RECORD} does not list the files that Ansible wrote. The playbook site writes this list")
    return {path: os.path.lexists(path) for path, wrote in record.items() if _seen(path) != wrote}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write a host's copy of the incidents: a folder for each incident, with plain files."""

from __future__ import annotations

import contextlib
import fcntl
import os
import re
from collections.abc import Iterator, Mapping
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import journal_rules

JOURNAL = "journal.jsonl"
#: Number of incidents of a cluster to read, the newest first.
NEWEST = 200
#: The name of a folder or a file. It never leads out of the copy.
NAME = re.compile(r"[A-Za-z0-9_][A-Za-z0-9_.-]*")


def read(directory: Path, cluster: str) -> dict[str, str]:
    """The journals of the cluster's newest incidents, by the incident's ID.

    :raises RefusedError: a journal cannot be read.
    """
    found = sorted(directory.glob(f"*Z-{cluster}/{JOURNAL}"), reverse=True)[:NEWEST]
    return {path.parent.name: _journal(path) for path in found}


def add(
    directory: Path, incident: str, journal: str, files: Mapping[str, Mapping[str, str]], *, check_mode: bool = False
) -> bool:
    """Merge ``journal`` into this copy, and write the files. Returns whether anything changed.

    :param files: texts by folder and name.
    :raises InputError: a name would lead out of the folder.
    :raises RefusedError: the disk cannot be written.
    """
    for name in (incident, *files, *(name for texts in files.values() for name in texts)):
        if not NAME.fullmatch(name):
            raise InputError("this cannot be the name of an incident or of its files", given=repr(name))
    folder = directory / incident
    if check_mode:
        before = _journal(folder / JOURNAL)
        return journal_rules.merged(before, journal) != before
    for path in (directory, folder, *(folder / name for name in files)):
        owned_files.make_directory(path, mode=0o700)
    with _alone(folder):
        before = _journal(folder / JOURNAL)
        after = journal_rules.merged(before, journal)
        texts = {folder / name / file: text for name, inside in files.items() for file, text in inside.items()}
        wanted = {path: text for path, text in texts.items() if owned_files.read(path) != text}
        # The journal comes last: if it says that the incident is closed, the review is there.
        for path, text in {**wanted, **({folder / JOURNAL: after} if after != before else {})}.items():
            owned_files.write(path, text, mode=0o600)
    return after != before or bool(wanted)


def _journal(path: Path) -> str:
    """A damaged byte must damage only its line, which the review then reports."""
    try:
        return owned_files.read(path) or ""
    except UnicodeDecodeError as error:
        return error.object.decode("utf-8", errors="replace")


@contextlib.contextmanager
def _alone(folder: Path) -> Iterator[None]:
    """Let no other process of this host change the folder meanwhile."""
    descriptor = os.open(folder, os.O_RDONLY | os.O_DIRECTORY)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)

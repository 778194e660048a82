# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The catalogue of backups or verifications: one JSON object a line. Lines are appended and synced, never rewritten.

A run writes a marker file when it begins, and removes it once its line is in the catalogue. If the run is interrupted,
the marker stays, and the next run writes the missing line.
"""

from __future__ import annotations

import json
import os
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError

Line = dict[str, t.Any]

BACKUP = "fraiseql.resilience/backup/1"
VERIFICATION = "fraiseql.resilience/verification/1"
NAMES = {BACKUP: "catalogue.jsonl", VERIFICATION: "results.jsonl"}


def read(path: Path, schema: str) -> list[Line]:
    """The lines of a catalogue, oldest first; empty if the file does not exist.

    Lines without this schema are ignored, and so are damaged ones: a full disk can leave half a line.
    """
    try:
        raw = owned_files.read_bytes(path)
    except FileNotFoundError:
        return []
    found = []
    for part in raw.splitlines():
        try:
            line = json.loads(part)
        except ValueError:
            continue
        if isinstance(line, dict) and line.get("schema") == schema:
            found.append(line)
    return found


@dataclass(frozen=True)
class Catalogue:
    """The catalogue of a stanza, in an existing directory."""

    directory: Path
    schema: str = BACKUP

    @property
    def path(self) -> Path:
        return self.directory / NAMES[self.schema]

    def lines(self) -> list[Line]:
        return read(self.path, self.schema)

    def append(self, line: Line) -> None:
        """Append one line and sync it to disk. If the last line in the file is torn, it stays on a line of its own.

        :raises OSError: the disk is full or read-only.
        """
        said = json.dumps(line, sort_keys=True).encode("ascii") + b"\n"
        with owned_files.as_owner(self.path), self.path.open("ab+") as file:
            if file.tell():
                file.seek(-1, os.SEEK_END)
                said = said if file.read(1) == b"\n" else b"\n" + said
            file.write(said)
            file.flush()
            os.fsync(file.fileno())
            owned_files.sync(self.directory)

    def marker(self, repo: int) -> Path:
        return self.directory / f"began-repo{repo}.json"

    def begin(self, repo: int, what: Line) -> None:
        """Write the marker of a run that begins.

        :raises RefusedError: the marker cannot be written.
        """
        owned_files.write(self.marker(repo), json.dumps(what))

    def began(self, repo: int) -> Line | None:
        """The content of the marker; ``None`` if there is no marker, empty if the marker cannot be read."""
        try:
            told = owned_files.read(self.marker(repo))
            found = None if told is None else json.loads(told)
        except (RefusedError, ValueError):
            return {}
        if told is None:
            return None
        return found if isinstance(found, dict) else {}

    def end(self, repo: int) -> None:
        owned_files.remove(self.marker(repo))

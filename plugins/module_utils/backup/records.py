# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read and write a repository host's records of backups, verifications and forecasts: one JSON object on each line.

Lines are appended and never rewritten. So a power loss can only damage the last line. An invalid line is reported with
its number, and the other lines are read.
"""

from __future__ import annotations

import heapq
import json
import os
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, UnknownError

ROOT = Path("/var/lib/fraiseql-resilience")

Record = dict[str, t.Any]


@dataclass(frozen=True)
class Lines:
    """The records of one file, oldest first. ``problems``: a message for each invalid line."""

    records: tuple[Record, ...] = ()
    problems: tuple[str, ...] = ()


@dataclass(frozen=True)
class Files:
    """The paths of one stanza's records."""

    catalogue: Path
    verifications: Path
    forecasts: Path
    #: File with the newest forecast alone.
    forecast: Path


def files(stanza: str, root: Path = ROOT) -> Files:
    verifications = root / "verifications" / stanza
    return Files(
        root / "backups" / stanza / "catalogue.jsonl",
        verifications / "results.jsonl",
        verifications / "forecasts.jsonl",
        root / "forecasts" / stanza / "forecast.json",
    )


def read(path: Path) -> Lines:
    """Read a file's records. A missing file has no records.

    :raises UnknownError: the file exists but cannot be read.
    """
    try:
        content = owned_files.read_bytes(path)
    except FileNotFoundError:
        return Lines()
    except OSError as error:
        raise UnknownError(f"{path} cannot be read: {error.strerror}") from error
    return parse(content, path.name)


def parse(content: bytes, name: str) -> Lines:
    records, problems = [], []
    lines = content.split(b"\n")
    for number, line in enumerate(lines, start=1):
        if not line.strip():
            continue
        try:
            record = json.loads(line)
        except (ValueError, RecursionError):
            torn = number == len(lines)
            what = "is incomplete: the host stopped while it was written" if torn else "is not valid JSON"
            problems.append(f"{name}: line {number} {what}")
            continue
        if isinstance(record, dict):
            records.append(record)
        else:
            problems.append(f"{name}: line {number} is not a JSON object")
    return Lines(tuple(records), tuple(problems))


def merged(hosts: t.Sequence[Lines]) -> Lines:
    """The records of several hosts by their time. Each host's own order stays, also where its clock was set back."""
    found = heapq.merge(*(one.records for one in hosts), key=lambda record: str(record.get("utc", "")))
    return Lines(tuple(found), tuple(problem for one in hosts for problem in one.problems))


def append(path: Path, record: t.Mapping[str, t.Any]) -> None:
    """Append a record, and flush it to disk. After an incomplete line, the record begins on a new line.

    :raises UnknownError: the record could not be written.
    """
    line = json.dumps(record, sort_keys=True, ensure_ascii=False, allow_nan=False).encode() + b"\n"
    try:
        owned_files.make_directory(path.parent)
        _append(path, line)
    except RefusedError as error:
        raise UnknownError(error.message, next_step=error.next_step) from error
    except OSError as error:
        raise UnknownError(f"{path} cannot be written: {error.strerror}") from error


def replace(path: Path, record: t.Mapping[str, t.Any]) -> None:
    """Replace a file with one record, atomically.

    :raises UnknownError: the record could not be written. The old file is unchanged.
    """
    try:
        owned_files.make_directory(path.parent)
        owned_files.write(path, json.dumps(record, sort_keys=True, ensure_ascii=False, allow_nan=False) + "\n")
    except RefusedError as error:
        raise UnknownError(error.message, next_step=error.next_step) from error


def _append(path: Path, line: bytes) -> None:
    with owned_files.as_owner(path):
        descriptor = os.open(path, os.O_RDWR | os.O_CREAT | os.O_APPEND, 0o644)
    try:
        size = os.fstat(descriptor).st_size
        torn = size > 0 and os.pread(descriptor, 1, size - 1) != b"\n"
        os.write(descriptor, b"\n" + line if torn else line)
        os.fsync(descriptor)
    finally:
        os.close(descriptor)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The evidence folder of an operation, from opening to sealing.

    opened ──approval, mark, added, clock, failure …──> sealed
       └── joined ──…──> left ──┘                        an operation inside another one shares the folder

A folder that was never sealed belongs to an interrupted operation. It proves nothing, but its timeline shows how far
the operation got.
"""

from __future__ import annotations

import os
import typing as t
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import signature
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.hash_chain import Event
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.timeline import Timeline

REPORT = "report.json"
PAGE = "report.html"
TIMELINE = "timeline.jsonl"
LEDGER = "ledger.jsonl"
ORIGIN = "inventory_origin.json"
JUNIT = "junit.xml"
SCHEMA = "report.schema.json"
#: Files that this collection writes itself. :meth:`Bundle.add` refuses their names.
OWN = frozenset({
    REPORT, PAGE, TIMELINE, JUNIT, SCHEMA, signature.MANIFEST, signature.SIGNATURE, signature.ALLOWED_SIGNERS,
})  # fmt: skip


class Bundle:
    """One evidence folder."""

    def __init__(self, path: Path) -> None:
        self.path = path
        self.timeline = Timeline(path / TIMELINE)

    @classmethod
    def create(cls, directory: Path, operation: str, cluster: str, scenario: str | None, **fields: t.Any) -> Bundle:
        """Create a folder with a unique name and begin its timeline.

        :raises InputError: a name has characters that are not allowed, or the directory cannot be written.
        """
        for word in (operation, cluster):
            if not word or not all(letter.isalnum() or letter in "_-." for letter in word) or word.startswith("."):
                raise InputError(
                    "this name cannot be a part of the name of an evidence folder",
                    given=repr(word),
                    possible="letters, digits, '_', '-' and '.', with no '.' at the beginning",
                )
        stamp = datetime.now(timezone.utc).strftime("%Y%m%dT%H%M%SZ")
        bundle = cls(_make_folder(directory, f"{stamp}-{operation}-{cluster}"))
        bundle.timeline.append("opened", operation=operation, cluster=cluster, scenario=scenario, **fields)
        return bundle

    @property
    def sealed(self) -> bool:
        return (self.path / signature.MANIFEST).exists()

    def events(self) -> tuple[Event, ...]:
        return self.timeline.read().events

    def opening(self) -> Event:
        """The first event of the timeline.

        :raises InputError: the timeline has no such event, so the folder is not evidence.
        """
        events = self.events()
        if not events or events[0].get("kind") != "opened":
            raise InputError(
                f"this is not an evidence folder: its file {TIMELINE} does not begin with the start of an operation",
                given=str(self.path),
            )
        return events[0]

    def inside(self) -> list[str]:
        """The operations that have not ended, the outermost first."""
        open_operations: list[str] = []
        for event in self.events():
            if event["kind"] in ("opened", "joined"):
                open_operations.append(event["operation"])
            elif event["kind"] == "left":
                # Inner operations that never reported their end have ended with this one.
                while open_operations.pop() != event["operation"]:
                    pass
        return open_operations

    def reported_inside(self) -> list[dict[str, t.Any]]:
        """The reports of the inner operations that have ended."""
        return [event["report"] for event in self.events() if event["kind"] == "left"]

    def approved(self) -> list[dict[str, t.Any]]:
        """The approvals and break-glass entries of the operation and its inner operations, in order of time."""
        return [event["approval"] for event in self.events() if event["kind"] == "approval"]

    def add(self, name: str, content: bytes) -> Event:
        """Add a file, and its hash to the timeline, so that a later change is detected.

        :raises InputError: the name leads out of the folder, or belongs to a file of the evidence itself.
        :raises RefusedError: a file of that name with other content exists, or the folder is sealed.
        """
        self.refuse_if_sealed()
        target = self.path / name
        inside = self.path.resolve() in target.resolve().parents
        if target.name in OWN or not inside or target.is_dir():
            raise InputError(
                "a file with this name cannot be added to the evidence", given=name, possible=f"{LEDGER}, plan.json …"
            )
        if target.exists() and target.read_bytes() != content:
            raise RefusedError(
                "the evidence already contains a different file with this name",
                given=name,
                next_step="use another name",
            )
        target.parent.mkdir(parents=True, exist_ok=True)
        write(target, content)
        return self.timeline.append("added", name=name, sha256=signature.digest(target), bytes=len(content))

    def refuse_if_sealed(self) -> None:
        if self.sealed:
            raise RefusedError("this evidence is complete, so no file can be added", given=str(self.path))

    def seal(self, contents: t.Mapping[str, bytes], by: signature.Signer | None, run: Runner) -> None:
        """Write the last files, then SHA256SUMS, then its signature, and make all files read-only.

        A folder without SHA256SUMS is not sealed.
        """
        for name, content in contents.items():
            write(self.path / name, content)
        if by is not None:
            write(self.path / signature.ALLOWED_SIGNERS, by.allowed_signers.encode("utf-8"))
        write(self.path / signature.MANIFEST, signature.manifest(self.path).encode("utf-8"))
        if by is not None:
            signature.sign(self.path, by, run)
        for path in self.path.rglob("*"):
            if path.is_file():
                path.chmod(0o444)


def _make_folder(directory: Path, name: str) -> Path:
    try:
        directory.mkdir(parents=True, exist_ok=True)
        for number in range(1, 1000):
            path = directory / (name if number == 1 else f"{name}-{number}")
            try:
                path.mkdir()
            except FileExistsError:
                continue
            return path
    except OSError as error:
        raise InputError(
            f"could not write the evidence: {error.strerror}",
            given=f"resilience_evidence_directory={directory}",
            next_variables={"resilience_evidence_directory": str(Path.home() / "evidence")},
        ) from error
    raise InputError(
        "a thousand evidence folders already exist for this second", given=str(directory / name),
        next_step="run this command again",
    )  # fmt: skip


def write(path: Path, content: bytes) -> None:
    """Write a file atomically and sync it to disk."""
    fresh = path.with_name(f".{path.name}.new")
    with fresh.open("wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
    fresh.replace(path)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which evidence is open in this run of Ansible. Control node only.

Each run of Ansible has a temporary folder, which all its processes share. Ansible removes it when the run ends. A file
in it names the open evidence. So every task of this run finds the evidence, on any host, and no other run does.
"""

from __future__ import annotations

import contextlib
import json
import typing as t
from collections.abc import Iterator
from pathlib import Path

from ansible import constants

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.bundle import Bundle, write


def _pointer() -> Path:
    return of_run("evidence")


def of_run(name: str) -> Path:
    """The path of a file that belongs to this run alone."""
    return Path(str(constants.DEFAULT_LOCAL_TMP)) / f"fraiseql.resilience.{name}"


def opened() -> Bundle | None:
    """The evidence that this run has open. None if there is none."""
    try:
        bundle = Bundle(Path(_pointer().read_text(encoding="utf-8")))
    except FileNotFoundError:
        return None
    return bundle if bundle.path.is_dir() and not bundle.sealed else None


def needed() -> Bundle:
    """The open evidence.

    :raises InputError: there is none.
    """
    bundle = opened()
    if bundle is None:
        raise InputError(
            "this run has no open evidence folder",
            next_step="add a task with fraiseql.resilience.evidence and state=opened before this task",
        )
    return bundle


def remember(bundle: Bundle) -> None:
    write(_pointer(), str(bundle.path).encode("utf-8"))


def copies() -> Path:
    """The directory with the evidence that this run has read from hosts."""
    return of_run("copies")


def without_copy() -> list[Path]:
    """The folders that this run has sealed, and that no host has yet."""
    return sorted(link.readlink() for link in of_run("sealed").glob("*"))


def needs_copy(folder: Path) -> None:
    of_run("sealed").mkdir(exist_ok=True)
    (of_run("sealed") / folder.name).symlink_to(folder)


def copied(folders: t.Iterable[Path]) -> None:
    for folder in folders:
        (of_run("sealed") / folder.name).unlink(missing_ok=True)


@contextlib.contextmanager
def beside() -> Iterator[None]:
    """Let the block open other evidence. After the block, the evidence that is open now is open again."""
    before = opened()
    try:
        yield
    finally:
        if before is not None:
            remember(before)


def hand_over(approved: t.Mapping[str, t.Any]) -> None:
    """Keep the approvals until the evidence of the operation is opened.

    They are not in a variable, because a variable of the command line would override it and could claim false
    approvals.

    :param approved: ``approvals`` as the report shows them, and ``files``, texts by their name in the evidence.
    """
    write(of_run("approved"), json.dumps(approved).encode("ascii"))


def handed_over() -> dict[str, t.Any]:
    """Return what :func:`hand_over` kept, and delete it. Without it, there are no approvals and no files."""
    kept = of_run("approved")
    try:
        approved: dict[str, t.Any] = json.loads(kept.read_bytes())
    except FileNotFoundError:
        return {"approvals": [], "files": {}}
    kept.unlink()
    return approved


def remember_drill(about: t.Mapping[str, t.Any]) -> None:
    """Keep what was approved with a drill, for its tasks after the evidence is sealed."""
    write(of_run("drill"), json.dumps(about).encode("ascii"))


def drill() -> dict[str, t.Any] | None:
    """What :func:`remember_drill` kept in this run. None if there is nothing."""
    try:
        about: dict[str, t.Any] = json.loads(of_run("drill").read_bytes())
    except FileNotFoundError:
        return None
    return about

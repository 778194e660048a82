# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judge the output of ``pgbackrest verify``, which reads every file of a repository. Pure.

``verify`` ends with exit code 0 even if files are damaged or there are no files. So only its output counts. It does not
detect missing WAL segments; repository/wal_chain_rules.py does.
"""

from __future__ import annotations

import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict

#: One archive or backup: name, status, number of checked files, number of valid files.
CHECKED = re.compile(
    r"^\s*(archiveId|backup): ([^,\s]+)(?:, status: ([a-z -]+))?, total .*?checked: (\d+), total valid .*?: (\d+)"
)
#: Number of invalid files, by fault.
COUNTED = re.compile(r"^\s*missing: (\d+), checksum invalid: (\d+), size invalid: (\d+), other: (\d+)")
FAULTS = ("missing", "checksum invalid", "size invalid", "other")
#: Path of an invalid file in the log.
NAMED = re.compile(r"(?:invalid checksum|invalid size|missing file|path not found)[^']*'([^']+)'")
#: Maximum number of files in a reason.
NAMES = 3


def judge(repo: int, text: str, log: str = "") -> list[Check]:
    """Return a check for each archive and backup of the repository.

    :param text: output of ``verify --output=text --verbose``.
    :param log: log of the same command, which names the invalid files.
    """
    found = list(_parts(text))
    if not found:
        return [unread(repo, "pgbackrest verify found no archive and no backup")]
    names = NAMED.findall(log)
    return [_check(repo, part, names) for part in found]


def unread(repo: int, reason: str) -> Check:
    return Check(f"repository {repo}: files", Verdict.UNKNOWN, reason, "files_unread", repo)


class Part(t.NamedTuple):
    """One archive or backup. ``faults``: number of invalid files, by fault."""

    kind: str
    name: str
    status: str
    checked: int
    valid: int
    faults: dict[str, int]


def _parts(text: str) -> t.Iterator[Part]:
    part: Part | None = None
    for line in text.splitlines():
        if begun := CHECKED.match(line):
            if part is not None:
                yield part
            kind = "WAL" if begun[1] == "archiveId" else "backup"
            part = Part(kind, begun[2], begun[3] or "", int(begun[4]), int(begun[5]), {})
        elif part is not None and (counted := COUNTED.match(line)):
            part.faults.update({what: int(number) for what, number in zip(FAULTS, counted.groups(), strict=True)})
    if part is not None:
        yield part


def _check(repo: int, part: Part, names: t.Sequence[str]) -> Check:
    code, label = ("backup_damaged", part.name) if part.kind == "backup" else ("wal_damaged", None)
    return Check(f"repository {repo}: files of {part.kind} {part.name}", *_judged(part, names), code, repo, label)


def _judged(part: Part, names: t.Sequence[str]) -> tuple[Verdict, str]:
    wrong = ", ".join(f"{number} {what}" for what, number in part.faults.items() if number)
    own = [one for one in names if part.name in one]
    shown = f" ({', '.join(own[:NAMES])}{', …' if len(own) > NAMES else ''})" if own else ""
    if part.status in ("in-progress", "in progress") and not wrong:
        return Verdict.UNKNOWN, "pgBackRest is still taking this backup, or it has failed and the next one removes it"
    if wrong or part.valid < part.checked or part.status not in ("", "valid"):
        reason = wrong or part.status or f"{part.checked - part.valid} not valid"
        return Verdict.FAILED, f"pgBackRest checked {part.checked} files: {reason}{shown}"
    if not part.checked:
        return Verdict.UNKNOWN, "pgBackRest found no file to check"
    return Verdict.PASSED, f"{part.checked} files have the checksum that they were stored with"

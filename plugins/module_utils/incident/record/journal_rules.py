# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The journal of an incident: JSON lines that several hosts keep and that can be merged in any order. Pure.

Each line names the SHA-256 of the newest lines that its writer knew (``parents``). So a changed or removed line is
detected if a later line exists. Two runs that could not see each other's hosts leave two newest lines, and the next
line names both.
"""

from __future__ import annotations

import json
import typing as t
from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence.hash_chain import GENESIS, canonical, link

Entry = dict[str, t.Any]

SCHEMA = "fraiseql.resilience/incident/1"
#: The texts that every entry has, and those of some kinds. Without them, a damaged line would stop the playbook.
TEXTS = ("kind", "recorded_at", "occurred_at", "by")
TEXTS_OF: t.Final = {
    "opened": ("cluster", "severity", "summary"),
    "severity": ("severity",),
    "role": ("role", "person"),
    "summary": ("summary",),
    "impact": ("impact",),
    "progress": ("progress",),
    "note": ("text",),
    "reached": ("what",),
    "decided": ("what",),
    "reported": ("what",),
    "action": ("text",),
    "message": ("next_update",),
    "channel": ("channel", "link"),
    # Written by the first response, which no person began.
    "alerts": ("text",),
    "found": ("text", "level"),
    "told": ("until",),
}


@dataclass(frozen=True)
class Journal:
    """``entries``: in the order in which they were recorded. ``heads``: the hashes of the newest lines. ``problems``:
    one message for each error; empty if no line was changed or removed.
    """

    entries: tuple[Entry, ...] = ()
    heads: tuple[str, ...] = ()
    problems: tuple[str, ...] = ()


def read(text: str) -> Journal:
    """Parse a journal and check its hashes. Never raises: errors go to ``problems``."""
    entries: dict[str, Entry] = {}
    problems = []
    for number, line in enumerate(text.splitlines(), start=1):
        entry = _parsed(line)
        if entry is None:
            problems.append(f"line {number} of the journal cannot be read")
        else:
            entries[link(line.encode("utf-8"))] = entry
    known = {parent for entry in entries.values() for parent in entry["parents"]}
    problems += [
        f"an entry before '{entry['kind']}' of {entry['recorded_at']} was changed or removed"
        for entry in entries.values()
        if not entries.keys() >= set(entry["parents"])
    ]
    return Journal(tuple(entries.values()), tuple(sorted(entries.keys() - known)), tuple(problems))


def merged(*texts: str) -> str:
    """All lines of these journals, each one once. The result does not depend on the order of the texts."""
    lines = {line for text in texts for line in text.splitlines()}
    return "".join(f"{line}\n" for line in sorted(lines, key=_place))


def added(text: str, entries: Iterable[Mapping[str, t.Any]]) -> str:
    """The journal with new entries at its end."""
    for place, entry in enumerate(entries):
        own = {"schema": SCHEMA, "parents": list(read(text).heads), "place": place}
        line = canonical({**entry, **own}).decode("ascii")
        text += f"{line}\n"
    return text


def chained_lines(records: Iterable[Mapping[str, t.Any]]) -> str:
    """The records as JSON lines. Each line has its number, and the SHA-256 of the line before it."""
    head, lines = GENESIS, []
    for number, record in enumerate(records, start=1):
        line = canonical({**record, "n": number, "previous": head})
        head = link(line)
        lines.append(line.decode("ascii") + "\n")
    return "".join(lines)


def _parsed(line: str) -> Entry | None:
    try:
        entry = json.loads(line)
    except ValueError:
        return None
    if not isinstance(entry, dict) or entry.get("schema") != SCHEMA or not _chained(entry):
        return None
    needed = (*TEXTS, *TEXTS_OF.get(str(entry.get("kind")), ()))
    return entry if all(isinstance(entry.get(name), str) for name in needed) else None


def _chained(entry: Entry) -> bool:
    parents = entry.get("parents")
    return isinstance(parents, list) and set(map(type, parents)) <= {str} and isinstance(entry.get("place"), int)


def _place(line: str) -> tuple[str, int, str]:
    """Order by time. Entries of one run have the same time, and then their own order."""
    entry = _parsed(line)
    return ("", 0, line) if entry is None else (entry["recorded_at"], int(entry["place"]), line)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare what `site --check --diff` shows to its reader with what the real run changes. Pure."""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass

#: A file without a diff, or a whole directory.
NAMED = re.compile(r"([\w.-]+): (/\S+) changes")
#: A file that a task removes. Its content may be secret, so it has no diff.
REMOVED = re.compile(r"changed: \[([\w.-]+)\] => \(item=(/\S+)\)")
#: The files of Linux users and groups. The plan shows the task that changes them.
ACCOUNTS = re.compile(r"/etc/(passwd|group|shadow|gshadow|subuid|subgid)-?")
#: The collection's own lists of the files that it has written.
RECORDS = {"/etc/fraiseql-resilience/created.json", "/etc/fraiseql-resilience/written.json"}
#: Python writes this cache when a program imports a module. It is announced with that module.
BYTECODE = re.compile(r"__pycache__/(\w+)\.[\w-]+\.pyc$")
#: Patroni writes this file from its configuration. The test compares the settings instead.
OF_PATRONI = re.compile(r"/etc/postgresql/.*/postgresql(\.base)?\.conf\.backup|/etc/postgresql/.*/postgresql\.conf")


@dataclass(frozen=True)
class State:
    """``files``: host, hash and path. ``settings``: host, name and value. ``started``: when each server started."""

    files: set[tuple[str, ...]]
    settings: set[tuple[str, ...]]
    started: t.Mapping[str, str]


def announced(plan: str) -> dict[tuple[str, str], list[str]]:
    """Return the lines that the plan adds, by host and path. A diff precedes the line with its host."""
    found: dict[tuple[str, str], list[str]] = {place: [] for place in NAMED.findall(plan) + REMOVED.findall(plan)}
    diffs: dict[str, list[str]] = {}
    lines: list[str] = []
    for line in plan.splitlines():
        if line.startswith("+++ after: "):
            lines = diffs.setdefault(line.removeprefix("+++ after: ").replace("//", "/"), [])
        elif bundled := re.fullmatch(r"(/\S+): as in the collection", line):
            diffs[bundled[1]] = []
        elif line.startswith("+"):
            lines.append(line[1:])
        elif host := re.match(r"changed: \[([^] ]+)", line):
            found |= {(host[1], path): added for path, added in diffs.items()}
            diffs = {}
    return found


def of_files(
    plan: str, before: State, after: State, directories: t.Collection[tuple[str, str]], *, patroni: bool
) -> list[str]:
    """``directories``: by host, the announced paths that are directories after the run."""
    named = announced(plan).keys()
    changed = {(host, path) for host, _hash, path in before.files ^ after.files}
    accounts = {
        host
        for task in plan.split("\nTASK [")
        if re.match(r".* Linux (user|group)", task)
        for host in re.findall(r"changed: \[([^]]+)", task)
    }

    def is_announced(host: str, path: str) -> bool:
        within = any(host == other and folder.endswith("/") and path.startswith(folder) for other, folder in named)
        implied = (ACCOUNTS.fullmatch(path) and host in accounts) or (patroni and OF_PATRONI.fullmatch(path))
        return (host, BYTECODE.sub(r"\1.py", path)) in named or within or bool(implied) or path in RECORDS

    return [
        *(f"{host}: {path} changed" for host, path in sorted(changed) if not is_announced(host, path)),
        *(
            f"{host}: {path} did not change"
            for host, path in sorted(named - changed - set(directories))
            if path.startswith(("/etc/", "/usr/local/"))
        ),
    ]


def of_settings(plan: str, before: State, after: State) -> list[str]:
    """A setting is announced with its value in a diff, or by its name in the notes of the adoption."""
    notes = plan.partition("Show what the adoption keeps and changes]")[2].partition("\nTASK")[0]
    noted = {
        word for line in notes.splitlines() if " keeps these values" not in line for word in re.findall(r"\w+", line)
    }
    added = {
        (host, line.partition(" =")[0]) for (host, path), lines in announced(plan).items() for line in lines
        if path.startswith("/etc/postgresql/")
    }  # fmt: skip
    changed = {(host, name) for host, name, _value in before.settings ^ after.settings}
    return [f"{host}: {name} changed" for host, name in sorted(changed - added) if name not in noted]


def of_restarts(plan: str, before: State, after: State) -> list[str]:
    planned = " ".join(re.findall(r"Restarts in this order: (.*?)\. ", plan))
    return [
        f"{host} {'did not restart' if host in planned else 'restarted'}"
        for host, started in before.started.items()
        if (started != after.started[host]) != (host in planned)
    ]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that the playbook site has written, and whose handlers may not have run. Control node only.

A run that fails or is killed loses its handlers. The next run would find the files in place, and the services would
keep their old settings. So the host lists such files for each role, and they count as changed until the role has
started its units. The lists are in /run, because a boot applies all files.
"""

from __future__ import annotations

import shlex
import typing as t
from collections.abc import Iterable, Mapping

#: The playbook site sets this variable to the beginning of each list's path, and removes the lists at its end.
VARIABLE: t.Final = "__resilience_unapplied"
LINE: t.Final = "unapplied "


def list_of(variables: Mapping[str, t.Any]) -> str | None:
    """The path of the running role's list. None outside of site, and in a change that hosts undo by themselves."""
    if VARIABLE in variables and "role_name" in variables and variables.get("__resilience_restarts_here", True):
        return shlex.quote(f"{variables[VARIABLE]}.{variables['role_name']}")
    return None


def adding(path: str, files: Iterable[str]) -> str:
    """The shell command that adds files to a list."""
    return f"printf '{LINE}%s\\n' {shlex.join(files)} >>{path}"


def listed(printed: str) -> set[str]:
    return {line.removeprefix(LINE) for line in printed.splitlines() if line.startswith(LINE)}

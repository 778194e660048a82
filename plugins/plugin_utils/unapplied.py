# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that the playbook site has written, and whose handlers may not have run. Control node only.

A run that fails or is killed loses its handlers. The next run would find the files in place, and the services would
keep their old settings. So the host lists such files for each role, and they count as changed until the role has
started its units. The lists are in /run, because a boot applies all files.

A run with tags may skip a file or its handler. So it has lists of its own, which a run without tags reads, too.
"""

from __future__ import annotations

import shlex
import typing as t
from collections.abc import Iterable, Mapping

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.shell import ask

#: The playbook site sets this variable to the beginning of each list's path, and removes the lists at its end.
VARIABLE: t.Final = "__resilience_unapplied"
LINE: t.Final = "unapplied "


class Lists(t.NamedTuple):
    """For a shell: the path of the list that this run writes, and the pattern of those that it applies."""

    own: str
    applied: str


def lists_of(variables: Mapping[str, t.Any]) -> Lists | None:
    """The running role's lists. None outside of site, and in a change that hosts undo by themselves."""
    if VARIABLE in variables and "role_name" in variables and variables.get("__resilience_restarts_here", True):
        beginning, role = shlex.quote(variables[VARIABLE]), shlex.quote(variables["role_name"])
        return Lists(f"{beginning}.{role}", f"{beginning}*.{role}")
    return None


def add(action: ActionBase, lists: Lists, files: Iterable[str]) -> None:
    """:raises CommandFailed: the list cannot be written. Then the files must not be written either."""
    answer = ask(action, f"printf '{LINE}%s\\n' {shlex.join(files)} >>{lists.own}")
    if answer.rc:
        raise CommandFailed(
            f"cannot write {lists.own}, the list of files that need a restart: {answer.stderr}",
            next_step="free some space on that file system, and run this command again",
        )


def listed(printed: str) -> set[str]:
    return {line.removeprefix(LINE) for line in printed.splitlines() if line.startswith(LINE)}

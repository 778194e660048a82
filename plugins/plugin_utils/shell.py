# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run a shell command on a host, and return only what the command itself printed. Control node only.

Ansible runs the command in a terminal. The output then also contains the lecture and the warnings of sudo, the blank
line that su prints after its prompt, and the banner of the login shell. Marks separate the command's own output.
"""

from __future__ import annotations

import re
import shlex
import typing as t

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError

MARK: t.Final = "fraiseql-resilience-answer"
#: Output, exit code and errors of a command that :func:`marked` wrapped.
ANSWER: t.Final = re.compile(rf"^{MARK}\n(.*)\n{MARK} ([0-9]+)\n(.*)\n{MARK}$", re.MULTILINE | re.DOTALL)


class Answer(t.NamedTuple):
    """Output and errors of a command, without trailing line ends, and its exit code."""

    rc: int
    stdout: str
    stderr: str


def marked(command: str) -> str:
    """The command for a POSIX shell, with marks around its output and its errors. A pager would wait for a key."""
    return (
        f"exec 3>&1; printf '\\n%s\\n' {MARK}; "
        f"errors=$(PAGER=cat SYSTEMD_PAGER=cat sh -c {shlex.quote(command)} 2>&1 >&3 3>&-); "
        f'printf \'\\n%s %s\\n%s\\n%s\\n\' {MARK} "$?" "$errors" {MARK}'
    )


def answer_in(printed: str) -> Answer | None:
    """The answer of a command that :func:`marked` wrapped. None if the command did not run to its end."""
    found = ANSWER.search(re.sub("\r+\n", "\n", printed))
    return None if found is None else Answer(int(found[2]), found[1].rstrip("\n"), found[3].rstrip("\n"))


def ask(action: ActionBase, command: str, *, sudoable: bool = True) -> Answer:
    """Run a command on the host of ``action``.

    :param sudoable: true runs the command as the task's become user, false as the login user.
    :raises UnknownError: the command did not run to its end.
    """
    ended = action._low_level_execute_command(marked(command), sudoable=sudoable)
    answer = answer_in(str(ended["stdout"]))
    if answer is None:
        printed = " ".join(f"{ended['stdout']} {ended['stderr']}".split())
        raise UnknownError(
            f"Ansible could not run a shell command on this host: {printed or 'no output'} (exit code {ended['rc']})",
            next_step="check that Ansible can log in to this host and become root there (ansible_user, ansible_become)",
        )
    return answer

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Every error that this collection raises on purpose.

    ResilienceError
    ├── InputError          the user's input is wrong
    ├── RefusedError        a safety check failed
    ├── UnknownError        a required fact could not be determined in time
    └── CommandError        a program failed
        ├── CommandFailed       ... with an unexpected exit code, or at its start
        └── CommandTimedOut     ... because it did not end before its deadline; it was killed

A module's ``main`` catches ``ResilienceError`` once and answers ``fail_json(**error.as_result())``.
An error knows only what its own task changed. plugin_utils/changes.py decides whether the run changed anything.

The next step is data: a playbook with its variables, or a shell command on a host. Only the control node knows its own
command line, so plugin_utils/advice.py builds ``next_command`` there. The user can copy that command as it is.
"""

from __future__ import annotations

import typing as t

#: An error keeps this many characters from the end of a program's stderr.
STDERR_TAIL = 2000
#: Result fields from which the control node builds ``next_command``.
ADVICE: t.Final = ("next_playbook", "next_variables", "next_shell", "next_host")


class ResilienceError(Exception):
    """A failure with the given value, the possible values, the next step, and whether its task changed anything.

    :param next_step: the next step in words. The default is made from the parameters below.
    :param next_playbook: the playbook that repairs the problem, such as ``rejoin``. The control node adds the cluster
        and the confirmation.
    :param next_variables: variables for that playbook. Without ``next_playbook``, the current playbook is run again
        with them. ``None`` removes a variable that the user gave, or an option such as ``--limit``.
    :param next_shell: a command for root's shell on ``next_host``, or on the host of the task. On ``localhost`` it is
        for the user's own shell. If a playbook is given, too, it runs after this command.
    """

    def __init__(
        self,
        message: str,
        *,
        given: t.Any = None,
        possible: t.Any = None,
        next_step: str | None = None,
        next_playbook: str | None = None,
        next_variables: t.Mapping[str, t.Any] | None = None,
        next_shell: str | None = None,
        next_host: str | None = None,
        changed: bool = False,
    ) -> None:
        super().__init__(message)
        self.message = message
        self.given = given
        self.possible = possible
        self.next_playbook = next_playbook
        self.next_variables = next_variables
        self.next_shell = next_shell
        self.next_host = next_host
        self.next_step = next_step or self._advised()
        self.changed = changed

    def as_result(self) -> dict[str, t.Any]:
        """The error as arguments of ``fail_json``.

        ``msg`` holds the complete text, ``problem`` the text without the next step, and the other fields their parts.
        """
        advice = "" if self.next_step is None else f" Next: {self.next_step.rstrip('.')}."
        result: dict[str, t.Any] = {
            "msg": self._problem() + advice,
            "problem": self._problem(),
            "error": type(self).__name__,
            "changed": self.changed,
        }
        for key in ("given", "possible", "next_step", *ADVICE):
            value = getattr(self, key)
            if value is not None:
                result[key] = dict(value) if isinstance(value, t.Mapping) else value
        return result

    def _problem(self) -> str:
        parts = [self.message if self.message.endswith("?") else self.message.rstrip(".") + "."]
        if self.given is not None:
            parts.append(f"Given: {self.given}.")
        if self.possible is not None:
            parts.append(f"Possible: {self.possible}.")
        return " ".join(parts)

    def _advised(self) -> str | None:
        """The next step in words, for readers who do not see ``next_command``."""
        steps = []
        if self.next_shell is not None:
            steps.append(f"run {self.next_shell}" + (f" on {self.next_host}" if self.next_host else ""))
        if self.next_playbook is not None:
            steps.append(f"run the playbook {self.next_playbook}{self._changes()}")
        elif self.next_variables is not None:
            steps.append(f"run the same command again{self._changes()}")
        return ", then ".join(steps) or None

    def _changes(self) -> str:
        given = (self.next_variables or {}).items()
        added = " and ".join(_shown(name, value) for name, value in given if value is not None)
        left_out = " and ".join(name for name, value in given if value is None)
        return (f" with {added}" if added else "") + (f" without {left_out}" if left_out else "")


def _shown(name: str, value: t.Any) -> str:
    """The variable as a person types it after ``-e``. Ansible cuts an unquoted value at its first space."""
    text = str(value).lower() if isinstance(value, bool) else str(value)
    return f"""'{name}="{text}"'""" if " " in text else f"{name}={text}"


class InputError(ResilienceError):
    """The user's input is wrong."""


class RefusedError(ResilienceError):
    """A safety check failed, so the operation did not start or did not continue."""


class UnknownError(ResilienceError):
    """A required fact could not be determined in time. The operation stops; it never takes this for a success."""


class CommandError(ResilienceError):
    """A program failed.

    ``argv`` never holds a secret: programs get secrets by environment, stdin or files.
    """

    def __init__(
        self,
        message: str,
        *,
        argv: t.Sequence[str] = (),
        rc: int | None = None,
        stderr: str = "",
        changed: bool = False,
        **advice: t.Any,
    ) -> None:
        super().__init__(message, changed=changed, **advice)
        self.argv = list(argv)
        self.rc = rc
        self.stderr_tail = stderr[-STDERR_TAIL:]

    def as_result(self) -> dict[str, t.Any]:
        return {**super().as_result(), "argv": self.argv, "rc": self.rc, "stderr_tail": self.stderr_tail}


class CommandFailed(CommandError):
    """A program ended with an unexpected exit code, or could not be started."""


class CommandTimedOut(CommandError):
    """A program did not end before its deadline. It was killed with all its child processes."""

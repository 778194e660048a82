# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rows of tables on their way from the repository host to the primary, in a repository.

    archive/<stanza>/<id>/rows-<run>-<table>.<part>    encrypted with a passphrase that only this run knows

Repository host and members already exchange WAL this way, so the rows need no new connection.
"""

from __future__ import annotations

import contextlib
import hashlib
import shlex
import typing as t
from dataclasses import dataclass
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import own_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import Table

PREFIX = "rows-"
#: pgBackRest cannot read a pipe, so each part is first written to a file.
PART = "64M"
CIPHER = "openssl enc -aes-256-cbc -pbkdf2 -pass env:ROWS_PASSPHRASE"
#: A timer removes the rows of a killed run after this time, if no other run follows.
KEPT_SECONDS = 86400


@dataclass(frozen=True)
class StoredRows:
    """The rows of one run in the repository ``repo``."""

    client: Client
    repo: int
    passphrase: str

    @property
    def env(self) -> dict[str, str]:
        """The environment of :meth:`reading`. Other users could see an argument."""
        return {**self.client.env, "ROWS_PASSPHRASE": self.passphrase}

    def store(self, table: Table, argv: t.Sequence[str], folder: Path, timeout: float) -> None:
        """Store what a program prints as the rows of the table. ``folder`` holds one part at a time.

        :raises CommandError: the program or pgBackRest failed.
        """
        push, env = own_files.pushing(self.client, self.repo)
        each = f'cat >"$FILE" || exit; {push}; rm "$FILE"'
        prefix = str(folder / self._of(table))
        split = ["split", f"--bytes={PART}", "--suffix-length=6", f"--filter={each}", "-", prefix]
        script = f"{shlex.join(argv)} | gzip --fast | {CIPHER} | SHELL=/bin/sh {shlex.join(split)}"
        self.client.run(
            ["bash", "-o", "pipefail", "-c", script], timeout=timeout, user=self.client.user, env=env | self.env
        )

    def reading(self, table: Table) -> str:
        """Return a shell command that prints the rows of the table. With pipefail, it fails if a part is missing.

        :raises UnknownError: the repository has no rows of this table.
        """
        if not (parts := own_files.listed(self.client, self.repo, self._of(table))):
            raise UnknownError(
                f"repository {self.repo} does not have the rows of {table}. Another run may have removed them",
                next_step="run the playbook restore_table again",
            )
        folder = next(iter(parts.values())).rpartition("/")[0]
        return f"{self._for_each(folder, self._of(table), 'repo-get')} | {CIPHER} -d | gzip -dc"

    def remove(self) -> bool:
        """Remove this run's rows. Only the repository host can do that. Returns whether there were any."""
        return self.remove_files(list(own_files.listed(self.client, self.repo, self._run).values()))

    def of_other_runs(self) -> list[str]:
        """Return the paths of all rows in the repository, before this run stores its own."""
        return list(own_files.listed(self.client, self.repo, PREFIX).values())

    def remove_files(self, paths: t.Sequence[str]) -> bool:
        for path in paths:
            self.client.call(f"--repo={self.repo}", "repo-rm", path)
        return bool(paths)

    def remove_later(self) -> None:
        """Set a timer that removes the rows, in case this run is killed. Needs root."""
        script = self._for_each(f"archive/{self.client.stanza}", self._run, "repo-rm", "--recurse")
        timer = ["systemd-run", "--quiet", f"--on-active={KEPT_SECONDS}", f"--uid={self.client.user}"]
        with contextlib.suppress(CommandError):
            self.client.run([*timer, "--", "sh", "-c", script], timeout=10, check=False)

    def _for_each(self, folder: str, prefix: str, command: str, depth: str = "") -> str:
        """A shell command that runs a command of pgBackRest for each file with this prefix, sorted by name."""
        pgbackrest = shlex.join(
            self.client.argv("--log-level-console=off", "--log-level-stderr=warn", f"--repo={self.repo}")
        )
        listing = f"{pgbackrest} repo-ls {depth} {shlex.quote(folder)} | grep --fixed-strings {prefix}"
        return f"{listing} | xargs -I {{}} {pgbackrest} {command} {shlex.quote(folder)}/{{}}"

    @property
    def _run(self) -> str:
        """The beginning of this run's names. It does not reveal the passphrase."""
        return f"{PREFIX}{_token(self.passphrase)}-"

    def _of(self, table: Table) -> str:
        return f"{self._run}{_token(f'{self.passphrase} {table}')}."


def _token(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:16]

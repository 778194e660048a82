# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what a member's PostgreSQL has logged."""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass, replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner

#: At most this many bytes are read from the end of the server's log.
LOG_TAIL_BYTES = 64 * 1024
#: With logging_collector, this is the last line in Debian's log file.
COLLECTED = re.compile(r'Future log output will appear in directory "(.+)"')
NEWEST_LOG = 'cd "$1" && cd "$2" && ls -t | grep -v "[.]\\(csv\\|json\\)$" | head -n 1 | xargs -d "\\n" tail -c "$3" --'


def path_of(member: t.Mapping[str, t.Any]) -> str:
    return f"/var/log/postgresql/postgresql-{member['version']}-{member['cluster_name']}.log"


@dataclass(frozen=True)
class ServerLog:
    """A server's log from the byte ``begin`` on."""

    path: str
    data_dir: str
    os_user: str
    run: Runner
    begin: int

    @classmethod
    def from_now(cls, path: str, data_dir: str, os_user: str, run: Runner) -> ServerLog:
        return cls(path, data_dir, os_user, run, _size(path))

    @classmethod
    def of(cls, member: t.Mapping[str, t.Any], run: Runner) -> ServerLog:
        return cls.from_now(path_of(member), member["data_dir"], member["os_user"], run)

    def read(self) -> str:
        """The new lines. Root reads no log itself, because the user postgres can put a link in its place."""
        with owned_files.as_user(self.os_user):
            text = _read_from(self.path, self.begin)
            collected = COLLECTED.search(text or _read_from(self.path, 0).rstrip().rpartition("\n")[2])
        if not collected:
            return text
        argv = ["sh", "-c", NEWEST_LOG, "log", self.data_dir, collected[1], str(LOG_TAIL_BYTES)]
        newest = self.run(argv, timeout=10, user=self.os_user, check=False).stdout
        # The file may also have the lines of earlier starts.
        return newest.rpartition("starting PostgreSQL")[2] or text

    def tail(self) -> str:
        """The lines since the server's last start."""
        return replace(self, begin=0).read().rpartition("starting PostgreSQL")[2]


def _size(path: str) -> int:
    try:
        return Path(path).stat().st_size
    except OSError:
        return 0


def _read_from(path: str, begin: int) -> str:
    try:
        with owned_files.opened(Path(path)) as log:
            size = _size(path)
            # A log that is shorter than before has been rotated, so all of it is new.
            log.seek(max(begin if begin <= size else 0, size - LOG_TAIL_BYTES))
            return log.read().decode("utf-8", errors="replace")
    except OSError:
        return ""

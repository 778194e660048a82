# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Another member as this one reaches it, with the login of its standbys."""

from __future__ import annotations

import contextlib
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import conninfo
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Source
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    history_file_name,
    parse_history,
)

#: For members whose descriptor is from a version that did not name them.
CA = "/etc/fraiseql-resilience/tls/ca.crt"
PASSFILE = "/etc/fraiseql-resilience/replication.pgpass"
USER = "resilience_replicator"
#: Timeout in seconds for one query.
ASK_SECONDS = 5.0


@dataclass(frozen=True)
class Primary:
    """The primary to follow, queried with the login of its standbys."""

    name: str
    address: str
    port: int
    user: str
    bin_dir: str
    os_user: str
    run: Runner
    ca: str = CA
    passfile: str = PASSFILE

    @classmethod
    def of(cls, member: t.Mapping[str, t.Any], name: str, user: str = USER, *, run: Runner) -> Primary:
        """The member called ``name``.

        :raises RefusedError: there is no such member, or it is the member itself.
        """
        others = {peer["name"]: peer for peer in member["peers"] if peer["name"] != member["name"]}
        if name not in others:
            raise RefusedError(
                f"{member['name']} cannot stream from {name}, because {name} is not another member of its cluster",
                given=f"the other members are {', '.join(sorted(others)) or 'none'}",
                next_step="run the playbook rejoin, which finds the primary by itself",
                next_playbook="rejoin",
            )
        peer = others[name]
        known = {"ca": member.get("ca", CA), "passfile": member.get("replication_pgpass", PASSFILE)}
        user = member.get("replication_user", user)
        return cls(name, peer["address"], peer["port"], user, member["bin_dir"], member["os_user"], run, **known)

    def conninfo(self, **more: str) -> str:
        given = {
            "host": self.address, "port": str(self.port), "user": self.user, "dbname": "postgres",
            "sslmode": "verify-full", "sslrootcert": self.ca, "passfile": self.passfile, "connect_timeout": "3",
            # A lost primary ends a long request.
            "keepalives_idle": "5", "keepalives_interval": "5", "keepalives_count": "6", **more,
        }  # fmt: skip
        return conninfo(given)

    def ask(self, command: str, *, timeout: float = ASK_SECONDS, **more: str) -> str:
        argv = [f"{self.bin_dir}/psql", "-XAtqw", "-v", "ON_ERROR_STOP=1", "-d", self.conninfo(**more), "-c", command]
        return self.run(argv, timeout=timeout, user=self.os_user).stdout

    def renew_slot(self, slot: str) -> None:
        """Create a missing slot, and replace a slot that has lost its WAL: no standby can stream from it again.

        A slot that was never used is replaced, too. It retains no WAL, so nothing is lost.
        """
        kind, restart_lsn, _timeline = (
            self.ask(f'READ_REPLICATION_SLOT "{slot}"', replication="true").strip().split("|")
        )
        if restart_lsn and not self._is_lost(slot):
            return
        if kind:
            self.ask(f'DROP_REPLICATION_SLOT "{slot}"', replication="true")
        self.ask(f'CREATE_REPLICATION_SLOT "{slot}" PHYSICAL', replication="true")

    def _is_lost(self, slot: str) -> bool:
        """A slot that idle_replication_slot_timeout has invalidated (PostgreSQL 18) still has its position."""
        status = f"SELECT wal_status FROM pg_catalog.pg_replication_slots WHERE slot_name = '{slot}'"
        try:
            return self.ask(status).strip() == "lost"
        except CommandError:
            # A primary without free connections still accepts standbys.
            return False

    def identify(self, role: str = "any") -> Source:
        """The primary's cluster, timeline and history, over the replication protocol: the right REPLICATION is enough.

        :param role: what the member must be, as libpq's ``target_session_attrs``.
        :raises UnknownError: the primary does not answer.
        """
        try:
            identity = self.ask("IDENTIFY_SYSTEM", replication="true", target_session_attrs=role)
            system_id, timeline, flushed = identity.split("|")[:3]
            history = ""
            if timeline != "1":
                answer = self.ask(f"TIMELINE_HISTORY {timeline}", replication="true")
                history = answer.removeprefix(f"{history_file_name(int(timeline))}|")
            return Source(self.name, system_id, int(timeline), parse_history(history), flushed)
        except (CommandError, ValueError) as error:
            raise UnknownError(
                f"the primary {self.name} does not report its timeline: {getattr(error, 'stderr_tail', '') or error}",
                next_step=f"make sure that {self.name} accepts replication connections from this host,"
                " then run the playbook rejoin",
                next_playbook="rejoin",
            ) from error


def find(member: t.Mapping[str, t.Any], *, run: Runner) -> Source | None:
    """The history of the other member that accepts writes; None if no such member answers."""
    for peer in member["peers"]:
        with contextlib.suppress(RefusedError, UnknownError):
            return Primary.of(member, peer["name"], run=run).identify("read-write")
    return None

#!/usr/bin/python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks Patroni for a switchover as soon as the gateway holds the clients.

    armed ──NOTIFY resilience_switchover with the token──> Patroni is asked ──> switched
      ├── deadline ──> expired                    │              └── it refuses ──> failed
      │                                           └── the candidate does not keep up ──> stayed
      └── SIGTERM ──> disarmed

Before the notification, nothing is changed. Without Patroni, stop_when_drained.py is used instead.
"""

from __future__ import annotations

import sys
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import patroni
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.etcd import Etcd
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import leader_lock

# This program is packed into one file, and its neighbour is not a part of it.
sys.path.append(str(Path(sys.argv[0]).parent))
import gateway_word

#: Timeout in seconds for Patroni's answer, which comes when the candidate is the leader.
ANSWER_SECONDS = 60
#: Seconds until a member that was just admitted must have told etcd so. Patroni does that once in each loop.
ADMITTED_SECONDS = 20


def main() -> int:
    given = gateway_word.parser("Ask Patroni for a switchover once the gateway holds the clients.").parse_args()
    return gateway_word.run(given, Switch())


class Switch:
    """Patroni stops the primary and promotes the candidate."""

    def __init__(self) -> None:
        self._etcd: Etcd | None = None
        self._archive_command = ""

    def prepare(self, primary: gateway_word.Primary) -> None:
        """Wait until Patroni accepts the candidate, and log in to etcd, unless it is that of an adopted Patroni."""
        self._archive_command = primary.ask("SHOW archive_command")
        try:
            poll(
                lambda: None if candidate(primary).get("tags", {}).get("nofailover") else True,
                timeout=ADMITTED_SECONDS, interval=0.2, what=f"Patroni may promote {primary.candidate}",
            )  # fmt: skip
            if "config" not in primary.member["patroni"]:
                self._etcd = Etcd.of_patroni(patroni.CONFIG, run)
                self._etcd.read()
        except ResilienceError as error:
            raise gateway_word.Obstacle(error.message) from error

    def act(self, primary: gateway_word.Primary) -> tuple[str, str]:
        with ThreadPoolExecutor(1) as thread:
            asked = thread.submit(ask, primary)
            gateway_word.within(
                ANSWER_SECONDS, lambda: primary.end_senders() or asked.done() or self._hand_over(primary)
            )
            gateway_word.within(ANSWER_SECONDS, lambda: primary.end_senders() or asked.done())
        try:
            asked.result()
            archive_the_rest(primary, self._archive_command)
        except ResilienceError as error:
            return "failed", error.message
        return "switched", ""

    def _hand_over(self, primary: gateway_word.Primary) -> bool:
        return self._etcd is not None and leader_lock.hand_over(primary.member, primary.candidate, self._etcd, run)


def archive_the_rest(primary: gateway_word.Primary, command: str) -> None:
    """A Patroni without the lock ends its server at once, also the archiver. A standby archives nothing.

    :raises CommandError: a segment is not archived.
    """
    if gateway_word.within(ANSWER_SECONDS, primary.has_ended):
        for name in primary.unarchived():
            filled = "%".join(part.replace("%p", f"pg_wal/{name}").replace("%f", name) for part in command.split("%%"))
            run(["sh", "-c", f'cd "$0" && {filled}', str(primary.data)], timeout=ANSWER_SECONDS)
            status = primary.data / "pg_wal" / "archive_status"
            (status / f"{name}.ready").replace(status / f"{name}.done")


def candidate(primary: gateway_word.Primary) -> dict[str, t.Any]:
    """The candidate as Patroni lists it."""
    members = patroni.Api(primary.member).get("cluster")["members"]
    return next((one for one in members if one["name"] == primary.candidate), {})


def ask(primary: gateway_word.Primary) -> None:
    """Request the switchover, and wait for its end.

    Patroni's request switchover accepts only a synchronous standby. Its request failover also stops the primary
    cleanly, and the candidate has replayed all that the clients have written.
    """
    is_reserve = candidate(primary).get("role") == "replica"
    request = {"candidate": primary.candidate, **({} if is_reserve else {"leader": primary.member["name"]})}
    patroni.Api(primary.member).change("failover" if is_reserve else "switchover", "POST", request, ANSWER_SECONDS)


if __name__ == "__main__":
    sys.exit(main())

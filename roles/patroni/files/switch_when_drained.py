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

import http.client
import json
import ssl
import sys
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import gateway_word

#: Timeout in seconds for Patroni's answer, which comes when the candidate is the leader.
ANSWER_SECONDS = 60


def main() -> int:
    given = gateway_word.parser("Ask Patroni for a switchover once the gateway holds the clients.").parse_args()
    return gateway_word.run(given, Switch())


class Switch:
    """Patroni stops the primary and promotes the candidate."""

    def prepare(self, primary: gateway_word.Primary) -> None:
        """Do nothing: Patroni already runs on both members."""

    def act(self, primary: gateway_word.Primary) -> tuple[str, str]:
        with ThreadPoolExecutor(1) as thread:
            asked = thread.submit(
                ask, primary.member, {"leader": primary.member["name"], "candidate": primary.candidate}
            )
            gateway_word.within(ANSWER_SECONDS, lambda: primary.end_senders() or asked.done())
        code, said = asked.result()
        return ("switched", "") if code == 200 else ("failed", f"Patroni answers {code}: {said}")


def ask(member: dict[str, t.Any], request: dict[str, str]) -> tuple[int, str]:
    """Request a switchover. Returns the status and the text of Patroni's answer."""
    patroni = member["patroni"]
    # An adopted Patroni keeps its API, which may have no TLS and no password.
    login = Path(patroni["authorization"]).read_text(encoding="utf-8") if "authorization" in patroni else ""
    if patroni.get("plain"):
        connection = http.client.HTTPConnection(member["address"], patroni["port"], timeout=ANSWER_SECONDS)
    else:
        context = ssl.create_default_context(cafile=patroni["ca"])
        context.load_cert_chain(patroni["cert"], patroni["key"])
        connection = http.client.HTTPSConnection(
            member["address"], patroni["port"], timeout=ANSWER_SECONDS, context=context
        )
    try:
        connection.request("POST", "/switchover", json.dumps(request), {"Authorization": login} if login else {})
        answer = connection.getresponse()
        return answer.status, answer.read().decode("utf-8", "replace")
    except http.client.HTTPException as error:
        raise OSError(f"Patroni's answer is not HTTP: {error!r}") from error
    finally:
        connection.close()


if __name__ == "__main__":
    sys.exit(main())

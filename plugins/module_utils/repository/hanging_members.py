# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a member that is off or frozen from delaying pgBackRest on the repository host.

For a backup or a check, pgBackRest connects to each member. It tries a host that is off for half a minute. The kernel
of a frozen host still accepts the connection, and pgBackRest then waits for its protocol-timeout: half an hour.
"""

from __future__ import annotations

import contextlib
import itertools
import socket
from concurrent.futures import ThreadPoolExecutor

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import own_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

#: TCP repeats a lost first packet after one second, and again after three.
CONNECT_SECONDS, ANSWER_SECONDS = 3.5, 10.0


def left_out(client: Client) -> list[str]:
    """Return the options with which pgBackRest skips each member that hangs. It then warns about this member."""
    known = own_files.section(client, client.stanza)
    members = [name.removesuffix("-host") for name in known if name.startswith("pg") and name.endswith("-host")]

    def silent(pg: str) -> bool:
        return hangs(known[f"{pg}-host"], int(known.get(f"{pg}-port", 5432)), int(known.get(f"{pg}-host-port", 22)))

    with ThreadPoolExecutor(len(members) or 1) as pool:
        hanging = list(itertools.compress(members, pool.map(silent, members)))
    # No option removes a member. So pgBackRest looks for it on this host, at a socket that does not exist.
    return [
        option
        for pg in hanging
        for option in (f"--reset-{pg}-host", f"--{pg}-socket-path=/no-answer-from/{known[f'{pg}-host']}")
    ]


def hangs(address: str, port: int, backup_port: int) -> bool:
    """Whether the host is off, or no process closes a connection to PostgreSQL's port. PostgreSQL does not log it."""
    connection = _connected(address, port)
    # A firewall may admit only pgBackRest.
    if connection is None:
        with _connected(address, backup_port) or contextlib.nullcontext() as other:
            return other is None
    with connection:
        connection.settimeout(ANSWER_SECONDS)
        try:
            connection.shutdown(socket.SHUT_WR)
            connection.recv(1)
        except OSError as error:
            return isinstance(error, TimeoutError)
    return False


def _connected(address: str, port: int) -> socket.socket | None:
    try:
        return socket.create_connection((address, port), timeout=CONNECT_SECONDS)
    except OSError:
        return None

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a frozen member from blocking pgBackRest on the repository host.

For a backup or a check, pgBackRest connects to each member. It soon gives up on a host that is off. But the kernel of a
frozen host still accepts the connection, and pgBackRest then waits for its protocol-timeout: half an hour.
"""

from __future__ import annotations

import socket
from concurrent.futures import ThreadPoolExecutor

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import own_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

CONNECT_SECONDS, ANSWER_SECONDS = 2.0, 10.0


def left_out(client: Client) -> list[str]:
    """Return the options with which pgBackRest skips each member that hangs. It then warns about this member."""
    known = own_files.section(client, client.stanza)
    members = [name.removesuffix("-host") for name in known if name.startswith("pg") and name.endswith("-host")]
    with ThreadPoolExecutor(len(members) or 1) as pool:
        hanging = pool.map(lambda pg: hangs(known[f"{pg}-host"], int(known.get(f"{pg}-port", 5432))), members)
    # No option removes a member. So pgBackRest looks for it on this host, at a socket that does not exist.
    return [
        option
        for pg, silent in zip(members, hanging, strict=True)
        if silent
        for option in (f"--reset-{pg}-host", f"--{pg}-socket-path=/no-answer-from/{known[f'{pg}-host']}")
    ]


def hangs(address: str, port: int) -> bool:
    """Whether PostgreSQL's port accepts a connection, and no process closes it. PostgreSQL does not log this."""
    try:
        connection = socket.create_connection((address, port), timeout=CONNECT_SECONDS)
    except OSError:
        return False
    with connection:
        connection.settimeout(ANSWER_SECONDS)
        try:
            connection.shutdown(socket.SHUT_WR)
            connection.recv(1)
        except OSError as error:
            return isinstance(error, TimeoutError)
    return False

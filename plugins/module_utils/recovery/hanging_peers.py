# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a standby get past a member that accepts connections, but does not answer.

A standby tries the hosts of ``primary_conninfo`` in their order. Its WAL receiver ignores ``connect_timeout``, like
every user of libpq's PQconnectPoll. So it waits for such a member without end.
"""

from __future__ import annotations

import contextlib
import re
import socket
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError

FILE = "conf.d/replication.conf"
#: The setting, as role replication writes it.
SETTING = re.compile(
    r"^primary_conninfo = '(?P<lists>host=(?P<hosts>\S+) port=(?P<ports>[\d,]+))(?P<login>.*)'$", re.MULTILINE
)
CONNECT_SECONDS, ANSWER_SECONDS = 1.0, 3
STREAMS = "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'"
RECEIVER = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walreceiver'"


def put_last(member: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> bool:
    """If this member does not stream, let it try hanging members last. Call this only while there is a primary.

    Returns whether a member hangs. The order stays until the playbook site runs, and is right for every later primary.
    """
    file, server = Path(member["config_dir"], FILE), LocalServer.of(member, run)
    text = owned_files.read(file) or ""
    setting = SETTING.search(text)
    if setting is None or _is_served(server):
        return False
    peers = list(zip(setting["hosts"].split(","), setting["ports"].split(","), strict=False))
    hanging = [peer for peer in peers if _hangs(server, *peer, setting["login"])]
    if hanging and not check_mode:
        hosts, ports = map(",".join, zip(*sorted(peers, key=hanging.__contains__), strict=True))
        owned_files.write(file, text.replace(setting["lists"], f"host={hosts} port={ports}"))
        _connect_again(server)
    return bool(hanging)


def _is_served(server: LocalServer) -> bool:
    """Whether the member streams, or is the primary."""
    try:
        return server.value(f"SELECT ({STREAMS}) > 0 OR NOT pg_is_in_recovery()") == "t"
    except CommandError:
        return False


def _hangs(server: LocalServer, host: str, port: str, login: str) -> bool:
    """A host that is off does not hang: tcp_user_timeout ends the wait for it."""
    try:
        socket.create_connection((host, int(port)), CONNECT_SECONDS).close()
    except OSError:
        return False
    asked = f"{login} host={host} port={port} connect_timeout={ANSWER_SECONDS} target_session_attrs=any"
    psql = [f"{server.bin_dir}/psql", "-XAtqw", "-d", asked, "-c", ""]
    return "timeout expired" in server.run(psql, timeout=10 * ANSWER_SECONDS, user=server.os_user, check=False).stderr


def _connect_again(server: LocalServer) -> None:
    """A reload alone ends the WAL receiver only if the order is new. A stopped server reads the file at its start."""
    with contextlib.suppress(CommandError):
        server.value("SELECT pg_reload_conf()")
        if pid := server.value(RECEIVER):
            server.run(["sh", "-c", 'kill "$0"', pid], timeout=10, user=server.os_user)

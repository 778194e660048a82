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
LISTS = re.compile(r"(?P<lists>host=(?P<hosts>\S+) port=(?P<ports>[\d,]+))")
SETTING = re.compile(rf"^primary_conninfo = '{LISTS.pattern}(?P<login>.*)'$", re.MULTILINE)
NOTE = "# A member hung. The playbook rejoin restores the usual order: "
USUAL = re.compile(rf"^{NOTE}{LISTS.pattern}\n", re.MULTILINE)
CONNECT_SECONDS, ANSWER_SECONDS = 1.0, 3
STREAMS = "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'"
RECEIVER = "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walreceiver'"


def get_past(member: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> bool:
    """Connect a standby that may wait for a hanging member again. Call this only while there is a primary.

    A member that needs no help gets its usual order back, if no member hangs any more. Returns whether it acted.
    """
    server = LocalServer.of(member, run)
    served = _is_served(server)
    if served and not USUAL.search(owned_files.read(Path(member["config_dir"], FILE)) or ""):
        return False
    hangs, changed = put_last(member, check_mode=check_mode, run=run)
    waits = hangs and not served
    if (waits or changed) and not check_mode:
        _connect_again(server, end_receiver=waits)
    return waits or changed


def put_last(member: t.Mapping[str, t.Any], *, check_mode: bool, run: Runner) -> tuple[bool, bool]:
    """Write the usual order of hosts, with hanging members last. Each order is right for every later primary.

    Returns whether a member hangs, and whether the file has changed.
    """
    file, server = Path(member["config_dir"], FILE), LocalServer.of(member, run)
    before = owned_files.read(file) or ""
    usual = USUAL.search(before)
    text = LISTS.sub(usual["lists"], USUAL.sub("", before)) if usual else before
    setting = SETTING.search(text)
    if setting is None:
        return False, False
    peers = list(zip(setting["hosts"].split(","), setting["ports"].split(","), strict=False))
    hanging = [peer for peer in peers if _hangs(server, *peer, setting["login"])]
    if (ordered := sorted(peers, key=hanging.__contains__)) != peers:
        hosts, ports = map(",".join, zip(*ordered, strict=True))
        text = f"{LISTS.sub(f'host={hosts} port={ports}', text)}{NOTE}{setting['lists']}\n"
    if text != before and not check_mode:
        owned_files.write(file, text)
    return bool(hanging), text != before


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


def _connect_again(server: LocalServer, *, end_receiver: bool) -> None:
    """A reload alone ends the WAL receiver only if the order is new. A stopped server reads the file at its start."""
    with contextlib.suppress(CommandError):
        server.value("SELECT pg_reload_conf()")
        if end_receiver and (pid := server.value(RECEIVER)):
            server.run(["sh", "-c", 'kill "$0"', pid], timeout=10, user=server.os_user)

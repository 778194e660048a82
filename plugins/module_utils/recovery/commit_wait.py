# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a member commit without its synchronous standbys, and makes it wait for them again."""

from __future__ import annotations

import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import quorum_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError

#: Not ALTER SYSTEM: backups and pg_rewind would copy its value to other members.
FILE = "conf.d/unconfirmed.conf"
CONTENT = """\
# No synchronous standby was left after a recovery. The playbooks rejoin and site remove this file once one streams.
synchronous_standby_names = ''
"""
POLL_SECONDS = 0.05

SHOW = "SHOW synchronous_standby_names"
#: The value without :data:`FILE`.
CONFIGURED = f"""
SELECT setting FROM pg_file_settings WHERE lower(name) = 'synchronous_standby_names' AND sourcefile NOT LIKE '%/{FILE}'
 ORDER BY seqno DESC LIMIT 1
"""
STREAMING = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'"
CONFIRMING = f"{STREAMING} AND sync_state IN ('sync', 'quorum') AND flush_lsn >= '{{}}'"


def file_of(member: t.Mapping[str, t.Any]) -> Path:
    return Path(member["config_dir"], FILE)


def lift(member: t.Mapping[str, t.Any], timeout: float, *, check_mode: bool, run: Runner) -> bool:
    """Let commits go on without a standby, also those that wait now. Returns whether they had to wait before.

    :raises UnknownError: another file overrides the setting.
    """
    server = LocalServer.of(member, run)
    waits = bool(server.value(SHOW))
    if waits and not check_mode:
        owned_files.write(file_of(member), CONTENT)
        _reload(server, member["name"], "", timeout)
    return waits


def restore(member: t.Mapping[str, t.Any], timeout: float, *, check_mode: bool, run: Runner) -> tuple[bool, bool]:
    """Undo :func:`lift` on a standby, or on a primary if enough standbys stream.

    Returns whether something was changed, and whether commits are still unconfirmed. If they are not, the standbys also
    have every earlier commit.

    :raises UnknownError: the standbys did not confirm the earlier commits in time.
    """
    server, file = LocalServer.of(member, run), file_of(member)
    names, lifted = server.value(CONFIGURED), owned_files.read(file) is not None
    primary = server.value("SELECT pg_is_in_recovery()") == "f"
    if primary and not quorum_rules.enough(names, server.value(STREAMING).splitlines()):
        return False, True
    if not check_mode:
        owned_files.remove(file)
        # Also without the file: a killed run may have removed it.
        _reload(server, member["name"], names, timeout)
        if primary:
            _await_confirmation(server, member["name"], names, timeout)
    return lifted, False


def _reload(server: LocalServer, name: str, names: str, timeout: float) -> None:
    server.value("SELECT pg_reload_conf()")
    what = f"{name} uses synchronous_standby_names = '{names}'"
    try:
        poll(lambda: server.value(SHOW) == names or None, timeout=timeout, interval=POLL_SECONDS, what=what)
    except UnknownError as error:
        error.changed = True
        error.next_step = (
            f"on {name}, remove the wrong or overriding line that SELECT * FROM pg_file_settings shows, then run this"
            " command again"
        )
        raise


def _await_confirmation(server: LocalServer, name: str, names: str, timeout: float) -> None:
    asked = CONFIRMING.format(server.value("SELECT pg_current_wal_flush_lsn()"))
    try:
        poll(
            lambda: quorum_rules.enough(names, server.value(asked).splitlines()) or None,
            timeout=timeout, interval=POLL_SECONDS, what=f"the synchronous standbys have all commits of {name}",
        )  # fmt: skip
    except UnknownError as error:
        raise UnknownError(error.message, changed=True, next_playbook="detect") from error

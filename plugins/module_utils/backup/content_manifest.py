# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Create the manifest of a member: its content at an LSN, and its configuration files, which no backup has."""

from __future__ import annotations

import contextlib
import hashlib
import time
import typing as t
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import content_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.content_facts import Content, Limits
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn

#: The member's timeline. For a standby, the newest timeline of its WAL; see cluster/members_facts.py.
TIMELINE = """
SELECT CASE WHEN pg_is_in_recovery()
  THEN coalesce((SELECT received_tli FROM pg_stat_wal_receiver),
                greatest((SELECT timeline_id FROM pg_control_checkpoint()),
                         (SELECT min_recovery_end_timeline FROM pg_control_recovery())))
  ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END
"""
#: Seconds that replay may stay paused in the second attempt, if cleanup or a migration has disturbed the first one.
HOLD_SECONDS = 30.0
#: Bytes. Larger files in a configuration directory are not configuration.
FILE_BYTES = 2**20
SECRETS = (".key", ".pem", ".pgpass")


def take(
    member: t.Mapping[str, t.Any], limits: Limits, *, run: Runner, after_lsn: str | None = None
) -> dict[str, t.Any]:
    """Create the manifest of this host's member.

    :param after_lsn: a standby first waits until it has replayed this LSN.
    :raises UnknownError: no LSN fits the content.
    """
    server = LocalServer.of(member, run)
    begin = time.monotonic()
    standby = server.value("SELECT pg_is_in_recovery()") == "t"
    if standby and after_lsn is not None:
        _await(server, checked_lsn(after_lsn), limits.timeout)
    now = datetime.now(timezone.utc)
    lsn, found = _of_standby(server, limits) if standby else content_facts.of_primary(server, limits)
    # Only a standby can be read at one LSN while clients write. A layout without one states that limit.
    is_alone = not standby and len(member.get("peers", ())) == 1
    return {
        "in_use": sorted(name for name, why in found.unseen.items() if is_alone and why == content_facts.WRITTEN),
        "schema": content_facts.SCHEMA,
        "utc": f"{now:%Y-%m-%dT%H:%M:%SZ}",
        "stanza": member["stanza"],
        "from": member["name"],
        "how": "standby" if standby else "primary",
        "timeline": int(server.value(TIMELINE)),
        "lsn": lsn,
        "hashed_bytes": limits.bytes,
        "seconds": round(time.monotonic() - begin, 3),
        **found.as_dict(),
        "configuration": configuration(Path(member["config_dir"])),
    }


def confirms_commits(member: t.Mapping[str, t.Any], *, run: Runner) -> bool:
    """Whether commits may wait for this member, by synchronous_standby_names, which all members share."""
    names = LocalServer.of(member, run).value("SHOW synchronous_standby_names")
    return "*" in names or str(member["name"]) in names


def configuration(folder: Path) -> dict[str, dict[str, str]]:
    """Return the files of a configuration directory by path, each with hash and text.

    Skips private keys, and what the directory's owner may not read: a link there can lead to a file of root.
    """
    files = {}
    for path in sorted(folder.rglob("*")):
        with contextlib.suppress(PermissionError):
            if path.is_file() and not path.name.endswith(SECRETS) and path.stat().st_size <= FILE_BYTES:
                text = owned_files.read_bytes(path).decode(errors="surrogateescape")
                files[str(path.relative_to(folder))] = {"sha256": digest(text), "text": text}
    return files


def digest(text: str) -> str:
    return hashlib.sha256(text.encode("utf-8", "surrogateescape")).hexdigest()


def summary(manifest: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    """Return the parts of a manifest that may be shown, without configuration texts and hashes of rows."""
    relations = [facts for one in manifest["databases"].values() for facts in one["relations"].values()]
    return {
        **{key: manifest[key] for key in ("utc", "from", "how", "timeline", "lsn", "seconds", "unseen")},
        "databases": sorted(manifest["databases"]),
        "relations": len(relations),
        "rows": sum(facts["rows"] for facts in relations),
        "bytes": sum(facts["bytes"] for facts in relations),
        "hashed_bytes": sum(facts["bytes"] for facts in relations if facts["hash"] is not None),
        "configuration": sorted(manifest["configuration"]),
    }


def _of_standby(server: LocalServer, limits: Limits) -> tuple[str, Content]:
    """Read the standby. Try once more if replay went on, or disturbed a query; then replay may stay paused longer."""
    try:
        lsn, found = content_facts.of_standby(server, limits)
    except UnknownError:
        return content_facts.of_standby(server, limits)
    if content_facts.was_disturbed(found):
        return content_facts.of_standby(server, replace(limits, hold=max(limits.hold, HOLD_SECONDS)))
    return lsn, found


def _await(server: LocalServer, lsn: str, timeout: float) -> None:
    poll(
        lambda: True if server.value(f"SELECT pg_last_wal_replay_lsn() >= '{lsn}'::pg_lsn") == "t" else None,
        timeout=timeout,
        interval=0.2,
        what=f"WAL up to {lsn} is replayed",
    )

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which settings PostgreSQL and PgBouncer use, and which ones their files contain."""

from __future__ import annotations

import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import PROGRAMS
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.restart_rules import NEEDED
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.settings_rules import Server, Setting
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner

#: "setting could not be applied" has two causes: the setting waits for a restart (pending_restart), or its value is not
#: valid. A setting that was removed from all files has an error without a file, and waits for a restart, too. Settings
#: of the recovery target are left out: after a restore they are pending, but a restart changes nothing.
FOUND = """
SELECT 'wrong' AS kind, format('pg_hba.conf, line %s: %s', line_number, error) AS text FROM pg_hba_file_rules()
 WHERE error IS NOT NULL
UNION ALL
SELECT 'wrong', format('pg_ident.conf, line %s: %s', line_number, error) FROM pg_ident_file_mappings()
 WHERE error IS NOT NULL
UNION ALL
SELECT 'wrong', format('%s, line %s: %s', sourcefile, sourceline, error) FROM pg_show_all_file_settings()
 WHERE error IS NOT NULL AND sourcefile IS NOT NULL
   AND NOT (error = 'setting could not be applied'
            AND lower(name) IN (SELECT lower(name) FROM pg_settings WHERE pending_restart))
UNION ALL
SELECT 'pending', name FROM pg_settings WHERE pending_restart AND name NOT LIKE 'recovery_target%'
"""
#: In one row: errors, settings that wait for a restart, the last value of each setting in the collection's files and in
#: all files, the values of the settings that a standby needs after a restart, and when the server last read its files.
#: If such a value is not a number, it is an error, and the value in use counts. The health agent's role has the
#: rights for this.
LOOK = f"""
WITH found AS ({FOUND}), files AS (
  SELECT lower(name) AS name, setting, sourcefile, seqno FROM pg_show_all_file_settings() WHERE name IS NOT NULL
), ours AS (
  SELECT DISTINCT ON (name) * FROM files WHERE sourcefile ~ '/conf[.]d/(resilience|replication)[.]conf$'
   ORDER BY name, seqno DESC
), last AS (SELECT DISTINCT ON (name) * FROM files ORDER BY name, seqno DESC)
SELECT json_build_object(
  'wrong', (SELECT coalesce(json_agg(text), '[]') FROM found WHERE kind = 'wrong'),
  'waiting', (SELECT coalesce(json_agg(text ORDER BY text), '[]') FROM found WHERE kind = 'pending'),
  'overridden', (SELECT coalesce(json_agg(json_build_array(name, ours.setting, last.setting, last.sourcefile)), '[]')
                   FROM ours JOIN last USING (name) WHERE ours.setting IS DISTINCT FROM last.setting),
  'configured', (SELECT json_object_agg(s.name, CASE WHEN last.setting IS NULL THEN s.boot_val
                          ELSE coalesce(substring(last.setting FROM '^[0-9]{{1,9}}$'), s.setting) END::int)
                   FROM pg_settings s LEFT JOIN last ON last.name = s.name
                  WHERE s.name IN ({", ".join(f"'{name}'" for name in NEEDED)})),
  'standby', pg_is_in_recovery(),
  'config_file', current_setting('config_file'),
  'loaded', extract(epoch FROM pg_conf_load_time()))::text
"""
#: Settings of ALTER SYSTEM and of other files in conf.d that the collection's files do not have. Their values may be
#: secret. A restore writes the settings of its recovery.
UNEXPECTED = """
WITH files AS (
  SELECT lower(name) AS name, sourcefile FROM pg_show_all_file_settings()
   WHERE sourcefile ~ '/(postgresql[.]auto[.]conf|conf[.]d/[^/]+)$'
)
SELECT coalesce(json_agg(DISTINCT format('%s in %s', name, sourcefile)), '[]')::text FROM files
 WHERE name !~ '^(restore_command|recovery_target)'
   AND name NOT IN (SELECT name FROM files
                     WHERE name IS NOT NULL AND sourcefile ~ '/conf[.]d/(resilience|replication)[.]conf$')
"""
#: Files that PostgreSQL reads when it reloads, in the directory of postgresql.conf.
RELOADED = ("postgresql.conf", "pg_hba.conf", "pg_ident.conf", "conf.d/resilience.conf", "conf.d/replication.conf")
#: The control file's names of some settings in :data:`NEEDED`. A standby has the values of its primary there.
CONTROL_NAMES = {"max_prepared_transactions": "max_prepared_xacts", "max_locks_per_transaction": "max_locks_per_xact"}
SECONDS = 10.0


def server(member: t.Mapping[str, t.Any], *, run: Runner) -> Server:
    """The state of this member's configuration.

    :raises CommandError: the server does not answer.
    """
    said = json.loads(LocalServer.of(member, run).value(LOOK, timeout=SECONDS))
    # Patroni starts a standby with the primary's values if its own are lower.
    return answered(said, _needed(member, run) if said["standby"] and not member.get("patroni") else {})


def unexpected(member: t.Mapping[str, t.Any], *, run: Runner) -> list[str]:
    """The settings that others added to this member, each with its file.

    :raises CommandError: the server does not answer.
    """
    return sorted(json.loads(LocalServer.of(member, run).value(UNEXPECTED, timeout=SECONDS)))


def answered(said: t.Mapping[str, t.Any], needed: t.Mapping[str, int]) -> Server:
    """The state of the configuration from the answer to :data:`LOOK`, on the server's host."""
    config = Path(said["config_file"]).parent
    return Server(
        wrong=tuple(said["wrong"]),
        waiting=tuple(said["waiting"]),
        overridden=tuple(Setting(*one) for one in said["overridden"]),
        configured=said["configured"],
        needed=needed,
        unread=tuple(str(config / name) for name in RELOADED if _written(config / name) > float(said["loaded"])),
    )


def _written(path: Path) -> float:
    """When the file was last written; 0 without a file."""
    with owned_files.as_owner(path, reading=True):
        try:
            return path.stat().st_mtime
        except FileNotFoundError:
            return 0.0


def _needed(member: t.Mapping[str, t.Any], run: Runner) -> dict[str, int]:
    """The values with which the primary of this standby runs."""
    argv = [f"{member['bin_dir']}/pg_controldata", "--pgdata", str(member["data_dir"])]
    lines = run(argv, timeout=SECONDS, user=member["os_user"]).stdout.splitlines()
    said = {name.strip(): value.strip() for name, _colon, value in (line.partition(":") for line in lines)}
    return {name: int(said[f"{CONTROL_NAMES.get(name, name)} setting"]) for name in NEEDED}


def pgbouncer(*, run: Runner) -> dict[str, str]:
    """The settings that PgBouncer uses.

    :raises CommandError: PgBouncer does not answer.
    """
    answer = run([f"{PROGRAMS}/hold_clients.py", "--settings"], timeout=SECONDS)
    settings: dict[str, str] = json.loads(answer.stdout)
    return settings

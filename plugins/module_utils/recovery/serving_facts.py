# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what a member needs from its own host to serve as primary. WAL carries the need, but not the thing."""

from __future__ import annotations

import json
import locale
import os
import re
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import rest
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import ANSWER_SECONDS, LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import lost_repository
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import serves
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

#: Seconds that a repository has for its answer.
REPOSITORY_SECONDS = 8.0
#: The same for the health agent. A request may first have to start it.
AGENT_SECONDS = 15.0
#: Databases that are read at the same time.
PARALLEL = 4

#: The roles and databases whose commits do not wait for a standby.
UNWAITED = """
SELECT coalesce(json_agg(coalesce(nullif(concat_ws(' in ', 'role ' || quote_ident(rolname),
    'database ' || quote_ident(datname)), ''), 'all roles') ORDER BY rolname, datname), '[]')
  FROM pg_db_role_setting LEFT JOIN pg_roles r ON r.oid = setrole LEFT JOIN pg_database d ON d.oid = setdatabase
 WHERE EXISTS (SELECT FROM unnest(setconfig) AS one WHERE one ~* '^synchronous_commit=(off|local|false|no|0)$')
"""
#: Role and database settings name libraries that each login loads. An interrupted DROP DATABASE leaves the limit -2.
OF_SERVER = f"""
SELECT json_build_object(
  'standby', pg_is_in_recovery(), 'search', current_setting('dynamic_library_path'),
  'folders', (SELECT json_object_agg(name, setting) FROM pg_config WHERE name IN ('PKGLIBDIR', 'SHAREDIR')),
  'preloaded', (SELECT coalesce(json_agg(DISTINCT btrim(name, ' "')), '[]')
      FROM pg_db_role_setting, unnest(setconfig) AS setting, string_to_table(split_part(setting, '=', 2), ',') AS name
      WHERE setting LIKE 'session_preload_libraries=%' AND btrim(name, ' "') <> ''),
  'invalid', (SELECT coalesce(json_agg(datname ORDER BY datname), '[]') FROM pg_database WHERE datconnlimit = -2),
  'prepared', (SELECT coalesce(json_agg(format('%L in database %I', gid, database) ORDER BY prepared), '[]')
      FROM pg_prepared_xacts WHERE prepared < pg_postmaster_start_time()),
  'unwaited', ({UNWAITED}),
  'pending_settings', (SELECT coalesce(json_object_agg(name, coalesce((SELECT f.setting FROM pg_file_settings f
      WHERE lower(f.name) = s.name ORDER BY seqno DESC LIMIT 1), boot_val)), '{{}}')
      FROM pg_settings s WHERE pending_restart AND starts_with(name, 'max_')),
  'subscriptions', (SELECT coalesce(json_agg(format('%I in database %I', subname, datname) ORDER BY subname), '[]')
      FROM pg_subscription JOIN pg_database d ON d.oid = subdbid),
  'databases', (SELECT json_agg(json_build_object('name', datname, 'locales', ARRAY[datcollate, datctype],
      'version', datcollversion, 'actual', pg_database_collation_actual_version(oid)) ORDER BY datname)
      FROM pg_database WHERE datallowconn AND datconnlimit <> -2 AND datname <> 'template1'))
"""
#: Reads only catalogs, and locks no table. 13 is the language C. Objects below 16384 come with PostgreSQL.
OF_DATABASE = """
SELECT json_build_object(
  'libraries', (SELECT coalesce(json_agg(DISTINCT probin), '[]') FROM pg_proc WHERE prolang = 13 AND oid >= 16384),
  'dictionaries', (SELECT coalesce(json_agg(dictinitoption), '[]') FROM pg_ts_dict
      WHERE oid >= 16384 AND dictinitoption IS NOT NULL),
  'collations', (SELECT coalesce(json_agg(json_build_object('name', collname,
      'locales', CASE WHEN collprovider = 'c' THEN ARRAY[collcollate, collctype] ELSE '{}' END,
      'version', collversion, 'actual', pg_collation_actual_version(oid))), '[]') FROM pg_collation
      WHERE oid IN (SELECT refobjid FROM pg_depend WHERE refclassid = 'pg_collation'::regclass)),
  'unlogged', (SELECT coalesce(json_object_agg(oid::regclass::text, pg_relation_filepath(oid)), '{}') FROM pg_class
      WHERE relpersistence = 'u' AND relkind = 'r'))
"""
#: By option of a text search dictionary, the suffix of its file.
SUFFIXES = {"dictfile": "dict", "afffile": "affix", "stopwords": "stop", "synonyms": "syn", "rules": "rules"}

Facts = t.Mapping[str, t.Any]


def read(member: Facts, *, run: Runner) -> dict[str, t.Any]:
    """The keys are those of the module serving_info.

    :raises CommandError: PostgreSQL does not answer.
    """
    server = LocalServer.of(member, run)
    whole = json.loads(server.value(OF_SERVER))
    names = [one["name"] for one in whole["databases"]]
    with ThreadPoolExecutor(PARALLEL) as pool:
        answers = dict(zip(names, pool.map(lambda name: _of_database(server.reader(), name), names), strict=True))
    lacks = {*_libraries(whole["preloaded"], whole), *_collations(whole["databases"], "database")}
    unlogged = []
    for name, found in answers.items():
        if found is not None:
            lacks |= {*_libraries(found["libraries"], whole), *_dictionaries(found["dictionaries"], whole)}
            lacks |= {*_collations(found["collations"], "collation")}
            # A standby has no rows of these tables, so it cannot tell which of them are empty.
            tables = [table for table, file in found["unlogged"].items() if whole["standby"] or _filled(member, file)]
            unlogged += [f"{name}.{table}" for table in sorted(tables)]
    unread = [name for name, found in answers.items() if found is None]
    every = [f"{name}.{table}" for name, found in answers.items() if found for table in sorted(found["unlogged"])]
    return {
        "name": member["name"],
        "unlogged_all": every,
        "lacks": sorted(lacks),
        "unlogged": unlogged,
        "unread": unread,
        **{key: whole[key] for key in ("invalid", "prepared", "unwaited", "subscriptions", "pending_settings")},
    }


def unwaited(member: Facts, *, run: Runner) -> list[str]:
    """See :data:`UNWAITED`. Nothing shows that a session has changed the setting."""
    return list(json.loads(LocalServer.of(member, run).value(UNWAITED)))


def agent_problem(place: tuple[str, int]) -> str:
    """Why the health agent at this address and port does not answer; empty if it does."""
    try:
        status, _body = rest.ask(place, "/livez", None, timeout=AGENT_SECONDS)
    except OSError as error:
        return str(error) or type(error).__name__
    return "" if status == 200 else f"HTTP status {status}"


def archiving(configuration: Path) -> dict[str, t.Any]:
    """The repositories that a recovery has told this member to leave out, and whether it archives with two keys."""
    text = owned_files.read(configuration) or ""
    return {
        "left_out_repositories": [repo for repo in lost_repository.left_out(text) if serves(repo)],
        "has_two_keys": lost_repository.has_two_keys(text),
    }


def silent_repositories(member: Facts, configuration: Path, *, run: Runner) -> list[int]:
    """The repositories that this member archives to, and cannot read now."""
    client = Client(run, member["stanza"], member["os_user"], options=(f"--config={configuration}",))

    def is_silent(repo: int) -> bool:
        try:
            client.call(f"--repo={repo}", "repo-ls", f"archive/{member['stanza']}", timeout=REPOSITORY_SECONDS)
        except CommandError:
            return True
        return False

    repos = [repo for repo in lost_repository.repositories(owned_files.read(configuration) or "") if serves(repo)]
    with ThreadPoolExecutor(len(repos) or 1) as pool:
        return [repo for repo, silent in zip(repos, pool.map(is_silent, repos), strict=True) if silent]


def _of_database(reader: LocalServer, name: str) -> Facts | None:
    try:
        found: Facts = json.loads(reader.script(name, OF_DATABASE, timeout=ANSWER_SECONDS).stdout)
    except (CommandError, ValueError):
        return None
    return found


def _libraries(names: t.Iterable[str], whole: Facts) -> t.Iterator[str]:
    """Look for each library as PostgreSQL does. To load it would run its code."""
    for name in names:
        places = [name] if "/" in name else [f"{folder}/{name}" for folder in whole["search"].split(":")]
        files = [place.replace("$libdir", whole["folders"]["PKGLIBDIR"]) for place in places]
        if not any(os.path.isfile(file + suffix) for file in files for suffix in ("", ".so")):
            yield f"the library {name}"


def _dictionaries(options: t.Iterable[str], whole: Facts) -> t.Iterator[str]:
    for option, name in re.findall(r"(\w+) = '(\w+)'", " ".join(options)):
        file = f"{whole['folders']['SHAREDIR']}/tsearch_data/{name}.{SUFFIXES.get(option)}"
        if option in SUFFIXES and not os.path.isfile(file):
            yield f"the text search file {os.path.basename(file)}"


def _collations(collations: t.Iterable[Facts], kind: str) -> t.Iterator[str]:
    """With another version of a collation, queries can miss rows in indexes."""
    for one in collations:
        yield from (f"the locale {name}" for name in one["locales"] if not _is_locale(name))
        if one["version"] is not None and one["version"] != one["actual"]:
            yield f"version {one['version']} of the sort order of {kind} {one['name']}"


def _is_locale(name: str) -> bool:
    before = locale.setlocale(locale.LC_COLLATE)
    try:
        locale.setlocale(locale.LC_COLLATE, name)
    except locale.Error:
        return False
    locale.setlocale(locale.LC_COLLATE, before)
    return True


def _filled(member: Facts, file: str | None) -> bool:
    """Whether a table's file has pages. A table may be dropped at any moment."""
    try:
        return file is not None and os.path.getsize(os.path.join(member["data_dir"], file)) > 0
    except FileNotFoundError:
        return False

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The settings with which a role's own sessions compute values.

A function in an index or a generated column may depend on them, although it is declared ``IMMUTABLE``. With the fixed
settings of :mod:`local_sql`, it would give other results than it gave the application.
"""

from __future__ import annotations

import json
import re
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer, encoded

#: Without the settings that decide whether copied rows are read correctly, such as ``lc_monetary``.
COMPUTING = """('timezone', 'timezone_abbreviations', 'datestyle', 'intervalstyle', 'extra_float_digits',
  'bytea_output', 'xmlbinary', 'lc_numeric', 'lc_time', 'default_text_search_config', 'search_path')"""
#: Their values in the configuration files. In all these objects, the last value of a name counts.
CONFIGURED = f"""SELECT coalesce(json_object_agg(lower(name), setting ORDER BY seqno), json_build_object())
  FROM pg_file_settings WHERE error IS NULL AND lower(name) IN {COMPUTING}"""
#: A name with a dot belongs to the application, or to an extension.
OF_LOGIN = f"""SELECT coalesce(json_object_agg(name, substr(line, length(name) + 2)
         ORDER BY setrole <> 0, setdatabase <> 0), json_build_object())
  FROM pg_db_role_setting, unnest(setconfig) AS line, lower(split_part(line, '=', 1)) AS name
 WHERE setdatabase IN (0, (SELECT oid FROM pg_database WHERE datname = {{database}}))
   AND setrole IN (0, (SELECT oid FROM pg_roles WHERE rolname = {{role}}))
   AND (name IN {COMPUTING} OR setrole <> 0 AND strpos(name, '.') > 0)"""
SECONDS = 60.0


def settings(server: LocalServer, database: str, role: str, files: t.Mapping[str, str] | None = None) -> dict[str, str]:
    """The settings that the role gets when it logs in to the database.

    :param files: the answer to :data:`CONFIGURED`, if the server is a copy that runs without the cluster's files.
    """
    query = OF_LOGIN.format(database=literal(database), role=literal(role))
    configured, own = json.loads(server.value(f"SELECT json_build_array(({CONFIGURED}), ({query}))", timeout=SECONDS))
    return {"search_path": '"$user", public', **configured, **(files or {}), **own}


def schemas(search_path: str, role: str) -> list[str]:
    """The schemas of a search path, in their order."""
    words = re.findall(r'"((?:[^"]|"")*)"|([^\s,]+)', search_path)
    names = [quoted.replace('""', '"') or plain.lower() for quoted, plain in words]
    return [role if name == "$user" else name for name in names if name]


def applied(values: t.Mapping[str, str]) -> str:
    """A command that gives the session these settings, except those that its role or its host cannot have."""
    blocks = "".join(
        f"BEGIN PERFORM pg_catalog.set_config({literal(name)}, {literal(value)}, false);"
        " EXCEPTION WHEN insufficient_privilege OR invalid_parameter_value THEN NULL; END;"
        for name, value in values.items()
    )
    return encoded(f"DO {literal(f'BEGIN {blocks} END')}")

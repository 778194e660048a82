# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""One part of the SQL that the user runs, in a form that is safe to paste. Pure.

A part is a single statement. So psql has read all of it before code of the owner can change how psql reads, and no
setting of psql continues it after an error.
"""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import quoted

#: The owner of a database can change the first two settings so that psql misreads where a text or a name ends, and runs
#: a part of it as a command, such as ``\!``, which starts a shell. The others let the statement take any
#: time. ``\;`` makes one transaction of them, so other clients of a pooled session keep their timeouts.
READ_AS_WRITTEN = r"""SET client_encoding = 'UTF8'; SET standard_conforming_strings = on;
SET LOCAL statement_timeout = 0 \;
SELECT pg_catalog.set_config(name, '0', true) FROM pg_catalog.pg_settings
  WHERE name OPERATOR(pg_catalog.=) 'transaction_timeout' \;
"""
#: Code of the owner can undo SET ROLE and SET SESSION AUTHORIZATION, so the role that has logged in counts.
GUARD = """IF EXISTS (SELECT FROM pg_stat_activity, pg_roles r WHERE pid = pg_backend_pid()
  AND (rolsuper OR rolcreaterole OR rolname ~ '^pg_.*_server_') AND pg_has_role(usesysid, r.oid, 'MEMBER')
  AND NOT ({harmless}))
THEN RAISE EXCEPTION USING MESSAGE = {message}; END IF;"""


def part(sql: str, roles: t.Sequence[str], settings: t.Mapping[str, str], *, counted: bool = False) -> str:
    """The SQL as one statement that fails for a login with more power than the ``roles``.

    :param settings: those of the first role, with a ``search_path`` that is safe for this SQL.
    :param counted: show how many rows the last statement has changed.
    """
    harmless = " AND ".join(f"pg_has_role({literal(role)}, r.oid, 'MEMBER')" for role in roles)
    message = f"log in {as_role(roles)}. This SQL may run its code, which must not get the rights of your login"
    # Settings of the application may be secrets.
    values = ", ".join(f"({literal(name)}, {literal(value)})" for name, value in settings.items() if "." not in name)
    lines = [
        "DECLARE changed pg_catalog.int8; BEGIN" if counted else "BEGIN",
        "SET LOCAL search_path = pg_catalog, pg_temp;",
        GUARD.format(harmless=harmless, message=literal(message)),
        *([f"SET LOCAL ROLE {quoted(roles[0])};"] if len(roles) == 1 else []),
        f"PERFORM set_config(column1, column2, true) FROM (VALUES {values}) AS settings;",
        f"EXECUTE {_dollars('sql', sql)};",
        *(["GET DIAGNOSTICS changed = ROW_COUNT; RAISE INFO 'rows: %', changed;"] if counted else []),
        "END",
    ]
    body = "\n".join(lines)
    return f"{READ_AS_WRITTEN}DO {_dollars('part', body)};"


def as_role(roles: t.Sequence[str]) -> str:
    return f"as role {roles[0]}" if len(roles) == 1 else f"as a member of the roles {' and '.join(roles)}"


def _dollars(tag: str, text: str) -> str:
    """The text in dollar quotes that it does not contain."""
    while f"${tag}$" in text:
        tag += "_"
    return f"${tag}$\n{text}\n${tag}$"

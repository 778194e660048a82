# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run SQL with the rights and the settings of a table's owner.

A temporary role is a member of the owner only. So code that the owner hid in the table cannot gain rights, even if it
resets the role.
"""

from __future__ import annotations

import contextlib
import json
import re
import secrets
import typing as t
from dataclasses import dataclass, replace
from datetime import datetime, timedelta, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import login_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import QUIET
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import (
    IN_ENGLISH,
    identifier,
    literal,
    verifier,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.names_sql import quoted
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables.rules import CONTROL, Table

#: The temporary role. Its password is valid only long enough to log in.
ROLE = "resilience_restorer"
LOGIN_SECONDS = 120
#: Removes the role, also the one of a killed run. PostgreSQL keeps a role that owns something in another database. Such
#: a role gets another name, because its sessions and functions must not get the rights of the next table's owner.
NO_ROLE = rf"""
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '{ROLE}';
SELECT format('REVOKE %I FROM {ROLE}', pg_get_userbyid(roleid)) FROM pg_auth_members
 WHERE member = to_regrole('{ROLE}') \gexec
ALTER ROLE {ROLE} NOLOGIN PASSWORD NULL;
DROP OWNED BY {ROLE};
DROP ROLE {ROLE};
SELECT format('ALTER ROLE {ROLE} RENAME TO %I', '{ROLE}_' || oid) FROM pg_roles WHERE rolname = '{ROLE}' \gexec
"""


@dataclass(frozen=True)
class Login:
    """A login that has the rights of one role, and no others."""

    server: LocalServer
    owner: str
    password: str

    def ask(self, database: str, script: str, *, timeout: float = 60.0) -> str:
        """Run SQL as the owner. Returns its output.

        :raises UnknownError: a statement failed.
        """
        text = f"\\set ON_ERROR_STOP on\nSET ROLE {identifier(self.owner)};\n{script}"
        done = self.server.script(database, text, timeout=timeout, env={"PGPASSWORD": self.password})
        if done.rc != 0:
            found = re.search(r"(?:ERROR|FATAL): +(.*)", done.stderr)
            reason = found[1] if found else done.stderr.strip()[-500:]
            raise UnknownError(f"PostgreSQL refused SQL that this module ran as role {self.owner}: {reason}")
        return done.stdout


@contextlib.contextmanager
def of(server: LocalServer, owner: str) -> t.Iterator[Login]:
    password = secrets.token_urlsafe(24)
    until = datetime.now(timezone.utc) + timedelta(seconds=LOGIN_SECONDS)
    made = f"""{QUIET}{NO_ROLE}
\\set ON_ERROR_STOP on
CREATE ROLE {ROLE};
ALTER ROLE {ROLE} {IN_ENGLISH};
ALTER ROLE {ROLE} LOGIN NOSUPERUSER PASSWORD {literal(verifier(password))} VALID UNTIL '{until:%Y-%m-%d %H:%M:%S}+00';
GRANT {identifier(owner)} TO {ROLE};
"""
    done = server.script("postgres", made, timeout=60)
    if done.rc != 0:
        raise UnknownError(
            f"could not create the temporary role {ROLE} with the rights of {owner}: {done.stderr.strip()[-500:]}"
        )
    try:
        yield Login(replace(server, login=ROLE), owner, password)
    finally:
        with contextlib.suppress(CommandError):
            server.script("postgres", NO_ROLE, timeout=60)


def counted(server: LocalServer, database: str, owner: str, query: str, timeout: float) -> tuple[t.Any, str]:
    """The answer of a query, or None and the reason. Each query may last longer than a password is valid."""
    with of(server, owner) as login:
        try:
            return json.loads(login.ask(database, f"BEGIN READ ONLY;\n{query};\n", timeout=timeout)), ""
        except UnknownError as error:
            return None, error.message


class Settings(t.NamedTuple):
    """The settings of a role's own sessions. ``safe`` has only schemas in which no other role can hide a function.

    ``usual`` has all schemas of the role, unless it is a superuser. It is for SQL that names all its own functions with
    their schema, and fires triggers.
    """

    safe: dict[str, str]
    usual: dict[str, str]


def settings(server: LocalServer, table: Table, role: str) -> Settings:
    found = login_facts.settings(server, table.database, role)
    own = [one for one in login_facts.schemas(found.pop("search_path"), role) if not one.startswith("pg_")]
    wanted = [one for one in dict.fromkeys([*own, table.schema, "public"]) if not CONTROL.search(one)]
    rights = facts.owner(server, table.database, table.schema, role, wanted) or {"schemas": [], "superuser": True}
    safe = [one for one in wanted if one in rights["schemas"]]
    usual = [one for one in wanted if one in safe or (one in own and not rights["superuser"])]
    values = {name: value for name, value in found.items() if "." in name or not CONTROL.search(value)}
    return Settings(
        *({**values, "search_path": ", ".join(["pg_catalog", *map(quoted, path)])} for path in (safe, usual))
    )

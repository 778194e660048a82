# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Creates roles, databases and privileges in this host's PostgreSQL, as its superuser."""

from __future__ import annotations

import json
import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import accounts_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer

#: Keeps these statements out of the server's log: some contain SCRAM secrets.
QUIET: t.Final = (
    "SET log_statement = 'none'; SET log_min_duration_statement = -1; SET log_min_error_statement = 'panic';\n"
    # After a restore, the standbys that would have to confirm can need these very roles to log in.
    "SET synchronous_commit = 'local';\n"
)
ROLES: t.Final = """
SELECT coalesce(json_object_agg(rolname, json_build_array(coalesce(rolpassword, ''), rolcanlogin, rolreplication,
  rolbypassrls, EXISTS (SELECT FROM pg_db_role_setting WHERE setrole = a.oid AND setdatabase = 0
                           AND 'lc_messages=C' = ANY (setconfig)),
  coalesce((SELECT substr(one, 6) FROM pg_db_role_setting, unnest(setconfig) one
             WHERE setrole = a.oid AND setdatabase = 0 AND one LIKE 'role=%'), ''),
  ARRAY(SELECT g.rolname FROM pg_auth_members m JOIN pg_roles g ON g.oid = m.roleid WHERE m.member = a.oid))), '{}')
FROM pg_authid a;
"""
#: Databases to which a role may not connect, because CONNECT was revoked from PUBLIC.
CLOSED: t.Final = """
SELECT coalesce(json_agg(datname), '[]') FROM pg_database d JOIN pg_roles r ON rolname = {role}
WHERE datallowconn AND datconnlimit <> -2 AND NOT has_database_privilege(r.oid, d.oid, 'CONNECT');
"""
DATABASES: t.Final = "SELECT json_object_agg(datname, pg_get_userbyid(datdba)) FROM pg_database;"


class Accounts:
    """Each method returns the names of what it changed, or would change in check mode.

    :raises CommandError: (every method) the server did not answer, or refused a statement.
    """

    def __init__(self, server: LocalServer, *, timeout: float, check_mode: bool) -> None:
        self._server = server
        self._timeout = timeout
        self._check_mode = check_mode
        #: Roles whose earlier password does not work any more.
        self.replaced: list[str] = []

    def roles(self, wanted: t.Sequence[t.Mapping[str, t.Any]], clients: t.Collection[str] = ()) -> list[str]:
        """Create the wanted roles, or correct them. ``clients`` are the roles that log in through a gateway."""
        found = {name: accounts_rules.Role(*role) for name, role in json.loads(self._ask("postgres", ROLES)).items()}
        needed = {role["name"]: list(accounts_rules.for_role(role, found.get(role["name"]))) for role in wanted}
        for name in accounts_rules.refused_clients(wanted, found, clients):
            needed[name].append(f"ALTER ROLE {identifier(name)} NOREPLICATION")
        self.replaced += [role["name"] for role in wanted if accounts_rules.replaces(role, found.get(role["name"]))]
        self._change("postgres", [one for statements in needed.values() for one in statements])
        return [name for name, statements in needed.items() if statements]

    def reader(self) -> list[str]:
        """Create the role that reads all databases. Returns its name and the databases that it could not open."""
        changed, name = self.roles([accounts_rules.READER]), accounts_rules.READER["name"]
        closed: list[str] = json.loads(self._ask("postgres", CLOSED.format(role=literal(name))))
        self._change("postgres", [f"GRANT CONNECT ON DATABASE {identifier(one)} TO {name}" for one in closed])
        return changed + closed

    def databases(self, wanted: t.Mapping[str, str]) -> list[str]:
        """Create the wanted databases, or correct their owners."""
        found = json.loads(self._ask("postgres", DATABASES))
        needed = {
            name: list(accounts_rules.for_database(name, owner, found.get(name))) for name, owner in wanted.items()
        }
        for statements in needed.values():
            self._change("postgres", statements)
        return [name for name, statements in needed.items() if statements]

    def group(self, name: str) -> list[str]:
        """Create a group role, if no role has this name."""
        missing = (
            self._ask("postgres", f"SELECT NOT EXISTS (SELECT FROM pg_roles WHERE rolname = {literal(name)});") == "t"
        )
        self._change("postgres", [f"CREATE ROLE {identifier(name)}"] if missing else [])
        return [name] if missing else []

    def join(self, group: str, names: t.Sequence[str]) -> list[str]:
        """Add roles to the group. Names without a role are ignored. Returns the new members."""
        listed = ", ".join(literal(name) for name in names)
        asked = (
            f"SELECT coalesce(json_agg(rolname), '[]') FROM pg_roles WHERE rolname IN ({listed})"
            f" AND NOT pg_has_role(oid, {literal(group)}, 'MEMBER');"
        )
        new: list[str] = json.loads(self._ask("postgres", asked)) if names else []
        self._change("postgres", [f"GRANT {identifier(group)} TO {identifier(name)}" for name in new])
        return new

    def lookup(self, group: str, role: str) -> list[str]:
        """Create the schema with PgBouncer's lookup function, if it is missing or outdated."""
        statements, mark = accounts_rules.for_lookup(group, role)
        # The function must belong to a superuser: its owner can change what it returns.
        asked = (
            "SELECT count(*) FROM pg_proc JOIN pg_roles ON pg_roles.oid = proowner AND rolsuper"
            " WHERE pg_proc.oid = to_regprocedure('resilience_lookup.secret_of(text)')"
            f" AND obj_description(pg_proc.oid, 'pg_proc') = {literal(mark)};"
        )
        if self._ask("postgres", asked) == "1":
            return []
        self._change("postgres", [statements])
        return ["resilience_lookup"]

    def execute(self, role: str, database: str, functions: t.Sequence[str]) -> list[str]:
        """Let the role call these functions. Returns those that it could not call before."""
        listed = ", ".join(f"({literal(function)})" for function in functions)
        lacks = f"NOT has_function_privilege({literal(role)}, wanted.name::regprocedure, 'EXECUTE')"
        asked = f"SELECT coalesce(json_agg(name), '[]') FROM (VALUES {listed}) wanted (name) WHERE {lacks};"
        missing: list[str] = json.loads(self._ask(database, asked))
        self._change(database, [f"GRANT EXECUTE ON FUNCTION {one} TO {identifier(role)}" for one in missing])
        return missing

    def _ask(self, database: str, script: str) -> str:
        """Run a script and return its output. It goes to stdin, because every user of the host can see arguments."""
        argv = [*self._server.psql(database), "-v", "ON_ERROR_STOP=1", "-f", "-"]
        answered = self._server.run(argv, timeout=self._timeout, user=self._server.os_user, stdin=QUIET + script)
        return answered.stdout.strip()

    def _change(self, database: str, statements: t.Sequence[str]) -> None:
        if statements and not self._check_mode:
            self._ask(database, "".join(f"{one};\n" for one in statements))

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs SQL in this host's PostgreSQL over its socket, as its operating system user: no password, no network.

The superuser connects only to database ``postgres``. The owner of any other database decides which code runs in it, so
a read-only role connects there.
"""

from __future__ import annotations

import contextlib
import re
import typing as t
from dataclasses import dataclass, replace

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import READER, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed

#: Timeout in seconds for one answer, in case the server hangs.
ANSWER_SECONDS = 5.0
#: Each try can lose the race for another slot.
SLOT_TRIES = 8
#: Settings of the login have priority over those that a database's owner made. The first ones decide which code runs
#: and whether it can run. The others decide how values are written and read as text.
SETTINGS: t.Final = {
    "search_path": "pg_catalog",
    "role": "none",
    "row_security": "off",
    "constraint_exclusion": "off",
    "local_preload_libraries": "",
    "standard_conforming_strings": "on",
    "transform_null_equals": "off",
    "default_transaction_isolation": "read committed",
    "default_transaction_read_only": "off",
    "default_transaction_deferrable": "off",
    "synchronize_seqscans": "off",
    "jit": "off",
    "exit_on_error": "off",
    "client_min_messages": "error",
    "statement_timeout": "0",
    "lock_timeout": "10s",
    "idle_in_transaction_session_timeout": "0",
    "idle_session_timeout": "0",
    "client_connection_check_interval": "0",
    "quote_all_identifiers": "off",
    "extra_float_digits": "3",
    "datestyle": "ISO,YMD",
    "intervalstyle": "postgres",
    "timezone": "UTC",
    "bytea_output": "hex",
    "xmlbinary": "base64",
    "xmloption": "content",
    "array_nulls": "on",
    "lc_monetary": "C",
}
#: PostgreSQL 16 and older refuse a login with this setting, because they do not know it.
SETTINGS_17: t.Final = {"transaction_timeout": "0"}


def options(bin_dir: str, settings: t.Mapping[str, str] | None = None) -> str:
    """Settings of a login, as libpq's parameter ``options``.

    :param bin_dir: folder of the server's programs. Its path contains the server's version.
    """
    version = re.search(r"(\d+)/bin/?$", bin_dir)
    known = {**(settings or SETTINGS), **(SETTINGS_17 if version and int(version[1]) >= 17 else {})}
    return " ".join("-c {}={}".format(name, value.replace(" ", r"\ ")) for name, value in known.items())


def conninfo(parameters: t.Mapping[str, t.Any]) -> str:
    """Connection parameters as a libpq connection string."""

    def quoted(value: t.Any) -> str:
        return "'" + str(value).replace("\\", "\\\\").replace("'", "\\'") + "'"

    return " ".join(f"{key}={quoted(value)}" for key, value in parameters.items())


def encoded(sql: str) -> str:
    """A command that runs the SQL, and whose text psql cannot misread.

    The settings of the session tell psql where a quoted text ends, and code of an owner can change them. Then
    psql would run a part of the text as its own command, such as ``\\!``, which starts a shell.
    """
    text = f"pg_catalog.convert_from(pg_catalog.decode('{sql.encode().hex()}', 'hex'), 'UTF8')"
    return f"DO {literal(f'BEGIN EXECUTE {text}; END')};"


@dataclass(frozen=True)
class LocalServer:
    """A server on this host: where it listens, and how to run SQL in it."""

    bin_dir: str
    socket_dir: str
    port: int
    os_user: str
    run: Runner
    #: PostgreSQL role to log in as. None: the role with the operating system user's name.
    login: str | None = None

    @classmethod
    def of(cls, member: t.Mapping[str, t.Any], run: Runner) -> LocalServer:
        """The server that a member's descriptor describes."""
        return cls(member["bin_dir"], member["socket_dir"], member["port"], member["os_user"], run)

    def reader(self) -> LocalServer:
        """The same server, with the login of the role that can only read."""
        return replace(self, login=READER["name"])

    def value(self, statement: str, *, timeout: float = ANSWER_SECONDS) -> str:
        """Run a statement that returns one value. Returns the value as text.

        :raises CommandError: the server did not answer in time, or refused the statement.
        """
        argv = [*self.psql("postgres"), "-v", "ON_ERROR_STOP=1", "-c", statement]
        return self.run(argv, timeout=timeout, user=self.os_user).stdout.strip()

    def change_slots(self, statement: str) -> str:
        """Like :meth:`value`, for a statement that first looks which replication slots to create or to drop.

        Patroni and pg_receivewal change the same slots, and no lock keeps them out. The next try sees their result.
        """
        for _try in range(SLOT_TRIES - 1):
            with contextlib.suppress(CommandFailed):
                return self.value(statement)
        return self.value(statement)

    def script(self, database: str, text: str, *, timeout: float, env: t.Mapping[str, str] | None = None) -> Completed:
        """Run a script of SQL and psql commands. It goes on after a failed statement, whose error is in ``stderr``."""
        argv = [*self.psql(database), "-f", "-"]
        return self.run(argv, timeout=timeout, user=self.os_user, env=env, stdin=text, check=False)

    def psql(self, database: str) -> list[str]:
        login = ["-U", self.login] if self.login is not None else []
        session = conninfo({"dbname": database, "client_encoding": "UTF8", "options": options(self.bin_dir)})
        return [f"{self.bin_dir}/psql", "-XAtqw", "-h", self.socket_dir, "-p", str(self.port), *login, "-d", session]

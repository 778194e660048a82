# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run PostgreSQL on a temporary copy, without connections to other hosts: start, recover, query, stop.

The settings are on the command line, so the restored postgresql.auto.conf cannot override them. Hot standby is off for
two reasons: queries are only answered after recovery, and replay does not stop if the primary has raised a setting
since the backup.
"""

from __future__ import annotations

import contextlib
import json
import re
import subprocess
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import lacking_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.scratch import Scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import login_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import READER, identifier
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer, options
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    LOGIN_REFUSED,
    fatal_lines,
    history_file_name,
)

PORT = 5432
POLL_SECONDS = 0.1
STOP_SECONDS = 300.0
ACCOUNTS_SECONDS = 60.0
#: Settings that recovery needs as large as on the primary, with their names in pg_controldata.
CONTROLLED = {
    "max_connections": "max_connections setting",
    "max_worker_processes": "max_worker_processes setting",
    "max_wal_senders": "max_wal_senders setting",
    "max_prepared_transactions": "max_prepared_xacts setting",
    "max_locks_per_transaction": "max_locks_per_xact setting",
}
#: Settings that isolate the copy, and settings that make it faster because its data are not kept.
SETTINGS = {
    "listen_addresses": "",
    "port": str(PORT),
    "unix_socket_permissions": "0700",
    "ssl": "off",
    "archive_mode": "off",
    "hot_standby": "off",
    "primary_conninfo": "",
    "primary_slot_name": "",
    "synchronous_standby_names": "",
    "recovery_end_command": "",
    "recovery_min_apply_delay": "0",
    "archive_cleanup_command": "",
    # Extensions must not start scheduled jobs or subscriptions on the copy.
    "shared_preload_libraries": "",
    "session_preload_libraries": "",
    "local_preload_libraries": "",
    "max_logical_replication_workers": "0",
    "autovacuum": "off",
    "fsync": "off",
    "full_page_writes": "off",
    "synchronous_commit": "off",
    "max_wal_size": "512MB",
    "shared_buffers": "128MB",
    "huge_pages": "off",
    "jit": "off",
    "logging_collector": "off",
    "log_destination": "stderr",
    "log_min_messages": "warning",
    "log_line_prefix": "",
    "lc_messages": "C",
    "external_pid_file": "",
    "cluster_name": "scratch",
}
#: Only a superuser can create amcheck. An existing amcheck may be in a schema of the database's owner, who can add
#: functions there that pg_amcheck would call instead. So amcheck moves to pg_catalog. Event triggers of the copy do not
#: fire.
AMCHECK = rf"""
SET session_replication_role = replica;
CREATE EXTENSION IF NOT EXISTS amcheck SCHEMA pg_catalog;
ALTER EXTENSION amcheck SET SCHEMA pg_catalog;
SELECT format('GRANT EXECUTE ON FUNCTION %s TO {READER["name"]}', objid::regprocedure)
  FROM pg_depend JOIN pg_extension e ON refclassid = 'pg_extension'::regclass AND refobjid = e.oid
 WHERE classid = 'pg_proc'::regclass AND deptype = 'e' AND extname = 'amcheck'
\gexec
"""
#: The indexes whose thorough check calls functions of their owner, by owner: number, schema and name.
COMPUTED = """
SELECT json_object_agg(owner, indexes) FROM (
  SELECT pg_get_userbyid(relowner), json_agg(json_build_array(indexrelid::bigint, nspname, relname))
    FROM pg_index JOIN pg_class c ON c.oid = indexrelid JOIN pg_namespace n ON n.oid = relnamespace
    JOIN pg_am a ON a.oid = relam
   WHERE (indexprs IS NOT NULL OR indpred IS NOT NULL) AND amname = 'btree' AND relkind = 'i' AND relpersistence <> 't'
     AND indisvalid AND indisready AND indislive
   GROUP BY relowner) AS found (owner, indexes);
"""
CONNECTABLE = "SELECT json_agg(datname) FROM pg_database WHERE datallowconn AND datconnlimit <> -2"
#: A database that refuses connections is in the backup, too, and may be damaged.
OPEN_ALL = r"""
SELECT format('ALTER DATABASE %I ALLOW_CONNECTIONS true', datname) FROM pg_database
 WHERE NOT datallowconn AND datconnlimit <> -2 AND datname <> 'template0'
\gexec
"""
TABLES = "SELECT count(*) FROM pg_class WHERE relkind = 'r' AND relpersistence = 'p' AND oid >= 16384"
NEW_TABLESPACE = "a tablespace is newer than the backup, so the copy needs a later backup and a later target"


class RecoveryDied(UnknownError):
    """PostgreSQL stopped before the recovery reached its target. ``reasons``: the last lines of its log."""

    def __init__(self, reasons: t.Sequence[str]) -> None:
        super().__init__("PostgreSQL stopped during recovery: " + (" | ".join(reasons) or "its log gives no reason"))


class Server:
    """The running PostgreSQL server of one temporary copy."""

    def __init__(self, scratch: Scratch, process: subprocess.Popen[bytes]) -> None:
        self.scratch = scratch
        self.process = process
        place = scratch.place
        socket = str(scratch.folder / "socket")
        self.sql = LocalServer(place.bin_dir, socket, PORT, place.user, scratch.run, place.superuser)

    @property
    def log(self) -> str:
        return (self.scratch.folder / "server.log").read_text(encoding="utf-8", errors="replace")

    def await_answer(self, *, timeout: float) -> None:
        """Wait until the recovery has ended. Then create the role that reads databases, if the backup lacks it.

        :raises RecoveryDied: the server stopped during recovery.
        :raises UnknownError: ``timeout`` seconds passed, or the recovered server refuses the login.
        """

        def answered() -> bool | None:
            if self.process.poll() is not None:
                raise RecoveryDied(last_words(self.log))
            try:
                return True if self.sql.value("SELECT pg_is_in_recovery()") == "f" else None
            except CommandError as error:
                if refused := LOGIN_REFUSED.search(error.stderr_tail):
                    why = lacking_rules.of(error.stderr_tail) or refused[1]
                    raise UnknownError(f"the restored copy refuses the login: {why}") from error
                return None

        poll(answered, timeout=timeout, interval=POLL_SECONDS, what="the recovery of the restored copy ends")
        Accounts(self.sql, timeout=ACCOUNTS_SECONDS, check_mode=False).roles([READER])

    def history(self) -> tuple[str, str]:
        """Return name and text of the copy's own timeline history. It says where and why the recovery ended."""
        statement = "SELECT ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int"
        name = history_file_name(int(self.sql.value(statement)))
        return name, (self.scratch.data / "pg_wal" / name).read_text(encoding="utf-8")

    def stop(self) -> None:
        """Stop the server cleanly, so that its files can be checked.

        :raises CommandError: the server did not stop.
        """
        place = self.scratch.place
        argv = [f"{place.bin_dir}/pg_ctl", "stop", "--wait", "--mode=fast", f"--timeout={STOP_SECONDS:g}"]
        self.scratch.run([*argv, f"--pgdata={self.scratch.data}"], timeout=STOP_SECONDS + 10, user=place.user)
        self.process.wait(STOP_SECONDS)


def last_words(log: str) -> list[str]:
    """Return the log lines that explain a failed recovery: the last one of restore_wal.py, and PostgreSQL's own."""
    guard = [line for line in log.splitlines() if line.startswith("restore_wal:")]
    tablespace = [NEW_TABLESPACE] if "for Tablespace/CREATE" in log else []
    return [*tablespace, *guard[-1:], *fatal_lines(log)]


@contextlib.contextmanager
def started(scratch: Scratch, least: t.Mapping[str, int], *, workers: int) -> t.Iterator[Server]:
    """Run the server during the block.

    :param least: minimum values of settings, in addition to those in the control file.
    :param workers: parallel workers for each query.
    """
    folder, place = scratch.folder, scratch.place
    for name, text in (("hba", "local all all trust\n"), ("ident", ""), ("postgresql.conf", "")):
        (folder / name).write_text(text, encoding="utf-8")
        (folder / name).chmod(0o644)
    own = {"max_parallel_workers_per_gather": workers, **needed(scratch, least)}
    argv = [f"{place.bin_dir}/postgres", *arguments(scratch, own)]
    log = str(folder / "server.log")
    with command.beside(argv, output=log, user=place.user, env=scratch.env) as process:
        yield Server(scratch, process)


def arguments(scratch: Scratch, changed: t.Mapping[str, object]) -> list[str]:
    """Return the server's arguments. ``changed``: settings that have priority over :data:`SETTINGS`."""
    files = {
        "config_file": f"{scratch.folder}/postgresql.conf",
        "hba_file": f"{scratch.folder}/hba",
        "ident_file": f"{scratch.folder}/ident",
        "unix_socket_directories": f"{scratch.folder}/socket",
    }
    settings = {**SETTINGS, **files, **changed}
    return ["-D", str(scratch.data), *(word for name, value in settings.items() for word in ("-c", f"{name}={value}"))]


def needed(scratch: Scratch, least: t.Mapping[str, int]) -> dict[str, int]:
    """Return the settings that recovery needs: the larger value of the restored control file and ``least``."""
    argv = [f"{scratch.place.bin_dir}/pg_controldata", str(scratch.data)]
    said = scratch.run(argv, timeout=10, user=scratch.place.user).stdout
    found = {}
    for name, label in CONTROLLED.items():
        line = re.search(rf"^{label}:\s+(\d+)$", said, re.MULTILINE)
        found[name] = max(int(line[1]) if line else 0, int(least.get(name, 0)))
    # Without hot standby, only this setting can be too low for WAL that is newer than the backup.
    found["max_prepared_transactions"] = max(found["max_prepared_transactions"], found["max_connections"])
    return {name: value for name, value in found.items() if value}


def checksums(scratch: Scratch, *, timeout: float) -> tuple[int, str]:
    """Run pg_checksums on the stopped copy. Returns its exit code and output."""
    argv = [f"{scratch.place.bin_dir}/pg_checksums", "--check", f"--pgdata={scratch.data}"]
    done = scratch.run(argv, timeout=timeout, user=scratch.place.user, check=False)
    return done.rc, f"{done.stdout}\n{done.stderr}".strip()


def amcheck(
    server: Server, files: t.Mapping[str, str], *, thorough: bool, jobs: int, timeout: float
) -> tuple[int, str]:
    """Run pg_amcheck on each database: heap, TOAST, B-tree indexes, catalogs. Returns its exit code and output.

    :param files: the settings in the cluster's configuration files, as :func:`login_facts.settings` needs them.
    :param thorough: also search each heap tuple in its indexes, and each index from its root.
    """
    place, deadline = server.scratch.place, Deadline(timeout)
    if refused := server.sql.script("postgres", OPEN_ALL, timeout=deadline.left()).stderr:
        return 1, refused
    Accounts(server.sql, timeout=ACCOUNTS_SECONDS, check_mode=False).reader()
    argv = [
        f"{place.bin_dir}/pg_amcheck", "--all", "--no-password", f"--jobs={jobs}",
        f"--host={server.sql.socket_dir}", f"--port={PORT}", f"--username={READER['name']}",
    ]  # fmt: skip
    if thorough:
        argv += ["--heapallindexed", "--parent-check", "--rootdescend"]
    findings: list[str] = []
    for database in json.loads(server.sql.value(CONNECTABLE)):
        # pg_amcheck skips a database without the extension amcheck.
        done = server.sql.script(database, AMCHECK + (COMPUTED if thorough else ""), timeout=deadline.left())
        if done.stderr:
            return 1, f"{database}: {done.stderr}"
        for owner, indexes in json.loads(done.stdout.strip() or "{}").items():
            names = {oid: ".".join(map(identifier, [database, *name])) for oid, *name in indexes}
            argv += [f"--exclude-index={name}" for name in names.values()]
            settings = login_facts.settings(server.sql, database, owner, files)
            findings += _computed(server.sql, database, names, settings, deadline)
    env = {"PGOPTIONS": options(place.bin_dir), "PGCLIENTENCODING": "UTF8"}
    done = server.scratch.run(argv, timeout=deadline.left(), user=place.user, env=env, check=False)
    # Other errors than those of class XX come from a function of the owner, and are no damage.
    damaged = done.rc == 2 or any("ERROR:  XX" in one for one in findings)
    rc = 2 if damaged else 1 if findings else done.rc
    return rc, "\n".join([*findings, done.stdout, done.stderr]).strip()


def _computed(
    server: LocalServer, database: str, names: t.Mapping[int, str], settings: t.Mapping[str, str], deadline: Deadline
) -> list[str]:
    """Check indexes with the settings of their owner, which pg_amcheck cannot do. Returns findings in its form.

    amcheck calls the functions of an index with the rights of its owner.
    """
    check = "\\warn index {0}\nSELECT pg_catalog.bt_index_parent_check({0}::pg_catalog.regclass, true, true);\n"
    script = "\n".join([r"\set VERBOSITY verbose", login_facts.applied(settings), *map(check.format, names)])
    said = server.reader().script(database, script, timeout=deadline.left()).stderr
    for oid, name in names.items():
        said = said.replace(f"index {oid}\n", f"\0btree index {name}:\n")
    # An index without a finding has only its title.
    titles = {"", *(f"btree index {name}:\n" for name in names.values())}
    return [re.sub(r"psql:<stdin>:\d+: ", "    ", one).rstrip() for one in said.split("\0") if one not in titles]


def ask(server: Server, database: str, query: str, *, timeout: float) -> command.Completed:
    """Run a query of the user with the role that can only read, and with the usual search path."""
    argv = [*server.sql.reader().psql(database), "-v", "ON_ERROR_STOP=1", "-c", "SET search_path = public", "-c", query]
    try:
        return server.scratch.run(argv, timeout=timeout, user=server.sql.os_user, check=False)
    except CommandError as error:
        return command.Completed(tuple(argv), 1, "", error.message, timeout)


def tables(server: Server, *, timeout: float) -> dict[str, int | None]:
    """Return the number of tables in each database; None for one that cannot be read."""
    databases = sorted(json.loads(server.sql.value(CONNECTABLE)))
    told = {name: server.sql.reader().script(name, TABLES, timeout=timeout).stdout.strip() for name in databases}
    return {name: int(count) if count.isdigit() else None for name, count in told.items()}


def parses(scratch: Scratch, folder: Path, *, timeout: float = 10.0) -> str:
    """Return PostgreSQL's error for a stored configuration; empty if PostgreSQL can read it."""
    argv = [f"{scratch.place.bin_dir}/postgres", "-D", str(scratch.data), "-C", "max_connections"]
    argv += ["-c", f"config_file={folder}/postgresql.conf", "-c", f"data_directory={scratch.data}"]
    argv += ["-c", f"hba_file={folder}/pg_hba.conf", "-c", f"ident_file={folder}/pg_ident.conf"]
    done = scratch.run(argv, timeout=timeout, user=scratch.place.user, check=False)
    return "" if done.rc == 0 else (done.stderr.strip() or done.stdout.strip())

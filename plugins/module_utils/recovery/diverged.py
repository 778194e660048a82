# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the WAL and the rows that only one member has, before its data are overwritten.

The rows are read from the member's own server. It is started only for this: without network, read-only, without
archiving, in a unit that ends by itself if this run is killed. A row counts if the kept WAL shows that the transaction
that inserted or updated it has committed, in a table that this WAL changes. Deleted rows are only counted.
"""

from __future__ import annotations

import contextlib
import json
import shutil
import typing as t
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import identifier, literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import controldata_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.controldata_facts import ControlData
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.wal_records import Written
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import waldump

#: Here are WAL and rows that no other member has. They prove what was lost.
FOLDER = Path("/var/lib/fraiseql-resilience/diverged")
#: The unit that runs this server, the directory of its socket, and the seconds after which the unit ends by itself.
UNIT = "resilience-diverged"
SOCKET = f"/run/{UNIT}"
#: The server's pg_hba.conf. It trusts every role, because only root and the member's user can reach the socket.
LOGINS = Path(f"{SOCKET}.hba")
UNIT_SECONDS = 3600
START_SECONDS, READ_SECONDS = 600.0, 1800.0
#: pg_waldump reads this many bytes of WAL per call, which limits the memory for its output.
WINDOW_BYTES = 64 * 2**20
WALDUMP_SECONDS = 600.0
RECORD_KINDS = [f"--rmgr={name}" for name in ("Transaction", "Heap", "Heap2", "Standby", "XLOG")]

#: Tables of one database by filenode: schema, name, columns, owner. System tables and temporary tables are left out.
#: The owner is given only if planning a query may call the owner's functions. Values of types that are not PostgreSQL's
#: own come from the type's output function, because to_jsonb would call a cast.
TABLES = """
SELECT json_object_agg(pg_relation_filenode(c.oid), json_build_array(n.nspname, c.relname, (
    SELECT coalesce(string_agg(format(CASE WHEN atttypid < 16384 THEN 't.%1$I'
                                      ELSE 'CASE num_nulls(t.%1$I) WHEN 0 THEN format(''%%s'', t.%1$I) END AS %1$I'
                                      END, attname), ', ' ORDER BY attnum), '')
      FROM pg_attribute WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated <> 'v'),
  CASE WHEN NOT r.rolsuper AND (
      EXISTS (SELECT FROM pg_index WHERE indrelid = c.oid AND (indexprs IS NOT NULL OR indpred IS NOT NULL))
      OR EXISTS (SELECT FROM pg_statistic_ext WHERE stxrelid = c.oid AND stxexprs IS NOT NULL)) THEN r.rolname END))
FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace JOIN pg_roles r ON r.oid = c.relowner
WHERE c.relkind IN ('r', 'm') AND pg_relation_filenode(c.oid) = ANY('{{{filenodes}}}')
  AND n.nspname <> 'information_schema' AND n.nspname !~ '^pg_'
"""
#: Rows of one table that these transactions wrote, as one line of JSON each. ONLY leaves out tables that inherit from
#: it: they are read separately.
ROWS = """
BEGIN READ ONLY;
SELECT json_build_object('database', current_database(), 'schema', {schema}, 'table', {table},
                         'transaction', xmin::text, 'row', (SELECT to_jsonb(resilience_row.*)
                                                            FROM (SELECT {columns}) AS resilience_row))
FROM ONLY {schema_name}.{table_name} t WHERE xmin::text::bigint IN (SELECT unnest('{{{xids}}}'::bigint[]));
"""
#: A temporary role with the rights of a table's owner, and no other rights.
OWNER = "resilience_owner"
NO_OWNER = f"DROP OWNED BY {OWNER}; DROP ROLE {OWNER};\n"


class Reading(t.NamedTuple):
    """What a member's WAL after a fork tells.

    ``gap``: why that may not be all; empty if the WAL was read from the fork to its end.
    ``failed``: pg_waldump has failed, or the end of the WAL is lost. So the rows cannot be saved.
    """

    written: Written
    gap: str = ""
    failed: bool = False

    @property
    def commits(self) -> int | None:
        """The number of transactions that changed data. Only the whole WAL proves that there is none."""
        return len(self.written.changing() | self.written.only_committed) or (None if self.gap else 0)

    @property
    def may_have_commits(self) -> bool:
        """False only if no commit that changed data can follow the fork."""
        return self.gap != NO_WAL and self.commits != 0

    @property
    def answered(self) -> bool:
        """Whether a commit that changed data may have stopped waiting.

        Its session waited for no standby, or has cancelled the wait, or a standby has lost WAL that it had confirmed.
        """
        return bool(self.gap or self.written.waits.answered & self.written.changing())


#: Nothing shows that the member has ever been beyond the fork.
NO_WAL = "it has no WAL from the fork on"


def segments(member: t.Mapping[str, t.Any], control: ControlData | None, lsn: str | None) -> list[Path]:
    """The member's segments with WAL from ``lsn`` on."""
    if control is None or lsn is None:
        return []
    with owned_files.as_user(member["os_user"]):
        found = controldata_facts.segments_since(member, lsn, control.wal_segment_bytes)
        return [path for path in found if waldump.begun(path, control.wal_segment_bytes)]


def demand_room(member: t.Mapping[str, t.Any], fork_lsn: str | None, *, run: Runner) -> None:
    """Check that the disk has room for copies of the WAL, before anything is changed.

    :raises RefusedError: the disk has not enough room.
    """
    needed = sum(path.stat().st_size for path in segments(member, controldata_facts.read(member, run=run), fork_lsn))
    free = disk.free_bytes(FOLDER)
    if needed > free:
        raise RefusedError(
            f"the disk of {member['name']} has no room for a copy of the WAL that only this member has",
            given=f"{free // 2**20} MB free, {needed // 2**20} MB needed in {FOLDER}",
            next_step="free disk space, then run the playbook rejoin again; or, if the rows that only"
            f" {member['name']} has are not needed, run it with resilience_rejoin_keep=false",
            next_playbook="rejoin",
        )


def keep(
    member: t.Mapping[str, t.Any], fork_lsn: str, reading: Reading, *, with_rows: bool, run: Runner
) -> tuple[str, int]:
    """Save what only this stopped member has. Returns the folder with ``wal`` and ``rows.jsonl``, and the rows' number.

    :raises UnknownError: the rows cannot be read. The WAL is saved in a folder ``.unfinished``.
    """
    control = controldata_facts.read(member, run=run)
    owned_files.make_directory(FOLDER, mode=0o700)
    folder = FOLDER / f"{datetime.now(timezone.utc):%Y%m%dT%H%M%SZ}"
    unfinished = folder.with_suffix(".unfinished")
    with owned_files.as_owner(folder):
        shutil.rmtree(unfinished, ignore_errors=True)
        unfinished.mkdir(mode=0o700)
        (unfinished / "wal").mkdir()
        for path in segments(member, control, fork_lsn):
            shutil.copy2(path, unfinished / "wal" / path.name)
    if reading.failed:
        raise _unreadable(member, reading.gap)
    written = reading.written
    rows, tables = read_rows(member, written, run=run) if with_rows and reading.commits else ([], {})
    owned_files.write(unfinished / "rows.jsonl", "".join(f"{row}\n" for row in rows))
    about = {
        "member": member["name"],
        "fork_lsn": fork_lsn,
        "control": control and vars(control),
        "transactions": written.transactions,
        "first_commit": min(written.committed.values(), default=None),
        "last_commit": max(written.committed.values(), default=None),
        "rows": len(rows),
        "tables": tables,
    }
    owned_files.write(unfinished / "diverged.json", json.dumps(about, indent=2) + "\n")
    with owned_files.as_owner(folder):
        unfinished.rename(folder)
    return str(folder), len(rows)


def read(
    member: t.Mapping[str, t.Any], fork_lsn: str | None, timelines: t.Collection[int] = (), *, run: Runner
) -> Reading:
    """Read the member's own WAL from ``fork_lsn`` on.

    :param timelines: those of its history, if they are known. A failed start may have fetched WAL of others.
    """
    control = controldata_facts.read(member, run=run)
    if control is None or fork_lsn is None:
        return Reading(Written(), NO_WAL)

    def own(lsn: str) -> list[Path]:
        return [one for one in segments(member, control, lsn) if not timelines or int(one.name[:8], 16) in timelines]

    after = own(fork_lsn)
    reading = told(member, fork_lsn, after, control.wal_segment_bytes, run=run) if after else Reading(Written(), NO_WAL)
    if reading.failed:
        return reading
    lost = controldata_facts.doubt(member, control, fork_lsn)
    # Lost WAL may have had commits after the fork, even if the control file names a position before it.
    if not (lost or control.ends_by(lsn_number(fork_lsn))):
        # Before the fork, and on another timeline, a standby may have replayed from the files of that other timeline.
        past = control.newest.lsn > lsn_number(fork_lsn) and control.newest.timeline in timelines
        replayed = own("0/0") if past else segments(member, control, "0/0")
        lost = _lost_end(member, control, replayed, reading.written.newest, run)
    return Reading(reading.written, lost, failed=True) if lost else reading


def told(
    member: t.Mapping[str, t.Any], fork_lsn: str, own: t.Sequence[Path], segment_bytes: int, *, run: Runner
) -> Reading:
    """What these files changed from ``fork_lsn`` to the end of the newest one."""
    written, gap, reached = Written(), "", lsn_number(fork_lsn)
    try:
        for timeline, first, last in stretches(reached, [path.name for path in own], segment_bytes):
            wal = _wal(member, timeline, own, segment_bytes, run)
            _take(wal, first, last, written)
            if first > reached:
                gap = f"its WAL before {lsn_text(first)} is missing"
            if wal.is_damaged(max(first, written.newest), last):
                gap = f"its WAL of timeline {timeline} is damaged"
            reached = last
    except CommandError as error:
        return Reading(written, str(error), failed=True)
    return Reading(written, gap)


def _lost_end(member: t.Mapping[str, t.Any], control: ControlData, own: list[Path], seen: int, run: Runner) -> str:
    """Why these files do not reach as far as the control file; empty if they do. ``seen``: a record in them."""
    proven, end = controldata_facts.proven_wal(member, control).lsn, seen
    try:
        if own and end < proven:
            end = _wal(member, int(own[-1].name[:8], 16), own, control.wal_segment_bytes, run).last_record().end
    except CommandError as error:
        return str(error)
    return f"its WAL ends before {lsn_text(control.newest.lsn)}, which its control file names" if end < proven else ""


def _wal(member: t.Mapping[str, t.Any], timeline: int, own: t.Sequence[Path], size: int, run: Runner) -> waldump.Wal:
    return waldump.Wal(member["bin_dir"], timeline, own, size, WALDUMP_SECONDS, run, member["os_user"])


def _take(wal: waldump.Wal, first: int, last: int, written: Written) -> None:
    """Add the records between two positions to ``written``."""
    begin, end, written.newest = first, first, 0
    while end < last:
        end = min(end + WINDOW_BYTES, last)
        written.take_messages(wal.dump(begin, end, "--rmgr=LogicalMessage").stdout.splitlines())
        written.take(wal.dump(begin, end, *RECORD_KINDS).stdout.splitlines())
        # pg_waldump left out a record that crosses the end of the window, so the next window begins before it.
        begin = max(begin, written.newest)


def stretches(fork: int, names: t.Iterable[str], segment_bytes: int) -> list[tuple[int, int, int]]:
    """The ranges of WAL without a missing segment, as timeline, begin and end.

    The segment in which a timeline begins also holds the older timeline's WAL. The older timeline's own file is
    ``.partial``, if it exists.
    """
    held = {(int(one[:8], 16), waldump.start_of(one, segment_bytes)) for one in names if not one.endswith(".partial")}
    found: list[tuple[int, int, int]] = []
    for timeline, first in sorted(held, reverse=True):
        last = first + segment_bytes
        if last <= fork or (found and last > found[-1][1]):
            continue
        if found and found[-1][:2] == (timeline, last):
            last = found.pop()[2]
        found.append((timeline, max(fork, first), last))
    return found[::-1]


def read_rows(
    member: t.Mapping[str, t.Any], written: Written, *, run: Runner
) -> tuple[list[str], dict[str, dict[str, int]]]:
    """The rows as lines of JSON, and by table how many records of each kind the WAL holds.

    :raises UnknownError: the member's server does not start, or does not answer.
    """
    try:
        _start(member, run)
        return rows_in(LocalServer(member["bin_dir"], SOCKET, member["port"], member["os_user"], run), written)
    except (CommandError, ValueError) as error:
        raise _unreadable(member, str(error)) from error
    finally:
        stop(run)


def _unreadable(member: t.Mapping[str, t.Any], reason: str) -> UnknownError:
    return UnknownError(
        f"could not read the rows that only {member['name']} has: {reason}",
        changed=True,
        next_step=f"repair this error on {member['name']}, then run the playbook rejoin again: it saves these rows."
        " If these rows are not needed, run it with resilience_rejoin_keep=false instead",
        next_playbook="rejoin",
    )


def rows_in(server: LocalServer, written: Written) -> tuple[list[str], dict[str, dict[str, int]]]:
    """The same from a running server that has replayed this WAL and has no other clients.

    :raises CommandError: the server does not answer.
    """
    Accounts(server, timeout=READ_SECONDS, check_mode=False).reader()
    changed = written.by_relation()
    rows: list[str] = []
    tables: dict[str, dict[str, int]] = {}
    # An interrupted DROP DATABASE sets datconnlimit to -2. Such a database accepts no connection.
    valid = "SELECT json_object_agg(oid, datname) FROM pg_database WHERE datallowconn AND datconnlimit <> -2"
    databases = json.loads(server.value(valid))
    for oid, name in databases.items():
        nodes = {node: counted for (database, node), counted in changed.items() if database == int(oid)}
        if not nodes:
            continue
        listed = TABLES.format(filenodes=",".join(map(str, nodes)))
        found = json.loads(_ask(server.reader(), name, listed) or "null") or {}
        for node, (schema, table, columns, owner) in found.items():
            tables[f"{name}.{schema}.{table}"] = dict(nodes[int(node)])
            statement = rows_of(schema, table, columns, written.committed)
            with _login(server, name, owner) as login:
                # splitlines() would also split at characters that JSON does not escape.
                rows += filter(None, _ask(login, name, statement).split("\n"))
    return rows, tables


@contextlib.contextmanager
def _login(server: LocalServer, database: str, owner: str | None) -> t.Iterator[LocalServer]:
    """The server with the reader's login, or with a temporary login that has the rights of ``owner``."""
    if owner is None:
        yield server.reader()
        return
    made = f"CREATE ROLE {OWNER} LOGIN BYPASSRLS IN ROLE {identifier(owner)};\n"
    made += f"GRANT CONNECT ON DATABASE {identifier(database)} TO {OWNER};\n"
    # A killed run may have left this role, so it is dropped first.
    server.script("postgres", NO_OWNER + made, timeout=READ_SECONDS)
    try:
        yield replace(server, login=OWNER)
    finally:
        server.script("postgres", NO_OWNER, timeout=READ_SECONDS)


def rows_of(schema: str, table: str, columns: str, xids: t.Iterable[int]) -> str:
    """SQL that reads the rows of a table that these transactions wrote."""
    return ROWS.format(
        schema=literal(schema),
        table=literal(table),
        schema_name=identifier(schema),
        table_name=identifier(table),
        columns=columns,
        xids=",".join(map(str, xids)),
    )


def stop(run: Runner) -> None:
    """Stop the server that reads the member's data, also that of an earlier run."""
    run(["systemctl", "stop", f"{UNIT}.service"], timeout=60, check=False)
    LOGINS.unlink(missing_ok=True)


def _start(member: t.Mapping[str, t.Any], run: Runner) -> None:
    stop(run)
    # A standby would wait for its primary. This server only reads its own data.
    owned_files.remove(Path(member["data_dir"]) / "standby.signal")
    LOGINS.write_text("local all all trust\n", encoding="utf-8")
    settings = {
        "config_file": f"{member['config_dir']}/postgresql.conf", "hba_file": str(LOGINS), "listen_addresses": "",
        "archive_mode": "off",
        "unix_socket_directories": SOCKET, "synchronous_standby_names": "", "autovacuum": "off",
        "default_transaction_read_only": "on", "logging_collector": "off", "log_destination": "stderr",
        # A subscription would continue, and take changes from its publisher that only the new primary must get.
        "max_logical_replication_workers": "0",
    }  # fmt: skip
    argv = [
        "systemd-run", f"--unit={UNIT}", "--collect", "--quiet", "--service-type=notify", f"--uid={member['os_user']}",
        f"--property=RuntimeDirectory={UNIT}", "--property=RuntimeDirectoryMode=0700",
        f"--property=RuntimeMaxSec={UNIT_SECONDS}",
        "--property=KillSignal=SIGINT", f"--property=TimeoutStartSec={START_SECONDS:.0f}", "--",
        f"{member['bin_dir']}/postgres", "-D", str(member["data_dir"]),
        *(part for name, value in settings.items() for part in ("-c", f"{name}={value}")),
    ]  # fmt: skip
    run(argv, timeout=START_SECONDS + 5)


def _ask(server: LocalServer, database: str, statement: str) -> str:
    """The output of a statement. It goes to stdin, because it may be longer than an argument can be."""
    argv = [*server.psql(database), "-v", "ON_ERROR_STOP=1", "-f", "-"]
    return server.run(argv, timeout=READ_SECONDS, user=server.os_user, stdin=statement).stdout.strip()

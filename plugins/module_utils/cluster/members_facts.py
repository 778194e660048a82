# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the state of every member over the network: all members at the same time, each with a timeout."""

from __future__ import annotations

import glob
import json
import math
import queue
import re
import socket
import threading
import time
import typing as t
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.topology_rules import Member, Standing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import BUSY_TIMES, Deadline
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    CommandTimedOut,
    InputError,
)

DESCRIPTOR = "/etc/fraiseql-resilience/observer.json"
#: On an observer: the name of the member that may commit without its synchronous standbys.
UNCONFIRMED = Path("/var/lib/fraiseql-resilience/unconfirmed")
#: Beside it: the newest timeline on which this observer knows that no member does.
CONFIRMED = UNCONFIRMED.with_name("confirmed-timeline")

#: The usual port of SSH. It is tried in addition to the inventory's port, which may belong to another address, such as
#: that of a router in front of the hosts.
SSH_PORT = 22

#: A line of psql's stderr with one of these words gives the cause. Other lines are warnings and hints.
TELLING = ("error:", "FATAL:", "ERROR:")

#: Errors of a server that runs, but does not let this observer in. Other errors can come from failed storage.
LOGIN_REFUSED = re.compile(
    r"too many (clients|connections)|connection slots|authentication failed|no password supplied|pg_hba[.]conf"
    r"|not permitted to log in|role .* does not exist|permission denied for|not currently accepting connections"
    r"|certificate|SSL error: .*alert|does not support SSL"
)

#: One query for everything, so that all facts of a member are from the same moment. The keys are the fields of
#: :class:`topology_rules.Member`. The control file of a standby without a primary has the timeline of the last restart
#: point, which may be minutes old. The names of its WAL files have the newest timeline. A standby asks an idle
#: primary for a message after half of wal_receiver_timeout. After a WAL switch, it reports the end of the segment as
#: replayed before the primary has sent or flushed it, so only the insert position tells whether it is ahead.
READING = """
SELECT json_build_object(
  'in_recovery', in_recovery,
  'version', current_setting('server_version_num')::int / 10000,
  'system_id', (SELECT system_identifier::text FROM pg_control_system()),
  'timeline', CASE WHEN in_recovery
      THEN coalesce((SELECT received_tli FROM pg_stat_wal_receiver),
                    greatest((SELECT timeline_id FROM pg_control_checkpoint()),
                             (SELECT min_recovery_end_timeline FROM pg_control_recovery()),
                             (SELECT max(('x' || substr(name, 1, 8))::bit(32)::int) FROM pg_ls_waldir()
                               WHERE name ~ '^[0-9A-F]{24}$')))
      ELSE ('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::int END,
  'archived_timeline', CASE WHEN in_recovery THEN
      (SELECT max(('x' || substr(name, 1, 8))::bit(32)::int) FROM pg_ls_waldir()
        WHERE name ~ '^[0-9A-F]{8}[.]history$') END,
  'written_lsn', CASE WHEN in_recovery
      THEN greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) ELSE pg_current_wal_flush_lsn() END,
  'replays_own_wal', in_recovery AND pg_last_wal_receive_lsn() IS NULL,
  'replayed_lsn', CASE WHEN in_recovery THEN pg_last_wal_replay_lsn() END,
  'replay_paused', CASE WHEN in_recovery THEN pg_is_wal_replay_paused() ELSE false END,
  'replay_age_seconds', CASE WHEN in_recovery
      THEN extract(epoch FROM clock_timestamp() - pg_last_xact_replay_timestamp()) END,
  'replay_waits_for', (SELECT CASE WHEN wait_event = 'RecoveryApplyDelay' THEN 'delay'
      WHEN wait_event_type IN ('Lock', 'BufferPin') OR wait_event LIKE 'RecoveryConflict%' THEN 'reader' END
      FROM pg_stat_activity WHERE backend_type = 'startup'),
  'receiving_from', (SELECT coalesce(sender_host, '') FROM pg_stat_wal_receiver WHERE status = 'streaming'),
  'hears_primary', EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming' AND last_msg_receipt_time
      > clock_timestamp() - current_setting('wal_receiver_timeout')::interval / 2 - interval '1 s'),
  'synchronous_standby_names', current_setting('synchronous_standby_names'),
  'unconfirmed', EXISTS (SELECT FROM pg_settings
      WHERE name = 'synchronous_standby_names' AND sourcefile LIKE '%/conf.d/unconfirmed.conf'),
  'weakened', (SELECT coalesce(json_object_agg(name, setting), '{}') FROM pg_settings
      WHERE name IN ('synchronous_standby_names', 'synchronous_commit', 'fsync') AND setting IN ('', 'off', 'local')
        AND sourcefile LIKE '%/postgresql.auto.conf'),
  'settings', (SELECT json_object_agg(name, setting) FROM pg_settings WHERE name IN
      ('max_connections', 'max_worker_processes', 'max_wal_senders', 'max_prepared_transactions',
       'max_locks_per_transaction')),
  'senders', (SELECT coalesce(json_agg(json_build_object(
      'name', application_name, 'state', state, 'sync_state', sync_state,
      'ahead', CASE WHEN NOT in_recovery THEN state = 'streaming' AND replay_lsn > pg_current_wal_insert_lsn() END,
      'flushed_lsn', flush_lsn, 'confirm_seconds', extract(epoch FROM flush_lag),
      'replayed_lsn', replay_lsn, 'lag_seconds', extract(epoch FROM replay_lag))), '[]')
      FROM pg_stat_replication),
  'slots', (SELECT coalesce(json_agg(json_build_object('name', slot_name, 'active', active, 'wal_status', wal_status,
      'retained_from', restart_lsn)), '[]') FROM pg_replication_slots WHERE slot_type = 'physical'),
  'logical_slots', CASE WHEN current_setting('wal_level') = 'logical' THEN
      (SELECT coalesce(json_object_agg(slot_name, to_jsonb(s) @> '{"synced": true, "invalidation_reason": null}'), '{}')
         FROM pg_replication_slots AS s WHERE slot_type = 'logical' AND NOT temporary) END,
  'archiver', (SELECT json_build_object('last_archived', last_archived_wal, 'last_failed', last_failed_wal,
      'failing', coalesce(last_failed_time > coalesce(last_archived_time, '-infinity'), false),
      'command', coalesce(nullif(current_setting('archive_library', true), ''), current_setting('archive_command')))
      FROM pg_stat_archiver)
) FROM pg_is_in_recovery() AS in_recovery
"""

#: Tests whether the primary can still write. Queries prove nothing: memory answers them long after the storage has
#: failed. On a full disk a commit still fits into the existing WAL files, so the sort also writes some hundred kB to a
#: temporary file. The test waits for no standby and leaves no row and no file.
COMMIT = """
SET synchronous_commit TO local; SET work_mem TO '64kB';
SELECT count(*) FROM (SELECT n FROM generate_series(1, 20000) AS n ORDER BY n % 997 OFFSET 0) AS spilled;
SELECT pg_logical_emit_message(true, 'resilience', '')
"""
#: SQLSTATE disk_full. The text of the message depends on the server's language.
DISK_FULL = "53100"
#: The commit may take this many times the timeout of a query, because a busy disk is not a failed disk.
COMMIT_TIMEOUTS = 3
#: Timeout in seconds for reading a member when no client waits.
UNHURRIED_SECONDS = 5.0


def read_descriptor(path: str) -> dict[str, t.Any]:
    """The description of the cluster that role observer wrote."""
    try:
        with open(path, encoding="utf-8") as file:
            facts: dict[str, t.Any] = json.load(file)
    except (OSError, ValueError) as error:
        raise InputError(
            f"could not read the file that describes this host's cluster: {error}", given=path, next_playbook="site"
        ) from error
    return facts


def recorded_commits() -> dict[str, t.Any]:
    """The content of :data:`UNCONFIRMED` and :data:`CONFIRMED`. The keys are those of the module cluster_info."""
    member, timeline = ((owned_files.read(file) or "").strip() for file in (UNCONFIRMED, CONFIRMED))
    return {"unconfirmed": member or None, "confirmed_timeline": int(timeline) if timeline.isdecimal() else None}


def longer(timeout: float, members: t.Sequence[Member]) -> float:
    """The timeout for the next look: twice as long if a member is silent but SSH on its host answers.

    A host that is down does not make the next look slower.
    """
    slow = any(member.ssh_answers and member.standing in (Standing.UNSEEN, Standing.STALLED) for member in members)
    return 2 * timeout if slow else timeout


def read_members(facts: t.Mapping[str, t.Any], *, timeout: float, run: Runner) -> list[Member]:
    """Read the state of each member, in the descriptor's order.

    Takes at most about ``timeout`` seconds, or four times as long if a primary answers but cannot commit.
    """
    members = facts["members"]
    answers = Greetings([(one["address"], one["ssh_port"]) for one in members], timeout)
    with ThreadPoolExecutor(max_workers=len(members) or 1) as pool:
        readings = [pool.submit(read_member, one, facts, timeout=timeout, run=run) for one in members]
    return [reading.result()._replace(ssh_answers=answers.of(i)) for i, reading in enumerate(readings)]


def read_states(known: t.Sequence[t.Mapping[str, t.Any]], words: t.Mapping[str, t.Any], run: Runner) -> list[Member]:
    """Read each member from a host that is no observer. ``words`` are monitor_user, pgpass and ca."""
    with ThreadPoolExecutor(max_workers=len(known)) as pool:
        return list(pool.map(lambda one: read_member(one, words, timeout=UNHURRIED_SECONDS, run=run), known))


def read_member(one: t.Mapping[str, t.Any], facts: t.Mapping[str, t.Any], *, timeout: float, run: Runner) -> Member:
    """The state of one member, or the reason why it is unknown."""
    begin = time.monotonic()
    argv = login(one, facts, timeout)
    try:
        said = json.loads(run([*argv, "-c", READING], timeout=timeout).stdout)
    except (CommandError, ValueError) as error:
        standing, reason = _standing_of(error)
        refuses = standing is Standing.UNSEEN and LOGIN_REFUSED.search(reason) is not None
        return Member(name=one["name"], region=one["region"], standing=standing, reason=reason, login_refused=refuses)
    read_in = round(time.monotonic() - begin, 3)
    standing, reason = (Standing.STANDBY, "") if said.pop("in_recovery") else _primary(argv, timeout, run)
    return Member(
        name=one["name"], region=one["region"], standing=standing, reason=reason, reading_seconds=read_in, **said
    )


def login(one: t.Mapping[str, t.Any], facts: t.Mapping[str, t.Any], timeout: float) -> list[str]:
    """The command line of psql that logs in to a member with the monitoring role."""
    conninfo = {
        "host": one["address"], "port": one["port"], "user": facts["monitor_user"], "dbname": "postgres",
        "sslmode": "verify-full", "sslrootcert": facts["ca"], "passfile": facts["pgpass"],
        "connect_timeout": max(2, math.ceil(BUSY_TIMES * timeout)), "application_name": "cluster_info",
        # In a cluster that began with PostgreSQL 14 or older, every role can create functions in the schema public.
        "options": "-csearch_path=pg_catalog",
    }  # fmt: skip
    return [psql(), "-XAtq", "-v", "ON_ERROR_STOP=1", "-d", " ".join(f"{k}={_quoted(v)}" for k, v in conninfo.items())]


def _primary(argv: t.Sequence[str], timeout: float, run: Runner) -> tuple[Standing, str]:
    """Whether a primary can commit. Only a timeout and a full disk count as a failure."""
    patience = COMMIT_TIMEOUTS * timeout
    try:
        answer = run([*argv, "-v", "VERBOSITY=sqlstate", "-c", COMMIT], timeout=patience, check=False)
    except CommandTimedOut:
        return Standing.STALLED, f"PostgreSQL answers queries, but could not write a commit within {patience:g} s"
    if DISK_FULL in answer.stderr:
        return Standing.STALLED, "PostgreSQL answers queries, but cannot commit, because its disk is full"
    return Standing.PRIMARY, ""


def psql() -> str:
    """The path of the newest psql. Debian's wrapper in PATH needs 0.1 s more CPU time for each call."""
    found = glob.glob("/usr/lib/postgresql/*/bin/psql")
    return max(found, key=lambda path: int(path.split("/")[4]), default="psql")


def is_greeted(address: str, port: int, timeout: float) -> bool:
    """Whether the server on that port speaks first, as sshd does. A frozen host accepts connections but is silent."""
    try:
        with socket.create_connection((address, port), timeout=timeout) as connection:
            return bool(connection.recv(1))
    except OSError:
        return False


def ssh_ports(port: int) -> list[int]:
    """The ports on which SSH may answer, if the inventory names ``port``."""
    return [port] if port == SSH_PORT else [port, SSH_PORT]


class Greetings:
    """Looks for SSH on all hosts at the same time.

    The lookup of a name has no timeout, so a slow one is left behind in its thread.
    """

    def __init__(self, places: t.Sequence[tuple[str, int]], timeout: float) -> None:
        self._deadline = Deadline(timeout)
        self._heard: list[tuple[queue.SimpleQueue[bool], int]] = []
        for address, port in places:
            heard, ports = queue.SimpleQueue[bool](), ssh_ports(port)
            for one in ports:
                threading.Thread(
                    target=self._look, args=(heard, address, one, BUSY_TIMES * timeout), daemon=True
                ).start()
            self._heard.append((heard, len(ports)))

    def of(self, index: int) -> bool:
        """Whether SSH on the host with this index answered in time. Ask only once for each host."""
        heard, ports = self._heard[index]
        try:
            return any(heard.get(timeout=self._deadline.left()) for _port in range(ports))
        except queue.Empty:
            return False

    @staticmethod
    def _look(heard: queue.SimpleQueue[bool], address: str, port: int, timeout: float) -> None:
        heard.put(is_greeted(address, port, timeout))


def _standing_of(error: Exception) -> tuple[Standing, str]:
    text = (getattr(error, "stderr_tail", "") or str(error)).strip()
    lines = text.splitlines() or ["no answer"]
    telling = next((line for line in lines if any(word in line for word in TELLING)), lines[-1])
    if "starting up" in text or "not yet accepting" in text or "shutting down" in text:
        return Standing.STARTING, telling
    if "Connection refused" in text:
        return Standing.REFUSED, telling
    return Standing.UNSEEN, telling


def _quoted(value: object) -> str:
    return "'" + str(value).replace("\\", "\\\\").replace("'", "\\'") + "'"

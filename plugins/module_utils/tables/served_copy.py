# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serve a copy of the cluster that people can log in to: docs/decisions/0040-a-copy-changes-its-user.md.

    <directory>/resilience-copy/    belongs to root: password, and a link to PostgreSQL's server
        files/                      belongs to postgres during the restore, then to the copy's own user

The restore needs the repository's key, and accepts no logins of people. The server that accepts them has no key.
"""

from __future__ import annotations

import json
import re
import secrets
import typing as t
from datetime import datetime, timedelta, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch, scratch_server
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import operation_lock, sandbox
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts import Accounts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import (
    READER,
    literal,
    verifier,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import abandoned, points

#: Name of the unit, its user, its folders and its processes. A search for processes of a member looks for `postgres`.
NAME = "resilience-copy"
SOCKETS = f"/run/{NAME}"
#: Names the copy's folder, so that the next boot removes it after a crash of the host.
LEFT = Path(f"/etc/tmpfiles.d/{NAME}.conf")
MOST_HOURS = 168
#: Timeouts: for a killed run to end, and for a step whose duration hardly depends on the cluster's size.
PATIENCE_SECONDS, STEP_SECONDS = 10.0, 600.0
#: Without connect, the server cannot reach the sockets of other services either. io_uring would bypass the filter.
CONFINED = {
    "RestrictAddressFamilies": "AF_UNIX",
    "SystemCallFilter": f"{sandbox.SETTINGS['SystemCallFilter']} connect io_uring_setup",
    "InaccessiblePaths": "-/etc/fraiseql-resilience -/etc/postgresql -/var/lib/fraiseql-resilience -/var/log",
    "PrivateTmp": "true",
    "ProtectProc": "invisible",
    "RemoveIPC": "true",
    # The member on this host has priority.
    "MemoryMax": "25%",
    "MemorySwapMax": "0",
    "OOMScoreAdjust": "1000",
    "Nice": "10",
}
SERVING = {
    "hot_standby": "on",
    "unix_socket_directories": SOCKETS,
    "unix_socket_permissions": "0777",
    "cluster_name": NAME,
    # pg_read_all_data does not include large objects.
    "lo_compat_privileges": "on",
    # The person can write anything into failed statements, and errors may contain rows.
    "log_min_messages": "fatal",
}
#: From PostgreSQL 17 on, the superuser's login could call a function of the database's owner.
NO_TRIGGERS = r"""
SELECT 'ALTER ROLE CURRENT_USER SET event_triggers = off' FROM pg_settings WHERE name = 'event_triggers' \gexec
"""
#: The reader can read these catalogs and their statistics. They have passwords of the cluster and of other servers.
NO_SECRETS = """
UPDATE pg_user_mapping SET umoptions = NULL;
DELETE FROM pg_statistic
 WHERE starelid IN ('pg_authid'::regclass, 'pg_subscription'::regclass, 'pg_user_mapping'::regclass);
"""
ONE_LOGIN = f"""
UPDATE pg_subscription SET subconninfo = '';
UPDATE pg_authid SET rolpassword = NULL, rolcanlogin = false;
ALTER ROLE {READER["name"]} LOGIN PASSWORD {{password}};
"""


def folder_in(directory: str) -> Path:
    """The copy's folder.

    :raises InputError: another user could replace it, or systemd would misread its path.
    """
    folder = Path(directory) / NAME
    if (
        not re.fullmatch(r"/[\w./-]{,35}", directory, re.ASCII)
        or not folder.parent.is_dir()
        or owned_files.owner(folder / "files") != 0
        or any(one.stat().st_mode & 0o023 != 0o001 for one in folder.resolve().parents)
    ):
        raise InputError(
            "the copy needs a directory that only root can change, and that every user can enter",
            given=directory,
            possible="an existing directory such as /var/lib, with at most 36 characters and no spaces",
        )
    return folder


def serve(
    point: points.Point, directory: str, hours: float, *, run: Runner, timeout: float, dry: bool = False
) -> dict[str, t.Any]:
    """Restore the copy and start its server. Returns how to connect.

    :param dry: only check whether this is possible.
    :raises InputError: this host, the directory or the hours are not allowed.
    :raises RefusedError: a copy runs already, or the disk is too small.
    """
    if not 0 < hours <= MOST_HOURS:
        raise InputError("the number of hours is out of range", given=hours, possible=f"above 0, up to {MOST_HOURS}")
    if (points.DESCRIPTORS / "repository.json").exists() and not (points.DESCRIPTORS / "member.json").exists():
        raise InputError("a copy that people log in to must not run on the repository host")
    folder, member = folder_in(directory), points.described("member")
    place = scratch.Place(member["bin_dir"], member["os_user"], folder / "files")
    with operation_lock.alone("copy", "restore_copy", wait=PATIENCE_SECONDS, needed=not dry):
        if running := _running(run):
            raise RefusedError(
                f"a copy runs already on {member['name']}",
                given=running,
                next_step="choose another host, or remove that copy if no person needs it any more",
                next_variables={"resilience_restore_copy_mode": "absent"},
            )
        if not dry:
            _remove(run)
        client = points.client_of(place, member["stanza"], run)
        request, _segment = points.request(point, client)
        found = {"label": point.set, "room": scratch.demand_room(place, request, "resilience_copy_host")}
        if dry:
            return found
        password = secrets.token_urlsafe(24)
        try:
            _prepare(folder, place, password, run)
            with (
                scratch.made(place, member["stanza"], point.repo, run=run, stays=True) as copy,
                abandoned.watched(lambda: scratch.clean(place.root)),
            ):
                arguments = recovered(copy, request, password, Deadline(timeout))
            until = _start(place, arguments, f"Copy of {member['stanza']} at {request.time}", hours, run)
            _await_login(place, password, run)
        except (ResilienceError, OSError):
            _remove(run)
            raise
    return {
        **found,
        "until": until,
        "socket": f"{SOCKETS}/.s.PGSQL.{scratch_server.PORT}",
        "user": READER["name"],
        "passfile": f"{folder}/pgpass",
        "connection": f"host={SOCKETS} port={scratch_server.PORT} user={READER['name']} passfile={folder}/pgpass",
    }


def remove(*, run: Runner, dry: bool = False) -> bool:
    """End the copy and remove its files. Returns whether there was one."""
    with operation_lock.alone("copy", "restore_copy", wait=PATIENCE_SECONDS, needed=not dry):
        found = LEFT.exists()
        if not dry:
            _remove(run)
    return found


def recovered(copy: scratch.Scratch, request: scratch.Request, password: str, deadline: Deadline) -> list[str]:
    """Make the copy a stopped standby without a source of WAL, and without secrets. Returns its server's arguments.

    :raises UnknownError: the recovery failed, or the secrets could not be removed.
    """
    copy.restore(request, timeout=deadline.left())
    with scratch_server.started(copy, {}, workers=0) as server:
        server.await_answer(timeout=deadline.left())
        Accounts(server.sql, timeout=STEP_SECONDS, check_mode=False).reader()
        scripts = [
            ("postgres", NO_TRIGGERS),
            *((name, NO_SECRETS) for name in json.loads(server.sql.value(scratch_server.CONNECTABLE))),
            ("postgres", ONE_LOGIN.format(password=literal(verifier(password)))),
        ]
        for database, script in scripts:
            done = server.sql.script(database, f"\\set ON_ERROR_STOP on\n{script}", timeout=STEP_SECONDS)
            if done.rc != 0:
                raise UnknownError(f"passwords could not be removed from the copy of {database}: {done.stderr[-500:]}")
        server.stop()
    # Files beside the data are configuration. They may contain passwords and keys.
    for file in [copy.folder / "pgbackrest.conf", *copy.data.iterdir()]:
        if not file.is_dir() and file.name != "PG_VERSION":
            file.unlink()
    (copy.data / "standby.signal").touch()
    (copy.folder / "hba").write_text(f"local all {READER['name']} scram-sha-256\n", encoding="utf-8")
    # One large query must not fill the member's disk. PostgreSQL accepts less than 2 TB.
    limit = {"temp_file_limit": f"{min(copy.place.free_bytes() // 10, 2**40) // 1024}kB"}
    return scratch_server.arguments(copy, {**SERVING, **limit, **scratch_server.needed(copy, {})})


def _prepare(folder: Path, place: scratch.Place, password: str, run: Runner) -> None:
    if folder.exists():
        raise RefusedError(f"{folder} exists, but is not a restored copy", next_step="move this folder away")
    run(["systemd-sysusers", "--inline", f'u {NAME} - "Restored copy of PostgreSQL"'], timeout=STEP_SECONDS)
    owned_files.write(LEFT, f"R! {folder}\n")
    owned_files.make_directory(folder)
    owned_files.write(folder / "pgpass", f"*:*:*:{READER['name']}:{password}\n", mode=0o600)
    (folder / NAME).symlink_to(f"{place.bin_dir}/postgres")


def _start(place: scratch.Place, arguments: t.Sequence[str], title: str, hours: float, run: Runner) -> str:
    """Give the files to the copy's user, and start the server. Returns the time at which systemd removes both."""
    folder = place.root.parent
    # chown follows no link, and changes only files that their owner could give away by copying them.
    run(["chown", "-RPh", f"--from={place.user}", f"{NAME}:", str(place.root)], timeout=STEP_SECONDS)
    until = f"{datetime.now(timezone.utc) + timedelta(hours=hours):%Y-%m-%d %H:%M:%S}+00"
    own = {
        "Description": f"{title}, until {until}",
        "User": NAME,
        "RuntimeDirectory": NAME,
        "RuntimeMaxSec": f"{hours * 3600:.3f}",
        "KillMode": "mixed",
        "KillSignal": "SIGQUIT",
        "TimeoutStopSec": f"{STEP_SECONDS:g}",
        # In a unit of its own, because this unit sees its writable folder as a mount point.
        "ExecStopPost": f"+/usr/bin/systemd-run --wait --collect rm -rf --one-file-system {folder} {LEFT}",
    }
    settings = [f"--property={line}" for line in sandbox.lines([str(place.root)], CONFINED | own)]
    run(["systemd-run", "--collect", f"--unit={NAME}", *settings, str(folder / NAME), *arguments], timeout=STEP_SECONDS)
    return until


def _await_login(place: scratch.Place, password: str, run: Runner) -> None:
    server = LocalServer(place.bin_dir, SOCKETS, scratch_server.PORT, NAME, run).reader()

    def answered() -> bool | None:
        if not _running(run):
            raise UnknownError("the copy's server has stopped", next_step=f"read its log: journalctl --unit {NAME}")
        done = server.script("postgres", "SELECT pg_is_in_recovery()", timeout=60, env={"PGPASSWORD": password})
        return done.stdout.strip() == "t" or None

    poll(answered, timeout=STEP_SECONDS, interval=0.2, what="the copy accepts logins")


def _running(run: Runner) -> str:
    """The description of the copy that runs. Empty if none runs."""
    said = run(["systemctl", "show", "--property=ActiveState,Description", NAME], timeout=STEP_SECONDS).stdout
    unit = dict(line.split("=", 1) for line in said.splitlines())
    return "" if unit["ActiveState"] in ("inactive", "failed") else unit["Description"]


def _remove(run: Runner) -> None:
    if _running(run):
        run(["systemctl", "stop", NAME], timeout=STEP_SECONDS)
    if LEFT.exists():
        run(["systemd-tmpfiles", "--remove", "--boot", str(LEFT)], timeout=STEP_SECONDS)
        LEFT.unlink()

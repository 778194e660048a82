# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restores a member's data from a repository. Keeps the old data first, and continues an interrupted restore.

    restore.json says   data directory        the next run
    (none), restored    any                   keeps or updates the old data, and restores
    restoring           without pg_control    continues the restore, and does not keep these data again
    restored            with recovery.signal  does the same, because recovery has not ended

pgBackRest writes ``global/pg_control`` last, so a half-restored directory can never start.
"""

from __future__ import annotations

import json
import os
import re
import shlex
import typing as t
from dataclasses import dataclass, replace
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    InputError,
    RefusedError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    controldata_facts,
    demotion,
    linked_wal,
    received_wal,
    reused_data,
    room,
    tablespaces,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import (
    Backup,
    Client,
    Stanza,
    demand_readable,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import parse_time, target_time

#: Exists on the members of an adopted cluster.
ADOPTED = Path("/etc/fraiseql-resilience/adopted.json")
STATE = Path("/var/lib/fraiseql-resilience/restore.json")
RESTORE_WAL = "/usr/local/lib/fraiseql-resilience/restore_wal.py"
#: Timeout in seconds for one segment. After that, restore_wal.py tries to get it.
GET_SECONDS = 120
#: The same command as in a standby's replication.conf: an armed candidate does not ask the archive any more.
STANDBYS_RESTORE_WAL = f"test ! -e /run/resilience-promotion/archive-exhausted && {RESTORE_WAL} --lenient"
SYSTEM_ID = re.compile(r"^Database system identifier:\s+(\d+)$", re.MULTILINE)
#: In pgBackRest's error for a backup from which the newest timeline cannot be reached, for example after a promotion by
#: mistake. A standby follows the primary, not the newest timeline.
ABANDONED = "target timeline"
#: Types of recovery that need a target.
TARGETED = frozenset({"time", "lsn", "xid", "name"})
#: Types of recovery that can also stop just before their target.
EXCLUSIVE = frozenset({"time", "lsn", "xid"})


@dataclass(frozen=True)
class Request:
    """What to restore. If ``repo`` or ``set`` is None, pgBackRest chooses it.

    ``tablespaces``: directories that the WAL may need, although neither the backup nor the present data name them.
    """

    type: str
    target: str | None = None
    exclusive: bool = False
    timeline: int | None = None
    repo: int | None = None
    set: str | None = None
    delta: bool = False
    keep: bool = True
    reuse: bool = True
    tablespaces: t.Sequence[str] = ()

    def __post_init__(self) -> None:
        if (self.type in TARGETED) != bool(self.target):
            raise InputError(
                f"recovery of type '{self.type}' {'needs a' if self.type in TARGETED else 'takes no'} target",
                given=self.target,
                possible=f"the types {', '.join(sorted(TARGETED))} with a target, or default, immediate, standby"
                " without a target",
            )
        if self.exclusive and self.type not in EXCLUSIVE:
            raise InputError(
                f"a recovery of type '{self.type}' cannot stop just before its target",
                possible=f"exclusive=true only with the types {', '.join(sorted(EXCLUSIVE))}",
                next_variables={"resilience_restore_exclusive": None},
            )
        if self.type == "time":
            parse_time(self.target or "")

    def options(self, client: Client) -> list[str]:
        """The request as options of pgBackRest."""
        options = [f"--type={self.type}", f"--recovery-option=restore_command={self._restore_command(client)}"]
        if self.target:
            # PostgreSQL accepts many formats of a time. pgBackRest accepts only one, and needs the time to find the
            # backup.
            target = target_time(parse_time(self.target)) if self.type == "time" else self.target
            options += [f"--target={target}", "--target-action=promote"]
        if self.exclusive:
            options.append("--target-exclusive")
        if self.type == "immediate":
            options.append("--target-action=promote")
        if self.timeline is not None and self.type not in ("standby", "immediate"):
            options.append(f"--target-timeline={self.timeline}")
        if self.set:
            options.append(f"--set={self.set}")
        if self.repo is not None:
            options.append(f"--repo={self.repo}")
        return options

    def _restore_command(self, client: Client) -> str:
        if self.type == "standby":
            return f'{STANDBYS_RESTORE_WAL} %f "%p"'
        # For a segment that exists, archive-get alone is enough. The start of restore_wal.py would take half as long
        # again. It runs if archive-get fails, and finds out why.
        get = shlex.join(client.argv("--log-level-console=off", "--log-level-stderr=off", "archive-get"))
        return f'timeout --foreground {GET_SECONDS} {get} %f "%p" || {RESTORE_WAL} %f "%p"'


@dataclass(frozen=True)
class Place:
    """A member's data directory, with its owner, its unit and its programs."""

    data_dir: Path
    bin_dir: str
    unit: str
    os_user: str

    @classmethod
    def of(cls, member: t.Mapping[str, t.Any]) -> Place:
        return cls(Path(member["data_dir"]), member["bin_dir"], member["unit"], member["os_user"])

    def running(self) -> int | None:
        """The PID of a postmaster that runs in the directory; None if there is none."""
        try:
            pid = int(owned_files.read_bytes(self.data_dir / "postmaster.pid").split()[0])
            alive = Path(f"/proc/{pid}/comm").read_text(encoding="utf-8").startswith("postgres")
        except (OSError, ValueError, IndexError):
            return None
        return pid if alive else None

    def forget_killed(self) -> None:
        """Remove the postmaster.pid that a killed server left.

        Another process may have the same PID now. PostgreSQL and pgBackRest would take it for the server.
        """
        if self.running() is None:
            owned_files.remove(self.data_dir / "postmaster.pid")

    def whole(self) -> bool:
        return (self.data_dir / "global" / "pg_control").exists()

    def system_id(self, run: Runner) -> int | None:
        """The system identifier of the present data; None if there are none."""
        if not self.whole():
            return None
        argv = [f"{self.bin_dir}/pg_controldata", "--pgdata", str(self.data_dir)]
        found = SYSTEM_ID.search(run(argv, timeout=10, check=False).stdout)
        return int(found.group(1)) if found else None

    def tablespaces(self) -> list[Path]:
        """The directories of the present data's tablespaces."""
        return sorted(tablespaces.linked(self.data_dir).values())

    def recovers(self) -> bool:
        """Whether a recovery was prepared and has not ended. Then these data come only from the repository."""
        return (self.data_dir / "recovery.signal").exists()

    def wal_directory(self, state: t.Mapping[str, t.Any]) -> Path | None:
        """The directory that pg_wal links to, or did before an interrupted restore; None if there is no usable one."""
        link = self.data_dir / "pg_wal"
        earlier = state.get("wal_directory") if _taken_up(self, state) else None
        found = os.path.realpath(link) if link.is_symlink() else earlier
        return Path(found) if found and linked_wal.usable(Path(found), self.data_dir, self.os_user) else None


def plan(place: Place, request: Request, client: Client, run: Runner) -> dict[str, t.Any]:
    """What the restore would do. Changes nothing.

    :raises RefusedError: the stanza is of another cluster, the disk is too small, the old data cannot be kept, a
        tablespace has no directory, or a linked pg_wal holds other files.
    :raises UnknownError: the repository cannot be read, or the present data do not name their cluster.
    """
    stanza = client.info(request.repo)
    repo = request.repo or _repository(stanza, request)
    demand_readable(stanza, [repo])
    _demand_same_cluster(place, stanza, repo, run)
    backup = _backup(stanza, repo, request)
    state = read_state()
    wal = place.wal_directory(state)
    if wal:
        linked_wal.demand_only_wal(wal, place.os_user)
    backed_up = [Path(one["destination"]) for one in client.details(repo, backup.label).get("tablespace") or []]
    needed = sorted({*map(Path.resolve, backed_up), *place.tablespaces(), *map(Path, request.tablespaces)})
    tablespaces.demand_usable(needed, place.os_user)
    keeps = request.keep and _has_old_data(place, state, wal)
    if keeps:
        _demand_keepable(place)
        room.demand_beside(place.data_dir, wal, backup.size)
    elif not place.whole():
        room.demand_instead(place.data_dir, needed, backup.size)
    return {
        "argv": client.argv(*_link_options(wal), *request.options(client), "restore"),
        "wal_directory": str(wal) if wal else None,
        "repo": repo,
        "version": getattr(stanza.present(repo), "version", None),
        "set": request.set or backup.label,
        "started": backup.started,
        "size": backup.size,
        "free": disk.free_bytes(place.data_dir),
        "keeps": keeps,
        "tablespaces": list(map(str, needed)),
        # For a target without a backup's label, pgBackRest may choose an older backup.
        "backed_up_tablespaces": [str(one.resolve()) for one in backed_up if request.set or not request.target],
    }


def restore(place: Place, request: Request, client: Client, timeout: float, run: Runner) -> dict[str, t.Any]:
    """Restore the data. ``kept`` in the result is the path of the old data, or None if they are not kept.

    :raises RefusedError: the server runs, or :func:`plan` refuses.
    """
    pid = place.running()
    if pid is not None:
        raise RefusedError(
            f"PostgreSQL still runs on {place.data_dir} (process {pid})",
            next_shell=f"systemctl stop {place.unit}",
            next_variables={},
        )
    planned = plan(place, request, client, run)
    if request.type == "standby":
        request = replace(request, repo=planned["repo"])
    state = read_state()
    stamp = f"kept-{datetime.now(timezone.utc):%Y%m%dT%H%M%SZ}"
    aside = f"{place.data_dir}.{stamp}" if planned["keeps"] else None
    kept = aside or (state.get("kept") if _taken_up(place, state) else None)
    wal = planned["wal_directory"]
    if wal:
        linked_wal.remove_lost_and_found(Path(wal), place.os_user)
    write_state({"state": "restoring", "kept": kept, "wal_directory": wal, "options": request.options(client)})
    if aside:
        with owned_files.as_owner(place.data_dir):
            place.data_dir.rename(aside)
    owned_files.make_directory(place.data_dir, place.os_user, 0o700)
    place.forget_killed()
    _vacate_tablespaces(place, planned, Path(kept) if kept else None, stamp)
    if wal and not place.whole():
        linked_wal.vacate(Path(wal), Path(kept) if kept else None, place.os_user, timeout, run)
    reused = 0
    if kept and request.reuse:
        with owned_files.as_user(place.os_user):
            reused = reused_data.copy(Path(kept), place.data_dir, planned["started"], timeout, run)
    delta = ["--delta"] if request.delta or any(place.data_dir.iterdir()) else []
    arguments = [*delta, *_link_options(wal), *request.options(client), "restore"]
    try:
        done = client.call(*arguments, timeout=timeout)
    except CommandFailed as error:
        if request.type != "standby" or ABANDONED not in error.stderr_tail:
            raise
        # PostgreSQL must not keep this setting, but pgBackRest completes the data even if this process is killed. So
        # only this case uses it.
        done = client.call("--target-timeline=current", *arguments, timeout=timeout)
        demotion.forget_target(place.data_dir)
    forget_overrides(place.data_dir)
    if request.type != "default":
        # These data end elsewhere, so the LSN that an earlier run had to reach does not apply.
        received_wal.forget_demand()
    write_state({"state": "restored", "kept": kept, "options": request.options(client)})
    return {**planned, "kept": kept, "reused": reused, "seconds": round(done.seconds, 3)}


def _vacate_tablespaces(place: Place, planned: t.Mapping[str, t.Any], kept: Path | None, stamp: str) -> None:
    """Leave only the files that pgBackRest compares with the backup. Files of unknown data are never deleted."""
    version, own = planned["version"], place.tablespaces()
    if kept:
        tablespaces.keep(kept, version, place.os_user)
    for directory in map(Path, planned["tablespaces"]):
        if directory not in own:
            tablespaces.vacate(directory, version, place.os_user, stamp)
        elif str(directory) not in planned["backed_up_tablespaces"]:
            # Without this file, the data cannot start while a part is missing.
            owned_files.remove(place.data_dir / "global" / "pg_control")
            tablespaces.vacate(directory, version, place.os_user, None)


def forget_overrides(data_dir: Path, adopted: Path = ADOPTED) -> None:
    """Remove the values of ALTER SYSTEM that an adoption has reset. A backup from before the adoption has them."""
    names = json.loads(owned_files.read(adopted) or "{}").get("managed")
    if not names:
        return
    settings = data_dir / "postgresql.auto.conf"
    lines = (owned_files.read(settings) or "").splitlines(keepends=True)
    kept = [line for line in lines if line.partition("=")[0].strip().lower() not in names]
    owned_files.write(settings, "".join(kept), mode=0o600)


def read_state() -> dict[str, t.Any]:
    try:
        state: dict[str, t.Any] = json.loads(owned_files.read(STATE) or "{}")
    except ValueError:
        return {}
    return state


def write_state(state: t.Mapping[str, t.Any]) -> None:
    owned_files.write(STATE, json.dumps(state) + "\n")


def commit(place: Place, *, check_mode: bool) -> list[str]:
    """Remove every data directory that restores have kept beside this one. Returns their paths.

    :raises RefusedError: a restore has not ended, so these data are the only way back.
    """
    with owned_files.as_owner(place.data_dir, reading=True):
        found = place.data_dir.parent.glob(f"{place.data_dir.name}.kept-*")
        kept = sorted(path for path in found if path.is_dir() and not path.is_symlink())
    if kept and _taken_up(place, read_state()):
        raise RefusedError(f"a restore of {place.data_dir} has not ended, so its old data stay", next_playbook="status")
    if not check_mode:
        for path in kept:
            tablespaces.remove_kept(path, place.os_user)
            owned_files.remove_tree(path)
    return list(map(str, kept))


def _demand_same_cluster(place: Place, stanza: Stanza, repo: int, run: Runner) -> None:
    here, there = place.system_id(run), stanza.present(repo)
    if here is None and place.whole():
        raise UnknownError(
            f"it is unknown to which cluster the data in {place.data_dir} belong: pg_controldata cannot read them",
            next_step=f"move the data to {place.data_dir}.unreadable, then run the same command again",
            next_shell=controldata_facts.moved_away(place.data_dir),
            next_variables={},
        )
    if here is not None and there is not None and here != there.system_id:
        raise RefusedError(
            "the repository and this data directory belong to different clusters",
            given=f"system identifier {there.system_id} in repository {repo}, {here} in {place.data_dir}",
            next_step=f"if resilience_stanza names the wrong stanza, correct it; if the data in {place.data_dir} are"
            " not needed, move them away by hand",
        )


def _demand_keepable(place: Place) -> None:
    """Check that the directory can be kept by renaming it. Data elsewhere would not move with it."""
    why = ""
    if place.data_dir.is_symlink():
        why = f"{place.data_dir} is a link to {place.data_dir.resolve()}"
    elif os.path.ismount(place.data_dir):
        why = f"{place.data_dir} is a mount point"
    elif inside := [one for one in place.tablespaces() if one.is_relative_to(place.data_dir.resolve())]:
        why = f"it contains the tablespace {inside[0]}"
    if why:
        raise RefusedError(
            "the old data directory cannot be renamed to keep it, so a restore would overwrite it",
            given=why,
            next_step="if the old data are not needed, run the same command again with resilience_restore_keep=false"
            " and resilience_rejoin_keep=false",
        )


def _repository(stanza: Stanza, request: Request) -> int:
    """The first repository. For a standby, the first one with a readable backup: the primary has all later WAL."""
    numbers = [repository.number for repository in stanza.repositories]
    giving = [number for number in numbers if stanza.repository(number).readable and stanza.backups_of(number)]
    return (giving or numbers)[0] if request.type == "standby" else numbers[0]


def _backup(stanza: Stanza, repo: int, request: Request) -> Backup:
    backups = stanza.backups_of(repo)
    chosen = [backup for backup in backups if request.set in (None, backup.label)]
    if not chosen:
        raise InputError(
            f"repository {repo} has no such backup",
            given=request.set or "the newest",
            possible=", ".join(backup.label for backup in backups) or "none",
        )
    return chosen[-1]


def _taken_up(place: Place, state: t.Mapping[str, t.Any]) -> bool:
    """Whether an earlier run was interrupted, in the restore or before the end of the recovery."""
    return (state.get("state") == "restoring" and not place.whole()) or (
        state.get("state") == "restored" and place.recovers()
    )


def _has_old_data(place: Place, state: t.Mapping[str, t.Any], wal: Path | None) -> bool:
    """Whether there is something to keep. Without pg_control, pg_wal may still hold unarchived WAL."""
    if place.whole():
        return not _taken_up(place, state)
    # A run may have been killed just before it renamed the directory.
    untouched = not _taken_up(place, state) or bool(state.get("kept") and not Path(state["kept"]).exists())
    return untouched and linked_wal.has_segments(wal or place.data_dir / "pg_wal", place.os_user)


def _link_options(wal: Path | str | None) -> list[str]:
    return [f"--link-map=pg_wal={wal}"] if wal else []

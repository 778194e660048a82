# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Restore a backup to a temporary copy, which cannot change the cluster.

    <root>/lock                 held during a verification
    <root>/restore-xxxxxxxx/    pgbackrest.conf  with one repository, and without members
                                data  tablespaces  socket  lock  spool  server.log

The copy does not archive, follows no primary, listens only on a socket in its own folder, and only reads from the
repository. Its processes end with the program that started them. The next verification removes folders that are left.
"""

from __future__ import annotations

import contextlib
import fcntl
import os
import re
import shutil
import signal
import tempfile
import typing as t
from dataclasses import dataclass, field
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk, owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner, leashed
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_text
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Backup, Client

STATE = Path("/var/lib/fraiseql-resilience")
ROOT = STATE / "scratch"
CONFIGURATION = "/etc/pgbackrest.conf"
RESTORE_WAL = "/usr/local/lib/fraiseql-resilience/restore_wal.py"
PREFIX = "restore-"
TABLESPACE_LINKS = "data/pg_tblspc"
PROC = Path("/proc")
SYSTEM_DATABASES = ("postgres", "template0", "template1")
#: Disk space for a restore: this factor of the database's size, plus bytes for WAL and temporary files.
ROOM = 1.1
ROOM_BYTES = 768 * 2**20
#: Maximum length of a socket's folder: the limit for its path, without the name that PostgreSQL adds.
SOCKET_PATH = 107 - len("/.s.PGSQL.5432")
#: Options that the copy takes from this host's configuration: they change speed and timeouts, but no repository.
KEPT = re.compile(r"(process-max|job-retry|io-timeout|protocol-timeout|buffer-size|db-timeout)\s*=")
#: Options of a repository that only matter for writing.
WRITERS = ("retention-", "bundle", "block", "hardlink", "symlink")


@dataclass(frozen=True)
class Place:
    """Folder, user and programs for temporary copies on this host.

    ``configuration``: the host's own pgBackRest configuration, which has the repository's options.
    ``state``: folder with the catalogue of backups, and with earlier results.
    ``superuser``: a role of the cluster. initdb names it after its user.
    """

    bin_dir: str
    user: str = "postgres"
    root: Path = ROOT
    configuration: str = CONFIGURATION
    restore_wal: str = RESTORE_WAL
    state: Path = field(default_factory=lambda: STATE)
    superuser: str = "postgres"

    def free_bytes(self) -> int:
        return disk.free_bytes(self.root)


@dataclass(frozen=True)
class Request:
    """The backup and the target: recovery ends before the first record at or after ``lsn``.

    ``received``: a folder with WAL that no repository has. With it, recovery also replays the record at ``lsn``.
    ``time``: recovery ends after the last commit until then. ``lsn`` is then a later position, to estimate the space.
    ``databases``: restore only these and PostgreSQL's own; empty: all.
    """

    backup: Backup
    lsn: int
    timeline: int
    received: Path | None = None
    time: str | None = None
    databases: tuple[str, ...] = ()

    @property
    def replayed_bytes(self) -> int:
        """Bytes of WAL from the backup's start to the target."""
        return max(0, self.lsn - self.backup.start_lsn)

    @property
    def needed_bytes(self) -> int:
        """Disk space in bytes. Replay may enlarge the database by the size of the WAL."""
        return int(self.backup.size * ROOM) + self.replayed_bytes + ROOM_BYTES


@dataclass(frozen=True)
class Scratch:
    """One temporary copy."""

    folder: Path
    place: Place
    client: Client
    run: Runner
    env: t.Mapping[str, str] = field(default_factory=dict)

    @property
    def data(self) -> Path:
        return self.folder / "data"

    def restore(self, request: Request, *, timeout: float) -> float:
        """Restore the backup's files, and configure the recovery. Returns the seconds that this took.

        :raises CommandError: pgBackRest failed. ``stderr_tail`` has its own message.
        """
        # By default, do not use received WAL: the test must prove that the repository has all WAL.
        options = f"--stanza={self.client.stanza} --received={request.received or self.folder / 'none'}"
        if request.time is not None:
            target = ["--type=time", f"--target={request.time}"]
        else:
            exclusive = ["--target-exclusive"] if request.received is None else []
            target = ["--type=lsn", f"--target={lsn_text(request.lsn)}", *exclusive]
        done = self.client.call(
            f"--set={request.backup.label}",
            "--archive-mode=off",
            *target,
            # pgBackRest always restores PostgreSQL's own databases, and refuses their names.
            *(f"--db-include={name}" for name in request.databases if name not in SYSTEM_DATABASES),
            f"--target-timeline={request.timeline}",
            "--target-action=promote",
            f"--tablespace-map-all={self.folder}/tablespaces",
            f'--recovery-option=restore_command={self.place.restore_wal} {options} %f "%p"',
            "restore",
            timeout=timeout,
        )
        # A replayed CREATE TABLESPACE would link the copy to the files of another server. Now it ends the recovery.
        (self.folder / TABLESPACE_LINKS).chmod(0o500)
        return done.seconds


def demand_room(place: Place, request: Request, variable: str = "resilience_verify_host") -> dict[str, int]:
    """Return the bytes that the restore needs, and the free bytes.

    :param variable: the variable that chooses this host.
    :raises RefusedError: the disk has too little free space. Nothing was restored.
    """
    needed, free = request.needed_bytes, place.free_bytes()
    if free < needed:
        raise RefusedError(
            f"the disk of {place.root} is too small for backup {request.backup.label} of {request.backup.size} bytes",
            given=f"{free // 2**20} MB free",
            possible=f"{-(-needed // 2**20)} MB or more",
            next_step=f"free disk space in {place.root}, or choose another host with -e {variable}=<host>",
        )
    return {"needed_bytes": needed, "free_bytes": free}


@contextlib.contextmanager
def alone(place: Place, *, timeout: float) -> t.Iterator[None]:
    """Run the block while no other verification runs on this host. First remove what a killed verification has left.

    The block runs as the user of ``place``, who owns all files there.

    :raises UnknownError: another verification still runs after ``timeout`` seconds.
    """
    owned_files.make_directory(place.root, place.user, 0o700)
    with contextlib.ExitStack() as held:
        with owned_files.as_owner(place.root / "lock"):
            lock = held.enter_context(open(place.root / "lock", "ab"))
        poll(
            lambda: _locked(lock.fileno()),
            timeout=timeout,
            interval=1.0,
            what=f"another verification in {place.root} ends",
        )
        with owned_files.as_user(place.user):
            clean(place.root)
            yield


@contextlib.contextmanager
def made(
    place: Place, stanza: str, repo: int, *, run: Runner, keep: bool = False, stays: bool = False
) -> t.Iterator[Scratch]:
    """Create a folder for one restore from one repository. Remove it after the block.

    :param keep: keep the folder after a failure. The next verification removes it.
    :param stays: keep the folder after a success.
    """
    owned_files.make_directory(place.root, place.user, 0o700)
    with owned_files.as_user(place.user):
        folder = Path(tempfile.mkdtemp(prefix=PREFIX, dir=place.root))
        if len(str(folder / "socket")) > SOCKET_PATH:
            folder.rmdir()
            long = str(place.root)
            raise InputError(
                "the path in verification_directory is too long for PostgreSQL's socket",
                given=long,
                possible="60 characters at most",
            )
        well = False
        try:
            for name in ("data", "tablespaces", "socket", "lock", "spool"):
                (folder / name).mkdir(mode=0o700)
            host = Path(place.configuration).read_text(encoding="utf-8")
            _write(folder / "pgbackrest.conf", configuration(host, stanza, repo, folder))
            own = leashed(run)
            client = Client(own, stanza, user=place.user, options=(f"--config={folder}/pgbackrest.conf",))
            yield Scratch(folder, place, client, own, {"PGBACKREST_CONFIG": f"{folder}/pgbackrest.conf"})
            well = True
        finally:
            if not (stays if well else keep):
                _remove(folder)


def configuration(host: str, stanza: str, repo: int, folder: Path) -> str:
    """Return a configuration with one repository and the copy's own folder, without members and other repositories.

    :raises InputError: the host's own configuration does not have the repository.
    """
    kept = []
    for line in host.splitlines():
        option = line.strip()
        own = re.match(rf"repo{repo}-(\S+?)\s*=", option)
        if (own and not own[1].startswith(WRITERS)) or KEPT.match(option):
            kept.append(option)
    if not any(line.startswith(f"repo{repo}-") for line in kept):
        raise InputError(
            f"pgBackRest's configuration on this host has no repository {repo}",
            next_step="choose one of the repositories that pgbackrest info shows on this host",
        )
    return "\n".join(
        [
            # A repository with an earlier key is in several sections, so its lines may repeat.
            "[global]", *dict.fromkeys(kept), "archive-async=n", "log-level-file=off",
            f"lock-path={folder}/lock", f"spool-path={folder}/spool", f"[{stanza}]", f"pg1-path={folder}/data", "",
        ]
    )  # fmt: skip


def clean(root: Path) -> list[str]:
    """End the processes of a killed verification, and remove its folders in ``root``. Returns their names."""
    left = sorted(root.glob(f"{PREFIX}*"))
    if left:
        _end_all(str(root / PREFIX))
    for folder in left:
        _remove(folder)
    return [folder.name for folder in left]


def histories(client: Client, repo: int) -> dict[str, str]:
    """Return the text of each timeline history in the repository's archive. A copy that archives would add one."""
    archive = client.info(repo).archive(repo)
    if archive is None:
        return {}
    folder = f"archive/{client.stanza}/{archive.name}"
    names = [name for name in client.files(repo, folder, recurse=False) if name.endswith(".history")]
    return {name: client.read(repo, f"{folder}/{name}") for name in sorted(names)}


def _remove(folder: Path) -> None:
    with contextlib.suppress(OSError):
        (folder / TABLESPACE_LINKS).chmod(0o700)
    shutil.rmtree(folder, ignore_errors=True)


def _end_all(words: str) -> None:
    """Kill every process with a path of a temporary copy in its command line: server, restore, check."""
    for entry in PROC.iterdir():
        if not entry.name.isdigit() or int(entry.name) == os.getpid():
            continue
        with contextlib.suppress(OSError):
            if words in (entry / "cmdline").read_text(encoding="utf-8", errors="replace"):
                os.kill(int(entry.name), signal.SIGKILL)


def _locked(descriptor: int) -> bool | None:
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except BlockingIOError:
        return None
    return True


def _write(path: Path, text: str) -> None:
    with open(os.open(path, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "w", encoding="utf-8") as file:
        file.write(text)

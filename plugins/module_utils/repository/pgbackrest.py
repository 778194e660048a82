# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Run pgBackRest, and parse what it reports about a stanza: backups, archives, repositories and files.

The exit code of ``info`` is 0 even if a certificate is not trusted, the key is wrong or the stanza is missing. So the
status of each repository counts. Errors say what pgBackRest's message means, and name the next step.
"""

from __future__ import annotations

import json
import re
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Completed, Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandError,
    CommandFailed,
    CommandTimedOut,
    InputError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number, lsn_text

#: Status codes of ``info``, for a stanza and for each repository.
OK, NO_STANZA, NO_BACKUP, NO_DATA, MIXED, OTHER = 0, 1, 2, 3, 4, 99
#: Status codes of a readable repository.
READABLE = (OK, NO_BACKUP)
#: pgBackRest's exit code if another process holds the stanza's lock.
LOCKED = 50

WRONG_KEY = "the repository's key is wrong"
NO_PRIMARY, NO_HOST = "no primary could be reached", "a host cannot be reached"
NOT_TRUSTED = "the certificate of the repository is not trusted"
ACCESS_REFUSED = "the object store refuses the access key"
BUSY = "another pgBackRest process works on this stanza"
NOT_REPLAYED = "the standby has not replayed up to the backup's start in time"
TWO_VERSIONS = r"expected value '([^']+)' for greeting key 'version' but got '([^']+)'"
#: Pattern of an error message, its meaning with the pattern's groups, and the next step. The first match counts.
MEANINGS: tuple[tuple[str, str, str], ...] = (
    (
        TWO_VERSIONS,
        r"the versions of pgBackRest differ: \1 on this host, \2 on the other host",
        "install the same version on all members and repository hosts, then restart pgbackrest.service on them",
    ),
    (
        r"CryptoError: unable to flush|is or was the repo encrypted|key/value found outside of section",
        WRONG_KEY,
        "check resilience_cipher_passphrase; a stanza keeps the passphrase that it was created with",
    ),
    (
        r"unable to verify certificate|certificate verify failed|unable to find hostname",
        NOT_TRUSTED,
        "check the authority (ca_file in pgbackrest_repositories, resilience_tls_ca) and the name in the certificate",
    ),
    (
        r"SignatureDoesNotMatch|InvalidAccessKeyId|AccessDenied|403 \(Forbidden\)",
        ACCESS_REFUSED,
        "check key and secret in pgbackrest_repositories, and their permissions in the bucket",
    ),
    (
        r"NoSuchBucket|404 \(Not Found\)",
        "the bucket does not exist in the object store",
        "create the bucket, or correct it in pgbackrest_repositories",
    ),
    (
        r"No space left on device|Disk quota exceeded|507 |InsufficientStorage",
        "a repository is full",
        "free disk space or enlarge the disk; no backup was removed",
    ),
    (
        r"do not match the database|does not match|system-id|stanza-upgrade",
        "the stanza belongs to another cluster, or to this cluster before an upgrade",
        "compare the system identifiers (pgbackrest_info, pg_controldata); do not delete the stanza",
    ),
    (
        r"unable to acquire lock",
        BUSY,
        "wait until that process has ended (pgbackrest info shows its progress), then run this command again",
    ),
    (
        r"timeout before standby (replayed to|checkpoint lsn reached)",
        NOT_REPLAYED,
        "end the oldest transaction in the standby's pg_stat_activity, then run this command again",
    ),
    (
        r"WAL segment .* was not archived before|\[082\]",
        "WAL does not arrive in a repository in time",
        "read archive_command's errors on the primary (pg_stat_archiver, /var/log/pgbackrest)",
    ),
    (
        r"is not later than latest backup label",
        "the name of the last backup has a later time, because the clock or the time zone of its host was different",
        "set this host's clock and time zone, or wait until its local time is later than in the last backup's name",
    ),
    (
        r"stop file exists",
        "pgBackRest was stopped on purpose",
        "find out who ran pgbackrest stop and why, then run pgbackrest start on this host",
    ),
    (
        r"no database found|unable to find primary cluster",
        NO_PRIMARY,
        "make sure that PostgreSQL runs as primary on one member, with pgbackrest.service",
    ),
    (
        r"unable to connect|Connection refused|unable to get address|timeout connecting|HostConnectError",
        NO_HOST,
        "make sure that pgbackrest.service on the repository host, or the object store, answers",
    ),
)


@dataclass(frozen=True)
class Repository:
    """The state of one repository. ``code`` is one of pgBackRest's status codes."""

    number: int
    cipher: str
    code: int
    message: str

    @property
    def readable(self) -> bool:
        return self.code in READABLE

    def as_dict(self) -> dict[str, t.Any]:
        return {"repo": self.number, "cipher": self.cipher, "code": self.code, "message": self.message.split("\n")[0]}


@dataclass(frozen=True)
class Database:
    """A cluster in the history of a stanza in one repository. The highest ``number`` is the current cluster."""

    number: int
    repo: int
    system_id: int
    version: str


@dataclass(frozen=True)
class Archive:
    """A WAL directory in a repository. There may be gaps between ``first`` and ``last``."""

    name: str
    repo: int
    database: int
    first: str | None
    last: str | None


@dataclass(frozen=True)
class Backup:
    """One backup. LSNs are integers, times whole seconds since 1970, sizes bytes.

    ``repository_size``: what a restore reads from the repository; ``alone``: what this backup added to it.
    ``error``: pgBackRest found invalid page checksums, which do not fail a backup; None if pgBackRest does not say.
    """

    label: str
    type: str
    repo: int
    database: int
    start_segment: str
    stop_segment: str
    start_lsn: int
    stop_lsn: int
    started: int
    stopped: int
    size: int
    repository_size: int
    error: bool | None
    references: tuple[str, ...] = ()
    alone: int | None = None

    @property
    def timeline(self) -> int:
        return int(self.stop_segment[:8], 16)

    def as_dict(self) -> dict[str, t.Any]:
        return {
            "label": self.label,
            "type": self.type,
            "repo": self.repo,
            "timeline": self.timeline,
            "start_segment": self.start_segment,
            "stop_segment": self.stop_segment,
            "start_lsn": lsn_text(self.start_lsn),
            "stop_lsn": lsn_text(self.stop_lsn),
            "started": self.started,
            "stopped": self.stopped,
            "size": self.size,
            "repository_size": self.repository_size,
            "added_size": self.alone,
            "error": self.error,
            "references": list(self.references),
        }


@dataclass(frozen=True)
class Stanza:
    """The output of ``info`` for one stanza."""

    name: str
    code: int
    message: str
    repositories: tuple[Repository, ...]
    databases: tuple[Database, ...]
    archives: tuple[Archive, ...]
    backups: tuple[Backup, ...]
    backup_running: bool
    percent_complete: float | None = None

    def repository(self, number: int) -> Repository:
        for repository in self.repositories:
            if repository.number == number:
                return repository
        raise InputError(
            f"stanza {self.name} has no repository {number}",
            given=number,
            possible=[repository.number for repository in self.repositories],
        )

    def present(self, repo: int) -> Database | None:
        """Return the current cluster of the stanza in a repository."""
        found = [database for database in self.databases if database.repo == repo]
        return max(found, key=lambda database: database.number, default=None)

    def archive(self, repo: int) -> Archive | None:
        """Return the WAL directory of the current cluster."""
        database = self.present(repo)
        if database is None:
            return None
        found = [a for a in self.archives if a.repo == repo and a.database == database.number]
        return found[-1] if found else None

    def backups_of(self, repo: int) -> tuple[Backup, ...]:
        """Return the backups of the current cluster, oldest first."""
        database = self.present(repo)
        if database is None:
            return ()
        return tuple(b for b in self.backups if b.repo == repo and b.database == database.number)


@dataclass(frozen=True)
class File:
    """A file in a repository. ``size``: bytes; ``time``: seconds since 1970."""

    name: str
    size: int
    time: int


@dataclass(frozen=True)
class Client:
    """Runs pgBackRest for one stanza, as ``user``. ``options`` are added to each command."""

    run: Runner
    stanza: str
    user: str | None = "postgres"
    program: str = "pgbackrest"
    options: tuple[str, ...] = ()
    timeout: float = 120.0
    env: t.Mapping[str, str] = field(default_factory=dict)

    def argv(self, *arguments: str) -> list[str]:
        return [self.program, f"--stanza={self.stanza}", *self.options, *arguments]

    def call(
        self, *arguments: str, timeout: float | None = None, level: str = "off", stderr_level: str = "warn"
    ) -> Completed:
        """Run one command. ``level`` and ``stderr_level``: what pgBackRest logs to standard output and standard error.

        :raises CommandFailed: pgBackRest failed. The error has the meaning of pgBackRest's message, and the next step.
        """
        argv = self.argv(f"--log-level-console={level}", f"--log-level-stderr={stderr_level}", *arguments)
        try:
            return self.run(argv, timeout=timeout or self.timeout, user=self.user, env=self.env)
        except CommandTimedOut as error:
            error.next_step = error.next_step or "make sure that each repository answers"
            raise
        except CommandFailed as error:
            raise explained(error) from error

    def version(self) -> tuple[int, ...]:
        done = self.run([self.program, "version"], timeout=self.timeout, user=self.user)
        return parse_version(done.stdout)

    def info(self, repo: int | None = None) -> Stanza:
        """Run ``info`` for all repositories, or for one. Each repository that does not answer costs a full timeout."""
        only = [] if repo is None else [f"--repo={repo}"]
        return parse_info(self.call(*only, "info", "--output=json").stdout, self.stanza)

    def details(self, repo: int, label: str) -> dict[str, t.Any]:
        """What pgBackRest knows about one backup, with its databases and tablespaces."""
        told = json.loads(self.call(f"--repo={repo}", f"--set={label}", "info", "--output=json").stdout)
        return next(dict(one) for stanza in told for one in stanza["backup"] if one["label"] == label)

    def files(self, repo: int, folder: str, *, recurse: bool = True) -> dict[str, File | None]:
        """List the files below a folder of a repository, by relative path. Directories have the value None."""
        arguments = [f"--repo={repo}", "repo-ls", "--output=json", folder]
        if recurse:
            arguments.insert(2, "--recurse")
        return parse_listing(self.call(*arguments).stdout)

    def read(self, repo: int, path: str) -> str:
        """Return the decrypted text of a file in a repository."""
        return self.call(f"--repo={repo}", "repo-get", path).stdout


def parse_version(text: str) -> tuple[int, ...]:
    """Parse ``pgBackRest 2.55.1`` to ``(2, 55, 1)``."""
    found = re.search(r"(\d+(?:\.\d+)+)", text)
    if found is None:
        raise UnknownError(f"pgbackrest's version cannot be read from {text.strip()!r}")
    return tuple(int(part) for part in found.group(1).split("."))


def parse_info(text: str, name: str) -> Stanza:
    """Parse the output of ``pgbackrest info --output=json`` for one stanza.

    :raises UnknownError: the output cannot be parsed.
    """
    try:
        # With a wrong key, pgBackRest puts undecrypted bytes into a JSON string, control characters included.
        [entry] = [stanza for stanza in json.loads(text, strict=False) if stanza["name"] == name]
        return _stanza(entry)
    except (ValueError, KeyError, TypeError) as error:
        raise UnknownError(
            f"the output of pgbackrest info for stanza {name} could not be parsed: {error}",
            next_step="run pgbackrest info on this host, and read its output",
        ) from error


def _stanza(entry: dict[str, t.Any]) -> Stanza:
    lock = entry["status"].get("lock", {}).get("backup", {})
    complete = lock.get("pct-cplt")
    return Stanza(
        name=entry["name"],
        code=entry["status"]["code"],
        message=entry["status"]["message"],
        repositories=tuple(
            Repository(repo["key"], repo.get("cipher", "none"), repo["status"]["code"], repo["status"]["message"])
            for repo in entry.get("repo", [])
        ),
        databases=tuple(
            Database(db["id"], db["repo-key"], db["system-id"], str(db["version"])) for db in entry.get("db", [])
        ),
        archives=tuple(
            Archive(a["id"], a["database"]["repo-key"], a["database"]["id"], a.get("min"), a.get("max"))
            for a in entry.get("archive", [])
        ),
        backups=tuple(_backup(backup) for backup in entry.get("backup", [])),
        backup_running=bool(lock.get("held")),
        # pgBackRest counts in hundredths of a percent.
        percent_complete=None if complete is None else float(complete) / 100,
    )


def _backup(entry: dict[str, t.Any]) -> Backup:
    return Backup(
        label=entry["label"],
        type=entry["type"],
        repo=entry["database"]["repo-key"],
        database=entry["database"]["id"],
        start_segment=entry["archive"]["start"],
        stop_segment=entry["archive"]["stop"],
        start_lsn=lsn_number(entry["lsn"]["start"]),
        stop_lsn=lsn_number(entry["lsn"]["stop"]),
        started=entry["timestamp"]["start"],
        stopped=entry["timestamp"]["stop"],
        size=entry["info"]["size"],
        repository_size=entry["info"]["repository"].get("size", entry["info"]["repository"]["delta"]),
        error=entry.get("error"),
        references=tuple(entry.get("reference") or ()),
        alone=entry["info"]["repository"].get("delta"),
    )


def parse_listing(text: str) -> dict[str, File | None]:
    """Parse the output of ``pgbackrest repo-ls --output=json``. A missing folder counts as empty."""
    try:
        return {
            name: File(name, entry.get("size", 0), entry.get("time", 0)) if entry["type"] == "file" else None
            for name, entry in json.loads(text).items()
            if name != "."
        }
    except (ValueError, KeyError, AttributeError) as error:
        raise UnknownError(
            f"pgbackrest repo-ls did not return a valid list of a repository's files: {error}",
            next_step="run pgbackrest info on this host: it shows which repository cannot be read",
        ) from error


def meaning(complaint: str) -> tuple[str, str] | None:
    """Return the meaning of pgBackRest's error message and the next step; None for an unknown message."""
    for pattern, what, step in MEANINGS:
        if found := re.search(pattern, complaint, re.DOTALL):
            return found.expand(what), step
    return None


def _meaning_of_error(complaint: str) -> tuple[str, str] | None:
    """The ERROR line decides. A WARN line may only report a member that is down."""
    return meaning(complaint[complaint.find("ERROR:") :] if "ERROR:" in complaint else complaint)


def is_out_of_reach(error: CommandError) -> bool:
    """Whether pgBackRest could not get at the repository, so that the state of its backups is unknown."""
    if isinstance(error, CommandTimedOut) or re.search(TWO_VERSIONS, error.stderr_tail):
        return True
    found = _meaning_of_error(error.stderr_tail)
    return found is not None and found[0] in (NO_HOST, NOT_TRUSTED, ACCESS_REFUSED, BUSY)


def primary_may_help(complaint: str) -> bool:
    """Whether a failed backup from a standby may succeed from the primary: the repository is not the problem."""
    found = _meaning_of_error(complaint)
    return found is None or found[0] in (NO_HOST, NO_PRIMARY, NOT_REPLAYED)


def explained(error: CommandFailed) -> CommandFailed:
    """Return the same error with its meaning and the next step. ``stderr_tail`` keeps pgBackRest's own message."""
    complaint = error.stderr_tail
    found = _meaning_of_error(complaint)
    if (found is None or found[0] == NO_PRIMARY) and re.search(TWO_VERSIONS, complaint):
        # pgBackRest only warns about a member with another version, and then misses that member.
        found = meaning(complaint)
    said = complaint.strip().split("\n")[-1] or "it printed no error"
    what, step = found or (said, "read pgBackRest's log in /var/log/pgbackrest on this host")
    command = next((a for a in error.argv[2:] if not a.startswith("-")), "")
    return CommandFailed(
        f"pgbackrest {command} ended with exit code {error.rc}: {what}",
        argv=error.argv,
        rc=error.rc,
        stderr=complaint,
        next_step=step,
    )


def why_unreadable(stanza: Stanza, repository: Repository) -> tuple[str, str]:
    """Return why a repository cannot be read, and the next step."""
    found = meaning(repository.message)
    what, step = found or (repository.message.split("\n")[0], "run pgbackrest info")
    return f"repository {repository.number} of stanza {stanza.name} cannot be read: {what}", step


def demand_readable(stanza: Stanza, repos: t.Iterable[int]) -> None:
    """Require that each repository can be read. The exit code of ``info`` does not show this.

    :raises UnknownError: the first repository that cannot be read.
    """
    for number in repos:
        repository = stanza.repository(number)
        if not repository.readable:
            what, step = why_unreadable(stanza, repository)
            raise UnknownError(f"pgBackRest cannot continue: {what}", next_step=step)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Remove a lost repository from a member's pgBackRest configuration; later, add it again with the WAL that it missed.

pgBackRest waits for each repository until a timeout, for every segment that it pushes or gets. With a lost repository,
a promotion can take a minute longer, and WAL fills the disk of the last member. The repository's lines become comments,
so that they can be restored unchanged. A mark file stays until the repository has the missing WAL.
"""

from __future__ import annotations

import contextlib
import functools
import os
import re
import signal
import sys
import tempfile
import typing as t
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import poll
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    CommandFailed,
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.generations import serves
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.own_files import LOCKED
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import (
    Client,
    Stanza,
    demand_readable,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import (
    parse_history,
    parse_segment,
)

PREFIX = "# lost: "
PROC = Path("/proc")
#: Folder of the mark files: one for each repository that is disabled here or still lacks WAL.
MARKS = Path("/var/lib/fraiseql-resilience")
#: Seconds to retry while another archive-push holds the archive's lock. Each holds it for one segment.
LOCK_SECONDS = 60.0
LOCK_POLL_SECONDS = 0.5
#: Seconds that :func:`bypass` gives PostgreSQL's archiver, and then each repository.
ARCHIVER_SECONDS, ANSWER_SECONDS = 3.0, 8.0
DATA = re.compile(r"^pg1-path\s*=\s*(.+?)\s*$", re.MULTILINE)
#: Name of a segment or a history in the archive. Other files are not copied.
NAMED = re.compile(r"(?:^|/)([0-9A-F]{24})-[0-9a-f]{40}(?:\.[a-z0-9]+)?\Z|(?:^|/)([0-9A-F]{8}\.history)\Z")


def without(configuration: str, repo: int) -> str:
    """Comment out the lines of a repository, and those of repositories with other keys in the same place."""
    return re.sub(rf"^(repo\d*{repo}-)", rf"{PREFIX}\1", configuration, flags=re.MULTILINE)


def with_again(configuration: str, repo: int) -> str:
    """Undo :func:`without`."""
    return re.sub(rf"^{re.escape(PREFIX)}(repo\d*{repo}-)", r"\1", configuration, flags=re.MULTILINE)


def repositories(configuration: str) -> list[int]:
    """Return the numbers of the repositories that are not commented out."""
    return sorted(
        {int(number) for number in re.findall(r"^repo(\d+)-(?:host|path|type)\s*=", configuration, re.MULTILINE)}
    )


def left_out(configuration: str) -> list[int]:
    """Return the numbers of the repositories that are commented out."""
    return sorted({*repositories(configuration.replace(PREFIX, ""))} - {*repositories(configuration)})


def has_two_keys(configuration: str) -> bool:
    """Whether WAL goes to the repositories of two keys. Only sections for single commands have earlier keys."""
    return not all(map(serves, repositories(configuration.partition("\n[global:")[0])))


def demand_another(configuration: str, repo: int) -> None:
    """:raises InputError: there is no other repository, so WAL would not be archived."""
    others = [number for number in repositories(configuration) if serves(number) and number != repo]
    if not others:
        raise InputError(
            f"repository {repo} is the only repository of this host, so it cannot be removed from the configuration",
            given=f"repositories {', '.join(map(str, repositories(configuration))) or 'none'}",
            next_step="give the cluster a second repository (pgbackrest_repositories), or repair this one",
        )


def mark(repo: int) -> Path:
    return MARKS / f"lost-repository-{repo}"


def answers(client: Client, configuration: str, path: Path, repo: int) -> bool:
    """Whether pgBackRest can read the repository with ``configuration``."""
    try:
        with _tried(client, configuration, path) as asked:
            demand_readable(asked.info(repo), [repo])
    except ResilienceError:
        return False
    return True


@contextlib.contextmanager
def _tried(client: Client, configuration: str, path: Path) -> t.Iterator[Client]:
    """Yield a client that uses ``configuration`` instead of the file ``path``."""
    tried = path.with_name(f".{path.name}.tried")
    write(tried, configuration, like=path)
    try:
        yield replace(client, options=(*client.options, f"--config={tried}"))
    finally:
        owned_files.remove(tried)


def write(path: Path, text: str, *, like: Path | None = None) -> None:
    """Replace a file atomically. The new file has the owner and mode of the old one, or of ``like``."""
    model = like or path
    owned_files.write(path, text, mode=model.stat().st_mode & 0o7777, user=model.owner(), group=model.group())


def end_waiting(client: Client) -> int:
    """Terminate running archive commands, which still wait for the lost repository. Returns their number.

    PostgreSQL then runs its restore_command or archive_command again.
    """
    return _end(client, "archive-(get|push)(:.*)?", signal.SIGTERM)


def _end(client: Client, command: str, how: signal.Signals) -> int:
    """Signal the stanza's pgBackRest processes whose command matches the pattern ``command``."""
    count = 0
    for entry in PROC.iterdir():
        if entry.name.isdigit() and _runs(entry, client, command):
            with contextlib.suppress(ProcessLookupError):
                os.kill(int(entry.name), how)
                count += 1
    return count


def _runs(process: Path, client: Client, command: str) -> bool:
    try:
        argv = (process / "cmdline").read_text(encoding="utf-8", errors="replace").split("\0")
    except (FileNotFoundError, ProcessLookupError):
        return False  # The process has ended.
    asks = any(re.fullmatch(command, word) for word in argv)
    return Path(argv[0]).name == client.program and f"--stanza={client.stanza}" in argv and asks


def bypass(client: Client, configuration: str, path: Path) -> int:
    """Push the WAL that waits on this primary to the repositories that answer. Returns the number of files.

    A repository that hangs delays each segment by minutes, also for the others. PostgreSQL still keeps the WAL for it.
    """
    data = DATA.search(configuration)
    if data is None:
        return 0
    wal = Path(data[1], "pg_wal")

    def waiting() -> list[str]:
        with owned_files.as_user(client.user):
            return sorted(ready.stem for ready in wal.glob("archive_status/*.ready"))

    with contextlib.suppress(UnknownError):
        poll(lambda: None if waiting() else True, timeout=ARCHIVER_SECONDS, interval=0.1, what="WAL is archived")
        return 0
    repos = [repo for repo in repositories(configuration) if serves(repo)]
    with ThreadPoolExecutor() as pool:
        stanzas = dict(zip(repos, pool.map(lambda repo: _readable(client, repo), repos), strict=True))
    held = [_names(client, stanza, repo) for repo, stanza in stanzas.items() if stanza is not None]
    if len(held) in (0, len(repos)):
        return 0
    lacking = [name for name in waiting() if any(name not in names for names in held)]
    others = functools.reduce(without, [repo for repo in repos if stanzas[repo] is None], configuration)
    with _tried(client, others, path) as pushing:
        for name in lacking:
            # The archiver's process holds the lock while it waits. PostgreSQL starts a new one.
            _end(client, "archive-push:async", signal.SIGKILL)
            _push(pushing, str(wal / name))
    return len(lacking)


def _readable(client: Client, repo: int) -> Stanza | None:
    try:
        stanza = replace(client, timeout=ANSWER_SECONDS).info(repo)
        demand_readable(stanza, [repo])
    except ResilienceError:
        return None
    return stanza


def missed(client: Client, stanza: Stanza, repo: int, source: int) -> list[str]:
    """Return the WAL files that ``source`` has and ``repo`` lacks, oldest first."""
    # List the source first: a segment that reaches both during the listing is not missing.
    return _lacking(*(_names(client, stanza, number) for number in (source, repo)))


def _lacking(offered: set[str], held: set[str]) -> list[str]:
    """No backup needs a segment that is older than all held ones. So an empty repository lacks only histories."""
    segments = [name for name in held if len(name) == 24]
    first = min((name[8:] for name in segments), default="no segment")
    return sorted(name for name in offered - held if len(name) != 24 or name[8:] >= first)


def archive_inherited(client: Client, stanza: Stanza, repo: int, configuration: str) -> int:
    """Archive this member's histories, and its segments of earlier timelines, if ``repo`` lacks them.

    PostgreSQL archives a history only once. It never archives a segment that it received as a standby, even if the old
    primary was lost before it had archived that segment.

    :returns: the number of files.
    """
    data = DATA.search(configuration)
    if data is None:
        return 0
    wal, held = Path(data[1], "pg_wal"), _names(client, stanza, repo)
    with owned_files.as_user(client.user):
        lacking = _lacking(set(_inherited(wal)), held)
        for name in lacking:
            _push(client, str(wal / name))
    return len(lacking)


def _inherited(wal: Path) -> t.Iterator[str]:
    """The names of the histories, and of the segments that end before the newest history leaves their timeline."""
    histories = sorted(wal.glob("*.history"))
    yield from (path.name for path in histories)
    for fork in parse_history(histories[-1].read_text(encoding="utf-8", errors="replace")) if histories else []:
        for path in wal.glob(f"{fork.parent:08X}{'[0-9A-F]' * 16}"):
            with contextlib.suppress(FileNotFoundError), path.open("rb") as file:
                size = os.fstat(file.fileno()).st_size
                begin = parse_segment(path.name, size)[1] * size
                # A recycled file still has the address of its earlier WAL in its first page.
                if begin + size <= fork.lsn and int.from_bytes(file.read(16)[8:], sys.byteorder) == begin:
                    yield path.name


def refill(client: Client, names: t.Iterable[str], source: int) -> int:
    """Get each file from ``source`` and push it to all repositories. Returns the number of files.

    :raises UnknownError: ``source`` lists a file but does not return it.
    """
    count = 0
    with owned_files.as_user(client.user), tempfile.TemporaryDirectory(prefix="resilience-refill-") as folder:
        for name in names:
            path = os.path.join(folder, name)
            client.call(f"--repo={source}", "archive-get", name, path)
            if not os.path.exists(path):
                raise UnknownError(
                    f"repository {source} lists WAL segment {name}, but pgBackRest cannot get it from there",
                    changed=count > 0,
                    next_step="read pgBackRest's log in /var/log/pgbackrest on this host",
                )
            _push(client, path)
            os.unlink(path)
            count += 1
    return count


def _push(client: Client, path: str) -> None:
    """Push a file as soon as no other archive-push runs.

    :raises UnknownError: other archive-push commands held the lock for LOCK_SECONDS.
    """

    def pushed() -> bool | None:
        try:
            client.call("--no-archive-async", "archive-push", path)
        except CommandFailed as error:
            if LOCKED not in error.stderr_tail:
                raise
            return None
        return True

    name = os.path.basename(path)
    poll(pushed, timeout=LOCK_SECONDS, interval=LOCK_POLL_SECONDS, what=f"no other archive-push blocks {name}")


def _names(client: Client, stanza: Stanza, repo: int) -> set[str]:
    archive = stanza.archive(repo)
    if archive is None:
        return set()
    matches = (NAMED.search(path) for path in client.files(repo, f"archive/{stanza.name}/{archive.name}"))
    return {match[1] or match[2] for match in matches if match}

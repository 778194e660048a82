# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the WAL archive of one repository: file names, timeline histories, and the end of the WAL.

Sources: ``pgbackrest repo-ls`` and ``repo-get`` (decrypts, does not decompress), ``pg_waldump``.
"""

from __future__ import annotations

import re
import tempfile
import typing as t
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, Wait
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import waldump
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client, Stanza
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import (
    ARCHIVED,
    Chain,
    walk,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import End, Holdings, Target

ENDED = re.compile(
    r"desc: (?:COMMIT|ABORT|COMMIT_PREPARED|ABORT_PREPARED) .*?(\d{4}-\d\d-\d\d \d\d:\d\d:\d\d\.\d+) UTC"
)
#: Read at most this many segments to find a commit. An idle cluster archives segments without one.
SEGMENTS_READ = 6
#: Seconds for which each timeline is searched for a transaction or a restore point.
SEARCH_SECONDS = 300.0
DECOMPRESS = {"gz": "gzip", "zst": "zstd", "lz4": "lz4", "bz2": "bzip2"}


class ArchivedWal:
    """Reads the content of a repository's WAL segments, for :mod:`history_rules`.

    :param thorough: search the last commit of a timeline in any number of segments.
    """

    def __init__(self, client: Client, chain: Chain, paths: t.Iterable[str], bin_dir: str, *, thorough: bool) -> None:
        self._client, self._chain, self._bin_dir, self._thorough = client, chain, bin_dir, thorough
        self._paths = {Path(path).name[:24]: path for path in paths if ARCHIVED.match(Path(path).name)}
        self._ends: dict[int, End] = {}

    def first_commit(self, timeline: int) -> float | None:
        line = self._chain.timelines[timeline]
        for segment in sorted(line.arrived)[:SEGMENTS_READ]:
            own = [moment for lsn, moment in commits(self._dump(timeline, segment, "Transaction")) if lsn >= line.begin]
            if own:
                return min(own)
        return None

    def end(self, timeline: int) -> End:
        if timeline not in self._ends:
            self._ends[timeline] = self._read_end(timeline)
        return self._ends[timeline]

    def places(self, target: Target, segments: t.Iterable[tuple[int, int]]) -> t.Iterator[tuple[int, int]]:
        """:raises UnknownError: the time is over. The segments that were not read may hold the target, too."""
        deadline = Deadline(SEARCH_SECONDS)
        with Wait(SEARCH_SECONDS) as wait:
            for timeline, segment in segments:
                if deadline.expired():
                    raise UnknownError(
                        f"the WAL was searched for {SEARCH_SECONDS:g} s, and it is still unknown where {target} is",
                        next_step="restore to a time or an LSN, or set resilience_restore_set to the newest backup from"
                        " before the target. If the target is on another timeline, set resilience_restore_timeline",
                    )
                wait.tell(f"until {target} is found in the WAL; now at {self._chain.name(timeline, segment)}")
                text = self._dump(timeline, segment, "XLOG" if target.type == "name" else "Transaction")
                yield from ((timeline, lsn) for lsn in stops(text, target))

    def _read_end(self, timeline: int) -> End:
        line, end = self._chain.timelines[timeline], End()
        segments = range(line.spans[-1].last, line.spans[-1].first - 1, -1) if line.spans else ()
        for count, segment in enumerate(segments, start=1):
            read = parse_dump(self._dump(timeline, segment))
            end = replace(read, last_record=end.last_record or read.last_record)
            if end.commit_time is not None or (count >= SEGMENTS_READ and not self._thorough):
                break
        return end

    def _dump(self, timeline: int, segment: int, manager: str | None = None) -> str:
        name = self._chain.name(timeline, segment)
        with tempfile.TemporaryDirectory(prefix="resilience-wal-") as directory:
            file = Path(directory) / name
            fetch(self._client, self._chain.repo, self._paths[name], file)
            return dump(self._client.run, file, self._bin_dir, self._client.timeout, manager)


def holdings(client: Client, stanza: Stanza, repo: int, bin_dir: str | None, timeline: int | None = None) -> Holdings:
    """List the backups and the WAL of the stanza's current cluster in one repository.

    :param bin_dir: folder of pg_waldump; None: do not read the end of the WAL.
    :param timeline: read the end of this timeline; default: the timeline whose last segment arrived last.
    """
    return opened(client, stanza, repo, bin_dir, timeline)[0]


def opened(
    client: Client, stanza: Stanza, repo: int, bin_dir: str | None, timeline: int | None, *, thorough: bool = False
) -> tuple[Holdings, ArchivedWal | None]:
    """Return :func:`holdings`, and a reader of the WAL if there is a ``bin_dir``."""
    held, folder, files = _listed(client, stanza, repo)
    if _doubtful(held):
        # During the listing, WAL may arrive out of order and backups may expire. A real gap is also in the second
        # listing.
        held, folder, files = _listed(client, client.info(repo), repo)
    if bin_dir is None:
        return held, None
    chain = held.chain
    wal = ArchivedWal(client, chain, [f"{folder}/{path}" for path in files], bin_dir, thorough=thorough)
    wanted = [timeline or chain.newest() or 0, *chain.archived_late()]
    return replace(held, ends={number: wal.end(number) for number in wanted if number in chain.timelines}), wal


def has_segment(client: Client, stanza: Stanza, repo: int, name: str) -> bool:
    archive = stanza.archive(repo)
    files = client.files(repo, f"archive/{stanza.name}/{archive.name}/{name[:16]}", recurse=False) if archive else {}
    return any(file.startswith(name) and ARCHIVED.match(file) for file in files)


def _listed(client: Client, stanza: Stanza, repo: int) -> tuple[Holdings, str, list[str]]:
    """List the repository once. Returns the holdings, the archive's folder and its files."""
    archive = stanza.archive(repo)
    folder = f"archive/{stanza.name}/{archive.name}" if archive is not None else ""
    listed = client.files(repo, folder) if folder else {}
    files = {path: file.time for path, file in listed.items() if file is not None}
    chain = walk(repo, files, read_histories(client, repo, folder, files))
    labels = frozenset(client.files(repo, f"backup/{stanza.name}", recurse=False))
    return Holdings(chain, stanza.backups_of(repo), labels), folder, list(files)


def _doubtful(held: Holdings) -> bool:
    """Whether a gap or a missing backup may only come from an archive-push or expire during the listing."""
    newest = held.chain.newest()
    gaps = newest is not None and held.chain.timelines[newest].gaps
    return bool(gaps) or any(not {one.label, *one.references} <= held.labels for one in held.backups)


def read_histories(client: Client, repo: int, folder: str, files: t.Iterable[str]) -> dict[int, str]:
    """Return the history of each timeline. A history contains those of its ancestors, so few files are read."""
    numbers = sorted((int(path[:8], 16) for path in files if path.endswith(".history")), reverse=True)
    histories: dict[int, str] = {}
    for number in numbers:
        if number in histories:
            continue
        histories[number] = client.read(repo, f"{folder}/{number:08X}.history")
        before = ""
        for line in histories[number].splitlines(keepends=True):
            ancestor = line.split("\t", maxsplit=1)[0].strip()
            if ancestor.isdigit() and int(ancestor) in numbers:
                histories.setdefault(int(ancestor), before)
            before += line
    return histories


def fetch(client: Client, repo: int, path: str, file: Path) -> None:
    """Write a file of the repository to ``file``, decrypted and decompressed.

    A shell writes it, because ``client.run`` returns only text.
    """
    program = DECOMPRESS.get(path.rpartition(".")[2])
    script = 'out=$1; unpack=$2; shift 2; "$@" | { if [ -n "$unpack" ]; then "$unpack" -dc; else cat; fi; } > "$out"'
    get = client.argv("--log-level-console=off", f"--repo={repo}", "repo-get", path)
    become = ["runuser", "-u", client.user, "--"] if client.user else []
    client.run(
        ["bash", "-o", "pipefail", "-c", script, "fetch", str(file), program or "", *become, *get],
        timeout=client.timeout,
    )


def dump(run: Runner, file: Path, bin_dir: str, timeout: float, manager: str | None = None) -> str:
    """Return pg_waldump's output for one segment."""
    only = [f"--rmgr={manager}"] if manager else []
    return waldump.read([f"{bin_dir}/pg_waldump", *only, str(file)], timeout=timeout, run=run).stdout


def parse_dump(text: str) -> End:
    """Return the last record of pg_waldump's output, and its last commit or abort."""
    records, ended = waldump.RECORD.findall(text), commits(text)
    last = lsn_number(records[-1]) if records else None
    return End(last, max(moment for _lsn, moment in ended), ended[-1][0]) if ended else End(last)


def commits(text: str) -> list[tuple[int, float]]:
    """Return LSN and time (seconds since 1970) of each commit or abort in pg_waldump's output."""
    return [
        (lsn_number(record[1]), datetime.fromisoformat(ended[1][:26]).replace(tzinfo=timezone.utc).timestamp())
        for line in text.splitlines()
        if (ended := ENDED.search(line)) and (record := waldump.RECORD.search(line))
    ]


def stops(text: str, target: Target) -> list[int]:
    """Return the LSN of each record in pg_waldump's output that ends the target's transaction, or is its point."""
    if target.type == "name":
        wanted = re.compile(rf"desc: RESTORE_POINT {re.escape(target.value)}\Z")
    else:
        # WAL has no epoch.
        xid = int(target.value) % 2**32
        wanted = re.compile(rf"tx: +{xid}, .* desc: (COMMIT|ABORT) |desc: (COMMIT|ABORT)_PREPARED {xid}:")
    return [
        lsn_number(found[1])
        for line in text.splitlines()
        if wanted.search(line) and (found := waldump.RECORD.search(line))
    ]

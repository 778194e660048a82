# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collect facts about a backup: from the repository, and from pgBackRest's configuration and log."""

from __future__ import annotations

import collections
import hashlib
import json
import re
import tempfile
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.backups_rules import Facts, Manifest
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import archive_facts, own_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Backup, Client, Stanza
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.window_rules import Holdings

#: Folder of the catalogue in a repository. pgBackRest ignores it, because it is beside pgBackRest's own folders.
FOLDER = "resilience"
#: Line of pgBackRest's detailed log for one copied file. The line has no host if the file is local.
COPIED = re.compile(r"P\d+ +DETAIL: backup file (?:([^\s:/]+):)?/")
_VALUE = re.compile(r"([a-z-]+)=(.+)")


def facts(
    client: Client,
    stanza: Stanza,
    repo: int,
    backup: Backup,
    *,
    wanted: str,
    earlier: t.Sequence[t.Mapping[str, t.Any]],
    held: Holdings | None = None,
) -> Facts:
    """Collect the facts about a backup and its WAL. A fact that cannot be read is None, and ``unread`` has the reason.

    :param held: the repository's holdings, if the caller has just listed them.
    """
    unread: list[str] = []
    manifest: Manifest | None = None
    try:
        held = held or archive_facts.holdings(client, stanza, repo, None)
    except ResilienceError as error:
        unread.append(str(error))
    try:
        manifest = read_manifest(client, repo, backup.label)
    except ResilienceError as error:
        unread.append(str(error))
    return Facts(
        wanted=wanted,
        backup=backup,
        database=stanza.present(repo),
        holdings=held,
        manifest=manifest,
        earlier=earlier,
        unread="; ".join(unread),
    )


def read_manifest(client: Client, repo: int, label: str) -> Manifest:
    """Read a backup's manifest. Its checksum covers the exact bytes that ``repo-get`` returns."""
    with tempfile.TemporaryDirectory(prefix="resilience-manifest-") as directory:
        file = Path(directory) / "backup.manifest"
        archive_facts.fetch(client, repo, f"backup/{client.stanza}/{label}/backup.manifest", file)
        raw = file.read_bytes()
    return parse_manifest(raw, label)


def parse_manifest(raw: bytes, label: str) -> Manifest:
    """Parse the values before the list of files.

    :param label: the backup's label, for the error message.
    :raises UnknownError: the file is not a manifest.
    """
    head = raw.partition(b"\n[target:file]")[0].decode("utf-8", "replace")
    values = {}
    for line in head.splitlines():
        match = _VALUE.fullmatch(line)
        if match is not None:
            try:
                values[match[1]] = json.loads(match[2])
            except ValueError:
                continue
    values.pop("cipher-pass", None)  # Keep the passphrase of the backup's files out of results.
    if "backup-label" not in values:
        raise UnknownError(
            f"the file backup.manifest of backup {label} is damaged: it has no backup-label",
            next_step="take a new full backup, then run the playbook verify",
        )
    return Manifest(hashlib.sha256(raw).hexdigest(), values)


def read_from(said: str, members: t.Sequence[t.Mapping[str, t.Any]]) -> str | None:
    """Return the member from which most files were copied, by pgBackRest's detailed log; None without a host there."""
    hosts = collections.Counter(match[1] for match in map(COPIED.search, said.splitlines()) if match and match[1])
    if not hosts:
        return None
    host = hosts.most_common(1)[0][0]
    return next((str(one["name"]) for one in members if host in (one["address"], one["name"])), host)


def passphrase(configuration: str, repo: int) -> str | None:
    """Return a repository's passphrase from the text of pgbackrest.conf; None if the repository is not encrypted."""
    found = re.search(rf"^repo{repo}-cipher-pass=(.*)$", configuration, re.MULTILINE)
    return found[1].strip() if found else None


def named_key(path: Path, repo: int) -> str | None:
    """Return the ID of a repository's key. The ID does not reveal the key."""
    try:
        phrase = passphrase(path.read_text(encoding="utf-8"), repo)
    except OSError:
        return None
    return key_id(phrase) if phrase else None


def copy_name(stanza: str) -> str:
    return f"{FOLDER}/{stanza}/catalogue.jsonl"


def put_copy(client: Client, repo: int, content: str) -> None:
    """Store the catalogue in a repository, in plain text, and read it back. Some stores only get it encrypted.

    :raises ResilienceError: the copy is missing, or differs.
    """
    if not own_files.takes_plain(client, repo):
        own_files.put(client, repo, "catalogue.jsonl", content)
        return
    path = copy_name(client.stanza)
    own_files.put_plain(client, repo, path, content)
    if client.call(f"--repo={repo}", "--raw", "repo-get", path).stdout != content:
        raise UnknownError(
            f"repository {repo} stored a damaged copy of the catalogue of backups", given=path,
            next_step="check the storage of this repository for errors; the next backup copies the catalogue again",
        )  # fmt: skip

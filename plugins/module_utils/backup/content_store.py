# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Store content manifests in a repository, beside the backups that they are compared with.

    archive/<stanza>/<id>/content-20261126T021500Z-00000001-0-5145B48.json     time, timeline, LSN

pgBackRest transfers and encrypts a manifest like WAL.
"""

from __future__ import annotations

import json
import re
import typing as t
from dataclasses import dataclass
from datetime import datetime, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup.content_facts import SCHEMA
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import own_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

NAME = re.compile(r"(\d{8}T\d{6}Z)-([0-9A-F]{8})-([0-9A-F]{1,8})-([0-9A-F]{1,8})\.json\Z")
PREFIX = "content-"
#: These errors become the reason of a check, which shows only their message.
RENEW = "The playbook verify writes a new table list"


@dataclass(frozen=True)
class Name:
    """The parts of a manifest's name."""

    text: str
    taken: datetime
    timeline: int
    lsn: int

    @classmethod
    def parse(cls, text: str) -> Name | None:
        found = NAME.fullmatch(text)
        if found is None:
            return None
        taken = datetime.strptime(found[1], "%Y%m%dT%H%M%SZ").replace(tzinfo=timezone.utc)
        return cls(text, taken, int(found[2], 16), lsn_number(f"{found[3]}/{found[4]}"))


def name_of(manifest: t.Mapping[str, t.Any]) -> str:
    taken = datetime.fromisoformat(manifest["utc"])
    return f"{taken:%Y%m%dT%H%M%SZ}-{manifest['timeline']:08X}-{manifest['lsn'].replace('/', '-')}.json"


def put(client: Client, repo: int, manifest: t.Mapping[str, t.Any]) -> str:
    """Store a manifest in the repository. Returns its name."""
    name = name_of(manifest)
    own_files.put(client, repo, PREFIX + name, json.dumps(manifest) + "\n")
    return name


def listed(client: Client, repo: int) -> list[Name]:
    """Return the names of the stanza's manifests, oldest first."""
    found = (Name.parse(one.removeprefix(PREFIX)) for one in own_files.listed(client, repo, PREFIX))
    return sorted((one for one in found if one is not None), key=lambda one: one.text)


def get(client: Client, repo: int, name: str) -> dict[str, t.Any]:
    """Read one manifest.

    :raises CommandError: pgBackRest does not return the file.
    :raises UnknownError: the file is missing, is not a manifest, or does not fit its name.
    """
    path = own_files.listed(client, repo, PREFIX).get(PREFIX + name)
    if path is None:
        raise UnknownError(f"repository {repo} does not have the table list {name}. {RENEW}")
    text = client.read(repo, path)
    try:
        manifest: dict[str, t.Any] = json.loads(text)
        if name_of(manifest) != name:
            raise UnknownError(
                f"the table list {name} in repository {repo} cannot be used: its file contains another table list,"
                f" {name_of(manifest)}. {RENEW}"
            )
        if manifest["schema"] != SCHEMA:
            raise UnknownError(
                f"the table list {name} has the format {manifest['schema']}, but this version reads only {SCHEMA}."
                f" {RENEW}"
            )
    except (ValueError, KeyError, TypeError) as error:
        raise UnknownError(f"the table list {name} in repository {repo} is damaged: {error}. {RENEW}") from error
    return manifest

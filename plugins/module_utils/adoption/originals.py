# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the files and settings that an adoption changes, and restores them."""

from __future__ import annotations

import base64
import dataclasses
import json
import typing as t
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption import member_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.accounts_rules import literal
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.ownership_facts import Host
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import old_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import Place
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files

#: Only root reads this directory: the originals contain passwords.
FOLDER = "/var/lib/fraiseql-resilience-adoption"
RECORD = f"{FOLDER}/originals.json"
UNFINISHED = f"{FOLDER}/unfinished"
PGBACKREST = ("/etc/pgbackrest.conf", "/etc/pgbackrest", "/etc/systemd/system/pgbackrest.service")
PGBACKREST_FILES = (PGBACKREST[0], "/etc/pgbackrest/pgbackrest.conf", "/etc/pgbackrest/conf.d/*.conf", PGBACKREST[2])
#: The collection adds lines to these files. The operator's lines stay, and may change after the adoption.
SHARED_FILES = ("postgresql.conf", "postgresql.base.conf", "pg_hba.conf", "pg_ident.conf")


@dataclasses.dataclass(frozen=True)
class Originals:
    """A host before its adoption. ``config_dir`` is empty if it had no server.

    ``overrides``: values of ALTER SYSTEM. ``slots``: all slots; ``standby_slots``: those that the standbys used.
    ``members``: the members that had data. ``served``: whether pgBackRest's server ran. ``patroni``: its ``unit``,
    ``path``, ``file``, ``config`` and ``dynamic`` configuration, the ``address`` and ``authority`` of its API, and the
    collection's settings that it had ``written``.
    """

    files: t.Mapping[str, t.Any]
    places: t.Sequence[str]
    served: bool
    config_dir: str = ""
    data_dir: str = ""
    port: int = 0
    primary: bool = False
    overrides: t.Mapping[str, str] = dataclasses.field(default_factory=dict)
    slots: t.Sequence[str] = ()
    standby_slots: t.Sequence[str] = ()
    members: t.Sequence[str] = ()
    patroni: t.Mapping[str, t.Any] = dataclasses.field(default_factory=dict)


def files(config_dir: str, *, of_patroni: bool = False) -> dict[str, t.Any]:
    """The files that an adoption changes, as they are now."""
    # Patroni writes postgresql.conf itself, and includes the operator's file under another name.
    names = set(SHARED_FILES) - {"postgresql.conf" if of_patroni else "postgresql.base.conf"}
    paths = [*PGBACKREST_FILES, *(f"{config_dir}/{name}" for name in sorted(names) if config_dir)]
    return old_files.as_record(old_files.read(map(Place, paths)))


def read(host: Host) -> Originals | None:
    """None if the host was not adopted."""
    text = host.text(RECORD)
    return Originals(**json.loads(text)) if text else None


def keep(host: Host, originals: Originals) -> None:
    """Write the record, and mark the adoption as begun."""
    owned_files.make_directory(host.at(FOLDER), mode=0o700)
    owned_files.write(host.at(RECORD), json.dumps(dataclasses.asdict(originals)) + "\n", mode=0o600)
    owned_files.write(host.at(UNFINISHED), mode=0o600)


def restore_files(originals: Originals) -> None:
    """Restore the files. Lines that the operator changed since in a shared file stay."""
    for path, file in old_files.of_record(originals.files).items():
        if file is None or Path(path).name not in SHARED_FILES:
            old_files.write(path, file)
            continue
        now = member_facts.without_ours(owned_files.read(Path(path)) or "").encode()
        edited = now.rstrip() not in (b"", base64.b64decode(file.content).rstrip())
        old_files.write(path, dataclasses.replace(file, content=base64.b64encode(now).decode()) if edited else file)


def unrestored(originals: Originals) -> list[str]:
    """The files that differ from their originals. A shared file differs if it still has lines of the collection."""
    before = old_files.of_record(originals.files)
    differing = old_files.differing(before, old_files.read(map(Place, before)))
    texts = {path: owned_files.read(Path(path)) or "" for path in differing if Path(path).name in SHARED_FILES}
    return [path for path in differing if path not in texts or member_facts.without_ours(texts[path]) != texts[path]]


def restore_overrides(originals: Originals) -> None:
    """Write the values of ALTER SYSTEM again. ALTER SYSTEM itself would take a list for one name.

    First remove lines that name the collection's files. pgBackRest writes such a restore_command on a new standby.
    """
    path = Path(originals.data_dir, "postgresql.auto.conf")
    lines = (owned_files.read(path) or "").splitlines(keepends=True)
    if (theirs := [line for line in lines if "/fraiseql-resilience/" not in line]) != lines:
        owned_files.write(path, "".join(theirs), mode=0o600)
    for name, value in originals.overrides.items():
        append(path, name + " = " + literal(value.replace("\\", "\\\\")))


def append(path: Path, line: str) -> None:
    """Add a line to the end of a configuration file, unless the file has it."""
    file = old_files.read([Place(str(path))])[str(path)]
    lines = (owned_files.read(path) or "").splitlines()
    if line not in lines:
        owned_files.write(path, "\n".join([*lines, line, ""]), mode=file.mode if file else 0o600)

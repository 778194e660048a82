# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find destroyed objects in the version history of a bucket, and plan how to restore them. Pure.

pgBackRest writes each object once, except a few small files. It deletes a backup after the retention, and WAL that is
older than the oldest backup. Every other overwritten or deleted object is damage.

The store's timestamps are whole seconds, so a restore to a moment uses versions from earlier seconds only. An object
that was first written in the second of the first damage gets its first version.
"""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass, field

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.wal_chain_rules import ARCHIVED

DAY = 86400.0
#: Files that pgBackRest overwrites in normal operation. Every server archives its histories again, with new encryption.
REWRITTEN = ("archive.info", "archive.info.copy", "backup.info", "backup.info.copy", "backup.manifest.copy")
REWRITTEN_ENDS = (".history", ".backup")
#: The last segment of a timeline. pgBackRest may write it twice after a promotion, and no recovery reads it.
PARTIAL = ".partial-"
MANIFEST = "backup.manifest"
#: Folder of a later key generation, within the folder of the first one.
GENERATION = re.compile(r"key-\d+/")


@dataclass(frozen=True)
class Version:
    """One version of an object, or a delete marker. ``modified``: seconds since 1970; ``size``: bytes."""

    key: str
    id: str
    modified: float
    latest: bool
    marker: bool = False
    size: int = 0
    etag: str = ""


@dataclass(frozen=True)
class Damage:
    """A damaged object. ``what``: deleted or overwritten; ``at``: time of the damage, seconds since 1970."""

    key: str
    what: str
    at: float


@dataclass(frozen=True)
class Step:
    """One step to restore or hide an object.

    ``action``: unmark (remove the delete ``markers``), copy (copy ``version``) or hide (add a delete marker).
    ``version``: the current version afterwards; None after hide.
    """

    action: str
    key: str
    version: Version | None = None
    markers: tuple[Version, ...] = ()

    def as_dict(self) -> dict[str, t.Any]:
        version = self.version
        return {
            "action": self.action,
            "key": self.key,
            "version": None if version is None else version.id,
            "size": 0 if version is None else version.size,
        }


@dataclass(frozen=True)
class Objects:
    """All object versions below a repository's folder.

    ``origins``: copies that an earlier restore made, as ID of the copy to ID of its source version.
    """

    prefix: str
    versions: t.Sequence[Version]
    origins: t.Mapping[str, str] = field(default_factory=dict)

    def histories(self) -> dict[str, list[Version]]:
        """Return versions and delete markers by key, newest first."""
        found: dict[str, list[Version]] = {}
        for version in self.versions:
            found.setdefault(version.key, []).append(version)
        for history in found.values():
            # With equal timestamps, a version comes before a delete marker: rather restore too much than too little.
            history.sort(key=lambda one: (not one.latest, -one.modified, one.marker))
        return found

    def same(self, one: Version, other: Version) -> bool:
        """Whether both versions have the same content, by size and ETag, or because one is a copy of the other."""
        if one.id == other.id:
            return True
        if one.marker or other.marker or one.size != other.size:
            return False
        return one.etag == other.etag or self.origins.get(one.id) == other.id

    def doubtful(self) -> list[Version]:
        """Return current versions that may be copies of older ones, although the ETag differs."""
        return [
            history[0]
            for history in self.histories().values()
            if not history[0].marker
            and any(one.size == history[0].size and one.etag != history[0].etag for one in history[1:])
        ]


@dataclass(frozen=True)
class Backups:
    """When each backup began, was complete and was deleted (seconds since 1970), by the key of its folder."""

    began: t.Mapping[str, float]
    complete: t.Mapping[str, float]
    deleted: t.Mapping[str, float]

    @classmethod
    def of(cls, prefix: str, histories: t.Mapping[str, list[Version]]) -> Backups:
        began: dict[str, float] = {}
        complete: dict[str, float] = {}
        deleted: dict[str, float] = {}
        for key, history in histories.items():
            folder, name = backup_folder(prefix, key), key.rpartition("/")[2]
            puts = [one.modified for one in history if not one.marker]
            if folder is None or not puts:
                continue
            began[folder] = min(began.get(folder, puts[-1]), puts[-1])
            if key == f"{folder}/{MANIFEST}" and name == MANIFEST:
                complete[folder] = puts[-1]
                if history[0].marker:
                    deleted[folder] = first_after(history, puts[-1])
        return cls(began, complete, deleted)

    def expired(self, folder: str, at: float, retention_days: float) -> bool:
        """Whether pgBackRest may delete a backup: it is incomplete, or a newer backup is as old as the retention."""
        if folder not in self.complete:
            return True
        stanza = folder.rpartition("/")[0]
        newer = [one for one in self.complete if one > folder and one.rpartition("/")[0] == stanza]
        return any(at - self.complete[one] >= retention_days * DAY for one in newer)

    def oldest(self, retention_days: float) -> dict[str, float]:
        """Return when each stanza's oldest backup began, by the stanza's folder. Destroyed backups count as well."""
        found: dict[str, float] = {}
        for folder in self.complete:
            if folder in self.deleted and self.expired(folder, self.deleted[folder], retention_days):
                continue
            stanza = folder.rpartition("/")[0]
            found[stanza] = min(found.get(stanza, self.began[folder]), self.began[folder])
        return found


def within(prefix: str, key: str) -> tuple[str, list[str]]:
    """Return the repository folder of an object, and the parts of the object's path below it."""
    generation = GENERATION.match(key, len(prefix))
    root = prefix + (generation[0] if generation else "")
    return root, key[len(root) :].split("/")


def own(prefix: str, key: str) -> bool:
    """Whether an object belongs to pgBackRest. Files in other folders of the repository may change at any time."""
    return within(prefix, key)[1][0] in ("archive", "backup")


def backup_folder(prefix: str, key: str) -> str | None:
    """Return the backup folder of an object, ``<root>backup/<stanza>/<label>``; None if it belongs to no backup."""
    root, parts = within(prefix, key)
    if len(parts) < 4 or parts[0] != "backup" or not parts[2][:8].isdigit():
        return None
    return root + "/".join(parts[:3])


def first_after(history: t.Sequence[Version], moment: float) -> float:
    """Return the time of the first later version or delete marker, at or after ``moment``."""
    return min((one.modified for one in history[:-1] if one.modified >= moment), default=moment)


def rewritten(key: str) -> bool:
    name = key.rpartition("/")[2]
    return name in REWRITTEN or name.endswith(REWRITTEN_ENDS) or PARTIAL in name


def original(key: str, history: t.Sequence[Version], backups: Backups, prefix: str) -> Version | None:
    """Return the version that pgBackRest wrote: the first one, or the newest one of a file that pgBackRest overwrites.

    A resumed backup may write a file twice. Then the last version before the backup was complete counts.
    """
    puts = [one for one in history if not one.marker]
    if not puts:
        return None
    if rewritten(key) or not own(prefix, key):
        return puts[0]
    complete = backups.complete.get(backup_folder(prefix, key) or "")
    if complete is None or key.endswith(f"/{MANIFEST}"):
        return puts[-1]
    return next((one for one in puts if one.modified <= complete), puts[-1])


def damages(objects: Objects, retention_days: float) -> list[Damage]:
    """Return the objects that are wrongly deleted or overwritten now, in order of time."""
    histories = objects.histories()
    backups = Backups.of(objects.prefix, histories)
    oldest = backups.oldest(retention_days)
    unfinished = set(backups.began) - set(backups.complete)
    found = []
    for key, history in histories.items():
        good = original(key, history, backups, objects.prefix) if own(objects.prefix, key) else None
        if good is None or history[0].id == good.id or objects.same(history[0], good):
            continue
        # Count from the last correct version: an earlier damage may have been repaired.
        right = next(place for place, one in enumerate(history) if objects.same(one, good))
        at = min(one.modified for one in history[:right])
        if history[0].marker:
            if not expired(objects.prefix, good, at, backups, oldest, retention_days):
                found.append(Damage(key, "deleted", at))
        elif backup_folder(objects.prefix, key) not in unfinished:
            found.append(Damage(key, "overwritten", at))
    return sorted(found, key=lambda one: (one.at, one.key))


def expired(
    prefix: str, good: Version, at: float, backups: Backups, oldest: t.Mapping[str, float], retention_days: float
) -> bool:
    """Whether pgBackRest itself would have deleted this object."""
    folder = backup_folder(prefix, good.key)
    if folder is not None:
        return backups.expired(folder, at, retention_days)
    root, parts = within(prefix, good.key)
    if parts[0] == "archive" and len(parts) > 3:
        stanza = f"{root}backup/{parts[1]}"
        return stanza in oldest and good.modified < oldest[stanza]
    return not rewritten(good.key) and at - good.modified >= retention_days * DAY


def plan(objects: Objects, before: float, hide_newer: bool = False) -> list[Step]:
    """Return the steps that restore every object to its state before a moment (seconds since 1970).

    Newer objects keep the version that pgBackRest wrote, because a cluster continues to archive during an attack. With
    ``hide_newer``, a delete marker hides them. No version is ever deleted.
    """
    histories = objects.histories()
    backups = Backups.of(objects.prefix, histories)
    found = []
    for key in sorted(histories):
        history = histories[key]
        earlier = next((one for one in _in_time(history) if one.modified < before), None)
        if earlier is None or earlier.marker:
            wanted = None if hide_newer else _newer(key, history, before, backups, objects.prefix)
        else:
            wanted = earlier
        step = _step(objects, history, wanted)
        if step is not None:
            found.append(step)
    return found


def overtaken(objects: Objects) -> list[Step]:
    """Return the steps that make the last archived WAL the newest again, if restored copies of older WAL look newer.

    The timeline whose segment arrived last counts as the newest one.
    """
    newest: dict[str, tuple[float, str, Version, Version]] = {}
    latest: dict[str, float] = {}
    for key, history in objects.histories().items():
        current = history[0]
        if current.marker or not ARCHIVED.fullmatch(key.rpartition("/")[2]):
            continue
        root, parts = within(objects.prefix, key)
        folder = root + "/".join(parts[:3])
        first = min((one for one in history if objects.same(current, one)), key=lambda one: one.modified)
        newest[folder] = max(newest.get(folder, (0.0, "", first, current)), (first.modified, key, first, current))
        latest[folder] = max(latest.get(folder, 0.0), current.modified)
    return [
        Step("copy", key, first)
        for folder, (_written, key, first, current) in newest.items()
        if current.modified < latest[folder]
    ]


def _in_time(history: t.Sequence[Version]) -> list[Version]:
    """Sort by time alone, newest first. The current version may share its second with others."""
    return sorted(history, key=lambda one: (-one.modified, one.marker))


def _newer(key: str, history: t.Sequence[Version], before: float, backups: Backups, prefix: str) -> Version | None:
    later = [one for one in history if one.modified >= before]
    if (rewritten(key) or not own(prefix, key)) and later and not later[0].marker:
        return later[0]
    return original(key, later, backups, prefix)


def _step(objects: Objects, history: t.Sequence[Version], wanted: Version | None) -> Step | None:
    current = history[0]
    if wanted is None:
        return None if current.marker else Step("hide", current.key)
    if objects.same(current, wanted):
        return None
    markers = []
    for one in history:
        if not one.marker:
            break
        markers.append(one)
    below = history[len(markers)] if len(markers) < len(history) else None
    if markers and below is not None and objects.same(below, wanted):
        return Step("unmark", current.key, below, tuple(markers))
    return Step("copy", current.key, wanted)

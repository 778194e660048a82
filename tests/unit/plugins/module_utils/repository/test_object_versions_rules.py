# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find destroyed objects in a bucket, and plan how to restore them from their versions."""

from __future__ import annotations

import typing as t

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.object_versions_rules import (
    DAY,
    Damage,
    Objects,
    Version,
    damages,
    overtaken,
    plan,
)

PREFIX = "pgbackrest/"
WAL = PREFIX + "archive/lab/17-1/0000000100000000/{}-0123456789abcdef0123456789abcdef01234567.zst"
FULL = PREFIX + "backup/lab/20261101-000000F"
NEXT = PREFIX + "backup/lab/20261108-000000F"
INFO = PREFIX + "backup/lab/backup.info"
RETENTION = 30.0


class Bucket:
    """A bucket. Objects are written and deleted at given seconds. The store lists the newest version first."""

    def __init__(self) -> None:
        self.versions: dict[str, list[Version]] = {}
        self.origins: dict[str, str] = {}
        self.count = 0

    def put(self, key: str, at: float, content: str = "good") -> Version:
        return self._add(Version(key, self._id(), at, True, size=len(content), etag=content))

    def delete(self, key: str, at: float) -> Version:
        return self._add(Version(key, self._id(), at, True, marker=True))

    def _id(self) -> str:
        self.count += 1
        return f"v{self.count}"

    def _add(self, version: Version) -> Version:
        older = [Version(o.key, o.id, o.modified, False, o.marker, o.size, o.etag) for o in self.of(version.key)]
        self.versions[version.key] = [version, *older]
        return version

    def of(self, key: str) -> list[Version]:
        return self.versions.get(key, [])

    @property
    def objects(self) -> Objects:
        """Return the list like boto3: delete markers are separate from versions."""
        every = [one for history in self.versions.values() for one in history]
        listed = [one for one in every if not one.marker] + [one for one in every if one.marker]
        return Objects(PREFIX, listed, self.origins)

    def damages(self) -> list[Damage]:
        return damages(self.objects, RETENTION)

    def plan(self, before: float, **given: t.Any) -> list[tuple[str, str, str | None]]:
        found = plan(self.objects, before, **given)
        return [(step.action, step.key, step.version.id if step.version else None) for step in found]


def segment(number: int) -> str:
    return WAL.format(f"0000000100000000{number:08X}")


@pytest.fixture
def bucket() -> Bucket:
    """A repository with two full backups and WAL, as pgBackRest leaves it:

    with replaced info files, and an aborted backup.
    """
    made = Bucket()
    made.put(segment(1), 50)
    made.put(segment(2), 100)
    for folder, at in ((FULL, 100.0), (NEXT, 7 * DAY)):
        made.put(f"{folder}/backup.manifest.copy", at, "first")
        made.put(f"{folder}/bundle/1", at + 1)
        made.put(f"{folder}/bundle/1", at + 2, "resumed")
        made.put(f"{folder}/backup.manifest.copy", at + 3)
        made.put(f"{folder}/backup.manifest", at + 3)
        made.put(INFO, at + 3, f"at {at}")
        made.delete(PREFIX + "backup/lab/latest", at + 3)
    made.put(segment(3), 8 * DAY)
    made.put(PREFIX + "archive/lab/archive.info", 40)
    made.put(PREFIX + "archive/lab/17-1/00000002.history", 8 * DAY, "salt one")
    made.put(PREFIX + "archive/lab/17-1/00000002.history", 9 * DAY, "salt two")
    made.put(PREFIX + "backup/lab/20261103-000000F/bundle/1", 2 * DAY)
    made.delete(PREFIX + "backup/lab/20261103-000000F/bundle/1", 2 * DAY + 9)
    return made


def test_changes_by_pgbackrest_are_no_damage(bucket: Bucket) -> None:
    bucket.delete(segment(1), 7 * DAY)
    assert bucket.damages() == []


def test_only_a_partial_segment_may_be_written_twice(bucket: Bucket) -> None:
    partial = segment(4).replace("-0", ".partial-0")
    for key in (partial, segment(5)):
        bucket.put(key, 10 * DAY, "salt one")
        bucket.put(key, 10 * DAY + 1, "salt two")
    assert bucket.damages() == [Damage(segment(5), "overwritten", 10 * DAY + 1)]


def test_a_backup_expires_when_the_next_one_is_older_than_the_retention(bucket: Bucket) -> None:
    for name in ("backup.manifest", "backup.manifest.copy", "bundle/1"):
        bucket.delete(f"{FULL}/{name}", 37 * DAY + 9)
    bucket.delete(segment(2), 37 * DAY + 10)
    assert bucket.damages() == []


def test_a_backup_that_the_retention_needs_does_not_expire(bucket: Bucket) -> None:
    """It is 35 days old, and the next one only 28 days. Without it, the last 30 days could not be restored."""
    bucket.delete(f"{FULL}/backup.manifest", 35 * DAY)
    bucket.delete(segment(2), 35 * DAY + 1)
    assert bucket.damages() == [
        Damage(f"{FULL}/backup.manifest", "deleted", 35 * DAY),
        Damage(segment(2), "deleted", 35 * DAY + 1),
    ]


def test_the_first_deleted_or_overwritten_object_is_the_start_of_the_damage(bucket: Bucket) -> None:
    bucket.put(segment(2), 10 * DAY, "evil")
    bucket.delete(segment(3), 10 * DAY + 5)
    bucket.delete(INFO, 10 * DAY + 6)
    bucket.put(f"{NEXT}/bundle/1", 10 * DAY + 7, "evil")
    assert [(one.key, one.what, one.at - 10 * DAY) for one in bucket.damages()] == [
        (segment(2), "overwritten", 0),
        (segment(3), "deleted", 5),
        (INFO, "deleted", 6),
        (f"{NEXT}/bundle/1", "overwritten", 7),
    ]


def test_other_files_in_the_bucket_are_no_damage_and_are_restored(bucket: Bucket) -> None:
    """For example, the catalogue is replaced with each backup, and an operator removes a note."""
    catalogue, note = PREFIX + "resilience/lab/catalogue.jsonl", PREFIX + "notes/1.json"
    bucket.put(catalogue, 1 * DAY, "one")
    good = bucket.put(catalogue, 2 * DAY, "two")
    kept = bucket.put(note, 2 * DAY)
    bucket.put(catalogue, 10 * DAY, "evil")
    bucket.delete(note, 10 * DAY)
    assert bucket.damages() == []
    assert bucket.plan(10 * DAY) == [("unmark", note, kept.id), ("copy", catalogue, good.id)]


def test_a_repository_with_an_earlier_key_has_its_own_retention(bucket: Bucket) -> None:
    earlier = PREFIX + "key-1/"
    bucket.put(f"{earlier}archive/lab/17-1/0000000100000000/{'0' * 23}1-{'0' * 40}.zst", 1)
    for name, at in (("bundle/1", 1 * DAY), ("backup.manifest", 1 * DAY)):
        bucket.put(f"{earlier}backup/lab/20261001-000000F/{name}", at)
    bucket.delete(f"{earlier}archive/lab/17-1/0000000100000000/{'0' * 23}1-{'0' * 40}.zst", 2 * DAY)
    assert bucket.damages() == []
    bucket.delete(f"{earlier}backup/lab/20261001-000000F/backup.manifest", 3 * DAY)
    assert [one.key for one in bucket.damages()] == [f"{earlier}backup/lab/20261001-000000F/backup.manifest"]


def test_without_a_backup_no_wal_expires() -> None:
    bucket = Bucket()
    bucket.put(segment(1), 5)
    bucket.delete(segment(1), 9)
    assert bucket.damages() == [Damage(segment(1), "deleted", 9)]


def test_deleted_wal_of_a_destroyed_backup_is_damage(bucket: Bucket) -> None:
    for folder in (FULL, NEXT):
        bucket.delete(f"{folder}/backup.manifest", 9 * DAY)
    bucket.delete(segment(2), 9 * DAY + 1)
    assert Damage(segment(2), "deleted", 9 * DAY + 1) in bucket.damages()


def test_an_object_that_was_overwritten_and_deleted_is_damaged_since_the_first_change(bucket: Bucket) -> None:
    bucket.put(segment(3), 10 * DAY, "evil")
    bucket.delete(segment(3), 11 * DAY)
    assert bucket.damages() == [Damage(segment(3), "deleted", 10 * DAY)]


def test_an_undamaged_repository_needs_no_plan(bucket: Bucket) -> None:
    assert bucket.plan(20 * DAY) == []


def test_a_delete_marker_is_removed_and_an_overwritten_object_is_copied(bucket: Bucket) -> None:
    good = bucket.of(segment(2))[0]
    other = bucket.of(segment(3))[0]
    info = bucket.of(INFO)[0]
    bucket.put(segment(2), 10 * DAY, "evil")
    bucket.delete(segment(2), 10 * DAY)
    bucket.delete(segment(3), 10 * DAY)
    bucket.delete(segment(3), 10 * DAY)
    bucket.put(INFO, 10 * DAY, "evil")
    assert bucket.plan(10 * DAY) == [
        ("copy", segment(2), good.id),
        ("unmark", segment(3), other.id),
        ("copy", INFO, info.id),
    ]


def test_all_delete_markers_of_an_object_are_removed(bucket: Bucket) -> None:
    markers = [bucket.delete(segment(3), 10 * DAY + second) for second in (0, 1, 2)]
    [step] = plan(bucket.objects, 10 * DAY)
    assert [one.id for one in step.markers] == [one.id for one in reversed(markers)]


def test_an_expired_object_stays_deleted(bucket: Bucket) -> None:
    bucket.delete(segment(1), 7 * DAY)
    bucket.delete(segment(3), 10 * DAY)
    assert [key for _action, key, _id in bucket.plan(10 * DAY, hide_newer=True)] == [segment(3)]


def test_wal_that_was_archived_during_the_attack_is_restored(bucket: Bucket) -> None:
    """The cluster continues to archive. The first version of a new object is the cluster's own."""
    first = bucket.put(segment(4), 10 * DAY + 5)
    bucket.put(segment(4), 10 * DAY + 6, "evil")
    second = bucket.put(segment(5), 10 * DAY + 7)
    bucket.delete(segment(5), 10 * DAY + 8)
    bucket.put(segment(6), 10 * DAY + 9)
    assert bucket.plan(10 * DAY) == [("copy", segment(4), first.id), ("unmark", segment(5), second.id)]


def test_newer_objects_are_hidden_on_request(bucket: Bucket) -> None:
    bucket.put(segment(4), 10 * DAY + 5)
    assert bucket.plan(10 * DAY, hide_newer=True) == [("hide", segment(4), None)]


def test_a_backup_taken_after_the_damage_keeps_its_files(bucket: Bucket) -> None:
    folder = PREFIX + "backup/lab/20261111-000000F"
    bucket.put(f"{folder}/backup.manifest.copy", 11 * DAY, "first")
    bucket.put(f"{folder}/backup.manifest.copy", 11 * DAY + 1, "whole")
    bucket.put(f"{folder}/backup.manifest", 11 * DAY + 1)
    assert bucket.plan(10 * DAY) == []


def test_objects_from_the_second_of_the_first_damage_are_restored(bucket: Bucket) -> None:
    """The store records whole seconds, so an object may be written and destroyed in the same second."""
    written = bucket.put(segment(4), 10 * DAY)
    bucket.delete(segment(4), 10 * DAY)
    assert bucket.plan(10 * DAY) == [("unmark", segment(4), written.id)]


def test_a_restored_copy_is_correct_and_no_damage(bucket: Bucket) -> None:
    bucket.put(segment(3), 10 * DAY, "evil")
    bucket.put(segment(3), 11 * DAY, "good")
    assert (bucket.plan(10 * DAY), bucket.damages()) == ([], [])


def test_a_second_attack_has_its_own_time(bucket: Bucket) -> None:
    bucket.put(segment(3), 10 * DAY, "evil")
    bucket.put(segment(3), 11 * DAY, "good")
    bucket.delete(segment(3), 12 * DAY)
    assert bucket.damages() == [Damage(segment(3), "deleted", 12 * DAY)]


NEXT_TIMELINE = WAL.replace("0000000100000000/", "0000000200000000/")


def test_the_last_archived_wal_is_the_newest_object_again(bucket: Bucket) -> None:
    """Only older WAL was copied. Recovery follows the timeline that was archived last, so this order matters."""
    last = bucket.put(NEXT_TIMELINE.format("000000020000000000000004"), 9 * DAY)
    assert overtaken(bucket.objects) == []
    bucket.put(segment(3), 10 * DAY, "evil")
    bucket.put(segment(3), 11 * DAY, "good")
    [step] = overtaken(bucket.objects)
    assert (step.action, step.key, step.version and step.version.id) == ("copy", last.key, last.id)
    bucket.put(last.key, 11 * DAY + 2, "good")
    assert (overtaken(bucket.objects), bucket.plan(10 * DAY), bucket.damages()) == ([], [], [])


def test_new_wal_is_newer_than_every_copy(bucket: Bucket) -> None:
    bucket.put(segment(2), 10 * DAY, "evil")
    bucket.put(segment(2), 11 * DAY, "good")
    bucket.put(segment(4), 11 * DAY + 1)
    assert overtaken(bucket.objects) == []


def test_a_copy_with_another_checksum_is_found_by_its_source(bucket: Bucket) -> None:
    """The checksum changes if an object was uploaded in parts, or if the store encrypts it."""
    good = bucket.of(segment(3))[0]
    bucket.put(segment(3), 10 * DAY, "evil!")
    copied = bucket.put(segment(3), 11 * DAY, "copy")
    assert copied in bucket.objects.doubtful()
    assert bucket.plan(10 * DAY) == [("copy", segment(3), good.id)]
    bucket.origins = {copied.id: good.id}
    assert (bucket.plan(10 * DAY), bucket.damages()) == ([], [])

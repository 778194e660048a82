# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Data of 1 MB, with two tablespaces of 2 MB that share another file system. Only the free space is made up."""

from __future__ import annotations

import tempfile
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import disk
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import room, tablespaces

MB = 2**20


@pytest.fixture
def data(tmp_path: Path) -> t.Iterator[Path]:
    (tmp_path / "pg_tblspc").mkdir()
    (tmp_path / "table").write_bytes(b"x" * MB)
    with tempfile.TemporaryDirectory(dir="/dev/shm") as disk:
        for name in ("one", "two"):
            files = Path(disk, name, "PG_17_202406281")
            files.mkdir(parents=True)
            (files / "table").write_bytes(b"x" * 2 * MB)
            (tmp_path / "pg_tblspc" / name).symlink_to(files.parent)
        yield tmp_path


def have_free(monkeypatch: pytest.MonkeyPatch, data: Path, here: float, there: float) -> None:
    monkeypatch.setattr(disk, "free_bytes", lambda directory: int((here if directory == data else there) * MB))


@pytest.mark.parametrize(("here", "there", "backup"), [(1.2, 4.5, 5), (5.6, 4.5, 9), (1.2, 4.5, 2)])
def test_each_disk_needs_room_for_its_own_part(
    data: Path, monkeypatch: pytest.MonkeyPatch, here: float, there: float, backup: int
) -> None:
    have_free(monkeypatch, data, here, there)
    room.demand_beside(data, None, backup * MB)
    for less, full in (((here - 0.2, there), data), ((here, there - 0.2), "/dev/shm")):
        have_free(monkeypatch, data, *less)
        with pytest.raises(RefusedError) as caught:
            room.demand_beside(data, None, backup * MB)
        assert f"MB free for {full}" in caught.value.as_result()["msg"]


def test_a_disk_with_two_tablespaces_counts_once(data: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    directories = tablespaces.linked(data).values()
    have_free(monkeypatch, data, 2, 4.1)
    room.demand_instead(data, directories, 10 * MB)
    have_free(monkeypatch, data, 2, 3.9)
    with pytest.raises(RefusedError):
        room.demand_instead(data, directories, 10 * MB)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of written files shows what others change later, and has no hash of a file with passwords."""

from __future__ import annotations

import base64
import grp
import os
import pwd
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.placing import place
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import UnknownError

ME = {"owner": pwd.getpwuid(os.geteuid()).pw_name, "group": grp.getgrgid(os.getegid()).gr_name}


@pytest.fixture(autouse=True)
def record(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    path = tmp_path / "record" / "written.json"
    path.parent.mkdir()
    monkeypatch.setattr(written_files, "RECORD", path)
    return path


def write(path: Path, text: str = "", *, check_mode: bool = False, **more: t.Any) -> None:
    """Write a file like Ansible."""
    content = base64.b64encode(text.encode()).decode()
    place({"dest": str(path), "state": "file", "content": content, "mode": "0644", "validate": None, **ME, **more},
          check_mode)  # fmt: skip


def test_changes_by_others_are_found_until_ansible_writes_the_file_again(tmp_path: Path) -> None:
    edited, opened, removed, same = (tmp_path / name for name in ("edited", "opened", "removed", "same"))
    for path in (edited, opened, removed, same):
        write(path, "ours")
    assert written_files.changed() == {}
    edited.write_text("by hand")
    opened.chmod(0o666)
    removed.unlink()
    (tmp_path / "of others").touch()
    assert written_files.changed() == {str(edited): True, str(opened): True, str(removed): False}
    write(edited, "ours", check_mode=True)
    assert str(edited) in written_files.changed()
    for path in (edited, opened, removed):
        write(path, "ours")
    assert written_files.changed() == {}


def test_a_file_that_ansible_removed_is_not_missing(tmp_path: Path) -> None:
    stays, goes = tmp_path / "stays", tmp_path / "goes"
    write(stays)
    write(goes)
    write(goes, state="absent")
    assert written_files.changed() == {}


@pytest.mark.parametrize("damaged", ["", "{"], ids=["no record", "damaged record"])
def test_a_correct_file_that_is_not_recorded_is_only_recorded(tmp_path: Path, record: Path, damaged: str) -> None:
    path = tmp_path / "file"
    write(path, "ours")
    record.write_text(damaged) if damaged else record.unlink()
    with pytest.raises(UnknownError):
        written_files.changed()
    write(path, "ours")
    path.write_text("by hand")
    assert written_files.changed() == {str(path): True}


@pytest.mark.parametrize(
    ("path", "group", "mode", "recorded"),
    [
        ("/etc/haproxy/haproxy.cfg", "root", 0o644, True),
        ("/etc/pgbouncer/pgbouncer.ini", "postgres", 0o640, True),
        ("/etc/prometheus/alertmanager.yml", "prometheus", 0o640, False),
        ("/etc/fraiseql-resilience/gateway.pgpass", "root", 0o600, False),
        ("/var/lib/prometheus/node-exporter/resilience.prom", "prometheus", 0o644, False),
    ],
)
def test_only_files_that_the_agent_can_read_are_recorded(path: str, group: str, mode: int, recorded: bool) -> None:
    """The agent can read the record, and could otherwise test guessed passwords. No program changes these files."""
    assert bool(written_files.entry(path, "root", group, mode, b"text")) == recorded


def test_only_the_agent_can_read_the_record(tmp_path: Path, record: Path) -> None:
    write(tmp_path / "file")
    assert record.stat().st_mode & 0o777 == 0o640

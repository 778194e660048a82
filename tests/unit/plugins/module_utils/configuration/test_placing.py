# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The module owned_files writes files that differ, unless their program refuses the new content."""

from __future__ import annotations

import base64
import grp
import os
import pwd
import shutil
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.placing import place
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, RefusedError

ME = {"owner": pwd.getpwuid(os.geteuid()).pw_name, "group": grp.getgrgid(os.getegid()).gr_name}


def file(path: Path, text: str = "", **more: t.Any) -> dict[str, t.Any]:
    content = base64.b64encode(text.encode()).decode()
    return {"dest": str(path), "state": "file", "content": content, "mode": "0640", "validate": None, **ME, **more}


def test_a_file_that_differs_is_written_once(tmp_path: Path) -> None:
    path = tmp_path / "file"
    wanted = file(path, "new\n")
    assert place(wanted, True) is not None and not path.exists()
    assert place(wanted, False) is not None
    assert path.read_text() == "new\n" and path.stat().st_mode & 0o777 == 0o640
    assert place(wanted, False) is None
    path.chmod(0o644)
    assert place(wanted, False) is not None
    changed = place(file(path, "newer\n"), False)
    assert changed and (changed["before"], changed["after"]) == ("new\n", "newer\n")


def test_a_directory_behind_a_link_gets_its_mode(tmp_path: Path) -> None:
    path, link = tmp_path / "folder", tmp_path / "link"
    link.symlink_to(path)
    assert place(file(path, state="directory"), False) is not None
    assert path.stat().st_mode & 0o777 == 0o640
    assert place(file(link, state="directory"), False) is None
    assert place(file(link, state="directory", mode="0750"), False) is not None
    assert path.stat().st_mode & 0o777 == 0o750 and link.is_symlink()


def test_a_file_is_removed_once(tmp_path: Path) -> None:
    path = tmp_path / "file"
    path.touch()
    assert place(file(path, state="absent"), False) is not None
    assert not path.exists()
    assert place(file(path, state="absent"), False) is None


def test_a_link_is_replaced_by_the_file(tmp_path: Path) -> None:
    path, other = tmp_path / "file", tmp_path / "other"
    other.write_text("stays")
    path.symlink_to(other)
    assert place(file(path, "new"), False) is not None
    assert (path.read_text(), other.read_text()) == ("new", "stays")


def test_a_file_that_its_program_refuses_is_not_written(tmp_path: Path) -> None:
    path = tmp_path / "file"
    place(file(path, "good", validate="grep -q good %s"), False)
    with pytest.raises(
        RefusedError, match="file keeps its old content, because grep found an error in the new content"
    ):
        place(file(path, "bad", validate="grep -q good %s"), False)
    assert path.read_text() == "good"


def test_check_mode_also_asks_the_program_if_the_host_has_it(tmp_path: Path) -> None:
    path = tmp_path / "file"
    with pytest.raises(RefusedError, match="found an error"):
        place(file(path, "bad", validate=f"{shutil.which('grep')} -q good %s"), True)
    assert place(file(path, "bad", validate="/nowhere/grep -q good %s"), True) is not None


def test_an_unknown_owner_is_named(tmp_path: Path) -> None:
    with pytest.raises(InputError, match="no_such_user"):
        place(file(tmp_path / "file", owner="no_such_user"), False)
    assert list(tmp_path.iterdir()) == []


def test_a_block_keeps_the_other_lines_and_the_permissions(tmp_path: Path) -> None:
    path = tmp_path / "pg_ident.conf"
    with pytest.raises(InputError, match="because this file does not exist"):
        place(file(path, "one\n", state="block"), False)
    path.write_text("a site's own")
    path.chmod(0o600)
    assert place(file(path, "one\n", state="block"), False) is not None
    assert place(file(path, "one\n", state="block"), False) is None
    path.write_text(path.read_text() + "later\n")
    place(file(path, "two\n", state="block"), False)
    marked = "# BEGIN fraiseql.resilience\ntwo\n# END fraiseql.resilience\n"
    assert path.read_text() == f"a site's own\n{marked}later\n"
    assert path.stat().st_mode & 0o777 == 0o600


def test_a_link_is_created_once_and_replaces_a_file(tmp_path: Path) -> None:
    path, target = tmp_path / "link", str(tmp_path / "target")
    path.touch()
    wanted = file(path, state="link", src=target)
    assert place(wanted, True) is not None and not path.is_symlink()
    assert place(wanted, False) is not None
    assert os.readlink(path) == target and [one.name for one in tmp_path.iterdir()] == ["link"]
    assert place(wanted, False) is None

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A release comes from a clean main, and a dry run changes nothing there."""

from __future__ import annotations

from pathlib import Path

import pytest
import release

ADDRESS = "https://github.com/owner/name"


def git(top: Path, *arguments: str) -> str:
    return release.output(top, "git", *arguments)


@pytest.fixture
def project(tmp_path: Path) -> Path:
    top = tmp_path / "project"
    (top / "changelogs").mkdir(parents=True)
    (top / "galaxy.yml").write_text("version: 1.0.0\n")
    (top / ".gitignore").write_text("/build/\n")
    (top / "changelogs" / "changelog.yaml").write_text("releases: {}\n")
    git(top, "init", "--quiet", "--initial-branch=main")
    git(top, "config", "user.name", "somebody")
    git(top, "config", "user.email", "somebody@example.org")
    git(top, "add", "--all")
    git(top, "commit", "--quiet", "--message=Begin")
    return top


def test_a_clean_main_can_be_released(project: Path) -> None:
    assert list(release.obstacles(project, ADDRESS)) == []


@pytest.mark.parametrize(
    ("command", "address", "expected"),
    [
        (["switch", "--quiet", "--create", "idea"], ADDRESS, "The current branch is idea"),
        (["switch", "--quiet", "--detach"], ADDRESS, "The current branch is none"),
        (["rm", "--quiet", ".gitignore"], ADDRESS, "Some changes are not committed"),
        (["tag", "1.0.0"], ADDRESS, "Version 1.0.0 is already tagged"),
        (["status"], "", "Galaxy needs the project's address"),
    ],
)
def test_a_release_is_refused(project: Path, command: list[str], address: str, expected: str) -> None:
    git(project, *command)
    [found] = release.obstacles(project, address)
    assert found.startswith(expected)
    assert " Next: " in found


def test_a_new_file_stops_a_release(project: Path) -> None:
    (project / "new").touch()
    assert len(list(release.obstacles(project, ADDRESS))) == 1


@pytest.mark.parametrize("tag", [False, True])
def test_only_a_release_with_a_tag_changes_main(project: Path, monkeypatch: pytest.MonkeyPatch, tag: bool) -> None:
    def changelog(source: Path, version: str) -> None:
        (source / "CHANGELOG.md").write_text(version)
        git(source, "add", "--all")
        git(source, "commit", "--quiet", "--message=Release")

    monkeypatch.setattr(release, "written_changelog", changelog)
    monkeypatch.setattr(release, "built", lambda source, *_: source.parent / "collection.tar.gz")
    monkeypatch.setattr(release, "check", lambda _: None)
    before = git(project, "rev-parse", "main")
    release.release(project, ADDRESS, tag=tag)
    assert git(project, "tag") == ("1.0.0" if tag else "")
    assert (git(project, "rev-parse", "main") != before) == tag
    assert git(project, "status", "--porcelain") == ""
    if tag:
        assert git(project, "show", "1.0.0:CHANGELOG.md") == "1.0.0"


def test_a_release_that_galaxy_refuses_is_not_tagged(project: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    def refuse(_path: Path) -> None:
        raise release.NotReleasedError("no")

    monkeypatch.setattr(release, "written_changelog", lambda *_: None)
    monkeypatch.setattr(release, "built", lambda source, *_: source.parent / "collection.tar.gz")
    monkeypatch.setattr(release, "check", refuse)
    with pytest.raises(release.NotReleasedError):
        release.release(project, ADDRESS, tag=True)
    assert git(project, "tag") == ""


@pytest.mark.parametrize(
    "url", [ADDRESS, f"{ADDRESS}.git", "git@github.com:owner/name.git", "ssh://git@github.com/owner/name"]
)
def test_the_address_comes_from_the_remote(url: str) -> None:
    assert release.address_of(url) == ADDRESS


def test_a_folder_is_no_address() -> None:
    assert release.address_of("/srv/github.com/owner/name") == ""


def test_links_of_the_readme_work_on_galaxy() -> None:
    page = "![a](docs/a.png) [b](docs/b.md#c) [d](https://example.org) [e](#f)"
    changed = f"![a]({ADDRESS}/raw/1.0.0/docs/a.png) [b]({ADDRESS}/blob/1.0.0/docs/b.md#c)"
    assert release.absolute(page, ADDRESS, "1.0.0") == f"{changed} [d](https://example.org) [e](#f)"


def test_a_warning_of_the_importer_is_an_error() -> None:
    assert release.complaints("Loading role lab\nWARNING: no\nERROR: bad\n") == ["WARNING: no", "ERROR: bad"]

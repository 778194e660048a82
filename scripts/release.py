#!/usr/bin/env python3
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Build the release that galaxy.yml names, check it as Galaxy does, and tag it.

    scripts/release.py --ready    only say whether main can be released
    scripts/release.py            build and check in build/release; change neither main nor tags
    scripts/release.py --tag      the same, then commit the changelog on main, and tag that commit

All work happens in a clone, so a failed or killed run leaves nothing behind on main.
"""

from __future__ import annotations

import argparse
import re
import shutil
import subprocess
import sys
import typing as t
from pathlib import Path

import yaml

TOP = Path(__file__).resolve().parent.parent
#: It supports other versions of ansible-core than we do, so it has a Python environment of its own.
IMPORTER = "galaxy-importer==0.4.45"
#: Without ansible-lint, which `make lint` runs: the importer stops it after three minutes, and then reports success.
SETTINGS = "[galaxy-importer]\nrun_ansible_lint = False\ncheck_required_tags = True\nrequire_v1_or_greater = True\n"
GITHUB = re.compile(r"(?:https://|ssh://git@|git@)github\.com[/:]([\w.-]+/[\w.-]+?)(?:\.git)?/?")
LINK = re.compile(r"(!?)\[((?:[^\[\]]|\[[^\]]*\])*)\]\((?!https?:|#)([^)\s]+)\)")


class NotReleasedError(Exception):
    """Each argument is a sentence that says what to repair."""


def output(top: Path, *command: str | Path) -> str:
    answer = subprocess.run(command, cwd=top, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    if answer.returncode != 0:
        raise NotReleasedError(f"{' '.join(map(str, command))} failed:\n{answer.stdout}{answer.stderr}")
    return answer.stdout.strip()


def address_of(url: str) -> str:
    """Return the web address of a repository on GitHub, or an empty text."""
    match = GITHUB.fullmatch(url)
    return f"https://github.com/{match[1]}" if match else ""


def version_of(top: Path) -> str:
    return str(yaml.safe_load((top / "galaxy.yml").read_text(encoding="utf-8"))["version"])


def obstacles(top: Path, address: str) -> t.Iterator[str]:
    """Return everything that stops a release."""
    version = version_of(top)
    branch = output(top, "git", "branch", "--show-current")
    if branch != "main":
        yield f"The current branch is {branch or 'none'}. Releases are made from main. Next: git switch main"
    if output(top, "git", "status", "--porcelain"):
        yield "Some changes are not committed. Next: git status"
    if output(top, "git", "tag", "--list", version):
        yield f"Version {version} is already tagged. Next: raise version in galaxy.yml, and commit it"
    if not address:
        yield (
            "Galaxy needs the project's address on GitHub, and the remote origin is not there. "
            "Next: make release REPOSITORY=https://github.com/OWNER/NAME"
        )


def written_changelog(source: Path, version: str) -> None:
    """Commit the changelog of this version, unless an earlier commit has it."""
    changes = yaml.safe_load((source / "changelogs" / "changelog.yaml").read_text(encoding="utf-8"))
    if version not in changes["releases"]:
        output(source, "antsibull-changelog", "release")
        output(source, "git", "add", "--all")
        output(source, "git", "commit", "--quiet", f"--message=Release {version}")


def absolute(page: str, address: str, version: str) -> str:
    """Let links lead to the released version on GitHub, because Galaxy shows the README without the other files."""

    def link(match: re.Match[str]) -> str:
        picture, text, target = match.groups()
        return f"{picture}[{text}]({address}/{'raw' if picture else 'blob'}/{version}/{target})"

    return LINK.sub(link, page)


def built(source: Path, address: str, version: str) -> Path:
    readme = source / "README.md"
    readme.write_text(absolute(readme.read_text(encoding="utf-8"), address, version), encoding="utf-8")
    with (source / "galaxy.yml").open("a", encoding="utf-8") as settings:
        settings.write(f"repository: {address}\nissues: {address}/issues\n")
        settings.write(f"documentation: {address}/blob/{version}/docs/README.md\n")
    output(source, "ansible-galaxy", "collection", "build", "--force", "--output-path", source.parent)
    [archive] = source.parent.glob("*.tar.gz")
    return archive


def check(archive: Path) -> None:
    """Import the archive as Galaxy does. A warning is an error, too."""
    environment = archive.parent.parent / "importer"
    if not (environment / "bin" / "ansible-doc").exists():
        output(TOP, sys.executable, "-m", "venv", environment)
    python = environment / "bin" / "python"
    output(TOP, python, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", IMPORTER)
    settings = archive.parent / "galaxy-importer.cfg"
    settings.write_text(SETTINGS, encoding="utf-8")
    variables = [f"GALAXY_IMPORTER_CONFIG={settings}", f"PATH={environment / 'bin'}:/usr/bin:/bin"]
    command = ["env", *variables, str(python), "-m", "galaxy_importer.main", str(archive)]
    answer = subprocess.run(
        command, cwd=archive.parent, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
    )
    found = complaints(answer.stdout + answer.stderr)
    if answer.returncode != 0 or found:
        raise NotReleasedError("Galaxy would complain about this release:", *(found or [answer.stderr]))


def complaints(log: str) -> list[str]:
    return [line for line in log.splitlines() if line.startswith(("WARNING: ", "ERROR: ", "CRITICAL: "))]


def publish(top: Path, source: Path, version: str) -> None:
    """Bring the commit of the clone to main, and tag it."""
    output(top, "git", "fetch", "--quiet", source, "HEAD")
    output(top, "git", "merge", "--quiet", "--ff-only", "FETCH_HEAD")
    output(top, "git", "tag", "--annotate", f"--message=Release {version}", version)


def release(top: Path, address: str, *, tag: bool) -> str:
    """Return what to do next."""
    version = version_of(top)
    work = top / "build" / "release"
    shutil.rmtree(work, ignore_errors=True)
    work.mkdir(parents=True)
    source = work / "source"
    output(top, "git", "clone", "--quiet", top, source)
    for name in ("user.name", "user.email"):
        output(source, "git", "config", name, output(top, "git", "config", name))
    written_changelog(source, version)
    archive = built(source, address, version)
    check(archive)
    shown = archive.relative_to(top)
    if not tag:
        return f"{shown} can be released. Nothing was tagged. Next: make release TAG=yes"
    publish(top, source, version)
    return (
        f"main has the tag {version}. Next:\n"
        f"  git push --atomic origin main {version}\n"
        f"  ansible-galaxy collection publish {shown}"
    )


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--ready", action="store_true", help="only say whether main can be released")
    parser.add_argument("--tag", action="store_true", help="commit the changelog and tag the release")
    parser.add_argument("--repository", default="", help="address on GitHub, by default that of the remote origin")
    options = parser.parse_args()
    try:
        origin = subprocess.run(
            ["git", "remote", "get-url", "origin"], cwd=TOP, capture_output=True, text=True, check=False
        )
        address = address_of(options.repository or origin.stdout.strip())
        if found := list(obstacles(TOP, address)):
            raise NotReleasedError(*found, "Nothing was changed.")
        if not options.ready:
            print(release(TOP, address, tag=options.tag))
    except NotReleasedError as error:
        sys.exit("\n".join(map(str, error.args)))


if __name__ == "__main__":
    main()

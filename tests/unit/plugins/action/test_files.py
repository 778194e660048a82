# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The action files checks all files in one step, and writes only those that differ.

Programs include the code that they import.
"""

from __future__ import annotations

import ast
import grp
import hashlib
import io
import json
import os
import pwd
import subprocess
import sys
import typing as t
import zipfile
from pathlib import Path

import pytest
import yaml
from warm_ansible import ansible_playbook

from ansible_collections.fraiseql.resilience.plugins.action.files import Wanted, differing, is_revised, look
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import written_files
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import TOP
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.packed import pack

MAIN = b"""
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict
print(Verdict.UNKNOWN.value)
"""
OWNER, GROUP = pwd.getpwuid(os.geteuid()).pw_name, grp.getgrgid(os.getegid()).gr_name


def test_packed_programs_are_reproducible() -> None:
    assert pack(MAIN) == pack(MAIN)
    assert pack(MAIN) != pack(MAIN + b"\n")


@pytest.mark.parametrize("source", sorted(TOP.glob("roles/*/files/*.py")), ids=lambda path: path.stem)
def test_a_packed_program_has_each_module_that_it_may_import(source: Path) -> None:
    archive = zipfile.ZipFile(io.BytesIO(pack(source.read_bytes())))
    nodes = [node for name in archive.namelist() for node in ast.walk(ast.parse(archive.read(name)))]
    imported = {one.name for node in nodes if isinstance(node, ast.Import) for one in node.names}
    for node in (one for one in nodes if isinstance(one, ast.ImportFrom)):
        assert node.level == 0
        imported |= {str(node.module), *(f"{node.module}.{one.name}" for one in node.names)}
    files = {name.replace(".", "/") + ".py" for name in imported}
    ours = {name for name in files if (TOP / name.removeprefix("ansible_collections/fraiseql/resilience/")).is_file()}
    assert ours <= set(archive.namelist())


# One look ------------------------------------------------------------------------------------------------------------

FILE = Wanted("/etc/a b", "root", "root", "0644", b"text")
FOLDER = Wanted("/var/lib/x", "postgres", "postgres", "0750", None)
TOLD = "\n".join(
    [
        "644\troot\troot\tregular file\t/etc/a b",
        "750\tpostgres\tpostgres\tdirectory\t/var/lib/x",
        f"{hashlib.sha256(b'text').hexdigest()}  /etc/a b",
        json.dumps({"/etc/a b": FILE.recorded()}),
    ]
)


def test_only_a_new_content_of_an_existing_file_is_a_revision() -> None:
    assert is_revised(Wanted("/etc/a b", "root", "root", "0644", b"new"), TOLD)
    assert not is_revised(Wanted("/etc/new", "root", "root", "0644", b"new"), TOLD)
    changed_by_hand = TOLD.replace(f"{hashlib.sha256(b'text').hexdigest()}  ", "0  ")
    assert differing([FILE], changed_by_hand) == [FILE]
    assert not is_revised(FILE, changed_by_hand)


def test_a_correct_file_does_not_differ() -> None:
    assert differing([FILE, FOLDER], TOLD) == []


@pytest.mark.parametrize(
    ("before", "after", "differs"),
    [
        ("644\troot", "640\troot", FILE),
        ("644\troot\troot", "644\troot\tpostgres", FILE),
        ("regular file\t/etc/a b", "symbolic link\t/etc/a b", FILE),
        (hashlib.sha256(b"text").hexdigest(), hashlib.sha256(b"other").hexdigest(), FILE),
        ("directory", "regular file", FOLDER),
        ("750\tpostgres", "755\tpostgres", FOLDER),
    ],
)
def test_a_wrong_file_differs(before: str, after: str, differs: Wanted) -> None:
    assert before in TOLD
    assert differing([FILE, FOLDER], TOLD.replace(before, after, 1)) == [differs]


def test_a_correct_file_that_the_host_has_not_recorded_differs() -> None:
    """For example after a run that was killed between the file and the record. The module then only records it."""
    assert differing([FILE, FOLDER], TOLD.replace('{"/etc/a b"', '{"/etc/other"')) == [FILE]


def test_a_file_that_cannot_be_checked_differs() -> None:
    assert differing([FILE, FOLDER], "") == [FILE, FOLDER]


@pytest.mark.parametrize("name", ["plain", "with a space", "it's", "$(touch x)", "-n", "täglich@1.timer"])
def test_file_names_are_quoted_for_the_shell(
    tmp_path: Path, tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch, name: str
) -> None:
    path = tmp_path / name
    path.write_bytes(b"text")
    path.chmod(0o644)
    monkeypatch.setattr(written_files, "RECORD", tmp_path_factory.mktemp("etc") / "written.json")
    written_files.keep(str(path))
    wanted = [
        Wanted(str(path), OWNER, GROUP, "0644", b"text"),
        Wanted(str(tmp_path), OWNER, GROUP, f"{tmp_path.stat().st_mode & 0o7777:04o}", None),
    ]
    told = subprocess.run(["sh", "-c", look(wanted)], check=True, capture_output=True, text=True, cwd=tmp_path)
    assert differing(wanted, told.stdout) == []
    assert list(tmp_path.iterdir()) == [path]


# Whole plays ---------------------------------------------------------------------------------------------------------


class Play:
    """A play with one task on this machine."""

    def __init__(self, folder: Path, pipelining: bool) -> None:
        self.folder, self.pipelining = folder, pipelining
        (folder / "files").mkdir()
        (folder / "files/say.py").write_bytes(MAIN)
        (folder / "files/same").write_bytes(b"as it is: {{ not_rendered }}\n")
        (folder / "templates").mkdir()
        (folder / "templates/made.j2").write_text("{{ ansible_managed | comment }}\nat = {{ at }}\npath = \\d+\n\n")
        own = {"owner": OWNER, "group": GROUP}
        self.files: list[dict[str, t.Any]] = [
            {"dest": f"{folder}/there", "directory": True, "mode": "0750", **own},
            {"dest": f"{folder}/there/made", "template": "made.j2", "mode": "0600", **own},
            {"dest": f"{folder}/there/same", "copy": "same", **own},
            {"dest": f"{folder}/there/say", "program": "say.py", "mode": "0755", **own},
            {"dest": f"{folder}/there/text", "content": '{"a": "{{ at }}"}\n', **own},
        ]

    def __call__(self, *options: str, at: int = 1, python: str = sys.executable) -> str:
        task = {"fraiseql.resilience.files": {"files": self.files}, "register": "made"}
        told = {"ansible.builtin.debug": {"msg": "files {{ made.changed_files | map('basename') | join(' ') }} end"}}
        variables = {"at": at, "ansible_pipelining": self.pipelining}
        play = {"hosts": "localhost", "gather_facts": False, "vars": variables, "tasks": [task, told]}
        path = self.folder / "play.yml"
        path.write_text(yaml.safe_dump([play]))
        local = ("-i", "localhost,", "-c", "local", "-e", f"ansible_python_interpreter={python}")
        environment = {**os.environ, "ANSIBLE_NOCOLOR": "1"}
        done = ansible_playbook(self.folder, *local, str(path), *options, environment=environment)
        return done.stdout + done.stderr


@pytest.fixture
def play(tmp_path: Path, request: pytest.FixtureRequest) -> Play:
    return Play(tmp_path, getattr(request, "param", True))


#: With pipelining, the host needs no module.
BOTH_WAYS = pytest.mark.parametrize("play", [True, False], ids=["piped", "module"], indirect=True)


def test_check_mode_names_every_file_and_creates_none(play: Play) -> None:
    said = play("--check", "--diff")
    assert "changed=1" in said, said
    assert "files there made same say text end" in said
    assert not (play.folder / "there").exists()


def test_files_count_as_changed_if_the_answer_is_lost_after_they_were_written(play: Play) -> None:
    """Otherwise, their handlers would not run."""
    chatty = play.folder / "python"
    chatty.write_text(f'#!/bin/sh\necho a line\nexec {sys.executable} "$@"\n')
    chatty.chmod(0o755)
    assert "files there made same say text end" in play(python=str(chatty))


@pytest.fixture
def restarts(tmp_path: Path) -> t.Callable[..., bool]:
    """Runs a role with one file, as site does, and tells whether its handler ran."""
    file = {"dest": f"{tmp_path}/file", "content": "new", "owner": OWNER, "group": GROUP}
    role = {
        "tasks": [{"fraiseql.resilience.files": {"files": [file]}, "notify": "Restart"}, {"fail": {}, "when": "fails"}],
        "handlers": [{"name": "Restart", "debug": {}}],
    }
    for part, tasks in role.items():
        (tmp_path / "roles/own" / part).mkdir(parents=True)
        (tmp_path / "roles/own" / part / "main.yml").write_text(yaml.safe_dump(tasks))
    (tmp_path / "play.yml").write_text(yaml.safe_dump([{"hosts": "all", "gather_facts": False, "roles": ["own"]}]))

    def run(lists: str = "unapplied", **given: t.Any) -> bool:
        given |= {"ansible_python_interpreter": sys.executable, "__resilience_unapplied": f"{tmp_path}/{lists}"}
        options = ("-i", "localhost,", "-c", "local", "-e", json.dumps(given), "play.yml")
        return "RUNNING HANDLER" in ansible_playbook(tmp_path, *options, environment=dict(os.environ)).stdout

    return run


@pytest.mark.parametrize("lists", ["unapplied", "unapplied-tags"])
def test_a_handler_that_a_failed_site_has_lost_runs_in_the_next_one(
    restarts: t.Callable[..., bool], tmp_path: Path, lists: str
) -> None:
    assert not restarts(lists, fails=True)
    assert restarts(fails=False)
    for path in tmp_path.glob("unapplied*"):
        path.unlink()
    assert not restarts(fails=False)


def test_no_file_is_written_if_its_restart_could_be_lost(restarts: t.Callable[..., bool], tmp_path: Path) -> None:
    assert not restarts("missing/unapplied", fails=False)
    assert not (tmp_path / "file").exists()


def test_the_diff_shows_configuration_but_only_names_a_bundled_program(play: Play) -> None:
    play.files.append({"dest": "/usr/local/lib/fraiseql-resilience/no_such.py", "content": "a line of the program"})
    said = play("--check", "--diff")
    assert "+at = 1" in said and "no_such.py: as in the collection" in said, said
    assert "a line of the program" not in said


def test_check_mode_works_before_a_package_creates_the_owner(play: Play) -> None:
    for file in play.files[1:]:
        file.update(owner="no_such_user", group="no_such_group")
    (play.folder / "there").mkdir()
    said = play("--check")
    assert "made same say text end" in said, said


@BOTH_WAYS
def test_only_files_that_differ_are_written(play: Play) -> None:
    said = play()
    assert "files there made same say text end" in said, said
    made = play.folder / "there/made"
    assert made.read_text().endswith("at = 1\npath = \\d+\n\n")
    assert (play.folder / "there/same").read_text() == "as it is: {{ not_rendered }}\n"
    assert "changed=0" in play()
    made.chmod(0o644)
    (play.folder / "there/same").write_text("edited")
    assert "files made same end" in play()
    said = play("--diff", at=2)
    assert "files made text end" in said
    assert "-at = 1" in said
    assert "+at = 2" in said


def test_a_packed_program_runs_without_the_collection(play: Play) -> None:
    play()
    outside: dict[str, t.Any] = {"env": {"PATH": "/usr/bin:/bin"}, "cwd": "/"}
    said = subprocess.run([f"{play.folder}/there/say"], capture_output=True, text=True, check=False, **outside)
    assert said.stdout == "unknown\n", said.stderr


@pytest.mark.parametrize(
    ("entry", "message"),
    [
        ({"copy": "missing"}, "missing"),
        ({"template": "missing.j2"}, "missing.j2"),
        ({"copy": "same", "content": "both"}, "mutually exclusive"),
        ({}, "one of the following is required"),
    ],
)
def test_an_invalid_entry_changes_nothing(play: Play, entry: dict[str, str], message: str) -> None:
    play.files.append({"dest": f"{play.folder}/other", **entry})
    said = play()
    assert message in said, said
    assert "failed=1" in said
    assert not (play.folder / "there").exists()


def test_a_file_that_cannot_be_written_is_named(play: Play) -> None:
    play.files.append({"dest": f"{play.folder}/nowhere/deep/file", "content": "x", "owner": OWNER, "group": GROUP})
    said = play()
    assert "failed=1" in said
    assert f"{play.folder}/nowhere/deep" in said


@BOTH_WAYS
def test_a_file_that_its_program_refuses_keeps_its_old_content(play: Play) -> None:
    play()
    text = play.files[-1]
    text.update(content="new\n", validate="sh -c 'echo unknown word >&2; exit 1' %s")
    said = " ".join(play().split())
    assert "failed=1" in said
    assert (
        "there/text keeps its old content, because sh found an error in the new content: unknown word. Next: " in said
    )
    assert (play.folder / "there/text").read_text() == '{"a": "1"}\n'

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A person types the commands of a runbook with sudo. The user postgres must not lead them to files of root."""

from __future__ import annotations

import functools
import os
import pwd
import re
import shutil
import subprocess
import tempfile
import typing as t
from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue

#: Runs the commands as the real users. After each move, the user postgres puts a link in place of the data directory.
SUDO = """
sudo() {
  if [ "$1" = -u ]; then shift; runuser --user="$1" -- "${@:2}"; return; fi
  "$@" || return
  [ "$1" != mv ] || runuser --user=postgres -- ln --symbolic ../of-root main
}
"""


@functools.cache
def typed() -> list[str]:
    """Return the commands of all runbooks."""
    books = [source.document for source in catalogue.sources()]
    return [one["run"] for book in books for step in book["steps"] for one in step.get("command", [])]


def replacing() -> list[str]:
    """Return the different commands that put an empty data directory in the place of the old one."""
    found = [command for command in typed() if "sudo mv " in command]
    return sorted({one[one.index("sudo mkdir") : one.index("sudo -u postgres pgbackrest")] for one in found})


@pytest.fixture
def folder() -> t.Iterator[Path]:
    """Return a directory of postgres with its data, beside a directory of root."""
    if os.geteuid() != 0 or "postgres" not in {entry.pw_name for entry in pwd.getpwall()}:
        pytest.skip("this test needs root and the user postgres")
    top = Path(tempfile.mkdtemp(prefix="resilience-typed-"))
    top.chmod(0o755)
    (top / "of-root").mkdir()
    (top / "17/main").mkdir(parents=True)
    for path in (top / "17", top / "17/main"):
        shutil.chown(path, "postgres", "postgres")
    yield top / "17"
    shutil.rmtree(top)


@pytest.mark.attack
@pytest.mark.parametrize("script", replacing())
def test_a_new_data_directory_leads_root_to_no_other_directory(folder: Path, script: str) -> None:
    script = SUDO + script.strip().removesuffix("&&").replace("$DATA", "main")
    subprocess.run(["bash", "-c", script], cwd=folder, check=False, capture_output=True)
    assert (folder / "main").is_symlink(), "the attack did not run"
    status = (folder.parent / "of-root").stat()
    assert (status.st_uid, status.st_mode & 0o777) == (0, 0o755)


@pytest.mark.attack
@pytest.mark.parametrize("question", ["SHOW hba_file", "sourceline || 's/^/#/'"])
def test_root_edits_no_file_that_postgresql_names(folder: Path, question: str) -> None:
    """The configuration of PostgreSQL can include any file, such as one in /etc/pam.d."""
    # Exactly one command: others edit files of this machine.
    [command] = [one for one in typed() if question in one and "--in-place" in one]
    programs = {
        "sudo": '[ "$1" != -u ] || exec runuser --preserve-environment --user="$2" -- "${@:3}"; exec "$@"',
        "psql": """[[ "$*" != *sourceline* ]] || echo '1s/^/#/'; echo "$NAMED"; """,
    }
    for name, text in programs.items():
        (folder / name).write_text(f"#!/bin/bash\n{text}\n")
        (folder / name).chmod(0o755)
    own, of_root = folder / "main/own.conf", folder.parent / "of-root/login"
    for path in (own, of_root):
        path.write_text("host all all all reject\n")
        environment = {"PATH": f"{folder}:{os.environ['PATH']}", "NAMED": str(path)}
        subprocess.run(["bash", "-c", command], cwd=folder, env=environment, check=False, capture_output=True)
    assert own.read_text() != "host all all all reject\n", "the attack did not run"
    assert of_root.read_text() == "host all all all reject\n"


def test_root_only_creates_moves_and_removes_files_of_postgres() -> None:
    """Any other program may follow a link, and show or change a file of root."""
    of_postgres = r"\$DATA|/var/l(?:ib|og)/postgresql|/etc/postgresql|/var/lib/fraiseql-resilience/"
    lines = "\n".join(typed()).replace("\\\n", "")
    assert set(re.findall(rf"sudo (?!-u )(\S+)[^|&\n]*?(?:{of_postgres})", lines)) == {"mkdir", "mv", "chown", "rm"}


@pytest.mark.attack
def test_a_message_in_the_wal_does_not_become_a_command(tmp_path: Path) -> None:
    """Every role may call pg_logical_emit_message, and pg_waldump prints its prefix."""
    [command] = {one for one in typed() if "pg_waldump" in one and "pg_promote" in one}
    record = (
        "rmgr: LogicalMessage len (rec/tot): 71/ 71, tx: 0, lsn: 0/03000060, prev 0/03000028, desc: MESSAGE"
        ' non-transactional, prefix "lsn: $(touch ran),"; payload (0 bytes): '
    )
    # A stand-in for the programs of postgres. It has one segment with this record, and notes each statement.
    sudo = 'case "$3" in ls) echo 1;; */pg_waldump) echo "$RECORD";; psql) echo "$5" >asked; echo t;; esac'
    (tmp_path / "sudo").write_text(f"#!/bin/sh\n{sudo}\n")
    (tmp_path / "sudo").chmod(0o755)
    environment = {"PATH": f"{tmp_path}:{os.environ['PATH']}", "RECORD": record}
    subprocess.run(["bash", "-c", command], cwd=tmp_path, env=environment, check=True, capture_output=True)
    assert "'0/03000060'" in (tmp_path / "asked").read_text()
    assert not (tmp_path / "ran").exists()

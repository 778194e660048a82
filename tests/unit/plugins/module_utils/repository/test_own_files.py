# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The collection's files reach one repository, also while PostgreSQL archives. A script stands in for pgBackRest."""

from __future__ import annotations

from pathlib import Path

import pytest

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import CommandFailed, UnknownError
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import own_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.pgbackrest import Client

CONFIGURATION = """[global]
repo1-host=repo-a
repo2-type=s3
repo2-path=/orders
repo2-s3-key=key
repo2-s3-key-secret=hidden
repo2-s3-region=eu
repo2-s3-bucket=backups
repo2-s3-endpoint={endpoint}
[global:repo-get]
repo3-path=/earlier
"""
#: Fails once with the text, and then stores its last argument.
PROGRAM = """#!/bin/bash
cd "$(dirname "$0")"
mkdir tried 2>/dev/null && {{ echo "ERROR: [103]: {said}" >&2; exit 103; }}
cp "${{@: -1}}" . && env | grep ^PGBACKREST_REPO >repositories
"""


def client(folder: Path, said: str = "", endpoint: str = "s3.example", run: command.Runner = command.run) -> Client:
    (folder / "conf").write_text(CONFIGURATION.format(endpoint=endpoint))
    (folder / "pgbackrest").write_text(PROGRAM.format(said=said))
    (folder / "pgbackrest").chmod(0o755)
    return Client(run, "orders", None, str(folder / "pgbackrest"), (f"--config={folder}/conf",))


def test_a_file_waits_for_the_lock_of_the_archive(tmp_path: Path) -> None:
    own_files.put(client(tmp_path, "repo1: [LockAcquireError] unable to acquire lock on file"), 1, "name", "text")
    assert (tmp_path / "name").read_text() == "text"
    assert (tmp_path / "repositories").read_text() == "PGBACKREST_REPO1_HOST=repo-a\n"


def test_another_error_is_not_retried(tmp_path: Path) -> None:
    with pytest.raises(CommandFailed) as error:
        own_files.put(client(tmp_path, "unable to connect"), 1, "name", "text")
    assert (error.value.rc, "unable to connect" in error.value.stderr_tail) == (103, True)


def test_a_repository_of_an_earlier_key_gets_no_file(tmp_path: Path) -> None:
    with pytest.raises(UnknownError, match="no repository 3"):
        own_files.put(client(tmp_path), 3, "name", "text")


@pytest.mark.parametrize(
    ("endpoint", "host"),
    [
        ("s3.example", "s3.example:443"),
        ("https://s3.example", "s3.example:443"),
        ("s3.example:9000", "s3.example:9000"),
    ],
)
def test_plain_text_goes_to_the_bucket_without_a_secret_in_arguments(tmp_path: Path, endpoint: str, host: str) -> None:
    ran: list[str] = []
    own_files.put_plain(
        client(tmp_path, endpoint=endpoint, run=lambda argv, **_more: ran.extend(argv)), 2, "a/b", "text"
    )
    assert ran[-1] == f"https://backups.{host}/orders/a/b"
    assert "hidden" not in " ".join(ran)


def test_plain_text_is_not_written_while_the_disk_is_not_mounted(tmp_path: Path) -> None:
    repository, local = tmp_path / "repository", client(tmp_path)
    (tmp_path / "conf").write_text(f"[global]\nrepo1-path={repository}\n")
    repository.mkdir()
    with pytest.raises(UnknownError, match="Is its disk mounted"):
        own_files.put_plain(local, 1, "catalogue", "text")
    assert not list(repository.iterdir())
    (repository / "backup").mkdir()
    own_files.put_plain(local, 1, "catalogue", "text")
    assert (repository / "catalogue").read_text() == "text"

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the role's configuration files with a temporary PostgreSQL before they are live."""

from __future__ import annotations

import importlib.util
import os
import shutil
import subprocess
import tempfile
import typing as t
from pathlib import Path

import pytest
from real_cluster import PROGRAMS

PROGRAM = Path(__file__).resolve().parents[4] / "roles/postgresql/files/try_postgresql.py"
#: As Debian writes it, with places that the temporary server must not touch.
CONFIG = """
data_directory = '/nowhere/data'
hba_file = '/nowhere/pg_hba.conf'
external_pid_file = '/nowhere/pid'
unix_socket_directories = '/nowhere'
include_dir = 'conf.d'
"""
pytestmark = [pytest.mark.slow, pytest.mark.skipif(not PROGRAMS, reason="PostgreSQL is not installed")]

spec = importlib.util.spec_from_file_location("try_postgresql", PROGRAM)
assert spec is not None and spec.loader is not None
try_postgresql: t.Any = importlib.util.module_from_spec(spec)
spec.loader.exec_module(try_postgresql)


@pytest.fixture
def folder() -> t.Iterator[Path]:
    """A folder that the user postgres can read, unlike pytest's own folders."""
    with tempfile.TemporaryDirectory() as made:
        config = Path(made, "config")
        (config / "conf.d").mkdir(parents=True)
        (config / "postgresql.conf").write_text(CONFIG, encoding="utf-8")
        for name in ("pg_ident.conf", "conf.d/resilience.conf"):
            (config / name).touch()
        Path(made).chmod(0o755)
        yield Path(made)


def tried(folder: Path, name: str, text: str, *options: str) -> tuple[int, str]:
    """Return exit code and errors of the test of one new file."""
    (folder / "new").write_text(text, encoding="utf-8")
    user = ["--user", "postgres"] if os.geteuid() == 0 else []
    argv = ["/usr/bin/python3", str(PROGRAM), "--config", str(folder / "config"), "--name", name]
    argv += ["--programs", str(PROGRAMS[-1].parent), *user, *options, str(folder / "new")]
    done = subprocess.run(argv, capture_output=True, text=True, check=False, timeout=120)
    return done.returncode, done.stderr


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("work_mem = '8MB'", ""),
        ("no_such_setting = 1", "unrecognized configuration parameter"),
        ("checkpoint_completion_target = 5", "outside the valid range"),
        ("shared_preload_libraries = 'nothing'", "could not access file"),
        ("shared_buffers = '4TB'", "but this host has"),
        ("work_mem = '1TB'", "but this host has"),
        ("huge_pages = on\nshared_buffers = '1TB'\nwork_mem = 64", "huge pages"),
        ("listen_addresses = '192.0.2.1'", "could not listen on 192.0.2.1"),
        ("statement_timeout = '500ms'", "applications cannot run a statement for a second"),
        ("idle_in_transaction_session_timeout = '500ms'", "applications cannot pause for a second in a transaction"),
        ("idle_session_timeout = '500ms'", "idle-session timeout"),
        ("default_transaction_read_only = on", "read-only transaction"),
        ("session_preload_libraries = 'nothing'", "could log in"),
        ("password_encryption = md5", "password authentication failed"),
        ("temp_file_limit = 0\nwork_mem = 64", "temp_file_limit"),
    ],
)  # fmt: skip
def test_settings_are_refused_with_the_reason(folder: Path, text: str, says: str) -> None:
    code, errors = tried(folder, "conf.d/resilience.conf", text)
    assert (code, says in errors) == (1 if says else 0, True), errors


def test_a_certificate_that_does_not_match_its_key_is_refused(folder: Path) -> None:
    for name in ("one", "other"):
        argv = ["openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1"]
        argv += ["-subj", "/CN=test", "-keyout", f"{name}.key", "-out", f"{name}.crt"]
        subprocess.run(argv, cwd=folder, check=True, capture_output=True, umask=0o022)
    if os.geteuid() == 0:
        shutil.chown(folder / "other.key", "postgres")
    text = f"ssl = on\nssl_cert_file = '{folder}/one.crt'\nssl_key_file = '{folder}/other.key'"
    code, errors = tried(folder, "conf.d/resilience.conf", text)
    assert (code, 'other.key": key values mismatch' in errors) == (1, True), errors


def test_a_setting_that_patroni_sets_later_gets_its_new_value(folder: Path) -> None:
    config = folder / "config"
    (config / "postgresql.conf").rename(config / "postgresql.base.conf")
    (config / "postgresql.conf").write_text("include 'postgresql.base.conf'\nmax_locks_per_transaction = 64\n")
    code, errors = tried(folder, "conf.d/resilience.conf", "max_locks_per_transaction = 20000000")
    assert (code, "but this host has" in errors) == (1, True), errors
    assert not list(Path(tempfile.gettempdir()).glob("resilience-postgresql-*"))


@pytest.mark.parametrize(
    ("text", "says"),
    [
        ("local all postgres peer\nhostssl all all 10.0.0.0/8 scram-sha-256\n", ""),
        ("local all postgres peer\nhostssl all all 10.0.0.0/33 scram-sha-256\n", "line 2: invalid CIDR mask"),
        ("local all all reject\n", "the user postgres could not log in"),
    ],
)
def test_rules_are_refused_with_the_reason(folder: Path, text: str, says: str) -> None:
    code, errors = tried(folder, "pg_hba.conf", text)
    assert (code, says in errors) == (1 if says else 0, True), errors


def test_a_busy_host_does_not_refuse_a_file(folder: Path) -> None:
    code, errors = tried(folder, "conf.d/resilience.conf", "no_such_setting = 1", "--deadline=0")
    assert (code, "not tried" in errors) == (0, True), errors


def test_a_log_that_would_fill_the_disk_is_refused() -> None:
    class Trial:
        """Each transaction writes 1 KB."""

        def __init__(self, folder: Path) -> None:
            self.folder = folder
            (folder / "log").touch()

        def superuser(self, script: str) -> None:
            with (self.folder / "log").open("a") as log:
                log.write("x" * 1000 * script.count("INSERT"))

    with tempfile.TemporaryDirectory() as folder:
        trial = Trial(Path(folder))
        assert try_postgresql.log_lines(trial, rate=100.0, free=10 * 10**9) == []
        [problem] = try_postgresql.log_lines(trial, rate=1000.0, free=10 * 10**9)
    assert "86 GB a day" in problem


def test_a_container_has_only_the_memory_of_its_limit(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    limit = tmp_path / "memory.max"
    monkeypatch.setattr(try_postgresql, "MEMORY_LIMIT", limit)
    whole = try_postgresql.memory()
    limit.write_text("max\n")
    assert try_postgresql.memory() == whole
    limit.write_text(f"{64 * 2**20}\n")
    assert try_postgresql.memory() == 64

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Test the role's configuration file with a real PgBouncer before a reload."""

from __future__ import annotations

import importlib.util
import json
import os
import shutil
import subprocess
import sys
import tempfile
import typing as t
from pathlib import Path

import pytest

PROGRAM = Path(__file__).resolve().parents[4] / "roles/gateway/files/try_pgbouncer.py"
POOLER = shutil.which("pgbouncer", path="/usr/sbin:/usr/bin")
GATE = "0gate"
pytestmark = [pytest.mark.slow, pytest.mark.skipif(POOLER is None, reason="PgBouncer is not installed")]


@pytest.fixture(scope="module")
def folder() -> t.Iterator[Path]:
    """A folder that PgBouncer's user can read, unlike pytest's own folders."""
    with tempfile.TemporaryDirectory() as made:
        Path(made).chmod(0o755)
        subprocess.run(
            ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
             "-subj", "/CN=gate", "-keyout", f"{made}/host.key", "-out", f"{made}/host.crt"],
            check=True, capture_output=True,
        )  # fmt: skip
        shutil.copy(f"{made}/host.crt", f"{made}/ca.crt")
        Path(made, "host.key").chmod(0o644)
        yield Path(made)


def tried(folder: Path, files: dict[str, str], **changes: str) -> subprocess.CompletedProcess[str]:
    """Return the result of the test for the role's file, with settings changed as by a typing error."""
    for name in ("listen.ini", "userlist.txt"):
        (folder / name).write_text(files[f"/etc/pgbouncer/{name}"], encoding="utf-8")
    text = files["/etc/pgbouncer/pgbouncer.ini"].replace("/etc/pgbouncer/", f"{folder}/")
    text = text.replace("/etc/fraiseql-resilience/tls/", f"{folder}/")
    for name, line in changes.items():
        [old] = [one for one in text.splitlines() if one.startswith(f"{name} =")]
        text = text.replace(old, line)
    candidate = folder / "pgbouncer.ini"
    candidate.write_text(text, encoding="utf-8")
    return subprocess.run(
        [sys.executable, str(PROGRAM), str(candidate)], capture_output=True, text=True, check=False, timeout=60
    )


def test_the_roles_file_is_accepted_and_each_error_is_named(site: t.Any, folder: Path) -> None:
    version = subprocess.run([str(POOLER), "--version"], capture_output=True, text=True, check=True).stdout.split()[1]
    files = site.rendered("gateway", "-e", json.dumps({"__gateway_version": version}))[GATE]
    accepted = tried(folder, files)
    assert (accepted.returncode, accepted.stderr) == (0, "")
    for name, line, says in (
        ("max_client_conn", "max_client_conn = many", 'invalid value "many" for parameter max_client_conn'),
        ("default_pool_size", "default_pol_size = 20", "unknown parameter: pgbouncer/default_pol_size"),
        ("client_tls_sslmode", "client_tls_sslmode = required", "client_tls_sslmode"),
        ("client_tls_cert_file", "client_tls_cert_file = /nowhere", "failed to load certificate file"),
        ("auth_file", "auth_file = /nowhere", "could not open auth_file /nowhere"),
    ):
        refused = tried(folder, files, **{name: line})
        assert refused.returncode == 1
        assert says in refused.stderr
    assert not list(Path(tempfile.gettempdir()).glob("resilience-pgbouncer-*"))


def test_root_gives_away_no_file_that_a_link_names(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    """PgBouncer's user replaces the file by a link as soon as the folder belongs to that user."""
    spec = importlib.util.spec_from_file_location("try_pgbouncer", PROGRAM)
    assert spec is not None and spec.loader is not None
    program = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(program)
    of_root, candidate, given = tmp_path / "shadow", tmp_path / "pgbouncer.ini", []
    of_root.touch()
    candidate.touch()

    def chown(path: str, _user: str) -> None:
        given.append(Path(path).resolve())
        if Path(path).is_dir():
            Path(path, "pgbouncer.ini").unlink()
            Path(path, "pgbouncer.ini").symlink_to(of_root)

    monkeypatch.setattr(os, "geteuid", lambda: 0)
    monkeypatch.setattr(shutil, "chown", chown)
    monkeypatch.setattr(program, "started", lambda *_given: (True, []))
    assert program.main([str(candidate), "--look", "/nowhere"]) == 0
    assert len(given) == 2
    assert of_root not in given

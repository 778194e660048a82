# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A PostgreSQL with TLS on 127.0.0.1, and clients from other addresses."""

from __future__ import annotations

import contextlib
import os
import shutil
import socket
import subprocess
import tempfile
import threading
import typing as t
from pathlib import Path

import local_port

PROGRAMS = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
AS_POSTGRES = ["runuser", "-u", "postgres", "--"] if os.geteuid() == 0 else []


def run(*argv: str | Path, check: bool = True, **more: t.Any) -> subprocess.CompletedProcess[str]:
    """Run a program as the user of PostgreSQL and PgBouncer."""
    words = [*AS_POSTGRES, *map(str, argv)]
    done = subprocess.run(words, check=False, capture_output=True, text=True, cwd="/", timeout=600, **more)
    assert not check or done.returncode == 0, f"{argv}: {done.stdout}{done.stderr}"
    return done


def certificate(folder: Path) -> None:
    """Create a self-signed certificate as host.crt and host.key, and copy it to ca.crt."""
    run(
        "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
        "-subj", "/CN=localhost", "-keyout", folder / "host.key", "-out", folder / "host.crt",
    )  # fmt: skip
    shutil.copy(folder / "host.crt", folder / "ca.crt")


class Server:
    """A server.

    The superuser connects through the socket in ``folder``, and all others by TCP as pg_hba.conf allows.
    """

    def __init__(self, folder: Path, port: int) -> None:
        self.folder, self.port, self.bin = folder, port, PROGRAMS[-1].parent
        run(self.bin / "initdb", "--auth=trust", "--no-sync", "--username=postgres", f"--pgdata={folder}/data")
        options = (
            f"-p {port} -k {folder} -c listen_addresses=127.0.0.1 -c fsync=off -c password_encryption=scram-sha-256"
            f" -c ssl=on -c ssl_cert_file={folder}/host.crt -c ssl_key_file={folder}/host.key"
        )
        run(self.bin / "pg_ctl", "start", "-w", "-D", folder / "data", "-l", folder / "log", "-o", options)

    def sql(self, statement: str, database: str = "postgres") -> str:
        argv = [self.bin / "psql", "-XAtq", "-v", "ON_ERROR_STOP=1", "-h", self.folder, "-p", str(self.port)]
        return run(*argv, "-U", "postgres", "-d", database, "-f", "-", input=statement).stdout.strip()

    def admit(self, rules: str) -> None:
        """Install another pg_hba.conf, which must have no error."""
        (self.folder / "data/pg_hba.conf").write_text(f"local all postgres trust\n{rules}")
        assert self.sql("SELECT line_number, error FROM pg_hba_file_rules WHERE error IS NOT NULL") == ""
        self.sql("SELECT pg_reload_conf()")


@contextlib.contextmanager
def server() -> t.Iterator[Server]:
    # A socket's path must be short, and the user postgres must reach it.
    with tempfile.TemporaryDirectory(prefix="tls-") as name, local_port.reserved() as port:
        folder = Path(name)
        if AS_POSTGRES:
            shutil.chown(folder, "postgres", "postgres")
        certificate(folder)
        try:
            yield Server(folder, port)
        finally:
            run(PROGRAMS[-1].parent / "pg_ctl", "stop", "-m", "immediate", "-D", folder / "data", check=False)


@contextlib.contextmanager
def coming_from(source: str, port: int) -> t.Iterator[int]:
    """Return a port that forwards to ``port`` from the address ``source``, because libpq cannot choose its source
    address.
    """

    def carry(one: socket.socket, other: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := one.recv(65536):
                other.sendall(data)
        for end in (one, other):
            with contextlib.suppress(OSError):
                end.shutdown(socket.SHUT_RDWR)

    def accept() -> None:
        with contextlib.suppress(OSError):
            while True:
                client, _address = door.accept()
                there = socket.create_connection(("127.0.0.1", port), source_address=(source, 0))
                for pair in ((client, there), (there, client)):
                    threading.Thread(target=carry, args=pair, daemon=True).start()

    with socket.create_server(("127.0.0.1", 0)) as door:
        threading.Thread(target=accept, daemon=True).start()
        yield int(door.getsockname()[1])
        door.shutdown(socket.SHUT_RDWR)

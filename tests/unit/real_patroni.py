# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A real Patroni with two members and a real etcd on 127.0.0.1, in a folder that goes away.

pytestmark = pytest.mark.skipif(REASON is not None, reason=REASON or "")

with real_patroni() as cluster:
    cluster.config()
"""

from __future__ import annotations

import contextlib
import json
import os
import pwd
import shutil
import signal
import subprocess
import tempfile
import typing as t
from pathlib import Path

import local_port
import yaml
from waiting import eventually

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.rest import ask

PROGRAMS = sorted(Path("/usr/lib/postgresql").glob("*/bin/initdb"))
AS_POSTGRES = ["runuser", "-u", "postgres", "--"] if os.geteuid() == 0 else []
NAMES = ("pg-1", "pg-2")
#: Each member has an address, as on hosts of its own. So all use the same ports.
ADDRESSES = {"pg-1": "127.0.0.1", "pg-2": "127.0.0.2"}
#: What all members share. The loop is as short as Patroni allows, so that tests are fast.
SHARED = {
    "ttl": 20, "loop_wait": 1, "retry_timeout": 3, "synchronous_mode": False,
    "postgresql": {
        "use_pg_rewind": False, "use_slots": True,
        "parameters": {
            "max_connections": 100, "max_wal_senders": 10, "shared_buffers": "16MB", "wal_keep_size": "16MB",
        },
    },
}  # fmt: skip


def why_not() -> str | None:
    """Return which programs are missing."""
    missing = [name for name in ("patroni", "etcd", "etcdctl") if shutil.which(name) is None]
    if not PROGRAMS:
        missing.append("PostgreSQL")
    return f"not installed: {', '.join(missing)}" if missing else None


REASON = why_not()


def run(*argv: str | Path, check: bool = True, **more: t.Any) -> subprocess.CompletedProcess[str]:
    words = [*AS_POSTGRES, *map(str, argv)]
    done = subprocess.run(words, check=False, capture_output=True, text=True, cwd="/", timeout=60, **more)
    assert not check or done.returncode == 0, f"{argv}: {done.stdout}{done.stderr}"
    return done


class Patroni:
    """The cluster ``orders``."""

    def __init__(self, folder: Path, ports: t.Sequence[int]) -> None:
        self.folder, self.bin, self.etcd = folder, PROGRAMS[-1].parent, ports[0]
        self.rest, self.port = ports[2:4]
        self.running: dict[str, subprocess.Popen[bytes]] = {}
        self.peer_port = ports[1]

    def begin(self) -> None:
        """Start etcd and the members."""
        folder, ports = self.folder, (self.etcd, self.peer_port)
        run(
            "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
            "-subj", "/CN=localhost", "-addext", "subjectAltName=IP:127.0.0.1,IP:127.0.0.2",
            "-keyout", folder / "host.key", "-out", folder / "host.crt",
        )  # fmt: skip
        self.start(
            "etcd", "etcd", f"--data-dir={folder}/etcd", f"--listen-client-urls=http://127.0.0.1:{ports[0]}",
            f"--advertise-client-urls=http://127.0.0.1:{ports[0]}", f"--listen-peer-urls=http://127.0.0.1:{ports[1]}",
            f"--initial-advertise-peer-urls=http://127.0.0.1:{ports[1]}", "--unsafe-no-fsync",
            f"--initial-cluster=default=http://127.0.0.1:{ports[1]}",
        )  # fmt: skip
        eventually(lambda: ask(("127.0.0.1", self.etcd), "/health", None, timeout=1)[0] == 200)
        # As role postgresql does it: the data exist before Patroni takes over.
        data = folder / NAMES[0]
        run(self.bin / "initdb", "--auth=trust", "--no-sync", "--username=postgres", f"--pgdata={data}")
        run("mkdir", data / "conf.d")
        run("tee", "-a", data / "postgresql.conf", input="include_dir = 'conf.d'\nfsync = off\n")
        for name in NAMES:
            self.patroni(name)
            # A member without data would create a cluster of its own if it found no leader.
            eventually(lambda: any(one["role"] == "leader" for one in self.ask("/cluster").get("members", [])))

    def start(self, name: str, *argv: str | Path) -> None:
        """Start a program that runs in the foreground, in its own process group."""
        with (self.folder / f"{name}.log").open("ab") as log:
            self.running[name] = subprocess.Popen(
                [*AS_POSTGRES, *map(str, argv)], stdout=log, stderr=log, cwd="/", start_new_session=True
            )

    def patroni(self, name: str) -> None:
        """Start Patroni on a member, and wait until PostgreSQL runs there."""
        login = {"username": "postgres", "password": ""}
        rest, server = f"{ADDRESSES[name]}:{self.rest}", f"{ADDRESSES[name]}:{self.port}"
        own = {
            "scope": "orders", "name": name,
            "etcd3": {"hosts": [f"127.0.0.1:{self.etcd}"]},
            "restapi": {
                "listen": rest, "connect_address": rest,
                "certfile": str(self.folder / "host.crt"), "keyfile": str(self.folder / "host.key"),
                "cafile": str(self.folder / "host.crt"), "verify_client": "optional",
            },
            "ctl": {
                "certfile": str(self.folder / "host.crt"), "keyfile": str(self.folder / "host.key"),
                "cacert": str(self.folder / "host.crt"),
            },
            "bootstrap": {"dcs": SHARED},
            "postgresql": {
                "listen": server, "connect_address": server,
                "data_dir": str(self.folder / name), "bin_dir": str(self.bin),
                "pgpass": str(self.folder / f"{name}.pass"),
                "use_unix_socket": True, "authentication": {"superuser": login, "replication": login},
                "parameters": {"unix_socket_directories": str(self.socket(name))},
            },
        }  # fmt: skip
        run("mkdir", "-p", self.socket(name))
        run("tee", self.file(name), input=yaml.safe_dump(own))
        self.start(name, "patroni", self.file(name))
        eventually(lambda: self.ask("/patroni", name).get("state") == "running")

    def socket(self, name: str) -> Path:
        """The directory of the server's socket."""
        return self.folder / f"{name}.socket"

    def file(self, name: str) -> Path:
        """Patroni's own configuration on this member."""
        return self.folder / f"{name}.yml"

    def ask(self, path: str, name: str = NAMES[0]) -> dict[str, t.Any]:
        tls = {"ca": str(self.folder / "host.crt")}
        return t.cast("dict[str, t.Any]", ask((ADDRESSES[name], self.rest), path, tls, timeout=5)[1])

    def config(self) -> dict[str, t.Any]:
        """The shared configuration in etcd. Patroni answers from a cache."""
        key = ["--endpoints", f"127.0.0.1:{self.etcd}", "get", "--print-value-only", "/service/orders/config"]
        said = run("etcdctl", *key, env={**os.environ, "ETCDCTL_API": "3"}).stdout
        return t.cast("dict[str, t.Any]", json.loads(said))

    def descriptor(self, name: str) -> dict[str, t.Any]:
        """The member's description, as role postgresql writes it."""
        certificate = str(self.folder / "host.crt")
        tls = {"port": self.rest, "ca": certificate, "cert": certificate, "key": str(self.folder / "host.key")}
        return {
            "cluster": "orders", "name": name, "address": ADDRESSES[name], "port": self.port, "patroni": tls,
            "bin_dir": str(self.bin), "data_dir": str(self.folder / name), "config_dir": str(self.folder / name),
            "socket_dir": str(self.socket(name)), "os_user": pwd.getpwuid(self.folder.stat().st_uid).pw_name,
            "unit": "patroni.service", "server_unit": "postgresql@15-main.service",
            "peers": [{"name": one, "address": ADDRESSES[one]} for one in NAMES],
        }  # fmt: skip

    def reload(self, name: str) -> None:
        """Do what ``systemctl reload patroni`` does."""
        # runuser does not pass this signal on.
        run("pkill", "--signal=HUP", "--full", f"patroni {self.file(name)}", check=False)

    def sql(self, name: str, statement: str) -> str:
        argv = [self.bin / "psql", "-XAtqw", "-h", self.socket(name), "-p", str(self.port), "-U", "postgres"]
        return run(*argv, "-d", "postgres", "-c", statement).stdout.strip()

    def stop(self) -> None:
        for name in reversed(self.running):
            with contextlib.suppress(ProcessLookupError):
                os.killpg(self.running[name].pid, signal.SIGKILL)
            self.running[name].wait()
        for name in NAMES:
            run(self.bin / "pg_ctl", "stop", "-m", "immediate", "-D", self.folder / name, check=False)


@contextlib.contextmanager
def real_patroni() -> t.Iterator[Patroni]:
    # A socket's path must be short, and the user postgres must reach it.
    with tempfile.TemporaryDirectory(prefix="patroni-") as name, contextlib.ExitStack() as stack:
        folder = Path(name)
        if AS_POSTGRES:
            shutil.chown(folder, "postgres", "postgres")
        folder.chmod(0o755)
        cluster = Patroni(folder, [stack.enter_context(local_port.reserved()) for _once in range(4)])
        try:
            cluster.begin()
            yield cluster
        except AssertionError as error:
            for log in sorted(folder.glob("*.log")):
                error.add_note(f"{log.name}: {log.read_text(errors='replace')[-1500:]}")
            raise
        finally:
            cluster.stop()

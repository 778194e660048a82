# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small site as its owner makes it: the built collection, an empty folder, and Ansible's default settings.

The lab only lends hosts and a bucket. The owner's SSH configuration knows the hosts' names, the hosts trust the store's
authority as they would a public one, and a stand-in for a mail relay keeps what it gets.
"""

from __future__ import annotations

import contextlib
import difflib
import functools
import json
import os
import shlex
import shutil
import subprocess
import typing as t
from dataclasses import dataclass, field
from pathlib import Path

import pytest
import yaml
from lab_hosts import Lab
from labs import FOLDER, PLAYBOOK, TOP, own_lab, play
from witness import Witness

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id

CLUSTER, STORE = "orders", "store-b"
HOSTS = ("pg-a1", "pg-a2", "pg-b1")
HELPERS = ("repo-a", "observer")
RELEASES = {"one": "bookworm"}
RUN_SECONDS = 3600
RESTARTS = ("-e", "postgresql_restart_allowed=true", "-e", "postgresql_restart_primary_allowed=true")
ROWS = "CREATE TABLE invoices AS SELECT generate_series(1, 1000) AS number"
COUNT = "SELECT count(*) FROM invoices"
MAIL = "/var/tmp/mail"
RELAY = f"""
import socketserver
class Relay(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 relay\\r\\n")
        for line in self.rfile:
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 go on\\r\\n")
                with open("{MAIL}", "ab") as mail:
                    mail.writelines(iter(self.rfile.readline, b".\\r\\n"))
            self.wfile.write(b"221 bye\\r\\n" if line.startswith(b"QUIT") else b"250 ok\\r\\n")
socketserver.ThreadingTCPServer.allow_reuse_address = True
socketserver.ThreadingTCPServer(("127.0.0.1", 25), Relay).serve_forever()
"""


@dataclass(frozen=True)
class SmallSite:
    """``owner`` names the site. ``name``, ``subnet``, Debian's ``release`` and ``more`` are variables of its lab."""

    owner: str
    name: str
    subnet: str
    release: str = "trixie"
    more: t.Mapping[str, t.Any] = field(default_factory=dict)

    @functools.cached_property
    def lab(self) -> Lab:
        """A new one takes seconds to read its inventory, so it is kept until :meth:`play_lab` changes that."""
        return Lab(FOLDER / self.name)

    @property
    def home(self) -> Path:
        """The owner's working directory."""
        return FOLDER / f"{self.owner}-home"

    @property
    def inventory(self) -> Path:
        return self.home / CLUSTER / "inventory.yml"

    @property
    def vault(self) -> Path:
        return self.home / CLUSTER / "group_vars" / CLUSTER / "vault.yml"

    def play_lab(self, playbook: str, **more: t.Any) -> None:
        own = {"lab_name": self.name, "lab_subnet": self.subnet, "lab_directory": str(self.lab.directory)}
        own |= {"lab_debian_release": self.release, "lab_compile_once": True, "lab_sandbox": True, **self.more}
        del vars(self)["lab"]
        play(playbook, "localhost,", {**own, **more})

    def rent(self, *hosts: str) -> None:
        """Start these hosts, or empty ones in place of destroyed ones."""
        self.play_lab("lab_up", lab_wanted_hosts=[*hosts, STORE])
        authority = (self.lab.directory / "pki/ca.crt").read_text(encoding="utf-8")
        for host in hosts:
            self.lab.said(
                host, "echo %s >/usr/local/share/ca-certificates/store.crt; update-ca-certificates", authority
            )
            self.start_relay(host)

    def start_relay(self, host: str) -> None:
        self.lab.said(host, "systemctl is-active relay || systemd-run --unit=relay python3 -c %s", RELAY)

    def unmark(self, *hosts: str) -> None:
        """Move the SSH key that marks a host of a lab to its usual place. Playbooks then take the host for real."""
        moved = "install -m 0600 /etc/lab-host/ssh_host_ed25519_key /etc/ssh; sed -i /^HostKey/d /etc/ssh/*.d/lab.conf"
        for host in hosts:
            self.lab.said(host, f"{moved}; systemctl reload ssh")
            (self.lab.directory / "hosts" / host / "ssh_host_ed25519_key").unlink()

    def destroy(self, host: str) -> None:
        subprocess.run(self.lab.podman(host, "rm", "--force", "--time=0", "--volumes"), check=True)

    def move_in(self, tarball: Path | None) -> None:
        """Install the collection into an empty folder. Without a tarball, Ansible finds this checkout."""
        shutil.rmtree(self.home, ignore_errors=True)
        self.home.mkdir(parents=True)
        entries = [
            f"Host {host}\n HostName {self.lab.variable(host, 'ansible_host')}\n User root\n"
            f" IdentityFile {self.lab.directory}/ssh/id_ed25519\n"
            f" UserKnownHostsFile {self.lab.directory}/ssh/known_hosts\n"
            for host in (*HOSTS, *HELPERS, STORE)
        ]
        (self.home / "ssh_config").write_text("".join(entries), encoding="utf-8")
        if tarball:
            self._run(
                [
                    str(PLAYBOOK.with_name("ansible-galaxy")),
                    "collection",
                    "install",
                    "--no-deps",
                    "--force",
                    str(tarball),
                ]
            )
            # Without --force, Galaxy finds this checkout, and installs nothing.
            assert (self.home / ".ansible/collections/ansible_collections/fraiseql/resilience/MANIFEST.json").is_file()

    def init(self, *hosts: str) -> None:
        self.succeed("init", "-i", ",".join(hosts) + ",")

    def fill_in(self) -> int:
        """Write the bucket and a mail address. Returns the number of lines that the owner has written or changed."""
        port, bucket = (self.lab.variable(STORE, f"lab_s3_{name}") for name in ("port", "bucket"))
        secrets = self.lab.secrets
        return self.edit(
            self.inventory,
            {
                'endpoint: ""': f"endpoint: {STORE}:{port}",
                'bucket: ""': f"bucket: {bucket}",
                'to: ""': "to: dba@example.org",
            },
        ) + self.edit(
            self.vault,
            {
                'vault_s3_key: ""': f"vault_s3_key: {secrets['lab_s3_key']}",
                'vault_s3_secret: ""': f"vault_s3_secret: {secrets['lab_s3_key_secret']}",
            },
        )

    @property
    def bucket(self) -> dict[str, t.Any]:
        """The entry of pgbackrest_repositories that :meth:`fill_in` has completed."""
        variables = yaml.safe_load(self.inventory.read_text(encoding="utf-8"))[CLUSTER]["vars"]
        return dict(*variables["pgbackrest_repositories"])

    def set(self, **variables: t.Any) -> None:
        """Add variables to the cluster. They override those of the inventory file."""
        self.vault.with_name("own.yml").write_text(yaml.safe_dump(variables), encoding="utf-8")

    def regroup(self, functions: t.Mapping[str, t.Sequence[str]], regions: t.Mapping[str, str]) -> None:
        """Give the cluster these hosts. Those without an entry in ``regions`` are in its first region."""
        cluster = yaml.safe_load(self.inventory.read_text(encoding="utf-8"))[CLUSTER]
        groups = {function: {"hosts": dict.fromkeys(hosts)} for function, hosts in functions.items()}
        cluster["hosts"] = {
            host: {"resilience_region": regions[host]} if host in regions else None
            for hosts in functions.values()
            for host in hosts
        }
        self.inventory.write_text(yaml.safe_dump({CLUSTER: cluster, **groups}, sort_keys=False), encoding="utf-8")

    @staticmethod
    def edit(path: Path, changes: t.Mapping[str, str]) -> int:
        before = after = path.read_text(encoding="utf-8")
        for old, new in changes.items():
            assert old in after, old
            after = after.replace(old, new, 1)
        path.write_text(after, encoding="utf-8")
        return sum(line.startswith("+ ") for line in difflib.ndiff(before.splitlines(), after.splitlines()))

    def run(self, playbook: str, *options: str, **variables: t.Any) -> subprocess.CompletedProcess[str]:
        return self._run(self._command(playbook, *options, **variables))

    def started(self, playbook: str, **variables: t.Any) -> subprocess.Popen[bytes]:
        """The same without waiting. The output goes to commands.log."""
        return self._start(self._command(playbook, **variables))

    def _command(self, playbook: str, *options: str, **variables: t.Any) -> list[str]:
        cluster = {} if playbook in ("site", "assess") else {"cluster": CLUSTER}
        given = {f"resilience_{name}": value for name, value in {**cluster, **variables}.items()}
        inventory = [] if "-i" in options else ["-i", f"{CLUSTER}/inventory.yml"]
        return [str(PLAYBOOK), *inventory, f"fraiseql.resilience.{playbook}", "-e", json.dumps(given), *options]

    def succeed(self, playbook: str, *options: str, **variables: t.Any) -> str:
        done = self.run(playbook, *options, **variables)
        if done.returncode != 0:
            pytest.fail(done.stdout[-5000:], pytrace=False)
        return done.stdout

    def operate(self, playbook: str, **variables: t.Any) -> str:
        return self.succeed(playbook, confirm=CLUSTER, **variables)

    def primary(self, *hosts: str) -> str:
        [primary] = [host for host in hosts if self.lab.value(host, "SELECT pg_is_in_recovery()") == "f"]
        return primary

    def writer(self, *gateways: str, patience: float = 30, port: int = 6432, origin: str = STORE) -> Witness:
        """A client that knows these gateways. It writes to a table with their names."""
        dsn = self.dsn(*gateways, port=port)
        return Witness(self.lab, dsn, interval=0.05, patience=patience, origin=origin, table=table_of(*gateways))

    def dsn(self, *gateways: str, port: int = 6432) -> str:
        password = yaml.safe_load(self.vault.read_text(encoding="utf-8"))["resilience_probe_password"]
        return f"host={','.join(gateways)} port={port} dbname=resilience user=resilience_probe password={password}"

    def lost(self, writer: Witness, primary: str) -> set[int]:
        rows = self.lab.sql(primary, f"SELECT number FROM resilience.{writer.table}", "resilience")
        return {one.number for one in writer.acked()} - {int(number) for [number] in rows}

    def _run(self, command: list[str]) -> subprocess.CompletedProcess[str]:
        log = self.home / "commands.log"
        begin = log.stat().st_size if log.exists() else 0
        with self._start(command) as process:
            try:
                process.wait(RUN_SECONDS)
            finally:
                process.kill()
        return subprocess.CompletedProcess(
            command, process.returncode, log.read_bytes()[begin:].decode().partition("\n")[2]
        )

    def _start(self, command: list[str]) -> subprocess.Popen[bytes]:
        own = {name: value for name, value in os.environ.items() if not name.startswith("ANSIBLE_")}
        own |= {"ANSIBLE_HOME": str(self.home / ".ansible"), "ANSIBLE_SSH_COMMON_ARGS": f"-F {self.home}/ssh_config"}
        # Ansible shares SSH connections by the host's name, and the hosts of all sites have the same names.
        own["ANSIBLE_SSH_CONTROL_PATH_DIR"] = f"~/.ansible/cp/{self.name}-{self.owner}"
        with (self.home / "commands.log").open("a", encoding="utf-8") as out:
            print("$", shlex.join(command), file=out, flush=True)
            return subprocess.Popen(command, cwd=self.home, env=own, stdin=subprocess.DEVNULL, stdout=out, stderr=out)


def named(owner: str) -> SmallSite:
    """The sites of one worker use the same lab, one after the other. The site one has a lab of its own."""
    lab = own_lab("small-one", 168) if owner == "one" else own_lab("small", 184)
    return SmallSite(owner, lab["lab_name"], lab["lab_subnet"], RELEASES.get(owner, "trixie"))


def table_of(*gateways: str) -> str:
    return "_".join(["drill", *gateways]).replace("-", "").replace(".", "")


def build(folder: Path) -> Path:
    command = [PLAYBOOK.with_name("ansible-galaxy"), "collection", "build", "--output-path", folder]
    subprocess.run(command, cwd=TOP, stdin=subprocess.DEVNULL, check=True)
    [tarball] = folder.glob("*.tar.gz")
    return tarball


@contextlib.contextmanager
def rented(site: SmallSite, tarball: Path | None, *hosts: str) -> t.Iterator[SmallSite]:
    site.play_lab("lab_down")
    try:
        site.rent(*hosts)
        site.move_in(tarball)
        yield site
    finally:
        site.play_lab("lab_down")


def begin(site: SmallSite, *hosts: str) -> int:
    """Follow the quick start, which must end green at the first try. Returns the lines that the owner has written."""
    site.init(*hosts)
    page = (TOP / "docs/quick-start.md").read_text(encoding="utf-8")
    for number, host in enumerate(hosts, 1):
        page = page.replace(f"    db{number}:", f"    {host}:")
    proposed = site.inventory.read_text(encoding="utf-8")
    adopts = "resilience_adopt" in proposed
    assert adopts or proposed in page
    lines = site.fill_in()
    site.succeed("site", *(RESTARTS if adopts else []))
    for playbook in ["backup"] * adopts + ["verify", "status"]:
        site.succeed(playbook)
    assert any("TEST" in site.lab.said(host, "cat %s || true", MAIL) for host in hosts)
    return lines


def rotate_key(site: SmallSite) -> None:
    """Change to the second generation of the repositories' key, as docs/how-to/rotation.md describes."""
    secrets = yaml.safe_load(site.vault.read_text(encoding="utf-8"))
    old, new = secrets["resilience_cipher_passphrase"], os.urandom(24).hex()
    escrow = site.home / "escrow.yml"
    escrow.write_text(yaml.safe_dump({key_id(one): one for one in (old, new)}), encoding="utf-8")
    secrets |= {"resilience_cipher_passphrase": new, "resilience_cipher_passphrases_old": {1: old}}
    secrets |= {"resilience_cipher_generation": 2, "resilience_key_escrow": str(escrow)}
    site.vault.write_text(yaml.safe_dump(secrets), encoding="utf-8")
    site.operate("rotate_repository_key")


def come_back(site: SmallSite, *members: str, helpers: t.Sequence[str] = (), **variables: t.Any) -> None:
    """Destroy all hosts, and restore the cluster onto empty ones."""
    primary, hosts = site.primary(*members), [*members, *helpers]
    site.lab.sql(primary, ROWS)
    site.lab.said(primary, "runuser -u postgres -- pgbackrest --stanza=orders check")
    for host in hosts:
        site.destroy(host)
    site.rent(*hosts)
    site.operate("restore", accept_loss="all hosts are lost", **variables)
    assert [site.lab.value(host, COUNT) for host in members] == ["1000"] * len(members)

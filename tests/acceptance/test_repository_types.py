# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each type of repository that can run here: backup, verification, and a restore to a point in time."""

from __future__ import annotations

import base64
import contextlib
import email.utils
import hmac
import os
import subprocess
import typing as t
from pathlib import Path

import yaml
from lab_hosts import eventually
from labs import TOP
from small_site import COUNT, HOSTS, ROWS, STORE, SmallSite, named, rented, rotate_key

Record = t.Callable[[str, object], None]

MEMBER, KEEPER = HOSTS[:2]
TLS = "/etc/fraiseql-resilience/tls"
AZURITE, AZURE_PORT = "azurite@3.38.0", 10000


def prove(site: SmallSite, record: Record, *types: str) -> None:
    site.succeed("site")
    site.lab.sql(MEMBER, ROWS)
    for repo, kind in enumerate(types, 1):
        site.succeed("verify", verify_repo=repo)
        before = site.lab.value(MEMBER, "SELECT now()")
        site.lab.sql(MEMBER, "DELETE FROM invoices")
        site.operate("restore", restore_type="time", restore_target=before, restore_repo=repo)
        assert site.lab.value(MEMBER, COUNT) == "1000"
        record(f"type {kind}", "restored")


def test_a_repository_host_and_s3_whose_backups_monitoring_cannot_read(built: Path, record_property: Record) -> None:
    with rented(named("host"), built, MEMBER, KEEPER) as site:
        site.init(MEMBER)
        site.fill_in()
        roles = f"members:\n  hosts:\n    {MEMBER}:\nrepositories:\n  hosts:\n    {KEEPER}:\n"
        site.edit(site.inventory, {"  vars:": f"    {KEEPER}:\n  vars:", "members:\n  children:\n    orders:\n": roles})
        prove(site, record_property, "host", "s3")
        peer = f"--repo1-host={KEEPER} --repo1-host-type=tls --repo1-host-ca-file={TLS}/ca.crt"
        for key, listed in (("host", True), ("monitoring", False)):
            # Run by root, pgBackRest refuses a key that a group may read.
            site.lab.said(MEMBER, f"install --mode=600 {TLS}/{key}.key /root/key")
            login = f"--repo1-host-cert-file={TLS}/{key}.crt --repo1-host-key-file=/root/key"
            said = site.lab.on(MEMBER).run(f"pgbackrest --no-config --stanza=orders {peer} {login} info").stdout
            assert ("full backup" in said) == listed


def test_sftp_a_directory_and_s3_with_a_new_key_and_new_certificates(built: Path, record_property: Record) -> None:
    with rented(named("files"), built, MEMBER) as site:
        site.init(MEMBER)
        site.fill_in()
        site.set(pgbackrest_repositories=[sftp(site, MEMBER), {"type": "posix", "path": "/srv/b"}, site.bucket])
        site.lab.said(MEMBER, "install -d -o postgres /srv/b")
        prove(site, record_property, "sftp", "posix", "s3")
        before = site.lab.value(MEMBER, "SELECT now()")
        site.lab.sql(MEMBER, "DELETE FROM invoices")
        rotate_key(site)
        assert "is still needed" in site.run("retire_repository_key", confirm="orders", retire_generation=1).stdout
        site.lab.said(MEMBER, "systemctl start resilience-expire-earlier")
        site.operate("restore", restore_type="time", restore_target=before, restore_repo=13)
        assert site.lab.value(MEMBER, COUNT) == "1000"
        for name in ("host", "monitoring"):
            shorten_certificate(site, f"{TLS}/{name}")
        site.succeed("site")
        for server in (f"-starttls postgres {MEMBER}:5432", f"{MEMBER}:9100"):
            site.lab.said(MEMBER, f"openssl s_client {server} </dev/null | openssl x509 -checkend 40000000")
        site.succeed("status")


def test_azure(built: Path, record_property: Record) -> None:
    with rented(named("azure"), built, MEMBER) as site, azurite(site) as store:
        site.init(MEMBER)
        site.fill_in()
        site.set(pgbackrest_repositories=[store | {"container": "misspelt"}, store | {"secret": "d3Jvbmc="}])
        refusal = site.run("site").stdout
        assert "Create the container" in refusal and "Correct account and secret" in refusal
        site.set(pgbackrest_repositories=[store])
        prove(site, record_property, "azure")


@contextlib.contextmanager
def azurite(site: SmallSite) -> t.Iterator[dict[str, t.Any]]:
    """Run Microsoft's emulator in the network of the store's host, with an empty container."""
    folder, pki, key = TOP / "build/azurite", site.lab.directory / "pki", base64.b64encode(os.urandom(32)).decode()
    subprocess.run(["npm", "install", "--prefix", folder, "--ignore-scripts", "--no-audit", AZURITE], check=True)
    pid = subprocess.check_output(site.lab.podman(STORE, "inspect", "--format={{.State.Pid}}"), text=True).strip()
    command = [
        "nsenter", f"--target={pid}", "--net", folder / "node_modules/.bin/azurite-blob", "--blobHost=0.0.0.0",
        f"--cert={pki}/{STORE}.crt", f"--key={pki}/{STORE}.key", "--inMemoryPersistence", "--disableProductStyleUrl",
        "--disableTelemetry", "--silent",
    ]  # fmt: skip
    with subprocess.Popen(command, env=os.environ | {"AZURITE_ACCOUNTS": f"orders:{key}"}) as server:
        try:
            assert eventually(lambda: create_container(site, key), seconds=300)
            login = {"account": "orders", "container": "backups", "secret": key}
            yield {"type": "azure", "endpoint": STORE, "port": AZURE_PORT, "uri_style": "path", **login}
        finally:
            server.terminate()


def create_container(site: SmallSite, key: str) -> bool:
    headers = [f"x-ms-date:{email.utils.formatdate(usegmt=True)}", "x-ms-version:2019-12-12"]
    signed = "\n".join(["PUT", *[""] * 11, *headers, "/orders/orders/backups", "restype:container"])
    signature = base64.b64encode(hmac.digest(base64.b64decode(key), signed.encode(), "sha256")).decode()
    url = f"https://{STORE}:{AZURE_PORT}/orders/backups?restype=container"
    login = f"Authorization: SharedKey orders:{signature}"
    return bool(site.lab.on(MEMBER).run("curl -f -X PUT -H %s -H %s -H %s %s", *headers, login, url).rc == 0)


def sftp(site: SmallSite, host: str) -> dict[str, str]:
    """Let postgres log in to OpenSSH on the store's host."""
    made = f"ssh-keygen -q -t ed25519 -N '' -f .ssh/id; ssh-keyscan {STORE} >.ssh/known_hosts; cat .ssh/id.pub"
    key = site.lab.said(host, "runuser --login postgres -c %s", f"mkdir -p .ssh; {made}").splitlines()[-1]
    site.lab.said(STORE, "useradd -m -p '*' keeper; mkdir ~keeper/.ssh; echo %s >~keeper/.ssh/authorized_keys", key)
    own_keys = "Match User keeper\nAuthorizedKeysFile .ssh/authorized_keys"
    site.lab.said(STORE, "echo %s >>/etc/ssh/sshd_config; systemctl reload ssh", own_keys)
    home = site.lab.said(STORE, "echo ~keeper")
    return {
        "type": "sftp",
        "endpoint": STORE,
        "user": "keeper",
        "key_file": "/var/lib/postgresql/.ssh/id",
        "path": f"{home}/b",
    }


def shorten_certificate(site: SmallSite, path: str) -> None:
    """Let the member use a certificate of the same authority that ends in ten days."""
    (site.home / "ca.key").write_text(yaml.safe_load(site.vault.read_text(encoding="utf-8"))["resilience_tls_ca_key"])
    request = site.lab.said(MEMBER, f"openssl x509 -x509toreq -copy_extensions copy -in {path}.crt -key {path}.key")
    short = subprocess.run(
        ["openssl", "x509", "-req", "-copy_extensions=copy", "-CA", "orders/ca.crt", "-CAkey", "ca.key", "-days", "10"],
        input=request, cwd=site.home, capture_output=True, text=True, check=True,
    )  # fmt: skip
    site.lab.said(MEMBER, "echo %s >%s.crt", short.stdout, path)
    site.lab.sql(MEMBER, "SELECT pg_reload_conf()")

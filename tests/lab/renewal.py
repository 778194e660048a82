# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prepare a rotation as an operator does: a new passphrase in the inventory and in escrow, new certificate files."""

from __future__ import annotations

import contextlib
import secrets
import subprocess
import typing as t
from dataclasses import dataclass
from pathlib import Path

import yaml
from lab_hosts import Lab

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.key_id import key_id

DAYS = 900


@dataclass(frozen=True)
class NextKey:
    """Two generations of the repositories' key, with the ids of their keys."""

    earlier: int
    generation: int
    earlier_id: str
    key_id: str


def next_key(lab: Lab, *, in_escrow: bool = True) -> NextKey:
    """Add a generation of the repositories' key to the inventory, as docs/how-to/rotation.md describes."""
    path, escrow = lab.directory / "secrets.yml", lab.directory / "escrow.yml"
    known = yaml.safe_load(path.read_text(encoding="utf-8"))
    earlier, passphrase = int(known.get("resilience_cipher_generation", 1)), secrets.token_hex(24)
    before = known["resilience_cipher_passphrase"]
    known["resilience_cipher_passphrases_old"] = {
        **known.get("resilience_cipher_passphrases_old", {}),
        earlier: before,
    }
    known |= {"resilience_cipher_generation": earlier + 1, "resilience_cipher_passphrase": passphrase}
    path.write_text(yaml.safe_dump(known), encoding="utf-8")
    if in_escrow:
        into_escrow(escrow, passphrase)
    vars(lab).pop("secrets", None)
    return NextKey(earlier, earlier + 1, key_id(before), key_id(passphrase))


def next_passwords(lab: Lab) -> None:
    """Add a generation of passwords to the inventory, as docs/how-to/rotation.md describes."""
    path = lab.directory / "secrets.yml"
    known = yaml.safe_load(path.read_text(encoding="utf-8"))
    known["resilience_password_generation"] = int(known.get("resilience_password_generation", 1)) + 1
    for kind in ("replication", "monitor", "probe"):
        known[f"resilience_{kind}_password"] = secrets.token_hex(16)
    path.write_text(yaml.safe_dump(known), encoding="utf-8")
    vars(lab).pop("secrets", None)


@contextlib.contextmanager
def planned(lab: Lab, *, in_escrow: bool = True) -> t.Iterator[NextKey]:
    """Like :func:`next_key`. At the end, the inventory has the key that the repositories use."""
    path = lab.directory / "secrets.yml"
    before = path.read_text(encoding="utf-8")
    key = next_key(lab, in_escrow=in_escrow)
    try:
        yield key
    finally:
        if serving(lab) != key.generation:
            path.write_text(before, encoding="utf-8")


def serving(lab: Lab) -> int:
    """Return the generation of the key that the repositories use."""
    [repository] = lab.group("repositories")
    words = lab.said(repository, "sed -n 's/^# Serves generation //p' /etc/pgbackrest.conf").split()
    return int(words[0])


def forget_earlier(lab: Lab) -> None:
    """Remove earlier generations from the inventory. Files that they encrypted stay where they are."""
    path = lab.directory / "secrets.yml"
    known = yaml.safe_load(path.read_text(encoding="utf-8"))
    known.pop("resilience_cipher_passphrases_old", None)
    path.write_text(yaml.safe_dump(known), encoding="utf-8")


def into_escrow(escrow: Path, passphrase: str) -> None:
    held = yaml.safe_load(escrow.read_text(encoding="utf-8")) or {}
    escrow.write_text(yaml.safe_dump({**held, key_id(passphrase): passphrase}), encoding="utf-8")


def new_certificates(lab: Lab, folder: Path, *, authority: bool = False, days: int = DAYS) -> dict[str, str]:
    """Create a certificate for each host in ``folder``. Returns the variables for these files.

    The object store keeps its certificate. So after a change of the authority, the old authority stays trusted, too.
    """
    pki = (lab.directory / "pki").resolve()
    ca, ca_key = pki / "ca.crt", pki / "ca.key"
    if authority:
        ca, ca_key = folder / "ca.crt", folder / "ca.key"
        openssl("req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-days",
                str(DAYS), "-subj", "/CN=the next authority", "-keyout", ca_key, "-out", ca)  # fmt: skip
    for host in lab.group("lab"):
        request, key, cert = (folder / f"{host}.{kind}" for kind in ("csr", "key", "crt"))
        names = f"subjectAltName=DNS:{host},IP:{lab.variable(host, 'ansible_host')}"
        openssl("req", "-new", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes", "-subj",
                f"/CN={host}", "-addext", names, "-addext", "extendedKeyUsage=serverAuth,clientAuth", "-keyout", key,
                "-out", request)  # fmt: skip
        openssl("x509", "-req", "-in", request, "-CA", ca, "-CAkey", ca_key, "-CAcreateserial", "-CAserial",
                folder / "serial", "-days", str(days), "-copy_extensions", "copy", "-out", cert)  # fmt: skip
    of_host = f"{folder}/{{{{ inventory_hostname }}}}"
    return {"tls_ca": str(ca), "tls_cert": f"{of_host}.crt", "tls_key": f"{of_host}.key"}


def keep(lab: Lab, folder: Path) -> None:
    """Copy the new certificates to the lab's own files. The object store has kept its certificate."""
    for host in set(lab.group("lab")) - set(lab.group("stores")):
        for kind in ("crt", "key"):
            (lab.directory / "pki" / f"{host}.{kind}").write_bytes((folder / f"{host}.{kind}").read_bytes())


def openssl(*arguments: t.Any) -> None:
    subprocess.run(["openssl", *map(str, arguments)], check=True, capture_output=True)

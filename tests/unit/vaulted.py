# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Secrets in an inventory, as ``ansible-vault encrypt_string`` writes them."""

from __future__ import annotations

from pathlib import Path

import yaml
from ansible.parsing.vault import VaultLib, VaultSecret

PASSWORD = b"of the vault"


class Vaulted(str):
    """``yaml.safe_dump`` encrypts this text."""

    __slots__ = ()


def option(folder: Path) -> str:
    """The option with which ansible-playbook decrypts such texts."""
    (folder / "vault-password").write_bytes(PASSWORD)
    return f"--vault-password-file={folder}/vault-password"


def _encrypted(dumper: yaml.SafeDumper, text: Vaulted) -> yaml.Node:
    return dumper.represent_scalar("!vault", VaultLib().encrypt(text, VaultSecret(PASSWORD)).decode(), style="|")


yaml.SafeDumper.add_representer(Vaulted, _encrypted)

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The ID of a repository's passphrase. A backup names its key by this ID, which does not reveal the passphrase."""

from __future__ import annotations

import hashlib
import re

#: Slow on purpose: an attacker must not be able to guess a weak passphrase from its ID.
ROUNDS = 300_000
SALT = b"fraiseql.resilience/key-id/1"
LENGTH = 8
FORM = re.compile(f"[0-9a-f]{{{2 * LENGTH}}}")


def key_id(passphrase: str) -> str:
    """Return 16 hexadecimal digits, the same on every host for the same passphrase."""
    return hashlib.pbkdf2_hmac("sha256", passphrase.encode("utf-8"), SALT, ROUNDS, LENGTH).hex()

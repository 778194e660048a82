# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Key IDs on a repository host: the configured keys, and the keys that its backups need."""

from __future__ import annotations

import json
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import keys_rules

DESCRIPTOR = Path("/etc/fraiseql-resilience/repository.json")
CATALOGUES = Path("/var/lib/fraiseql-resilience/backups")


def given() -> list[str]:
    """Return the key IDs of all configured generations; empty if the descriptor cannot be read."""
    try:
        described = json.loads(DESCRIPTOR.read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return []
    return [str(one["key_id"]) for one in described.get("generations", [])]


def wrong(stanza: str) -> str:
    """Describe which backups need a key that is not configured; empty if there are none, or no catalogue."""
    try:
        catalogue = owned_files.read_bytes(CATALOGUES / stanza / "catalogue.jsonl").decode()
    except OSError:
        return ""
    return keys_rules.missing(keys_rules.wanted(keys_rules.catalogue(catalogue)), given())

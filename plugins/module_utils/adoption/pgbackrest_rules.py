# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether the collection can continue with the operator's pgBackRest stanza and its backups. No I/O."""

from __future__ import annotations

import math
import re
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.configuration_rules import (
    Configuration,
    stanzas,
)

DAY = 86400
#: The role pgbackrest refuses shorter passphrases.
SHORTEST_PASSPHRASE = 16
BESIDE = "docs/how-to/adoption.md shows how to keep such a repository beside a new one"


@dataclass(frozen=True)
class Repository:
    """Repository 1 as the inventory describes it."""

    path: str
    user: str
    passphrase: str
    encrypted: bool
    retention_days: int


def obstacles(configuration: Configuration, stanza: str, repository: Repository | None) -> list[str]:
    """Why the collection's pgbackrest.conf cannot replace this configuration.

    :param repository: None on a member.
    """
    found = stanzas(configuration)
    if not found:
        return []
    if len(found) > 1:
        return [f"pgBackRest has the stanzas {', '.join(found)}, but the collection writes only one. {BESIDE}"]
    if found != [stanza]:
        return [f"pgBackRest has the stanza {found[0]}. Set resilience_stanza to this name in the inventory"]
    options = {**configuration.get("global", {}), **configuration[stanza]}
    if any(re.match(r"repo(?!1-)\d+-", name) for name in options):
        return [f"pgBackRest has more than one repository. {BESIDE}"]
    if repository is None:
        return [] if "repo1-host" in options else [f"pgBackRest's repository is not on the repository host. {BESIDE}"]
    if "repo1-host" in options or options.get("repo1-type", "posix") != "posix":
        return [f"pgBackRest's repository is not a directory of this host. {BESIDE}"]
    return list(_differences(options, repository))


def _differences(options: t.Mapping[str, str], wanted: Repository) -> t.Iterator[str]:
    path = options.get("repo1-path", "/var/lib/pgbackrest").rstrip("/")
    if path != wanted.path.rstrip("/"):
        yield f"the repository is in {path}. Set pgbackrest_repo1_path to this directory in the inventory"
    encrypted = options.get("repo1-cipher-type", "none") != "none"
    if encrypted != wanted.encrypted:
        yield (
            f"the repository is {'' if encrypted else 'not '}encrypted. Set pgbackrest_repo1_encrypted to"
            f" {str(encrypted).lower()} in the inventory"
        )
    elif encrypted and len(options.get("repo1-cipher-pass", "")) < SHORTEST_PASSPHRASE:
        yield f"the repository's passphrase has fewer than {SHORTEST_PASSPHRASE} characters. {BESIDE}"
    elif encrypted and options.get("repo1-cipher-pass") != wanted.passphrase:
        yield "the repository has another passphrase. Set resilience_cipher_passphrase to its repo1-cipher-pass"


def expiring(full_backups: t.Sequence[int], retention_days: int, now: float) -> list[str]:
    """An obstacle if the inventory's retention would delete backups.

    pgBackRest keeps the newest full backup that is older than the retention, and all later ones.

    :param full_backups: when each full backup ended, in seconds since 1970.
    """
    ages = sorted(((now - ended) / DAY for ended in full_backups), reverse=True)
    old = [age for age in ages if age > retention_days]
    if len(old) < 2:
        return []
    told = (
        f"a retention of {retention_days} days would delete {len(old) - 1} of the full backups. Set retention_days in"
        f" resilience_objectives to {math.ceil(old[1])} or more, or expire these backups first"
    )
    return [told]

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Find valid settings of PostgreSQL that harm the cluster. A trial cannot: clients still work with them. Pure."""

from __future__ import annotations

import re
import typing as t

#: Why these settings must stay off.
NEVER_ON = {
    "default_transaction_read_only": "no client could write; set it for a role or a database instead",
    "zero_damaged_pages": "it destroys the rows of damaged pages; set it in one session for a repair",
    "ignore_checksum_failure": "it hides damaged pages; set it in one session for a repair",
    "ignore_invalid_pages": "replay would go on with damaged data",
    "ignore_system_indexes": "it hides damaged system indexes, and slows down every query",
    "data_sync_retry": "PostgreSQL would go on after its storage has lost writes",
}
#: Without these settings, no table is vacuumed in time.
NEEDED_FOR_VACUUM = ("autovacuum", "track_counts")
#: PostgreSQL takes every unique prefix of off, false and no.
OFF = re.compile(r"off?|f(a(l(se?)?)?)?|no?|0", re.IGNORECASE)
SIZE = re.compile(r"([0-9]+(?:[.][0-9]*)?) *(B|kB|MB|GB|TB)?")
MEGABYTES = {"B": 2**-20, "kB": 2**-10, "MB": 1, "GB": 2**10, "TB": 2**20}


def refused(settings: t.Mapping[str, t.Any], owned: t.Mapping[str, str]) -> list[str]:
    """The settings that postgresql_settings must not have, each with the reason.

    :param owned: the settings that the collection makes itself, each with the reason.
    """
    found = []
    for name, value in settings.items():
        known = name.lower()
        if known in owned:
            found.append(f"{name} ({owned[known]})")
        elif known in NEVER_ON and not _is_off(value):
            found.append(f"{name} = on ({NEVER_ON[known]})")
        elif known == "default_transaction_isolation" and str(value).lower() == "serializable":
            found.append(
                f"{name} = serializable (standbys would refuse all queries; set it for a role or a database instead)"
            )
    return found


def warnings(settings: t.Mapping[str, t.Any], sessions: int, memory_mb: int) -> list[str]:
    """The settings that are right only in rare cases, each with its risk.

    :param sessions: how many sessions may run a query at the same time.
    :param memory_mb: the host's memory; 0 if it is unknown.
    """
    known = {name.lower(): value for name, value in settings.items()}
    found = [
        f"{name} is off: tables grow until their disk is full, unless a job of your own runs VACUUM"
        for name in NEEDED_FOR_VACUUM
        if name in known and _is_off(known[name])
    ]
    size = SIZE.fullmatch(str(known.get("work_mem", "")).strip())
    needed = sessions * float(size[1]) * MEGABYTES[size[2] or "kB"] if size else 0
    if 0 < memory_mb < needed:
        found.append(
            f"work_mem is {known['work_mem']}: a full pool of {sessions} sessions may need {needed:.0f} MB, but this"
            f" host has {memory_mb} MB. The kernel would then kill PostgreSQL"
        )
    return found


def _is_off(value: t.Any) -> bool:
    return OFF.fullmatch(str(value).strip()) is not None

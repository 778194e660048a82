# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Positions in the write-ahead log (LSN) and times, as numbers and as text. Pure."""

from __future__ import annotations

import re
from datetime import datetime, timezone

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError

LSN = re.compile(r"([0-9A-Fa-f]{1,8})/([0-9A-Fa-f]{1,8})")


def lsn_number(text: str) -> int:
    """An LSN such as ``16/B374D848`` as the number of bytes since the beginning of WAL.

    :raises ValueError: the text is not an LSN.
    """
    found = LSN.fullmatch(text)
    if found is None:
        raise ValueError(f"not an LSN: {text!r}")
    return (int(found[1], 16) << 32) + int(found[2], 16)


def lsn_text(number: int) -> str:
    return f"{number >> 32:X}/{number & 0xFFFFFFFF:X}"


def checked_lsn(text: str) -> str:
    """Check an LSN that the user gave. Returns the text unchanged.

    :raises InputError: the text is not an LSN.
    """
    if LSN.fullmatch(text) is None:
        raise InputError("the value is not an LSN", given=text, possible="a WAL position such as 16/B374D848")
    return text


def utc(seconds: float) -> str:
    """Seconds since 1970 as ISO 8601: ``2026-11-26T02:15:00Z``."""
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec="seconds").replace("+00:00", "Z")


def instant(seconds: float) -> str:
    """Seconds since 1970 as ISO 8601 with milliseconds."""
    return datetime.fromtimestamp(seconds, timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def duration(value: float) -> str:
    """An objective with a readable unit: 300 s is 5 min."""
    for unit, length in (("d", 86400), ("h", 3600), ("min", 60)):
        if value >= length and value % length == 0:
            return f"{value / length:.0f} {unit}"
    return f"{value:g} s"

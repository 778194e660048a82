# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Recognise errors of PostgreSQL that mean: the host lacks a locale or a library, and no data are damaged. Pure."""

from __future__ import annotations

import re
import typing as t

#: The locale of a database, of a collation, or of a setting.
LOCALE = re.compile(r'(?:initialized with LC_\w+|could not create locale|value for parameter "lc_\w+":) "([^"]+)"')
LIBRARY = re.compile(r".*(?:could not access file|must be loaded via|could not load library).*")


def of(complaint: str) -> str:
    """Return what the host lacks; empty for any other error."""
    if locale := LOCALE.search(complaint):
        return f"the host lacks the locale {locale[1]} (add it to /etc/locale.gen, then run locale-gen)"
    library = LIBRARY.search(complaint)
    return library[0].strip() if library else ""


def of_all(complaints: t.Iterable[str]) -> str:
    """Return what the host lacks; empty if one of the errors has another cause."""
    found = dict.fromkeys(map(of, complaints))
    return "; ".join(found) if all(found) else ""

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide whether the services of a host use the settings in their files. No I/O."""

from __future__ import annotations

import typing as t
from dataclasses import dataclass, field

#: Values of these settings may contain passwords, and problems get into logs and evidence. Applications define settings
#: with a dot, so these may contain passwords, too.
SECRET = ("_conninfo", "_command")


class Setting(t.NamedTuple):
    """A setting of the collection's files whose value another file replaces."""

    name: str
    wanted: str
    used: str
    file: str


@dataclass(frozen=True)
class Server:
    """The configuration of a PostgreSQL server.

    ``wrong``: errors in its files. ``waiting``: settings that need a restart. ``configured``: the values in the files
    of the settings that a standby needs, and ``needed``: the primary's values of them, empty on a primary. ``unread``:
    files that the server has not read since they were written.
    """

    wrong: tuple[str, ...] = ()
    waiting: tuple[str, ...] = ()
    overridden: tuple[Setting, ...] = ()
    configured: t.Mapping[str, int] = field(default_factory=dict)
    needed: t.Mapping[str, int] = field(default_factory=dict)
    unread: tuple[str, ...] = ()


def too_low(server: Server) -> list[str]:
    """Settings with which this standby would not start, because its primary runs with more."""
    return [name for name, value in server.needed.items() if server.configured[name] < value]


def problems(server: Server) -> list[str]:
    """Why the server does not use the settings in its files. Settings that wait for a restart are no problem."""
    return [
        *server.wrong,
        *unused_by_postgresql(server).values(),
        *(
            f"this standby could not start again: {name} would be {server.configured[name]}, but its primary uses "
            f"{server.needed[name]}"
            for name in too_low(server)
        ),
    ]


def unused_by_postgresql(server: Server) -> dict[str, str]:
    """Settings and files that PostgreSQL does not use, each with the reason."""
    found = {one.name: _overridden(one) for one in server.overridden}
    if not server.wrong:  # Because of a wrong line, PostgreSQL may have read none of its files.
        found |= {path: f"PostgreSQL has not read {path} since it was written" for path in server.unread}
    return found


def _overridden(one: Setting) -> str:
    if one.name.endswith(SECRET) or "." in one.name:
        return f"{one.name} has another value, from {one.file}"
    return f"{one.name} is {one.used!r} from {one.file}, not {one.wanted!r}"


def unused_by_pgbouncer(text: str, used: t.Mapping[str, str]) -> dict[str, str]:
    """Settings of pgbouncer.ini that PgBouncer does not use, each with the reason.

    After a wrong value, a reload answers "RELOAD", but PgBouncer uses the defaults of all later settings.

    :param text: the content of pgbouncer.ini.
    :param used: the settings that PgBouncer uses.
    """
    return {
        name: f"PgBouncer uses {name} = {used[name]!r}, not {wanted!r}"
        for name, wanted in _section(text, "pgbouncer").items()
        if name in used and not _same(wanted, used[name])
    }


def _section(text: str, wanted: str) -> dict[str, str]:
    section, found = "", {}
    for line in map(str.strip, text.splitlines()):
        if line.startswith("["):
            section = line.strip("[]")
        elif section == wanted and "=" in line and line[0] not in ";#%":
            name, _sign, value = line.partition("=")
            found[name.strip()] = value.strip()
    return found


def _same(wanted: str, used: str) -> bool:
    try:
        return float(wanted) == float(used)
    except ValueError:
        return wanted == used

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the state of everything that the roles have set up on this host."""

from __future__ import annotations

import contextlib
import functools
import glob
import hashlib
import json
import os
import socket
import stat
import typing as t
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from pathlib import Path

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import members_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.local_sql import LocalServer
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import units_rules, written_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.places_rules import (
    OWN,
    PROGRAMS,
    RETURNS,
    UNITS,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.setup_rules import State
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError

#: Only root can read it, because it has hashes of files with passwords.
RECORD: t.Final = Path(OWN, "setup.record")
#: A file here that no role claims counts for all roles. So a role's new file is watched before it is listed.
SHARED: t.Final = (
    f"{OWN}/*", f"{PROGRAMS}/*", f"{UNITS}/resilience-*", "/etc/passwd", "/etc/group",
    "/var/lib/fraiseql-resilience/incomplete",
)  # fmt: skip
#: Each run of site writes the first ones anyway, and each configuration change the last two.
UNWATCHED: t.Final = (
    str(RECORD), str(written_files.RECORD), f"{OWN}/layout.json", f"{OWN}/created.json", RETURNS,
    f"{UNITS}/resilience-configuration.service",
)  # fmt: skip
SECONDS: t.Final = 20
#: Rights that the roles have given in one database.
GRANTS: t.Final = """
    (SELECT json_agg((oid::regprocedure::text, proowner, proacl, prosecdef, proconfig, md5(prosrc)) ORDER BY oid)
     FROM pg_proc WHERE proacl IS NOT NULL),
    (SELECT json_agg((nspname, nspowner, nspacl) ORDER BY oid) FROM pg_namespace WHERE nspname LIKE 'resilience%')"""
ACCOUNTS: t.Final = f"""SELECT md5(json_build_array({GRANTS},
    (SELECT json_agg(role ORDER BY oid) FROM pg_authid AS role),
    (SELECT json_agg(member ORDER BY member::text) FROM pg_auth_members AS member),
    (SELECT json_agg(setting ORDER BY setting::text) FROM pg_db_role_setting AS setting),
    (SELECT json_agg((datname, datdba, datacl) ORDER BY oid) FROM pg_database))::text)"""
PROBE: t.Final = f"""SELECT md5(json_build_array({GRANTS},
    (SELECT json_agg(relname ORDER BY relname) FROM pg_class JOIN pg_namespace ON relnamespace = pg_namespace.oid
     WHERE nspname = 'resilience' AND relname NOT LIKE 'drill%'))::text)"""
#: No row on a standby that does not stream.
REPLICATION: t.Final = """SELECT json_build_array(pg_is_in_recovery(),
    (SELECT json_agg(slot_name ORDER BY slot_name) FROM pg_replication_slots
     WHERE slot_type = 'physical' AND NOT temporary AND wal_status IS DISTINCT FROM 'lost'))
    WHERE NOT pg_is_in_recovery() OR EXISTS (SELECT FROM pg_stat_wal_receiver WHERE status = 'streaming')"""


class Footprint(t.TypedDict):
    """What one role sets up on a host."""

    #: A hash of all that the role reads on the control node. Empty if a part of it cannot be read.
    inputs: str
    #: Patterns.
    paths: list[str]
    packages: list[str]
    #: Units that must run. So must each timer among the paths.
    units: list[str]


def read(roles: Mapping[str, Footprint], cluster: Mapping[str, t.Any], run: Runner) -> dict[str, State]:
    """The state of each role.

    :param cluster: ``addresses`` of all hosts, ``probe_database``, and where backups are taken ``stanza`` and
        ``repos``. ``renewal`` has ``certificates`` that are due if they end within ``seconds``.
    """
    paths = {role: _matching(one["paths"]) for role, one in roles.items()}
    units = {
        role: [*one["units"], *(Path(path).name for path in paths[role] if path.endswith(".timer"))]
        for role, one in roles.items()
    }
    unclaimed = sorted({*_matching(SHARED), *written_files.read()}.difference(UNWATCHED, *paths.values()))
    shared = {**_files(unclaimed), "addresses": _resolved(cluster["addresses"])}
    if renewal := cluster.get("renewal"):
        lasts = ["openssl", "x509", "-noout", "-checkend", str(renewal["seconds"]), "-in"]
        there = _matching(renewal["certificates"])
        shared["certificates"] = _answer(lambda: "".join(run([*lasts, one], timeout=SECONDS).stdout for one in there))
    installed, shown = _packages(run), _units({unit for those in units.values() for unit in those}, run)
    return {
        role: {
            "inputs": one["inputs"] or None,
            **shared,
            **_files(paths[role]),
            **{f"package {name}": installed.get(name) for name in one["packages"]},
            **{name: shown.get(name) for name in units[role]},
            **{thing: _answer(ask) for thing, ask in _questions(role, cluster, run)},
        }
        for role, one in roles.items()
    }


def recorded() -> dict[str, State]:
    """A damaged record counts as none."""
    try:
        return dict(json.loads(RECORD.read_text(encoding="utf-8")))
    except (OSError, ValueError, TypeError):
        return {}


def _matching(patterns: Iterable[str]) -> list[str]:
    found = []
    for pattern in patterns:
        with contextlib.suppress(ResilienceError), owned_files.as_owner(Path(pattern), reading=True):
            found += glob.glob(pattern)
    return found


def _files(paths: Iterable[str]) -> dict[str, str | None]:
    """The files, and the directories that they are in."""
    return {path: _file(path) for file in paths for path in (os.path.dirname(file), file)}


def _file(path: str) -> str | None:
    try:
        with owned_files.as_owner(Path(path), reading=True):
            found = os.lstat(path)
            content = os.readlink(path) if stat.S_ISLNK(found.st_mode) else ""
            if stat.S_ISREG(found.st_mode):
                with owned_files.opened(Path(path)) as file:
                    content = hashlib.sha256(file.read()).hexdigest()
    except FileNotFoundError:
        return "absent"
    except (OSError, ResilienceError):
        return None
    return f"{found.st_mode:o} {found.st_uid} {found.st_gid} {content}"


def _resolved(names: Sequence[str]) -> str:
    """pg_hba.conf has the IP addresses of the other hosts."""
    found = set()
    for name in names:
        with contextlib.suppress(OSError):
            found |= {f"{name} {one[4][0]}" for one in socket.getaddrinfo(name, None)}
    return ", ".join(sorted(found))


def _packages(run: Runner) -> dict[str, str]:
    """The version of each installed package."""
    argv = ["dpkg-query", "--show", "--showformat=${db:Status-Status} ${Package} ${Version}\\n"]
    lines = [line.split(" ") for line in run(argv, timeout=SECONDS, check=False).stdout.splitlines()]
    return {name: version for status, name, version in lines if status == "installed"}


def _units(names: Collection[str], run: Runner) -> dict[str, str]:
    """The state of each unit that runs, with the files that override it, and with the service of a timer."""
    asked = "--property=Id,ActiveState,UnitFileState,NeedDaemonReload,LoadState,DropInPaths"
    argv = ["systemctl", "show", asked, "--", *names, *units_rules.services_of(names)]
    units = units_rules.states(_answer(lambda: run(argv, timeout=SECONDS).stdout) or "")

    def state(name: str) -> str:
        parts = [units.get(one, {}) for one in (name, *units_rules.services_of([name]))]
        loaded = (part.get(key, "") for part in parts for key in ("LoadState", "DropInPaths"))
        return " ".join([units[name]["UnitFileState"], units[name]["NeedDaemonReload"], *loaded])

    return {name: state(name) for name in names if units.get(name, {}).get("ActiveState") == "active"}


def _questions(role: str, cluster: Mapping[str, t.Any], run: Runner) -> Iterator[tuple[str, t.Callable[[], str]]]:
    if role == "postgresql":
        yield "PostgreSQL's roles", functools.partial(_query, "postgres", ACCOUNTS, run)
        yield "the probe's database", functools.partial(_query, cluster["probe_database"], PROBE, run)
    if role in ("replication", "patroni"):
        yield "replication", functools.partial(_query, "postgres", REPLICATION, run)
    if role == "pgbackrest" and cluster["repos"]:
        yield "backups", functools.partial(_backups, cluster["stanza"], cluster["repos"], run)


def _answer(ask: t.Callable[[], str]) -> str | None:
    """The role runs if there is no answer, and then reports the cause."""
    try:
        return ask() or None
    except (OSError, ResilienceError):
        return None


def _query(database: str, statement: str, run: Runner) -> str:
    server = LocalServer.of(members_facts.read_descriptor(f"{OWN}/member.json"), run)
    return server.script(database, statement, timeout=SECONDS).stdout.strip()


def _backups(stanza: str, repos: Sequence[int], run: Runner) -> str:
    """What is wrong in the repositories. Empty if one of them has no backup."""
    # Only the repository host compiles this import.
    from ansible_collections.fraiseql.resilience.plugins.module_utils.repository import asked_window

    defaults = {name: option.get("default") for name, option in asked_window.argument_spec().items()}
    window = asked_window.act(defaults | {"stanza": stanza, "read_wal": False, "answer_within": SECONDS}, run)
    wrong = sorted(check["name"] for check in window["checks"] if check["verdict"] != "passed")
    return json.dumps(wrong) if {one["repo"] for one in window["windows"]} >= set(repos) else ""

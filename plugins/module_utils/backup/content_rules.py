# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compare a restored copy with the content of the cluster at the same LSN. Pure.

``expected`` and ``found`` are dictionaries of content_facts.Content. What the manifest lacks is unknown. What cannot be
read in the copy is failed, because a real restore could not be read either.
"""

from __future__ import annotations

import typing as t

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import lacking_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict

Facts = t.Mapping[str, t.Any]

#: Maximum number of names in a reason.
NAMES = 5
LARGE_OBJECTS = ("pg_catalog.pg_largeobject", "pg_catalog.pg_largeobject_metadata")


def compare(expected: Facts, found: Facts, *, thorough: bool = False) -> list[Check]:
    """Return a check for each kind of content.

    :param thorough: relations whose rows were only counted are unknown.
    """
    unseen, in_use = expected["unseen"], expected.get("in_use", [])
    lacking = found.get("lacking", {})
    expected, found = (_seen(side, {**unseen, **lacking}) for side in (expected, found))
    relations = _relations(expected, found)
    checks = [
        _relation_check("content: tables", "tables", relations, lambda name: not _catalog(name)),
        _relation_check(
            "content: catalogs", "catalogs", relations, lambda name: _catalog(name) and name not in LARGE_OBJECTS
        ),
        _relation_check("content: large objects", "tables of large objects", relations, LARGE_OBJECTS.__contains__),
        _sequences(expected, found),
        _same("content: extensions", _by_database(expected, "extensions"), _by_database(found, "extensions")),
        *([] if "cluster" in unseen else _of_cluster(expected["cluster"], found["cluster"])),
        _same("content: indexes and constraints", _by_database(expected, "counts"), _by_database(found, "counts")),
        _unseen({name: reason for name, reason in unseen.items() if name not in in_use}),
        *([_in_use(in_use, found)] if in_use else []),
    ]
    if lacking:
        told = _listed([f"{database}: {what}" for database, what in sorted(lacking.items())])
        checks.append(Check("content: this host can read every database", Verdict.UNKNOWN, told))
    if thorough:
        counted = [name for name, (wanted, _got) in relations.items() if wanted is not None and wanted["hash"] is None]
        counts = f"rows were counted, but not hashed, in {_listed(counted)}"
        reason = counts if counted else f"all {len(relations)} relations are hashed"
        checks.append(Check("content: all of it is hashed", _verdict(not counted, Verdict.UNKNOWN), reason))
    return checks


def not_tested(expected: Facts) -> list[str]:
    """List the content that the comparison does not cover."""
    found = [
        f"content of {database}: {name}, only its rows are counted"
        for database, one in expected["databases"].items()
        for name, facts in one["relations"].items()
        if facts["hash"] is None
    ]
    return [
        *found,
        *(
            f"content of {name}, which clients were writing. To compare it, the cluster needs a standby"
            for name in expected.get("in_use", [])
        ),
        *(
            f"content of {database}, which an interrupted DROP DATABASE left invalid"
            for database, facts in expected["cluster"]["databases"].items()
            if facts.get("invalid")
        ),
        "content of unlogged, temporary and foreign tables, which no backup holds",
        "content of materialized views and generated columns, which PostgreSQL computes from tables",
    ]


def _seen(side: Facts, unseen: t.Mapping[str, str]) -> Facts:
    """Return one side without databases and kinds that the manifest lacks. Relations are left out later, by name."""
    databases: Facts = {
        name: {kind: {} if f"{name}: {kind}" in unseen else facts for kind, facts in one.items()}
        for name, one in side["databases"].items()
        if name not in unseen
    }
    return {**side, "databases": databases}


Pair: t.TypeAlias = "tuple[t.Mapping[str, t.Any] | None, t.Mapping[str, t.Any] | None]"


def _relations(expected: Facts, found: Facts) -> dict[str, Pair]:
    """Return each relation by ``database: schema.name``, as expected and as found, without those the manifest lacks."""
    pairs: dict[str, Pair] = {}
    for database in {*expected["databases"], *found["databases"]}:
        was, now = (side["databases"].get(database, {}).get("relations", {}) for side in (expected, found))
        for name in {*was, *now}:
            pairs[f"{database}: {name}"] = (was.get(name), now.get(name))
    for name, reason in found["unseen"].items():
        if name in pairs:
            pairs[name] = (pairs[name][0], {"unreadable": reason})
    return {name: pair for name, pair in sorted(pairs.items()) if name not in expected["unseen"]}


def _relation_check(name: str, what: str, relations: t.Mapping[str, Pair], mine: t.Callable[[str], bool]) -> Check:
    chosen = {full: pair for full, pair in relations.items() if mine(full.split(": ", 1)[1])}
    faults = {full: fault for full, pair in chosen.items() if (fault := _fault(*pair))}
    if faults:
        lacking = lacking_rules.of_all(faults.values())
        told = _listed([f"{full} {fault}" for full, fault in faults.items()])
        return Check(name, Verdict.UNKNOWN if lacking else Verdict.FAILED, told)
    if not chosen:
        return Check(name, Verdict.UNKNOWN, f"the manifest has no {what}")
    rows = sum(was["rows"] for was, _now in chosen.values() if was is not None)
    hashed = sum(was is not None and was["hash"] is not None for was, _now in chosen.values())
    return Check(name, Verdict.PASSED, f"{len(chosen)} {what} with {rows} rows are unchanged, {hashed} of them by hash")


def _fault(was: t.Mapping[str, t.Any] | None, now: t.Mapping[str, t.Any] | None) -> str:
    if now is None:
        return "is missing"
    if "unreadable" in now:
        return f"cannot be read: {now['unreadable']}"
    if was is None:
        return "is new"
    if was["rows"] != now["rows"]:
        return f"has {now['rows']} rows and had {was['rows']}"
    if was["hash"] is not None and now.get("oversized"):
        return "has a row that is too large to read, but had no such row before"
    if None not in (was["hash"], now["hash"]) and was["hash"] != now["hash"]:
        return "has the same number of rows, but with different content"
    return ""


def _catalog(name: str) -> bool:
    return name.startswith(("pg_catalog.", "information_schema."))


def _sequences(expected: Facts, found: Facts) -> Check:
    """Check that no sequence is behind: it would return a value twice.

    WAL logs values in advance, and a standby shows the last of them. So a copy may be ahead of a primary. And a copy of
    a primary's files may be behind a standby, by exactly the values that this primary has not used.
    """
    was, now = (_by_database(side, "sequences") for side in (expected, found))
    unused = _by_database(found, "unused") if expected.get("how") == "standby" else {}
    faults = [f"{name} is missing" for name in sorted(was.keys() - now.keys())]
    for name in sorted(was.keys() & now.keys()):
        last, step = was[name]["last"], was[name]["step"]
        here = now[name]["last"]
        if here is not None and here + unused.get(name, 0) * step == last:
            continue
        if last is not None and (here is None or (here - last) * step < 0):
            faults.append(f"{name} is at {here} and was at {last}")
    if faults:
        return Check("content: sequences", Verdict.FAILED, _listed(faults))
    return Check("content: sequences", Verdict.PASSED, f"none of {len(was)} sequences is behind")


def _of_cluster(was: Facts, now: Facts) -> list[Check]:
    return [
        _roles(was, now),
        _same("content: tablespaces", was["tablespaces"], now["tablespaces"]),
        _same("content: databases", _databases(was["databases"]), _databases(now["databases"])),
        _collations(was["databases"], now["databases"]),
    ]


def _roles(was: Facts, now: Facts) -> Check:
    name = "content: roles"
    faults = _differences(was["roles"], now["roles"])
    faults += [f"membership {one} is missing" for one in was["memberships"] if one not in now["memberships"]]
    faults += [f"membership {one} is new" for one in now["memberships"] if one not in was["memberships"]]
    if was["passwords"] != now["passwords"]:
        faults.append("the passwords of roles differ")
    if faults:
        return Check(name, Verdict.FAILED, _listed(faults))
    return Check(name, Verdict.PASSED, f"{len(was['roles'])} roles, their memberships and passwords are unchanged")


def _collations(was: Facts, now: Facts) -> Check:
    """Compare collation versions. If this host sorts differently, index errors say nothing about the backup."""
    name = "content: collations"
    pairs = {
        database: (was[database]["collation_actual"], now[database]["collation_actual"])
        for database in was.keys() & now.keys()
    }
    other = [f"{one}: {here}, the member has {there}" for one, (there, here) in sorted(pairs.items()) if there != here]
    stale = [
        f"{one} uses collation version {facts['collation_recorded']}, but the member has {facts['collation_actual']}"
        for one, facts in sorted(was.items())
        if None not in (facts["collation_recorded"], facts["collation_actual"])
        and facts["collation_recorded"] != facts["collation_actual"]
    ]
    if stale:
        return Check(name, Verdict.FAILED, _listed(stale))
    if other:
        return Check(name, Verdict.UNKNOWN, f"this host has another collation version: {_listed(other)}")
    return Check(name, Verdict.PASSED, "this host has the same collation versions as the member")


def _databases(databases: Facts) -> dict[str, t.Any]:
    kinds = ("connectable", "encoding", "collate", "ctype", "provider")
    return {name: {kind: one[kind] for kind in kinds} for name, one in databases.items()}


def _by_database(side: Facts, kind: str) -> dict[str, t.Any]:
    return {
        f"{database}: {name}": facts
        for database, one in side["databases"].items()
        for name, facts in one.get(kind, {}).items()
    }


def _same(name: str, was: Facts, now: Facts) -> Check:
    faults = _differences(was, now)
    if faults:
        return Check(name, Verdict.FAILED, _listed(faults))
    return Check(name, Verdict.PASSED, f"{len(was)} are unchanged")


def _differences(was: Facts, now: Facts) -> list[str]:
    faults = [f"{name} is missing" for name in sorted(was.keys() - now.keys())]
    faults += [f"{name} is new" for name in sorted(now.keys() - was.keys())]
    return faults + [
        f"{name} is {now[name]} and was {was[name]}"
        for name in sorted(was.keys() & now.keys())
        if was[name] != now[name]
    ]


def _in_use(names: t.Sequence[str], found: Facts) -> Check:
    """Their rows at the LSN are not known, but the copy must have these relations, and all their rows must be read."""
    name = "content: tables in use can be read"
    read = {f"{database}: {one}" for database, facts in found["databases"].items() for one in facts["relations"]}
    if faults := [f"{one} {found['unseen'].get(one, 'is missing')}" for one in names if one not in read]:
        return Check(name, Verdict.FAILED, _listed(faults))
    return Check(name, Verdict.PASSED, f"{len(names)} relations were read, but not compared: {_listed(names)}")


def _unseen(unseen: t.Mapping[str, str]) -> Check:
    name = "content: the manifest saw everything"
    if unseen:
        return Check(name, Verdict.UNKNOWN, _listed([f"{one}: {reason}" for one, reason in sorted(unseen.items())]))
    return Check(name, Verdict.PASSED, "the manifest covers everything")


def _verdict(well: bool, otherwise: Verdict) -> Verdict:
    return Verdict.PASSED if well else otherwise


def _listed(names: t.Sequence[str]) -> str:
    more = f" and {len(names) - NAMES} more" if len(names) > NAMES else ""
    return "; ".join(names[:NAMES]) + more

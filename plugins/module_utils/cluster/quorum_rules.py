# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Prove that an old primary can acknowledge no commit, because too few standbys can confirm it. Pure.

The proof covers only commits that wait for standbys. It does not cover reads, sessions that lowered synchronous_commit,
or an operator who empties synchronous_standby_names on the old primary alone.
"""

from __future__ import annotations

import re
import typing as t
from dataclasses import dataclass

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Check, Verdict

#: ``ANY 1 (a, b)``, ``FIRST 2 (a, b)``, ``2 (a, b)`` or a plain list, which means ``FIRST 1``.
COUNTED = re.compile(r"(?:(?:ANY|FIRST)\s+)?(\d+)\s*\((.*)\)", re.IGNORECASE | re.DOTALL)
NAME = re.compile(r'\s*("(?:[^"]|"")*"|\*|[^\s,"()]+)\s*(?:,|$)')
ANY_STANDBY = "*"


@dataclass(frozen=True)
class Rule:
    """How many of these standbys must confirm a commit. Names are lower case, because PostgreSQL ignores their case."""

    needed: int
    names: tuple[str, ...]


def parse(synchronous_standby_names: str) -> Rule | None:
    """Parse the setting's value. None if it is empty: then commits wait for no standby.

    ``FIRST`` prefers some standbys, but goes on with any that are connected. So ``FIRST`` and ``ANY`` need the same
    number.

    :raises InputError: the value is not valid.
    """
    text = synchronous_standby_names.strip()
    if not text:
        return None
    counted = COUNTED.fullmatch(text)
    needed, listed = (int(counted[1]), counted[2]) if counted else (1, text)
    names, at = [], 0
    while at < len(listed):
        found = NAME.match(listed, at)
        if found is None:
            break
        names.append(_plain(found[1]))
        at = found.end()
    if at < len(listed) or not names or needed < 1 or listed.rstrip().endswith(","):
        raise InputError(
            "the value is not valid for synchronous_standby_names",
            given=synchronous_standby_names,
            possible='a value such as ANY 1 ("pg-a2", "repo-a-receiver")',
            next_step="use the output of SHOW synchronous_standby_names on the old primary",
        )
    return Rule(needed, tuple(names))


def enough(synchronous_standby_names: str, standbys: t.Iterable[str]) -> bool:
    """Whether these standbys can give all confirmations that a commit waits for."""
    rule = parse(synchronous_standby_names)
    if rule is None:
        return True
    return sum(ANY_STANDBY in rule.names or name.lower() in rule.names for name in set(standbys)) >= rule.needed


def argue(
    old_primary: str, synchronous_standby_names: str, detached: t.Collection[str], candidate: str | None = None
) -> Check:
    """Check whether ``old_primary`` can still get the confirmations that a commit waits for.

    :param detached: standbys and receivers that are proven to receive nothing from it any more.
    :param candidate: the member that is promoted next. The promotion detaches it permanently.
    """
    name = "fenced_by_quorum"
    rule = parse(synchronous_standby_names)
    if rule is None:
        return Check(
            name, Verdict.FAILED, f"{old_primary} has no synchronous standbys: it can acknowledge commits alone"
        )
    if ANY_STANDBY in rule.names:
        return Check(
            name, Verdict.UNKNOWN, f"any standby may confirm commits of {old_primary}, so they cannot be counted"
        )
    gone = {one.lower() for one in detached} | ({candidate.lower()} if candidate else set())
    left = sorted(set(rule.names) - gone)
    wanted = f"a commit on {old_primary} needs {rule.needed} of {', '.join(rule.names)}"
    if len(left) < rule.needed:
        able = f"only {', '.join(left)} can" if left else "none of them can"
        return Check(name, Verdict.PASSED, f"{wanted}; {able} still confirm it")
    return Check(name, Verdict.UNKNOWN, f"{wanted}; {', '.join(left)} could still confirm it")


def _plain(name: str) -> str:
    return (name[1:-1].replace('""', '"') if name.startswith('"') else name).lower()

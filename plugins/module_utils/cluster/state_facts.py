# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a cluster, as the modules cluster_info and status_info return it."""

from __future__ import annotations

import typing as t
from concurrent.futures import ThreadPoolExecutor

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import (
    commit_rules,
    patroni_rules,
    topology_rules,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.members_facts import read_members
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import read_engine
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.slots import slot_name
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import Runner

#: Seconds that a member has for its answer, by default.
TIMEOUT = 1.0


def read(
    facts: dict[str, t.Any], timeout: float, run: Runner
) -> tuple[t.Sequence[topology_rules.Member], patroni_rules.Engine | None]:
    """Ask the members and Patroni at the same time."""
    with ThreadPoolExecutor(max_workers=1) as pool:
        engine = pool.submit(read_engine, facts, timeout=timeout)
        return read_members(facts, timeout=timeout, run=run), engine.result()


def as_result(
    facts: dict[str, t.Any],
    members: t.Sequence[topology_rules.Member],
    engine: patroni_rules.Engine | None,
    tolerated: t.Collection[str] = (),
    counted: t.Collection[str] = (),
) -> dict[str, t.Any]:
    """The module's result: the members, their hazards and the verdict."""
    primary = topology_rules.sole_primary(members)
    found = topology_rules.hazards(members, receivers_of(facts))
    found += patroni_rules.hazards(engine, primary.name if primary else None, [member.name for member in members])
    ignored = {hazard.code for hazard in found if counted and hazard.code not in counted}
    result = {
        "cluster": facts["cluster"],
        "primary": primary.name if primary else None,
        "timeline": primary.timeline if primary else None,
        "members": [
            {
                **member._asdict(),
                "standing": member.standing.value,
                "lag_bytes": topology_rules.lag_bytes(member, primary) if primary else None,
                "unreplayed_bytes": topology_rules.unreplayed_bytes(member._asdict()),
            }
            for member in members
        ],
        "receivers": list(facts.get("receivers", [])),
        "engine": "manual" if engine is None else "patroni",
        "patroni": None if engine is None else engine.as_dict(),
        "hazards": [hazard.as_dict() for hazard in found],
        "verdict": topology_rules.verdict_of(found, ignored.union(tolerated)).value,
        "lasting": any(one.code in topology_rules.LASTING.difference(ignored, tolerated) for one in found),
    }
    outlooks = {one.member: one.commits for one in commit_rules.outlooks(result)}
    return {**result, "after_failover": outlooks, "stuck": commit_rules.stuck(result)}


def receivers_of(facts: dict[str, t.Any]) -> dict[str, str]:
    """The names of pg_receivewal in synchronous_standby_names, by replication slot."""
    return {slot_name(name): name for name in facts.get("receivers", [])}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""On which members the runbook pool_exhausted looks for a pool's connections."""

from __future__ import annotations

import json
import re
import typing as t
from pathlib import Path

import pytest
from simulation import Simulation, cluster

from ansible_collections.fraiseql.resilience.plugins.module_utils.health.postgresql_rules import Pool, pools

#: Each server has the same statement, which has run for a minute.
STATEMENTS = json.dumps([{"pid": 7, "seconds": 60, "waits_for": ""}])


def healthz(*waiting: str) -> dict[str, t.Any]:
    """Return the answer of a gateway's agent. No client waits for the first pool, the others are full."""
    seen = [Pool("orders/idle", 0, 0.0, 1, 20), *(Pool(name, 3, 7.0, 20, 20) for name in waiting)]
    checks: dict[str, list[dict[str, t.Any]]] = {}
    for one in pools(seen, 5, 100, (80.0, 95.0), (1.0, 5.0)):
        entry = {"componentId": one.of, "observedValue": one.value, "status": one.status.word, "output": one.reason}
        checks.setdefault(f"pgbouncer:{one.measure}", []).append(entry)
    return {"content": json.dumps({"checks": checks})}


def asked(folder: Path, **waiting: tuple[str, ...]) -> list[tuple[str, str, list[str]]]:
    """Return the actions on each member that was asked, and the pools by their names on that member."""
    answers = {f"uri //{name}:": healthz(*waiting.get(name.replace("-", "_"), ())) for name in ("gw-a", "gw-b")}
    answers |= {"command": {"stdout": STATEMENTS}, "cluster_info": cluster({"pg-b1": {"standing": "unseen"}})}
    offered = {"gw-a": {"gateway_readonly_databases": ["orders", "big orders"]}}
    hosts = Simulation(folder, answers, hosts=offered, groups={"gateways": ["gw-a", "gw-b"]})
    run = hosts.playbook("runbooks.pool_exhausted.respond")
    assert run.passed, run.said
    return [(call["host"], *read(call["arguments"]["argv"][-1])) for call in run.asked("command")]


def read(statement: str) -> tuple[str, list[str]]:
    [names] = re.findall(r"usename IN \((.*?)\)", statement)
    done = re.search("pg_(cancel|terminate)_backend", statement)
    return done[1] if done else "look", re.findall(r"'((?:[^']|'')*)'", names)


DONE = ("look", "cancel", "terminate")


@pytest.mark.parametrize(
    ("waiting", "expected"),
    [
        (
            {"gw_a": ("big orders_readonly/o'brien", "orders/app_readonly/x")},
            {"pg-a1": ["orders/app_readonly/x"], "pg-a2": ["big orders/o''brien"]},
        ),
        # This gateway has no pool for readers. The database's own name ends like that of such a pool.
        ({"gw_b": ("orders_readonly/app",)}, {"pg-a1": ["orders_readonly/app"]}),
        ({"gw_a": ()}, {}),
    ],
    ids=["both", "a database of that name", "no pool"],
)  # fmt: skip
def test_connections_are_searched_on_the_members_that_the_pool_uses(
    tmp_path: Path, waiting: dict[str, tuple[str, ...]], expected: dict[str, list[str]]
) -> None:
    found = asked(tmp_path, **waiting)
    assert found == [(member, done, pools) for done in DONE for member, pools in expected.items()]

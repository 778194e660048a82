# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the new primary on the control node, because a remote task would add a third of a second to the outage."""

from __future__ import annotations

import typing as t

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import commit_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.serving_rules import Serving
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import candidate_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented


class ActionModule(ActionBase):
    """Computes the plan from the given facts, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        super().run(tmp, task_vars or {})
        _validation, given = self.validate_argument_spec(documented("candidate_info"))
        try:
            return {"switchover": _switchover, "failover": _failover}[given["operation"]](given)
        except ResilienceError as error:
            return advice.failure(error, task_vars or {})


def _switchover(given: dict[str, t.Any]) -> dict[str, t.Any]:
    choice = (given["wanted"], given["region"], Serving(given["serving"]), given["accept_lacking"])
    return _result(candidate_rules.switchover(given["cluster"], *choice))


def _failover(given: dict[str, t.Any]) -> dict[str, t.Any]:
    cluster, protection = candidate_rules.with_held_wal(given["cluster"], given["held"]), given["protection"]
    loss = {key: given.get(key) for key in ("rpo_seconds", "accept_loss", "lost_region")}
    plan = candidate_rules.failover(cluster, given["wanted"], given["lost"], serving=Serving(given["serving"]), **loss)
    # With the protection async, the inventory has accepted this loss.
    old = plan.old_primary if protection != "async" else None
    if old and (why := commit_rules.why_alone(cluster, old, given["receiver_region"])):
        plan = candidate_rules.of_lone_primary(plan, cluster, why, loss["accept_loss"])
    if not loss["accept_loss"]:
        commit_rules.demand_confirmers(cluster, plan.as_dict(), protection)
    return commit_rules.in_failover(cluster, _result(plan), protection)


def _result(plan: candidate_rules.Plan) -> dict[str, t.Any]:
    return {"changed": False, "msg": str(plan), **plan.as_dict()}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans a restore of the whole cluster on the control node, which knows the regions of all hosts."""

from __future__ import annotations

import typing as t

from ansible.plugins.action import ActionBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import restore_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented

NEWEST: t.Final = "default"
#: The repository in the object store.
STORE: t.Final = "2"
ARGUMENTS: t.Final = documented("restore_plan_info")
#: Options that are returned as they were given.
REQUEST: t.Final = ("type", "target", "exclusive", "timeline", "set", "keep", "reuse")


class ActionModule(ActionBase):
    """Computes the plan from the given facts and the inventory, and connects to no host."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        asked = restore_rules.Asked(
            given["member"], given["type"] == NEWEST, given["lost_region"], given["accept_loss"]
        )
        try:
            plan = restore_rules.plan(
                given["cluster"], site(variables["resilience_layout"]), asked, marks(given["earlier"])
            )
        except ResilienceError as error:
            return advice.failure(error, variables)
        return {
            "changed": False,
            **plan.as_dict(),
            **{name: given[name] for name in REQUEST},
            "repo": given["repo"] or (STORE if plan.without_repository else ""),
        }


def site(layout: t.Mapping[str, t.Any]) -> restore_rules.Site:
    """The regions of the cluster's members and of its repository host."""
    regions = {str(name): str(host["region"]) for name, host in layout["hosts"].items()}
    members = {str(name): regions[name] for name in layout["members"]}
    return restore_rules.Site(members, regions.get(layout["repository_host"], ""))


def marks(results: t.Iterable[t.Mapping[str, t.Any]]) -> dict[str, list[str]]:
    """What an earlier run left on each member, from the results of a loop. Unreachable hosts have no output."""
    return {str(one["item"]["name"]): list(one["stdout_lines"]) for one in results if "stdout_lines" in one}

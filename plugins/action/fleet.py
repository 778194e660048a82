# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the clusters of a fleet, and summarises their results. Runs on the control node."""

from __future__ import annotations

import typing as t
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import datetime, timezone
from pathlib import Path

from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet import fleet_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.fleet.fleet_rules import Entry
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented, show
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.fleet import chosen, results, shown
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.handover import Outer
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks.steps import Cluster, Steps

Result = dict[str, t.Any]

ARGUMENTS: t.Final = documented("fleet")
REQUIRED_IF: t.Final = [("state", "summarised", ("fleet",)), ("state", "verified", ("fleet",))]


class ActionModule(ActionBase):
    """A problem of one cluster is a line of the summary. It does not fail the task."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: Result | None = None) -> Result:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS, required_if=REQUIRED_IF)
        try:
            if given["state"] == "chosen":
                return self._chosen(given, variables)
            if given["state"] == "verified":
                return self._summarised("verify", self._verified(given, variables), given)
            clusters = given["fleet"]["clusters"].items()
            entries = [results.status(name, hosts, variables["hostvars"]) for name, hosts in clusters]
            return self._summarised("status", entries, given)
        except ResilienceError as error:
            return advice.failure(error, variables)

    def _chosen(self, given: Result, variables: Result) -> Result:
        single = load_extra_vars(self._loader).get("resilience_cluster")
        if single:
            raise InputError(
                "the extra variable resilience_cluster gives every cluster of the fleet the same name",
                given=single,
                next_step="choose clusters with resilience_clusters",
                next_variables={"resilience_cluster": None, "resilience_clusters": single},
            )
        fleet = chosen.choose([name.strip() for name in given["clusters"] if name.strip()], variables)
        return {"changed": False, "fleet": fleet, "hosts": chosen.addressed(fleet, variables["hostvars"])}

    def _verified(self, given: Result, variables: Result) -> list[Entry]:
        for name in ("parallel", "timeout"):
            if given[name] < 1:
                raise InputError(f"{name} must be at least 1", given=given[name])
        outer = Outer(variables, (self._play_context.password, self._play_context.become_pass), self._loader)
        steps = Steps(outer, Cluster("", (), {}), parameters={}, own={}, approval=None, show=lambda _line: None)

        def verify(cluster: str) -> Entry:
            self._display.display(f"{cluster}: verify has started")
            entry = results.verification(cluster, steps, given["timeout"], check=self._task.check_mode)
            self._display.display(f"{cluster}: verify has ended with the verdict {entry.verdict.value}")
            return entry

        with ThreadPoolExecutor(max_workers=given["parallel"]) as pool:
            return list(pool.map(verify, given["fleet"]["clusters"]))

    def _summarised(self, operation: str, entries: list[Entry], given: Result) -> Result:
        entries = [_advised(one, operation) for one in entries]
        entries += [fleet_rules.unread(operation, name, [why]) for name, why in given["fleet"]["refused"].items()]
        summary = fleet_rules.summary(operation, entries, f"{datetime.now(timezone.utc):%Y-%m-%dT%H:%M:%SZ}")
        show(shown.screen(summary))
        page = None
        if not self._task.check_mode:
            page = str(shown.write(summary, Path(given["directory"]).absolute()))
            show([f"Page: {page}"])
        short = {name: summary[name] for name in ("verdict", "counts", "needs_attention")}
        return {"changed": page is not None, "page": page, "summary": short}


def _advised(entry: Entry, playbook: str) -> Entry:
    """If a cluster with findings has no next command, advise the playbook for this cluster alone."""
    if entry.next_command or not entry.findings:
        return entry
    return replace(entry, next_command=advice.playbook_command(playbook, {}, {"resilience_cluster": entry.cluster}))

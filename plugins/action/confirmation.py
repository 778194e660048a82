# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requires the name and confirmation of one cluster before any host is changed, and finds the cluster's hosts."""

from __future__ import annotations

import typing as t

from ansible import context
from ansible.parsing.splitter import parse_kv
from ansible.plugins.action import ActionBase
from ansible.utils.vars import load_extra_vars

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    RefusedError,
    ResilienceError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.confirmation_rules import confirm
from ansible_collections.fraiseql.resilience.plugins.module_utils.trust.approval_rules import ANSWERS
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import advice, layout
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.actions import documented
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.evidence import current
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inventory import Inventory

ARGUMENTS: t.Final = documented("confirmation")


class ActionModule(ActionBase):
    """Runs on the control node, because only this node has the inventory."""

    TRANSFERS_FILES = False
    _supports_check_mode = True

    def run(self, tmp: str | None = None, task_vars: dict[str, t.Any] | None = None) -> dict[str, t.Any]:
        variables = task_vars or {}
        super().run(tmp, variables)
        _validation, given = self.validate_argument_spec(ARGUMENTS)
        try:
            if given["state"] == "given":
                self._demand_confirmed(variables["groups"], str(given["cluster"]))
                return {"changed": False, "cluster": given["cluster"]}
            asked = load_extra_vars(self._loader)
            _demand_whole_values(asked)
            _demand_reasons(asked)
            inventory = Inventory(variables)
            known = [given["cluster"]] if inventory.is_cluster(given["cluster"] or "") else inventory.clusters()
            cluster = confirm(given["cluster"], given["confirmation"], known, destructive=not self._task.check_mode)
            inventory.demand_functions(cluster, given["needed_functions"])
            self._demand_all_hosts(variables["groups"][cluster], cluster)
            group = functions_rules.group_of(functions_rules.OBSERVER, cluster)
            chosen = {group: [_observer(given["answers"])]} if given["answers"] else {}
            described = layout.described(
                variables | {"groups": {**variables["groups"], **chosen}}, self._templar, cluster
            )
        except ResilienceError as error:
            return advice.failure(error, variables)
        addressed = inventory.addressed(cluster, described["observer"])
        return {"changed": False, "cluster": cluster, "layout": described, **addressed}

    def _demand_all_hosts(self, hosts: t.Iterable[str], cluster: str) -> None:
        """Require that ``--limit`` excludes no host of the cluster.

        Ansible skips plays without hosts, and reports success. Its inventory knows every form of ``--limit``: patterns,
        exclusions and files.

        :raises RefusedError: ``--limit`` excludes a host.
        """
        inventory = self._task.get_variable_manager()._inventory
        left = {host.name for host in inventory.get_hosts(ignore_restrictions=True)}
        excluded = [host for host in hosts if host not in left]
        if excluded:
            raise RefusedError(
                f"--limit excludes hosts of {cluster}, and Ansible would skip their tasks",
                given=f"--limit without {', '.join(excluded)}",
                next_step="run the same command again without --limit (in AWX, clear the field Limit)",
                next_variables={"--limit": None},
            )

    def _demand_confirmed(self, groups: t.Container[str], cluster: str) -> None:
        """Require the groups that the first play of a run creates after confirmation and approval.

        :raises RefusedError: the first play was skipped, so the run was not confirmed.
        """
        grouped = functions_rules.group_of(functions_rules.OBSERVER, cluster) in groups
        # An inventory could have a group of the same name. Only a confirmed run opens evidence.
        if not grouped or not (self._task.check_mode or current.opened()):
            raise RefusedError(
                "this run was not confirmed: Ansible skipped the first play, which asks for it on localhost",
                given="--limit, or another choice of hosts, excludes localhost",
                next_variables={"--limit": None},
            )


def _observer(answers: t.Iterable[t.Mapping[str, t.Any]]) -> str:
    said = {str(one["item"]): None if one.get("failed") else one.get("stdout_lines") for one in answers}
    return functions_rules.first_to_observe(said)


def _demand_whole_values(asked: t.Mapping[str, t.Any]) -> None:
    """Refuse cut values. From ``-e 'reason=region a is dark'``, Ansible takes only ``region``, without a warning.

    :raises InputError: Ansible ignored a part of a value.
    """
    if "_raw_params" in asked:
        meant = _meant(context.CLIARGS.get("extra_vars") or ())
        raise InputError(
            "a value after -e contains spaces but has no quotes, so Ansible ignored everything after the first space",
            given=str(asked["_raw_params"]),
            possible="a value in quotes, such as -e 'resilience_accept_loss=\"region a is dark\"'",
            next_step="run the command below, which has the whole value in quotes"
            if meant
            else "put quotes around the whole value, and run the same command again",
            next_variables=meant,
        )


def _demand_reasons(asked: t.Mapping[str, t.Any]) -> None:
    """Any text accepts a risk, so ``-e resilience_accept_loss=false`` would accept a loss.

    :raises InputError: such a value only says yes or no.
    """
    for name, value in asked.items():
        if name.startswith("resilience_accept_") and value and str(value).strip().lower() in ANSWERS:
            raise InputError(
                f"{name} must be a reason, because the evidence shows it",
                given=f"{name}={value}",
                next_step="give the reason in words, or leave the variable out, and run the same command again",
            )


def _meant(given: t.Iterable[str]) -> dict[str, str] | None:
    """The whole value of each ``name=value with spaces``; None if such a value contains another ``=``."""
    texts = [str(text) for text in given if str(text)[:1] not in ("@", "{", "[")]
    cut = [text.partition("=") for text in texts if "_raw_params" in parse_kv(text)]
    return {name: value for name, _sign, value in cut} if all("=" not in value for _name, _sign, value in cut) else None

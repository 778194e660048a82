# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Read the roles' variables of any host, and describe a cluster with them. Control node only."""

from __future__ import annotations

import functools
import typing as t
from collections.abc import Collection, Mapping, Sequence

from ansible.errors import AnsibleError
from ansible.module_utils.common import validation
from ansible.template import trust_as_template

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import functions_rules, layout_rules
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.inputs import declared, readable

#: A default in place of these could let a recovery prove the wrong thing. Any other value only names a place.
DECISIVE: t.Final = frozenset({
    "pgbackrest_receiver_enabled", "pgbackrest_receiver_name", "resilience_ha_engine",
    "resilience_objectives", "resilience_password_generation", "resilience_protection", "resilience_region",
    "resilience_stanza", *functions_rules.VARIABLES.values(),
})  # fmt: skip
CONVERSIONS: t.Final[dict[str, t.Callable[[t.Any], t.Any]]] = {
    "bool": validation.check_type_bool, "dict": validation.check_type_dict, "int": validation.check_type_int,
    "list": validation.check_type_list,
}  # fmt: skip
VERSION: t.Final = "resilience_postgresql_version"
UNDECLARED: t.Final = {"ansible_port": {"type": "int", "default": 0}}


class Variables:
    """Each host's variables as its own roles would see them. Evaluates only those that are asked for.

    Variables of the play count for all hosts. So does the task's own version of PostgreSQL, so that the facts of one
    host never reach the files of another one.
    """

    def __init__(self, of_task: Mapping[str, t.Any], templar: t.Any, cluster: str | None = None) -> None:
        self._of_task, self._templar = of_task, templar
        self._options: dict[str, t.Any] = declared().of_roles | UNDECLARED
        self._defaults = {name: _trusted(one["default"]) for name, one in self._options.items() if "default" in one}
        self._defaults[VERSION] = templar.template(of_task.get(VERSION, 0))
        # A playbook that chooses the cluster itself sets its name on one host only. Other defaults derive from it.
        self._defaults["resilience_cluster"] = cluster or templar.template(of_task.get("resilience_cluster", ""))
        self._inventory = functools.cache(of_task["hostvars"].raw_get)
        own = self._inventory(of_task["inventory_hostname"])
        self._of_play = {name: value for name, value in of_task.items() if self._is_of_play(name, value, own)}
        #: Each variable that could not be read, with its host. The default stands in for it.
        self.unreadable: list[str] = []

    def is_set(self, host: str, name: str) -> bool:
        return self._given(host, name) is not None

    def of_host(self, host: str, name: str) -> t.Any:
        """:raises InputError: a decisive value cannot be read."""
        try:
            return self._typed(name, self.evaluated(host, name))
        except (AnsibleError, TypeError) as error:
            if name in DECISIVE:
                raise InputError(f"{name} of {host} cannot be read: {error}", next_step=f"correct {name}") from error
            self.unreadable.append(f"{name} of {host}")
            return self._typed(name, self._evaluate(host, self._defaults.get(name)))

    def of_cluster(self, hosts: Sequence[str], name: str) -> t.Any:
        host = next((one for one in hosts if self.is_set(one, name)), hosts[0] if hosts else None)
        return self.of_host(host, name) if host else self.default(name)

    def without_secrets(self, hosts: Sequence[str], name: str, secrets: Collection[str]) -> list[dict[str, t.Any]]:
        """A secret is not evaluated, because its vault may be down in a disaster.

        :raises InputError: the value is no list of dictionaries, or cannot be read.
        """

        def hidden(entries: t.Any) -> list[dict[str, t.Any]]:
            return [{key: True if key in secrets else one[key] for key in one} for one in entries]

        host = next((one for one in hosts if self.is_set(one, name)), None)
        if host is None:
            return []
        given = self._given(host, name)
        try:
            # The whole list, or a whole entry, may be a template.
            entries = [self._whole(host, one) for one in self._whole(host, given)]
            return list(self._evaluate(host, hidden(entries)))
        except (AnsibleError, TypeError) as error:
            raise InputError(f"{name} of {host} cannot be read: {error}", next_step=f"correct {name}") from error

    def default(self, name: str) -> t.Any:
        return self._defaults.get(name, "")

    def evaluated(self, host: str, name: str) -> t.Any:
        """The value as it is written, after its templates.

        :raises AnsibleError: a template or a vault fails.
        """
        given = self._given(host, name)
        return self._evaluate(host, self._defaults.get(name) if given is None else given)

    def _given(self, host: str, name: str) -> t.Any:
        return self._of_play.get(name, self._inventory(host).get(name))

    def _evaluate(self, host: str, value: t.Any) -> t.Any:
        if isinstance(value, (bool, int, type(None))) or (isinstance(value, str) and "{" not in value):
            return value
        variables = {**self._defaults, **self._inventory(host), **self._of_play}
        return self._templar.copy_with_new_env(available_variables=variables).template(value)

    def _whole(self, host: str, value: t.Any) -> t.Any:
        return value if isinstance(value, (list, dict)) else self._evaluate(host, value)

    def _typed(self, name: str, value: t.Any) -> t.Any:
        return "" if value is None else CONVERSIONS.get(self._options[name]["type"], str)(value)

    def _is_of_play(self, name: str, value: t.Any, own: Mapping[str, t.Any]) -> bool:
        """The task also sees its host's inventory, the defaults of its roles, and the options of its connection."""
        if name not in self._options or name in UNDECLARED:
            return name not in own and not name.startswith("ansible_")
        # A comparison would open the vault.
        if readable(value) is None:
            return name not in own
        return bool(value != own.get(name, self._options[name].get("default")))


def described(of_task: Mapping[str, t.Any], templar: t.Any, cluster: str | None = None) -> dict[str, t.Any]:
    """The result of layout_rules.describe for this cluster, by default the task's own, with the field ``unreadable``.

    :raises InputError: a decisive variable cannot be read.
    """
    variables = Variables(of_task, templar, cluster)
    layout = layout_rules.describe(str(variables.default("resilience_cluster")), of_task["groups"], variables)
    return {**layout, "unreadable": list(dict.fromkeys(variables.unreadable))}


def _trusted(default: t.Any) -> t.Any:
    return trust_as_template(default) if isinstance(default, str) else default

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which variables exist, which playbook takes them, and which of them an approval covers. Pure.

The source is Ansible's ``argument_specs``, in ``<playbook>.meta.yml`` and in each role. Decision 0050 explains the keys
``includes``, ``binds`` and ``context``.
"""

from __future__ import annotations

import functools
import typing as t
from collections.abc import Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase

Spec = Mapping[str, t.Any]

#: Every playbook that asks for an approval includes this specification.
APPROVED: t.Final = "approved"
#: In ``binds``, this word stands for every variable of the roles that set up hosts.
ROLES: t.Final = "roles"


@dataclass(frozen=True)
class Declared:
    """All declarations.

    :param playbooks: the specification of each playbook that users run, by its name.
    :param shared: specifications that only others include, by name.
    :param roles: the options of each role, by its name.
    """

    playbooks: Mapping[str, Spec]
    shared: Mapping[str, Spec]
    roles: Mapping[str, Mapping[str, Spec]]

    def parts(self, name: str) -> dict[str, Spec]:
        """This specification, and then all that it includes."""
        spec = {**self.shared, **self.playbooks}[name]
        found = {name: spec}
        for included in spec.get("includes", ()):
            found |= self.parts(included)
        return found

    def inputs(self, playbook: str) -> dict[str, Spec]:
        """The options that a playbook takes. If two parts declare one name, the first part counts."""
        return {name: option for spec in reversed(self.parts(playbook).values()) for name, option in _options(spec)}

    @functools.cached_property
    def of_roles(self) -> dict[str, Spec]:
        return {name: option for options in self.roles.values() for name, option in options.items()}

    @functools.cached_property
    def options(self) -> dict[str, Spec]:
        """Every variable that a user may set."""
        return {**dict(self._of_playbooks), **self.of_roles}

    @functools.cached_property
    def of_one_run(self) -> frozenset[str]:
        """Inputs that are no settings. The command of another playbook must not repeat them."""
        return frozenset(name for name, option in self._of_playbooks if not option.get("context", {}).get("setting"))

    @functools.cached_property
    def results(self) -> frozenset[str]:
        """What AWX passes on from one job of a workflow to the next, as extra variables."""
        return frozenset(name for spec in self.playbooks.values() for name in spec.get("return", ()))

    def is_bound(self, name: str, operation: str) -> bool:
        """Whether an approval of this operation is only valid for one value of the variable."""
        patterns = [*self.shared[APPROVED]["binds"], *self.playbooks.get(operation, {}).get("binds", ())]
        if ROLES in patterns and self._sets_up_hosts(name):
            return True
        return name in self._bound_inputs or any(fnmatchcase(name, pattern) for pattern in patterns)

    @functools.cached_property
    def _bound_inputs(self) -> frozenset[str]:
        """One set for all operations, because an operation may run the tasks of another one."""
        specs = {**self.shared, **self.playbooks}
        approved = [spec for name, spec in specs.items() if APPROVED in self.parts(name)]
        return frozenset(
            name for spec in approved for name, option in _options(spec) if option.get("context", {}).get("bound", True)
        )

    def _sets_up_hosts(self, name: str) -> bool:
        """A role's template may read any variable with the role's prefix, also an undeclared one."""
        prefixes = tuple(f"{role}_" for role in self.roles if role not in ("cluster", "lab"))
        # Each request names its cluster anyway.
        return name.startswith(prefixes) or (name in self.roles["cluster"] and name != "resilience_cluster")

    @functools.cached_property
    def _of_playbooks(self) -> list[tuple[str, Spec]]:
        return [one for spec in [*self.shared.values(), *self.playbooks.values()] for one in _options(spec)]


def _options(spec: Spec) -> t.ItemsView[str, Spec]:
    options: Mapping[str, Spec] = spec["options"]
    return options.items()

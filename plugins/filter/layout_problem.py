# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the description of a cluster before a role changes a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: layout_problem
short_description: The mistakes in the description of a cluster
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. Names wrong names, objectives, severities and systems, and every function that has the wrong hosts.
positional: _input, host, role
options:
  _input:
    description: The result of the lookup P(fraiseql.resilience.layout#lookup).
    type: dict
    required: true
  host:
    description: The host that is set up.
    type: str
    required: true
  role:
    description: The role to judge. By default, all roles that the playbook C(site) runs on this host.
    type: str
  severities:
    description: The value of C(resilience_severities).
    type: dict
  facts:
    description: The host's C(ansible_facts). With O(role), its system is not judged.
    type: dict
"""

EXAMPLES = r"""
- name: Show what prevents the setup of this host
  ansible.builtin.debug:
    msg: "{{ resilience_layout | fraiseql.resilience.layout_problem(inventory_hostname) }}"
"""

RETURN = r"""
_value:
  description: The error message, or an empty text.
  type: str
  sample: "A cluster needs members, but the group members has no host of orders. Next: correct the inventory, ..."
"""

import typing as t


def layout_problem(
    layout: t.Any, host: str, role: str | None = None, severities: t.Any = None, facts: t.Any = None
) -> str:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import platform_rules
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.preflight_rules import problems
    from ansible_collections.fraiseql.resilience.plugins.plugin_utils.severities import mistakes

    found = [*problems(layout, host, role), *mistakes(severities or {})]
    # A recovery also runs roles. It must go on with the system that it finds, and without a value that it may not need.
    if not role:
        found += platform_rules.problems(host, facts or {})
    if layout["unreadable"] and not role:
        found.append(f"These variables cannot be read, or have the wrong type: {', '.join(layout['unreadable'])}")
    return ". ".join([*found, "Next: correct the inventory, then run this command again"]) if found else ""


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., str]]:
        return {"layout_problem": layout_problem}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the groups of an inventory before a role changes a host."""

from __future__ import annotations

DOCUMENTATION = r"""
name: layout_problem
short_description: Which hosts a cluster lacks
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. Names every function that has too few hosts, too many, or the wrong ones.
positional: _input, role
options:
  _input:
    description: The cluster as the role C(cluster) describes it for one host.
    type: dict
    required: true
  role:
    description: The role that needs the hosts. By default, all roles that the playbook C(site) runs on this host.
    type: str
"""

EXAMPLES = r"""
- name: Check that the cluster has the hosts that it needs
  fraiseql.resilience.require:
    that: __resilience_placed | fraiseql.resilience.layout_problem | length == 0
    message: "{{ __resilience_placed | fraiseql.resilience.layout_problem }}"
"""

RETURN = r"""
_value:
  description: The error message, or an empty text.
  type: str
  sample: "A cluster needs members, but the group members has no host of orders. Next: correct the inventory, ..."
"""

import typing as t


def layout_problem(described: t.Mapping[str, t.Any], role: str | None = None) -> str:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.layout_rules import Layout, problems

    found = problems(Layout(**described), role)
    return ". ".join([*found, "Next: correct the inventory, then run this command again"]) if found else ""


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., str]]:
        return {"layout_problem": layout_problem}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The order of the hosts in a configuration change."""

from __future__ import annotations

DOCUMENTATION = r"""
name: trial_order
short_description: The order in which hosts get a new configuration
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the playbook C(configure).
positional: _input, cluster
options:
  _input:
    description: The result of the lookup P(fraiseql.resilience.layout#lookup).
    type: dict
    required: true
  cluster:
    description: The result of M(fraiseql.resilience.cluster_info).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the order
  ansible.builtin.debug:
    msg: >-
      {{ resilience_layout | fraiseql.resilience.trial_order(cluster) }}
"""

RETURN = r"""
_value:
  description: Names of hosts.
  type: list
"""

import typing as t


def trial_order(layout: t.Any, cluster: t.Any) -> list[str]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.trial_rules import order

    return order(layout, [member["name"] for member in cluster["members"]], cluster["primary"])


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"trial_order": trial_order}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a host needs from its surroundings before its setup."""

from __future__ import annotations

DOCUMENTATION = r"""
name: host_needs
short_description: What a host needs from its surroundings before its setup
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. The ports that a host must reach, and the disk space that it needs.
positional: _input, name, new, present
options:
  _input:
    description: The description of the cluster.
    type: dict
    required: true
  name:
    description: The host.
    type: str
    required: true
  new:
    description: The hosts without a setup.
    type: list
    elements: str
    required: true
  present:
    description: The hosts that answer.
    type: list
    elements: str
    required: true
"""

EXAMPLES = r"""
- name: Show what a new host needs
  ansible.builtin.debug:
    msg: "{{ resilience_layout | fraiseql.resilience.host_needs('db1', ['db1'], ansible_play_hosts) }}"
"""

RETURN = r"""
_value:
  description: The options C(ports) and C(space) of M(fraiseql.resilience.prerequisites_info).
  type: dict
"""

import typing as t


def host_needs(layout: t.Any, name: str, new: list[str], present: list[str]) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import needs_rules

    return needs_rules.of_host(layout, name, new, present)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"host_needs": host_needs}

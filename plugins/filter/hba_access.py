# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What pg_hba.conf of a member must admit."""

from __future__ import annotations

DOCUMENTATION = r"""
name: hba_access
short_description: The hosts that a member admits, and the clients that it would refuse
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the role C(postgresql).
positional: _input, host, users, seen, adopted
options:
  _input:
    description: The result of the lookup P(fraiseql.resilience.layout#lookup).
    type: dict
    required: true
  host:
    description: The member.
    type: str
    required: true
  users:
    description: C(gateway_users) of each gateway.
    type: dict
    required: true
  seen:
    description: The addresses and clients that the member has listed.
    type: list
    required: true
  adopted:
    description: Whether the operator's lines follow those of the collection.
    type: bool
    required: true
"""

EXAMPLES = r"""
- name: Show the hosts that the member admits
  ansible.builtin.debug:
    msg: >-
      {{ (resilience_layout | fraiseql.resilience.hba_access(inventory_hostname, {}, [], false)).sources }}
"""

RETURN = r"""
_value:
  description: C(sources) are the other hosts with their rights, and C(locked_out) the connected clients without a line.
  type: dict
"""

import typing as t


def hba_access(layout: t.Any, host: str, users: t.Any, seen: t.Any, adopted: bool) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import access_rules

    member = layout["hosts"][host]
    sources = access_rules.sources(layout, member, users, seen)
    return {"sources": sources, "locked_out": list(access_rules.locked_out(member, sources, seen, adopted=adopted))}


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"hba_access": hba_access}

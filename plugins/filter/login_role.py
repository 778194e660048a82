# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Names the PostgreSQL role as which a program logs in."""

from __future__ import annotations

DOCUMENTATION = r"""
name: login_role
short_description: Return the PostgreSQL role that a program uses to log in
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Two login roles take turns, so that a password changes without an outage. Both act as the role in the input.
  - The first password belongs to that role itself.
positional: _input, generation
options:
  _input:
    description: Name of the role that owns the tables.
    type: str
    required: true
  generation:
    description: Number of the present password.
    type: int
    required: true
"""

EXAMPLES = r"""
- name: Show which role an application uses to log in with its second password
  ansible.builtin.debug:
    msg: "{{ 'orders' | fraiseql.resilience.login_role(2) }}"
"""

RETURN = r"""
_value:
  description: Name of the login role.
  type: str
  sample: orders_b
"""

import typing as t


def login_role(name: t.Any, generation: t.Any) -> str:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import layout_rules

    return layout_rules.login_role(str(name), int(generation))


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[[t.Any, t.Any], str]]:
        return {"login_role": login_role}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The login roles that take turns."""

from __future__ import annotations

DOCUMENTATION = r"""
name: password_turns
short_description: The present and the former login roles of accounts
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the role C(postgresql) and of the playbook C(rotate_passwords).
positional: _input
options:
  _input:
    description: Accounts with C(name), C(password) and C(password_generation).
    type: list
    required: true
"""

EXAMPLES = r"""
- name: Show the roles that may no longer log in
  ansible.builtin.debug:
    msg: >-
      {{ (gateway_users | fraiseql.resilience.password_turns).former }}
"""

RETURN = r"""
_value:
  description: C(present) and C(former) are accounts. C(replaced_by) has the present name for each former one.
  type: dict
"""

import typing as t


def password_turns(accounts: t.Any) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory.access_rules import turns

    return turns(accounts)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"password_turns": password_turns}

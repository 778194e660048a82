# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The options of a store in pgbackrest.conf."""

from __future__ import annotations

DOCUMENTATION = r"""
name: store_options
short_description: The options of a store in pgbackrest.conf
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the role C(pgbackrest).
positional: _input
options:
  _input:
    description: An entry of C(pgbackrest_repositories).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: "{{ pgbackrest_repositories[0] | fraiseql.resilience.store_options }}"
"""

RETURN = r"""
_value:
  description: The value of each option, without the prefix of the repository's number.
  type: dict
"""

import typing as t


def store_options(store: t.Any) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import store_rules

    return store_rules.options(store)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"store_options": store_options}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a layout survives, and what it does not."""

from __future__ import annotations

DOCUMENTATION = r"""
name: layout_outlook
short_description: What a layout survives, and what it does not
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. The last lines of the playbook C(site).
positional: _input
options:
  _input:
    description: The description of the cluster.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: "{{ resilience_layout | fraiseql.resilience.layout_outlook }}"
"""

RETURN = r"""
_value:
  description: Lines for a person.
  type: list
  elements: str
"""

import typing as t


def layout_outlook(layout: t.Any) -> list[str]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import outlook_rules

    return outlook_rules.lines(layout)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"layout_outlook": layout_outlook}

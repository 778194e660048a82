# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The inventory that fits some hosts."""

from __future__ import annotations

DOCUMENTATION = r"""
name: inventory_proposal
short_description: The inventory that fits some hosts
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the playbook C(init).
positional: _input
options:
  _input:
    description: By host, the lines that it has answered.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the result
  ansible.builtin.debug:
    msg: "{{ answers | fraiseql.resilience.inventory_proposal }}"
"""

RETURN = r"""
_value:
  description: C(problems), C(members), their C(addresses), the C(engine), the C(user), and what is C(adopted).
  type: dict
"""

import typing as t


def inventory_proposal(answers: t.Any) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.inventory import proposal_rules

    return proposal_rules.propose(answers)._asdict()


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"inventory_proposal": inventory_proposal}

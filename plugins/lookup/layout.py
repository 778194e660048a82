# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The description of a cluster."""

from __future__ import annotations

DOCUMENTATION = r"""
name: layout
short_description: Describe the cluster of the task's host
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. Reads the inventory and the roles' defaults. Asks no host, and reads no secret.
"""

EXAMPLES = r"""
- name: Show which members confirm the commits of this one
  ansible.builtin.debug:
    msg: "{{ lookup('fraiseql.resilience.layout').hosts[inventory_hostname].quorum }}"
"""

RETURN = r"""
_raw:
  description: The description. C(module_utils/inventory/layout_rules.py) explains its fields.
  type: list
  elements: dict
"""

import typing as t

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils import layout


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: t.Any = None, **_options: t.Any) -> list[dict[str, t.Any]]:  # noqa: ARG002
        try:
            return [layout.described(variables, self._templar)]
        except InputError as error:
            raise AnsibleLookupError(error.as_result()["msg"]) from error

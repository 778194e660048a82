# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the roles of a host read and set up."""

from __future__ import annotations

DOCUMENTATION = r"""
name: footprints
short_description: The inputs, files, packages and units of each role of the task's host
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. The module M(fraiseql.resilience.setup_record) compares them with the host.
"""

EXAMPLES = r"""
- name: Show the files of the health agent
  ansible.builtin.debug:
    msg: "{{ lookup('fraiseql.resilience.footprints').health.paths }}"
"""

RETURN = r"""
_raw:
  description: By role, C(inputs) as a hash, C(paths), C(packages) and C(units).
  type: list
  elements: dict
"""

import typing as t

from ansible.plugins.lookup import LookupBase

from ansible_collections.fraiseql.resilience.plugins.plugin_utils import footprints, layout


class LookupModule(LookupBase):
    def run(self, terms: list[str], variables: t.Any = None, **_options: t.Any) -> list[dict[str, t.Any]]:  # noqa: ARG002
        of_roles = layout.Variables(variables, self._templar)
        return [footprints.of_host(variables["resilience_layout"], variables["inventory_hostname"], of_roles)]

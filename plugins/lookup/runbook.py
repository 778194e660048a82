# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The data of a runbook, for playbooks."""

from __future__ import annotations

DOCUMENTATION = r"""
name: runbook
short_description: Read a runbook, with the shared steps that it uses
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Reads C(runbook.yml), and replaces each C(use) with the shared step or commands.
options:
  _terms:
    description: The ID of a runbook of the collection, or the absolute path of a runbook's folder.
"""

EXAMPLES = r"""
- name: Show the steps of a runbook
  ansible.builtin.debug:
    msg: "{{ lookup('fraiseql.resilience.runbook', 'primary_crash').steps | map(attribute='title') }}"
"""

RETURN = r"""
_raw:
  description: The runbook.
  type: list
  elements: dict
"""

import typing as t

from ansible.errors import AnsibleLookupError
from ansible.plugins.lookup import LookupBase

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError
from ansible_collections.fraiseql.resilience.plugins.plugin_utils.runbooks import catalogue


class LookupModule(LookupBase):
    """Reads files of the control node."""

    def run(self, terms: list[str], variables: t.Any = None, **options: t.Any) -> list[t.Any]:
        self.set_options(var_options=variables, direct=options)
        try:
            return [catalogue.source(catalogue.RUNBOOKS, str(term)).document for term in terms]
        except InputError as error:
            raise AnsibleLookupError(error.as_result()["msg"]) from error

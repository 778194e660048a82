# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds variables without a value, also if another lookup should have read the value from a vault."""

from __future__ import annotations

DOCUMENTATION = r"""
name: missing_secrets
short_description: Find variables that have no value, and the reason
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Evaluates each variable. A template cannot do this itself, because it would stop at the first vault that does not
    answer.
  - Returns the names and the reason, never a value.
options:
  _terms:
    description: Names of the variables.
    required: true
"""

EXAMPLES = r"""
- name: Check that the host's secrets are set
  ansible.builtin.assert:
    that: query('fraiseql.resilience.missing_secrets', 'resilience_probe_password') | length == 0
"""

RETURN = r"""
_raw:
  description: A text for each reason, with the names of the variables. Empty if all variables have a value.
  type: list
  elements: str
  sample: ["resilience_monitor_password, resilience_probe_password (empty or not set)"]
"""

import typing as t

from ansible.errors import AnsibleError
from ansible.plugins.lookup import LookupBase

#: In a list of repositories or receivers, these fields must not be empty.
FIELDS: t.Final = ("key", "secret", "to", "url")


class LookupModule(LookupBase):
    """Evaluates the variables of the task's host."""

    def run(self, terms: list[str], variables: t.Any = None, **options: t.Any) -> list[str]:
        self.set_options(var_options=variables, direct=options)
        names: dict[str, list[str]] = {}
        for name in terms:
            if reason := self._lacking((variables or {}).get(name)):
                names.setdefault(reason, []).append(name)
        return [f"{', '.join(those)} ({reason})" for reason, those in names.items()]

    def _lacking(self, raw: t.Any) -> str:
        """Why there is no value; empty if there is one."""
        try:
            value = self._templar.template(raw)
        except AnsibleError as error:
            return str(error).strip()
        entries = [one for one in value if isinstance(one, dict)] if isinstance(value, list) else []
        if empty := [field for field in FIELDS if any(field in one and not one[field] for one in entries)]:
            return f"empty: {', '.join(empty)}"
        return "" if value else "empty or not set"

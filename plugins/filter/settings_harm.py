# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds harmful settings of PostgreSQL; module_utils/configuration/harm_rules.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
name: settings_harm
short_description: Valid settings of PostgreSQL that harm the cluster
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Finds settings that hide or destroy damaged data, stop clients, or can exhaust the disk or the memory.
options:
  _input:
    description: Settings of PostgreSQL, by name.
    type: dict
    required: true
  owned:
    description: Settings that are refused with any value, each with the reason.
    type: dict
  sessions:
    description: How many sessions may run a query at the same time.
    type: int
    default: 0
  memory_mb:
    description: The host's memory in MB. V(0) means unknown.
    type: int
    default: 0
"""

EXAMPLES = r"""
- name: Refuse harmful settings
  ansible.builtin.assert:
    that: (postgresql_settings | fraiseql.resilience.settings_harm).refused | length == 0
"""

RETURN = r"""
_value:
  description: The lists C(refused) and C(warnings). Each entry names a setting and its harm.
  type: dict
"""

import typing as t


def settings_harm(
    settings: t.Mapping[str, t.Any], owned: t.Mapping[str, str] | None = None, sessions: int = 0, memory_mb: int = 0
) -> dict[str, list[str]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import harm_rules

    return {
        "refused": harm_rules.refused(settings, owned or {}),
        "warnings": harm_rules.warnings(settings, int(sessions), int(memory_mb)),
    }


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., dict[str, list[str]]]]:
        return {"settings_harm": settings_harm}

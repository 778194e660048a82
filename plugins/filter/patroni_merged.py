# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applies a change to a configuration of Patroni."""

from __future__ import annotations

DOCUMENTATION = r"""
name: patroni_merged
short_description: Apply a change to a configuration of Patroni
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Works like C(patronictl edit-config). Dictionaries are merged, and V(null) removes a setting.
positional: change
options:
  _input:
    description: The configuration.
    type: dict
    required: true
  change:
    description: The settings that change.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show the configuration without pg_hba
  ansible.builtin.debug:
    msg: "{{ config | fraiseql.resilience.patroni_merged({'postgresql': {'pg_hba': none}}) }}"
"""

RETURN = r"""
_value:
  description: The configuration after the change.
  type: dict
"""

import typing as t


def patroni_merged(config: t.Mapping[str, t.Any], change: t.Mapping[str, t.Any]) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.patroni import merged

    return merged(config, change)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., dict[str, t.Any]]]:
        return {"patroni_merged": patroni_merged}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a configuration change."""

from __future__ import annotations

DOCUMENTATION = r"""
name: trial_state
short_description: Whether a configuration change goes on, and its checks
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the playbook C(configure).
positional: _input, hosts, answering, playbook
options:
  _input:
    description: The variable C(hostvars).
    type: dict
    required: true
  hosts:
    description: All hosts of the change.
    type: list
    required: true
  answering:
    description: The hosts that are still in the play.
    type: list
    required: true
  playbook:
    description: V(configure) or V(site).
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show why the change is undone
  ansible.builtin.debug:
    msg: >-
      {{ (hostvars | fraiseql.resilience.trial_state(ansible_play_hosts_all, ansible_play_hosts, 'site')).refused }}
"""

RETURN = r"""
_value:
  description: C(module_utils/configuration/trial_rules.py) explains its fields.
  type: dict
"""

import typing as t


def trial_state(hostvars: t.Any, hosts: t.Iterable[str], answering: t.Any, playbook: str) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.trial_rules import state

    return state({name: hostvars[name] for name in hosts}, answering, playbook)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"trial_state": trial_state}

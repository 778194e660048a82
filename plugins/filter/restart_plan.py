# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the order in which members restart; configuration/restart_rules.py computes it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: restart_plan
short_description: Order in which members restart for settings that wait for it
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Some settings must not be lower on a standby than on its primary. If such a setting rises, the standbys restart
    first.
  - If such a setting falls, the primary restarts first.
positional: _input
options:
  _input:
    description: >-
      State of each member's server, a dict with C(name), C(primary), C(limits) and C(fixed). C(fixed) lists the
      settings that only a restart changes. Each is a list of the name, the value in use, the value in the configuration
      files, the same without this collection's file, and whether the setting waits for a restart. If the member will
      get another file, C(file) is its text.
    type: list
    elements: dict
    required: true
  allowed:
    description: Whether standbys may restart.
    type: bool
    required: true
  primary_allowed:
    description: Whether the primary may restart, which disconnects its clients.
    type: bool
    required: true
  playbook:
    description: The playbook that restarts the members. V(configure) restarts a primary through a switchover.
    type: str
    choices: [site, configure]
    default: site
"""

EXAMPLES = r"""
- name: Show which members restart
  ansible.builtin.debug:
    msg: "{{ answers | fraiseql.resilience.restart_plan(allowed=true, primary_allowed=false) }}"
"""

RETURN = r"""
_value:
  description: >-
    A dict with C(now), the members to restart, in this order; C(switches), whether the primary restarts after them,
    through a switchover; C(falling), the settings because of which the primary restarts first; C(later), the members
    that still need a restart; C(settings); C(primary); and C(steps), the playbooks that restart the later members, each
    with C(does), C(playbook) and C(variables).
  type: dict
"""

import dataclasses
import typing as t


def restart_plan(
    said: t.Sequence[dict[str, t.Any]], allowed: bool, primary_allowed: bool, playbook: str = "site"
) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.restart_rules import (
        Fixed,
        Member,
        plan,
        waiting,
    )

    members = [
        Member(
            str(one["name"]), bool(one["primary"]), waiting([Fixed(*fixed) for fixed in one["fixed"]], one.get("file")),
            {str(name): int(value) for name, value in one["limits"].items()},
        )
        for one in said
    ]  # fmt: skip
    return dataclasses.asdict(plan(members, allowed=allowed, primary_allowed=primary_allowed, playbook=playbook))


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., dict[str, t.Any]]]:
        return {"restart_plan": restart_plan}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which roles the playbook site runs, and where."""

from __future__ import annotations

DOCUMENTATION = r"""
name: site_plan
short_description: The hosts on which each role runs
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. Combines the answers of M(fraiseql.resilience.setup_record) within each cluster.
positional: _input, hosts
options:
  _input:
    description: The variable C(hostvars).
    type: dict
    required: true
  hosts:
    description: The hosts of the run. Each has registered C(site_look).
    type: list
    required: true
"""

EXAMPLES = r"""
- name: Show where the role gateway runs
  ansible.builtin.debug:
    msg: >-
      {{ (hostvars | fraiseql.resilience.site_plan(ansible_play_hosts)).gateway | default([]) }}
"""

RETURN = r"""
_value:
  description: By role, its hosts. C(any) are all hosts of the clusters in which a role runs.
  type: dict
"""

import typing as t


def site_plan(hostvars: t.Any, hosts: t.Iterable[str]) -> dict[str, list[str]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration.setup_rules import hosts_by_role

    clusters: dict[str, dict[str, t.Any]] = {}
    for name in hosts:
        host = hostvars[name]
        clusters.setdefault(host["resilience_cluster"], {})[name] = host
    plan: dict[str, list[str]] = {"any": []}
    for cluster in clusters.values():
        roles = {name: host["resilience_host"]["roles"] for name, host in cluster.items()}
        running = hosts_by_role(roles, {name: host["site_look"]["due"] for name, host in cluster.items()})
        for role, names in (running | {"any": list(cluster) if running else []}).items():
            plan.setdefault(role, []).extend(names)
    return plan


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"site_plan": site_plan}

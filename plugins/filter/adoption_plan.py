# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the adoption of a running cluster; adoption/plan_rules.py computes it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: adoption_plan
short_description: Plan the adoption of a cluster that the collection did not set up
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Checks that the hosts are one healthy cluster, and that the adoption weakens neither its commits nor its backups.
positional: _input
options:
  _input:
    description: By host, the result C(host) of M(fraiseql.resilience.adoption_info).
    type: dict
    required: true
  confirmations:
    description: By member, how many standbys confirm its commits according to the inventory.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Show what prevents the adoption
  ansible.builtin.debug:
    msg: "{{ (hosts | fraiseql.resilience.adoption_plan(confirmations={'pg-a1': 1, 'pg-a2': 1})).obstacles }}"
"""

RETURN = r"""
_value:
  description: The plan.
  type: dict
  contains:
    adopts:
      description: Whether there is something to adopt, and nothing prevents it.
      type: bool
    obstacles:
      description: Why the cluster cannot be adopted, each with what to do.
      type: list
      elements: str
    notes:
      description: What the adoption keeps and changes, for a person.
      type: list
      elements: str
    primary:
      description: Name of the primary.
      type: str
    members:
      description: The members that have the operator's data.
      type: list
      elements: str
    interim:
      description: The primary's C(synchronous_standby_names) until the standbys have their new names, or V(null).
      type: str
    records:
      description: By member, its port, the operator's values that stay, and the operator's lines in C(pg_hba.conf).
      type: dict
    slots:
      description: The slots that the standbys use.
      type: list
      elements: str
    inheritance:
      description: The operator's settings and rules that a new member gets. It may contain secrets.
      type: dict
    restart_seconds:
      description: An estimate of how long clients cannot write while the primary restarts.
      type: int
"""

import dataclasses
import typing as t


def adoption_plan(hosts: t.Mapping[str, t.Any], confirmations: t.Mapping[str, int]) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.adoption.plan_rules import plan

    made = plan(hosts, confirmations)
    return {field.name: getattr(made, field.name) for field in dataclasses.fields(made)}


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., dict[str, t.Any]]]:
        return {"adoption_plan": adoption_plan}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the runbook etcd_lost; recovery/etcd_rules.py computes it."""

from __future__ import annotations

DOCUMENTATION = r"""
name: etcd_plan
short_description: Plan the start of an etcd that has lost its majority
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Internal. A step of the runbook C(etcd_lost).
positional: _input
options:
  _input:
    description: By host of etcd, a list with V(data) if it has some, and V(replaced) if an earlier run did not end.
    type: dict
    required: true
  members:
    description: The members in the inventory.
    type: list
    required: true
  cluster:
    description: The result of M(fraiseql.resilience.cluster_info).
    type: dict
    required: true
  informed:
    description: The running members whose Patroni answers.
    type: list
    required: true
  chosen:
    description: The leader that a person has named, with consent to the loss of the commits that it lacks.
    type: str
"""

EXAMPLES = r"""
- name: Show the plan
  ansible.builtin.debug:
    msg: "{{ found | fraiseql.resilience.etcd_plan(members=['a', 'b'], cluster=cluster, informed=['a']) }}"
"""

RETURN = r"""
_value:
  description: The fields C(anew), C(said), C(is_refused), C(stopped) and C(restarted).
  type: dict
"""

import dataclasses
import typing as t


def etcd_plan(hosts: t.Mapping[str, t.Collection[str]], **seen: t.Any) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.etcd_rules import plan

    made = plan(hosts, **seen)
    return {field.name: getattr(made, field.name) for field in dataclasses.fields(made)}


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., dict[str, t.Any]]]:
        return {"etcd_plan": etcd_plan}

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: drill_plan_info
short_description: Decide whether a drill may run, and describe its fault
description:
  - Outside a lab, the module fails unless the inventory allows the scenario, the cluster can be recovered, a backup was
    verified recently, and no incident is open.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  scenario:
    description: Name of the scenario.
    type: str
    required: true
  options:
    description: The variables C(resilience_drill_*), without this prefix.
    type: dict
    default: {}
  allowed:
    description: The scenarios that the inventory allows.
    type: list
    elements: str
    default: []
  layout:
    description: The description of the cluster.
    type: dict
    required: true
  cluster:
    description: The result of M(fraiseql.resilience.cluster_info) for a healthy cluster.
    type: dict
    required: true
  hosts:
    description: >-
      By host, which of the words C(answers), C(lab), C(nft) and C(drill) describe it. Empty if it does not answer.
    type: dict
    required: true
  fenceable:
    description: The hosts that have a fence agent.
    type: list
    elements: str
    default: []
  status:
    description: RV(fraiseql.resilience.readiness_info#module:status). A lab needs none.
    type: dict
  incidents:
    description: The open incidents.
    type: list
    elements: str
    default: []
"""

EXAMPLES = r"""
- name: Plan the drill
  fraiseql.resilience.drill_plan_info:
    scenario: primary_crash
    layout: "{{ resilience_layout }}"
    cluster: "{{ cluster }}"
    hosts: {pg-a1: [answers, lab], pg-a2: [answers, lab]}
  register: drill_plan
"""

RETURN = r"""
in_lab:
  description: Whether the cluster belongs to a lab.
  type: bool
  returned: success
needs_lab:
  description: Whether the fault may be injected only there.
  type: bool
  returned: success
kind:
  description: How the fault is made, for a scenario that has a choice.
  type: str
  returned: success
victims:
  description: The hosts that the fault takes away, the primary first.
  type: list
  elements: str
  returned: success
seconds:
  description: Seconds after which the fault ends by itself.
  type: int
  returned: success
deadlines:
  description: For the option C(deadlines) of M(fraiseql.resilience.recovery_objectives_info).
  type: dict
  returned: success
monitor:
  description: The observer whose Prometheus is asked.
  type: str
  returned: success
repo:
  description: The last repository in an object store, or null.
  type: int
  returned: success
runbooks:
  description: The runbooks that match the fault on this cluster. The drill expects one of them to be recognised.
  type: list
  elements: str
  returned: success
standby:
  description: The member that the drill V(standby_lost) stops, or null if there is no standby.
  type: str
  returned: success
blocks_commits:
  description: Whether commits wait for a standby that the fault stops. Clients may then give up.
  type: bool
  returned: success
lines:
  description: The plan for people.
  type: list
  elements: str
  returned: success
assumed:
  description: What the RTO of this drill does not include.
  type: list
  elements: str
  returned: success
not_tested:
  description: What this kind of the fault does not prove.
  type: list
  elements: str
  returned: success
"""

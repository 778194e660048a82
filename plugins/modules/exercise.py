#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin exercise, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: exercise
short_description: Prepare a tabletop exercise, or judge an exercise
description:
  - Writes a page for players, a page for the facilitator and an empty record from a runbook.
  - With O(record) or O(kind=communication), returns a report for M(fraiseql.resilience.evidence) instead.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: full
    details: An existing record is never replaced.
options:
  kind:
    description: The kind of exercise.
    type: str
    choices: [tabletop, communication]
    required: true
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  runbook:
    description: The runbook of a tabletop exercise.
    type: str
  runbooks:
    description: Directory with a subdirectory for each runbook. The default is the directory of this collection.
    type: path
  directory:
    description: Directory for the files on the control node.
    type: path
    default: reports
  record:
    description: The result of a tabletop exercise. The empty record explains its fields.
    type: dict
  people:
    description: The contacts of the continuity plan.
    type: dict
    default: {}
  answers:
    description: The answers that M(fraiseql.resilience.contact_trial) returns.
    type: dict
    default: {}
  by_hand:
    description: For people without a receiver, the time until they answered a call, such as V(4 min), or V(never).
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Prepare a tabletop exercise
  fraiseql.resilience.exercise:
    kind: tabletop
    cluster: orders
    runbook: region_lost
"""

RETURN = r"""
runbook:
  description: The runbook's complete name.
  returned: if O(kind=tabletop)
  type: str
files:
  description: Paths of the two pages and of the record.
  returned: if O(kind=tabletop), without O(record)
  type: list
  elements: str
report:
  description: The checks and details of the exercise.
  returned: with O(record) or O(kind=communication)
  type: dict
"""

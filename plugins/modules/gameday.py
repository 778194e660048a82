#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin gameday, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: gameday
short_description: Plan which scenario is drilled when
description:
  - Reads the evidence of drills and trainings on the control node, and plans the next game days. Scenarios that never
    passed come first, then those that passed longest ago. Of two equal scenarios, the more severe one comes first. A
    drill that did not pass does not count.
  - The module reads only the newest 100 drills and the newest 100 trainings of the cluster. Evidence that was changed
    after it was sealed does not count, and RV(problems) names it.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  diff_mode:
    support: full
  idempotent:
    support: full
    details: The same evidence gives the same plan for the same days. Without O(start), the days move with the date.
options:
  name:
    description: Name of the cluster.
    type: str
    required: true
  engine:
    description: The cluster's failover engine. The plan omits runbooks for another engine.
    type: str
    choices: [manual, patroni]
  start:
    description:
      - The plan starts on the first O(weekday) on or after this day, such as V(2027-01-04). The default is tomorrow, in
        UTC.
    type: str
  weeks:
    description: Number of weeks, at most 53. If there are not enough scenarios, they repeat.
    type: int
    default: 13
  per_week:
    description: Number of scenarios on each game day.
    type: int
    default: 1
  weekday:
    description: Weekday of the game days, from V(monday) to V(friday).
    type: str
    default: tuesday
  people:
    description: Names of those who lead, in turn.
    type: list
    elements: str
    default: []
  evidence:
    description: Directory on the control node with the evidence of operations.
    type: path
    default: evidence
  directory:
    description: Directory with a subdirectory for each runbook. The default is the directory of this collection.
    type: path
  file:
    description: Markdown file on the control node for the plan. The module writes it only if it differs.
    type: path
seealso:
  - module: fraiseql.resilience.training
"""

EXAMPLES = r"""
- name: Plan the game days of the next quarter
  fraiseql.resilience.gameday:
    name: orders
    people: [anna, ben]
    file: gamedays.md
  register: planned
"""

RETURN = r"""
plan:
  description: >-
    The scenarios in chronological order, with C(date), C(scenario), C(title), C(severity), C(leads), and the C(command)
    that starts the drill. C(drilled) and C(verdict) are those of the last drill or training, or empty.
  returned: success
  type: list
  elements: dict
left_out:
  description: Runbooks that cannot be drilled, with the reason.
  returned: success
  type: dict
problems:
  description: Evidence that does not count, with the reason.
  returned: success
  type: list
  elements: str
table:
  description: The plan as lines of text.
  returned: success
  type: list
  elements: str
file:
  description: Path of the Markdown file; null without O(file).
  returned: success
  type: str
"""

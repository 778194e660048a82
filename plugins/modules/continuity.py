#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin continuity, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: continuity
short_description: Check a continuity plan against signed evidence
description:
  - Compares the plan with itself, the inventory, the repositories and the signed evidence. Prints each contradiction
    and each promise without proof, with its line.
  - Fails only if the file is not a valid plan. Read RV(verdict).
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: The page contains the time of the check.
options:
  state:
    description:
      - V(read) only validates the file. V(checked) checks the plan and writes the page. V(reviewed) checks the plan and
        prints what is due.
      - V(checked) and V(reviewed) need the groups that M(fraiseql.resilience.confirmation) returns.
    type: str
    choices: [read, checked, reviewed]
    default: checked
  file:
    description: The plan. By default C(resilience_continuity_file), or C(continuity.yml) beside the inventory.
    type: path
  cluster:
    description: The cluster that the plan must name.
    type: str
  evidence:
    description: Directory of the evidence on the control node.
    type: path
    default: evidence
  timelines:
    description: The timelines that M(fraiseql.resilience.recovery_window_info) returns.
    type: list
    elements: dict
    default: []
  backups:
    description: The backups that M(fraiseql.resilience.pgbackrest_info) returns.
    type: list
    elements: dict
    default: []
  problems:
    description: What could not be read from the hosts. Each text becomes a finding with the verdict C(unknown).
    type: list
    elements: str
    default: []
  directory:
    description: Directory for the page on the control node.
    type: path
    default: reports
"""

EXAMPLES = r"""
- name: Validate the continuity plan
  fraiseql.resilience.continuity:
    state: read
    file: continuity.yml
"""

RETURN = r"""
file:
  description: Path of the plan.
  returned: success
  type: str
cluster:
  description: The cluster that the plan names.
  returned: success
  type: str
people:
  description: The plan's contacts.
  returned: success
  type: dict
since:
  description: First day of the review interval.
  returned: success
  type: str
verdict:
  description: V(failed) with a contradiction, else V(unknown) if a promise has no proof, else V(passed).
  returned: unless O(state=read)
  type: str
findings:
  description: Each with C(check), C(verdict), C(path), C(line), C(other_lines), C(text), C(evidence), C(next_command).
  returned: unless O(state=read)
  type: list
  elements: dict
due:
  description: What is due, each with C(date), C(owner) and C(task).
  returned: unless O(state=read)
  type: list
  elements: dict
html:
  description: Path of the page.
  returned: if O(state=checked)
  type: str
json:
  description: Path of a file with RV(verdict), RV(findings) and RV(due).
  returned: if O(state=checked)
  type: str
"""

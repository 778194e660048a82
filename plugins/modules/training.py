#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: training
short_description: Run a training with a fault that the trainee does not know
description:
  - The playbook C(training) uses this module. One run starts a training, and a later run ends it. A restart of the
    control node between them does no harm.
  - V(started) draws a runbook whose folder has C(inject.yml), C(respond.yml) and C(verify.yml), and creates its fault
    in a separate run of Ansible. The output of that run goes to a private file, so neither the screen nor the evidence
    names the scenario.
  - Times are in UTC from the control node's clock, because a monotonic clock does not survive a reboot. If that clock
    was set back, the duration is unknown.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: none
    details: While a training runs on a cluster, a second one is refused.
options:
  state:
    description:
      - V(started) creates the fault. In check mode, it lists the runbooks that could be drawn.
      - V(ended) runs the C(verify.yml) of the scenario and stops the clock. V(given_up) only stops the clock.
      - V(judged) returns what the trainee did, and the result. Run it before the fault is undone, and with evidence
        open.
      - V(recorded) appends O(line) to O(record), and deletes the data of the training.
    type: str
    choices: [started, ended, given_up, judged, recorded]
    default: started
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  trainee:
    description: Name of the trainee. Required for O(state=started).
    type: str
  scenario:
    description: Name of the runbook. By default the module draws one at random.
    type: str
  seed:
    description: >-
      Text that decides the draw. The same seed draws the same scenario from the same runbooks. By default it is random.
    type: str
  seconds:
    description: Seconds after which the fault ends by itself, at least 60.
    type: int
    default: 3600
  left:
    description: >-
      Names of the faults that still exist, by host, for O(state=judged). Null for a host that did not answer.
    type: dict
    default: {}
  line:
    description: Return value RV(line) of O(state=judged), for O(state=recorded).
    type: dict
  evidence:
    description: Folder with the evidence of operations, on the control node.
    type: path
    default: evidence
  record:
    description: >-
      File on the control node to which the module adds a line for each training. By default C(training.jsonl) in
      O(evidence).
    type: path
  directory:
    description: Folder that contains one folder for each runbook. By default the runbooks of this collection.
    type: path
seealso:
  - module: fraiseql.resilience.runbook
"""

EXAMPLES = r"""
- name: Create a fault that Anna does not know
  fraiseql.resilience.training:
    cluster: lab
    trainee: anna
  register: training
"""

RETURN = r"""
possible:
  description: Names of the runbooks that could be drawn.
  returned: in check mode, with O(state=started)
  type: list
  elements: str
left_out:
  description: Names of the other runbooks, each with the reason why it cannot be used.
  returned: in check mode, with O(state=started)
  type: dict
fault_utc:
  description: When the fault was created, in UTC.
  returned: with O(state=started)
  type: str
trainee:
  description: Name of the trainee.
  returned: with O(state=started), O(state=ended) or O(state=given_up)
  type: str
scenario:
  description: Name of the runbook.
  returned: with O(state=ended) or O(state=given_up), but not in check mode
  type: str
line:
  description:
    - The record of the training.
    - C(seconds) has the times from the fault to the C(first_step) and until the recovery was C(verified). They are null
      if they are unknown.
    - C(steps) lists the steps that were C(done) and C(missed). Steps that are C(not_recorded) may have been done by
      hand.
    - C(fault_ended_by_itself) is null if this is unknown.
  returned: with O(state=judged)
  type: dict
files:
  description: Files for the evidence. Keys are their names there, values their present paths.
  returned: with O(state=judged)
  type: dict
path:
  description: Path of the file with the records.
  returned: with O(state=recorded)
  type: str
"""

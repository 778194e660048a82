#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: require
short_description: Require a condition, or fail with the next command to type
description:
  - Like M(ansible.builtin.assert), but an unmet condition ends in the same message and fields as every other error of
    this collection.
  - The next command is complete. It names the running C(ansible-playbook), the inventory, and the variables of the
    command line, so it works when it is copied. In AWX it names the playbook and its extra variables.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  that:
    description: One condition or a list of conditions, as M(ansible.builtin.assert) takes them.
    type: raw
    required: true
  message:
    description: What failed, with the value.
    type: str
    required: true
  kind:
    description: Whether the input or the state of the cluster is wrong.
    type: str
    choices: [state, input]
    default: state
  codes:
    description: Stable words for the faults. A test in a runbook reads them as C(steps.<step>.codes).
    type: list
    elements: str
    default: []
  given:
    description: The wrong value.
    type: raw
  possible:
    description: The values that are possible.
    type: raw
  next_step:
    description: What to do next, in words. It may be left out where a command is advised.
    type: str
  next_playbook:
    description: >-
      Playbook that solves the problem, such as V(rejoin). The cluster and its confirmation are added to the command.
    type: str
  next_variables:
    description:
      - Variables for O(next_playbook), or for the running playbook if O(next_playbook) is not given.
      - A variable with the value V(null) is removed from the command.
    type: dict
  next_shell:
    description: Command to run as root on O(next_host).
    type: str
  next_host:
    description: Host for O(next_shell). By default the host of the task.
    type: str
  changed:
    description: Whether the run counts as changed, even if no task has reported a change.
    type: bool
    default: false
"""

EXAMPLES = r"""
- name: Check that the cluster has a primary
  fraiseql.resilience.require:
    that: cluster.primary is not none
    message: "Cluster {{ resilience_cluster }} has no primary"
    next_playbook: failover
"""

RETURN = r"""
msg:
  description: The complete error message. The next command is on a line of its own.
  returned: failure
  type: str
next_command:
  description: The complete next command.
  returned: failure, when a playbook or a shell command is advised
  type: str
  sample: >-
    .venv/bin/ansible-playbook -i inventory.yml fraiseql.resilience.failover -e resilience_cluster=orders
    -e resilience_confirm=orders
codes:
  description: The value of O(codes).
  returned: failure
  type: list
  elements: str
assertion:
  description: The condition that is not met.
  returned: failure
  type: str
"""

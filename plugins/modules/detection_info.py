#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module detection_info: reads the state on the observer. The action plugin detection compares it with the runbooks."""

from __future__ import annotations

DOCUMENTATION = r"""
module: detection_info
short_description: Find the severity of a fault and the matching runbook
description:
  - Runs on an observer. At the same time, it reads the health agents of all hosts that have one, the hazards
    that M(fraiseql.resilience.cluster_info) finds, whether SSH answers on each host, and the firing alerts if
    P(fraiseql.resilience.monitoring#role) is set up.
  - The control node compares the result with the signs of each runbook. If a member's health agent does not answer, the
    control node also asks the fence agent whether the host is on.
  - Each sign that is present raises a runbook's score. Each absent sign lowers the score, and so does, a little, each
    problem that the runbook does not explain. A fault that another component causes does not count.
  - The severity depends on the effect on users, the data at risk, the remaining redundancy, and the burn rate of the
    error budget. A person can raise the severity at any time, but needs a reason to lower it.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  within:
    description:
      - Seconds to repeat the check until a runbook is recognised. A runbook is recognised when it is first in two
        checks in a row, a second apart, with a score above 0.5.
      - With V(0), there is one check, and only the score decides. If no runbook is recognised and a health check is
        unknown, for example because PostgreSQL has just restarted, the module repeats the check for up to 3 s.
    type: float
    default: 0
  directory:
    description: >-
      Directory on the control node with a subdirectory for each runbook. The default is the directory of this
      collection.
    type: path
  deadline:
    description:
      - Seconds that one check may take, even if hosts do not answer. Each host has half of this time.
      - A check may take twice as long if a primary answers but does not commit.
    type: float
    default: 2.0
  severity:
    description: The severity that a person reports.
    type: str
    choices: [sev1, sev2, sev3]
  severity_reason:
    description: The reason for O(severity). Required if it is lower than the computed severity.
    type: str
    default: ""
  budget_burn:
    description: Burn rate of the error budget, if it is known. V(1) is the rate that the objective allows.
    type: float
  shown:
    description: RV(screen) of an earlier check. The module prints it on the terminal, and checks nothing.
    type: list
    elements: str
  places:
    description:
      - The addresses that the observer checks. The action plugin sets this option from the inventory, so a task cannot
        set it.
    type: dict
  descriptor:
    description: File that describes the cluster. Role P(fraiseql.resilience.observer#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/observer.json
seealso:
  - module: fraiseql.resilience.cluster_info
  - module: fraiseql.resilience.runbook_lint_info
"""

EXAMPLES = r"""
- name: Check for up to a minute until a runbook is recognised
  fraiseql.resilience.detection_info:
    within: 60
  register: detected

- name: Show the most likely runbook
  ansible.builtin.debug:
    msg: "{{ detected.ranked | map(attribute='runbook') | first | default('none') }}"
"""

RETURN = r"""
cluster:
  description: Name of the cluster.
  returned: success
  type: str
ranked:
  description: Runbooks with a score above 0, best first.
  returned: success
  type: list
  elements: dict
  contains:
    runbook:
      description: Id of the runbook.
      type: str
    title:
      description: The fault that the runbook is for.
      type: str
    severity:
      description: The runbook's own severity.
      type: str
    severity_rule:
      description: Which facts change this severity.
      type: str
    score:
      description: Score from 0 to 1.
      type: float
    signs_for:
      description: Signs that are present.
      type: list
      elements: str
    signs_against:
      description: Signs that are absent.
      type: list
      elements: str
    signs_unseen:
      description: Signs that could not be checked.
      type: list
      elements: str
    alerts:
      description: Firing alerts that the runbook names.
      type: list
      elements: str
    unexplained:
      description: Problems that the runbook does not explain.
      type: list
      elements: str
recognised:
  description: Whether the first runbook is recognised.
  returned: success
  type: bool
seconds:
  description: Seconds until the runbook was recognised, or until the last check.
  returned: success
  type: float
  sample: 3.1
next_command:
  description: >-
    The complete command that runs RV(next_playbook).
  returned: success
  type: str
verdict:
  description: >-
    V(passed) if a runbook is recognised, or if everything was checked and nothing is wrong. Otherwise V(unknown).
  returned: success
  type: str
wrong:
  description: All problems.
  returned: success
  type: list
  elements: str
unexplained:
  description: Problems that the first runbook does not explain.
  returned: success
  type: list
  elements: str
unseen:
  description: Everything that could not be checked.
  returned: success
  type: list
  elements: str
members_seen:
  description: Whether the observer could query the members. One that is not set up cannot.
  type: bool
  returned: success
blind:
  description: Whether no health agent, no member and no Prometheus answered.
  returned: success
  type: bool
next_playbook:
  description: >-
    V(runbook) if the first runbook has a score above 0.5, supports the engine, and has the primary's name if it needs
    it. Otherwise V(site), V(failover), V(rejoin) or null.
  returned: success
  type: str
left_to_people:
  description: Runbooks for faults that no check can detect. A person must notice them.
  returned: success
  type: list
  elements: str
severity:
  description: The severity; null if nothing is wrong.
  returned: success
  type: str
  sample: sev1
severity_computed:
  description: The severity computed from the facts.
  returned: success
  type: str
severity_given:
  description: The severity that a person reported; null if there is none.
  returned: success
  type: str
severity_given_reason:
  description: The reason for RV(severity_given).
  returned: success
  type: str
severity_reasons:
  description: The facts that led to the severity, worst first.
  returned: success
  type: list
  elements: str
screen:
  description: The whole result as lines of text.
  returned: success
  type: list
  elements: str
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.signs_facts import look


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "within": {"type": "float", "default": 0},
            "directory": {"type": "path"},
            "deadline": {"type": "float", "default": 2.0},
            "severity": {"type": "str", "choices": ["sev1", "sev2", "sev3"]},
            "severity_reason": {"type": "str", "default": ""},
            "budget_burn": {"type": "float"},
            "shown": {"type": "list", "elements": "str"},
            "places": {"type": "dict"},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/observer.json"},
        },
        supports_check_mode=True,
    )
    params = module.params
    module.exit_json(changed=False, seen=look(params["places"], params["descriptor"], params["deadline"]))


if __name__ == "__main__":
    main()

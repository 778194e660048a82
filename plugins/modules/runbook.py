#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: runbook
short_description: List, show, check or run a runbook
description:
  - Runs the steps of a runbook in order. Each step is a separate run of C(ansible-playbook) on the control node, with
    the inventory, variables, passwords and vault secrets of this run. The outcome of a step decides which step comes
    next.
  - If a question needs a person, the run ends there. It prints each possible answer with its consequence, and the
    complete command that gives this answer and continues. The evidence holds the question, the answer, its author and
    its time.
  - A decision needs no person if a check has found the fact that decides. The evidence then says that the playbook
    decided.
  - The next run continues where the last one ended, even if that one was killed. It repeats the checks since the last
    change, but no changes. If a check now has another outcome, the run ignores O(answers) and continues from that
    check.
  - The beginning and the outcome of each step are in the evidence before the next step begins. When the runbook ends,
    the evidence is sealed with the verdict of that end, and signed if there is a key. Inside another operation, the
    runbook has evidence of its own.
  - A step that takes longer than its C(seconds) is stopped, and its outcome is unknown.
  - A second run on the same cluster is refused if both runs use the same control node and O(evidence_directory).
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
attributes:
  check_mode:
    details: In check mode, O(state=run) does the same as O(state=checked).
  idempotent:
    support: none
    details: After a runbook has ended, the next run does all steps again. Its operations can safely run again.
options:
  state:
    description:
      - V(listed) lists all runbooks. V(shown) prints one.
      - V(checked) is a dry run against the cluster. It runs checks and plans, and changes nothing. It returns what a
        run would change, and what it would ask a person.
      - V(run) runs the runbook. The playbook C(runbook) asks for a confirmation first. Your own playbooks must do this
        themselves.
    type: str
    required: true
    choices: [listed, shown, checked, run]
  runbook:
    description: Name of the runbook. The beginning of the name is enough if no other name begins with it.
    type: str
  directory:
    description: Folder that contains one folder for each runbook. By default the runbooks of this collection.
    type: path
  cluster:
    description: Name of the cluster. Required for O(state=checked) and O(state=run).
    type: str
  parameters:
    description:
      - Values of the runbook's parameters, by name. C(CLUSTER) and C(STANZA) are set automatically.
      - If every path through the runbook needs a parameter, it is required from the beginning. Any other one is
        required when its step begins.
    type: dict
    default: {}
  answers:
    description:
      - Answers by step, as C(on_purpose=resume) or as a dictionary.
      - The answer to a decision is the name of the next step, the number of the answer, or V(unknown). The answer to a
        step that a person does by hand is V(done), V(failed) or V(unknown). Any other answer is refused, and the error
        lists the possible ones.
      - An answer takes precedence over the test of a decision. A second answer to the same step has the key
        C(<step>:2), as in the command that the run prints.
    type: dict
    default: {}
  way:
    description:
      - V(ansible) runs the playbook or module of each step.
      - V(hand) runs the shell commands of each step, to prove that they have the same result. Exit code 0 is a success,
        1 a failure, any other one unknown.
    type: str
    choices: [ansible, hand]
    default: ansible
  overdue:
    description: What to do if the review of the runbook is overdue. V(warn) returns a warning, V(refuse) fails.
    type: str
    choices: [warn, refuse]
    default: warn
  anew:
    description: Whether to begin with the first step, even if an earlier run can be continued.
    type: bool
    default: false
  drill:
    description: Whether O(answers) are the data of a drill. The evidence then says that no person was asked.
    type: bool
    default: false
  evidence_directory:
    description: Folder for the evidence, on the control node.
    type: path
    default: evidence
requirements:
  - setpriv (util-linux) on the control node, to stop the current step when its run is killed
seealso:
  - module: fraiseql.resilience.runbook_lint_info
  - module: fraiseql.resilience.evidence
"""

EXAMPLES = r"""
- name: List all runbooks
  fraiseql.resilience.runbook:
    state: listed

- name: Check what a run would do now
  fraiseql.resilience.runbook:
    state: checked
    runbook: replay_paused
    cluster: orders

- name: Run the runbook
  fraiseql.resilience.runbook:
    state: run
    runbook: primary_crash
    cluster: orders
    parameters: {PRIMARY: pg-a1}
    answers: {agree: failover}
  register: ran

- name: Require that the runbook ended well
  ansible.builtin.assert:
    that: ran.verdict == 'passed'
    fail_msg: "{{ ran.msg }}"
"""

RETURN = r"""
screen:
  description: The result as lines of text, which the module also prints.
  returned: unless O(state=run)
  type: list
  elements: str
runbooks:
  description: All runbooks, each with C(id), C(title) and C(severity).
  returned: O(state=listed)
  type: list
  elements: dict
page:
  description: The page of the runbook, in Markdown.
  returned: O(state=shown)
  type: str
runbook:
  description: Full name of the runbook.
  returned: unless O(state=listed)
  type: str
  sample: replay_paused
way:
  description: >-
    The steps that a run would take now, each with C(step), C(type), C(title), C(words), C(said) and C(next).
    C(supposed) is true if a change would come before the step, so that its outcome is only assumed.
  returned: O(state=checked)
  type: list
  elements: dict
would_do:
  description: Steps that would change something.
  returned: O(state=checked)
  type: list
  elements: str
stops:
  description: Questions that a person would have to answer.
  returned: O(state=checked)
  type: list
  elements: str
verdict:
  description: Verdict of the end. V(unknown) if the run stopped for a person.
  returned: O(state=run)
  type: str
  sample: passed
end:
  description: The end of the runbook, with C(step), C(title) and C(verdict). None if the run stopped for a person.
  returned: O(state=checked), O(state=run)
  type: dict
failed_playbook:
  description: The playbook of the last action, if that failed and takes only the cluster's name. Otherwise none.
  returned: O(state=run), if the runbook ended
  type: str
  sample: failover
waits_for:
  description:
    - The question to a person, with C(step), C(key) and the C(possible) answers with their meaning. None if the runbook
      ended.
    - C(key) is the key for O(answers). It is empty if an approval or a parameter is missing.
  returned: O(state=run)
  type: dict
closing:
  description: Unless the runbook has passed, the last lines of the run. They are its end, or its question and answers.
  returned: O(state=run)
  type: list
  elements: str
steps:
  description:
    - Everything that was done, in order. Each entry has C(utc), C(step), C(title), C(outcome), C(took_seconds), C(said)
      and C(evidence), the folders with the step's own evidence.
    - C(to) is the step that a decision chose. C(answer) was given C(by) a person, or by the data of a C(drill).
    - C(again) is true if a check was repeated.
  returned: O(state=run)
  type: list
  elements: dict
path:
  description: Path of the evidence folder.
  returned: O(state=run)
  type: str
went_on:
  description: Whether this run continued an earlier one.
  returned: O(state=run)
  type: bool
msg:
  description: How the run ended, or what it asks.
  returned: O(state=run)
  type: str
"""

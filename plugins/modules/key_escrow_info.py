#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin key_escrow, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: key_escrow_info
short_description: Fetch the repositories' keys from escrow, or check that escrow has them
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - The filter P(fraiseql.resilience.key_id#filter) computes the id of a key from its passphrase. The module accepts a
    passphrase from escrow only if it has the requested id.
  - Runs on the control node, so that no key comes from a host that may be lost.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  state:
    description:
      - V(fetched) returns the keys in O(key_ids), and fails if escrow lacks one of them. Ansible never logs the result.
      - V(checked) checks that escrow has each key that the backups in O(backups) or O(catalogue) need. It returns no
        key.
    type: str
    choices: [fetched, checked]
    default: fetched
  key_ids:
    description: Ids of the keys to fetch, for O(state=fetched).
    type: list
    elements: str
    default: []
  backups:
    description: The backups to check, each with C(label) and C(key_id), for O(state=checked).
    type: list
    elements: dict
    default: []
  catalogue:
    description: Text of a backup catalogue to check, with one JSON object on each line, for O(state=checked).
    type: str
  present:
    description: Labels of the backups that still exist. The default is every backup in O(catalogue).
    type: list
    elements: str
  escrow:
    description:
      - A file on the control node with the passphrases by key id. Ansible Vault may encrypt it.
      - Or a command as a list, which prints the passphrase. C({key_id}) stands for the key's id.
      - The default is the variable C(resilience_key_escrow). Without it, O(state=checked) returns V(unknown).
    type: raw
  cluster:
    description: >-
      The cluster whose hosts define C(resilience_key_escrow). The default is the variable C(resilience_cluster).
    type: str
  timeout:
    description: Seconds that the command may take for each key.
    type: float
    default: 60.0
seealso:
  - plugin: fraiseql.resilience.key_id
    plugin_type: filter
"""

EXAMPLES = r"""
- name: Check that escrow has every key that a backup needs
  fraiseql.resilience.key_escrow_info:
    state: checked
    catalogue: "{{ catalogue.content | b64decode }}"
    escrow: [pass, show, "resilience/{key_id}"]
  register: escrow
  failed_when: escrow.verdict != 'passed'

- name: Fetch the key of this backup from escrow
  fraiseql.resilience.key_escrow_info:
    key_ids: ["{{ backup.key_id }}"]
  register: fetched
  no_log: true
"""

RETURN = r"""
passphrases:
  description: The passphrases, by key id.
  returned: O(state=fetched); never logged
  type: dict
verdict:
  description: >-
    V(passed) if escrow has each key, V(failed) if a key is missing or wrong, V(unknown) if escrow does not answer.
  returned: O(state=checked)
  type: str
  sample: passed
checks:
  description: The checks, each with C(name), C(verdict) and C(reason).
  returned: O(state=checked)
  type: list
  elements: dict
  sample: [{name: "key 3f9a0c1d22b47e58: escrow has it", verdict: passed, reason: escrow gives key 3f9a0c1d22b47e58}]
key_ids:
  description: Ids of the keys that the backups need.
  returned: O(state=checked)
  type: list
  elements: str
"""

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module setup_record: which roles have something to do on a host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: setup_record
short_description: Compare a host with the record of its last setup
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Reads the files, packages, units, PostgreSQL roles, replication slots and backups that each role has set up.
  - The record is C(/etc/fraiseql-resilience/setup.record). It only saves time, so it never counts as a change.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  diff_mode:
    support: none
options:
  state:
    description:
      - V(compared) finds the roles that differ, and removes them from the record. So they stay due after an error.
      - V(recorded) writes the present state of the roles into the record.
    type: str
    choices: [compared, recorded]
    default: compared
  roles:
    description: By role, what it sets up, as from the lookup P(fraiseql.resilience.footprints#lookup).
    type: dict
    required: true
  only:
    description: With O(state=recorded), the roles that have run. With O(state=compared), the roles that may be skipped.
    type: list
    elements: str
    required: true
  cluster:
    description: The C(addresses) of all hosts, the C(probe_database), and on a repository host C(stanza) and C(repos).
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Find the roles that have something to do
  fraiseql.resilience.setup_record:
    roles: "{{ lookup('fraiseql.resilience.footprints') }}"
    only: [health]
    cluster: {addresses: [pg-a1], probe_database: resilience, stanza: orders, repos: []}
"""

RETURN = r"""
left_over:
  description: What is wrong on the host, or overrides the collection, and what no role repairs.
  returned: success
  type: list
  elements: str
due:
  description: For each role that must run, the things that differ.
  returned: if O(state=compared)
  type: dict
  sample: {gateway: [haproxy.service]}
"""

import json
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import setup_facts, setup_rules
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError


def act(params: t.Mapping[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    before, roles = setup_facts.recorded(), params["roles"]
    result = {}
    if params["state"] == "recorded":
        now = setup_facts.read(roles, params["cluster"], run)
        after = {**before, **{role: now[role] for role in now if role in params["only"]}}
    else:
        trusted = {role: state for role, state in before.items() if role in params["only"]}
        now = setup_facts.read(roles, params["cluster"], run) if trusted else {role: {} for role in roles}
        result["due"] = setup_rules.differences(trusted, now)
        after = {role: state for role, state in trusted.items() if role in roles and role not in result["due"]}
    if after != before and not check_mode:
        owned_files.write(setup_facts.RECORD, json.dumps(after), mode=0o600)
    return {**result, "left_over": setup_rules.left_over(after)}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "choices": ["compared", "recorded"], "default": "compared"},
            "roles": {"type": "dict", "required": True},
            "only": {"type": "list", "elements": "str", "required": True},
            "cluster": {"type": "dict", "required": True},
        },
        supports_check_mode=True,
    )
    try:
        module.exit_json(changed=False, **act(module.params, module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

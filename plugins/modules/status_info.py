#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module status_info: everything that a status needs from one host, with one start of Python."""

from __future__ import annotations

DOCUMENTATION = r"""
module: status_info
short_description: Read everything that a status needs from one host
description:
  - Returns the results of several modules in one call. Starting a module takes longer than reading these facts.
  - Also reads the host's copies of the evidence of drills, as M(fraiseql.resilience.evidence_copies) does.
  - With pipelining, the same code runs without Ansible's module library, which saves most of the host's CPU time.
  - A part that cannot be read does not fail the task. It is missing in the result, and RV(problems) says why.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.client_write
  - fraiseql.resilience.internal
options:
  function:
    description: >-
      The host's functions. Only V(observer) uses O(gateways), O(login), O(roles), O(timeout) and O(descriptor).
    type: list
    elements: str
    required: true
    choices: [observer, repository]
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  stanza:
    description: The pgBackRest stanza, for O(function=repository). The default is O(cluster).
    type: str
  objectives:
    description: The recovery objectives for the forecast, for O(function=repository).
    type: dict
    default: {}
  repository_within:
    description: >-
      Seconds after the start at which the module stops waiting for pgBackRest, for O(function=repository). By default,
      each call of pgBackRest has its own limit.
    type: float
  evidence:
    description: The evidence directory on the control node. The host does not send the folders that it contains.
    type: path
    default: evidence
  copies:
    description: >-
      The host's directory with copies of evidence. The default is C(/var/lib/fraiseql-resilience-evidence). A host with
      a local connection has no default.
    type: path
  known:
    description: Names of the evidence folders that the control node has. The action plugin sets this option.
    type: list
    elements: str
    default: []
seealso:
  - module: fraiseql.resilience.readiness_info
"""

EXAMPLES = r"""
- name: Check whether clients can write, and read the state of every member
  fraiseql.resilience.status_info:
    function: observer
    cluster: orders
  register: observed
"""

RETURN = r"""
writes:
  description: The result of M(fraiseql.resilience.client_write_info).
  returned: if an observer could read it
  type: dict
cluster:
  description:
    - The result of M(fraiseql.resilience.cluster_info).
    - Its additional field C(etcd_problems) says, by host, why etcd is not healthy there.
      It is V(null) if the observer does not know etcd's hosts.
  returned: if an observer could read it
  type: dict
window:
  description: The result of M(fraiseql.resilience.recovery_window_info).
  returned: if a repository host could read it
  type: dict
forecast:
  description: The result of M(fraiseql.resilience.recovery_forecast).
  returned: if a repository host could read it
  type: dict
problems:
  description: Why parts are missing. Each problem is also a warning.
  returned: success
  type: list
  elements: str
  sample: []
"""

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.status import status_facts


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=status_facts.argument_spec(), supports_check_mode=True)
    module.exit_json(changed=False, **status_facts.act(module.params))


if __name__ == "__main__":
    main()

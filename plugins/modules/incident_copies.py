#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module incident_copies: reads and extends a host's copy of the incidents."""

from __future__ import annotations

DOCUMENTATION = r"""
module: incident_copies
short_description: Read and extend a host's copy of the incidents
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - The playbook C(incident) keeps a copy of each incident on every observer and repository host. If one host is lost,
    the others still have all incidents.
  - A copy is a folder of plain files. The module adds lines to the journal of an incident, and never removes one. So
    several runs can write at the same time, and a host that was away gets the missing lines with the next run.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  state:
    description: V(read) returns the journals. V(added) adds O(journal) and O(files) to the copy.
    type: str
    choices: [read, added]
    default: read
  cluster:
    description: Name of the cluster. Required for O(state=read).
    type: str
  incident:
    description: ID of the incident. Required for O(state=added).
    type: str
  journal:
    description: Lines of the incident's journal.
    type: str
    default: ""
  files:
    description: More files of the incident. Keys are folders, values are dictionaries of texts by file name.
    type: dict
    default: {}
  directory:
    description: Directory of the copy.
    type: path
    default: /var/lib/fraiseql-resilience-incidents
seealso:
  - module: fraiseql.resilience.incident
"""

EXAMPLES = r"""
- name: Read the incidents of the cluster
  fraiseql.resilience.incident_copies:
    cluster: orders
  register: copies
"""

RETURN = r"""
journals:
  description: The journals of the cluster's newest 200 incidents, by the incident's ID.
  returned: O(state=read)
  type: dict
incident:
  description: ID of the incident that this host has now.
  returned: O(state=added)
  type: str
"""

import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.record import copies

DIRECTORY = "/var/lib/fraiseql-resilience-incidents"


def argument_spec() -> dict[str, t.Any]:
    return {
        "state": {"type": "str", "choices": ["read", "added"], "default": "read"},
        "cluster": {"type": "str"},
        "incident": {"type": "str"},
        "journal": {"type": "str", "default": ""},
        "files": {"type": "dict", "default": {}},
        "directory": {"type": "path", "default": DIRECTORY},
    }


def act(params: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    directory = Path(params["directory"])
    if params["state"] == "read":
        return {"changed": False, "journals": copies.read(directory, params["cluster"])}
    changed = copies.add(directory, params["incident"], params["journal"], params["files"], check_mode=check_mode)
    return {"changed": changed, "incident": params["incident"]}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec=argument_spec(),
        required_if=[("state", "read", ("cluster",)), ("state", "added", ("incident",))],
        supports_check_mode=True,
    )
    try:
        module.exit_json(**act(module.params, module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

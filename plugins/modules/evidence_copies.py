#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module evidence_copies: extends and reads a host's copy of the evidence."""

from __future__ import annotations

DOCUMENTATION = r"""
module: evidence_copies
short_description: Copy sealed evidence to a host, and read earlier evidence there
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - AWX deletes the directory of a job, and a colleague has another control node. So a host keeps a copy of each sealed
    evidence folder. The module never replaces or removes a copy.
  - Evidence that was read stays in the temporary directory of this run. Later tasks use it like the evidence in
    O(evidence), and check its signature in the same way.
  - If the host cannot be reached, does not answer in time or has no space, the task warns. It does not fail.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  state:
    description:
      - V(added) copies the evidence that this run has sealed, and also reads O(operations). If there is none, or
        another host already has it, the host is not asked at all.
      - V(read) only reads O(operations).
    type: str
    choices: [added, read]
    default: added
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  operations:
    description: Read the newest hundred folders of each of these operations. V(*) stands for all operations.
    type: list
    elements: str
    default: []
  since:
    description: Also read all folders from this day on, such as V(2027-01-04), if there are more than a hundred.
    type: str
  evidence:
    description: Directory of the evidence on the control node. Folders that it has are not read from the host.
    type: path
    default: evidence
  directory:
    description:
      - Directory of the copies on the host, by default C(/var/lib/fraiseql-resilience-evidence).
      - Without this option, a host with the connection C(local) keeps no copy, because it is the control node.
    type: path
  timeout:
    description: Seconds that the control node waits for the host.
    type: int
    default: 30
  folders:
    description: Set by the action plugin. The packed folders to add.
    type: dict
    default: {}
  known:
    description: Set by the action plugin. Names of the folders that the control node has.
    type: list
    elements: str
    default: []
seealso:
  - module: fraiseql.resilience.evidence
"""

EXAMPLES = r"""
- name: Copy the sealed evidence to the repository host
  fraiseql.resilience.evidence_copies:
    cluster: orders
  delegate_to: repo-a

- name: Read the evidence of earlier drills
  fraiseql.resilience.evidence_copies:
    state: read
    cluster: orders
    operations: [drill]
  delegate_to: repo-a
"""

RETURN = r"""
added:
  description: Paths on the host of the folders that were copied to it.
  returned: always
  type: list
  elements: str
read:
  description: Names of the folders that were read from the host.
  returned: always
  type: list
  elements: str
problem:
  description: Why evidence was not copied or not read.
  returned: if the task warns
  type: str
"""

import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.evidence import copies


def argument_spec() -> dict[str, t.Any]:
    return {
        "state": {"type": "str", "choices": ["added", "read"], "default": "added"},
        "cluster": {"type": "str", "required": True},
        "operations": {"type": "list", "elements": "str", "default": []},
        "since": {"type": "str"},
        "evidence": {"type": "path", "default": "evidence"},
        "directory": {"type": "path"},
        "timeout": {"type": "int", "default": 30},
        "folders": {"type": "dict", "default": {}},
        "known": {"type": "list", "elements": "str", "default": []},
    }


def act(params: dict[str, t.Any]) -> dict[str, t.Any]:
    directory = Path(params["directory"] or copies.DIRECTORY)
    # Otherwise, Ansible would return all files as a part of the invocation.
    given = params.pop("folders")
    added = [str(directory / name) for name, packed in given.items() if copies.add(directory, name, packed)]
    folders = copies.missing(
        directory, params["cluster"], params["operations"], {*params["known"], *given}, params["since"]
    )
    return {"changed": bool(added), "added": added, "folders": folders}


def main() -> None:
    set_common_umask()
    # In check mode, the action plugin passes no folders.
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

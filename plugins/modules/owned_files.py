#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module owned_files: writes and removes files as the owner of their directory."""

from __future__ import annotations

DOCUMENTATION = r"""
module: owned_files
short_description: Write files as the owner of their directory
description:
  - Writes and removes files and directories. Root acts as the owner of the directory, for example as C(postgres).
    Otherwise this owner could use a link to make root write to any file on the host.
  - The login must be able to become root, but not to become the owner.
  - M(fraiseql.resilience.files) renders files on the control node, and passes those that differ to this module.
  - The module records the hashes of these files in C(/etc/fraiseql-resilience/written.json). With them, the health
    agent finds files that were changed by hand.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  diff_mode:
    support: full
options:
  files:
    description: The files and directories, in the order in which they are written.
    type: list
    elements: dict
    required: true
    suboptions:
      dest:
        description: Path of the file or directory.
        type: path
        required: true
      state:
        description:
          - V(file) and V(directory) create or update the path. V(absent) removes a file, but no directory.
          - V(block) writes O(files[].content) as one part of an existing file, between two marker lines. The other
            lines, the owner and the permissions do not change.
          - V(link) creates a symbolic link to O(files[].src), also in place of a file. It has no permissions.
        type: str
        choices: [file, block, directory, link, absent]
        default: file
      content:
        description: Content of the file, in Base64.
        type: str
        default: ""
      src:
        description: The path to which a link leads.
        type: path
      owner:
        description:
          - Name of the owner. The default is the owner of the parent directory.
          - If the parent directory belongs to a user other than root, no other owner is possible.
        type: str
      group:
        description: Name of the group. The default is the owner's group.
        type: str
      mode:
        description: Permissions in octal.
        type: str
        default: "0644"
      validate:
        description: >-
          A command that checks the new file before the module puts it in place. C(%s) stands for the file's path.
        type: str
seealso:
  - module: fraiseql.resilience.files
"""

EXAMPLES = r"""
- name: Remove a file from the configuration of PostgreSQL
  fraiseql.resilience.owned_files:
    files:
      - {dest: /etc/postgresql/17/main/conf.d/replication.conf, state: absent}
"""

RETURN = r"""
ansible_facts:
  description: In check mode, the fact C(resilience_differs) is true if a file would change.
  returned: in check mode, if a file would change
  type: dict
  sample: {resilience_differs: true}
changed_files:
  description: The files that were written or removed; in check mode, those that would be.
  returned: success
  type: list
  elements: str
  sample: [/etc/postgresql/17/main/conf.d/replication.conf]
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.configuration import placing
from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command


def argument_spec() -> dict[str, t.Any]:
    options = {
        "dest": {"type": "path", "required": True},
        "state": {"type": "str", "choices": ["file", "block", "directory", "link", "absent"], "default": "file"},
        # The content may be a secret, and is too long for a log.
        "content": {"type": "str", "default": "", "no_log": True},
        "src": {"type": "path"},
        "owner": {"type": "str"},
        "group": {"type": "str"},
        "mode": {"type": "str", "default": "0644"},
        "validate": {"type": "str"},
    }
    needed = [("state", "link", ("src",))]
    return {"files": {"type": "list", "elements": "dict", "required": True, "options": options, "required_if": needed}}


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    done = placing.act({**module.params, "check_mode": module.check_mode, "diff": module._diff})
    if done.get("failed"):
        module.fail_json(**done)
    facts = {"ansible_facts": {"resilience_differs": True}} if done["changed"] and module.check_mode else {}
    module.exit_json(**done, **facts)


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin files, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: files
short_description: Write the files of a role after reading all of them at once
description:
  - Renders all files on the control node. Then one command on the host reads the content, owner, group and mode of all
    files, and one call of M(fraiseql.resilience.owned_files) writes those that differ. If no file differs, this command
    is all that runs on the host.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  files:
    description: The files and directories, in the order in which the module creates them.
    type: list
    elements: dict
    required: true
    suboptions:
      dest:
        description: Path on the host.
        type: path
        required: true
      template:
        description: The template of the file. The module searches for it like M(ansible.builtin.template).
        type: str
      vars:
        description: Variables for this template only.
        type: dict
        default: {}
      copy:
        description: The file to copy. The module searches for it in C(files) like M(ansible.builtin.copy).
        type: str
      program:
        description:
          - The main file of a program. The module searches for it like O(files[].copy), and packs it with the
            collection's C(module_utils) into one executable file, as Python's C(zipapp) does. A timer thus runs the
            same code as a playbook, without Ansible. The host needs C(/usr/bin/python3).
        type: str
      content:
        description: The text of the file.
        type: str
      directory:
        description: Whether to create a directory.
        type: bool
      owner:
        description: Name of the owner.
        type: str
        default: root
      group:
        description: Name of the group.
        type: str
        default: root
      mode:
        description: Permissions in octal.
        type: str
        default: "0644"
      validate:
        description: >-
          A command that checks the new file before the module puts it in place. C(%s) stands for the file's path.
        type: str
seealso:
  - module: fraiseql.resilience.owned_files
  - module: ansible.builtin.template
"""

EXAMPLES = r"""
- name: Install the backup program and its timer
  fraiseql.resilience.files:
    files:
      - {dest: /var/lib/fraiseql-resilience/backups, directory: true, owner: postgres, group: postgres, mode: "0755"}
      - {dest: /usr/local/lib/fraiseql-resilience/backup, program: backup.py, mode: "0755"}
      - {dest: /etc/systemd/system/resilience-backup.timer, template: resilience-backup.timer.j2}
"""

RETURN = r"""
ansible_facts:
  description: >-
    In check mode, the fact C(resilience_differs) is true if a file would change. C(resilience_revised) lists the
    existing files of this and earlier tasks that would get another content than Ansible last wrote.
  returned: in check mode, if a file would change
  type: dict
  sample: {resilience_differs: true}
changed_files:
  description: The files that were written; in check mode, those that would be.
  returned: success
  type: list
  elements: str
  sample: [/etc/systemd/system/resilience-backup.timer]
"""

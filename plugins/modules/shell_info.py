#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: shell_info
short_description: Read information from a host with a shell command
description:
  - Runs a shell command that only reads, and returns what the command itself printed.
  - Like M(ansible.builtin.raw), it needs no Python on the host. It takes a quarter of the time that
    M(ansible.builtin.command) takes.
  - Unlike M(ansible.builtin.raw), it leaves out what C(sudo), C(su) and the login shell print, such as a lecture or a
    warning.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  cmd:
    description: The command, for a POSIX shell. It also runs in check mode, so it must not change anything.
    type: str
  argv:
    description: Instead of O(cmd), a program and its arguments. It runs in the directory C(/).
    type: list
    elements: str
"""

EXAMPLES = r"""
- name: Read the version of pgBackRest
  fraiseql.resilience.shell_info:
    cmd: pgbackrest version
  register: version
"""

RETURN = r"""
rc:
  description: The exit code of the command. The task fails unless it is 0.
  type: int
  returned: when the command ran
  sample: 0
stdout:
  description: What the command printed, without line ends at the end.
  type: str
  returned: when the command ran
  sample: pgBackRest 2.55.1
stdout_lines:
  description: The lines of RV(stdout).
  type: list
  elements: str
  returned: when the command ran
  sample: ["pgBackRest 2.55.1"]
stderr:
  description: The errors that the command printed.
  type: str
  returned: when the command ran
  sample: ""
stderr_lines:
  description: The lines of RV(stderr).
  type: list
  elements: str
  returned: when the command ran
  sample: []
"""

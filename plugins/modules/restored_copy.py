#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module restored_copy; module_utils/tables/served_copy.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restored_copy
short_description: Run a read-only copy of the cluster as it was at an earlier time
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Restores the copy on a member's host, beside the member. The repository host refuses it.
  - The copy stays in recovery, has its own operating system user, and cannot open connections.
  - After O(hours), systemd ends the copy and removes its files.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  check_mode:
    details: In check mode, the module checks the host and its disk space, and restores nothing.
  idempotent:
    support: partial
    details: V(started) fails while a copy runs on the host, because a person may still use that copy.
options:
  state:
    description: V(started) restores a copy and starts it. V(absent) ends it and removes its files.
    type: str
    default: started
    choices: [started, absent]
  time:
    description: The time to restore, with its offset from UTC.
    type: str
  repo:
    description: Number of the repository that contains the backup.
    type: int
    default: 1
  set:
    description: Label of the backup to restore. M(fraiseql.resilience.recovery_window_info) returns it.
    type: str
  timeline:
    description: Number of the timeline to follow.
    type: int
  hours:
    description: Hours after which the copy is removed, at most 168.
    type: float
    default: 4.0
  directory:
    description: Directory in which the folder C(resilience-copy) is created. It must be writable only by root.
    type: path
    default: /var/lib
  timeout:
    description: Seconds that the restore may take.
    type: float
    default: 86400.0
seealso:
  - module: fraiseql.resilience.restored_table
"""

EXAMPLES = r"""
- name: Start a copy for two hours
  fraiseql.resilience.restored_copy:
    time: 2026-12-18 16:18:57+00
    set: 20261218-020000F
    timeline: 1
    hours: 2
"""

RETURN = r"""
label:
  description: Label of the restored backup.
  returned: for started
  type: str
room:
  description: Bytes that the copy needs (C(needed_bytes)), and free bytes on the disk (C(free_bytes)).
  returned: for started
  type: dict
connection:
  description: Connection string for root on this host, without a database.
  returned: for started, outside check mode
  type: str
socket:
  description: Path of the copy's socket.
  returned: for started, outside check mode
  type: str
user:
  description: The only role that can log in. It can read all rows.
  returned: for started, outside check mode
  type: str
passfile:
  description: File with the role's password. Only root can read it.
  returned: for started, outside check mode
  type: str
until:
  description: Time at which the copy is removed.
  returned: for started, outside check mode
  type: str
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.tables import points, served_copy


def argument_spec() -> dict[str, t.Any]:
    return {
        "state": {"type": "str", "default": "started", "choices": ["started", "absent"]},
        "time": {"type": "str"},
        "repo": {"type": "int", "default": 1},
        "set": {"type": "str"},
        "timeline": {"type": "int"},
        "hours": {"type": "float", "default": 4.0},
        "directory": {"type": "path", "default": "/var/lib"},
        "timeout": {"type": "float", "default": 86400.0},
    }


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    if params["state"] == "absent":
        return {"changed": served_copy.remove(run=run, dry=check_mode)}
    point = points.Point(params["time"], params["repo"], params["set"], params["timeline"])
    found = served_copy.serve(
        point, params["directory"], params["hours"], run=run, timeout=params["timeout"], dry=check_mode
    )
    return {"changed": True, **found}


def main() -> None:
    command.set_common_umask()
    required_if = [("state", "started", ("time", "set", "timeline"))]
    module = AnsibleModule(argument_spec=argument_spec(), required_if=required_if, supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

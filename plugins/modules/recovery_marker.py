#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module recovery_marker; module_utils/probe/rows_facts.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: recovery_marker
short_description: Write a row that a restore must bring back, or must not
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs on an observer that role P(fraiseql.resilience.observer#role) has set up, and writes through the gateway.
  - Two markers prove that a restore ended at the right point. After a restore to the RV(marker.lsn) of the first one,
    the first marker exists and the second one does not.
  - The timestamp in the row is only a label. It is not the time of the commit.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  name:
    description: Name of the marker.
    type: str
    required: true
  state:
    description:
      - V(present) commits the marker if it does not exist, and returns the WAL position right after the commit.
      - V(absent) deletes the marker.
      - V(reported) only returns whether the marker exists.
    type: str
    choices: [present, absent, reported]
    default: present
  restore_point:
    description:
      - Name of a PostgreSQL restore point to create right after the commit.
      - The probe's role needs C(EXECUTE) on C(pg_create_restore_point).
    type: str
  read_from:
    description: Name of the member to connect to. By default, the module connects to the primary through the gateway.
    type: str
  descriptor:
    description: JSON file that describes this observer. Role P(fraiseql.resilience.observer#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/observer.json
  timeout:
    description: Seconds that each answer of the database may take.
    type: float
    default: 10.0
seealso:
  - module: fraiseql.resilience.recovery_probe
"""

EXAMPLES = r"""
- name: Mark the last moment before the mistake
  fraiseql.resilience.recovery_marker:
    name: drill-7-n
  register: before

- name: Mark the first moment after the mistake
  fraiseql.resilience.recovery_marker:
    name: drill-7-n-plus-1

# Restore to the LSN "{{ before.marker.lsn }}" here.

- name: Read both markers after the restore
  fraiseql.resilience.recovery_marker:
    name: "{{ item }}"
    state: reported
  loop: [drill-7-n, drill-7-n-plus-1]
  register: found

- name: Require the first marker and not the second one
  ansible.builtin.assert:
    that:
      - found.results[0].marker.present
      - not found.results[1].marker.present
"""

RETURN = r"""
marker:
  description: The marker. In check mode, a marker that would be written has no RV(marker.lsn).
  returned: always
  type: dict
  contains:
    name:
      description: Name of the marker.
      returned: always
      type: str
    present:
      description: Whether the marker exists now.
      returned: always
      type: bool
    lsn:
      description: WAL position (LSN) right after the commit. The commit record ends at or before it.
      returned: when it was written by this task
      type: str
    lsn_in_statement:
      description: WAL position (LSN) during the statement. The commit record begins at or after it.
      returned: when it is there
      type: str
    timeline:
      description: Number of the timeline on which the marker was written.
      returned: when it was written by this task
      type: int
    server:
      description: Address of the server that wrote the marker.
      returned: when it was written by this task
      type: str
    written_at:
      description: Timestamp in the row, from the server's clock, in UTC.
      returned: when it was there already
      type: str
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import command
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.probe import rows_facts


def argument_spec() -> dict[str, t.Any]:
    return {
        "name": {"type": "str", "required": True},
        "state": {"type": "str", "choices": ["present", "absent", "reported"], "default": "present"},
        "restore_point": {"type": "str"},
        "read_from": {"type": "str"},
        "descriptor": {"type": "path", "default": rows_facts.DESCRIPTOR},
        "timeout": {"type": "float", "default": 10.0},
    }


def act(params: dict[str, t.Any], *, check_mode: bool, run: command.Runner) -> dict[str, t.Any]:
    """The module's answer: ``{"changed", "marker"}``."""
    name, timeout = params["name"], params["timeout"]
    connection = rows_facts.Observer.read(params["descriptor"]).connection(params["read_from"])
    marker = rows_facts.read_marker(run, connection, name, timeout=timeout)
    if params["state"] == "reported" or marker.present == (params["state"] == "present"):
        return {"changed": False, "marker": marker.as_dict()}
    after = {"name": name, "present": params["state"] == "present"}
    if check_mode:
        return {"changed": True, "marker": after}
    if params["state"] == "absent":
        rows_facts.remove_marker(run, connection, name, timeout=timeout)
        return {"changed": True, "marker": after}
    written = rows_facts.write_marker(run, connection, name, restore_point=params["restore_point"], timeout=timeout)
    return {"changed": True, "marker": {**after, **written}}


def main() -> None:
    command.set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, check_mode=module.check_mode, run=command.run))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

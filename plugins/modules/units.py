#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin units, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: units
short_description: Start, restart or reload the systemd units of a role
description:
  - Does for all units of a role what M(ansible.builtin.systemd_service) does for one, without Python on the host.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: Only with O(state=started).
options:
  names:
    description: The units, each with its suffix, in the order in which they start.
    type: list
    elements: str
    required: true
  state:
    description: Each state starts a unit that does not run. V(started) and V(restarted) also enable it.
    type: str
    choices: [started, restarted, reloaded]
    default: started
  replaces:
    description: A glob. Other units in C(/etc/systemd/system) that match it are stopped and removed.
    type: str
    default: ""
"""

EXAMPLES = r"""
- name: Start the gateway
  fraiseql.resilience.units:
    names: [haproxy.service, pgbouncer.service]
"""

RETURN = r"""
units:
  description: The units that were started, restarted, reloaded or enabled.
  returned: success
  type: list
  elements: str
removed:
  description: The units that were removed.
  returned: success
  type: list
  elements: str
"""

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module gateway_hold; module_utils/recovery/hold.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: gateway_hold
short_description: Hold clients at the gateway while the primary moves
description:
  - The only task during the outage of a planned switchover. It pauses PgBouncer on the gateway, signals the old
    primary's armed demotion to start, waits until HAProxy routes to another primary, and resumes PgBouncer. Clients
    wait, and none of their transactions fails.
  - Before it holds clients, the module checks that O(old_primary) is the primary, that its demotion is armed, and that
    HAProxy routes to it.
  - The hold runs as the unit C(resilience-hold.service). It continues if the Ansible job is cancelled. If the unit is
    killed, systemd releases the clients. Clients wait for O(deadline) seconds at most.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  check_mode:
    details: In check mode, the module makes these checks, and returns the number of clients and the open transactions.
  idempotent:
    support: partial
    details:
      - If a hold with this O(token) is running, or has ended on a new primary, the module starts no second one.
      - With another token, each run is a new switchover.
options:
  state:
    description:
      - V(held) holds the clients, and returns the result.
      - With several gateways, use V(started) on all but one, V(held) on that one, and then V(ended) on the others.
    type: str
    choices: [held, started, ended]
    default: held
  gateways:
    description: Number of gateways that hold their clients together. The primary stops only when all of them do.
    type: int
    default: 1
  old_primary:
    description: Name of the current primary, which is to stop.
    type: str
    required: true
  token:
    description: >-
      The signal that the demotion on O(old_primary) waits for. Up to 64 letters, digits, C(_), C(.) and C(-).
    type: str
    required: true
  deadline:
    description: Seconds that clients wait at most.
    type: float
    default: 15
  pause_timeout:
    description:
      - Seconds that open transactions have to end, before the primary is changed.
      - If a transaction takes longer, the module releases the clients at once and changes nothing. The error names the
        sessions.
    type: float
    default: 2
  descriptor:
    description: File that describes the gateway. Role P(fraiseql.resilience.gateway#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/gateway.json
  state_file:
    description: File in which the program records its state.
    type: path
    default: /var/lib/fraiseql-resilience-gateway/hold.json
  program:
    description: The program that holds the clients. Role P(fraiseql.resilience.gateway#role) installs it.
    type: path
    default: /usr/local/lib/fraiseql-resilience/hold_clients.py
"""

EXAMPLES = r"""
- name: Hold the clients while pg-a2 replaces pg-a1
  fraiseql.resilience.gateway_hold:
    old_primary: pg-a1
    token: "{{ resilience_token }}"
    deadline: 10
"""

RETURN = r"""
outcome:
  description:
    - V(resumed_on_new_primary) means success, and so does V(possible) in check mode.
    - The module fails with any other outcome. V(resumed_on_old_primary) and V(refused) mean that nothing was changed.
      V(deadline) and V(killed) mean that clients were released before a new primary was seen.
  returned: when the hold has ended
  type: str
  sample: resumed_on_new_primary
old_primary:
  description: The member that stopped.
  returned: success
  type: str
  sample: pg-a1
new_primary:
  description: The member that is primary now.
  returned: success
  type: str
  sample: pg-a2
held_seconds:
  description: Seconds that clients were held, from the request to pause PgBouncer until their release.
  returned: when clients were held
  type: float
  sample: 0.71
events:
  description:
    - V(pause_asked), V(paused), V(notified), V(writable) and V(resumed), each with its time in UTC, and in nanoseconds
      on the gateway's monotonic clock.
  returned: when the hold has ended
  type: list
  elements: dict
  sample: [{name: paused, monotonic_ns: 2708520327623, utc: "2026-11-23T09:12:47.070531Z"}]
blockers:
  description: >-
    Sessions whose transaction did not end within O(pause_timeout). In check mode, sessions with an open transaction.
  returned: when the hold has ended
  type: list
  elements: dict
  sample: []
clients:
  description: Number of clients that would be held.
  returned: check mode
  type: int
  sample: 8
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.hold import (
    Request,
    already_done,
    as_error,
    ended,
    hold,
    plan,
    start,
)

ARGUMENTS = {
    "state": {"type": "str", "choices": ["held", "started", "ended"], "default": "held"},
    "gateways": {"type": "int", "default": 1},
    "old_primary": {"type": "str", "required": True},
    "token": {"type": "str", "required": True, "no_log": False},
    "deadline": {"type": "float", "default": 15},
    "pause_timeout": {"type": "float", "default": 2},
    "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/gateway.json"},
    "state_file": {"type": "path", "default": "/var/lib/fraiseql-resilience-gateway/hold.json"},
    "program": {"type": "path", "default": "/usr/local/lib/fraiseql-resilience/hold_clients.py"},
}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=ARGUMENTS, supports_check_mode=True)
    result: dict[str, t.Any] = {}
    state = module.params["state"]
    try:
        request = Request(**{name: value for name, value in module.params.items() if name != "state"})
        done = already_done(request)
        if done is not None:
            module.exit_json(changed=False, **done)
        if module.check_mode:
            module.exit_json(changed=True, **plan(run, request))
        if state == "started":
            # Its refusal would otherwise only show as a gateway that is never ready.
            plan(run, request)
            start(run, request)
            module.exit_json(changed=True)
        result = hold(run, request) if state == "held" else ended(run, request)
        error = as_error(result)
        if error is not None:
            raise error
    except ResilienceError as error:
        module.fail_json(**{**result, **error.as_result()})
    module.exit_json(changed=True, **result)


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module demotion; module_utils/recovery/armed.py and recovery/demotion.py do the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: demotion
short_description: Stop a primary once the gateway holds its clients, and start it as a standby
description:
  - Runs on a member. V(armed) stops the primary when the gateway sends O(token), and not otherwise. The stopped member
    starts again by itself, as a standby.
  - The primary does not stop if O(candidate) does not replay its WAL in time. If the shutdown stalls, the member starts
    again as the primary. WAL senders that delay the shutdown are ended.
  - V(standby) starts a cleanly stopped member as a standby of the current primary.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: O(state=armed) starts again with each run. A running standby is not changed.
options:
  state:
    description:
      - V(armed) arms the primary, and returns when it is armed.
      - V(awaited) waits until the armed primary has stopped.
      - V(disarmed) disarms the primary, if it is armed.
      - V(standby) makes sure that the member runs as a standby, and that its replication slots retain no WAL.
      - V(resumed) does the same, but only for a member that an unfinished switchover stopped in the last 15
        minutes.
      - V(reconnected) lets a standby that does not stream try those members last that accept connections, but hang.
        Once none hangs, it restores the usual order.
    type: str
    required: true
    choices: [armed, awaited, disarmed, standby, resumed, reconnected]
  token:
    description: The gateway's signal to stop. Required for V(armed) and V(awaited).
    type: str
  candidate:
    description: The only member that may take over. Required for V(armed).
    type: str
  deadline:
    description: Seconds after which an armed primary disarms itself.
    type: float
    default: 60
  timeout:
    description: Seconds to wait at most.
    type: float
    default: 60
  descriptor:
    description: File that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Arm the primary to stop when the gateway holds its clients
  fraiseql.resilience.demotion:
    state: armed
    candidate: pg-a2
    token: "{{ token }}"

- name: Start the old primary as a standby
  fraiseql.resilience.demotion:
    state: standby
"""

RETURN = r"""
events:
  description: The events, each with C(name), C(utc), and C(monotonic_ns) on this host's clock.
  returned: O(state=armed), O(state=awaited)
  type: list
  elements: dict
"""

import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, demotion, hanging_peers


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    member = armed.member(given["descriptor"])
    state = given["state"]
    if state == "standby":
        return {"changed": demotion.start_as_standby(member, given["timeout"], check_mode=check_mode, run=run)}
    if state == "resumed":
        said = armed.state(armed.DEMOTION)
        return {"changed": demotion.resume(member, said, given["timeout"], check_mode=check_mode, run=run)}
    if state == "reconnected":
        return {"changed": hanging_peers.get_past(member, check_mode=check_mode, run=run)}
    if state == "disarmed":
        active = armed.is_active(armed.DEMOTION, run=run)
        return {"changed": active if check_mode else armed.disarm(armed.DEMOTION, run=run)}
    if check_mode:
        return {"changed": state == "armed", "events": []}
    if state == "armed":
        # As a standby, this member would stop at an old target, and promote itself.
        demotion.forget_target(Path(member["data_dir"]))
        # It may be the only standby that can confirm commits, so it must find the new primary at once.
        hanging_peers.put_last(member, check_mode=False, run=run)
        more, user = [f"--candidate={given['candidate']}"], member["os_user"]
        said = armed.arm(
            armed.DEMOTION, given["token"], given["deadline"], user, more, way_back=member["unit"], run=run
        )
        return {"changed": True, "events": said["events"]}
    ended = armed.await_end(armed.DEMOTION, given["token"], "stopped", given["timeout"])
    return {"changed": False, "events": ended["events"]}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {
                "type": "str",
                "required": True,
                "choices": ["armed", "awaited", "disarmed", "standby", "resumed", "reconnected"],
            },
            "token": {"type": "str", "no_log": False},
            "candidate": {"type": "str"},
            "deadline": {"type": "float", "default": 60},
            "timeout": {"type": "float", "default": 60},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        required_if=[("state", "armed", ("candidate", "token")), ("state", "awaited", ("token",))],
        supports_check_mode=True,
    )
    try:
        changes = not module.check_mode and module.params["state"] != "awaited"
        with alone("data", "demotion", wait=module.params["timeout"], needed=changes):
            result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

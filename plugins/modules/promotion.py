#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module promotion; module_utils/recovery/armed.py and module_utils/recovery/promotion.py do the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: promotion
short_description: Promote a standby, now or once its primary has shut down
description:
  - Runs on a standby.
  - O(state=armed) starts a program on the standby. The program promotes the standby as soon as the standby has replayed
    the primary's shutdown checkpoint, and the primary's M(fraiseql.resilience.demotion) with the same token agrees. No
    acknowledged row can be missing, and no Ansible task runs during the outage.
  - O(state=promoted) promotes the standby now. Use it when the primary is lost and fenced.
  - Both end the sessions of readers that block replay.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: Each run with O(state=armed) arms the standby again. A primary is not promoted again.
options:
  state:
    description:
      - V(armed) arms the standby, and returns when it is armed.
      - V(awaited) waits until the armed standby has promoted itself.
      - V(disarmed) disarms the standby if it is armed.
      - V(promoted) waits until the standby has replayed WAL up to O(require_lsn), and promotes it.
    type: str
    required: true
    choices: [armed, awaited, disarmed, promoted]
  token:
    description: Any name for this arming. V(awaited) needs the same token as V(armed).
    type: str
  deadline:
    description: Seconds after which an armed standby disarms itself.
    type: float
    default: 60
  require_lsn:
    description: WAL position (LSN) that the standby must have replayed before the promotion, for O(state=promoted).
    type: str
  surpass_lsn:
    description: >-
      The end of the WAL that any standby has received, for O(state=promoted). If it is inside an incomplete record,
      that standby only streams again after the new primary has written beyond it. The module then switches segments.
    type: str
  received_wal:
    description:
      - Return value C(packed) of M(fraiseql.resilience.received_wal), for O(state=promoted).
      - The module writes this WAL to where the standby's C(restore_command) finds it, so that the standby replays it
        before the promotion.
    type: str
  accepted_loss:
    description:
      - Why the new timeline may lack the end of the old one, for O(state=promoted).
      - The member records it for the playbook rejoin, which finds the lost rows later.
    type: str
  timeout:
    description: Seconds to wait at most for the replay (V(promoted)) or for the promotion (V(awaited)).
    type: float
    default: 60
  descriptor:
    description: JSON file that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Arm the candidate to promote itself after the primary's shutdown
  fraiseql.resilience.promotion:
    state: armed
    token: "{{ token }}"

- name: Promote the candidate after the old primary is fenced
  fraiseql.resilience.promotion:
    state: promoted
    require_lsn: 0/5000148
"""

RETURN = r"""
timeline:
  description: Number of the timeline that the member writes now.
  returned: for awaited and promoted
  type: int
  sample: 3
promote_lsn:
  description: WAL position (LSN) where the new timeline began.
  returned: for awaited and promoted
  type: str
  sample: 0/5000148
events:
  description: What happened, in order. Each event has C(name), C(utc), and C(monotonic_ns) of this host's clock.
  returned: for armed, awaited and promoted
  type: list
  elements: dict
clock:
  description: This host's monotonic clock at the end of the task, in nanoseconds.
  returned: for promoted
  type: int
"""

import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    history_facts,
    promotion,
    received_wal,
)


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    member = armed.member(given["descriptor"])
    state = given["state"]
    if state == "promoted":
        # While a switchover is prepared here, restore_command finds no WAL.
        if not check_mode and armed.state(armed.PROMOTION).get("state") == "armed":
            armed.disarm(armed.PROMOTION, run=run)
        pieces, lsn = received_wal.unpacked(given["received_wal"]), given["require_lsn"]
        if not (pieces and lsn and received_wal.has_record(member, pieces[0]["segment"], lsn, run=run)):
            received_wal.deliver(member, pieces, check_mode=check_mode)
        promoted = promotion.promote(member, lsn, given["timeout"], check_mode=check_mode, run=run)
        if given["accepted_loss"] and not check_mode:
            history_facts.accept_loss(promoted["timeline"], given["accepted_loss"])
        if given.get("surpass_lsn") and not check_mode:
            promotion.surpass(member, given["surpass_lsn"], run=run)
        return promoted
    if state == "disarmed":
        active = armed.is_active(armed.PROMOTION, run=run)
        return {"changed": active if check_mode else armed.disarm(armed.PROMOTION, run=run)}
    if check_mode:
        return {"changed": state == "armed", "events": []}
    if state == "armed":
        said = armed.arm(armed.PROMOTION, given["token"], given["deadline"], member["os_user"], run=run)
        return {"changed": True, "events": said["events"]}
    said = armed.await_end(armed.PROMOTION, given["token"], "promoted", given["timeout"])
    return {"changed": False, **{key: said[key] for key in ("events", "timeline", "promote_lsn")}}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "required": True, "choices": ["armed", "awaited", "disarmed", "promoted"]},
            "token": {"type": "str", "no_log": False},
            "deadline": {"type": "float", "default": 60},
            "require_lsn": {"type": "str"},
            "surpass_lsn": {"type": "str", "no_log": False},
            "received_wal": {"type": "str", "no_log": True},
            "accepted_loss": {"type": "str"},
            "timeout": {"type": "float", "default": 60},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        required_if=[("state", "armed", ("token",)), ("state", "awaited", ("token",))],
        supports_check_mode=True,
    )
    try:
        changes = not module.check_mode and module.params["state"] != "awaited"
        with alone("data", "promotion", wait=module.params["timeout"], needed=changes):
            result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module recovery_end; module_utils/recovery/replay.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: recovery_end
short_description: Start a restored member, and wait until recovery has reached its target
description:
  - Starts the systemd unit of a restored member, and waits until PostgreSQL has left recovery. A server that answers
    queries may still be in recovery.
  - Reads from the new timeline's history file where the recovery ended. Only then does it remove the member's fence, so
    the gateway sends no client to a member that has missed its target.
  - If the server stops before that, the module fails at once with the last errors in the server's log.
  - If the WAL comes from a time at which a setting such as C(max_connections) was higher, the module replays it without
    hot standby, and restarts PostgreSQL afterwards.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  target_lsn:
    description: WAL position (LSN) that the recovery must reach. The module fails if the recovery ended before it.
    type: str
  direct_clients:
    description: >-
      Whether clients connect without a gateway, so that the fence does not stop them. The member then has no TCP port
      until it has reached its target, and is restarted.
    type: bool
    default: false
  standby:
    description: >-
      Whether the member is a standby from the same backup as a member that returned RV(checkpoint_lsn). It replays WAL
      up to that O(target_lsn) without hot standby, and stops. Nothing is returned.
    type: bool
    default: false
  timeout:
    description: Seconds to wait at most for the end of the recovery.
    type: float
    default: 3600
  descriptor:
    description: JSON file that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Wait until the restored member has left recovery
  fraiseql.resilience.recovery_end:
    target_lsn: 0/5000148
"""

RETURN = r"""
timeline:
  description: Number of the timeline that the member writes now.
  returned: success outside check mode
  type: int
  sample: 4
ended_at:
  description: Where the newest timeline begins.
  returned: success outside check mode, if the timeline is not the first
  type: dict
  contains:
    parent:
      description: Number of the timeline before it.
      returned: always
      type: int
    lsn:
      description: WAL position (LSN) at which the newest timeline begins.
      returned: always
      type: str
    reason:
      description: PostgreSQL's reason for the end of the recovery.
      returned: always
      type: str
last_commit:
  description: Time of the last replayed commit, in seconds since 1970. None if no commit was replayed.
  returned: success outside check mode
  type: float
low_setting:
  description: PostgreSQL's words about a setting that was too low for hot standby. None if there was none.
  returned: success outside check mode
  type: str
checkpoint_lsn:
  description: After a replay without hot standby, the LSN from which on standbys can use it again. Otherwise None.
  returned: success outside check mode
  type: str
forgotten:
  description: Recovery settings that were removed after the recovery.
  returned: success outside check mode
  type: list
  elements: str
  sample: [recovery_target_lsn, restore_command]
seconds:
  description: Seconds from the start of the module to the end of the recovery.
  returned: success outside check mode
  type: float
  sample: 3.2
clock:
  description: The member's monotonic clock at the end of the recovery, in nanoseconds.
  returned: success outside check mode
  type: int
"""

import dataclasses
import json
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import clock
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import (
    InputError,
    ResilienceError,
    UnknownError,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    fencing,
    received_wal,
    replay,
    server_log,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.repository.recovery_end import (
    last_switch,
    parse_history,
    reached,
)


def read_member(path: str) -> replay.Member:
    """The member that the descriptor describes.

    :raises InputError: the descriptor cannot be read.
    """
    try:
        with open(path, encoding="utf-8") as file:
            facts = json.load(file)
    except (OSError, ValueError) as error:
        raise InputError(
            f"could not read the file that describes this member: {error}", given=path, next_playbook="site"
        ) from error
    names = {field.name for field in dataclasses.fields(replay.Member)} - {"log_file"}
    # Start PostgreSQL without Patroni, which would make the member follow the current leader.
    facts["unit"] = facts.get("server_unit", facts["unit"])
    return replay.Member(log_file=server_log.path_of(facts), **{name: facts[name] for name in names})


def end_recovery(
    member: replay.Member, target_lsn: str | None, timeout: float, *, direct_clients: bool = False
) -> dict[str, t.Any]:
    """Start the member, wait for the end of its recovery, and check where the recovery ended.

    :raises UnknownError: the recovery did not end in time, or ended before ``target_lsn``.
    """
    begin = clock.monotonic_ns()
    if direct_clients:
        replay.keep_clients_out(member, run=run)
    started, low_setting = replay.recover(member, timeout=timeout, run=run)
    seen = clock.monotonic_ns()
    timeline = replay.timeline(member, run=run)
    result: dict[str, t.Any] = {
        "changed": started,
        "timeline": timeline,
        "seconds": (seen - begin) / 1e9,
        "clock": seen,
        "last_commit": replay.last_commit(member, run=run),
        "low_setting": low_setting,
    }
    # Each recovery begins a new timeline, so a member on timeline 1 had none.
    switch = None
    if timeline > 1:
        history = replay.read_history(member, timeline)
        result["ended_at"] = dataclasses.asdict(switch := last_switch(history))
        # An earlier run may have left the target's timeline too soon, and this run has followed its new timeline.
        if target_lsn is not None and target_lsn == received_wal.demanded():
            wanted = received_wal.demanded_timeline() or 0
            switch = next((one for one in reversed(parse_history(history)) if one.parent <= wanted), switch)
    if target_lsn is not None and (switch is None or not reached(switch, target_lsn=target_lsn)):
        where = "on timeline 1" if switch is None else f"at {switch.lsn} ({switch.reason})"
        raise UnknownError(
            f"the recovery ended {where}, before its target {target_lsn}: the repositories lack the WAL between them",
            changed=started,
            next_step="run the playbook status, which shows the times that the repositories can restore, then run the"
            " restore again with one of these times",
            next_playbook="status",
        )
    received_wal.forget_demand()
    forgotten = replay.forget_target(member, run=run)
    checkpoint = replay.with_hot_standby_again(member, timeout=timeout, run=run)
    # Only now may clients commit: until here, the same restore can run again and loses none of their rows.
    unfenced, _proof = fencing.undo_host(vars(member), check_mode=False, run=run)
    opened = direct_clients and replay.let_clients_in(member, timeout=timeout, run=run)
    changed = started or bool(forgotten) or unfenced or opened
    return {**result, "changed": changed, "forgotten": forgotten, "checkpoint_lsn": checkpoint}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "target_lsn": {"type": "str"},
            "direct_clients": {"type": "bool", "default": False},
            "standby": {"type": "bool", "default": False},
            "timeout": {"type": "float", "default": 3600},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        required_if=[("standby", True, ("target_lsn",))],
        supports_check_mode=True,
    )
    try:
        member = read_member(module.params["descriptor"])
        if module.params["target_lsn"] is not None:
            checked_lsn(module.params["target_lsn"])
        if module.check_mode:
            module.exit_json(changed=not replay.is_started(member, run=run))
        if module.params["standby"]:
            replay.pass_checkpoint(member, module.params["target_lsn"], timeout=module.params["timeout"], run=run)
            module.exit_json(changed=True)
        given = module.params
        result = end_recovery(member, given["target_lsn"], given["timeout"], direct_clients=given["direct_clients"])
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module received_wal; module_utils/recovery/received_wal.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: received_wal
short_description: Copy WAL that the promoted member lacks from pg_receivewal or a standby
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - If a quorum confirms commits, pg_receivewal may hold acknowledged rows that the candidate for a promotion lacks.
    This module copies their WAL to the candidate, so that the promotion replays it.
  - Runs on the repository host, where pg_receivewal is. V(delivered) runs on the candidate.
  - Another standby may also have received WAL that the candidate lacks. That standby could not follow the new primary.
    To copy this WAL, run V(measured) and V(taken) on that standby with O(source=standby).
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  state:
    description:
      - V(measured) returns how far the WAL of O(source) reaches beyond O(lsn). Run it after the old primary is fenced.
      - V(taken) does the same, and returns that WAL. It leaves out WAL segments that the repository has, because the
        candidate gets them from there. For pg_receivewal, it also leaves a mark for O(timeline). A primary on that
        timeline then starts at a boot only after all members have answered.
      - V(held) runs on a member, which may be stopped. It returns where the WAL on its disk ends.
      - V(delivered) writes that WAL to where the candidate's C(restore_command) finds it.
      - V(set_aside) renames the folder of pg_receivewal and starts it with an empty one. Use it when the cluster is
        restored to an earlier point.
      - V(detached) stops pg_receivewal for O(seconds) at most. It then confirms no commit to a primary that is being
        fenced by the quorum. V(attached) starts pg_receivewal again.
      - V(repaired) starts pg_receivewal if it does not run. If the primary refuses pg_receivewal, the module does the
        same as V(set_aside).
      - V(read) reads the rows in WAL that no primary has. pg_receivewal keeps such WAL in folders of its own. For each
        folder, the module restores a backup from before the fork to a temporary place, replays the WAL, and writes the
        rows to C(rows.jsonl) in that folder. It leaves out folders with a file C(reported).
    type: str
    required: true
    choices: [measured, taken, held, delivered, set_aside, detached, attached, repaired, read]
  source:
    description: >-
      Which WAL to read for V(measured) and V(taken). V(receiver) is pg_receivewal, V(standby) is the standby on this
      host.
    type: str
    default: receiver
    choices: [receiver, standby]
  timeline:
    description: Number of the candidate's timeline, for V(measured), V(taken) and V(delivered).
    type: int
  lsn:
    description:
      - WAL position (LSN) where the candidate's own WAL ends, for V(measured) and V(taken).
      - V(held) counts the commits after it, or after O(require_lsn) if that is later.
    type: str
  max_bytes:
    description: Bytes of WAL to copy at most, for V(measured) and V(taken). The module fails if there is more.
    type: int
    default: 134217728
  seconds:
    description: Seconds after which pg_receivewal starts again by itself, for V(detached).
    type: float
    default: 300
  repo:
    description: Number of the repository with the backup, for V(read).
    type: int
    default: 1
  timeout:
    description: Seconds that V(read) may take for each folder.
    type: float
    default: 86400
  saved:
    description: Results of M(fraiseql.resilience.rejoin). V(read) skips WAL whose primary has saved all its rows.
    type: list
    elements: dict
    default: []
  packed:
    description: Return value C(packed) of V(taken), for V(delivered).
    type: str
  require_lsn:
    description:
      - Return value C(require_lsn) of V(taken), for V(delivered).
      - The candidate stores it until M(fraiseql.resilience.recovery_end) has seen that the recovery reached it. After
        an interrupted run, pg_receivewal may no longer hold this WAL, so the next run needs the stored value.
    type: str
  descriptor:
    description: >-
      JSON file that describes this host. By default C(/etc/fraiseql-resilience/member.json) for V(delivered), V(held)
      and O(source=standby), else C(/etc/fraiseql-resilience/repository.json).
    type: path
"""

EXAMPLES = r"""
- name: Measure the WAL that the candidate lacks
  fraiseql.resilience.received_wal:
    state: measured
    timeline: 3
    lsn: 0/5000148

- name: Read the WAL that the candidate lacks
  fraiseql.resilience.received_wal:
    state: taken
    timeline: 3
    lsn: 0/5000148
  register: received
  no_log: true

- name: Copy the WAL to the candidate
  fraiseql.resilience.received_wal:
    state: delivered
    packed: "{{ received.packed }}"
    require_lsn: "{{ received.require_lsn | default(omit) }}"
  delegate_to: pg-a2
"""

RETURN = r"""
holder:
  description: Name of the standby, or of pg_receivewal in C(synchronous_standby_names). None if there is neither.
  returned: for measured and taken
  type: str
  sample: repo-a-receiver
ahead_bytes:
  description: Bytes by which its WAL reaches beyond O(lsn).
  returned: for measured and taken
  type: int
  sample: 272
end_lsn:
  description:
    - WAL position (LSN) where its last complete record ends. None if it does not reach beyond O(lsn).
    - For V(held), the position in the control file if the member has lost the WAL up to there.
  returned: for measured, taken and held
  type: str
  sample: 0/5000258
timeline:
  description: The newest timeline of the member's WAL. None if it has no WAL.
  returned: for held
  type: int
commits:
  description: The commits after O(lsn). None if WAL after O(lsn) is missing or damaged, or if its end is lost.
  returned: for held
  type: int
doubt:
  description: Why the member may have had more WAL, even of a later timeline. Empty if nothing shows that.
  returned: for held
  type: str
  sample: its control file is damaged
require_lsn:
  description:
    - WAL position (LSN) that the candidate reaches when it has replayed all of this WAL.
    - For V(delivered), the position that the recovery must reach. This can be a later one from an interrupted run. None
      if there is no such position.
  returned: for measured and taken, if pg_receivewal is ahead; for delivered
  type: str
  sample: 0/5000201
packed:
  description:
    - The WAL, as input for V(delivered) or for M(fraiseql.resilience.promotion). Empty if there is nothing to copy.
    - It contains data of the database, so a task that registers it needs C(no_log).
  returned: for taken
  type: str
kept:
  description: Folder to which pg_receivewal's WAL was moved. None if there was no WAL.
  returned: for set_aside and repaired
  type: str
  sample: /var/lib/fraiseql-resilience/received-wal/orders.kept-20261123T094100Z
folders:
  description: >-
    Each folder, the number of rows in its C(rows.jsonl) or a C(problem), and where its WAL begins. The number is null
    if that WAL may have changed data, but left no row.
  returned: for read
  type: list
  elements: dict
  sample:
    - kept: /var/lib/fraiseql-resilience/received-wal/orders/diverged/20261123T094100Z
      kept_rows: 823
      fork_lsn: 0/5000148
      timeline: 2
segments:
  description: Names of the WAL segments that were written.
  returned: for delivered
  type: list
  elements: str
"""

import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import scratch
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.formats import checked_lsn, lsn_number
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import (
    armed,
    controldata_facts,
    history_rules,
    received_wal,
    receiver_rows,
)

#: Seconds to wait for another run of this module on the same host.
WAIT_SECONDS = 120.0
STATES = ("measured", "taken", "held", "delivered", "set_aside", "detached", "attached", "repaired", "read")


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    if given["state"] == "delivered":
        member = armed.member(given["descriptor"] or armed.MEMBER)
        lsn = given["require_lsn"] and checked_lsn(given["require_lsn"])
        laid = received_wal.deliver(member, received_wal.unpacked(given["packed"]), check_mode=check_mode)
        before = received_wal.demanded()
        require_lsn = received_wal.demand(lsn or None, given["timeline"], member["os_user"], check_mode=check_mode)
        return {"changed": bool(laid) or require_lsn != before, "segments": laid, "require_lsn": require_lsn}
    if given["state"] == "held":
        member = armed.member(given["descriptor"] or armed.MEMBER)
        lsn = max(map(checked_lsn, filter(None, (given["lsn"], given["require_lsn"]))), key=lsn_number, default=None)
        return {"changed": False, **received_wal.on_disk(member, lsn, run=run)}
    if given["state"] in ("measured", "taken"):
        return measured(given, check_mode)
    repository = received_wal.describe(given["descriptor"] or received_wal.REPOSITORY)
    if given["state"] == "set_aside":
        kept = received_wal.set_aside(repository, check_mode=check_mode, run=run)
        return {"changed": kept is not None, "kept": kept}
    if given["state"] == "read":
        return read(repository, given, check_mode)
    if given["state"] == "repaired":
        changed, kept = received_wal.repair(repository, check_mode=check_mode, run=run)
        return {"changed": changed, "kept": kept}
    if given["state"] == "detached":
        return {"changed": received_wal.detach(repository, given["seconds"], check_mode=check_mode, run=run)}
    return {"changed": received_wal.attach(repository, check_mode=check_mode, run=run)}


def measured(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    if given["source"] == "standby":
        member = armed.member(given["descriptor"] or armed.MEMBER)
        source = received_wal.standby(member, controldata_facts.read(member, run=run))
    else:
        source = received_wal.receiver(received_wal.describe(given["descriptor"] or received_wal.REPOSITORY))
    lsn = checked_lsn(given["lsn"])
    found = received_wal.measure(source, given["timeline"], lsn, given["max_bytes"], run=run)
    pieces = found.pop("pieces")
    if given["state"] == "measured":
        return {"changed": False, **found}
    receiver = source if given["source"] == "receiver" else None
    marked = receiver is not None and received_wal.mark_promotion(receiver, given["timeline"], check_mode=check_mode)
    return {"changed": marked, **found, "packed": received_wal.packed(pieces)}


def read(repository: dict[str, t.Any], given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    receiver = repository.get("receiver")
    place = scratch.Place(repository["bin_dir"], repository["user"])
    found, changed = [], False
    for folder in receiver_rows.unreported(Path(receiver["directory"])) if receiver else []:
        one = {"kept": str(folder), "kept_rows": None, **receiver_rows.about(folder, place.user, run)}
        wanted = not history_rules.is_saved(one, given["saved"])
        if wanted and not check_mode:
            try:
                one["kept_rows"] = receiver_rows.read(
                    folder, repository, place, repo=given["repo"], timeout=given["timeout"], run=run
                )
            except ResilienceError as error:
                one["problem"] = error.as_result()["msg"]
        found.append(one)
        changed = changed or wanted
    return {"changed": changed, "folders": found}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "state": {"type": "str", "required": True, "choices": list(STATES)},
            "source": {"type": "str", "default": "receiver", "choices": ["receiver", "standby"]},
            "timeline": {"type": "int"},
            "lsn": {"type": "str"},
            "max_bytes": {"type": "int", "default": 134217728},
            "seconds": {"type": "float", "default": 300},
            "repo": {"type": "int", "default": 1},
            "timeout": {"type": "float", "default": 86400},
            "saved": {"type": "list", "elements": "dict", "default": []},
            "packed": {"type": "str", "no_log": True},
            "require_lsn": {"type": "str"},
            "descriptor": {"type": "path"},
        },
        required_if=[("state", "measured", ("timeline", "lsn")), ("state", "taken", ("timeline", "lsn"))],
        supports_check_mode=True,
    )
    try:
        changes = not module.check_mode and module.params["state"] not in ("measured", "taken", "held")
        with alone("received-wal", "received_wal", wait=WAIT_SECONDS, needed=changes):
            result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

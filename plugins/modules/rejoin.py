#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module rejoin; module_utils/recovery/rejoin.py does the work, and recovery/rejoin_rules.py decides how."""

from __future__ import annotations

DOCUMENTATION = r"""
module: rejoin
short_description: Make a member a standby again, with any state of its data
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
description:
  - Runs on a member that was away. Compares the history of its data with the history of the primary, and makes the
    member a streaming standby with as little change as possible.
  - If the primary has all WAL of this member, the module only starts PostgreSQL. If this member has WAL that the
    primary lacks, the module keeps a copy of that WAL and runs C(pg_rewind). If that fails because of the data,
    or an earlier run was interrupted, the module restores the newest backup of the primary's history over the data.
  - If the member cannot stream for another reason, the module fails at once with the reason from PostgreSQL's log.
  - The module refuses a member with commits on a timeline that the primary never was on, unless O(accept_loss) is set.
  - While the data change, the member's systemd unit is masked. The member never starts as a primary.
  - The module does not change a host without PostgreSQL or without data. Role P(fraiseql.resilience.replication#role)
    sets up such a host.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
options:
  primary:
    description: Name of the primary to follow, as M(fraiseql.resilience.cluster_info) returns it.
    type: str
    required: true
  user:
    description: PostgreSQL role with which this member connects to the primary.
    type: str
    default: resilience_replicator
  keep_diverged:
    description:
      - Whether to keep WAL that only this member holds, and its rows, before they are overwritten. They are the only
        proof of lost rows.
      - They are stored below C(/var/lib/fraiseql-resilience/diverged), the rows as lines of JSON in C(rows.jsonl). To
        read the rows, the module starts PostgreSQL read-only and without network.
    type: bool
    default: true
  accept_loss:
    description: Why the commits of a member with a history of its own may leave the database.
    type: str
  restore:
    description:
      - When the module restores the member. V(deferred) ends before a restore, and returns RV(deferred). V(now) tries
        no gentler method. With both, a playbook restores one member after the other.
    type: str
    choices: [if_needed, deferred, now]
    default: if_needed
  stop_timeout:
    description: Seconds that PostgreSQL may take to stop before it is killed.
    type: float
    default: 60
  rewind_timeout:
    description: Seconds that C(pg_rewind) may take.
    type: float
    default: 3600
  restore_timeout:
    description: Seconds that a restore may take.
    type: float
    default: 86400
  follow_timeout:
    description: >-
      Seconds to wait at most until the member streams. The time does not count while its replay advances.
    type: float
    default: 120
  descriptor:
    description: JSON file that describes this member. Role P(fraiseql.resilience.postgresql#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/member.json
"""

EXAMPLES = r"""
- name: Make the old primary a standby of the new one
  fraiseql.resilience.rejoin:
    primary: pg-a2
"""

RETURN = r"""
method:
  description:
    - What made the member a standby. In check mode, what the module would try first.
    - V(none) means that the member streamed already, and V(wait) that it did so after a moment. V(start) is a start of
      PostgreSQL, V(rewind) is C(pg_rewind), V(restore) is a restore.
    - V(build) means that there are no data. The module changed nothing.
  returned: success
  type: str
  sample: rewind
reason:
  description: Why the module chose this method.
  returned: success
  type: str
  sample: "it has WAL up to 0/6000110 on timeline 1, but pg-a2 left timeline 1 at 0/5000148"
fork_lsn:
  description: >-
    WAL position (LSN) where the member's history leaves the history of the cluster. None if it does not leave it.
  returned: success
  type: str
  sample: 0/5000148
kept:
  description: Folder with the WAL and rows that only this member held. None if there were none.
  returned: success outside check mode
  type: str
  sample: /var/lib/fraiseql-resilience/diverged/20261123T091203Z
kept_transactions:
  description: Number of committed transactions in that WAL.
  returned: success outside check mode
  type: int
kept_rows:
  description: Number of new and updated rows of these transactions that were kept.
  returned: success outside check mode
  type: int
kept_changes:
  description: Whether a transaction in that WAL may have changed data. Deleted rows and definitions count, too.
  returned: success outside check mode
  type: bool
timeline:
  description: The timeline that the member was on.
  returned: if WAL was kept
  type: int
uncounted:
  description: Why the member may have had more commits than were counted. Empty if all its own WAL was read.
  returned: if the member had WAL of its own
  type: str
  sample: its WAL of timeline 1 is damaged
was_primary:
  description: Whether the member wrote that WAL itself. A standby may have received only a part of it.
  returned: if the member had WAL of its own
  type: bool
waited:
  description: >-
    Whether the member was a primary whose commits waited for a synchronous standby. False if its WAL shows that one of
    the kept commits has stopped waiting.
  returned: if WAL was kept
  type: bool
deferred:
  description: Whether the member still needs a restore.
  returned: success outside check mode
  type: bool
tried:
  description: Methods that failed before, each with the reason.
  returned: success outside check mode
  type: list
  elements: str
"""

import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.operation_lock import alone
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery import armed, rejoin, upstream
from ansible_collections.fraiseql.resilience.plugins.module_utils.recovery.rejoin_rules import Decision, Method


def act(given: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    if not Path(given["descriptor"]).exists():
        return {"changed": False, **Decision(Method.BUILD, "this host is not a member yet").as_dict()}
    member = armed.member(given["descriptor"])
    primary = upstream.Primary.of(member, given["primary"], given["user"], run=run)
    decision = rejoin.plan(member, primary, accept_loss=bool(given["accept_loss"]))
    if decision.method in (Method.BUILD, Method.NONE):
        return {"changed": False, **decision.as_dict()}
    if given["restore"] == "now":
        # The run that deferred the restore has saved the member's own rows.
        decision = Decision(Method.RESTORE, decision.reason)
    if check_mode:
        return {"changed": decision.method is not Method.WAIT, **decision.as_dict()}
    timeouts = {name: given[f"{name}_timeout"] for name in ("stop", "rewind", "restore", "follow")}
    done = rejoin.act(
        member, primary, decision, timeouts, keep=given["keep_diverged"], defer=given["restore"] == "deferred"
    )
    return {"changed": done["method"] != Method.WAIT.value, **decision.as_dict(), **done}


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "primary": {"type": "str", "required": True},
            "user": {"type": "str", "default": "resilience_replicator"},
            "keep_diverged": {"type": "bool", "default": True},
            "accept_loss": {"type": "str"},
            "restore": {"type": "str", "choices": ["if_needed", "deferred", "now"], "default": "if_needed"},
            "stop_timeout": {"type": "float", "default": 60},
            "rewind_timeout": {"type": "float", "default": 3600},
            "restore_timeout": {"type": "float", "default": 86400},
            "follow_timeout": {"type": "float", "default": 120},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/member.json"},
        },
        supports_check_mode=True,
    )
    try:
        with alone("data", "rejoin", wait=module.params["restore_timeout"], needed=not module.check_mode):
            result = act(module.params, module.check_mode)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(**result)


if __name__ == "__main__":
    main()

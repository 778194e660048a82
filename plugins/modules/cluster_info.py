#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module cluster_info: cluster/members_facts.py reads the members, cluster/topology_rules.py finds the hazards."""

from __future__ import annotations

DOCUMENTATION = r"""
module: cluster_info
short_description: Read the state of a cluster from outside, with its hazards
description:
  - Runs on an observer, and reads the state of all members at the same time, over TLS. The databases say which member
    is primary, not the inventory.
  - Each member has O(timeout) seconds to answer, or more if the observer is busy. A member that does not answer is
    C(unseen), and the verdict is then not V(passed).
  - With O(healthy_within) or O(primary_within), the module repeats the reading. If the host of a silent member answers,
    each reading has twice as much time as the last one.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  timeout:
    description: Seconds that each member has to answer.
    type: float
    default: 1.0
  healthy_within:
    description: >-
      Seconds to repeat the reading until the verdict is V(passed), or until RV(stuck) or RV(lasting) is true. The
      module returns the last reading in any case.
    type: float
    default: 0
  primary_within:
    description: Seconds to repeat the reading until exactly one member accepts writes.
    type: float
    default: 0
  silent_within:
    description:
      - Seconds to repeat the reading while no primary answers, but a standby still hears from one. A standby needs
        some seconds to notice that its primary is lost.
    type: float
    default: 0
  without:
    description: Members to leave out, because they are known to be lost. The name of a pg_receivewal is possible, too.
    type: list
    elements: str
    default: []
  tolerated:
    description:
      - Codes of known hazards that do not count for the verdict, such as C(archiver_failing) while a repository is
        lost. The module still returns them.
    type: list
    elements: str
    default: []
  counted:
    description:
      - Codes of the hazards that count for the verdict. After a failover, V(no_primary) and V(two_primaries) count, but
        not the old primary, which is still missing. The module still returns the others. If empty, all count.
    type: list
    elements: str
    default: []
  descriptor:
    description: File that describes the cluster. Role P(fraiseql.resilience.observer#role) writes it.
    type: path
    default: /etc/fraiseql-resilience/observer.json
"""

EXAMPLES = r"""
- name: Read the state of the cluster
  fraiseql.resilience.cluster_info:
  register: cluster

- name: Wait until the standbys follow the new primary
  fraiseql.resilience.cluster_info:
    healthy_within: 60
  register: cluster
  failed_when: cluster.verdict != 'passed'
"""

RETURN = r"""
cluster:
  description: Name of the cluster.
  returned: success
  type: str
  sample: orders
primary:
  description: The member that accepts writes; null if there is none, or more than one.
  returned: success
  type: str
  sample: pg-a1
timeline:
  description: The primary's timeline.
  returned: if there is a primary
  type: int
  sample: 3
members:
  description: >-
    State of each member, with name, region, standing (primary, standby, stalled, starting, refused, unseen), reason,
    reading_seconds, ssh_answers, version, system_id, timeline, archived_timeline,
    written_lsn, replays_own_wal, replayed_lsn, replay_paused,
    replay_age_seconds, receiving_from, synchronous_standby_names, settings, senders, slots, archiver, weakened,
    logical_slots, login_refused, hears_primary, unconfirmed,
    replay_waits_for, lag_bytes (not received), unreplayed_bytes (received, but not replayed).
  returned: success
  type: list
  elements: dict
receivers:
  description: The name of each pg_receivewal.
  returned: success
  type: list
  elements: str
unconfirmed:
  description: The member that may commit without its synchronous standbys, by the observer's record; null if none may.
  returned: success
  type: str
confirmed_timeline:
  description: The newest timeline on which, by the observer's record, no member may; null if there is no such record.
  returned: success
  type: int
after_failover:
  description: >-
    For each standby that a failover would prefer, whether a synchronous standby would be left for it (V(confirmed)) or
    not (V(alone)), or whether it never waits for one (V(asynchronous)).
  returned: success
  type: dict
  sample: {pg-a2: alone}
stuck:
  description: Whether commits wait for standbys that cannot connect, such as those in O(without).
  returned: success
  type: bool
lasting:
  description: Whether a hazard counts that does not end by itself, such as a standby's setting that is too low.
  returned: success
  type: bool
engine:
  description: What replaces a lost primary, the playbook failover (V(manual)) or Patroni (V(patroni)).
  returned: success
  type: str
  sample: patroni
patroni:
  description: >-
    State that Patroni reports; null without Patroni. It holds seen, version, paused, synchronous, leader, heirs
    (the members that it may promote), and members by name, each with role, state and tags.
  returned: success
  type: dict
hazards:
  description: >-
    The problems of the cluster, each with a stable code, a verdict, a detail, and the playbook that repairs it.
  returned: success
  type: list
  elements: dict
  sample: [{code: standby_not_streaming, verdict: failed, detail: pg-b1 does not stream, playbook: rejoin}]
verdict:
  description: V(passed) if every member answered and there is no hazard. Otherwise V(failed) or V(unknown).
  returned: success
  type: str
  sample: passed
"""

import time
import typing as t

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster import life_rules, state_facts
from ansible_collections.fraiseql.resilience.plugins.module_utils.cluster.members_facts import (
    longer,
    read_descriptor,
    recorded_commits,
)
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.clock import Deadline, Wait
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import run, set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.verdict import Verdict

#: Seconds between the first readings of a wait, and between later ones. Each reading connects to SSH without a login.
#: Since version 9.8, sshd blocks an address that keeps doing so more than once a second.
FIRST_PAUSES = (0.5,) * 8
LATER_PAUSE = 1.0
WAITS = ("healthy_within", "primary_within", "silent_within")


def left_over(facts: dict[str, t.Any], without: t.Collection[str]) -> dict[str, t.Any]:
    """The description of the cluster with only the members and receivers to read.

    :raises InputError: ``without`` contains another name.
    """
    receivers = facts.get("receivers", [])
    names = [*(one["name"] for one in facts["members"]), *receivers]
    unknown = [name for name in without if name not in names]
    if unknown:
        raise InputError(
            "the option 'without' contains names that no member of the cluster has",
            given=", ".join(unknown),
            possible=", ".join(names),
        )
    return {
        **facts,
        "members": [one for one in facts["members"] if one["name"] not in without],
        "receivers": [name for name in receivers if name not in without],
    }


def awaited(result: dict[str, t.Any]) -> list[str]:
    """The options whose condition this reading does not meet yet."""
    leaderless = result["primary"] is None
    unmet = {
        "healthy_within": result["verdict"] != Verdict.PASSED.value and not (result["stuck"] or result["lasting"]),
        "primary_within": leaderless,
        "silent_within": leaderless and bool(life_rules.hearing(result["members"])),
    }
    return [option for option, waits in unmet.items() if waits]


def act(params: dict[str, t.Any]) -> dict[str, t.Any]:
    facts = left_over(read_descriptor(params["descriptor"]), params["without"])
    deadlines = {option: Deadline(params[option]) for option in WAITS}
    timeout, pauses = params["timeout"], iter(FIRST_PAUSES)
    with Wait(max(params[option] for option in WAITS)) as wait:
        while True:
            members, engine = state_facts.read(facts, timeout, run)
            result = state_facts.as_result(facts, members, engine, params["tolerated"], params["counted"])
            left = max((deadlines[option].left() for option in awaited(result)), default=0)
            if not left:
                return {**result, **recorded_commits()}
            wait.tell("; ".join(hazard["detail"] for hazard in result["hazards"]))
            timeout = min(longer(timeout, members), max(timeout, left))
            time.sleep(min(next(pauses, LATER_PAUSE), left))


def main() -> None:
    set_common_umask()
    module = AnsibleModule(
        argument_spec={
            "timeout": {"type": "float", "default": state_facts.TIMEOUT},
            "healthy_within": {"type": "float", "default": 0},
            "primary_within": {"type": "float", "default": 0},
            "silent_within": {"type": "float", "default": 0},
            "without": {"type": "list", "elements": "str", "default": []},
            "tolerated": {"type": "list", "elements": "str", "default": []},
            "counted": {"type": "list", "elements": "str", "default": []},
            "descriptor": {"type": "path", "default": "/etc/fraiseql-resilience/observer.json"},
        },
        supports_check_mode=True,
    )
    try:
        result = act(module.params)
    except ResilienceError as error:
        module.fail_json(**error.as_result())
    module.exit_json(changed=False, **result)


if __name__ == "__main__":
    main()

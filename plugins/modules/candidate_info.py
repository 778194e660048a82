#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin candidate, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: candidate_info
short_description: Choose the member that replaces the primary
description:
  - For a switchover, only a standby that streams on the primary's timeline can become primary. Its replay must
    keep up, and its host must have what the databases use.
  - For a failover, the member with the most WAL on the newest timeline becomes primary. Members in the lost primary's
    region come first. The module refuses a failover while any member accepts writes or refuses the observer's login,
    and while standbys hear from a primary that was not named as lost. A member whose host lacks what the
    databases use comes last.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  operation:
    description: The operation that needs a new primary.
    type: str
    required: true
    choices: [switchover, failover]
  cluster:
    description: The whole result of M(fraiseql.resilience.cluster_info).
    type: dict
    required: true
  serving:
    description: The results of a loop over members with M(fraiseql.resilience.serving_info).
    type: list
    elements: dict
    default: []
  held:
    description: The results of a loop over members with M(fraiseql.resilience.received_wal) and C(state=held).
    type: list
    elements: dict
    default: []
  accept_lacking:
    description: The reason why the new primary may lack a library or a locale, for O(operation=switchover).
    type: str
  wanted:
    description: The only member that the module may choose.
    type: str
  region:
    description: The region in which the new primary must be, for O(operation=switchover).
    type: str
  lost:
    description: The lost primary, for O(operation=failover). Needed unless exactly one member does not answer.
    type: str
  rpo_seconds:
    description:
      - The recovery point objective in seconds, for O(operation=failover). The module refuses a candidate if another
        member has transactions that are newer by more than this, or by an unknown time.
    type: float
  accept_loss:
    description: >-
      The reason to accept a loss of more than O(rpo_seconds), of the WAL of a silent synchronous standby, or of the
      last commits of a primary that waited for no standby.
    type: str
  lost_region:
    description:
      - The region that is completely lost, for O(operation=failover). The module fails if a member in this region
        answers.
      - Transactions that only this region received are lost, so O(accept_loss) is required.
    type: str
  receiver_region:
    description: The region in which pg_receivewal runs, if the cluster has it, for O(operation=failover).
    type: str
  protection:
    description: The cluster's C(resilience_protection), for O(operation=failover).
    type: str
    choices: [async, sync, sync_strict]
    default: sync
"""

EXAMPLES = r"""
- name: Read the state of the cluster
  fraiseql.resilience.cluster_info:
  register: cluster

- name: Choose the new primary
  fraiseql.resilience.candidate_info:
    operation: failover
    cluster: "{{ cluster }}"
  register: plan
"""

RETURN = r"""
msg:
  description: The plan in one sentence.
  returned: success
  type: str
  sample: >-
    pg-a2 replaces pg-a1 (not pg-b1: it is in region b); it is 0 bytes of WAL behind, and receives them
    before it takes over
old_primary:
  description: The member to replace; null if a region is lost.
  returned: success
  type: str
  sample: pg-a1
alone:
  description: Why commits on the lost primary waited for no standby. Empty if they did, or if that is unknown.
  returned: success
  type: str
  sample: region b has no other member and no pg_receivewal
lost:
  description:
    - The members to fence. If C(ssh_answers) is true, PostgreSQL can be stopped on the host itself.
    - For a failover, C(unconfirmed) says whether the member may commit without a synchronous standby.
  returned: success
  type: list
  elements: dict
  sample: [{name: pg-a1, standing: unseen, ssh_answers: false}]
commits:
  description: >-
    What commits on the candidate will wait for. V(confirmed) is a synchronous standby. If none is left, they go on
    (V(alone)) or are V(blocked). With V(asynchronous), the candidate never waits.
  returned: for a failover
  type: str
confirmed_bytes:
  description: Bytes of WAL that a synchronous standby has and the candidate lacks.
  returned: for a failover
  type: int
lost_region:
  description: The lost region; null if there is none.
  returned: success
  type: str
candidate:
  description: The member to promote.
  returned: success
  type: str
  sample: pg-a2
candidate_lsn:
  description: The end of the candidate's WAL.
  returned: success
  type: str
  sample: 0/5000148
timeline:
  description: The candidate's timeline.
  returned: success
  type: int
  sample: 2
loses_bytes:
  description: >-
    Bytes of WAL that another member has and the candidate lacks. They are lost unless
    M(fraiseql.resilience.received_wal) copies them before the promotion. WAL on pg_receivewal is not counted.
  returned: success
  type: int
  sample: 0
loses_seconds:
  description: >-
    Seconds by which the newest transaction on RV(held_by) is newer than the candidate's; null if unknown. If a region
    is lost, the age of the candidate's newest transaction.
  returned: success
  type: float
  sample: 0.0
furthest_lsn:
  description: The end of the longest WAL of the members that were compared.
  returned: success
  type: str
held_by:
  description: The member with more WAL than the candidate; null if there is none.
  returned: success
  type: str
lag_bytes:
  description: Bytes of WAL that the candidate must still receive from the old primary; null for a failover.
  returned: success
  type: int
  sample: 0
slots_lost:
  description: The logical replication slots that the candidate lacks, in words. Empty if it lacks none.
  returned: success
  type: str
  sample: pg-a2 lacks the logical slot cdc, whose consumers can miss changes
notes:
  description: What else the new primary will not have, such as the rows of unlogged tables.
  returned: success
  type: list
  elements: str
absent:
  description: Each member and pg_receivewal that does not follow the primary before a switchover.
  returned: success
  type: list
  elements: str
not_tested:
  description: Lines about these slots and notes for the evidence.
  returned: success
  type: list
  elements: str
rejected:
  description: The reason against each other member, by its name.
  returned: success
  type: dict
  sample: {pg-b1: it is in region b}
"""

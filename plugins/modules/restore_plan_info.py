#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin restore_plan, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restore_plan_info
short_description: Choose the member to restore, and the members to build after it
description:
  - By default, the primary is restored. Without a primary, a restore continues on the member on which an earlier run
    began, because WAL of pg_receivewal may be there alone.
  - If a region is lost, its members are left out. If the repository host is lost with it, the object store is used.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  cluster:
    description: The complete result of M(fraiseql.resilience.cluster_info).
    type: dict
    required: true
  earlier:
    description: >-
      Results of a loop over RV(fraiseql.resilience.cluster_info#module:members). An output line C(required) means that
      the member holds WAL of pg_receivewal that must be replayed. C(begun) means that an earlier run restored it.
    type: list
    elements: dict
    default: []
  member:
    description: Name of the member to restore first.
    type: str
    default: ""
  lost_region:
    description: A region that is lost with all its members. None of them may answer.
    type: str
    default: ""
  accept_loss:
    description: The reason why transactions that only O(lost_region) has may be lost.
    type: str
    default: ""
  type:
    description: Where recovery ends, as for M(fraiseql.resilience.pgbackrest_restore).
    type: str
    default: default
  target:
    description: Recovery target.
    type: str
    default: ""
  exclusive:
    description: Whether recovery stops just before O(target).
    type: bool
    default: false
  timeline:
    description: Number of the timeline that recovery follows.
    type: int
  repo:
    description: Number of the repository.
    type: str
    default: ""
  set:
    description: Label of the backup.
    type: str
    default: ""
  keep:
    description: Whether to keep the present data.
    type: bool
    default: true
  reuse:
    description: Whether to copy unchanged relations from the present data.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Read the cluster's state from the observer
  fraiseql.resilience.cluster_info:
  register: cluster

- name: Plan the restore
  fraiseql.resilience.restore_plan_info:
    cluster: "{{ cluster }}"
    type: time
    target: "2026-11-23 09:41:00+00"
  register: restore
"""

RETURN = r"""
member:
  description: The member that is restored first.
  returned: success
  type: str
  sample: pg-a1
members:
  description: All members that get the restored data.
  returned: success
  type: list
  elements: str
  sample: [pg-a1, pg-a2, pg-b1]
given_up:
  description: The members of the lost region, as in RV(fraiseql.resilience.cluster_info#module:members).
  returned: success
  type: list
  elements: dict
  sample: []
removed:
  description: Other members that the observer still knows, but the inventory does not. None of them answers.
  returned: success
  type: list
  elements: str
  sample: []
without_repository:
  description: Whether the repository host is lost with the region.
  returned: success
  type: bool
  sample: false
repo:
  description: Number of the repository. Empty if pgBackRest may choose.
  returned: success
  type: str
  sample: ""
timeline:
  description: Number of the timeline that recovery follows. Null if the target decides.
  returned: success
  type: int
  sample: 3
type:
  description: As given, like RV(target), RV(exclusive), RV(set), RV(keep) and RV(reuse).
  returned: success
  type: str
  sample: time
target:
  description: See RV(type).
  returned: success
  type: str
  sample: "2026-11-23 09:41:00+00"
exclusive:
  description: See RV(type).
  returned: success
  type: bool
  sample: false
set:
  description: See RV(type).
  returned: success
  type: str
  sample: ""
keep:
  description: See RV(type).
  returned: success
  type: bool
  sample: true
reuse:
  description: See RV(type).
  returned: success
  type: bool
  sample: true
"""

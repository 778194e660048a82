#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin restore_promise_info, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: restore_promise_info
short_description: Check what a restore can promise, and whether it has kept the promise
description:
  - Before the members are stopped, it refuses a restore to the newest state that may lose acknowledged commits, and
    returns what the plan must announce.
  - With O(recovery), it compares the end of the recovery with the target, and the restored databases with the plan.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  cluster:
    description: The result of M(fraiseql.resilience.cluster_info).
    type: dict
    required: true
  restore:
    description: The result of M(fraiseql.resilience.restore_plan_info).
    type: dict
    required: true
  window:
    description: The result of M(fraiseql.resilience.recovery_window_info) for the target.
    type: dict
    default: {}
  received:
    description: The result of M(fraiseql.resilience.received_wal) for the WAL after the end of the archive.
    type: dict
    default: {}
  held:
    description: The results of a loop over members with M(fraiseql.resilience.received_wal) and C(state=held).
    type: list
    elements: dict
    default: []
  serving:
    description: The result of M(fraiseql.resilience.serving_info) on a member, before the restore.
    type: dict
    default: {}
  repository_host:
    description: Whether the repository host is set up, is empty, or does not answer. V(none) if the cluster has none.
    type: str
    choices: [ready, new, silent, none]
    default: ready
  accept_loss:
    description: The reason why acknowledged commits may be lost.
    type: str
    default: ""
  recovery:
    description: The result of M(fraiseql.resilience.recovery_end).
    type: dict
  restored:
    description: The result of M(fraiseql.resilience.serving_info) on the restored member.
    type: dict
    default: {}
"""

EXAMPLES = r"""
- name: Check what the restore can promise
  fraiseql.resilience.restore_promise_info:
    cluster: "{{ cluster }}"
    restore: "{{ restore }}"
    window: "{{ window }}"
  register: promised
"""

RETURN = r"""
left_out:
  description: Numbers of the repositories that the members must stop using.
  returned: without O(recovery)
  type: list
  elements: int
  sample: [2]
notes:
  description: What the restore does not bring back.
  returned: without O(recovery)
  type: list
  elements: str
  sample: ["these unlogged tables come back empty: shop.public.carts"]
checks:
  description: The checks of the result, each with name, verdict and reason.
  returned: with O(recovery)
  type: list
  elements: dict
"""

#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: fleet
short_description: Summarise the status or the verification of many clusters
description:
  - Prints one summary, sorted by what needs attention first, and writes it as a page and as JSON.
  - A cluster without a result is V(unknown). A problem of one cluster does not fail the task.
  - In check mode, it writes no file and restores no backup.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: none
    details: Each run replaces the page, and each verification leaves new evidence.
options:
  state:
    description:
      - V(chosen) finds the clusters and their hosts in the inventory.
      - V(summarised) summarises what the earlier plays of the playbook C(fleet_status) have read.
      - V(verified) runs the playbook C(verify) for each cluster, and summarises the results.
    type: str
    required: true
    choices: [chosen, summarised, verified]
  clusters:
    description: >-
      Names of clusters, or patterns such as C(shop_*), for O(state=chosen). By default, each cluster that a host names
      in C(resilience_cluster).
    type: list
    elements: str
    default: []
  fleet:
    description: The return value RV(fleet) of O(state=chosen). The other states need it.
    type: dict
  directory:
    description: Folder on the control node for the page and its JSON file.
    type: path
    default: evidence
  parallel:
    description: Number of clusters that are verified at the same time.
    type: int
    default: 4
  timeout:
    description: Seconds that the verification of one cluster may take.
    type: int
    default: 86400
"""

EXAMPLES = r"""
- name: Choose the clusters of the shop
  fraiseql.resilience.fleet:
    state: chosen
    clusters: [shop_*]
  register: chosen

- name: Verify a backup of each cluster
  fraiseql.resilience.fleet:
    state: verified
    fleet: "{{ chosen.fleet }}"
"""

RETURN = r"""
fleet:
  description: C(clusters) has the hosts of each cluster by function. C(refused) says why other clusters cannot be read.
  returned: with O(state=chosen)
  type: dict
hosts:
  description: >-
    The hosts for a status. C(asked) lists observers and repository hosts, and C(first_observers) one observer of each
    cluster. C(nameless) has the cluster of these hosts and of gateways, if they lack C(resilience_cluster).
  returned: with O(state=chosen)
  type: dict
summary:
  description: The worst verdict, the number of clusters by verdict, and the clusters that need attention, in order.
  returned: unless O(state=chosen)
  type: dict
  sample: {verdict: failed, counts: {passed: 8, failed: 1, unknown: 0}, needs_attention: [orders]}
page:
  description: Path of the page. Null in check mode.
  returned: unless O(state=chosen)
  type: str
"""

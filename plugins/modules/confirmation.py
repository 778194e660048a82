#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin confirmation, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: confirmation
short_description: Require the name and confirmation of exactly one known cluster
description:
  - A cluster is an inventory group with members that name it in C(resilience_cluster), or with members and observers.
  - The hosts' variables C(resilience_members_group), C(resilience_repositories_group), C(resilience_gateways_group),
    C(resilience_observers_group) and C(resilience_applications_group) name the groups by function.
  - The module fails before anything is changed if no cluster is named, or if the name is unknown. Outside check mode,
    it also fails if O(confirmation) does not repeat the name. There is no prompt, so the module also works in AWX.
  - The module also fails if C(--limit) excludes a host of the cluster. Ansible would skip the tasks of this host, and
    report success.
  - The module also fails if Ansible ignored a part of an C(-e) value. Ansible ends an unquoted value at the first
    space, so only the first word of a reason would be recorded.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
options:
  state:
    description:
      - V(asked) requires the confirmation.
      - V(given) fails unless the play on localhost has grouped RV(hosts) and, outside check mode, opened evidence.
        Use it in the next play, because C(--limit) can skip the play on localhost.
    type: str
    choices: [asked, given]
    default: asked
  cluster:
    description: Name of the cluster to change.
    type: str
  confirmation:
    description: The cluster's name again, as the operator's confirmation. Not needed in check mode.
    type: str
  needed_functions:
    description:
      - Functions that the playbook needs. The module fails if the cluster has no host for one of them.
    type: list
    elements: str
    choices: [repositories, gateways, applications]
    default: []
  answers:
    description: The results of a loop that has asked each observer for its state. They decide on RV(observer).
    type: list
    elements: dict
    default: []
"""

EXAMPLES = r"""
- name: Check that the cluster is known and the change confirmed
  fraiseql.resilience.confirmation:
    cluster: "{{ resilience_cluster | default(omit) }}"
    confirmation: "{{ resilience_confirm | default(omit) }}"
  register: confirmed

- name: Group the cluster's hosts by function
  ansible.builtin.add_host:
    name: "{{ item.name }}"
    groups: "{{ item.groups }}"
  loop: "{{ confirmed.hosts }}"

- name: Check that --limit does not exclude localhost
  fraiseql.resilience.confirmation:
    state: given
    cluster: "{{ resilience_cluster }}"
"""

RETURN = r"""
cluster:
  description: Name of the confirmed cluster.
  returned: success
  type: str
  sample: orders
observer:
  description: The observer that the operation runs on.
  returned: if O(state=asked)
  type: str
  sample: observer-1
layout:
  description: The description of the cluster, as from the lookup P(fraiseql.resilience.layout#lookup).
  returned: if O(state=asked)
  type: dict
hosts:
  description: Each host of the cluster, with the groups that playbooks address.
  returned: if O(state=asked)
  type: list
  elements: dict
  sample: [{name: observer-1, groups: [resilience_observer_orders, resilience_observers_orders]}]
"""

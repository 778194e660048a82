#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: readiness_info
short_description: Check whether a cluster can be recovered right now
description:
  - Judges the cluster as the observer sees it, the recovery windows of the repositories, and the measurements of drills
    and restore tests. For each disaster, it returns how long a recovery is expected to take and how many rows it would
    lose.
  - Prints the status on the terminal.
  - Everything that a recovery needs now decides the verdict. If a part of it could not be checked, the verdict is
    V(unknown).
  - A missing proof does not change the verdict. Examples are a disaster that was never drilled, a forecast with too few
    measurements, and a first restore test that is not due yet. Such a check is V(unknown). A failed proof does change
    the verdict.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  name:
    description: Name of the cluster.
    type: str
    required: true
  cluster:
    description: >-
      Result of M(fraiseql.resilience.cluster_info). If it is missing or failed, the state of the cluster is unknown.
    type: dict
  window:
    description: >-
      Result of M(fraiseql.resilience.recovery_window_info). If it is missing or failed, the state of the
      repositories is unknown.
    type: dict
  serving:
    description: The results of a loop over members with M(fraiseql.resilience.serving_info).
    type: list
    elements: dict
    default: []
  objectives:
    description: Recovery objectives, as in C(resilience_objectives).
    type: dict
    required: true
  directory:
    description: >-
      Folder with the evidence, on the control node. Evidence that was changed after it was sealed does not count.
    type: path
    default: evidence
  protection:
    description: The cluster's C(resilience_protection).
    type: str
    choices: [async, sync, sync_strict]
    default: sync
  proof_days:
    description: Days for which a passed drill counts.
    type: float
    default: 30
  forecasts:
    description: >-
      Results of M(fraiseql.resilience.recovery_forecast), from each host that runs restore tests. Without a result, the
      restore tests are unknown.
    type: list
    elements: dict
    default: []
  verification_days:
    description: Days for which a passed restore test counts.
    type: float
    default: 7
  writes:
    description: >-
      Result of M(fraiseql.resilience.client_write_info). If it is missing or failed, it is unknown whether clients can
      write.
    type: dict
  monitored:
    description: >-
      Whether alerts are sent, as in C(resilience_monitoring). This is only shown. Leave it out if it is not known.
    type: bool
  watchdog:
    description: Whether a service outside of the cluster pages when the monitoring is silent. If not, the status warns.
    type: bool
    default: true
  show:
    description: Whether to print the status on the terminal.
    type: bool
    default: true
"""

EXAMPLES = r"""
- name: Check whether the cluster can be recovered now
  fraiseql.resilience.readiness_info:
    name: orders
    writes: "{{ writes }}"
    cluster: "{{ cluster }}"
    window: "{{ window }}"
    forecasts: ["{{ forecast }}"]
    objectives: "{{ resilience_objectives }}"
  register: ready
"""

RETURN = r"""
verdict:
  description: V(passed) if every check that decides the verdict passed, V(failed) if one failed, else V(unknown).
  returned: success
  type: str
  sample: passed
status:
  description:
    - The whole status, with C(schema), C(cluster), C(utc), C(verdict), C(primary), C(engine), C(members), C(windows),
      C(checks), C(warnings), C(objectives), C(monitored) and these fields.
    - C(recoverable) is the verdict without C(clients_can_write).
    - C(clients_can_write) has C(word) (yes, no, some, unsafe or unknown), C(reason) and C(details).
    - C(next_playbook), C(next_variables) and C(next_command) say what to run next.
    - C(unproven) has the names of checks that do not decide the verdict.
    - C(disasters) have C(scenario), C(verdict), C(reason), C(expected_seconds), C(longest_seconds), C(expected_lost),
      C(drills) and C(measured_utc).
    - C(verifications) are the newest ones of each repository and level, with C(age_days).
    - C(forecasts) have C(kind), C(seconds), C(low), C(high), C(basis), C(reason) and C(measured_seconds).
      C(forecast_errors) says how far earlier forecasts were off.
    - C(evidence_problems) says why evidence does not count.
  returned: success
  type: dict
screen:
  description: The status as lines of text.
  returned: success
  type: list
  elements: str
summary:
  description: Whether clients can write, and whether the cluster can be recovered, in one line.
  returned: success
  type: str
"""

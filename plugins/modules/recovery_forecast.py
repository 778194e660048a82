#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module recovery_forecast; module_utils/backup/forecast.py does the work."""

from __future__ import annotations

DOCUMENTATION = r"""
module: recovery_forecast
short_description: Predict the duration of each kind of recovery
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Runs on the repository host, which has the records of backups and verifications.
  - Learns from each verification how fast backups are copied and WAL is replayed. From the size of the database and the
    WAL since its last backup, it predicts how long a recovery takes, with an interval.
  - A recovery that was measured fewer than three times is V(unknown) and has no duration.
  - Warns before an objective is missed because the database grows or storage becomes slower.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
attributes:
  idempotent:
    support: partial
    details: With O(record=true), each run adds a line to the records.
options:
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  objectives:
    description: Recovery objectives, as in C(resilience_objectives). Only C(rto_seconds) is used.
    type: dict
    default: {}
  windows:
    description: >-
      Return value C(windows) of M(fraiseql.resilience.recovery_window_info). With it, the amount of WAL to replay is
      exact.
    type: list
    elements: dict
    default: []
  catalogue:
    description: Records of backups. By default those on this host.
    type: list
    elements: dict
  verifications:
    description: Records of verifications. By default those on this host.
    type: list
    elements: dict
  forecasts:
    description: Records of earlier forecasts. By default those on this host.
    type: list
    elements: dict
  repos:
    description: Numbers of the repositories. By default those in this host's descriptor.
    type: list
    elements: int
  record:
    description: Whether to store the forecast with the records. The next verification tests it.
    type: bool
    default: false
  directory:
    description: Folder with the records of this host.
    type: path
    default: /var/lib/fraiseql-resilience
seealso:
  - module: fraiseql.resilience.recovery_window_info
  - module: fraiseql.resilience.readiness_info
"""

EXAMPLES = r"""
- name: Predict how long a recovery takes
  fraiseql.resilience.recovery_forecast:
    stanza: orders
    objectives: "{{ resilience_objectives }}"
    windows: "{{ window.windows }}"
  register: forecast

- name: Require that a restore is expected to meet the objective
  ansible.builtin.assert:
    that: forecast.verdict == 'passed'
"""

RETURN = r"""
verdict:
  description:
    - Compares C(restore_newest), C(pitr) and C(restore_repo2) with the objective C(rto_seconds).
    - V(passed) if even the longest expected duration is within the objective. V(failed) if the expected duration is
      longer.
    - V(unknown) if only the upper end of an interval is longer, or if there are too few measurements.
  returned: success
  type: str
  sample: passed
recoveries:
  description:
    - Each kind of recovery. V(restore_newest) restores the newest backup and replays all later WAL. V(pitr) restores to
      a point between two backups. V(restore_repo2) is the same as V(restore_newest), from repository 2.
      V(delta_restore) restores over the old data. V(verification_standard) is a verification of level C(standard).
    - C(low) and C(high) are the ends of the interval, in seconds. C(basis) is the number of measurements. Durations are
      none if they are unknown.
  returned: success
  type: list
  elements: dict
  sample:
    - kind: restore_newest
      repo: 1
      seconds: 41.2
      low: 36.0
      high: 47.5
      basis: 9
      reason: ""
      restore_seconds: 33.1
      replay_seconds: 8.1
      bytes: 5368709120
      wal_bytes: 268435456
  contains:
    reason:
      description: Why the duration is unknown or uncertain.
      type: str
checks:
  description: The recoveries that RV(verdict) compares with the objective, with verdict and reason.
  returned: success
  type: list
  elements: dict
warnings_told:
  description: Objectives that will be missed, and records that could not be read, each with C(code) and C(detail).
  returned: success
  type: list
  elements: dict
  sample: [{code: growth, detail: "the database grows by 812 MiB a day: in 31 days a restore takes longer than 3600 s"}]
errors:
  description: >-
    How far earlier forecasts were off. C(n) is the number of tests, C(within_interval) the number within their
    interval. Also C(median_percent), C(max_percent) and the C(tests).
  returned: success
  type: dict
forecast:
  description: The whole forecast as one record, as O(record=true) stores it.
  returned: success
  type: dict
verified:
  description: The newest verification of each repository and level.
  returned: success
  type: list
  elements: dict
"""

import time

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.backup import asked_forecast
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import ResilienceError


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=asked_forecast.argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**asked_forecast.act(module.params, time.time(), check_mode=module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

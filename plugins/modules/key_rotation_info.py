#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin key_rotation, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: key_rotation_info
short_description: Check with the recovery windows whether a key may be replaced
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Each key has its own repositories. A rotation is complete when the recovery windows of the earlier and the new key
    overlap, on the repository host and in the object store. No point in time is then lost.
  - An earlier key can be retired when the serving key's repositories alone reach back O(retention_days) days.
extends_documentation_fragment:
  - fraiseql.resilience.attributes.info_module
  - fraiseql.resilience.internal
options:
  state:
    description: >-
      V(rotated) checks whether the rotation is complete. V(retirable) checks whether the earlier key can be retired.
    type: str
    choices: [rotated, retirable]
    default: rotated
  window:
    description: The whole result of M(fraiseql.resilience.recovery_window_info).
    type: dict
    required: true
  earlier:
    description: Numbers of the earlier key's repositories.
    type: list
    elements: int
    required: true
  repos:
    description: Numbers of the repositories of the new or serving key.
    type: list
    elements: int
    required: true
  retention_days:
    description: Days that a restore must reach back, for O(state=retirable).
    type: float
    default: 30.0
seealso:
  - module: fraiseql.resilience.recovery_window_info
"""

EXAMPLES = r"""
- name: Check that every point in time can be restored after the rotation
  fraiseql.resilience.key_rotation_info:
    window: "{{ window }}"
    earlier: [11, 12]
    repos: [1, 2]
  register: rotated
  failed_when: rotated.verdict != 'passed'
"""

RETURN = r"""
verdict:
  description: >-
    V(passed) if the rotation is complete or the earlier key can be retired, V(failed) if not, V(unknown) if a
    repository could not be read.
  returned: success
  type: str
  sample: passed
checks:
  description: The checks, each with C(name), C(verdict) and C(reason).
  returned: success
  type: list
  elements: dict
  sample:
    - name: "repositories 11 and 1: no point in time is in neither"
      verdict: passed
      reason: both hold 0/8000158 to 0/B000000
without_backup:
  description: Numbers in O(repos) of repositories that need a full backup.
  returned: success
  type: list
  elements: int
"""

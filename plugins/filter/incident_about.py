# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the incident that an alert belongs to; module_utils/incident/incident_drill_rules.py reads the journals."""

from __future__ import annotations

DOCUMENTATION = r"""
name: incident_about
short_description: Find the open incident that an alert belongs to
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Returns the newest open incident with this alert, and the runbook that the first response named.
positional: _input
options:
  _input:
    description: RV(fraiseql.resilience.incident_copies#module:journals).
    type: dict
    required: true
  alert:
    description: Name of the alert.
    type: str
    required: true
"""

EXAMPLES = r"""
- name: Show the runbook for NoPrimary
  ansible.builtin.debug:
    msg: "{{ (copies.journals | fraiseql.resilience.incident_about('NoPrimary')).runbook }}"
"""

RETURN = r"""
_value:
  description:
    - C(incident) is the ID of the incident. It is empty if the alert belongs to no open incident. C(runbook) is the
      runbook that the first response named. C(told) is true if the first response is complete.
  type: dict
  sample: {incident: 20261219T031200Z-orders, runbook: primary_crash, told: true}
"""

import typing as t


def incident_about(journals: t.Mapping[str, str], alert: str) -> dict[str, t.Any]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.incident_drill_rules import about

    return about(journals, alert)


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"incident_about": incident_about}

# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Judges the drill of an incident; module_utils/incident/incident_drill_rules.py decides."""

from __future__ import annotations

DOCUMENTATION = r"""
name: incident_drill_checks
short_description: Check whether an incident drill passed
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Compares the review of the incident with what the drill did. Also checks who was notified, and when.
positional: _input
options:
  _input:
    description:
      - What the drill did. Times are in seconds since 1970.
      - C(alert) is the alert, and C(person) the person who acknowledged it.
      - C(runbook) is the runbook that this person followed, and C(runbook_evidence) the folder with its evidence.
        C(named_runbook) is the runbook that the first response named.
      - C(first_notified) and C(second_notified) are the times of the messages to the first and the second person.
        C(third_notified) is true if the third person got a message before C(looked_at). C(response_seconds) is the time
        after which Alertmanager notifies the next person.
      - The fault was injected between C(fault_after) and C(fault_before). The alert was acknowledged between
        C(tapped_after) and C(tapped_before). The runbook ended before C(repaired_before).
    type: dict
    required: true
  review:
    description: The field C(details.incident) in the report of the closed incident.
    type: dict
    required: true
"""

EXAMPLES = r"""
- name: Judge the drill
  ansible.builtin.set_fact:
    checks: "{{ done | fraiseql.resilience.incident_drill_checks(review) }}"
"""

RETURN = r"""
_value:
  description: The checks, each with C(name), C(verdict) and C(reason).
  type: list
  elements: dict
"""

import typing as t


def incident_drill_checks(done: t.Mapping[str, t.Any], review: t.Mapping[str, t.Any]) -> list[dict[str, str]]:
    from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.incident_drill_rules import checks

    return [check.as_dict() for check in checks(done, review)]


class FilterModule:
    """Registers the filter."""

    def filters(self) -> dict[str, t.Callable[..., t.Any]]:
        return {"incident_drill_checks": incident_drill_checks}

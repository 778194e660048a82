#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin availability_report, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: availability_report
short_description: Write a report about the availability of a service
description:
  - Combines the observers' records of their test transactions, and writes an HTML page and a JSON document on the
    control node.
  - The report lists every outage, from the last acknowledged transaction before it to the first one after it, with the
    operation whose evidence explains it. Outages in drills are counted separately. Time without a record is V(unknown),
    neither up nor down.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: none
    details: A report contains the time when it was made.
options:
  name:
    description: Name of the cluster.
    type: str
    required: true
  records:
    description:
      - The results of M(fraiseql.resilience.availability_record), by observer. A result without C(lines) means that the
        observer did not answer.
      - A moment is up if any observer saw a commit. Otherwise it is down if any observer saw a failure, or else
        unknown.
    type: dict
    required: true
  month:
    description: The month in UTC, such as V(2026-11). The default is the last 30 days.
    type: str
  objectives:
    description: >-
      The objectives, as in C(resilience_objectives). The report uses C(availability_percent), by default 99.95.
    type: dict
    default: {}
  evidence:
    description: Directory on the control node with the evidence of operations.
    type: path
    default: evidence
  directory:
    description: Directory on the control node for both files.
    type: path
    default: reports
seealso:
  - module: fraiseql.resilience.availability_record
"""

EXAMPLES = r"""
- name: Report the availability in November
  fraiseql.resilience.availability_report:
    name: orders
    month: 2026-11
    records: "{{ {'observer': record} }}"
    objectives: "{{ resilience_objectives }}"
  register: report
"""

RETURN = r"""
verdict:
  description: >-
    V(failed) if outages took more than the error budget. V(unknown) if outages in time without a record could exceed
    it. Otherwise V(passed).
  returned: success
  type: str
  sample: passed
checks:
  description: The checks, each with C(name), C(verdict) and C(reason).
  returned: success
  type: list
  elements: dict
availability_percent:
  description: Availability in percent of the recorded time without drills; null if nothing was recorded.
  returned: success
  type: float
  sample: 99.98731
budget:
  description: >-
    The error budget in seconds, as C(period_seconds), C(allowed_seconds), C(used_seconds), C(drill_seconds) and
    C(unknown_seconds).
  returned: success
  type: dict
outages:
  description: Each outage, with its operation and evidence.
  returned: success
  type: list
  elements: dict
html:
  description: Path of the HTML page.
  returned: success
  type: str
  sample: /srv/reports/availability-orders-2026-11.html
json:
  description: >-
    Path of the JSON document. Its schema is C(playbooks/schemas/availability-report-1.json) of this collection.
  returned: success
  type: str
"""

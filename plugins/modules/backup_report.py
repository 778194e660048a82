#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin backup_report, which reads records on the repository host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_report
short_description: Write a monthly report about backups and restore tests
description:
  - Reads the records of backups, verifications and forecasts on the repository host. Writes an HTML page and a JSON
    document on the control node.
  - The report lists every backup and verification. A run that did not pass is listed with the next run of its kind that
    passed. The report also shows missing scheduled backups, how far back a restore can go, and predicted and measured
    recovery times.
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
  stanza:
    description: Name of the stanza.
    type: str
    required: true
  month:
    description: The month in UTC, such as V(2026-11). The default is the last 30 days.
    type: str
  repos:
    description: Numbers of the cluster's repositories.
    type: list
    elements: int
    default: [1]
  objectives:
    description: The objectives, as in C(resilience_objectives). The report uses C(rto_seconds) and C(retention_days).
    type: dict
    default: {}
  windows:
    description: >-
      RV(fraiseql.resilience.recovery_window#module:windows), which shows how far back a restore can go. Omit this
      option if the repositories could not be read. The report then says V(unknown).
    type: list
    elements: dict
  directory:
    description: Directory on the control node for both files.
    type: path
    default: reports
  records_directory:
    description: Directory of the records on the repository host.
    type: path
    default: /var/lib/fraiseql-resilience
seealso:
  - module: fraiseql.resilience.recovery_forecast
"""

EXAMPLES = r"""
- name: Report the backups of November
  fraiseql.resilience.backup_report:
    name: orders
    stanza: orders
    month: 2026-11
    repos: [1, 2]
    objectives: "{{ resilience_objectives }}"
    windows: "{{ window.windows }}"
  register: report
"""

RETURN = r"""
verdict:
  description: V(passed) if every check passed, V(failed) if any failed, otherwise V(unknown).
  returned: success
  type: str
  sample: passed
checks:
  description: The checks, each with C(name), C(verdict) and C(reason).
  returned: success
  type: list
  elements: dict
figures:
  description: Numbers of backups and verifications, of those that did not pass, and of missing scheduled backups.
  returned: success
  type: dict
html:
  description: Path of the HTML page.
  returned: success
  type: str
  sample: /srv/reports/backups-orders-2026-11.html
json:
  description: Path of the JSON document. Its schema is C(playbooks/schemas/backup-report-1.json) of this collection.
  returned: success
  type: str
"""

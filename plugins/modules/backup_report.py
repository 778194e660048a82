#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin backup_report, which reads records on the host."""

from __future__ import annotations

DOCUMENTATION = r"""
module: backup_report
short_description: Write a monthly report about backups and restore tests
description:
  - Reads the records of backups, verifications and forecasts on each host that takes backups. From all of them, writes
    an HTML page and a JSON document on the control node.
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
  state:
    description: V(read) returns the records of the task's host. V(written) writes the report.
    type: str
    choices: [read, written]
    default: written
  records:
    description: RV(records) of each host. Required to write the report.
    type: list
    elements: dict
  name:
    description: Name of the cluster. Required to write the report.
    type: str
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
- name: Read the records of the host
  fraiseql.resilience.backup_report:
    state: read
    stanza: orders
  register: read

- name: Report the backups of November
  fraiseql.resilience.backup_report:
    name: orders
    stanza: orders
    records: ["{{ read.records }}"]
    month: 2026-11
    repos: [1, 2]
    objectives: "{{ resilience_objectives }}"
    windows: "{{ window.windows }}"
  register: report
"""

RETURN = r"""
records:
  description: The content of each file of records, in Base64.
  returned: if O(state=read)
  type: dict
verdict:
  description: V(passed) if every check passed, V(failed) if any failed, otherwise V(unknown).
  returned: if O(state=written)
  type: str
  sample: passed
checks:
  description: The checks, each with C(name), C(verdict) and C(reason).
  returned: if O(state=written)
  type: list
  elements: dict
figures:
  description: Numbers of backups and verifications, of those that did not pass, and of missing scheduled backups.
  returned: if O(state=written)
  type: dict
html:
  description: Path of the HTML page.
  returned: if O(state=written)
  type: str
  sample: /srv/reports/backups-orders-2026-11.html
json:
  description: Path of the JSON document. Its schema is C(playbooks/schemas/backup-report-1.json) of this collection.
  returned: if O(state=written)
  type: str
"""

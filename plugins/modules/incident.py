#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin with the same name, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: incident
short_description: Record an incident, write its messages and its review
description:
  - The playbook C(incident) uses this module. It decides what the incident's journal gets, and returns the journal for
    the copies on other hosts. M(fraiseql.resilience.incident_copies) reads and writes these copies.
  - Options that take a time accept C(2026-12-19T03:12:00Z) or C(03:12). Both are in UTC.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: Only O(state=opened) recognises a repeated request. Each other request is a new entry.
options:
  state:
    description:
      - V(shown) returns the open incidents and, without one, how long the closed ones took.
      - V(opened) opens an incident. It needs O(severity) and O(summary).
      - V(noted) adds to an open incident what the other options say.
      - V(collected) returns the period for which O(state=closed) needs O(records), O(alerts) and O(silences).
      - V(closed) closes the incident, and writes its review as signed evidence. For an incident that is closed already,
        it writes the review again.
      - V(told) prints O(screen), and which hosts have a copy.
    type: str
    choices: [shown, opened, noted, collected, closed, told]
    default: shown
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  incident:
    description: ID of the incident. It is needed if several incidents are open, or to close an incident again.
    type: str
  severity:
    description: Severity of the incident. A lower one than before needs O(severity_reason).
    type: str
    choices: [sev1, sev2, sev3]
  severity_reason:
    description: Why the severity is lower than before.
    type: str
  summary:
    description: What is broken, in one sentence for colleagues.
    type: str
  impact:
    description: What customers notice, in their words. Names and addresses of hosts are refused.
    type: str
  progress:
    description: What is being done, for colleagues and customers. Names and addresses of hosts are refused.
    type: str
  note:
    description: What happened, for the timeline.
    type: str
  at:
    description: When it happened, if that was earlier.
    type: str
  began:
    description: When the fault began, for O(state=opened). By default, the first failed transaction or alert tells it.
    type: str
  commander:
    description: Who leads. By default the person who opens the incident.
    type: str
  communications:
    description: Who writes messages.
    type: str
  technical:
    description: Who leads the repair.
    type: str
  person:
    description: Who makes this request. By default the user of AWX or of the control node.
    type: str
  action:
    description: An open action for the review.
    type: str
  action_owner:
    description: Who does the O(action).
    type: str
  action_due:
    description: When the O(action) must be done.
    type: str
  reached:
    description: What the incident has reached. This replaces what was measured.
    type: str
    choices: [acknowledged, mitigated, resolved]
  decided:
    description: Decisions of a person that start the deadlines of reporting duties.
    type: list
    elements: str
    choices: [aware, classified_major, personal_data]
  reported:
    description: Reports that were sent to an authority.
    type: list
    elements: str
    choices:
      - nis2_early_warning
      - nis2_notification
      - nis2_final_report
      - dora_notification
      - dora_intermediate_report
      - dora_final_report
      - gdpr_notification
  next_update:
    description: >-
      When the next message follows. By default, as late as the severity allows.
    type: str
  drill:
    description: Whether this is a drill. Messages say so, and statistics leave it out.
    type: bool
    default: false
  another:
    description: Open an incident although one is open.
    type: bool
    default: false
  anyway:
    description: Close the incident although clients cannot write.
    type: bool
    default: false
  journals:
    description: RV(fraiseql.resilience.incident_copies#module:journals) of each host that keeps copies.
    type: list
    elements: dict
    default: []
  records:
    description: RV(fraiseql.resilience.availability_record#module:lines) by observer.
    type: dict
    default: {}
  alerts:
    description: Prometheus' answers to a range query for C(ALERTS). Without them, it is unknown which alerts fired.
    type: list
    elements: raw
  silences:
    description: Alertmanager's lists of silences.
    type: list
    elements: raw
    default: []
  problems:
    description: What could not be read, as messages for the review.
    type: list
    elements: str
    default: []
  end:
    description: Return value RV(end) of O(state=collected).
    type: float
  severities:
    description: >-
      The site's changes to the levels of severity. Only C(update_seconds) is used, the longest time between two
      messages.
    type: dict
    default: {}
  messages:
    description: >-
      Your own texts for C(colleagues), C(customers) and C(all_clear). They can contain fields such as C({summary}).
    type: dict
    default: {}
  public_names:
    description: Names of hosts that customers may read, because they are also common words.
    type: list
    elements: str
    default: []
  evidence:
    description: Folder with the evidence of operations, on the control node. The own copy is in C(incidents) there.
    type: path
    default: evidence
  screen:
    description: Return value RV(screen), for O(state=told).
    type: list
    elements: str
    default: []
  call:
    description: Return value RV(call), for O(state=told).
    type: str
    default: ""
  called:
    description: Whether Alertmanager accepted the alert with the summary O(call).
    type: bool
    default: false
  copied:
    description: Hosts that have the incident, for O(state=told).
    type: list
    elements: str
    default: []
  missed:
    description: Hosts that do not have it, for O(state=told).
    type: list
    elements: str
    default: []
seealso:
  - module: fraiseql.resilience.incident_copies
  - module: fraiseql.resilience.evidence
"""

EXAMPLES = r"""
- name: Open an incident
  fraiseql.resilience.incident:
    state: opened
    cluster: orders
    severity: sev1
    summary: No order can be saved
  register: incident
"""

RETURN = r"""
incident:
  description: ID of the incident.
  returned: unless O(state=shown) or O(state=told)
  type: str
  sample: 20261219T031200Z-orders
open:
  description: IDs of the open incidents.
  returned: O(state=shown)
  type: list
  elements: str
severity:
  description: Severity of the incident.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: str
messages:
  description: Messages that can be sent, by audience.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: dict
not_ready:
  description: For each other message, the reason why it cannot be sent.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: dict
  sample: {customers: "{impact} is not filled"}
post:
  description: The message for the incident's channel in a chat. Empty if there is nothing new.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: str
call:
  description: Summary of the alert C(IncidentNeedsHelp). Empty unless one person holds all roles at C(sev1).
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: str
review:
  description: Path of the review. Null in check mode.
  returned: O(state=closed)
  type: str
seconds:
  description:
    - Seconds from the start of the fault until it was C(detected), C(acknowledged), C(mitigated) and C(resolved).
  returned: O(state=closed)
  type: dict
begin:
  description: Begin of the period, in seconds since 1970.
  returned: O(state=collected)
  type: float
end:
  description: End of the period, in seconds since 1970.
  returned: O(state=collected)
  type: float
step:
  description: Seconds between two values in the query for O(alerts).
  returned: O(state=collected)
  type: int
journal:
  description: The journal, for the copies on other hosts.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: str
files:
  description: More files for the copies, by folder and name.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: dict
copied:
  description: C(localhost), if the control node has its own copy.
  returned: O(state=opened), O(state=noted) or O(state=closed)
  type: list
  elements: str
screen:
  description: The result as lines of text, for O(state=told).
  returned: unless O(state=told)
  type: list
  elements: str
"""

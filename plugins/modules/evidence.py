#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin evidence, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: evidence
short_description: Record and sign the evidence of an operation
description:
  - Evidence is a directory C(<UTC time>-<operation>-<cluster>). It contains C(report.json), C(report.html),
    C(timeline.jsonl), C(junit.xml), any added files, a list of SHA-256 checksums, and its signature.
  - The first task of an operation opens the evidence, and the last one seals it. In between,
    M(fraiseql.resilience.rto_timer) marks the phases. An operation inside another one, such as a failover inside a
    drill, joins the open evidence.
  - A directory that was never sealed belongs to an interrupted operation. It counts as failed.
  - C(sha256sum) and C(ssh-keygen) are enough to verify evidence.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
attributes:
  check_mode:
    details: In check mode, the module opens, adds and seals nothing, but still checks the fields of a report.
  idempotent:
    support: none
    details: Each operation leaves its own evidence. Verifying changes nothing.
options:
  state:
    description:
      - V(opened) starts the evidence of an operation, or joins the evidence that is open in this run.
      - V(added) adds a file to the evidence, and its hash to the timeline.
      - V(sealed) writes the report, the checksums and the signature. Inside another operation, it passes the report to
        that operation instead.
      - V(verified) checks that the directory O(path) was not changed after it was sealed, and fails if it was.
      - V(summarised) writes one report about several drills, and fails unless all of them passed.
    type: str
    required: true
    choices: [opened, added, sealed, verified, summarised]
  operation:
    description:
      - The operation, such as C(drill), C(failover), C(switchover), C(restore) or C(rejoin). Required for
        O(state=opened).
      - With O(state=sealed), the name of an inner operation passes its report to the outer operation. Any other name,
        or none, seals the evidence.
    type: str
  scenario:
    description: The fault that a drill injects.
    type: str
  cluster:
    description: Name of the cluster. Required for O(state=opened) and O(state=summarised).
    type: str
  directory:
    description: Directory on the control node for the evidence.
    type: path
    default: evidence
  key:
    description:
      - An SSH private key without passphrase that signs the evidence. If an SSH agent holds the private key, name the
        public key.
      - The default is the variable C(resilience_evidence_key). A drill needs a key. Any other operation works without
        one, and its report says that it is not signed.
    type: path
  name:
    description: Name of the added file in the evidence. The report shows C(ledger.jsonl) as a chart.
    type: str
  src:
    description: The file to add, on the control node or, with O(remote_src), on the task's host.
    type: path
  remote_src:
    description: Whether O(src) is a file on the task's host.
    type: bool
    default: false
  content:
    description: The content to add, instead of O(src). Text is stored unchanged, other data as JSON.
    type: raw
  report:
    description:
      - The findings of the operation. All fields are optional.
      - The verdict is the worst verdict of all checks, or V(unknown) without checks.
      - The report is added to those of inner operations. Checks and C(not_tested) add up, C(objectives), C(versions)
        and C(details) are merged, and other fields are replaced.
    type: dict
    default: {}
    suboptions:
      checks:
        description: >-
          The checks, each with C(name), C(verdict) (C(passed), C(failed), C(unknown)) and C(reason). C(code), C(repo)
          and C(backup) are optional.
        type: list
        elements: dict
      verdict:
        description: The expected verdict. The module fails if it contradicts the checks.
        type: str
      chain:
        description: The phases C(t0) to C(t11), in seconds since C(t0). The default is the marked phases.
        type: dict
      zero:
        description:
          - The moment C(t0), as C(clock) (C(observer)), C(monotonic_ns) and C(mark). The default is the marked moment.
        type: dict
      decided_seconds:
        description: The moment of the decision, in seconds since C(t0). The default is the marked moment.
        type: float
      rto_seconds:
        description: Recovery time that clients felt, in seconds. The default is C(t7 - t1).
        type: float
      rpo:
        description: The loss, as C(transactions), C(seconds) and C(wal_bytes).
        type: dict
      probe_interval_seconds:
        description: Seconds between two transactions of the probe.
        type: float
      transactions:
        description: Numbers of transactions by name, from the ledger and its comparison.
        type: dict
      objectives:
        description: The objectives. They override those in the variable C(resilience_objectives).
        type: dict
      versions:
        description: Versions, by name. The module adds the versions of Ansible and of this collection.
        type: dict
      approvals:
        description: The approvals of the operation.
        type: list
        elements: dict
      not_tested:
        description: What this operation does not prove.
        type: list
        elements: str
      details:
        description: Any other data.
        type: dict
  judged:
    description:
      - The whole result of M(fraiseql.resilience.recovery_objectives_info), which contains most of the report.
        Fields in O(report) override it; checks are combined.
    type: dict
    default: {}
  path:
    description: The evidence directory to verify.
    type: path
  paths:
    description: The evidence directories to summarise, in the order of the table.
    type: list
    elements: path
  series:
    description:
      - A common name for drills that belong together. The default is the variable C(resilience_evidence_series).
      - With O(state=summarised), the summary contains all evidence in O(directory) with this name, sealed or not.
    type: str
  scenarios:
    description: Scenarios that the summary must contain. A scenario without evidence is V(unknown).
    type: list
    elements: str
    default: []
  repeat:
    description: Number of drills that the summary must contain for each of O(scenarios).
    type: int
    default: 1
  allowed_signers:
    description:
      - File with the trusted signing keys, in the format of C(ssh-keygen -Y verify). Never use the one inside the
        evidence.
      - The default is the variable C(resilience_evidence_allowed_signers), or else the public key of
        C(resilience_evidence_key). Without either, the signer is V(unknown) with O(state=verified), and so is each
        drill with O(state=summarised).
    type: path
requirements:
  - ssh-keygen (OpenSSH 8.2 or newer) on the control node
seealso:
  - module: fraiseql.resilience.rto_timer
notes:
  - Runs on the control node. It connects to the task's host only for O(remote_src), and to record spent approvals.
"""

EXAMPLES = r"""
- name: Open the evidence of a drill
  fraiseql.resilience.evidence:
    state: opened
    operation: drill
    scenario: primary_host_lost
    cluster: orders
    directory: /var/lib/evidence

- name: Add the probe's ledger to the evidence
  fraiseql.resilience.evidence:
    state: added
    name: ledger.jsonl
    src: "{{ collected.ledger }}"
    remote_src: true
  delegate_to: observer

- name: Seal the evidence
  fraiseql.resilience.evidence:
    state: sealed
    report:
      checks:
        - name: no acknowledged row is lost
          verdict: passed
          reason: 12034 acknowledged, all of them found
      rpo: {transactions: 0, seconds: 0, wal_bytes: 0}

- name: Seal the evidence of a measured recovery
  fraiseql.resilience.evidence:
    state: sealed
    judged: "{{ judged }}"
    report:
      not_tested: [the loss of a whole region]

- name: Verify the evidence
  fraiseql.resilience.evidence:
    state: verified
    path: /var/lib/evidence/20261123T090000Z-drill-orders
    allowed_signers: /etc/ssh/resilience_allowed_signers

- name: Summarise all drills of this run
  fraiseql.resilience.evidence:
    state: summarised
    cluster: orders
    series: 20261123T090000Z
    scenarios: [planned_switchover, primary_host_lost, data_loss]
"""

RETURN = r"""
path:
  description: >-
    The evidence directory, or the added file for O(state=added). Null in check mode, except for O(state=verified).
  returned: success
  type: str
  sample: /var/lib/evidence/20261123T090000Z-drill-orders
joined:
  description: Whether the module joined the evidence of an outer operation.
  returned: O(state=opened)
  type: bool
sealed:
  description: Whether the directory is now sealed. False for an operation inside another one.
  returned: O(state=sealed)
  type: bool
signed:
  description: Whether the evidence is signed.
  returned: when sealed
  type: bool
verdict:
  description: The worst verdict of all checks, C(passed), C(failed) or C(unknown).
  returned: O(state=sealed), O(state=verified), O(state=summarised)
  type: str
  sample: passed
report:
  description: The content of C(report.json).
  returned: when sealed
  type: dict
marks:
  description:
    - The marked phases, on the observer's clock. A phase is null if the clock of its host was never compared with the
      observer's.
  returned: O(state=added), O(state=sealed)
  type: dict
  sample: {fenced: {monotonic_ns: 8123456789, error_seconds: 0.031, source: "pg-a1: off"}}
sha256:
  description: SHA-256 of the added file.
  returned: O(state=added)
  type: str
checks:
  description: The checks of the verification, each with C(name), C(verdict) and C(reason).
  returned: O(state=verified)
  type: list
  elements: dict
table:
  description: The drills as lines of text. The first line contains the headings.
  returned: O(state=summarised)
  type: list
  elements: str
rows:
  description: The drills, each with C(scenario), C(verdict), C(reason), C(folder) and C(summary).
  returned: O(state=summarised)
  type: list
  elements: dict
"""

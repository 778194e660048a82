#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Documentation of the action plugin approval, which runs on the control node."""

from __future__ import annotations

DOCUMENTATION = r"""
module: approval
short_description: Require that other people approved an operation
description:
  - An approval is valid for one operation, one cluster and one set of parameters, and for a limited time. The
    parameters are all variables that decide what happens to data, wherever they are set. Secrets appear only as an id.
  - With O(mode=ssh), the requester signs the request, too, because a login name proves nothing. When the operation has
    ended, its approval is spent. The task's host records that in C(resilience_approval_spent_directory).
  - One other person must approve. If data may be lost, two must approve.
  - With O(mode=none), a failover with C(resilience_accept_unfenced) is refused, unless O(break_glass) gives a reason.
  - Check mode needs no approval. The approval of a drill or failback also covers the operations inside it.
  - The next evidence that this run opens contains the approvals, and so does its report.
version_added: 1.0.0
author:
  - FraiseQL contributors (@fraiseql)
extends_documentation_fragment:
  - fraiseql.resilience.attributes
options:
  spent_elsewhere:
    description: SHA-256 hashes of the requests whose approvals other observers have recorded as used.
    type: list
    elements: str
    default: []
  operation:
    description: The operation to approve, such as V(failover).
    type: str
    required: true
  cluster:
    description: The cluster that the operation changes. Variables of its hosts override those of the task's host.
    type: str
    required: true
  runbook:
    description: The runbook whose procedure is run. The approval is then valid only for this runbook.
    type: str
  mode:
    description:
      - V(none) needs no approval. V(ssh) needs signatures made with C(ssh-keygen). V(awx) reads from AWX who approved
        the approval nodes before this job in its workflow.
      - The default is the variable C(resilience_approval_mode), or else V(none).
    type: str
    choices: [none, ssh, awx]
  approvers:
    description:
      - The list of approvers for O(mode=ssh), a file on the control node in the format C(allowed_signers) of
        C(ssh-keygen -Y verify). Each line names one person.
      - The default is the variable C(resilience_approvers).
    type: str
  request:
    description:
      - The request file for O(mode=ssh), which an earlier, refused run wrote. The signatures are beside it, as
        C(<request>.<anything>.sig) or C(<request>.sig). Without this option, the module writes a request and refuses
        the run.
      - The default is the variable C(resilience_approval).
    type: str
  requester:
    description:
      - The requester's name in the list of approvers. With O(mode=awx), it is always the user who launched the
        workflow.
      - The default is the variable C(resilience_requester), or else AWX's user, or else the user that runs Ansible.
    type: str
  break_glass:
    description:
      - The reason to continue without approval. The run prints a warning, and the report shows the reason in a red
        banner.
      - The default is the variable C(resilience_break_glass).
    type: str
  valid_minutes:
    description:
      - Minutes for which an approval is valid, counted from the request (O(mode=ssh)) or from the approval
        (O(mode=awx)).
      - The default is the variable C(resilience_approval_valid_minutes), or else V(60).
    type: int
  directory:
    description:
      - The directory on the control node for new requests.
      - The default is the variable C(resilience_approval_directory), or else V(approvals).
    type: str
  awx_url:
    description:
      - The URL of AWX, with C(https). Add the path of the API, such as C(/api/controller/v2), if it is not C(/api/v2).
      - The default is the variable C(resilience_awx_url), or else the environment variable C(CONTROLLER_HOST).
    type: str
  awx_token:
    description:
      - A token of AWX that may read workflow jobs.
      - The default is the variable C(resilience_awx_token), or else the environment variable C(CONTROLLER_OAUTH_TOKEN).
    type: str
  awx_ca:
    description:
      - A file with the CA certificates for AWX. Needed only if the control node does not trust AWX's certificate.
      - The default is the variable C(resilience_awx_ca).
    type: str
attributes:
  idempotent:
    details: >-
      A signed request is valid until it expires or its operation has ended. Repeat a killed run with the same request.
requirements:
  - ssh-keygen (OpenSSH 8.2 or newer) on the control node
seealso:
  - module: fraiseql.resilience.confirmation
  - module: fraiseql.resilience.evidence
notes:
  - Runs on the control node. On the task's host, it only reads whether the approval is spent. Delegate the task to an
    observer of the cluster. The module writes only one file, the request, and only when it refuses the run.
"""

EXAMPLES = r"""
- name: Require an approval if the cluster needs one
  fraiseql.resilience.approval:
    operation: failover
    cluster: orders

- name: Require a signed request for this restore
  fraiseql.resilience.approval:
    operation: restore
    cluster: orders
    mode: ssh
    approvers: /etc/resilience/approvers
    request: approvals/20261123T091203Z-restore-orders-5f1d2c3b.json
"""

RETURN = r"""
mode:
  description: The approval mode of this run.
  returned: success
  type: str
  sample: ssh
needed:
  description: The number of approvals that the operation needs; 0 without approvals.
  returned: success
  type: int
  sample: 2
subject_sha256:
  description: SHA-256 of operation, cluster and parameters. It changes if a variable that decides about data changes.
  returned: if the operation needs an approval
  type: str
plan:
  description: What the earlier job of the AWX workflow planned in check mode. Null without such a job.
  returned: success, unless the approval of an outer operation covers this one
  type: dict
approvals:
  description:
    - The approvals that count, as the report shows them. With O(break_glass), one entry with the reason.
    - Empty in check mode, and if the approval of an outer operation covers this one.
  returned: success
  type: list
  elements: dict
  contains:
    kind:
      description: V(ssh), V(awx) or V(break_glass).
      type: str
      sample: ssh
    approver:
      description: The person who approved.
      type: str
      sample: anna@example.org
    operation:
      description: The approved operation.
      type: str
      sample: restore
    subject:
      description: The operation, the cluster and the parameters in one line.
      type: str
      sample: restore of orders resilience_restore_type=immediate
    parameters:
      description: The approved parameters, by variable name.
      type: dict
    requester:
      description: The requester.
      type: str
      sample: bob
    subject_sha256:
      description: SHA-256 of operation, cluster and parameters, as indented JSON with sorted keys.
      type: str
    key_fingerprint:
      description: Fingerprint of the approver's key (V(ssh)).
      type: str
      sample: SHA256:47K5BDcKwuvwQ7ICvtHhPSDndKx5mY7PJRP2VGKnN74
    request_sha256:
      description: SHA-256 of the request file (V(ssh)).
      type: str
    signature:
      description: Path of the signature in the evidence (V(ssh)).
      type: str
      sample: approvals/restore/request.json.1.sig
    requested_at:
      description: Time of the request (V(ssh)), in UTC.
      type: str
    node:
      description: Name of the approval node (V(awx)).
      type: str
    workflow_job:
      description: Number of the workflow job (V(awx)).
      type: str
    approved_at:
      description: Time of the approval (V(awx)), in UTC.
      type: str
    expires_at:
      description: Time when the approval expires, in UTC.
      type: str
    reason:
      description: The reason to continue without approval (V(break_glass)).
      type: str
    needed:
      description: The number of approvals that were needed (V(break_glass)).
      type: int
    at:
      description: Time of the decision to continue without approval (V(break_glass)), in UTC.
      type: str
"""

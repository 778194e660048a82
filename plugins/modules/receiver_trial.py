#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module receiver_trial; module_utils/incident/receiver_trial.py sends the messages."""

from __future__ import annotations

DOCUMENTATION = r"""
module: receiver_trial
short_description: Send a test message to each new or changed receiver of alerts
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Sends one message marked TEST to each receiver that has not accepted one yet.
  - If receivers do not accept it, the module first sends the other messages, and then fails.
  - Each message goes through a temporary Alertmanager that has only this receiver.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: partial
    details: With O(again=true), each run sends messages.
options:
  receivers:
    description: The receivers of alerts.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the receiver in the message and in errors.
        type: str
        required: true
      severity:
        description: Severity of the message.
        type: str
        required: true
      part:
        description: The list in Alertmanager's configuration that the receiver belongs to, such as V(webhook_configs).
        type: str
        required: true
      config:
        description: The receiver's entry in this list, as JSON.
        type: str
        required: true
      settings:
        description: The site's settings of this receiver, as JSON. If they change, the receiver gets a new message.
        type: str
        required: true
      closes:
        description: Whether the receiver keeps an incident open until Alertmanager reports the end of the alert.
        type: bool
        default: false
  cluster:
    description: The cluster whose alerts the receivers get.
    type: str
    required: true
  again:
    description: Whether receivers that have already accepted a message get another one.
    type: bool
    default: false
  address:
    description: Address of this host in its certificate. The temporary Alertmanager listens there.
    type: str
    required: true
  ca:
    description: PEM file with the authority of the hosts.
    type: path
    default: /etc/fraiseql-resilience/tls/ca.crt
  cert:
    description: PEM file with this host's certificate.
    type: path
    default: /etc/fraiseql-resilience/tls/host.crt
  key:
    description: PEM file with the key of O(cert). The user O(user) must be able to read it.
    type: path
    default: /etc/fraiseql-resilience/tls/host.key
  user:
    description: User that Alertmanager runs as.
    type: str
    default: prometheus
  record:
    description: File that records which receivers have accepted a message.
    type: path
    default: /var/lib/fraiseql-resilience/receivers.json
  timeout:
    description: Seconds that each receiver may take to accept its message.
    type: float
    default: 30
"""

EXAMPLES = r"""
- name: Send a test message to the receiver of sev1
  fraiseql.resilience.receiver_trial:
    cluster: orders
    address: observer
    receivers:
      - name: webhook for sev1
        severity: sev1
        part: webhook_configs
        config: '{"url": "https://ntfy.example.org/on-call"}'
        settings: '{"url": "https://ntfy.example.org/on-call"}'
"""

RETURN = r"""
accepted:
  description: The receivers that got and accepted a message. In check mode, those that would get one.
  returned: always
  type: list
  elements: str
  sample: [webhook for sev1]
"""

import hashlib
import json
import typing as t
from pathlib import Path

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core import owned_files
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import RefusedError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import receiver_trial as trial


def argument_spec() -> dict[str, t.Any]:
    receiver = {
        "name": {"type": "str", "required": True},
        "severity": {"type": "str", "required": True},
        "part": {"type": "str", "required": True},
        "config": {"type": "str", "required": True, "no_log": True},
        "settings": {"type": "str", "required": True, "no_log": True},
        "closes": {"type": "bool", "default": False},
    }
    return {
        "receivers": {"type": "list", "elements": "dict", "required": True, "options": receiver},
        "cluster": {"type": "str", "required": True},
        "again": {"type": "bool", "default": False},
        "address": {"type": "str", "required": True},
        "ca": {"type": "path", "default": "/etc/fraiseql-resilience/tls/ca.crt"},
        "cert": {"type": "path", "default": "/etc/fraiseql-resilience/tls/host.crt"},
        "key": {"type": "path", "no_log": False, "default": "/etc/fraiseql-resilience/tls/host.key"},
        "user": {"type": "str", "default": "prometheus"},
        "record": {"type": "path", "default": "/var/lib/fraiseql-resilience/receivers.json"},
        "timeout": {"type": "float", "default": 30.0},
    }


def act(params: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    record = Path(params["record"])
    wanted = {hashlib.sha256(one["settings"].encode()).hexdigest(): one for one in params["receivers"]}
    known = recorded(record) & wanted.keys()
    new = {key: one for key, one in wanted.items() if params["again"] or key not in known}
    if check_mode:
        return {"changed": bool(new), "accepted": [one["name"] for one in new.values()]}
    place = trial.Place(params["address"], {name: params[name] for name in ("ca", "cert", "key")}, params["user"])
    refused = {}
    for key, one in new.items():
        receiver = trial.Receiver(one["name"], one["severity"], one["part"], json.loads(one["config"]), one["closes"])
        reason = trial.refusal(receiver, params["cluster"], place, params["timeout"])
        if reason is None:
            known.add(key)
        else:
            known.discard(key)
            refused[one["name"]] = reason
        # After each message, so that an interrupted run does not repeat it.
        write(record, known)
    if refused:
        raise RefusedError(
            "receivers of alerts did not accept the test message, so alerts would not reach them: "
            + "; ".join(f"{name}: {reason}" for name, reason in refused.items()),
            next_step="correct monitoring_receivers or the receiver, then run the same command again",
            next_variables={},
            changed=len(refused) < len(new),
        )
    return {"changed": bool(new), "accepted": [one["name"] for one in new.values()]}


def recorded(record: Path) -> set[str]:
    """Return the hashes of receivers that have accepted a message. Without a readable file, each one gets a message."""
    try:
        return set(json.loads(owned_files.read_bytes(record)))
    except (OSError, ValueError, TypeError):
        return set()


def write(record: Path, known: t.Iterable[str]) -> None:
    """Replace the file in one step. Only root may read it, because the hashes are made from secrets."""
    owned_files.make_directory(record.parent)
    owned_files.write(record, json.dumps(sorted(known)), mode=0o600)


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()

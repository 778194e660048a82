#!/usr/bin/python
# Copyright: (c) 2026, FraiseQL contributors
# GNU General Public License v3.0+ (see LICENSE or https://www.gnu.org/licenses/gpl-3.0.txt)
# SPDX-License-Identifier: GPL-3.0-or-later
"""Module contact_trial; module_utils/incident/contact_trial.py sends the messages and waits."""

from __future__ import annotations

DOCUMENTATION = r"""
module: contact_trial
short_description: Send each contact a message, and measure the time until the answer
version_added: 1.0.0
author: FraiseQL contributors (@fraiseql)
description:
  - Sends one message marked DRILL to each contact's receiver of alerts. The contact acknowledges it like a real alert.
  - The module does not fail if a contact does not answer. In check mode, it sends nothing.
extends_documentation_fragment:
  - fraiseql.resilience.attributes
  - fraiseql.resilience.alertmanager
  - fraiseql.resilience.internal
attributes:
  idempotent:
    support: none
    details: Each run sends messages.
options:
  contacts:
    description: The people to reach.
    type: list
    elements: dict
    required: true
    suboptions:
      name:
        description: Name of the person.
        type: str
        required: true
      severity:
        description: Severity of the message.
        type: str
        required: true
      part:
        description: The list in Alertmanager's configuration that has the receiver, such as V(webhook_configs).
        type: str
        required: true
      config:
        description: The receiver's entry in this list, as JSON.
        type: str
        required: true
  cluster:
    description: Name of the cluster.
    type: str
    required: true
  seconds:
    description: How long to wait for answers.
    type: int
    default: 900
  user:
    description: User that the temporary Alertmanager runs as.
    type: str
    default: prometheus
seealso:
  - module: fraiseql.resilience.receiver_trial
"""

EXAMPLES = r"""
- name: Measure how long Anna takes to answer
  fraiseql.resilience.contact_trial:
    url: https://observer:9093
    cluster: orders
    contacts:
      - {name: anna, severity: sev1, part: webhook_configs, config: '{"url": "https://pager.example.org/anna"}'}
"""

RETURN = r"""
answers:
  description: >-
    By contact, when the message was sent, why the receiver C(refused) it, the C(seconds) until the answer, and its
    C(author). Without an answer, C(seconds) is null.
  returned: success
  type: dict
  sample: {anna: {sent_utc: "2027-01-05T09:00:00.000Z", refused: null, seconds: 42.5, author: Anna Berg}}
"""

import json
import typing as t
from urllib.parse import urlsplit

from ansible.module_utils.basic import AnsibleModule

from ansible_collections.fraiseql.resilience.plugins.module_utils.core.command import set_common_umask
from ansible_collections.fraiseql.resilience.plugins.module_utils.core.errors import InputError, ResilienceError
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident import contact_trial
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.alertmanager import CONNECTION, Alertmanager
from ansible_collections.fraiseql.resilience.plugins.module_utils.incident.receiver_trial import Place, Receiver


def argument_spec() -> dict[str, t.Any]:
    text = {"type": "str", "required": True}
    contact = {"name": text, "severity": text, "part": text, "config": {**text, "no_log": True}}
    return {
        **CONNECTION,
        "contacts": {"type": "list", "elements": "dict", "required": True, "options": contact},
        "cluster": text,
        "seconds": {"type": "int", "default": 900},
        "user": {"type": "str", "default": "prometheus"},
    }


def act(params: dict[str, t.Any], check_mode: bool) -> dict[str, t.Any]:
    alertmanager = Alertmanager.of(params)
    if params["seconds"] < 1:
        raise InputError("the contacts have no time to answer", given=params["seconds"], possible="1 s or more")
    if check_mode:
        return {"changed": True, "answers": {}}
    place = Place(
        urlsplit(params["url"]).hostname, {name: params[name] for name in ("ca", "cert", "key")}, params["user"]
    )
    contacts = [
        Receiver(one["name"], one["severity"], one["part"], json.loads(one["config"])) for one in params["contacts"]
    ]
    return {
        "changed": True,
        "answers": contact_trial.answers(contacts, params["cluster"], place, alertmanager, params["seconds"]),
    }


def main() -> None:
    set_common_umask()
    module = AnsibleModule(argument_spec=argument_spec(), supports_check_mode=True)
    try:
        module.exit_json(**act(module.params, module.check_mode))
    except ResilienceError as error:
        module.fail_json(**error.as_result())


if __name__ == "__main__":
    main()
